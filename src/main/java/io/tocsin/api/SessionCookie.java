package io.tocsin.api;

import io.tocsin.api.access.Sessions;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;

/** The session cookie: hidden from scripts, not sent with requests from other sites, and never unencrypted if it was set over HTTPS. */
final class SessionCookie {
    private static final String NAME = "tocsin_session";

    private SessionCookie() {}

    /** The {@code __Host-} prefix makes browsers accept the cookie only over TLS and from this host. */
    static String name(RoutingContext ctx) {
        return ctx.request().isSSL() ? "__Host-" + NAME : NAME;
    }

    static void set(RoutingContext ctx, Sessions.Started session, Instant now) {
        ctx.response()
                .addCookie(cookie(ctx, session.cookie())
                        .setMaxAge(Duration.between(now, session.identity().until())
                                .toSeconds()));
    }

    static void remove(RoutingContext ctx) {
        ctx.response().addCookie(cookie(ctx, "").setMaxAge(0));
    }

    private static Cookie cookie(RoutingContext ctx, String value) {
        return Cookie.cookie(name(ctx), value)
                .setPath("/")
                .setHttpOnly(true)
                .setSecure(Caller.of(ctx).usesHttps())
                .setSameSite(CookieSameSite.STRICT);
    }
}
