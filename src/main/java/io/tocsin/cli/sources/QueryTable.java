package io.tocsin.cli.sources;

import io.tocsin.cli.command.Reply;
import io.tocsin.cli.output.AlertTable;
import io.tocsin.cli.output.Table;
import io.tocsin.collect.TargetsResponse.QueryRun;
import io.tocsin.model.Text;
import java.time.Instant;
import java.util.List;

/** Prints the queries of {@code targets}. Problems follow the table, so that a narrow terminal does not cut them. */
record QueryTable(Reply reply, Instant now) {
    private static final int RESULT = 2;

    void print(List<QueryRun> queries) {
        AlertTable times = new AlertTable(reply.ansi(), now, 0);
        Table table = new Table("QUERY", "SERVER", "RESULT", "RAN", "TOOK", "MEMBER");
        for (QueryRun one : queries) {
            boolean ran = one.lastRun() != null;
            table.rowOf(
                    one.name(),
                    one.url(),
                    result(one),
                    ran ? times.age(one.lastRun().toString()) + " ago" : "-",
                    ran ? one.durationMs() + "ms" : "-",
                    one.member());
        }
        reply.table(
                table,
                (column, cell) -> column == RESULT && cell.contains("failed")
                        ? reply.ansi().red(cell)
                        : cell);
        queries.stream()
                .filter(one -> one.problem() != null)
                .forEach(one -> reply.line(one.name() + ": " + one.problem()));
    }

    private static String result(QueryRun query) {
        String state = query.state();
        return switch (state) {
            case "ok" -> values(query);
            case "never_matched" -> "has never matched";
            case "empty" -> "empty, used to match";
            default -> state.replace('_', ' ');
        };
    }

    /** Such as {@code 3 series, 0.2 to 1.5}. */
    private static String values(QueryRun query) {
        String series = query.results() + " series";
        if (query.min() == null) {
            return series;
        }
        String min = Text.number(query.min());
        String max = Text.number(query.max());
        return series + ", " + (min.equals(max) ? min : min + " to " + max);
    }
}
