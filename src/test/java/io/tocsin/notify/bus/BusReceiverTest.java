package io.tocsin.notify.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.connect.ConnectFixtures;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.DeliveryResult.Delivered;
import io.tocsin.notify.DeliveryResult.Retry;
import io.tocsin.notify.FencingCheck;
import io.tocsin.notify.NotifyFixtures;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BusReceiverTest {
    private static final String ADDRESS = "acme.tickets";
    private static final Notification FIRED = SampleNotifications.notification("tickets", "n1", 1, ChangeKind.FIRED);

    private final Vertx vertx = Vertx.vertx();
    private final List<JsonObject> got = new CopyOnWriteArrayList<>();
    private FencingCheck fence = FencingCheck.ALWAYS;
    private WordingSettings wording = WordingSettings.BUILT_IN;
    private Duration consumerWithin = Duration.ZERO;
    private Duration replyWithin = Duration.ofMinutes(1);

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    private void consumer(Handler<Message<JsonObject>> handler) {
        vertx.eventBus().<JsonObject>consumer(ADDRESS, request -> {
            got.add(request.body());
            handler.handle(request);
        });
    }

    private Future<DeliveryResult> deliver(Notification notification) {
        var services = NotifyFixtures.receiverServices(
                        ConnectFixtures.connector(vertx),
                        () -> SampleNotifications.T0,
                        fence,
                        alertId -> CompletableFuture.completedStage(List.of()))
                .answeredAt(any -> Optional.of("/answer/SECRETMARK"));
        BusSettings settings = new BusSettings("tickets", ADDRESS, "https://tocsin.example.org", wording);
        return new BusReceiver(settings, services, consumerWithin, replyWithin).deliver(notification);
    }

    @Test
    void replyIsTheDeliveryAndOnlyARepetitionHasTheSameId() {
        consumer(request -> request.reply(null));

        assertThat(deliver(FIRED).await()).isEqualTo(new Delivered("acme.tickets replied"));
        deliver(FIRED).await();
        deliver(SampleNotifications.notification("tickets", "n1", 2, ChangeKind.RESOLVED))
                .await();

        String alert = FIRED.alertId();
        assertThat(got)
                .extracting(one -> one.getString("id") + " " + one.getString("change"))
                .containsExactly(alert + ".1.tickets fired", alert + ".1.tickets fired", alert + ".2.tickets resolved");
        assertThat(got.getFirst().getString("title")).contains("n1", "memory at 96 %");
        assertThat(got.getFirst().getString("link")).isEqualTo("https://tocsin.example.org/#/alerts/" + alert);
        assertThat(got.getFirst().getJsonObject("alert").getString("id")).isEqualTo(alert);
    }

    @Test
    void secondReplyIsIgnored() {
        consumer(request -> {
            request.reply("OPS-" + got.size());
            request.fail(500, "too late");
        });

        assertThat(deliver(FIRED).await()).isEqualTo(new Delivered("acme.tickets replied: OPS-1"));
        assertThat(deliver(FIRED).await()).isEqualTo(new Delivered("acme.tickets replied: OPS-2"));
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 400, 500})
    void failureWithAnyCodeIsRetriedWithItsReasonInOneShortLine(int code) {
        consumer(request -> request.fail(code, "no\nticket " + "x".repeat(100_000)));

        DeliveryResult result = deliver(FIRED).await();

        assertThat(result).isInstanceOf(Retry.class);
        assertThat(result.text())
                .startsWith("acme.tickets failed: no")
                .doesNotContain("\n")
                .hasSizeLessThan(400);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void consumerThatNeverRepliesOrThrowsIsRetried(boolean throwing) {
        replyWithin = Duration.ofMillis(200);
        consumer(request -> {
            if (throwing) {
                throw new IllegalStateException("a bug");
            }
        });

        assertThat(deliver(FIRED).await())
                .isEqualTo(Retry.of(
                        "no reply from acme.tickets within 200ms; its consumer must call reply or fail",
                        Retry.Cause.NO_RESPONSE));
    }

    @Test
    void missingConsumerIsRetried() {
        consumerWithin = Duration.ofMillis(200);

        assertThat(deliver(FIRED).await())
                .isEqualTo(Retry.of("no consumer listens at acme.tickets", Retry.Cause.NO_RESPONSE));
    }

    @Test
    void consumerThatStartsAMomentLaterCostsNoAttempt() {
        AtomicInteger looks = new AtomicInteger();
        fence = () -> Future.succeededFuture(looks.incrementAndGet() > 0);
        consumerWithin = Duration.ofMinutes(1);
        Future<DeliveryResult> result = deliver(FIRED);
        await().until(() -> looks.get() > 1);

        consumer(request -> request.reply(null));

        assertThat(result.await()).isInstanceOf(Delivered.class);
        assertThat(got).hasSize(1);
    }

    @Test
    void memberWithoutTheLeaseSendsNothing() {
        consumer(request -> request.reply(null));
        for (Future<Boolean> held : List.of(Future.succeededFuture(false), Future.<Boolean>failedFuture("no store"))) {
            fence = () -> held;
            assertThat(deliver(FIRED).await()).isInstanceOf(DeliveryResult.Unsent.class);
        }
        assertThat(got).isEmpty();
    }

    @Test
    void templateCannotPutALinkThatAnswersOnTheBus() {
        wording = new WordingSettings("[prod] {{subject}}", "{{message}} {{answer_link}}", ZoneOffset.UTC, false, true);
        consumer(request -> request.reply(null));

        deliver(FIRED).await();

        assertThat(got.getFirst().getString("title")).isEqualTo("[prod] n1");
        assertThat(got.getFirst().encode()).doesNotContain("SECRETMARK");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tocsin.telemetry", "tocsin.alerts", "tocsin.local.audit", "__vertx.reply.1", "", "a b"})
    void addressOfTocsinOrWithSpacesIsAMistake(String address) {
        assertThat(new BusSettings("tickets", address, null, wording).mistakes())
                .singleElement()
                .satisfies(mistake -> assertThat(mistake.what()).endsWith("choose one such as acme.tickets"));
    }
}
