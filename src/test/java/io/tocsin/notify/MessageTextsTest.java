package io.tocsin.notify;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.GroupLink;
import io.tocsin.model.LimitType;
import io.tocsin.model.Resolution;
import io.tocsin.model.Severity;
import io.tocsin.notify.log.LogSettings;
import io.tocsin.notify.mail.MailSettings;
import io.tocsin.notify.pagerduty.PagerDutyFixtures;
import io.tocsin.notify.slack.SlackFixtures;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.notify.webhook.WebhookFixtures;
import io.tocsin.platform.secret.Secret;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Each receiver says what the files in {@code messages/} say. Change a file first, then the product. */
@ExtendWith(VertxExtension.class)
class MessageTextsTest {
    private static final Instant AT = Instant.parse("2026-11-23T13:30:00Z");
    private static final String LINK = "https://tocsin.example.org";

    @TempDir
    Path folder;

    private static AlertBuilder alert(String type, String subject, String node, String message) {
        return AlertBuilder.of(new AlertKey("default", type, subject), AT)
                .id("31575033a949-1")
                .node(node)
                .says(Severity.CRITICAL, message)
                .runbook("docs/runbooks/component.md")
                .state(AlertState.FIRING)
                .firedAt(AT)
                .firedWith(message, null)
                .revision(1, AT);
    }

    private static Notification of(Alert alert, ChangeKind change, String detail) {
        return new Notification(
                alert, "team", change, detail, false, AT, NotificationState.PENDING, null, AT, List.of());
    }

    private static Map<String, Notification> cases() {
        AlertBuilder db = alert("component_unhealthy", "n1/db", "n1", "db is unhealthy");
        Map<String, Notification> all = new LinkedHashMap<>();
        all.put("fired", of(db.alert(), ChangeKind.FIRED, "db is unhealthy"));
        all.put("escalated", of(db.level(1).alert(), ChangeKind.ESCALATED, "no acknowledgement after 5 minutes"));
        Alert acknowledged = db.state(AlertState.ACKNOWLEDGED)
                .ack(new Ack(AT, "anna", "on it", null, false))
                .alert();
        all.put("acknowledged", of(acknowledged, ChangeKind.ACKNOWLEDGED, "anna: on it"));
        Alert over = db.state(AlertState.RESOLVED)
                .resolution(new Resolution(AT.plusSeconds(84), "back to normal for 15s", null))
                .alert();
        all.put("resolved", of(over, ChangeKind.RESOLVED, "back to normal for 15s"));
        Alert down = alert(
                        "InstanceDown",
                        "web-1{instance=web-1:9100, job=node}",
                        "web-1",
                        "web-1:9100 of job node has been down for more than 5 minutes.")
                .context(Map.of("runbook_url", "https://wiki.example.org/InstanceDown"))
                .alert();
        all.put("of Prometheus", of(down, ChangeKind.FIRED, down.message()));
        Alert disk = alert("disk_usage", "n2//var", "n2", "/var is 91 % full")
                .value(91, 85.0, LimitType.MAX)
                .alert();
        all.put("with a value", of(disk, ChangeKind.FIRED, disk.message()));
        Alert job = alert("checkin", "db1{checkin=clean-up}", "db1", "clean-up failed on db1 with exit code 3")
                .runbook("docs/runbooks/checkin.md")
                .context(Map.of("output", "removing <old> files\nrm: cannot remove `/srv/tmp`: Permission denied"))
                .alert();
        all.put("of a job", of(job, ChangeKind.FIRED, job.message()));
        return all;
    }

    private static ReceiverSettings settings(String receiver) {
        Secret secret = Secret.of("https://hooks.example.org/SECRETMARK");
        return switch (receiver) {
            case "log" -> new LogSettings("team");
            case "mail" ->
                new MailSettings(
                        "team",
                        new MailSettings.Server("127.0.0.1", 1, MailSettings.Encryption.NONE, null),
                        null,
                        new MailSettings.Address("", "tocsin@example.org"),
                        List.of(new MailSettings.Address("", "ann@example.org")),
                        LINK,
                        new WordingSettings(null, null, ZoneOffset.UTC, true, true));
            case "slack" -> SlackFixtures.slackSettings("team", secret, LINK);
            case "slack-app" ->
                SlackFixtures.slackSettings("team", null, LINK, secret, "C0123", "https://slack.example.org/api");
            case "pagerduty" ->
                PagerDutyFixtures.pagerDutySettings("team", secret, "https://events.example.org/v2/enqueue", LINK);
            default ->
                WebhookFixtures.webhookSettings(
                        "team",
                        secret,
                        LINK,
                        receiver.equals("other") ? null : receiver,
                        "POST",
                        Map.of(),
                        null,
                        null,
                        Map.of("chat", secret),
                        null,
                        WordingSettings.BUILT_IN);
        };
    }

    private static String file(String name) throws IOException {
        try (InputStream in = MessageTextsTest.class.getResourceAsStream("messages/" + name + ".txt")) {
            return in == null ? "" : new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "log",
                "mail",
                "slack",
                "slack-app",
                "pagerduty",
                "ntfy",
                "teams",
                "telegram",
                "discord",
                "google-chat",
                "mattermost",
                "alertmanager",
                "other"
            })
    void messageIsAsWritten(String receiver, Vertx vertx) throws IOException {
        Receiver made = TestReceivers.of(
                settings(receiver),
                ReceiverServices.of(ConnectFixtures.connector(vertx), () -> AT)
                        .answeredAt(one -> one.alert().open() ? Optional.of("/answer/x") : Optional.empty()));
        StringBuilder texts = new StringBuilder();
        cases().forEach((name, notification) -> texts.append("=== ")
                .append(name)
                .append('\n')
                .append(made.preview(notification).strip())
                .append("\n\n"));
        assertThat(texts.toString()).isEqualTo(file(receiver));
    }

    @Test
    void titleFitsALockScreen() throws IOException {
        StringBuilder titles = new StringBuilder();
        cases().values()
                .forEach(one -> titles.append(NotificationText.title(one)).append('\n'));
        Digest digest =
                new Digest(List.of(cases().get("fired"), cases().get("with a value"), cases().get("of a job")), AT);
        titles.append(digest.title(ZoneOffset.UTC)).append('\n');
        assertThat(titles.toString()).isEqualTo(file("titles"));
    }

    private static Notification likelyConsequence() {
        Alert shop = GroupLink.NONE
                .withCause("a1", "Redis is down on db-1")
                .on(alert("component_unhealthy", "shop/site", "shop", "site is unhealthy")
                        .alert());
        return of(shop, ChangeKind.FIRED, shop.message());
    }

    @ParameterizedTest
    @ValueSource(strings = {"mail", "slack", "pagerduty", "ntfy", "teams", "telegram", "discord", "other"})
    void likelyCauseIsNamedAsAGuess(String receiver, Vertx vertx) throws Exception {
        assertThat(configured(receiver, "", vertx).preview(likelyConsequence()))
                .contains("Probably because Redis is down on db-1");
    }

    @ParameterizedTest
    @CsvSource({"ntfy, Priority: 5, Priority: 2", "gotify, '\"priority\": 8', '\"priority\": 2'"})
    void alertForWhichAnotherHasRungHasALowPriority(String receiver, String high, String low, Vertx vertx) {
        Receiver made =
                TestReceivers.of(settings(receiver), ReceiverServices.of(ConnectFixtures.connector(vertx), () -> AT));
        assertThat(made.preview(likelyConsequence())).contains(high);
        assertThat(made.preview(likelyConsequence().because(ChangeReason.CONSEQUENCES)))
                .contains(low);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mail", "slack", "ntfy", "teams", "telegram", "discord", "google-chat", "mattermost"})
    void longSummaryLeavesRoomForTheFactsAndLinksBelowIt(String receiver, Vertx vertx) throws Exception {
        String summary = "<b>a & b</b> ".repeat(250);
        Alert alert = alert("InstanceDown", "web-1", "web-1", summary).alert();
        assertThat(configured(receiver, "", vertx).preview(of(alert, ChangeKind.FIRED, summary)))
                .contains("InstanceDown: web-1", "Critical since 13:30 UTC", "Runbook");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mail", "slack", "pagerduty", "ntfy", "teams", "telegram", "discord", "other"})
    void outputOfAJobGoesByMailAndElsewhereOnlyOnRequest(String receiver, Vertx vertx) throws Exception {
        Notification failed = cases().get("of a job");
        assertThat(configured(receiver, "", vertx).preview(failed).contains("Permission denied"))
                .isEqualTo(receiver.equals("mail"));
        assertThat(configured(receiver, "job_output: true", vertx).preview(failed))
                .contains("Permission denied");
        assertThat(configured(receiver, "job_output: false", vertx).preview(failed))
                .doesNotContain("Permission denied");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mail", "slack", "ntfy", "teams"})
    void timesAreInTheZoneOfTheReceiverAlsoThoseThatARuleWrote(String receiver, Vertx vertx) throws Exception {
        Alert down = alert("node_failure", "n1", "n1", "n1 is down: nothing heard since 13:28 UTC")
                .alert();
        assertThat(configured(receiver, "time_zone: Europe/Vienna", vertx)
                        .preview(of(down, ChangeKind.FIRED, down.message())))
                .contains("n1 is down: nothing heard since 14:28 CET", "Critical since 14:30 CET")
                .doesNotContain("UTC");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"other | body: '{{title}}'", "other | text: Call ann", "slack | text: Call ann"})
    void titleKeepsTheReasonWhereTheBuiltInTextIsNotSent(String receiver, String key, Vertx vertx) throws Exception {
        Alert down = alert(
                        "node_failure",
                        "n1",
                        "n1",
                        "n1 is down: nothing heard since 13:28 UTC, n1:9100 cannot be reached")
                .alert();
        assertThat(configured(receiver, key, vertx).preview(of(down, ChangeKind.FIRED, down.message())))
                .contains("n1 is down: nothing heard since 13:28 UTC, port 9100 cannot be reached");
    }

    /** A receiver from a configuration file, with one further key. */
    private Receiver configured(String kind, String key, Vertx vertx) throws Exception {
        String keys = switch (kind) {
            case "mail" -> "type: mail, server: '127.0.0.1:1', from: a@example.org, to: [b@example.org]";
            case "slack" -> "type: slack, url: 'https://example.org/x'";
            case "pagerduty" -> "type: pagerduty, routing_key: " + "k".repeat(32);
            case "other" -> "type: webhook, url: 'https://example.org/x'";
            default -> "type: webhook, url: 'https://example.org/x', fields: {chat: c}, preset: " + kind;
        };
        Path file = Files.writeString(
                folder.resolve("tocsin.yaml"), "receivers: {team: {link: '" + LINK + "', " + keys + ", " + key + "}}");
        List<ReceiverSettings> receivers = ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE)
                .settings()
                .receivers();
        return TestReceivers.of(receivers.get(1), ReceiverServices.of(ConnectFixtures.connector(vertx), () -> AT));
    }
}
