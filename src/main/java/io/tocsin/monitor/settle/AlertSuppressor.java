package io.tocsin.monitor.settle;

import io.tocsin.evaluate.SessionView;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.Outage;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.alert.CauseChain;
import io.tocsin.monitor.alert.Deadlines;
import io.tocsin.monitor.alert.Decision;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.monitor.causes.CauseLinks;
import io.tocsin.monitor.causes.FlappingCauses;
import io.tocsin.monitor.causes.InhibitionExpiry;
import io.tocsin.monitor.causes.SuppressionFinder;
import io.tocsin.monitor.coverage.SeveralNodes;
import io.tocsin.monitor.notifications.AlertNotifications;
import io.tocsin.monitor.registry.AlertFollower;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.registry.ShownAlerts;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * Suppresses and releases the open alerts of one cluster. {@link SuppressionFinder} says what holds an alert back, and this class
 * applies the difference, also to the alert's consequences.
 */
public final class AlertSuppressor implements AlertFollower {
    private static final Set<ChangeKind> MATTER_TO_CONSEQUENCES =
            EnumSet.of(ChangeKind.FIRED, ChangeKind.RAISED, ChangeKind.FELL, ChangeKind.STALE);

    private final AlertRegistry alerts;
    private final SessionView session;
    private final ShownAlerts shown;
    private final SuppressionFinder suppressions;
    private final InhibitionExpiry expiry;
    private final FlappingCauses flapping;
    private final AlertEscalator escalator;
    private final AlertNotifications notifications;

    public AlertSuppressor(
            AlertRegistry alerts,
            SessionView session,
            ShownAlerts shown,
            SuppressionFinder suppressions,
            InhibitionExpiry expiry,
            FlappingCauses flapping,
            AlertEscalator escalator,
            AlertNotifications notifications) {
        this.alerts = alerts;
        this.session = session;
        this.shown = shown;
        this.suppressions = suppressions;
        this.expiry = expiry;
        this.flapping = flapping;
        this.escalator = escalator;
        this.notifications = notifications;
    }

    /** Puts silences in force, and suppresses and releases the open alerts accordingly. */
    public void useSilences(SilenceIndex other, TransitionCause cause, Instant now) {
        suppressions.useSilences(other, now);
        List<StoredAlert> open = new ArrayList<>(alerts.openLives());
        // whether a cause may hold back an alert of Prometheus depends on what holds back that cause, so this is
        // settled first
        open.sort(Comparator.comparing(
                life -> CauseLinks.isFromPrometheus(life) && life.alert().suppression() == null));
        for (StoredAlert life : open) {
            if (suppress(life.alert().key(), cause, now)) {
                escalator.escalate(life.alert().id(), now, false);
                if (SeveralNodes.isAboutSeveral(life.alert())) {
                    coverageChanged(life.alert().id(), now);
                }
            }
        }
        notifications.reportDue(other, now);
    }

    /** When {@link #runDeadlines} has to be called next; null if nothing is due. */
    Instant nextDeadline() {
        return Deadlines.earliest(suppressions.nextSilence(), expiry.nextReview());
    }

    /** Applies the silences and maintenance windows that have begun, and ends the inhibitions whose sources have expired. */
    void runDeadlines(Instant now) {
        Instant nextSilence = suppressions.nextSilence();
        if (nextSilence != null && !nextSilence.isAfter(now)) {
            useSilences(suppressions.silences(), TransitionCause.DEADLINE, now);
        }
        expiry.due(now).forEach(id -> inhibitionChanged(id, TransitionCause.DEADLINE, now));
    }

    /** A target that another cause still suppresses does not change, but its team may have to be notified of that cause now. */
    private void inhibitionChanged(String targetId, TransitionCause cause, Instant now) {
        causesChanged(targetId, cause, now);
        escalator.escalate(targetId, now, false);
    }

    /** Compares an alert that has just changed, and its consequences, with silences and causes. */
    @Override
    public void changed(Decision.Changed changed, StoredAlert stored, TransitionCause cause, Instant now) {
        Alert alert = changed.life().alert();
        AlertKey key = alert.key();
        if (!changed.transitions().isEmpty()) {
            suppress(key, changed.transitions().get(0).cause(), now);
            reconsiderConsequences(changed.transitions(), now);
            reviewOutageAbove(alert);
        } else if (alert.suppression() != null) {
            suppress(key, cause, now);
        }
        if (changed.life().tracking().history().flapsAndIsClear()) {
            for (String id : new TreeSet<>(session.concluded().consequences(alert.id()))) {
                if (session.concluded().inhibits(alert.id(), id)) {
                    inhibitionChanged(id, cause, now);
                }
            }
        }
        if (alert.open()) {
            reviewIfRecovered(changed.life(), new HashSet<>(), now);
        }
    }

    /**
     * Has the alerts that a cause holds compared with it if it counts as recovered, which no transition says. That happens in the next
     * round, as the reading that has ended the outage may end them in this one.
     */
    private void reviewIfRecovered(StoredAlert cause, Set<String> seen, Instant now) {
        String causeId = cause.alert().id();
        if (session.concluded().consequences(causeId).isEmpty()
                || !seen.add(causeId)
                || flapping.recoveredSince(cause, now) == null) {
            return;
        }
        for (StoredAlert life : consequences(causeId)) {
            Alert alert = life.alert();
            if (life.tracking().clearSince() != null) {
                reviewIfRecovered(life, seen, now);
            } else if (Suppression.isConsequence(alert) && !alert.suppression().awaitsReading()) {
                shown.show(alert);
            }
        }
    }

    /** A place holds an outage back only while its responses cover all critical losses. One look in the next round does for all of them. */
    private void reviewOutageAbove(Alert alert) {
        if (alert.severity() == Severity.CRITICAL && alert.node() != null && Suppression.isConsequence(alert)) {
            session.concluded().causes(alert.id()).stream()
                    .map(alerts::life)
                    .filter(cause ->
                            cause != null && Outage.isAbout(cause.alert()) && Suppression.isConsequence(cause.alert()))
                    .filter(outage -> CauseChain.from(outage, alerts::life).members().stream()
                            .skip(1)
                            .anyMatch(above -> !above.tracking().responses().isEmpty()))
                    .forEach(outage -> shown.show(outage.alert()));
        }
    }

    /** The open alerts that rules name as consequences of one, in the order of their ids. */
    private List<StoredAlert> consequences(String causeId) {
        return session.concluded().consequences(causeId).stream()
                .sorted()
                .map(alerts::life)
                .filter(Objects::nonNull)
                .toList();
    }

    /** Compares an alert with silences, and then its consequences, which it may hide no longer. */
    public void nodesChanged(StoredAlert life, TransitionCause cause, Instant now) {
        String id = life.alert().id();
        if (suppress(life.alert().key(), cause, now)) {
            escalator.escalate(id, now, false);
        }
        if (suppressions.silences().isEmpty()) {
            return;
        }
        if (life.alert().node() == null) {
            new TreeSet<>(session.concluded().consequences(id)).forEach(other -> causesChanged(other, cause, now));
        } else {
            // in the next round, as those about the same node may still get its new labels in this one
            consequences(id).forEach(other -> shown.show(other.alert()));
        }
    }

    /** Compares the consequences of an alert with it, as a response to it may not cover all of them. */
    public void coverageChanged(String causeId, Instant now) {
        consequences(causeId).forEach(life -> causesChanged(life.alert().id(), TransitionCause.COMMAND, now));
        // the response also has to cover what lies below a rack or an outage that the alert holds back
        consequences(causeId).stream()
                .filter(life -> life.alert().node() == null)
                .flatMap(life -> consequences(life.alert().id()).stream())
                .forEach(life -> causesChanged(life.alert().id(), TransitionCause.COMMAND, now));
    }

    /** Compares an alert with what the rules say of its causes; returns whether it is suppressed in another way now. */
    boolean causesChanged(String alertId, TransitionCause cause, Instant now) {
        suppressions.useCauses();
        StoredAlert life = alerts.life(alertId);
        return life != null
                && (life.alert().suppression() != null
                        || !session.concluded().causes(alertId).isEmpty())
                && suppress(life.alert().key(), cause, now);
    }

    /** Compares an alert with silences and causes; returns whether it is suppressed in another way now. */
    boolean suppress(AlertKey key, TransitionCause cause, Instant now) {
        return suppress(key, cause, false, now);
    }

    /** The same, with its likely causes if the rules have settled. */
    boolean suppress(AlertKey key, TransitionCause cause, boolean settled, Instant now) {
        StoredAlert life = alerts.life(key);
        if (life == null || life.alert().state() == AlertState.PENDING) {
            return false;
        }
        Suppression before = life.alert().suppression();
        Suppression present = suppressions.find(life, cause, settled, now);
        if (present == null ? before == null : present.sameAs(before)) {
            if (present != null && !Objects.equals(present.waitAfter(), before.waitAfter())) {
                // the rule was edited, or an earlier release has stored the alert: that is no news
                alerts.replaceAndStore(life.with(life.alert().suppressed(before.waitingAfter(present.waitAfter()))));
            }
            return false;
        }
        Suppression.End end = present == null ? suppressions.end(life, now) : null;
        Decision decision = alerts.decide(life, new Signal.Suppress(present, end, cause), now);
        alerts.apply(decision, cause, now);
        if (present == null && life.alert().incidentId() == null && alerts.life(key) != null) {
            notifications.forgetFormerIncident(alerts.life(key), now);
        }
        if (present != null && present.kind() == Suppression.Kind.CONSEQUENCE && !isInhibitedLate(life, present)) {
            notifications.becameConsequence(alerts.life(key), present.id(), now);
        }
        if (present != null && present.isByAlert() || before != null && before.isByAlert()) {
            reconsiderChain(life.alert().id(), cause, new HashSet<>(), now);
        }
        if (SeveralNodes.isPlace(life.alert())
                && before != null
                && !before.isByAlert()
                && present != null
                && present.isByAlert()) {
            // its silence has covered whatever died there, but an outage stands only for its own wave
            coverageChanged(life.alert().id(), now);
        }
        if (present == null && before.kind() == Suppression.Kind.FLAPPING) {
            // it is a lasting outage now, and stands for the alerts that it has left alone while it came and went
            consequences(life.alert().id()).forEach(other -> shown.show(other.alert()));
        }
        return decision instanceof Decision.Changed;
    }

    /**
     * Whether an inhibition has begun for an alert that was notified already. Its source is announced like any other alert, so it
     * must take over neither the messages nor the incident of its target.
     */
    private boolean isInhibitedLate(StoredAlert target, Suppression suppression) {
        return !target.tracking().heard().isEmpty()
                && session.concluded().inhibits(suppression.id(), target.alert().id());
    }

    /** Compares the alerts of Prometheus below one with their causes, as another alert stands at the top of their chain now. */
    private void reconsiderChain(String causeId, TransitionCause cause, Set<String> seen, Instant now) {
        for (String id : new TreeSet<>(session.concluded().consequences(causeId))) {
            if (seen.add(id)) {
                if (CauseLinks.isFromPrometheus(alerts.life(id))) {
                    causesChanged(id, cause, now);
                } else {
                    reconsiderChain(id, cause, seen, now);
                }
            }
        }
    }

    /** Compares the consequences of an alert with it after it fired, its severity changed or its readings expired or returned. */
    private void reconsiderConsequences(List<Transition> transitions, Instant now) {
        for (Transition transition : transitions) {
            boolean matters = MATTER_TO_CONSEQUENCES.contains(transition.kind());
            if (matters || transition.kind() == ChangeKind.FRESH) {
                // in the same order after a reload or restart
                for (String id : new TreeSet<>(session.concluded().consequences(transition.alertId()))) {
                    if (session.concluded().inhibits(transition.alertId(), id)) {
                        inhibitionChanged(id, transition.cause(), now);
                    } else if (matters) {
                        causesChanged(id, transition.cause(), now);
                    }
                }
            }
        }
    }
}
