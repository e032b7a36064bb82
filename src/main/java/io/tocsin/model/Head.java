package io.tocsin.model;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * The fields that all messages have in common.
 *
 * @param cluster the monitored cluster, {@code default} if the message names none
 * @param node the monitored node; null only for a message about the whole cluster
 * @param timestamp when the source observed it, by the source's clock; null for conclusions of rules
 * @param receivedAt when this member received it; null for conclusions of rules
 * @param labels further names of the series, such as {@code mount=/data}; never null
 * @param ttl time to live: how long the reading counts as fresh after {@code receivedAt}
 * @param fresh false after the time to live, or after a restore
 * @param key the key of the reading's series; null until the message type has set it, and for events
 * @param infoLabels names of the labels that distinguish no series, such as {@code version}; never null
 */
public record Head(
        String cluster,
        String node,
        Instant timestamp,
        Instant receivedAt,
        Map<String, String> labels,
        Duration ttl,
        boolean fresh,
        String key,
        Set<String> infoLabels) {

    /** The cluster of a message that names none. */
    public static final String DEFAULT_CLUSTER = "default";

    /** Among the {@link #infoLabels}, but no label: a scrape target only passes the series on, as a Pushgateway does. */
    public static final String RELAYED = "__relayed__";

    /** Among the {@link #infoLabels}, but no label: the reading is a result of a query or an alert about one, and no sign of life of its node. */
    public static final String QUERIED = "__queried__";

    /** Among the {@link #infoLabels}, but no label: the reading is the last one of a series that has {@linkplain Reading#ended ended}. */
    public static final String ENDED = "__ended__";

    /** Among the {@link #infoLabels}, but no label: the latency is of a histogram or summary that is not {@linkplain LatencyMetric#awaited awaited}. */
    public static final String UNAWAITED = "__unawaited__";

    public Head {
        cluster = cluster == null ? DEFAULT_CLUSTER : cluster;
        labels = labels == null || labels.isEmpty() ? Map.of() : Map.copyOf(labels);
        infoLabels = infoLabels == null || infoLabels.isEmpty() ? Set.of() : Set.copyOf(infoLabels);
    }

    /** A head whose labels all distinguish the series. */
    public Head(
            String cluster,
            String node,
            Instant timestamp,
            Instant receivedAt,
            Map<String, String> labels,
            Duration ttl,
            boolean fresh,
            String key) {
        this(cluster, node, timestamp, receivedAt, labels, ttl, fresh, key, Set.of());
    }

    /** A head without labels for a fresh message that was observed and received at the same instant. */
    public static Head of(String cluster, String node, Instant at, Duration ttl) {
        return new Head(cluster, node, at, at, Map.of(), ttl, true, null);
    }

    /** The same head with these labels and a new series key. */
    public Head labelled(Map<String, String> labels) {
        return new Head(cluster, node, timestamp, receivedAt, labels, ttl, fresh, null);
    }

    /** The same head with a new series key, which these labels are no part of. */
    public Head without(Set<String> infoLabels) {
        return new Head(cluster, node, timestamp, receivedAt, labels, ttl, fresh, null, infoLabels);
    }

    /** The same head with further labels that distinguish no series. A label that it has already keeps its value. */
    public Head describedBy(Map<String, String> more) {
        if (more.isEmpty()) {
            return this;
        }
        Map<String, String> all = new HashMap<>(labels);
        Set<String> info = new HashSet<>(infoLabels);
        more.forEach((name, value) -> {
            if (all.putIfAbsent(name, value) == null) {
                info.add(name);
            }
        });
        return new Head(cluster, node, timestamp, receivedAt, all, ttl, fresh, key, info);
    }

    /** The same head, fresh or not. */
    public Head fresh(boolean fresh) {
        return new Head(cluster, node, timestamp, receivedAt, labels, ttl, fresh, key, infoLabels);
    }

    /** The same head, not fresh and marked as {@link #ENDED}. */
    public Head asEnded() {
        Set<String> marked = new HashSet<>(infoLabels);
        marked.add(ENDED);
        return new Head(cluster, node, timestamp, receivedAt, labels, ttl, false, key, marked);
    }

    /** The same head with another time to live. */
    public Head lasting(Duration ttl) {
        return new Head(cluster, node, timestamp, receivedAt, labels, ttl, fresh, key, infoLabels);
    }

    /** Whether it is marked as {@link #QUERIED}. */
    public boolean isQueried() {
        return !infoLabels.isEmpty() && infoLabels.contains(QUERIED);
    }

    /** The labels that distinguish the series. */
    public Map<String, String> seriesLabels() {
        if (infoLabels.isEmpty()) {
            return labels;
        }
        Map<String, String> left = new HashMap<>(labels);
        left.keySet().removeAll(infoLabels);
        return left;
    }

    /** The same head with another timestamp. */
    public Head observedAt(Instant timestamp) {
        return new Head(cluster, node, timestamp, receivedAt, labels, ttl, fresh, key, infoLabels);
    }

    /** The same head, neither observed nor received later than an instant. */
    public Head notAfter(Instant latest) {
        Instant observed = timestamp != null && timestamp.isAfter(latest) ? latest : timestamp;
        Instant received = receivedAt != null && receivedAt.isAfter(latest) ? latest : receivedAt;
        return new Head(cluster, node, observed, received, labels, ttl, fresh, key, infoLabels);
    }

    /** The same with another {@link #timestamp} and {@link #receivedAt}. */
    public Head withTimes(Instant observed, Instant received) {
        return new Head(cluster, node, observed, received, labels, ttl, fresh, key, infoLabels);
    }

    /**
     * The instant that orders the readings of a series: the earlier of timestamp and receipt, so that a source whose
     * clock is ahead does not shut out its own later readings.
     */
    public Instant order() {
        return timestamp == null || timestamp.isAfter(receivedAt) ? receivedAt : timestamp;
    }

    /** This head with the key of a series that only its cluster, node and type distinguish. */
    Head keyed(String type) {
        return key != null ? this : withKey(of(type));
    }

    /** This head with its series key: type, cluster, node, a name and the labels. */
    Head keyed(String type, String name) {
        return key != null ? this : withKey(of(type) + '|' + SeriesNames.keyPart(name) + labelPart());
    }

    Head keyed(String type, String name, String more) {
        return key != null
                ? this
                : withKey(of(type) + '|' + SeriesNames.keyPart(name) + '|' + SeriesNames.keyPart(more) + labelPart());
    }

    /** As {@link #keyed(String, String)}, for types whose keys have a part for labels even if there are none. */
    Head keyedByLabels(String type, String name) {
        return key != null
                ? this
                : withKey(of(type) + '|' + SeriesNames.keyPart(name) + (labels.isEmpty() ? "|{}" : labelsOrNone()));
    }

    private String of(String type) {
        return SeriesNames.keyPart(cluster) + '|' + type + '|' + (node == null ? "" : SeriesNames.keyPart(node));
    }

    private String labelPart() {
        return labels.isEmpty() || seriesLabels().isEmpty() ? "" : labelsOrNone();
    }

    private String labelsOrNone() {
        return '|' + SeriesNames.keyPart(SeriesNames.labels(seriesLabels()));
    }

    private Head withKey(String key) {
        return new Head(cluster, node, timestamp, receivedAt, labels, ttl, fresh, key, infoLabels);
    }
}
