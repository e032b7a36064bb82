package io.tocsin.api;

import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.tocsin.api.access.AccountsSettings;
import io.tocsin.api.access.SessionKey;
import io.tocsin.api.answer.AnswerLinks;
import io.tocsin.bus.Limits;
import io.tocsin.collect.CollectorContext;
import io.tocsin.collect.FakeClusterRouter;
import io.tocsin.collect.IntakeVerticle;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.Protocol;
import io.tocsin.collect.alertmanager.AlertmanagerProtocol;
import io.tocsin.collect.checkin.CheckInVerticle;
import io.tocsin.collect.http.HttpIntakeSettings;
import io.tocsin.collect.http.TelemetryProtocol;
import io.tocsin.collect.metrics.MetricsFixtures;
import io.tocsin.collect.push.OtlpProtocol;
import io.tocsin.collect.push.PushSettings;
import io.tocsin.collect.push.RemoteWriteProtocol;
import io.tocsin.collect.push.SeriesFinder;
import io.tocsin.collect.webhook.WebhookAddresses;
import io.tocsin.collect.webhook.WebhookVerticle;
import io.tocsin.config.Kinds;
import io.tocsin.display.RuleInfo;
import io.tocsin.membership.Ownership;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.LimitType;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Severity;
import io.tocsin.monitor.owner.MemoryDocuments;
import io.tocsin.monitor.port.Command;
import io.tocsin.platform.call.Refusals;
import io.tocsin.platform.call.TestPorts;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.Routes;
import io.tocsin.store.MemoryRecords;
import io.tocsin.store.kept.AuditLog;
import io.tocsin.store.kept.UsedLink;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredFinding;
import io.tocsin.tracking.TransitionCause;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.client.HttpResponse;
import io.vertx.ext.web.client.WebClient;
import io.vertx.ext.web.client.WebClientOptions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/** Runs the API on a free port, with a fake store and scripted answers of the other parts. */
final class ApiFixture implements AutoCloseable {
    static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");
    static final String ID = "0123456789ab-1";
    static final JsonObject READING =
            JsonObject.of("type", "resource_usage", "node", "n1", "resource_type", "memory", "usage_percent", 50);
    static final RuleRef RULE = new RuleRef("memory is above 85 percent", "threshold/memory.drl", 12);

    final Vertx vertx = Vertx.vertx();

    /** Ends calls to other parts, which wait until a test lets their time pass. */
    final ManualClock callClock = new ManualClock(NOW);

    final TestPorts ports = new TestPorts(callClock);
    final Routes routes = new Routes(vertx);

    /** What jobs have reported, {@link #withCollectors}. */
    final Map<String, String> jobs = new ConcurrentHashMap<>();

    final FakeHistory history = new FakeHistory();
    final PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    final Queue<Command> commands = new ConcurrentLinkedQueue<>();
    final Queue<JsonObject> queries = new ConcurrentLinkedQueue<>();
    volatile Readiness readiness = new Readiness(true, true, true, true, null, 0);
    volatile Instant now = NOW;

    /** Set before the start, it takes the place of {@link #now} and has the timers of the API too. */
    ManualClock clock;

    /** The audit log of the API. */
    final AuditLog audit = new FakeAuditLog();

    final MemoryRecords<UsedLink> usedLinks = new MemoryRecords<>(UsedLink::name);
    AnswerLinks links =
            new AnswerLinks(SessionKey.of(AccountsSettings.NONE), Duration.ofHours(24), () -> now, name -> name);

    ApiVerticle verticle;
    int port;
    WebClient client;

    /** Lets time pass until the condition holds; needs {@link #clock}. */
    void passUntil(Callable<Boolean> condition) {
        clock.passing(Duration.ofSeconds(1)).until(condition);
    }

    /** Adds the routes of all collectors; returns what gets their telemetry. */
    FakeClusterRouter withCollectors() throws TimeoutException {
        FakeClusterRouter clusterRouter = new FakeClusterRouter(vertx);
        CollectorContext collector = clusterRouter.collector;
        MappingSettings mapping = MappingSettings.DEFAULT;
        SeriesFinder series = new SeriesFinder(MetricsFixtures.metricsMapper(mapping), mapping);
        var documents = new CheckInVerticle.Documents(
                (name, limited, change) ->
                        CompletableFuture.completedFuture(jobs.compute(name, (any, before) -> change.apply(before))),
                () -> Map.copyOf(jobs));
        result(vertx.deployVerticle(new CheckInVerticle(Map.of(), documents, routes, collector, () -> true)));
        var addresses = new WebhookAddresses(vertx, Ownership.alone("here"), new MemoryDocuments());
        var member = new WebhookVerticle.Member(any -> Future.failedFuture("no owner"), () -> false, () -> null);
        result(vertx.deployVerticle(new WebhookVerticle(addresses, member, routes, collector)));
        for (Protocol protocol : List.of(
                new TelemetryProtocol(vertx, new HttpIntakeSettings(true, 100_000, 100), Limits.DEFAULT, collector)
                        .protocol(),
                AlertmanagerProtocol.of(vertx, Set.of(), mapping, 100_000, Limits.DEFAULT, collector),
                RemoteWriteProtocol.of(vertx, PushSettings.DEFAULT, series, collector),
                OtlpProtocol.of(vertx, PushSettings.DEFAULT, series, mapping, collector))) {
            result(vertx.deployVerticle(new IntakeVerticle(protocol, routes, collector.clock())));
        }
        return clusterRouter;
    }

    /** The served routes by their call, such as {@code GET /api/v1/alerts/{id}}; HEAD is left out. */
    Map<String, HttpRoute> calls() {
        return routes.all().stream()
                .collect(Collectors.toMap(route -> route.methods().get(0) + " " + route.template(), route -> route));
    }

    /** Starts the API on loopback. */
    ApiFixture start() throws Exception {
        return start(HttpFixtures.httpSettings("127.0.0.1", 0, false));
    }

    ApiFixture start(HttpSettings settings) throws Exception {
        Clock time = new Clock() {
            @Override
            public Instant instant() {
                return now;
            }

            @Override
            public ZoneOffset getZone() {
                return ZoneOffset.UTC;
            }

            @Override
            public Clock withZone(ZoneId zone) {
                return this;
            }
        };
        routes.add(Kinds.RECEIVERS.routes(ports.all.notifiers(), metrics, clock == null ? time : clock));
        verticle = new ApiVerticle(
                        settings,
                        routes,
                        new ApiSources(
                                ports.all,
                                history,
                                () -> readiness,
                                metrics,
                                clock == null ? time : clock,
                                (clock == null ? time : clock)::instant,
                                () -> List.of("log", "slack")))
                .auditTo(audit, "m1")
                .notes(new NoNotes())
                .answerTo(links, usedLinks);
        result(vertx.deployVerticle(verticle));
        port = verticle.actualPort();
        client = WebClient.create(
                vertx, new WebClientOptions().setDefaultHost("127.0.0.1").setDefaultPort(port));
        return this;
    }

    /** Answers commands  with the alert's id, or with a failure if the code is above 0. */
    void answerCommands(int failure, String reason) {
        ports.commands.serve(vertx.getOrCreateContext(), command -> {
            commands.add(command);
            return failure > 0
                    ? Refusals.failed(failure, reason)
                    : Future.succeededFuture(JsonObject.of("id", command.json().getString("alert_id")));
        });
    }

    /** Answers every query  with this result. */
    void answerQueries(Object result) {
        TestPorts.answerQueries(vertx, ports, query -> {
            queries.add(query);
            return result;
        });
    }

    HttpResponse<Buffer> get(String uri) throws TimeoutException {
        return call(HttpMethod.GET, uri, null);
    }

    HttpResponse<Buffer> post(String uri, JsonObject body) throws TimeoutException {
        return call(HttpMethod.POST, uri, body.toBuffer());
    }

    HttpResponse<Buffer> call(HttpMethod method, String uri, Buffer body, String... headers) throws TimeoutException {
        var request = client.request(method, uri);
        for (int i = 0; i < headers.length; i += 2) {
            request.putHeader(headers[i], headers[i + 1]);
        }
        return result(body == null ? request.send() : request.sendBuffer(body));
    }

    static String error(HttpResponse<Buffer> response) {
        return response.bodyAsJsonObject().getString("error");
    }

    /** Stores an alert with its transition, notification and rule. */
    Alert store(String id, String node, AlertState state, Severity severity) {
        AlertBuilder alert = AlertBuilder.of(new AlertKey("main", "memory_usage", node), NOW)
                .id(id)
                .labels(Map.of("team", "store"))
                .says(severity, "memory at 91 %")
                .value(91.0, 85.0, LimitType.MAX)
                .rules(RULE)
                .state(state)
                .revision(2, NOW);
        StoredFinding because = ModelFixtures.because(
                RULE, severity, "memory at 91 %", Duration.ofSeconds(30), Duration.ZERO, List.of("a fact"), 0);
        history.lives.put(id, alert.life(because));
        history.transitions.add(ModelFixtures.transition(
                id, 2, ChangeKind.FIRED, NOW, TransitionCause.DEADLINE, "held for 30s", null, List.of()));
        history.notifications.add(new Notification(
                alert.alert(),
                "slack",
                ChangeKind.FIRED,
                "held for 30s",
                true,
                NOW,
                NotificationState.SENT,
                null,
                null,
                List.of(new Notification.Attempt(NOW, 12, "sent", "200 ok"))));
        history.rules.put("hash" + RULE.name(), new RuleInfo(RULE, "threshold", "", "rule \"memory\" when then end"));
        return alert.alert();
    }

    static <T> T result(Future<T> future) throws TimeoutException {
        return future.await(60, TimeUnit.SECONDS);
    }

    @Override
    public void close() throws TimeoutException {
        result(vertx.close());
    }
}
