package io.tocsin.api;

import io.tocsin.api.answer.AnswerLinks;
import io.tocsin.api.answer.Answers;
import io.tocsin.api.answer.DigestAnswers;
import io.tocsin.api.answer.PressJudge;
import io.tocsin.api.answer.SingleUse;
import io.tocsin.api.runbook.Runbooks;
import io.tocsin.bus.Failure;
import io.tocsin.collect.probe.ProbeHistory;
import io.tocsin.connect.ProxySettings;
import io.tocsin.model.Text;
import io.tocsin.monitor.port.Queries;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.call.StatusReport;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.report.Reports;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.Responses;
import io.tocsin.serve.Routes;
import io.tocsin.store.History;
import io.tocsin.store.kept.AuditLog;
import io.tocsin.store.kept.NoteStore;
import io.tocsin.store.kept.RecordStore;
import io.tocsin.store.kept.UsedLink;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.net.InetAddress;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the HTTP API and the page. Routes that other verticles add to the same table pass the same checks. */
public final class ApiVerticle extends VerticleBase {
    private static final Logger log = LoggerFactory.getLogger(ApiVerticle.class);

    private final HttpSettings settings;
    private final Routes routes;
    private final ApiSources sources;

    private AuditLog audit = AuditLog.NONE;
    private String member = "here";
    private Supplier<ProxySettings> proxies = () -> ProxySettings.NONE;
    private AnswerLinks links;
    private RecordStore<UsedLink> usedLinks;
    private NoteStore notes;
    private Reports reports;
    private ProbeHistory probes;
    private StatusReport paging =
            () -> Refusals.failed(Failure.BUSY, "it is not known yet whether a page would arrive");
    private Runbooks runbooks = Runbooks.SHIPPED;
    private Supplier<ZoneId> timeZone = () -> ZoneOffset.UTC;
    private Supplier<String> link = () -> null;
    private HttpSecurity security;
    private BlockingReads reads;
    private StreamHub streams;
    private HttpServer server;
    private boolean startsClosed;
    private Handler<HttpServerRequest> handler;
    private boolean loopback;
    private PageFiles page;
    private volatile int actualPort;

    /** Serves a table of routes, with those of the API added, at the configured address. */
    public ApiVerticle(HttpSettings settings, Routes routes, ApiSources sources) {
        this.settings = settings;
        this.routes = routes;
        this.sources = sources;
    }

    /** Audits commands and log-ins in this log, under the name of this member. */
    public ApiVerticle auditTo(AuditLog log, String name) {
        audit = log;
        member = name;
        return this;
    }

    /** Uses the proxies in force to reach the OpenID Connect provider. */
    public ApiVerticle through(Supplier<ProxySettings> outgoing) {
        proxies = outgoing;
        return this;
    }

    /**
     * Serves the links in notifications.
     *
     * @param made makes and checks them
     * @param used which of them were used
     */
    public ApiVerticle answerTo(AnswerLinks made, RecordStore<UsedLink> used) {
        links = made;
        usedLinks = used;
        return this;
    }

    /** Serves past problems and reports from this source. */
    public ApiVerticle reports(Reports source) {
        reports = source;
        return this;
    }

    /** Says by this report whether a page would arrive. */
    public ApiVerticle paging(StatusReport report) {
        paging = report;
        return this;
    }

    /** Serves the history of probes from this source. */
    public ApiVerticle probes(ProbeHistory source) {
        probes = source;
        return this;
    }

    /** Tells clients this zone, for the times that they show to people; without this call, UTC. */
    public ApiVerticle timeZone(Supplier<ZoneId> zone) {
        timeZone = zone;
        return this;
    }

    /** Begins addresses that are handed to people with this one, which may be null. */
    public ApiVerticle link(Supplier<String> address) {
        link = address;
        return this;
    }

    /** Serves the notes on alerts from this store. */
    public ApiVerticle notes(NoteStore stored) {
        notes = stored;
        return this;
    }

    /** Serves these runbooks; without this call, the shipped ones. */
    public ApiVerticle runbooks(Runbooks served) {
        runbooks = served;
        return this;
    }

    /** Binds the port at the start but answers 503, except for the process' health, until {@link #open} is called. */
    public ApiVerticle startClosed() {
        startsClosed = true;
        return this;
    }

    /**
     * Fails with an {@link IllegalStateException} that names the setting if the address cannot be bound, or would be
     * open to the network without accounts.
     */
    @Override
    public Future<?> start() {
        security = new HttpSecurity(settings, vertx, sources, audit, member, proxies);
        return isLoopback().compose(local -> {
            loopback = local;
            if (!loopback && !security.required() && !settings.allowAnonymous()) {
                return Future.failedFuture(new IllegalStateException("http.host: " + Text.clean(settings.host())
                        + " would let every host on the network acknowledge and resolve alerts; bind 127.0.0.1, set"
                        + " accounts.users_file, or set http.allow_anonymous: true"));
            }
            return security.open()
                    .compose(open -> vertx.executeBlocking(PageFiles::read))
                    .compose(files -> {
                        page = files;
                        if (startsClosed) {
                            handler = unavailable();
                        } else {
                            serve();
                        }
                        return listen();
                    });
        });
    }

    /** Starts serving; the parts behind the API are ready. */
    public Future<Void> open() {
        Promise<Void> open = Promise.promise();
        context.runOnContext(any -> {
            try {
                serve();
                logActive();
                open.complete();
            } catch (RuntimeException fault) {
                open.fail(fault);
            }
        });
        return open.future();
    }

    /** Has certificates and accounts read again; returns at once, on any thread. */
    public void reloadAccess() {
        context.runOnContext(any -> security.reload(server));
    }

    @Override
    public Future<?> stop() {
        if (streams != null) {
            streams.stop();
        }
        Future<Void> closed = server == null ? Future.succeededFuture() : server.shutdown(1, TimeUnit.SECONDS);
        return closed.eventually(security::close)
                .eventually(() -> reads == null ? Future.succeededFuture() : reads.close());
    }

    /** The bound port, which the system chooses if the setting is 0. */
    public int actualPort() {
        return actualPort;
    }

    /** The base URL: {@code http://host:port}. */
    public String address() {
        String host = settings.host();
        return security.scheme() + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + actualPort;
    }

    private Future<Boolean> isLoopback() {
        return vertx.executeBlocking(
                        () -> InetAddress.getByName(settings.host()).isLoopbackAddress())
                .recover(e -> Future.failedFuture(new IllegalStateException(
                        "http.host: \"" + Text.clean(settings.host())
                                + "\" is unknown; name an address of this host, such as 127.0.0.1",
                        e)));
    }

    private void serve() {
        ApiPorts ports = sources.ports();
        reads = new BlockingReads(vertx, sources.metrics());
        routes.add(new AlertRoutes(ports.monitor().queries(), reads, sources.history()).routes());
        NoteRoutes noteRoutes = new NoteRoutes(reads, sources.history(), notes, sources.clock());
        routes.add(noteRoutes.routes());
        noteRoutes.serve(vertx);
        routes.add(new RunbookRoutes(reads, sources.history(), runbooks).routes());
        routes.add(new ManualRoutes(reads).routes());
        routes.add(new WhyRoutes(ports.monitor().queries(), ports.replays(), reads, sources.history(), sources.clock())
                .routes());
        routes.add(new ChangeRoutes(ports.monitor().commands().caller()).routes());
        routes.add(new ColleaguePageRoutes(ports.monitor().commands().caller(), reads, sources.history()).routes());
        routes.add(new CommandRoutes(ports.monitor().commands().caller(), noteRoutes).routes());
        routes.add(new TeamRoutes(ports.monitor().queries().caller()).routes());
        routes.add(new BulkRoutes(
                        ports.monitor().commands(),
                        ports.monitor().silences(),
                        reads,
                        sources.history(),
                        noteRoutes,
                        security.auditor())
                .routes());
        routes.add(new SilenceRoutes(ports.monitor().silences().caller()).routes());
        routes.add(new OnCallRoutes(ports.onCall().requests().caller(), link).routes());
        routes.add(new PersonRoutes(ports.onCall().wayRequests().caller()).routes());
        routes.add(new ReceiverRoutes(
                        ports.notifiers().receivers().caller(),
                        paging,
                        ports.onCall().testMessages())
                .routes());
        routes.add(new AlertmanagerRoutes(
                        ports.monitor().members().caller(),
                        ports.monitor().queries().caller(),
                        ports.monitor().silences().caller(),
                        reads,
                        sources)
                .routes());
        routes.add(new NodeRoutes(ports.monitor().queries().caller()).routes());
        routes.add(new ProbeRoutes(reads, probes).routes());
        routes.add(new ClusterRoutes(
                        ports.monitor().queries().caller(),
                        ports.monitor().members().caller(),
                        ports.targets().caller())
                .routes());
        routes.add(new ReportRoutes(reports).routes());
        routes.add(new StatisticsRoutes(reads, sources.history(), sources.clock(), timeZone).routes());
        routes.add(new RuleRoutes(
                        ports.rules(), ports.monitor().queries().caller(), reads, sources.history(), this::reloadAccess)
                .routes());
        routes.add(new ServiceRoutes(reads, sources).routes());
        routes.add(new StreamRoutes(streams()).routes());
        routes.add(new DiagnosticRoutes(reads, sources.history()).routes());
        routes.add(new McpRoutes(reads, sources.clock()).routes());
        routes.add(new PageRoutes(page).routes());
        Answers answers = security.answers(
                ports, id -> reads.read(() -> sources.history().life(id).map(StoredAlert::alert)));
        DigestAnswers digests = new DigestAnswers(
                answers,
                ports.monitor().queries().caller(),
                ids -> reads.read(() -> ids.stream()
                        .flatMap(id -> sources.history().life(id).stream())
                        .toList()),
                sources.clock()::instant);
        security.serveAnswers(ports, answers, digests);
        if (links != null) {
            SingleUse uses = new SingleUse(vertx, usedLinks);
            ports.notifiers()
                    .presses()
                    .serve(
                            context,
                            new PressJudge(
                                    answers, digests, links, uses, storedAlerts(reads), sources.clock()::instant));
            DigestLinks ofDigests = new DigestLinks(digests, uses, reads, sources.clock());
            routes.add(new AnswerRoutes(answers, ofDigests, links, uses, reads, runbooks, sources, security.auditor())
                    .routes());
        }
        security.addPushRoutes(routes, ports);
        security.addRoutes(routes, reads);
        handler = routes.behind(security.guard(loopback, timeZone), TimerClock.of(vertx, sources.clock()));
    }

    private Handler<HttpServerRequest> unavailable() {
        Routes closed = new Routes(vertx);
        // a supervisor must not restart a member because its start takes long
        closed.add(List.of(HttpRoute.get(
                "/-/healthy", Access.OPEN, ctx -> Responses.json(ctx, 200, JsonObject.of("healthy", true)))));
        HttpFault starting = HttpFault.busy("the appliance is starting; try again in a second");
        return closed.behind(
                (ctx, route) -> route == null ? Future.failedFuture(starting) : Future.succeededFuture(),
                TimerClock.of(vertx, sources.clock()));
    }

    private StreamHub streams() {
        // the random part separates processes that start in the same millisecond
        String start = Long.toString(sources.clock().millis(), 36)
                + Integer.toString(ThreadLocalRandom.current().nextInt(36 * 36 * 36), 36);
        Queries queries = sources.ports().monitor().queries().caller();
        AlertCountFeed counts = new AlertCountFeed(queries, reads, sources.history(), sources.clock());
        streams =
                new StreamHub(vertx, queries, start, counts, TimerClock.of(vertx, sources.clock()), sources.metrics());
        streams.start();
        return streams;
    }

    private void logActive() {
        log.info(LogFamily.SUCCESS, "★ API active at {}", Text.clean(address()));
    }

    private Future<Void> listen() {
        server = vertx.createHttpServer(security.configure(new HttpServerOptions()
                        .setHost(settings.host())
                        .setPort(settings.port())
                        .setHttp2ClearTextEnabled(false)))
                .requestHandler(request -> handler.handle(request));
        security.limitConnections(server);
        return server.listen()
                .<Void>map(listening -> {
                    actualPort = listening.actualPort();
                    security.watchFiles(listening);
                    if (!startsClosed) {
                        logActive();
                    }
                    return null;
                })
                .recover(e -> Future.failedFuture(new IllegalStateException(
                        "http.port: " + Text.clean(settings.host()) + ":" + settings.port() + " cannot be bound ("
                                + Text.clean(e.getMessage())
                                + "); stop the process that listens there, or set another http.port",
                        e)));
    }

    private PressJudge.StoredAlerts storedAlerts(BlockingReads reads) {
        return new PressJudge.StoredAlerts() {
            @Override
            public boolean isAvailable() {
                return sources.readiness().get().store();
            }

            @Override
            public <T> Future<T> read(Function<History, T> query) {
                return reads.read(() -> query.apply(sources.history()));
            }
        };
    }
}
