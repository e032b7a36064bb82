package io.tocsin.evaluate;

import io.tocsin.evaluate.parse.RuleAttributes;
import io.tocsin.model.RuleInfo;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Tells the rules that tables of routes replace, the cause rules whose consequences have their teams notified, and inhibitions. Each
 * kind is marked by an annotation. Folders of earlier releases have no marks, so the titles of their shipped and imported rules count
 * too. Not thread-safe.
 */
final class RuleMarks {
    private static final Set<String> FALLBACK_TITLES = Set.of(
            "critical goes to PagerDuty",
            "warning and critical go to Slack",
            "critical and nobody answers for 5 minutes",
            "critical and nobody answers for 15 minutes",
            "critical and still nobody answers",
            "warning and nobody answers for 15 minutes",
            "lost quorum goes straight to the top",
            "lost quorum and nobody answers for 5 minutes");

    private static final Set<String> CAUSE_TITLES = Set.of(
            DiskAlerts.RULE,
            "a cluster that an observer cannot reach has the same cause",
            "a failed probe is a consequence of the state of its component",
            "a failed scrape is a consequence of what Prometheus says of the target",
            "a place that cannot be reached is a consequence of a lost quorum",
            "alerts about a failed node are consequences of its failure",
            "alerts about a silent node are consequences of its silence",
            "failed checks of a node without a connection have one cause",
            "failures of nodes are consequences of a lost quorum",
            "missed check-ins of a node without a connection have the same cause",
            "nodes that cannot be reached together have a common cause",
            "silence of a machine is a consequence of what Prometheus says of it",
            "silent nodes in a place that cannot be reached have the same cause",
            "silent nodes with a common label have a common cause",
            "what else is missed of a machine is a consequence of what Prometheus says of it");

    private static final Pattern INHIBITION_TITLE = Pattern.compile("inhibition \\d++ of Alertmanager");

    private final Function<String, RuleInfo> rules;
    private final Map<String, Set<String>> annotations = new HashMap<>();

    /** @param rules a rule by its name; null if there is none */
    RuleMarks(Function<String, RuleInfo> rules) {
        this.rules = rules;
    }

    /** Whether rows of tables of routes replace the routes and escalations of a rule. */
    boolean isFallback(String rule) {
        return FALLBACK_TITLES.contains(rule) || annotations(rule).contains("fallback");
    }

    /** Whether the teams of a rule's consequences are notified of the cause. */
    boolean notifiesAffected(String rule) {
        return CAUSE_TITLES.contains(rule) || annotations(rule).contains("notify_affected");
    }

    /** Whether the cause that a rule names is notified as if it had no consequences. */
    boolean isInhibition(String rule) {
        return INHIBITION_TITLE.matcher(rule).matches() || annotations(rule).contains("inhibition");
    }

    private Set<String> annotations(String rule) {
        return annotations.computeIfAbsent(rule, name -> {
            RuleInfo info = rules.apply(name);
            return info == null ? Set.of() : RuleAttributes.annotations(info);
        });
    }
}
