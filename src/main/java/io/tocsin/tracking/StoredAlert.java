package io.tocsin.tracking;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.GroupLink;
import io.tocsin.model.Resolution;
import io.tocsin.model.SentLabels;
import io.tocsin.model.Suppression;
import io.tocsin.model.Symptom;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * An alert with everything that is stored about it.
 *
 * @param alert the alert
 * @param tracking the lifecycle's state
 * @param because the reasons as of its latest change, at most 8; a restart restores the readings of an open alert from
 *     here
 */
public record StoredAlert(Alert alert, LifecycleState tracking, List<StoredFinding> because) {
    /** By when their alerts began, then by id. */
    public static final Comparator<StoredAlert> OLDEST_FIRST = Comparator.comparing(
                    (StoredAlert life) -> life.alert().since())
            .thenComparing(life -> life.alert().id());

    public StoredAlert {
        because = List.copyOf(because);
    }

    /**
     * Whether it was resolved by hand while its finding held, which has not been clear since: the finding opens no new
     * alert until then.
     */
    public boolean mutes() {
        return alert.resolution() != null && alert.resolution().by() != null && tracking.clearSince() == null;
    }

    /** What the alert may do at present. */
    public AlertPhase phase() {
        return AlertPhase.of(alert.state(), alert.suppression(), tracking.isNormal());
    }

    /** Whether it has resolved, and an alert of its key that fired at an instant would take over its escalation. */
    public boolean awaitsReturn(Instant now) {
        return !alert.open() && tracking.episode() != null && tracking.episode().awaitsReturn(now);
    }

    /** Whether an escalation waits in it for the problem to come back, however long ago that was interrupted. */
    public boolean isInterrupted() {
        return tracking.episode() != null && tracking.episode().interruption() != null;
    }

    /**
     * Whether it has resolved, and has left something to the next alert of its key: an escalation, or the time at which its problem began to
     * come and go. A restart has to read such an alert back.
     */
    public boolean mayBeContinued() {
        return !alert.open() && (isInterrupted() || wholeHistory().criticalSince() != null);
    }

    /** Whether what it {@linkplain #mayBeContinued() has left} still counts for an alert that fires at an instant. */
    public boolean mayBeContinued(Instant now) {
        return awaitsReturn(now) || !alert.open() && wholeHistory().isStillCritical(now);
    }

    /** Whether it has resolved with the record of a silence that was made from it, which goes on holding for a return. */
    public boolean hasEndedUnderAResponse() {
        return !alert.open() && tracking.responses().stream().anyMatch(one -> OutageResponse.isOfASilence(one.id()));
    }

    /**
     * The changes of state of its key, with its own firing and its end, which the tracking may leave out. The next failure counts as the first
     * if it has ended acknowledged or silenced, or by a person or an edit of the rules.
     */
    public StateHistory wholeHistory() {
        StateHistory known = tracking.history();
        if (alert.firedAt() == null) {
            return known;
        }
        StateHistory all = known.changes().isEmpty() ? known.with(alert.firedAt(), alert.severity()) : known;
        if (alert.open()) {
            return all;
        }
        Resolution end = alert.resolution();
        boolean answered =
                alert.acknowledged() || isSilenced() || end.by() != null || end.basis() == Resolution.Basis.RULES;
        return (answered ? all.answered() : all).with(end.at(), null).steady();
    }

    private boolean isSilenced() {
        Suppression.Kind kind =
                alert.suppression() == null ? null : alert.suppression().kind();
        return kind == Suppression.Kind.SILENCE || kind == Suppression.Kind.MAINTENANCE;
    }

    /** Whether an id is its own, or that of an earlier alert of its {@link Episode}. */
    public boolean follows(String alertId) {
        return alert.id().equals(alertId)
                || tracking.episode() != null
                        && tracking.episode().covers(alertId)
                        && AlertKey.number(alertId) <= tracking.life();
    }

    /** Whether it went on with an interrupted escalation at exactly this instant. */
    public boolean resumedAt(Instant at) {
        return tracking.episode() != null && at.equals(tracking.episode().resumedAt());
    }

    /** The same for another revision of the alert. */
    public StoredAlert with(Alert other) {
        return new StoredAlert(other, tracking, because);
    }

    /** The same with another part in a group. */
    public StoredAlert with(GroupState other) {
        return other.equals(tracking.group()) ? this : new StoredAlert(alert, tracking.with(other), because);
    }

    /** The same with other last words, or other people whom it counts on. */
    public StoredAlert with(PagingState other) {
        return other.equals(tracking.paging()) ? this : new StoredAlert(alert, tracking.with(other), because);
    }

    /** The same with another likely cause or leader. */
    public StoredAlert with(GroupLink other) {
        return other.equals(link()) ? this : with(other.on(alert));
    }

    /** Its likely cause and its leader. */
    public GroupLink link() {
        return GroupLink.of(alert);
    }

    /** The same, clear since an instant. */
    public StoredAlert clear(Instant since) {
        return new StoredAlert(alert, tracking.withEnd(since, tracking.reportTo()), because);
    }

    /** The same with other {@link LifecycleState#reportTo}. */
    public StoredAlert reportingTo(Set<String> receivers) {
        return new StoredAlert(alert, tracking.withEnd(tracking.clearSince(), receivers), because);
    }

    /** Whether it has ended during a maintenance, and the report about that is not planned yet. */
    public boolean unreported() {
        return !tracking.reportTo().isEmpty();
    }

    /** When the alert fired, or when its severity rose after that; null while it is pending. */
    public Instant severeSince() {
        EscalationSchedule.Rise rise = tracking.schedule().rise();
        return rise == null || alert.firedAt() == null || rise.at().isBefore(alert.firedAt())
                ? alert.firedAt()
                : rise.at();
    }

    /**
     * When the problem of a consequence that comes and goes first became critical; null if it has not been critical lately, and for any other
     * alert. The delay of a row counts from then, as a consequence has no escalation of its own that could keep that time.
     */
    public Instant firstFailure() {
        return Suppression.isConsequence(alert) ? tracking.history().criticalSince() : null;
    }

    /** The same with its {@link Symptom#sent}, which earlier versions did not store; the same object if nothing is missing. */
    public StoredAlert withSentLabels() {
        for (StoredFinding one : alert.symptom().sent() == null ? because : List.<StoredFinding>of()) {
            Map<String, String> sent = SentLabels.of(alert.alertType(), one.facts());
            if (sent != null) {
                return with(alert.saying(alert.symptom().withSent(sent)));
            }
        }
        return this;
    }
}
