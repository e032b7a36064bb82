package io.tocsin.scenario;

import io.tocsin.model.AlertState;
import io.tocsin.model.LimitType;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.model.Wire;
import io.tocsin.platform.settings.YamlNode;
import io.tocsin.tracking.ChangeKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Reads and checks {@code expect}: its lists, the fields that their items may name, and the values of closed choices. */
final class ExpectationReader {
    /** The fields of an alert that an item may name: those of the API. */
    static final Set<String> ALERT_FIELDS = ScenarioReader.ordered(
            "alert_type",
            "node",
            "subject",
            "state",
            "severity",
            "escalation_level",
            "level",
            "message",
            "value",
            "limit",
            "limit_type",
            "stale",
            "degraded",
            "suppression",
            "not_told",
            "likely_cause",
            "labels",
            "context",
            "cluster",
            "id",
            "key",
            "acknowledged_by",
            "ack_message",
            "acknowledged_at",
            "ack_expires_at",
            "auto_ack",
            "resolved_because",
            "resolved_by",
            "resolved_at",
            "next_escalation_at",
            "level_since",
            "since",
            "fired_at",
            "updated_at",
            "timestamp",
            "quiet_for",
            "runbook",
            "rules",
            "revision",
            "rule_hash");

    private static final Set<String> LISTS = ScenarioReader.ordered(
            "alerts", "notifications", "delivered", "escalations", "recoveries", "fires", "does_not_fire");
    private static final Set<String> FIRING_FIELDS =
            ScenarioReader.ordered("alert_type", "node", "subject", "cluster", "severity");
    private static final Map<String, Set<String>> FIELDS = Map.of(
            "alerts",
            ALERT_FIELDS,
            "fires",
            FIRING_FIELDS,
            "does_not_fire",
            FIRING_FIELDS,
            "notifications",
            andAlertFields("receiver", "change", "first", "waits", "quiet"),
            "delivered",
            andAlertFields("receiver", "change", "first", "waits", "quiet"),
            "escalations",
            andAlertFields("level", "to", "reason"),
            "recoveries",
            andAlertFields("action", "attempt"));
    private static final Map<String, Set<String>> CHOICES = Map.of(
            "state", words(AlertState.values()),
            "severity", words(Severity.values()),
            "limit_type", words(LimitType.values()),
            "change",
                    words(Arrays.stream(ChangeKind.values())
                            .filter(ChangeKind::told)
                            .toArray(ChangeKind[]::new)));
    private static final Set<String> BOOLEANS = Set.of("stale", "degraded", "auto_ack", "first");
    private static final Set<String> NUMBERS =
            Set.of("level", "attempt", "escalation_level", "value", "limit", "revision");

    private final ScenarioProblems problems;

    ExpectationReader(ScenarioProblems problems) {
        this.problems = problems;
    }

    private static Set<String> andAlertFields(String... own) {
        Set<String> all = ScenarioReader.ordered(own);
        all.addAll(ALERT_FIELDS);
        return all;
    }

    private static Set<String> words(Wire[] constants) {
        Set<String> words = new LinkedHashSet<>();
        Arrays.stream(constants).forEach(constant -> words.add(constant.wire()));
        return words;
    }

    /** The expectation; null, after reporting why, if it is invalid. */
    Scenario.Action read(YamlNode node, Duration at) {
        if (!(node instanceof YamlNode.Mapping lists) || lists.entries().isEmpty()) {
            problems.expected(node, "expect", "one or more of " + String.join(", ", LISTS));
            return null;
        }
        Set<String> keys = new LinkedHashSet<>(LISTS);
        keys.add("from");
        problems.unknownKeys(lists, keys);
        return new Scenario.Expect(
                list(lists, "alerts"),
                list(lists, "notifications"),
                list(lists, "delivered"),
                list(lists, "escalations"),
                list(lists, "recoveries"),
                firing(lists, at));
    }

    private Scenario.Firing firing(YamlNode.Mapping lists, Duration at) {
        Duration from = TimelineReader.duration(problems, lists, "from", false);
        if (from != null && from.compareTo(at) > 0) {
            problems.expected(lists.get("from"), "from", "a time up to the entry's at, " + Text.duration(at));
        }
        if (lists.get("fires") != null || lists.get("does_not_fire") != null) {
            return new Scenario.Firing(singleAlerts(lists, "fires"), singleAlerts(lists, "does_not_fire"), from);
        }
        if (lists.get("from") != null) {
            problems.add(lists.place("from"), "from: applies to fires and does_not_fire only", "add one of them");
        }
        return null;
    }

    /** An empty list is refused, as it could not fail. */
    private List<Map<String, Object>> singleAlerts(YamlNode.Mapping lists, String name) {
        if (lists.get(name) instanceof YamlNode.Sequence list && list.items().isEmpty()) {
            problems.expected(list, name, "at least one alert, such as {" + example(name) + "}");
        }
        return Objects.requireNonNullElse(list(lists, name), List.of());
    }

    private List<Map<String, Object>> list(YamlNode.Mapping lists, String name) {
        YamlNode node = lists.get(name);
        if (node == null) {
            return null;
        }
        if (!(node instanceof YamlNode.Sequence list)) {
            problems.expected(node, name, "a list, [] for none");
            return null;
        }
        List<Map<String, Object>> items = new ArrayList<>();
        for (YamlNode item : list.items()) {
            if (item instanceof YamlNode.Mapping fields && !fields.entries().isEmpty()) {
                check(name, fields);
                items.add(fields.plain());
            } else {
                problems.expected(item, "an item of " + name, "{" + example(name) + "}");
            }
        }
        return items;
    }

    private static String example(String list) {
        return switch (list) {
            case "alerts" -> "alert_type: memory_usage, node: n1, state: firing";
            case "fires", "does_not_fire" -> "alert_type: memory_usage, node: n1";
            case "notifications", "delivered" -> "receiver: log, change: fired";
            case "recoveries" -> "action: restart-store, node: n1";
            default -> "level: 1, to: [oncall]";
        };
    }

    private void check(String list, YamlNode.Mapping fields) {
        problems.unknownKeys(fields, FIELDS.get(list));
        fields.entries().forEach((name, entry) -> {
            Object value = entry.value().plain();
            Set<String> choices = CHOICES.get(name);
            if (choices != null && value != null && !choices.contains(value.toString())) {
                problems.unknownValue(entry.value(), name, value.toString(), choices);
            } else if (BOOLEANS.contains(name) && value != null && !(value instanceof Boolean)) {
                problems.expected(entry.value(), name, "true or false");
            } else if (NUMBERS.contains(name) && value != null && !(value instanceof Number)) {
                problems.expected(entry.value(), name, "a number");
            } else if (name.equals("to") && !(value instanceof List)) {
                problems.expected(entry.value(), name, "a list such as [oncall]");
            }
        });
    }
}
