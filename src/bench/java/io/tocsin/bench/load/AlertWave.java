package io.tocsin.bench.load;

import io.tocsin.bench.process.BenchFault;
import io.tocsin.bench.process.BenchReadings;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;

/** Alerts of one monitored cluster that all fire at once and all resolve at once. */
final class AlertWave {
    private static final int BATCH = 500;
    private static final int CONNECTIONS = 8;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final int port;
    private final Requests fire;
    private final Requests resolve;

    /** Creates that many alerts for an appliance, each of its own series. */
    AlertWave(int port, String cluster, int alerts) {
        this.port = port;
        this.fire = readings(cluster, alerts, true);
        this.resolve = readings(cluster, alerts, false);
    }

    private static Requests readings(String cluster, int alerts, boolean crossing) {
        SplittableRandom random = new SplittableRandom(7);
        return Requests.posts(
                RequestBodies.JSON,
                batches(
                        alerts,
                        i -> BenchReadings.figure(cluster, i, random, crossing).put("ttl", "1h")));
    }

    /** The messages with these numbers in JSON arrays of 500. */
    static List<Buffer> batches(int messages, IntFunction<JsonObject> message) {
        List<Buffer> bodies = new ArrayList<>();
        for (int from = 0; from < messages; from += BATCH) {
            JsonArray body = new JsonArray();
            for (int i = from; i < Math.min(messages, from + BATCH); i++) {
                body.add(message.apply(i));
            }
            bodies.add(body.toBuffer());
        }
        return bodies;
    }

    /** Fires all; returns the nanoseconds until they are on disk. */
    long fire() throws IOException {
        return post(port, fire);
    }

    /** Resolves all; returns the nanoseconds until that is on disk. */
    long resolve() throws IOException {
        return post(port, resolve);
    }

    /**
     * Sends each request once, as fast as they are answered; returns the nanoseconds until all are. An appliance answers
     * when the alerts of a request are on disk.
     */
    static long post(int port, Requests posts) throws IOException {
        long begin = System.nanoTime();
        try (ClosedLoopSender sender = new ClosedLoopSender(port, CONNECTIONS, posts, posts.size())) {
            sender.awaitEnd(TIMEOUT);
            if (sender.refused() > 0) {
                throw new BenchFault(sender.refused() + " of " + posts.size() + " requests were refused, the last with "
                        + sender.refusal());
            }
        }
        return System.nanoTime() - begin;
    }
}
