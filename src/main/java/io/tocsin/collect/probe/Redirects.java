package io.tocsin.collect.probe;

import io.tocsin.connect.BasicLogin;
import io.tocsin.connect.UrlAuthority;
import io.tocsin.model.Limit;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Decides where a redirect leads an HTTP probe, and whether its credentials may go there. */
final class Redirects {
    @Limit("redirects that a probe follows")
    static final int MOST = 10;

    static final Set<Integer> STATUSES = Set.of(301, 302, 303, 307, 308);

    private Redirects() {}

    /** The address that a header {@code Location} names, without user and password; empty unless it is an http or https one. */
    static Optional<URI> resolve(URI from, String location) {
        String path = from.getRawPath().isEmpty() ? "/" : from.getRawPath();
        URI base = URI.create(from.getScheme() + "://" + from.getRawAuthority() + path);
        try {
            // for a reference that is only a query, Java would drop the last segment of the path
            URI next = base.resolve((location.startsWith("?") ? path : "") + escaped(location));
            return ProbeSettings.Http.parse(next.toString())
                    .filter(url -> port(url) <= 65_535)
                    .map(BasicLogin::remove);
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** Servers send blanks, UTF-8 and a lone % as they are, and browsers accept that. Each character of a header is one byte. */
    private static String escaped(String location) {
        StringBuilder text = new StringBuilder();
        for (byte one : location.getBytes(StandardCharsets.ISO_8859_1)) {
            boolean allowed = one > ' ' && "\"<>\\^`{|}".indexOf(one) < 0;
            text.append(allowed ? String.valueOf((char) one) : "%%%02X".formatted(one));
        }
        return text.toString().replaceAll("%(?!\\p{XDigit}{2})", "%25");
    }

    /** Whether two addresses have the same scheme, host and port, or differ only in the step from port 80 to https on 443. */
    static boolean staysOnServer(URI from, URI to) {
        boolean samePort = usesTls(from) == usesTls(to) && port(from) == port(to);
        boolean upgraded = !usesTls(from) && port(from) == 80 && usesTls(to) && port(to) == 443;
        return UrlAuthority.of(from).host().equalsIgnoreCase(UrlAuthority.of(to).host()) && (samePort || upgraded);
    }

    /** A host as it is compared: in lower case, without the brackets of IPv6 and without a final dot. */
    static String normalHost(String host) {
        return host.replaceAll("^\\[|[\\].]$", "").toLowerCase(Locale.ROOT);
    }

    /** Whether two hosts differ only in {@code www.}, as a domain and its site do. Another name below it may be a status page. */
    static boolean isSameSite(String one, String other) {
        return normalHost(one)
                .replaceFirst("^www\\.", "")
                .equals(normalHost(other).replaceFirst("^www\\.", ""));
    }

    private static boolean usesTls(URI url) {
        return "https".equalsIgnoreCase(url.getScheme());
    }

    private static int port(URI url) {
        int written = UrlAuthority.of(url).port();
        return written >= 0 ? written : usesTls(url) ? 443 : 80;
    }
}
