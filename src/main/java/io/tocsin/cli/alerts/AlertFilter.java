package io.tocsin.cli.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.model.Wire;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options that filter alerts. */
final class AlertFilter {
    private static final String ALL = "all";

    @Option(
            names = "--state",
            split = ",",
            paramLabel = "STATE",
            completionCandidates = States.class,
            description = "States to include, separated by commas: pending, firing, acknowledged, resolved, or all."
                    + " Default: all open alerts.")
    private List<String> states = new ArrayList<>();

    @Option(
            names = "--severity",
            split = ",",
            paramLabel = "SEVERITY",
            completionCandidates = Severities.class,
            description = "Severities to include, separated by commas: info, warning, critical. Default: all.")
    private List<String> severities = new ArrayList<>();

    @Option(names = "--cluster", paramLabel = "NAME", description = "Only alerts of this monitored cluster.")
    private String cluster;

    @Option(names = "--node", paramLabel = "NAME", description = "Only alerts of this node.")
    private String node;

    @Option(
            names = "--type",
            paramLabel = "TYPE",
            description = "Only alerts of this alert_type, such as memory_usage.")
    private String type;

    /** Completion candidates of {@code --state}. */
    static final class States implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return Stream.concat(words(AlertState.values()).stream(), Stream.of(ALL))
                    .iterator();
        }
    }

    /** Completion candidates of {@code --severity}. */
    static final class Severities implements Iterable<String> {
        @Override
        public Iterator<String> iterator() {
            return words(Severity.values()).iterator();
        }
    }

    private static List<String> words(Wire[] all) {
        return Arrays.stream(all).map(Wire::wire).toList();
    }

    /** The filter as query parameters, {@code &state=…}. */
    String query() {
        return query(selectedStates(), String.join(",", checked("--severity", severities, Severity.values())));
    }

    /** The same with all states unless some are given. */
    String queryOfAnyState() {
        return query(
                states.isEmpty() ? List.of() : selectedStates(),
                String.join(",", checked("--severity", severities, Severity.values())));
    }

    /** Whether it leaves out resolved alerts. */
    boolean isOnlyOpen() {
        return !selectedStates().isEmpty() && !selectedStates().contains("resolved");
    }

    /** Whether {@code --state} is given. */
    boolean namesStates() {
        return !states.isEmpty();
    }

    /** Whether any of the options is given. */
    boolean isSet() {
        return !states.isEmpty() || !severities.isEmpty() || cluster != null || node != null || type != null;
    }

    /**
     * The filter of a command that changes alerts, as query parameters.
     *
     * @param possible the states in which the command applies
     * @throws Exit if an option is empty, as after an unset variable of a script: it would select all alerts
     */
    String queryWithin(Set<AlertState> possible) {
        refuseEmpty("--cluster", cluster);
        refuseEmpty("--node", node);
        refuseEmpty("--type", type);
        List<String> applicable = possible.stream().sorted().map(Wire::wire).toList();
        List<String> selected = selectedStates();
        List<String> both = applicable.stream()
                .filter(state -> selected.isEmpty() || selected.contains(state))
                .toList();
        if (both.isEmpty()) {
            throw Exit.failure(
                    "--state " + String.join(",", states) + ": allowed here: " + String.join(", ", applicable));
        }
        return query(both, String.join(",", checked("--severity", severities, Severity.values())));
    }

    private static void refuseEmpty(String option, String value) {
        if (value != null && value.isBlank()) {
            throw Exit.failure(option + ": is empty; expected a name");
        }
    }

    /** The query parameters for each selected severity, critical first. */
    Map<String, String> queriesBySeverity() {
        Map<String, String> queries = new LinkedHashMap<>();
        List<String> all = words(Severity.values());
        for (int i = all.size() - 1; i >= 0; i--) {
            if (severities.isEmpty()
                    || checked("--severity", severities, Severity.values()).contains(all.get(i))) {
                queries.put(all.get(i), query(selectedStates(), all.get(i)));
            }
        }
        return queries;
    }

    private String query(List<String> selected, String severity) {
        return parameter("state", String.join(",", selected))
                + parameter("severity", severity)
                + parameter("cluster", cluster)
                + parameter("node", node)
                + parameter("alert_type", type);
    }

    /** The part of the filter that the live stream supports. */
    String streamQuery() {
        return parameter("cluster", cluster) + parameter("node", node) + parameter("type", type);
    }

    /** Whether an alert matches the states and severities, which the live stream does not filter. */
    boolean matches(JsonNode alert) {
        List<String> selectedStates = selectedStates();
        return (selectedStates.isEmpty() || selectedStates.contains(Json.text(alert, "state")))
                && (severities.isEmpty() || severities.contains(Json.text(alert, "severity")));
    }

    /** The selected states; empty for all. */
    private List<String> selectedStates() {
        return states.isEmpty()
                ? List.of("pending", "firing", "acknowledged")
                : states.contains(ALL) ? List.of() : checked("--state", states, AlertState.values());
    }

    private static List<String> checked(String option, List<String> words, Wire[] allowed) {
        List<String> spellings = words(allowed);
        for (String word : words) {
            if (!spellings.contains(word)) {
                throw Exit.failure(option + " " + word + ": allowed: " + String.join(", ", spellings));
            }
        }
        return words;
    }

    private static String parameter(String key, String value) {
        return value == null || value.isEmpty() ? "" : "&" + key + "=" + ApiClient.encode(value);
    }
}
