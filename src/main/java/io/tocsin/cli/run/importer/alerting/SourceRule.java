package io.tocsin.cli.run.importer.alerting;

import io.tocsin.cli.run.importer.SourceNode;
import io.tocsin.model.Text;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An alerting or recording rule, as it is written. Two rules are never equal, as each has its own node.
 *
 * @param group the group that it stands in
 */
record SourceRule(Path file, SourceNode group, SourceNode node) {
    /**
     * The rules of a rule file, or of a {@code PrometheusRule} of Kubernetes.
     *
     * @throws io.tocsin.cli.run.importer.InvalidSourceException if Prometheus would refuse its structure
     */
    static List<SourceRule> of(Path file, SourceNode document) {
        List<SourceRule> rules = new ArrayList<>();
        for (SourceNode group :
                document.get("groups").or(document.get("spec").get("groups")).items()) {
            for (SourceNode node : group.get("rules").items()) {
                if (node.get("alert").isSet() == node.get("record").isSet()
                        || !node.get("expr").isSet()) {
                    throw node.invalid("a rule needs expr, and either alert or record");
                }
                SourceRule rule = new SourceRule(file, group, node);
                rule.refuseTemplates();
                rules.add(rule);
            }
        }
        return rules;
    }

    /** Outside labels and annotations, any double brace shows a file that Helm or Jinja has yet to render. */
    private void refuseTemplates() {
        for (String key : List.of("alert", "record", "expr", "for", "keep_firing_for")) {
            if (node.get(key).text().contains("{{") || node.get(key).text().contains("{%")) {
                throw node.get(key).invalid(SourceNode.TEMPLATE);
            }
        }
        Stream.of("labels", "annotations")
                .flatMap(key -> node.get(key).entries().values().stream())
                .filter(value -> SourceNode.isTemplate(value.text()))
                .forEach(value -> {
                    throw value.invalid(SourceNode.TEMPLATE);
                });
    }

    boolean isAlerting() {
        return node.get("alert").isSet();
    }

    String name() {
        return node.get("alert").or(node.get("record")).text();
    }

    String expression() {
        return node.get("expr").text();
    }

    /** Those of its group, and its own. */
    Map<String, String> labels() {
        Map<String, String> labels = texts(group.get("labels"));
        labels.putAll(texts(node.get("labels")));
        return labels;
    }

    Map<String, String> annotations() {
        return texts(node.get("annotations"));
    }

    static Map<String, String> texts(SourceNode mapping) {
        Map<String, String> texts = new LinkedHashMap<>();
        mapping.entries().forEach((name, value) -> texts.put(name, value.text()));
        return texts;
    }

    /** For people: {@code node.yml:12}. */
    String place() {
        return Text.clean(file.getFileName() + ":" + node.line());
    }
}
