package io.tocsin.it.web;

import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;
import io.tocsin.FreePorts;
import io.tocsin.fake.FakePushService;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.http.PoolOptions;
import java.util.List;
import java.util.Map;

/**
 * A browser of a phone's size that subscribes at a {@link FakePushService}, and gets its messages by the DevTools protocol. It
 * reaches Tocsin through a reverse proxy, below the path {@code /tocsin/}.
 */
final class PushBrowser implements AutoCloseable {
    private static final String PREFIX = "/tocsin";

    private final int tocsinPort;
    private final HttpClient client;
    private final HttpServer proxy;
    private final Browser.Tab tab = Browser.open("about:blank", Browser.Look.PHONE, "push");
    private final CDPSession devTools;
    private volatile boolean answersFail;
    private String registration;
    private FakePushService.Device device;
    private int delivered;

    PushBrowser(Vertx vertx, int tocsinPort, FakePushService service) {
        this.tocsinPort = tocsinPort;
        client = vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(50));
        proxy = vertx.createHttpServer()
                .requestHandler(this::forward)
                .listen(FreePorts.free(), "127.0.0.1")
                .await();
        BrowserContext context = page().context();
        context.grantPermissions(List.of("notifications"));
        context.exposeFunction("subscribeAtTheFake", key -> {
            device = service.subscribe((String) key[0]);
            delivered = 0;
            return device.subscription().encode();
        });
        context.addInitScript(Browser.script("push-subscription.js"));
        devTools = context.newCDPSession(page());
        devTools.on(
                "ServiceWorker.workerRegistrationUpdated",
                event -> event.getAsJsonArray("registrations")
                        .forEach(one -> registration =
                                one.getAsJsonObject().get("registrationId").getAsString()));
        devTools.send("ServiceWorker.enable");
    }

    Page page() {
        return tab.page();
    }

    List<String> complaints() {
        return tab.complaints();
    }

    /** The address of the page, with a final slash. */
    String url() {
        return "http://127.0.0.1:" + proxy.actualPort() + PREFIX + "/";
    }

    /** The result of a command of the DevTools protocol. */
    io.vertx.core.json.JsonObject ask(String command) {
        return new io.vertx.core.json.JsonObject(devTools.send(command).toString());
    }

    /** Waits for the next message at the push service, and hands it to the service worker. */
    void receive() {
        await().until(() -> device.received().size() > delivered);
        page().waitForCondition(() -> registration != null);
        JsonObject push = new JsonObject();
        push.addProperty("origin", "http://127.0.0.1:" + proxy.actualPort());
        push.addProperty("registrationId", registration);
        push.addProperty("data", device.received().get(delivered++).json().encode());
        devTools.send("ServiceWorker.deliverPushMessage", push);
    }

    /** Each notification: its title, its first line, whether it rings, and its buttons, with {@code |} between them. */
    @SuppressWarnings("unchecked")
    List<String> notifications() {
        return (List<String>) page().evaluate("askWorker({name: 'list'})");
    }

    /** Presses a button of the notification, or with an empty action the notification itself; returns the address that opens. */
    String press(String action) {
        return (String) page().evaluate("askWorker", Map.of("name", "press", "action", action));
    }

    /** Runs the timers of the service worker. */
    void skipTime() {
        page().evaluate("askWorker({name: 'skip'})");
    }

    /** The subscription that the browser has now. */
    FakePushService.Device device() {
        return device;
    }

    /** Replaces the subscription, and waits until the service worker has handled that. */
    void changeSubscription() {
        device.expire();
        page().evaluate("changeSubscription()");
    }

    /** Sets whether the proxy answers 502 in place of the answer links and renewals. */
    void answersFail(boolean fail) {
        answersFail = fail;
    }

    private void forward(HttpServerRequest request) {
        boolean below = request.path().startsWith(PREFIX + "/");
        if (!below || answersFail && request.path().matches(".*/(answer/.*|push/renew)")) {
            request.response().setStatusCode(below ? 502 : 404).end("<h1>proxy</h1>");
            return;
        }
        request.body()
                .compose(body -> client.request(
                                request.method(),
                                tocsinPort,
                                "127.0.0.1",
                                request.uri().substring(PREFIX.length()))
                        .compose(sent -> {
                            sent.headers().setAll(request.headers()).remove("Accept-Encoding");
                            return sent.send(body).compose(response -> respond(request, response));
                        }))
                .onFailure(closed -> request.connection().close());
    }

    private static Future<Void> respond(HttpServerRequest request, HttpClientResponse response) {
        HttpServerResponse out = request.response().setStatusCode(response.statusCode());
        out.headers().setAll(response.headers());
        if (!request.path().endsWith("/service-worker.js") || response.statusCode() != 200) {
            return response.pipeTo(out);
        }
        out.headers().remove("Content-Length");
        return response.body().compose(worker -> out.end(Browser.script("push-worker.js") + worker));
    }

    @Override
    public void close() {
        page().context().close();
        proxy.close().eventually(client::close).await();
    }
}
