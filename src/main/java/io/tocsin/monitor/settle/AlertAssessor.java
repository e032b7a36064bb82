package io.tocsin.monitor.settle;

import io.tocsin.evaluate.RuleSession;
import io.tocsin.model.AlertKey;
import io.tocsin.model.FlapDetection;
import io.tocsin.monitor.alert.Decision;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.monitor.causes.CauseLinks;
import io.tocsin.monitor.escalation.RowDelays;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.registry.ShownAlerts;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/** Compares alerts with their findings and with the labels of their nodes, and has them opened, changed or resolved accordingly. */
public final class AlertAssessor {
    private final AlertRegistry alerts;
    private final RuleSession session;
    private final AlertEvidence evidence;
    private final AlertLabels labels;
    private final ShownAlerts shown;
    private final RowDelays delays;
    private final AlertSuppressor suppressor;

    public AlertAssessor(
            AlertRegistry alerts,
            RuleSession session,
            AlertEvidence evidence,
            AlertLabels labels,
            ShownAlerts shown,
            RowDelays delays,
            AlertSuppressor suppressor) {
        this.alerts = alerts;
        this.session = session;
        this.evidence = evidence;
        this.labels = labels;
        this.shown = shown;
        this.delays = delays;
        this.suppressor = suppressor;
    }

    /** Compares the findings of a key with its alert, and opens, changes or resolves the alert accordingly. */
    public void reassess(AlertKey key, TransitionCause cause, Instant now) {
        StoredAlert life = alerts.life(key);
        if (life != null) {
            Signal.Findings findings = evidence.findings(life, cause, now);
            Decision decision = alerts.decideOnFindings(life, findings, now);
            if (updatesLabelsFirst(decision)) {
                reassess(key, cause, now);
                return;
            }
            alerts.apply(labels.label(life, decision), cause, now);
            if (alerts.life(key) != null
                    && labels.differ(life.alert(), alerts.life(key).alert())) {
                labelsChanged(alerts.life(key), cause, now);
            }
            if (alerts.life(key) != null
                    && CauseLinks.hasReportedAgain(alerts.life(key)) != CauseLinks.hasReportedAgain(life)) {
                failedNodeChanged(alerts.life(key));
            }
            if (AlertEvidence.awaitsReading(life)) {
                // a reading that confirms the alert changes nothing else of it
                suppressor.suppress(key, cause, now);
            }
            alerts.schedule(key, now);
            return;
        }
        List<ActiveFinding> standing = evidence.standing(key);
        if (standing.isEmpty()) {
            alerts.unmute(key, now);
        } else if (!alerts.isMuted(key, standing)) {
            alerts.unmute(key, now);
            Decision decision = alerts.decideToOpen(key, evidence.findings(standing, cause), now);
            if (updatesLabelsFirst(decision)) {
                reassess(key, cause, now);
            } else {
                alerts.apply(labels.label(null, decision), now);
            }
        }
    }

    /**
     * Brings the labels of a node up to date if an alert about it fires or rises, as former ones may route that to nobody. Returns whether
     * they may have changed. Other exceptions may apply then, so the decision has to be made again.
     */
    private boolean updatesLabelsFirst(Decision decision) {
        return decision instanceof Decision.Changed changed
                && changed.life().alert().node() != null
                && changed.transitions().stream()
                        .anyMatch(one -> one.kind() == ChangeKind.FIRED || one.kind() == ChangeKind.RAISED)
                && session.nodeUpdates().updateLabelsOf(changed.life().alert().node());
    }

    /** Gives the open alerts the labels that their nodes have now; returns whether the rules have to fire again. */
    boolean relabel(TransitionCause cause, Instant now) {
        List<String> ids = session.nodeUpdates().drainRelabelled();
        for (String id : ids) {
            StoredAlert before = alerts.life(id);
            // an alert whose findings have just ended is labelled when it is reassessed
            boolean stands = before != null
                    && (before.alert().stale()
                            || !evidence.standing(before.alert().key()).isEmpty());
            StoredAlert life = stands ? labels.label(before) : before;
            if (life != before) {
                alerts.replaceIfOpen(life);
                labelsChanged(life, cause, now);
            } else if (life != null && life.alert().node() == null) {
                suppressor.nodesChanged(life, cause, now);
            }
        }
        return !ids.isEmpty();
    }

    /** Has an alert with other labels stored, routed and compared with silences. No transition does that. */
    private void labelsChanged(StoredAlert life, TransitionCause cause, Instant now) {
        alerts.step().labelsChange(life.alert().id(), delays.routes(life));
        alerts.store(life);
        shown.show(life.alert());
        suppressor.nodesChanged(life, cause, now);
    }

    /** Tells the store, the rules and the consequences of an alert that its node is back, or no longer is. No transition does that. */
    private void failedNodeChanged(StoredAlert life) {
        alerts.store(life);
        shown.show(life.alert());
        // they are compared with their causes in the next round, as the same reading may end them in this one
        List.copyOf(session.view().concluded().consequences(life.alert().id())).stream()
                .map(alerts::life)
                .filter(Objects::nonNull)
                .forEach(consequence -> shown.show(consequence.alert()));
    }

    /** Begins or ends the flapping of an alert, by its history and the limits of the rules. */
    void detectFlapping(String alertId, TransitionCause cause, Instant now) {
        StoredAlert life = alerts.life(alertId);
        FlapDetection limits = life == null ? null : session.view().concluded().flapDetection(alertId);
        if (limits != null || life != null && life.tracking().history().flaps()) {
            alerts.apply(alerts.decide(life, new Signal.DetectFlapping(limits), now), cause, now);
            suppressor.suppress(life.alert().key(), cause, now);
        }
    }
}
