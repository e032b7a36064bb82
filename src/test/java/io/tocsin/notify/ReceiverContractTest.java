package io.tocsin.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.connect.ConnectFixtures;
import io.tocsin.fake.ChatContract;
import io.tocsin.fake.FakeChat;
import io.tocsin.fake.Fault;
import io.tocsin.model.Suppression;
import io.tocsin.notify.pagerduty.PagerDutyFixtures;
import io.tocsin.notify.pagerduty.PagerDutySettings;
import io.tocsin.notify.slack.SlackFixtures;
import io.tocsin.notify.sms.SmsReceiver;
import io.tocsin.notify.sms.SmsSettings;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.notify.webhook.WebhookFixtures;
import io.tocsin.platform.secret.Secret;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The delivery guarantees that every receiver over HTTP has to keep. Add a new receiver to the list. */
@ExtendWith(VertxExtension.class)
class ReceiverContractTest {
    private static final Notification FIRED = SampleNotifications.notification("r", "n1", 1, ChangeKind.FIRED);

    /** Makes a receiver for the address of its service. */
    private interface Kind extends BiFunction<String, ReceiverServices, Receiver> {}

    /** With the example of the manual, which has a wording of its own. */
    static Stream<Kind> receivers() {
        Kind example = (url, services) ->
                new SmsReceiver(new SmsSettings("r", Secret.of(url), "+43123456", WordingSettings.BUILT_IN), services);
        return Stream.concat(builtIn(), Stream.of(example));
    }

    static Stream<Kind> builtIn() {
        Secret key = Secret.of("SECRETMARK".repeat(3));
        return Stream.of(
                kind(url -> SlackFixtures.slackSettings("r", Secret.of(url), null)),
                kind(url -> SlackFixtures.slackSettings("r", null, null, key, "C0123", open(url))),
                kind(url -> PagerDutyFixtures.pagerDutySettings("r", key, open(url), null)),
                kind(url -> WebhookFixtures.webhookSettings(
                        "r",
                        Secret.of(url),
                        null,
                        null,
                        "POST",
                        Map.of("X-Key", key),
                        null,
                        null,
                        Map.of(),
                        null,
                        WordingSettings.BUILT_IN)));
    }

    /** An address that is no secret. */
    private static String open(String url) {
        return url.replace("SECRETMARK", "events");
    }

    private static Kind kind(Function<String, ReceiverSettings> settings) {
        return (url, services) -> TestReceivers.of(settings.apply(url), services);
    }

    private static DeliveryResult deliver(Vertx vertx, Kind kind, String url, FencingCheck fence) throws Exception {
        Receiver receiver = kind.apply(
                url,
                NotifyFixtures.receiverServices(
                        ConnectFixtures.connector(vertx),
                        () -> SampleNotifications.T0,
                        fence,
                        alertId -> CompletableFuture.completedStage(List.of())));
        DeliveryResult result = receiver.deliver(FIRED)
                .toCompletionStage()
                .toCompletableFuture()
                .get(2, TimeUnit.MINUTES);
        receiver.close();
        assertThat(result.text()).doesNotContain("SECRETMARK");
        return result;
    }

    @ParameterizedTest
    @MethodSource("receivers")
    void answersDecideWhetherTheMessageIsRepeated(Kind kind, Vertx vertx) throws Exception {
        FakeChat service = FakeChat.start(vertx, () -> SampleNotifications.T0, ChatContract.ANY)
                .play(
                        Fault.rateLimited(Duration.ofSeconds(7)),
                        Fault.serverError(),
                        Fault.reset(),
                        Fault.answer(404, "no {request}"));
        assertThat(deliver(vertx, kind, service.url(), FencingCheck.ALWAYS))
                .isInstanceOfSatisfying(
                        DeliveryResult.Retry.class,
                        retry -> assertThat(retry.after()).contains(Duration.ofSeconds(7)));
        assertThat(deliver(vertx, kind, service.url(), FencingCheck.ALWAYS)).isInstanceOf(DeliveryResult.Retry.class);
        assertThat(deliver(vertx, kind, service.url(), FencingCheck.ALWAYS)).isInstanceOf(DeliveryResult.Retry.class);
        assertThat(deliver(vertx, kind, service.url(), FencingCheck.ALWAYS)).isInstanceOf(DeliveryResult.GiveUp.class);
    }

    @ParameterizedTest
    @MethodSource("builtIn")
    void changeBeforeTheAlertIsNamed(Kind kind, Vertx vertx) {
        Receiver receiver = kind.apply(
                "http://127.0.0.1:1/",
                ReceiverServices.of(ConnectFixtures.connector(vertx), () -> SampleNotifications.T0));

        assertThat(receiver.preview(SampleNotifications.afterChange("n1", "deployed shop 1.4")))
                .contains("deployed shop 1.4 at 13:27 UTC");
    }

    /** PagerDuty is asked for help, and not told what is over. */
    @ParameterizedTest
    @MethodSource("receivers")
    void alertsThatBeganAndEndedDuringMaintenanceAreNotified(Kind kind, Vertx vertx) {
        Receiver receiver = kind.apply(
                "http://127.0.0.1:1/",
                ReceiverServices.of(ConnectFixtures.connector(vertx), () -> SampleNotifications.T0));
        Notification over = SampleNotifications.notification("r", "n1", 1, ChangeKind.RESOLVED);
        assertThat(receiver.skips(over)).as("nobody knows the alert").isPresent();
        Suppression maintenance = new Suppression(
                Suppression.Kind.MAINTENANCE, "backup", null, "", SampleNotifications.T0, SampleNotifications.T0);
        Notification missed = over.with(over.alert().suppressed(maintenance)).because(ChangeReason.DURING_MAINTENANCE);
        assertThat(receiver.skips(missed).isPresent())
                .isEqualTo(receiver.getClass().getPackage().equals(PagerDutySettings.class.getPackage()));
        assertThat(NotificationText.title(missed))
                .isEqualTo("Resolved during maintenance backup: \"n1: memory at 96 %\"");
    }

    @ParameterizedTest
    @MethodSource("receivers")
    void nothingIsSentOnceAnotherMemberDelivers(Kind kind, Vertx vertx) throws Exception {
        FakeChat service = FakeChat.start(vertx, () -> SampleNotifications.T0, ChatContract.ANY);
        assertThat(deliver(vertx, kind, service.url(), () -> Future.succeededFuture(false)))
                .isInstanceOf(DeliveryResult.Unsent.class);
        assertThat(service.received()).isEmpty();
    }
}
