package io.tocsin.notify.mail;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.api.TestCertificate;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.fake.FakeSmtp;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Digest;
import io.tocsin.notify.FencingCheck;
import io.tocsin.notify.NotifyFixtures;
import io.tocsin.notify.ReceiverHealth;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.notify.mail.MailSettings.Address;
import io.tocsin.notify.mail.MailSettings.Encryption;
import io.tocsin.notify.mail.MailSettings.Login;
import io.tocsin.notify.mail.MailSettings.Server;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.platform.secret.Secret;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The delivery result for each answer of a mail server. */
@ExtendWith(VertxExtension.class)
class MailReceiverTest {
    private static final DeliveryResult ACCEPTED = new DeliveryResult.Delivered("accepted");
    private static final String TOO_SLOW = ".*(no connection to \\S+ in time|handshake timed out.*)";
    private static final Notification FIRED = SampleNotifications.notification("mail", "n1", 1, ChangeKind.FIRED);

    private Vertx vertx;

    @BeforeEach
    void setUp(Vertx vertx) {
        this.vertx = vertx;
    }

    private static MailSettings settings(Server server, Login login, String... to) {
        return new MailSettings(
                "mail",
                server,
                login,
                new Address("", "tocsin@example.org"),
                Arrays.stream(to).map(one -> new Address("", one)).toList(),
                null,
                WordingSettings.BUILT_IN);
    }

    private static Server plain(int port) {
        return new Server("127.0.0.1", port, Encryption.NONE, null);
    }

    private ReceiverServices services(FencingCheck fence) {
        return NotifyFixtures.receiverServices(
                ConnectFixtures.connector(vertx),
                () -> SampleNotifications.T0,
                fence,
                id -> CompletableFuture.completedStage(List.of()));
    }

    private MailReceiver receiver(MailSettings settings) {
        return new MailReceiver(settings, services(FencingCheck.ALWAYS));
    }

    private static DeliveryResult result(Future<DeliveryResult> delivery) throws Exception {
        return delivery.toCompletionStage().toCompletableFuture().get(2, TimeUnit.MINUTES);
    }

    /** The result of an attempt, repeated as Tocsin does if a busy machine took too long to connect. */
    private DeliveryResult deliver(MailSettings settings, Notification notification) throws Exception {
        MailReceiver receiver = receiver(settings);
        DeliveryResult result = result(receiver.deliver(notification));
        for (int i = 0; i < 5 && result.text().matches(TOO_SLOW); i++) {
            result = result(receiver.deliver(notification));
        }
        receiver.close();
        return result;
    }

    @Test
    void refusalOfTheSenderIsNoFaultOfTheRecipientWheneverItComes() throws Exception {
        for (List<String> refusal : List.of(
                List.of("MAIL", "550 5.7.1 not allowed"),
                List.of("RCPT", "550 5.1.0 <tocsin@example.org>: Sender address rejected: User unknown"),
                List.of("RCPT", "550 5.1.8 Access denied, bad outbound sender"),
                List.of(".", "554 5.2.252 SendAsDenied; a@example.org not allowed to send as tocsin@example.org"),
                List.of(".", "554 5.2.2 mailbox full; STOREDRV.Submission.Exception:QuotaExceededException"),
                List.of(".", "550 5.7.60 SMTP; Client does not have permissions to send as this sender"))) {
            FakeSmtp server = FakeSmtp.start(vertx);
            server.answer(refusal.get(0), refusal.get(1));

            assertThat(deliver(settings(plain(server.port()), null, "ann@example.org"), FIRED))
                    .isEqualTo(new DeliveryResult.GiveUp(
                            "the server refuses the sender tocsin@example.org: check from,"
                                    + " and that the account may send as that address. It says: " + refusal.get(1),
                            ReceiverHealth.Fault.ACCOUNT));
        }
    }

    @Test
    void temporaryErrorsAreRetriedAndPermanentOnesAreNot() throws Exception {
        FakeSmtp server = FakeSmtp.start(vertx);
        MailSettings settings = settings(plain(server.port()), null, "ann@example.org");
        assertThat(deliver(settings, FIRED)).isEqualTo(ACCEPTED);

        server.answer(".", "452 4.3.1 disk full");
        assertThat(deliver(settings, FIRED)).isEqualTo(DeliveryResult.Retry.of("452 4.3.1 disk full"));
        server.answer(".", "554 5.7.1 looks like spam");
        assertThat(deliver(settings, FIRED)).isEqualTo(new DeliveryResult.GiveUp("554 5.7.1 looks like spam"));
        server.answer("RCPT", "550 5.1.1 no such user");
        assertThat(deliver(settings, FIRED))
                .isEqualTo(new DeliveryResult.GiveUp("550 5.1.1 no such user", ReceiverHealth.Fault.ADDRESS));
        server.answer("", "421 too many connections");
        assertThat(deliver(settings, FIRED)).isEqualTo(DeliveryResult.Retry.of("421 too many connections"));
        assertThat(server.messages()).hasSize(1);
    }

    @Test
    void lostConnectionIsRetried() throws Exception {
        FakeSmtp server = FakeSmtp.start(vertx);
        MailSettings settings = settings(plain(server.port()), null, "ann@example.org", "bob@example.org");
        for (String moment : new String[] {".", "RCPT", "EHLO", ""}) {
            server.answer(moment, FakeSmtp.CLOSE);
            assertThat(deliver(settings, FIRED)).as(moment).isInstanceOf(DeliveryResult.Retry.class);
        }
    }

    @Test
    void retryGoesToAddressesWithoutAResultOnly() throws Exception {
        FakeSmtp server = FakeSmtp.start(vertx)
                .answer("RCPT TO:<bob", "550 5.1.1 no such user")
                .answer("RCPT TO:<cyd", "451 4.7.1 greylisted");
        MailSettings settings =
                settings(plain(server.port()), null, "ann@example.org", "bob@example.org", "cyd@example.org");
        DeliveryResult first = deliver(settings, FIRED);
        assertThat(first)
                .isEqualTo(new DeliveryResult.Retry(
                        "accepted for ann@example.org; refused for bob@example.org; "
                                + "bob@example.org: 550 5.1.1 no such user; cyd@example.org: 451 4.7.1 greylisted",
                        Optional.empty(),
                        Map.of("accepted", "ann@example.org", "refused", "bob@example.org", "partly_delivered", "true"),
                        DeliveryResult.Retry.Cause.MESSAGE));
        assertThat(server.messages()).hasSize(1);

        server.commands().clear();
        server.answer("RCPT TO:<cyd", "250 ok");
        Notification again = SampleNotifications.answered(
                FIRED, new Notification.Attempt(SampleNotifications.T0, 5, "retry", first.text(), first.progress()));
        assertThat(deliver(settings, again))
                .isEqualTo(new DeliveryResult.Delivered(
                        "accepted for ann@example.org cyd@example.org; refused for bob@example.org",
                        Map.of("accepted", "cyd@example.org")));
        assertThat(server.commands())
                .filteredOn(one -> one.startsWith("RCPT"))
                .containsExactly("RCPT TO:<cyd@example.org>");
    }

    @Test
    void hundredAddressesGetEachMessageOnce() throws Exception {
        FakeSmtp server = FakeSmtp.start(vertx).answer("RCPT TO:<person-number-99@", "451 4.7.1 greylisted");
        String[] people = IntStream.range(0, 100)
                .mapToObj(i -> "person-number-" + i + "@example.org")
                .toArray(String[]::new);
        MailSettings settings = settings(plain(server.port()), null, people);
        DeliveryResult first = deliver(settings, FIRED);
        assertThat(first.text())
                .isEqualTo("accepted for 99 addresses; person-number-99@example.org: 451 4.7.1 greylisted");

        server.commands().clear();
        server.answer("RCPT TO:<person-number-99@", "250 ok");
        Notification again = SampleNotifications.answered(
                FIRED, new Notification.Attempt(SampleNotifications.T0, 5, "retry", first.text(), first.progress()));
        assertThat(deliver(settings, again).text()).isEqualTo("accepted for 100 addresses");
        assertThat(server.commands())
                .filteredOn(one -> one.startsWith("RCPT"))
                .containsExactly("RCPT TO:<person-number-99@example.org>");
    }

    /** The client says so in words alone. */
    @Test
    void messageThatIsTooLargeIsGivenUp() throws Exception {
        FakeSmtp server = FakeSmtp.start(vertx).offer("SIZE 100");
        assertThat(deliver(settings(plain(server.port()), null, "ann@example.org", "bob@example.org"), FIRED)
                        .text())
                .contains("the message is larger than the server accepts");
    }

    @Test
    void digestGoesToEveryAddressThatMissesOneOfItsAlerts() throws Exception {
        FakeSmtp server = FakeSmtp.start(vertx);
        MailSettings settings = settings(plain(server.port()), null, "ann@example.org", "bob@example.org");
        Notification toldToAnn = SampleNotifications.answered(
                FIRED,
                new Notification.Attempt(
                        SampleNotifications.T0,
                        5,
                        "retry",
                        "bob@example.org: 451 later",
                        Map.of("accepted", "ann@example.org")));
        Digest digest = new Digest(
                List.of(toldToAnn, SampleNotifications.notification("mail", "n2", 1, ChangeKind.FIRED)),
                SampleNotifications.T0);
        assertThat(result(receiver(settings).deliver(digest)))
                .isEqualTo(new DeliveryResult.Delivered(
                        "accepted for ann@example.org bob@example.org",
                        Map.of("accepted", "ann@example.org bob@example.org")));
        assertThat(server.messages()).singleElement().asString().contains("2 alerts, first n");
    }

    @Test
    void slowResponseDoesNotDelayTheMailOfAnotherAlert() throws Exception {
        FakeSmtp server = FakeSmtp.start(vertx);
        server.hold("n1: memory at 96");
        MailReceiver receiver = receiver(settings(plain(server.port()), null, "ann@example.org", "bob@example.org"));
        Future<DeliveryResult> slow = receiver.deliver(FIRED);
        assertThat(result(receiver.deliver(SampleNotifications.notification("mail", "n2", 1, ChangeKind.FIRED))))
                .isInstanceOf(DeliveryResult.Delivered.class);
        assertThat(slow.isComplete()).isFalse();
        server.release("n1: memory at 96");
        assertThat(result(slow)).isInstanceOf(DeliveryResult.Delivered.class);
    }

    @Test
    void nothingIsSentWithoutTheLease() throws Exception {
        FakeSmtp server = FakeSmtp.start(vertx);
        MailReceiver receiver = new MailReceiver(
                settings(plain(server.port()), null, "ann@example.org", "bob@example.org"),
                services(() -> Future.succeededFuture(false)));
        assertThat(result(receiver.deliver(FIRED))).isInstanceOf(DeliveryResult.Unsent.class);
        assertThat(server.commands()).doesNotContain("DATA").noneMatch(one -> one.startsWith("MAIL"));
    }

    @Test
    void passwordIsSentEncryptedOnlyAndToTheRightServer(@TempDir Path folder) throws Exception {
        TestCertificate certificate = TestCertificate.make(folder, "mail");
        Login login = new Login("tocsin", Secret.of("SECRETMARK"), null);
        for (boolean fromTheStart : new boolean[] {true, false}) {
            FakeSmtp server = FakeSmtp.start(vertx, certificate, fromTheStart).offer("AUTH PLAIN");
            Encryption encryption = fromTheStart ? Encryption.TLS : Encryption.STARTTLS;
            Server trusted = new Server("localhost", server.port(), encryption, certificate.cert());
            assertThat(deliver(settings(trusted, login, "ann@example.org"), FIRED))
                    .isEqualTo(ACCEPTED);
            assertThat(server.commands()).anyMatch(one -> one.startsWith("AUTH PLAIN"));

            server.commands().clear();
            Server unknown = new Server("localhost", server.port(), encryption, null);
            assertThat(deliver(settings(unknown, login, "ann@example.org"), FIRED))
                    .isInstanceOf(DeliveryResult.Retry.class)
                    .extracting(DeliveryResult::text)
                    .asString()
                    .contains("TLS failed");
            // the certificate names 127.0.0.1 and localhost
            Server other = new Server("127.0.0.2", server.port(), encryption, certificate.cert());
            assertThat(deliver(settings(other, login, "ann@example.org"), FIRED))
                    .isInstanceOf(DeliveryResult.Retry.class);
            assertThat(server.commands()).noneMatch(one -> one.startsWith("AUTH"));
        }
    }

    @Test
    void wrongAccountIsExplained() throws Exception {
        FakeSmtp server = FakeSmtp.start(vertx);
        Login login = new Login("tocsin", Secret.of("SECRETMARK"), null);
        MailSettings settings = settings(plain(server.port()), login, "ann@example.org");
        assertThat(deliver(settings, FIRED))
                .isEqualTo(new DeliveryResult.GiveUp(
                        "the server offers no way to log in with a password; leave user and password out, or set oauth",
                        true));
        server.offer("AUTH PLAIN").answer("AUTH", "535 5.7.8 SECRETMARK is wrong");
        assertThat(deliver(settings, FIRED))
                .isEqualTo(new DeliveryResult.GiveUp("535 5.7.8 *** is wrong; check user and password", true));
        Server starttls = new Server("127.0.0.1", server.port(), Encryption.STARTTLS, null);
        assertThat(deliver(settings(starttls, login, "ann@example.org"), FIRED).text())
                .startsWith("the server offers no STARTTLS");
    }
}
