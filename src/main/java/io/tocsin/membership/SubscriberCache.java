package io.tocsin.membership;

import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Vertx;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches whether an address has a subscriber in any member, so that a publisher can skip unneeded work. The answer is
 * up to a second old, and true until it is known.
 */
public final class SubscriberCache {
    /** Addresses beyond this number are not tracked and count as subscribed. */
    private static final int MAX_ADDRESSES = 1024;

    private static final long REFRESH_MS = 1000;

    private static final Logger LOG = LoggerFactory.getLogger(SubscriberCache.class);

    private final RepairingClusterManager manager;
    private final Map<String, Boolean> known = new ConcurrentHashMap<>();
    private final Set<String> logged = ConcurrentHashMap.newKeySet();
    private final AtomicInteger pendingQueries = new AtomicInteger();

    /** The count of this process's own subscriptions at which each address was last looked up with success. */
    private final Map<String, Long> lookedUpAt = new ConcurrentHashMap<>();

    SubscriberCache(RepairingClusterManager manager) {
        this.manager = manager;
    }

    /** For a local bus, where the check would save nothing: always true. */
    static SubscriberCache local() {
        return new SubscriberCache(null);
    }

    /** For a clustered bus; queries the cluster about once a second in the background. */
    static SubscriberCache clustered(Vertx vertx, RepairingClusterManager manager) {
        SubscriberCache cache = new SubscriberCache(manager);
        vertx.setPeriodic(REFRESH_MS, timer -> cache.refresh());
        return cache;
    }

    /** Whether the address has a subscriber, or may have one. Never blocks. */
    public boolean hasSubscriber(String address) {
        if (manager == null) {
            return true;
        }
        Boolean answer = known.get(address);
        if (answer == null && known.size() < MAX_ADDRESSES) {
            known.putIfAbsent(address, true);
        }
        return answer == null || answer;
    }

    /** Looks up the addresses whose subscribers may have changed. */
    void refresh() {
        if (pendingQueries.get() > 0 || !manager.isActive()) {
            return;
        }
        Long changes = manager.ownChanges();
        for (String address : known.keySet()) {
            if (!manager.hasMetOthers() && changes.equals(lookedUpAt.get(address))) {
                continue;
            }
            pendingQueries.incrementAndGet();
            manager.getRegistrations(address, (registrations, failure) -> {
                known.put(address, failure != null || !registrations.isEmpty());
                if (failure == null) {
                    lookedUpAt.put(address, changes);
                    logFirstSubscriber(address, !registrations.isEmpty());
                }
                pendingQueries.decrementAndGet();
            });
        }
    }

    private void logFirstSubscriber(String address, boolean subscribed) {
        if (!subscribed) {
            logged.remove(address);
        } else if (logged.add(address)) {
            LOG.info(LogFamily.ACTION, "📡 publishing to {}, which has a subscriber now", address);
        }
    }
}
