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
import io.tocsin.platform.time.TimeText;
import io.tocsin.report.ProblemsResponse;
import io.tocsin.report.ProblemsResponse.Entry;
import io.tocsin.report.ProblemsResponse.PastAlert;
import io.tocsin.report.ReportPeriod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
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
        ObjectNode sent = (ObjectNode) page(api, period + filter, limit, 0);
        ProblemsResponse answer = Json.bind(sent, ProblemsResponse.class);
        List<Entry> problems = new ArrayList<>(answer.problems());
        // the ends as the member has resolved them, so that an alert that fires meanwhile does not shift the pages
        String fixed =
                "since=" + answer.period().since() + "&until=" + answer.period().until() + filter;
        Integer next = answer.nextOffset();
        while (next != null && problems.size() < limit) {
            JsonNode page = page(api, fixed, limit - problems.size(), next);
            ProblemsResponse more = Json.bind(page, ProblemsResponse.class);
            sent.withArrayProperty("problems").addAll((ArrayNode) page.path("problems"));
            problems.addAll(more.problems());
            next = more.nextOffset();
        }
        sent.remove("next_offset");
        List<String> ids = problems.stream().map(one -> one.cause().id()).toList();
        reply.print(sent, ids, () -> print(reply, problems, answer.period()));
        long total = answer.total();
        if (answer.period().cutShort() != null) {
            reply.warn(answer.period().cutShort());
        }
        if (total > problems.size()) {
            reply.warn(problems.size() + " of " + Text.counted(total, "problem") + "; --limit " + total + " shows all");
        }
        reply.note((total == 0
                        ? "no problems"
                        : Text.counted(total, "problem") + " with " + Text.counted(answer.alerts(), "alert"))
                + " from " + PeriodOptions.text(answer.period()));
        return total == 0 ? Exit.NEGATIVE : 0;
    }

    private static JsonNode page(ApiClient api, String query, int limit, int offset) {
        String path = "/api/v1/problems?" + query + "&limit=" + Math.min(PAGE, limit) + "&offset=" + offset;
        return api.document(path, PeriodOptions.get(api, path));
    }

    private static void print(Reply reply, List<Entry> problems, ReportPeriod period) {
        Table table = new Table("ID", "FIRED", "SEVERITY", "LASTED", "RESPONSE", "PROBLEM");
        for (Entry problem : problems) {
            PastAlert cause = problem.cause();
            table.row(
                    cause.id(),
                    PeriodOptions.time(cause.firedAt(), period),
                    AlertTable.severity(cause.severity().wire()),
                    cause.resolvedAt() == null
                            ? "open"
                            : AlertTable.span(Duration.between(cause.firedAt(), cause.resolvedAt())),
                    response(cause),
                    TimeText.in(cause.title(), period.timeZone(), cause.firedAt()));
            if (problem.consequenceCount() > 0) {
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

    private static String response(PastAlert problem) {
        Set<String> words = new LinkedHashSet<>();
        words.add(problem.actedBy() != null ? problem.actedBy() : problem.silenced() ? "silenced" : "none");
        words.addAll(problem.acknowledgedForTeamsBy());
        if (problem.verdict() != null) {
            words.add(problem.verdict().wire());
        }
        return String.join(", ", words);
    }

    private static String consequences(Entry problem) {
        List<String> types =
                problem.consequences().stream().map(PastAlert::alertType).toList();
        return OpenProblem.foldedLine(
                types, problem.consequenceCount(), problem.cause().silenced());
    }
}
