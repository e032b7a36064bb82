package io.tocsin.evaluate.tables;

import io.tocsin.model.Rules;
import io.tocsin.model.Text;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The unit of the numbers that a row compares. It converts a cell such as {@code 2 GiB} or {@code 5m} to such a number, and words
 * the number for a message.
 *
 * @param kind what the numbers measure
 * @param factor the bytes or seconds that the number 1 stands for
 */
public record LimitUnit(Kind kind, double factor) {
    static final LimitUnit NONE = new LimitUnit(Kind.NUMBER, 1);
    static final LimitUnit SECONDS = new LimitUnit(Kind.DURATION, 1);

    private static final Pattern AMOUNT = Pattern.compile("^(.{0,200}[\\d.])\\h*+([A-Za-z]++)");
    private static final Pattern COMPOUND_DURATION = Pattern.compile("(?:\\d{1,6}(?:ms|[smhd]) ?){2,5}");

    /** With one of these words after it, a unit in the name of a metric is not that of its values. */
    private static final Set<String> WITHOUT_UNIT = Set.of("count", "bucket", "ratio", "percent");

    private static final Map<String, LimitUnit> BY_WORD = new HashMap<>();

    static {
        define(Kind.DURATION, 1e-9, "nanoseconds");
        define(Kind.DURATION, 1e-6, "microseconds");
        define(Kind.DURATION, 1e-3, "ms millis millisecond milliseconds");
        define(Kind.DURATION, 1, "s sec second seconds");
        define(Kind.DURATION, 60, "m min minute minutes");
        define(Kind.DURATION, 3600, "h hour hours");
        define(Kind.DURATION, 86_400, "d day days");
        define(Kind.DURATION, 604_800, "w week weeks");
        define(Kind.SIZE, 1, "b byte bytes");
        String[] prefixes = {"kilo", "mega", "giga", "tera", "peta"};
        for (int i = 0; i < prefixes.length; i++) {
            char letter = prefixes[i].charAt(0);
            define(Kind.DECIMAL_SIZE, Math.pow(1000, i + 1), letter + "b " + prefixes[i] + "bytes");
            define(Kind.SIZE, Math.pow(1024, i + 1), letter + "ib");
        }
    }

    /** What numbers measure, with the helper that words them in DRL. */
    enum Kind {
        NUMBER("number", "fig"),
        SIZE("size", "asSize"),
        DECIMAL_SIZE("size", "asDecimalSize"),
        DURATION("duration", "asDuration"),
        SHARE("percent", "asPercent");

        /** Its name in a placeholder such as {@code {value:size}}. */
        final String word;

        private final String helper;

        Kind(String word, String helper) {
            this.word = word;
            this.helper = helper;
        }
    }

    private static void define(Kind kind, double factor, String words) {
        for (String word : words.split(" ")) {
            BY_WORD.put(word, new LimitUnit(kind, factor));
        }
    }

    /** The unit that the name of a metric states, as {@code backup_age_hours} does; {@link #NONE} if it states none. */
    static LimitUnit ofMetric(String metric) {
        if (LimitDrl.typedMetrics().contains(metric)) {
            return metric.startsWith("latency_") || metric.equals("check_duration")
                    ? BY_WORD.get("ms")
                    : metric.endsWith("_usage") ? new LimitUnit(Kind.SHARE, 0.01) : NONE;
        }
        String[] words = metric.toLowerCase(Locale.ROOT).split("[^a-z0-9]");
        for (int i = words.length - 1; i >= 0 && !WITHOUT_UNIT.contains(words[i]); i--) {
            // in a name, min is a minimum, and second is the end of per_second
            if (words[i].matches(".+[sb]") && BY_WORD.containsKey(words[i])) {
                return BY_WORD.get(words[i]);
            }
        }
        return NONE;
    }

    /** The unit that a cell is written in; null if it has none. */
    static LimitUnit writtenIn(String cell) {
        Matcher amount = AMOUNT.matcher(cell);
        // 500M may mean megabytes or millions, but hardly minutes
        return amount.matches() && !amount.group(2).equals("M")
                ? BY_WORD.get(amount.group(2).toLowerCase(Locale.ROOT))
                : null;
    }

    /** The unit of a row with this limit. Where the metric states none, sizes count in bytes and durations in seconds. */
    LimitUnit withLimit(String cell) {
        LimitUnit written = writtenIn(cell);
        return written != null && accepts(written) ? new LimitUnit(written.kind, factor) : this;
    }

    private boolean accepts(LimitUnit written) {
        return kind == Kind.NUMBER || kind.word.equals(written.kind.word);
    }

    /** The unit in which a placeholder with this format shows the numbers. */
    LimitUnit as(Kind format) {
        return format.word.equals(kind.word) ? this : new LimitUnit(format, 1);
    }

    /**
     * Reads a cell as a number in this unit.
     *
     * @param separator that of the table, which decides about decimal commas
     * @throws IllegalArgumentException with the cell and what is allowed
     */
    double read(String cell, char separator) {
        LimitUnit written = writtenIn(cell);
        if (written != null && !accepts(written)) {
            throw new IllegalArgumentException(Text.quoted(cell, 60) + " is a " + written.kind.word
                    + ", but the metric is " + (kind == Kind.SHARE ? "in " : "a ") + kind.word + "; " + allowed());
        }
        if (COMPOUND_DURATION.matcher(cell).matches()) {
            return read(Text.duration(cell.replace(" ", "")).toMillis() + "ms", separator);
        }
        String plain =
                CsvNumber.plain(written == null ? cell : AMOUNT.matcher(cell).replaceFirst("$1"), separator);
        double number = plain == null ? Double.NaN : Double.parseDouble(plain);
        if (written != null && Double.isFinite(number)) {
            number = BigDecimal.valueOf(number)
                    .multiply(BigDecimal.valueOf(written.factor))
                    .divide(BigDecimal.valueOf(factor), MathContext.DECIMAL128)
                    .doubleValue();
        }
        if (!Double.isFinite(number)) {
            throw new IllegalArgumentException(Text.quoted(cell, 60) + " is not a number; " + allowed());
        }
        return number;
    }

    /**
     * Reads a cell such as {@code 5m} or {@code 5 minutes}.
     *
     * @throws IllegalArgumentException if it is no duration, or a negative one
     */
    static Duration duration(String cell, char separator) {
        LimitUnit written = writtenIn(cell);
        if (written == null || written.kind != Kind.DURATION || !cell.matches("[\\d.,]{1,6}\\h*\\p{Alpha}+")) {
            return Text.duration(cell);
        }
        return Duration.ofMillis(Math.round(SECONDS.read(cell, separator) * 1000));
    }

    private String allowed() {
        return "write it without a unit, such as 85 or 0.5"
                + switch (kind) {
                    case NUMBER -> ", or as a size or duration, such as 2 GiB or 5m";
                    case SIZE, DECIMAL_SIZE -> ", or as a size, such as 500 MB or 2 GiB";
                    case DURATION -> ", or as a duration, such as 250ms, 5m or 14 days";
                    case SHARE -> "";
                };
    }

    /** A number in this unit as people say it. */
    public String text(double number) {
        double scaled = number * factor;
        return switch (kind) {
            case NUMBER -> Rules.fig(scaled);
            case SIZE -> Rules.asSize(scaled);
            case DECIMAL_SIZE -> Rules.asDecimalSize(scaled);
            case DURATION -> Rules.asDuration(scaled);
            case SHARE -> Rules.asPercent(scaled);
        };
    }

    /** The DRL that gives the {@link #text} of an expression. */
    String drl(String number) {
        return kind.helper + "(" + number + (factor == 1 ? "" : " * " + LimitDrl.number(factor)) + ")";
    }
}
