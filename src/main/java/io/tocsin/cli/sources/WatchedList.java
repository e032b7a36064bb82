package io.tocsin.cli.sources;

import io.tocsin.collect.TargetsResponse.TargetStatus;
import io.tocsin.collect.TargetsResponse.UnwatchedProgram;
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
    private record Alike(String job, List<String> watched, List<String> switchedOff) {}

    /** The cell of a target in the table. */
    static String cell(TargetStatus target) {
        List<String> watched = target.watched();
        return watched == null ? "-" : watched.isEmpty() ? "nothing" : Text.counted(watched.size(), "alert");
    }

    /** The lines below the table. */
    static List<String> lines(List<TargetStatus> targets) {
        Map<Alike, List<String>> groups = new LinkedHashMap<>();
        for (TargetStatus one : targets) {
            if (one.watched() != null) {
                Alike alike = new Alike(one.job(), one.watched(), one.switchedOff());
                groups.computeIfAbsent(alike, any -> new ArrayList<>()).add(one.target());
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
    static List<String> unwatched(List<TargetStatus> targets) {
        Map<UnwatchedProgram, Map<String, String>> hostsByNode = new LinkedHashMap<>();
        for (TargetStatus target : targets) {
            String host = target.target().replaceFirst(":\\d+$", "");
            target.unwatched()
                    .forEach(program -> hostsByNode
                            .computeIfAbsent(program, any -> new LinkedHashMap<>())
                            .put(target.node(), host));
        }
        List<String> lines = new ArrayList<>(hostsByNode.isEmpty() ? List.of() : List.of(""));
        hostsByNode.forEach((program, hosts) -> lines.add(program.program() + " runs on "
                + Rules.some(List.copyOf(hosts.keySet())) + ", and nothing watches it: "
                + (program.setup() != null ? program.setup() + ", then " : "") + "./tocsin add "
                + (hosts.size() == 1 ? hosts.values().iterator().next() : "HOST")));
        return lines;
    }

    private static void add(List<String> lines, String heading, List<String> types) {
        if (types.isEmpty()) {
            return;
        }
        lines.add(heading);
        lines.add("  " + String.join(", ", types));
    }
}
