package io.tocsin.cli.sources;

import com.fasterxml.jackson.databind.JsonNode;
import io.tocsin.cli.command.Reply;
import io.tocsin.cli.output.AlertTable;
import io.tocsin.cli.output.Json;
import io.tocsin.cli.output.Table;
import io.tocsin.model.Text;
import java.time.Instant;
import java.util.List;

/** Prints the queries of {@code targets}. Problems follow the table, so that a narrow terminal does not cut them. */
record QueryTable(Reply reply, Instant now) {
    private static final int RESULT = 2;

    void print(List<JsonNode> queries) {
        AlertTable times = new AlertTable(reply.ansi(), now, 0);
        Table table = new Table("QUERY", "SERVER", "RESULT", "RAN", "TOOK", "MEMBER");
        for (JsonNode one : queries) {
            boolean ran = one.hasNonNull("last_run");
            table.row(
                    Json.text(one, "name"),
                    Json.text(one, "url"),
                    result(one),
                    ran ? times.age(Json.text(one, "last_run")) + " ago" : "-",
                    ran ? Json.text(one, "duration_ms") + "ms" : "-",
                    Json.cell(one, "member"));
        }
        reply.table(
                table,
                (column, cell) -> column == RESULT && cell.contains("failed")
                        ? reply.ansi().red(cell)
                        : cell);
        queries.stream()
                .filter(one -> one.hasNonNull("problem"))
                .forEach(one -> reply.styled(Json.text(one, "name") + ": " + Json.text(one, "problem")));
    }

    private static String result(JsonNode query) {
        String state = Json.text(query, "state");
        return switch (state) {
            case "ok" -> values(query);
            case "never_matched" -> "has never matched";
            case "empty" -> "empty, used to match";
            default -> state.replace('_', ' ');
        };
    }

    /** Such as {@code 3 series, 0.2 to 1.5}. */
    private static String values(JsonNode query) {
        String series = query.path("results").asInt() + " series";
        if (!query.hasNonNull("min")) {
            return series;
        }
        String min = Text.number(query.path("min").asDouble());
        String max = Text.number(query.path("max").asDouble());
        return series + ", " + (min.equals(max) ? min : min + " to " + max);
    }
}
