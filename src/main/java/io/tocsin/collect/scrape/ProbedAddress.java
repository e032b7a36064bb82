package io.tocsin.collect.scrape;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads what a multi-target exporter is asked to probe, as in {@code /probe?module=http_2xx&target=https://shop}. The rest of a
 * query may be secret, so only what these methods return may become a label or be stored.
 */
final class ProbedAddress {
    static final String TARGET = "target";
    static final String MODULE = "module";

    /** Group 1 is the scheme, and group 2 has host, port and path. A connection string such as {@code password=x} does not match. */
    private static final Pattern ADDRESS = Pattern.compile("((?:[a-zA-Z][\\w+.-]*://)?)(?:[^/?#\\s]*@)?"
            + "((?:[\\p{L}\\w.-]+|\\[[\\p{XDigit}:.]+]|\\p{XDigit}*:\\p{XDigit}*:[\\p{XDigit}:.]*)(?::\\d+)?"
            + "(?:/@?[^?#;&=@\\s]*)?)(?:[?#;].*)?");

    /** A longer text is not worth a label, and could be too long for the name of a node. */
    private static final int LONGEST = 200;

    private ProbedAddress() {}

    /**
     * The value of {@link #TARGET} or {@link #MODULE}, {@linkplain #withoutSecrets without secrets}.
     *
     * @param query as it is in the URL; null for none
     */
    static Optional<String> parameter(String name, String query) {
        for (String pair : query == null ? new String[0] : query.split("&")) {
            if (pair.startsWith(name + "=")) {
                return decoded(pair.substring(name.length() + 1)).flatMap(value -> withoutSecrets(name, value));
            }
        }
        return Optional.empty();
    }

    /** A value without user, password, query and fragment; empty for any other parameter, and for what is no address or name. */
    static Optional<String> withoutSecrets(String name, String value) {
        Matcher parts = ADDRESS.matcher(value);
        return (name.equals(TARGET) || name.equals(MODULE))
                        && !value.startsWith(TargetAddress.WITHHELD)
                        && parts.matches()
                ? Optional.of(parts.group(1) + parts.group(2)).filter(shown -> shown.length() <= LONGEST)
                : Optional.empty();
    }

    /** The parameters of a query that may be stored, each behind an {@code &}. */
    static String storable(String query) {
        StringBuilder kept = new StringBuilder();
        for (String name : List.of(TARGET, MODULE)) {
            parameter(name, query)
                    .ifPresent(
                            value -> kept.append("&" + name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8)));
        }
        return kept.toString();
    }

    private static Optional<String> decoded(String value) {
        try {
            return Optional.of(URLDecoder.decode(value, StandardCharsets.UTF_8));
        } catch (IllegalArgumentException malformed) {
            // such a target is reported when its address is parsed
            return Optional.empty();
        }
    }
}
