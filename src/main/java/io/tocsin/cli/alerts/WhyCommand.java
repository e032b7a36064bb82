package io.tocsin.cli.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.AlertIds;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.oncall.RouteCommand;
import io.tocsin.cli.output.AlertTable;
import io.tocsin.cli.output.AnsiStyle;
import io.tocsin.cli.output.Columns;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.LineBreaks;
import io.tocsin.cli.output.NumberedRuleText;
import io.tocsin.cli.output.ServerTimes;
import io.tocsin.cli.output.Table;
import io.tocsin.evaluate.parse.FactGraph;
import io.tocsin.model.Change;
import io.tocsin.model.LimitType;
import io.tocsin.model.Text;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The command {@code why}. */
@Command(
        name = "why",
        description = "Explain an alert: rule, facts, timeline and notifications.",
        footer = {"", "Example:", "  ./tocsin why 3f2a"})
public final class WhyCommand extends RemoteCommand {
    @Parameters(paramLabel = "ID", description = "Alert id, or its unique beginning.")
    private String id;

    @Override
    protected int run() {
        String full = AlertIds.complete(terminal, api(), id);
        if (output.quiet()) {
            reply.line(full);
            return 0;
        }
        String path = "/api/v1/alerts/" + ApiClient.encode(full);
        JsonNode why = api().get(path + "/why");
        WhyText text = new WhyText(reply.ansi(), terminal.clock().instant(), api().times(), reply.textWidth());
        // the explanation contains only a summary of the alert
        reply.print(
                () -> why,
                () -> text.lines(api().times().inMessages(api().get(path)), why).forEach(reply::fitted));
        return 0;
    }

    /** Formats the transitions and notifications of an alert in chronological order. */
    private static final class AlertTimeline {
        private static final DateTimeFormatter CLOCK = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");
        private static final int AFTER_WIDTH = 6;

        private final AnsiStyle ansi;
        private final ServerTimes times;
        private final List<Entry> entries = new ArrayList<>();

        private record Entry(Instant at, String what, String colour, String who, String why) {}

        AlertTimeline(AnsiStyle ansi, ServerTimes times) {
            this.times = times;
            this.ansi = ansi;
        }

        /** A table if that fits the width, or else a list. */
        List<String> lines(JsonNode changes, JsonNode transitions, JsonNode notifications, int width) {
            changes.forEach(change -> add(
                    Json.text(change, "at"),
                    "○ change",
                    "info",
                    Json.text(change, "alert_id"),
                    Json.text(change, "message")));
            transitions.forEach(this::transition);
            notifications.forEach(this::notification);
            entries.sort(Comparator.comparing(Entry::at));
            List<String> table = table();
            return LineBreaks.allFit(table, width) ? table : list(width);
        }

        /** The date is a heading, and a reason that does not fit its line stands below it. */
        private List<String> list(int width) {
            List<String> lines = new ArrayList<>();
            String day = "";
            for (Entry entry : entries) {
                ZonedDateTime at = entry.at().atZone(times.zone());
                if (!day.equals(at.toLocalDate().toString())) {
                    day = at.toLocalDate().toString();
                    lines.add(ansi.bold(day + " (" + times.zone() + ")"));
                }
                String when = CLOCK.format(at) + "  " + Columns.pad(after(entry), AFTER_WIDTH) + "  ";
                String line = when + ansi.by(entry.colour(), entry.what()) + ("  " + entry.who()).stripTrailing();
                String why = times.in(entry.why(), entry.at());
                String whole = (line + "  " + why).stripTrailing();
                lines.addAll(
                        why.isEmpty() || LineBreaks.allFit(List.of(whole), width)
                                ? List.of(whole)
                                : List.of(line, " ".repeat(when.length() + 4) + why));
            }
            return lines;
        }

        private List<String> table() {
            List<String> lines = new ArrayList<>();
            String day = "";
            Table rows = new Table("AT (" + times.zone() + ")", "AFTER", "WHAT", "WHO", "WHY");
            for (Entry entry : entries) {
                String today = entry.at().atZone(times.zone()).toLocalDate().toString();
                rows.row(
                        (today.equals(day) ? " ".repeat(11) : today + " ")
                                + CLOCK.format(entry.at().atZone(times.zone())),
                        after(entry),
                        entry.what(),
                        entry.who(),
                        times.in(entry.why(), entry.at()));
                day = today;
            }
            if (!rows.isEmpty()) {
                int[] row = {-1};
                lines.addAll(rows.lines(0, ansi, (column, cell) -> {
                    row[0] += column == 0 ? 1 : 0;
                    return column == 2 ? ansi.by(entries.get(row[0]).colour(), cell) : cell;
                }));
            }
            return lines;
        }

        private String after(Entry entry) {
            long millis = Duration.between(entries.get(0).at(), entry.at()).toMillis();
            return millis < 1000 ? "+" + millis + "ms" : "+" + AlertTable.span(Duration.ofMillis(millis));
        }

        private void transition(JsonNode change) {
            String kind = Json.text(change, "kind");
            String to = String.join(", ", Json.texts(change.path("to")));
            String by = Json.text(change, "by");
            String cause = Json.text(change, "cause");
            add(
                    Json.text(change, "at"),
                    "● " + kind + " (r" + Json.text(change, "revision") + ")",
                    state(kind),
                    to.isEmpty() ? (by.isEmpty() ? cause : "by " + by) : "→ " + to,
                    Json.text(change, "detail"));
        }

        private void notification(JsonNode note) {
            String what = Json.text(note, "receiver") + " ← " + Json.text(note, "change") + " (r"
                    + Json.text(note, "revision") + ")";
            String state = Json.text(note, "state");
            if (note.path("attempts").isEmpty()) {
                add(
                        Json.text(note, "created_at"),
                        "  " + what,
                        state,
                        "",
                        join(state, Json.text(note, "state_detail")));
            }
            for (JsonNode attempt : note.path("attempts")) {
                String outcome = Json.text(attempt, "outcome");
                add(
                        Json.text(attempt, "at"),
                        "  " + what,
                        outcome,
                        Json.text(attempt, "took_ms") + " ms",
                        join(outcome, Json.text(attempt, "detail")));
            }
        }

        private void add(String at, String what, String colour, String who, String why) {
            try {
                entries.add(new Entry(Instant.parse(at), what, colour, who, why));
            } catch (DateTimeException noInstant) {
                entries.add(new Entry(
                        entries.isEmpty() ? Instant.EPOCH : entries.get(0).at(), what, colour, who, why));
            }
        }

        private static String state(String kind) {
            return switch (kind) {
                case "fired", "raised", "escalated", "ack_expired" -> "firing";
                case "pending", "stale", "routed" -> "pending";
                case "acknowledged", "fell" -> "acknowledged";
                default -> "resolved";
            };
        }

        private static String join(String first, String second) {
            return second.isEmpty() ? first : first + ": " + second;
        }
    }

    /** Formats a fact as a line for each field with a value. */
    private static final class FactLines {
        private static final List<String> HEAD = List.of("type", "node", "cluster", "key", "id");
        private static final List<String> TIMES = List.of("timestamp", "received_at", "ttl", "fresh", "fresh_until");

        private final AnsiStyle ansi;

        private final ServerTimes times;
        private final String matched;

        /** {@code matched} says which facts they are. */
        FactLines(AnsiStyle ansi, ServerTimes times, String matched) {
            this.times = times;
            this.ansi = ansi;
            this.matched = matched;
        }

        /**
         * Returns the lines.
         *
         * @param value the alert's value, highlighted in the fact; null for none
         * @param limit the text to print beside the value; may be empty
         */
        List<String> lines(JsonNode fact, Double value, String limit) {
            if (fact.has("statistics")) {
                return lines(fact.get("statistics"), value, limit);
            }
            if (Json.text(fact, "type").equals("value")) {
                return List.of(ansi.cyan(fact.has("event") ? matched : "counted") + "  " + Json.text(fact, "text"));
            }
            if (!fact.isObject()) {
                return List.of(
                        ansi.cyan(matched) + "  " + Text.clean(fact.isValueNode() ? fact.asText() : fact.toString()));
            }
            String node = Json.text(fact, "node");
            List<String> lines = new ArrayList<>();
            lines.add(ansi.cyan(matched) + "  " + ansi.bold(Json.text(fact, "type"))
                    + (node.isEmpty() ? "" : " of " + node) + when(fact));
            for (Map.Entry<String, JsonNode> field : fact.properties()) {
                JsonNode one = field.getValue();
                boolean empty = one.isNull() || one.isContainerNode() && one.isEmpty();
                if (field.getKey().equals("contributors")) {
                    lines.addAll(contributors(one));
                } else if (!empty && !HEAD.contains(field.getKey()) && !TIMES.contains(field.getKey())) {
                    boolean is = value != null && one.isNumber() && Math.abs(one.asDouble() - value) < 1e-9;
                    String shown = times.second(Json.text(fact, field.getKey()));
                    lines.add("  " + Columns.pad(Text.clean(field.getKey()), 18)
                            + (is ? ansi.bold(shown) + "  " + ansi.amber(limit) : shown));
                }
            }
            return lines;
        }

        /** A line for each of the series that add most to a total. */
        private static List<String> contributors(JsonNode amounts) {
            List<String> lines = new ArrayList<>();
            for (Map.Entry<String, JsonNode> one : amounts.properties()) {
                lines.add("  " + Columns.pad(lines.isEmpty() ? "contributors" : "", 18)
                        + Columns.pad(Text.number(one.getValue().asDouble()), 10) + " " + Text.clean(one.getKey()));
            }
            return lines;
        }

        private String when(JsonNode fact) {
            String received = Json.text(fact, "received_at");
            String at = received.isEmpty() ? Json.text(fact, "last_seen") : received;
            String fresh = fact.path("fresh").isBoolean() && !fact.path("fresh").asBoolean() ? ", not fresh" : "";
            return (at.isEmpty() ? "" : (received.isEmpty() ? ", last seen " : ", received ") + times.second(at))
                    + fresh;
        }
    }

    /** Formats an explanation: summary, rules, facts, suppressions and timeline. */
    private static final class WhyText {
        /** The kinds in {@code suppressed_by} that describe the state of an alert, and hold no notification back. */
        private static final Set<String> STATES = Set.of("stale", "quiet");

        private static final int INDENT = 4;
        private static final int MAX_FOLLOWERS = 20;

        private final AnsiStyle ansi;
        private final int width;
        private final AlertTable table;
        private final ServerTimes times;
        private final List<String> lines = new ArrayList<>();

        WhyText(AnsiStyle ansi, Instant now, ServerTimes times, int width) {
            this.width = width;
            this.times = times;
            this.ansi = ansi;
            this.table = new AlertTable(ansi, now, 0);
        }

        List<String> lines(JsonNode alert, JsonNode why) {
            headline(alert);
            field("rules", Json.text(why, "rule_hash"));
            group(alert.path("incident"), why.path("group"));
            why.path("because").forEach(because -> because(alert, because));
            routed(why.path("routed_by"));
            Map<Boolean, List<JsonNode>> states = why.path("suppressed_by")
                    .valueStream()
                    .collect(Collectors.partitioningBy(each -> STATES.contains(Json.text(each, "kind"))));
            remarks("state", states.get(true), Json.text(alert, "since"));
            remarks("suppressed by", states.get(false), Json.text(alert, "since"));
            List<String> timeline = new AlertTimeline(ansi, times)
                    .lines(changesBefore(alert), why.path("transitions"), why.path("notifications"), width - INDENT);
            if (!timeline.isEmpty()) {
                heading("timeline");
                timeline.forEach(line -> lines.add("    " + line));
            }
            if (why.path("notifications").isEmpty()) {
                heading("no notifications");
            }
            return List.copyOf(lines);
        }

        private void group(JsonNode incident, JsonNode group) {
            List<String> rows = new ArrayList<>();
            addMember("probably because", group.path("likely_cause"), rows);
            addMember("grouped with", group.path("leader"), rows);
            group.path("followers")
                    .valueStream()
                    .limit(MAX_FOLLOWERS)
                    .forEach(one -> addMember("pages for", one, rows));
            if (group.path("followers").size() > MAX_FOLLOWERS) {
                rows.add("… and " + (group.path("followers").size() - MAX_FOLLOWERS) + " more; -o json shows all");
            }
            if (incident.has("still_failing")) {
                rows.add("at its end: " + Json.text(incident, "still_failing"));
            }
            if (incident.path("released_by_guard").asBoolean()) {
                rows.add("the page guard has released it, as it was held back without a reason");
            }
            if (!rows.isEmpty()) {
                heading("related alerts");
                rows.forEach(row -> lines.add("    " + row));
            }
        }

        private static void addMember(String relation, JsonNode member, List<String> rows) {
            if (member.isObject()) {
                String state = Json.text(member, "state");
                rows.add(Columns.pad(relation, 18) + Json.text(member, "id") + "  " + Json.text(member, "text")
                        + (state.isEmpty() || state.equals("firing") ? "" : " (" + state + ")"));
            }
        }

        private static JsonNode changesBefore(JsonNode alert) {
            return alert.path("context").path(Change.BEFORE_CONTEXT);
        }

        private void routed(JsonNode reasons) {
            if (reasons.isEmpty()) {
                return;
            }
            heading("routed at present");
            Table rows = new Table("WHAT", "TO", "ROW OR RULE");
            List<String> list = new ArrayList<>();
            for (JsonNode reason : reasons) {
                List<String> to = Json.texts(reason.path("to"));
                String until = Json.text(reason, "delayed_until");
                String route = until.isEmpty() ? "route" : "route, delayed until " + times.second(until);
                String what = Json.text(reason, "kind").equals("route") ? route : "next level";
                String who = to.isEmpty() ? "nobody" : String.join(", ", to);
                String rule = RouteCommand.reason(reason);
                rows.row(what, who, rule);
                list.addAll(List.of(what + " → " + who, "  " + ansi.faint(rule)));
            }
            List<String> wide = rows.lines(0, ansi, (column, cell) -> cell);
            (LineBreaks.allFit(wide, width - INDENT) ? wide : list).forEach(line -> lines.add("    " + line));
        }

        private void remarks(String heading, List<JsonNode> remarks, String since) {
            if (remarks.isEmpty()) {
                return;
            }
            heading(heading);
            for (JsonNode each : remarks) {
                String kind = Json.text(each, "kind");
                lines.add("    " + ansi.amber(Columns.pad(kind.isEmpty() ? "-" : kind, 11)) + "  "
                        + (each.isObject() ? times.in(Json.text(each, "text"), since) : Text.clean(each.asText())));
            }
        }

        private void headline(JsonNode alert) {
            String severity = Json.text(alert, "severity");
            String state = Json.text(alert, "state");
            lines.add(ansi.by(severity, ansi.bold(AlertTable.severity(severity))) + "  "
                    + Json.text(alert, "alert_type")
                    + "  " + AlertTable.subject(alert) + "  " + ansi.by(state, state)
                    + (alert.path("stale").asBoolean() ? " (stale: no supporting reading is fresh)" : ""));
            lines.add(Json.text(alert, "message"));
            field("id", Json.text(alert, "id"));
            field("since", when(Json.text(alert, "since")));
            field(
                    "before",
                    changesBefore(alert)
                            .valueStream()
                            .map(change -> Json.text(change, "message"))
                            .collect(Collectors.joining(", ")));
            field("value", value(alert));
            field("changed", Json.text(alert.path("context"), "changed_by_exception"));
            String then = Json.text(alert, "fired_message");
            field("fired", then.equals(Json.text(alert, "message")) ? "" : then);
            field("level", Json.text(alert, "escalation_level") + next(Json.text(alert, "next_escalation_at")));
            field("acked", acknowledgement(alert));
            for (JsonNode ofTeam : alert.path("incident").path("team_acks")) {
                List<String> names = new ArrayList<>();
                ofTeam.path("acknowledged_for").forEach(name -> names.add(name.asText()));
                field("acked", "for " + String.join(", ", names) + " by " + acknowledgement(ofTeam));
            }
            String value = Json.text(alert, "resolved_value");
            field(
                    "resolved",
                    join(when(Json.text(alert, "resolved_at")), Json.text(alert, "resolved_because"))
                            + (value.isEmpty() ? "" : ", now " + value));
            field("runbook", Json.text(alert, "runbook"));
        }

        private void because(JsonNode alert, JsonNode because) {
            JsonNode rule = because.path("rule");
            int line = rule.path("line").asInt();
            // what is built in has neither a line nor a text
            heading("rule \"" + Json.text(rule, "name") + "\"  " + Json.text(rule, "file")
                    + (line == 0 ? "" : ":" + line));
            lines.add("    finding: \"" + times.in(Json.text(because, "message"), Json.text(alert, "since")) + "\""
                    + times(because));
            String drl = because.path("text").asText("");
            if (because.has("concluded_facts")) {
                // the facts below name those of the other rules that matter
                drl = FactGraph.ownText(drl);
            }
            if (because.path("text").isNull() && line > 0) {
                lines.add("    " + ansi.faint("(the text of this rule version is no longer stored)"));
            }
            new NumberedRuleText(ansi)
                    .lines(drl, line, NumberedRuleText.matched(drl, line, because.path("facts")))
                    .forEach(lines::add);
            Double value = alert.path("value").isNumber() ? alert.path("value").asDouble() : null;
            for (JsonNode concluded : because.path("concluded_facts")) {
                lines.add("    " + ansi.cyan("fact   ") + "  " + ansi.bold(Json.text(concluded, "fact")));
                concluded
                        .path("rules")
                        .forEach(by -> lines.add("      "
                                + ansi.faint("by rule \"" + Json.text(by, "name") + "\"  " + Json.text(by, "file") + ":"
                                        + Json.text(by, "line"))));
            }
            facts(new FactLines(ansi, times, "matched"), because.path("facts"), value, limit(alert));
            if (because.path("omitted").asInt() > 0) {
                lines.add("    … and " + Text.counted(because.path("omitted").asInt(), "more fact"));
            }
            facts(new FactLines(ansi, times, "now    "), because.path("present_facts"), value, limit(alert));
        }

        private void facts(FactLines text, JsonNode facts, Double value, String limit) {
            facts.forEach(fact -> text.lines(fact, value, limit).forEach(each -> lines.add("    " + each)));
        }

        private static String times(JsonNode because) {
            String hold = Json.text(because, "hold_for");
            String quiet = Json.text(because, "quiet_for");
            return (hold.isEmpty() || hold.equals("0s") ? "" : ", fires after " + hold)
                    + (quiet.isEmpty() || quiet.equals("0s") ? "" : ", resolves after " + quiet + " without it");
        }

        /** {@code limit 85 max, 4.5 past it}; {@code limit 100 max, 18 short of it} if the alert predicts the value. */
        private static String limit(JsonNode alert) {
            if (!alert.path("limit").isNumber()) {
                return "";
            }
            double limit = alert.path("limit").asDouble();
            String type = Json.text(alert, "limit_type");
            double above = alert.path("value").asDouble() - limit;
            double past = type.equals(LimitType.MIN.wire()) ? -above : above;
            return "limit " + Text.number(limit) + " " + type
                    + (past == 0 ? "" : ", " + Text.number(Math.abs(past)) + (past > 0 ? " past it" : " short of it"));
        }

        private void heading(String text) {
            lines.add("");
            lines.add("  " + ansi.bold(text));
        }

        private void field(String name, String value) {
            if (!value.isBlank()) {
                lines.add("  " + Columns.pad(name, 9) + value);
            }
        }

        private String when(String instant) {
            return instant.isEmpty() ? "" : times.second(instant) + " (" + table.age(instant) + " ago)";
        }

        private static String value(JsonNode alert) {
            String limit = Json.text(alert, "limit");
            String type = Json.text(alert, "limit_type");
            return Json.text(alert, "value")
                    + (limit.isEmpty() ? "" : ", limit " + limit + (type.isEmpty() ? "" : " " + type));
        }

        private String next(String instant) {
            return instant.isEmpty() ? "" : ", next level at " + times.second(instant);
        }

        private String acknowledgement(JsonNode alert) {
            String by = Json.text(alert, "acknowledged_by");
            String until = Json.text(alert, "ack_expires_at");
            return by.isEmpty()
                    ? ""
                    : join(
                                    by + " at " + times.second(Json.text(alert, "acknowledged_at")),
                                    Json.text(alert, "ack_message"))
                            + (until.isEmpty() ? "" : " (until " + times.second(until) + ")");
        }

        private static String join(String first, String second) {
            return first.isEmpty() || second.isEmpty() ? first + second : first + ": " + second;
        }
    }
}
