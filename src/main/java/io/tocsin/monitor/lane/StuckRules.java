package io.tocsin.monitor.lane;

import io.tocsin.evaluate.RuleSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Rules that did not return, which a new worker of the lane disables from the start: in the cluster where it happened,
 * and in all clusters once it happened in several. Applies to one rule set only; changed rules get a new chance.
 *
 * @param ruleSet the rule set; null if no rule is disabled
 * @param byCluster the reason by rule, by cluster
 * @param everywhere the reason by rule
 */
record StuckRules(RuleSet ruleSet, Map<String, Map<String, String>> byCluster, Map<String, String> everywhere) {
    static final StuckRules NONE = new StuckRules(null, Map.of(), Map.of());

    StuckRules {
        byCluster = Map.copyOf(byCluster);
        everywhere = Map.copyOf(everywhere);
    }

    /** These and further rules; only the further ones if they are of another rule set. */
    StuckRules and(RuleSet other, String cluster, Set<String> rules, String reason) {
        Map<String, Map<String, String>> all = new HashMap<>(ruleSet == other ? byCluster : Map.of());
        Map<String, String> general = new HashMap<>(ruleSet == other ? everywhere : Map.of());
        Map<String, String> here = new HashMap<>(all.getOrDefault(cluster, Map.of()));
        for (String rule : rules) {
            here.put(rule, reason);
            boolean elsewhere = all.entrySet().stream()
                    .anyMatch(one ->
                            !one.getKey().equals(cluster) && one.getValue().containsKey(rule));
            if (elsewhere) {
                general.put(rule, reason + ", in more than one cluster");
            }
        }
        all.put(cluster, Map.copyOf(here));
        return new StuckRules(other, all, general);
    }

    /** The reasons by disabled rule of a cluster; empty if another rule set is in force. */
    Map<String, String> of(String cluster, RuleSet inForce) {
        if (ruleSet != inForce) {
            return Map.of();
        }
        Map<String, String> rules = new HashMap<>(everywhere);
        rules.putAll(byCluster.getOrDefault(cluster, Map.of()));
        return rules;
    }
}
