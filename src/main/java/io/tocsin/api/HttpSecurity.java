package io.tocsin.api;

import io.micrometer.core.instrument.MeterRegistry;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.tocsin.api.access.AccessControl;
import io.tocsin.api.access.AuditEvent;
import io.tocsin.api.access.AuditWriter;
import io.tocsin.api.access.RateLimiter;
import io.tocsin.api.access.SessionRevocation;
import io.tocsin.api.answer.Answers;
import io.tocsin.api.answer.DigestAnswers;
import io.tocsin.api.answer.ServiceAnswers;
import io.tocsin.api.oidc.OidcProvider;
import io.tocsin.bus.Address;
import io.tocsin.connect.Connector;
import io.tocsin.connect.ProxySettings;
import io.tocsin.model.Alert;
import io.tocsin.model.Limit;
import io.tocsin.notify.webpush.WebPushKind;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.Responses;
import io.tocsin.serve.Routes;
import io.tocsin.store.kept.AuditLog;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpHeaders;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The checks before every route: connection limits, origin, authentication, authorization and the telemetry rate limit;
 * also TLS and the audit log.
 */
final class HttpSecurity {
    /** Browsers send the cookies of single sign-on and of all applications of a domain, in 4 KiB each. */
    @Limit("bytes of the headers of a request")
    private static final int HEADER_BYTES = 64 * 1024;

    /** RFC 9112, section 3, recommends 8,000 at least. */
    @Limit("bytes of the address of a request")
    private static final int ADDRESS_BYTES = 8 * 1024;

    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern(
                    "EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);

    private static final Duration REVIEW_EVERY = Duration.ofSeconds(10);

    private final HttpSettings settings;
    private final Vertx vertx;
    private final AuditLog log;
    private final TimerClock clock;
    private final Supplier<Instant> serviceTime;
    private final MeterRegistry registry;
    private final AuditWriter auditor;
    private final AccessControl access;
    private final TlsOptions tls;
    private final LongLivedResponses streams;
    private final Supplier<ProxySettings> outgoing;
    private final TrustedProxies proxies;
    private final ConnectionLimiter connections;
    private final RefusedSenders senders;
    private long dateSecond = Long.MIN_VALUE;
    private String date;

    /** For one server. */
    HttpSecurity(
            HttpSettings settings,
            Vertx vertx,
            ApiSources sources,
            AuditLog log,
            String member,
            Supplier<ProxySettings> outgoing) {
        this.settings = settings;
        this.vertx = vertx;
        this.log = log;
        this.clock = TimerClock.of(vertx, sources.clock());
        this.serviceTime = sources.serviceTime();
        this.registry = sources.metrics();
        this.auditor = new AuditWriter(vertx, log, clock, registry, member);
        this.access = new AccessControl(
                settings.accounts(), vertx, auditor, new SessionRevocation(vertx, log, clock), clock, registry);
        this.tls = new TlsOptions(vertx, settings.tls(), clock, registry);
        this.streams = new LongLivedResponses(registry);
        this.outgoing = outgoing;
        this.proxies = TrustedProxies.of(settings.trustedProxies());
        this.connections = new ConnectionLimiter(clock, registry, proxies);
        this.senders = new RefusedSenders(problem -> vertx.eventBus()
                .publish(
                        Address.PROBLEM,
                        JsonObject.of("subject", "refused senders", "problem", problem),
                        Address.LOCAL));
    }

    /** Reads accounts and certificates; fails with an {@link IllegalStateException} that names the setting. */
    Future<Void> open() {
        auditor.start();
        streams.start(clock);
        clock.every(REVIEW_EVERY, () -> senders.review(clock.instant()));
        vertx.eventBus().<JsonObject>localConsumer(Address.AUDIT, message -> audit(message.body()));
        return access.open().compose(done -> tls.open());
    }

    /** Writes the audit log. */
    AuditWriter auditor() {
        return auditor;
    }

    /** Adds the routes for sessions and the audit log. */
    void addRoutes(Routes routes, BlockingReads reads) {
        routes.add(new SessionRoutes(access, auditor, clock).routes());
        routes.add(new LoginRoutes(access, auditor, clock, proxies, provider()).routes());
        routes.add(new AuditRoutes(reads, log, clock).routes());
    }

    /** Adds the routes for the devices of people, which end with their accounts. */
    void addPushRoutes(Routes routes, ApiPorts ports) {
        PushRoutes push = new PushRoutes(WebPushKind.devices(ports.notifiers()).caller(), access);
        routes.add(push.routes());
        push.followAccounts(clock);
    }

    /**
     * Carries out and audits answers to notifications.
     *
     * @param alerts reads a stored alert by its id
     */
    Answers answers(ApiPorts ports, Function<String, Future<Optional<Alert>>> alerts) {
        return new Answers(
                ports.monitor().commands().caller(),
                ports.monitor().silences().caller(),
                auditor,
                alerts,
                ports.onCall().responses().caller(),
                clock::instant);
    }

    /** Takes the answers that people give at the services of receivers from now on. */
    void serveAnswers(ApiPorts ports, Answers answers, DigestAnswers digests) {
        ports.notifiers()
                .answers()
                .serve(vertx.getOrCreateContext(), new ServiceAnswers(answers, digests, access, auditor));
    }

    /** Null if users do not log in by OpenID Connect. */
    private OidcProvider provider() {
        return access.oidc() == null
                ? null
                : new OidcProvider(
                        access.oidc(),
                        new Connector(vertx, "tocsin-login-lookup", ProxySettings.NONE).through(outgoing),
                        serviceTime);
    }

    /**
     * The checks of each request, for a server that is bound to a loopback address or not.
     *
     * @param timeZone is told in each response, like the date
     */
    Routes.Guard guard(boolean loopback, Supplier<ZoneId> timeZone) {
        OriginGuard origins = new OriginGuard(loopback && !access.required(), registry);
        AuthorizationHandler roles =
                new AuthorizationHandler(access, auditor, registry, streams, proxies, senders, clock);
        int rate = settings.intakeLimit();
        RateLimiter limiter = rate > 0 ? new RateLimiter(2 * rate, rate) : null;
        RetriedCommands retries = new RetriedCommands(clock);
        return new Routes.Guard() {
            @Override
            public void received(RoutingContext ctx) {
                date(ctx);
                ZoneId zone = timeZone.get();
                ctx.response().putHeader("Tocsin-Time-Zone", zone.equals(ZoneOffset.UTC) ? "UTC" : zone.getId());
                connections.request(ctx);
                OriginGuard.setHeaders(ctx.response().headers());
            }

            @Override
            public Future<?> admit(RoutingContext ctx, HttpRoute route) {
                origins.check(ctx, route == null ? Access.ACCOUNT : route.access());
                Future<?> admitted = roles.admit(ctx, route);
                return limiter == null || route == null || route.overRateStatus() == 0
                        ? admitted
                        : admitted.compose(done -> limitIntake(ctx, limiter, route.overRateStatus()));
            }

            @Override
            public void handle(RoutingContext ctx, HttpRoute route, Handler<RoutingContext> handler) {
                if (route.auditAction() == null) {
                    handler.handle(ctx);
                } else {
                    retries.handle(ctx, handler);
                }
            }
        };
    }

    /** The page computes ages and countdowns from it, as the clock of a device may be wrong. */
    private void date(RoutingContext ctx) {
        Instant now = clock.instant();
        if (now.getEpochSecond() != dateSecond) {
            dateSecond = now.getEpochSecond();
            date = DATE.format(now);
        }
        ctx.response().putHeader(HttpHeaders.DATE, date);
    }

    private Future<Void> limitIntake(RoutingContext ctx, RateLimiter limiter, int status) {
        if (limiter.acquire(Caller.of(ctx).limitKey(), clock.instant()).isZero()) {
            return Future.succeededFuture();
        }
        registry.counter("tocsin.http.refused", "reason", "intake limit").increment();
        ctx.response().putHeader(HttpHeaders.RETRY_AFTER, "1");
        return Future.failedFuture(new HttpFault(
                status,
                "more than " + settings.intakeLimit()
                        + " requests per second from this client (http.intake_limit); try again in a second, or send more"
                        + " messages per request"));
    }

    /** The server's options with the limits of connections and requests, and TLS. */
    HttpServerOptions configure(HttpServerOptions options) {
        if (tls.used()) {
            options.setSslEngineOptions(new PlainHttpWatch(client -> senders.refused(client, null, clock.instant())));
        }
        return tls.configure(options.setMaxHeaderSize(HEADER_BYTES)
                .setMaxInitialLineLength(ADDRESS_BYTES)
                .setIdleTimeout((int) ConnectionLimiter.IDLE.toSeconds()));
    }

    /** Adds the connection limits and the answer to malformed requests; call before the server listens. */
    void limitConnections(HttpServer server) {
        server.connectionHandler(connections::opened);
        server.invalidRequestHandler(this::refuseUnreadable);
    }

    /** Reloads certificates when their files change. */
    void watchFiles(HttpServer server) {
        tls.watchFiles(server);
    }

    /** Reads accounts and certificates again. */
    void reload(HttpServer server) {
        access.reload();
        tls.reload(server);
    }

    /** {@code http} or {@code https}. */
    String scheme() {
        return tls.used() ? "https" : "http";
    }

    /** Whether requests must be authenticated. */
    boolean required() {
        return access.required();
    }

    private void audit(JsonObject event) {
        auditor.write(new AuditEvent(
                event.getString("actor"),
                false,
                event.getString("action"),
                event.getString("target"),
                AuditEvent.Outcome.valueOf(event.getString("outcome").toUpperCase(Locale.ROOT)),
                event.getString("detail"),
                event.getString("client"),
                null));
    }

    /** Stops the workers and writes the remaining audit entries. */
    Future<Void> close() {
        return access.close().eventually(auditor::stop);
    }

    /** Answers data that is no HTTP request, and requests whose address or headers are too long; these reach no router. */
    private void refuseUnreadable(HttpServerRequest request) {
        Throwable cause = request.decoderResult().cause();
        HttpFault fault = cause instanceof TooLongHttpHeaderException
                ? new HttpFault(431, "headers and cookies: are too long; allowed: " + HEADER_BYTES + " bytes")
                : cause instanceof TooLongHttpLineException
                        ? new HttpFault(414, "the address: is too long; allowed: " + ADDRESS_BYTES + " bytes")
                        : HttpFault.invalid("malformed HTTP request");
        registry.counter("tocsin.http.refused", "reason", "unreadable").increment();
        OriginGuard.setHeaders(request.response().headers());
        Responses.refuse(request, fault);
    }
}
