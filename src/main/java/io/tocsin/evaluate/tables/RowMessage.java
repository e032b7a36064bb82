package io.tocsin.evaluate.tables;

import io.tocsin.evaluate.parse.FactTypes;
import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.model.Limit;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.Rules;
import io.tocsin.model.Text;
import io.tocsin.model.Window;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The message of a row of a limit table, such as {@code {name} has failed}. It is split into parts once, so a placeholder in the
 * value of a label stays text.
 *
 * @param parts in their order
 */
record RowMessage(List<Part> parts) {
    @Limit("characters of a label in the message of a row of a limit table")
    private static final int LONGEST_LABEL = 200;

    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\{ *+([\\p{L}_][\\p{L}\\p{N}_.-]*+)(?::([\\w.-]++))? *+}");
    private static final String ALLOWED = "write {value}, {limit}, {node} or the name of a label, such as {device}";

    /** What a part shows. */
    enum Shows {
        TEXT,
        VALUE,
        LIMIT,
        LABEL,
        /** All labels that tell the series from others. */
        SERIES
    }

    /**
     * A text or a placeholder.
     *
     * @param text the text itself, or the name of a label
     * @param unit that of a value or limit
     */
    record Part(Shows shows, String text, LimitUnit unit) {
        static Part of(String text) {
            return new Part(Shows.TEXT, text, null);
        }
    }

    /**
     * Reads a cell.
     *
     * @param unit that of the row
     * @throws IllegalArgumentException if a brace belongs to no placeholder, or a format is unknown
     */
    static RowMessage of(String cell, LimitUnit unit) {
        List<Part> parts = new ArrayList<>();
        Matcher placeholder = PLACEHOLDER.matcher(cell);
        int end = 0;
        while (placeholder.find()) {
            addText(parts, cell.substring(end, placeholder.start()));
            parts.add(placeholder(placeholder.group(1), placeholder.group(2), unit));
            end = placeholder.end();
        }
        addText(parts, cell.substring(end));
        return new RowMessage(List.copyOf(parts));
    }

    private static void addText(List<Part> parts, String text) {
        if (text.contains("{") || text.contains("}")) {
            throw new IllegalArgumentException(
                    "a brace in " + Text.quoted(text, 60) + " belongs to no placeholder; " + ALLOWED);
        }
        if (!text.isEmpty()) {
            parts.add(Part.of(text));
        }
    }

    private static Part placeholder(String name, String format, LimitUnit unit) {
        if (name.equalsIgnoreCase("value") || name.equalsIgnoreCase("limit")) {
            return new Part(
                    Shows.valueOf(name.toUpperCase(Locale.ROOT)), null, format == null ? unit : unit.as(kind(format)));
        }
        if (name.equals("labels") && "all".equals(format)) {
            return new Part(Shows.SERIES, null, null);
        }
        if (format != null && !name.equals("label")) {
            throw new IllegalArgumentException("the label " + name + " takes no format; " + ALLOWED);
        }
        return new Part(Shows.LABEL, format == null ? name : format, null);
    }

    private static LimitUnit.Kind kind(String format) {
        return Arrays.stream(LimitUnit.Kind.values())
                .filter(kind -> kind.word.equalsIgnoreCase(format))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown format \"" + format + "\"; "
                        + FactTypes.hint(format, List.of("duration", "number", "percent", "size"))));
    }

    /**
     * The message of a row that has none of its own: {@code mean of queue_depth over 15m at 12, limit 10 (queue=mail)}.
     *
     * @param still whether the value is within the limit, but not yet clear
     */
    static RowMessage standard(LimitRow row, boolean still) {
        if (row.direction() == LimitDirection.ABSENT) {
            String labels =
                    row.labels().text().isEmpty() ? "" : " with " + row.labels().text();
            return new RowMessage(List.of(
                    Part.of(row.metric() + labels + " does not arrive from "), new Part(Shows.LABEL, "node", null)));
        }
        boolean state = row.direction().isOfState();
        String figure = row.figureName()
                + (row.window() == null ? "" : " over " + row.window().over());
        String verb = state ? " is " : still ? " still at " : " at ";
        Part value = new Part(Shows.VALUE, null, row.unit());
        Part series = new Part(Shows.SERIES, null, null);
        String limit = (state ? ", not " : ", limit ") + row.unit().text(still ? row.clear() : row.limit());
        if (row.timestamp() == TimestampFigure.AGE) {
            return new RowMessage(List.of(Part.of(row.metric() + " was "), value, Part.of(" ago" + limit), series));
        }
        return new RowMessage(
                row.direction() == LimitDirection.EQUALS
                        ? List.of(Part.of(figure + verb), value, series)
                        : List.of(Part.of(figure + verb), value, Part.of(limit), series));
    }

    /** The unit in which it shows the value, which may be another than that of its row. */
    LimitUnit unitOfValue(LimitUnit ofRow) {
        return parts.stream()
                .filter(part -> part.shows == Shows.VALUE)
                .map(Part::unit)
                .findFirst()
                .orElse(ofRow);
    }

    /** Whether it shows the value or the limit. */
    boolean hasNumbers() {
        return parts.stream().anyMatch(part -> part.unit != null);
    }

    /** The message about a reading, a window or an {@link ExpectedMetric}. */
    String text(LimitRow row, Object fact) {
        StringBuilder text = new StringBuilder();
        for (Part part : parts) {
            text.append(
                    switch (part.shows) {
                        case TEXT -> part.text;
                        case VALUE -> isAge(row, part) ? ((Metric) fact).ageText() : part.unit.text(row.figure(fact));
                        case LIMIT -> part.unit.text(row.limit());
                        case LABEL -> Text.clean(Text.cut(label(fact, part.text), LONGEST_LABEL));
                        case SERIES ->
                            fact instanceof Window window
                                    ? Rules.whichSeries(window)
                                    : Rules.whichSeries((Reading) fact);
                    });
        }
        // a label that the series lacks may leave a space at either end, or nothing at all
        String stripped = text.toString().strip();
        return stripped.isEmpty() ? row.alertType() : stripped;
    }

    private static boolean isAge(LimitRow row, Part value) {
        return row.timestamp() == TimestampFigure.AGE && value.unit.kind() == LimitUnit.Kind.DURATION;
    }

    private static String label(Object fact, String name) {
        if (fact instanceof ExpectedMetric missing) {
            return missing.label(name);
        }
        if (name.equals("instance")) {
            return Rules.promLabel(fact, name);
        }
        return Rules.given(
                fact instanceof Window window ? Rules.label(window, name) : WindowSpec.label((Reading) fact, name), "");
    }

    /**
     * The expression in DRL that gives the message about the fact {@code $r}.
     *
     * @param field the field with its value
     * @param marked whether the rule marks its limit
     * @param label the expression for a label, given its name
     */
    String drl(LimitRow row, String field, boolean marked, UnaryOperator<String> label) {
        return parts.stream()
                .map(part -> switch (part.shows) {
                    case TEXT -> LimitDrl.quoted(part.text);
                    case VALUE -> isAge(row, part) ? "$r.ageText()" : part.unit.drl("$r." + field + "()");
                    case LIMIT -> marked ? part.unit.drl("limit()") : LimitDrl.quoted(part.unit.text(row.limit()));
                    case LABEL -> label.apply(part.text);
                    case SERIES -> "whichSeries($r)";
                })
                .collect(Collectors.joining(" + "));
    }
}
