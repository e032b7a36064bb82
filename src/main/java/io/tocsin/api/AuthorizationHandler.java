package io.tocsin.api;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.api.access.AccessControl;
import io.tocsin.api.access.AuditEvent;
import io.tocsin.api.access.AuditWriter;
import io.tocsin.api.access.Credentials;
import io.tocsin.api.access.Identity;
import io.tocsin.bus.Failure;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.Responses;
import io.tocsin.silence.AccountScope;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.ext.web.RoutingContext;

/** Authenticates a request, and checks that its sender has the access that its route needs, also by the matchers of its account. */
final class AuthorizationHandler {
    private final AccessControl access;
    private final AuditWriter auditor;
    private final MeterRegistry registry;
    private final LongLivedResponses streams;
    private final TrustedProxies proxies;
    private final RefusedSenders senders;
    private final TimerClock clock;

    AuthorizationHandler(
            AccessControl access,
            AuditWriter auditor,
            MeterRegistry registry,
            LongLivedResponses streams,
            TrustedProxies proxies,
            RefusedSenders senders,
            TimerClock clock) {
        this.senders = senders;
        this.clock = clock;
        this.proxies = proxies;
        this.access = access;
        this.auditor = auditor;
        this.registry = registry;
        this.streams = streams;
    }

    /**
     * Succeeds if the request may go on; else fails with or throws an {@link HttpFault}.
     *
     * @param route null if there is none, which only an account is told
     */
    Future<?> admit(RoutingContext ctx, HttpRoute route) {
        Caller caller = Caller.begin(ctx, proxies);
        Credentials.Result known = credentials(ctx);
        Future<Credentials.Result> result = known != null
                ? Future.succeededFuture(known)
                : access.verify(ctx.request().getHeader(HttpHeaders.AUTHORIZATION), caller.origin())
                        .onSuccess(verified -> auditPassword(caller, verified));
        return result.compose(found -> {
            caller.identify(found);
            if (route != null && route.access() == Access.INGEST && access.required() && !found.reported()) {
                ctx.addEndHandler(done -> noteSender(ctx, route));
            }
            authorize(ctx, caller, route);
            return route == null || route.touched() == null
                    ? Future.succeededFuture()
                    : checkLabels(ctx, caller, route);
        });
    }

    /** It goes by the response, because the route itself checks the token of a job. */
    private void noteSender(RoutingContext ctx, HttpRoute route) {
        HttpServerRequest request = ctx.request();
        // behind a proxy that is not trusted, every stranger has its address
        if (request.headers().contains("X-Forwarded-For") && !proxies.includes(request.remoteAddress())) {
            return;
        }
        int status = ctx.response().getStatusCode();
        if (status == 401 || status == 403) {
            senders.refused(proxies.client(request), route.template(), clock.instant());
        } else if (status < 300 && ctx.response().ended() && Caller.of(ctx).identity() != null) {
            senders.accepted(proxies.client(request));
        }
    }

    private static Future<Object> checkLabels(RoutingContext ctx, Caller caller, HttpRoute route) {
        AccountScope scope = caller.scope();
        return !scope.isLimited()
                ? Future.succeededFuture()
                : route.touched().apply(ctx).map(labels -> {
                    try {
                        scope.requireOwnLabels(HttpFault.quoted(ctx.pathParam("id")), labels);
                    } catch (AccountScope.Refused outside) {
                        throw Caller.forbidden(outside);
                    }
                    return null;
                });
    }

    /** As at a log-in: an unknown name may be a password in the wrong place. */
    private void auditPassword(Caller caller, Credentials.Result verified) {
        if (verified.identity() == null && verified.retryAfter() == null) {
            auditor.writeRefusal(caller.auditEvent(
                    verified.user(),
                    false,
                    "login",
                    AuditEvent.Outcome.REFUSED,
                    verified.user() == null ? "unknown user" : "wrong password"));
        }
    }

    private Credentials.Result credentials(RoutingContext ctx) {
        var cookie = ctx.request().getCookie(SessionCookie.name(ctx));
        return access.authenticate(
                ctx.request().getHeader(HttpHeaders.AUTHORIZATION), cookie == null ? null : cookie.getValue());
    }

    private void authorize(RoutingContext ctx, Caller caller, HttpRoute route) {
        if (route != null
                && (route.access().anonymous()
                        || route.takesToken() && ctx.queryParams().contains("token"))) {
            return;
        }
        Identity identity = caller.identity();
        if (identity == null) {
            throw unauthenticated(ctx, caller);
        }
        if (route == null) {
            return;
        }
        if (!identity.role().grants(route.access())) {
            String needs = "needs the role " + route.access().wire();
            auditRefusal(caller, "role", call(ctx, route), needs);
            throw new HttpFault(
                    403,
                    call(ctx, route) + " " + needs + "; " + identity.name() + " has "
                            + identity.role().wire());
        }
        if (!identity.matchers().isEmpty() && !route.admitsMatchers()) {
            String needs = "needs an account without matchers";
            auditRefusal(caller, "role", call(ctx, route), needs);
            throw new HttpFault(
                    403, call(ctx, route) + " " + needs + "; " + identity.name() + " has " + caller.scope());
        }
        if (csrfMissing(ctx, identity)) {
            auditRefusal(caller, "csrf", call(ctx, route), "without a valid X-CSRF-Token");
            throw new HttpFault(
                    403, "X-CSRF-Token: is missing or wrong; send the csrf of GET /api/v1/session with every command");
        }
        if (route.auditAction() != null) {
            auditWhenDone(ctx, caller, route.auditAction());
        }
        if (route.streams() && access.required()) {
            streams.add(ctx, () -> {
                Credentials.Result now = credentials(ctx);
                return now != null
                        && now.identity() != null
                        && now.identity().role().grants(route.access());
            });
        }
    }

    private static String call(RoutingContext ctx, HttpRoute route) {
        return ctx.request().method() + " " + route.template();
    }

    /** A browser attaches the cookie to forged requests too; only our own page can add the header. */
    private boolean csrfMissing(RoutingContext ctx, Identity identity) {
        return identity.kind() == Identity.Kind.SESSION
                && !OriginGuard.SAFE_METHODS.contains(ctx.request().method())
                && !access.sessions().csrf(identity, ctx.request().getHeader("X-CSRF-Token"));
    }

    private HttpFault unauthenticated(RoutingContext ctx, Caller caller) {
        count("credentials");
        if (caller.retryAfter() != null) {
            // the password may be right, and senders of telemetry repeat after 503 alone
            Responses.retryAfter(ctx, caller.retryAfter());
            return HttpFault.busy(caller.problem());
        }
        ctx.response().putHeader("WWW-Authenticate", "Bearer realm=\"tocsin\"");
        return new HttpFault(401, caller.problem());
    }

    private void auditRefusal(Caller caller, String reason, String call, String why) {
        count(reason);
        auditor.writeRefusal(caller.auditEvent("denied", call, AuditEvent.Outcome.REFUSED, why));
    }

    private void count(String reason) {
        registry.counter("tocsin.http.refused", "reason", reason).increment();
    }

    /** Audits the command after its response, when the outcome is known. */
    private void auditWhenDone(RoutingContext ctx, Caller caller, String action) {
        ctx.addEndHandler(done -> {
            int status = ctx.response().getStatusCode();
            AuditEvent.Outcome outcome = done.failed() || status >= 500
                    ? AuditEvent.Outcome.FAILED
                    : status >= 400 ? AuditEvent.Outcome.REFUSED : caller.outcome();
            String target = caller.target() == null ? ctx.pathParam("id") : caller.target();
            String detail = caller.detail();
            // other errors may quote what was sent, such as a telephone number
            if (status == Failure.FORBIDDEN && ctx.failure() != null) {
                detail = Responses.fault(ctx, ctx.failure()).getMessage() + (detail == null ? "" : "; " + detail);
            }
            auditor.write(caller.auditEvent(action, target, outcome, detail));
        });
    }
}
