package io.tocsin.store.outbox;

import static io.tocsin.tracking.ChangeKind.ACKNOWLEDGED;
import static io.tocsin.tracking.ChangeKind.ACK_EXPIRED;
import static io.tocsin.tracking.ChangeKind.ESCALATED;
import static io.tocsin.tracking.ChangeKind.FELL;
import static io.tocsin.tracking.ChangeKind.FIRED;
import static io.tocsin.tracking.ChangeKind.RAISED;
import static io.tocsin.tracking.ChangeKind.RESOLVED;
import static io.tocsin.tracking.ChangeKind.ROUTED;
import static io.tocsin.tracking.NotificationState.FAILED;
import static io.tocsin.tracking.NotificationState.PENDING;
import static io.tocsin.tracking.NotificationState.SENT;
import static io.tocsin.tracking.NotificationState.SKIPPED;

import io.tocsin.model.Severity;
import io.tocsin.monitor.plan.SampleChanges;
import io.tocsin.monitor.registry.StepBuilder;
import io.tocsin.store.outbox.OutboxRow.Key;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A random history of one {@link DeliveryQueue}, used as the store's outbox uses it: alerts change, attempts fail or are refused,
 * writes lag behind and overtake reads, the database is unavailable, the sender crashes. At the end the receiver accepts all.
 */
final class QueueHistory {
    private static final List<ChangeKind> OF_FIRING =
            List.of(ESCALATED, RAISED, FELL, ROUTED, ACKNOWLEDGED, ACKNOWLEDGED, RESOLVED);
    private static final List<ChangeKind> OF_ACKNOWLEDGED = List.of(ACK_EXPIRED, RAISED, FELL, RESOLVED);

    /** What happened to a notification. */
    enum What {
        PLANNED,
        /** It was handed to the sender, and may have reached the receiver. */
        HANDED_OUT,
        /** The same while the database was unavailable. */
        HANDED_OUT_IN_OUTAGE,
        /** The receiver accepted it, and the sender recorded that. */
        ACCEPTED,
        /** The sender crashed; without a notification. */
        CRASH
    }

    record Event(What what, Notification notification, Instant at) {}

    final List<Event> events = new ArrayList<>();

    private final Random random;
    private final int window;
    private final MemoryTable table = new MemoryTable();
    private final Subject[] subjects = new Subject[8];
    private final List<Notification> inFlight = new ArrayList<>();
    private final Map<String, Instant> normalSince = new HashMap<>();

    /** Commits and outcomes that wait for the database. */
    private final Deque<Write> writes = new ArrayDeque<>();

    private DeliveryQueue queue;
    private Instant now = SampleChanges.at(0);
    private boolean outage;
    private int fired;

    private record Write(Notification planned, Outcome outcome, boolean fromMemory) {}

    /** An open alert. */
    private static final class Subject {
        private String id;
        private long revision;
        private boolean acknowledged;
        private boolean heard;
    }

    QueueHistory(long seed, int window) {
        this.random = new Random(seed);
        this.window = window;
        takeOver();
        int alerts = 1 + random.nextInt(subjects.length);
        for (int i = 0; i < 120; i++) {
            step(alerts);
        }
        drain();
    }

    private void step(int alerts) {
        int dice = random.nextInt(100);
        if (dice < 25) {
            plan(random.nextInt(alerts));
        } else if (dice < 45) {
            poll(1 + random.nextInt(3), random.nextBoolean());
        } else if (dice < 70) {
            answer(random.nextInt(10));
        } else if (dice < 85) {
            write(1 + random.nextInt(6));
        } else if (dice < 94) {
            now = now.plusSeconds(random.nextInt(4) == 0 ? 400 : 10);
        } else if (dice < 96) {
            normalSince.compute("n" + random.nextInt(fired + 1), (id, since) -> since == null ? now : null);
        } else if (dice < 98 || outage) {
            toggleOutage();
        } else {
            crash();
        }
    }

    private void plan(int slot) {
        boolean fires = subjects[slot] == null;
        Subject alert = fires ? new Subject() : subjects[slot];
        alert.id = fires ? "n" + fired++ : alert.id;
        List<ChangeKind> kinds = alert.acknowledged ? OF_ACKNOWLEDGED : OF_FIRING;
        ChangeKind kind = alert.heard ? kinds.get(random.nextInt(kinds.size())) : FIRED;
        subjects[slot] = kind == RESOLVED ? null : alert;
        alert.acknowledged = kind == ACKNOWLEDGED || kind == FELL && alert.acknowledged;
        Severity severity = Severity.values()[random.nextInt(3)];
        Notification n = SampleChanges.change(alert.id, ++alert.revision, kind, severity, !alert.heard, now)
                .because(kind == ROUTED ? ChangeReason.CONSEQUENCES : null);
        int dice = random.nextInt(10);
        if (dice == 0) {
            // suppressed, or its incident stays open
            n = n.planned(SKIPPED, "not needed", "", null);
        } else if (dice == 1 && !DeliveryPlan.callsForAction(kind)) {
            n = StepBuilder.withoutEcho(n, n.receiver());
        } else if (dice < 4 && kind != ACKNOWLEDGED) {
            n = n.planned(PENDING, null, "", now.plusSeconds(30));
        }
        alert.heard |= dice != 0;
        events.add(new Event(What.PLANNED, n, now));
        writes.add(new Write(n, null, false));
        if (outage) {
            queue.add(n, false);
        }
    }

    private void write(int most) {
        for (int i = 0; i < most && !outage && !writes.isEmpty(); i++) {
            Write write = writes.poll();
            if (write.planned == null) {
                table.write(write.outcome, write.fromMemory);
                queue.written(write.outcome);
                continue;
            }
            table.insert(queue.withCurrentState(write.planned));
            queue.add(write.planned, true);
            if (write.planned.change() == RESOLVED) {
                queue.ended(write.planned.alertId());
            }
        }
    }

    private void toggleOutage() {
        outage = !outage;
        if (outage) {
            writes.stream().filter(write -> write.planned != null).forEach(write -> queue.add(write.planned, false));
        }
        write(Integer.MAX_VALUE);
    }

    /** What the sender had in flight, or not written, is lost. */
    private void crash() {
        events.add(new Event(What.CRASH, null, now));
        inFlight.clear();
        writes.removeIf(write -> write.planned == null);
        takeOver();
    }

    private void takeOver() {
        table.takeOver(now);
        queue = new DeliveryQueue(window);
        queue.takenOver();
        readWaiting(true, false);
    }

    private void readWaiting(boolean exceptions, boolean overtaken) {
        queue.reading();
        if (exceptions) {
            table.exceptions().forEach(queue::load);
        }
        List<Key> waiting = table.waiting(window);
        Set<String> unknown = queue.toRead(waiting);
        load(table.of(unknown), overtaken);
        queue.readAll(unknown, waiting.size() == window);
    }

    /** Other threads can go on between reading rows and loading them. */
    private void load(Map<String, List<OutboxRow>> rows, boolean overtaken) {
        if (overtaken) {
            answer(0);
            write(3);
        }
        rows.forEach(queue::load);
    }

    /** A sender asks for more of an alert once its last outcome is written, or the store has taken it during an outage. */
    private Set<String> busy() {
        Set<String> busy = inFlight.stream().map(Notification::alertId).collect(Collectors.toSet());
        writes.stream()
                .filter(write -> write.outcome != null && !outage)
                .forEach(write -> busy.add(write.outcome.notification().alertId()));
        return busy;
    }

    private void poll(int limit, boolean overtaken) {
        Set<String> busy = busy();
        if (!outage) {
            read(overtaken);
            queue.skipSuperseded(busy);
            List<Outcome> skipped = queue.skipped(Integer.MAX_VALUE);
            if (!skipped.isEmpty()) {
                write(Integer.MAX_VALUE);
                skipped.forEach(skip -> table.write(skip, false));
                queue.skipsWritten(skipped.size());
            }
            tryRefusedAgain(overtaken);
            List<String> unconfirmed;
            while (!(unconfirmed = queue.unconfirmed(now, 100, busy)).isEmpty()) {
                queue.confirm(unconfirmed, normalSince, now);
            }
        }
        queue.skipSuperseded(busy);
        for (Notification n : queue.due(now, limit, busy, outage)) {
            events.add(new Event(outage ? What.HANDED_OUT_IN_OUTAGE : What.HANDED_OUT, n, now));
            inFlight.add(n);
        }
    }

    private void read(boolean overtaken) {
        if (queue.runsLow()) {
            readWaiting(false, overtaken);
        } else if (queue.lacksEarlier()) {
            queue.reading();
            Set<String> unread = queue.toRead(List.of());
            load(table.of(unread), overtaken);
            queue.read(unread);
        }
    }

    private void tryRefusedAgain(boolean overtaken) {
        if (queue.nextRefused().orElse(Instant.MAX).isAfter(now)) {
            return;
        }
        write(Integer.MAX_VALUE);
        List<Key> refused = queue.refused(now, 100);
        refused.forEach(key -> table.waitAgain(key, now));
        queue.reading();
        Map<String, List<OutboxRow>> found =
                table.of(refused.stream().map(Key::alertId).toList());
        load(found, overtaken);
        queue.readRefused(refused, found);
    }

    /** The receiver answers the oldest attempt; with 0 it accepts it. */
    private void answer(int dice) {
        if (inFlight.isEmpty()) {
            return;
        }
        Notification n = inFlight.remove(0);
        NotificationState state = dice < 5 ? SENT : dice < 8 ? PENDING : FAILED;
        String word = state == SENT ? "sent" : state == PENDING ? "retry" : "failed";
        Map<String, String> progress = dice == 7 ? Map.of(Notification.Attempt.PARTLY_DELIVERED, "") : Map.of();
        var attempt = new Notification.Attempt(now, events.size(), word, "", progress);
        // as receivers do, which have no use for the end of an alert that they do not know
        Outcome outcome = n.first() && n.change() == RESOLVED
                ? new Outcome(n, null, SKIPPED, "not notified", null)
                : new Outcome(n, attempt, state, null, state == PENDING ? now.plusSeconds(5) : null);
        if (outcome.state() == SENT) {
            events.add(new Event(What.ACCEPTED, n, now));
        }
        queue.record(outcome);
        writes.add(new Write(null, outcome, outage));
    }

    private void drain() {
        if (outage) {
            toggleOutage();
        }
        // for 18 hours, as what was refused repeatedly waits for hours
        for (int round = 0; round < 40; round++) {
            do {
                while (!inFlight.isEmpty()) {
                    answer(0);
                }
                write(Integer.MAX_VALUE);
                poll(100, false);
            } while (!inFlight.isEmpty());
            now = now.plus(Duration.ofMinutes(round < 4 ? 2 : 30));
        }
    }
}
