package io.tocsin.notify.webhook;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Text;
import io.tocsin.notify.GroupReceiver.Group;
import io.tocsin.silence.MatcherSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An item of a webhook's {@code groups}. It is written as Alertmanager's {@code groupKey} without the values:
 * <code>{}/{team="db"}:{alertname, instance}</code>, or <code>{alertname, instance}</code> for all alerts.
 *
 * @param route the part before the colon
 * @param matchers those of the route
 * @param by the names of labels; {@link #ALL} stands for all
 */
record GroupRule(String route, List<MatcherSet> matchers, List<String> by) {
    private static final String ALL = "...";
    private static final String ROOT = "{}";
    private static final String QUOTED = "\"(?:[^\"\\\\]++|\\\\.)*+\"";
    private static final Pattern STEP = Pattern.compile("\\{((?:" + QUOTED + "|[^\"{}]++)*+)}");
    private static final Pattern MATCHER = Pattern.compile("(?:" + QUOTED + "|[^\",]++)++");
    private static final Pattern WHOLE =
            Pattern.compile("(?:(?<route>" + STEP + "(?:/" + STEP + ")*+):\\s*+)?\\{(?<by>[^{}=\"]*+)}");

    /** @throws IllegalArgumentException saying what was found and what is allowed */
    static GroupRule parse(String text) {
        Matcher parts = WHOLE.matcher(text.strip());
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "found " + Text.quoted(text, 80)
                            + "; allowed: labels such as '{alertname, team}', also behind a route: '{}/{team=\"db\"}:{alertname}'");
        }
        String route = Objects.requireNonNullElse(parts.group("route"), ROOT);
        List<MatcherSet> matchers = STEP.matcher(route)
                .results()
                .flatMap(step -> MATCHER.matcher(step.group(1)).results())
                .map(one -> MatcherSet.of(List.of(LabelMatcher.parse(one.group()))))
                .toList();
        return new GroupRule(route, matchers, List.of(parts.group("by").split("[,\\s]++")));
    }

    /** The group by the first rule that fits some labels. Without one, the alert is a group of its own. */
    static Group groupOf(List<GroupRule> rules, Map<String, String> labels) {
        for (GroupRule rule : rules) {
            if (rule.matchers.stream().allMatch(one -> one.matches(name -> labels.getOrDefault(name, "")))) {
                Map<String, String> equal = new HashMap<>(labels);
                equal.keySet().removeIf(name -> !rule.by.contains(ALL) && !rule.by.contains(name));
                return new Group(rule.route, Map.copyOf(equal));
            }
        }
        return new Group(ROOT, Map.copyOf(labels));
    }
}
