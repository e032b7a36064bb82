package io.tocsin.cli.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tocsin.cli.output.AlertTable;
import io.tocsin.cli.output.Json;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The state that {@code watch} shows: open and recently resolved alerts, clusters, and the connection. */
final class WatchState {
    /** How long a resolved alert stays visible. */
    private static final Duration ENDED_VISIBLE = Duration.ofSeconds(20);

    private static final List<String> SEVERITIES = List.of("critical", "warning", "info");

    private final AlertFilter filter;
    private final Map<String, JsonNode> open = new HashMap<>();
    private final Map<String, JsonNode> ended = new HashMap<>();
    private final Map<String, Instant> endedAt = new HashMap<>();
    private final Map<String, JsonNode> clusters = new TreeMap<>();
    private Set<String> truncated = Set.of();
    private Instant disconnectedAt;
    private String reason = "";
    private boolean live;

    WatchState(AlertFilter filter) {
        this.filter = filter;
    }

    void apply(WatchEvent event, Instant now) {
        if (event instanceof WatchEvent.Snapshot snapshot) {
            open.clear();
            snapshot.alerts().forEach(alert -> open.put(Json.text(alert, "id"), alert));
            truncated = snapshot.truncated();
            clusters.clear();
            snapshot.clusters().forEach(this::cluster);
            disconnectedAt = null;
        } else if (event instanceof WatchEvent.AlertChange alertChange) {
            change(alertChange.alert(), now);
        } else if (event instanceof WatchEvent.Figures figures) {
            figures.alerts().forEach(this::figures);
        } else if (event instanceof WatchEvent.ClusterChange cluster) {
            cluster(cluster.cluster());
        } else if (event instanceof WatchEvent.Connected connected) {
            disconnectedAt = null;
            live = connected.live();
        } else if (event instanceof WatchEvent.Disconnected disconnected) {
            disconnectedAt = disconnectedAt == null ? now : disconnectedAt;
            reason = disconnected.reason();
        }
    }

    private void cluster(JsonNode cluster) {
        clusters.put(Json.text(cluster, "cluster"), cluster);
    }

    private void figures(JsonNode figures) {
        open.computeIfPresent(
                Json.text(figures, "id"),
                (id, alert) -> Json.text(alert, "severity").equals(Json.text(figures, "severity"))
                        ? ((ObjectNode) alert.deepCopy()).setAll((ObjectNode) figures)
                        : alert);
    }

    private void change(JsonNode alert, Instant now) {
        String id = Json.text(alert, "id");
        if (!isNewer(open.get(id), alert)) {
            return;
        }
        if (filter.matches(alert)) {
            open.put(id, alert);
            ended.remove(id);
        } else if (open.remove(id) != null) {
            end(alert, now);
        }
    }

    /** Keeps a resolved alert visible, unless it never fired or only left the filter. */
    private void end(JsonNode alert, Instant now) {
        if (Json.text(alert, "state").equals("resolved")
                && !Json.text(alert, "fired_at").isEmpty()) {
            ended.put(Json.text(alert, "id"), alert);
            endedAt.put(Json.text(alert, "id"), now);
        }
    }

    /** Whether an alert is newer than its known version. */
    static boolean isNewer(JsonNode known, JsonNode alert) {
        if (known == null) {
            return true;
        }
        int later = instant(alert, "updated_at").compareTo(instant(known, "updated_at"));
        return later > 0
                || later == 0
                        && alert.path("revision").asLong()
                                > known.path("revision").asLong();
    }

    /** The open alerts: by severity, then oldest first, pending ones last. */
    List<JsonNode> alerts() {
        return sorted(open.values());
    }

    /** Severities with more alerts than are loaded. */
    Set<String> truncated() {
        return truncated;
    }

    /** The recently resolved alerts. */
    List<JsonNode> ended(Instant now) {
        endedAt.values().removeIf(at -> at.plus(ENDED_VISIBLE).isBefore(now));
        ended.keySet().retainAll(endedAt.keySet());
        return sorted(ended.values());
    }

    private static List<JsonNode> sorted(Collection<JsonNode> alerts) {
        List<JsonNode> sorted = new ArrayList<>(alerts);
        sorted.sort(Comparator.<JsonNode, Boolean>comparing(
                        one -> Json.text(one, "state").equals("pending"))
                .thenComparing(AlertTable::isSuppressed)
                .thenComparing(one -> SEVERITIES.indexOf(Json.text(one, "severity")))
                .thenComparing(one -> instant(one, "since"))
                .thenComparing(one -> Json.text(one, "id")));
        return sorted;
    }

    private static Instant instant(JsonNode alert, String field) {
        try {
            return Instant.parse(Json.text(alert, field));
        } catch (DateTimeParseException none) {
            return Instant.EPOCH;
        }
    }

    /** The monitored clusters, by name. */
    Collection<JsonNode> clusters() {
        return clusters.values();
    }

    /** When the connection was lost; null while connected. */
    Instant disconnectedAt() {
        return disconnectedAt;
    }

    /** Why the connection was lost. */
    String reason() {
        return reason;
    }

    /** Whether the live stream is connected; otherwise the member is polled. */
    boolean live() {
        return live;
    }
}
