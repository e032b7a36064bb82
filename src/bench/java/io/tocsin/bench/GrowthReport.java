package io.tocsin.bench;

import io.tocsin.cli.output.AnsiStyle;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;

/**
 * The result of {@code bench growth}.
 *
 * @param machine where it was measured
 * @param curves one for each quantity that grows
 */
record GrowthReport(Machine machine, List<GrowthCurve> curves) implements BenchOutput {
    private static final String LINE = "%12s %14s %10s %14s%n";
    private static final String NUMBER = "%,.0f";

    @Override
    public String json() {
        return new JsonObject()
                .put("bench", "growth")
                .put("machine", machine.json())
                .put(
                        "results",
                        new JsonArray(curves.stream()
                                .flatMap(curve -> curve.rows().stream())
                                .map(Measurement::json)
                                .toList()))
                .encodePrettily();
    }

    @Override
    public String table(AnsiStyle paint) {
        StringBuilder text = new StringBuilder(machine.line()).append('\n');
        for (GrowthCurve curve : curves) {
            text.append('\n').append(curve.what()).append('\n');
            text.append(paint.bold(
                    String.format(LINE, curve.name().replace('_', ' '), "ns a reading", "x first", "bytes each")
                            .stripTrailing()));
            text.append('\n');
            curve.rows().forEach(row -> text.append(line(curve.name(), row)));
        }
        return text.toString().stripTrailing();
    }

    private static String line(String name, Measurement result) {
        return String.format(
                LINE,
                Measurement.number(NUMBER, result.figure(name)),
                Measurement.number(NUMBER, result.figure(GrowthCurve.CPU)),
                Measurement.number("%.2f", result.figure(GrowthCurve.TIMES_FIRST)),
                Measurement.number(NUMBER, result.figure(GrowthCurve.BYTES)));
    }
}
