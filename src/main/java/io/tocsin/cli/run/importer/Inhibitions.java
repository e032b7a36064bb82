package io.tocsin.cli.run.importer;

import io.tocsin.cli.output.YamlText;
import io.tocsin.labels.LabelMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Translates {@code inhibit_rules} into rules of causes, each with a case of a scenario. The rules apply to the alerts that other
 * systems send, for which they were written: Tocsin's own alerts lack labels such as {@code instance}, so these would be equal for
 * all nodes.
 */
final class Inhibitions {
    private static final int ATTEMPTS = 300;

    private static final String OF_ANOTHER_SYSTEM = "wasSent(this)";

    private static final String HEAD = """
            package rules;

            import io.tocsin.model.*;
            import static io.tocsin.model.Rules.*;
            """;

    private static final String RULE = """

            /** The inhibition in line %1$d of Alertmanager's file. Input: two alerts that other systems send. Withdrawn: with the
             *  end of either. Runbook: none, the cause has one. */
            rule "%2$s"
            @inhibition
            when
                $cause : Alert(%3$s)
                $a : Alert(%4$s)
            then
                insertLogical(new Consequence($a.id(), $cause.id()));
            end
            """;

    private static final String CASE = """
            - name: %s
              timeline:
              - at: 0s
                send: %s
                expect: {alerts: [{state: firing, suppression: null}]}
              - at: 1s
                send: %s
                expect: {alerts: [{state: firing, suppression: {kind: consequence}}]}
            """;

    private static final String ALONE = """
            - name: an alert without a cause is notified
              timeline:
              - at: 0s
                send: %s
                expect: {alerts: [{state: firing, suppression: null}]}
              - at: 1ms
                expect: {alerts: []}
            """;

    private final List<Inhibition> translated = new ArrayList<>();

    /** Two alerts of which the first inhibits the second. */
    private record Example(Map<String, String> cause, Map<String, String> consequence) {
        boolean isOfOneCluster() {
            return Objects.equals(cause.get("cluster"), consequence.get("cluster"));
        }
    }

    private record Rule(Condition source, Condition target, List<String> equal) {
        /** Alerts that match both sides do not inhibit one another. */
        boolean inhibits(Example pair) {
            return source.accepts(pair.cause)
                    && target.accepts(pair.consequence)
                    && !(source.accepts(pair.consequence) && target.accepts(pair.cause))
                    && equal.stream()
                            .allMatch(name -> Objects.equals(pair.cause.get(name), pair.consequence.get(name)));
        }
    }

    private record Inhibition(String name, int line, Rule rule, Example example) {}

    Inhibitions(SourceNode rules, Notes notes) {
        List<SourceNode> items = rules.items();
        for (int i = 0; i < items.size(); i++) {
            add("inhibition " + (i + 1) + " of Alertmanager", items.get(i), notes);
        }
    }

    private void add(String name, SourceNode node, Notes notes) {
        List<String> refusals = new ArrayList<>();
        Rule rule = new Rule(
                Condition.read(node, "source_", (matcher, why) -> refusals.add(why)),
                Condition.read(node, "target_", (matcher, why) -> refusals.add(why)),
                node.get("equal").texts());
        node.get("name");
        notes.addUnread(node);
        Example example = examples(rule).stream()
                .filter(Example::isOfOneCluster)
                .findFirst()
                .orElse(null);
        if (example == null) {
            refusals.add("found no source that inhibits a target of its own cluster");
        }
        if (!refusals.isEmpty()) {
            notes.add(node, "is not translated, so its targets are notified: " + refusals.get(0));
            return;
        }
        if (!rule.equal.contains("cluster")) {
            notes.add(node, "holds only between alerts with the same label cluster, or without one");
        }
        translated.add(new Inhibition(name, node.line(), rule, example));
    }

    /** The first ones have no more labels than they need. */
    private static List<Example> examples(Rule rule) {
        LabelSamples samples = new LabelSamples(List.of(rule.source, rule.target));
        List<Example> found = new ArrayList<>();
        for (int i = 0; i < ATTEMPTS; i++) {
            boolean least = i < ATTEMPTS / 10;
            Map<String, String> cause = samples.satisfying(
                    rule.source, least ? Map.of("alertname", "Cause", "severity", "critical") : samples.any());
            Map<String, String> consequence = samples.satisfying(
                    rule.target, least ? Map.of("alertname", "Consequence", "severity", "warning") : samples.any());
            for (String label :
                    Stream.concat(rule.equal.stream(), Stream.of("cluster")).toList()) {
                List<String> both = new ArrayList<>(samples.fitting(rule.source.and(rule.target), label));
                boolean wanted =
                        rule.equal.contains(label) || cause.containsKey(label) || consequence.containsKey(label);
                if (both.size() > 1) {
                    both.remove("");
                }
                if (wanted && !both.isEmpty()) {
                    String value = samples.pick(both);
                    LabelSamples.set(cause, label, value);
                    LabelSamples.set(consequence, label, value);
                }
            }
            Example pair = new Example(cause, consequence);
            if (rule.inhibits(pair)) {
                found.add(pair);
            }
        }
        return found;
    }

    int count() {
        return translated.size();
    }

    /** The rule file; there must be an inhibition. */
    String rules() {
        return HEAD + translated.stream().map(Inhibitions::rule).collect(Collectors.joining());
    }

    private static String rule(Inhibition inhibition) {
        Rule rule = inhibition.rule;
        List<String> cause = new ArrayList<>(List.of(OF_ANOTHER_SYSTEM));
        List<String> consequence = new ArrayList<>(cause);
        cause.addAll(constraints(rule.source, "this"));
        consequence.addAll(constraints(rule.target, "this"));
        // the engine looks fields up by an index, and compares labels for every pair of alerts
        String field = rule.equal.contains("instance") || rule.equal.contains("node") ? "node" : "cluster";
        cause.add("$" + field + " : " + field);
        consequence.add(field + " == $" + field);
        if (rule.equal.contains("alertname")) {
            cause.add("$type : alertType");
            consequence.add("alertType == $type");
        }
        List<String> labels = rule.equal.stream()
                .filter(name -> !name.equals("alertname") && !name.equals("cluster"))
                .toList();
        for (int i = 1; i <= labels.size(); i++) {
            String label = label("this", labels.get(i - 1));
            cause.add("$equal" + i + " : " + label);
            consequence.add(label + " == $equal" + i);
        }
        if (!rule.source.contradicts(rule.target)) {
            List<String> bothSides = new ArrayList<>(constraints(rule.source.without(rule.target), "this"));
            bothSides.addAll(constraints(rule.target.without(rule.source), "$cause"));
            consequence.add("!(" + String.join(" && ", bothSides) + ")");
        }
        String separator = ",\n        ";
        return RULE.formatted(
                inhibition.line, inhibition.name, String.join(separator, cause), String.join(separator, consequence));
    }

    private static List<String> constraints(Condition condition, String alert) {
        return condition.terms().stream()
                .map(term -> constraint(term.matcher(), label(alert, term.label())))
                .toList();
    }

    private static String constraint(LabelMatcher matcher, String label) {
        if (!matcher.isRegex()) {
            return label + (matcher.isEqual() ? " == " : " != ") + YamlText.quoted(matcher.value());
        }
        return (matcher.isEqual() ? "" : "!") + "matchesRe2(" + label + ", " + YamlText.quoted(matcher.value()) + ")";
    }

    private static String label(String alert, String name) {
        return "label(" + alert + ", " + YamlText.quoted(ExternalAlerts.asSent(name)) + ")";
    }

    /** The scenario of {@link #rules}. */
    String scenario() {
        return "description: the inhibitions of Alertmanager hold\ncases:\n"
                + translated.stream()
                        .map(one -> CASE.formatted(
                                one.name,
                                ExternalAlerts.message(one.example.cause),
                                ExternalAlerts.message(one.example.consequence)))
                        .collect(Collectors.joining())
                + ALONE.formatted(ExternalAlerts.message(translated.get(0).example.consequence));
    }
}
