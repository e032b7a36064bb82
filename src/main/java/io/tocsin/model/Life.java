package io.tocsin.model;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * An alert with everything that is stored about it.
 *
 * @param alert the alert
 * @param tracking the lifecycle's state
 * @param because the reasons as of its latest change, at most 8; a restart restores the readings of an open alert from
 *     here
 */
public record Life(Alert alert, Tracking tracking, List<Because> because) {
    /** By when their alerts began, then by id. */
    public static final Comparator<Life> OLDEST_FIRST = Comparator.comparing(
                    (Life life) -> life.alert().since())
            .thenComparing(life -> life.alert().id());

    public Life {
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

    /**
     * Whether it has resolved, and an alert of its key that fired at an instant would take over its escalation, or the time for which its
     * problem has come and gone. A restart has to read such an alert back.
     */
    public boolean mayBeContinued(Instant now) {
        return awaitsReturn(now) || !alert.open() && historyToItsEnd().isStillCritical(now);
    }

    /**
     * The changes of state that it leaves to the next alert of its key, its own end included. If it ended acknowledged or silenced, the next
     * failure counts as the first. For an alert that is open or has never fired, this is the history of its tracking.
     */
    public StateHistory historyToItsEnd() {
        StateHistory known = tracking.history();
        if (alert.open() || alert.firedAt() == null) {
            return known;
        }
        StateHistory all = known.changes().isEmpty() ? known.with(alert.firedAt(), alert.severity()) : known;
        return (alert.acknowledged() || isSilenced() ? all.answered() : all)
                .with(alert.resolution().at(), null)
                .steady();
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
    public Life with(Alert other) {
        return new Life(other, tracking, because);
    }

    /** The same with another part in a group. */
    public Life with(GroupState other) {
        return other.equals(tracking.group()) ? this : new Life(alert, tracking.with(other), because);
    }

    /** The same with other last words, or other people whom it counts on. */
    public Life with(Paging other) {
        return other.equals(tracking.paging()) ? this : new Life(alert, tracking.with(other), because);
    }

    /** The same with another likely cause or leader. */
    public Life with(GroupLink other) {
        return other.equals(link()) ? this : with(other.on(alert));
    }

    /** Its likely cause and its leader. */
    public GroupLink link() {
        return GroupLink.of(alert);
    }

    /** The same, clear since an instant. */
    public Life clear(Instant since) {
        return new Life(alert, tracking.withEnd(since, tracking.reportTo()), because);
    }

    /** The same with other {@link Tracking#reportTo}. */
    public Life reportingTo(Set<String> receivers) {
        return new Life(alert, tracking.withEnd(tracking.clearSince(), receivers), because);
    }

    /** Whether it has ended during a maintenance, and the report about that is not planned yet. */
    public boolean unreported() {
        return !tracking.reportTo().isEmpty();
    }

    /** When the alert fired, or when its severity rose after that; null while it is pending. */
    public Instant severeSince() {
        Schedule.Rise rise = tracking.schedule().rise();
        return rise == null || alert.firedAt() == null || rise.at().isBefore(alert.firedAt())
                ? alert.firedAt()
                : rise.at();
    }

    /**
     * For how long a critical consequence had come and gone before this alert fired; zero for any other alert. The delay of a row counts that
     * time, as a consequence has no escalation of its own that could keep it.
     */
    public Duration earlierFailures() {
        Instant since = Suppression.isConsequence(alert) && alert.severity() == Severity.CRITICAL
                ? tracking.history().criticalSince()
                : null;
        return since == null || !since.isBefore(alert.firedAt())
                ? Duration.ZERO
                : Duration.between(since, alert.firedAt());
    }
}
