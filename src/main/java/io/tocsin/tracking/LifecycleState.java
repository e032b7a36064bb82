package io.tocsin.tracking;

import io.tocsin.model.Finding;
import io.tocsin.model.Severity;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The lifecycle's state of an alert beyond the alert itself, so that a restart continues where it stopped.
 *
 * @param life the number of this alert among those of its key, from 1
 * @param holds since when each of its findings holds
 * @param clearSince since when no finding holds, on evidence; null while one does
 * @param heard receivers that were notified of it and will be of its further changes
 * @param escalatedTo receivers and addresses added by escalation
 * @param passedOver receivers that rules route the alert to but that are not configured
 * @param recovery the recovery actions that were tried
 * @param history the latest changes of its state, and whether it flaps
 * @param reportTo receivers that are still to be told that it fired and ended during a maintenance
 * @param reminders by receiver, when it is notified again unless the alert is acknowledged by then
 * @param schedule how far the escalation of its own route has got
 * @param affected the teams that are or were notified of it because it is the cause of their alerts
 * @param paging what its receivers have last been told, and the people on call whom it counts on
 * @param episode how it belongs to a critical problem that comes and goes; null if it does not
 * @param responses what the acknowledgements and silences of an alert about several nodes were given for; empty for any other alert
 * @param group its part in a group of alerts that probably have the same fault
 */
public record LifecycleState(
        long life,
        List<Hold> holds,
        Instant clearSince,
        Set<String> heard,
        Set<String> escalatedTo,
        Set<String> passedOver,
        RecoveryLog recovery,
        StateHistory history,
        Set<String> reportTo,
        Map<String, Instant> reminders,
        EscalationSchedule schedule,
        List<AffectedTeam> affected,
        PagingState paging,
        Episode episode,
        List<OutageResponse> responses,
        GroupState group) {
    public LifecycleState {
        holds = List.copyOf(holds);
        heard = InternedNameSets.once(heard);
        escalatedTo = InternedNameSets.once(escalatedTo);
        passedOver = Set.copyOf(passedOver);
        reportTo = Set.copyOf(reportTo);
        reminders = Map.copyOf(reminders);
        affected = List.copyOf(affected);
        responses = List.copyOf(responses);
    }

    /**
     * Whether the alert is open although its problem is gone: its windows drain, its quiet time runs, or it flaps and has not fired again. Nothing
     * calls for a person meanwhile.
     */
    public boolean isNormal() {
        return normalSince() != null || history.flapsAndIsClear();
    }

    /** Since when its newest readings are good, whether or not a window still supports a finding; null if they are not. */
    public Instant normalSince() {
        return clearSince != null ? clearSince : Hold.allDrainingSince(holds);
    }

    /** The same after notifications were planned: with other {@link #heard}, {@link #passedOver} and {@link #reminders}. */
    public LifecycleState withReceivers(Set<String> notified, Set<String> missed, Map<String, Instant> due) {
        return new LifecycleState(
                life,
                holds,
                clearSince,
                notified,
                escalatedTo,
                missed,
                recovery,
                history,
                reportTo,
                due,
                schedule,
                affected,
                paging,
                episode,
                responses,
                group);
    }

    /** The same with other people whom the alert counts on. */
    public LifecycleState with(PagingState other) {
        return new LifecycleState(
                life,
                holds,
                clearSince,
                heard,
                escalatedTo,
                passedOver,
                recovery,
                history,
                reportTo,
                reminders,
                schedule,
                affected,
                other,
                episode,
                responses,
                group);
    }

    /** The same with other {@link #responses}. */
    public LifecycleState withResponses(List<OutageResponse> others) {
        return new LifecycleState(
                life,
                holds,
                clearSince,
                heard,
                escalatedTo,
                passedOver,
                recovery,
                history,
                reportTo,
                reminders,
                schedule,
                affected,
                paging,
                episode,
                others,
                group);
    }

    /** The same with another part in a group. */
    public LifecycleState with(GroupState other) {
        return new LifecycleState(
                life,
                holds,
                clearSince,
                heard,
                escalatedTo,
                passedOver,
                recovery,
                history,
                reportTo,
                reminders,
                schedule,
                affected,
                paging,
                episode,
                responses,
                other);
    }

    LifecycleState withEnd(Instant clear, Set<String> toTell) {
        return new LifecycleState(
                life,
                holds,
                clear,
                heard,
                escalatedTo,
                passedOver,
                recovery,
                history,
                toTell,
                reminders,
                schedule,
                affected,
                paging,
                episode,
                responses,
                group);
    }

    /**
     * Since when a rule has held one severity for the key, whatever its value did meanwhile.
     *
     * @param rule the rule's name
     * @param severity the severity
     * @param since the start
     * @param drainingSince since when all findings of the key are {@linkplain Finding#draining draining}; null if one is not
     */
    public record Hold(String rule, Severity severity, Instant since, Instant drainingSince) {
        /** One that is not draining. */
        public Hold(String rule, Severity severity, Instant since) {
            this(rule, severity, since, null);
        }

        /** The same with another {@link #drainingSince}, which may be null. */
        public Hold draining(Instant from) {
            return Objects.equals(from, drainingSince) ? this : new Hold(rule, severity, since, from);
        }

        /** The {@link #drainingSince} that the holds of one key share; null if there are none. */
        public static Instant allDrainingSince(List<Hold> holds) {
            return holds.isEmpty() ? null : holds.get(0).drainingSince;
        }
    }
}
