package io.tocsin.bench;

import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * One measurement and its figures.
 *
 * @param name a fixed name, for programs
 * @param what what was measured, in words
 * @param figures the results, by their names in JSON
 */
public record Measurement(String name, String what, Map<String, Double> figures) {
    /** Readings a second. */
    public static final String PER_SEC = "per_sec";

    /** Cost of a reading as a multiple of that in {@link PlainLoop}. */
    static final String TIMES_PLAIN = "times_plain";

    /** Cost of a reading as a multiple of that in the rule engine alone. */
    static final String TIMES_DROOLS = "times_drools";

    /** A measurement without figures. */
    public Measurement(String name, String what) {
        this(name, what, new LinkedHashMap<>());
    }

    /** Adds a figure. */
    public Measurement with(String figure, double value) {
        figures.put(figure, value);
        return this;
    }

    /** The value of a figure; NaN if there is none. */
    public double figure(String figure) {
        return figures.getOrDefault(figure, Double.NaN);
    }

    public JsonObject json() {
        JsonObject row = new JsonObject().put("name", name);
        figures.forEach((figure, value) -> row.put(figure, rounded(value)));
        return row.put("what", what);
    }

    /** A figure in a table, formatted as {@link String#format} does; empty if it is NaN. */
    static String number(String form, double value) {
        return Double.isNaN(value) ? "" : String.format(Locale.ROOT, form, value);
    }

    static Number rounded(double value) {
        double rounded = Math.abs(value) >= 100 ? Math.rint(value) : Math.rint(value * 100) / 100;
        return rounded == Math.rint(rounded) ? (Number) (long) rounded : (Number) rounded;
    }
}
