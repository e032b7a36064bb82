package io.tocsin.serve;

import io.tocsin.model.DidYouMean;
import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.tocsin.model.Wire;
import io.vertx.core.MultiMap;
import io.vertx.ext.web.RoutingContext;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Reads and checks the parameters of a request's query string and path. An empty value counts as missing.
 */
public final class RequestParameters {
    @Limit("characters of a query parameter")
    private static final int MAX_LENGTH = 256;

    private static final int MAX_CURSOR_LENGTH = 1024;

    private final MultiMap parameters;

    private RequestParameters(MultiMap parameters) {
        this.parameters = parameters;
    }

    /** The query parameters of a request whose route has {@linkplain HttpRoute#parameters named} them. */
    public static RequestParameters of(RoutingContext ctx) {
        return new RequestParameters(ctx.queryParams());
    }

    /** @throws HttpFault if the request has a parameter with another name */
    static void refuseUnknown(RoutingContext ctx, List<String> names) {
        for (String name : ctx.queryParams().names()) {
            if (!names.contains(name)) {
                throw HttpFault.invalid("parameter " + HttpFault.quoted(name) + " is unknown"
                        + (names.isEmpty() ? "; this call takes none" : DidYouMean.hintWithAll(name, names)));
            }
        }
    }

    /** A single value; null if it is missing. */
    public String text(String name) {
        return single(name, MAX_LENGTH);
    }

    /** The values of a parameter that may be repeated. */
    public List<String> texts(String name) {
        return values(name, MAX_LENGTH);
    }

    private String single(String name, int maxLength) {
        List<String> values = values(name, maxLength);
        if (values.size() > 1) {
            throw HttpFault.invalid(name + ": given " + values.size() + " times; allowed: once");
        }
        return values.isEmpty() ? null : values.get(0);
    }

    /** The {@code next_cursor} of the previous page; null for the first page. */
    public String cursor() {
        return single("cursor", MAX_CURSOR_LENGTH);
    }

    /** The key of an alert, which is longer than a name; null if it is missing. */
    public String key() {
        return single("key", MAX_CURSOR_LENGTH);
    }

    /** The constants in a comma-separated list; empty if it is missing. */
    public <E extends Wire> Set<E> constants(String name, E[] constants) {
        List<String> allowed = Arrays.stream(constants).map(Wire::wire).toList();
        Set<E> found = new LinkedHashSet<>();
        for (String value : values(name, MAX_LENGTH)) {
            for (String word : value.split(",", -1)) {
                int index = allowed.indexOf(word.trim());
                if (index < 0) {
                    throw HttpFault.invalid(name + ": found " + HttpFault.quoted(word)
                            + DidYouMean.hintWithAll(word, allowed) + "; several by comma");
                }
                found.add(constants[index]);
            }
        }
        return found;
    }

    /** A whole number within bounds. */
    public int number(String name, int byDefault, int min, int max) {
        String value = text(name);
        if (value == null) {
            return byDefault;
        }
        try {
            int number = Integer.parseInt(value);
            if (number >= min && number <= max) {
                return number;
            }
        } catch (NumberFormatException e) {
            // refused below, like a number out of bounds
        }
        throw HttpFault.invalid(
                name + ": found " + HttpFault.quoted(value) + "; allowed: a whole number from " + min + " to " + max);
    }

    /** {@code true} or {@code false}. */
    public boolean flag(String name, boolean byDefault) {
        String value = text(name);
        if (value == null || value.equals("true") || value.equals("false")) {
            return value == null ? byDefault : value.equals("true");
        }
        throw HttpFault.invalid(name + ": found " + HttpFault.quoted(value) + "; allowed: true or false");
    }

    /** A duration above zero. */
    public Duration duration(String name, Duration byDefault) {
        String value = text(name);
        return value == null ? byDefault : positive(name, value);
    }

    private List<String> values(String name, int maxLength) {
        List<String> values =
                parameters.getAll(name).stream().filter(v -> !v.isBlank()).toList();
        for (String value : values) {
            if (value.length() > maxLength) {
                throw HttpFault.invalid(name + ": " + value.length() + " characters; allowed: at most " + maxLength);
            }
        }
        return values.stream().map(Text::clean).toList();
    }

    /**
     * A name in the request's path.
     *
     * @param kind what it names, for the error text
     * @throws HttpFault with status 404 if it is longer than any such name
     */
    public static String path(RoutingContext ctx, String parameter, String kind, int maxLength) {
        String name = ctx.pathParam(parameter);
        if (name.length() > maxLength) {
            throw HttpFault.notFound("there is no " + kind + " " + HttpFault.quoted(name));
        }
        return Text.clean(name);
    }

    /** The fault of a cursor that no response contained. */
    public static HttpFault wrongCursor(String cursor) {
        return HttpFault.invalid("cursor: found " + HttpFault.quoted(cursor)
                + "; allowed: the next_cursor of an earlier response, or none for the first page");
    }

    public static Duration positive(String name, String text) {
        Duration duration;
        try {
            duration = Text.duration(text);
        } catch (IllegalArgumentException e) {
            throw HttpFault.invalid(name + ": " + e.getMessage());
        }
        if (duration.isZero()) {
            throw HttpFault.invalid(name + ": found " + HttpFault.quoted(text) + "; allowed: a duration above 0s");
        }
        return duration;
    }

    /**
     * The time zone that a parameter names; null if it is absent.
     *
     * @throws HttpFault with status 400 if there is no such zone
     */
    public ZoneId zone(String name) {
        String zone = text(name);
        try {
            return zone == null ? null : ZoneId.of(zone);
        } catch (DateTimeException unknown) {
            throw HttpFault.invalid(
                    name + ": found " + HttpFault.quoted(zone) + "; allowed: a zone such as Europe/Vienna");
        }
    }
}
