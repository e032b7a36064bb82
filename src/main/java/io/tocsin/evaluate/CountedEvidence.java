package io.tocsin.evaluate;

import io.tocsin.evaluate.why.WhyNot;
import io.tocsin.model.Total;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.CountedSeries;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether a sum or a count says what it does because readings are missing, as after a restart. Its result is evidence
 * when all of this is true:
 *
 * <ul>
 *   <li>One of its series has reported since the finding ended, or another one that could take its place.
 *   <li>The others have reported too, or have had one ttl to do so since the first of them came back. A series that drops out
 *       while others go on has had that time already.
 *   <li>The trends of those that report are warm.
 * </ul>
 */
public final class CountedEvidence {
    /** How often a waiting alert is looked at, as no reading announces that a ttl is over or that a series has a successor. */
    private static final long CHECK_MILLIS = 5_000;

    /** Every trend that ever gets warm does so within this time. */
    private static final long WARM_UP_MILLIS = Duration.ofHours(2).toMillis();

    private final SessionFacts facts;

    private final WindowEvidence windows;
    private final Supplier<RuleSet> rules;

    private final Instant sessionStart;

    /** The fresh series by kind; looked up once for all alerts that are evaluated between two firings of the rules. */
    private Map<String, List<Series>> freshByKind;

    CountedEvidence(SessionFacts facts, WindowEvidence windows, Supplier<RuleSet> rules, Instant sessionStart) {
        this.windows = windows;
        this.facts = facts;
        this.rules = rules;
        this.sessionStart = sessionStart;
    }

    /** When to ask for {@link #awaited} again: the same instant for all alerts. */
    public static Instant nextCheck(Instant now) {
        return Instant.ofEpochMilli((Math.floorDiv(now.toEpochMilli(), CHECK_MILLIS) + 1) * CHECK_MILLIS);
    }

    /** Forgets what was looked up in the session, whose rules have fired since. */
    void reset() {
        freshByKind = null;
    }

    /**
     * The series of a finding that has ended, without those that are gone for good; null if nothing is awaited any more.
     *
     * @param again what the same rule finds at present
     * @param lostAt when the finding ended
     */
    public CountedSeries awaited(
            CountedSeries all, String rule, List<ActiveFinding> again, Instant lostAt, Instant now) {
        if (all.isEmpty()) {
            long end = lostAt.plus(all.ttl()).toEpochMilli();
            return now.toEpochMilli() < end || anyTrendWarmsUp(end, now) ? all : null;
        }
        CountedSeries counted = new CountedSeries(
                notForgotten(all.readings()), notForgotten(all.trends()), all.complete(), all.ttl(), all.families());
        return counted.isEmpty() || isEvidence(counted, rule, again, lostAt.toEpochMilli(), now) ? null : counted;
    }

    private List<String> notForgotten(List<String> keys) {
        return keys.stream()
                .filter(key -> !facts.forgotten(key) && !facts.ended(key))
                .toList();
    }

    private boolean isEvidence(
            CountedSeries counted, String rule, List<ActiveFinding> again, long lostAt, Instant now) {
        List<String> named = keys(counted).filter(key -> !Total.isKey(key)).toList();
        if (named.isEmpty()) {
            // a total waits for its own series
            return keys(counted).anyMatch(total -> windows.hasReported(total, Instant.ofEpochMilli(lostAt)));
        }
        List<String> countedAgain = again.stream()
                .map(ActiveFinding::counted)
                .filter(Objects::nonNull)
                .flatMap(CountedEvidence::keys)
                .toList();
        Predicate<Series> reported = one -> one.fresh && (one.lastReport >= lostAt || countedAgain.contains(one.key));
        List<Series> fresh = named.stream()
                .map(facts.series()::get)
                .filter(one -> one != null && one.fresh)
                .toList();
        if (fresh.stream().noneMatch(reported)) {
            fresh = successors(counted, rule);
        }
        if (fresh.stream().noneMatch(reported)
                || counted.trends().stream().map(facts.series()::get).anyMatch(one -> warmsUp(one, now))) {
            return false;
        }
        if (counted.complete()
                && named.stream().map(facts.series()::get).allMatch(one -> one != null && reported.test(one))) {
            return true;
        }
        long firstBack = fresh.stream().mapToLong(one -> one.freshSince).min().orElseThrow();
        // readings that a failover takes over are older than it, and the series that it has lost need a whole ttl
        long waitsSince = lostAt <= sessionStart.toEpochMilli() ? Math.max(firstBack, lostAt) : firstBack;
        long end = waitsSince + counted.ttl().toMillis();
        return now.toEpochMilli() >= end
                && (counted.complete() || counted.trends().isEmpty() || !anyTrendWarmsUp(end, now));
    }

    private static Stream<String> keys(CountedSeries counted) {
        return Stream.concat(counted.readings().stream(), counted.trends().stream());
    }

    /** The fresh series of the same families that the rule would count if their values were bad. */
    private List<Series> successors(CountedSeries counted, String rule) {
        if (freshByKind == null) {
            freshByKind = facts.series().unpacked().stream()
                    .filter(one -> one.fresh)
                    .collect(Collectors.groupingBy(one -> one.reading.kind()));
        }
        WhyNot patterns = rules.get().whyNot(rule);
        List<WhyNot> behind = rules.get().graph().namesBehind(rule).stream()
                .map(rules.get()::whyNot)
                .toList();
        Predicate<Object> isCounted =
                fact -> patterns.isAbout(fact) || behind.stream().anyMatch(other -> other.reads(fact));
        return counted.families().stream()
                .flatMap(family -> freshByKind.getOrDefault(family.kind(), List.of()).stream()
                        .filter(one -> family.admits(one.reading)))
                .filter(one -> isCounted.test(one.reading) || one.trend != null && isCounted.test(one.trend.newest()))
                .toList();
    }

    /** Whether any series that came back before an instant has a trend that is yet to get warm. */
    private boolean anyTrendWarmsUp(long backBefore, Instant now) {
        return facts.series().unpacked().stream().anyMatch(one -> one.freshSince < backBefore && warmsUp(one, now));
    }

    private static boolean warmsUp(Series one, Instant now) {
        return one != null
                && one.fresh
                && one.trend != null
                && !one.trend.isFresh()
                && now.toEpochMilli() < one.freshSince + WARM_UP_MILLIS;
    }
}
