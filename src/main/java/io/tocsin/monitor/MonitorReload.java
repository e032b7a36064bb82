package io.tocsin.monitor;

import io.tocsin.evaluate.RuleFault;
import io.tocsin.evaluate.RuleSession;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.monitor.alert.Lifecycle;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.evidence.RetitledRules;
import io.tocsin.monitor.notifications.OutputSettings;
import io.tocsin.monitor.plan.Rerouting;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Takes the open alerts of a monitor over to changed rules and receivers. The monitor runs its deadlines afterwards. */
final class MonitorReload {
    private final RuleSession session;
    private final MonitorParts parts;

    private final AlertRegistry alerts;
    private final AlertEvidence evidence;

    MonitorReload(RuleSession session, MonitorParts parts) {
        this.session = session;
        this.parts = parts;
        this.alerts = parts.alerts;
        this.evidence = parts.evidence;
    }

    /** Puts rules in force; see {@link ClusterMonitor#reload(RuleSet, Instant)}. */
    void changeRules(RuleSet rules, Instant now) {
        changeRules(rules, () -> {}, now);
    }

    /** The keys of the open alerts that have a finding. */
    Set<AlertKey> found() {
        return alerts.openLives().stream()
                .map(life -> life.alert().key())
                .filter(key -> !evidence.standing(key).isEmpty())
                .collect(Collectors.toSet());
    }

    /**
     * Puts rules in force, and moves the alerts to receivers that have just changed.
     *
     * @param found as {@link #found} was before the receivers changed
     */
    void changeRules(RuleSet rules, Set<AlertKey> found, Recipients recipients, OutputSettings outputs, Instant now) {
        Runnable reroute = () -> {
            parts.settleLoop.fireRules();
            // an alert that the new rules do not find is announced to nobody
            Set<AlertKey> ending = new HashSet<>(found);
            ending.removeIf(key -> !evidence.standing(key).isEmpty());
            reroute(ending, recipients, outputs, now);
        };
        changeRules(rules, reroute, now);
    }

    /** @param beforeAlertsChange runs when the session has the rules, and no alert has followed them yet */
    private void changeRules(RuleSet rules, Runnable beforeAlertsChange, Instant now) {
        parts.counters.forgetFaults();
        List<AlertKey> unconfirmed = alerts.openLives().stream()
                .filter(life -> life.alert().stale() && life.tracking().clearSince() == null)
                .map(life -> life.alert().key())
                .filter(key -> evidence.standing(key).isEmpty())
                .toList();
        alerts.step().collapseEscalations();
        alerts.useLifecycle(new Lifecycle(rules.hash()));
        alerts.openLives().forEach(life -> parts.affected.changed(life.alert().id()));
        passOnKeptAlerts(rules);
        evidence.useRules(rules);
        try {
            session.reload(rules);
        } catch (RuntimeException | StackOverflowError thrown) {
            parts.settleLoop.quarantine(RuleFault.of(thrown));
        }
        parts.telemetryFindings.updateSpellings();
        beforeAlertsChange.run();
        parts.settleLoop.settle(TransitionCause.RULES, now);
        for (AlertKey key : unconfirmed) {
            StoredAlert life = alerts.life(key);
            if (life != null && evidence.endedByRuleChange(life)) {
                parts.assessor.reassess(key, TransitionCause.RULES, now);
            }
        }
        parts.settleLoop.settle(TransitionCause.RULES, now);
    }

    /** Lets the new rules see which of them hold an alert. Other reasons are no transition, so its fact may not say that yet. */
    private void passOnKeptAlerts(RuleSet rules) {
        RetitledRules titles = new RetitledRules(rules);
        RuleSet former = session.view().rules();
        for (StoredAlert life :
                alerts.openLives().stream().filter(RetitledRules::isKept).toList()) {
            StoredAlert followed = titles.follow(life, rule -> former.written(rule) != null);
            if (followed != life) {
                alerts.replaceIfOpen(followed);
                alerts.store(followed);
            }
            parts.shown.show(followed.alert());
        }
    }

    /** Moves the fired alerts to the receivers in force; those that are about to end only leave the removed ones. */
    void reroute(Set<AlertKey> ending, Recipients recipients, OutputSettings outputs, Instant now) {
        List<String> fired = alerts.openLives().stream()
                .filter(life -> life.alert().state() != AlertState.PENDING)
                .sorted(StoredAlert.OLDEST_FIRST)
                .map(life -> life.alert().id())
                .toList();
        for (String id : fired) {
            StoredAlert life = alerts.life(id);
            boolean ends = ending.contains(life.alert().key());
            Set<String> routes = ends ? Set.of() : parts.routing.routes(life);
            parts.notifications.reroute(life, new Rerouting(life, routes, recipients, outputs.removed(), now), now);
            if (!ends) {
                // a row of a table of routes counts only while its receivers exist
                parts.escalator.escalate(id, now, false);
                parts.recoveries.review(id, now);
            }
        }
    }
}
