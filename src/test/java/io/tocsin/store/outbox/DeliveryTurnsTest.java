package io.tocsin.store.outbox;

import static io.tocsin.model.Severity.CRITICAL;
import static io.tocsin.model.Severity.WARNING;
import static io.tocsin.monitor.plan.SampleChanges.at;
import static io.tocsin.tracking.ChangeKind.ACKNOWLEDGED;
import static io.tocsin.tracking.ChangeKind.ACK_EXPIRED;
import static io.tocsin.tracking.ChangeKind.ESCALATED;
import static io.tocsin.tracking.ChangeKind.FIRED;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.Incident;
import io.tocsin.model.Severity;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The events that a receiver with incidents gets when its rate limit gives one place at a time. */
class DeliveryTurnsTest {
    private final DeliveryQueue queue = new DeliveryQueue(1000);
    private final Map<String, Long> revisions = new HashMap<>();
    private long second;

    @BeforeEach
    void start() {
        queue.keepsIncidents(true);
        queue.takesTurns(true);
        queue.takenOver();
        queue.reading();
        queue.readAll(List.of(), false);
    }

    /** The type of an alert is its id without the number. */
    private Notification change(String cluster, String id, ChangeKind kind, Severity severity, String incident) {
        long revision = revisions.merge(id, 1L, Long::sum);
        Alert alert = AlertBuilder.of(new AlertKey(cluster, id.replaceAll("\\d", ""), id), at(0))
                .id(id)
                .says(severity, "is broken")
                .state(AlertState.FIRING)
                .revision(revision, at(++second))
                .alert()
                .in(new Incident(incident, List.of(), 0));
        return new Notification(
                alert,
                "pagerduty",
                kind,
                "",
                revision == 1,
                at(second),
                NotificationState.PENDING,
                null,
                at(second),
                List.of());
    }

    private void plan(String id, ChangeKind kind, Severity severity, String incident) {
        queue.add(change("main", id, kind, severity, incident), true);
    }

    private void fire(String id) {
        plan(id, FIRED, CRITICAL, id);
    }

    /** Has the next event accepted; returns its alert and change, and how many others it stands for. */
    private String send() {
        queue.skipSuperseded(Set.of());
        queue.skipsWritten(1000);
        List<List<Notification>> events = MergedTriggers.of(queue.due(at(second), 1, Set.of(), false));
        assertThat(events).hasSize(1);
        List<Notification> event = events.get(0);
        for (Notification one : event) {
            Outcome sent = new Outcome(
                    one, new Notification.Attempt(at(second), 1, "sent", ""), NotificationState.SENT, null, null);
            queue.record(sent);
            queue.written(sent);
        }
        return event.get(0).alertId() + " " + event.get(0).change().wire()
                + (event.size() == 1 ? "" : " +" + (event.size() - 1));
    }

    private List<String> send(int events) {
        return Stream.generate(this::send).limit(events).toList();
    }

    @Test
    void unrelatedAlertIsNextAmongIncidentsOfTheirOwnAndTwoStormsAlternate() {
        IntStream.range(0, 300).forEach(i -> fire("disk" + i));
        send(2);
        fire("db1");
        assertThat(send()).isEqualTo("db1 fired");

        IntStream.range(0, 300).forEach(i -> fire("pod" + i));
        assertThat(send(4)).containsExactly("pod0 fired", "disk2 fired", "pod1 fired", "disk3 fired");
    }

    @Test
    void sameTypeInAnotherClusterIsUnrelatedToo() {
        IntStream.range(0, 300).forEach(i -> fire("disk" + i));
        send();
        queue.add(change("shop", "disk999", FIRED, CRITICAL, "disk999"), true);
        assertThat(send()).isEqualTo("disk999 fired");
    }

    @Test
    void severityCountsBeforeTurns() {
        IntStream.range(0, 3).forEach(i -> fire("disk" + i));
        plan("cpu1", FIRED, WARNING, "cpu1");
        assertThat(send(4)).containsExactly("disk0 fired", "disk1 fired", "disk2 fired", "cpu1 fired");
    }

    @Test
    void whatOpensAnIncidentOrOpensItAgainGoesBeforeRepetitions() {
        List.of("disk1", "disk2", "disk3").forEach(this::fire);
        send(3);
        plan("disk4", FIRED, CRITICAL, "disk1");
        plan("disk2", ESCALATED, CRITICAL, "disk2");
        plan("disk3", ACK_EXPIRED, CRITICAL, "disk3");
        fire("disk5");
        assertThat(send(4)).containsExactly("disk3 ack_expired", "disk5 fired", "disk4 fired", "disk2 escalated");
    }

    @Test
    void triggersOfAnIncidentBecomeTheLatestOneOfTheHighestSeverity() {
        IntStream.range(0, 300).forEach(i -> plan("disk" + i, FIRED, i < 2 ? CRITICAL : WARNING, "disk0"));
        assertThat(send()).isEqualTo("disk1 fired +299");
        assertThat(queue.backlog()).isZero();
    }

    @Test
    void triggersAreNotMergedAcrossAnAcknowledgement() {
        fire("disk0");
        send();
        IntStream.range(1, 4).forEach(i -> plan("disk" + i, FIRED, CRITICAL, "disk0"));
        plan("disk0", ACKNOWLEDGED, CRITICAL, "disk0");
        IntStream.range(4, 6).forEach(i -> plan("disk" + i, FIRED, CRITICAL, "disk0"));
        assertThat(send(2)).containsExactly("disk3 fired +2", "disk5 fired +1");
    }

    @Test
    void warningThatOpensTheIncidentAgainIsNotLostInACriticalRepetition() {
        fire("disk0");
        plan("disk1", FIRED, WARNING, "disk0");
        send();
        plan("disk0", ESCALATED, CRITICAL, "disk0");
        plan("disk1", ACK_EXPIRED, WARNING, "disk0");
        assertThat(send(2)).containsExactly("disk0 escalated", "disk1 ack_expired");
    }

    @Test
    void everyAlertThatWasPlannedForLaterIsConfirmedAsAnyCanBeNext() {
        IntStream.range(0, 5).forEach(i -> fire("disk" + i));
        Notification later = change("main", "db1", FIRED, CRITICAL, "db1");
        queue.add(later.planned(NotificationState.PENDING, null, "", at(++second)), true);
        assertThat(queue.unconfirmed(at(second), 1, Set.of())).containsExactly("db1");
    }
}
