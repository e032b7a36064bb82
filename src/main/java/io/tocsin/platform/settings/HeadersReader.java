package io.tocsin.platform.settings;

import io.tocsin.platform.secret.Secret;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads {@code headers} of a request to another system. Every value is a secret, given directly or as the name of a file. */
final class HeadersReader {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9!#$%&'*+.^_`|~-]+");
    private static final Pattern VALUE = Pattern.compile("[\\x20-\\x7e\\t]+");

    /** They follow from the connection and the body. */
    private static final List<String> RESERVED =
            List.of("connection", "content-length", "expect", "proxy-authorization", "transfer-encoding", "upgrade");

    private HeadersReader() {}

    static Map<String, Secret> read(ConfigSection request) {
        Map<String, Secret> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        ConfigSection section = request.section("headers");
        section.places().forEach((key, place) -> {
            Key declared = Key.secret(key, "write the value of the header");
            String name = declared.name();
            Secret value = (Secret) section.value(declared);
            // a variable cannot contain the - of a header
            String header = place.source() == SettingPlace.Source.ENVIRONMENT ? name.replace('_', '-') : name;
            if (!NAME.matcher(header).matches() || RESERVED.contains(header.toLowerCase(Locale.ROOT))) {
                section.problem(key, "is not a header that can be set here");
            } else if (value != null && !VALUE.matcher(value.reveal()).matches()) {
                section.problem(key, "contains characters that are not allowed in a header; allowed: ASCII, one line");
            } else if (value != null) {
                headers.put(header, value);
            }
        });
        return headers;
    }
}
