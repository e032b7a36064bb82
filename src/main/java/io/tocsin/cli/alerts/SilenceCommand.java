package io.tocsin.cli.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.ActorOption;
import io.tocsin.cli.command.AlertIds;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.CommandGroup;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.ServerTimes;
import io.tocsin.cli.output.Table;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Text;
import io.tocsin.platform.time.TimeParser;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code silence}. */
@Command(
        name = "silence",
        description = {
            "Silence alerts for a time: receivers are not notified of them.",
            "When a silence ends, they are notified of the alerts that are still open."
        },
        subcommands = {
            SilenceCommand.Add.class,
            SilenceCommand.ListSilences.class,
            SilenceCommand.Extend.class,
            SilenceCommand.Edit.class,
            SilenceCommand.Expire.class
        },
        footer = {"", "Examples:", "  ./tocsin silence add node=n3 --for 2h -m \"new disks\"", "  ./tocsin silence list"
        })
public final class SilenceCommand extends CommandGroup {
    private static final String PATH = "/api/v1/silences";
    private static final String PREVIEW = "/api/v1/silence-preview";
    private static final String ID = "Id of a silence, or its unique beginning.";
    private static final String NO_NODE =
            "warning: it matches no known node; compare the name with Nodes in the web UI";
    private static final Duration JUST_PASSED = Duration.ofHours(1);
    private static final Pattern SHORT_NODE = Pattern.compile("node=(\"?)([\\w-]+)\\1");

    /** What the commands share that create or change a silence. */
    abstract static class Write extends RemoteCommand {
        @Option(
                names = "--until",
                paramLabel = "TIME",
                description = "End of the silence instead, such as 23:00 or \"2026-12-28 09:00\".")
        String until;

        @Option(
                names = {"-m", "--message"},
                paramLabel = "TEXT",
                description = "Reason, such as \"new disks\".")
        String comment;

        @Mixin
        private ActorOption actor;

        /** A request with the options that are set. */
        ObjectNode request(String duration) {
            ObjectNode body = Json.object().put("created_by", actor.name(terminal));
            Json.putIfSet(body, "comment", comment);
            Json.putIfSet(body, "for", duration);
            Json.putIfSet(body, "ends_at", until);
            return body;
        }

        void requireOneEnd(String duration) {
            if ((duration == null) == (until == null)) {
                throw Exit.failure("set either --for or --until, such as --for 2h");
            }
        }

        /** Sends a request, and prints the silence that results. */
        JsonNode send(String path, ObjectNode body) {
            JsonNode silence = api().post(path, body);
            ServerTimes times = api().times();
            String start = Json.text(silence, "state").equals("pending")
                    ? "from " + times.minute(Json.text(silence, "starts_at")) + " "
                    : "";
            String end = start + "until " + times.minute(Json.text(silence, "ends_at"));
            reply.changed(silence, "silenced", end + "  " + alerts(silence) + Json.text(silence, "id"));
            return silence;
        }

        /** Says so if a change has led to another silence than the one that was named. */
        void noteNewId(String named, JsonNode silence) {
            if (!Json.text(silence, "id").startsWith(named)) {
                reply.note("it has a new id, and " + named + " has ended");
            }
        }
    }

    /** What the commands share that take matchers and a beginning. */
    abstract static class Plan extends Write {
        @Option(
                names = "--from",
                paramLabel = "TIME",
                description =
                        "Beginning of the silence, such as 22:00, \"sat 22:00\" or \"2026-12-28 09:00\", in the server's time_zone. A time that passed less than an hour ago means now. Without it, a new silence begins now.")
        String from;

        @Option(names = "--all", description = "Confirm a silence that matches every alert, or all that lack a label.")
        private boolean all;

        /** The matchers as they were typed. */
        abstract List<String> matchers();

        ObjectNode withMatchers(ObjectNode body) {
            matchers().stream().map(this::withFullNodeName).forEach(body.putArray("matchers")::add);
            return all ? body.put("all", true) : body;
        }

        /** @param passed stands for a beginning that has just passed; null leaves it out */
        ObjectNode withStart(ObjectNode body, String passed) {
            Json.putIfSet(body, "starts_at", from != null && hasJustPassed(from) ? passed : from);
            return body;
        }

        /** Sends a request, and prints the silence with what it does not cover. */
        JsonNode save(String path, ObjectNode body) {
            JsonNode silence = send(path, body);
            if (silence.has("account_matchers") && body.has("matchers")) {
                reply.note("it covers only " + String.join(" ", Json.texts(silence.path("account_matchers")))
                        + ", as your account does");
            }
            if (silence.path("alerts").asInt(-1) == 0 && namesNodes()) {
                warnOfUnknownNodes(body);
            } else {
                Json.texts(silence.path("warnings")).forEach(warning -> reply.note("warning: " + warning));
            }
            return silence;
        }

        /** Whether a beginning means now, as 23:00 does at 23:12. The member would take it for tomorrow. Says so if it does. */
        private boolean hasJustPassed(String beginning) {
            // any response tells the zone
            api().request("/-/healthy");
            TimeParser times =
                    new TimeParser(api().times().zone(), terminal.clock().instant());
            Instant passed;
            Instant next;
            Instant end;
            try {
                passed = times.past("--from", beginning);
                next = times.start("--from", beginning);
                end = until == null ? Instant.MAX : times.end("--until", until, passed);
            } catch (IllegalArgumentException leftToTheMember) {
                return false;
            }
            boolean isAhead = passed.isAfter(times.now());
            if (isAhead
                    || !next.isAfter(times.now())
                    || !passed.plus(JUST_PASSED).isAfter(times.now())) {
                return false;
            }
            String later = "--from \"" + times.text(next) + "\"";
            if (!end.isAfter(times.now())) {
                // from now until that time would be nearly a day
                throw Exit.failure("the time from " + beginning + " until " + until
                        + " has just passed, so nothing is silenced;" + " for the next such time, write " + later);
            }
            reply.note(
                    beginning + " has just passed, so the silence begins now; for the next such time, write " + later);
            return true;
        }

        /** Completes {@code node=db-2} to {@code node=db-2.example.org}, unless a node has the short name itself. */
        private String withFullNodeName(String matcher) {
            Matcher written = SHORT_NODE.matcher(matcher);
            if (!written.matches()) {
                return matcher;
            }
            String name = written.group(2);
            List<String> meant = Json.texts(preview("node=~" + name + "[.].+").path("node_list"), "node").stream()
                    .distinct()
                    .toList();
            if (meant.isEmpty()) {
                return matcher;
            }
            JsonNode exact = preview(matcher);
            if (exact.path("nodes").asInt(-1) != 0 || exact.path("alerts").asInt() > 0) {
                return matcher;
            }
            if (meant.size() > 1) {
                throw Exit.failure(matcher + ": may mean " + String.join(" or ", meant) + "; write the full name");
            }
            reply.note(name + " is " + meant.get(0));
            return "node=" + meant.get(0);
        }

        /** What a matcher matches. It is empty if the member cannot tell, which must not prevent a silence. */
        private JsonNode preview(String matcher) {
            ObjectNode body = Json.object();
            body.putArray("matchers").add(matcher);
            try {
                return api().post(PREVIEW, body);
            } catch (Exit unknown) {
                return Json.object();
            }
        }

        private List<String> namedNodes() {
            return matchers().stream()
                    .filter(matcher -> matcher.startsWith("node="))
                    .map(matcher -> matcher.replaceFirst("node=~?", ""))
                    .toList();
        }

        private boolean namesNodes() {
            return !namedNodes().isEmpty();
        }

        void printNodes(JsonNode preview) {
            int count = preview.path("nodes").asInt(-1);
            if (count == 0 && namesNodes()) {
                reply.warn(noNode(preview));
            } else if (count > 0) {
                reply.line("covers " + Text.counted(count, "node") + ":");
                for (JsonNode node : preview.path("node_list")) {
                    reply.line("  " + Json.text(node, "node")
                            + (node.path("all_alerts").asBoolean() ? "" : " (some of its alerts)"));
                }
                if (count > preview.path("node_list").size()) {
                    reply.line("  and " + (count - preview.path("node_list").size()) + " more");
                }
            }
        }

        /** For an account with {@code team=web}, {@code node=db-1} matches no node although db-1 exists. */
        private String noNode(JsonNode preview) {
            if (!preview.has("account_matchers")) {
                return NO_NODE;
            }
            return "warning: your account adds " + String.join(" ", Json.texts(preview.path("account_matchers")))
                    + ", and no known node matches that too, so the alerts of " + String.join(" ", namedNodes())
                    + " are not covered; see Nodes in the web UI for names and labels";
        }

        /** The silence is in force, so it is no failure if this cannot be told. */
        private void warnOfUnknownNodes(JsonNode body) {
            try {
                JsonNode preview = api().post(PREVIEW, body);
                if (preview.path("nodes").asInt(-1) == 0) {
                    reply.warn(noNode(preview));
                }
            } catch (Exit unknown) {
                reply.note("could not check whether it matches a node: " + unknown.getMessage());
            }
        }
    }

    /** The command {@code silence add}. */
    @Command(
            name = "add",
            description = {
                "Silence the alerts that match all MATCHERs, also those that open later.",
                "With alert ids or a filter such as --node instead, silence only these open alerts, unless they get more severe."
            },
            footer = {
                "",
                "Examples:",
                "  ./tocsin silence add node=n3 --for 2h -m \"new disks\"",
                "  ./tocsin silence add team=db --from 22:00 --for 1h -m \"new kernel\"",
                "  ./tocsin silence add 3f2a --for 1d -m \"fix is on its way\""
            })
    static final class Add extends Plan {
        @Parameters(
                paramLabel = "MATCHER|ID",
                arity = "0..*",
                description = {
                    "Condition on a label: name=value, name!=value, name=~expression or name!~expression.",
                    "Besides the labels of the alert there are alertname, cluster, node, subject and severity."
                })
        private List<String> matchers = List.of();

        @Option(names = "--for", paramLabel = "DURATION", description = "Duration of the silence, such as 2h.")
        private String duration;

        @Mixin
        private AlertSelection selection;

        @Override
        List<String> matchers() {
            return matchers;
        }

        @Override
        protected int run() {
            boolean byMatchers = !matchers.stream().allMatch(AlertIds::isId);
            if (byMatchers && selection.hasFilter() || matchers.isEmpty() && !selection.hasFilter()) {
                throw Exit.failure(
                        "name either matchers such as node=web-1, which silence later alerts too, or the open"
                                + " alerts by id or by a filter such as --node web-1");
            }
            if (byMatchers && selection.dryRun()) {
                JsonNode found = api().post(PREVIEW, withMatchers(Json.object()));
                String counts = Json.text(found, "alerts") + " of " + Json.text(found, "open");
                reply.print(() -> found, () -> {
                    reply.line("matches " + counts + " open alerts; nothing is silenced");
                    printNodes(found);
                });
                return 0;
            }
            if (!selection.dryRun()) {
                requireOneEnd(duration);
            }
            ObjectNode body =
                    withStart(request(duration), null).put("comment", Objects.requireNonNullElse(comment, ""));
            if (!byMatchers) {
                return selection.apply(AlertSelection.Action.SILENCE, matchers, body, api(), reply);
            }
            save(PATH, withMatchers(Json.object()).setAll(body));
            return 0;
        }
    }

    /** The command {@code silence extend}. */
    @Command(
            name = "extend",
            description = {
                "Make a silence last longer. Nobody is notified in between.",
                "If it has run out, a new one with the same matchers begins now."
            },
            footer = {
                "",
                "Examples:",
                "  ./tocsin silence extend 9b4d --for 1h",
                "  ./tocsin silence extend 9b4d --until 06:00"
            })
    static final class Extend extends Write {
        @Parameters(paramLabel = "ID", description = ID)
        private String id;

        @Option(names = "--for", paramLabel = "DURATION", description = "Time to add to its end, such as 1h.")
        private String duration;

        @Override
        protected int run() {
            requireOneEnd(duration);
            noteNewId(id, send(pathOf(id), request(duration).put("extend", true)));
            return 0;
        }
    }

    /** The command {@code silence edit}. */
    @Command(
            name = "edit",
            description = {
                "Change the times, the reason or the matchers of a silence. What you leave out stays as it is.",
                "Nobody is notified of an alert that stays silenced. With other matchers, the silence gets a new id."
            },
            footer = {
                "",
                "Examples:",
                "  ./tocsin silence edit 9b4d --from \"sun 22:00\" --for 1h",
                "  ./tocsin silence edit 9b4d 'node=~n3|n4' -m \"new disks in both\""
            })
    static final class Edit extends Plan {
        @Parameters(index = "0", paramLabel = "ID", description = ID)
        private String id;

        @Parameters(
                index = "1..*",
                paramLabel = "MATCHER",
                arity = "0..*",
                description = "Matchers in place of all that it has.")
        private List<String> matchers = List.of();

        @Option(
                names = "--for",
                paramLabel = "DURATION",
                description = "Duration from its beginning, or from now if it has begun, such as 2h.")
        private String duration;

        @Override
        List<String> matchers() {
            return matchers;
        }

        @Override
        protected int run() {
            if (matchers.isEmpty() && Stream.of(from, until, duration, comment).allMatch(Objects::isNull)) {
                throw Exit.failure("say what changes: matchers, --from, --for, --until or --message");
            }
            if (duration != null) {
                requireOneEnd(duration);
            }
            // the member takes any past instant for now
            ObjectNode body = withStart(request(duration), Instant.EPOCH.toString());
            noteNewId(id, save(pathOf(id), matchers.isEmpty() ? body : withMatchers(body)));
            return 0;
        }
    }

    /** The command {@code silence list}. */
    @Command(
            name = "list",
            description = {
                "List silences and maintenance windows, with the number of alerts that each suppresses.",
                "Exits with 1 if there are none."
            },
            footer = {"", "Examples:", "  ./tocsin silence list", "  ./tocsin silence list --expired"})
    static final class ListSilences extends RemoteCommand {
        @Option(names = "--expired", description = "Include those that ended in the last 30 days.")
        private boolean expired;

        @Override
        protected int run() {
            List<JsonNode> silences = new ArrayList<>();
            api().get(PATH).path("silences").forEach(one -> {
                if (expired || !Json.text(one, "state").equals("expired")) {
                    silences.add(one);
                }
            });
            ObjectNode document = Json.object().set("silences", Json.array(silences));
            return reply.list(document, Json.texts(silences, "id"), "no silences", () -> table(silences));
        }

        private Table table(List<JsonNode> silences) {
            Table table = new Table("ID", "STATE", "ALERTS", "FROM", "UNTIL", "BY", "MATCHERS", "COMMENT");
            for (JsonNode one : silences) {
                boolean recurs = Json.text(one, "kind").equals("maintenance");
                table.row(
                        recurs ? Json.text(one, "id") : Json.text(one, "id").replaceAll("-.*", ""),
                        state(one),
                        Json.text(one, "alerts"),
                        api().times().minute(planned(one, "starts_at")),
                        api().times().minute(planned(one, "ends_at")),
                        recurs ? "(configuration)" : Json.text(one, "created_by"),
                        matchers(one),
                        Json.text(one, "comment"));
            }
            return table;
        }

        /** One that was ended by hand says when and by whom, as its other columns have the times that were planned. */
        private String state(JsonNode silence) {
            if (!silence.has("planned_ends_at")) {
                return Json.text(silence, "state");
            }
            return "expired " + api().times().minute(Json.text(silence, "ends_at"))
                    + (silence.hasNonNull("expired_by") ? " by " + Json.text(silence, "expired_by") : "");
        }

        private static String planned(JsonNode silence, String time) {
            return Json.text(silence, silence.has("planned_" + time) ? "planned_" + time : time);
        }

        /** A list of up to 1,000 alert ids is shown as their number. */
        private static String matchers(JsonNode silence) {
            return Json.texts(silence.path("matchers")).stream()
                    .map(matcher -> matcher.startsWith(LabelMatcher.ALERT_ID + "=")
                            ? Text.counted(matcher.split("\\|").length, "selected alert")
                            : matcher)
                    .collect(Collectors.joining(" "));
        }
    }

    /** The command {@code silence expire}. */
    @Command(
            name = "expire",
            description = {
                "Expire silences now. Receivers are notified of their alerts that are still open.",
                "Exits with 1 if there is no such silence."
            },
            footer = {"", "Example:", "  ./tocsin silence expire 9b4d"})
    static final class Expire extends RemoteCommand {
        @Parameters(paramLabel = "ID", arity = "1..*", description = ID)
        private List<String> ids;

        @Mixin
        private ActorOption actor;

        @Override
        protected int run() {
            String by = ApiClient.encode(actor.name(terminal));
            for (String id : ids) {
                JsonNode silence = api().delete(pathOf(id) + "?expired_by=" + by);
                if (silence.has("warnings")) {
                    reply.print(silence, List.of(Json.text(silence, "id")), () -> {});
                    Json.texts(silence.path("warnings"))
                            .forEach(why -> reply.warn("warning: nothing was expired for " + id + ": " + why));
                } else {
                    reply.changed(silence, "expired", Json.text(silence, "id"));
                }
            }
            return 0;
        }
    }

    private static String pathOf(String id) {
        return PATH + "/" + ApiClient.encode(id);
    }

    /** {@code "2 open alerts  "}; empty if the number is unknown. */
    private static String alerts(JsonNode silence) {
        String alerts = Json.text(silence, "alerts");
        return alerts.isEmpty() ? "" : alerts + (alerts.equals("1") ? " open alert  " : " open alerts  ");
    }
}
