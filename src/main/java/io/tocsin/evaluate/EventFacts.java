package io.tocsin.evaluate;

import io.tocsin.evaluate.EventTrack.Id;
import io.tocsin.evaluate.EventTrack.Shown;
import io.tocsin.evaluate.parse.EventSpec;
import io.tocsin.model.AlertKey;
import io.tocsin.model.FactScope;
import io.tocsin.model.Limit;
import io.tocsin.model.OverdueEvent;
import io.tocsin.model.Reading;
import io.tocsin.model.RecentEvent;
import io.tocsin.model.Recurrence;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.kie.api.runtime.KieSession;

/**
 * The recent events, overdue events and recurrences of a session. An event is a reading other than 0 of a metric that a rule names, or
 * the firing of an alert. Its time is kept for the longest period that rules name, and a start until its end comes.
 *
 * <p>These times are stored as {@link LastingReadings} are, in the transaction that has their alerts. An event that comes again changes
 * nothing, as a new owner also gets the readings of the previous one. Instants are milliseconds since 1970.
 */
public final class EventFacts {
    /** For so long all firings are counted, as the next rules may ask for them. The stored alerts restore these. */
    private static final long HOUR = Duration.ofHours(1).toMillis();

    @Limit("firings of one alert that a recurrence counts")
    private static final int MAX_FIRINGS = 1_000;

    @Limit("series and alerts of a monitored cluster whose events are kept")
    private static final int MAX_STORED = 20_000;

    private record NodeMetric(String node, String metric) {}

    private final SessionSettings settings;
    private final ExpiryWheel expiries;
    private final WindowLimits limits;
    private final Map<Id, EventTrack> tracks = new LinkedHashMap<>();
    private final SmallMultimap<NodeMetric, EventTrack> ofNodes = new SmallMultimap<>();

    /** The specs of alerts, and by its name those that begin or end with a metric. */
    private List<EventSpec> ofAlerts = List.of();

    private final Map<String, List<EventSpec>> ofMetrics = new HashMap<>();

    /** By the name of a reading, what rules call it. */
    private final Map<String, Set<String>> metricsOfReadings = new HashMap<>();

    private Set<EventTrack> unwritten = new LinkedHashSet<>();
    private int stored;
    private long restoredAt = Long.MIN_VALUE;
    private KieSession session;

    EventFacts(SessionSettings settings, ExpiryWheel expiries, WindowLimits limits) {
        this.settings = settings;
        this.expiries = expiries;
        this.limits = limits;
    }

    void attach(KieSession session) {
        this.session = session;
    }

    private long now() {
        return session.getSessionClock().getCurrentTime();
    }

    /** Keeps what the rules of a set name, and drops the rest. */
    void use(RuleSet rules) {
        List<EventSpec> specs = rules.eventSpecs();
        ofAlerts = specs.stream().filter(spec -> spec.metric().isEmpty()).toList();
        ofMetrics.clear();
        metricsOfReadings.clear();
        for (EventSpec spec : specs) {
            for (String metric : spec.metrics()) {
                ofMetrics.computeIfAbsent(metric, _ -> new ArrayList<>()).add(spec);
                EventSpec.readingNames(metric)
                        .forEach(name -> metricsOfReadings
                                .computeIfAbsent(name, _ -> new LinkedHashSet<>())
                                .add(metric));
            }
        }
        List.copyOf(tracks.values()).forEach(this::update);
    }

    private List<EventSpec> specsOf(Id id) {
        return id.ofAlerts()
                ? ofAlerts.stream()
                        .filter(spec ->
                                spec.alertType().isEmpty() || spec.alertType().equals(id.name()))
                        .toList()
                : ofMetrics.getOrDefault(id.name(), List.of());
    }

    private static long longest(List<EventSpec> specs) {
        return specs.stream().mapToLong(EventSpec::millis).max().orElse(0);
    }

    /** Counts an alert that fired. Those of one key come in the order in which they fired; one that was counted is ignored. */
    void addFiring(AlertKey key, String node, Instant fired) {
        Id id = new Id(true, key.alertType(), key.subject());
        EventTrack track = tracks.get(id);
        long at = fired.toEpochMilli();
        if (track != null && at <= track.last() || at + Math.max(HOUR, longest(specsOf(id))) <= now()) {
            return;
        }
        track = track == null ? begin(new EventTrack(id, node)) : track;
        int count = track.times.length;
        track.times = Arrays.copyOfRange(track.times, count < MAX_FIRINGS ? 0 : 1, count + 1);
        track.times[track.times.length - 1] = at;
        changed(track);
    }

    /**
     * Takes any reading, also one that the session has had before.
     *
     * @param stamped its timestamp before any correction
     */
    void add(Reading reading, Instant stamped) {
        Set<String> metrics = metricsOfReadings.isEmpty() ? null : metricsOfReadings.get(reading.metric());
        if (metrics != null && Math.abs(reading.figure()) > 0 && !reading.ended()) {
            metrics.forEach(metric -> add(metric, reading, stamped));
        }
    }

    private void add(String metric, Reading reading, Instant stamped) {
        List<EventSpec> specs = ofMetrics.get(metric);
        long heardAt = Math.min(now(), reading.receivedAt().toEpochMilli());
        long at = Math.min(heardAt, reading.head().order().toEpochMilli());
        if (heardAt + longest(specs) <= now()) {
            return;
        }
        Id id = new Id(false, metric, reading.subject());
        EventTrack track = tracks.containsKey(id) ? tracks.get(id) : begin(new EventTrack(id, reading.node()));
        track.heardAt = Math.max(track.heardAt, heardAt);
        if (at <= track.last()) {
            return;
        }
        track.head = reading.head();
        track.times = new long[] {at};
        track.moved = stamped == null || stamped.equals(reading.receivedAt())
                ? null
                : Long.valueOf(Math.max(0, at - stamped.toEpochMilli()));
        for (EventSpec spec : specs) {
            if (spec.until().equals(metric)) {
                partners(track, spec.metric()).forEach(start -> end(start, metric, track.lastAsSeenBy(start)));
            } else if (!spec.until().isEmpty()
                    && !track.waits.containsKey(spec.until())
                    // its end may have overtaken it
                    && partners(track, spec.until()).stream().noneMatch(end -> end.lastAsSeenBy(track) > at)) {
                track.setWait(spec.until(), at);
            }
        }
        changed(track);
    }

    /** The series of a metric that have the node of an event, and its value in each label that both have. */
    private List<EventTrack> partners(EventTrack track, String metric) {
        Map<String, String> labels = track.head.seriesLabels();
        return ofNodes.get(new NodeMetric(track.node, metric)).stream()
                .filter(other -> FactScope.labelsAgree(labels, other.head.seriesLabels()))
                .sorted(Comparator.comparing(other -> other.id.subject()))
                .toList();
    }

    private void end(EventTrack start, String until, long at) {
        if (start.waits.getOrDefault(until, Long.MAX_VALUE) <= at) {
            // an end that arrives late leaves the next start waiting
            start.setWait(until, start.last() > at ? start.last() : null);
            changed(start);
        }
    }

    /** Stops waiting for an end, so that the next start has its whole period. */
    void giveUp(OverdueEvent overdue) {
        EventTrack start = tracks.get(new Id(false, overdue.metric(), overdue.subject()));
        if (start != null) {
            end(start, overdue.until(), Long.MAX_VALUE - 1);
        }
    }

    private EventTrack begin(EventTrack track) {
        tracks.put(track.id, track);
        if (!track.id.ofAlerts()) {
            ofNodes.add(new NodeMetric(track.node, track.id.name()), track);
        }
        return track;
    }

    private void changed(EventTrack track) {
        update(track);
        if (track.isStored) {
            unwritten.add(track);
        }
    }

    void expire(EventTrack track) {
        track.timer = null;
        update(track);
    }

    /** Drops what is too old for the rules in force, makes the facts of the rest, and sets the timer. */
    private void update(EventTrack track) {
        long now = now();
        List<EventSpec> specs = specsOf(track.id);
        long period = longest(specs);
        long due;
        if (track.id.ofAlerts()) {
            long span = setStored(track, period > HOUR) ? period : HOUR;
            track.times = within(track, span).toArray();
            due = track.times.length == 0 ? now : track.times[0] + span;
        } else {
            for (String until : track.waits.keySet()) {
                if (specs.stream()
                        .noneMatch(spec -> isOf(spec, track) && spec.until().equals(until))) {
                    track.setWait(until, null);
                    unwritten.add(track);
                }
            }
            due = !setStored(track, true) ? now : track.waits.isEmpty() ? track.heardAt + period : Long.MAX_VALUE;
        }
        if (due <= now) {
            remove(track);
            return;
        }
        Map<EventSpec, Object> facts = new LinkedHashMap<>();
        for (EventSpec spec : specs) {
            if (isOf(spec, track)) {
                due = Math.min(due, addFact(spec, track, facts));
            }
        }
        show(track, facts);
        if (due < (track.timer == null ? Long.MAX_VALUE : track.timer.at())) {
            cancelTimer(track);
            track.timer = expiries.push(due, track);
        }
    }

    private static boolean isOf(EventSpec spec, EventTrack track) {
        return track.id.ofAlerts() || spec.metric().equals(track.id.name());
    }

    private LongStream within(EventTrack track, long period) {
        long begin = now() - period;
        return LongStream.of(track.times).filter(at -> at > begin);
    }

    /** Adds the fact of a spec if there is one at present; returns when that changes by itself. */
    private long addFact(EventSpec spec, EventTrack track, Map<EventSpec, Object> facts) {
        String subject = track.id.subject();
        if (spec.kind() == EventSpec.Kind.OVERDUE) {
            Long since = track.waits.get(spec.until());
            long due = since == null ? Long.MAX_VALUE : overdueAt(since + spec.millis(), track);
            if (due > now()) {
                return due;
            }
            Instant at = Instant.ofEpochMilli(since);
            facts.put(
                    spec,
                    new OverdueEvent(
                            spec.metric(), spec.until(), spec.over(), track.node, subject, track.labels(), at));
            if (!track.shown.containsKey(spec)) {
                // the time of this write tells the next owner that it was overdue already
                unwritten.add(track);
            }
            return Long.MAX_VALUE;
        }
        long[] times = within(track, spec.millis()).toArray();
        boolean recurs = spec.kind() == EventSpec.Kind.RECURRENCE;
        if (times.length < (recurs ? 2 : 1)) {
            return Long.MAX_VALUE;
        }
        Instant first = Instant.ofEpochMilli(times[0]);
        Instant last = Instant.ofEpochMilli(track.last());
        if (recurs) {
            // patterns with and without its type share one fact, or each would match twice
            facts.put(
                    new EventSpec(spec.kind(), "", "", "", spec.over(), spec.millis()),
                    new Recurrence(track.id.name(), subject, track.node, spec.over(), times.length, first, last));
        } else {
            facts.put(
                    spec,
                    new RecentEvent(
                            spec.metric(), spec.alertType(), spec.over(), track.node, subject, track.labels(), last));
        }
        return times[0] + spec.millis();
    }

    /** If a period has run out while nothing could be received, the sender has one time to live to repeat its end. */
    private long overdueAt(long due, EventTrack track) {
        return due > track.storedAt && due <= restoredAt
                ? restoredAt + settings.defaultTtl().toMillis()
                : due;
    }

    private void show(EventTrack track, Map<EventSpec, Object> facts) {
        track.shown.forEach((spec, before) -> {
            if (!facts.containsKey(spec)) {
                session.delete(before.handle());
            }
        });
        Map<EventSpec, Shown> shown = new LinkedHashMap<>();
        facts.forEach((spec, fact) -> {
            Shown before = track.shown.get(spec);
            if (before != null && !before.fact().equals(fact)) {
                session.update(before.handle(), fact);
            }
            shown.put(spec, new Shown(fact, before == null ? session.insert(fact) : before.handle()));
        });
        track.shown = shown.isEmpty() ? Map.of() : shown;
    }

    /** Returns whether it is stored now, which the limit may prevent. */
    private boolean setStored(EventTrack track, boolean wanted) {
        if (wanted && !track.isStored && stored >= MAX_STORED) {
            limits.report(
                    "events",
                    "events of " + track.id.name() + " are left out: those of " + MAX_STORED
                            + " series and alerts are kept already; send them with fewer labels, or name a shorter period",
                    now() + HOUR);
        } else if (wanted != track.isStored) {
            track.isStored = wanted;
            stored += wanted ? 1 : -1;
            // otherwise events that come and go would pile up here during an outage of the store
            if (wanted || track.hasRow) {
                unwritten.add(track);
            } else {
                unwritten.remove(track);
            }
        }
        return track.isStored;
    }

    private void remove(EventTrack track) {
        show(track, Map.of());
        cancelTimer(track);
        setStored(track, false);
        tracks.remove(track.id);
        ofNodes.remove(new NodeMetric(track.node, track.id.name()), track);
    }

    private void cancelTimer(EventTrack track) {
        if (track.timer != null) {
            expiries.cancel(track.timer);
            track.timer = null;
        }
    }

    /** Drops the events of a node that is gone. */
    void forget(String node) {
        tracks.values().stream()
                .filter(track -> node.equals(track.node))
                .toList()
                .forEach(this::remove);
    }

    /** Visits the firings of the last hour. */
    void eachFiring(SessionView.FiringVisitor visitor) {
        for (EventTrack track : tracks.values()) {
            if (track.id.ofAlerts()) {
                AlertKey key = new AlertKey(settings.cluster(), track.id.name(), track.id.subject());
                within(track, HOUR).forEach(at -> visitor.visit(key, track.node, Instant.ofEpochMilli(at)));
            }
        }
    }

    /** Inserts the facts into the session that was attached last. */
    void refill() {
        for (EventTrack track : tracks.values()) {
            if (!track.shown.isEmpty()) {
                track.shown.replaceAll((_, one) -> new Shown(one.fact(), session.insert(one.fact())));
            }
        }
    }

    void copyInto(KieSession other) {
        tracks.values().forEach(track -> track.shown.values().forEach(one -> other.insert(one.fact())));
    }

    /** Whether a stored reading belongs here, and not into the session as a series. */
    public static boolean isOwn(Reading stored) {
        return EventTrack.isStored(stored);
    }

    /** Goes on with those among some stored readings. Call it before the first reading or alert. */
    public void restore(List<Reading> readings) {
        restoredAt = now();
        for (Reading row : readings) {
            EventTrack track = isOwn(row) ? EventTrack.restored(row, restoredAt) : null;
            if (track != null && !tracks.containsKey(track.id)) {
                track.isStored = true;
                track.hasRow = true;
                stored++;
                update(begin(track));
            }
        }
    }

    /** Whether anything is kept that a restart would restore. */
    public boolean hasStored() {
        return stored > 0;
    }

    /** Whether {@link #addChangesTo} has anything to add. */
    public boolean hasChanges() {
        return !unwritten.isEmpty();
    }

    /** Some changes of stored readings, and those here since the last call. */
    public LastingReadings.Changes addChangesTo(LastingReadings.Changes others) {
        if (unwritten.isEmpty()) {
            return others;
        }
        Map<String, Reading> written = new LinkedHashMap<>();
        Set<String> gone = new LinkedHashSet<>(others.gone());
        others.stored().forEach(reading -> written.put(reading.key(), reading));
        for (EventTrack track : unwritten) {
            Reading row = track.stored(settings.cluster(), now());
            if (track.isStored) {
                written.put(row.key(), row);
            } else {
                gone.add(row.key());
            }
            track.hasRow = track.isStored;
        }
        gone.removeAll(written.keySet());
        unwritten = new LinkedHashSet<>();
        return new LastingReadings.Changes(List.copyOf(written.values()), List.copyOf(gone));
    }

    /** Some stored readings, and all of these. */
    public List<Reading> addAllTo(List<Reading> others) {
        List<Reading> all = new ArrayList<>(others);
        tracks.values().stream()
                .filter(track -> track.isStored)
                .forEach(track -> all.add(track.stored(settings.cluster(), now())));
        return all;
    }

    /** Has all of them written again, as a jump of the clock has moved their times. */
    public void storeAgain() {
        tracks.values().stream().filter(track -> track.isStored).forEach(unwritten::add);
    }
}
