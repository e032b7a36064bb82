package io.tocsin.connect;

import io.tocsin.model.Loopback;
import io.tocsin.platform.secret.Secret;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * Section {@code proxy}: the proxies through which receivers, the watchdog and HTTP probes are reached.
 *
 * @param http for {@code http://} addresses; null for none
 * @param https for {@code https://} addresses; null for none
 * @param direct hosts that are reached without a proxy: names, which include their subdomains, addresses and networks,
 *     each with an optional port, or {@code *}; as curl reads {@code NO_PROXY}
 */
public record ProxySettings(Proxy http, Proxy https, List<String> direct) {
    /** No proxy. */
    public static final ProxySettings NONE = new ProxySettings(null, null, List.of());

    public ProxySettings {
        direct = List.copyOf(direct);
    }

    /**
     * An HTTP proxy.
     *
     * @param login value of its Proxy-Authorization header; null if it needs none
     */
    public record Proxy(String host, int port, Secret login) {
        /**
         * Parses {@code http://user:password@host:port}; the scheme and the user are optional.
         *
         * @throws IllegalArgumentException if it is none; the text does not quote it
         */
        public static Proxy parse(String text) {
            String scheme = text.contains("://") ? text.substring(0, text.indexOf("://")) : "http";
            if (!scheme.equalsIgnoreCase("http")) {
                throw new IllegalArgumentException("is an unsupported type of proxy; write http://host:port, or none");
            }
            URI url;
            try {
                url = URI.create(text.contains("://") ? text : "http://" + text);
            } catch (IllegalArgumentException e) {
                url = URI.create("none");
            }
            UrlAuthority server = UrlAuthority.of(url);
            if (server.host() == null || server.port() < 1 || server.port() > 65_535) {
                throw new IllegalArgumentException("is not the address of a proxy; write http://host:port or"
                        + " http://user:password@host:port, with %40 for an @ in the password");
            }
            return new Proxy(ProxySettings.host(url), server.port(), BasicLogin.of(url));
        }

        @Override
        public String toString() {
            return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
        }
    }

    /** The host of a URL, without the brackets of an IPv6 address and the dot at the end of a full name. */
    static String host(URI url) {
        return UrlAuthority.of(url).host().replaceAll("^\\[|]$|\\.$", "");
    }

    static int port(URI url) {
        int port = UrlAuthority.of(url).port();
        return port > 0 ? port : "https".equalsIgnoreCase(url.getScheme()) ? 443 : 80;
    }

    /**
     * Why a text cannot stand in {@link #direct}; empty if it can.
     */
    public static Optional<String> problem(String direct) {
        try {
            DirectHost.parse(direct);
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(e.getMessage());
        }
    }

    /**
     * The proxy for an address; empty if it is reached without one. A loopback address means this host, not the
     * proxy's, so only a proxy on this host is used for it.
     */
    Optional<Proxy> toReach(URI target) {
        Proxy proxy = "https".equalsIgnoreCase(target.getScheme()) ? https : http;
        String host = host(target);
        boolean elsewhere = proxy != null && Loopback.isOrSubdomain(host) && !Loopback.isOrSubdomain(proxy.host);
        boolean excepted = direct.stream().anyMatch(one -> DirectHost.parse(one).includes(host, port(target)));
        return elsewhere || excepted ? Optional.empty() : Optional.ofNullable(proxy);
    }
}
