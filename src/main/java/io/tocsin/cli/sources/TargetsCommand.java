package io.tocsin.cli.sources;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.AlertTable;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.Table;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;

/** The command {@code targets}. */
@Command(
        name = "targets",
        description = {
            "List scrape targets and queries, and why some fail.",
            "Says which alerts are watched on each target, or that no rule reads it, and which programs run unwatched.",
            "Exits with 1 if there are none."
        },
        footer = {"", "Example:", "  ./tocsin targets"})
public final class TargetsCommand extends RemoteCommand {
    private static final int STATE = 3;

    @Override
    protected int run() {
        JsonNode document = api().get("/api/v1/targets");
        List<JsonNode> targets = new ArrayList<>();
        document.path("targets").forEach(targets::add);
        targets.sort(Comparator.comparing(one -> one.path("up").asBoolean(true)));
        List<JsonNode> queries = new ArrayList<>();
        document.path("queries").forEach(queries::add);
        List<String> names = new ArrayList<>(Json.texts(targets, "url"));
        names.addAll(Json.texts(queries, "name"));
        reply.print(document, names, () -> print(targets, queries, document.path("problems")));
        return names.isEmpty() ? Exit.NEGATIVE : 0;
    }

    private void print(List<JsonNode> targets, List<JsonNode> queries, JsonNode problems) {
        if (targets.isEmpty() && queries.isEmpty()) {
            reply.warn("no scrape targets and no queries; add them under collect.scrape or collect.queries");
        }
        if (!targets.isEmpty()) {
            reply.table(
                    table(targets),
                    (column, cell) -> column == STATE && cell.startsWith("down")
                            ? reply.ansi().red(cell)
                            : cell);
            WatchedList.lines(targets).forEach(reply::fitted);
            WatchedList.unwatched(targets).forEach(reply::line);
        }
        if (!queries.isEmpty()) {
            if (!targets.isEmpty()) {
                reply.styled("");
            }
            new QueryTable(reply, terminal.clock().instant()).print(queries);
        }
        for (JsonNode problem : problems) {
            String job = Json.text(problem, "job");
            reply.warn((job.isEmpty() ? "" : "job " + job + ": ") + Json.text(problem, "problem"));
        }
    }

    private Table table(List<JsonNode> targets) {
        AlertTable times = new AlertTable(reply.ansi(), terminal.clock().instant(), 0);
        Table table = new Table(
                "JOB", "TARGET", "NODE", "STATE", "SCRAPED", "TOOK", "SAMPLES", "WATCHED", "MEMBER", "PROBLEM");
        for (JsonNode one : targets) {
            String cluster = Json.text(one, "cluster");
            String error = Json.text(one, "error");
            table.row(
                    Json.text(one, "job"),
                    Json.text(one, "target"),
                    (cluster.equals("default") ? "" : cluster + "/") + Json.text(one, "node"),
                    one.path("up").isNull() ? "new" : one.path("up").asBoolean() ? "up" : "down",
                    one.hasNonNull("last_scrape") ? times.age(Json.text(one, "last_scrape")) + " ago" : "-",
                    one.hasNonNull("duration_ms")
                            ? String.format(
                                    Locale.ROOT,
                                    "%.0fms",
                                    one.path("duration_ms").asDouble())
                            : "-",
                    Json.text(one, "samples"),
                    WatchedList.cell(one),
                    Json.cell(one, "member"),
                    error.isEmpty() ? Json.text(one, "problem") : error);
        }
        return table;
    }
}
