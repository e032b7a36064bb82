package io.tocsin.collect.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tocsin.bus.Address;
import io.tocsin.bus.Failure;
import io.tocsin.bus.Limits;
import io.tocsin.collect.FakeClusterRouter;
import io.tocsin.model.ResourceUsage;
import io.tocsin.serve.BodyLimit;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class TelemetryProtocolTest {
    private static final int MAX_BODY = 1024 * 1024;
    private static final String GOOD =
            "{\"type\":\"resource_usage\",\"node\":\"n1\",\"resource_type\":\"memory\",\"usage_percent\":89.5}";
    private static final String BAD = "{\"type\":\"resource_usage\",\"node\":\"n1\"}";

    private final HttpClient client = HttpClient.newHttpClient();
    private Vertx vertx;
    private FakeClusterRouter clusterRouter;
    private HttpServer server;

    @BeforeEach
    void serve(Vertx vertx) throws Exception {
        this.vertx = vertx;
        clusterRouter = new FakeClusterRouter(vertx);
        var telemetry = new TelemetryProtocol(
                vertx,
                new HttpIntakeSettings(true, MAX_BODY, 5000),
                new Limits(5000, Duration.ofSeconds(60)),
                clusterRouter.collector,
                6000);
        server = vertx.deployVerticle(
                        telemetry.forwarder("here:1", cluster -> cluster.equals("theirs") ? "there:2" : "here:1"))
                .compose(id -> clusterRouter.serve(telemetry.protocol()))
                .toCompletionStage()
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
        // how the intake itself is, which it reports again after 20 s
        await().until(() -> !clusterRouter.batches().isEmpty());
    }

    @Test
    void oneMessageIsAcceptedWhateverTheContentType() throws Exception {
        for (String type : new String[] {"application/json", "application/x-www-form-urlencoded", "text/plain"}) {
            var answer = post(GOOD, "Content-Type", type);
            assertThat(answer.statusCode()).isEqualTo(202);
            assertThat(answer.headers().firstValue("content-type")).hasValue("application/json");
            assertThat(json(answer)).isEqualTo(new JsonObject("{\"accepted\":1,\"rejected\":[]}"));
        }
        assertThat(clusterRouter.all(ResourceUsage.class)).hasSize(3).allSatisfy(usage -> {
            assertThat(usage.receivedAt()).isEqualTo(FakeClusterRouter.NOW);
            assertThat(usage.head().ttl()).isEqualTo(Duration.ofSeconds(60));
        });
    }

    @Test
    void bodyLabelledAsAFormIsReadAsJson() throws Exception {
        var answer = post(array(1000), "Content-Type", "application/x-www-form-urlencoded");

        assertThat(json(answer).getInteger("accepted")).isEqualTo(1000);
    }

    @Test
    void arrayIsAcceptedInOrderAndInvalidItemsAreNamed() throws Exception {
        var answer = post("[" + GOOD + "," + BAD + "," + GOOD.replace("n1", "n2") + "]");

        assertThat(answer.statusCode()).isEqualTo(202);
        assertThat(json(answer).getInteger("accepted")).isEqualTo(2);
        assertThat(rejected(answer)).hasSize(1);
        assertThat(rejected(answer).getJsonObject(0).getInteger("index")).isEqualTo(1);
        assertThat(rejected(answer).getJsonObject(0).getString("error")).contains("resource_type");
        assertThat(clusterRouter.all(ResourceUsage.class))
                .extracting(ResourceUsage::node)
                .containsExactly("n1", "n2");
        assertThat(rejections("invalid")).isEqualTo(1);
        assertThat(clusterRouter.count("tocsin_collected_total", "source", "http"))
                .isEqualTo(2);
    }

    @Test
    void laterRefusalsNameTheirPlaceToo() throws Exception {
        clusterRouter.refuses("new");
        String other = GOOD.replaceFirst("\\{", "{\"cluster\":\"new\",");
        var answer = post("[" + BAD + "," + GOOD + "," + other + "," + BAD + "," + other + "]");

        assertThat(answer.statusCode()).isEqualTo(202);
        assertThat(json(answer).getInteger("accepted")).isEqualTo(1);
        assertThat(rejected(answer).stream().map(one -> ((JsonObject) one).getInteger("index")))
                .containsExactly(0, 2, 3, 4);
        assertThat(rejected(answer).getJsonObject(1).getString("error")).contains("telemetry.max_clusters");
    }

    @Test
    void invalidLineOfNdjsonIsRejectedAlone() throws Exception {
        var answer = post(GOOD + "\n{oops\n" + GOOD + "\n", "Content-Type", "application/x-ndjson; charset=utf-8");

        assertThat(answer.statusCode()).isEqualTo(202);
        assertThat(json(answer).getInteger("accepted")).isEqualTo(2);
        assertThat(rejected(answer).getJsonObject(0).getInteger("index")).isEqualTo(1);
    }

    @Test
    void onlyABodyWithoutAValidMessageIsABadRequest() throws Exception {
        var answer = post("[" + BAD + "]");

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(json(answer).getInteger("accepted")).isZero();
        assertThat(rejected(answer)).hasSize(1);
        assertThat(json(answer).getString("error")).isNotBlank();
        assertThat(clusterRouter.all(ResourceUsage.class)).isEmpty();
    }

    @Test
    void emptyAndUnreadableBodiesAreBadRequests() throws Exception {
        for (String body : new String[] {"", " ", "[]", "{", "7", "\"x\"", "null", "[".repeat(100_000)}) {
            var answer = post(body);
            assertThat(answer.statusCode()).isEqualTo(400);
            assertThat(json(answer).fieldNames()).containsExactlyInAnyOrder("accepted", "rejected", "error");
        }
        var lines = post("\n\n", "Content-Type", "application/x-ndjson");
        assertThat(lines.statusCode()).isEqualTo(400);
        assertThat(json(lines).getString("error")).isNotBlank();
        assertThat(clusterRouter.all(ResourceUsage.class)).isEmpty();
    }

    @Test
    void tooManyMessagesAreRefusedNamingTheLimit() throws Exception {
        var answer = post(array(5001));

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(json(answer).getString("error")).contains("5000");
    }

    @Test
    void tooLargeABodyIsRefusedNamingLimitAndSize() throws Exception {
        String tenMegabytes = "x".repeat(10_000_000);

        var declared = post(tenMegabytes);
        assertThat(declared.statusCode()).isEqualTo(413);
        assertThat(json(declared).getString("error")).contains("10000000 bytes", "at most 1048576 bytes");
        var chunked = send(request().POST(BodyPublishers.fromPublisher(BodyPublishers.ofString(tenMegabytes))));
        assertThat(chunked.statusCode()).isEqualTo(413);
        assertThat(json(chunked).getString("error")).contains("more than 1048576 bytes", "at most 1048576 bytes");
        assertThat(post(GOOD).statusCode()).isEqualTo(202);
        assertThat(rejections("too_large")).isEqualTo(2);
    }

    @Test
    void expectContinueRefusesATooLargeBodyUnsent() throws Exception {
        assertThat(firstLine("Expect: 100-continue\r\nContent-Length: 10000000000\r\n\r\n"))
                .isEqualTo("HTTP/1.1 413");
        assertThat(firstLine("Expect: 100-continue\r\nContent-Length: 100\r\n\r\n"))
                .isEqualTo("HTTP/1.1 100");
    }

    @Test
    void compressedBodyIsRefused() throws Exception {
        var answer = post(GOOD, "Content-Encoding", "gzip");

        assertThat(answer.statusCode()).isEqualTo(415);
        assertThat(json(answer).getString("error")).contains("gzip", "must not be compressed");
    }

    @Test
    void busyRouterAsksTheSenderToTryAgain() throws Exception {
        clusterRouter.isBusy();

        var answer = post(GOOD);

        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(answer.headers().firstValue("Retry-After")).hasValue("1");
        assertThat(json(answer).getString("error")).isEqualTo("too much waits");
        assertThat(clusterRouter.count("tocsin_collect_dropped_total", "source", "http", "reason", "busy"))
                .isEqualTo(1);
        clusterRouter.works();
        assertThat(post(GOOD).statusCode()).isEqualTo(202);
    }

    @Test
    void tooManyWaitingMessagesAskTheSenderToTryAgain() throws Exception {
        clusterRouter.isSilent();
        var first = client.sendAsync(
                request().POST(BodyPublishers.ofString(array(4000))).build(), BodyHandlers.ofString());
        await().until(() -> !clusterRouter.all(ResourceUsage.class).isEmpty());

        var second = post(array(3000));

        assertThat(second.statusCode()).isEqualTo(503);
        assertThat(second.headers().firstValue("Retry-After")).hasValue("1");
        assertThat(json(second).getString("error")).contains("4000 messages are waiting", "at most 6000");
        assertThat(first).isNotDone();
        clusterRouter.evaluatesWhatWaits();
        assertThat(first.get(60, TimeUnit.SECONDS).statusCode()).isEqualTo(202);
        clusterRouter.works();
        assertThat(post(array(3000)).statusCode()).isEqualTo(202);
    }

    /** A status 503 would make the sender repeat it for ever. */
    @Test
    void bodyThatNeverFitsIntoMemoryIsTooLarge() throws Exception {
        var settings = new HttpIntakeSettings(true, Integer.MAX_VALUE, 5000);
        server = clusterRouter
                .serve(new TelemetryProtocol(vertx, settings, Limits.DEFAULT, clusterRouter.collector).protocol())
                .await(60, TimeUnit.SECONDS);
        assertThat(firstLine("Expect: 100-continue\r\nContent-Length: " + BodyLimit.MOST_HELD + "\r\n\r\n"))
                .isEqualTo("HTTP/1.1 100");
        assertThat(firstLine("Expect: 100-continue\r\nContent-Length: " + (BodyLimit.MOST_HELD + 1) + "\r\n\r\n"))
                .isEqualTo("HTTP/1.1 413");
    }

    @Test
    void bodiesOfOtherCollectorsCountToo() throws Exception {
        clusterRouter.collector.bodyBytes().set(BodyLimit.MOST_WITH_RESERVE);
        var answer = post(GOOD);
        assertThat(answer.statusCode()).isEqualTo(503);
        assertThat(json(answer).getString("error")).contains("too many bodies are being read");
        clusterRouter.collector.bodyBytes().set(0);
        assertThat(post(GOOD).statusCode()).isEqualTo(202);
        await().until(() -> clusterRouter.collector.bodyBytes().get() == 0);
    }

    @Test
    void abortedBodyIsCountedAndAffectsNoOther() throws Exception {
        firstLine("Content-Length: 100\r\nExpect: 100-continue\r\n\r\n{");

        await().until(() -> rejections("aborted") == 1);
        assertThat(post(GOOD).statusCode()).isEqualTo(202);
    }

    @Test
    void disabledIntakeDoesNotAnswer() throws Exception {
        for (String id : vertx.deploymentIDs()) {
            vertx.undeploy(id).toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
        }
        assertThat(post(GOOD).statusCode()).isEqualTo(404);
    }

    @Test
    void bodyIsForwardedUndecodedToItsOwner() throws Exception {
        List<Message<Buffer>> arrived = new CopyOnWriteArrayList<>();
        JsonObject theirs = new JsonObject("{\"accepted\":999,\"rejected\":[{\"index\":3,\"error\":\"no\"}]}");
        vertx.eventBus().<Buffer>consumer(Address.MEMBER_BODY + "there:2", message -> {
            arrived.add(message);
            message.reply(theirs);
        });

        for (int messages : new int[] {25, 1000, 9000}) {
            arrived.clear();
            var answer = post(aboutTheirs(array(messages)));

            assertThat(answer.statusCode()).isEqualTo(202);
            assertThat(json(answer)).isEqualTo(theirs);
            assertThat(arrived).hasSize(1);
            assertThat(arrived.get(0).body().toString()).isEqualTo(aboutTheirs(array(messages)));
            assertThat(arrived.get(0).headers().get("at")).isEqualTo(FakeClusterRouter.NOW.toString());
        }
        assertThat(clusterRouter.all(ResourceUsage.class)).isEmpty();

        post(aboutTheirs(GOOD));
        post(array(1000));
        assertThat(arrived)
                .as("one that is small, and one about a cluster of this member")
                .hasSize(1);
        assertThat(clusterRouter.all(ResourceUsage.class)).hasSize(1001);
    }

    @Test
    void bodyThatTheOwnerDoesNotAcceptIsDecodedHere() throws Exception {
        for (boolean there : new boolean[] {false, true}) {
            if (there) {
                vertx.eventBus()
                        .consumer(Address.MEMBER_BODY + "there:2", message -> message.fail(Failure.BUSY, "hands full"));
            }
            assertThat(json(post(aboutTheirs(array(1000)))).getInteger("accepted"))
                    .isEqualTo(1000);
        }
        assertThat(clusterRouter.all(ResourceUsage.class))
                .hasSize(2000)
                .allSatisfy(usage -> assertThat(usage.cluster()).isEqualTo("theirs"));
        assertThat(clusterRouter.count("tocsin_relayed_total", "outcome", "left to this member"))
                .isEqualTo(2);
    }

    @Test
    void forwardedBodyIsTreatedLikeAPostedOne() throws Exception {
        Instant then = FakeClusterRouter.NOW.minusMillis(1500);
        String body = GOOD + "\n" + BAD;

        assertThat(arrives(Buffer.buffer(body), "NDJSON", then.toString()).getInteger("accepted"))
                .isEqualTo(1);
        assertThat(clusterRouter.all(ResourceUsage.class))
                .singleElement()
                .satisfies(usage -> assertThat(usage.receivedAt()).isEqualTo(then));

        for (Object[] wrong : new Object[][] {
            {Buffer.buffer(GOOD), "XML", then.toString()},
            {Buffer.buffer(GOOD), "JSON", "soon"},
            {GOOD, "JSON", then.toString()}
        }) {
            assertThatThrownBy(() -> arrives(wrong[0], (String) wrong[1], (String) wrong[2]))
                    .hasMessageContaining("expected a body of telemetry");
        }
        assertThat(rejections("not_of_a_member")).isEqualTo(3);
    }

    private JsonObject arrives(Object body, String format, String at) throws Exception {
        DeliveryOptions options =
                new DeliveryOptions().addHeader("format", format).addHeader("at", at);
        return vertx.eventBus()
                .<JsonObject>request(Address.MEMBER_BODY + "here:1", body, options)
                .toCompletionStage()
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS)
                .body();
    }

    private static String aboutTheirs(String body) {
        return body.replace("{\"type\"", "{\"cluster\":\"theirs\",\"type\"");
    }

    private static String array(int messages) {
        return "[" + (GOOD + ",").repeat(messages - 1) + GOOD + "]";
    }

    private double rejections(String reason) {
        return clusterRouter.count("tocsin_collect_rejected_total", "source", "http", "reason", reason);
    }

    private HttpResponse<String> post(String body, String... headers) throws Exception {
        HttpRequest.Builder request = request().POST(BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        return send(request);
    }

    private HttpRequest.Builder request() {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.actualPort() + "/api/v1/telemetry"))
                .version(HttpClient.Version.HTTP_1_1)
                .timeout(Duration.ofSeconds(60));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        return client.send(request.build(), BodyHandlers.ofString());
    }

    /** Sends these bytes after the first headers, reads how the answer begins and hangs up. */
    private String firstLine(String rest) throws Exception {
        try (Socket socket = new Socket("127.0.0.1", server.actualPort())) {
            socket.getOutputStream()
                    .write(("POST /api/v1/telemetry HTTP/1.1\r\nHost: x\r\n" + rest)
                            .getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readNBytes(12), StandardCharsets.US_ASCII);
        }
    }

    private static JsonObject json(HttpResponse<String> answer) {
        return new JsonObject(answer.body());
    }

    private static JsonArray rejected(HttpResponse<String> answer) {
        return json(answer).getJsonArray("rejected");
    }
}
