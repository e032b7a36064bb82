package io.tocsin.notify.mail;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.fake.FakeSmtp;
import io.tocsin.fake.FakeTokenEndpoint;
import io.tocsin.fake.Fault;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.tracking.ChangeKind;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Mail by servers that take tokens and no passwords, from the configuration to the mailbox. */
@ExtendWith(VertxExtension.class)
class MailOAuthTest {
    private static final String USER = "tocsin@example.org";
    private static final String CLIENT =
            "client_id: " + FakeTokenEndpoint.CLIENT_ID + ", client_secret: '" + FakeTokenEndpoint.CLIENT_SECRET + "'";
    private static final String MICROSOFT = "tenant: example.onmicrosoft.com, " + CLIENT;

    @TempDir
    Path folder;

    private volatile Instant now = SampleNotifications.T0;
    private Vertx vertx;
    private FakeTokenEndpoint tokens;
    private FakeSmtp smtp;

    @BeforeEach
    void setUp(Vertx vertx) throws Exception {
        this.vertx = vertx;
        tokens = FakeTokenEndpoint.start(vertx, () -> now);
        smtp = FakeSmtp.start(vertx).requireToken(tokens, USER);
    }

    @AfterEach
    void theProtocolWasKept() {
        assertThat(tokens.violations()).isEmpty();
    }

    private MailReceiver receiver(String user, String oauth) throws Exception {
        return configured("user: " + user + ", oauth: {token_url: '" + tokens.url() + "', " + oauth + "}");
    }

    private MailReceiver configured(String login) throws Exception {
        Path file = Files.writeString(
                folder.resolve("tocsin.yaml"),
                "receivers: {mail: {server: '127.0.0.1:" + smtp.port() + "', from: " + USER
                        + ", to: [ann@example.org], " + login + "}}");
        var config = ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE);
        assertThat(config.values().toString() + config.settings()).doesNotContain("SECRETMARK", "PRIVATE KEY");
        return new MailReceiver(
                (MailSettings) config.settings().receivers().get(1),
                ReceiverServices.of(ConnectFixtures.connector(vertx), () -> now));
    }

    private static DeliveryResult deliver(MailReceiver receiver) {
        DeliveryResult result = receiver.deliver(SampleNotifications.notification("mail", "n1", 1, ChangeKind.FIRED))
                .await();
        assertThat(result.text()).doesNotContain("SECRETMARK");
        return result;
    }

    @Test
    void refusedPasswordIsExplainedAndNeverOfferedAsAToken() throws Exception {
        DeliveryResult result = deliver(configured("user: " + USER + ", password: SECRETMARK"));
        assertThat(result).isInstanceOf(DeliveryResult.GiveUp.class);
        assertThat(result.text()).startsWith("550 5.7.30 ").contains("replace password by oauth");
        assertThat(smtp.commands()).noneMatch(one -> one.contains("XOAUTH2"));
    }

    @Test
    void tokenIsKeptUntilItExpiresOrIsRevoked() throws Exception {
        MailReceiver receiver = receiver(USER, MICROSOFT);
        deliver(receiver);
        now = now.plusSeconds(50 * 60);
        deliver(receiver);
        assertThat(tokens.issued()).isOne();
        now = now.plusSeconds(6 * 60);
        deliver(receiver);
        assertThat(tokens.issued()).isEqualTo(2);
        tokens.revoke();
        assertThat(deliver(receiver)).isInstanceOf(DeliveryResult.Delivered.class);
        assertThat(tokens.issued()).isEqualTo(3);
        assertThat(smtp.messages())
                .hasSize(4)
                .first()
                .asString()
                .containsPattern("Date: \\w{3}, \\d+ \\w{3} \\d{4} [\\d:]{8} \\+0000");
    }

    @Test
    void googleTakesAServiceAccountOrARefreshToken() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(1024);
        KeyPair keys = generator.generateKeyPair();
        tokens.delegate(keys.getPublic(), USER);
        String pem = "-----BEGIN PRIVATE KEY-----\n"
                + Base64.getMimeEncoder().encodeToString(keys.getPrivate().getEncoded())
                + "\n-----END PRIVATE KEY-----\n";
        Path key = Files.writeString(
                folder.resolve("key.json"),
                new JsonObject()
                        .put("client_email", "tocsin@alerts.iam.gserviceaccount.com")
                        .put("private_key", pem)
                        .encodePrettily());
        deliver(receiver(USER, "service_account_file: '" + key + "'"));
        deliver(receiver(USER, CLIENT + ", refresh_token: '" + FakeTokenEndpoint.REFRESH_TOKEN + "'"));
        assertThat(smtp.messages()).hasSize(2);
    }

    @Test
    void refusalSaysWhatToCheck() throws Exception {
        assertThat(deliver(receiver(USER, MICROSOFT.replace("a+b", "old"))))
                .isEqualTo(new DeliveryResult.GiveUp(
                        "no OAuth token: HTTP 401 invalid_client: AADSTS7000215: Invalid client secret provided.; check receivers.mail.oauth, and whether its secret has expired",
                        true));
        DeliveryResult other = deliver(receiver("boss@example.org", MICROSOFT));
        assertThat(other).isInstanceOf(DeliveryResult.GiveUp.class);
        assertThat(other.text()).startsWith("535 5.7.3 ").contains("is not valid for boss@example.org");
        assertThat(tokens.issued()).isOne();
    }

    @Test
    void providerThatIsAwayIsAskedAgain() throws Exception {
        MailReceiver receiver = receiver(USER, MICROSOFT);
        for (Fault fault : new Fault[] {Fault.answer(503, "{request}"), Fault.page(), Fault.reset()}) {
            tokens.play(fault);
            assertThat(deliver(receiver)).isInstanceOf(DeliveryResult.Retry.class);
        }
        assertThat(deliver(receiver)).isInstanceOf(DeliveryResult.Delivered.class);
    }
}
