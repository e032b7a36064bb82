package io.tocsin.api;

import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.platform.clock.TimerClock;
import io.vertx.core.http.HttpConnection;
import io.vertx.ext.web.RoutingContext;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Limits open connections in total and per client. A trusted proxy has no limit of its own, as it brings the requests of
 * many clients. Closes a connection that does not complete a request header in time; slow headers never reach the idle
 * timeout. Where a limit is reached, a connection that has been idle for long makes room. For one event loop.
 */
final class ConnectionLimiter {
    /**
     * How long a connection may be idle. Load balancers keep theirs for up to 600 s (Google Cloud; most for 60 s), and answer 502 if
     * the server closes one first.
     */
    static final Duration IDLE = Duration.ofSeconds(620);

    private static final long REQUEST_TIMEOUT_MS = 60_000;

    /** Longer than the idle timeout, which closes the connections on which nothing arrives. */
    private static final long NEXT_REQUEST_TIMEOUT_MS = IDLE.toMillis() + 10_000;

    private final TimerClock clock;
    private final MeterRegistry registry;
    private final TrustedProxies proxies;
    private final int max;
    private final int maxPerClient;
    private final long requestTimeoutMs;
    private final long nextTimeoutMs;
    private final Map<HttpConnection, RequestTimer> timers = new HashMap<>();
    private final Map<String, Integer> byClient = new HashMap<>();
    private int open;

    ConnectionLimiter(TimerClock clock, MeterRegistry registry, TrustedProxies proxies) {
        this(clock, registry, proxies, 5000, 2000, REQUEST_TIMEOUT_MS, NEXT_REQUEST_TIMEOUT_MS);
    }

    /**
     * With other limits.
     *
     * @param requestTimeoutMs the time for the first request of a connection; one that is idle for longer makes room for others
     * @param nextTimeoutMs the time from a response to the next request
     */
    ConnectionLimiter(
            TimerClock clock,
            MeterRegistry registry,
            TrustedProxies proxies,
            int max,
            int maxPerClient,
            long requestTimeoutMs,
            long nextTimeoutMs) {
        this.proxies = proxies;
        this.clock = clock;
        this.registry = registry;
        this.max = max;
        this.maxPerClient = maxPerClient;
        this.requestTimeoutMs = requestTimeoutMs;
        this.nextTimeoutMs = nextTimeoutMs;
    }

    /** Counts a new connection, or closes it if a limit is reached. */
    void opened(HttpConnection connection) {
        String client = TrustedProxies.origin(connection.remoteAddress());
        int ofClient = proxies.includes(connection.remoteAddress()) ? 0 : byClient.getOrDefault(client, 0);
        if (ofClient >= maxPerClient && !closeIdle(client) || open >= max && !closeIdle(null)) {
            count(open >= max ? "connections" : "connections of one client");
            connection.close();
            return;
        }
        open++;
        byClient.merge(client, 1, Integer::sum);
        RequestTimer timer = new RequestTimer(connection, client);
        timers.put(connection, timer);
        timer.await();
        connection.closeHandler(closed -> {
            open--;
            byClient.computeIfPresent(client, (name, before) -> before == 1 ? null : before - 1);
            timers.remove(connection);
            timer.cancel();
        });
    }

    /**
     * Closes the connection that has been idle for longest, if that is longer than a first request may take.
     *
     * @param client whose connections count; null for all
     * @return whether there was one
     */
    private boolean closeIdle(String client) {
        Optional<RequestTimer> longest = timers.values().stream()
                .filter(one -> one.awaited && (client == null || client.equals(one.client)))
                .max(Comparator.comparingLong(RequestTimer::awaitedMs))
                .filter(one -> one.awaitedMs() > requestTimeoutMs);
        longest.ifPresent(one -> {
            one.cancel();
            one.connection.close();
        });
        return longest.isPresent();
    }

    /** Stops the time limit of the connection until this response has ended. */
    void request(RoutingContext ctx) {
        RequestTimer timer = timers.get(ctx.request().connection());
        if (timer != null) {
            timer.received();
            ctx.addEndHandler(done -> {
                if (done.succeeded()) {
                    timer.await();
                }
            });
        }
    }

    /**
     * Closes a connection on which no request arrives in time. Requests start no Vert.x timer of their own: when the timer of
     * the connection expires before the time of the present request is up, it is started again for the rest.
     */
    private final class RequestTimer {
        private final HttpConnection connection;
        private final String client;
        private long limitMs = requestTimeoutMs;

        /** Cancels the timer; null if none is set. */
        private Runnable timer;

        /** By {@link TimerClock#nanos}. */
        private long awaitedSince;

        private boolean awaited;

        RequestTimer(HttpConnection connection, String client) {
            this.connection = connection;
            this.client = client;
        }

        /** The next request is due from now on. */
        void await() {
            awaited = true;
            awaitedSince = clock.nanos();
            if (timer == null) {
                start(limitMs);
            }
        }

        /** A request has arrived. */
        void received() {
            awaited = false;
            limitMs = nextTimeoutMs;
        }

        private long awaitedMs() {
            return TimeUnit.NANOSECONDS.toMillis(clock.nanos() - awaitedSince);
        }

        void cancel() {
            awaited = false;
            if (timer != null) {
                timer.run();
            }
        }

        private void start(long millis) {
            timer = clock.after(Duration.ofMillis(millis), () -> {
                timer = null;
                if (awaited) {
                    check();
                }
            });
        }

        private void check() {
            long left = limitMs - awaitedMs();
            if (left > 0) {
                start(left);
            } else {
                count("no request in time");
                connection.close();
            }
        }
    }

    private void count(String reason) {
        registry.counter("tocsin.http.refused", "reason", reason).increment();
    }
}
