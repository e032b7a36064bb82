package io.tocsin.monitor.readings;

import io.tocsin.evaluate.LabelChange;
import io.tocsin.evaluate.RuleSession;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Reading;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.settle.AlertSuppressor;
import io.tocsin.tracking.CountedSeries;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import io.tocsin.tracking.TransitionCause;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Continues the alerts on the series of a scrape target that has other labels now. Labels are part of a subject, so an alert on
 * {@code db1/pg_up{job=pg}} moves to {@code db1/pg_up{job=pg, team=db}}. It keeps its id, and with that its incident, acknowledgement,
 * hold and escalation. Series and alerts move together before the rules fire again, so no rule sees one without the other.
 */
public record RelabelledAlerts(
        RuleSession session, AlertRegistry alerts, AlertSuppressor suppressor, Duration defaultTtl) {
    /** Call it only when the rules have settled. They have to settle again afterwards. */
    void follow(LabelChange change, Instant now) {
        List<StoredAlert> lives = new ArrayList<>(alerts.openLives());
        lives.addAll(alerts.mutedLives());
        lives.removeIf(life -> relabelled(life.because(), change).equals(life.because()));
        lives.sort(StoredAlert.OLDEST_FIRST);
        session.relabelledSeries()
                .apply(
                        change,
                        lives.stream()
                                .flatMap(life -> AlertEvidence.facts(life).stream())
                                .toList());
        for (StoredAlert life : lives) {
            Alert alert = relabelled(life, change);
            if (alert.key().equals(life.alert().key()) || alerts.mutedOrOpen(alert.key()) == null) {
                StoredAlert moved = new StoredAlert(alert, life.tracking(), relabelled(life.because(), change));
                alerts.continueAs(life, moved, now);
                if (alert.open()) {
                    suppressor.nodesChanged(moved, TransitionCause.READING, now);
                }
            }
        }
        if (lives.stream().anyMatch(life -> !life.alert().open())) {
            alerts.reassessMuted(now.plus(defaultTtl));
        }
    }

    /** An alert that is about one of the series gets its subject and labels. One about the node, or about a total, keeps its own. */
    private static Alert relabelled(StoredAlert life, LabelChange change) {
        Alert alert = life.alert();
        for (Object fact : AlertEvidence.facts(life)) {
            Reading before = LabelChange.seriesOf(fact);
            if (before != null && before.subject().equals(alert.subject())) {
                Reading after = (Reading) change.applyTo(before);
                Alert moved = alert.under(new AlertKey(alert.key().cluster(), alert.alertType(), after.subject()));
                // a problem that is over is no news for another team
                return life.tracking().clearSince() == null && alert.open() ? labelled(moved, before, after) : moved;
            }
        }
        return alert;
    }

    /** While a target is down, no finding brings the labels of its series. */
    private static Alert labelled(Alert alert, Reading before, Reading after) {
        Map<String, String> labels = new HashMap<>(alert.labels());
        if (!alert.ownLabels().entrySet().containsAll(before.labels().entrySet())) {
            return alert;
        }
        labels.keySet().removeAll(before.labels().keySet());
        labels.putAll(after.labels());
        return alert.labelled(labels, alert.nodeLabels());
    }

    private static List<StoredFinding> relabelled(List<StoredFinding> reasons, LabelChange change) {
        return reasons.stream()
                .map(one -> one.lost(
                                one.lostAt(),
                                one.facts().stream().map(change::applyTo).toList())
                        .counting(relabelled(one.counted(), change)))
                .toList();
    }

    private static CountedSeries relabelled(CountedSeries counted, LabelChange change) {
        return counted == null
                ? null
                : new CountedSeries(
                        counted.readings().stream().map(change::keyOf).toList(),
                        counted.trends().stream().map(change::keyOf).toList(),
                        counted.complete(),
                        counted.ttl(),
                        counted.families());
    }
}
