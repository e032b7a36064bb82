package io.tocsin.notify.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.connect.ConnectFixtures;
import io.tocsin.fake.ChatContract;
import io.tocsin.fake.FakeChat;
import io.tocsin.fake.Fault;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.notify.AnswerPaths;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Digest;
import io.tocsin.notify.NamedAlerts;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.notify.template.TemplateFixtures;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.platform.secret.Secret;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Each preset keeps the contract of its service, whatever alerts contain. */
@ExtendWith(VertxExtension.class)
class PresetTest {
    private static final String LONGEST_PATH = "/answer/" + "a".repeat(444);
    private static final String EVIL =
            "<!channel> <@U1> <b>x</b> @all @everyone :fire: [x](http://evil) `b` *x* _x_ ~x~ |"
                    + " \"q\" \\ & &lt; {{title}} \u001b[31m\n# x \u202e 漢字🚨 ";

    private final Instant now = SampleNotifications.T0;

    private static WebhookSettings settings(FakeChat chat, ChatContract contract, WordingSettings wording) {
        return WebhookFixtures.webhookSettings(
                "team",
                Secret.of(chat.url()),
                "https://tocsin.example.org",
                contract.name().toLowerCase(Locale.ROOT).replace('_', '-'),
                "POST",
                Map.of(),
                null,
                null,
                Map.of(
                        "chat",
                        Secret.of("-100123"),
                        "message_thread_id",
                        Secret.of("13"),
                        "token",
                        Secret.of("SECRETMARK"),
                        "room",
                        Secret.of("!a:example.org")),
                null,
                wording);
    }

    private static DeliveryResult await(Future<DeliveryResult> delivery) throws Exception {
        DeliveryResult outcome =
                delivery.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
        assertThat(outcome.text()).doesNotContain("SECRETMARK");
        return outcome;
    }

    @Test
    void telegramPostsInTheTopicOfAGroup(Vertx vertx) throws Exception {
        FakeChat chat = FakeChat.start(vertx, () -> now, ChatContract.TELEGRAM);
        WebhookReceiver receiver = new WebhookReceiver(
                settings(chat, ChatContract.TELEGRAM, WordingSettings.BUILT_IN),
                ReceiverServices.of(ConnectFixtures.connector(vertx), () -> now));
        await(receiver.deliver(SampleNotifications.notification("team", "n1", 1, ChangeKind.FIRED)));

        assertThat(chat.received().get(0).json().getString("message_thread_id")).isEqualTo("13");
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ANY")
    void messagesAreValid(ChatContract contract, Vertx vertx) throws Exception {
        FakeChat chat = FakeChat.start(vertx, () -> now, contract);
        WebhookReceiver receiver = new WebhookReceiver(
                settings(chat, contract, WordingSettings.BUILT_IN),
                ReceiverServices.of(ConnectFixtures.connector(vertx), () -> now).answeredAt(new AnswerPaths() {
                    @Override
                    public Optional<String> path(Notification told) {
                        return told.alert().open() ? Optional.of("/answer/a_b-c.0f") : Optional.empty();
                    }

                    @Override
                    public Optional<String> path(NamedAlerts named) {
                        return Optional.of(LONGEST_PATH);
                    }
                }));
        for (ChangeKind change : List.of(ChangeKind.FIRED, ChangeKind.ACKNOWLEDGED, ChangeKind.RESOLVED)) {
            for (Severity severity : Severity.values()) {
                deliver(receiver, chat, SampleNotifications.alert("n1", severity, state(change), 2), change);
            }
        }
        assertThat(chat.received().get(0).body()
                        + chat.received().get(0).headers().get("Title"))
                .contains("memory at 96 %");
        if (contract != ChatContract.ALERTMANAGER) {
            assertThat(chat.received().get(0).body()
                            + chat.received().get(0).headers().get("Actions"))
                    .contains("https://tocsin.example.org/answer/a_b-c.0f");
        }
        for (int times : new int[] {1, 5, 60, 400}) {
            String evil = EVIL.repeat(times);
            Alert alert = SampleNotifications.alert(evil, Severity.WARNING, AlertState.FIRING, 1, evil, Map.of());
            deliver(receiver, chat, alert, ChangeKind.FIRED);
        }
        if (receiver.digest() > 1) {
            List<Notification> storm = new ArrayList<>();
            for (int i = 0; i < 300; i++) {
                storm.add(SampleNotifications.notification(
                        "team",
                        SampleNotifications.alert(EVIL + i, Severity.WARNING, AlertState.FIRING, 1, EVIL, Map.of()),
                        ChangeKind.FIRED));
            }
            assertThat(await(receiver.deliver(new Digest(storm, now)))).isInstanceOf(DeliveryResult.Delivered.class);
            assertThat(chat.last().body() + chat.last().headers().get("Title"))
                    .contains("300 warnings fired")
                    .containsPattern("2[89]\\d more");
            assertThat(chat.last().body() + chat.last().headers().get("Actions"))
                    .contains("Acknowledge these", LONGEST_PATH)
                    .doesNotContain("or silence", "or resolve");
        }
        refusedLayoutIsSentAsPlainText(receiver, chat);
        assertThat(chat.violations()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ANY")
    void longTextOfTheConfigurationLeavesRoomForTitleAndLinks(ChatContract contract, Vertx vertx) throws Exception {
        FakeChat chat = FakeChat.start(vertx, () -> now, contract);
        WordingSettings wording = TemplateFixtures.wordingSettings("{{message}}", "{{message}}\n{{message}}");
        WebhookReceiver receiver = new WebhookReceiver(
                settings(chat, contract, wording),
                ReceiverServices.of(ConnectFixtures.connector(vertx), () -> now)
                        .answeredAt(told -> Optional.of("/answer/" + "a".repeat(90))));
        Alert alert = SampleNotifications.alert(
                "n1", Severity.CRITICAL, AlertState.FIRING, 1, "disk full ".repeat(300), Map.of());
        deliver(receiver, chat, alert, ChangeKind.FIRED);
        assertThat(chat.violations()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"ANY", "ALERTMANAGER"})
    void messageAboutAGroupDistinguishesItsAlerts(ChatContract contract, Vertx vertx) throws Exception {
        FakeChat chat = FakeChat.start(vertx, () -> now, contract);
        WebhookReceiver receiver = new WebhookReceiver(
                settings(chat, contract, WordingSettings.BUILT_IN),
                ReceiverServices.of(ConnectFixtures.connector(vertx), () -> now));
        await(receiver.deliver(SampleNotifications.crashingPods()));
        assertThat(chat.last().body()).contains(SampleNotifications.crashingPodTitles());

        List<Notification> hostile = IntStream.range(0, 30)
                .mapToObj(i -> SampleNotifications.ofPrometheus(
                        "Broken", EVIL.repeat(9), "pod=a container=" + EVIL.replace(' ', '_') + i))
                .toList();
        await(receiver.deliver(new Digest(hostile, now)));
        assertThat(chat.violations()).isEmpty();
        assertThat(chat.last().body()).contains("30 warnings fired", ", container ", " more: see");
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"ANY", "ALERTMANAGER"})
    void endThatNothingHasConfirmedIsNotGreen(ChatContract contract, Vertx vertx) throws Exception {
        FakeChat chat = FakeChat.start(vertx, () -> now, contract);
        WebhookReceiver receiver = receiver(chat, contract, vertx);
        Notification one = SampleNotifications.closedUnconfirmed("team", "a");
        String[] green = {"✅", "white_check_mark", "success", "3055683", "#2EA043", "Good"};

        await(receiver.deliver(one));
        assertThat(chat.last().body() + chat.last().headers())
                .contains("Closed unconfirmed")
                .doesNotContain(green);
        await(receiver.deliver(new Digest(List.of(one, SampleNotifications.closedUnconfirmed("team", "b")), now)));
        assertThat(chat.last().body() + chat.last().headers())
                .contains("2 alerts closed unconfirmed")
                .doesNotContain(green);
        assertThat(chat.violations()).isEmpty();
    }

    private WebhookReceiver receiver(FakeChat chat, ChatContract contract, Vertx vertx) {
        return new WebhookReceiver(
                settings(chat, contract, WordingSettings.BUILT_IN),
                ReceiverServices.of(ConnectFixtures.connector(vertx), () -> now));
    }

    @Test
    void matrixGetsARepeatedMessageOnceAndItsPauseIsKept(Vertx vertx) throws Exception {
        FakeChat chat = FakeChat.start(vertx, () -> now, ChatContract.MATRIX)
                .play(
                        Fault.answer(401, "{\"errcode\":\"M_UNKNOWN_TOKEN\",\"error\":\"SECRETMARK is unknown\"}"),
                        Fault.answer(429, "{\"errcode\":\"M_LIMIT_EXCEEDED\",\"retry_after_ms\":2000}"),
                        Fault.resetAfterAccepting());
        WebhookReceiver receiver = receiver(chat, ChatContract.MATRIX, vertx);
        Notification fired = SampleNotifications.notification("team", "n1", 1, ChangeKind.FIRED);
        assertThat(await(receiver.deliver(fired))).isInstanceOf(DeliveryResult.GiveUp.class);
        assertThat(((DeliveryResult.Retry) await(receiver.deliver(fired))).after())
                .contains(Duration.ofSeconds(2));
        assertThat(await(receiver.deliver(fired))).isInstanceOf(DeliveryResult.Retry.class);
        assertThat(await(receiver.deliver(fired))).isInstanceOf(DeliveryResult.Delivered.class);
        assertThat(chat.received()).hasSize(1);
    }

    @Test
    void appriseHasNotDeliveredWithoutAConfigurationOrIfAServiceFails(Vertx vertx) throws Exception {
        FakeChat chat = FakeChat.start(vertx, () -> now, ChatContract.APPRISE)
                .play(Fault.answer(204, ""), Fault.answer(424, "One or more notification could not be sent"));
        WebhookReceiver receiver = receiver(chat, ChatContract.APPRISE, vertx);
        Notification fired = SampleNotifications.notification("team", "n1", 1, ChangeKind.FIRED);
        DeliveryResult unknownKey = await(receiver.deliver(fired));
        assertThat(unknownKey).isInstanceOf(DeliveryResult.GiveUp.class);
        assertThat(unknownKey.text()).contains("no configuration under this key");
        assertThat(await(receiver.deliver(fired))).isInstanceOf(DeliveryResult.Retry.class);
    }

    private static AlertState state(ChangeKind change) {
        return switch (change) {
            case ACKNOWLEDGED -> AlertState.ACKNOWLEDGED;
            case RESOLVED -> AlertState.RESOLVED;
            default -> AlertState.FIRING;
        };
    }

    private static void deliver(WebhookReceiver receiver, FakeChat chat, Alert alert, ChangeKind change)
            throws Exception {
        DeliveryResult outcome = await(receiver.deliver(SampleNotifications.notification("team", alert, change)));
        assertThat(outcome).as("%s %s", outcome, chat.violations()).isInstanceOf(DeliveryResult.Delivered.class);
        JsonObject json = chat.last().json();
        assertThat(json == null ? chat.last().body() : json.encode()).doesNotContain("\u001b", "\u202e");
    }

    private static void refusedLayoutIsSentAsPlainText(WebhookReceiver receiver, FakeChat chat) throws Exception {
        chat.play(Fault.answer(400, "{\"ok\":false,\"description\":\"Bad Request: no cards here\"}"));
        Notification first = SampleNotifications.notification("team", "n2", 1, ChangeKind.FIRED);
        DeliveryResult refused = await(receiver.deliver(first));
        assertThat(refused.text()).isEqualTo("plain text follows: HTTP 400 Bad Request: no cards here");
        Notification again = SampleNotifications.answered(
                first,
                new Notification.Attempt(SampleNotifications.T0, 3, "retry", refused.text(), refused.progress()));
        assertThat(await(receiver.deliver(again)).text()).matches("HTTP 20\\d, as plain text(; the workflow .*)?");
        assertThat(chat.last().body()).contains("memory");
        assertThat(chat.last().headers().names()).doesNotContain("Actions", "Click");
    }
}
