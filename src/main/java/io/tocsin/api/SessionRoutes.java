package io.tocsin.api;

import io.tocsin.api.access.AccessControl;
import io.tocsin.api.access.AuditEvent;
import io.tocsin.api.access.AuditWriter;
import io.tocsin.api.access.Identity;
import io.tocsin.api.access.PasswordVerifier;
import io.tocsin.api.access.SessionRevocation;
import io.tocsin.monitor.port.SilenceJson;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.Responses;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Clock;
import java.util.List;

/** Logs in, logs out and returns the current session. */
final class SessionRoutes {
    private static final String PATH = "/api/v1/session";
    private static final String LOGIN = "login";
    private static final int MAX_NAME_LENGTH = 256;
    private static final int MAX_PASSWORD_LENGTH = 1024;

    private final AccessControl access;
    private final AuditWriter auditor;
    private final Clock clock;

    SessionRoutes(AccessControl access, AuditWriter auditor, Clock clock) {
        this.access = access;
        this.auditor = auditor;
        this.clock = clock;
    }

    List<HttpRoute> routes() {
        return List.of(
                HttpRoute.get(PATH, Access.ACCOUNT, this::current),
                HttpRoute.post(PATH, Access.OPEN, this::login),
                HttpRoute.delete(PATH, Access.ACCOUNT, this::logout)
                        .touchesNoTeam()
                        .audited(SessionRevocation.ACTION));
    }

    private void current(RoutingContext ctx) {
        Responses.json(ctx, 200, document(Caller.of(ctx).identity()));
    }

    private JsonObject document(Identity identity) {
        boolean session = identity.kind() == Identity.Kind.SESSION;
        JsonObject document = new JsonObject()
                .put("user", identity.name())
                .put("role", identity.role().wire())
                .put("accounts", access.required())
                .put("csrf", session ? access.sessions().csrf(identity) : null)
                .put(
                        "expires_at",
                        identity.until() == null ? null : identity.until().toString());
        return identity.matchers().isEmpty()
                ? document
                : document.put(
                        "matchers",
                        new JsonArray(identity.matchers().stream()
                                .map(SilenceJson::matchers)
                                .toList()));
    }

    private void login(RoutingContext ctx) {
        if (!access.loginEnabled()) {
            throw new HttpFault(
                    409,
                    access.oidc() != null
                            ? "passwords need accounts.users_file, which is not set; log in on the page, or send a token"
                            : access.required()
                                    ? "log-in needs accounts.users_file, which is not set; send a token"
                                    : "no accounts are configured: log-in is not needed");
        }
        BodyFields fields = BodyFields.lenient(ctx, "{\"user\": \"ann\", \"password\": \"…\"}");
        String name = fields.required("user", MAX_NAME_LENGTH);
        String password = fields.secret("password", MAX_PASSWORD_LENGTH);
        if (access.passwords().busy()) {
            throw HttpFault.busy("too many log-ins at once; try again in a second");
        }
        access.passwords()
                .login(name, password, Caller.of(ctx).origin())
                .onSuccess(result -> answer(ctx, name, result))
                .onFailure(ctx::fail);
    }

    private void answer(RoutingContext ctx, String name, PasswordVerifier.Result result) {
        Caller caller = Caller.of(ctx);
        // a password typed into the name field must not reach the audit log
        String auditedName = result.known() ? name : null;
        if (result.session() != null) {
            Identity identity = result.session().identity();
            SessionCookie.set(ctx, result.session(), clock.instant());
            auditor.write(caller.auditEvent(
                    name,
                    true,
                    LOGIN,
                    AuditEvent.Outcome.OK,
                    "session " + identity.sessionHash() + ", role "
                            + identity.role().wire()));
            Responses.json(ctx, 200, document(identity));
        } else if (result.retryAfter().isZero()) {
            auditor.write(caller.auditEvent(
                    auditedName,
                    false,
                    LOGIN,
                    AuditEvent.Outcome.REFUSED,
                    result.known() ? "wrong password" : "unknown user"));
            ctx.fail(new HttpFault(401, "user or password is wrong"));
        } else {
            auditor.writeRefusal(caller.auditEvent(
                    auditedName, false, LOGIN, AuditEvent.Outcome.REFUSED, "too many failed attempts"));
            long seconds = Responses.retryAfter(ctx, result.retryAfter());
            ctx.fail(new HttpFault(429, "too many failed log-ins; try again in " + seconds + " s"));
        }
    }

    private void logout(RoutingContext ctx) {
        Identity identity = Caller.of(ctx).identity();
        if (identity.kind() == Identity.Kind.SESSION) {
            Caller.of(ctx).auditDetails(identity.sessionHash(), null);
            access.endSession(identity);
        }
        SessionCookie.remove(ctx);
        ctx.response().setStatusCode(204).end();
    }
}
