package io.tocsin.monitor;

import io.tocsin.evaluate.RuleFault;
import io.tocsin.evaluate.RuleSession;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Cause;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.Head;
import io.tocsin.model.Life;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Fires the rules and updates the alerts in turn until nothing changes: rules react to alerts as well as to readings. A
 * rule that fails, or that keeps the loop from ending, is quarantined.
 */
final class SettleLoop {
    private static final int MAX_ROUNDS = 8;

    /** How often one alert may be suppressed and released at once. */
    private static final int MAX_SUPPRESSIONS = 20;

    /** Levels that one alert may climb at once when its escalations are overdue; further ones count from now on. */
    private static final int MAX_OVERDUE_LEVELS = 200;

    /** Far more than outages and affected teams need to settle; what is left then is handled by the next run. */
    private static final int MAX_TEAM_ROUNDS = 200;

    private static final int MAX_UNEXPLAINED_FAULTS = 3;

    private final MonitorSettings settings;
    private final RuleSession session;
    private final AlertEvidence evidence;
    private final AlertRegistry alerts;
    private final RecoveryPlanner recoveries;
    private final ClusterCounters counters;
    private final NodeFailures nodeFailures;

    /** As {@link RuleSession#health} was after the last run. */
    private ClusterHealth health;

    private int unexplainedFaults;

    SettleLoop(
            MonitorSettings settings,
            RuleSession session,
            AlertEvidence evidence,
            AlertRegistry alerts,
            RecoveryPlanner recoveries,
            NodeFailures nodeFailures,
            ClusterCounters counters) {
        this.settings = settings;
        this.session = session;
        this.evidence = evidence;
        this.alerts = alerts;
        this.recoveries = recoveries;
        this.nodeFailures = nodeFailures;
        this.counters = counters;
    }

    /**
     * Runs until neither findings nor alerts change.
     *
     * @param trigger what made the rules run; every transition carries it
     */
    void settle(Cause trigger, Instant now) {
        Cause causeAfterFault = trigger == Cause.RULES ? trigger : Cause.RESTORE;
        Cause cause = trigger;
        EndlessRuleDetector endlessRules = new EndlessRuleDetector();
        Set<AlertKey> changedKeys = new LinkedHashSet<>();
        Set<String> changedAlerts = new LinkedHashSet<>();
        int teamRounds = 0;
        alerts.outages().followRules(now);
        while (true) {
            try {
                session.fire();
            } catch (RuleFault fault) {
                quarantine(fault);
                cause = causeAfterFault;
                continue;
            }
            if (alerts.relabel(cause, now)) {
                continue;
            }
            changedKeys.addAll(session.conclusions().drainKeys());
            changedKeys.addAll(evidence.drainChangedKeys());
            changedAlerts.addAll(session.conclusions().drainAlerts());
            if (changedKeys.isEmpty() && changedAlerts.isEmpty()) {
                if (++teamRounds <= MAX_TEAM_ROUNDS
                        && (alerts.outages().update(now) || alerts.affected().update(cause, now))) {
                    continue;
                }
                if (alerts.notifications().standIn(trigger, now)) {
                    continue;
                }
                break;
            }
            String endless = endlessRules.find(changedKeys, changedAlerts);
            if (endless != null) {
                // the changed keys are kept until the session has fired without that rule
                quarantine(InternalFindings.endless(endless));
                cause = causeAfterFault;
                continue;
            }
            alerts.formerSubjects().continueFormer(changedKeys);
            if (nodeFailures.handOver(changedKeys, now) || alerts.outages().anticipate(changedKeys, now)) {
                continue;
            }
            for (AlertKey key : changedKeys) {
                // time passed, or a rule was quarantined while readings came in: if they are fresh, they are evidence
                boolean evident = cause == Cause.EXPIRY || cause != trigger && trigger == Cause.READING;
                alerts.reassess(key, evident && alerts.onFreshReadings(key) ? Cause.READING : cause, now);
            }
            for (String id : changedAlerts) {
                conclusionsChanged(id, cause, endlessRules, now);
            }
            changedKeys.clear();
            changedAlerts.clear();
        }
        publishHealth(now);
    }

    /** Fires the rules and leaves the alerts as they are; the next {@link #settle} updates them. */
    void fireRules() {
        while (true) {
            try {
                session.fire();
                return;
            } catch (RuleFault fault) {
                quarantine(fault);
            }
        }
    }

    /** Applies to an alert what the rules conclude about it: routes, causes, flapping, escalations and recovery actions. */
    private void conclusionsChanged(String alertId, Cause cause, EndlessRuleDetector endlessRules, Instant now) {
        alerts.step().routesChanged(alertId);
        if (alerts.suppressor().causesChanged(alertId, cause, now)) {
            endlessRules.suppressions.merge(alertId, 1, Integer::sum);
        }
        alerts.detectFlapping(alertId, cause, now);
        int levels = endlessRules.levelsClimbed.getOrDefault(alertId, 0);
        if (alerts.escalate(alertId, now, levels > MAX_OVERDUE_LEVELS)) {
            endlessRules.levelsClimbed.put(alertId, levels + 1);
        }
        recoveries.review(alertId, now);
    }

    /** Publishes the health when it changes, and with each report that is taken; then it has the time and labels of the report. */
    private void publishHealth(Instant now) {
        ClusterHealth present = session.health();
        if (present != null && !present.equals(health)) {
            boolean reported = present.receivedAt() != null
                    && present.fresh()
                    && (health == null || !present.head().equals(health.head()));
            if (reported) {
                alerts.step().derived(present);
            } else if (health == null || !health.with(present.head()).equals(present)) {
                alerts.step().derived(present.with(Head.of(settings.cluster(), null, now, null)));
            }
        }
        health = present;
    }

    /** Reports the rules that are excluded from the start because they did not return before, each with the reason. */
    void excludeStuck(Map<String, String> rules) {
        rules.forEach((rule, reason) -> {
            counters.addFault(Set.of(rule), reason);
            evidence.ruleQuarantined(rule, reason);
        });
    }

    /**
     * Takes the rules that caused a fault out of force and opens an alert about each.
     *
     * @throws IllegalStateException if faults go on without a rule that causes them
     */
    void quarantine(RuleFault fault) {
        Set<String> culprits;
        try {
            culprits = session.quarantine(fault);
        } catch (RuntimeException | StackOverflowError again) {
            culprits = session.quarantine(RuleFault.of(again));
        }
        counters.addFault(culprits, fault.getMessage());
        if (culprits.isEmpty() && ++unexplainedFaults > MAX_UNEXPLAINED_FAULTS) {
            throw new IllegalStateException(
                    "rules of cluster " + settings.cluster() + " fail, but no single rule causes it: "
                            + fault.getMessage(),
                    fault);
        }
        culprits.forEach(rule -> evidence.ruleQuarantined(rule, fault.getMessage()));
    }

    /** Finds the rule that keeps one run of the loop from ending. */
    private final class EndlessRuleDetector {
        /** How often each alert was suppressed or released. */
        private final Map<String, Integer> suppressions = new HashMap<>();

        private final Map<String, Integer> levelsClimbed = new HashMap<>();
        private final Map<AlertKey, Set<String>> rulesByKey = new HashMap<>();

        /** How often each rule began or stopped to support a key. */
        private final Map<String, Integer> flips = new TreeMap<>();

        private int rounds;

        /** The rule that reverses its own conclusion again and again; null if there is none so far. */
        String find(Set<AlertKey> changedKeys, Set<String> changedAlerts) {
            changedKeys.forEach(this::countFlips);
            String rule = !changedKeys.isEmpty() && ++rounds > MAX_ROUNDS
                    ? mostFlips()
                    : exceeding(2 * MAX_OVERDUE_LEVELS, levelsClimbed, changedAlerts, this::escalationRule);
            if (rule == null) {
                // it names a cause only while the alert is not suppressed
                rule = exceeding(
                        MAX_SUPPRESSIONS,
                        suppressions,
                        changedAlerts,
                        id -> session.concluded().causeRule(id));
            }
            if (rule != null) {
                rounds = 0;
                levelsClimbed.clear();
                suppressions.clear();
            }
            return rule;
        }

        private String escalationRule(String alertId) {
            Life life = alerts.life(alertId);
            return life == null ? null : session.concluded().escalationRule(life.alert());
        }

        private void countFlips(AlertKey key) {
            Set<String> rules = new HashSet<>();
            evidence.standing(key).forEach(one -> rules.add(one.rule().name()));
            Set<String> before = rulesByKey.put(key, rules);
            if (before != null) {
                countMissing(before, rules);
                countMissing(rules, before);
            }
        }

        private void countMissing(Set<String> some, Set<String> others) {
            for (String rule : some) {
                if (!others.contains(rule)) {
                    flips.merge(rule, 1, Integer::sum);
                }
            }
        }

        private String mostFlips() {
            return flips.entrySet().stream()
                    .max(Map.Entry.comparingByValue())
                    .map(Map.Entry::getKey)
                    .orElse(null);
        }

        /** The rule behind the first alert that was counted more often than allowed; null if there is none. */
        private static String exceeding(
                int most, Map<String, Integer> counts, Set<String> alertIds, UnaryOperator<String> ruleOfAlert) {
            return counts.isEmpty()
                    ? null
                    : alertIds.stream()
                            .filter(id -> counts.getOrDefault(id, 0) > most)
                            .map(ruleOfAlert)
                            .filter(Objects::nonNull)
                            .findFirst()
                            .orElse(null);
        }
    }
}
