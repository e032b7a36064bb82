package io.tocsin.collect.scrape;

import io.tocsin.connect.UrlAuthority;
import io.tocsin.model.Loopback;
import io.tocsin.model.Text;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.regex.Pattern;

/**
 * Where a target answers.
 *
 * @param url the address of its metrics
 * @param port its port
 */
record TargetAddress(URI url, int port) {
    /** What the placeholder for a query begins with in a stored list of targets. */
    static final String WITHHELD = "tocsin-withheld-";

    private static final Pattern NAME = Pattern.compile("[^:/\\[\\]\\s]+");

    /**
     * Parses {@code web-1:9100}, {@code [::1]:9100}, {@code web-1} or a URL.
     *
     * @param scheme {@code http} or {@code https}, for a target that is no URL
     * @param path the path with its query, for a target without one
     * @throws IllegalArgumentException naming what was found and what is allowed
     */
    static TargetAddress parse(String target, String scheme, String path) {
        URI url = url(target.contains("://") ? target : scheme + "://" + target);
        boolean web = url != null && ("http".equals(url.getScheme()) || "https".equals(url.getScheme()));
        UrlAuthority server = web ? UrlAuthority.of(url) : null;
        if (!web
                || server.host() == null
                || server.port() > 65_535
                || server.port() == 0
                || url.getFragment() != null) {
            throw new IllegalArgumentException(withoutSecrets(target)
                    + " is not a target; write host:port, such as web-1:9100, or http://host:port/path");
        }
        if (server.user() != null) {
            throw new IllegalArgumentException("a target contains a user name; write it in username");
        }
        int port = server.port() > 0 ? server.port() : "https".equals(url.getScheme()) ? 443 : 80;
        boolean bare = url.getRawPath() == null || url.getRawPath().isEmpty();
        URI whole = bare && url.getRawQuery() == null
                ? url(url.getScheme() + "://" + server.host() + ":" + port + path)
                : url;
        if (whole == null) {
            throw new IllegalArgumentException(withoutSecrets(path) + " is not a path; write /metrics");
        }
        return new TargetAddress(whole, port);
    }

    /** Whether it is from a stored list that lacks its query, so that it cannot be requested. */
    boolean lacksQuery() {
        return url.getRawQuery() != null && url.getRawQuery().contains(WITHHELD);
    }

    /** Whether it is on the host that scrapes it. */
    boolean isLocal() {
        return Loopback.isOrSubdomain(hostInUrl());
    }

    /** The host, without the brackets of an IPv6 address. */
    String host() {
        return hostInUrl().replaceAll("^\\[|]$", "");
    }

    private String hostInUrl() {
        return UrlAuthority.of(url).host();
    }

    /**
     * The label {@code instance}: {@code web-1:9100}. A loopback address means this host.
     *
     * @param here the name of this host
     */
    String instance(String here) {
        return (isLocal() && NAME.matcher(here).matches() ? here : hostInUrl()) + ":" + port;
    }

    /** {@code web-1:9100}, as it was found. */
    @Override
    public String toString() {
        return hostInUrl() + ":" + port;
    }

    /** Quotes an address without user, password and query. */
    private static String withoutSecrets(String address) {
        String shown = address.replaceFirst("(?s)\\?.*", "?…").replaceFirst("^([^/]*//)?[^/]*@", "$1");
        return Text.quoted(shown, 80);
    }

    private static URI url(String text) {
        try {
            return new URI(text);
        } catch (URISyntaxException e) {
            return null;
        }
    }

    /** The URL without its query, which may contain secrets. */
    String shown() {
        return url.getRawQuery() == null ? url.toString() : url.toString().replace("?" + url.getRawQuery(), "");
    }
}
