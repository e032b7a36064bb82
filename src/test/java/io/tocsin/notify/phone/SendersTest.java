package io.tocsin.notify.phone;

import static io.tocsin.notify.phone.PhoneFixture.ANN;
import static io.tocsin.notify.phone.PhoneFixture.LINK;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.config.ConfigLoader;
import io.tocsin.config.LoadedConfig;
import io.tocsin.config.Overrides;
import io.tocsin.fake.FakeTwilio;
import io.tocsin.fake.Fault;
import io.tocsin.notify.ReceiverSettings;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.store.TestStores;
import io.tocsin.tracking.NotificationState;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The senders, log-ins and addresses of the section {@code phone}, from the file to Twilio. */
@ExtendWith(VertxExtension.class)
class SendersTest {
    private static final String TOKEN = "auth_token: " + FakeTwilio.TOKEN;
    private static final String FROM = "from: '" + FakeTwilio.FROM + "'";
    private static final String LINKED = "link: '" + LINK + "'";

    @TempDir
    Path data;

    private Vertx vertx;
    private PhoneFixture phone;
    private FakeTwilio twilio;

    @BeforeEach
    void keep(Vertx given) {
        vertx = given;
    }

    /** Starts with these keys, and has a critical alert fire. Returns the names of ann's receivers. */
    private List<String> fire(ContactMethodKind way, String... keys) throws Exception {
        phone = new PhoneFixture(vertx, TestStores.sqlite(data), way);
        twilio = phone.twilio;
        Path file = Files.writeString(data.resolve("tocsin.yaml"), """
                phone: {account_sid: %s, api: "%s", %s}
                oncall: {people: {ann: {phone: "%s"}}}
                """.formatted(
                        FakeTwilio.ACCOUNT, twilio.address(), String.join(", ", keys), ANN));
        LoadedConfig config = ConfigLoader.load(file, Map.of(), Map.of(), Overrides.NONE);
        List<PhoneSettings.Way> ways = config.settings().receivers().stream()
                .filter(PhoneSettings.Way.class::isInstance)
                .map(PhoneSettings.Way.class::cast)
                .toList();
        phone.start(ways.get(0).phone()).fire("n1");
        return ways.stream().map(ReceiverSettings::name).toList();
    }

    @AfterEach
    void stop() {
        phone.close();
    }

    @Test
    void smsHaveANumberOfTheirOwn() throws Exception {
        fire(ContactMethodKind.SMS, TOKEN, FROM, LINKED, "sms_from: '" + FakeTwilio.MOBILE + "'");
        assertThat(twilio.awaitSms(1).from()).isEqualTo(FakeTwilio.MOBILE);
        assertThat(twilio.awaitSms(1).body()).contains("Reply ACK");
    }

    @Test
    void callsKeepTheirNumberWhateverSendsTheSms() throws Exception {
        fire(ContactMethodKind.CALL, TOKEN, FROM, LINKED, "sms_from: Tocsin");
        assertThat(twilio.awaitCall(1).pickUpAndPress("1")).isEqualTo("Acknowledged. Goodbye.");
    }

    @Test
    void smsFromANameAsksForNoReplyAndNeedsNoNumber() throws Exception {
        assertThat(fire(ContactMethodKind.SMS, TOKEN, LINKED, "sms_from: Shop Ops"))
                .containsExactly("ann/sms");
        FakeTwilio.Sms sms = twilio.awaitSms(1);
        assertThat(sms.from()).isEqualTo("Shop Ops");
        assertThat(sms.body()).contains("\n" + LINK + "/answer/").doesNotContain("Reply");
        sms.deliver();
        assertThat(phone.awaitResult("n1", 1).state()).isEqualTo(NotificationState.SENT);
    }

    @Test
    void messagingServiceChoosesTheSenderAndItsSmsIsFoundAfterALostResponse() throws Exception {
        fire(ContactMethodKind.SMS, TOKEN, FROM, LINKED, "messaging_service_sid: " + FakeTwilio.MESSAGING_SERVICE);
        assertThat(twilio.awaitSms(1).from()).isEqualTo(FakeTwilio.MOBILE);
        twilio.awaitSms(1).deliver();
        phone.awaitEmptyOutbox();

        twilio.play(Fault.resetAfterAccepting());
        phone.fire("n2");
        phone.awaitAttempts("n2", 1);
        twilio.webhooks().loseReports();
        twilio.awaitSms(2).deliver();
        phone.pass(Duration.ofSeconds(2));
        assertThat(phone.awaitResult("n2", 1).state()).isEqualTo(NotificationState.SENT);
        assertThat(twilio.messages()).hasSize(2);
    }

    @Test
    void apiKeyNeedsNoAuthTokenWithoutCallbacksAndTheSmsKeepsItsLink() throws Exception {
        fire(
                ContactMethodKind.SMS,
                FROM,
                "api_key_sid: " + FakeTwilio.API_KEY,
                "api_key_secret: " + FakeTwilio.API_SECRET,
                "link: 'https://tocsin.vpn.example.org'",
                "callback_url: none");
        assertThat(twilio.awaitSms(1).body())
                .contains("https://tocsin.vpn.example.org/answer/")
                .doesNotContain("Reply");
        twilio.awaitSms(1).deliver();
        assertThat(twilio.webhooks().sent()).isEmpty();
    }

    @Test
    void twilioAndPhonesReachTocsinAtDifferentAddresses() throws Exception {
        fire(ContactMethodKind.SMS, TOKEN, FROM, LINKED, "callback_url: 'https://hooks.example.org/'");
        assertThat(twilio.awaitSms(1).body()).contains("Reply ACK or open " + LINK + "/answer/");
        twilio.awaitSms(1).deliver();
        phone.awaitEmptyOutbox();
        assertThat(twilio.receive("https://hooks.example.org" + PhoneKind.CALLBACK_PATH, ANN, "ack"))
                .isEqualTo("Tocsin: Acknowledged.");
    }

    @Test
    void smsGoesOutWithoutACallbackAddressThatTwilioRefuses() throws Exception {
        fire(ContactMethodKind.SMS, TOKEN, FROM, "link: 'http://tocsin:8626'");
        assertThat(twilio.awaitSms(1).body())
                .contains("http://tocsin:8626/answer/")
                .doesNotContain("Reply");
        twilio.awaitSms(1).deliver();
        phone.poll(1);
        assertThat(phone.awaitResult("n1", 1).attempts().get(0).detail()).contains("has arrived", "21609");
    }
}
