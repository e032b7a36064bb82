package io.tocsin.monitor.lane;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.tocsin.bus.Address;
import io.tocsin.model.Limit;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.eventbus.EventBus;
import io.vertx.core.internal.ContextInternal;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.internal.WorkerExecutorInternal;
import io.vertx.core.json.JsonArray;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The only way from the lanes of a member to the event bus. It never waits for the network, and the messages of a lane to one
 * address keep their order. Thread-safe.
 *
 * <p>A clustered bus asks Hazelcast for the subscribers of an address and for the ports of their members, which takes 20 seconds
 * or more if a link is cut. It does so in the worker pool of the current context, and a lane's pool is the lane's only thread.
 * Therefore each message is published with another context, which has a pool for these lookups alone. The message does not
 * change threads for that, so one that needs no lookup leaves at once.
 */
final class LaneBus {
    @Limit("messages or readings that wait for one address of the event bus")
    static final int MAX_WAITING = 50_000;

    private static final Logger LOG = LoggerFactory.getLogger(LaneBus.class);
    private static final int LOOKUP_THREADS = 8;

    private final EventBus bus;

    /** Vert.x closes a pool whose executor is no longer referenced. */
    private final WorkerExecutor pool;

    private final ContextInternal lookups;
    private final Counter dropped;

    /** By {@link #queueOf queue}, the messages that have not left. The elements of an array count one by one. */
    private final Map<String, Integer> waiting = new HashMap<>();

    /** The queues that have dropped a message and have not been empty since. */
    private final Set<String> overflowed = new HashSet<>();

    private Promise<Void> idle;

    /** The pool ends with the caller's context. That must outlive the lanes, as the bus never repeats a discarded lookup. */
    LaneBus(Vertx vertx, MeterRegistry registry) {
        // Hazelcast limits the time of a lookup, and the member reports a cut link itself
        this.pool = vertx.createSharedWorkerExecutor("bus-lookup", LOOKUP_THREADS, 1, TimeUnit.HOURS);
        this.bus = vertx.eventBus();
        this.lookups = ((VertxInternal) vertx)
                .contextBuilder()
                .withWorkerPool(((WorkerExecutorInternal) pool).pool())
                .build();
        this.dropped = registry.counter("tocsin_publish_dropped_total", "reason", "other members did not respond");
    }

    /** Publishes to the subscribers in this process. */
    void publishLocally(String address, Object body) {
        bus.publish(address, body, Address.LOCAL);
    }

    /** Publishes to the subscribers in all processes. If too many messages wait for the address, it counts and drops this one. */
    void publish(String address, Object body) {
        String queue = queueOf(address);
        int size = body instanceof JsonArray array ? Math.max(1, array.size()) : 1;
        if (!enter(queue, size)) {
            return;
        }
        ContextInternal caller = lookups.beginDispatch();
        try {
            bus.publisher(address).write(body).onComplete(any -> leave(queue, size));
        } catch (RuntimeException refused) {
            leave(queue, size);
            throw refused;
        } finally {
            lookups.endDispatch(caller);
        }
    }

    /** The types of alerts share one queue, as there is no limit to their number. */
    private static String queueOf(String address) {
        return address.startsWith(Address.ALERTS_OF_TYPE) ? Address.ALERTS_OF_TYPE + "*" : address;
    }

    private synchronized boolean enter(String queue, int size) {
        if (waiting.getOrDefault(queue, 0) < MAX_WAITING) {
            waiting.merge(queue, size, Integer::sum);
            return true;
        }
        dropped.increment(size);
        if (overflowed.add(queue)) {
            LOG.warn(
                    LogFamily.FAILURE,
                    "⚠️ {} messages to {} wait for other members, so further ones are dropped; check the network between the"
                            + " members",
                    MAX_WAITING,
                    queue);
        }
        return false;
    }

    private void leave(String queue, int size) {
        Promise<Void> awaited = null;
        synchronized (this) {
            if (waiting.merge(queue, -size, Integer::sum) == 0) {
                waiting.remove(queue);
                overflowed.remove(queue);
            }
            if (waiting.isEmpty()) {
                awaited = idle;
                idle = null;
            }
        }
        if (awaited != null) {
            awaited.complete();
        }
    }

    /** Completes, on any thread, when no message waits. */
    synchronized Future<Void> idle() {
        if (waiting.isEmpty()) {
            return Future.succeededFuture();
        }
        if (idle == null) {
            idle = Promise.promise();
        }
        return idle.future();
    }
}
