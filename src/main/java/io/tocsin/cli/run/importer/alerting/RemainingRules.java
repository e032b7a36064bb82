package io.tocsin.cli.run.importer.alerting;

import io.tocsin.cli.run.importer.SourceNode;
import io.tocsin.cli.run.importer.alerting.RuleImport.Outcome;
import io.tocsin.cli.run.importer.alerting.RuleImport.Translated;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/** Writes the rule file that stays in Prometheus. It has every recording rule, as dashboards may need them. */
final class RemainingRules {
    /** Its path below the new folder. */
    static final String FILE = "prometheus/remaining.rules.yml";

    private RemainingRules() {}

    /** Its text; empty if no rule stays. */
    static String text(List<SourceRule> rules, Map<SourceRule, Outcome> outcomes) {
        Map<SourceNode, List<Object>> byGroup = new LinkedHashMap<>();
        for (SourceRule rule : rules) {
            Map<String, Object> written = plain(rule.node());
            if (outcomes.get(rule) instanceof Translated translated) {
                written.put("expr", translated.remainder());
            }
            if (written.get("expr") != null) {
                byGroup.computeIfAbsent(rule.group(), _ -> new ArrayList<>()).add(written);
            }
        }
        Set<String> names = new HashSet<>();
        List<Object> groups = new ArrayList<>();
        byGroup.forEach((group, kept) -> {
            Map<String, Object> written = plain(group);
            // groups of several files now share one, in which each needs its own name
            written.put("name", RuleFolderText.free(group.get("name").text(), " ", names));
            written.put("rules", kept);
            groups.add(written);
        });
        DumperOptions options = new DumperOptions();
        options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
        options.setSplitLines(false);
        return groups.isEmpty()
                ? ""
                : "# The rules that stay in Prometheus. ../" + ImportReport.FILE + " says why.\n"
                        + new Yaml(options).dump(Map.of("groups", groups));
    }

    /** The keys of a rule or a group, apart from its rules. */
    private static Map<String, Object> plain(SourceNode node) {
        Map<String, Object> keys = new LinkedHashMap<>();
        node.entries().forEach((key, value) -> {
            if (key.equals("labels") || key.equals("annotations")) {
                keys.put(key, SourceRule.texts(value));
            } else if (!key.equals("rules") && value.isSet()) {
                keys.put(
                        key,
                        key.equals("limit") && value.text().matches("\\d{1,9}")
                                ? (Object) Integer.valueOf(value.text())
                                : value.text());
            }
        });
        return keys;
    }
}
