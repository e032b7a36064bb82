package io.tocsin.monitor.lane;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesGrowth;
import io.tocsin.membership.Ownership;
import io.tocsin.model.Alert;
import io.tocsin.monitor.port.RuleChange;
import io.vertx.core.Future;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The known clusters, the lane of each, and the cluster of each alert that is open on this member. Shared by the lanes and
 * the router.
 */
public final class ClusterDirectory {
    private final List<LaneClient> lanes;
    private final Set<String> configured;
    private final Set<String> known = ConcurrentHashMap.newKeySet();
    private final Map<String, String> clusterByAlert = new ConcurrentHashMap<>();
    private final Set<String> monitored = ConcurrentHashMap.newKeySet();

    /** With the configured clusters, which are always known. */
    public ClusterDirectory(int lanes, Set<String> configured) {
        this.lanes = IntStream.range(0, lanes).mapToObj(LaneClient::new).toList();
        this.configured = Set.copyOf(configured);
        known.addAll(configured);
    }

    /** The index in {@link #lanes} of the lane that runs a cluster while this member owns it. */
    public int laneOf(String cluster) {
        return Math.floorMod(cluster.hashCode() * 0x9E3779B9, lanes.size());
    }

    /** The lane that has a cluster if this member owns it. */
    public LaneClient lane(String cluster) {
        return lanes.get(laneOf(cluster));
    }

    /** The lanes by their number. */
    public List<LaneClient> lanes() {
        return lanes;
    }

    /** Gives new rules to every lane; completes when no lane uses the old ones any more. Call it on a context of Vert.x. */
    public Future<RuleChange> changeRules(RuleSet rules) {
        List<Future<RuleChange>> changes =
                lanes.stream().map(lane -> lane.changeRules(rules)).toList();
        return Future.join(changes)
                .map(all -> changes.stream().map(Future::result).reduce(RuleChange.NONE, RuleChange::plus));
    }

    /** What the series of all lanes would take in addition under other rules. Call it on a context of Vert.x. */
    public Future<SeriesGrowth> growthUnder(RuleSet rules) {
        List<Future<SeriesGrowth>> counts =
                lanes.stream().map(lane -> lane.growthUnder(rules)).toList();
        return Future.join(counts)
                .map(all -> counts.stream().map(Future::result).reduce(SeriesGrowth.NONE, SeriesGrowth::plus));
    }

    /** The clusters that some member should monitor, even if they send nothing. */
    public Set<String> known() {
        return known;
    }

    /** Replaces the known clusters, except the configured ones. */
    public void replaceKnown(Collection<String> clusters) {
        replaceKnown(() -> clusters);
    }

    /** The same with clusters that are read now. One that becomes known meanwhile stays, as they may lack it. */
    public void replaceKnown(Supplier<Collection<String>> read) {
        Set<String> gone = new HashSet<>(known);
        Collection<String> clusters = read.get();
        known.addAll(clusters);
        clusters.forEach(gone::remove);
        gone.removeAll(configured);
        known.removeAll(gone);
    }

    /** Adds a cluster that this member monitors from now on. */
    void monitored(String cluster) {
        known.add(cluster);
        monitored.add(cluster);
    }

    /** The known clusters that this member owns and does not monitor yet, as it claims or restores them. */
    public List<String> notMonitored(Ownership ownership) {
        return known.stream()
                .filter(cluster -> !monitored.contains(cluster) && ownership.owns(cluster))
                .sorted()
                .toList();
    }

    /** Whether this member monitors as many clusters as are known; quick, as it compares the numbers only. */
    boolean allMonitored() {
        return monitored.size() == known.size();
    }

    void remove(String cluster) {
        known.remove(cluster);
    }

    /** The cluster of an open alert; null if no such alert is open on this member. */
    public String clusterOf(String alertId) {
        return clusterByAlert.get(alertId);
    }

    void alertOpened(String alertId, String cluster) {
        clusterByAlert.put(alertId, cluster);
    }

    void alertChanged(Alert alert, String cluster) {
        if (alert.open()) {
            clusterByAlert.put(alert.id(), cluster);
        } else {
            clusterByAlert.remove(alert.id());
        }
    }

    /** Notes that this member does not monitor a cluster any more. */
    void notMonitored(String cluster) {
        monitored.remove(cluster);
        clusterByAlert.values().removeIf(cluster::equals);
    }

    /** The same for all clusters of a lane. */
    void notMonitored(int lane) {
        monitored.removeIf(cluster -> laneOf(cluster) == lane);
        clusterByAlert.values().removeIf(cluster -> laneOf(cluster) == lane);
    }
}
