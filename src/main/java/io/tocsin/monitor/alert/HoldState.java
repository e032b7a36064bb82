package io.tocsin.monitor.alert;

import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Finding;
import io.tocsin.model.Posting;
import io.tocsin.model.RuleRef;
import io.tocsin.model.SentLabels;
import io.tocsin.model.Severity;
import io.tocsin.model.Symptom;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.LifecycleState.Hold;
import io.tocsin.tracking.StoredFinding;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The findings of one key, and which of them have lasted for their {@code holdFor}.
 *
 * @param all all findings, worst first
 * @param held the findings whose hold is over, worst first; of those that are draining, only the ones that change no severity
 * @param holds since when each rule has found each severity
 */
record HoldState(List<ActiveFinding> all, List<ActiveFinding> held, List<Hold> holds) {
    private static final int MAX_REASONS = 8;
    private static final Comparator<ActiveFinding> WORST_FIRST = Comparator.comparing(
                    (ActiveFinding standing) -> standing.finding().severity(), Comparator.reverseOrder())
            .thenComparing(standing -> standing.finding().holdFor(), Comparator.reverseOrder())
            .thenComparing(standing -> standing.rule().name())
            .thenComparing(standing -> standing.finding().message());

    /**
     * Continues the holds of the previous findings and begins new ones.
     *
     * @param known the severity that the alert has reached: the holds of findings up to it need no evidence any more; null if
     *     it has none
     */
    static HoldState of(Signal.Findings findings, List<Hold> before, Severity known, Instant now) {
        List<ActiveFinding> standing = findings.standing();
        List<ActiveFinding> all = standing.size() == 1
                ? standing
                : standing.stream().sorted(WORST_FIRST).toList();
        List<Hold> holds = new ArrayList<>(all.size());
        List<ActiveFinding> held = new ArrayList<>(all.size());
        // a good reading proves nothing once readings are missing
        boolean isCurrent = findings.lost().isEmpty() && !Boolean.FALSE.equals(findings.fresh());
        boolean allDrain = isCurrent;
        for (ActiveFinding one : all) {
            Hold hold = find(holds, one);
            if (hold == null) {
                hold = find(before, one);
                if (hold == null) {
                    hold = new Hold(one.rule().name(), one.finding().severity(), begin(one, before, now));
                }
                holds.add(hold);
            }
            Instant end = findings.endOf(hold.since().plus(one.finding().holdFor()));
            boolean isKnown = known != null && one.finding().severity().compareTo(known) <= 0;
            boolean drains = isCurrent && one.finding().isDraining();
            allDrain &= drains;
            if (!end.isAfter(now)
                    && (drains ? one.finding().severity() == known : isKnown || findings.lastsUntil(one, end))) {
                held.add(one);
            }
        }
        Instant drainingSince = allDrain ? Objects.requireNonNullElse(Hold.allDrainingSince(before), now) : null;
        holds.replaceAll(hold -> hold.draining(drainingSince));
        return new HoldState(all, held, holds);
    }

    /**
     * When a new hold begins. That of a figure which has not been clear since it was last beyond its limit is over at once, as in a
     * limit table. Otherwise a critical alert that swings around its limit would fall to a warning for each new hold.
     */
    private static Instant begin(ActiveFinding one, List<Hold> before, Instant now) {
        for (Hold hold : before) {
            if (hold.severity() == one.finding().severity()
                    && RuleRef.isClearOf(hold.rule(), one.rule().name())) {
                return now.minus(one.finding().holdFor());
            }
        }
        return now;
    }

    /**
     * The holds after a change of rules. A finding of a new rule takes over the hold of a rule that no longer finds the
     * same severity for the key: a rule that has its limit in its name is renamed with the limit. A finding that has
     * only got another severity keeps the hold of its rule.
     */
    static List<Hold> inherited(List<Hold> before, List<ActiveFinding> standing) {
        List<Hold> orphans = before.stream()
                .filter(hold -> standing.stream()
                        .noneMatch(one -> hold.rule().equals(one.rule().name())))
                .toList();
        List<Hold> holds = new ArrayList<>(before);
        for (ActiveFinding one : standing) {
            if (find(holds, one) == null) {
                before.stream()
                        .filter(hold -> hold.rule().equals(one.rule().name())
                                || orphans.contains(hold)
                                        && hold.severity() == one.finding().severity())
                        .map(Hold::since)
                        .min(Comparator.naturalOrder())
                        .ifPresent(since -> holds.add(
                                new Hold(one.rule().name(), one.finding().severity(), since)));
            }
        }
        return holds;
    }

    private static Hold find(List<Hold> holds, ActiveFinding standing) {
        for (Hold hold : holds) {
            if (hold.severity() == standing.finding().severity()
                    && hold.rule().equals(standing.rule().name())) {
                return hold;
            }
        }
        return null;
    }

    /** When the next hold ends; null if none is running. */
    static Instant nextHoldEnd(List<ActiveFinding> standing, List<Hold> holds, Instant now) {
        Instant next = null;
        for (ActiveFinding one : standing) {
            Hold hold = find(holds, one);
            Instant end = hold == null ? null : hold.since().plus(one.finding().holdFor());
            if (end != null && end.isAfter(now) && (next == null || end.isBefore(next))) {
                next = end;
            }
        }
        return next;
    }

    /** Whether every finding whose hold is over is less severe. */
    boolean below(Severity severity) {
        return held.isEmpty() || held.get(0).finding().severity().compareTo(severity) < 0;
    }

    /** The holds, including those of lost reasons. */
    List<Hold> holds(List<Hold> before, List<StoredFinding> lost) {
        if (lost.isEmpty()) {
            return holds;
        }
        List<Hold> both = new ArrayList<>(holds);
        new UnconfirmedReasons(lost)
                .holds(before).stream().filter(hold -> !both.contains(hold)).forEach(both::add);
        return both;
    }

    /** The first reasons to store with a new alert. */
    List<StoredFinding> because() {
        List<StoredFinding> reasons = new ArrayList<>(Math.min(all.size(), MAX_REASONS));
        for (int i = 0; i < all.size() && i < MAX_REASONS; i++) {
            reasons.add(all.get(i).because());
        }
        return reasons;
    }

    /**
     * The reasons to store: the lost ones, then the findings. If there are too many, those stored before have priority,
     * so that the choice does not change with every reading.
     */
    List<StoredFinding> because(List<StoredFinding> before, List<StoredFinding> lost) {
        if (lost.isEmpty() && all.size() <= MAX_REASONS) {
            return because();
        }
        List<StoredFinding> reasons = new ArrayList<>(lost.subList(0, Math.min(lost.size(), MAX_REASONS)));
        all.stream()
                .map(ActiveFinding::because)
                .sorted(Comparator.comparing(one -> before.stream().noneMatch(one::like)))
                .limit(MAX_REASONS - reasons.size())
                .sorted(Comparator.comparing(StoredFinding::severity).reversed())
                .forEach(reasons::add);
        return reasons;
    }

    /** The findings that word the alert: those whose hold is over, or all while there are none. */
    private List<ActiveFinding> decisive() {
        return held.isEmpty() ? all : held;
    }

    private Finding worst() {
        return decisive().get(0).finding();
    }

    /**
     * Since when a new alert stands: now, or as another system says if it fires at once on nothing but that system's alert. A
     * clock that is known to be behind is not believed, as rules join causes and consequences by when they began.
     */
    Instant since(Instant now) {
        List<Object> facts = held.isEmpty() ? List.of() : held.get(0).facts();
        Posting posting = facts.size() == 1 && facts.get(0) instanceof ExternalAlert alert ? alert.posting() : null;
        if (posting == null
                || posting.startsAt() == null
                || posting.senders().stream().anyMatch(Posting.Sender::late)) {
            return now;
        }
        return posting.startsAt().isBefore(now) ? posting.startsAt().truncatedTo(ChronoUnit.MILLIS) : now;
    }

    String node() {
        return worst().node();
    }

    Map<String, String> labels() {
        return worst().labels();
    }

    Duration shortestHold() {
        Duration shortest = worst().holdFor();
        for (ActiveFinding one : all) {
            Duration other = one.finding().holdFor();
            shortest = other.compareTo(shortest) < 0 ? other : shortest;
        }
        return shortest;
    }

    Symptom symptom() {
        return symptom(decisive());
    }

    /**
     * The symptom by the findings up to a severity, whether their hold is over or not; the given one if none has that
     * severity.
     */
    Symptom symptom(Severity severity, Symptom otherwise) {
        List<ActiveFinding> upTo = all.stream()
                .filter(one -> one.finding().severity().compareTo(severity) <= 0)
                .toList();
        return upTo.isEmpty() || upTo.get(0).finding().severity() != severity ? otherwise : symptom(upTo);
    }

    private static Symptom symptom(List<ActiveFinding> findings) {
        Finding worst = findings.get(0).finding();
        Duration quietFor = worst.quietFor();
        List<RuleRef> rules = new ArrayList<>(1);
        Map<String, String> sent = null;
        Map<String, String> annotations = null;
        for (ActiveFinding one : findings) {
            sent = sent == null ? SentLabels.of(one.finding(), one.facts()) : sent;
            annotations = annotations == null ? Posting.annotationsOf(worst.alertType(), one.facts()) : annotations;
            Duration other = one.finding().quietFor();
            quietFor = other.compareTo(quietFor) > 0 ? other : quietFor;
            if (!rules.contains(one.rule())) {
                rules.add(one.rule());
            }
        }
        return new Symptom(
                worst.severity(),
                worst.message(),
                worst.value(),
                worst.limit(),
                worst.limitType(),
                SentLabels.withoutMark(worst.context()),
                quietFor,
                worst.runbook(),
                rules,
                sent,
                annotations);
    }
}
