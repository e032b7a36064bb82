package io.tocsin.notify.mail;

import static org.assertj.core.api.Assertions.assertThat;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.GreenMailUtil;
import com.icegreen.greenmail.util.ServerSetup;
import io.tocsin.connect.ConnectFixtures;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Incident;
import io.tocsin.model.Severity;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Digest;
import io.tocsin.notify.FencingCheck;
import io.tocsin.notify.NotifyFixtures;
import io.tocsin.notify.ReceiverServices;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.notify.mail.MailSettings.Address;
import io.tocsin.notify.mail.MailSettings.Encryption;
import io.tocsin.notify.mail.MailSettings.Login;
import io.tocsin.notify.mail.MailSettings.Server;
import io.tocsin.notify.template.TemplateFixtures;
import io.tocsin.notify.template.WordingSettings;
import io.tocsin.platform.secret.Secret;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import jakarta.mail.Multipart;
import jakarta.mail.internet.InternetAddress;
import jakarta.mail.internet.MimeMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** What a mailbox receives, from a real mail server and read by a mail library. */
@ExtendWith(VertxExtension.class)
class MailServerTest {
    private static final String NASTY = "a, \"b\" <i>c</i> 'd'\r\nBcc: eve@example.org\r\n\r\n.\r\nzażółć 🚨";

    private GreenMail server;
    private MailReceiver receiver;

    @BeforeEach
    void setUp(Vertx vertx) {
        ServerSetup setup = new ServerSetup(0, "127.0.0.1", ServerSetup.PROTOCOL_SMTP);
        setup.setServerStartupTimeout(60_000);
        server = new GreenMail(setup);
        server.setUser("ann@example.org", "tocsin", "secret");
        server.start();
        receiver = new MailReceiver(
                new MailSettings(
                        "mail",
                        new Server("127.0.0.1", server.getSmtp().getPort(), Encryption.NONE, null),
                        new Login("tocsin", Secret.of("secret"), null),
                        new Address("Tocsin, \"prod\" ⚠", "tocsin@example.org"),
                        List.of(new Address("Ann, on call", "ann@example.org"), new Address("", "bob@example.org")),
                        "http://127.0.0.1:8626",
                        WordingSettings.BUILT_IN),
                ReceiverServices.of(ConnectFixtures.connector(vertx), () -> SampleNotifications.T0));
    }

    @AfterEach
    void tearDown() {
        server.stop();
    }

    private MimeMessage deliver(Notification notification) throws Exception {
        return last(receiver.deliver(notification)
                .toCompletionStage()
                .toCompletableFuture()
                .get(2, TimeUnit.MINUTES));
    }

    private MimeMessage last(DeliveryResult result) {
        assertThat(result).isInstanceOf(DeliveryResult.Delivered.class);
        assertThat(result.text()).isEqualTo("accepted for ann@example.org bob@example.org");
        MimeMessage[] all = server.getReceivedMessages();
        return all[all.length - 1];
    }

    private static String part(MimeMessage message, int index) throws Exception {
        return (String) ((Multipart) message.getContent()).getBodyPart(index).getContent();
    }

    @Test
    void allMessagesOfAnAlertAreOneThread() throws Exception {
        MimeMessage fired = deliver(SampleNotifications.notification("mail", "n1", 1, ChangeKind.FIRED));
        MimeMessage rose = deliver(SampleNotifications.notification("mail", "n1", 2, ChangeKind.RAISED));
        MimeMessage resolved = deliver(SampleNotifications.notification("mail", "n1", 3, ChangeKind.RESOLVED));
        assertThat(fired.getHeader("In-Reply-To")).isNull();
        assertThat(List.of(fired.getMessageID(), rose.getMessageID(), resolved.getMessageID()))
                .doesNotHaveDuplicates();
        for (MimeMessage later : List.of(rose, resolved)) {
            assertThat(later.getHeader("In-Reply-To")).containsExactly(fired.getMessageID());
            assertThat(later.getHeader("References")).containsExactly(fired.getMessageID());
            assertThat(later.getSubject()).isEqualTo(fired.getSubject()).isEqualTo("n1: memory at 96 %");
        }
        assertThat(part(fired, 0))
                .startsWith("🚨 n1: memory at 96 %")
                .contains("Value: 96 % (max 85 %)", "Open in Tocsin: http://127.0.0.1:8626/#/alerts/");
        assertThat(part(resolved, 0))
                .contains(
                        "✅", "Resolved after 5 minutes: \"n1: memory at 96 %\"", "A fresh reading is below the limit");
        assertThat(fired.getSentDate().toInstant()).isEqualTo(SampleNotifications.T0);
    }

    /** A member that died may have sent the first one; mailboxes drop a second message of the same id. */
    @Test
    void otherChangeThatIsSentFirstAfterATakeoverHasAnotherMessageId() throws Exception {
        MimeMessage fired = deliver(SampleNotifications.notification("mail", "n1", 1, ChangeKind.FIRED));
        Alert worse = SampleNotifications.alert("n1", Severity.CRITICAL, AlertState.FIRING, 2);
        MimeMessage rose = deliver(new Notification(
                worse,
                "mail",
                ChangeKind.RAISED,
                "from warning to critical",
                true,
                SampleNotifications.T0,
                NotificationState.PENDING,
                null,
                SampleNotifications.T0,
                List.of()));
        assertThat(rose.getMessageID()).isNotEqualTo(fired.getMessageID());
        assertThat(rose.getHeader("References")).containsExactly(fired.getMessageID());
    }

    /** Mail programs split a thread where its subject changes. */
    @Test
    void changedTitleDoesNotSplitTheThread(Vertx vertx) throws Exception {
        List<Map<String, String>> answers = new ArrayList<>();
        MailSettings settings = new MailSettings(
                "mail",
                new Server("127.0.0.1", server.getSmtp().getPort(), Encryption.NONE, null),
                null,
                new Address("", "tocsin@example.org"),
                List.of(new Address("", "ann@example.org")),
                null,
                TemplateFixtures.wordingSettings("{{emoji}} {{change}}: {{node}}", "{{message}}\nCall 1234"));
        receiver = new MailReceiver(
                settings,
                NotifyFixtures.receiverServices(
                        ConnectFixtures.connector(vertx),
                        () -> SampleNotifications.T0,
                        FencingCheck.ALWAYS,
                        alertId -> CompletableFuture.completedStage(answers)));
        for (ChangeKind change : List.of(ChangeKind.FIRED, ChangeKind.RAISED, ChangeKind.RESOLVED)) {
            answers.add(
                    0,
                    receiver.deliver(SampleNotifications.notification("mail", "n1", answers.size() + 1, change))
                            .toCompletionStage()
                            .toCompletableFuture()
                            .get(2, TimeUnit.MINUTES)
                            .progress());
        }
        assertThat(answers).containsOnly(Map.of("subject", "🚨 fired: n1"));
        assertThat(server.getReceivedMessages()).hasSize(3).allSatisfy(message -> {
            assertThat(message.getSubject()).isEqualTo("🚨 fired: n1");
            assertThat(part(message, 0)).containsSubsequence("memory at 96 %", "\n", "Call 1234");
        });
        assertThat(part(server.getReceivedMessages()[2], 0)).startsWith("✅ resolved: n1");
    }

    @Test
    void valuesOfAlertsStayText() throws Exception {
        Alert alert = SampleNotifications.alert(NASTY, Severity.CRITICAL, AlertState.FIRING, 1, NASTY, Map.of())
                .in(new Incident("x", List.of(NASTY), 3));
        MimeMessage message = deliver(SampleNotifications.notification("mail", alert, ChangeKind.FIRED));
        assertThat(server.getReceivedMessages()).hasSize(2);
        assertThat(message.getHeader("Bcc")).isNull();
        assertThat(message.getSubject())
                .startsWith("a, \"b\" <i>c</i> 'd'\\r\\nBcc: eve@example.org")
                .endsWith("…");
        assertThat(message.getFrom())
                .containsExactly(new InternetAddress("tocsin@example.org", "Tocsin, \"prod\" ⚠", "UTF-8"));
        assertThat(message.getAllRecipients())
                .containsExactly(
                        new InternetAddress("ann@example.org", "Ann, on call"), new InternetAddress("bob@example.org"));
        assertThat(part(message, 0)).contains("zażółć 🚨", "Also affected: a, \"b\"", " and 3 more");
        assertThat(part(message, 1))
                .contains("a, &quot;b&quot; &lt;i&gt;c&lt;/i&gt; &#39;d&#39;")
                .doesNotContain("<i>");
        assertThat(GreenMailUtil.getHeaders(message).lines()).allMatch(line -> line.length() <= 998);
    }

    @Test
    void messageAboutAGroupDistinguishesItsAlerts() throws Exception {
        MimeMessage message = last(receiver.deliver(SampleNotifications.crashingPods())
                .toCompletionStage()
                .toCompletableFuture()
                .get(2, TimeUnit.MINUTES));
        assertThat(part(message, 0)).contains(SampleNotifications.crashingPodTitles());
        assertThat(part(message, 1)).contains(SampleNotifications.crashingPodTitles());
    }

    @Test
    void stormIsOneMessage() throws Exception {
        List<Notification> all = IntStream.rangeClosed(1, 3000)
                .mapToObj(i -> SampleNotifications.notification("mail", "n" + i, 1, ChangeKind.FIRED))
                .toList();
        MimeMessage message = last(receiver.deliver(new Digest(all, SampleNotifications.T0))
                .toCompletionStage()
                .toCompletableFuture()
                .get(2, TimeUnit.MINUTES));
        assertThat(message.getSubject()).startsWith("3,000 alerts, first n");
        assertThat(part(message, 0)).contains("3,000 critical alerts fired", "2,980 more: tocsin alerts");
    }
}
