package io.tocsin.cli.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.output.AlertRows;
import io.tocsin.cli.output.AlertTable;
import io.tocsin.cli.output.AnsiStyle;
import io.tocsin.cli.output.Columns;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.OpenProblem;
import io.tocsin.cli.output.ServerTimes;
import io.tocsin.cli.output.Table;
import io.tocsin.model.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Formats the full-screen view of {@code watch}. */
final class WatchScreen {
    private static final String GAP = "  ";
    private static final int MIN_ROWS = 3;

    private final AnsiStyle ansi;
    private final String url;
    private final Supplier<ServerTimes> times;

    /** The view of the member at a URL. */
    WatchScreen(AnsiStyle ansi, String url, Supplier<ServerTimes> times) {
        this.times = times;
        this.ansi = ansi;
        this.url = Text.clean(url);
    }

    /**
     * Formats the screen.
     *
     * @param width the maximum width of a line in columns
     * @param height the maximum number of lines
     */
    List<String> lines(WatchState watched, Instant now, int width, int height) {
        List<JsonNode> alerts = OpenProblem.fold(watched.alerts()).stream()
                .map(WatchScreen::row)
                .toList();
        List<JsonNode> ended = OpenProblem.fold(watched.ended(now)).stream()
                .map(WatchScreen::row)
                .toList();
        List<String> lines = new ArrayList<>();
        lines.add(title(watched, now, width));
        lines.add(watched.disconnectedAt() == null ? counts(watched, alerts, width) : stale(watched, now, width));
        clusters(watched, width).forEach(lines::add);
        lines.add("");
        int room = Math.max(MIN_ROWS, height - lines.size() - 2);
        rows(Stream.concat(alerts.stream(), ended.stream()).toList(), now, width, room, lines);
        lines.add("");
        lines.add(ansi.faint(
                Columns.cut("q quits · ./tocsin why ID explains an alert · ./tocsin ack ID acknowledges it", width)));
        return lines;
    }

    /** The alert of a problem. The number of further alerts comes before its message, because that may be cut. */
    private static JsonNode row(OpenProblem problem) {
        int more = problem.consequences().size();
        return more == 0
                ? problem.alert()
                : problem.alert()
                        .<ObjectNode>deepCopy()
                        .put("message", "(+" + more + ") " + Json.text(problem.alert(), "message"));
    }

    private String title(WatchState watched, Instant now, int width) {
        String time = DateTimeFormatter.ISO_OFFSET_TIME.format(
                now.truncatedTo(ChronoUnit.SECONDS).atZone(times.get().zone()));
        boolean lost = watched.disconnectedAt() != null;
        String state = lost ? "○ offline" : watched.live() ? "● live" : "● polling";
        String left = Columns.cut("Tocsin  " + url, Math.max(6, width - Columns.of(time + GAP + state + GAP)));
        String space = " ".repeat(Math.max(2, width - Columns.of(left + time + GAP + state)));
        return ansi.bold(left) + space + ansi.faint(time) + GAP + (lost ? ansi.red(state) : ansi.green(state));
    }

    private String stale(WatchState watched, Instant now, int width) {
        String since = AlertTable.span(Duration.between(watched.disconnectedAt(), now));
        String text = " ⚠ CONNECTION LOST for " + since + ": this data is out of date. Reconnecting. "
                + reason(watched.reason());
        return ansi.alarm(Columns.pad(Columns.cut(text, width), width));
    }

    /** Removes the address, which is in the title, and the advice on starting Tocsin. */
    private static String reason(String why) {
        return Text.clean(why).replaceFirst("^cannot reach [^ ]+: ", "").replaceFirst("; is it running.*", "");
    }

    private String counts(WatchState watched, List<JsonNode> alerts, int width) {
        if (alerts.isEmpty()) {
            return ansi.green(Columns.cut("✓ no open alerts", width));
        }
        StringJoiner plain = new StringJoiner(GAP);
        StringJoiner shown = new StringJoiner(GAP);
        List<JsonNode> notified = alerts.stream()
                .filter(one -> !Json.text(one, "state").equals("pending"))
                .toList();
        for (String severity : List.of("critical", "warning", "info")) {
            String name = (watched.truncated().contains(severity) ? "or more " : "") + AlertTable.severity(severity);
            add(plain, shown, count(notified, "severity", severity), name, severity);
        }
        for (String state : List.of("acknowledged", "pending")) {
            add(plain, shown, count(alerts, "state", state), state, state);
        }
        return Columns.of(plain.toString()) <= width ? shown.toString() : Columns.cut(plain.toString(), width);
    }

    private void add(StringJoiner plain, StringJoiner shown, long count, String name, String word) {
        if (count > 0) {
            plain.add(count + " " + name);
            shown.add(ansi.by(word, count + " " + name));
        }
    }

    private static long count(List<JsonNode> alerts, String field, String word) {
        return alerts.stream().filter(one -> Json.text(one, field).equals(word)).count();
    }

    /** As many clusters as fit one line, unhealthy ones first. */
    private List<String> clusters(WatchState watched, int width) {
        List<JsonNode> sorted = new ArrayList<>(watched.clusters());
        sorted.sort((a, b) -> Boolean.compare(healthy(a), healthy(b)));
        StringBuilder line = new StringBuilder();
        int used = 0;
        int shown = 0;
        for (JsonNode one : sorted) {
            String text = cluster(one);
            int more = Columns.of(text) + (shown == 0 ? 0 : 3);
            if (used + more > width - (shown + 1 < sorted.size() ? 12 : 0)) {
                break;
            }
            line.append(shown++ == 0 ? "" : ansi.faint(" · "))
                    .append(ansi.by(
                            Json.text(one, "quorum_status").equals("lost") ? "lost" : Json.text(one, "status"), text));
            used += more;
        }
        if (shown < sorted.size()) {
            line.append(ansi.faint(
                    shown == 0 ? Text.counted(sorted.size(), "cluster") : " · " + (sorted.size() - shown) + " more"));
        }
        return line.isEmpty() ? List.of() : List.of(line.toString());
    }

    private static boolean healthy(JsonNode cluster) {
        return Json.text(cluster, "status").equals("healthy");
    }

    private static String cluster(JsonNode one) {
        String total = Json.text(one, "total_nodes");
        String name = Json.text(one, "cluster");
        if (total.isEmpty()) {
            return name;
        }
        String quorum = Json.text(one, "quorum_status").equals("lost") ? ", quorum lost" : "";
        return name + " " + Json.text(one, "healthy_nodes") + " of " + total + " healthy" + quorum;
    }

    /** Adds a header and as many alerts as fit {@code room} lines. */
    private void rows(List<JsonNode> all, Instant now, int width, int room, List<String> lines) {
        if (all.isEmpty()) {
            return;
        }
        List<JsonNode> alerts = AlertTable.withoutCommonLabels(
                all.stream().limit(room - 1).map(times.get()::inMessages).toList());
        List<List<String>> rows = formatted(alerts, now, width);
        lines.add(ansi.bold(rows.get(0).get(0)));
        int left = room - 1;
        for (int i = 0; i < all.size(); i++) {
            // a line stays free for the number of the alerts that do not fit
            int free = i + 1 < all.size() ? left - 1 : left;
            if (i > 0 && (i == alerts.size() || rows.get(i + 1).size() > free)) {
                lines.add(ansi.faint(Columns.cut(
                        "… " + (all.size() - i) + " more; filter with --severity, --cluster or --node", width)));
                return;
            }
            for (String line : rows.get(i + 1).stream().limit(free).toList()) {
                lines.add(AlertRows.coloured(ansi, alerts.get(i), line));
                left--;
            }
        }
    }

    /** The lines of the header and of each alert, in the most detailed form that leaves room for the messages. */
    private static List<List<String>> formatted(List<JsonNode> alerts, Instant now, int width) {
        for (boolean withType : List.of(true, false)) {
            Table table = table(alerts, now, withType);
            if (table.lastWidth(width) >= AlertRows.MIN_MESSAGE_WIDTH) {
                return table.lines(width, new AnsiStyle(false), (column, cell) -> cell).stream()
                        .map(List::of)
                        .toList();
            }
        }
        AlertRows narrow = new AlertRows(now, width);
        return Stream.concat(
                        Stream.of(List.of(narrow.header())), alerts.stream().map(narrow::lines))
                .toList();
    }

    private static Table table(List<JsonNode> alerts, Instant now, boolean withType) {
        AlertTable ages = new AlertTable(new AnsiStyle(false), now, 0);
        Table table = new Table(
                cells("SEVERITY", "AGE", "STATE", "NEXT", "ID", "SUBJECT", withType ? "TYPE" : null, "MESSAGE"));
        for (JsonNode alert : alerts) {
            table.row(cells(
                    AlertTable.severity(Json.text(alert, "severity")),
                    ages.age(Json.text(alert, "since")),
                    AlertTable.state(alert),
                    next(alert, now),
                    AlertRows.shortId(alert),
                    AlertTable.subject(alert),
                    withType ? Json.text(alert, "alert_type") : null,
                    Json.text(alert, "message")));
        }
        return table;
    }

    /** The cells that are not null. */
    private static String[] cells(String... all) {
        return Stream.of(all).filter(Objects::nonNull).toArray(String[]::new);
    }

    /** The next escalation: {@code level 1 in 4m12s}. */
    private static String next(JsonNode alert, Instant now) {
        int level = alert.path("escalation_level").asInt();
        try {
            Duration left = Duration.between(now, Instant.parse(Json.text(alert, "next_escalation_at")));
            return "level " + (level + 1) + (left.isNegative() ? " now" : " in " + AlertTable.span(left));
        } catch (DateTimeParseException none) {
            return level == 0 ? "" : "at level " + level;
        }
    }
}
