package io.tocsin.bench.members;

import io.tocsin.bench.BenchOutput;
import io.tocsin.bench.Machine;
import io.tocsin.bench.Measurement;
import io.tocsin.bench.Quantiles;
import io.tocsin.cli.output.AnsiStyle;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The result of {@code bench cluster}.
 *
 * @param machine where it was measured
 * @param database the version of PostgreSQL
 * @param rows the measurements
 * @param good whether no incident was lost, doubled or closed early
 */
record MembersReport(Machine machine, String database, List<Measurement> rows, boolean good) implements BenchOutput {
    /** The number of incidents of a kind. */
    static final String COUNT = "count";

    private static final String LATE = "%-11s %10s %10s %10s  %s%n";
    private static final String OTHER = "%-11s %-32s  %s%n";

    @Override
    public String json() {
        return new JsonObject()
                .put("bench", "cluster")
                .put("machine", machine.json().put("postgresql", database))
                .put(
                        "results",
                        new JsonArray(rows.stream().map(Measurement::json).toList()))
                .encodePrettily();
    }

    @Override
    public String table(AnsiStyle paint) {
        StringBuilder text = new StringBuilder(machine.line())
                .append(", PostgreSQL ")
                .append(database)
                .append("\n");
        List<Measurement> late = rows.stream().filter(MembersReport::late).toList();
        if (!late.isEmpty()) {
            text.append('\n')
                    .append(paint.bold(String.format(LATE, "", "median", "99 %", "longest", "")
                            .stripTrailing()))
                    .append('\n');
        }
        late.forEach(row -> text.append(String.format(
                LATE,
                row.name(),
                millis(row, Quantiles.P50),
                millis(row, Quantiles.P99),
                millis(row, Quantiles.MAX),
                what(row))));
        if (late.size() < rows.size()) {
            text.append('\n');
        }
        rows.stream()
                .filter(row -> !late(row))
                .forEach(row -> text.append(String.format(OTHER, row.name(), figures(row), what(row))));
        return text.toString().stripTrailing();
    }

    private static boolean late(Measurement row) {
        return row.figures().containsKey(Quantiles.P50);
    }

    private static String millis(Measurement row, String figure) {
        return String.format(Locale.ROOT, "%,.0f ms", row.figure(figure));
    }

    private static String what(Measurement row) {
        String times = row.figures().entrySet().stream()
                .filter(figure -> late(row) && figure.getKey().matches("kills|freezes|stops"))
                .map(figure -> ", " + times(figure.getValue().intValue()))
                .collect(Collectors.joining());
        return row.what() + times;
    }

    private static String times(int number) {
        return number == 1 ? "once" : number == 2 ? "twice" : number + " times";
    }

    private static String figures(Measurement result) {
        Map<String, Double> figures = result.figures();
        if (figures.containsKey(Throughput.SHARE)) {
            return String.format(
                    Locale.ROOT,
                    "%.0f %%: %,.0f instead of %,.0f ns",
                    100 * result.figure(Throughput.SHARE),
                    result.figure("forwarded_cpu_ns"),
                    result.figure("local_cpu_ns"));
        }
        if (figures.containsKey(Measurement.PER_SEC)) {
            String times = figures.containsKey(Throughput.TIMES_ALONE)
                    ? String.format(Locale.ROOT, ", %.2f × one", result.figure(Throughput.TIMES_ALONE))
                    : "";
            return String.format(Locale.ROOT, "%,.0f readings/s", result.figure(Measurement.PER_SEC)) + times;
        }
        return String.format(Locale.ROOT, "%.0f of %.0f", result.figure(COUNT), result.figure("accepted"));
    }
}
