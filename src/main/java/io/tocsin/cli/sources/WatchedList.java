package io.tocsin.cli.sources;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.output.Json;
import io.tocsin.model.Rules;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Words what is watched on scrape targets, for the command {@code targets}. */
final class WatchedList {
    private WatchedList() {}

    /** Targets of a job with the same alerts, which are listed once. */
    private record Alike(String job, JsonNode watched, JsonNode switchedOff) {}

    /** The cell of a target in the table. */
    static String cell(JsonNode target) {
        JsonNode watched = target.path("watched");
        return !watched.isArray() ? "-" : watched.isEmpty() ? "nothing" : Text.counted(watched.size(), "alert");
    }

    /** The lines below the table. */
    static List<String> lines(List<JsonNode> targets) {
        Map<Alike, List<String>> groups = new LinkedHashMap<>();
        for (JsonNode one : targets) {
            if (one.path("watched").isArray()) {
                Alike alike = new Alike(Json.text(one, "job"), one.path("watched"), one.path("switched_off"));
                groups.computeIfAbsent(alike, any -> new ArrayList<>()).add(Json.text(one, "target"));
            }
        }
        List<String> lines = new ArrayList<>();
        groups.forEach((alike, names) -> {
            String which = Rules.some(names) + " (job " + alike.job + ")";
            lines.add("");
            if (alike.watched.isEmpty() && alike.switchedOff.isEmpty()) {
                lines.add("No rule reads the metrics of " + which + ". Only a failed scrape raises an alert.");
            }
            add(lines, "Watched on " + which + ":", alike.watched);
            add(lines, "Switched off by limit exceptions on " + which + ":", alike.switchedOff);
        });
        return lines.stream().map(Text::clean).toList();
    }

    /** A line for each program that runs on some nodes and that nothing watches, below an empty one. */
    static List<String> unwatched(List<JsonNode> targets) {
        Map<JsonNode, Map<String, String>> hostsByNode = new LinkedHashMap<>();
        for (JsonNode target : targets) {
            String host = Json.text(target, "target").replaceFirst(":\\d+$", "");
            target.path("unwatched")
                    .forEach(program -> hostsByNode
                            .computeIfAbsent(program, any -> new LinkedHashMap<>())
                            .put(Json.text(target, "node"), host));
        }
        List<String> lines = new ArrayList<>(hostsByNode.isEmpty() ? List.of() : List.of(""));
        hostsByNode.forEach((program, hosts) -> lines.add(Json.text(program, "program") + " runs on "
                + Rules.some(List.copyOf(hosts.keySet())) + ", and nothing watches it: "
                + (program.hasNonNull("setup") ? Json.text(program, "setup") + ", then " : "") + "./tocsin add "
                + (hosts.size() == 1 ? hosts.values().iterator().next() : "HOST")));
        return lines;
    }

    private static void add(List<String> lines, String heading, JsonNode types) {
        if (types.isEmpty()) {
            return;
        }
        lines.add(heading);
        List<String> names = new ArrayList<>();
        types.forEach(type -> names.add(type.asText()));
        lines.add("  " + String.join(", ", names));
    }
}
