package io.tocsin.notify.phone;

import static io.tocsin.notify.Eventually.await;
import static io.tocsin.notify.phone.PhoneFixture.ANN;
import static io.tocsin.notify.phone.PhoneFixture.LINK;
import static io.tocsin.notify.phone.PhoneFixture.alert;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.Slow;
import io.tocsin.bus.Failure;
import io.tocsin.fake.FakeCall;
import io.tocsin.fake.FakeTwilio;
import io.tocsin.fake.Fault;
import io.tocsin.fake.SignedRequest;
import io.tocsin.fake.TwilioWebhooks;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Incident;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.notify.Answer;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.ReceiverHealth;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.oncall.service.PlainText;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.store.PostgresServer;
import io.tocsin.store.SqlStore;
import io.tocsin.store.Store;
import io.tocsin.store.StoreSettings;
import io.tocsin.store.TestStores;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.junit5.VertxExtension;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What a person hears, and what follows from taking a call or not. */
@ExtendWith(VertxExtension.class)
class CallsTest {
    private static final String N1 = "Critical: n1: memory at 96 %.";
    private static final String KEYS = " Press 1 to acknowledge, 2 for the next person.";
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @TempDir
    Path data;

    private Vertx vertx;
    private PhoneFixture phone;
    private FakeTwilio twilio;

    @BeforeEach
    void keep(Vertx given) {
        vertx = given;
    }

    private PhoneFixture with(Store store) {
        phone = new PhoneFixture(vertx, store, ContactMethodKind.CALL);
        twilio = phone.twilio;
        return phone;
    }

    private void start() {
        with(TestStores.sqlite(data)).start();
    }

    @AfterEach
    void stop() {
        phone.close();
    }

    /** Takes a call and hangs up without a key; returns what was heard. */
    private String listenTo(int call) {
        String heard = twilio.awaitCall(call).pickUp();
        twilio.awaitCall(call).hangUp();
        phone.awaitEmptyOutbox();
        return heard;
    }

    private static String lastDetail(Notification notification) {
        return notification.attempts().get(notification.attempts().size() - 1).detail();
    }

    @Test
    void callSaysWhatIsWrongRepeatsItAndOneAcknowledges() {
        start();
        phone.fire("n1");
        FakeCall call = twilio.awaitCall(1);
        assertThat(call.to()).isEqualTo(ANN);
        assertThat(call.pickUp()).isEqualTo("This is Tocsin. " + N1 + " " + N1 + KEYS);
        assertThat(call.keepSilent()).isEqualTo(N1 + KEYS);
        assertThat(call.press("7")).isEqualTo(N1 + KEYS);
        assertThat(call.press("1")).isEqualTo("Acknowledged. Goodbye.");

        assertThat(phone.answers).singleElement().satisfies(answer -> {
            assertThat(answer.way()).isEqualTo(new Answer.Way("call", true));
            assertThat(answer.actor()).isEqualTo("ann");
        });
        assertThat(lastDetail(phone.awaitResult("n1", 1))).isEqualTo("the call was taken, key 1");
        phone.awaitEmptyOutbox();
        assertThat(twilio.calls()).hasSize(1);
        assertThat(phone.toldElsewhere).isEmpty();
    }

    @Test
    void textOfAnAlertIsSpokenAsText() {
        start();
        String message = "</Say><Dial>+1900</Dial> & 🔥 größe_über 9";
        phone.fire(
                Duration.ZERO,
                List.of(SampleNotifications.alert("n1", Severity.WARNING, AlertState.FIRING, 1, message, Map.of())));
        assertThat(listenTo(1)).contains("Warning: n1: </Say><Dial>+1900</Dial> & größe über 9.");
    }

    @Test
    void twoAsksForTheNextPersonAndSaysIfThereIsNone() {
        start();
        phone.fire("n1");
        FakeCall call = twilio.awaitCall(1);
        call.pickUp();
        phone.refusal = Failure.CONFLICT;
        assertThat(call.press("2"))
                .isEqualTo("That is not possible: there is no one else to escalate to. " + N1 + KEYS);
        phone.refusal = Failure.BUSY;
        assertThat(call.press("2")).startsWith("That did not work. Please try again.");
        phone.refusal = 0;
        assertThat(call.press("2")).isEqualTo("Passed on to the next person. Goodbye.");
        assertThat(phone.answers).extracting(answer -> answer.what()).containsExactly(Answer.NEXT_PERSON);
    }

    @Test
    void whatFiresOrGetsWorseAfterItWasNamedIsNotAcknowledgedAndCallsAgain() {
        start();
        phone.fire(Duration.ZERO, List.of(alert("n1", Severity.CRITICAL), alert("n2", Severity.WARNING)));
        FakeCall call = twilio.awaitCall(1);
        assertThat(call.pickUp()).contains("2 alerts, 1 critical. " + N1 + " Warning: n2: memory at 96 %.");
        phone.change("n2", ChangeKind.RAISED);
        phone.fire("n3");
        assertThat(call.press("1"))
                .startsWith("Acknowledged. There is more. 2 critical alerts.")
                .contains("n2", "n3");
        assertThat(phone.acknowledged()).containsExactly("n1");
        call.hangUp();

        // whoever hangs up after the key has not heard the rest
        FakeCall again = twilio.awaitCall(2);
        assertThat(again.pickUp()).contains("n2", "n3").doesNotContain("n1");
        assertThat(again.press("1")).isEqualTo("Acknowledged: 2 alerts. Goodbye.");
        phone.awaitEmptyOutbox();
        assertThat(twilio.calls()).hasSize(2);
    }

    @Test
    void numberThatNeverAnswersIsCalledThreeTimesAndNothingIsDelivered() {
        start();
        phone.fire("n1");
        twilio.awaitCall(1).busy();
        assertThat(lastDetail(phone.awaitAttempts("n1", 1))).isEqualTo("the line was busy");
        phone.pass(MINUTE);
        assertThat(twilio.awaitCall(2).voicemail()).endsWith("Not acknowledged. Goodbye.");
        assertThat(lastDetail(phone.awaitAttempts("n1", 2))).isEqualTo("a machine took the call");
        phone.pass(MINUTE);
        twilio.awaitCall(3).noAnswer();

        Notification result = phone.awaitResult("n1", 1);
        assertThat(result.state()).isEqualTo(NotificationState.SKIPPED);
        assertThat(result.stateDetail()).isEqualTo("not delivered by 3 calls: nobody took the call");
        assertThat(phone.answers).isEmpty();
        assertThat(phone.health).isEmpty();
        phone.change("n1", ChangeKind.ESCALATED);
        assertThat(listenTo(4)).contains(N1);
    }

    @Test
    void keyCountsAlsoIfTheVoiceWasTakenForAMachine() {
        start();
        phone.fire("n1");
        twilio.awaitCall(1).pickUpAs("machine_start");
        twilio.awaitCall(1).press("1");
        assertThat(phone.awaitResult("n1", 1).state()).isEqualTo(NotificationState.SENT);
        assertThat(phone.acknowledged()).containsExactly("n1");
    }

    @Test
    void stormIsOneCallAndOneKeyAcknowledgesIt() {
        start();
        phone.fire("first");
        FakeCall call = twilio.awaitCall(1);
        // some wait for their group
        phone.fire(Duration.ZERO, storm(1, 500));
        phone.fire(Duration.ofSeconds(30), storm(500, 600));
        assertThat(call.pickUp()).contains("600 critical alerts. Critical: first:", "And 597 more.");
        assertThat(call.press("1")).isEqualTo("Acknowledged: 600 alerts. Goodbye.");
        await().until(() -> phone.answers.size() == 600);
        phone.awaitEmptyOutbox();
        assertThat(twilio.calls()).hasSize(1);
    }

    private static List<Alert> storm(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> alert("s" + i, Severity.CRITICAL))
                .toList();
    }

    @Test
    void whatFiresWhileThePhoneRingsInVainWaitsForTheNextCall() {
        start();
        phone.fire("n1");
        FakeCall call = twilio.awaitCall(1);
        phone.fire("n2");
        call.noAnswer();
        assertThat(lastDetail(phone.awaitAttempts("n2", 1))).isEqualTo("nobody took the call");
        assertThat(twilio.calls()).hasSize(1);
        phone.pass(MINUTE);
        assertThat(listenTo(2)).contains("2 critical alerts");
        assertThat(phone.awaitResult("n2", 1).state()).isEqualTo(NotificationState.SENT);
    }

    @Test
    void causeThatFiresAfterTheCallAboutItsConsequenceDoesNotCallAgain() {
        start();
        phone.fire("n1");
        listenTo(1);
        Alert cause = alert("switch", Severity.CRITICAL);
        cause = cause.in(new Incident(cause.id(), List.of("memory_usage n1"), 40)
                .continuing(alert("n1", Severity.CRITICAL).id()));
        phone.fire(Duration.ZERO, List.of(cause));
        phone.awaitResult("switch", 1);
        assertThat(twilio.calls()).hasSize(1);

        Alert other = alert("router", Severity.CRITICAL);
        phone.fire(Duration.ZERO, List.of(other.in(new Incident(other.id(), List.of("memory_usage n2"), 40))));
        assertThat(listenTo(2)).endsWith("Critical: router: memory at 96 %, the cause of 41 alerts." + KEYS);
    }

    @Test
    void thirdCallOfANightSaysWhatIsNew() {
        start();
        phone.fire("n1");
        listenTo(1);
        phone.change("n1", ChangeKind.ESCALATED);
        assertThat(listenTo(2)).startsWith("This is Tocsin. " + N1);
        phone.change("n1", ChangeKind.ESCALATED);
        FakeCall third = twilio.awaitCall(3);
        phone.fire("n2");
        assertThat(third.pickUp())
                .isEqualTo("This is Tocsin. Nothing is new since the last call. Still not acknowledged: " + N1
                        + " New since the last call: Critical: n2: memory at 96 %."
                        + " Still not acknowledged: 1 alert that you have heard of." + KEYS);
        third.hangUp();
        phone.awaitEmptyOutbox();

        phone.pass(Duration.ofHours(11));
        phone.change("n1", ChangeKind.ESCALATED);
        assertThat(listenTo(4)).startsWith("This is Tocsin. " + N1);
    }

    @Test
    void limitHoldsWarningsBackButNoFirstCallAboutACriticalAlert() {
        with(TestStores.sqlite(data)).start(LINK, 1);
        phone.fire("n1");
        listenTo(1);
        phone.fire(Duration.ZERO, List.of(alert("n2", Severity.WARNING)));
        assertThat(phone.awaitResult("n2", 1).stateDetail())
                .isEqualTo("held back after 1 call within an hour (phone.calls_per_hour)");
        phone.fire(Duration.ZERO, List.of(alert("n3", Severity.WARNING)));
        assertThat(phone.awaitResult("n3", 1).stateDetail()).startsWith("held back");
        assertThat(phone.toldElsewhere).singleElement().asString().startsWith("You have had 1 call within an hour.");

        phone.change("n2", ChangeKind.RAISED);
        assertThat(listenTo(2)).contains("Critical: n2");
        phone.pass(Duration.ofMinutes(61));
        phone.fire(Duration.ZERO, List.of(alert("n4", Severity.WARNING)));
        assertThat(listenTo(3)).contains("Warning: n4");
    }

    @Test
    void beyondTheLimitACriticalAlertCallsEveryFiveMinutes() {
        with(TestStores.sqlite(data)).start(LINK, 1);
        phone.fire("n1");
        listenTo(1);
        phone.pass(MINUTE);
        phone.change("n1", ChangeKind.ESCALATED);
        Notification waiting = phone.awaitAttempts("n1", 2, 1);
        assertThat(lastDetail(waiting))
                .isEqualTo("waits, as calls are 5m apart after 1 call within an hour (phone.calls_per_hour)");
        assertThat(waiting.nextAttemptAt()).isEqualTo(SampleNotifications.T0.plus(Duration.ofMinutes(5)));
        phone.takeOver();
        phone.pass(Duration.ofMinutes(4));
        twilio.awaitCall(2).noAnswer();

        // the redial keeps the distance too
        phone.awaitAttempts("n1", 2, 2);
        phone.pass(MINUTE);
        assertThat(phone.awaitAttempts("n1", 2, 3).nextAttemptAt())
                .isEqualTo(SampleNotifications.T0.plus(Duration.ofMinutes(10)));
        assertThat(twilio.calls()).hasSize(2);
        phone.pass(Duration.ofMinutes(4));
        assertThat(listenTo(3)).contains(N1);

        phone.pass(Duration.ofMinutes(15));
        phone.change("n1", ChangeKind.ESCALATED);
        assertThat(listenTo(4)).contains(N1);
        assertThat(phone.toldElsewhere).isEmpty();
        assertThat(phone.reports).isEmpty();
    }

    @Test
    void warningThatWaitsWithACriticalAlertCallsWithinAMinuteOfItsRise() {
        with(TestStores.sqlite(data)).start(LINK, 1);
        phone.fire(Duration.ZERO, List.of(alert("n1", Severity.CRITICAL), alert("n2", Severity.WARNING)));
        twilio.awaitCall(1).noAnswer();
        phone.awaitAttempts("n1", 1);
        phone.awaitAttempts("n2", 1);
        phone.pass(MINUTE);
        assertThat(lastDetail(phone.awaitAttempts("n2", 2))).startsWith("waits");
        phone.change("n2", ChangeKind.RAISED);
        phone.pass(MINUTE);
        assertThat(listenTo(2)).contains("Critical: n2");
    }

    @Test
    void callThatWaitsForItsTurnEndsWithAnAcknowledgement() {
        with(TestStores.sqlite(data)).start(LINK, 1);
        phone.fire("n1");
        listenTo(1);
        phone.change("n1", ChangeKind.ESCALATED);
        phone.awaitAttempts("n1", 2, 1);
        phone.acknowledge("n1", "bob");
        assertThat(phone.awaitResult("n1", 2).state()).isEqualTo(NotificationState.SKIPPED);
        phone.awaitEmptyOutbox();
        assertThat(twilio.calls()).hasSize(1);
    }

    @Test
    void numberThatTheNetworkKeepsRefusingFailsWithinSecondsUntilACallIsTaken() {
        with(TestStores.sqlite(data)).start(LINK, 1);
        phone.fire("n1");
        twilio.awaitCall(1).fail();
        phone.awaitAttempts("n1", 1);
        assertThat(phone.reports).isEmpty();
        phone.pass(Duration.ofSeconds(10));
        twilio.awaitCall(2).fail();
        assertThat(phone.awaitResult("n1", 1).state()).isEqualTo(NotificationState.FAILED);
        assertThat(phone.reports).containsExactly("ann/call does not work: the network could not connect the call");
        assertThat(phone.health).extracting(news -> news.up()).containsExactly(false);

        for (int call = 3; call <= 4; call++) {
            phone.pass(Duration.ofMinutes(5));
            twilio.awaitCall(call).fail();
            phone.awaitAttempts("n1", call);
        }
        assertThat(phone.toldElsewhere).singleElement().asString().startsWith("Calls to you do not work");
        phone.pass(Duration.ofMinutes(5));
        assertThat(listenTo(5)).contains(N1);
        assertThat(phone.reports).hasSize(2).last().isEqualTo("ann/call works");
    }

    @Test
    void refusalsBetweenWhichThePhoneRingsAreNoFailure() {
        start();
        phone.fire("n1");
        twilio.awaitCall(1).fail();
        phone.awaitAttempts("n1", 1);
        phone.pass(Duration.ofSeconds(10));
        twilio.awaitCall(2).noAnswer();
        phone.awaitAttempts("n1", 2);
        phone.pass(MINUTE);
        twilio.awaitCall(3).fail();
        assertThat(phone.awaitAttempts("n1", 3).state()).isEqualTo(NotificationState.PENDING);
        assertThat(phone.reports).isEmpty();
    }

    @Test
    void keyDuringTheFirstSentenceCounts() {
        start();
        phone.fire("n1");
        assertThat(twilio.awaitCall(1).pickUpAndPress("1")).isEqualTo("Acknowledged. Goodbye.");
        assertThat(phone.acknowledged()).containsExactly("n1");
    }

    @Test
    void callInWhichNoKeyCouldWorkFailsTheReceiverButNotThePerson() {
        start();
        twilio.webhooks().blocked(true);
        phone.fire("n1");
        assertThat(twilio.awaitCall(1).pickUp()).endsWith(N1 + " " + FakeCall.APPLICATION_ERROR);
        phone.poll(2);
        Notification result = phone.awaitResult("n1", 1);
        assertThat(result.state()).isEqualTo(NotificationState.FAILED);
        assertThat(result.stateDetail())
                .contains("no request of the provider has reached Tocsin", "phone.callback_url");
        assertThat(phone.reports).isEmpty();

        // who has heard it is not called again, and the old call does not fail the mended receiver
        twilio.webhooks().blocked(false);
        phone.fire("n2");
        listenTo(2);
        await().until(() -> phone.awaitResult("n1", 1).state() == NotificationState.SKIPPED);
        assertThat(twilio.calls()).hasSize(2);
        assertThat(phone.health).extracting(news -> news.up()).containsExactly(false, true);
    }

    @Test
    void callbackThatTheQuestionHasOvertakenStillCounts() {
        start();
        twilio.webhooks().blocked(true);
        phone.fire("n1");
        twilio.awaitCall(1).pickUpAndHangUp();
        phone.poll(1);
        phone.awaitSleep();
        twilio.webhooks().repeat(twilio.webhooks().sent().get(0));
        assertThat(phone.awaitResult("n1", 1).state()).isEqualTo(NotificationState.SENT);
    }

    @Test
    void testCallFailsIfNoCallbackArrives() {
        start();
        twilio.webhooks().blocked(true);
        Future<DeliveryResult> test = phone.send(new PlainText(PlainText.Purpose.TEST, "This is a test.", ANN));
        twilio.awaitCall(1).pickUp();
        phone.poll(2);
        assertThat(test.await()).isInstanceOf(DeliveryResult.GiveUp.class);
        assertThat(test.result().text())
                .startsWith("the call was taken, but no request of the provider has reached Tocsin");
    }

    @Test
    void callGoesOutWithoutACallbackAddressThatTwilioRefusesAndTheTestFails() {
        with(TestStores.sqlite(data)).start("http://tocsin:8626", 6);
        phone.fire("n1");
        assertThat(twilio.awaitCall(1).pickUp()).isEqualTo("This is Tocsin. " + N1 + " Again: " + N1 + " Goodbye.");
        phone.poll(1);
        assertThat(lastDetail(phone.awaitResult("n1", 1)))
                .isEqualTo("the call was taken; Twilio refuses the address for its callbacks (error 21609)");

        Future<DeliveryResult> test = phone.send(new PlainText(PlainText.Purpose.TEST, "This is a test.", ANN));
        twilio.awaitCall(2).pickUp();
        phone.poll(1);
        assertThat(test.await()).isInstanceOf(DeliveryResult.GiveUp.class);
        assertThat(test.result().text()).contains("21609", "phone.callback_url");
    }

    @Test
    void phoneStopsRingingWhenAnotherPersonAcknowledgesAndSaysWhoElsewhere() {
        start();
        phone.fire("n1");
        FakeCall call = twilio.awaitCall(1);
        phone.acknowledge("n1", "bob");
        phone.poll(1);
        phone.awaitEmptyOutbox();
        assertThat(call.status()).isEqualTo("canceled");
        assertThat(twilio.calls()).hasSize(1);
        assertThat(phone.toldElsewhere).containsExactly("Tocsin: Acknowledged by bob: n1: memory at 96 %");
    }

    @Test
    void phoneRingsOnForWhatHasFiredMeanwhile() {
        start();
        phone.fire("n1");
        twilio.awaitCall(1);
        phone.acknowledge("n1", "bob");
        phone.fire("n2");
        phone.poll(1);
        phone.awaitSleep();
        assertThat(listenTo(1)).endsWith("Critical: n2: memory at 96 %." + KEYS);
        assertThat(twilio.calls()).hasSize(1);
    }

    @Test
    void whatIsSuppressedWhileItsCallWaitsIsNeitherNamedNorAcknowledged() {
        start();
        phone.fire("n1");
        FakeCall call = twilio.awaitCall(1);
        phone.awaitSleep();
        phone.fire(MINUTE, List.of(alert("n2", Severity.CRITICAL), alert("n3", Severity.CRITICAL)));
        phone.poll(2);
        phone.awaitSleep();
        phone.suppress("n2", Suppression.Kind.SILENCE);
        phone.suppress("n3", Suppression.Kind.CONSEQUENCE);
        assertThat(call.pickUp()).isEqualTo("This is Tocsin. " + N1 + " " + N1 + KEYS);
        assertThat(call.press("1")).isEqualTo("Acknowledged. Goodbye.");
        assertThat(phone.acknowledged()).containsExactly("n1");
    }

    @Test
    void phoneStopsRingingForASilenceButNotForACause() {
        start();
        phone.fire("n1");
        FakeCall call = twilio.awaitCall(1);
        phone.suppress("n1", Suppression.Kind.CONSEQUENCE);
        phone.poll(2);
        phone.awaitSleep();
        assertThat(call.status()).isEqualTo("ringing");
        phone.suppress("n1", Suppression.Kind.SILENCE);
        phone.poll(1);
        assertThat(lastDetail(phone.awaitAttempts("n1", 1))).isEqualTo("the call was cancelled");
    }

    @Test
    void personHearsThatTheAlertWasSilencedDuringTheCall() {
        start();
        phone.fire("n1");
        FakeCall call = twilio.awaitCall(1);
        phone.poll(2);
        phone.awaitSleep();
        phone.suppress("n1", Suppression.Kind.SILENCE);
        assertThat(call.pickUp()).endsWith(N1 + " It is silenced by now. Goodbye.");
    }

    @Test
    void personHearsWhoWasFaster() {
        start();
        phone.fire("n1");
        FakeCall late = twilio.awaitCall(1);
        phone.acknowledge("n1", "bob");
        assertThat(late.pickUp()).endsWith(N1 + " Already acknowledged by bob. Goodbye.");
        phone.awaitEmptyOutbox();

        phone.fire("n2");
        FakeCall atOnce = twilio.awaitCall(2);
        atOnce.pickUp();
        phone.acknowledgeUnstored("n2", "cem");
        assertThat(atOnce.press("1")).isEqualTo("Already acknowledged by cem. Goodbye.");
        phone.awaitEmptyOutbox();
    }

    @Test
    void forgedRequestIsRefusedAndARepeatedOneCountsOnce() {
        start();
        phone.fire("n1");
        FakeCall call = twilio.awaitCall(1);
        call.pickUp();
        call.keepSilent();
        TwilioWebhooks webhooks = twilio.webhooks();
        SignedRequest silent = webhooks.sent().get(1);
        Buffer withKey = Buffer.buffer(silent.body().toString().replace("Digits=", "Digits=1"));
        SignedRequest nextTurn =
                new SignedRequest(silent.path().replaceAll("1$", "2"), silent.headers(), silent.body());
        for (SignedRequest forged :
                List.of(silent.with(withKey), silent.forged(TwilioWebhooks.SIGNATURE, null), nextTurn)) {
            assertThat(webhooks.repeat(forged).status()).isEqualTo(401);
        }
        assertThat(webhooks.repeat(silent.with(Buffer.buffer("a=%zz"))).status())
                .isEqualTo(400);
        assertThat(phone.answers).isEmpty();

        phone.fire("n2");
        assertThat(call.press("1")).contains("There is more.", "n2");
        assertThat(webhooks.repeat(webhooks.sent().get(2)).body()).contains("There is more.");
        assertThat(phone.acknowledged()).containsExactly("n1");
        call.press("1");
        phone.awaitEmptyOutbox();
        webhooks.sent().forEach(webhooks::repeat);
        assertThat(phone.answers).hasSize(2);
    }

    @Test
    void providerIsAskedIfNoReportComes() {
        start();
        twilio.webhooks().loseReports();
        phone.fire("n1");
        twilio.awaitCall(1).busy();
        twilio.down();
        phone.poll(2);
        phone.awaitSleep();
        twilio.works();
        phone.poll(1);
        assertThat(lastDetail(phone.awaitAttempts("n1", 1))).isEqualTo("the line was busy");
    }

    @Test
    void callWhoseEndIsNeverKnownIsNotDelivered() {
        start();
        phone.fire("n1");
        twilio.awaitCall(1);
        twilio.down();
        phone.poll(60);
        assertThat(lastDetail(phone.awaitAttempts("n1", 1)))
                .isEqualTo("the provider does not say whether the call was taken");
    }

    @Test
    void withoutAnAddressForAnswersTheCallOnlySpeaks() {
        with(TestStores.sqlite(data)).start(null, 6);
        phone.fire("n1");
        assertThat(twilio.awaitCall(1).pickUp()).isEqualTo("This is Tocsin. " + N1 + " Again: " + N1 + " Goodbye.");
        phone.poll(1);
        assertThat(lastDetail(phone.awaitResult("n1", 1))).isEqualTo("the call was taken");
        assertThat(twilio.webhooks().sent()).isEmpty();
    }

    @Test
    void callIsMadeAndAnsweredWithoutTheStore() {
        Store closed = TestStores.sqlite(data.resolve("closed"));
        closed.close();
        with(TestStores.sqlite(data)).withLogsIn(closed).start();
        phone.fire("n1");
        assertThat(twilio.awaitCall(1).pickUp()).endsWith(N1 + KEYS);
        assertThat(twilio.awaitCall(1).press("1")).isEqualTo("Acknowledged. Goodbye.");
        assertThat(lastDetail(phone.awaitResult("n1", 1))).isEqualTo("the call was taken, key 1");
    }

    @Test
    @Slow
    void memberThatTakesOverFollowsTheCallOfTheLastOne() {
        StoreSettings postgres = StoreSettings.of(PostgresServer.database(data), data, StoreSettings.DEGRADED_AFTER);
        with(SqlStore.open(postgres, new SimpleMeterRegistry(), Clock.fixed(SampleNotifications.T0, ZoneOffset.UTC)))
                .start();
        phone.fire("n1");
        FakeCall call = twilio.awaitCall(1);
        phone.awaitSleep();
        phone.takeOver();
        phone.awaitSleep();
        assertThat(call.pickUp()).endsWith(KEYS);
        call.press("1");
        assertThat(lastDetail(phone.awaitResult("n1", 1))).isEqualTo("the call was taken, key 1");
        assertThat(twilio.calls()).hasSize(1);
    }

    @Test
    void callWhoseRequestGotNoResponseIsLookedUpAndNotRepeated() {
        start();
        twilio.listsLag(true);
        twilio.play(Fault.resetAfterAccepting());
        phone.fire("n1");
        phone.awaitAttempts("n1", 1);
        phone.takeOver();
        phone.pass(Duration.ofSeconds(2));
        phone.awaitSleep();
        assertThat(twilio.listings()).isEqualTo(1);
        twilio.listsLag(false);
        phone.poll(1);
        phone.awaitSleep();
        listenTo(1);
        assertThat(phone.awaitResult("n1", 1).state()).isEqualTo(NotificationState.SENT);
        assertThat(twilio.calls()).hasSize(1);
    }

    @Test
    void callWhoseRequestHasNotArrivedIsRepeatedAndNotTakenForAnEarlierOne() {
        start();
        phone.fire("n0");
        listenTo(1);
        twilio.play(Fault.reset());
        phone.fire("n1");
        phone.awaitAttempts("n1", 1);
        phone.pass(Duration.ofSeconds(5));
        phone.poll(3);
        assertThat(listenTo(2)).contains(N1);
        assertThat(twilio.listings()).isEqualTo(4);
    }

    @Test
    void providerThatIsDownIsTriedAgain() {
        start();
        twilio.down();
        phone.fire("n1");
        assertThat(lastDetail(phone.awaitAttempts("n1", 1))).isEqualTo("HTTP 503 Service unavailable (error 20503)");
        phone.pass(MINUTE);
        phone.awaitAttempts("n1", 2);
        assertThat(phone.reports).isEmpty();
        twilio.works();
        phone.pass(MINUTE);
        assertThat(listenTo(1)).contains(N1);
    }

    @Test
    void accountWithoutCreditFailsTheReceiverUntilItHasSome() {
        start();
        twilio.outOfCredit();
        phone.fire("n1");
        assertThat(phone.awaitResult("n1", 1).stateDetail()).contains("out of credit", "20003");
        assertThat(phone.health).extracting(news -> news.fault()).containsExactly(ReceiverHealth.Fault.ACCOUNT);
        assertThat(phone.reports).isEmpty();
        twilio.works();
        phone.pass(Duration.ofMinutes(6));
        assertThat(listenTo(1)).contains(N1);
    }

    @Test
    void numberThatDoesNotExistIsReportedAndThePersonToldElsewhere() {
        start();
        phone.number = FakeTwilio.INVALID;
        phone.fire("n1");
        assertThat(phone.awaitResult("n1", 1).stateDetail()).contains("the number does not exist");
        assertThat(phone.reports)
                .singleElement()
                .asString()
                .startsWith("ann/call does not work:")
                .doesNotContain("+1");
        phone.takeOver();
        phone.pass(Duration.ofMinutes(5));
        await().until(() -> phone.awaitResult("n1", 1).attempts().size() > 1);
        assertThat(phone.toldElsewhere).singleElement().asString().startsWith("Calls to you do not work");
    }

    @Test
    void testCallTriesTheKeysTooAndTellsWhetherItWasTaken() {
        start();
        PlainText test = new PlainText(PlainText.Purpose.TEST, "This is a test.", ANN);
        Future<DeliveryResult> taken = phone.send(test);
        assertThat(twilio.awaitCall(1).pickUp())
                .isEqualTo("This is Tocsin. This is a test. Press 1 to test your answer.");
        assertThat(twilio.awaitCall(1).press("1")).isEqualTo("Your answer has arrived. Calls work. Goodbye.");
        assertThat(taken.await()).isInstanceOf(DeliveryResult.Delivered.class);

        Future<DeliveryResult> missed = phone.send(test);
        twilio.awaitCall(2).voicemail();
        assertThat(missed.await()).isEqualTo(new DeliveryResult.GiveUp("a machine took the call"));
    }
}
