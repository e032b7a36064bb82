package io.tocsin.notify.slack;

import io.tocsin.bus.Address;
import io.tocsin.connect.Connector;
import io.tocsin.connect.WebSocketConnection;
import io.tocsin.model.Text;
import io.tocsin.notify.DeliveryResult;
import io.tocsin.notify.Endpoint;
import io.tocsin.notify.FencingCheck;
import io.tocsin.notify.WebhookClient;
import io.tocsin.platform.clock.TimerClock;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.platform.secret.Secret;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives what people do with the messages of an app by Slack's Socket Mode: through a connection that Tocsin opens, so that
 * Slack need not reach it. Slack replaces the connection every few hours; the next one is open before the last one ends. For
 * one event loop.
 */
final class SlackSocket {
    private static final Logger log = LoggerFactory.getLogger(SlackSocket.class);
    private static final Duration CONNECT = Duration.ofSeconds(8);
    private static final Duration REPLACED = Duration.ofSeconds(30);

    /** A connection works once it has lasted this long: Slack greets also one that it ends at once. */
    private static final Duration LASTING = Duration.ofSeconds(5);

    /** One failure is no problem yet: networks change. */
    private static final int FAILURES_OF_A_PROBLEM = 3;

    private final Vertx vertx;
    private final String receiver;
    private final boolean allowHttp;
    private final WebhookClient tickets;
    private final Connector connector;
    private final TimerClock clock;
    private final Consumer<JsonObject> payloads;
    private final IntFunction<Duration> pause;

    private boolean wanted;
    private boolean opening;
    private WebSocketConnection current;
    private int failures;

    /** Why Slack has ended the latest connection; null if it has not said so. */
    private String ended;

    /** Ends the pause after a failure; null if there is none. */
    private Runnable retry;

    /**
     * For one app.
     *
     * @param payloads takes what Slack sends of each interaction
     * @param pause how long to wait after this many failures in a row
     */
    SlackSocket(
            Vertx vertx,
            SlackSettings settings,
            Connector connector,
            TimerClock clock,
            Consumer<JsonObject> payloads,
            IntFunction<Duration> pause) {
        this.vertx = vertx;
        this.receiver = settings.name();
        this.allowHttp = settings.allowHttp();
        this.tickets = SlackAppReceiver.client(
                connector,
                settings,
                "/apps.connections.open",
                settings.answers().appToken(),
                clock::instant,
                FencingCheck.ALWAYS);
        this.connector = connector;
        this.clock = clock;
        this.payloads = payloads;
        this.pause = pause;
    }

    /** Keeps a connection open from now on, or none. */
    void keepOpen(boolean open) {
        wanted = open;
        if (open && current == null && retry == null) {
            open();
        } else if (!open) {
            recovered();
            if (retry != null) {
                retry.run();
                retry = null;
            }
            if (current != null) {
                current.close();
            }
        }
    }

    private void open() {
        if (opening || !wanted) {
            return;
        }
        opening = true;
        ended = null;
        AtomicReference<String> url = new AtomicReference<>();
        tickets.post(new JsonObject(), answer -> {
                    url.set(answer.json()
                            .map(json -> json.getValue("url"))
                            .map(String::valueOf)
                            .orElse(null));
                    return SlackReceiver.classify(answer, true);
                })
                .compose(result -> result instanceof DeliveryResult.Delivered && url.get() != null
                        ? connect(url.get())
                        : Future.failedFuture(result.text()))
                .onSuccess(this::opened)
                .onFailure(fault -> {
                    opening = false;
                    failed(String.valueOf(fault.getMessage()));
                });
    }

    /** The address has a ticket, which is a secret. */
    private Future<WebSocketConnection> connect(String url) {
        String address = url.replaceFirst("^ws", "http");
        Endpoint endpoint = Endpoint.secret("the address of Slack's socket", Secret.of(address), allowHttp);
        return WebSocketConnection.open(connector, URI.create(address), CONNECT, this::received)
                .recover(fault -> Future.failedFuture(endpoint.quote(String.valueOf(fault.getMessage()))));
    }

    private void opened(WebSocketConnection socket) {
        opening = false;
        WebSocketConnection former = current;
        current = socket;
        socket.onClose(() -> {
            if (current == socket) {
                current = null;
                failed(ended == null ? "the connection was closed" : ended);
            }
        });
        clock.after(LASTING, () -> {
            if (current == socket) {
                recovered();
            }
        });
        if (former != null) {
            // it may have been given something that it still has to deliver
            clock.after(REPLACED, former::close);
        }
        if (!wanted) {
            socket.close();
        }
    }

    private void failed(String why) {
        if (!wanted) {
            return;
        }
        failures++;
        if (failures == FAILURES_OF_A_PROBLEM) {
            String problem =
                    "receivers." + receiver + ": clicks on buttons in Slack have no effect: " + Text.clean(why);
            log.warn(LogFamily.FAILURE, "❌ {}", problem);
            report(problem);
        }
        if (retry == null) {
            retry = clock.after(pause.apply(failures), () -> {
                retry = null;
                if (current == null) {
                    open();
                }
            });
        }
    }

    private void recovered() {
        if (failures >= FAILURES_OF_A_PROBLEM) {
            report(null);
        }
        failures = 0;
    }

    private void report(String problem) {
        JsonObject report = new JsonObject().put("subject", "buttons of " + receiver);
        vertx.eventBus()
                .publish(Address.PROBLEM, problem == null ? report : report.put("problem", problem), Address.LOCAL);
    }

    private void received(WebSocketConnection socket, String text) {
        JsonObject message;
        try {
            message = new JsonObject(text);
        } catch (DecodeException e) {
            log.warn(LogFamily.FAILURE, "❌ {} sent a message that is not a JSON object", receiver);
            return;
        }
        if (message.getValue("envelope_id") instanceof String id) {
            socket.send(new JsonObject().put("envelope_id", id).encode());
        }
        Object type = message.getValue("type");
        if ("disconnect".equals(type)) {
            disconnected(socket, String.valueOf(message.getValue("reason")));
        } else if ("interactive".equals(type) && message.getValue("payload") instanceof JsonObject payload) {
            payloads.accept(payload);
        }
    }

    /** Slack closes a connection soon. Unless it is a planned replacement, the next one is opened after a pause. */
    private void disconnected(WebSocketConnection socket, String reason) {
        if (reason.equals("warning") || reason.equals("refresh_requested")) {
            open();
            return;
        }
        ended = switch (reason) {
            case "too_many_websockets" ->
                "Slack allows an app 10 connections, and all are in use; give each installation of Tocsin an app of its own";
            case "link_disabled" -> "Socket Mode is switched off in the settings of the app";
            default -> "Slack ended the connection: " + Text.cut(reason, 80);
        };
        socket.close();
    }

    /** Ends for good. */
    Future<Void> close() {
        keepOpen(false);
        return tickets.close();
    }
}
