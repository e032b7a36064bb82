package io.tocsin.store.outbox;

import static io.tocsin.monitor.plan.SampleChanges.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.Severity;
import io.tocsin.monitor.plan.SampleChanges;
import io.tocsin.store.outbox.OutboxRow.Fate;
import io.tocsin.store.outbox.OutboxRow.Key;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class DeliveryQueueTest {
    private static final int WINDOW = 100;

    private final DeliveryQueue queue = new DeliveryQueue(WINDOW);

    @BeforeEach
    void takeOver() {
        queue.takenOver();
    }

    private static Notification fired(String subject, Severity severity) {
        return SampleChanges.change(subject, 1, ChangeKind.FIRED, severity, true, at(0));
    }

    private static Notification later(String subject, long revision, ChangeKind kind) {
        return SampleChanges.change(subject, revision, kind, Severity.WARNING, false, at(0));
    }

    private List<Notification> due() {
        return due(at(0).plus(Duration.ofDays(1)));
    }

    private List<Notification> due(Instant now) {
        // the outbox reads them first
        queue.read(queue.toRead(List.of()));
        return queue.due(now, WINDOW, Set.of(), false);
    }

    private void record(Notification n, NotificationState state, long seconds) {
        var outcome = new Outcome(n, new Notification.Attempt(at(seconds), 1, state.wire(), ""), state, null, null);
        queue.record(outcome);
        queue.written(outcome);
    }

    /** As the outbox does: the row waits again and is read. */
    private void again(Notification n) {
        queue.reading();
        queue.load(n.alertId(), List.of(waits(n)));
        queue.readAll(List.of(), false);
    }

    private static OutboxRow waits(Notification n) {
        return OutboxRow.of(n);
    }

    private static OutboxRow sent(Notification n) {
        return OutboxRow.of(n).with(Fate.SENT, true, null);
    }

    @Test
    void failedAttemptIsNotRepeatedAfterAnEndThatNeedsNoNotification() {
        Notification fired = fired("n1", Severity.CRITICAL);
        queue.add(fired, true);
        record(due().get(0), NotificationState.PENDING, 1);
        Notification end = later("n1", 2, ChangeKind.RESOLVED);
        queue.add(end.planned(NotificationState.SKIPPED, "the incident goes on", "", null), true);
        queue.skipSuperseded(Set.of());
        assertThat(due()).isEmpty();
    }

    @Test
    void supersededAcknowledgementSupersedesNoFailedAttempt() {
        queue.add(fired("n1", Severity.CRITICAL), true);
        record(due().get(0), NotificationState.PENDING, 1);
        queue.add(later("n1", 2, ChangeKind.ACKNOWLEDGED), true);
        queue.add(later("n1", 3, ChangeKind.RAISED), true);
        queue.skipSuperseded(Set.of());
        queue.skipSuperseded(Set.of());
        assertThat(due()).singleElement().returns(1L, Notification::revision);
    }

    @Test
    void endOfAnAcknowledgementIsSentBeforeAFallOfTheSeverity() {
        queue.add(fired("n1", Severity.CRITICAL), true);
        queue.add(later("n1", 2, ChangeKind.ACKNOWLEDGED), true);
        queue.add(later("n1", 3, ChangeKind.ACK_EXPIRED), true);
        queue.add(later("n1", 4, ChangeKind.FELL), true);
        queue.skipSuperseded(Set.of());
        assertThat(due()).singleElement().returns(3L, Notification::revision);
        assertThat(queue.skipped(9)).extracting(Outcome::detail).containsOnly("superseded by revision 3 (ack_expired)");
    }

    @Test
    void whatWaitsIsDueAsLateAsPlannedIfTheClockJumps() {
        Notification fired = fired("n1", Severity.CRITICAL);
        queue.add(fired.planned(NotificationState.PENDING, null, "", at(300)), true);
        queue.clockJumped(Duration.ofHours(1));
        assertThat(due(at(3600 + 299))).isEmpty();
        assertThat(due(at(3600 + 300))).hasSize(1);
        queue.clockJumped(Duration.ofHours(-2));
        assertThat(due(at(300 - 3601))).isEmpty();
        assertThat(due(at(300 - 3600))).hasSize(1);
    }

    private static Notification skippedAcknowledgement(String subject) {
        return later(subject, 2, ChangeKind.ACKNOWLEDGED)
                .planned(NotificationState.SKIPPED, "the incident goes on", "", null);
    }

    @Test
    void whatGetsWorseAfterASkippedAcknowledgementIsMarkedAsAnswered() {
        Notification fired = fired("n1", Severity.CRITICAL);
        queue.add(fired, true);
        record(due().get(0), NotificationState.SENT, 1);
        queue.add(skippedAcknowledgement("n1"), true);
        queue.add(later("n1", 3, ChangeKind.RAISED), true);
        assertThat(due()).singleElement().matches(Notification::answered);
    }

    @Test
    void notificationIsNotSentAfterASkippedAcknowledgement() {
        queue.add(fired("n1", Severity.CRITICAL), true);
        queue.add(fired("n2", Severity.CRITICAL), true);
        record(fired("n2", Severity.CRITICAL), NotificationState.PENDING, 1);
        assertThat(due()).hasSize(2);
        queue.add(skippedAcknowledgement("n1"), true);
        queue.add(skippedAcknowledgement("n2"), true);
        queue.skipSuperseded(Set.of());
        assertThat(due()).isEmpty();
    }

    @Test
    void alertThatEndsWithoutANotificationIsForgotten() {
        Notification silenced =
                fired("n1", Severity.WARNING).planned(NotificationState.SKIPPED, "silenced by ann", "", null);
        queue.add(silenced, true);
        queue.ended(silenced.alertId());

        // of a forgotten alert the receiver counts as notified
        queue.add(later("n1", 3, ChangeKind.ESCALATED), true);
        assertThat(due()).singleElement().matches(one -> !one.first());
    }

    @Test
    void alertsInFlightAreNotDue() {
        Notification n = fired("n1", Severity.WARNING);
        queue.add(n, true);
        assertThat(queue.due(at(9), 10, Set.of(n.alertId()), false)).isEmpty();
        assertThat(due()).hasSize(1);
    }

    @Test
    void notificationThatIsAddedAgainAfterItWasSentIsNotDue() {
        Notification n = fired("n1", Severity.WARNING);
        queue.add(n, false);
        record(n, NotificationState.SENT, 1);
        queue.add(n, true);
        assertThat(due()).isEmpty();
    }

    @Test
    void whatWasFinishedWhileTheDatabaseWasReadIsNotDueAgain() {
        Notification n = fired("n1", Severity.WARNING);
        queue.add(n, true);
        queue.reading();
        record(n, NotificationState.SENT, 1);
        assertThat(queue.toRead(List.of(Key.of(n)))).isEmpty();
        queue.load(n.alertId(), List.of(waits(n)));
        queue.readAll(List.of(), false);
        assertThat(due()).isEmpty();
    }

    @Test
    void alertThatWasSentWhileTheDatabaseWasReadCountsAsNotified() {
        Notification fired = fired("n1", Severity.WARNING);
        queue.add(fired, true);
        queue.reading();
        record(fired, NotificationState.SENT, 1);
        queue.load(fired.alertId(), List.of(waits(fired), waits(later("n1", 2, ChangeKind.RESOLVED))));
        queue.readAll(List.of(), false);
        assertThat(due()).singleElement().matches(n -> n.revision() == 2 && !n.first());
    }

    @Test
    void acknowledgementThatWasPlannedWhileTheDatabaseWasReadCounts() {
        Notification fired = fired("n1", Severity.WARNING);
        queue.reading();
        queue.add(skippedAcknowledgement("n1"), true);
        queue.load(fired.alertId(), List.of(sent(fired)));
        queue.readAll(List.of(), false);
        queue.add(later("n1", 3, ChangeKind.RAISED), true);
        assertThat(due()).singleElement().matches(Notification::answered);
    }

    @Test
    void notificationThatWasRefusedTooLateToWaitAgainIsTriedNextTime() {
        Notification fired = fired("n1", Severity.WARNING);
        queue.add(fired, true);
        record(fired, NotificationState.FAILED, 0);
        List<Key> refused = queue.refused(at(300), 9);
        List<OutboxRow> rows = List.of(OutboxRow.of(fired).with(Fate.REFUSED, true, null));
        queue.reading();
        queue.load(fired.alertId(), rows);
        queue.readRefused(refused, Map.of(fired.alertId(), rows));
        assertThat(queue.refused(at(300), 9)).containsExactly(Key.of(fired));

        queue.reading();
        queue.readRefused(refused, Map.of());
        assertThat(queue.nextRefused()).as("its row was deleted").isEmpty();
    }

    /** Other alerts have opened the incident, and only the last one resolves it. */
    @Test
    void refusedEndOfAnIncidentIsTriedAgainAlthoughItsAlertWasNeverSent() {
        queue.add(fired("n1", Severity.WARNING), true);
        Notification end = later("n1", 2, ChangeKind.RESOLVED);
        queue.add(end, true);
        queue.skipSuperseded(Set.of());
        record(due().get(0), NotificationState.FAILED, 0);
        assertThat(queue.refused(at(300), 9)).containsExactly(Key.of(end));
    }

    @ParameterizedTest
    @CsvSource({"SUPERSEDED, false, 1", "SUPERSEDED, true, 1", "SENT, true, 1", "REFUSED, true, 0"})
    void refusedEndIsTriedAgainAfterATakeoverUnlessItsAlertWasRefused(Fate fate, boolean tried, int again) {
        OutboxRow fired = OutboxRow.of(fired("n1", Severity.WARNING)).with(fate, tried, null);
        OutboxRow end = OutboxRow.of(later("n1", 2, ChangeKind.RESOLVED)).with(Fate.REFUSED, true, null);
        queue.reading();
        queue.load("n1", List.of(fired, end));
        queue.readAll(List.of(), false);
        assertThat(queue.refused(at(300), 9)).hasSize(again).isSubsetOf(end.key());
    }

    @Test
    void databaseIsReadBeforeALaterNotificationOfAnUnknownAlertIsSent() {
        queue.reading();
        queue.readAll(List.of(), true);
        IntStream.range(0, WINDOW / 2).forEach(i -> queue.add(fired("n" + i, Severity.WARNING), true));
        assertThat(queue.runsLow()).isFalse();
        Notification escalated = later("late", 2, ChangeKind.ESCALATED);
        queue.add(escalated, true);
        assertThat(queue.lacksEarlier()).isTrue();
        assertThat(queue.toRead(List.of())).containsExactly(escalated.alertId());
        assertThat(queue.due(at(9), WINDOW, Set.of(), false))
                .isNotEmpty()
                .extracting(Notification::alertId)
                .doesNotContain(escalated.alertId());
        assertThat(queue.due(at(9), WINDOW, Set.of(), true))
                .extracting(Notification::alertId)
                .contains(escalated.alertId());
        queue.read(queue.toRead(List.of()));
        assertThat(queue.lacksEarlier()).isFalse();
        assertThat(queue.due(at(9), WINDOW, Set.of(), false))
                .extracting(Notification::alertId)
                .contains(escalated.alertId());
    }

    @Test
    void whatWasLeftToTheDatabaseDuringAReadIsReadBeforeALaterNotificationIsSent() {
        IntStream.range(0, WINDOW).forEach(i -> queue.add(fired("n" + i, Severity.WARNING), true));
        queue.reading();
        queue.add(later("late", 2, ChangeKind.ACKNOWLEDGED), true);
        record(fired("n0", Severity.WARNING), NotificationState.SENT, 1);
        queue.add(later("late", 3, ChangeKind.FELL), true);
        queue.read(List.of());
        assertThat(queue.toRead(List.of())).containsExactly("late");
    }

    @Test
    void refusalIsKeptWhileAnEarlierNotificationIsRead() {
        Notification escalated = later("n1", 2, ChangeKind.ESCALATED);
        queue.add(escalated, true);
        record(escalated, NotificationState.FAILED, 1);
        Notification fired = fired("n1", Severity.CRITICAL);
        queue.reading();
        queue.load(fired.alertId(), List.of(sent(fired)));
        queue.readAll(List.of(), false);
        assertThat(queue.refused(at(0).plus(Duration.ofDays(1)), 9)).containsExactly(Key.of(escalated));
    }

    @Test
    void urgentNotificationsReplaceOthersInAFullQueueWhichIsThenReadAgain() {
        IntStream.range(0, WINDOW + 5).forEach(i -> queue.add(fired("n" + i, Severity.WARNING), true));
        assertThat(queue.backlog()).isEqualTo(WINDOW);
        assertThat(queue.moreStored()).isTrue();
        queue.add(fired("worst", Severity.CRITICAL), true);
        assertThat(queue.backlog()).isEqualTo(WINDOW);
        List<Notification> due = due();
        assertThat(due.get(0).alert().subject()).isEqualTo("worst");
        assertThat(queue.runsLow()).isFalse();
        due.forEach(n -> record(n, NotificationState.SENT, 1));
        assertThat(queue.runsLow()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"ESCALATED", "RESOLVED"})
    void alertThatWaitedInTheDatabaseOnlyCountsAsNotNotified(ChangeKind next) {
        IntStream.range(0, WINDOW).forEach(i -> queue.add(fired("n" + i, Severity.WARNING), true));
        queue.add(fired("late", Severity.WARNING), true);
        record(fired("n0", Severity.WARNING), NotificationState.SENT, 1);
        queue.add(later("late", 2, next), true);
        assertThat(due())
                .filteredOn(n -> n.alert().subject().equals("late"))
                .singleElement()
                .matches(Notification::first);
    }

    @Test
    void alertWhoseLaterNotificationIsLeftToTheDatabaseCountsAsNotified() {
        IntStream.range(0, WINDOW).forEach(i -> queue.add(fired("n" + i, Severity.WARNING), true));
        Notification fired = fired("known", Severity.WARNING);
        Notification escalated = later("known", 2, ChangeKind.ESCALATED);
        queue.reading();
        queue.load(fired.alertId(), List.of(sent(fired), waits(escalated)));
        queue.readAll(List.of(), true);
        assertThat(queue.backlog()).isEqualTo(WINDOW);
        record(fired("n0", Severity.WARNING), NotificationState.SENT, 1);
        assertEndIsSent("known", 3);
    }

    @Test
    void alertWhoseAttemptedNotificationIsLeftToTheDatabaseMayHaveBeenNotified() {
        queue.add(fired("tried", Severity.WARNING), true);
        record(fired("tried", Severity.WARNING), NotificationState.PENDING, 1);
        IntStream.range(0, WINDOW).forEach(i -> queue.add(fired("n" + i, Severity.CRITICAL), true));
        assertThat(queue.backlog()).isEqualTo(WINDOW);
        record(fired("n0", Severity.CRITICAL), NotificationState.SENT, 1);
        assertEndIsSent("tried", 2);
    }

    private void assertEndIsSent(String subject, long revision) {
        queue.add(later(subject, revision, ChangeKind.RESOLVED), true);
        assertThat(due())
                .filteredOn(n -> n.alert().subject().equals(subject))
                .singleElement()
                .matches(n -> !n.first());
    }

    @Test
    void skippedNotificationNeedsNoRoomInAFullQueue() {
        IntStream.range(0, WINDOW).forEach(i -> queue.add(fired("n" + i, Severity.WARNING), true));
        queue.add(skippedAcknowledgement("known"), true);
        record(fired("n0", Severity.WARNING), NotificationState.SENT, 1);
        queue.add(later("known", 3, ChangeKind.RAISED), true);
        assertThat(due())
                .filteredOn(n -> n.alert().subject().equals("known"))
                .singleElement()
                .matches(Notification::answered);
    }

    @Test
    void unstoredNotificationsAreKeptInAFullQueue() {
        IntStream.range(0, WINDOW + 5).forEach(i -> queue.add(fired("n" + i, Severity.WARNING), false));
        assertThat(queue.backlog()).isEqualTo(WINDOW + 5);
    }

    @Test
    void receiverThatRefusesEverythingIsTestedWithTheMostUrgentNotification() {
        Notification warning = fired("n1", Severity.WARNING);
        Notification critical = fired("n2", Severity.CRITICAL);
        for (Notification n : List.of(critical, warning)) {
            queue.add(n, true);
            record(n, NotificationState.FAILED, 0);
        }
        assertThat(queue.refused(at(299), 10)).isEmpty();
        assertThat(queue.nextRefused()).contains(at(300));
        assertThat(queue.refused(at(300), 10)).containsExactly(Key.of(critical));
        again(critical);
        assertThat(due()).singleElement().matches(Notification::first);
        record(critical, NotificationState.FAILED, 300);
        assertThat(queue.nextRefused()).contains(at(600));
    }

    @Test
    void receiverThatAcceptsSomethingAgainGetsAllThatItRefused() {
        for (String subject : List.of("n1", "n2", "n3")) {
            queue.add(fired(subject, Severity.WARNING), true);
            record(fired(subject, Severity.WARNING), NotificationState.FAILED, 0);
        }
        queue.add(later("n3", 2, ChangeKind.ESCALATED), true);
        record(due().get(0), NotificationState.SENT, 9);
        assertThat(queue.refused(at(9), 10))
                .extracting(Key::alertId)
                .containsExactlyInAnyOrder(
                        fired("n1", Severity.WARNING).alertId(),
                        fired("n2", Severity.WARNING).alertId());
    }

    @Test
    void refusedNotificationIsNotTriedAgainAfterALaterOneOfItsAlert() {
        queue.add(fired("n1", Severity.CRITICAL), true);
        Notification first = due().get(0);
        record(first, NotificationState.PENDING, 1);
        queue.add(later("n1", 2, ChangeKind.ACKNOWLEDGED), true);
        record(first, NotificationState.FAILED, 2);
        queue.add(fired("n2", Severity.INFO), true);
        record(fired("n2", Severity.INFO), NotificationState.SENT, 3);
        assertThat(queue.refused(at(4).plus(Duration.ofDays(1)), 10)).isEmpty();
        assertThat(due()).singleElement().returns(2L, Notification::revision);
    }

    @Test
    void notificationThatIsRefusedWhileOthersAreAcceptedIsTriedLessAndLessOften() {
        Notification broken = fired("broken", Severity.WARNING);
        queue.add(broken, true);
        record(broken, NotificationState.FAILED, 0);
        long now = 0;
        for (long hours : new long[] {0, 1, 2, 4, 8, 16, 24, 24}) {
            accept("other" + now, now);
            now += hours * 3600;
            assertThat(queue.nextRefused()).contains(at(now));
            assertThat(queue.refused(at(now), 10)).containsExactly(Key.of(broken));
            again(broken);
            record(broken, NotificationState.FAILED, now);
        }
    }

    private void accept(String subject, long seconds) {
        queue.add(fired(subject, Severity.WARNING), true);
        record(fired(subject, Severity.WARNING), NotificationState.SENT, seconds);
    }

    @Test
    void notificationThatWasRefusedRepeatedlyWaitsForOthersOfItsSeverity() {
        for (String subject : List.of("broken1", "broken2", "broken3")) {
            Notification broken = fired(subject, Severity.CRITICAL);
            queue.add(broken, true);
            record(broken, NotificationState.FAILED, 0);
            again(refused(broken, 2));
        }
        queue.add(fired("warning", Severity.WARNING), true);
        queue.add(fired("new", Severity.CRITICAL), true);
        assertThat(queue.due(at(9), 2, Set.of(), false))
                .extracting(n -> n.alert().subject())
                .startsWith("new")
                .doesNotContain("warning");
    }

    private static Notification refused(Notification n, int times) {
        return n.after(
                Collections.nCopies(times, new Notification.Attempt(at(0), 1, "failed", "")),
                n.state(),
                null,
                n.createdAt());
    }

    @Test
    void endOfAnAlertThatTheReceiverWasNeverNotifiedOfIsNotTriedAgain() {
        Notification fired = fired("n1", Severity.WARNING);
        queue.add(fired, true);
        record(fired, NotificationState.FAILED, 0);
        Notification resolved = later("n1", 2, ChangeKind.RESOLVED);
        queue.add(resolved, true);
        record(resolved, NotificationState.FAILED, 1);
        assertThat(queue.nextRefused()).isEmpty();
    }

    @Test
    void endOfAnAlertThatTheReceiverWasNotifiedOfIsTriedForADay() {
        Notification fired = fired("n1", Severity.WARNING);
        queue.add(fired, true);
        record(fired, NotificationState.SENT, 0);
        Notification resolved = later("n1", 2, ChangeKind.RESOLVED);
        queue.add(resolved, true);
        record(resolved, NotificationState.FAILED, 0);
        assertThat(queue.refused(at(300), 10)).containsExactly(Key.of(resolved));
        assertThat(queue.refused(at(300 + 86_401), 10)).isEmpty();
        assertThat(queue.nextRefused()).isEmpty();
    }
}
