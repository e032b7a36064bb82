package io.tocsin.connect;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientConnection;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Connections to one host whose last response has ended, kept for a while for its next request. A connection is used on the
 * context that opened it. Thread-safe.
 */
final class IdleConnections {
    private final Vertx vertx;
    private final Duration kept;
    private final List<Idle> all = new ArrayList<>();

    /** Closes connections that were idle for {@code kept}. */
    IdleConnections(Vertx vertx, Duration kept) {
        this.vertx = vertx;
        this.kept = kept;
    }

    private record Idle(HttpClientConnection connection, Context context, long timer) {}

    /** Keeps a connection; call it on the context of its requests. */
    synchronized void put(HttpClientConnection connection) {
        connection.closeHandler(closed -> remove(connection));
        // a server may reset an idle connection, which needs no line in the log
        connection.exceptionHandler(reset -> connection.close());
        long timer = vertx.setTimer(kept.toMillis(), expired -> {
            if (remove(connection)) {
                connection.close();
            }
        });
        all.add(new Idle(connection, context(), timer));
    }

    void closeAll() {
        for (Idle idle : drain()) {
            vertx.cancelTimer(idle.timer);
            idle.connection.close();
        }
    }

    private synchronized List<Idle> drain() {
        List<Idle> drained = List.copyOf(all);
        all.clear();
        return drained;
    }

    private synchronized boolean remove(HttpClientConnection connection) {
        return all.removeIf(idle -> idle.connection == connection);
    }

    /** A connection of this context to an address, or a new one. */
    Future<HttpClientConnection> takeOr(SocketAddress address, Supplier<Future<HttpClientConnection>> connect) {
        HttpClientConnection kept = take(address.hostAddress());
        return kept == null ? connect.get() : Future.succeededFuture(kept);
    }

    private synchronized HttpClientConnection take(String address) {
        Context context = context();
        for (Idle idle : all) {
            if (idle.context == context
                    && idle.connection.remoteAddress().hostAddress().equals(address)) {
                all.remove(idle);
                vertx.cancelTimer(idle.timer);
                return idle.connection;
            }
        }
        return null;
    }

    /** The context of the caller, whose messages and timers each have a duplicate of it. */
    private Context context() {
        return ((ContextInternal) vertx.getOrCreateContext()).unwrap();
    }
}
