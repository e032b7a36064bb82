package io.tocsin.monitor.query;

import io.tocsin.display.RuleInfo;
import io.tocsin.evaluate.ExceptionLookup;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.why.Explanation;
import io.tocsin.evaluate.why.WhyNot;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.FactScope;
import io.tocsin.model.Total;
import io.tocsin.model.Window;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A request to explain why a rule does not fire, with a snapshot of everything that the answer needs. Immutable, so
 * that the answer is worked out on another thread than the lane's.
 *
 * @param drl the rule in DRL; for a row of a limit table the rules that it stands for
 * @param ruleHash hash of the rule set in force
 * @param cluster name of the monitored cluster
 * @param node name of the node to explain the rule for; null for any
 * @param at the time of the snapshot
 * @param facts the facts of the types that the rule and those behind it match, at most {@value #MAX_FACTS}; without those of
 *     other nodes if none of them can take part in a match
 * @param nodes names of the nodes that ever reported, or that the result of a query names; likewise without the others
 * @param lives the open alerts, by key
 * @param muted keys that were resolved by hand and do not open again yet
 * @param fault why the rule is quarantined; null if it is not
 * @param recipients the receivers behind the names that rules use
 * @param ttl how long a reading without a time to live of its own is fresh
 * @param exceptions finds the rows of exceptions for the facts
 */
record WhyNotRequest(
        RuleInfo rule,
        String drl,
        String ruleHash,
        String cluster,
        String node,
        Instant at,
        List<Object> facts,
        List<String> nodes,
        Map<AlertKey, StoredAlert> lives,
        Set<AlertKey> muted,
        String fault,
        Recipients recipients,
        Duration ttl,
        ExceptionLookup exceptions) {
    static final int MAX_FACTS = 200_000;

    static WhyNotRequest of(RuleInfo rule, WhyNot whyNot, String node, ClusterMonitor monitor, RuleSet rules) {
        String name = rule.ref().name();
        boolean quarantined = monitor.session().quarantined().contains(name);
        List<Class<?>> types = new ArrayList<>(whyNot.factTypes());
        types.addAll(rules.graph().typesBehind(name));
        boolean ofOneNode = node != null
                && monitor.session().hasReported(node)
                && whyNot.reach().staysOnNode()
                && rules.graph().namesBehind(name).isEmpty();
        List<Object> facts =
                monitor.session().lookup().facts(types, ofOneNode ? WhyNot.factsOf(node) : _ -> true, MAX_FACTS);
        List<String> nodes = ofOneNode ? List.of(node) : monitor.session().nodesWithReadings();
        return new WhyNotRequest(
                rule,
                rules.drl(name),
                rules.hash(),
                monitor.cluster(),
                node,
                monitor.now(),
                facts,
                nodes,
                monitor.registry().byKey(),
                monitor.registry().mutedKeys(),
                quarantined ? SuppressionReasons.fault(monitor, name) : null,
                monitor.recipients(),
                monitor.settings().session().defaultTtl(),
                monitor.session().exceptions().snapshot(facts, nodes));
    }

    /** The same snapshot for a rule that this one builds on, and a node or null. */
    WhyNotRequest about(RuleInfo other, String otherNode) {
        return new WhyNotRequest(
                other,
                other.text(),
                ruleHash,
                cluster,
                otherNode,
                at,
                facts,
                nodes,
                lives,
                muted,
                null,
                recipients,
                ttl,
                exceptions);
    }

    /** The facts by their names. The engine has them in a random order, which would choose among those that are equally near. */
    List<Object> sortedFacts() {
        return facts.stream()
                .map(fact -> Map.entry(name(fact), fact))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }

    private static String name(Object fact) {
        if (fact instanceof Window window) {
            return String.join(" ", window.key(), window.metric(), window.over(), window.where());
        }
        String series = FactScope.seriesOf(fact);
        return series != null
                ? series
                : fact instanceof Alert alert ? alert.key().toString() : fact.toString();
    }

    /** Whether the explanation covers all facts. */
    boolean complete(Explanation explanation) {
        return explanation.complete() && facts.size() < MAX_FACTS;
    }

    /** Whether the node has ever reported; also true if the request is for any node or names a group of totals. */
    boolean nodeKnown() {
        return node == null
                || nodes.contains(node)
                || facts.stream()
                        .anyMatch(fact ->
                                fact instanceof Total total && !total.by().isEmpty() && node.equals(total.group()));
    }
}
