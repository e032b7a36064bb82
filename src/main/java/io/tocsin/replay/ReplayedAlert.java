package io.tocsin.replay;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.GroupLink;
import io.tocsin.model.Severity;
import io.tocsin.monitor.simulate.Delivery;
import io.tocsin.tracking.AlertPhase;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.StoredFinding;
import io.tocsin.tracking.Transition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One alert of a replay with its changes and notifications. */
public final class ReplayedAlert {
    /**
     * A change of the alert.
     *
     * @param severity the severity after it
     * @param level the escalation level after it
     */
    public record Change(Transition transition, Severity severity, int level) {}

    private final List<Change> changes = new ArrayList<>();
    private final List<Notification> notifications = new ArrayList<>();
    private final List<Delivery> accepted = new ArrayList<>();
    private final List<Notification> suppressed = new ArrayList<>();
    private final Map<String, StoredFinding> reasons = new LinkedHashMap<>();
    private Alert last;
    private Severity worst;

    ReplayedAlert(Alert alert) {
        this.last = alert;
        this.worst = alert.severity();
    }

    void add(Alert alert, Transition transition) {
        // a pending alert has the severity of its worst finding, whose hold may never end
        if (last.state() == AlertState.PENDING || alert.severity().compareTo(worst) > 0) {
            worst = alert.severity();
        }
        last = alert;
        changes.add(new Change(transition, alert.severity(), alert.level()));
    }

    void add(StoredFinding reason) {
        reasons.putIfAbsent(reason.rule().name(), reason);
    }

    /** The first reason that each of its rules gave. */
    public List<StoredFinding> reasons() {
        return List.copyOf(reasons.values());
    }

    void add(Notification notification) {
        notifications.add(notification);
        if (notification.change() == ChangeKind.FIRED) {
            // what was held back until now is sent
            suppressed.removeIf(one -> one.receiver().equals(notification.receiver())
                    && !AlertPhase.of(one.alert()).flaps());
        }
    }

    /** Adds a notification that was not sent because the alert was suppressed, or another one has paged for it. */
    void addSuppressed(Notification notification) {
        if (notification.alert().suppression() != null
                || GroupLink.of(notification.alert()).follows()) {
            suppressed.add(notification);
        }
    }

    /** The notifications that were not sent, and were not made up for later. */
    public List<Notification> suppressed() {
        return suppressed;
    }

    public String id() {
        return last.id();
    }

    public AlertKey key() {
        return last.key();
    }

    /** The alert after its last change. */
    public Alert last() {
        return last;
    }

    /** The highest severity that it had since it fired. */
    public Severity worst() {
        return worst;
    }

    public List<Change> changes() {
        return changes;
    }

    void add(Delivery delivery) {
        accepted.add(delivery);
    }

    /** What receivers got, oldest first. */
    public List<Delivery> delivered() {
        return accepted.stream().filter(one -> !one.continues()).toList();
    }

    /** What receivers got, and what an earlier message about a consequence stood for, oldest first. */
    public List<Delivery> accepted() {
        return accepted;
    }

    /** The notifications that were planned, whether or not they were {@linkplain #delivered delivered}. */
    public List<Notification> notifications() {
        return notifications;
    }

    public boolean fired() {
        return last.firedAt() != null;
    }

    /** When its condition began, which is before it fired if it was held. */
    public Instant since() {
        return last.since();
    }

    public Instant firedAt() {
        return last.firedAt();
    }

    public boolean resolved() {
        return last.state() == AlertState.RESOLVED;
    }

    /** When it resolved; the given instant for an open alert. */
    public Instant end(Instant ifOpen) {
        return resolved() ? last.resolution().at() : ifOpen;
    }

    /** How long it fired between two instants. */
    public Duration firing(Instant begin, Instant end) {
        Instant from = firedAt().isBefore(begin) ? begin : firedAt();
        Duration firing = Duration.between(from, end(end));
        return firing.isNegative() ? Duration.ZERO : firing;
    }

    /** How often it escalated within the replay. */
    public long escalations() {
        return changes.stream()
                .filter(change -> change.transition().kind() == ChangeKind.ESCALATED)
                .count();
    }
}
