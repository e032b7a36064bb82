package io.tocsin.cli.run.importer;

import io.tocsin.cli.run.importer.FlatRoutes.Purpose;
import io.tocsin.cli.run.importer.FlatRoutes.Row;
import io.tocsin.model.Text;
import io.tocsin.tracking.GroupKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes rows as a table of routes, with only the columns that they need, each below a comment that names its route. */
final class TableText {
    private static final List<String> COLUMNS = List.of(
            "labels",
            "unless",
            "hours",
            "zone",
            "receivers",
            "delay",
            "group_by",
            "group_wait",
            "escalate",
            "heartbeat",
            "continue");
    private static final Duration SHIPPED_GROUP_WAIT = Duration.ofSeconds(30);

    private final FlatRoutes rows;
    private final DeadMansSwitches switches;
    private final List<String> lines = new ArrayList<>();
    private final Map<Integer, Row> byLine = new HashMap<>();

    /** The rows so far that continue and repeat their notifications at all hours. */
    private final List<Row> repeating = new ArrayList<>();

    TableText(FlatRoutes rows, DeadMansSwitches switches) {
        this.switches = switches;
        this.rows = rows;
        List<Map<String, String>> cells = rows.all().stream().map(this::cells).toList();
        List<String> columns = COLUMNS.stream()
                .filter(column -> column.equals("labels") || cells.stream().anyMatch(row -> row.containsKey(column)))
                .toList();
        lines.add(
                "# The routes of Alertmanager. The first row that fits an alert ends the search, unless it continues.");
        lines.add(String.join(",", columns));
        for (int i = 0; i < cells.size(); i++) {
            Map<String, String> row = cells.get(i);
            lines.add("# " + comment(rows.all().get(i)));
            lines.add(columns.stream()
                    .map(column -> quoted(row.getOrDefault(column, "")))
                    .collect(Collectors.joining(",")));
            byLine.put(lines.size(), rows.all().get(i));
        }
    }

    String text() {
        return String.join("\n", lines) + "\n";
    }

    /** The row in a line, from 1. */
    Row row(int line) {
        return byLine.get(line);
    }

    private static String comment(Row row) {
        return "line " + row.route().line()
                + switch (row.purpose()) {
                    case NOTIFY ->
                        row.route().complete()
                                ? ": " + Text.clean(row.route().receiver())
                                : ": stands in for a route that is not translated";
                    case MUTE -> ": muted at other hours";
                    case END -> ": ends the search for what the routes below it have taken";
                };
    }

    private Map<String, String> cells(Row row) {
        SourceRoute route = row.route();
        WeekHours hours = route.hours();
        List<String> receivers = row.purpose() == Purpose.NOTIFY ? rows.receivers(route) : List.of();
        Map<String, String> cells = new LinkedHashMap<>();
        cells.put("labels", row.labels().toString());
        cells.put("unless", row.unless().stream().map(Condition::toString).collect(Collectors.joining("; ")));
        boolean restricted = route.complete() && !hours.isAlways() && !hours.isNever();
        if (restricted && (row.purpose() == Purpose.NOTIFY || row.continues())) {
            cells.put("hours", (row.purpose() == Purpose.NOTIFY ? "" : "not ") + hours);
            cells.put("zone", hours.zone().getId());
        }
        cells.put("continue", row.continues() ? "yes" : "");
        if (receivers.isEmpty()) {
            cells.put("receivers", "nobody");
            // check warns of a never that a row above overrules
            boolean repeated =
                    repeating.stream().anyMatch(above -> above.labels().followsFrom(row.labels()));
            cells.put("escalate", repeated ? "" : "never");
        } else {
            cells.put("receivers", String.join(" ", receivers));
            Duration wait = route.timing().groupWait();
            cells.put("delay", wait.isZero() ? "" : Text.duration(wait));
            cells.put("heartbeat", switches.include(route) ? "yes" : "");
            cells.put("group_by", groupBy(route.timing().groupBy()));
            cells.put("group_wait", groupWait(wait));
            cells.put("escalate", repetition(route.timing().repeatInterval(), receivers));
            if (row.continues() && !restricted && row.unless().isEmpty()) {
                repeating.add(row);
            }
        }
        cells.values().removeIf(String::isEmpty);
        return cells;
    }

    private static String groupBy(List<String> labels) {
        return labels.contains(SourceRoute.Timing.ALL_LABELS)
                ? "none"
                : Stream.concat(
                                labels.stream(),
                                Stream.of(labels.contains("alertname") ? "alertname" : GroupKey.ANY_TYPE))
                        .filter(label -> !label.equals("alertname") && !label.equals("cluster"))
                        .collect(Collectors.joining(" "));
    }

    /**
     * In Alertmanager a route without a wait still groups, by {@code group_interval}. A long wait is left to {@code delay},
     * because the later alerts of a group would otherwise wait for it twice.
     */
    private static String groupWait(Duration wait) {
        return wait.isZero() || wait.compareTo(SHIPPED_GROUP_WAIT) >= 0 ? "" : Text.duration(wait);
    }

    /** {@code repeat_interval} as an escalation to the same receivers, which an acknowledgement ends. */
    private static String repetition(Duration interval, List<String> receivers) {
        return String.join(" ", receivers) + " after " + Text.duration(interval) + " every " + Text.duration(interval);
    }

    /** A cell as RFC 4180 has it. One that begins with # would be a comment, so such matchers get braces. */
    private static String quoted(String cell) {
        String text = cell.startsWith("#") ? "{" + cell + "}" : cell;
        return text.contains(",") || text.contains("\"") ? '"' + text.replace("\"", "\"\"") + '"' : text;
    }
}
