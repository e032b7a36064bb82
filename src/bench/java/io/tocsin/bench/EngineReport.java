package io.tocsin.bench;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;

/**
 * The result of {@code bench engine}.
 *
 * @param machine where it was measured
 * @param results the measurements
 * @param leftOut a line for each measurement that was skipped, with the reason
 */
record EngineReport(Machine machine, List<Measurement> results, List<String> leftOut) {
    private static final String ROW = "%-16s %14s %11s %10s %10s  %s%n";

    String json() {
        return new JsonObject()
                .put("bench", "engine")
                .put("machine", machine.json())
                .put(
                        "results",
                        new JsonArray(results.stream().map(Measurement::json).toList()))
                .put("left_out", new JsonArray(leftOut))
                .encodePrettily();
    }

    String table() {
        StringBuilder text = new StringBuilder(machine.line()).append("\n\n");
        List<Measurement> speeds = results.stream()
                .filter(result -> result.figures().containsKey(Measurement.PER_SEC))
                .toList();
        if (!speeds.isEmpty()) {
            text.append(String.format(ROW, "name", "readings/s", "CPU ns", "x plain", "x drools", "what"));
            speeds.forEach(result -> text.append(speed(result)));
            text.append('\n');
        }
        results.stream()
                .filter(result -> !result.figures().containsKey(Measurement.PER_SEC))
                .forEach(result -> text.append(other(result)));
        leftOut.forEach(line -> text.append(line).append('\n'));
        return text.toString().stripTrailing();
    }

    private static String speed(Measurement result) {
        return String.format(
                Locale.ROOT,
                ROW,
                result.name(),
                Measurement.number("%,.0f", result.figure(Measurement.PER_SEC)),
                Measurement.number("%.0f", result.figure("cpu_ns")),
                Measurement.number("%.2f", result.figure(Measurement.TIMES_PLAIN)),
                Measurement.number("%.2f", result.figure(Measurement.TIMES_DROOLS)),
                result.what());
    }

    private static String other(Measurement result) {
        StringBuilder line = new StringBuilder(String.format("%-16s", result.name()));
        result.figures()
                .forEach((name, value) -> line.append(' ')
                        .append(name)
                        .append(' ')
                        .append(Measurement.rounded(value))
                        .append(','));
        return line + " " + result.what() + "\n";
    }
}
