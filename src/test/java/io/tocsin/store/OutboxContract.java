package io.tocsin.store;

import static io.tocsin.store.SampleTransactions.T0;
import static io.tocsin.store.SampleTransactions.at;
import static io.tocsin.store.SampleTransactions.change;
import static io.tocsin.store.SampleTransactions.done;
import static io.tocsin.store.SampleTransactions.life;
import static io.tocsin.store.SampleTransactions.notification;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.store.kept.SentMessage;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The contract of {@link Outbox}. */
abstract class OutboxContract {
    Store store;
    private long epoch;
    /** Alerts with the receivers that a notification was decided for. */
    private final Set<String> notified = new HashSet<>();

    abstract Store open();

    @BeforeEach
    void openStore() {
        store = open();
        epoch = store.claim("main").epoch();
        for (String receiver : List.of("slack", "log", "pagerduty")) {
            done(store.outbox().acquire(receiver));
        }
    }

    @AfterEach
    void closeStore() {
        store.close();
    }

    private void notify(StoredAlert life, ChangeKind kind, Instant due, String... receivers) {
        String alert = life.alert().id();
        List<Notification> notifications = List.of(receivers).stream()
                .map(receiver -> notification(life, receiver, kind, notified.add(alert + " " + receiver), due))
                .toList();
        done(store.commit(SampleTransactions.of("main", epoch, List.of(change(life, kind)), notifications)));
    }

    private List<Notification> due(String receiver, long seconds) {
        return done(store.outbox().due(receiver, at(seconds), 100, Set.of()));
    }

    private static Notification.Attempt attempt(long seconds, String outcome) {
        return new Notification.Attempt(at(seconds), 12, outcome, "answer");
    }

    private static StoredAlert n1(long revision, AlertState state) {
        return life("main", "n1", 1, revision, state);
    }

    @Test
    void notificationIsDueAtItsTimeForItsReceiverOnly() {
        StoredAlert firing = n1(2, AlertState.FIRING);
        notify(firing, ChangeKind.FIRED, at(10), "slack");
        assertThat(due("slack", 9)).isEmpty();
        assertThat(due("log", 99)).isEmpty();
        assertThat(due("slack", 10)).containsExactly(notification(firing, "slack", ChangeKind.FIRED, true, at(10)));
        assertThat(store.outbox().nextDue("slack")).contains(at(10));
        assertThat(store.outbox().nextDue("log")).isEmpty();
    }

    @Test
    void endAtARemovedReceiverIsEarlyUntilItsSuccessorHasTheAlert() {
        notify(n1(2, AlertState.FIRING), ChangeKind.RESOLVED, at(0), "pagerduty");
        Notification end = due("pagerduty", 0).get(0);
        assertThat(done(store.outbox().startWaits(end)))
                .as("without a successor")
                .isFalse();
        notify(n1(3, AlertState.FIRING), ChangeKind.FIRED, at(0), "slack");
        assertThat(done(store.outbox().startWaits(end))).isTrue();
        done(store.outbox().record(due("slack", 0).get(0), attempt(1, "sent"), NotificationState.SENT, null, null));
        assertThat(done(store.outbox().startWaits(end))).isFalse();
    }

    @Test
    void alertIsUnclosedFromItsFirstAttemptUntilItsEndIsSent() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, at(0), "pagerduty", "slack");
        assertThat(store.outbox().unclosed("pagerduty")).as("never tried").isEmpty();
        answer("pagerduty", "retry", NotificationState.PENDING);
        assertThat(unclosed()).as("may have arrived").containsExactly("n1 fired");
        answer("pagerduty", "sent", NotificationState.SENT);
        assertThat(unclosed()).containsExactly("n1 fired");
        assertThat(store.outbox().unclosed("slack")).isEmpty();

        notify(n1(3, AlertState.RESOLVED), ChangeKind.RESOLVED, at(0), "pagerduty");
        notify(life("main", "n2", 1, 2, AlertState.ACKNOWLEDGED), ChangeKind.ACKNOWLEDGED, at(0), "pagerduty");
        Notification acknowledgement = due("pagerduty", 9).stream()
                .filter(one -> one.change() == ChangeKind.ACKNOWLEDGED)
                .findFirst()
                .orElseThrow();
        done(store.outbox().record(acknowledgement, attempt(1, "sent"), NotificationState.SENT, null, null));
        assertThat(unclosed()).containsExactlyInAnyOrder("n1 resolved", "n2 acknowledged");
        answer("pagerduty", "sent", NotificationState.SENT);
        assertThat(unclosed()).containsExactly("n2 acknowledged");
    }

    @Test
    void alertThatWasRefusedOrHasLeftAReceiverIsNotUnclosedThere() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, at(0), "pagerduty", "slack");
        answer("slack", "failed", NotificationState.FAILED);
        assertThat(store.outbox().unclosed("slack")).isEmpty();
        answer("pagerduty", "sent", NotificationState.SENT);
        notify(n1(3, AlertState.FIRING), ChangeKind.RESOLVED, at(0), "pagerduty");
        answer("pagerduty", "sent", NotificationState.SENT);
        assertThat(unclosed()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"retry,PENDING", "failed,FAILED"})
    void pageFailsFromItsFirstAttemptUntilAnotherReceiverThanTheLogTakesIt(String outcome, NotificationState state) {
        notify(critical(2, AlertState.FIRING), ChangeKind.FIRED, at(0), "pagerduty", "slack", "log");
        assertThat(failingSince(999)).as("it only waits").isEmpty();
        answer("log", "sent", NotificationState.SENT);
        answer("pagerduty", outcome, state);
        assertThat(failingSince(-1)).isEmpty();
        assertThat(failingSince(99)).containsExactly("pagerduty");
        answer("slack", "sent", NotificationState.SENT);
        assertThat(failingSince(99)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"ACKNOWLEDGED,ACKNOWLEDGED", "RESOLVED,RESOLVED", "FIRING,RESOLVED"})
    void pageFailsNoLongerAfterAResponseItsEndOrTheRemovalOfItsReceiver(AlertState state, ChangeKind change) {
        notify(critical(2, AlertState.FIRING), ChangeKind.FIRED, at(0), "slack");
        answer("slack", "retry", NotificationState.PENDING);
        notify(critical(3, state), change, at(9), "slack");
        assertThat(failingSince(99)).isEmpty();
    }

    @Test
    void pageFailsBehindAFailingWarningOnceItIsDueAlthoughAChatHasTheWarning() {
        notify(
                SampleTransactions.withSeverity(n1(2, AlertState.FIRING), Severity.WARNING),
                ChangeKind.FIRED,
                at(0),
                "pagerduty",
                "slack");
        answer("slack", "sent", NotificationState.SENT);
        answer("pagerduty", "retry", NotificationState.PENDING);
        assertThat(failingSince(99)).isEmpty();
        notify(critical(3, AlertState.FIRING), ChangeKind.RAISED, at(60), "pagerduty");
        assertThat(failingSince(59)).isEmpty();
        assertThat(failingSince(60)).containsExactly("pagerduty");
    }

    @Test
    void failuresOfAPageCountAnewAfterAnyDeliveryToItsReceiver() {
        notify(critical(2, AlertState.FIRING), ChangeKind.FIRED, at(0), "slack");
        answer("slack", "retry", NotificationState.PENDING);
        assertThat(failingSince(99)).containsExactly("slack");
        store.messages()
                .add(new SentMessage(
                        "test",
                        at(100),
                        "slack",
                        null,
                        SentMessage.Kind.NOTICE,
                        SentMessage.Outcome.SENT,
                        List.of(),
                        0));
        await().until(() -> failingSince(99).isEmpty());
        done(store.outbox()
                .record(due("slack", 200).get(0), attempt(200, "retry"), NotificationState.PENDING, null, at(300)));
        assertThat(failingSince(199)).isEmpty();
        assertThat(failingSince(200)).containsExactly("slack");
    }

    private static StoredAlert critical(long revision, AlertState state) {
        return SampleTransactions.withSeverity(n1(revision, state), Severity.CRITICAL);
    }

    private List<String> failingSince(long seconds) {
        return done(store.outbox().failedPage(at(seconds), Set.of("log")))
                .map(Outbox.FailedPage::receivers)
                .orElse(List.of());
    }

    /** Records an attempt of the first notification that is due. */
    private void answer(String receiver, String outcome, NotificationState state) {
        Notification n = due(receiver, 9).get(0);
        Instant again = state == NotificationState.PENDING ? at(5) : null;
        done(store.outbox().record(n, attempt(n.attempts().size(), outcome), state, null, again));
    }

    private List<String> unclosed() {
        return store.outbox().unclosed("pagerduty").stream()
                .map(one -> one.alert().subject() + " " + one.change().wire())
                .toList();
    }

    @Test
    void whatHasFailedIsDueAtOnceAfterAChangeOfItsReceiver() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, at(0), "slack", "pagerduty");
        done(store.outbox()
                .record(due("slack", 0).get(0), attempt(1, "retry"), NotificationState.PENDING, null, at(300)));
        done(store.outbox()
                .record(due("pagerduty", 0).get(0), attempt(1, "failed"), NotificationState.FAILED, "no", null));
        notify(life("main", "n2", 1, 2, AlertState.FIRING), ChangeKind.FIRED, at(300), "slack");
        for (String receiver : List.of("slack", "pagerduty")) {
            assertThat(due(receiver, 10)).isEmpty();
            store.outbox().retryNow(receiver, at(10));
            assertThat(due(receiver, 10))
                    .extracting(one -> one.alert().subject())
                    .containsExactly("n1");
        }
    }

    /** Stores the alert of n1 again, whose readings are normal since a second; null if they are not. */
    private void normalSince(Integer second) {
        StoredAlert life = n1(2, AlertState.FIRING).clear(second == null ? null : at(second));
        done(store.commit(SampleTransactions.of("main", epoch, change(life))));
    }

    @ParameterizedTest
    @NullSource
    @ValueSource(ints = 41)
    void notificationForAGroupWaitsInTheQuietTimeUntilTheProblemWasBack(Integer normalAgain) {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, at(30), "slack");
        notify(life("main", "n2", 1, 2, AlertState.FIRING), ChangeKind.FIRED, at(31), "slack");
        normalSince(20);
        assertThat(done(store.outbox().due("slack", at(31), 1, Set.of())))
                .extracting(one -> one.alert().subject())
                .containsExactly("n2");
        assertThat(due("slack", 40)).hasSize(1);
        normalSince(normalAgain);
        assertThat(due("slack", 42)).hasSize(2);
    }

    @Test
    void notificationIsSentIfNoOneEndsTheQuietTimeOfItsAlert() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, at(30), "slack");
        normalSince(20);
        assertThat(due("slack", 30)).isEmpty();
        assertThat(due("slack", 30 + 30 + 118)).isEmpty();
        assertThat(due("slack", 30 + 30 + 120)).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"-40, true", "-25, false"})
    void nextSenderKnowsThatAnAlertThatWasNormalInTimeWasNotAnnounced(int normalSince, boolean unknownToReceiver) {
        StoredAlert firing = n1(2, AlertState.FIRING);
        Notification overdue = new Notification(
                firing.alert(),
                "slack",
                ChangeKind.FIRED,
                "detail",
                true,
                at(-60),
                NotificationState.PENDING,
                null,
                at(-30),
                List.of());
        done(store.commit(
                SampleTransactions.of("main", epoch, List.of(change(firing, ChangeKind.FIRED)), List.of(overdue))));
        notified.add(overdue.alertId() + " slack");
        normalSince(normalSince);
        done(store.outbox().release("slack"));
        done(store.outbox().acquire("slack"));
        assertThat(due("slack", 60)).isEmpty();
        notify(n1(3, AlertState.RESOLVED).clear(at(normalSince)), ChangeKind.RESOLVED, at(61), "slack");
        assertThat(due("slack", 62))
                .extracting(one -> one.change() + " " + one.first())
                .containsExactly("RESOLVED " + unknownToReceiver);
    }

    @Test
    void alertThatEndedDuringAMaintenanceIsRestoredUntilItIsReported() {
        StoredAlert ended = n1(3, AlertState.RESOLVED).reportingTo(Set.of("slack"));
        done(store.commit(SampleTransactions.of("main", epoch, change(ended, ChangeKind.RESOLVED))));
        ClusterSnapshot restored = store.claim("main");
        assertThat(restored.unreported()).containsExactly(ended);
        epoch = restored.epoch();
        notify(ended.reportingTo(Set.of()), ChangeKind.RESOLVED, at(900), "slack");
        assertThat(due("slack", 900)).hasSize(1);
        assertThat(store.claim("main").unreported()).isEmpty();
    }

    @Test
    void statisticsCountWhatSharedAMessageOrAnIncident() {
        List<StoredAlert> lives = List.of(
                n1(2, AlertState.FIRING),
                life("main", "n2", 1, 2, AlertState.FIRING),
                life("main", "n3", 1, 2, AlertState.FIRING),
                life("main", "n4", 1, 2, AlertState.FIRING));
        lives.forEach(one -> notify(one, ChangeKind.FIRED, T0, "slack"));
        List<Notification> due = due("slack", 1);
        for (Notification one : due.subList(0, 3)) {
            Notification inDigest = one.spared(one != due.get(0));
            done(store.outbox().record(inDigest, attempt(1, "sent"), NotificationState.SENT, null, null));
        }
        done(store.outbox().record(due.get(3), attempt(2, "sent"), NotificationState.SENT, null, null));
        StoredAlert joins = life("main", "n5", 1, 2, AlertState.FIRING);
        Notification incident =
                notification(joins, "pagerduty", ChangeKind.FIRED, true, T0).spared(true);
        done(store.commit(
                SampleTransactions.of("main", epoch, List.of(change(joins, ChangeKind.FIRED)), List.of(incident))));
        due("pagerduty", 1)
                .forEach(one ->
                        done(store.outbox().record(one, attempt(1, "sent"), NotificationState.SENT, null, null)));
        assertThat(store.history()
                        .stats(T0.minusSeconds(3600), T0.plusSeconds(86_400))
                        .grouped())
                .containsExactly(Map.entry("pagerduty", 1L), Map.entry("slack", 2L));
    }

    @Test
    void notificationWithoutATimeIsDueAtOnce() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, null, "slack");
        assertThat(due("slack", 0)).hasSize(1);
        assertThat(store.outbox().nextDue("slack")).contains(T0);
    }

    @Test
    void sentNotificationWaitsNoMore() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack");
        Notification one = due("slack", 0).get(0);
        assertThat(store.outbox().oldest("slack")).contains(one.createdAt());
        assertThat(store.outbox().oldest("log")).isEmpty();
        done(store.outbox().record(one, attempt(1, "sent"), NotificationState.SENT, null, null));
        assertThat(store.outbox().oldest("slack")).isEmpty();
        assertThat(due("slack", 99)).isEmpty();
        assertThat(store.outbox().nextDue("slack")).isEmpty();
        assertThat(store.outbox().backlog("slack")).isZero();
        Notification sent = store.history().notifications(one.alertId()).get(0);
        assertThat(sent.state()).isEqualTo(NotificationState.SENT);
        assertThat(sent.nextAttemptAt()).isNull();
        assertThat(sent.attempts()).containsExactly(attempt(1, "sent"));
    }

    @Test
    void notificationThatIsPlannedForLaterIsNotLateBefore() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, at(300), "slack");
        assertThat(store.outbox().oldest("slack")).contains(at(300));
        done(store.outbox().acquire("slack"));
        assertThat(store.outbox().oldest("slack")).contains(at(300));
        Notification one = due("slack", 300).get(0);
        done(store.outbox().record(one, attempt(300, "retry"), NotificationState.PENDING, null, at(301)));
        assertThat(store.outbox().oldest("slack")).contains(one.createdAt());
    }

    @Test
    void everyAttemptIsStored() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack");
        Notification stale = due("slack", 0).get(0);
        done(store.outbox().record(stale, attempt(1, "retry"), NotificationState.PENDING, null, at(30)));
        assertThat(due("slack", 29)).isEmpty();
        assertThat(due("slack", 30).get(0).attempts()).containsExactly(attempt(1, "retry"));
        done(store.outbox()
                .record(stale, attempt(31, "failed"), NotificationState.FAILED, "404 no such channel", null));
        Notification failed = store.history().notifications(stale.alertId()).get(0);
        assertThat(failed.attempts()).containsExactly(attempt(1, "retry"), attempt(31, "failed"));
        assertThat(failed.stateDetail()).isEqualTo("404 no such channel");
    }

    @Test
    void attemptedNotificationIsFinishedBeforeALaterOneIsDue() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack");
        Notification first = due("slack", 0).get(0);
        done(store.outbox().record(first, attempt(1, "retry"), NotificationState.PENDING, null, at(60)));
        notify(n1(3, AlertState.RESOLVED), ChangeKind.RESOLVED, at(5), "slack");
        assertThat(due("slack", 59)).isEmpty();
        assertThat(store.outbox().nextDue("slack")).contains(at(60));
        assertThat(due("slack", 60)).extracting(Notification::revision).containsExactly(2L);
        done(store.outbox().record(first, attempt(61, "sent"), NotificationState.SENT, null, null));
        assertThat(due("slack", 62)).extracting(Notification::revision).containsExactly(3L);
    }

    @Test
    void partlyDeliveredNotificationDoesNotHoldBackALaterOne() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack");
        Notification.Attempt partly = new Notification.Attempt(
                at(1), 5, "retry", "452 full", Map.of(Notification.Attempt.PARTLY_DELIVERED, "true"));
        done(store.outbox().record(due("slack", 0).get(0), partly, NotificationState.PENDING, null, at(60)));
        notify(n1(3, AlertState.RESOLVED), ChangeKind.RESOLVED, at(5), "slack");
        assertThat(due("slack", 5)).singleElement().matches(end -> end.revision() == 3 && !end.first());
    }

    @Test
    void notificationsFromAClockThatWasAheadAreDueOnceAReceiverIsTakenOver() {
        StoredAlert firing = n1(2, AlertState.FIRING);
        notify(firing, ChangeKind.FIRED, at(3600), "log", "pagerduty");
        Notification ahead = new Notification(
                firing.alert(),
                "slack",
                ChangeKind.FIRED,
                "detail",
                true,
                at(3600),
                NotificationState.PENDING,
                null,
                at(3600),
                List.of());
        done(store.commit(SampleTransactions.of("main", epoch, List.of(), List.of(ahead))));
        Notification tried = due("log", 3600).get(0);
        done(store.outbox().record(tried, attempt(3600, "retry"), NotificationState.PENDING, null, at(3660)));
        Notification waiting = due("pagerduty", 3600).get(0);
        done(store.outbox().record(waiting, attempt(1, "retry"), NotificationState.PENDING, null, at(60)));
        List.of("slack", "log", "pagerduty")
                .forEach(receiver -> done(store.outbox().acquire(receiver)));
        assertThat(due("slack", 0)).hasSize(1);
        assertThat(due("log", 0)).hasSize(1);
        assertThat(due("pagerduty", 59)).as("its delay goes on").isEmpty();
    }

    @Test
    void delayThatWasPlannedByAClockAheadLastsThroughTwoTakeovers() {
        Notification delayed = new Notification(
                n1(2, AlertState.FIRING).alert(),
                "slack",
                ChangeKind.FIRED,
                "detail",
                true,
                at(600),
                NotificationState.PENDING,
                null,
                at(900),
                List.of());
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, at(0), "log");
        done(store.commit(SampleTransactions.of("main", epoch, List.of(), List.of(delayed))));
        done(store.outbox().acquire("slack"));
        done(store.outbox().acquire("slack"));
        assertThat(due("slack", 299)).isEmpty();
        assertThat(due("slack", 300)).hasSize(1);
    }

    @Test
    void notificationThatWaitsForAnAcknowledgementWaitsOnAfterATakeover() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, at(600), "slack");
        done(store.outbox().acquire("slack"));
        assertThat(due("slack", 599)).isEmpty();
        assertThat(due("slack", 600)).hasSize(1);
        notify(n1(3, AlertState.ACKNOWLEDGED), ChangeKind.ACKNOWLEDGED, at(300), "slack");
        assertThat(due("slack", 600)).as("no one sent it").singleElement().matches(Notification::first);
    }

    @Test
    void notificationWhoseMessageFailsLateWaitsAgain() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack");
        List<String> alert = List.of(n1(2, AlertState.FIRING).alert().id());
        sent();
        assertThat(done(store.outbox().reopen("slack", alert, made -> false, at(20))))
                .isZero();
        assertThat(done(store.outbox().reopen("log", alert, made -> true, at(20))))
                .isZero();
        assertThat(due("slack", 30)).isEmpty();
        assertThat(done(store.outbox().reopen("slack", alert, attempt(1, "sent")::equals, at(40))))
                .isOne();
        assertThat(due("slack", 40))
                .singleElement()
                .extracting(Notification::attempts)
                .isEqualTo(List.of(attempt(1, "sent")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void endThatIsSkippedWithdrawsWhatWaitsButNothingLater(boolean takeover) {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, at(180), "slack");
        StoredAlert later = n1(3, AlertState.FIRING);
        Notification withdrawal = notification(later, "slack", ChangeKind.RESOLVED, false, T0)
                .planned(NotificationState.SKIPPED, "off duty", "off duty", null);
        done(store.commit(
                SampleTransactions.of("main", epoch, List.of(change(later, ChangeKind.ROUTED)), List.of(withdrawal))));
        if (takeover) {
            done(store.outbox().acquire("slack"));
        }
        assertThat(due("slack", 200)).isEmpty();
        notify(n1(4, AlertState.FIRING), ChangeKind.ESCALATED, at(300), "slack");
        assertThat(due("slack", 300)).extracting(Notification::revision).containsExactly(4L);
    }

    @Test
    void supersededNotificationWithoutAnAttemptIsSkippedWithTheReason() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack");
        notify(n1(3, AlertState.FIRING), ChangeKind.ESCALATED, at(1), "slack");
        notify(n1(4, AlertState.RESOLVED), ChangeKind.RESOLVED, at(2), "slack");
        assertThat(store.outbox().backlog("slack")).isEqualTo(1);
        List<Notification> due = due("slack", 9);
        assertThat(due).extracting(Notification::revision).containsExactly(4L);
        assertThat(store.history().notifications(due.get(0).alertId()))
                .extracting(Notification::state)
                .containsExactly(NotificationState.SKIPPED, NotificationState.SKIPPED, NotificationState.PENDING);
        assertThat(store.history().notifications(due.get(0).alertId()))
                .extracting(Notification::stateDetail)
                .containsExactly("superseded by revision 4 (resolved)", "superseded by revision 4 (resolved)", null);
    }

    @Test
    void resolutionIsNotFirstIfTheLastSenderMayHaveSentTheAlert() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack", "pagerduty");
        done(store.outbox().acquire("slack"));
        notify(n1(3, AlertState.FIRING), ChangeKind.ESCALATED, at(1), "slack", "pagerduty");
        assertThat(due("slack", 9)).as("still opens it").singleElement().matches(Notification::first);
        notify(n1(4, AlertState.RESOLVED), ChangeKind.RESOLVED, at(2), "slack", "pagerduty");
        assertThat(due("slack", 9)).singleElement().matches(one -> !one.first());
        assertThat(due("pagerduty", 9)).singleElement().matches(Notification::first);
    }

    @Test
    void notificationInFlightIsNotSkippedWhenALaterOneComes() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack");
        Notification sending = due("slack", 0).get(0);
        notify(n1(3, AlertState.FIRING), ChangeKind.ESCALATED, at(1), "slack");
        done(store.outbox().due("slack", at(1), 100, Set.of(sending.alertId())));
        assertThat(store.history().notifications(sending.alertId()))
                .extracting(Notification::state)
                .containsOnly(NotificationState.PENDING);
        done(store.outbox().record(sending, attempt(2, "sent"), NotificationState.SENT, null, null));
        assertThat(due("slack", 3)).singleElement().matches(one -> one.revision() == 3 && !one.first());
    }

    @Test
    void notificationThatSupersedesTheFirstIsFirst() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack");
        notify(n1(3, AlertState.FIRING), ChangeKind.ESCALATED, at(1), "slack");
        assertThat(due("slack", 9)).singleElement().matches(Notification::first);
        notify(n1(4, AlertState.RESOLVED), ChangeKind.RESOLVED, at(2), "slack");
        assertThat(due("slack", 9)).singleElement().matches(Notification::first);
    }

    @Test
    void notificationAfterAnAcknowledgementIsMarkedUntilOneIsSent() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack");
        sent();
        notify(n1(3, AlertState.ACKNOWLEDGED), ChangeKind.ACKNOWLEDGED, T0, "slack");
        assertThat(due("slack", 9)).singleElement().matches(one -> !one.answered());
        sent();
        notify(n1(4, AlertState.ACKNOWLEDGED), ChangeKind.FELL, T0, "slack");
        sent();
        notify(n1(5, AlertState.FIRING), ChangeKind.RAISED, T0, "slack");
        notify(n1(6, AlertState.FIRING), ChangeKind.ESCALATED, T0, "slack");
        assertThat(due("slack", 9)).singleElement().matches(one -> one.revision() == 6 && one.answered());
        sent();
        notify(n1(7, AlertState.FIRING), ChangeKind.ESCALATED, T0, "slack");
        assertThat(due("slack", 9)).singleElement().matches(one -> !one.answered());
    }

    @Test
    void fallOfTheSeveritySupersedesNoAcknowledgement() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack");
        sent();
        notify(n1(3, AlertState.ACKNOWLEDGED), ChangeKind.ACKNOWLEDGED, T0, "slack");
        notify(n1(4, AlertState.ACKNOWLEDGED), ChangeKind.FELL, T0, "slack");
        done(store.outbox().acquire("slack"));
        assertThat(due("slack", 9)).singleElement().returns(3L, Notification::revision);
        sent();
        assertThat(due("slack", 9)).singleElement().returns(4L, Notification::revision);
    }

    @Test
    void furtherConsequencesSupersedeNoOtherChange() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack");
        sent();
        notify(n1(3, AlertState.FIRING), ChangeKind.ESCALATED, T0, "slack");
        for (long revision = 4; revision <= 5; revision++) {
            StoredAlert grown = n1(revision, AlertState.FIRING);
            Notification growth =
                    notification(grown, "slack", ChangeKind.ROUTED, false, T0).because(ChangeReason.CONSEQUENCES);
            done(store.commit(
                    SampleTransactions.of("main", epoch, List.of(change(grown, ChangeKind.ROUTED)), List.of(growth))));
        }
        assertThat(due("slack", 9)).singleElement().returns(3L, Notification::revision);
        done(store.outbox().acquire("slack"));
        assertThat(due("slack", 9)).singleElement().returns(3L, Notification::revision);
        sent();
        assertThat(due("slack", 9)).singleElement().returns(5L, Notification::revision);
    }

    @Test
    void failedAttemptIsRepeatedAfterATakeoverInSpiteOfASupersededAcknowledgement() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack");
        done(store.outbox()
                .record(due("slack", 0).get(0), attempt(0, "retry"), NotificationState.PENDING, null, at(5)));
        notify(n1(3, AlertState.ACKNOWLEDGED), ChangeKind.ACKNOWLEDGED, T0, "slack");
        notify(n1(4, AlertState.FIRING), ChangeKind.ACK_EXPIRED, at(600), "slack");
        assertThat(due("slack", 1)).isEmpty();
        done(store.outbox().acquire("slack"));
        assertThat(due("slack", 9)).singleElement().returns(2L, Notification::revision);
    }

    private void sent() {
        done(store.outbox().record(due("slack", 9).get(0), attempt(1, "sent"), NotificationState.SENT, null, null));
    }

    @Test
    void notificationIsFirstIfNoEarlierOneWasSent() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack");
        done(store.outbox()
                .record(due("slack", 0).get(0), attempt(1, "failed"), NotificationState.FAILED, "403", null));
        notify(n1(3, AlertState.FIRING), ChangeKind.ESCALATED, at(2), "slack");
        assertThat(due("slack", 9)).singleElement().matches(Notification::first);
        done(store.outbox().record(due("slack", 9).get(0), null, NotificationState.SKIPPED, "why", null));
        notify(n1(4, AlertState.FIRING), ChangeKind.ROUTED, at(3), "slack");
        assertThat(due("slack", 9)).singleElement().matches(Notification::first);
        done(store.outbox().record(due("slack", 9).get(0), attempt(10, "sent"), NotificationState.SENT, null, null));
        notify(n1(5, AlertState.FIRING), ChangeKind.ESCALATED, at(4), "slack");
        assertThat(due("slack", 11)).singleElement().matches(n -> !n.first());
    }

    @Test
    void refusedNotificationKeepsItsRevisionWhileItsAlertChanges() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack");
        done(store.outbox()
                .record(due("slack", 0).get(0), attempt(1, "failed"), NotificationState.FAILED, "403", null));
        notify(n1(3, AlertState.FIRING), ChangeKind.STALE, T0);
        assertThat(due("slack", 400)).as("it waits again").hasSize(1);
        notify(n1(4, AlertState.FIRING), ChangeKind.FRESH, T0);
        done(store.outbox().acquire("slack"));
        List<Notification> due = due("slack", 400);
        assertThat(due).extracting(Notification::revision).containsExactly(2L);
        sent(due.get(0), 400);
        done(store.outbox().acquire("slack"));
        assertThat(due("slack", 900)).isEmpty();
    }

    @Test
    void receiversWithSomethingToSendAreFoundWithoutTheirLeases() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack", "log");
        done(store.outbox()
                .record(due("slack", 0).get(0), attempt(1, "failed"), NotificationState.FAILED, "403", null));
        done(store.outbox().release("slack"));
        done(store.outbox().release("log"));
        assertThat(done(store.outbox().receiversWithBacklog())).containsExactly("log");
        assertThat(done(store.outbox().receiversWithRefusals())).containsExactly("slack");
        notify(n1(3, AlertState.RESOLVED), ChangeKind.RESOLVED, at(2));
        assertThat(done(store.outbox().receiversWithRefusals())).isEmpty();
    }

    @Test
    void resolutionAfterAFailedAttemptIsNotFirst() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack", "log");
        done(store.outbox()
                .record(due("slack", 0).get(0), attempt(1, "failed"), NotificationState.FAILED, "timeout", null));
        done(store.outbox().record(due("log", 0).get(0), null, NotificationState.SKIPPED, "why", null));
        notify(n1(3, AlertState.RESOLVED), ChangeKind.RESOLVED, at(2), "slack", "log");
        assertThat(due("slack", 9)).singleElement().matches(n -> !n.first());
        assertThat(due("log", 9)).singleElement().matches(Notification::first);
    }

    @Test
    void firstIsDecidedPerReceiver() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack");
        done(store.outbox().record(due("slack", 0).get(0), attempt(1, "sent"), NotificationState.SENT, null, null));
        notify(n1(3, AlertState.FIRING), ChangeKind.ESCALATED, at(2), "slack", "log");
        assertThat(due("slack", 9)).singleElement().matches(n -> !n.first());
        assertThat(due("log", 9)).singleElement().matches(Notification::first);
    }

    @Test
    void sentNotificationIsNeverSkipped() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack");
        done(store.outbox().record(due("slack", 0).get(0), attempt(1, "sent"), NotificationState.SENT, null, null));
        notify(n1(3, AlertState.RESOLVED), ChangeKind.RESOLVED, at(2), "slack");
        assertThat(due("slack", 9)).singleElement().matches(n -> n.revision() == 3 && !n.first());
        assertThat(store.history()
                        .notifications(n1(2, AlertState.FIRING).alert().id()))
                .extracting(Notification::state)
                .containsExactly(NotificationState.SENT, NotificationState.PENDING);
    }

    @Test
    void notificationSupersededInFlightIsRetriedUntilItIsFinished() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack");
        Notification inFlight = due("slack", 0).get(0);
        notify(n1(3, AlertState.RESOLVED), ChangeKind.RESOLVED, at(2), "slack");
        done(store.outbox().record(inFlight, attempt(3, "retry"), NotificationState.PENDING, null, at(20)));
        assertThat(due("slack", 19)).isEmpty();
        assertThat(due("slack", 20)).extracting(Notification::revision).containsExactly(2L);
    }

    @Test
    void receiversDoNotDelayOneAnother() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "log", "slack");
        done(store.outbox()
                .record(due("slack", 0).get(0), attempt(1, "retry"), NotificationState.PENDING, null, at(600)));
        notify(n1(3, AlertState.RESOLVED), ChangeKind.RESOLVED, at(2), "log", "slack");
        assertThat(due("log", 9)).extracting(Notification::revision).containsExactly(3L);
        assertThat(due("slack", 9)).isEmpty();
    }

    @Test
    void longestDueComesFirstUpToTheLimit() {
        for (int i = 0; i < 5; i++) {
            notify(life("main", "n" + i, 1, 1, AlertState.FIRING), ChangeKind.FIRED, at(50 - i), "slack");
        }
        assertThat(done(store.outbox().due("slack", at(60), 2, Set.of())))
                .extracting(n -> n.alert().subject())
                .containsExactly("n4", "n3");
        assertThat(store.outbox().nextDue("slack")).contains(at(46));
    }

    @Test
    void criticalNotificationIsDueBeforeOlderOnes() {
        for (int i = 0; i < 3; i++) {
            notify(life("main", "n" + i, 1, 1, AlertState.FIRING), ChangeKind.FIRED, at(i), "slack");
        }
        StoredAlert critical =
                SampleTransactions.withSeverity(life("main", "worse", 1, 1, AlertState.FIRING), Severity.CRITICAL);
        notify(critical, ChangeKind.FIRED, at(20), "slack");
        assertThat(due("slack", 19)).extracting(n -> n.alert().subject()).containsExactly("n0", "n1", "n2");
        assertThat(store.outbox().nextDue("slack")).contains(T0);
        assertThat(due("slack", 20)).extracting(n -> n.alert().subject()).containsExactly("worse", "n0", "n1", "n2");
    }

    @Test
    void resolutionsAndAcknowledgementsAreDueLast() {
        ChangeKind[] kinds = {ChangeKind.RESOLVED, ChangeKind.ACKNOWLEDGED, ChangeKind.FIRED};
        for (int i = 0; i < kinds.length; i++) {
            Severity severity = kinds[i] == ChangeKind.FIRED ? Severity.INFO : Severity.CRITICAL;
            StoredAlert life =
                    SampleTransactions.withSeverity(life("main", "n" + i, 1, 1, AlertState.FIRING), severity);
            notify(life, kinds[i], at(i), "slack");
        }
        assertThat(store.outbox().nextDue("slack")).contains(T0);
        assertThat(due("slack", 9)).extracting(n -> n.alert().subject()).containsExactly("n2", "n0", "n1");
        sent();
        assertThat(store.outbox().nextDue("slack")).as("only ends and answers").contains(T0);
    }

    @Test
    void outcomesOfOneGroupAreAllStored() {
        for (int i = 0; i < 3; i++) {
            notify(life("main", "n" + i, 1, 1, AlertState.FIRING), ChangeKind.FIRED, T0, "slack");
        }
        List<Notification> due = due("slack", 0);
        done(store.outbox().record(due.get(1), attempt(1, "retry"), NotificationState.PENDING, null, T0));
        // the second is in its state before the first attempt
        due.stream()
                .map(one -> store.outbox().record(one, attempt(2, "sent"), NotificationState.SENT, null, null))
                .toList()
                .forEach(SampleTransactions::done);
        assertThat(due)
                .extracting(one ->
                        store.history().notifications(one.alertId()).get(0).attempts())
                .containsExactly(
                        List.of(attempt(2, "sent")),
                        List.of(attempt(1, "retry"), attempt(2, "sent")),
                        List.of(attempt(2, "sent")));
        assertThat(store.outbox().backlog("slack")).isZero();
    }

    @Test
    void stateCanChangeWithoutAnAttempt() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack");
        Notification one = due("slack", 0).get(0);
        done(store.outbox().record(one, null, NotificationState.PENDING, null, at(40)));
        assertThat(due("slack", 39)).isEmpty();
        assertThat(due("slack", 40)).singleElement().matches(n -> n.attempts().isEmpty());
        done(store.outbox().record(one, null, NotificationState.SKIPPED, "not configured", null));
        assertThat(due("slack", 99)).isEmpty();
        assertThat(store.history().notifications(one.alertId()).get(0).stateDetail())
                .isEqualTo("not configured");
    }

    @Test
    void outcomeOfAnUnknownNotificationIsIgnored() {
        done(store.outbox()
                .record(
                        notification(n1(9, AlertState.FIRING), "slack", ChangeKind.FIRED, true, T0),
                        attempt(1, "sent"),
                        NotificationState.SENT,
                        null,
                        null));
        assertThat(store.outbox().backlog("slack")).isZero();
    }

    private void sent(Notification notification, long seconds) {
        done(store.outbox().record(notification, attempt(seconds, "sent"), NotificationState.SENT, null, null));
    }

    private void lateSend(Notification notification, String outcome, NotificationState state) {
        assertThatThrownBy(() -> done(store.outbox().record(notification, attempt(50, outcome), state, null, null)))
                .isInstanceOf(FencedException.class)
                .hasMessageContaining("slack");
    }

    @Test
    void dueFailsWithoutTheLease() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack");
        done(store.outbox().release("slack"));
        assertThatThrownBy(() -> due("slack", 9)).isInstanceOf(FencedException.class);
        done(store.outbox().acquire("slack"));
        assertThat(due("slack", 9)).hasSize(1);
        assertThatThrownBy(() -> due("nobody", 9)).isInstanceOf(FencedException.class);
    }

    @Test
    void releaseWithoutTheLeaseDoesNothing() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack", "log");
        done(store.outbox().release("slack"));
        done(store.outbox().release("slack"));
        done(store.outbox().release("nobody"));

        // the lease of another receiver holds, and the queue of the released one is whole
        sent(due("log", 0).get(0), 1);
        assertThat(store.outbox().backlog("log")).isZero();
        done(store.outbox().acquire("slack"));
        assertThat(due("slack", 1)).singleElement().matches(n -> n.revision() == 2);
    }

    @Test
    void currentStateWaitsAgainAfterAnOldOneWasSentLate() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack", "log");
        Notification old = due("slack", 0).get(0);
        notify(n1(3, AlertState.RESOLVED), ChangeKind.RESOLVED, at(1), "slack", "log");
        sent(due("slack", 2).get(0), 2);
        assertThat(due("slack", 3)).isEmpty();
        done(store.outbox().release("slack"));

        lateSend(old, "sent", NotificationState.SENT);
        assertThat(store.history().notifications(old.alertId()).stream().filter(n -> n.revision() == 2))
                .filteredOn(n -> n.receiver().equals("slack"))
                .singleElement()
                .matches(n -> n.attempts().isEmpty() && n.state() == NotificationState.SKIPPED);
        assertThat(store.outbox().backlog("slack")).isEqualTo(1);
        done(store.outbox().acquire("slack"));
        assertThat(due("slack", 3)).singleElement().matches(n -> n.revision() == 3 && !n.first());
        sent(due("slack", 3).get(0), 4);
        assertThat(due("slack", 99)).isEmpty();
        assertThat(due("log", 99)).singleElement().matches(n -> n.revision() == 3);
    }

    @Test
    void currentStateInFlightIsSentOnceMoreAfterAnOldOne() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack");
        Notification old = due("slack", 0).get(0);
        notify(n1(3, AlertState.FIRING), ChangeKind.ESCALATED, at(1), "slack");
        Notification current = due("slack", 2).get(0);
        done(store.outbox().release("slack"));
        lateSend(old, "retry", NotificationState.PENDING);
        done(store.outbox().release("slack"));
        assertThat(store.outbox().backlog("slack")).isEqualTo(1);
        // a process that acquires the receiver after that has nothing in flight
        done(store.outbox().acquire("slack"));
        sent(current, 4);
        assertThat(due("slack", 99)).isEmpty();
    }

    @Test
    void currentStateSentLateIsNotRepeated() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack");
        Notification current = due("slack", 0).get(0);
        sent(current, 1);
        done(store.outbox().release("slack"));
        lateSend(current, "sent", NotificationState.SENT);
        assertThat(store.outbox().backlog("slack")).isZero();
    }

    @Test
    void lateOutcomeWithoutAnAttemptChangesNothing() {
        notify(n1(2, AlertState.FIRING), ChangeKind.FIRED, T0, "slack");
        Notification old = due("slack", 0).get(0);
        notify(n1(3, AlertState.FIRING), ChangeKind.ESCALATED, at(1), "slack");
        sent(due("slack", 2).get(0), 2);
        done(store.outbox().release("slack"));
        assertThatThrownBy(() -> done(store.outbox().record(old, null, NotificationState.SKIPPED, "why", null)))
                .isInstanceOf(FencedException.class);
        assertThat(store.outbox().backlog("slack")).isZero();
    }
}
