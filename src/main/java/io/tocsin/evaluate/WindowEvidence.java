package io.tocsin.evaluate;

import io.tocsin.evaluate.parse.WindowNeeds;
import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.model.Statistics;
import io.tocsin.model.Total;
import io.tocsin.model.Window;
import io.tocsin.tracking.StoredFinding;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides whether a finding on windows or totals has ended on evidence, or only because readings are missing. Old readings leave a
 * period whether or not new ones arrive, so the end of such a finding is evidence in these cases only:
 *
 * <ul>
 *   <li>The series report on time, and cover as much of the period as the rule asks for.
 *   <li>The rule asks for many events, and one has left the period that was over before its series fell silent.
 *   <li>The series are gone for good.
 * </ul>
 *
 * <p>The two sides of a ratio vouch for one another: a counter of errors is often absent until the first error, and its absence is
 * no gap while the counter of all requests reports. They are totals of one group and period whose increases the rule uses.
 */
public final class WindowEvidence {
    private final WindowFacts windows;
    private final Supplier<RuleSet> rules;

    WindowEvidence(WindowFacts windows, Supplier<RuleSet> rules) {
        this.windows = windows;
        this.rules = rules;
    }

    /** The present state of an earlier fact; null if it is no fact now. */
    public Statistics present(Statistics fact) {
        Tally tally = windows.tally(fact);
        return tally == null ? null : tally.fact;
    }

    /** The present facts of what a pattern names; none if no rule in force names it. */
    public Stream<Statistics> facts(WindowSpec spec) {
        Tallies named = windows.named(spec);
        return named == null
                ? Stream.empty()
                : named.byId.values().stream().map(tally -> tally.fact).filter(Objects::nonNull);
    }

    /** Whether no reading of a fact is missing at present. */
    boolean isCurrent(Statistics fact) {
        Tally tally = windows.tally(fact);
        if (tally == null) {
            return windows.isUnwanted(fact);
        }
        return tally.ended || tally.fact != null && tally.freshMembers > 0 && tally.isComplete(windows.now());
    }

    /** Whether no reading is missing of a fact under a reason, or of a total that vouches for it. */
    public boolean isCurrent(Statistics fact, StoredFinding because) {
        return holdsForAny(fact, because, this::isCurrent);
    }

    /**
     * Whether a fact under a lost reason, or a total that vouches for it, has reported since. After a silence of a whole total, all
     * its series must be back, or have had one time to live for that.
     */
    public boolean hasReported(Statistics fact, StoredFinding because) {
        return holdsForAny(fact, because, one -> {
            Tally tally = windows.tally(one);
            if (tally == null) {
                return windows.isUnwanted(one);
            }
            int before = one instanceof Total total ? total.series() : 1;
            return tally.ended || hasReported(tally, because.lostAt(), before);
        });
    }

    /** The same for a total that is known by its key alone. */
    boolean hasReported(String total, Instant since) {
        Tally tally = windows.group(total);
        return tally != null && (tally.ended || hasReported(tally, since, 0));
    }

    /** @param before how many series it had; 0 if that is not known */
    private boolean hasReported(Tally tally, Instant since, int before) {
        boolean allBack = before > 0 && tally.freshMembers >= Math.max(before, tally.members);
        return tally.freshMembers > 0
                && tally.lastReport >= since.toEpochMilli()
                && (allBack || tally.lastReport - tally.freshSince >= tally.freshUntil - tally.lastReport);
    }

    private boolean holdsForAny(Statistics fact, StoredFinding because, Predicate<Statistics> test) {
        if (test.test(fact)) {
            return true;
        }
        return fact instanceof Total total
                && usesIncrease(total, because)
                && because.facts().stream()
                        .anyMatch(one -> one instanceof Total other
                                && other.over().equals(total.over())
                                && other.group().equals(total.group())
                                && usesIncrease(other, because)
                                && test.test(other));
    }

    private boolean usesIncrease(Total total, StoredFinding because) {
        return rules.get().windowNeeds(because.rule().name()).stream()
                .anyMatch(needs -> needs.spec().equals(WindowSpec.of(total)) && needs.usesIncrease());
    }

    /** Whether a reading of another series has just made old readings leave a total under a reason, whose new ones are missing. */
    public boolean hasDrained(StoredFinding because) {
        return windows.totalsHaveJustMoved()
                && because.facts().stream()
                        .anyMatch(fact -> isTotalOverPeriod(fact) && !isCurrent((Total) fact, because));
    }

    private static boolean isTotalOverPeriod(Object fact) {
        return fact instanceof Total total && !total.over().isEmpty();
    }

    /**
     * Whether an event has left its period just now, where the rule of a reason asks for many and still has its coverage. That is no
     * evidence if another of its facts fell silent amid events, as their leaving may be what has ended the finding.
     */
    public boolean eventHasLeft(StoredFinding because) {
        return anyPattern(because, this::eventHasLeft)
                && because.facts().stream().noneMatch(fact -> fellSilentAmidEvents(fact, because));
    }

    private boolean eventHasLeft(WindowNeeds needs, Tally tally) {
        return needs.countsEvents()
                && !needs.wantsFew()
                && (tally.fact == null ? 0 : tally.fact.coverage()) >= needs.coverage()
                && tally instanceof PeriodTally period
                && period.eventHasLeft(windows.now());
    }

    private boolean fellSilentAmidEvents(Object fact, StoredFinding because) {
        return fact instanceof Statistics one
                && windows.tally(one) instanceof PeriodTally period
                && period.eventsWereGoingOn()
                && !isCurrent(one, because);
    }

    /** Whether the rule of a reason cannot judge, as a gap has left less coverage than it asks for or needs. */
    public boolean lacksCoverage(StoredFinding because) {
        return anyPattern(
                because,
                (needs, tally) -> tally.fact != null
                        && tally.fact.fresh()
                        && (tally.fact.coverage() < needs.coverage()
                                || needs.countsEvents() && (isFirstAfterGap(tally) || mayLackFailures(tally))));
    }

    /**
     * Until when the windows and totals of a reason are all fresh, if its rule only waits for the coverage that it asks for; otherwise
     * null. Coverage rises with each reading and falls with each step of the period, so it can cross a limit many times after one gap.
     */
    public Instant freshWithoutCoverageUntil(StoredFinding because) {
        if (!anyPattern(because, (needs, tally) -> tally.fact != null && tally.fact.coverage() < needs.coverage())) {
            return null;
        }
        long until = Long.MAX_VALUE;
        for (Object fact : because.facts()) {
            if (fact instanceof Statistics one) {
                Tally tally = windows.tally(one);
                if (tally == null || tally.freshMembers == 0) {
                    return null;
                }
                until = Math.min(until, tally.freshUntil);
            }
        }
        return until > windows.now() ? Instant.ofEpochMilli(until) : null;
    }

    /** A kill loses the failures since the last save, so too few of them prove nothing about a check that still fails. */
    private boolean mayLackFailures(Tally tally) {
        return tally.owner.countsFailures
                && tally.fact instanceof Window window
                && window.value() == 0
                && windows.spansRestore(tally);
    }

    /** An increase takes two readings, so a period that has only the first one after a gap does not show that nothing happens. */
    private static boolean isFirstAfterGap(Tally tally) {
        long readings = tally.fact instanceof Total total ? total.count() : ((Window) tally.fact).count();
        return tally.fact.coverage() == 0 && readings <= tally.members && !tally.owner.countsFailures;
    }

    private boolean anyPattern(StoredFinding because, BiPredicate<WindowNeeds, Tally> test) {
        List<WindowNeeds> patterns = rules.get().windowNeeds(because.rule().name());
        for (WindowNeeds needs : patterns) {
            for (Object fact : because.facts()) {
                Tally tally =
                        fact instanceof Statistics one && WindowSpec.of(one).equals(needs.spec())
                                ? windows.tally(one)
                                : null;
                if (tally != null && test.test(needs, tally)) {
                    return true;
                }
            }
        }
        return false;
    }
}
