package io.tocsin.api;

import io.tocsin.api.access.AuditEvent;
import io.tocsin.api.access.Credentials;
import io.tocsin.api.access.Identity;
import io.tocsin.api.answer.AnswerLinks;
import io.tocsin.api.answer.Responder;
import io.tocsin.bus.Failure;
import io.tocsin.monitor.port.Command;
import io.tocsin.notify.Answer;
import io.tocsin.serve.ClientAddress;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.RequestParameters;
import io.tocsin.silence.AccountScope;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.ThreadLocalRandom;

/** The sender of one request, and what the audit log records about it. */
final class Caller {
    private static final String KEY = Caller.class.getName();
    private static final int MAX_NAME_LENGTH = 256;

    private final String request =
            HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextLong());
    private final String client;
    private final boolean https;
    private Identity identity;
    private AccountScope scope;
    private String problem;
    private Duration retryAfter;
    private String claimed;
    private String target;
    private String detail;
    private AuditEvent.Outcome outcome = AuditEvent.Outcome.OK;

    private Caller(String client, boolean https) {
        this.client = client;
        this.https = https;
    }

    /** Assigns the request its id, which the response carries as {@code X-Request-Id}. */
    static Caller begin(RoutingContext ctx, TrustedProxies proxies) {
        Caller caller = new Caller(proxies.client(ctx.request()), proxies.isHttps(ctx.request()));
        ctx.put(KEY, caller);
        ClientAddress.set(ctx, caller.client);
        ctx.response().putHeader("X-Request-Id", caller.request);
        return caller;
    }

    static Caller of(RoutingContext ctx) {
        return ctx.get(KEY);
    }

    void identify(Credentials.Result result) {
        identity = result.identity();
        problem = result.problem();
        retryAfter = result.retryAfter();
    }

    Identity identity() {
        return identity;
    }

    /** What the sender, who is authenticated, may change. */
    AccountScope scope() {
        if (scope == null) {
            scope = AccountScope.of(identity.name(), identity.matchers());
        }
        return scope;
    }

    /** A command that the owner of its cluster carries out only within the {@link #scope}. */
    Command limited(Command command) {
        return Command.Limited.to(scope(), command);
    }

    static HttpFault forbidden(AccountScope.Refused outside) {
        return new HttpFault(Failure.FORBIDDEN, outside.getMessage());
    }

    /** Why the sender could not be authenticated; null if it was. */
    String problem() {
        return problem;
    }

    /** When the sender's password can be verified; null if it was, or there is none. */
    Duration retryAfter() {
        return retryAfter;
    }

    /** Whether the client's connection is encrypted, to Tocsin or to a trusted proxy. */
    boolean usesHttps() {
        return https;
    }

    /** Where the request comes from, as limits count it: see {@link TrustedProxies#limited}. */
    String origin() {
        return TrustedProxies.limited(client);
    }

    /** The key under which requests are counted for limits: the account, if any, at an address. */
    String limitKey() {
        return (hasAccount() ? identity.name() : "") + "@" + origin();
    }

    String target() {
        return target;
    }

    String detail() {
        return detail;
    }

    /** Sets the target and the detail of the audit entry. */
    void auditDetails(String target, String detail) {
        this.target = target;
        this.detail = detail;
    }

    /** Has the command audited as failed, for a route that reports a failure in the body of a successful response. */
    void auditFailure(String why) {
        auditOutcome(AuditEvent.Outcome.FAILED);
        detail = why;
    }

    /** Sets the outcome that the audit entry has if the response is a successful one. */
    void auditOutcome(AuditEvent.Outcome outcome) {
        this.outcome = outcome;
    }

    AuditEvent.Outcome outcome() {
        return outcome;
    }

    /** Whether the request comes from an account. */
    boolean hasAccount() {
        return identity != null && identity.name() != null;
    }

    /**
     * The name under which a command is carried out: that of the account or, without accounts, the one in the request.
     *
     * @param claimed the name in the request; null if there is none, which only an account may omit
     * @param field the name of the field
     */
    String actingName(String claimed, String field) {
        if (!hasAccount()) {
            this.claimed = claimed;
            return claimed;
        }
        if (claimed != null && !claimed.equals(identity.name())) {
            detail = field + " in the request: " + claimed;
        }
        return identity.name();
    }

    /** That of the account, or the one given to {@link #actingName}; null if there is neither. */
    String name() {
        return hasAccount() ? identity.name() : claimed;
    }

    /** As {@link #actingName} with the name in a field of the body, which only an account may omit. */
    String actorIn(BodyFields fields, String field) {
        return actingName(
                hasAccount() ? fields.optional(field, MAX_NAME_LENGTH) : fields.required(field, MAX_NAME_LENGTH),
                field);
    }

    /** Who responds by a link. The response covers what the messages to its receiver have named. */
    Responder responder(AnswerLinks.Link link) {
        return new Responder(link.by(), true, Answer.Way.LINK, client, request, null, link.receiver());
    }

    AuditEvent auditEvent(String action, String target, AuditEvent.Outcome outcome, String detail) {
        return new AuditEvent(name(), hasAccount(), action, target, outcome, detail, client, request);
    }

    /** An audit event about an account that the request names but does not authenticate. */
    AuditEvent auditEvent(String name, boolean verified, String action, AuditEvent.Outcome outcome, String detail) {
        return new AuditEvent(name, verified, action, null, outcome, detail, client, request);
    }

    /**
     * The id in the path of a deletion, which names who makes it by its only parameter unless an account does.
     *
     * @param what is ended, for error texts
     */
    static String endedId(RoutingContext ctx, String actor, String what) {
        String name = RequestParameters.of(ctx).text(actor);
        if (name == null && !of(ctx).hasAccount()) {
            throw HttpFault.invalid(actor + ": is missing; name who ends the " + what + ", as a parameter");
        }
        of(ctx).actingName(name, actor);
        return RequestParameters.path(ctx, "id", what, MAX_NAME_LENGTH);
    }
}
