package io.tocsin.bench;

import io.tocsin.cli.output.AnsiStyle;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Measurements of the same kind side by side: a column for each measurement, four beside one another, and a line for each
 * figure.
 *
 * @param bench the name of the bench
 * @param machine where it was measured
 * @param rows the measurements
 * @param labels a label for each figure, in the order of the lines
 * @param good whether the product worked correctly
 */
public record ComparisonTable(
        String bench, Machine machine, List<Measurement> rows, Map<String, String> labels, boolean good)
        implements BenchOutput {
    private static final int LABEL = 40;
    private static final int COLUMN = 20;
    /** Further measurements follow below. */
    private static final int COLUMNS = 4;

    private static final String CELL = "%" + COLUMN + "s";

    @Override
    public String json() {
        return new JsonObject()
                .put("bench", bench)
                .put("machine", machine.json())
                .put(
                        "results",
                        new JsonArray(rows.stream().map(Measurement::json).toList()))
                .encodePrettily();
    }

    @Override
    public String table(AnsiStyle paint) {
        StringBuilder text = new StringBuilder(machine.line()).append('\n');
        for (int from = 0; from < rows.size(); from += COLUMNS) {
            appendColumns(text.append('\n'), rows.subList(from, Math.min(rows.size(), from + COLUMNS)), paint);
        }
        rows.forEach(row -> text.append('\n').append(row.name()).append(": ").append(row.what()));
        return text.toString();
    }

    private void appendColumns(StringBuilder text, List<Measurement> some, AnsiStyle paint) {
        text.append(label(""));
        some.forEach(row -> text.append(paint.bold(CELL.formatted(row.name()))));
        text.append('\n');
        labels.forEach((figure, label) -> {
            if (some.stream().anyMatch(row -> row.figures().containsKey(figure))) {
                text.append(label(label));
                some.forEach(row -> text.append(CELL.formatted(number(row.figure(figure)))));
                text.append('\n');
            }
        });
    }

    private static String label(String text) {
        return String.format("%-" + LABEL + "s", text);
    }

    private static String number(double value) {
        if (Double.isNaN(value)) {
            return "";
        }
        boolean whole = Math.abs(value) >= 100 || value == Math.rint(value);
        return String.format(Locale.ROOT, whole ? "%,.0f" : "%.2f", value);
    }
}
