package io.tocsin.cli.sources;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.RemoteCommand;
import io.tocsin.cli.output.AlertTable;
import io.tocsin.cli.output.Exit;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.Table;
import io.tocsin.collect.TargetsResponse;
import io.tocsin.collect.TargetsResponse.JobProblem;
import io.tocsin.collect.TargetsResponse.QueryRun;
import io.tocsin.collect.TargetsResponse.TargetStatus;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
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
        TargetsResponse all = Json.bind(document, TargetsResponse.class);
        List<TargetStatus> targets = all.targets().stream()
                .sorted(Comparator.comparing(one -> one.up() == null || one.up()))
                .toList();
        List<String> names = Stream.concat(
                        targets.stream().map(TargetStatus::url),
                        all.queries().stream().map(QueryRun::name))
                .toList();
        reply.print(document, names, () -> print(targets, all.queries(), all.problems()));
        return names.isEmpty() ? Exit.NEGATIVE : 0;
    }

    private void print(List<TargetStatus> targets, List<QueryRun> queries, List<JobProblem> problems) {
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
        for (JobProblem problem : problems) {
            String job = problem.job();
            reply.warn((job.isEmpty() ? "" : "job " + job + ": ") + problem.problem());
        }
    }

    private Table table(List<TargetStatus> targets) {
        AlertTable times = new AlertTable(reply.ansi(), terminal.clock().instant(), 0);
        Table table = new Table(
                "JOB", "TARGET", "NODE", "STATE", "SCRAPED", "TOOK", "SAMPLES", "WATCHED", "MEMBER", "PROBLEM");
        for (TargetStatus one : targets) {
            table.rowOf(
                    one.job(),
                    one.target(),
                    (one.cluster().equals("default") ? "" : one.cluster() + "/") + one.node(),
                    one.up() == null ? "new" : one.up() ? "up" : "down",
                    one.lastScrape() == null ? null : times.age(one.lastScrape().toString()) + " ago",
                    one.durationMs() == null ? null : String.format(Locale.ROOT, "%.0fms", one.durationMs()),
                    one.samples(),
                    WatchedList.cell(one),
                    one.member(),
                    one.error() == null ? Objects.toString(one.problem(), "") : one.error());
        }
        return table;
    }
}
