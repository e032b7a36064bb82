package io.tocsin.monitor.registry;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.Limit;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.tracking.Episode;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Knows the latest alert of each {@link Episode} of one cluster. If that has resolved, the next alert of its key takes over its
 * escalation. A response to any earlier alert goes to it. No method takes longer with more episodes.
 */
final class Episodes {
    @Limit("resolved critical alerts of a monitored cluster whose escalation waits for their return")
    private static final int MAX_WAITING = 50_000;

    private final Function<AlertKey, StoredAlert> open;

    /** The resolved alerts that a return may continue, in the order in which they ended. */
    private final Map<AlertKey, StoredAlert> waiting = new LinkedHashMap<>();

    /** The key of each episode, by what the ids of its alerts have in common. */
    private final Map<String, AlertKey> keys = new HashMap<>();

    /** @param open the open alert of a key; null if there is none */
    Episodes(Function<AlertKey, StoredAlert> open, ClusterSnapshot restored) {
        this.open = open;
        Comparator<StoredAlert> byEnd = Comparator.comparing(
                (StoredAlert life) -> life.alert().resolution().at());
        Stream.concat(
                        restored.interrupted().stream()
                                .sorted(byEnd.thenComparing(
                                        life -> life.tracking().life())),
                        restored.open().stream())
                .forEach(this::changed);
    }

    /** Has to follow each change of an alert but the lapse of a pending one. */
    void changed(StoredAlert life) {
        Alert alert = life.alert();
        Episode episode = life.tracking().episode();
        if (alert.state() == AlertState.PENDING) {
            return;
        }
        forget(waiting.remove(alert.key()));
        if (episode != null && (alert.open() || life.isInterrupted())) {
            keys.put(AlertKey.idPrefix(episode.firstId()), alert.key());
        } else {
            forget(life);
        }
        if (life.mayBeContinued()) {
            waiting.put(alert.key(), life);
        }
    }

    private void forget(StoredAlert life) {
        if (life != null && life.tracking().episode() != null) {
            keys.remove(AlertKey.idPrefix(life.tracking().episode().firstId()));
        }
    }

    /** Forgets the problems that have not come back in time. Those that only lack room are counted. */
    void expire(Instant now, ClusterCounters counters) {
        Iterator<StoredAlert> oldest = waiting.values().iterator();
        while (oldest.hasNext()) {
            StoredAlert life = oldest.next();
            if (life.mayBeContinued(now) && waiting.size() <= MAX_WAITING) {
                return;
            } else if (life.awaitsReturn(now)) {
                counters.countDroppedEscalation();
            }
            oldest.remove();
            forget(life);
        }
    }

    /** The resolved alert from which an alert of a key takes over if it fires now; null if there is none. */
    StoredAlert earlier(AlertKey key, Instant now) {
        StoredAlert life = waiting.get(key);
        return life != null && life.awaitsReturn(now) ? life : null;
    }

    /** The latest alert of the episode that a resolved alert belongs to; null if there is none, or that episode is over. */
    StoredAlert latest(String alertId, Instant now) {
        AlertKey key = keys.get(AlertKey.idPrefix(alertId));
        StoredAlert life = key == null ? null : open.apply(key);
        if (key != null && (life == null || life.alert().state() == AlertState.PENDING)) {
            life = earlier(key, now);
        }
        return life != null && life.follows(alertId) ? life : null;
    }

    /** A copy of the resolved alerts that a return may continue. */
    List<StoredAlert> waiting() {
        return List.copyOf(waiting.values());
    }
}
