package io.tocsin.cli.oncall;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.CommandGroup;
import io.tocsin.cli.command.ConfigOptions;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.command.Reply;
import io.tocsin.cli.command.WorkingFolder;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.LineBreaks;
import io.tocsin.cli.output.ServerTimes;
import io.tocsin.cli.output.Table;
import io.tocsin.cli.run.check.ReferenceCheck;
import io.tocsin.config.ConfiguredNodes;
import io.tocsin.config.LoadedConfig;
import io.tocsin.config.Settings;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.Text;
import io.tocsin.monitor.simulate.AssumedAlert;
import io.tocsin.monitor.simulate.ClusterSketch;
import io.tocsin.monitor.simulate.RoutePreview;
import io.tocsin.platform.time.TimeText;
import io.tocsin.silence.SilenceIndex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code route}. */
@Command(
        name = "route",
        description = "Show who would be notified of an alert.",
        subcommands = RouteCommand.Test.class,
        footer = {"", "Example:", "  ./tocsin route test team=db severity=critical"})
public final class RouteCommand extends CommandGroup {
    /** What explains a route of the API: its setting, such as {@code receivers.ntfy.alerts}, or else its row or rule. */
    public static String reason(JsonNode route) {
        return route.has("setting") ? Json.text(route, "setting") : rule(route.path("rule"));
    }

    /** {@code routing/teams.csv:2  alerts with team=db go to db-chat}. */
    private static String rule(JsonNode rule) {
        return Json.text(rule, "file") + ":" + Json.text(rule, "line") + "  " + Json.text(rule, "name");
    }

    /** What {@code route test severity=critical} answers with a configuration, which need not be written yet. */
    public static JsonNode critical(LoadedConfig loaded, RuleSet rules, Instant now) throws IOException {
        AssumedAlert alert = AssumedAlert.of(List.of("severity=critical"), ConfiguredNodes.mapping(loaded.settings()));
        ClusterSketch cluster = ClusterSketch.choose(List.of(), alert);
        Instant fires = AssumedAlert.time(null, now, loaded.settings().rules().zone());
        return Json.parse(RoutePreview.of(rules, setup(loaded, cluster), cluster, alert, fires)
                .encode());
    }

    /** What a configuration decides about the alerts of a cluster. */
    public static RoutePreview.Setup setup(LoadedConfig loaded, ClusterSketch cluster) {
        Settings settings = loaded.settings();
        return new RoutePreview.Setup(
                ReferenceCheck.recipients(loaded),
                SilenceIndex.of(List.of(), settings.maintenance()),
                settings.rules().zone(),
                Map.of(),
                settings.clusters().stream()
                        .filter(topology -> topology.cluster().equals(cluster.cluster()))
                        .findFirst()
                        .orElse(null));
    }

    /** The command {@code route test}. */
    @Command(
            name = "test",
            description = {
                "Show who would be notified of an alert or a dead node.",
                "Shows each step if no one acknowledges, with its time and its row or rule.",
                "Reads the rules and the configuration as check does, and sends nothing."
            },
            footer = {
                "",
                "Examples:",
                "  ./tocsin route test team=db severity=critical",
                "  ./tocsin route test team=shop --at \"sat 03:00\"",
                "  ./tocsin route test db-1 --live"
            })
    @WorkingFolder(WorkingFolder.Of.SERVICE)
    static final class Test extends RemoteCommand {
        @Parameters(
                paramLabel = "NAME=VALUE|NODE",
                description =
                        "Labels of the alert, and its severity, type, node and cluster. Default severity: warning."
                                + " A name alone is a node that dies.")
        private List<String> labels = List.of();

        @Option(
                names = "--at",
                paramLabel = "TIME",
                description = "When it happens: 03:00, \"sat 03:00\" or \"2026-03-01 03:00\". Default: now.")
        private String at;

        @Option(
                names = "--live",
                description =
                        "Ask the running member instead, which knows overrides, silences, open alerts and all nodes too; --url implies it.")
        private boolean live;

        @Mixin
        private ConfigOptions config;

        /** The key {@code time_zone}, once the files are read. */
        private ZoneId timeZone;

        @Override
        protected int run() throws IOException {
            boolean remote = live || spec.commandLine().getParseResult().hasMatchedOption("--url");
            JsonNode answer = remote ? fromMember() : fromFiles();
            List<String> first = new ArrayList<>();
            for (JsonNode step : answer.path("steps")) {
                if (!Json.text(step, "change").equals("escalated")
                        && step.path("at").equals(answer.path("steps").path(0).path("at"))) {
                    step.findValues("receivers").forEach(some -> first.addAll(some.findValuesAsText("name")));
                }
            }
            reply.print(answer, first.stream().distinct().toList(), () -> {
                ZoneId shown = (remote ? api().times() : new ServerTimes(timeZone)).zone();
                new PreviewText(reply, answer, shown).print();
                noteZoneOfAt(answer, shown);
                if (!remote && answer.findValues("person").stream().anyMatch(JsonNode::isTextual)) {
                    reply.note("This uses the rotas in the file; add --live to include overrides, absences and edits.");
                }
            });
            return 0;
        }

        /** The option is about the hours of rules and tables, so it has their zone. */
        private void noteZoneOfAt(JsonNode answer, ZoneId shown) {
            ZoneId ofRules = ZoneId.of(Json.text(answer, "zone"));
            Instant fires = Instant.parse(Json.text(answer, "at"));
            if (at != null
                    && !ofRules.getRules()
                            .getOffset(fires)
                            .equals(shown.getRules().getOffset(fires))) {
                reply.note("--at without an offset is in rules.zone, " + new ServerTimes(ofRules).zone()
                        + ", like the hours in rules; set rules.zone to " + shown + " to use one zone for all.");
            }
        }

        private JsonNode fromMember() {
            if (List.of("--rules", "--config", "--set").stream()
                    .anyMatch(spec.commandLine().getParseResult()::hasMatchedOption)) {
                throw Exit.failure(
                        "a running member answers by its active rules and configuration; leave out --live and --url,"
                                + " or --rules, --config and --set");
            }
            StringJoiner query = new StringJoiner("&", "/api/v1/routes/test?", "");
            labels.forEach(label -> query.add("label=" + ApiClient.encode(label)));
            return api().get((at == null ? query : query.add("at=" + ApiClient.encode(at))).toString());
        }

        private JsonNode fromFiles() throws IOException {
            LoadedConfig loaded = config.valid(terminal, config.rules(), "correct them first");
            Settings settings = loaded.settings();
            ZoneId zone = settings.rules().zone();
            timeZone = settings.report().zone();
            AssumedAlert alert;
            ClusterSketch cluster;
            Instant fires;
            try {
                alert = AssumedAlert.of(labels, ConfiguredNodes.mapping(settings));
                cluster = ClusterSketch.choose(
                        alert.nodes().isEmpty() ? List.of() : ClusterSketch.of(ConfiguredNodes.sources(settings)),
                        alert);
                fires = AssumedAlert.time(at, terminal.clock().instant(), zone);
            } catch (ClusterSketch.UnknownNode unknown) {
                throw Exit.failure(unknown.getMessage() + "; --live also knows the nodes that the files do not list");
            } catch (IllegalArgumentException invalid) {
                throw Exit.failure(invalid.getMessage());
            }
            try (RuleSet rules = rules(settings.rules().path())) {
                return Json.parse(RoutePreview.of(rules, setup(loaded, cluster), cluster, alert, fires)
                        .encode());
            }
        }

        private RuleSet rules(Path folder) {
            if (!Files.isDirectory(folder)) {
                throw Exit.failure(folder + ": no such rules folder; set it with --rules, or ask with --live");
            }
            try {
                return RuleSet.load(folder);
            } catch (RuleProblems problems) {
                problems.problems().forEach(problem -> reply.warn(folder + "/" + problem));
                throw Exit.failure("the rules have errors; correct them first");
            }
        }
    }

    /** Prints the answer for people: the alert, a line for each name that is notified, and the rows that do not apply. */
    private record PreviewText(Reply reply, JsonNode answer, ZoneId zone) {
        void print() {
            JsonNode alert = answer.path("alert");
            List<String> dead = Json.texts(answer.path("dead_nodes"));
            String when = time(answer, "at", "EEE uuuu-MM-dd HH:mm") + " " + zone;
            String unanswered = "; if no one acknowledges it until " + time(answer, "until", "EEE HH:mm") + ":";
            if (dead.isEmpty()) {
                describe(alert);
                line("fires " + when + unanswered);
            } else {
                line(String.join(", ", dead) + (dead.size() == 1 ? " dies " : " die ") + when);
                describe(alert);
                line("fires" + unanswered);
            }
            line("");
            Table table = new Table("WHEN", "WHAT", "TO", "RECEIVERS", "ROW OR RULE");
            answer.path("steps").forEach(step -> add(table, step));
            List<String> wide = table.lines(0, reply.ansi(), (column, cell) -> cell);
            if (LineBreaks.allFit(wide, reply.textWidth())) {
                wide.forEach(reply::styled);
            } else {
                answer.path("steps").forEach(this::stacked);
            }
            List<String> notes = notes();
            if (!notes.isEmpty()) {
                line("");
                notes.forEach(this::line);
            }
        }

        private void line(String text) {
            reply.fitted(Text.clean(text));
        }

        /** A step where the table is too wide: a heading, and each name with its row or rule below it. */
        private void stacked(JsonNode step) {
            reply.fitted(reply.ansi().bold(time(step, "at", "EEE HH:mm") + "  " + Text.clean(what(step))));
            for (JsonNode to : step.path("to")) {
                line("  → " + who(to) + (receivers(to).equals(who(to)) ? "" : ": " + receivers(to)));
                reply.fitted("      " + reply.ansi().faint(reason(to)));
            }
        }

        private static String who(JsonNode to) {
            String name = Json.text(to, "name");
            String person = Json.text(to, "person");
            return (person.isEmpty() || person.equals(name) ? name : name + " (" + person + ")")
                    + (to.hasNonNull("for") ? " for " + Json.text(to, "for") : "");
        }

        /** A line for each set of labels that the alert is routed by. */
        private void describe(JsonNode alert) {
            StringJoiner about = new StringJoiner(" ");
            about.add("severity=" + Json.text(alert, "severity")).add("type=" + Json.text(alert, "alert_type"));
            about.add("cluster=" + Json.text(alert, "cluster"));
            if (alert.hasNonNull("node")) {
                about.add("node=" + Json.text(alert, "node"));
            }
            line(about + words(alert.path("labels")));
            alert.path("other_labels").forEach(labels -> line("  and with" + words(labels)));
        }

        private static String words(JsonNode labels) {
            StringBuilder words = new StringBuilder();
            labels.properties()
                    .forEach(one -> words.append(
                            " " + one.getKey() + "=" + one.getValue().asText()));
            return words.toString();
        }

        private void add(Table table, JsonNode step) {
            String when = time(step, "at", "EEE HH:mm");
            String what = what(step);
            for (JsonNode to : step.path("to")) {
                table.row(when, what, who(to), receivers(to), reason(to));
                when = "";
                what = "";
            }
            if (step.path("to").isEmpty()) {
                table.row(when, what, "", "", "");
            }
        }

        /** Names the alert, or its severity, where that is not the same in all steps. */
        private String what(JsonNode step) {
            String after = Json.text(step, "after");
            String every = Json.text(step, "every");
            return (varies("alert") ? Json.text(step, "alert") + " " : "")
                    + Json.text(step, "change")
                    + (varies("severity") ? " as " + Json.text(step, "severity") : "")
                    + (after.equals("0s") ? "" : " after " + after)
                    + (every.isEmpty() ? "" : ", every " + every)
                    + (every.isEmpty() || goesOn(step) ? "" : " until " + time(step, "last_at", "EEE HH:mm"));
        }

        private boolean varies(String field) {
            return Set.copyOf(answer.path("steps").findValuesAsText(field)).size() > 1;
        }

        /** Whether a repetition lasts to the end of the simulation. */
        private boolean goesOn(JsonNode step) {
            Instant next = Instant.parse(Json.text(step, "last_at")).plus(Text.duration(Json.text(step, "every")));
            return next.isAfter(Instant.parse(Json.text(answer, "until")));
        }

        private static String receivers(JsonNode to) {
            StringJoiner names = new StringJoiner(", ");
            for (JsonNode receiver : to.path("receivers")) {
                String after = Json.text(receiver, "after");
                names.add(Json.text(receiver, "name") + (after.equals("0s") ? "" : " after " + after));
            }
            String unreached = Json.text(to, "unreached");
            return names.setEmptyValue("none" + (unreached.isEmpty() ? "" : ": " + unreached))
                    .toString();
        }

        private List<String> notes() {
            List<String> notes = new ArrayList<>();
            for (JsonNode step : answer.path("steps")) {
                if (step.hasNonNull("suppressed")) {
                    String why =
                            TimeText.in(Json.text(step, "suppressed"), zone(), Instant.parse(Json.text(step, "at")));
                    notes.add(time(step, "at", "EEE HH:mm") + ": nothing is sent"
                            + (varies("alert") ? " about " + Json.text(step, "alert") : "") + ", " + why);
                }
            }
            for (JsonNode row : answer.path("rows")) {
                String whyNot = Json.text(row, "why_not");
                notes.add((whyNot.isEmpty() ? "applies: " : "does not apply (" + whyNot + "): ")
                        + rule(row.path("rule")));
            }
            notes.addAll(Json.texts(answer.path("notes")));
            if (answer.findValues("again").stream().anyMatch(again -> !again.isEmpty())) {
                notes.add("Each level of the default escalation also goes to the receivers of the alert.");
            }
            return notes;
        }

        private String time(JsonNode document, String field, String pattern) {
            return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH)
                    .withZone(zone())
                    .format(Instant.parse(Json.text(document, field)));
        }
    }
}
