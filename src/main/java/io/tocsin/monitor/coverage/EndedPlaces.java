package io.tocsin.monitor.coverage;

import io.tocsin.model.AlertKey;
import io.tocsin.model.BoundedMap;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.tracking.OutageResponse;
import io.tocsin.tracking.StoredAlert;
import java.util.List;
import java.util.Map;

/**
 * The last alerts about places that have ended under a silence which was made from them. Such a silence outlasts its alert. When the place
 * is lost again, it still covers only the servers that its author was shown.
 */
public final class EndedPlaces {
    private final Map<AlertKey, StoredAlert> byKey = BoundedMap.lastAdded(ClusterSnapshot.MAX_OUTAGES);

    /**
     * For one cluster.
     *
     * @param resolved the last alerts of some keys, of any type
     */
    public EndedPlaces(List<StoredAlert> resolved) {
        resolved.stream().filter(life -> SeveralNodes.isPlace(life.alert())).forEach(this::add);
    }

    /** Replaces what the earlier alert of the same place has left. */
    void add(StoredAlert ended) {
        byKey.remove(ended.alert().key());
        if (ended.hasEndedUnderAResponse()) {
            byKey.put(ended.alert().key(), ended);
        }
    }

    /** The record of a response, as an open alert has it or the one before it has left it; null if neither has one. */
    OutageResponse response(StoredAlert place, String id) {
        StoredAlert earlier = byKey.get(place.alert().key());
        OutageResponse own = find(place, id);
        return own == null && earlier != null && OutageResponse.isOfASilence(id) ? find(earlier, id) : own;
    }

    private static OutageResponse find(StoredAlert life, String id) {
        return life.tracking().responses().stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElse(null);
    }

    /** A copy of these alerts, from which the constructor restores them. */
    public List<StoredAlert> alerts() {
        return List.copyOf(byKey.values());
    }
}
