package io.tocsin.api;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.serve.Access;
import io.tocsin.serve.HttpFault;
import io.tocsin.serve.HttpRoute;
import io.tocsin.serve.RequestBody;
import io.tocsin.serve.Responses;
import io.tocsin.serve.Routes;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.RoutingContext;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * An appliance for tests of the page: the real page and origin checks, with answers that the test sets. Alerts that are
 * added while it runs are also sent on the stream.
 */
public final class FakeAppliance implements AutoCloseable {
    private static final Vertx VERTX =
            Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1).setUseDaemonThread(true));

    /** Servers of closed appliances. The next one has the same address, so the browser has the page's files in its cache. */
    private static final Deque<Server> IDLE = new ConcurrentLinkedDeque<>();

    private final Map<String, JsonObject> alerts = new ConcurrentHashMap<>();
    private final Map<String, Function<RoutingContext, Object>> answers = new ConcurrentHashMap<>();
    private final List<String> commands = new CopyOnWriteArrayList<>();
    private final AtomicInteger asked = new AtomicInteger();
    private final OriginGuard origins = new OriginGuard(true, new SimpleMeterRegistry());
    private FakeStream stream;
    private Server server;
    private boolean lendsServer;
    private volatile String resolveRefusal;
    private volatile String busy;
    private volatile boolean streamServed = true;
    private volatile UnaryOperator<Object> transform = UnaryOperator.identity();
    private volatile JsonObject session = new JsonObject()
            .put("role", "admin")
            .put("accounts", false)
            .putNull("user")
            .putNull("csrf")
            .putNull("expires_at");

    /** Hands requests to the appliance that uses it at present. */
    private static final class Server {
        private final Set<HttpConnection> connections = ConcurrentHashMap.newKeySet();
        private final HttpServer http = VERTX.createHttpServer();
        private volatile Handler<HttpServerRequest> router;

        Server(int port, Handler<HttpServerRequest> first) {
            router = first;
            http.connectionHandler(connections::add).requestHandler(request -> router.handle(request));
            await(http.listen(port, "127.0.0.1"));
        }
    }

    /** Listens on this port until it is closed; with 0, on one that the next appliance may use again. */
    public FakeAppliance start(int port) {
        stream = new FakeStream(VERTX);
        Routes routes = new Routes(VERTX);
        routes.add(new PageRoutes(PageFiles.read()).routes());
        routes.add(List.of(
                HttpRoute.get("/api/v1/stream", Access.VIEWER, ctx -> {
                            if (streamServed) {
                                stream.open(ctx);
                            } else {
                                found(ctx, null);
                            }
                        })
                        .parameters("topics", "cluster", "node", "type", "last_event_id"),
                HttpRoute.get("/api/v1/alerts", Access.VIEWER, this::list)
                        .parameters(
                                "state",
                                "severity",
                                "cluster",
                                "node",
                                "alert_type",
                                "key",
                                "q",
                                "id",
                                "total",
                                "limit",
                                "cursor"),
                HttpRoute.get("/api/v1/alerts/:id", Access.VIEWER, ctx -> found(ctx, alerts.get(ctx.pathParam("id")))),
                HttpRoute.post("/api/v1/alerts/:id/ack", Access.RESPONDER, ctx -> change(ctx, acknowledgement(ctx))),
                HttpRoute.post("/api/v1/alerts/:id/resolve", Access.RESPONDER, this::resolve),
                HttpRoute.post("/api/v1/alerts/:id/notes", Access.RESPONDER, ctx -> {
                    commands.add(ctx.request().path() + " " + RequestBody.of(ctx));
                    Responses.json(ctx, 200, JsonObject.of("id", "n1"));
                }),
                HttpRoute.post("/api/v1/bulk/ack", Access.RESPONDER, ctx -> changeAll(ctx, acknowledgement(ctx), null)),
                HttpRoute.post(
                        "/api/v1/bulk/resolve",
                        Access.RESPONDER,
                        ctx -> changeAll(ctx, resolution(ctx), resolveRefusal)),
                HttpRoute.post("/api/v1/silences", Access.RESPONDER, this::silence),
                HttpRoute.delete("/api/v1/silences/:id", Access.RESPONDER, this::expireSilence)
                        .parameters("expired_by"),
                HttpRoute.get("/api/v1/session", Access.ACCOUNT, ctx -> Responses.json(ctx, 200, session)),
                HttpRoute.post("/api/v1/session", Access.OPEN, this::logIn),
                HttpRoute.delete("/api/v1/session", Access.ACCOUNT, ctx -> {
                    session = session.copy().putNull("user").putNull("role");
                    ctx.response().setStatusCode(204).end();
                }),
                HttpRoute.get("/api/*", Access.VIEWER, this::other)));
        Handler<HttpServerRequest> router = routes.behind(this::gate, TimerClock.of(VERTX, Clock.systemUTC()));
        lendsServer = port == 0;
        Server idle = lendsServer ? IDLE.poll() : null;
        server = idle == null ? new Server(port, router) : idle;
        server.router = router;
        return this;
    }

    /** Its base URL. */
    public String url() {
        return "http://127.0.0.1:" + server.http.actualPort();
    }

    /** The URL of the folder with the files of the page. */
    public String assets() {
        return url() + "/assets/" + PageFiles.read().version() + "/";
    }

    /** Adds or replaces an alert and sends it on the stream. */
    public FakeAppliance put(JsonObject alert) {
        alerts.put(alert.getString("id"), alert);
        if (stream != null) {
            stream.send("alert", transform.apply(alert));
        }
        return this;
    }

    /** Changes every answer and event before it is sent. */
    public void hostile(UnaryOperator<Object> how) {
        transform = how;
    }

    /** Serves no stream. */
    public FakeAppliance withoutStream() {
        streamServed = false;
        return this;
    }

    /** Sets the answer of a path; null for 404. */
    public FakeAppliance answers(String path, Function<RoutingContext, Object> answer) {
        answers.put(path, answer);
        return this;
    }

    /** Sends an event. */
    public void send(String event, Object data) {
        stream.send(event, data);
    }

    /**
     * Closes all streams.
     *
     * @param forget whether the past events are discarded, as after a restart
     */
    public void cut(boolean forget) {
        stream.cut(forget);
    }

    /** The stream, with its counts. */
    public FakeStream stream() {
        return stream;
    }

    /** Refuses to resolve alerts for this reason; null to accept again. */
    public void refuse(String reason) {
        resolveRefusal = reason;
    }

    /** Requires a log-in from now on. */
    public void accounts() {
        session = new JsonObject().put("accounts", true).putNull("user").putNull("role");
    }

    /** The commands that were received: path and body. */
    public List<String> commands() {
        return commands;
    }

    /** How often open alerts were listed. */
    public int asked() {
        return asked.get();
    }

    /** Answers 503 to URLs that contain this text; null for none. */
    public void busy(String part) {
        busy = part;
    }

    /** With accounts, requires a session, and its CSRF token for commands. */
    private Future<Void> gate(RoutingContext ctx, HttpRoute route) {
        boolean harmless = ctx.request().method().equals(HttpMethod.GET);
        boolean logsIn = ctx.request().path().endsWith("/login")
                || !harmless && ctx.request().path().endsWith("/session") && session.getString("user") == null;
        OriginGuard.setHeaders(ctx.response().headers());
        origins.check(ctx, Access.ACCOUNT);
        if (!ctx.request().path().startsWith("/api/")) {
            return Future.succeededFuture();
        }
        if (busy != null && ctx.request().uri().contains(busy)) {
            throw HttpFault.busy("too much to do; try again");
        }
        if (session.getBoolean("accounts") && !logsIn) {
            if (session.getString("user") == null) {
                throw new HttpFault(401, "authentication required");
            }
            if (!harmless && !session.getString("csrf").equals(ctx.request().getHeader("X-CSRF-Token"))) {
                throw new HttpFault(403, "X-CSRF-Token: is missing or wrong");
            }
        }
        return Future.succeededFuture();
    }

    private void list(RoutingContext ctx) {
        List<String> states = words(ctx, "state");
        if (!states.isEmpty()) {
            asked.incrementAndGet();
        }
        List<String> severities = words(ctx, "severity");
        String key = ctx.request().getParam("key");
        int limit = Integer.parseInt(ctx.request().getParam("limit", "100"));
        int from = Integer.parseInt(ctx.request().getParam("cursor", "0"));
        List<JsonObject> all = alerts.values().stream()
                .filter(alert -> states.isEmpty() || states.contains(alert.getString("state")))
                .filter(alert -> severities.isEmpty() || severities.contains(alert.getString("severity")))
                .filter(alert -> key == null || key.equals(alert.getString("key")))
                .sorted((a, b) -> b.getString("since").compareTo(a.getString("since")))
                .toList();
        int to = Math.min(all.size(), from + limit);
        Responses.json(
                ctx,
                200,
                transform.apply(new JsonObject()
                        .put("alerts", new JsonArray(all.subList(Math.min(from, to), to)))
                        .put("next_cursor", to < all.size() ? Integer.toString(to) : null)));
    }

    private static List<String> words(RoutingContext ctx, String name) {
        String text = ctx.request().getParam(name, "");
        return text.isEmpty() ? List.of() : List.of(text.split(","));
    }

    private static UnaryOperator<JsonObject> acknowledgement(RoutingContext ctx) {
        JsonObject body = RequestBody.of(ctx).toJsonObject();
        String now = Instant.now().toString();
        return alert -> alert.put("state", "acknowledged")
                .put("acknowledged_at", now)
                .put("acknowledged_by", body.getString("acknowledged_by"))
                .put("ack_message", body.getString("ack_message"))
                .put("ack_expires_at", body.getString("ack_for") == null ? null : until(body.getString("ack_for")))
                .putNull("next_escalation_at");
    }

    private static String until(String span) {
        return Instant.now().plus(Duration.parse("PT" + span)).toString();
    }

    private void resolve(RoutingContext ctx) {
        if (resolveRefusal != null) {
            commands.add(ctx.request().path() + " refused");
            Responses.json(ctx, 409, new JsonObject().put("error", resolveRefusal));
            return;
        }
        change(ctx, resolution(ctx));
    }

    private static UnaryOperator<JsonObject> resolution(RoutingContext ctx) {
        String by = RequestBody.of(ctx).toJsonObject().getString("resolved_by");
        return alert -> alert.put("state", "resolved")
                .put("resolved_at", Instant.now().toString())
                .put("resolved_because", "resolved by " + by)
                .put("resolved_by", by);
    }

    /** Silences the alerts whose node a matcher names. */
    private void silence(RoutingContext ctx) {
        JsonObject body = RequestBody.of(ctx).toJsonObject();
        commands.add(ctx.request().path() + " " + body);
        JsonObject suppression = new JsonObject()
                .put("kind", "silence")
                .put("id", "s1")
                .put("by", body.getString("created_by"))
                .put("comment", "")
                .put("since", Instant.now().toString())
                .put("until", until(body.getString("for")));
        List<JsonObject> silenced = alerts.values().stream()
                .filter(alert -> body.getJsonArray("matchers").contains("node=\"" + alert.getString("node") + "\""))
                .toList();
        Responses.json(
                ctx,
                200,
                new JsonObject()
                        .put("id", "s1")
                        .put("ends_at", suppression.getString("until"))
                        .put("alerts", silenced.size()));
        silenced.forEach(alert -> suppress(alert, suppression));
    }

    private void expireSilence(RoutingContext ctx) {
        commands.add("DELETE " + ctx.request().uri());
        Responses.json(ctx, 200, new JsonObject().put("id", "s1"));
        alerts.values().stream()
                .filter(alert -> alert.getJsonObject("suppression") != null)
                .toList()
                .forEach(alert -> suppress(alert, null));
    }

    private void suppress(JsonObject alert, JsonObject suppression) {
        put(alert.copy().put("suppression", suppression).put("revision", alert.getInteger("revision") + 1));
    }

    private void change(RoutingContext ctx, UnaryOperator<JsonObject> how) {
        commands.add(ctx.request().path() + " " + RequestBody.of(ctx));
        JsonObject before = alerts.get(ctx.pathParam("id"));
        if (before == null) {
            found(ctx, null);
            return;
        }
        JsonObject after = how.apply(before.copy());
        after.put("revision", before.getInteger("revision") + 1);
        Responses.json(ctx, 200, after);
        put(after);
    }

    /** Changes the alerts of a list, or refuses each for a reason. */
    private void changeAll(RoutingContext ctx, UnaryOperator<JsonObject> how, String refusal) {
        commands.add(ctx.request().path() + " " + RequestBody.of(ctx));
        JsonArray results = new JsonArray();
        for (Object id : RequestBody.of(ctx).toJsonObject().getJsonArray("alert_ids")) {
            JsonObject result = new JsonObject().put("alert_id", id).put("status", refusal == null ? 200 : 409);
            if (refusal == null) {
                JsonObject before = alerts.get(id);
                put(how.apply(before.copy()).put("revision", before.getInteger("revision") + 1));
            } else {
                result.put("error", refusal);
            }
            results.add(result);
        }
        Responses.json(
                ctx,
                200,
                new JsonObject()
                        .put("done", refusal == null ? results.size() : 0)
                        .put("results", results));
    }

    private void logIn(RoutingContext ctx) {
        JsonObject body = RequestBody.of(ctx).toJsonObject();
        if (!"secret".equals(body.getString("password"))) {
            Responses.json(ctx, 401, new JsonObject().put("error", "user or password is wrong"));
            return;
        }
        session = new JsonObject()
                .put("accounts", true)
                .put("user", body.getString("user"))
                .put("role", "responder")
                .put("csrf", UUID.randomUUID().toString())
                .put("expires_at", Instant.now().plusSeconds(43_200).toString());
        Responses.json(ctx, 200, session);
    }

    private void other(RoutingContext ctx) {
        String path = ctx.request().path();
        Function<RoutingContext, Object> answer = answers.get(path);
        found(ctx, answer == null ? null : answer.apply(ctx));
    }

    private void found(RoutingContext ctx, Object answer) {
        if (answer == null) {
            Responses.json(
                    ctx,
                    404,
                    new JsonObject().put("error", "there is no " + ctx.request().path()));
        } else if (ctx.request().method().equals(HttpMethod.GET)) {
            Responses.json(ctx, 200, transform.apply(answer));
        }
    }

    static <T> T await(Future<T> future) {
        try {
            return future.await(60, TimeUnit.SECONDS);
        } catch (java.util.concurrent.TimeoutException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        stream.close();
        if (lendsServer) {
            server.connections.forEach(HttpConnection::close);
            server.connections.clear();
            IDLE.push(server);
        } else {
            await(server.http.close());
        }
    }
}
