package io.tocsin.monitor.plan;

import io.tocsin.model.Suppression;
import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.ChangeReason;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** All that has happened to one alert in one step. A receiver gets one notification a step, so one of the transitions stands for all. */
public final class AlertChange {
    private static final Set<ChangeKind> OUTWEIGH_A_FALL =
            EnumSet.of(ChangeKind.ESCALATED, ChangeKind.ACKNOWLEDGED, ChangeKind.ACK_EXPIRED);

    /** The changes that flapping holds back. */
    private static final Set<ChangeKind> FLAPS = EnumSet.of(ChangeKind.FIRED, ChangeKind.RAISED, ChangeKind.FELL);

    final List<Transition> transitions;
    final List<RouteEvent> events;

    /** The transition to notify of; null if there is none. */
    final Transition main;

    /** The only names that an escalation goes to; null if it goes to the whole route. */
    final Set<String> stepNames;

    /** Why the notifications of {@link #main} are only recorded in the history; null if they are sent. */
    final Suppression skippedBy;

    /** How the alert was held back until this step; null if it was not. */
    final ChangeReason released;

    final boolean beginsToFlap;
    final boolean hasRevision;

    /**
     * Sums up a step.
     *
     * @param changes the transitions for which notifications are to be planned
     * @param stepNames the names in the steps that are due; null if an escalation goes to the whole route
     * @param hasRevision whether the alert has a new revision. The outbox takes one notification for each revision and receiver
     */
    public AlertChange(
            StoredAlert life,
            List<Transition> changes,
            List<RouteEvent> events,
            Set<String> stepNames,
            boolean hasRevision) {
        Suppression suppression = life.alert().suppression();
        boolean flapping = life.phase().flaps();
        this.released = changes.stream()
                .map(Transition::reason)
                .filter(ChangeReason::heldBack)
                .findFirst()
                .orElse(null);
        this.beginsToFlap =
                flapping && changes.stream().anyMatch(one -> one.at().equals(suppression.since()));
        boolean passes =
                beginsToFlap || flapping && (has(changes, ChangeKind.ACK_EXPIRED) || released == ChangeReason.RELEASED);
        boolean onlyEscalates = flapping && !passes && has(changes, ChangeKind.ESCALATED);
        // a step that has waited for a return comes with that return, of which nobody else is to hear
        this.transitions = onlyEscalates
                ? changes.stream().filter(one -> !FLAPS.contains(one.kind())).toList()
                : changes;
        this.events = events;
        this.main = transitionToNotify(transitions, suppression != null);
        this.stepNames =
                stepNames != null && transitions.stream().allMatch(AlertChange::isOnlyAStep) ? stepNames : null;
        this.skippedBy = needsNoAction() || passes || onlyEscalates ? null : suppression;
        this.hasRevision = hasRevision;
    }

    /** Whether the alert was acknowledged or has ended. */
    boolean needsNoAction() {
        return main != null && !DeliveryPlan.callsForAction(main.kind());
    }

    /** Whether only the number of consequences has changed. */
    boolean onlyGrows() {
        return isGrowth(main);
    }

    /** The person who has asked for an escalation, of the own route or of a team; null if none has. */
    String askedBy() {
        if (main != null && main.kind() == ChangeKind.ESCALATED && main.by() != null) {
            return main.by();
        }
        return events.stream()
                .map(RouteEvent::by)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** The first event of a kind that concerns a route; null if there is none. */
    RouteEvent event(Audience route, RouteEvent.Kind kind) {
        for (RouteEvent one : events) {
            if (one.kind() == kind && one.concerns(route)) {
                return one;
            }
        }
        return null;
    }

    private static boolean has(List<Transition> transitions, ChangeKind kind) {
        return transitions.stream().anyMatch(one -> one.kind() == kind);
    }

    /** Whether a transition gives no one else than the names in a step anything to hear of. */
    private static boolean isOnlyAStep(Transition one) {
        return one.kind() == ChangeKind.ESCALATED || !isNews(one) || isGrowth(one);
    }

    private static boolean isNews(Transition one) {
        return one.kind().told() && !one.recovery() && !one.reminder();
    }

    /** The last one that receivers are notified of, unless an earlier one outweighs it. */
    private static Transition transitionToNotify(List<Transition> transitions, boolean suppressed) {
        Transition main = null;
        for (Transition one : transitions) {
            if (isNews(one) && (main == null || isGrowth(main) || !outweighs(main, one, suppressed))) {
                main = one;
            }
        }
        return main;
    }

    /** Whether the earlier kind has to be announced, because the later one reaches fewer receivers or does not imply it. */
    private static boolean outweighs(Transition earlier, Transition later, boolean suppressed) {
        return earlier.kind() == ChangeKind.FIRED && later.kind() != ChangeKind.RESOLVED
                || earlier.kind() == ChangeKind.RAISED && later.kind() == ChangeKind.ROUTED && suppressed
                || later.kind() == ChangeKind.FELL && OUTWEIGH_A_FALL.contains(earlier.kind())
                || isGrowth(later);
    }

    private static boolean isGrowth(Transition transition) {
        return transition != null && transition.reason() == ChangeReason.CONSEQUENCES;
    }
}
