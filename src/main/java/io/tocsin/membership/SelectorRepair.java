package io.tocsin.membership;

import io.tocsin.model.Text;
import io.tocsin.platform.log.LogFamily;
import io.vertx.core.Completable;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the node selector of Vert.x about subscribers that it has missed. The selector caches the subscribers of an
 * address and reads them again only after an event of the cluster's map. Hazelcast does not guarantee these events, and
 * while a partition migrates, its former owner answers reads from the old copy. A new subscriber would then receive
 * nothing until the next change of its address.
 *
 * <p>The repair replaces an entry and never removes one. After a removal the next message would wait for a lookup,
 * perhaps in a frozen member, and the selector may never answer a lookup whose entry was removed meanwhile.
 */
final class SelectorRepair implements RegistrationListener {
    private static final Logger log = LoggerFactory.getLogger(Membership.class);

    private final RegistrationListener selector;
    private final BiConsumer<String, Completable<List<RegistrationInfo>>> map;

    /**
     * The registrations that the selector is sure to have, for the addresses that it caches. Every change stores a new
     * set, so its identity shows whether a read has been overtaken.
     */
    private final Map<String, Set<RegistrationInfo>> known = new HashMap<>();

    private final AtomicBoolean comparing = new AtomicBoolean();

    /** @param map reads the registrations of an address without blocking the caller */
    SelectorRepair(RegistrationListener selector, BiConsumer<String, Completable<List<RegistrationInfo>>> map) {
        this.selector = selector;
        this.map = map;
    }

    @Override
    public boolean wantsUpdatesFor(String address) {
        return selector.wantsUpdatesFor(address);
    }

    @Override
    public void registrationsLost() {
        selector.registrationsLost();
    }

    @Override
    public synchronized void registrationsUpdated(RegistrationUpdateEvent event) {
        if (event.registrations().isEmpty() || !selector.wantsUpdatesFor(event.address())) {
            known.remove(event.address());
        } else {
            known.put(event.address(), new HashSet<>(event.registrations()));
        }
        selector.registrationsUpdated(event);
    }

    /**
     * Notes the result of a lookup before its caller gets it. The caller need not be the selector, so a lookup never
     * adds to what is known of an address.
     */
    synchronized void lookedUp(String address, List<RegistrationInfo> found) {
        if (found.isEmpty() || !selector.wantsUpdatesFor(address)) {
            return;
        }
        Set<RegistrationInfo> before = known.get(address);
        Set<RegistrationInfo> sure = new HashSet<>(found);
        if (before != null) {
            sure.retainAll(before);
        }
        if (!sure.equals(before)) {
            known.put(address, sure);
        }
    }

    /** Compares the cached addresses with the map, one read at a time; does nothing while a comparison is running. */
    void compare() {
        if (comparing.compareAndSet(false, true)) {
            compareNext(cachedAddresses().iterator());
        }
    }

    private synchronized List<String> cachedAddresses() {
        known.keySet().removeIf(address -> !selector.wantsUpdatesFor(address));
        return List.copyOf(known.keySet());
    }

    private void compareNext(Iterator<String> addresses) {
        if (!addresses.hasNext()) {
            comparing.set(false);
            return;
        }
        String address = addresses.next();
        Set<RegistrationInfo> before = knownOf(address);
        map.accept(address, (found, failure) -> {
            try {
                // after a failure the entry stays in use, and the next comparison reads it again
                if (failure == null && before != null && !before.containsAll(found)) {
                    replace(address, before, found);
                }
            } finally {
                compareNext(addresses);
            }
        });
    }

    private synchronized Set<RegistrationInfo> knownOf(String address) {
        return known.get(address);
    }

    private synchronized void replace(String address, Set<RegistrationInfo> before, List<RegistrationInfo> found) {
        if (known.get(address) == before) {
            registrationsUpdated(new RegistrationUpdateEvent(address, found));
            log.info(
                    LogFamily.ACTION,
                    "📡 found a new subscriber of {}, which may have missed recent messages",
                    Text.clean(address));
        }
    }
}
