package io.tocsin.monitor.causes;

import io.tocsin.evaluate.parse.CauseLink;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Incident;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.coverage.SeveralNodes;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Decides whether an open alert is suppressed because another open alert is certainly its cause.
 *
 * <ul>
 *   <li>The cause is at least as severe, so no alert is hidden behind a lesser one. An inhibition is an explicit wish,
 *       and holds whatever the severities are.
 *   <li>Of alerts that name one another in a circle, the most severe one is the cause, of those the earliest.
 *   <li>An alert that no receiver was notified of waits for a cause that is pending and has fresh readings, for
 *       {@link #LONGEST_WAIT} at most.
 *   <li>After the end of the cause, {@link ConsequenceWait} decides. So it does while {@link FlappingCauses} counts a cause as
 *       recovered.
 * </ul>
 */
public final class CauseFinder {
    /** How long after it fired an alert may wait for a pending cause, whose hold an exception may have set to hours. */
    static final Duration LONGEST_WAIT = Duration.ofMinutes(5);

    private static final Duration LONGEST_WAIT_IF_CRITICAL = Duration.ofSeconds(30);

    static final Comparator<Alert> CAUSE_FIRST = Comparator.comparing(Alert::severity, Comparator.reverseOrder())
            .thenComparing(Alert::since)
            .thenComparing(Alert::id);

    private final Function<String, Map<String, CauseLink>> causes;
    private final Function<String, StoredAlert> open;
    private final ConsequenceWait wait;
    private final FlappingCauses flapping;

    /**
     * For the alerts of one cluster.
     *
     * @param causes the alerts that count as causes of an alert, by their ids, each with its link
     * @param open an open alert by its id; null if there is none
     */
    public CauseFinder(
            Function<String, Map<String, CauseLink>> causes,
            Function<String, StoredAlert> open,
            ConsequenceWait wait,
            FlappingCauses flapping) {
        this.causes = causes;
        this.open = open;
        this.wait = wait;
        this.flapping = flapping;
    }

    /**
     * What suppresses a firing or acknowledged alert; null if no cause does.
     *
     * @param mayHide whether an alert that rules name as its cause counts
     */
    Suppression find(StoredAlert life, TransitionCause trigger, Predicate<StoredAlert> mayHide, Instant now) {
        Alert alert = life.alert();
        Suppression before = alert.suppression();
        Map<String, CauseLink> links = causes.apply(alert.id());
        List<StoredAlert> all = links.keySet().stream()
                .map(open)
                .filter(Objects::nonNull)
                .filter(mayHide)
                .filter(cause ->
                        outranks(cause.alert(), alert, links.get(cause.alert().id())))
                .sorted(Comparator.comparing(StoredAlert::alert, CAUSE_FIRST))
                .toList();
        StoredAlert recovered = null;
        for (StoredAlert cause : all) {
            if (!cause.phase().mayStandForOthers()
                    || precedes(alert, cause.alert())
                    || waitsForLostNode(cause.alert(), alert)) {
                continue;
            }
            if (flapping.recoveredSince(cause, now) != null) {
                recovered = recovered == null ? cause : recovered;
            } else if (!isSeparate(life, cause, now)) {
                return consequenceOf(cause, links, now);
            }
        }
        if (before != null && before.kind() == Suppression.Kind.CONSEQUENCE) {
            return afterItsCause(life, trigger, links.containsKey(before.id()), now);
        }
        // an alert that was silenced until it was back to normal waits for no cause: it stays suppressed
        if (before != null && !before.isByAlert() && life.tracking().normalSince() != null || wasAnnounced(life, now)) {
            return null;
        }
        Suppression waiting = recovered == null
                ? null
                : wait.afterRecovery(
                        life,
                        consequenceOf(recovered, links, now),
                        recovered,
                        flapping.recoveredSince(recovered, now),
                        now);
        return waiting == null ? forPendingCause(alert, all, now) : waiting;
    }

    /**
     * Whether a cause has outlasted its own cause without readings, and the alert is the loss of a node. That cause pages nobody while it
     * waits for a reading, which may have to come from this very node.
     */
    private boolean waitsForLostNode(Alert cause, Alert alert) {
        return SeveralNodes.isLoss(alert)
                && cause.stale()
                && Suppression.isConsequence(cause)
                && open.apply(cause.suppression().id()) == null;
    }

    /** Whether an alert was notified by itself, and a cause that comes and goes must leave it alone. */
    boolean isSeparate(StoredAlert life, StoredAlert cause, Instant now) {
        return life.phase().mayNotify() && wasAnnounced(life, now) && flapping.comesAndGoes(cause, life);
    }

    /**
     * What suppresses a consequence that no cause holds any more; null if nothing does.
     *
     * @param linked whether the alert that has suppressed it still counts as one of its causes
     */
    private Suppression afterItsCause(StoredAlert life, TransitionCause trigger, boolean linked, Instant now) {
        StoredAlert cause = open.apply(life.alert().suppression().id());
        if (cause == null) {
            return wait.afterTheEnd(life, now);
        }
        Instant normalSince = linked ? flapping.recoveredSince(cause, now) : null;
        return normalSince == null
                ? wait.afterParting(life, trigger == TransitionCause.READING && !linked, now)
                : wait.afterRecovery(life, life.alert().suppression(), cause, normalSince, now);
    }

    /** Until when an alert that has fired may wait for a pending cause. */
    static Instant endOfWait(Alert alert) {
        return alert.firedAt().plus(alert.severity() == Severity.CRITICAL ? LONGEST_WAIT_IF_CRITICAL : LONGEST_WAIT);
    }

    private Suppression forPendingCause(Alert alert, List<StoredAlert> causes, Instant now) {
        Instant latest = endOfWait(alert);
        return causes.stream()
                .filter(cause -> cause.alert().state() == AlertState.PENDING || flapping.countsAsPending(cause))
                .map(StoredAlert::alert)
                .filter(cause -> latest.isAfter(now) && !cause.stale())
                .findFirst()
                .map(cause -> suppression(Suppression.Kind.POSSIBLE_CONSEQUENCE, cause, now, latest))
                .orElse(null);
    }

    private static Suppression consequenceOf(StoredAlert cause, Map<String, CauseLink> links, Instant now) {
        return suppression(Suppression.Kind.CONSEQUENCE, cause.alert(), now, null)
                .waitingAfter(links.get(cause.alert().id()).waitAfterCause());
    }

    /** Whether a cause that notifies no affected team has fired and is able to suppress an alert, even if another one comes first. */
    public boolean isHiddenForEverybody(Alert alert) {
        return causes.apply(alert.id()).entrySet().stream().anyMatch(link -> {
            StoredAlert cause = link.getValue().notifiesAffected() ? null : open.apply(link.getKey());
            return cause != null
                    && cause.phase().mayStandForOthers()
                    && !flapping.hasRecovered(cause)
                    && outranks(cause.alert(), alert, link.getValue());
        });
    }

    private static boolean outranks(Alert cause, Alert alert, CauseLink link) {
        return cause.severity().compareTo(alert.severity()) >= 0 || link.inhibition();
    }

    /**
     * Whether receivers were notified of the alert. If it was not suppressed for some time since it fired, they were or are about
     * to be: it does not matter whether the notification is planned already.
     */
    static boolean wasAnnounced(StoredAlert life, Instant now) {
        Alert alert = life.alert();
        Suppression before = alert.suppression();
        if (!life.tracking().heard().isEmpty()) {
            return true;
        }
        if (before == null) {
            return alert.firedAt().isBefore(now);
        }
        // an alert that flaps is announced when it begins to, unless it fired just now
        return before.kind() == Suppression.Kind.FLAPPING
                ? before.since().isBefore(now) || alert.firedAt().isBefore(now)
                : before.since().isAfter(alert.firedAt());
    }

    private static Suppression suppression(Suppression.Kind kind, Alert cause, Instant since, Instant until) {
        Suppression.CauseName name = kind == Suppression.Kind.CONSEQUENCE ? Suppression.CauseName.of(cause) : null;
        return new Suppression(kind, cause.id(), null, Incident.name(cause), since, until, null, false, name);
    }

    /** How the suppression of a consequence has ended that {@link #find} finds no longer. */
    Suppression.End end(StoredAlert life, Instant now) {
        StoredAlert cause = open.apply(life.alert().suppression().id());
        if ((cause == null || flapping.recoveredSince(cause, now) != null) && wait.wasInVain(life)) {
            return Suppression.End.UNCONFIRMED;
        }
        return cause == null ? Suppression.End.OVER : Suppression.End.NO_LONGER_APPLIES;
    }

    /** Whether two alerts are in a circle of causes in which the first one comes first. */
    private boolean precedes(Alert alert, Alert cause) {
        if (CAUSE_FIRST.compare(alert, cause) > 0) {
            return false;
        }
        Set<String> seen = new HashSet<>();
        Deque<String> next = new ArrayDeque<>(causes.apply(cause.id()).keySet());
        while (!next.isEmpty()) {
            String id = next.poll();
            if (id.equals(alert.id())) {
                return true;
            }
            if (open.apply(id) != null && seen.add(id)) {
                next.addAll(causes.apply(id).keySet());
            }
        }
        return false;
    }
}
