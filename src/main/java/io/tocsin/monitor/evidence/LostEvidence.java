package io.tocsin.monitor.evidence;

import io.tocsin.evaluate.CountedEvidence;
import io.tocsin.evaluate.FactLookup;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.DrlText;
import io.tocsin.model.AlertState;
import io.tocsin.model.Because;
import io.tocsin.model.Cause;
import io.tocsin.model.CountedSeries;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Life;
import io.tocsin.model.Reading;
import io.tocsin.model.RuleInfo;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Source;
import io.tocsin.model.Standing;
import io.tocsin.model.Statistics;
import io.tocsin.model.Trend;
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
    static List<Because> of(Life life) {
        List<Because> lost = null;
        for (Because because : life.because()) {
            if (because.lostAt() != null) {
                lost = lost == null ? new ArrayList<>() : lost;
                lost.add(because);
            }
        }
        return lost == null ? List.of() : lost;
    }

    /** The reasons of an alert that are lost given its present findings, each reduced to the facts still missing. */
    List<Because> find(Life life, List<Standing> standing, Cause cause, Instant now) {
        if (life.tracking().clearSince() != null) {
            return List.of();
        }
        List<Because> lost = null;
        for (Because because : life.because()) {
            Because passed = cause == Cause.RESTORE || cause == Cause.RULES ? takenOver(because, life) : because;
            // the successor of a rule has seen no reading yet, as after a restart
            Cause judged = passed == because ? cause : Cause.RESTORE;
            Because reason = judged == Cause.RESTORE ? withCountedSeries(passed) : because;
            Because missing = reason.counted() == null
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
    private Because takenOver(Because because, Life life) {
        RuleRef keeper = rules.written(because.rule().name()) == null
                ? rules.keeperOf(life.alert().alertType())
                : null;
        return keeper == null || life.alert().state() == AlertState.PENDING ? because : because.of(keeper);
    }

    /** Whether a reason that gave an alert its severity has only given way to an {@linkplain HealthCheck#INCONCLUSIVE inconclusive} check. */
    private boolean awaitsConclusiveCheck(Because because, Life life, List<Standing> standing) {
        for (Standing one : standing) {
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

    private Because lostByFacts(Because because, List<Standing> standing, Cause cause, Instant now) {
        if (stands(because, standing)) {
            return null;
        }
        return because.lostAt() == null
                ? newlyLost(because, standing, cause, now)
                : stillLost(because, standing, cause, now);
    }

    /** A reason on a sum that a release without {@link CountedSeries} stored is taken to count series with the default ttl. */
    private Because withCountedSeries(Because because) {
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
    private Because lostByCount(Because because, List<Standing> standing, Cause cause, Instant now) {
        String rule = because.rule().name();
        if (quarantined.contains(rule) || rules.rule(rule) == null) {
            return lostByFacts(because, standing, cause, now);
        }
        Because named = hasSeries(because) ? lostByFacts(because, standing, cause, now) : null;
        if (named != null) {
            return named;
        }
        List<Standing> again = standing.stream()
                .filter(one -> atLeast(one, because) && one.rule().name().equals(rule))
                .toList();
        boolean onEvidence = cause == Cause.READING || cause == Cause.RULES;
        if (because.lostAt() == null && (onEvidence || cause != Cause.RESTORE && !again.isEmpty())) {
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
    boolean expired(Life life, Instant now) {
        for (Because because : life.because()) {
            for (Object fact : because.facts()) {
                if (expired(fact, because, now)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The missing facts of a reason that held until now; null if there is evidence against it. */
    private Because newlyLost(Because because, List<Standing> standing, Cause cause, Instant now) {
        String rule = because.rule().name();
        if (quarantined.contains(rule)) {
            return because.lost(now, without(because, fact -> covered(fact, because, standing)));
        }
        if (rules.rule(rule) == null || cause == Cause.RULES && !needsFreshReadings(because)) {
            return null;
        }
        if (cause != Cause.RESTORE && lookup.windows().eventHasLeft(because)) {
            return null;
        }
        if (lookup.windows().lacksCoverage(because)) {
            return because.lost(now, because.facts());
        }
        boolean reading = cause == Cause.READING;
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
        Because missing = missing(because, now, settled.or(current));
        // A quota that has returned from the store is not missing, so the next usage can end the alert. But it cannot
        // do so by itself.
        return missing == null && cause == Cause.RESTORE
                ? missing(because, now, settled.or(current.and(fact -> !lookup.hasOnlyReturned(fact))))
                : missing;
    }

    /** The facts still missing of a reason that was lost before; null if every missing series has reported. */
    private Because stillLost(Because because, List<Standing> standing, Cause cause, Instant now) {
        String rule = because.rule().name();
        if (quarantined.contains(rule)) {
            return because;
        }
        boolean changed = changedRules == null || changedRules.contains(rule);
        if (rules.rule(rule) == null
                || cause == Cause.RULES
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
    private boolean needsFreshReadings(Because because) {
        return because.facts().stream().anyMatch(fact -> Because.series(fact) != null && !fresh(fact))
                && FRESH.matcher(new DrlText(
                                        "", rules.rule(because.rule().name()).text())
                                .code())
                        .find();
    }

    /** For a reason without series: whether one of its sources has reported or, if it has none, any reading arrived. */
    private boolean sourceReported(Because because, Cause cause) {
        boolean hasSource = because.facts().stream().anyMatch(Source.class::isInstance);
        return hasSource
                ? because.facts().stream()
                        .anyMatch(fact -> fact instanceof Source && lookup.reportedSince(fact, because.lostAt()))
                : cause == Cause.READING;
    }

    /** The reason without the series that are settled; null if all are. */
    private static Because missing(Because because, Instant lostAt, Predicate<Object> settled) {
        Because rest = because.lost(lostAt, without(because, settled));
        return hasSeries(rest) ? rest : null;
    }

    private static List<Object> without(Because because, Predicate<Object> settled) {
        return because.facts().stream()
                .filter(fact -> Because.series(fact) == null || !settled.test(fact))
                .toList();
    }

    private static boolean hasSeries(Because because) {
        for (Object fact : because.facts()) {
            if (Because.series(fact) != null) {
                return true;
            }
        }
        return false;
    }

    /** Whether findings at least as severe cover all series of a reason or, if it has none, come from the same rule. */
    private static boolean stands(Because because, List<Standing> standing) {
        if (standing.isEmpty()) {
            return false;
        }
        return hasSeries(because)
                ? because.facts().stream()
                        .allMatch(fact -> Because.series(fact) == null || covered(fact, because, standing))
                : standing.stream()
                        .anyMatch(one -> atLeast(one, because)
                                && one.rule().name().equals(because.rule().name()));
    }

    /** Whether a finding at least as severe as the reason is based on the series of a fact. */
    private static boolean covered(Object fact, Because because, List<Standing> standing) {
        String series = Because.series(fact);
        return series != null
                && standing.stream()
                        .anyMatch(one -> atLeast(one, because)
                                && one.facts().stream().anyMatch(other -> series.equals(Because.series(other))));
    }

    private static boolean atLeast(Standing one, Because because) {
        return one.finding().severity().compareTo(because.severity()) >= 0;
    }

    /** Whether no reading of a fact under a reason is missing at present. */
    private boolean isCurrent(Object fact, Because because) {
        if (showsAbsence(fact, because)) {
            return fresh(fact);
        }
        return fact instanceof Statistics one ? lookup.windows().isCurrent(one, because) : fresh(fact);
    }

    /** Whether a fact under a lost reason has reported since. */
    private boolean hasReported(Object fact, Because because) {
        if (showsAbsence(fact, because) && !fresh(fact)) {
            return false;
        }
        return fact instanceof Statistics one
                ? lookup.windows().hasReported(one, because)
                : lookup.reportedSince(fact, because.lostAt());
    }

    /** Whether nothing waits for the series of a fact, as it has ended or is gone. */
    private boolean isOver(Object fact, Because because) {
        return lookup.ended(fact) ? !showsAbsence(fact, because) : forgotten(fact);
    }

    /**
     * Whether a rule has matched a window, total or trend because its series is missing. Unlike a reading, such a fact does not last,
     * and the end of its series is no evidence against that rule.
     */
    private boolean showsAbsence(Object fact, Because because) {
        return (fact instanceof Statistics one && !one.fresh() || fact instanceof Trend trend && !trend.fresh())
                && rules.asksForStaleReadings(because.rule().name());
    }

    private boolean fresh(Object fact) {
        String series = Because.series(fact);
        return series != null && lookup.fresh(series);
    }

    /** Whether no more readings of a fact's series will arrive. The trend of a renamed series begins anew. */
    private boolean forgotten(Object fact) {
        String series = Because.series(fact);
        return series != null && (lookup.forgotten(series) || fact instanceof Reading && lookup.renamed(series));
    }

    private boolean expired(Object fact, Because because, Instant now) {
        String series = Because.series(fact);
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
