package io.tocsin.monitor.outage;

import io.tocsin.model.AlertKey;
import io.tocsin.model.Outage;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.IntSupplier;

/**
 * The latest outages of one cluster that are over. When the servers of one die again, that is its return: it keeps its subject, and so
 * its escalation and its silence. They are restored from their last alerts, so that a restart changes nothing about that.
 */
final class EndedOutages {
    /** For so long after its end an outage can return, and beyond that while a silence names it. */
    private static final Duration RETURNS_WITHIN = Duration.ofHours(1);

    /** By name, in the order in which they ended. */
    private final Map<String, TrackedOutage> byName = new LinkedHashMap<>();

    private final BiPredicate<AlertKey, Instant> isSilenced;

    /**
     * For one cluster.
     *
     * @param resolved the last alerts of some keys, of any type
     * @param isSilenced whether a silence that is not over at an instant names an outage
     * @param fewest how many servers make an outage
     */
    EndedOutages(List<StoredAlert> resolved, BiPredicate<AlertKey, Instant> isSilenced, IntSupplier fewest) {
        this.isSilenced = isSilenced;
        resolved.stream()
                .filter(life -> Outage.isAbout(life.alert()))
                .sorted(Comparator.comparing(life -> life.alert().resolution().at()))
                .forEach(life -> {
                    TrackedOutage outage = TrackedOutage.of(life, fewest);
                    outage.resolved = life;
                    outage.reviewedAt = life.alert().resolution().at();
                    add(outage);
                });
    }

    /** Adds one that has ended with its last review. If the oldest has to make room, its return is notified as a new outage. */
    void add(TrackedOutage outage) {
        byName.remove(outage.name);
        byName.put(outage.name, outage);
        if (byName.size() > ClusterSnapshot.MAX_OUTAGES) {
            byName.remove(byName.keySet().iterator().next());
        }
    }

    /** Forgets the one with a name, which has returned or belongs to other servers from now on. */
    void remove(String name) {
        byName.remove(name);
    }

    /** Null if none has the name. */
    TrackedOutage get(String name) {
        return byName.get(name);
    }

    /** Whether an outage, which may be null, is among these and can still return. */
    boolean mayReturn(TrackedOutage outage, Instant now) {
        return outage != null
                && byName.get(outage.name) == outage
                && (!outage.reviewedAt.plus(RETURNS_WITHIN).isBefore(now) || isSilenced.test(outage.key, now));
    }

    /** The oldest first; the collection changes with them. */
    Collection<TrackedOutage> all() {
        return byName.values();
    }

    /** The last alerts of those that had one. */
    List<StoredAlert> alerts() {
        return byName.values().stream()
                .map(outage -> outage.resolved)
                .filter(Objects::nonNull)
                .toList();
    }
}
