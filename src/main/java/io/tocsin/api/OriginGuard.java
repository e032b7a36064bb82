package io.tocsin.api;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.model.Loopback;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpFault;
import io.vertx.core.MultiMap;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.net.HostAndPort;
import io.vertx.ext.web.RoutingContext;
import java.util.Set;

/** Sets the security headers of every response and refuses commands that a browser sends for another site. */
final class OriginGuard {
    /** Requests with these change nothing. */
    static final Set<HttpMethod> SAFE_METHODS = Set.of(HttpMethod.GET, HttpMethod.HEAD, HttpMethod.OPTIONS);

    private static final String POLICY =
            "default-src 'none'; style-src 'self'; script-src 'self'; img-src 'self' data:;"
                    + " connect-src 'self'; manifest-src 'self'; frame-ancestors 'none'; base-uri 'none'; form-action 'self'";

    private final boolean localOnly;
    private final MeterRegistry registry;
    /** The last {@code Host} that was found to be a loopback name, as clients repeat it with each request. */
    private volatile String loopback;

    /**
     * For one server.
     *
     * @param localOnly whether only this host reaches the server, without accounts. Then only loopback names are
     *     served, as another site could point its own name at this host (DNS rebinding)
     * @param registry counts refused requests
     */
    OriginGuard(boolean localOnly, MeterRegistry registry) {
        this.localOnly = localOnly;
        this.registry = registry;
    }

    /**
     * Checks a request for a route with this access.
     *
     * @throws HttpFault with status 403
     */
    void check(RoutingContext ctx, Access access) {
        if (access == Access.LINK) {
            // no other site knows the signed link, and a phone may reach it by any name
            return;
        }
        String host = ctx.request().getHeader(HttpHeaders.HOST);
        String origin = ctx.request().getHeader(HttpHeaders.ORIGIN);
        if (localOnly && host != null && !isLoopback(host) && access != Access.SIGNED) {
            throw refusal(
                    "host",
                    "Host " + HttpFault.quoted(host) + " is not served without accounts; use 127.0.0.1 or localhost");
        }
        if (!SAFE_METHODS.contains(ctx.request().method()) && origin != null && !sameOrigin(origin, host)) {
            throw refusal(
                    "origin",
                    "Origin " + HttpFault.quoted(origin) + " may not send commands; allowed: this server's own");
        }
    }

    static void setHeaders(MultiMap headers) {
        headers.set("X-Content-Type-Options", "nosniff")
                .set("X-Frame-Options", "DENY")
                .set("Referrer-Policy", "no-referrer")
                .set("Cross-Origin-Resource-Policy", "same-origin")
                .set("Content-Security-Policy", POLICY)
                .set(HttpHeaders.CACHE_CONTROL, "no-store");
    }

    private HttpFault refusal(String reason, String message) {
        registry.counter("tocsin.http.refused", "reason", reason).increment();
        return new HttpFault(403, message);
    }

    private static boolean sameOrigin(String origin, String host) {
        int end = origin.indexOf("://");
        return end > 0 && origin.substring(end + 3).equalsIgnoreCase(host);
    }

    /** Whether the name always means this host; another site's name can be pointed here by DNS. */
    private boolean isLoopback(String authority) {
        if (authority.equals(loopback)) {
            return true;
        }
        boolean found = namesLoopback(authority);
        if (found) {
            loopback = authority;
        }
        return found;
    }

    static boolean namesLoopback(String authority) {
        HostAndPort address = HostAndPort.parseAuthority(authority, -1);
        return address != null && Loopback.isOrSubdomain(address.host());
    }
}
