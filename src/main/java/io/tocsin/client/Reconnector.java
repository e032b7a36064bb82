package io.tocsin.client;

import io.tocsin.bus.Address;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/** Opens a connection, watches it, and opens another one when it is lost, on a thread of its own and until it is closed. */
final class Reconnector {
    private static final Logger log = System.getLogger(Reconnector.class.getPackageName());
    private static final Duration OBSERVE_EVERY = Duration.ofMillis(250);
    private static final Duration HEARTBEAT_EVERY = Duration.ofSeconds(2);
    private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
    private static final Duration LONGEST_RETRY = Duration.ofSeconds(5);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration REPEAT_WARNING = Duration.ofMinutes(5);

    private final JoinSettings settings;
    private final Handlers handlers;
    private final HandlerQueue queue;
    private final KnownAlerts alerts;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private volatile BusConnection connection;
    private volatile AlertFollower follower;
    private String lastWarning;
    private long warnedAt;

    /** @param alerts null if the application follows none */
    Reconnector(JoinSettings settings, Handlers handlers, HandlerQueue queue, KnownAlerts alerts) {
        this.settings = settings;
        this.handlers = handlers;
        this.queue = queue;
        this.alerts = alerts;
    }

    void start() {
        Thread thread = new Thread(this::run, "tocsin-client");
        thread.setDaemon(false);
        thread.start();
    }

    <T> CompletableFuture<T> request(String address, Object body) {
        BusConnection present = connection;
        return present == null
                ? CompletableFuture.failedFuture(BusConnection.notJoined())
                : present.request(address, body, REQUEST_TIMEOUT);
    }

    boolean isUpToDate() {
        AlertFollower present = follower;
        return present != null && present.isUpToDate();
    }

    /** Completes when the connection has ended. */
    CompletableFuture<Void> close() {
        queue.close();
        closing.countDown();
        return closed;
    }

    private void run() {
        try {
            Duration retry = Duration.ZERO;
            while (!closesWithin(retry)) {
                try {
                    use(BusConnection.open(settings, subscriptions(), receivers()));
                    retry = FIRST_RETRY;
                } catch (IOException | RuntimeException | LinkageError failure) {
                    warn(failure instanceof IOException ? failure.getMessage() : failure.toString());
                    retry = retry.compareTo(LONGEST_RETRY) < 0 ? retry.plus(FIRST_RETRY) : LONGEST_RETRY;
                }
            }
        } finally {
            closed.complete(null);
        }
    }

    private boolean closesWithin(Duration time) {
        try {
            return closing.await(time.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopped) {
            close();
            return true;
        }
    }

    private void warn(String reason) {
        if (!reason.equals(lastWarning) || System.nanoTime() - warnedAt > REPEAT_WARNING.toNanos()) {
            log.log(Level.WARNING, "cannot join Tocsin, and will keep trying: " + reason);
            lastWarning = reason;
            warnedAt = System.nanoTime();
        }
    }

    /** The subscriptions as the bus calls them: they only queue a message, or drop it if too many wait. */
    private List<Handlers.Subscription> subscriptions() {
        List<Handlers.Subscription> all = new ArrayList<>();
        if (alerts != null) {
            all.add(new Handlers.Subscription(Address.ALERTS, this::published));
        }
        for (Handlers.Subscription one : handlers.subscriptions()) {
            all.add(new Handlers.Subscription(one.address(), body -> {
                if (queue.admit()) {
                    queue.add(() -> one.handler().accept(body));
                }
            }));
        }
        return all;
    }

    private List<Handlers.Service> receivers() {
        return handlers.receivers().entrySet().stream()
                .map(one -> new Handlers.Service(one.getKey(), body -> notified(one.getValue(), body)))
                .toList();
    }

    /** The reply to a notification. Of the handler's result it has only a text, as Tocsin cannot read the application's classes. */
    private CompletableFuture<String> notified(Function<JsonObject, Future<?>> handler, Object notification) {
        if (!queue.admit()) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException("too many messages wait for the application's handlers"));
        }
        CompletableFuture<String> reply = new CompletableFuture<>();
        queue.add(() -> {
            try {
                Objects.requireNonNull(
                                handler.apply((JsonObject) notification),
                                "the handler has returned null instead of a future")
                        .onSuccess(result -> reply.complete(result instanceof String text ? text : null))
                        .onFailure(reply::completeExceptionally);
            } catch (RuntimeException | Error thrown) {
                reply.completeExceptionally(thrown);
                throw thrown;
            }
        });
        return reply;
    }

    private void published(Object alert) {
        AlertFollower present = follower;
        if (queue.admit()) {
            alerts.published((JsonObject) alert);
        } else if (present != null) {
            present.dropped();
        }
    }

    private void use(BusConnection opened) {
        AlertFollower following = new AlertFollower(
                alerts == null
                        ? null
                        : new CatchUp(
                                alerts,
                                queue,
                                query -> opened.request(Address.QUERY_ALERTS, query, AlertFollower.TIMEOUT)),
                () -> {
                    log.log(Level.INFO, "joined Tocsin");
                    queue.add(handlers.onJoin());
                });
        Optional<String> loss = Optional.of("the client has failed");
        try {
            connection = opened;
            follower = following;
            lastWarning = null;
            loss = watch(opened, following);
        } finally {
            connection = null;
            follower = null;
            following.stop();
            loss.ifPresent(reason -> {
                log.log(Level.WARNING, "lost the connection to Tocsin, and will join again: " + reason);
                queue.add(() -> handlers.onLoss().accept(reason));
            });
            opened.close(loss.isEmpty());
        }
    }

    /** Returns why the connection is lost; empty if the client is closed. The follower starts once a member answers. */
    private Optional<String> watch(BusConnection opened, AlertFollower following) {
        ConnectionWatch watch = new ConnectionWatch(opened.members(), System.nanoTime());
        AtomicBoolean answered = new AtomicBoolean();
        long heartbeatDue = System.nanoTime();
        do {
            long now = System.nanoTime();
            boolean alive = answered.getAndSet(false);
            Optional<String> loss = watch.observe(opened.members(), alive, now);
            if (loss.isPresent()) {
                return loss;
            }
            if (alive) {
                following.start();
            }
            if (watch.membersChanged()) {
                following.compareSoon();
            }
            if (now - heartbeatDue >= 0) {
                heartbeatDue = now + HEARTBEAT_EVERY.toNanos();
                // a query for no alerts needs neither the store nor other members
                opened.request(Address.QUERY_ALERTS, new JsonObject().put("ids", new JsonArray()), REQUEST_TIMEOUT)
                        .thenRun(() -> answered.set(true));
            }
        } while (!closesWithin(OBSERVE_EVERY));
        return Optional.empty();
    }
}
