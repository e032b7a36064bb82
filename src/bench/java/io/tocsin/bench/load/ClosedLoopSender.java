package io.tocsin.bench.load;

import io.tocsin.bench.process.BenchFault;
import io.tocsin.bench.process.Waits;
import java.io.IOException;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/**
 * Sends requests at the maximum rate: on each connection the next one as soon as the last is answered. Uses one thread,
 * as it shares the processors with the appliance.
 */
final class ClosedLoopSender implements AutoCloseable {
    private static final Set<Integer> ACCEPTED = Set.of(200, 202, 204);
    private static final Duration DRAIN = Duration.ofSeconds(30);

    private final Requests requests;
    private final long max;
    private final Selector selector;
    private final List<Call> calls = new ArrayList<>();
    private final AtomicLong accepted = new AtomicLong();
    private final AtomicLong refused = new AtomicLong();
    private final Recorder durations = new Recorder(3);
    private final Thread thread = new Thread(this::run, "tocsin-bench-flood");
    private volatile boolean running = true;
    private volatile String fault;
    private volatile int refusal;
    private long sent;
    private int openRequests;

    /** A connection, and when its current request was sent. */
    private static final class Call {
        private final HttpConnection connection;
        private long since;

        private Call(HttpConnection connection) {
            this.connection = connection;
        }
    }

    /**
     * Starts sending.
     *
     * @param requests sent in order, again and again
     * @param max the number of requests after which it ends
     */
    ClosedLoopSender(int port, int connections, Requests requests, long max) throws IOException {
        this.requests = requests;
        this.max = max;
        selector = Selector.open();
        for (int i = 0; i < connections; i++) {
            Call call = new Call(new HttpConnection(port));
            calls.add(call);
            call.connection.channel().configureBlocking(false);
            call.connection.channel().register(selector, SelectionKey.OP_READ, call);
        }
        thread.setDaemon(true);
        thread.start();
    }

    private void run() {
        try {
            for (SelectionKey key : selector.keys()) {
                next(key, (Call) key.attachment());
            }
            while (openRequests > 0) {
                selector.select(this::ready);
            }
        } catch (IOException | BenchFault broken) {
            fault = broken.getMessage();
        } catch (ClosedSelectorException | CancelledKeyException closed) {
            fault = "interrupted";
        }
    }

    private void ready(SelectionKey key) {
        Call call = (Call) key.attachment();
        try {
            if (key.isWritable()) {
                key.interestOps(call.connection.flush() ? SelectionKey.OP_READ : SelectionKey.OP_WRITE);
            } else if (call.connection.receive()) {
                openRequests--;
                durations.recordValue((System.nanoTime() - call.since) / 1000);
                if (ACCEPTED.contains(call.connection.status())) {
                    accepted.incrementAndGet();
                } else {
                    refusal = call.connection.status();
                    refused.incrementAndGet();
                }
                next(key, call);
            }
        } catch (IOException broken) {
            throw new BenchFault(broken.getMessage());
        }
    }

    private void next(SelectionKey key, Call call) throws IOException {
        if (!running || sent == max) {
            return;
        }
        openRequests++;
        call.since = System.nanoTime();
        boolean all = call.connection.send(requests.request((int) (sent++ % requests.size())));
        if (!all) {
            key.interestOps(SelectionKey.OP_WRITE);
        }
    }

    /** The number of accepted requests. */
    long accepted() {
        if (fault != null) {
            throw new BenchFault(fault);
        }
        return accepted.get();
    }

    /** The number of requests that were not accepted. */
    long refused() {
        return refused.get();
    }

    /** The status of the last response that refused a request; 0 if none did. */
    int refusal() {
        return refusal;
    }

    /** The response times since the last call, microseconds. */
    Histogram durations() {
        return durations.getIntervalHistogram();
    }

    /** Stops sending and waits for the open requests. */
    void stop() {
        running = false;
        awaitEnd(DRAIN);
    }

    /** Waits until all requests are answered. */
    void awaitEnd(Duration max) {
        Waits.until("open requests are answered", max, () -> !thread.isAlive());
        accepted();
    }

    @Override
    public void close() throws IOException {
        running = false;
        for (Call call : calls) {
            call.connection.close();
        }
        selector.close();
    }
}
