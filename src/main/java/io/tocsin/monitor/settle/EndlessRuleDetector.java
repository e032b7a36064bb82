package io.tocsin.monitor.settle;

import io.tocsin.evaluate.SessionView;
import io.tocsin.model.AlertKey;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.tracking.StoredAlert;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Finds the rule that keeps one run of the loop from ending. */
final class EndlessRuleDetector {
    private static final int MAX_ROUNDS = 8;

    /** How often one alert may be suppressed and released at once. */
    private static final int MAX_SUPPRESSIONS = 20;

    /** Levels that one alert may climb at once when its escalations are overdue; further ones count from now on. */
    private static final int MAX_OVERDUE_LEVELS = 200;

    private final SessionView session;
    private final AlertEvidence evidence;
    private final AlertRegistry alerts;

    /** How often each alert was suppressed or released. */
    private final Map<String, Integer> suppressions = new HashMap<>();

    private final Map<String, Integer> levelsClimbed = new HashMap<>();
    private final Map<AlertKey, Set<String>> rulesByKey = new HashMap<>();

    /** How often each rule began or stopped to support a key. */
    private final Map<String, Integer> flips = new TreeMap<>();

    private int rounds;

    EndlessRuleDetector(SessionView session, AlertEvidence evidence, AlertRegistry alerts) {
        this.session = session;
        this.evidence = evidence;
        this.alerts = alerts;
    }

    /** Counts that an alert was suppressed or released. */
    void suppressed(String alertId) {
        suppressions.merge(alertId, 1, Integer::sum);
    }

    /** Counts that an alert has reached a further level. */
    void escalated(String alertId) {
        levelsClimbed.merge(alertId, 1, Integer::sum);
    }

    /** Whether an alert has climbed so many overdue levels that further ones count from now on. */
    boolean hasClimbedEnough(String alertId) {
        return levelsClimbed.getOrDefault(alertId, 0) > MAX_OVERDUE_LEVELS;
    }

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
        StoredAlert life = alerts.life(alertId);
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
