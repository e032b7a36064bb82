package io.tocsin.drill;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Sends the requests of the {@link RealSite}: the next path of a list in each quarter of a second, without waiting for responses. */
final class Visitors implements AutoCloseable {
    /** With an order every three seconds. */
    static final List<String> BY_DAY = List.of(
            "/", "/search", "/cart", "/", "/search", "/cart", "/", "/search", "/cart", "/", "/search", "/order");

    private static final int TURNS_PER_SECOND = 4;

    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Semaphore turns = new Semaphore(0);
    private volatile List<String> paths = List.of("");
    private final AtomicInteger turn = new AtomicInteger();

    Visitors() {
        timer.scheduleAtFixedRate(this::visit, 0, 1000 / TURNS_PER_SECOND, TimeUnit.MILLISECONDS);
    }

    /** A crawler that requests a path 2.5 times a second, beside a visitor every four seconds. */
    static List<String> crawling(String path) {
        return IntStream.range(0, 16)
                .mapToObj(turn -> turn < 10 ? path : turn == 10 ? "/" : "")
                .toList();
    }

    /** Requests other paths from now on. An empty one is a pause. */
    void request(List<String> others) {
        paths = others;
    }

    /** Returns when the requests of so long a time have been sent. */
    void visitFor(Duration time) {
        turns.drainPermits();
        turns.acquireUninterruptibly((int) time.toSeconds() * TURNS_PER_SECOND);
    }

    /** For how long it has sent requests. */
    double seconds() {
        return (double) turn.get() / TURNS_PER_SECOND;
    }

    private void visit() {
        List<String> present = paths;
        String path = present.get(turn.getAndIncrement() % present.size());
        if (!path.isEmpty()) {
            client.sendAsync(
                    HttpRequest.newBuilder(URI.create("http://" + RealSite.address("lb") + path))
                            .build(),
                    HttpResponse.BodyHandlers.discarding());
        }
        turns.release();
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
