package io.tocsin.tracking;

import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The latest changes of an alert's state, those of earlier alerts of the same key included, and whether it flaps.
 *
 * <p>The algorithm is that of Icinga 2: of the last 21 states, each that differs from the one before counts, the newest with
 * a weight of 1.18, each older one with 0.02 less. A state is recorded with each change, and after each minute without one.
 *
 * @param changes the changes, oldest first; empty for an alert that has been in one state since it fired
 * @param since when it began to flap, or to flap at a higher severity; null if it does not flap
 * @param worst the highest severity that receivers were notified of by then; null if it does not flap
 * @param leave it stops flapping when the changes are this many percent or fewer
 * @param criticalSince when it began to be critical again and again, without a pause of more than {@link Episode#LONGEST_GAP}. That may be
 *     long before the changes. Null if it has not been critical lately
 */
public record StateHistory(List<Change> changes, Instant since, Severity worst, double leave, Instant criticalSince) {
    /** An alert that has been in one state since it fired. */
    public static final StateHistory NONE = new StateHistory(List.of(), null, null, 0, null);

    /** Older changes do not count, as there is a state each minute. */
    public static final Duration SPAN = Duration.ofMinutes(20);

    private static final int STATES = 20;
    private static final Duration PERIOD = Duration.ofMinutes(1);

    /** A state that lasts this many times as long as any before is no flapping. */
    private static final int LASTING = 3;

    /** A normal phase that is shorter is part of the flapping, however short the earlier ones were. */
    private static final Duration SHORTEST_RECOVERY = Duration.ofMinutes(5);

    public StateHistory {
        changes = List.copyOf(changes);
    }

    /**
     * A change of the state.
     *
     * @param at when it changed
     * @param severity the severity since; null if the alert was back to normal
     */
    public record Change(Instant at, Severity severity) {}

    /** The same with another state; the same if the state is the latest one. */
    public StateHistory with(Instant at, Severity severity) {
        if (!changes.isEmpty() && changes.get(changes.size() - 1).severity == severity) {
            return this;
        }
        int from = Math.max(0, changes.size() - STATES + 1);
        while (from < changes.size() && !changes.get(from).at.isAfter(at.minus(SPAN))) {
            from++;
        }
        List<Change> counted = new ArrayList<>(changes.subList(from, changes.size()));
        counted.add(new Change(at, severity));
        Instant begins = severity == Severity.CRITICAL ? at : null;
        return new StateHistory(counted, since, worst, leave, isStillCritical(at) ? criticalSince : begins);
    }

    /** Whether it is critical up to an instant, or has paused for so short a time that {@link #criticalSince} holds. */
    boolean isStillCritical(Instant at) {
        Instant until = criticalUntil();
        return criticalSince != null
                && (last().severity == Severity.CRITICAL || until != null && Episode.isWithinGap(until, at));
    }

    /** The same; flaps from an instant on. */
    public StateHistory flapping(Instant from, Severity notified, double leaveAt) {
        return new StateHistory(changes, from, notified, leaveAt, criticalSince);
    }

    /** The same; does not flap. */
    public StateHistory steady() {
        return since == null ? this : new StateHistory(changes, null, null, 0, criticalSince);
    }

    /** The same, in which the next critical state begins a new {@link #criticalSince}. */
    public StateHistory answered() {
        return new StateHistory(changes, since, worst, leave, null);
    }

    /** Whether a change is recent enough to count. */
    public boolean counts(Instant at) {
        return !changes.isEmpty() && last().at.isAfter(at.minus(SPAN));
    }

    /** Whether it flaps. */
    public boolean flaps() {
        return since != null;
    }

    /** Whether the alert flaps and is back to normal at present. */
    public boolean flapsAndIsClear() {
        return since != null && last().severity == null;
    }

    private Change last() {
        return changes.get(changes.size() - 1);
    }

    /** When it last ceased to be critical; null if it has not lately. An alert that has resolved from a state too old to be known counts as critical until then. */
    public Instant criticalUntil() {
        for (int i = changes.size() - 1; i >= 0; i--) {
            if (i == 0 ? beginsAfterCritical() : changes.get(i - 1).severity == Severity.CRITICAL) {
                return changes.get(i).at;
            }
        }
        return null;
    }

    /** A long critical state is no longer among the changes when it falls to a warning, but its {@link #criticalSince} is still there. */
    private boolean beginsAfterCritical() {
        Change first = changes.get(0);
        return first.severity == null
                || first.severity != Severity.CRITICAL && criticalSince != null && criticalSince.isBefore(first.at);
    }

    /** Whether the state became worse at an instant. */
    public boolean worsenedAt(Instant at) {
        if (changes.size() < 2 || !last().at.equals(at) || last().severity == null) {
            return false;
        }
        Severity before = changes.get(changes.size() - 2).severity;
        return before == null || last().severity.compareTo(before) > 0;
    }

    /** Whether the alert was back to normal and fired at an instant. */
    public boolean firedAt(Instant at) {
        return worsenedAt(at) && changes.get(changes.size() - 2).severity == null;
    }

    /**
     * For how long the readings under an alert that {@linkplain #flapsAndIsClear is clear} have been normal, if that is three times
     * as long as in any phase before and 5 minutes at least; null otherwise.
     *
     * @param hidden how much longer readings are normal than the state is: the quiet time less the hold
     */
    public Duration recoveredFor(Instant at, Duration hidden) {
        Duration needed = SHORTEST_RECOVERY;
        for (int i = 1; i < changes.size(); i++) {
            if (changes.get(i - 1).severity == null) {
                Duration lasting = Duration.between(changes.get(i - 1).at, changes.get(i).at)
                        .plus(hidden)
                        .multipliedBy(LASTING);
                needed = lasting.compareTo(needed) > 0 ? lasting : needed;
            }
        }
        Duration normal = Duration.between(last().at, at).plus(hidden);
        return normal.compareTo(needed) >= 0 ? normal : null;
    }

    /** The share of changes among the last states, weighted, in percent. */
    public double percent(Instant at) {
        double sum = 0;
        long newer = 0;
        Instant next = at.plusMillis(1);
        for (int i = changes.size() - 1; i >= 0; i--) {
            // the states without a change between this one and the next
            newer += Duration.between(changes.get(i).at, next).minusMillis(1).toMillis() / PERIOD.toMillis();
            if (newer >= STATES) {
                break;
            }
            sum += 1.18 - 0.02 * newer;
            newer++;
            next = changes.get(i).at;
        }
        return 100 * sum / STATES;
    }

    /** When an alert that flaps stops flapping if its state does not change. */
    public Instant calmAt() {
        Instant at = last().at;
        while (percent(at) > leave) {
            at = at.plus(PERIOD);
        }
        return at;
    }

    /**
     * When an alert that flaps stops flapping because its state is worse for much longer than usual, or because it is calm;
     * if its state does not change. Not for an alert that {@linkplain #flapsAndIsClear is clear}: that ends at {@link #calmAt}.
     */
    public Instant endsAt() {
        Instant calm = calmAt();
        Instant start = null;
        Duration longest = Duration.ZERO;
        for (Change one : changes) {
            boolean bad = one.severity != null && one.severity.compareTo(last().severity) >= 0;
            if (bad && start == null) {
                start = one.at;
            } else if (!bad && start != null) {
                Duration lasted = Duration.between(start, one.at);
                longest = lasted.compareTo(longest) > 0 ? lasted : longest;
                start = null;
            }
        }
        if (longest.isZero()) {
            return calm;
        }
        Duration lasting = longest.multipliedBy(LASTING);
        Instant outage = start.plus(lasting.compareTo(PERIOD) > 0 ? lasting : PERIOD);
        return outage.isBefore(calm) ? outage : calm;
    }

    /** Why receivers are not notified of the alert while it flaps. */
    public Suppression suppression(Instant at) {
        return new Suppression(
                Suppression.Kind.FLAPPING, "flapping", null, Math.round(percent(at)) + " %", since, null);
    }
}
