package io.tocsin.api;

import io.tocsin.api.access.AccessControl;
import io.tocsin.api.access.AuditEvent;
import io.tocsin.api.access.AuditWriter;
import io.tocsin.api.access.OidcSettings;
import io.tocsin.api.access.RateLimiter;
import io.tocsin.api.access.Sessions;
import io.tocsin.api.oidc.ClaimedAccount;
import io.tocsin.api.oidc.LoginAttempts;
import io.tocsin.api.oidc.OidcException;
import io.tocsin.api.oidc.OidcProvider;
import io.tocsin.model.Text;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.Responses;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.Cookie;
import io.vertx.core.http.CookieSameSite;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Clock;
import java.util.List;

/**
 * Logs users in at an OpenID Connect provider: sends the browser there, and starts a session when it returns. A browser shows
 * the answers, so errors are pages.
 */
final class LoginRoutes {
    private static final String BEGIN = "/login/oidc";
    private static final String COOKIE = "tocsin_login";
    private static final String LOGIN = "login";
    private static final int MAX_CODE_LENGTH = 4096;
    private static final int MAX_BEGUN = 100;
    private static final double BEGUN_PER_SECOND = 1;

    /** The log-in page's own style; the name of the version does not matter. */
    private static final String PAGE = """
            <!DOCTYPE html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="color-scheme" content="light dark">
            <title>Log in · Tocsin</title>
            <link rel="stylesheet" href="{root}assets/login/page.css">
            </head>
            <body><main class="login"><div class="panel">
            <h1>Not logged in</h1>
            <p role="alert">{reason}</p>
            <a class="button primary" href="{root}login/oidc?anew=true">Log in with another account</a>
            <a class="button" href="{root}">Back</a>
            </div></main></body>
            </html>
            """;

    private final AccessControl access;
    private final AuditWriter auditor;
    private final Clock clock;
    private final TrustedProxies proxies;
    private final OidcProvider provider;
    private final LoginAttempts attempts;
    private final RateLimiter begun = new RateLimiter(MAX_BEGUN, BEGUN_PER_SECOND);

    /** @param provider null if there is none */
    LoginRoutes(AccessControl access, AuditWriter auditor, Clock clock, TrustedProxies proxies, OidcProvider provider) {
        this.access = access;
        this.auditor = auditor;
        this.clock = clock;
        this.proxies = proxies;
        this.provider = provider;
        this.attempts = provider == null ? null : new LoginAttempts(access.sessions(), clock::instant);
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.get("/api/v1/login", Access.OPEN, this::ways),
                HttpRoute.get(BEGIN, Access.OPEN, this::begin),
                HttpRoute.get(OidcSettings.CALLBACK, Access.OPEN, this::finish));
    }

    private void ways(RoutingContext ctx) {
        OidcSettings oidc = access.oidc();
        Responses.json(
                ctx,
                200,
                new JsonObject()
                        .put("password", access.loginEnabled())
                        .put("oidc", oidc == null ? null : new JsonObject().put("label", oidc.label())));
    }

    private void begin(RoutingContext ctx) {
        requireProvider();
        if (!begun.acquire(Caller.of(ctx).origin(), clock.instant()).isZero()) {
            answer(ctx, 429, "Too many log-ins were begun from this address. Try again in a few seconds.");
            return;
        }
        LoginAttempts.Attempt attempt = attempts.begin();
        String redirect = redirect(ctx);
        provider.loginPage(attempt, redirect, ctx.queryParams().contains("anew"))
                .onSuccess(address -> {
                    ctx.response()
                            .addCookie(
                                    cookie(ctx, attempt.cookie(), redirect).setMaxAge(LoginAttempts.LASTS.toSeconds()));
                    redirectTo(ctx, address);
                })
                .onFailure(fault -> failed(ctx, fault));
    }

    private void finish(RoutingContext ctx) {
        requireProvider();
        String redirect = redirect(ctx);
        Cookie kept = ctx.request().getCookie(cookieName(ctx));
        LoginAttempts.Attempt attempt = attempts.finish(
                kept == null ? null : kept.getValue(), ctx.queryParams().get("state"));
        if (attempt == null) {
            answer(
                    ctx,
                    400,
                    "This log-in was begun in another browser, was finished before, or took longer than "
                            + Text.duration(LoginAttempts.LASTS) + ". Begin again.");
            return;
        }
        ctx.response().addCookie(cookie(ctx, "", redirect).setMaxAge(0));
        String code = ctx.queryParams().get("code");
        if (code == null || code.isEmpty() || code.length() > MAX_CODE_LENGTH) {
            refuse(ctx, null, 403, access.oidc().issuer() + " did not log you in: " + error(ctx));
            return;
        }
        provider.account(attempt, code, redirect)
                .onSuccess(account -> logIn(ctx, account))
                .onFailure(fault -> failed(ctx, fault));
    }

    private void requireProvider() {
        if (provider == null) {
            throw new HttpFault(409, "log-in by OpenID Connect needs accounts.oidc, which is not set");
        }
    }

    private String redirect(RoutingContext ctx) {
        String configured = access.oidc().redirect();
        return configured != null ? configured : proxies.address(ctx.request()) + OidcSettings.CALLBACK;
    }

    /** What the provider says instead of a code. */
    private static String error(RoutingContext ctx) {
        String error = ctx.queryParams().get("error_description");
        if (error == null) {
            error = ctx.queryParams().get("error");
        }
        return error == null ? "it returned no code" : Text.clean(Text.cut(error, 200));
    }

    private void logIn(RoutingContext ctx, ClaimedAccount account) {
        if (account.role() == null) {
            refuse(ctx, account.name(), 403, account.refusal(access.oidc()));
            return;
        }
        Sessions.Started session = access.sessions().start(account.name(), account.role(), account.teams());
        SessionCookie.set(ctx, session, clock.instant());
        auditor.write(Caller.of(ctx)
                .auditEvent(
                        account.name(),
                        true,
                        LOGIN,
                        AuditEvent.Outcome.OK,
                        "session " + session.identity().sessionHash() + ", role "
                                + account.role().wire()
                                + (account.teams().isEmpty() ? "" : " for " + String.join(", ", account.teams()))
                                + ", by "
                                + access.oidc().issuer()));
        redirectTo(ctx, root(ctx));
    }

    private void failed(RoutingContext ctx, Throwable fault) {
        if (fault instanceof OidcException known) {
            refuse(ctx, null, known.unavailable() ? 503 : 403, known.getMessage());
        } else {
            ctx.fail(fault);
        }
    }

    private void refuse(RoutingContext ctx, String name, int status, String reason) {
        auditor.writeRefusal(Caller.of(ctx)
                .auditEvent(
                        name,
                        name != null,
                        LOGIN,
                        status == 503 ? AuditEvent.Outcome.FAILED : AuditEvent.Outcome.REFUSED,
                        reason));
        answer(ctx, status, reason);
    }

    private static void answer(RoutingContext ctx, int status, String reason) {
        String page = PAGE.replace("{root}", root(ctx)).replace("{reason}", Text.html(reason));
        Responses.write(ctx, status, "text/html; charset=utf-8", Buffer.buffer(page));
    }

    /** The page, relative to this request, as a proxy may serve it below any path. */
    private static String root(RoutingContext ctx) {
        return "../"
                .repeat((int) ctx.request().path().chars().filter(c -> c == '/').count() - 1);
    }

    private static void redirectTo(RoutingContext ctx, String address) {
        ctx.response()
                .setStatusCode(302)
                .putHeader(HttpHeaders.LOCATION, address)
                .end();
    }

    private static String cookieName(RoutingContext ctx) {
        return ctx.request().isSSL() ? "__Host-" + COOKIE : COOKIE;
    }

    /** Lax, as the provider sends the browser back; the session's cookie is strict. */
    private static Cookie cookie(RoutingContext ctx, String value, String redirect) {
        return Cookie.cookie(cookieName(ctx), value)
                .setPath("/")
                .setHttpOnly(true)
                .setSecure(redirect.startsWith("https:"))
                .setSameSite(CookieSameSite.LAX);
    }
}
