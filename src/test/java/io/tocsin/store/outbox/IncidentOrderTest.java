package io.tocsin.store.outbox;

import static io.tocsin.monitor.plan.SampleChanges.at;
import static io.tocsin.tracking.ChangeKind.ACKNOWLEDGED;
import static io.tocsin.tracking.ChangeKind.FIRED;
import static io.tocsin.tracking.ChangeKind.RESOLVED;
import static io.tocsin.tracking.NotificationState.PENDING;
import static io.tocsin.tracking.NotificationState.SENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.Incident;
import io.tocsin.model.Severity;
import io.tocsin.monitor.plan.SampleChanges;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The events of alerts that share an incident, as a queue hands them out. The first alert was triggered. */
class IncidentOrderTest {
    private final DeliveryQueue queue = new DeliveryQueue(100);
    private final Map<String, Notification> inFlight = new HashMap<>();
    private final Map<String, Long> revisions = new HashMap<>();
    private long second;

    @BeforeEach
    void triggerTheFirst() {
        queue.keepsIncidents(true);
        queue.takenOver();
        queue.reading();
        queue.readAll(List.of(), false);
        plan("a", FIRED);
        send();
        answer("a", SENT);
    }

    private Notification change(String alert, ChangeKind kind, String incident) {
        long revision = revisions.merge(alert, 1L, Long::sum);
        Notification n = SampleChanges.change(alert, revision, kind, Severity.CRITICAL, revision == 1, at(++second));
        return incident == null ? n : n.with(n.alert().in(new Incident(incident, List.of(), 0)));
    }

    private void plan(String alert, ChangeKind kind) {
        queue.add(change(alert, kind, "a"), true);
    }

    private void endWhileTheIncidentGoesOn(String alert) {
        queue.add(change(alert, RESOLVED, "a").planned(NotificationState.SKIPPED, "stays open", "", null), true);
    }

    /** Begins what is due. */
    private List<String> send() {
        queue.skipSuperseded(inFlight.keySet());
        queue.skipsWritten(100);
        List<Notification> due = queue.due(at(second), 4, inFlight.keySet(), false);
        due.forEach(one -> inFlight.put(one.alertId(), one));
        return due.stream()
                .map(one -> one.alertId() + " " + one.change().wire())
                .toList();
    }

    /** After a failure, the next attempt is due in a minute. */
    private void answer(String alert, NotificationState state) {
        Notification.Attempt attempt = new Notification.Attempt(at(second), 1, state == SENT ? "sent" : "retry", "");
        Outcome outcome =
                new Outcome(inFlight.remove(alert), attempt, state, null, state == SENT ? null : at(second + 60));
        queue.record(outcome);
        queue.written(outcome);
    }

    private void assertNothingFollows() {
        second += 3600;
        assertThat(send()).isEmpty();
        assertThat(queue.backlog()).isZero();
    }

    @Test
    void resolveWaitsForATriggerThatIsBeingSent() {
        plan("b", FIRED);
        send();
        endWhileTheIncidentGoesOn("b");
        plan("a", RESOLVED);
        assertThat(send()).isEmpty();
        answer("b", SENT);
        assertThat(send()).containsExactly("a resolved");
    }

    @Test
    void triggerThatFailsWhileTheResolveWaitsIsNotRepeated() {
        plan("b", FIRED);
        send();
        plan("a", RESOLVED);
        assertThat(send()).isEmpty();
        answer("b", PENDING);
        assertThat(send()).containsExactly("a resolved");
        answer("a", SENT);
        assertNothingFollows();
    }

    @Test
    void resolveOfTheLastAlertDoesNotWaitForTheRetryOfItsOwnTrigger() {
        plan("b", FIRED);
        send();
        answer("b", PENDING);
        endWhileTheIncidentGoesOn("a");
        plan("b", RESOLVED);
        assertThat(send()).containsExactly("b resolved");
        assertThat(inFlight.get("b").first()).isFalse();
        answer("b", SENT);
        assertNothingFollows();
    }

    @Test
    void resolveWaitsUntilTheDatabaseHasTheTriggerAsSkippedUnlessItIsUnavailable() {
        plan("b", FIRED);
        plan("a", RESOLVED);
        queue.skipSuperseded(Set.of());
        assertThat(queue.skipped(9)).extracting(Outcome::detail).containsExactly("the incident has ended");
        assertThat(queue.due(at(second), 4, Set.of(), false)).isEmpty();
        assertThat(queue.due(at(second), 4, Set.of(), true)).singleElement().returns(RESOLVED, Notification::change);
    }

    @Test
    void acknowledgementIsNotSentTogetherWithATrigger() {
        plan("b", FIRED);
        plan("a", ACKNOWLEDGED);
        assertThat(send()).containsExactly("b fired");
        answer("b", SENT);
        assertThat(send()).containsExactly("a acknowledged");
    }

    @Test
    void laterTriggerDoesNotWaitForAFailingResolveAndIsNotClosedByIt() {
        plan("a", RESOLVED);
        send();
        plan("b", FIRED);
        answer("a", PENDING);
        assertThat(send()).containsExactly("b fired");
        answer("b", SENT);
        assertNothingFollows();
    }

    @Test
    void laterTriggerIsNotOvertakenByASlowResolve() {
        plan("a", RESOLVED);
        send();
        plan("b", FIRED);
        assertThat(send()).isEmpty();
        answer("a", SENT);
        assertThat(send()).containsExactly("b fired");
    }

    @Test
    void alertThatFiresAtTheInstantOfTheResolveKeepsTheIncidentOpen() {
        plan("a", RESOLVED);
        second--;
        plan("b", FIRED);
        assertThat(send()).containsExactly("b fired");
        answer("b", SENT);
        assertNothingFollows();
    }

    @Test
    void incidentIsResolvedIfAllAlertsEndAtTheInstantOfItsLastTrigger() {
        plan("b", FIRED);
        send();
        second--;
        endWhileTheIncidentGoesOn("b");
        second--;
        plan("a", RESOLVED);
        answer("b", SENT);
        assertThat(send()).containsExactly("a resolved");
    }

    @Test
    void otherIncidentsDoNotWait() {
        queue.add(change("c", FIRED, null), true);
        send();
        plan("a", RESOLVED);
        assertThat(send()).containsExactly("a resolved");
    }

    @Test
    void alertWithAnIncidentToItselfIsTriggeredBeforeItIsResolved() {
        queue.add(change("c", FIRED, null), true);
        send();
        answer("c", PENDING);
        queue.add(change("c", RESOLVED, null), true);
        second += 60;
        assertThat(send()).containsExactly("c fired");
    }

    @Test
    void receiverOfMessagesGetsEachAlert() {
        queue.keepsIncidents(false);
        plan("b", FIRED);
        plan("a", RESOLVED);
        assertThat(send()).containsExactly("b fired", "a resolved");
    }
}
