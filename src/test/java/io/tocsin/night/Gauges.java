package io.tocsin.night;

import io.tocsin.model.Head;
import io.tocsin.model.Reading;
import io.tocsin.sources.SeriesEnd;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** The backlogs, arrays and filling disks on an exporter's page, and the ends of the series that have left it. */
final class Gauges {
    /** A series ends with the third healthy scrape that lacks it. */
    static final int END_DELAY = 2 * Scrapes.INTERVAL;

    private static final double MIB = 1024 * 1024;

    private final Night night;

    /** By node and name, the series whose end has been sent, with the time at which they left. */
    private final Map<String, Integer> ended = new HashMap<>();

    Gauges(Night night) {
        this.night = night;
    }

    /** The process has started again, and finds out anew which series have ended. */
    void restart() {
        ended.clear();
    }

    /**
     * The readings of a successful scrape.
     *
     * @param message begins a message of a type, with the labels of the target
     */
    List<JsonObject> scrape(String node, int at, Function<String, JsonObject> message) {
        List<JsonObject> page = new ArrayList<>();
        Event.Backlog backlog = latest(Event.Backlog.class, node, at);
        if (backlog != null) {
            boolean bad = backlog.span().contains(at);
            JsonObject reading = metric(message, "backlog_bytes", Map.of(), backlogMib(bad) * MIB);
            if (backlog.leaves() && at >= backlog.span().until() - Scrapes.INTERVAL) {
                // a last reading that stayed fresh for hours would keep its node from falling silent
                reading.put("ttl", Scrapes.TTL + "s");
            }
            add(
                    page,
                    List.of(reading),
                    bad || !backlog.leaves() ? Span.NEVER : backlog.span().until(),
                    at);
        }
        Event.DegradedRaid raid = latest(Event.DegradedRaid.class, node, at);
        if (raid != null) {
            boolean bad = raid.span().contains(at);
            List<JsonObject> array = List.of(
                    metric(message, "node_md_disks_required", Map.of("device", "md0"), 2),
                    metric(message, "node_md_disks", Map.of("device", "md0", "state", "active"), bad ? 1 : 2));
            add(page, array, bad ? raid.leavesAt() : Span.NEVER, at);
        }
        Event.FillingDisk disk = latest(Event.FillingDisk.class, node, at);
        if (disk != null) {
            double percent = 86 + 0.07 * (at - disk.span().from()) / Span.MINUTE;
            page.add(with(message.apply("resource_usage"), Map.of("mount", "/logs"))
                    .put("resource_type", "disk")
                    .put("usage_percent", disk.span().contains(at) ? percent : 40));
        }
        Map<Chains.Layer, Boolean> layers = new TreeMap<>();
        night.all(Event.LayerFault.class).stream()
                .filter(fault -> fault.node().equals(node) && fault.span().from() <= at)
                .forEach(fault -> layers.merge(fault.layer(), fault.span().contains(at), Boolean::logicalOr));
        layers.forEach((layer, bad) -> page.add(reading(layer, bad, message)));
        return page;
    }

    private static JsonObject reading(Chains.Layer layer, boolean bad, Function<String, JsonObject> message) {
        return switch (layer) {
            case DISK ->
                with(message.apply("resource_usage"), Map.of("mount", "/srv"))
                        .put("resource_type", "disk")
                        .put("usage_percent", bad ? 100 : 40);
            case DATABASE -> metric(message, "pg_up", Map.of(), bad ? 0 : 1);
            case CACHE -> metric(message, "redis_up", Map.of(), bad ? 0 : 1);
            case PROXY -> metric(message, "haproxy_backend_up", Map.of("backend", "shop"), bad ? 0 : 1);
            case PROBE ->
                with(message.apply("component_health"), Map.of())
                        .put("component", "site")
                        .put("status", bad ? "unhealthy" : "healthy")
                        .put("details", JsonObject.of("check", "site"));
        };
    }

    /** A normal value is just below the clearing level, which keeps its distance up to half of the limit, and else its proportion. */
    private double backlogMib(boolean bad) {
        int limit = night.backlogLimitMib();
        int distance = SiteRules.BACKLOG_LIMIT_MIB - SiteRules.BACKLOG_CLEAR_MIB;
        double clear = 2 * distance <= limit
                ? limit - distance
                : (double) limit * SiteRules.BACKLOG_CLEAR_MIB / SiteRules.BACKLOG_LIMIT_MIB;
        return bad ? 1.25 * limit : 0.9375 * clear;
    }

    private void add(List<JsonObject> page, List<JsonObject> readings, int leftAt, int at) {
        if (at < leftAt) {
            page.addAll(readings);
            return;
        }
        for (JsonObject reading : readings) {
            String node = reading.getString("node");
            Integer before = at < leftAt + END_DELAY
                    ? Integer.valueOf(leftAt)
                    : ended.put(node + reading.getString("name"), leftAt);
            if (before == null || before != leftAt) {
                String key = ((Reading) NightRun.decoded(reading, Span.instant(at))).key();
                Head head = Head.of(Head.DEFAULT_CLUSTER, node, Span.instant(at), null);
                Map<String, Object> data = new SeriesEnd.Named(head, Span.instant(at), Set.of(key))
                        .message()
                        .stateData();
                page.add(new JsonObject()
                        .put("type", "system_state")
                        .put("node", node)
                        .put("snapshot_type", SeriesEnd.TYPE)
                        .put("state_data", new JsonObject(new TreeMap<>(data))));
            }
        }
    }

    /** The last event of a kind that has begun on a node; null if none has. */
    private <E extends Event.Gauge> E latest(Class<E> kind, String node, int at) {
        E latest = null;
        for (E event : night.all(kind)) {
            if (event.span().from() <= at && event.node().equals(node)) {
                latest = event;
            }
        }
        return latest;
    }

    private static JsonObject metric(
            Function<String, JsonObject> message, String name, Map<String, String> labels, double value) {
        return with(message.apply("metric"), labels).put("name", name).put("value", value);
    }

    private static JsonObject with(JsonObject message, Map<String, String> labels) {
        new TreeMap<>(labels).forEach(message.getJsonObject("labels")::put);
        return message.put("info_labels", new JsonArray(List.of("team")));
    }
}
