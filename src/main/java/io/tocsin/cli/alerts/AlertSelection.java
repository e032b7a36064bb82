package io.tocsin.cli.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.AlertIds;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.ApiOption;
import io.tocsin.cli.command.Reply;
import io.tocsin.cli.output.AlertRows;
import io.tocsin.cli.output.AnsiStyle;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.ServerTimes;
import io.tocsin.cli.output.Terminal;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.AlertState;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options with which a command acts on several alerts. The alerts that match a filter are counted first, and the member
 * gets their ids, not the filter: an alert that opens meanwhile is not affected.
 */
final class AlertSelection {
    /** The most alerts, or refusals, that are printed for people. */
    private static final int MAX_LISTED = 10;

    @Mixin
    private AlertFilter filter;

    @Option(
            names = {"-y", "--yes"},
            description = "Act on the alerts that match without asking; required in scripts.")
    private boolean confirmed;

    @Option(names = "--dry-run", description = "Only print which alerts match.")
    private boolean dryRun;

    /** What can be done to several alerts. */
    enum Action {
        ACK("ack", "Acknowledge", "acknowledged", "firing", Set.of(AlertState.FIRING)),
        RESOLVE(
                "resolve",
                "Resolve",
                "resolved",
                "firing or acknowledged",
                Set.of(AlertState.FIRING, AlertState.ACKNOWLEDGED)),
        SILENCE(
                "silence",
                "Silence",
                "silenced",
                "open",
                Set.of(AlertState.PENDING, AlertState.FIRING, AlertState.ACKNOWLEDGED));

        private final String path;
        private final String verb;
        private final String done;
        private final String alerts;
        /** The states in which it changes an alert. */
        private final Set<AlertState> states;

        Action(String route, String verb, String done, String adjective, Set<AlertState> states) {
            this.path = "/api/v1/bulk/" + route;
            this.verb = verb;
            this.done = done;
            this.alerts = adjective + " alert";
            this.states = states;
        }
    }

    boolean hasFilter() {
        return filter.isSet();
    }

    boolean dryRun() {
        return dryRun;
    }

    /** Whether the command line names one alert, to be changed at once. */
    boolean isOne(List<String> ids) {
        return ids.size() == 1 && !hasFilter() && !dryRun;
    }

    /**
     * Applies an action to the alerts with these ids or, without ids, to those that match the filter.
     *
     * @param command the fields of the request beside the ids
     * @return the exit code: 1 unless every alert was changed
     */
    int apply(Action action, List<String> typed, ObjectNode command, ApiClient api, Reply reply) {
        if (typed.isEmpty() != hasFilter()) {
            throw Exit.failure(
                    hasFilter()
                            ? "name alerts either by id or by a filter such as --node, not both"
                            : "no alert is named; add an id, or a filter such as --node web-1 or --type disk_usage");
        }
        List<String> ids = hasFilter()
                ? matching(action, api, reply)
                : typed.stream()
                        .map(id -> AlertIds.complete(reply.terminal(), api, id))
                        .distinct()
                        .toList();
        if (dryRun) {
            printIds(ids, reply);
            return 0;
        }
        if (hasFilter() && !confirmed) {
            confirm(action, ids.size(), reply.terminal());
        }
        if (action == Action.ACK
                && !confirmed
                && !command.has("for_team")
                && reply.terminal().canAsk()) {
            TeamQuestion.ask(ids, command, api, reply);
        }
        Results results = new Results(action, ids.size());
        try {
            for (int from = 0; from < ids.size(); from += LabelMatcher.MAX_ALERTS) {
                ids.subList(from, Math.min(ids.size(), from + LabelMatcher.MAX_ALERTS))
                        .forEach(command.putArray("alert_ids")::add);
                results.add(api.post(action.path, command));
            }
        } finally {
            // a request that fails does not undo those before it
            results.print(reply, api.times());
        }
        return results.done.size() == ids.size() ? 0 : Exit.NEGATIVE;
    }

    /** The ids of the alerts that match now; prints their number and the first of them. */
    private List<String> matching(Action action, ApiClient api, Reply reply) {
        List<String> ids = new ArrayList<>();
        List<JsonNode> first = new ArrayList<>();
        ApiOption.forEach(api, filter.queryWithin(action.states), Integer.MAX_VALUE, alert -> {
            ids.add(Json.text(alert, "id"));
            if (first.size() < MAX_LISTED) {
                first.add(alert);
            }
        });
        if (ids.isEmpty()) {
            throw Exit.negative("no " + action.alerts + " matches; ./tocsin alerts lists the open alerts");
        }
        if (!reply.output().quiet() || !confirmed && !dryRun) {
            Terminal terminal = reply.terminal();
            reply.warn(Text.counted(ids.size(), action.alerts) + (ids.size() == 1 ? " matches:" : " match:"));
            AlertRows rows = new AlertRows(terminal.clock().instant(), terminal.width());
            first.forEach(alert -> rows.lines(api.times().inMessages(alert)).forEach(terminal.err()::println));
            printMore(ids.size(), reply);
        }
        return ids;
    }

    /** The alerts that match a filter are listed already, for people. */
    private void printIds(List<String> ids, Reply reply) {
        ObjectNode document = Json.object();
        ids.forEach(document.putArray("alert_ids")::add);
        reply.print(document, ids, hasFilter() ? () -> {} : () -> ids.forEach(reply::line));
    }

    private static void confirm(Action action, int count, Terminal terminal) {
        if (!terminal.canAsk()) {
            throw Exit.failure("nothing was " + action.done + ": there is no terminal to ask; add --yes");
        }
        if (!terminal.confirms(action.verb + (count == 1 ? " this alert?" : " these " + count + " alerts?"))) {
            throw Exit.negative("nothing was " + action.done);
        }
    }

    /** Names the other alerts that acknowledgements have covered, for people. */
    static void printCovered(List<JsonNode> replies, Reply reply) {
        if (reply.output().json() || reply.output().quiet()) {
            return;
        }
        List<String> covered = replies.stream()
                .flatMap(one -> one.path("covers").valueStream())
                .map(one -> "  also covers " + Json.text(one, "id") + "  " + Json.text(one, "text"))
                .distinct()
                .toList();
        covered.stream().limit(MAX_LISTED).forEach(reply::line);
        if (covered.size() > MAX_LISTED) {
            reply.line("  and " + (covered.size() - MAX_LISTED) + " more");
        }
    }

    private static void printMore(int count, Reply reply) {
        if (count > MAX_LISTED) {
            reply.warn("and " + (count - MAX_LISTED) + " more");
        }
    }

    /** The responses to the requests of one command. */
    private static final class Results {
        private final Action action;
        private final int selected;
        private final List<JsonNode> all = new ArrayList<>();
        private final List<JsonNode> silences = new ArrayList<>();
        private final List<String> done = new ArrayList<>();
        private final List<String> refusals = new ArrayList<>();

        Results(Action action, int selected) {
            this.action = action;
            this.selected = selected;
        }

        void add(JsonNode response) {
            for (JsonNode result : response.path("results")) {
                all.add(result);
                if (result.path("status").asInt() == 200) {
                    done.add(Json.text(result, "alert_id"));
                } else {
                    String id = Json.text(result, "alert_id");
                    String error = Json.text(result, "error");
                    refusals.add(error.contains(id) ? error : id + ": " + error);
                }
            }
            if (response.has("silences")) {
                response.path("silences").forEach(silences::add);
            } else if (response.path("silence").isObject()) {
                silences.add(response.path("silence"));
            }
        }

        void print(Reply reply, ServerTimes times) {
            if (all.isEmpty()) {
                return;
            }
            ObjectNode document = Json.object().put("done", done.size()).set("results", Json.array(all));
            if (action == Action.SILENCE) {
                document.set("silences", Json.array(silences));
            }
            if (!reply.output().json()) {
                refusals.stream().limit(MAX_LISTED).forEach(reply::warn);
                printMore(refusals.size(), reply);
                all.forEach(result -> TeamQuestion.sayIfForAll(Json.text(result, "alert_id"), result, reply));
            }
            List<String> ids = action == Action.SILENCE ? Json.texts(silences, "id") : done;
            reply.print(document, ids, () -> reply.styled(summary(reply.ansi(), times)));
            printCovered(all, reply);
        }

        private String summary(AnsiStyle ansi, ServerTimes times) {
            String alerts = Text.counted(selected, "alert");
            StringBuilder line = new StringBuilder(
                    done.size() == selected
                            ? ansi.green("✅ " + action.done) + " " + alerts
                            : ansi.amber("⚠️ " + action.done) + " " + done.size() + " of " + alerts);
            if (!silences.isEmpty()) {
                line.append(" until " + times.minute(Json.text(silences.get(0), "ends_at"))
                        + "; later alerts are not silenced, nor is a rise in severity");
                silences.forEach(silence -> line.append("  ").append(Json.text(silence, "id")));
            }
            return line.toString();
        }
    }
}
