package io.tocsin.cli.run.importer;

import io.tocsin.labels.LabelMatcher;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds the {@code groups} of each webhook: the routes that lead to it, each with its {@code group_by}, in the order of the search. */
final class WebhookGroups {
    /** For a webhook that no route names. */
    static final String EACH_ALERT = "{" + SourceRoute.Timing.ALL_LABELS + "}";

    private WebhookGroups() {}

    /** By the name of the receiver in Alertmanager. */
    static Map<String, List<String>> of(SourceRoute root) {
        Map<String, List<String>> groups = new HashMap<>();
        add(root, root.key(), groups);
        return groups;
    }

    private static void add(SourceRoute route, String key, Map<String, List<String>> groups) {
        route.children().stream()
                .filter(SourceRoute::complete)
                .forEach(child -> add(child, key + "/" + child.key(), groups));
        groups.computeIfAbsent(route.receiver(), any -> new ArrayList<>())
                .add(key + ":{" + String.join(", ", route.timing().groupBy()) + "}");
    }

    /** The matchers of a route as Alertmanager writes them into a {@code groupKey}, by which programs find their tickets. */
    static String key(SourceNode route) {
        List<LabelMatcher> all = new ArrayList<>();
        route.get("match").entries().forEach((name, value) -> all.add(LabelMatcher.equal(name, value.text())));
        route.get("match_re")
                .entries()
                .forEach((name, value) -> all.add(new LabelMatcher(name, "^(?:" + value.text() + ")$", true, true)));
        route.get("matchers")
                .items()
                .forEach(item -> Condition.split(item.text()).forEach(text -> all.add(LabelMatcher.parse(text))));
        return all.stream()
                .sorted(Comparator.comparing(LabelMatcher::name).thenComparing(LabelMatcher::value))
                .map(LabelMatcher::toString)
                .collect(Collectors.joining(",", "{", "}"));
    }
}
