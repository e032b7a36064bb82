package io.tocsin.notify.phone;

import static io.tocsin.notify.phone.PhoneFixture.ANN;
import static io.tocsin.notify.phone.PhoneFixture.LINK;
import static io.tocsin.notify.phone.PhoneFixture.WEBHOOK;
import static io.tocsin.notify.phone.PhoneFixture.alert;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.bus.Failure;
import io.tocsin.fake.FakeTwilio;
import io.tocsin.fake.Fault;
import io.tocsin.fake.SignedRequest;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.GroupLink;
import io.tocsin.model.Severity;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.ReceiverHealth;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.oncall.service.PlainText;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.store.TestStores;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What an SMS says, whether it counts as delivered, and what a reply does. */
@ExtendWith(VertxExtension.class)
class SmsTest {
    private static final String ENDING = "\nReply ACK or open " + LINK + "/answer/" + "t".repeat(85);

    /** How long an acknowledgement waits for further ones. */
    private static final Duration ONE_COMMAND = Duration.ofSeconds(2);

    private PhoneFixture phone;
    private FakeTwilio twilio;

    @BeforeEach
    void start(Vertx vertx, @TempDir Path data) {
        phone = new PhoneFixture(vertx, TestStores.sqlite(data), ContactMethodKind.SMS).start(LINK, 5);
        twilio = phone.twilio;
    }

    @AfterEach
    void stop() {
        phone.close();
    }

    private FakeTwilio.Sms arrives(int number) {
        twilio.awaitSms(number).deliver();
        phone.awaitEmptyOutbox();
        return twilio.awaitSms(number);
    }

    private String reply(String text) {
        return twilio.receive(WEBHOOK, ANN, text);
    }

    private FakeTwilio.Sms about(int number, String message) {
        phone.fire(
                Duration.ZERO,
                List.of(SampleNotifications.alert(
                        "n" + number, Severity.CRITICAL, AlertState.FIRING, 1, message, Map.of())));
        return arrives(number);
    }

    @Test
    void replyAcknowledgesWhatThePersonWasSentAndNothingLater() {
        phone.fire("n1");
        assertThat(arrives(1).body()).isEqualTo("Tocsin: CRITICAL n1: memory at 96 %" + ENDING);
        assertThat(phone.awaitResult("n1", 1).attempts().get(0).detail()).isEqualTo("the SMS has arrived");
        phone.fire("n2");
        arrives(2);
        assertThat(twilio.receive(WEBHOOK, "+436649999999", "ack")).isEmpty();
        assertThat(reply("on my way")).isEqualTo("Tocsin: Reply ACK to acknowledge, or NEXT for the next person.");
        assertThat(phone.answers).isEmpty();

        assertThat(reply(" Ack. ")).isEqualTo("Tocsin: Acknowledged: 2 alerts.");
        assertThat(phone.answers).allMatch(answer -> answer.way().equals(PhoneKind.REPLY));
        SignedRequest ack =
                twilio.webhooks().sent().get(twilio.webhooks().sent().size() - 1);
        assertThat(reply("ack")).isEqualTo("Tocsin: No alert waits for your answer.");
        phone.awaitEmptyOutbox();
        phone.fire("n3");
        assertThat(arrives(3).body()).contains("n3");
        assertThat(twilio.webhooks().repeat(ack).body()).doesNotContain("Message");
        assertThat(phone.acknowledged()).containsExactly("n1", "n2");
    }

    @Test
    void replyToACriticalAlertThatHasResolvedIsLeftToItsOwner() {
        phone.fire("n1");
        arrives(1);
        phone.resolveAll();
        phone.refusal = Failure.CONFLICT;
        assertThat(reply("next")).isEqualTo("Tocsin: It is over already.");

        phone.refusal = 0;
        assertThat(reply("ack")).isEqualTo("Tocsin: Acknowledged.");
    }

    @Test
    void refusedReplyDoesNotCallAProblemOverThatIsBack() {
        phone.fire("n1");
        arrives(1);
        phone.resolveAll();
        phone.comeBack("n1");
        phone.refusal = Failure.CONFLICT;
        assertThat(reply("next")).isEqualTo("Tocsin: That is not possible: there is no one else to escalate to.");
    }

    @Test
    void teamThatIsAffectedLateLearnsWhoIsWorkingOnTheCause() {
        phone.affectLate("n1", "bob");
        assertThat(arrives(1).body()).startsWith("Tocsin: Acknowledged by bob: n1");
    }

    @Test
    void replyDoesNotAcknowledgeWhatHasGotWorseSince() {
        phone.fire(Duration.ZERO, List.of(alert("n1", Severity.WARNING)));
        FakeTwilio.Sms underWay = twilio.awaitSms(1);
        phone.change("n1", ChangeKind.RAISED);
        assertThat(reply("ack")).isEqualTo("Tocsin: It has got worse meanwhile.");
        underWay.deliver();
        assertThat(arrives(2).body()).startsWith("Tocsin: Now critical: n1");
        assertThat(reply("ack")).isEqualTo("Tocsin: Acknowledged.");
    }

    @Test
    void replyDoesNotAcknowledgeAnSmsThatCrossesIt() {
        phone.fire("n1");
        arrives(1);
        phone.fire("n2");
        twilio.awaitSms(2);
        assertThat(reply("ack")).isEqualTo("Tocsin: Acknowledged.");
        assertThat(phone.acknowledged()).containsExactly("n1");

        // nothing else is open, so the person has read it, and its receipt is late
        assertThat(reply("ack")).isEqualTo("Tocsin: Acknowledged.");
        assertThat(phone.acknowledged()).containsExactly("n1", "n2");
    }

    @Test
    void sharedPhoneLearnsWhatTheReplyDidForEachPerson() {
        phone.people = List.of("abe", "ann");
        phone.fire("n1");
        arrives(1);
        assertThat(reply("ack")).isEqualTo("Tocsin: abe: No alert waits for your answer. ann: Acknowledged.");
        assertThat(reply("ack")).isEqualTo("Tocsin: No alert waits for your answer.");
    }

    @Test
    void handsetThatTheNetworkDoesNotFindGetsTheNextSms() {
        phone.fire("n1");
        twilio.awaitSms(1).fail(30005);
        assertThat(phone.awaitResult("n1", 1).stateDetail()).startsWith("not delivered: the network does not find");
        assertThat(phone.reports).isEmpty();
    }

    @Test
    void errorOfTheProviderIsQuotedWithoutNumbers() {
        twilio.refuses(21612, "Message cannot be sent with the current combination of 'To' (" + ANN + ") and 'From'");
        phone.fire("n1");
        assertThat(phone.awaitResult("n1", 1).stateDetail())
                .contains("combination of 'To'", "21612")
                .doesNotContain(ANN.substring(3));
    }

    @Test
    void acknowledgementsOfOneCommandAreOneSms() {
        phone.fire("n1", "n2");
        arrives(1);
        phone.acknowledge("n1", "bob");
        phone.awaitDispatcherSleep(ONE_COMMAND);
        phone.acknowledge("n2", "bob");
        phone.pass(ONE_COMMAND);
        assertThat(arrives(2).body())
                .startsWith("Tocsin: 2 alerts acknowledged by bob: n")
                .contains("n1: memory at 96 %", "n2: memory at 96 %");
        assertThat(twilio.messages()).hasSize(2);
    }

    @Test
    void newAlertDoesNotWaitWithAnAcknowledgement() {
        phone.fire("n1");
        arrives(1);
        phone.acknowledge("n1", "bob");
        phone.awaitDispatcherSleep(ONE_COMMAND);
        phone.fire("n2");
        assertThat(arrives(2).body()).contains("n2: memory at 96 %", "Also 1 critical alert acknowledged");
    }

    @Test
    void personSeesWhoTookIt() {
        phone.fire("n1");
        arrives(1);
        phone.acknowledge("n1", "bob");
        phone.pass(ONE_COMMAND);
        assertThat(arrives(2).body()).isEqualTo("Tocsin: Acknowledged by bob: n1: memory at 96 %");
        assertThat(reply("ack")).isEqualTo("Tocsin: Already acknowledged by bob.");
    }

    @Test
    void smsAboutSeveralAlertsNamesWhatAReplyWouldCoverWithThem() {
        Alert shop = GroupLink.NONE.withCause("a1", "Redis is down on db-1").on(alert("n1", Severity.CRITICAL));
        phone.fire(Duration.ZERO, List.of(shop, alert("n2", Severity.CRITICAL)));
        assertThat(arrives(1).body())
                .startsWith("Tocsin: 2 critical alerts")
                .contains("Probably because Redis is down on db-1");
    }

    @Test
    void whatWaitsSharesAnSms() {
        phone.fire(
                Duration.ZERO,
                IntStream.range(0, 1200)
                        .mapToObj(i -> alert("n" + i, Severity.CRITICAL))
                        .toList());
        assertThat(arrives(1).body())
                .startsWith("Tocsin: 1,200 critical alerts: n")
                .endsWith("; and 1,197 more\nReply ACK for all or open " + LINK);
        assertThat(twilio.messages()).hasSize(1);
    }

    @Test
    void umlautsStayEmojiGoAndTheLinkIsNeverCut() {
        FakeTwilio.Sms latin = about(1, "🔥 Größe überschritten – „naïve“ ⚠️ 9 € 👨‍👩‍👧");
        assertThat(latin.body())
                .startsWith("Tocsin: CRITICAL n1: Größe überschritten - \"naive\" 9 €")
                .endsWith(ENDING);
        assertThat(latin.coding()).isEqualTo("GSM-7");

        FakeTwilio.Sms brackets = about(2, "[€]".repeat(100));
        assertThat(brackets.body()).endsWith("..." + ENDING);
        assertThat(brackets.segments()).isEqualTo(2);

        FakeTwilio.Sms cyrillic = about(3, "диск заполнен 𠮷".repeat(20));
        assertThat(cyrillic.body()).contains("диск заполнен 𠮷").endsWith("..." + ENDING);
        assertThat(cyrillic.coding()).isEqualTo("UCS-2");
        assertThat(cyrillic.segments()).isEqualTo(4);
    }

    @Test
    void smsThatHasNotArrivedIsNotDeliveredAndCannotBeAnswered() {
        phone.fire("n1");
        twilio.awaitSms(1).fail(30003);
        Notification result = phone.awaitResult("n1", 1);
        assertThat(result.state()).isEqualTo(NotificationState.SKIPPED);
        assertThat(result.stateDetail())
                .isEqualTo("not delivered: the phone is switched off or out of reach (error 30003)");
        assertThat(reply("ack")).isEqualTo("Tocsin: No alert waits for your answer.");

        phone.fire("n2");
        twilio.awaitSms(2).fail(30002);
        assertThat(phone.awaitResult("n2", 1).state()).isEqualTo(NotificationState.FAILED);
        assertThat(phone.reports).isEmpty();
    }

    @Test
    void smsWithoutAReceiptCountsAsSentAndALateFailureIsStillRead() {
        phone.fire("n1");
        twilio.awaitSms(1);
        phone.poll(4);
        assertThat(phone.awaitResult("n1", 1).attempts().get(0).detail())
                .isEqualTo("the SMS was sent; no receipt within 20s");
        twilio.awaitSms(1).fail(30006);
        assertThat(phone.reports).containsExactly("ann/sms does not work: the number cannot receive SMS (error 30006)");
        assertThat(phone.awaitAttempts("n1", 2).state()).isEqualTo(NotificationState.FAILED);

        phone.pass(Duration.ofMinutes(5));
        arrives(2);
        assertThat(phone.reports).last().isEqualTo("ann/sms works");
    }

    @Test
    void smsThatKeepBeingFilteredFailTheNumberAlsoIfTheReportsAreLate() {
        phone.fire("n1");
        twilio.awaitSms(1);
        phone.poll(4);
        phone.awaitResult("n1", 1);
        twilio.awaitSms(1).fail(30007);
        assertThat(phone.awaitAttempts("n1", 2).state()).isEqualTo(NotificationState.PENDING);
        assertThat(phone.reports).isEmpty();

        // after a failure, 20 seconds without a receipt are no delivery
        phone.pass(Duration.ofSeconds(10));
        twilio.awaitSms(2);
        phone.poll(6);
        twilio.awaitSms(2).fail(30450);
        assertThat(phone.awaitAttempts("n1", 3).state()).isEqualTo(NotificationState.FAILED);
        assertThat(phone.reports).singleElement().asString().startsWith("ann/sms does not work: Twilio has blocked");
        assertThat(phone.health).extracting(news -> news.up()).containsExactly(false);
    }

    @Test
    void lateFaultOfTheAccountFailsTheReceiverButNotThePersonAlsoWithoutCallbacks() {
        twilio.webhooks().blocked(true);
        phone.fire("n1");
        twilio.awaitSms(1);
        phone.poll(4);
        phone.awaitResult("n1", 1);
        twilio.awaitSms(1).fail(30034);
        phone.pass(Duration.ofSeconds(20));
        assertThat(phone.awaitAttempts("n1", 2).stateDetail()).contains("not registered", "30034");
        assertThat(phone.health).extracting(news -> news.fault()).containsExactly(ReceiverHealth.Fault.ACCOUNT);
        assertThat(phone.reports).isEmpty();
    }

    @Test
    void noticeThatFailsLateIsNeitherShownAsSentNorRepeatedAndLeavesEarlierSmsAlone() {
        phone.fire("n1");
        arrives(1);
        phone.acknowledge("n1", "bob");
        phone.pass(ONE_COMMAND);
        twilio.awaitSms(2);
        phone.poll(4);
        phone.awaitResult("n1", 2);
        phone.takeOver();
        twilio.awaitSms(2).fail(30003);
        assertThat(phone.awaitResult("n1", 2).stateDetail()).startsWith("not delivered: the phone is switched off");
        assertThat(phone.awaitResult("n1", 1).state()).isEqualTo(NotificationState.SENT);
        assertThat(twilio.messages()).hasSize(2);
        assertThat(phone.reports).isEmpty();
    }

    @Test
    void reportThatArrivesBeforeTheResponseToItsRequestCounts() {
        twilio.beforeResponse(FakeTwilio.Sms::deliver);
        phone.fire("n1");
        assertThat(phone.awaitResult("n1", 1).attempts().get(0).detail()).isEqualTo("the SMS has arrived");

        twilio.beforeResponse(sms -> sms.fail(30006));
        twilio.play(Fault.resetAfterAccepting());
        phone.fire("n2");
        phone.awaitAttempts("n2", 1);
        phone.pass(Duration.ofSeconds(2));
        assertThat(phone.awaitResult("n2", 1).stateDetail()).contains("30006");
        assertThat(phone.reports).singleElement().asString().contains("30006");
        assertThat(twilio.messages()).hasSize(2);
    }

    @Test
    void protectionAgainstFraudLetsAlertsPassAndStillGuardsCodes() {
        twilio.suspectsFraud();
        phone.fire("n1");
        twilio.awaitSms(1);
        phone.poll(4);
        assertThat(phone.awaitResult("n1", 1).state()).isEqualTo(NotificationState.SENT);

        Future<DeliveryResult> code = phone.send(new PlainText(PlainText.Purpose.CODE, "123456", "+436649999999"));
        twilio.awaitSms(2);
        phone.poll(1);
        assertThat(code.await().text()).contains("30450");
    }

    @Test
    void testSmsFailsIfNoReplyCouldArrive() {
        twilio.webhooks().blocked(true);
        Future<DeliveryResult> test = phone.send(new PlainText(PlainText.Purpose.TEST, "This is a test.", ANN));
        twilio.awaitSms(1).deliver();
        phone.poll(2);
        assertThat(test.await()).isInstanceOf(DeliveryResult.GiveUp.class);
        assertThat(test.result().text()).startsWith("the SMS has arrived, but no request of the provider");
    }

    /** Marks the number, and has the retry count as sent without a receipt. */
    private void retryWithoutAReceipt() {
        phone.fire("n1");
        twilio.awaitSms(1).fail(30006);
        phone.awaitAttempts("n1", 1);
        phone.pass(Duration.ofMinutes(5));
        twilio.awaitSms(2);
        phone.poll(12);
        assertThat(phone.awaitAttempts("n1", 2).state()).isEqualTo(NotificationState.SENT);
    }

    @Test
    void missingReceiptNeitherClearsAMarkNorEndsAFailure() {
        retryWithoutAReceipt();
        twilio.awaitSms(2).fail(30006);
        phone.awaitAttempts("n1", 3);
        assertThat(phone.reports).singleElement().asString().contains("30006");
        assertThat(phone.health).isNotEmpty().noneMatch(ReceiverHealth::up);
    }

    @Test
    void networkWithoutReceiptsRecoversWhenNoFailureCanComeAnyMore() {
        retryWithoutAReceipt();
        assertThat(phone.reports).hasSize(1);
        await().untilAsserted(() -> {
            phone.pass(Duration.ofMinutes(1));
            assertThat(phone.reports).last().isEqualTo("ann/sms works");
        });
    }

    @Test
    void lateReceiptDoesNotUndoALaterStop() {
        retryWithoutAReceipt();
        reply("Stop");
        twilio.awaitSms(2).deliver();
        assertThat(phone.reports).last().asString().contains("STOP");
    }

    @Test
    void testClearsAMarkOnlyWithItsReceipt() {
        reply("Stop");
        twilio.optOut(ANN, false);
        Future<DeliveryResult> test = phone.send(new PlainText(PlainText.Purpose.TEST, "This is a test.", ANN));
        twilio.awaitSms(1);
        phone.poll(2);
        assertThat(test.await().text()).contains("no receipt");
        assertThat(phone.reports).hasSize(1);
        twilio.awaitSms(1).deliver();
        assertThat(phone.reports).last().isEqualTo("ann/sms works");
    }

    @Test
    void trialAccountIsToldToUpgrade() {
        twilio.trial();
        phone.fire("n1");
        assertThat(phone.awaitResult("n1", 1).stateDetail()).contains("upgrade the account");
        assertThat(phone.reports).isEmpty();
    }

    @Test
    void replyCountsByItsFirstWordButNoSentenceEscalatesByMistake() {
        phone.fire("n1");
        arrives(1);
        for (String other : List.of("1 min", "2 minutes", "next time call me", "can't ack", "acknowledgement?")) {
            assertThat(reply(other)).as(other).contains("Reply ACK");
        }
        assertThat(phone.answers).isEmpty();
        assertThat(reply("Next, please")).contains("Passed on");
        assertThat(reply("Ack 1")).isEqualTo("Tocsin: Acknowledged.");
        phone.awaitEmptyOutbox();
        phone.fire("n2");
        arrives(2);
        assertThat(reply("ack, on it")).isEqualTo("Tocsin: Acknowledged.");
    }

    @Test
    void countryThatTheAccountMayNotReachFailsThePersonSoThatAnotherStandsIn() {
        twilio.beforeResponse(sms -> sms.fail(21408));
        phone.fire("n1");
        assertThat(phone.awaitResult("n1", 1).stateDetail()).contains("geo permissions");
        assertThat(phone.reports).singleElement().asString().contains("ann/sms", "21408");
    }

    @Test
    void deliveryAfterStopSwitchesSmsOnAgainWithoutAWebhook() {
        twilio.optOut(ANN, true);
        phone.fire("n1");
        assertThat(phone.awaitResult("n1", 1).stateDetail()).contains("has replied STOP");
        twilio.optOut(ANN, false);
        phone.pass(Duration.ofMinutes(5));
        arrives(1);
        assertThat(phone.reports).hasSize(2).last().isEqualTo("ann/sms works");
    }

    @Test
    void smsWhoseRequestGotNoResponseIsNotSentTwice() {
        twilio.play(Fault.resetAfterAccepting());
        phone.fire("n1");
        phone.awaitAttempts("n1", 1);
        twilio.webhooks().loseReports();
        twilio.awaitSms(1).deliver();
        phone.pass(Duration.ofSeconds(2));
        assertThat(phone.awaitResult("n1", 1).state()).isEqualTo(NotificationState.SENT);
        assertThat(twilio.messages()).hasSize(1);
    }

    @Test
    void noticeWhoseRequestGotNoResponseIsNotSentTwice() {
        twilio.beforeResponse(FakeTwilio.Sms::deliver);
        phone.fire("n1");
        phone.awaitEmptyOutbox();
        twilio.play(Fault.resetAfterAccepting());
        phone.acknowledge("n1", "bob");
        phone.awaitDispatcherSleep(ONE_COMMAND);
        phone.pass(ONE_COMMAND);
        phone.awaitAttempts("n1", 2, 1);
        phone.pass(Duration.ofSeconds(2));
        assertThat(phone.awaitResult("n1", 2).state()).isEqualTo(NotificationState.SENT);
        assertThat(twilio.messages()).hasSize(2);

        phone.resolve("n1");
        assertThat(phone.awaitResult("n1", 3).state()).isEqualTo(NotificationState.SENT);
        assertThat(twilio.messages())
                .hasSize(3)
                .last()
                .matches(sms -> sms.body().contains("Resolved"));
    }

    @Test
    void noticeThatAwaitsItsReceiptIsNotSentAgainByTheNextMember() {
        phone.fire("n1");
        arrives(1);
        phone.resolve("n1");
        FakeTwilio.Sms resolved = twilio.awaitSms(2);
        phone.awaitSleep();
        twilio.webhooks().loseReports();
        resolved.deliver();

        phone.takeOver();
        assertThat(phone.awaitResult("n1", 2).state()).isEqualTo(NotificationState.SENT);
        assertThat(twilio.messages()).hasSize(2);
    }

    @Test
    void stopSwitchesTheWayOffUntilStart() {
        assertThat(reply("Stop")).isEmpty();
        assertThat(phone.toldElsewhere).singleElement().asString().contains("STOP", "START");
        phone.fire("n1");
        assertThat(phone.awaitResult("n1", 1).stateDetail()).contains("has replied STOP");
        assertThat(reply("START")).isEmpty();
        assertThat(phone.reports).hasSize(3).last().isEqualTo("ann/sms works");
        assertThat(phone.toldElsewhere).hasSize(1);
    }

    @Test
    void phoneThatAnswersEveryResponseGetsTenAnHour() {
        assertThat(IntStream.range(0, 15).mapToObj(i -> reply("I am driving")).filter(text -> !text.isEmpty()))
                .hasSize(10);
    }
}
