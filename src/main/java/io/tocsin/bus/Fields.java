package io.tocsin.bus;

import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.model.Wire;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads the fields of one JSON object with their expected types; an absent field and null are the same. Stored objects
 * are read as they are; received ones are checked against limits and made safe to print.
 *
 * <p>Internal: not for rules or other applications, as any version may change it.
 */
public final class Fields {
    /** The longest free text, in characters; the rest is cut off. Also the longest value of a label. */
    @Limit("characters of a free text or a label's value")
    static final int MAX_TEXT = 4096;

    private static final String DURATION = "a duration such as 250ms, 30s, 10m or 1h30m";

    private final String where;
    private final Map<?, ?> map;
    private final boolean stored;
    private final NameChecks names;

    private Fields(String where, Map<?, ?> map, boolean stored) {
        this.where = where;
        this.map = map;
        this.stored = stored;
        this.names = new NameChecks(where, stored);
    }

    /** Fields of a received message. */
    static Fields received(String where, Map<?, ?> map) {
        return new Fields(where, map, false);
    }

    /** Fields of an object that Tocsin wrote. */
    public static Fields stored(String where, Map<?, ?> map) {
        return new Fields(where, map, true);
    }

    /** The value as a JSON type; null if absent. */
    public Object get(String field) {
        return JsonValues.of(map.get(field));
    }

    /** The error for a field. */
    InvalidMessage wrong(String field, String expected) {
        return wrong(where, field, expected, get(field));
    }

    static InvalidMessage wrong(String where, String path, String expected, Object found) {
        return new InvalidMessage(where + "." + path + ": expected " + expected + ", found " + JsonValues.found(found));
    }

    /** A required name. */
    public String name(String field) {
        Object value = get(field);
        if (value == null) {
            throw wrong(field, "a name");
        }
        return names.check(field, value);
    }

    /** A name; the default if absent. */
    public String name(String field, String defaultValue) {
        Object value = get(field);
        return value == null ? defaultValue : names.check(field, value);
    }

    /** Checks a value of a free-form object that is part of the series key: a name or a number, if present. */
    void seriesPart(String path, Object value) {
        if (!stored && value != null && !(value instanceof Number)) {
            names.check(path, value);
        }
    }

    /** Free text, safe to print; null if absent. */
    public String text(String field) {
        Object value = get(field);
        if (value == null) {
            return null;
        }
        if (!(value instanceof String text)) {
            throw wrong(field, "text");
        }
        return stored ? Text.shared(text) : FreeForm.text(where + "." + field, text);
    }

    /** A required number. */
    public double number(String field, double min, double max) {
        Double number = numberOrNull(field, min, max);
        if (number == null) {
            throw wrong(field, range(min, max));
        }
        return number;
    }

    /** A number; null if absent. */
    Double numberOrNull(String field, double min, double max) {
        Object value = get(field);
        if (value == null) {
            return null;
        }
        if (stored && value instanceof String text) {
            return Double.valueOf(text);
        }
        if (!(value instanceof Number number)) {
            throw wrong(field, range(min, max));
        }
        double result = number.doubleValue();
        if (!stored && !(result >= min && result <= max && Double.isFinite(result))) {
            throw wrong(field, range(min, max));
        }
        return result;
    }

    /** A number without bounds; null if absent. */
    Double anyNumber(String field) {
        return numberOrNull(field, Double.NEGATIVE_INFINITY, Double.POSITIVE_INFINITY);
    }

    /** A whole number from 0 to {@code max}; null if absent. */
    public Long count(String field, long max) {
        Object value = get(field);
        if (value == null) {
            return null;
        }
        Long whole = whole(value, max);
        if (whole != null) {
            return whole;
        }
        if (stored && (value instanceof Integer || value instanceof Long)) {
            return ((Number) value).longValue();
        }
        throw wrong(field, range(max));
    }

    /** A whole number of at least 0; null if absent. */
    Integer integer(String field) {
        Long count = count(field, Integer.MAX_VALUE);
        return count == null ? null : Integer.valueOf(count.intValue());
    }

    /** True or false; false if absent. */
    public boolean flag(String field) {
        return switch (String.valueOf(get(field))) {
            case "true" -> true;
            case "false", "null" -> false;
            default -> throw wrong(field, "true or false");
        };
    }

    /** A required value of a closed choice. */
    public <E extends Wire> E choice(String field, Choices<E> words) {
        E word = choice(field, words, null);
        if (word == null) {
            throw wrong(field, words.allowed());
        }
        return word;
    }

    /** A value of a closed choice; the default if absent. */
    public <E extends Wire> E choice(String field, Choices<E> words, E defaultValue) {
        Object value = get(field);
        if (value == null) {
            return defaultValue;
        }
        E word = value instanceof String text ? words.find(text) : null;
        if (word == null) {
            throw wrong(field, words.allowed());
        }
        return word;
    }

    /** A value that only Tocsin writes; the default if absent or received. */
    <E extends Wire> E internalChoice(String field, Choices<E> words, E defaultValue) {
        return stored ? choice(field, words, defaultValue) : defaultValue;
    }

    /** An RFC 3339 time, not before 1970 if received; null if absent. */
    public Instant time(String field) {
        Object value = get(field);
        if (value == null) {
            return null;
        }
        Instant time = value instanceof String text ? Times.parse(text) : null;
        if (time == null) {
            throw wrong(field, "an RFC 3339 time such as 2026-11-23T12:00:00Z");
        }
        if (!stored && time.getEpochSecond() < 0) {
            throw wrong(field, "a time since 1970");
        }
        return time;
    }

    /** A duration; above 0 and at most {@code max} if received; null if absent. */
    public Duration duration(String field, Duration max) {
        Object value = get(field);
        if (value == null) {
            return null;
        }
        try {
            // parsing a longer text would take too long
            Duration duration = value instanceof String text && text.length() <= 40 ? Text.duration(text) : null;
            if (duration != null && (stored || (!duration.isZero() && duration.compareTo(max) <= 0))) {
                return duration;
            }
        } catch (IllegalArgumentException e) {
            throw wrong(field, DURATION);
        }
        throw wrong(field, DURATION + (stored ? "" : ", above 0 and at most " + Text.duration(max)));
    }

    /** A list of names; empty if absent. */
    public List<String> names(String field) {
        Object value = get(field);
        return value == null ? List.of() : names.list(field, value);
    }

    /** A map of names to texts; empty if absent. */
    public Map<String, String> labels(String field) {
        Object value = get(field);
        return value == null ? Map.of() : names.labels(field, value);
    }

    /**
     * A free-form object; empty if absent. Adds the fields that the message type does not know.
     *
     * @param known the fields that the message type knows
     */
    Map<String, Object> free(String field, Set<String> known) {
        Object value = get(field);
        if (value != null && !(value instanceof Map)) {
            throw wrong(field, "an object");
        }
        Map<?, ?> given = value == null ? Map.of() : (Map<?, ?>) value;
        return stored ? JsonValues.map(given) : new FreeForm(where + "." + field).read(given, map, known);
    }

    /** A required whole number of a stored object. */
    public Long required(String field) {
        Long number = count(field, Long.MAX_VALUE);
        if (number == null) {
            throw wrong(field, "a whole number");
        }
        return number;
    }

    /** A required object of a stored object. */
    public Fields object(String field) {
        if (get(field) instanceof Map<?, ?> inner) {
            return new Fields(where + "." + field, inner, stored);
        }
        throw wrong(field, "an object");
    }

    /** A list of objects of a stored object; empty if absent. */
    public List<Fields> objects(String field) {
        List<Fields> objects = new ArrayList<>();
        for (Map<?, ?> item : maps(field)) {
            objects.add(new Fields(where + "." + field, item, stored));
        }
        return objects;
    }

    /** A list of objects as maps; empty if absent. */
    public List<Map<?, ?>> maps(String field) {
        Object value = get(field);
        if (value == null) {
            return List.of();
        }
        if (!(value instanceof List<?> list)) {
            throw wrong(field, "an array");
        }
        List<Map<?, ?>> maps = new ArrayList<>();
        for (Object item : list) {
            if (!(JsonValues.of(item) instanceof Map<?, ?> map)) {
                throw wrong(where, field, "an array of objects", item);
            }
            maps.add(map);
        }
        return maps;
    }

    /** {@code a number from 0 to 100}. */
    private static String range(double min, double max) {
        if (max != Double.POSITIVE_INFINITY) {
            return "a number from " + Text.number(min) + " to " + Text.number(max);
        }
        return min == Double.NEGATIVE_INFINITY ? "a number" : "a number of at least " + Text.number(min);
    }

    /** {@code a whole number from 0 to 100}. */
    private static String range(long max) {
        return max == Long.MAX_VALUE ? "a whole number of at least 0" : "a whole number from 0 to " + max;
    }

    /** The whole number from 0 to {@code max} that the value is, with or without a point; null if it is none. */
    private static Long whole(Object value, long max) {
        if (value instanceof Integer || value instanceof Long || value instanceof Short || value instanceof Byte) {
            long whole = ((Number) value).longValue();
            return whole >= 0 && whole <= max ? whole : null;
        }
        if (value instanceof Double || value instanceof Float) {
            double number = ((Number) value).doubleValue();
            // beyond 2^53 a double cannot represent every whole number
            boolean whole = number >= 0 && number <= Math.min(max, 0x1p53) && number == Math.rint(number);
            return whole ? (Long) (long) number : null;
        }
        return null;
    }
}
