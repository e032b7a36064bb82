package io.tocsin.serve;

import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * One row of the table of {@link Routes}: method, path, who may call it, limits and handler.
 *
 * <pre>{@code
 * HttpRoute.post("/api/v1/alerts/:id/ack", Access.RESPONDER, this::ack).checksScope().audited("ack")
 * }</pre>
 *
 * <p>A row that changes something says how it treats an account with matchers, by {@link #touchesNoTeam}, {@link #checksScope} or
 * {@link #touches}. Otherwise such an account is refused.
 *
 * <p>A handler runs on the event loop of the server. It answers through {@link Responses}, and refuses by throwing an {@link
 * HttpFault} or passing one to {@code ctx.fail}. A row must not be changed once it is added.
 */
public final class HttpRoute {
    private final List<HttpMethod> methods;
    private final Access access;
    private final String template;
    final String path;
    final Handler<RoutingContext> handler;
    List<String> parameters;
    BodyLimit body;
    ErrorForm errors = ErrorForm.JSON;
    private String auditAction;
    private int overRateStatus;
    private boolean takesToken;
    private boolean streams;
    private boolean admitsMatchers;
    private Function<RoutingContext, Future<Map<String, String>>> touched;

    private HttpRoute(String path, Access access, Handler<RoutingContext> handler, HttpMethod... methods) {
        this.methods = List.of(methods);
        this.path = path;
        this.template = path.replaceAll(":(\\w+)", "{$1}");
        this.access = Objects.requireNonNull(access);
        this.handler = handler;
        // the others have clients that add parameters of their own
        this.parameters =
                path.startsWith("/api/v1/") && access != Access.SIGNED && access != Access.INGEST ? List.of() : null;
    }

    /** A read; HEAD returns its headers. */
    public static HttpRoute get(String path, Access access, Handler<RoutingContext> handler) {
        return new HttpRoute(path, access, handler, HttpMethod.GET, HttpMethod.HEAD);
    }

    /** A command with a body of up to {@link BodyLimit#COMMAND}, which the handler gets from {@link RequestBody#of}. */
    public static HttpRoute post(String path, Access access, Handler<RoutingContext> handler) {
        return new HttpRoute(path, access, handler, HttpMethod.POST).body(BodyLimit.COMMAND);
    }

    /** A command that takes no body. {@link Responses#send} warns of whatever it is sent. */
    public static HttpRoute postWithoutBody(String path, Access access, Handler<RoutingContext> handler) {
        return post(path, access, ctx -> {
            Responses.warn(ctx, RequestBody.ignored(ctx));
            handler.handle(ctx);
        });
    }

    /** A deletion without a body. */
    public static HttpRoute delete(String path, Access access, Handler<RoutingContext> handler) {
        return new HttpRoute(path, access, handler, HttpMethod.DELETE);
    }

    /**
     * Refuses all query parameters but these. Without this call, a route below {@code /api/v1/} takes none, unless it is for
     * telemetry or signed requests; all others take any.
     */
    public HttpRoute parameters(String... names) {
        parameters = List.of(names);
        return this;
    }

    /** Reads the body up to this limit before the handler runs; with null, the handler reads it by a {@link RequestBody}. */
    public HttpRoute body(BodyLimit limit) {
        body = limit;
        return this;
    }

    /** Writes the errors of admitted requests in the form that a foreign protocol prescribes. */
    public HttpRoute errors(ErrorForm form) {
        errors = form;
        return this;
    }

    /** Enters each call in the audit log under this action, such as {@code ack}. */
    public HttpRoute audited(String action) {
        auditAction = action;
        return this;
    }

    /** Counts requests for {@code http.intake_limit}, and refuses those above it with the status after which senders repeat them. */
    public HttpRoute rateLimited(int status) {
        overRateStatus = status;
        return this;
    }

    /** Also admits a request with the parameter {@code token}, which the handler must check. */
    public HttpRoute orToken() {
        takesToken = true;
        return this;
    }

    /** Has an open-ended response, which is closed when the account or session ends. */
    public HttpRoute streaming() {
        streams = true;
        return this;
    }

    /** Changes nothing that belongs to a team, so the matchers of an account do not limit it. A note is an example. */
    public HttpRoute touchesNoTeam() {
        admitsMatchers = true;
        return this;
    }

    /** Has a handler that passes the scope of the account on to whoever carries the command out, who knows what it touches. */
    public HttpRoute checksScope() {
        admitsMatchers = true;
        return this;
    }

    /** Changes one thing, whose labels the matchers of an account must match before the handler runs. */
    public HttpRoute touches(Function<RoutingContext, Future<Map<String, String>>> labels) {
        admitsMatchers = true;
        touched = labels;
        return this;
    }

    /** Whether an account with matchers may call it at all: it only reads, needs no account, or has said what it touches. */
    public boolean admitsMatchers() {
        return admitsMatchers || access.anonymous() || methods.contains(HttpMethod.GET);
    }

    /** See {@link #touches}; null without that call. */
    public Function<RoutingContext, Future<Map<String, String>>> touched() {
        return touched;
    }

    /** Its method, and HEAD after GET. */
    public List<HttpMethod> methods() {
        return methods;
    }

    /** The path as in the API description: {@code /api/v1/alerts/{id}}. */
    public String template() {
        return template;
    }

    /** Who may call it. */
    public Access access() {
        return access;
    }

    /** Null unless it is {@link #audited}. */
    public String auditAction() {
        return auditAction;
    }

    /** 0 unless it is {@link #rateLimited}. */
    public int overRateStatus() {
        return overRateStatus;
    }

    /** See {@link #orToken}. */
    public boolean takesToken() {
        return takesToken;
    }

    /** See {@link #streaming}. */
    public boolean streams() {
        return streams;
    }
}
