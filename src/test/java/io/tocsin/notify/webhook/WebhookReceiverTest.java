package io.tocsin.notify.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.connect.ConnectFixtures;
import io.tocsin.fake.ChatContract;
import io.tocsin.fake.FakeChat;
import io.tocsin.fake.Fault;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Digest;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.notify.template.TemplateCheck;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.platform.secret.Secret;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Templates of users, signatures, and what follows from each answer. */
@ExtendWith(VertxExtension.class)
class WebhookReceiverTest {
    private static final String KEY = "SECRETMARKkey-of-24-letters";
    private static final Notification FIRED = SampleNotifications.notification("team", "n1", 1, ChangeKind.FIRED);

    private final Instant now = SampleNotifications.T0;
    private Vertx vertx;
    private FakeChat chat;

    @BeforeEach
    void setUp(Vertx vertx) {
        this.vertx = vertx;
        chat = FakeChat.start(vertx, () -> now, ChatContract.ANY);
    }

    private WebhookReceiver receiver(String body, Map<String, Secret> headers) {
        WebhookSettings settings = WebhookFixtures.webhookSettings(
                "team",
                Secret.of(chat.url()),
                null,
                null,
                "PUT",
                headers,
                body,
                null,
                Map.of("queue", Secret.of("a \"b\"")),
                Secret.of(KEY),
                WordingSettings.BUILT_IN);
        return new WebhookReceiver(settings, ReceiverServices.of(ConnectFixtures.connector(vertx), () -> now));
    }

    private static DeliveryResult deliver(WebhookReceiver receiver, Notification notification) throws Exception {
        DeliveryResult outcome = receiver.deliver(notification)
                .toCompletionStage()
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
        assertThat(outcome.text()).doesNotContain("SECRETMARK");
        return outcome;
    }

    @Test
    void ownTemplateFillsBodyAndHeaders() throws Exception {
        WebhookReceiver receiver = receiver(
                "{\"queue\": \"{{fields.queue}}\", \"value\": {{value}}, \"type\": \"{{labels.alertname}}\"}",
                Map.of(
                        "Authorization", Secret.of("Bearer SECRETMARKtoken"),
                        "X-Title", Secret.of("{{emoji}} {{title}}"),
                        "X-Link", Secret.of("{{link}}")));
        assertThat(deliver(receiver, FIRED)).isEqualTo(new DeliveryResult.Delivered("HTTP 200"));
        FakeChat.Received sent = chat.last();
        assertThat(sent.method()).isEqualTo("PUT");
        assertThat(sent.json())
                .isEqualTo(new JsonObject()
                        .put("queue", "a \"b\"")
                        .put("value", 96)
                        .put("type", "memory_usage"));
        assertThat(sent.headers().get("Authorization")).isEqualTo("Bearer SECRETMARKtoken");
        assertThat(decoded(sent.headers().get("X-Title"))).isEqualTo("🚨 n1: memory at 96 %");
        assertThat(sent.headers().contains("X-Link"))
                .as("a header without value")
                .isFalse();
        assertThat(receiver.digest()).as("it names a single alert").isEqualTo(1);
    }

    /** Encoded words (RFC 2047). */
    private static String decoded(String header) {
        return Pattern.compile("=\\?UTF-8\\?B\\?([^?]+)\\?= ?")
                .matcher(header)
                .replaceAll(word -> new String(Base64.getDecoder().decode(word.group(1)), StandardCharsets.UTF_8));
    }

    @Test
    void valuesAreEncodedInForms() throws Exception {
        deliver(
                receiver(
                        "message={{message}}&queue={{fields.queue}}",
                        Map.of("Content-Type", Secret.of("application/x-www-form-urlencoded"))),
                FIRED);
        assertThat(chat.last().body()).isEqualTo("message=memory+at+96+%25&queue=a+%22b%22");
    }

    @Test
    void templateWithMistakeIsReplacedByPlainText() throws Exception {
        for (String wrong :
                new String[] {"{\"text\": \"{{#link}}\"}", "{\"text\": {{title}}}", "{\"text\": \"{{}}\"}"}) {
            DeliveryResult outcome = deliver(receiver(wrong, Map.of()), FIRED);
            assertThat(outcome).isInstanceOf(DeliveryResult.Delivered.class);
            assertThat(outcome.text()).startsWith("HTTP 200, as plain text: the template");
            assertThat(chat.last().json().getString("text"))
                    .startsWith("🚨 n1: memory at 96 %\nValue: 96 % (max 85 %)");
        }
    }

    @Test
    void messageIsSigned() throws Exception {
        deliver(receiver("{{text}}", Map.of()), FIRED);
        FakeChat.Received sent = chat.last();
        assertThat(sent.body()).isEqualTo("Value: 96 % (max 85 %)\nCritical since 13:30 UTC");
        String id = FIRED.alertId() + ".1.team";
        String time = Long.toString(now.getEpochSecond());
        assertThat(sent.headers().get("webhook-id")).isEqualTo(id);
        assertThat(sent.headers().get("webhook-timestamp")).isEqualTo(time);
        assertThat(sent.headers().get("webhook-signature"))
                .isEqualTo("v1," + Base64.getEncoder().encodeToString(hmac(id + "." + time + "." + sent.body())));
        assertThat(sent.headers().get("X-Hub-Signature-256"))
                .isEqualTo("sha256=" + HexFormat.of().formatHex(hmac(sent.body())));
    }

    @Test
    void digestsHaveTheSameIdOnlyWithTheSameAlerts() throws Exception {
        WebhookReceiver receiver = receiver("{{#alerts}}{{subject}} {{/alerts}}", Map.of());
        List<String> ids = new ArrayList<>();
        for (String second : List.of("n2", "n2", "n3")) {
            Notification other = SampleNotifications.notification("team", second, 1, ChangeKind.FIRED);
            receiver.deliver(new Digest(List.of(FIRED, other), now))
                    .toCompletionStage()
                    .toCompletableFuture()
                    .get(60, TimeUnit.SECONDS);
            ids.add(chat.last().headers().get("webhook-id"));
        }
        assertThat(ids.get(1)).isEqualTo(ids.get(0));
        assertThat(ids.get(2)).isNotEqualTo(ids.get(0));
    }

    private static byte[] hmac(String text) throws Exception {
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(KEY.getBytes(StandardCharsets.UTF_8), "HmacSHA256"));
        return mac.doFinal(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void answersAreClassified() throws Exception {
        WebhookReceiver receiver = receiver("{{text}}", Map.of());
        chat.play(
                Fault.rateLimited(Duration.ofSeconds(0)),
                Fault.answer(429, "{\"parameters\":{\"retry_after\":7}}"),
                Fault.serverError(),
                Fault.reset(),
                Fault.answer(403, "\nno access to {request}\nmore"),
                Fault.answer(404, "{\n\"error\": {\"message\": \"no such room\"}}"),
                Fault.redirect("http://127.0.0.1:1/"));
        assertThat(((DeliveryResult.Retry) deliver(receiver, FIRED)).after()).contains(Duration.ZERO);
        assertThat(((DeliveryResult.Retry) deliver(receiver, FIRED)).after()).contains(Duration.ofSeconds(7));
        assertThat(deliver(receiver, FIRED))
                .isEqualTo(new DeliveryResult.Retry("HTTP 500 rollup_error", Optional.empty()));
        assertThat(deliver(receiver, FIRED)).isInstanceOf(DeliveryResult.Retry.class);
        assertThat(deliver(receiver, FIRED)).isInstanceOf(DeliveryResult.GiveUp.class);
        assertThat(deliver(receiver, FIRED)).isEqualTo(new DeliveryResult.GiveUp("HTTP 404 no such room"));
        assertThat(deliver(receiver, FIRED).text()).startsWith("HTTP 302; redirects are not followed");
        assertThat(chat.received()).isEmpty();
    }

    @Test
    void endIsNotifiedAfterTheBeginningOnly() {
        WebhookReceiver receiver = receiver("{{text}}", Map.of());
        var over = SampleNotifications.alert("n1", Severity.WARNING, AlertState.RESOLVED, 1);
        assertThat(receiver.skips(SampleNotifications.notification("team", over, ChangeKind.RESOLVED)))
                .isPresent();
        assertThat(receiver.skips(FIRED)).isEmpty();
    }

    @Test
    void everyFieldIsDocumented() throws Exception {
        var documented = new TreeSet<String>();
        String doc = Files.readString(Path.of("docs/reference/templates.md"));
        Pattern.compile("(?m)^\\| (`[a-z_]+`(?:, `[a-z_]+`)*) \\|")
                .matcher(doc.substring(doc.indexOf("## Fields"), doc.indexOf("## Templates in a storm")))
                .results()
                .forEach(row -> documented.addAll(
                        java.util.List.of(row.group(1).replace("`", "").split(", "))));
        var known = TemplateCheck.names();
        known.removeAll(java.util.List.of("name", "url"));
        assertThat(documented).isEqualTo(known);
    }
}
