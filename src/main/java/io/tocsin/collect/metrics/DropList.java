package io.tocsin.collect.metrics;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Text;
import io.tocsin.platform.settings.ConfigSection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.regex.MatchResult;

/**
 * Tells which series the key {@code drop} of a scrape job or of a mapping names. An entry is a name in which {@code *} stands for any
 * characters, or a selector such as <code>node_filesystem_*{fstype="tmpfs"}</code>. An invalid selector drops nothing.
 */
public final class DropList {
    private static final String KEY = "drop";
    private static final String NAME = "__name__";

    private final Predicate<String> names;
    private final List<BiPredicate<String, Map<String, String>>> selectors = new ArrayList<>();

    /** For the entries as they are written. */
    public DropList(List<String> entries) {
        names = MetricNames.anyOf(
                entries.stream().filter(entry -> !isSelector(entry)).toList());
        entries.stream()
                .filter(entry -> isSelector(entry) && problem(entry) == null)
                .map(DropList::selector)
                .forEach(selectors::add);
    }

    /** Warns of the invalid selectors of a section. They are no errors, as its targets must be watched all the same. */
    public static void check(ConfigSection section) {
        for (String entry : section.list(KEY)) {
            if (isSelector(entry) && problem(entry) != null) {
                section.warning(KEY, Text.quoted(entry, 80) + " drops nothing: " + Text.clean(problem(entry)));
            }
        }
    }

    static boolean isSelector(String entry) {
        return entry.contains("{") || entry.contains("}");
    }

    private static String problem(String entry) {
        try {
            selector(entry);
            return null;
        } catch (IllegalArgumentException invalid) {
            return invalid.getMessage();
        }
    }

    private static BiPredicate<String, Map<String, String>> selector(String entry) {
        int brace = entry.indexOf('{');
        List<LabelMatcher> all = brace < 0 || !entry.endsWith("}")
                ? List.of()
                : ExportersReader.MATCHER
                        .matcher(entry.substring(brace + 1, entry.length() - 1))
                        .results()
                        .map(MatchResult::group)
                        .filter(text -> !text.isBlank())
                        .map(LabelMatcher::parse)
                        .toList();
        if (all.isEmpty() || all.stream().anyMatch(matcher -> matcher.value().startsWith("'"))) {
            throw new IllegalArgumentException("write a selector such as 'metric{label=\"x\"}', with these quotes");
        }
        Predicate<String> metric = MetricNames.anyOf(
                List.of(brace == 0 ? "*" : entry.substring(0, brace).strip()));
        Predicate<Map<String, String>> ofName = MetricNames.allOf(
                all.stream().filter(matcher -> matcher.name().equals(NAME)).toList());
        Predicate<Map<String, String>> ofLabels = MetricNames.allOf(
                all.stream().filter(matcher -> !matcher.name().equals(NAME)).toList());
        return (name, labels) -> metric.test(name) && ofName.test(Map.of(NAME, name)) && ofLabels.test(labels);
    }

    /** Whether all series of a metric are dropped. */
    public boolean hasAllOf(String name) {
        return names.test(name);
    }

    /** Whether an entry of either kind names a series. */
    boolean has(String name, Map<String, String> labels) {
        return hasAllOf(name) || selects(name, labels);
    }

    /** Whether a selector matches a series. */
    public boolean selects(String name, Map<String, String> labels) {
        return !selectors.isEmpty() && selectors.stream().anyMatch(selector -> selector.test(name, labels));
    }
}
