package io.tocsin.cli.run.importer.alerting;

import io.tocsin.cli.run.importer.promql.Expression.Selector;
import io.tocsin.cli.run.importer.promql.PromqlParser;
import io.tocsin.cli.run.importer.promql.Untranslatable;
import io.tocsin.evaluate.parse.MatcherList;
import io.tocsin.labels.LabelMatcher;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The rules that read the metric {@code ALERTS}. They stay in Prometheus, and so must the rules whose alerts they would miss there. One
 * that notifies nobody, as the {@code InfoInhibitor} of kube-prometheus, keeps no rule back.
 */
final class AlertsReaders {
    private static final Pattern SELECTOR =
            Pattern.compile("(?<![\\w:])ALERTS(?:_FOR_STATE)?+(?![\\w:])(?:\\s*+\\{[^{}]*+})?+");

    private final Map<List<LabelMatcher>, SourceRule> readers = new LinkedHashMap<>();

    AlertsReaders(List<SourceRule> rules) {
        rules.stream()
                .filter(rule -> !Set.of("none", "info").contains(rule.labels().getOrDefault("severity", "")))
                .forEach(rule -> SELECTOR.matcher(rule.expression())
                        .results()
                        .forEach(found -> readers.putIfAbsent(matchers(found.group()), rule)));
    }

    private static List<LabelMatcher> matchers(String selector) {
        try {
            return ((Selector) PromqlParser.parse(selector)).matchers();
        } catch (Untranslatable unreadable) {
            return List.of();
        }
    }

    /** @throws Untranslatable if one of them may select the alerts of a rule */
    void check(SourceRule rule) {
        Map<String, String> fixed = new HashMap<>(rule.labels());
        fixed.values().removeIf(value -> value.contains("{{"));
        fixed.put("alertname", rule.name());
        readers.forEach((matchers, reader) -> {
            List<LabelMatcher> known = matchers.stream()
                    .filter(matcher -> fixed.containsKey(matcher.name()))
                    .toList();
            if (reader != rule && MatcherList.compile(known).test(fixed::get)) {
                throw new Untranslatable("the rule in " + reader.place() + " reads its alerts from ALERTS");
            }
        });
    }
}
