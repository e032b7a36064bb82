package io.tocsin.cli.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.command.ApiClient;
import io.tocsin.cli.command.Reply;
import io.tocsin.cli.output.AlertTable;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.OpenProblem;
import io.tocsin.cli.output.Table;
import io.tocsin.model.Text;
import io.tocsin.model.TimeText;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.LinkedHashSet;
import java.util.Set;

/** Lists the problems of a period for {@code alerts --since}, each with its consequences in one line. */
final class PastProblems {
    private static final int PAGE = 1000;
    private static final int SEVERITY = 2;

    private PastProblems() {}

    /**
     * Prints the newest problems, and returns the exit code.
     *
     * @param filter query parameters, each after {@code &}
     */
    static int list(ApiClient api, Reply reply, String period, String filter, int limit) {
        ObjectNode answer = (ObjectNode) page(api, period + filter, limit, 0);
        ArrayNode problems = (ArrayNode) answer.path("problems");
        // the ends as the member has resolved them, so that an alert that fires meanwhile does not shift the pages
        String fixed = "since=" + Json.text(answer, "since") + "&until=" + Json.text(answer, "until") + filter;
        JsonNode next = answer.remove("next_offset");
        while (next.isNumber() && problems.size() < limit) {
            JsonNode more = page(api, fixed, limit - problems.size(), next.asInt());
            problems.addAll((ArrayNode) more.path("problems"));
            next = more.path("next_offset");
        }
        reply.print(answer, Json.texts(problems, "id"), () -> print(reply, answer));
        long total = answer.path("total").asLong();
        if (answer.hasNonNull("cut_short")) {
            reply.warn(Json.text(answer, "cut_short"));
        }
        if (total > problems.size()) {
            reply.warn(problems.size() + " of " + Text.counted(total, "problem") + "; --limit " + total + " shows all");
        }
        reply.note((total == 0
                        ? "no problems"
                        : Text.counted(total, "problem") + " with "
                                + Text.counted(answer.path("alerts").asLong(), "alert"))
                + " from " + PeriodOptions.text(answer));
        return total == 0 ? Exit.NEGATIVE : 0;
    }

    private static JsonNode page(ApiClient api, String query, int limit, int offset) {
        String path = "/api/v1/problems?" + query + "&limit=" + Math.min(PAGE, limit) + "&offset=" + offset;
        return api.document(path, PeriodOptions.get(api, path));
    }

    private static void print(Reply reply, JsonNode answer) {
        Table table = new Table("ID", "FIRED", "SEVERITY", "LASTED", "RESPONSE", "PROBLEM");
        ZoneId zone = ZoneId.of(Json.text(answer, "time_zone"));
        for (JsonNode problem : answer.path("problems")) {
            Instant fired = Instant.parse(Json.text(problem, "fired_at"));
            table.row(
                    Json.text(problem, "id"),
                    PeriodOptions.time(problem, "fired_at", answer),
                    AlertTable.severity(Json.text(problem, "severity")),
                    problem.hasNonNull("resolved_at")
                            ? AlertTable.span(Duration.between(fired, Instant.parse(Json.text(problem, "resolved_at"))))
                            : "open",
                    response(problem),
                    TimeText.in(Json.text(problem, "title"), zone, fired));
            if (problem.path("consequence_count").asInt() > 0) {
                table.row("", "", "", "", "", consequences(problem));
            }
        }
        if (!table.isEmpty()) {
            reply.table(
                    table,
                    (column, cell) -> column == SEVERITY && !cell.isBlank()
                            ? reply.ansi()
                                    .by(cell.strip().substring(cell.strip().lastIndexOf(' ') + 1), cell)
                            : cell);
        }
    }

    private static String response(JsonNode problem) {
        Set<String> words = new LinkedHashSet<>();
        words.add(
                problem.hasNonNull("acted_by")
                        ? Json.text(problem, "acted_by")
                        : problem.path("silenced").asBoolean() ? "silenced" : "none");
        problem.path("acknowledged_for_teams_by").forEach(name -> words.add(name.asText()));
        if (problem.hasNonNull("verdict")) {
            words.add(Json.text(problem, "verdict"));
        }
        return String.join(", ", words);
    }

    private static String consequences(JsonNode problem) {
        return OpenProblem.foldedLine(
                problem.path("consequences").valueStream().toList(),
                problem.path("consequence_count").asInt(),
                problem.path("silenced").asBoolean());
    }
}
