package io.tocsin.monitor;

import io.tocsin.evaluate.EventFacts;
import io.tocsin.evaluate.RuleSession;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.VaryingLabel;
import io.tocsin.model.Reading;
import io.tocsin.model.Source;
import io.tocsin.monitor.earlier.StoredGuesses;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.evidence.AlertSenders;
import io.tocsin.monitor.evidence.ChangedRules;
import io.tocsin.monitor.evidence.InternalFindings;
import io.tocsin.monitor.evidence.RetitledRules;
import io.tocsin.monitor.plan.LastWords;
import io.tocsin.monitor.readings.ClockFindings;
import io.tocsin.monitor.readings.Replicas;
import io.tocsin.monitor.webhooks.WebhookKeys;
import io.tocsin.oncall.Recipients;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Brings what is stored of a cluster back into a new monitor: first its sources, then its readings, then the alerts. */
final class MonitorRestore {
    private final RuleSession session;
    private final ClusterSnapshot restored;
    private final Instant now;

    MonitorRestore(RuleSession session, ClusterSnapshot restored, Instant now) {
        this.session = session;
        this.restored = restored;
        this.now = now;
    }

    /** Restores the nodes and checks, and which of them were silent. */
    void sources() {
        restored.sources().forEach(source -> session.view().sources().restore(source, now));
        restored.open().stream()
                .flatMap(life -> AlertEvidence.facts(life).stream())
                .filter(Source.class::isInstance)
                .forEach(fact -> session.view().sources().restoreLabels((Source) fact));
        restored.open().stream()
                .filter(life -> life.tracking().clearSince() == null)
                .flatMap(life -> AlertEvidence.facts(life).stream())
                .filter(Source.class::isInstance)
                .forEach(fact -> session.view().sources().restoreUnheard((Source) fact));
        restored.open().stream()
                .map(StoredAlert::alert)
                .filter(alert -> alert.node() == null)
                .forEach(alert -> session.saved().restoreSilentNodes(alert.subject()));
    }

    /**
     * Restores the readings that last with their own age, and the others behind the open alerts as not fresh. Returns who has sent those
     * of other systems.
     */
    AlertSenders readings() {
        AlertSenders senders = new AlertSenders(session.view().lookup(), now);
        List<Reading> behindAlerts = AlertEvidence.latestReadings(restored.open());
        Set<String> evidence = behindAlerts.stream().map(Reading::key).collect(Collectors.toSet());
        for (Reading reading : restored.readings()) {
            if (!WebhookKeys.isOwn(reading)
                    && !Replicas.isOwn(reading)
                    && !EventFacts.isOwn(reading)
                    && session.saved().restoreLasting(reading, evidence.contains(reading.key()))) {
                senders.restore(reading);
            }
        }
        for (Reading reading : behindAlerts) {
            session.saved().restore(reading, now);
            senders.restore(reading);
        }
        return senders;
    }

    /**
     * Has the parts go on with the stored alerts, and compares those with the rules and silences of today.
     *
     * @param rulesChanged whether a rule that supports an alert was edited or removed since it was stored
     */
    void alerts(MonitorParts parts, MonitorSettings settings, Predicate<StoredAlert> rulesChanged) {
        restored.recovered().forEach(parts.recoveries::count);
        restored.open().forEach(parts.nodeResolver::restore);
        parts.settleLoop.excludeStuck(settings.stuck());
        restored.open().forEach(life -> ClockFindings.restore(life.alert(), parts.late, now));
        parts.telemetryFindings.clockJumped(ClockFindings.jumps(restored.open()));
        parts.telemetryFindings.updateClockFindings();
        reassess(parts, settings, rulesChanged);
    }

    private void reassess(MonitorParts parts, MonitorSettings settings, Predicate<StoredAlert> rulesChanged) {
        AlertEvidence evidence = parts.evidence;
        parts.alerts.step().collapseEscalations();
        parts.suppressor.useSilences(settings.silences(), TransitionCause.RESTORE, now);
        for (StoredAlert life : restored.open()) {
            parts.recoveries.restore(life, now);
            if (life.alert().alertType().equals(InternalFindings.RECOVERY_OFF)) {
                evidence.assume(InternalFindings.recoveryOff(
                        life.alert().node(), life.alert().message()));
            } else if (life.alert().alertType().equals(InternalFindings.LABEL_VARIES)) {
                VaryingLabel label = InternalFindings.label(life.alert());
                session.varyingLabels().add(label, now.toEpochMilli());
                evidence.labelVaries(label, true);
            } else if (life.alert().alertType().equals(InternalFindings.WINDOW_LIMIT)) {
                long until = now.plus(settings.session().defaultTtl()).toEpochMilli();
                session.windowLimits()
                        .report(life.alert().subject(), life.alert().message(), until);
            } else if (life.alert().alertType().equals(InternalFindings.ROW_SPELLING)) {
                session.spellings().restore(InternalFindings.spellings(life.alert()));
                evidence.assume(InternalFindings.misspelled(life.alert()));
            } else if (InternalFindings.isReported(life.alert())) {
                evidence.restoreReported(life.alert(), now);
            }
        }
        parts.webhooks.restore(restored.open(), now);
        parts.pages.restore(restored.open());
        parts.telemetryFindings.updateNameFindings();
        parts.settleLoop.settle(TransitionCause.RESTORE, now);
        for (StoredAlert life : restored.open()) {
            TransitionCause cause = rulesChanged.test(life) && AlertEvidence.reproducible(life)
                    ? TransitionCause.RULES
                    : TransitionCause.RESTORE;
            parts.assessor.reassess(life.alert().key(), cause, now);
            parts.escalator.escalate(life.alert().id(), now, false);
        }
        parts.settleLoop.settle(TransitionCause.RESTORE, now);
        parts.alerts.reassessMuted(now.plus(settings.session().defaultTtl()));
    }

    /**
     * Earlier versions stored a derived health among the reasons of an alert as if it were a reading, let a guess suppress it, and
     * kept no last words. Rules may also have got other titles meanwhile.
     */
    static ClusterSnapshot inPresentForm(
            ClusterSnapshot stored,
            RuleSet rules,
            Predicate<StoredAlert> rulesChanged,
            Recipients recipients,
            Instant now) {
        RetitledRules titles = new RetitledRules(rules);
        List<StoredAlert> open = stored.open().stream()
                .map(life -> titles.follow(
                        life, rule -> rulesChanged instanceof ChangedRules history && history.existed(life, rule)))
                .map(life -> new StoredAlert(
                        life.alert(),
                        life.tracking(),
                        life.because().stream()
                                .map(StoredFinding::withDerivedAsText)
                                .toList()))
                .toList();
        return new ClusterSnapshot(
                        stored.epoch(),
                        StoredGuesses.asGroups(open).stream()
                                .map(life -> LastWords.completed(life, recipients, now))
                                .toList(),
                        stored.lives(),
                        stored.sources(),
                        stored.fired(),
                        stored.muted(),
                        stored.recovered(),
                        stored.lifeFloor(),
                        stored.unreported())
                .withInterrupted(stored.interrupted())
                .withChanges(stored.changes())
                .withReadings(stored.readings());
    }
}
