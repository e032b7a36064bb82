package io.tocsin.evaluate;

import io.tocsin.evaluate.parse.EventSpec;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.kie.api.runtime.rule.FactHandle;

/**
 * When one series last reported an event, or when the alerts of one key fired. Instants are milliseconds since 1970.
 *
 * <p>It is stored as a reading whose labels hold its state. The times of a series count from that reading's receipt, so they follow a
 * jump of the clock as readings do. Those of alerts are absolute, as they are compared with the alerts' own.
 */
final class EventTrack implements ExpiryWheel.Target {
    private static final String STORED_AS = "__events__";
    private static final String METRIC = "__metric__";
    private static final String ALERT_TYPE = "__alert_type__";
    private static final String SUBJECT = "__subject__";
    private static final String TIMES = "__times__";
    private static final String MOVED = "__moved__";

    /** Two delays that differ by no more may be those of one clock. */
    private static final long SAME_CLOCK_MS = 120_000;

    /** Before the metric that a wait is for. */
    private static final String UNTIL = "__until__";

    /** @param name the metric as rules name it, or the type of the alerts */
    record Id(boolean ofAlerts, String name, String subject) {}

    /** A fact in the session. */
    record Shown(Object fact, FactHandle handle) {}

    final Id id;
    final String node;

    /** That of the newest event; null for alerts. */
    Head head;

    /** The oldest first. A series has only its newest. */
    long[] times = {};

    /** How much later the newest event counts than its sender has stamped it; null if it has no timestamp of its own. */
    Long moved;

    /** When the newest event was received. */
    long heardAt;

    /** By the metric of an end that has not come, the first start without it. */
    Map<String, Long> waits = Map.of();

    Map<EventSpec, Shown> shown = Map.of();

    /** Null if nothing is due. */
    ExpiryWheel.Entry timer;

    /** Whether the store is to have it, and whether a step has written it. */
    boolean isStored;

    boolean hasRow;

    /** When the state that it was restored from was stored; {@link Long#MAX_VALUE} if it has begun in this session. */
    long storedAt = Long.MAX_VALUE;

    EventTrack(Id id, String node) {
        this.id = id;
        this.node = node;
    }

    long last() {
        return times.length == 0 ? Long.MIN_VALUE : times[times.length - 1];
    }

    /**
     * When the newest event happened, by the times of a start. Each series is corrected by its own delay, so an end that is 62 seconds
     * late is moved past a start that is 55 seconds late. This restores the order of their timestamps, unless the clock was set back
     * for the start.
     */
    long lastAsSeenBy(EventTrack start) {
        long shift = moved == null || start.moved == null ? 0 : start.moved - moved;
        return shift > SAME_CLOCK_MS ? last() : last() + shift;
    }

    Map<String, String> labels() {
        return head == null ? Map.of() : head.labels();
    }

    /** @param since null to end the wait */
    void setWait(String until, Long since) {
        Map<String, Long> changed = new HashMap<>(waits);
        changed.compute(until, (_, _) -> since);
        waits = Map.copyOf(changed);
    }

    Reading stored(String cluster, long now) {
        long origin = id.ofAlerts ? 0 : now;
        Map<String, String> state = new HashMap<>();
        state.put(
                TIMES,
                LongStream.of(times).mapToObj(at -> Long.toString(at - origin)).collect(Collectors.joining(" ")));
        if (moved != null) {
            state.put(MOVED, moved.toString());
        }
        waits.forEach((until, since) -> state.put(UNTIL + until, Long.toString(since - origin)));
        Map<String, String> labels = new HashMap<>(labels());
        labels.put(id.ofAlerts ? ALERT_TYPE : METRIC, id.name);
        labels.put(SUBJECT, id.subject);
        Head row = Head.of(cluster, node, Instant.ofEpochMilli(now), null)
                .labelled(labels)
                .without(head == null ? Set.of() : head.infoLabels());
        return new Metric(row.describedBy(state), STORED_AS, 0);
    }

    static boolean isStored(Reading reading) {
        return reading instanceof Metric row && row.name().equals(STORED_AS);
    }

    /** The inverse of {@link #stored}; null for a reading that a sender has given its name. */
    static EventTrack restored(Reading row, long now) {
        Map<String, String> labels = new HashMap<>(row.labels());
        boolean ofAlerts = labels.containsKey(ALERT_TYPE);
        Id id = new Id(ofAlerts, labels.remove(ofAlerts ? ALERT_TYPE : METRIC), labels.remove(SUBJECT));
        String times = labels.remove(TIMES);
        if (id.name == null || id.subject == null || times == null) {
            return null;
        }
        EventTrack track = new EventTrack(id, row.node());
        track.storedAt = row.receivedAt().toEpochMilli();
        track.heardAt = track.storedAt;
        long origin = ofAlerts ? 0 : track.storedAt;
        try {
            track.times = Arrays.stream(times.split(" "))
                    .mapToLong(at -> Math.min(now, Long.parseLong(at) + origin))
                    .toArray();
            track.moved = labels.containsKey(MOVED) ? Long.valueOf(labels.remove(MOVED)) : null;
            for (String name : row.labels().keySet()) {
                if (name.startsWith(UNTIL)) {
                    track.setWait(name.substring(UNTIL.length()), Long.parseLong(labels.remove(name)) + origin);
                }
            }
        } catch (NumberFormatException notOurs) {
            return null;
        }
        Set<String> info = new HashSet<>(row.head().infoLabels());
        info.retainAll(labels.keySet());
        track.head = ofAlerts ? null : row.head().labelled(labels).without(info);
        return track;
    }
}
