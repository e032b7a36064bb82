package io.tocsin.monitor.causes;

import io.tocsin.model.Alert;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Decides what a cause that flaps may hide. Such an alert stays open for hours, also while its problem is gone, so being open does not
 * make it a cause. For example, a node is down for two minutes in every five, and its RAID fails meanwhile:
 *
 * <ul>
 *   <li>Whenever a steady alert would have resolved, the node counts as {@linkplain #recoveredSince recovered}. The next reading of the
 *       RAID confirms that alert, and it is notified.
 *   <li>When the node is down again, it {@linkplain #comesAndGoes does not take the alert back}. That would notify people of the RAID
 *       every five minutes, and begin its escalation anew each time.
 * </ul>
 *
 * Both also hold down a chain, as for the failure of a node behind a switch that flaps. Nothing here is stored.
 */
public final class FlappingCauses {
    private final Function<String, Set<String>> causes;
    private final Function<String, StoredAlert> open;
    private final AlertEvidence evidence;

    /**
     * For the alerts of one cluster.
     *
     * @param causes the ids of the alerts that rules name as causes of an alert
     * @param open an open alert by its id; null if there is none
     */
    public FlappingCauses(
            Function<String, Set<String>> causes, Function<String, StoredAlert> open, AlertEvidence evidence) {
        this.causes = causes;
        this.open = open;
        this.evidence = evidence;
    }

    /**
     * Since when the readings of an open alert are normal, if it counts as recovered; null if it does not. An alert in its resolve delay
     * counts if its own cause does, because a long delay may never run out between two outages.
     */
    public Instant recoveredSince(StoredAlert cause, Instant now) {
        Instant normalSince = cause.tracking().clearSince();
        if (hasRecovered(cause)) {
            return normalSince == null ? now : normalSince;
        }
        boolean follows = normalSince != null
                && evidence.standing(cause.alert().key()).isEmpty()
                && anyInChain(cause, cause, this::hasRecovered);
        return follows ? normalSince : null;
    }

    /**
     * A flapping alert is a cause again with its first bad reading, unless it is far from firing or {@link #countsAsPending}. The
     * findings are asked, because the reading that brings a consequence back may bring the cause back too, and the consequence may be
     * looked at first.
     */
    boolean hasRecovered(StoredAlert life) {
        return life.tracking().history().flapsAndIsClear() && (!isReturning(life) || isUnannounced(life));
    }

    /**
     * Whether a flapping alert counts as pending: the hold of its return is running, and no message stands for it. For example, a
     * database began to flap while its node was down, and the node is back. Nobody hears of the database before its hold is over.
     */
    boolean countsAsPending(StoredAlert life) {
        return life.tracking().history().flapsAndIsClear() && isReturning(life) && isUnannounced(life);
    }

    private boolean isReturning(StoredAlert life) {
        return !life.alert().stale()
                && !evidence.standing(life.alert().key()).stream()
                        .map(one -> one.finding().holdFor())
                        .allMatch(FlappingCauses::isTooLongToWaitFor);
    }

    /** Whether an alert, or a cause above it, is still suppressed by a cause that has ended. */
    private boolean isUnannounced(StoredAlert life) {
        return anyInChain(
                life,
                life,
                one -> Suppression.isConsequence(one.alert())
                        && open.apply(one.alert().suppression().id()) == null);
    }

    private static boolean isTooLongToWaitFor(Duration hold) {
        return hold.compareTo(CauseFinder.LONGEST_WAIT) > 0;
    }

    /** Whether the cause of an alert, or a cause above it, flaps and has been back to normal since it fired. */
    boolean comesAndGoes(StoredAlert cause, StoredAlert consequence) {
        return anyInChain(
                cause,
                consequence,
                one -> one.tracking().history().flaps()
                        && one.tracking().history().changes().stream()
                                .anyMatch(change -> change.severity() == null
                                        && change.at().isAfter(one.alert().firedAt())));
    }

    /** Tests an alert and the causes above it that are at least as severe. A circle ends where it leads back to {@code start}. */
    private boolean anyInChain(StoredAlert first, StoredAlert start, Predicate<StoredAlert> test) {
        Set<String> seen = new HashSet<>(Set.of(start.alert().id()));
        seen.add(first.alert().id());
        Deque<StoredAlert> next = new ArrayDeque<>(List.of(first));
        while (!next.isEmpty()) {
            StoredAlert life = next.poll();
            if (test.test(life)) {
                return true;
            }
            for (String id : above(life)) {
                StoredAlert cause = open.apply(id);
                if (cause != null
                        && cause.alert().severity().compareTo(life.alert().severity()) >= 0
                        && seen.add(id)) {
                    next.add(cause);
                }
            }
        }
        return false;
    }

    /**
     * The rules may name a cause that does not suppress the alert yet, and the one that does may be named no longer. An alert that has
     * notified people by itself is at the top of its chain.
     */
    private Set<String> above(StoredAlert life) {
        Alert alert = life.alert();
        if (life.phase().mayNotify() && !life.tracking().heard().isEmpty()) {
            return Set.of();
        }
        Set<String> ids = new HashSet<>(causes.apply(alert.id()));
        if (Suppression.isConsequence(alert)) {
            ids.add(alert.suppression().id());
        }
        return ids;
    }
}
