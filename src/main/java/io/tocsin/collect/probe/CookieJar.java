package io.tocsin.collect.probe;

import io.tocsin.connect.UrlAuthority;
import java.net.URI;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The cookies of one chain of redirects, chosen for each request as in RFC 6265. A site that sets a cookie and redirects until it gets
 * it back would otherwise look like a loop. The limits on redirects and on the size of headers bound it.
 */
final class CookieJar {
    private record Name(String name, String domain, String path) {}

    private record Value(String text, boolean subdomains, boolean secure) {}

    private final Map<Name, Value> cookies = new LinkedHashMap<>();

    /** Takes the headers {@code Set-Cookie} of the response from an address. Malformed ones are ignored, as in a browser. */
    void take(URI from, List<String> headers) {
        for (String header : headers) {
            String[] parts = header.split(";", -1);
            String[] pair = parts[0].split("=", 2);
            Map<String, String> attributes = new HashMap<>();
            for (int i = 1; i < parts.length; i++) {
                String[] attribute = parts[i].split("=", 2);
                attributes.put(lower(attribute[0]), attribute.length == 1 ? "" : attribute[1].strip());
            }
            if (pair.length == 2 && !pair[0].isBlank() && parts[0].chars().noneMatch(CookieJar::isControl)) {
                take(from, pair[0].strip(), pair[1].strip(), attributes);
            }
        }
    }

    /** No request may have such a character in a header. */
    private static boolean isControl(int character) {
        return character < ' ' && character != '\t' || character == 0x7f;
    }

    private void take(URI from, String name, String text, Map<String, String> attributes) {
        String host = host(from);
        String domain = lower(attributes.getOrDefault("domain", "")).replaceFirst("^\\.", "");
        boolean ownDomain = domain.equals(host) || domain.contains(".") && isSubdomain(host, domain);
        if (!domain.isEmpty() && !ownDomain) {
            return;
        }
        String path = attributes.getOrDefault("path", "");
        String folder = path(from).substring(0, Math.max(1, path(from).lastIndexOf('/')));
        Name key = new Name(name, domain.isEmpty() ? host : domain, path.startsWith("/") ? path : folder);
        // a chain lasts for seconds, so only the usual ways to delete a cookie matter of its lifetime
        boolean deleted = attributes.containsKey("max-age")
                ? attributes.get("max-age").matches("0+|-\\d+")
                : attributes.getOrDefault("expires", "").contains("1970");
        if (deleted) {
            cookies.remove(key);
        } else {
            cookies.put(key, new Value(text, !domain.isEmpty(), attributes.containsKey("secure")));
        }
    }

    /** The value of the header {@code Cookie} for an address; empty if no cookie belongs there. */
    String header(URI to) {
        return cookies.entrySet().stream()
                .filter(cookie -> belongs(cookie.getKey(), cookie.getValue(), to))
                .map(cookie -> cookie.getKey().name() + "=" + cookie.getValue().text())
                .collect(Collectors.joining("; "));
    }

    private static boolean belongs(Name name, Value value, URI to) {
        String below = name.path().endsWith("/") ? name.path() : name.path() + "/";
        return (host(to).equals(name.domain()) || value.subdomains() && isSubdomain(host(to), name.domain()))
                && (path(to).equals(name.path()) || path(to).startsWith(below))
                && (!value.secure() || "https".equalsIgnoreCase(to.getScheme()));
    }

    private static boolean isSubdomain(String host, String domain) {
        return host.endsWith("." + domain) && !host.matches("[0-9.]+");
    }

    private static String host(URI url) {
        return lower(UrlAuthority.of(url).host());
    }

    private static String path(URI url) {
        return url.getRawPath() == null || url.getRawPath().isEmpty() ? "/" : url.getRawPath();
    }

    private static String lower(String text) {
        return text.strip().toLowerCase(Locale.ROOT);
    }
}
