package io.tocsin.monitor.settle;

import io.tocsin.evaluate.SessionView;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Reading;
import io.tocsin.monitor.earlier.LegacySubject;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.StoredAlert;
import java.util.HashSet;
import java.util.Set;

/** Continues restored alerts whose series have another subject now, so that they neither resolve nor fire a second time. */
public final class FormerSubjects {
    private final AlertRegistry alerts;
    private final SessionView session;
    private final AlertEvidence evidence;

    /** The keys of the restored alerts that {@link LegacySubject} may find. */
    private final Set<AlertKey> restoredKeys = new HashSet<>();

    public FormerSubjects(AlertRegistry alerts, SessionView session, AlertEvidence evidence, ClusterSnapshot restored) {
        this.alerts = alerts;
        this.session = session;
        this.evidence = evidence;
        restored.muted().forEach(life -> restoredKeys.add(life.alert().key()));
        restored.open().forEach(life -> restoredKeys.add(life.alert().key()));
    }

    /**
     * Gives keys the alerts that an earlier version, or one with other {@code telemetry.info_labels}, opened for the same series
     * under other subjects. Call it before any of the keys is reassessed: a former subject has no findings, which would end its
     * alert.
     */
    void continueFormer(Set<AlertKey> keys) {
        for (AlertKey key : restoredKeys.isEmpty() ? Set.<AlertKey>of() : keys) {
            if (alerts.life(key) == null) {
                continueFormer(key);
            }
        }
    }

    private void continueFormer(AlertKey key) {
        for (ActiveFinding one : evidence.standing(key)) {
            for (Object fact : one.facts()) {
                if (continueFormer(key, LegacySubject.of(fact), fact)) {
                    return;
                }
                if (fact instanceof ExternalAlert alert
                        && alert.failedNode() != null
                        && continueFormer(key, alert.aboutCluster().subject(), fact)) {
                    return;
                }
                for (Reading former : session.lookup().continuedBy(fact)) {
                    if (continueFormer(key, former.subject(), former)) {
                        return;
                    }
                }
            }
        }
    }

    private boolean continueFormer(AlertKey key, String subject, Object fact) {
        AlertKey former = new AlertKey(key.cluster(), key.alertType(), subject);
        return subject != null
                && !former.equals(key)
                && restoredKeys.contains(former)
                && evidence.standing(former).isEmpty()
                && rename(former, key, fact);
    }

    private boolean rename(AlertKey former, AlertKey key, Object fact) {
        StoredAlert life = alerts.mutedOrOpen(former);
        if (life == null || life.because().stream().noneMatch(because -> LegacySubject.reads(because, fact))) {
            return false;
        }
        restoredKeys.remove(former);
        Alert alert = fact instanceof ExternalAlert one && one.failedNode() != null
                ? life.alert().under(key, one.failedNode())
                : life.alert().under(key);
        alerts.move(former, new StoredAlert(alert, life.tracking(), LegacySubject.withoutTrends(life, fact)));
        return true;
    }
}
