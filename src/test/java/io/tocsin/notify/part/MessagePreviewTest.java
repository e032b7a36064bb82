package io.tocsin.notify.part;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.bus.AlertJson;
import io.tocsin.config.Kinds;
import io.tocsin.fake.FakeTwilio;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.notify.WayServiceSettings;
import io.tocsin.notify.log.LogSettings;
import io.tocsin.notify.mail.MailSettings;
import io.tocsin.notify.pagerduty.PagerDutySettings;
import io.tocsin.notify.phone.PhoneSettings;
import io.tocsin.notify.phone.twilio.TwilioSettings;
import io.tocsin.notify.slack.SlackSettings;
import io.tocsin.notify.template.SampleAlert;
import io.tocsin.notify.template.TemplateFixtures;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.notify.webhook.WebhookFixtures;
import io.tocsin.notify.webpush.WebPushSettings;
import io.tocsin.platform.secret.Secret;
import io.vertx.core.json.JsonObject;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What each kind of receiver would send, in the wording of the configuration and in the built-in one. */
class MessagePreviewTest {
    private static final String ADDRESS = "http://127.0.0.1:1/SECRETMARK";

    private static MailSettings mail(String link, WordingSettings wording) {
        return new MailSettings(
                "mail",
                new MailSettings.Server("127.0.0.1", 1, MailSettings.Encryption.NONE, null),
                new MailSettings.Login("ann", Secret.of("SECRETMARK"), null),
                new MailSettings.Address("", "tocsin@example.org"),
                List.of(new MailSettings.Address("", "ann@example.org")),
                link,
                wording);
    }

    private static List<ReceiverSettings> receivers(WordingSettings wording) {
        return List.of(
                new LogSettings("log"),
                mail(null, wording),
                new SlackSettings(
                        "slack", Secret.of(ADDRESS), null, null, null, null, null, wording, false, false, Map.of()),
                new SlackSettings(
                        "app",
                        null,
                        null,
                        Secret.of("SECRETMARK"),
                        "C0123",
                        "http://127.0.0.1:1",
                        null,
                        wording,
                        false,
                        false,
                        Map.of()),
                new PagerDutySettings(
                        "pagerduty", Secret.of("SECRETMARK".repeat(3)), ADDRESS, null, null, wording, false),
                WebhookFixtures.webhookSettings(
                        "ntfy",
                        Secret.of(ADDRESS),
                        null,
                        "ntfy",
                        "POST",
                        Map.of("Authorization", Secret.of("Bearer SECRETMARK")),
                        null,
                        null,
                        Map.of("team", Secret.of("SECRETMARK")),
                        null,
                        wording));
    }

    private static Map<String, String> preview(WordingSettings wording) {
        JsonObject alert = AlertJson.encode(SampleNotifications.alert("n1", Severity.CRITICAL, AlertState.FIRING, 1));
        Map<String, String> messages =
                MessagePreview.of(Kinds.RECEIVERS, receivers(wording), alert, SampleNotifications.T0);
        assertThat(messages.values()).noneMatch(message -> message.contains("SECRETMARK"));
        return messages;
    }

    @Test
    void contactMethodsArePreviewedWithoutAStore() {
        var account = new TwilioSettings(
                FakeTwilio.ACCOUNT,
                Secret.of(FakeTwilio.TOKEN),
                FakeTwilio.FROM,
                "https://api.twilio.com",
                null,
                null,
                null,
                null);
        List<WayServiceSettings> services = List.of(
                new PhoneSettings(account, "https://tocsin.example.org", 6, 20, "https://tocsin.example.org"),
                new WebPushSettings(null, List.of()));
        List<ReceiverSettings> ways = List.copyOf(WayServiceSettings.settings(services, "ann", ZoneOffset.UTC));

        Map<String, String> messages = MessagePreview.of(Kinds.RECEIVERS, ways, null, SampleNotifications.T0);

        assertThat(messages).containsOnlyKeys("ann/sms", "ann/call", "ann/push");
        assertThat(messages.get("ann/sms")).contains("https://tocsin.example.org/answer/TOKEN");
        assertThat(messages.get("ann/call")).containsIgnoringCase("press");
        assertThat(messages.get("ann/push"))
                .contains(SampleAlert.firing(SampleNotifications.T0).message());
    }

    @Test
    void everyReceiverUsesTheWordingOfTheConfiguration() {
        Map<String, String> messages =
                preview(TemplateFixtures.wordingSettings("{{type}}: {{node}} <b>", "{{message}}!\nCall 1234"));
        assertThat(messages.get("mail")).startsWith("Subject: memory_usage: n1 <b>\n\n🚨 memory_usage: n1 <b>\n\n");
        assertThat(messages.get("ntfy"))
                .contains("Title: memory_usage: n1 <b>\n")
                .endsWith("memory at 96 %!\nCall 1234");
        for (String slack : List.of("slack", "app")) {
            assertThat(messages.get(slack)).startsWith("🚨 memory_usage: n1 <b>\nmemory at 96 %!\nCall 1234\n");
        }
        JsonObject event = new JsonObject(messages.get("pagerduty")).getJsonObject("payload");
        assertThat(event.getString("summary")).isEqualTo("memory_usage: n1 <b>");
        assertThat(event.getJsonObject("custom_details").getString("message")).isEqualTo("memory at 96 %!\nCall 1234");
        assertThat(messages.get("log")).contains("memory at 96 %");
    }

    @Test
    void builtInWordingIsSentInPlaceOfATemplateWithAMistake() {
        Map<String, String> builtIn = preview(WordingSettings.BUILT_IN);
        assertThat(builtIn.get("slack")).startsWith("🚨 n1: memory at 96 %\nValue: 96 % (max 85 %)\n");
        assertThat(preview(TemplateFixtures.wordingSettings("{{#link}}", "{{/x}}")))
                .isEqualTo(builtIn);
    }

    /** The link opens a page with buttons: a reader who stops there has acknowledged nothing. */
    @Test
    void mailNamesTheChoiceThatTheLinkLeadsTo() {
        MailSettings mail = mail("https://tocsin.example.org", WordingSettings.BUILT_IN);
        assertThat(MessagePreview.of(Kinds.RECEIVERS, List.of(mail), null, SampleNotifications.T0)
                        .get("mail"))
                .contains("\nAcknowledge or silence: https://tocsin.example.org/answer/TOKEN\n");
    }

    @Test
    void withoutAnAlertAnInventedOneIsShown() {
        assertThat(MessagePreview.of(Kinds.RECEIVERS, receivers(WordingSettings.BUILT_IN), null, SampleNotifications.T0)
                        .get("mail"))
                .contains("n1: memory at 96 %", "Critical since 13:30 UTC");
    }
}
