package io.tocsin.cli.rules;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.AlertTable;
import io.tocsin.cli.output.AnsiStyle;
import io.tocsin.cli.output.Columns;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.NumberedRuleText;
import io.tocsin.cli.output.ServerTimes;
import io.tocsin.model.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code why-not}. */
@Command(
        name = "why-not",
        description = {
            "Explain why a rule does not fire.",
            "Shows which constraints of the rule hold for a node, which fail, and by how much.",
            "With --at, it shows them as they were at that time, from the recording.",
            "Exits with 1 if the rule does not exist, the node has never reported, or the time is not recorded."
        },
        footer = {
            "",
            "Examples:",
            "  ./tocsin why-not \"memory is above 85\" --node web-1",
            "  ./tocsin why-not \"memory is above 85\" --node web-1 --at \"yesterday 03:10\""
        })
public final class WhyNotCommand extends RemoteCommand {
    @Parameters(paramLabel = "RULE", description = "Rule name, a unique part of it, file:line, or alert type.")
    private String rule;

    @Option(
            names = {"-n", "--node"},
            paramLabel = "NAME",
            description = "Node to explain, or a group of totals, such as a service. Default: any.")
    private String node;

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "Monitored cluster. Default: the cluster of the node.")
    private String cluster;

    @Option(
            names = "--at",
            paramLabel = "TIME",
            description =
                    "A time in the past, in the server's time_zone: 03:10, \"yesterday 03:10\", \"sat 03:10\", \"2h ago\" or"
                            + " \"2026-03-01 03:10\". Default: now.")
    private String at;

    @Override
    protected int run() {
        if (at != null && at.isBlank()) {
            throw Exit.failure("--at: is empty; allowed: a time such as 03:10 or \"yesterday 03:10\"");
        }
        String query = (node == null ? "" : "&node=" + ApiClient.encode(node))
                + (cluster == null ? "" : "&cluster=" + ApiClient.encode(cluster))
                + (at == null ? "" : "&at=" + ApiClient.encode(at));
        String path = "/api/v1/rules/" + ApiClient.encode(rule) + "/why-not"
                + (query.isEmpty() ? "" : "?" + query.substring(1));
        JsonNode answer = at == null ? api().get(path) : api().getReplayed(path);
        if (output.quiet()) {
            answer.path("attempts").forEach(attempt -> {
                String id = Json.text(attempt.path("alert"), "id");
                if (!id.isEmpty()) {
                    reply.line(id);
                }
            });
        } else {
            // the ages of readings are those that they had then
            Instant now = answer.has("recording")
                    ? Instant.parse(Json.text(answer, "at"))
                    : terminal.clock().instant();
            WhyNotText text = new WhyNotText(reply.ansi(), now, api().times());
            reply.print(() -> answer, () -> text.lines(answer).forEach(reply::styled));
        }
        boolean unheard = !answer.path("node_known").asBoolean(true);
        return unheard && !answer.path("holds").asBoolean() ? Exit.NEGATIVE : 0;
    }

    /**
     * Formats an explanation: the result, the rule with its failing lines marked, and each constraint with its value.
     */
    private static final class WhyNotText {
        private static final int MAX_FACTS = 6;
        private static final List<String> NAME_FIELDS = List.of(
                "check",
                "check_name",
                "component",
                "operation",
                "subject",
                "metric",
                "state",
                "result",
                "status",
                "silent");

        private final AnsiStyle ansi;
        private final AlertTable table;
        private final ServerTimes times;
        private final Instant now;
        private final List<String> lines = new ArrayList<>();

        WhyNotText(AnsiStyle ansi, Instant now, ServerTimes times) {
            this.times = times;
            this.now = now;
            this.ansi = ansi;
            this.table = new AlertTable(ansi, now, 0);
        }

        List<String> lines(JsonNode answer) {
            headline(answer);
            rule(answer);
            answer.path("attempts").forEach(this::attempt);
            if (answer.path("omitted").asInt() > 0) {
                lines.add("");
                lines.add("  … and " + Text.counted(answer.path("omitted").asInt(), "more fact")
                        + " with the same result");
            }
            if (!answer.path("complete").asBoolean(true)) {
                lines.add("");
                lines.add("  " + ansi.amber("incomplete: too many facts to examine; choose a node with --node"));
            }
            for (JsonNode behind : answer.path("fact_rules")) {
                lines.add("");
                lines.add(ansi.faint(Json.text(behind, "fact") + " comes from:"));
                headline(behind);
                behind.path("attempts").valueStream().limit(1).forEach(this::attempt);
            }
            if (answer.path("fact_rules_omitted").asInt() > 0) {
                lines.add("");
                lines.add("  … and "
                        + Text.counted(answer.path("fact_rules_omitted").asInt(), "more rule"));
            }
            return List.copyOf(lines);
        }

        private void headline(JsonNode answer) {
            boolean holds = answer.path("holds").asBoolean();
            JsonNode rule = answer.path("rule");
            String node = Json.text(answer, "node");
            boolean aboutNodes = answer.path("about_nodes").asBoolean(true);
            String of = !aboutNodes
                    ? " for cluster " + Json.text(answer, "cluster")
                    : node.isEmpty() ? " for any node" : " for " + node;
            JsonNode recording = answer.path("recording");
            boolean past = recording.isObject();
            if (past) {
                String member = Json.text(recording, "member");
                lines.add(ansi.bold("at " + Json.text(recording, "time"))
                        + ansi.faint("  from the recording" + (member.isEmpty() ? "" : " of " + member)));
            }
            answer.path("notes")
                    .forEach(note -> lines.add("  " + ansi.amber("note") + "  " + Text.clean(note.asText())));
            String verdict = holds
                    ? ansi.amber(past ? "✔ held" : "✔ holds")
                    : ansi.cyan(past ? "✗ did not hold" : "✗ does not hold");
            lines.add(ansi.bold(verdict) + "  rule \"" + Json.text(rule, "name") + "\"" + of + "  "
                    + ansi.faint(Json.text(rule, "file") + ":" + Json.text(rule, "line")));
            lines.add(ansi.bold(times.in(Json.text(answer, "says"), now)));
            for (JsonNode each : answer.path("suppressed_by")) {
                lines.add("  " + ansi.amber("suppressed") + "  " + times.in(Json.text(each, "text"), now));
            }
        }

        private void rule(JsonNode answer) {
            Set<Integer> failing = new HashSet<>();
            JsonNode first = answer.path("attempts").path(0);
            first.path("steps").forEach(step -> failing(step, failing));
            lines.add("");
            new NumberedRuleText(ansi)
                    .lines(
                            answer.path("text").asText(""),
                            answer.path("rule").path("line").asInt(),
                            failing)
                    .forEach(lines::add);
        }

        private static void failing(JsonNode step, Set<Integer> failing) {
            if (Json.text(step, "verdict").equals("holds")) {
                return;
            }
            int before = failing.size();
            step.path("constraints").forEach(check -> note(check, failing));
            if (Json.text(step, "kind").matches("match|exists")) {
                step.path("seen").path(0).path("constraints").forEach(check -> note(check, failing));
            }
            if (failing.size() == before) {
                failing.add(step.path("line").asInt());
            }
        }

        private static void note(JsonNode check, Set<Integer> failing) {
            if (!Json.text(check, "verdict").equals("holds")) {
                failing.add(check.path("line").asInt());
            }
        }

        private void attempt(JsonNode attempt) {
            lines.add("");
            String about = Json.text(attempt, "about");
            JsonNode result = attempt.path("would_say");
            String conclusion = result.isObject() ? conclusion(result) : "";
            String verb = attempt.path("holds").asBoolean() ? "concludes " : "would conclude ";
            lines.add("  " + ansi.bold(about.isEmpty() ? "the facts" : about)
                    + (conclusion.isEmpty() ? "" : "  " + verb + conclusion));
            field("key", Json.text(attempt, "key"));
            JsonNode alert = attempt.path("alert");
            if (alert.isObject()) {
                String state = Json.text(alert, "state");
                field(
                        "alert",
                        Json.text(alert, "id") + " is " + ansi.by(state, state) + " since "
                                + times.second(Json.text(alert, "since")) + "; ./tocsin why " + Json.text(alert, "id"));
            }
            attempt.path("steps").forEach(this::step);
        }

        private static String conclusion(JsonNode result) {
            return switch (Json.text(result, "kind")) {
                case "finding" ->
                    Json.text(result, "severity") + " " + Json.text(result, "alert_type") + " \""
                            + Json.text(result, "message") + "\"" + hold(result);
                case "escalation" ->
                    (result.has("level") ? "escalation level " + Json.text(result, "level") : "an escalation step")
                            + " to " + String.join(", ", Json.texts(result.path("to"))) + " after "
                            + Json.text(result, "after")
                            + (result.hasNonNull("every") ? " every " + Json.text(result, "every") : "");
                case "consequence" -> "a consequence of " + Json.text(result, "cause");
                case "recovery" -> "recovery action " + Json.text(result, "action");
                case "flap_detection" ->
                    "flap detection above " + Json.text(result, "enter") + " % changes, until "
                            + Json.text(result, "leave") + " %";
                case "route" -> "a route to " + Json.text(result, "receiver");
                default -> Json.text(result, "fact");
            };
        }

        private static String hold(JsonNode result) {
            String hold = Json.text(result, "hold_for");
            return hold.equals("0s") ? "" : " after " + hold;
        }

        private void field(String name, String value) {
            if (!value.isEmpty()) {
                lines.add("    " + Columns.pad(name, 7) + value);
            }
        }

        private void step(JsonNode step) {
            lines.add("    " + verdict(step) + "  " + Json.text(step, "text"));
            boolean match = Json.text(step, "kind").equals("match");
            JsonNode only = step.path("seen").path(0).path("constraints");
            if (!match || only.isEmpty()) {
                lines.add("             " + ansi.faint(Json.text(step, "says")));
            }
            checks(step.path("constraints"));
            int shown = 0;
            for (JsonNode seen : step.path("seen")) {
                boolean counted = seen.path("matches").asBoolean();
                boolean wanted = counted || match || !Json.text(step, "verdict").equals("holds");
                if (wanted && shown++ < MAX_FACTS) {
                    seen(step, seen, match);
                }
            }
        }

        private void seen(JsonNode step, JsonNode seen, boolean match) {
            JsonNode fact = seen.path("fact");
            boolean fails = !seen.path("matches").asBoolean();
            if (!match) {
                String count =
                        Json.text(step, "kind").equals("accumulate") ? (fails ? "excluded     " : "included     ") : "";
                lines.add("             " + count + brief(fact));
            }
            if (match || fails && Json.text(step, "kind").equals("exists")) {
                checks(seen.path("constraints"));
                lines.add("             " + ansi.faint(brief(fact)));
            } else if (fails) {
                List<String> why = new ArrayList<>();
                seen.path("constraints").forEach(check -> {
                    if (!Json.text(check, "verdict").equals("holds")) {
                        why.add(Json.text(check, "text") + ": " + Json.text(check, "says"));
                    }
                });
                lines.add("                          " + ansi.faint(String.join("; ", why)));
            }
        }

        /** {@code resource_usage of n1, received 12s ago, fresh until …}. */
        private String brief(JsonNode fact) {
            if (Json.text(fact, "type").equals("value") && !fact.has("statistics")) {
                return Json.text(fact, "text");
            }
            if (fact.has("statistics")) {
                return Json.text(fact, "text") + (fact.at("/statistics/fresh").asBoolean() ? "" : ", not fresh");
            }
            String node = Json.text(fact, "node");
            StringBuilder text = new StringBuilder(Json.text(fact, "type"));
            text.append(node.isEmpty() ? "" : " of " + node);
            for (String name : NAME_FIELDS) {
                String value = Json.text(fact, name);
                text.append(value.isEmpty() ? "" : ", " + name + " " + value);
            }
            String received = Json.text(fact, "received_at");
            text.append(received.isEmpty() ? "" : ", received " + table.age(received) + " ago");
            if (fact.path("fresh").isBoolean() && !fact.path("fresh").asBoolean()) {
                String since = Json.text(fact, "fresh_until");
                text.append(", not fresh" + (since.isEmpty() ? "" : " for " + table.age(since)));
            }
            return text.toString();
        }

        private void checks(JsonNode checks) {
            int width = 0;
            for (JsonNode check : checks) {
                width = Math.max(width, Columns.of(Json.text(check, "text")));
            }
            for (JsonNode check : checks) {
                String says = Json.text(check, "says");
                lines.add("      " + verdict(check) + "  " + Columns.pad(Json.text(check, "text"), Math.min(60, width))
                        + "  " + (Json.text(check, "verdict").equals("holds") ? ansi.faint(says) : ansi.bold(says)));
            }
        }

        private String verdict(JsonNode of) {
            return switch (Json.text(of, "verdict")) {
                case "holds" -> ansi.green("✔ holds");
                case "fails" -> ansi.red("✗ fails");
                default -> ansi.amber("? open ");
            };
        }
    }
}
