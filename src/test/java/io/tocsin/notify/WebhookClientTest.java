package io.tocsin.notify;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.OwnThread;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.connect.Connector;
import io.tocsin.connect.ProxySettings;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.Fault;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class WebhookClientTest {
    private static DeliveryResult post(WebhookClient client) throws Exception {
        return client.post(new JsonObject(), answer -> new DeliveryResult.Delivered(answer.text()))
                .toCompletionStage()
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
    }

    private static WebhookClient client(Vertx vertx, FakePagerDuty server) {
        return client(vertx, server, FencingCheck.ALWAYS);
    }

    private static WebhookClient client(Vertx vertx, FakePagerDuty server, FencingCheck lease) {
        return client(vertx, server, lease, Duration.ofMinutes(1));
    }

    private static WebhookClient impatientClient(Vertx vertx, FakePagerDuty server, FencingCheck lease) {
        return client(vertx, server, lease, Duration.ofMillis(300));
    }

    private static WebhookClient client(Vertx vertx, FakePagerDuty server, FencingCheck lease, Duration whole) {
        return new WebhookClient(
                ConnectFixtures.connector(vertx),
                Endpoint.open("receivers.pd.url", server.url()),
                () -> SampleNotifications.T0,
                lease,
                whole);
    }

    @Test
    void responseThatNeverEndsIsAnUnknownOutcome(Vertx vertx) throws Exception {
        FakePagerDuty server = FakePagerDuty.start(vertx).play(Fault.slowBody());
        assertThat(post(impatientClient(vertx, server, FencingCheck.ALWAYS)))
                .isEqualTo(DeliveryResult.Retry.of(
                        "no response within 300ms, unknown whether it arrived",
                        DeliveryResult.Retry.Cause.NO_RESPONSE));
    }

    @Test
    void statusCountsHoweverLongTheHeadersAre(Vertx vertx) throws Exception {
        for (int bytes : List.of(9_000, 60_000, 100_000, 3_000_000)) {
            for (int status : List.of(200, 400, 503)) {
                FakePagerDuty server = FakePagerDuty.start(vertx).play(Fault.longHeaders(status, bytes));
                assertThat(client(vertx, server)
                                .post(new JsonObject(), WebhookClient.Answer::result)
                                .await(60, TimeUnit.SECONDS))
                        .as("status %d with headers of %d bytes", status, bytes)
                        .isInstanceOf(
                                status == 200
                                        ? DeliveryResult.Delivered.class
                                        : status == 400 ? DeliveryResult.GiveUp.class : DeliveryResult.Retry.class)
                        .extracting(DeliveryResult::text)
                        .asString()
                        .startsWith("HTTP " + status);
            }
        }
    }

    @Test
    void onlyTheBeginningOfAResponseIsRead(Vertx vertx) throws Exception {
        FakePagerDuty server = FakePagerDuty.start(vertx).play(Fault.hugeBody());
        DeliveryResult outcome = client(vertx, server)
                .post(
                        new JsonObject(),
                        answer ->
                                new DeliveryResult.Delivered("" + answer.body().length()))
                .toCompletionStage()
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
        assertThat(outcome.text()).isEqualTo("65536");
    }

    @Test
    void redirectsAreNotFollowed(Vertx vertx) throws Exception {
        FakePagerDuty other = FakePagerDuty.start(vertx);
        FakePagerDuty server = FakePagerDuty.start(vertx).play(Fault.redirect(other.url()));
        assertThat(post(client(vertx, server)).text()).isEqualTo("HTTP 302");
        assertThat(other.requests()).isZero();
    }

    @Test
    void nothingIsSentWithoutAConfirmedLease(Vertx vertx) throws Exception {
        FakePagerDuty server = FakePagerDuty.start(vertx);
        List<FencingCheck> unsure = List.of(
                () -> Future.succeededFuture(false),
                () -> Future.failedFuture("the store is away"),
                () -> Promise.<Boolean>promise().future());
        for (FencingCheck lease : unsure) {
            DeliveryResult outcome = impatientClient(vertx, server, lease)
                    .post(new JsonObject(), answer -> new DeliveryResult.Delivered(""))
                    .await(60, TimeUnit.SECONDS);
            assertThat(outcome).isInstanceOf(DeliveryResult.Unsent.class);
        }
        assertThat(server.requests()).isZero();
    }

    @Test
    void messagesInQuickSuccessionShareAConnection(Vertx vertx) throws Exception {
        // on a busy machine they may be too far apart
        await().untilAsserted(() ->
                assertThat(connectionsOfThreeMessages("keep-alive", vertx)).isEqualTo(1));
    }

    @Test
    void connectionThatTheServerClosesTakesNoOtherMessage(Vertx vertx) throws Exception {
        assertThat(connectionsOfThreeMessages("close", vertx)).isEqualTo(3);
    }

    private static int connectionsOfThreeMessages(String header, Vertx vertx) throws Exception {
        AtomicInteger connections = new AtomicInteger();
        HttpServer server = vertx.createHttpServer()
                .connectionHandler(any -> connections.incrementAndGet())
                .requestHandler(request ->
                        request.response().putHeader("Connection", header).end("fine"))
                .listen(0, "127.0.0.1")
                .await(60, TimeUnit.SECONDS);
        WebhookClient client = new WebhookClient(
                ConnectFixtures.connector(vertx),
                Endpoint.open("receivers.pd.url", "http://localhost:" + server.actualPort() + "/"),
                () -> SampleNotifications.T0);
        Context context = vertx.getOrCreateContext();

        for (int i = 0; i < 3; i++) {
            assertThat(postOn(context, client)).isEqualTo(new DeliveryResult.Delivered("HTTP 200 fine"));
        }
        return connections.get();
    }

    /** As a receiver does, whose messages are all sent on one context. */
    private static DeliveryResult postOn(Context context, WebhookClient client) throws Exception {
        Promise<DeliveryResult> done = Promise.promise();
        context.runOnContext(any -> client.post(new JsonObject(), answer -> new DeliveryResult.Delivered(answer.text()))
                .onComplete(done));
        return done.future().await(60, TimeUnit.SECONDS);
    }

    /** The second request would reach the first server over a connection that is kept open. */
    @Test
    void receiverThatMovedIsReachedAtItsNewAddress(Vertx vertx) throws Exception {
        FakePagerDuty server = FakePagerDuty.start(vertx);
        AtomicReference<String> address = new AtomicReference<>("127.0.0.1");
        Connector connector = new Connector(vertx, "test-lookup", ProxySettings.NONE, name ->
                new InetAddress[] {InetAddress.getByName(address.get())});
        String url = server.url().replace("127.0.0.1", "localhost");
        WebhookClient client = new WebhookClient(
                connector, Endpoint.open("receivers.pd.url", url), () -> SampleNotifications.T0, FencingCheck.ALWAYS);

        Context context = vertx.getOrCreateContext();

        assertThat(postOn(context, client)).isInstanceOf(DeliveryResult.Delivered.class);
        address.set("127.0.0.2");
        assertThat(postOn(context, client).text())
                .startsWith("no response from localhost: ")
                .contains("refused");
        assertThat(server.requests()).isEqualTo(1);
    }

    /** Otherwise a response could arrive before its handler is set, and the message be repeated. */
    @Test
    void requestIsSentOnItsOwnEventLoopWhereverTheLeaseIsChecked(Vertx vertx) throws Exception {
        FakePagerDuty server = FakePagerDuty.start(vertx);
        Executor later = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS, OwnThread.EXECUTOR);
        FencingCheck elsewhere = () -> Future.fromCompletionStage(CompletableFuture.supplyAsync(() -> true, later));
        List<Boolean> onEventLoop = new CopyOnWriteArrayList<>();
        JsonObject message = new JsonObject() {
            @Override
            public Buffer toBuffer() {
                onEventLoop.add(Context.isOnEventLoopThread());
                return super.toBuffer();
            }
        };
        client(vertx, server, elsewhere)
                .post(message, answer -> new DeliveryResult.Delivered(""))
                .await(60, TimeUnit.SECONDS);
        assertThat(onEventLoop).containsExactly(true);
        assertThat(server.requests()).isEqualTo(1);
    }
}
