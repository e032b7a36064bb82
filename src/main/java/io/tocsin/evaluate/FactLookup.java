package io.tocsin.evaluate;

import io.tocsin.evaluate.engine.AccumulatedFacts;
import io.tocsin.model.FactScope;
import io.tocsin.model.Reading;
import io.tocsin.model.Recurrence;
import io.tocsin.model.Source;
import io.tocsin.model.Statistics;
import io.tocsin.model.TimedEvent;
import io.tocsin.model.Total;
import io.tocsin.model.Trend;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.StoredFinding;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The present state of the facts of a session: readings, and the series and sources that earlier facts were about. */
public final class FactLookup {
    private final SessionFacts facts;
    private final Conclusions conclusions;
    private final WindowEvidence windows;

    FactLookup(SessionFacts facts, Conclusions conclusions, WindowEvidence windows) {
        this.windows = windows;
        this.facts = facts;
        this.conclusions = conclusions;
    }

    /** What is known of windows and totals. */
    public WindowEvidence windows() {
        return windows;
    }

    private Series series(String key) {
        return facts.series().get(key);
    }

    /**
     * The facts of some types, with those that rules concluded. They are immutable, so another thread may read them.
     *
     * @param max how many at most
     */
    public List<Object> facts(List<Class<?>> types, int max) {
        return facts(types, _ -> true, max);
    }

    /** Those of them that satisfy a condition. */
    public List<Object> facts(List<Class<?>> types, Predicate<Object> wanted, int max) {
        List<Object> found = new ArrayList<>();
        for (Object fact : facts.session().getObjects()) {
            if (found.size() < max && wanted.test(fact) && types.stream().anyMatch(type -> type.isInstance(fact))) {
                found.add(newest(fact));
            }
        }
        return found;
    }

    /** The engine may hold an older reading, window or total where that makes no difference to any rule. */
    private Object newest(Object fact) {
        Tally tally = fact instanceof Statistics figures ? facts.windows().tally(figures) : null;
        if (tally != null && tally.fact != null) {
            return tally.fact;
        }
        Series one = fact instanceof Reading reading ? series(reading.key()) : null;
        return one == null ? fact : one.reading;
    }

    /** The newest reading of a series; null if there is none. */
    public Reading reading(String key) {
        return facts.series().reading(key);
    }

    /** The trend of a series; null if no rule asks for it, or it has too few readings. */
    public Trend trend(String key) {
        Series one = series(key);
        return one == null || one.trend == null ? null : one.trend.newest();
    }

    /** Visits the newest reading of every series, in the order of their first appearance, except for the metrics that no rule reads. */
    public void eachRead(Consumer<Reading> visitor) {
        for (Series one : facts.series().unpacked()) {
            if (!one.unread) {
                visitor.accept(one.reading);
            }
        }
    }

    /** Visits the newest reading of each series that {@link #eachRead} leaves out. Most of them are made for the visit. */
    public void eachUnread(Consumer<Reading> visitor) {
        for (Series one : facts.series().unpacked()) {
            if (one.unread) {
                visitor.accept(one.reading);
            }
        }
        facts.series().packed().forEach(row -> visitor.accept(row.newest()));
    }

    /**
     * The newest readings that came in during a round or later, in the order in which their series appeared.
     *
     * @param round an earlier value of {@link SessionView#round}; 0 for all
     * @param node null for any
     * @param type null for any
     */
    public Stream<Reading> since(long round, String node, String type) {
        return facts.series().readings(round, node, type);
    }

    /** The newest reading of each series that a node reports. */
    public List<Reading> readingsOf(String node) {
        return facts.sources().seriesOf(node).stream().map(Series::newest).toList();
    }

    /** Whether the series of a fact has {@linkplain Reading#ended ended} by now, or all series of a total. */
    public boolean ended(Object fact) {
        String key = FactScope.seriesOf(fact);
        return key != null && (facts.ended(key) || fact instanceof Reading last && last.ended() && !contains(key));
    }

    /** Whether a reason had series in sums or counts, and all of them have ended by now. */
    public boolean allCountedEnded(StoredFinding because) {
        List<String> counted = because.counted() == null
                ? List.of()
                : because.counted().readings().stream()
                        .filter(key -> !because.reads(key))
                        .toList();
        return !counted.isEmpty() && counted.stream().allMatch(facts::ended);
    }

    /** Whether a series is known. */
    public boolean contains(String key) {
        return series(key) != null;
    }

    /** Whether a series was removed just now because its node or label is gone. */
    public boolean forgotten(String key) {
        return facts.forgotten(key);
    }

    /** Whether a restored series was removed just now because it goes on under another key. */
    public boolean renamed(String key) {
        return facts.renamed(key);
    }

    /**
     * The restored readings that the series of a fact continues under another key, if it began just now; their series were removed.
     */
    public List<Reading> continuedBy(Object fact) {
        return facts.continuedBy(FactScope.seriesOf(fact));
    }

    /** Whether a series is fresh, or any series of a total. */
    public boolean fresh(String key) {
        Series one = series(key);
        Tally group = one == null ? facts.windows().group(key) : null;
        return one != null && one.fresh || group != null && group.freshMembers > 0;
    }

    /** Whether any series that the facts are about is fresh; null if they are about none. */
    public Boolean fresh(List<Object> facts) {
        Boolean fresh = null;
        for (Object fact : facts) {
            String key = FactScope.seriesOf(fact);
            if (key != null) {
                if (fresh(key)) {
                    return true;
                }
                fresh = false;
            }
        }
        return fresh;
    }

    /** The same for the facts under a finding and those that it counts. */
    public Boolean fresh(ActiveFinding standing) {
        Boolean named = fresh(standing.facts());
        if (standing.counted() == null || standing.counted().isEmpty() || Boolean.TRUE.equals(named)) {
            return named;
        }
        List<AccumulatedFacts> counted = conclusions.accumulated(standing).stream()
                .filter(one -> one.hasSeries() && !one.isExists())
                .toList();
        return counted.isEmpty() ? named : Boolean.valueOf(counted.stream().anyMatch(one -> !one.isStale()));
    }

    /** Whether the facts are about series, events or recurring alerts, and every one of the series is fresh. */
    public boolean allFresh(List<Object> facts) {
        boolean any = false;
        for (Object fact : facts) {
            String key = FactScope.seriesOf(fact);
            if (fact instanceof Statistics one ? !windows.isCurrent(one) : key != null && !fresh(key)) {
                return false;
            }
            // the session itself keeps the time of recurrences and events, so they are always fresh
            any |= key != null || fact instanceof Recurrence || fact instanceof TimedEvent;
        }
        return any;
    }

    /** Whether the series of a fact has reported since an instant and is fresh; for a source, whether any of its series is. */
    public boolean reportedSince(Object fact, Instant since) {
        if (fact instanceof Source source) {
            SourceState state = facts.sources().get(source.node(), source.check());
            return state != null && (source.silent() ? state.answers(state.silent) : state.isHeardFrom(!state.heard));
        }
        if (fact instanceof Total total) {
            Tally group = facts.windows().tally(total);
            return group != null && group.freshMembers > 0 && group.lastReport >= since.toEpochMilli();
        }
        String key = FactScope.seriesOf(fact);
        Series one = key == null ? null : series(key);
        return one != null
                && one.fresh
                && !one.hasReturned
                && one.lastReport >= since.toEpochMilli()
                && (!(fact instanceof Trend) || one.trend != null && one.trend.isFresh());
    }

    /**
     * Until when any of the readings under a finding is valid, also if that has passed; null if silence is under the finding, or no
     * reading.
     */
    public Instant validUntil(ActiveFinding standing) {
        long last = Long.MIN_VALUE;
        for (Object fact : allFacts(standing)) {
            if (fact instanceof Source source && source.silent()) {
                return null;
            }
            String key = FactScope.seriesOf(fact);
            Series one = key == null ? null : series(key);
            last = one == null ? last : Math.max(last, one.expiresAt);
            Tally tally = one == null && fact instanceof Statistics statistics
                    ? facts.windows().tally(statistics)
                    : null;
            if (tally != null) {
                last = Math.max(last, tally.freshMembers > 0 ? tally.freshUntil : tally.lastReport);
            }
        }
        return last == Long.MIN_VALUE ? null : Instant.ofEpochMilli(last);
    }

    private List<Object> allFacts(ActiveFinding standing) {
        List<Object> all = new ArrayList<>(standing.facts());
        if (!namesAllSeries(standing)) {
            conclusions.accumulated(standing).forEach(one -> all.addAll(one.facts()));
        }
        return all;
    }

    /** Whether any of the {@link LastingReadings} has returned from the store when the session began. */
    public boolean anyReturned() {
        return facts.anyReturned();
    }

    /** Whether all that is known of a fact since the start is one of the {@link LastingReadings}, or several of them for a total. */
    public boolean hasOnlyReturned(Object fact) {
        if (!facts.anyReturned()) {
            return false;
        }
        if (fact instanceof Total total) {
            Tally group = facts.windows().tally(total);
            return group != null && group.freshMembers > 0 && group.lastReport <= facts.begin();
        }
        String key = FactScope.seriesOf(fact);
        Series one = key == null ? null : series(key);
        return one != null && one.hasReturned && !one.isHandedOver;
    }

    /**
     * Until when a finding may be due to the restart alone, as it rests on readings that have returned from the store; null if it does not.
     *
     * <ul>
     *   <li>If such a reading is missed, its successor may have been sent while Tocsin was stopped. So its source has one time to live.
     *   <li>If the finding has no other reading, it may lack one with a short time to live, such as a flag that holds it back.
     * </ul>
     *
     * @param onAbsence whether its rule asks for readings that are not fresh
     */
    public Instant inDoubtUntil(ActiveFinding standing, boolean onAbsence) {
        List<Object> all = allFacts(standing);
        List<Object> returned = all.stream().filter(this::hasOnlyReturned).toList();
        if (returned.isEmpty()) {
            return null;
        }
        long until = Long.MIN_VALUE;
        for (Object fact : onAbsence ? returned : List.of()) {
            Series one = series(FactScope.seriesOf(fact));
            if (one != null && !one.fresh && !one.reading.ended()) {
                until = Math.max(until, facts.begin() + one.ttlMillis());
            }
        }
        if (all.stream().noneMatch(this::isNews)) {
            until = Math.max(until, facts.begin() + LastingReadings.SHORT_TTL.toMillis());
        }
        return until == Long.MIN_VALUE ? null : Instant.ofEpochMilli(until);
    }

    /** Whether the series of a fact has reported or ended since the start. */
    private boolean isNews(Object fact) {
        String key = FactScope.seriesOf(fact);
        return key != null && (ended(fact) || fresh(key) && !hasOnlyReturned(fact));
    }

    /** The fresh results of the checks that have heard nothing from a node. */
    public List<Reading> hearingNothing(String node) {
        return facts.sources().unpackedOf(node).stream()
                .filter(one -> one.fresh && one.evidence.compareTo(Series.Evidence.ANSWERS) <= 0)
                .map(Series::newest)
                .toList();
    }

    /** Whether a finding names the series under it, so that its key is marked when one of them is fresh again. */
    public static boolean namesAllSeries(ActiveFinding standing) {
        return standing.omitted() == 0 && standing.facts().stream().anyMatch(fact -> FactScope.seriesOf(fact) != null);
    }

    /** When any series or source that the facts are about last reported; null if they are about none. */
    public Instant lastReport(List<Object> facts) {
        Instant last = null;
        for (Object fact : facts) {
            Instant reported = lastReport(fact);
            if (reported != null && (last == null || reported.isAfter(last))) {
                last = reported;
            }
        }
        return last;
    }

    private Instant lastReport(Object fact) {
        if (fact instanceof Reading reading) {
            Series one = series(reading.key());
            return one == null ? reading.receivedAt() : Instant.ofEpochMilli(facts.lastNews(one));
        }
        Tally tally = fact instanceof Statistics statistics ? facts.windows().tally(statistics) : null;
        if (tally != null) {
            return Instant.ofEpochMilli(tally.lastReport);
        }
        if (fact instanceof Trend || fact instanceof Statistics) {
            Series one = series(FactScope.seriesOf(fact));
            return one == null ? null : Instant.ofEpochMilli(one.lastReport);
        }
        if (fact instanceof Source source) {
            SourceState state = facts.sources().get(source.node(), source.check());
            return state == null ? source.lastSeen() : Instant.ofEpochMilli(state.lastSeen);
        }
        return null;
    }
}
