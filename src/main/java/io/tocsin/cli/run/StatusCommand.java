package io.tocsin.cli.run;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.ApiOption;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.AlertTable;
import io.tocsin.cli.output.AnsiStyle;
import io.tocsin.cli.output.Columns;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.OpenProblem;
import io.tocsin.cli.output.ServerTimes;
import io.tocsin.cli.output.Table;
import io.tocsin.model.Text;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import picocli.CommandLine.Command;

/** The command {@code status}. */
@Command(
        name = "status",
        description = {
            "Show members, clusters, rules, scrape targets and open alerts.",
            "Exits with 1 if the member is not ready."
        },
        footer = {"", "Examples:", "  ./tocsin status", "  ./tocsin status --url https://tocsin.example.org"})
public final class StatusCommand extends RemoteCommand {

    @Override
    protected int run() {
        ApiClient api = api();
        ApiClient.Response ready = api.request("/-/ready");
        boolean isReady = ready.status() == 200;
        if (!isReady && ready.status() != 503) {
            throw Exit.failure("unexpected status " + ready.status() + " from /-/ready; is this a Tocsin member?");
        }
        ObjectNode status = Json.object();
        status.put("ready", isReady);
        status.set("readiness", readiness(ready.body()));
        status.set("members", optional(api, "/api/v1/members"));
        status.set("clusters", optional(api, "/api/v1/clusters"));
        status.set("rules", optional(api, "/api/v1/rules"));
        status.set("stats", optional(api, "/api/v1/stats"));
        status.set("targets", optional(api, "/api/v1/targets"));
        status.set("recordings", optional(api, "/api/v1/recordings"));
        status.set("paging", paging(api));
        status.set("open_alerts", open(api));
        StatusText text = new StatusText(reply.ansi(), terminal.clock().instant(), api.times());
        reply.print(
                status, List.of(), () -> text.lines(withProblems(api, status)).forEach(reply::styled));
        if (isReady && !status.path("rules").isObject()) {
            explainDenial(api, "/api/v1/rules");
        }
        return isReady ? 0 : Exit.NEGATIVE;
    }

    /** Says why the figures are missing if the token is the reason. The exit code stays, as readiness needs no token. */
    private void explainDenial(ApiClient api, String path) {
        ApiClient.Response response = api.request(path);
        if (response.denied()) {
            try {
                api.document(path, response);
            } catch (Exit denial) {
                terminal.err().println(denial.getMessage());
            }
        }
    }

    private static JsonNode readiness(String body) {
        try {
            return Json.parse(body);
        } catch (JsonProcessingException e) {
            return Json.object().textNode(body.strip());
        }
    }

    /** Null if the member does not answer this request, as it may before it is ready. */
    private static JsonNode optional(ApiClient api, String path) {
        ApiClient.Response answer = api.request(path);
        try {
            return answer.status() == 200 ? Json.parse(answer.body()) : null;
        } catch (JsonProcessingException e) {
            return null;
        }
    }

    /** Has only {@code error} while an owner does not respond. Null for a member that has no such answer. */
    private static JsonNode paging(ApiClient api) {
        ApiClient.Response answer = api.request("/api/v1/paging");
        return answer.status() == 200 || answer.status() == 503 ? readiness(answer.body()) : null;
    }

    /** The open alerts by severity, and beside them the pending ones. */
    private static JsonNode open(ApiClient api) {
        ObjectNode open = Json.object();
        try {
            for (String name : List.of("critical", "warning", "info", "pending")) {
                String filter =
                        name.equals("pending") ? "&state=pending" : "&state=firing,acknowledged&severity=" + name;
                Long count = ApiOption.count(api, filter);
                if (count == null) {
                    return null;
                }
                if (count > 0) {
                    open.put(name, count);
                }
            }
        } catch (Exit unavailable) {
            return null;
        }
        return open;
    }

    /**
     * Adds the same counts for problems, unless they are those of the alerts, and the guesses about them. Adds nothing if there are too many
     * alerts to fetch.
     */
    private static JsonNode withProblems(ApiClient api, ObjectNode status) {
        JsonNode alerts = status.path("open_alerts");
        long fired = alerts.valueStream().mapToLong(JsonNode::asLong).sum()
                - alerts.path("pending").asLong();
        if (fired < 2 && !alerts.has("info") || fired > OpenProblem.MOST_FOLDED) {
            return status;
        }
        try {
            List<JsonNode> open = ApiOption.alerts(api, "&state=firing,acknowledged", OpenProblem.MOST_FOLDED);
            List<OpenProblem> problems = OpenProblem.fold(open);
            ObjectNode counts = alerts.<ObjectNode>deepCopy().retain("pending");
            for (OpenProblem problem : problems) {
                String severity = Json.text(problem.alert(), "severity");
                counts.put(severity, counts.path(severity).asInt() + 1);
            }
            problems.stream()
                    .filter(problem -> !problem.guesses().isEmpty())
                    .map(problem -> problem.brief() + "; " + String.join("; ", problem.guesses()))
                    .forEach(status.putArray("guesses")::add);
            return status.set("open_problems", problems.size() == open.size() ? null : counts);
        } catch (Exit unavailable) {
            return status;
        }
    }

    /** Formats the members: state, version, clock, heartbeat, clusters and receivers of each. */
    private static final class MembersText {
        private static final int STATE = 1;
        private static final int NOTES = 8;
        private static final double IN_SYNC_SECONDS = 0.05;
        private static final double HEARTBEAT_SECONDS = 1;
        private static final int RULES = 12;

        private final AnsiStyle ansi;
        private final Instant now;
        private final JsonNode all;

        MembersText(AnsiStyle ansi, Instant now, JsonNode all) {
            this.ansi = ansi;
            this.now = now;
            this.all = all;
        }

        /** One line; empty if the members are unknown. */
        String summary() {
            if (!all.path("members").isArray()) {
                return "";
            }
            TreeMap<String, Integer> states = new TreeMap<>();
            all.path("members").forEach(one -> states.merge(Json.text(one, "state"), 1, Integer::sum));
            if (states.size() == 1 && all.path("members").size() == 1) {
                return Json.text(all, "member") + ", no others";
            }
            StringJoiner parts = new StringJoiner(", ");
            states.forEach((state, count) -> parts.add(coloured(state, count + " " + state)));
            return parts
                    + (all.path("minority").asBoolean()
                            ? ansi.red(
                                    "  this member is cut off from most others, so it raises no alerts for silent sources")
                            : "");
        }

        /** The table of members; empty for a single member. */
        List<String> lines() {
            List<String> lines = new ArrayList<>();
            if (all.path("members").size() > 1) {
                Table table = new Table(
                        "MEMBER", "STATE", "VERSION", "RULES", "CLOCK", "HEARTBEAT", "CLUSTERS", "RECEIVERS", "NOTES");
                all.path("members").forEach(one -> row(table, one));
                lines.addAll(table.lines(0, ansi, this::cell));
            }
            for (JsonNode stranger : all.path("strangers")) {
                lines.add(ansi.red("❌ " + Text.clean(stranger.asText()) + " uses the same store, but "
                        + (stranger.asText().equals(Json.text(all, "member"))
                                ? "is another process with this member's address"
                                : "is not one of the members")));
            }
            return lines;
        }

        private void row(Table table, JsonNode one) {
            String place = Json.text(one, "member");
            table.row(
                    place.equals(Json.text(all, "member")) ? place + " ◂" : place,
                    Json.text(one, "state"),
                    Json.text(one, "version"),
                    Text.cut(Json.text(one, "rule_hash"), RULES),
                    clock(one.path("clock_skew_seconds")),
                    heartbeat(one.path("beat_age_seconds")),
                    Json.text(one, "clusters"),
                    String.join(", ", Json.texts(one.path("receivers"))),
                    notes(one));
        }

        private static String clock(JsonNode skew) {
            if (!skew.isNumber()) {
                return "";
            }
            double seconds = Math.abs(skew.asDouble());
            if (seconds < IN_SYNC_SECONDS) {
                return "in sync";
            }
            String amount = seconds < 10
                    ? Text.number(Math.round(seconds * 10) / 10.0) + "s"
                    : Text.duration(Duration.ofSeconds(Math.round(seconds)));
            return (skew.asDouble() > 0 ? "+" : "-") + amount;
        }

        private static String heartbeat(JsonNode age) {
            if (!age.isNumber()) {
                return "";
            }
            return age.asDouble() < HEARTBEAT_SECONDS
                    ? "ok"
                    : AlertTable.span(Duration.ofMillis(Math.round(age.asDouble() * 1000))) + " ago";
        }

        private String notes(JsonNode one) {
            StringJoiner notes = new StringJoiner(", ");
            String state = Json.text(one, "state");
            if (state.equals("foreign")) {
                notes.add("application on the event bus");
            } else if (state.equals("left") || state.equals("lost")) {
                notes.add("since " + new AlertTable(ansi, now, 0).age(Json.text(one, "since")));
            }
            for (JsonNode what : one.path("differs")) {
                String word = Text.clean(what.asText());
                notes.add(word.equals("name") ? "same name as another member" : "different " + word);
            }
            return notes.toString();
        }

        private String cell(int column, String cell) {
            if (column == STATE) {
                return coloured(cell.strip(), cell);
            }
            return column == NOTES || cell.strip().endsWith(" ago") ? ansi.amber(cell) : cell;
        }

        private String coloured(String state, String text) {
            return switch (state) {
                case "ready" -> ansi.green(text);
                case "lost" -> ansi.red(text);
                case "starting", "foreign" -> ansi.cyan(text);
                default -> ansi.amber(text);
            };
        }
    }

    /** Formats the status of a member. */
    private static final class StatusText {
        private static final int MAX_CLUSTERS = 40;
        private static final int MAX_TARGETS = 20;
        private static final int MAX_GUESSES = 3;

        private final ServerTimes times;
        private final AnsiStyle ansi;
        private final Instant now;
        private final List<String> lines = new ArrayList<>();

        /** The status as of an instant. */
        StatusText(AnsiStyle ansi, Instant now, ServerTimes times) {
            this.times = times;
            this.ansi = ansi;
            this.now = now;
        }

        List<String> lines(JsonNode status) {
            boolean ready = status.path("ready").asBoolean();
            JsonNode readiness = status.path("readiness");
            lines.add("tocsin  " + (ready ? ansi.green("★ ready") : ansi.red("❌ not ready: " + reason(readiness))));
            lines.add(
                    status.hasNonNull("open_problems")
                            ? row("problems", alerts(status.path("open_problems")))
                            : row("alerts", alerts(status.path("open_alerts"))));
            addGuesses(Json.texts(status.path("guesses")));
            addPaging(status.path("paging"));
            lines.add(row("rules", rules(status.path("rules"))));
            addSharing(status.path("rules").path("sharing"));
            MembersText members = new MembersText(ansi, now, status.path("members"));
            if (!members.summary().isEmpty()) {
                lines.add(row("members", members.summary()));
            }
            if (status.path("members").hasNonNull("key")) {
                lines.add(row("key", Json.text(status.path("members"), "key")));
            }
            Json.texts(status.path("members").path("warnings")).forEach(warning -> note("", warning));
            status.path("stats")
                    .path("by_receiver")
                    .properties()
                    .forEach(receiver ->
                            lines.add(row("receiver", receiver.getKey() + "  " + counts(receiver.getValue()))));
            RecordingStatus.lines(status.path("recordings"), ansi, now, times)
                    .forEach(line -> lines.add(row("recording", line)));
            addTargets(status.path("targets"));
            addTable(members.lines());
            addTable(clusters(status.path("clusters")));
            return List.copyOf(lines);
        }

        /** Nothing for a member that does not say it, such as one of an earlier release. */
        private void addPaging(JsonNode paging) {
            if (paging.has("error")) {
                lines.add(row("pages", ansi.amber("unknown: " + Json.text(paging, "error"))));
            } else if (paging.path("arrives").asBoolean()) {
                Set<String> woken = new LinkedHashSet<>();
                paging.path("routes")
                        .valueStream()
                        .filter(route -> route.path("in_use").asBoolean() && !route.hasNonNull("fault"))
                        .flatMap(route -> route.path("first").valueStream())
                        .filter(one -> !one.hasNonNull("unreached"))
                        .forEach(one -> woken.add(Json.text(one, "name")));
                lines.add(row(
                        "pages",
                        ansi.green("would arrive") + (woken.isEmpty() ? "" : "  " + String.join(", ", woken))));
            }
            Json.texts(paging.path("problems"))
                    .forEach(problem -> lines.add(row("pages", ansi.red(Text.clean(problem)))));
            Json.texts(paging.path("notes")).forEach(text -> note("", text));
        }

        private void addGuesses(List<String> guesses) {
            guesses.stream().limit(MAX_GUESSES).forEach(guess -> lines.add(row("", guess)));
            if (guesses.size() > MAX_GUESSES) {
                lines.add(row("", "… and " + (guesses.size() - MAX_GUESSES) + " more; ./tocsin alerts shows all"));
            }
        }

        /** Where the shared rules were edited, and what keeps an edit out of force; nothing if they are not shared. */
        private void addSharing(JsonNode sharing) {
            if (sharing.path("revision").asLong() > 1) {
                lines.add(row(
                        "",
                        "edited on " + Json.text(sharing, "edited_on") + " at "
                                + times.second(Json.text(sharing, "edited_at"))));
            }
            note("", Json.text(sharing, "waiting"));
            note("the edit of this member is refused: ", Json.text(sharing, "refused"));
            note("", Json.text(sharing, "left_out"));
            note("", Json.text(sharing, "common_folder"));
            note("the shared rules are not active here: ", Json.text(sharing, "not_followed"));
            note(
                    sharing.path("unpublished").asBoolean()
                            ? "an edit applies on this member only: "
                            : "edits are not shared now: ",
                    Json.text(sharing, "paused"));
            note(
                    "files that differ here, see \"tocsin rules pull\": ",
                    Text.cut(String.join(", ", Json.texts(sharing.path("differing_files"))), 200));
            note("members whose files differ: ", String.join(", ", Json.texts(sharing.path("differing_members"))));
        }

        private void note(String label, String text) {
            if (!text.isEmpty()) {
                lines.add(row("", ansi.amber(label + Text.clean(text))));
            }
        }

        /** How many targets answer, and those that do not; nothing without targets. */
        private void addTargets(JsonNode all) {
            int up = 0;
            int down = 0;
            Table failing = new Table("JOB", "TARGET", "ERROR");
            for (JsonNode target : all.path("targets")) {
                up += target.path("up").asBoolean() ? 1 : 0;
                if (!Json.text(target, "error").isEmpty() && down++ < MAX_TARGETS) {
                    failing.row(
                            Json.text(target, "job"),
                            Json.text(target, "target"),
                            Text.cut(Json.text(target, "error"), 100));
                }
            }
            for (JsonNode problem : all.path("problems")) {
                failing.row(Json.text(problem, "job"), "", Text.cut(Json.text(problem, "problem"), 100));
            }
            if (!all.path("targets").isEmpty()) {
                String text = up + " of " + all.path("targets").size() + " up";
                lines.add(row("targets", down == 0 ? text : ansi.red(text)));
            }
            if (!failing.isEmpty()) {
                addTable(failing.lines(0, ansi, (column, cell) -> column == 2 ? ansi.amber(cell) : cell));
                if (down > MAX_TARGETS) {
                    lines.add("… and " + (down - MAX_TARGETS) + " more; -o json shows all");
                }
            }
        }

        /** The missing conditions, such as {@code store}; otherwise the error or the whole response. */
        private static String reason(JsonNode readiness) {
            StringJoiner missing = new StringJoiner(", ");
            readiness.properties().forEach(part -> {
                if (!part.getKey().equals("ready")
                        && part.getValue().isBoolean()
                        && !part.getValue().asBoolean()) {
                    missing.add(Text.clean(part.getKey()));
                }
            });
            String error = Json.text(readiness, "error");
            return missing.length() > 0
                    ? "waiting for " + missing
                    : error.isEmpty() ? Text.clean(readiness.toString()) : error;
        }

        private String alerts(JsonNode open) {
            if (!open.isObject()) {
                return "unavailable";
            }
            StringJoiner parts = new StringJoiner("  ");
            for (String severity : List.of("critical", "warning", "info")) {
                if (open.has(severity)) {
                    parts.add(ansi.by(severity, open.path(severity).asText() + " " + AlertTable.severity(severity)));
                }
            }
            String none = parts.length() == 0 ? ansi.green("none open") : "";
            return none
                    + parts
                    + (open.has("pending") ? "  " + open.path("pending").asText() + " pending" : "");
        }

        private String rules(JsonNode rules) {
            if (!rules.isObject()) {
                return "unavailable";
            }
            int quarantined = 0;
            Set<String> files = new HashSet<>();
            for (JsonNode rule : rules.path("rules")) {
                files.add(Json.text(rule, "file"));
                quarantined += Json.text(rule, "state").equals("quarantined") ? 1 : 0;
            }
            String bad = quarantined == 0 ? "" : ansi.red("  " + quarantined + " quarantined");
            return rules.path("rules").size() + " in " + Text.counted(files.size(), "file") + "  hash "
                    + Text.cut(Json.text(rules, "rule_hash"), 13) + bad;
        }

        private static String counts(JsonNode states) {
            StringJoiner parts = new StringJoiner(", ");
            for (Map.Entry<String, JsonNode> state : states.properties()) {
                parts.add(state.getValue().asText() + " " + Text.clean(state.getKey()));
            }
            return parts.toString();
        }

        private void addTable(List<String> table) {
            if (!table.isEmpty()) {
                lines.add("");
                lines.addAll(table);
            }
        }

        /** The first clusters, unhealthy ones at the top. */
        private List<String> clusters(JsonNode clusters) {
            List<JsonNode> sorted = new ArrayList<>();
            clusters.forEach(sorted::add);
            sorted.sort(Comparator.comparing(one -> Json.text(one, "status").equals("healthy")));
            Table table = new Table("CLUSTER", "STATUS", "HEALTHY", "QUORUM", "EPOCH", "OWNER");
            sorted.stream()
                    .limit(MAX_CLUSTERS)
                    .forEach(cluster -> table.row(
                            Json.text(cluster, "cluster"),
                            (cluster.path("restoring").asBoolean() ? "restoring" : Json.text(cluster, "status"))
                                    + (cluster.path("frozen").asBoolean() ? " (frozen)" : ""),
                            healthy(cluster),
                            Json.text(cluster, "quorum_status"),
                            Json.text(cluster, "epoch"),
                            Json.text(cluster, "owner")));
            if (table.isEmpty()) {
                return List.of();
            }
            List<String> shown = new ArrayList<>(table.lines(0, ansi, this::cell));
            if (sorted.size() > MAX_CLUSTERS) {
                shown.add("… and " + (sorted.size() - MAX_CLUSTERS) + " more; -o json shows all");
            }
            return shown;
        }

        private String cell(int column, String cell) {
            boolean word = column == 1 || column == 3;
            return word ? ansi.by(cell.strip().split(" ")[0], cell) : cell;
        }

        /** Empty until a rule has derived the cluster's health. */
        private static String healthy(JsonNode cluster) {
            String total = Json.text(cluster, "total_nodes");
            return total.isEmpty() ? "" : Json.text(cluster, "healthy_nodes") + " of " + total;
        }

        private static String row(String name, String value) {
            return "  " + Columns.pad(name, 10) + value;
        }
    }
}
