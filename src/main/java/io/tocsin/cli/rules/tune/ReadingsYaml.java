package io.tocsin.cli.rules.tune;

import io.tocsin.bus.TelemetryJson;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.vertx.core.json.JsonObject;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Writes readings and values in the YAML of scenario files. */
final class ReadingsYaml {
    private static final int WIDTH = 110;

    /** After more steps without a message, a new item begins. */
    private static final int LONGEST_GAP = 1000;

    private static final Set<String> FREE_FORM = Set.of("details", "error", "results", "last_check");
    private static final Pattern PLAIN =
            Pattern.compile("(?!(?i:true|false|null|yes|no|on|off|y|n)$)[A-Za-z/][\\w./-]*|(?:\\d+(?:ms|[smhd]))+");

    /**
     * One message without its text fields.
     *
     * @param at milliseconds after the beginning of the case
     */
    private record Sample(long at, Map<String, String> numbers) {}

    private final Instant begin;
    private final boolean exact;

    /** By what the messages have in common: their text fields, and the names of their numbers. */
    private final Map<List<Object>, List<Sample>> series = new LinkedHashMap<>();

    /**
     * For the readings of one case.
     *
     * @param exact whether to keep all; else times are evened out, numbers rounded, and free-form fields left out
     */
    ReadingsYaml(Instant begin, boolean exact) {
        this.begin = begin;
        this.exact = exact;
    }

    /** Adds the next reading. One from before the beginning is sent at the beginning. */
    void add(Telemetry reading, Duration defaultTtl, SensitiveValues sensitive) {
        JsonObject json = TelemetryJson.encode(reading)
                .put(
                        "ttl",
                        duration(
                                reading.head().ttl() == null
                                        ? defaultTtl
                                        : reading.head().ttl()));
        if (!reading.head().infoLabels().isEmpty()) {
            json.put("info_labels", List.copyOf(new TreeSet<>(reading.head().infoLabels())));
        }
        Map<String, Object> fields = new JsonObject(json.encode()).getMap();
        fields.remove("timestamp");
        fields.remove("cluster", "default");
        fields.keySet().removeIf(name -> !exact && FREE_FORM.contains(name));
        Map<String, String> numbers = new LinkedHashMap<>();
        fields.forEach((name, value) -> {
            if (value instanceof Number number) {
                numbers.put(name, number(number));
            }
        });
        fields.keySet().removeAll(numbers.keySet());
        series.computeIfAbsent(List.of(value(sensitive.check(fields)), numbers.keySet()), any -> new ArrayList<>())
                .add(new Sample(
                        Math.max(
                                0, Duration.between(begin, reading.receivedAt()).toMillis()),
                        numbers));
    }

    private String number(Number number) {
        BigDecimal value = new BigDecimal(number.toString());
        // four digits, and all before the point
        int digits = exact ? 0 : Math.max(4, value.precision() - value.scale());
        BigDecimal rounded = value.round(new MathContext(digits)).stripTrailingZeros();
        return Math.abs(rounded.scale()) > 20 ? rounded.toString() : rounded.toPlainString();
    }

    /** The items of {@code readings}, each line indented by two spaces. */
    String readings() {
        StringBuilder text = new StringBuilder();
        series.forEach((common, samples) -> {
            for (int next = 0; next < samples.size(); ) {
                long step = step(samples.subList(
                        next,
                        Math.min(samples.size(), next + (samples.get(0).numbers.isEmpty() ? 2 : 20))));
                next = item(text, (String) common.get(0), samples, next, step);
            }
        });
        return text.toString();
    }

    /** The median time between samples. */
    private long step(List<Sample> samples) {
        long[] steps = IntStream.range(1, samples.size())
                .mapToLong(i -> samples.get(i).at - samples.get(i - 1).at)
                .sorted()
                .toArray();
        return Math.max(exact ? 1 : 1000, steps.length == 0 ? 0 : rounded(steps[(steps.length - 1) / 2]));
    }

    private long rounded(long millis) {
        return exact ? millis : millis / 1000 * 1000 + (millis % 1000 >= 500 ? 1000 : 0);
    }

    /** Writes the samples from one on that lie on one grid, and returns the index of the next. */
    private int item(StringBuilder text, String message, List<Sample> samples, int first, long step) {
        long from = exact ? samples.get(first).at : samples.get(first).at / 1000 * 1000;
        List<Sample> grid = new ArrayList<>(List.of(samples.get(first)));
        boolean hasValues = !samples.get(first).numbers.isEmpty();
        int next = first + 1;
        for (; next < samples.size(); next++) {
            long index = Math.round((samples.get(next).at - from) / (double) step);
            long off = Math.abs(samples.get(next).at - from - index * step);
            if (index < grid.size()
                    || index > grid.size() + (hasValues ? LONGEST_GAP : 0)
                    || off > (exact ? 0 : Math.max(step / 4, 1000))) {
                break;
            }
            while (grid.size() < index) {
                grid.add(null);
            }
            grid.add(samples.get(next));
        }
        text.append("  - send: ")
                .append(message)
                .append("\n    from: ")
                .append(duration(Duration.ofMillis(from)))
                .append('\n');
        if (grid.size() > 1 && !hasValues) {
            text.append("    until: ")
                    .append(duration(Duration.ofMillis(from + (grid.size() - 1) * step)))
                    .append('\n');
        }
        if (grid.size() > 1) {
            text.append("    step: ").append(duration(Duration.ofMillis(step))).append('\n');
        }
        text.append(hasValues ? "    values:\n" : "");
        for (String field : grid.get(0).numbers.keySet()) {
            values(
                    text,
                    field,
                    grid.stream()
                            .map(one -> one == null ? "_" : one.numbers.get(field))
                            .toList());
        }
        return next;
    }

    /** As in {@code series}: {@code 5x2} is three fives, and {@code _x2} two gaps. */
    private static void values(StringBuilder text, String field, List<String> values) {
        StringBuilder line = new StringBuilder("      " + field + ":");
        for (int i = 0, same; i < values.size(); i += same) {
            String value = values.get(i);
            same = 1;
            while (i + same < values.size() && values.get(i + same).equals(value)) {
                same++;
            }
            String term = same == 1 ? value : value + "x" + (value.equals("_") ? same : same - 1);
            if (line.length() + term.length() >= WIDTH) {
                text.append(line).append('\n');
                line = new StringBuilder("       ");
            }
            line.append(' ').append(term);
        }
        text.append(line).append('\n');
    }

    /** A duration, to the millisecond. */
    static String duration(Duration duration) {
        int millis = duration.toMillisPart();
        return millis == 0
                ? Text.duration(duration)
                : (duration.toSeconds() == 0 ? "" : Text.duration(duration.withNanos(0))) + millis + "ms";
    }

    /** A text, number, list or map in one line. Texts are quoted unless they can be nothing else. */
    static String value(Object value) {
        if (value instanceof Map<?, ?> fields) {
            return fields.entrySet().stream()
                    .map(field -> value(field.getKey()) + ": " + value(field.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value instanceof List<?> items) {
            return items.stream().map(ReadingsYaml::value).collect(Collectors.joining(", ", "[", "]"));
        }
        if (!(value instanceof String text) || PLAIN.matcher(text).matches()) {
            return String.valueOf(value);
        }
        return text.codePoints().mapToObj(ReadingsYaml::escaped).collect(Collectors.joining("", "\"", "\""));
    }

    private static String escaped(int character) {
        if (character == '"' || character == '\\') {
            return "\\" + (char) character;
        }
        boolean visible = character >= ' ' && character < 0x7f || Character.isLetterOrDigit(character);
        return visible
                ? Character.toString(character)
                : String.format(character > 0xffff ? "\\U%08x" : "\\u%04x", character);
    }
}
