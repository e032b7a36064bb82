package io.tocsin.monitor.evidence;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.CountedEvidence;
import io.tocsin.evaluate.FactLookup;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.DrlText;
import io.tocsin.model.AlertState;
import io.tocsin.model.FactScope;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Reading;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Source;
import io.tocsin.model.Statistics;
import io.tocsin.model.Trend;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.CountedSeries;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import io.tocsin.tracking.TransitionCause;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Finds the reasons of an alert that ended without evidence: the rule no longer matches because a reading expired or
 * the session was restored, not because a newer reading contradicts it. Such a reason keeps the alert open until each
 * of its missing series has reported again. An alert on several series therefore resolves only on evidence about all of
 * them, in whatever order they report.
 *
 * @param rules the rules in force
 * @param changedRules names of the rules that the last reload edited or removed; null before the first reload
 * @param quarantined names of the rules that are out of force; that they find nothing is no evidence
 * @param lookup what is known of series and sources
 * @param counted what is known of the series behind sums and counts
 * @param defaultTtl the time to live of a reading that has none
 * @param expiry until when the alert waits for a series that has been missing since an instant
 */
record LostEvidence(
        RuleSet rules,
        Set<String> changedRules,
        Set<String> quarantined,
        FactLookup lookup,
        CountedEvidence counted,
        Duration defaultTtl,
        UnaryOperator<Instant> expiry) {
    /** The property of readings, as rules name it. */
    private static final Pattern FRESH = Pattern.compile("\\bfresh\\b");

    /** The lost reasons of an alert as last stored. */
    static List<StoredFinding> of(StoredAlert life) {
        List<StoredFinding> lost = null;
        for (StoredFinding because : life.because()) {
            if (because.lostAt() != null) {
                lost = lost == null ? new ArrayList<>() : lost;
                lost.add(because);
            }
        }
        return lost == null ? List.of() : lost;
    }

    /** The reasons of an alert that are lost given its present findings, each reduced to the facts still missing. */
    List<StoredFinding> find(StoredAlert life, List<ActiveFinding> standing, TransitionCause cause, Instant now) {
        if (life.tracking().clearSince() != null) {
            return List.of();
        }
        List<StoredFinding> lost = null;
        for (StoredFinding because : life.because()) {
            StoredFinding passed = cause == TransitionCause.RESTORE || cause == TransitionCause.RULES
                    ? takenOver(because, life)
                    : because;
            // the successor of a rule has seen no reading yet, as after a restart
            TransitionCause judged = passed == because ? cause : TransitionCause.RESTORE;
            StoredFinding reason = judged == TransitionCause.RESTORE ? withCountedSeries(passed) : because;
            StoredFinding missing = reason.counted() == null
                            || reason.counted().isEmpty() && reason.counted().complete()
                    ? lostByFacts(reason, standing, judged, now)
                    : lostByCount(reason, standing, judged, now);
            if (missing == null && awaitsConclusiveCheck(reason, life, standing)) {
                missing = reason.lostAt() == null ? reason.lost(now, reason.facts()) : reason;
            }
            if (missing != null) {
                lost = lost == null ? new ArrayList<>() : lost;
                lost.add(missing);
            }
        }
        return lost == null ? List.of() : lost;
    }

    /**
     * A rule that kept an alert open may have given way to a {@code .staysWhile(…)} during an update. Its reason then passes to the
     * rule that stands for that call, so the alert waits for the readings. A rule that is only disabled has no successor.
     */
    private StoredFinding takenOver(StoredFinding because, StoredAlert life) {
        RuleRef keeper = rules.written(because.rule().name()) == null
                ? rules.keeperOf(life.alert().alertType())
                : null;
        return keeper == null || life.alert().state() == AlertState.PENDING ? because : because.of(keeper);
    }

    /** Whether a reason that gave an alert its severity has only given way to an {@linkplain HealthCheck#INCONCLUSIVE inconclusive} check. */
    private boolean awaitsConclusiveCheck(StoredFinding because, StoredAlert life, List<ActiveFinding> standing) {
        for (ActiveFinding one : standing) {
            for (Object fact : one.facts()) {
                if (fact instanceof HealthCheck check
                        && Boolean.TRUE.equals(check.details().get(HealthCheck.INCONCLUSIVE))
                        && because.reads(check.key())) {
                    return life.alert().state() != AlertState.PENDING
                            && because.severity() == life.alert().severity()
                            && rules.rule(because.rule().name()) != null
                            && !stands(because, standing);
                }
            }
        }
        return false;
    }

    private StoredFinding lostByFacts(
            StoredFinding because, List<ActiveFinding> standing, TransitionCause cause, Instant now) {
        if (stands(because, standing)) {
            return null;
        }
        return because.lostAt() == null
                ? newlyLost(because, standing, cause, now)
                : stillLost(because, standing, cause, now);
    }

    /** A reason on a sum that a release without {@link CountedSeries} stored is taken to count series with the default ttl. */
    private StoredFinding withCountedSeries(StoredFinding because) {
        RuleInfo rule = rules.rule(because.rule().name());
        boolean unnamed = because.counted() == null
                && rule != null
                && !hasSeries(because)
                && because.facts().stream().anyMatch(Number.class::isInstance);
        return unnamed
                ? because.counting(new CountedSeries(List.of(), List.of(), false, defaultTtl, List.of()))
                : because;
    }

    /**
     * The same for a reason that counts series. Its finding may hold again before all of them are back. The reason is then lost
     * beside that finding, so that the alert also outlasts the next end of it.
     */
    private StoredFinding lostByCount(
            StoredFinding because, List<ActiveFinding> standing, TransitionCause cause, Instant now) {
        String rule = because.rule().name();
        if (quarantined.contains(rule) || rules.rule(rule) == null) {
            return lostByFacts(because, standing, cause, now);
        }
        StoredFinding named = hasSeries(because) ? lostByFacts(because, standing, cause, now) : null;
        if (named != null) {
            return named;
        }
        List<ActiveFinding> again = standing.stream()
                .filter(one -> atLeast(one, because) && one.rule().name().equals(rule))
                .toList();
        boolean onEvidence = cause == TransitionCause.READING || cause == TransitionCause.RULES;
        if (because.lostAt() == null && (onEvidence || cause != TransitionCause.RESTORE && !again.isEmpty())) {
            return null;
        }
        Instant lostAt = because.lostAt() == null ? now : because.lostAt();
        CountedSeries awaited =
                expired(lostAt, now) ? null : counted.awaited(because.counted(), rule, again, lostAt, now);
        return awaited == null
                ? null
                : because.lost(lostAt, without(because, fact -> true)).counting(awaited);
    }

    /** Whether a series behind the alert has been missing for too long. */
    boolean expired(StoredAlert life, Instant now) {
        for (StoredFinding because : life.because()) {
            for (Object fact : because.facts()) {
                if (expired(fact, because, now)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The missing facts of a reason that held until now; null if there is evidence against it. */
    private StoredFinding newlyLost(
            StoredFinding because, List<ActiveFinding> standing, TransitionCause cause, Instant now) {
        String rule = because.rule().name();
        if (quarantined.contains(rule)) {
            return because.lost(now, without(because, fact -> covered(fact, because, standing)));
        }
        if (rules.rule(rule) == null || cause == TransitionCause.RULES && !needsFreshReadings(because)) {
            return null;
        }
        if (cause != TransitionCause.RESTORE && lookup.windows().eventHasLeft(because)) {
            return null;
        }
        if (lookup.windows().lacksCoverage(because)) {
            return because.lost(now, because.facts());
        }
        boolean reading = cause == TransitionCause.READING;
        if (!hasSeries(because)) {
            return reading ? null : because.lost(now, because.facts());
        }
        if (reading
                && !lookup.windows().hasDrained(because)
                && because.facts().stream().anyMatch(fact -> isCurrent(fact, because))) {
            return null;
        }
        boolean complete = because.omitted() == 0;
        Predicate<Object> current = fact -> complete && isCurrent(fact, because);
        Predicate<Object> settled =
                fact -> covered(fact, because, standing) || isOver(fact, because) || expired(fact, because, now);
        StoredFinding missing = missing(because, now, settled.or(current));
        // A quota that has returned from the store is not missing, so the next usage can end the alert. But it cannot
        // do so by itself.
        return missing == null && cause == TransitionCause.RESTORE
                ? missing(because, now, settled.or(current.and(fact -> !lookup.hasOnlyReturned(fact))))
                : missing;
    }

    /** The facts still missing of a reason that was lost before; null if every missing series has reported. */
    private StoredFinding stillLost(
            StoredFinding because, List<ActiveFinding> standing, TransitionCause cause, Instant now) {
        String rule = because.rule().name();
        if (quarantined.contains(rule)) {
            return because;
        }
        boolean changed = changedRules == null || changedRules.contains(rule);
        if (rules.rule(rule) == null
                || cause == TransitionCause.RULES
                        && changed
                        && AlertEvidence.reproducible(because)
                        && !needsFreshReadings(because)) {
            return null;
        }
        if (!hasSeries(because)) {
            return sourceReported(because, cause) || expired(because.lostAt(), now) ? null : because;
        }
        if (lookup.windows().lacksCoverage(because) && !expired(because.lostAt(), now)) {
            return because;
        }
        return missing(
                because,
                because.lostAt(),
                fact -> covered(fact, because, standing)
                        || hasReported(fact, because)
                        || isOver(fact, because)
                        || expired(fact, because, now));
    }

    /**
     * Whether a rule matches fresh readings only and one of the reason is not fresh. That a new version of the rule finds nothing
     * is then no evidence.
     */
    private boolean needsFreshReadings(StoredFinding because) {
        return because.facts().stream().anyMatch(fact -> FactScope.seriesOf(fact) != null && !fresh(fact))
                && FRESH.matcher(new DrlText(
                                        "", rules.rule(because.rule().name()).text())
                                .code())
                        .find();
    }

    /** For a reason without series: whether one of its sources has reported or, if it has none, any reading arrived. */
    private boolean sourceReported(StoredFinding because, TransitionCause cause) {
        boolean hasSource = because.facts().stream().anyMatch(Source.class::isInstance);
        return hasSource
                ? because.facts().stream()
                        .anyMatch(fact -> fact instanceof Source && lookup.reportedSince(fact, because.lostAt()))
                : cause == TransitionCause.READING;
    }

    /** The reason without the series that are settled; null if all are. */
    private static StoredFinding missing(StoredFinding because, Instant lostAt, Predicate<Object> settled) {
        StoredFinding rest = because.lost(lostAt, without(because, settled));
        return hasSeries(rest) ? rest : null;
    }

    private static List<Object> without(StoredFinding because, Predicate<Object> settled) {
        return because.facts().stream()
                .filter(fact -> FactScope.seriesOf(fact) == null || !settled.test(fact))
                .toList();
    }

    private static boolean hasSeries(StoredFinding because) {
        for (Object fact : because.facts()) {
            if (FactScope.seriesOf(fact) != null) {
                return true;
            }
        }
        return false;
    }

    /** Whether findings at least as severe cover all series of a reason or, if it has none, come from the same rule. */
    private static boolean stands(StoredFinding because, List<ActiveFinding> standing) {
        if (standing.isEmpty()) {
            return false;
        }
        return hasSeries(because)
                ? because.facts().stream()
                        .allMatch(fact -> FactScope.seriesOf(fact) == null || covered(fact, because, standing))
                : standing.stream()
                        .anyMatch(one -> atLeast(one, because)
                                && one.rule().name().equals(because.rule().name()));
    }

    /** Whether a finding at least as severe as the reason is based on the series of a fact. */
    private static boolean covered(Object fact, StoredFinding because, List<ActiveFinding> standing) {
        String series = FactScope.seriesOf(fact);
        return series != null
                && standing.stream()
                        .anyMatch(one -> atLeast(one, because)
                                && one.facts().stream().anyMatch(other -> series.equals(FactScope.seriesOf(other))));
    }

    private static boolean atLeast(ActiveFinding one, StoredFinding because) {
        return one.finding().severity().compareTo(because.severity()) >= 0;
    }

    /** Whether no reading of a fact under a reason is missing at present. */
    private boolean isCurrent(Object fact, StoredFinding because) {
        if (showsAbsence(fact, because)) {
            return fresh(fact);
        }
        return fact instanceof Statistics one ? lookup.windows().isCurrent(one, because) : fresh(fact);
    }

    /** Whether a fact under a lost reason has reported since. */
    private boolean hasReported(Object fact, StoredFinding because) {
        if (showsAbsence(fact, because) && !fresh(fact)) {
            return false;
        }
        return fact instanceof Statistics one
                ? lookup.windows().hasReported(one, because)
                : lookup.reportedSince(fact, because.lostAt());
    }

    /** Whether nothing waits for the series of a fact, as it has ended or is gone. */
    private boolean isOver(Object fact, StoredFinding because) {
        return lookup.ended(fact) ? !showsAbsence(fact, because) : forgotten(fact);
    }

    /**
     * Whether a rule has matched a window, total or trend because its series is missing. Unlike a reading, such a fact does not last,
     * and the end of its series is no evidence against that rule.
     */
    private boolean showsAbsence(Object fact, StoredFinding because) {
        return (fact instanceof Statistics one && !one.fresh() || fact instanceof Trend trend && !trend.fresh())
                && rules.asksForStaleReadings(because.rule().name());
    }

    private boolean fresh(Object fact) {
        String series = FactScope.seriesOf(fact);
        return series != null && lookup.fresh(series);
    }

    /** Whether no more readings of a fact's series will arrive. The trend of a renamed series begins anew. */
    private boolean forgotten(Object fact) {
        String series = FactScope.seriesOf(fact);
        return series != null && (lookup.forgotten(series) || fact instanceof Reading && lookup.renamed(series));
    }

    private boolean expired(Object fact, StoredFinding because, Instant now) {
        String series = FactScope.seriesOf(fact);
        if (series == null || lookup.contains(series)) {
            return false;
        }
        return fact instanceof Reading reading
                ? expired(reading.receivedAt(), now)
                : because.lostAt() != null && expired(because.lostAt(), now);
    }

    private boolean expired(Instant since, Instant now) {
        return !expiry.apply(since).isAfter(now);
    }
}
