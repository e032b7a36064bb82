package io.tocsin.monitor.query;

import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.vertx.core.json.JsonObject;
import java.util.EnumMap;
import java.util.Map;
import java.util.TreeMap;

/** The highest present usage of each resource of one node. A reading past its ttl is left out, so that it is not taken for current. */
final class NodeUsage {
    private final Map<ResourceType, ResourceUsage> highest = new EnumMap<>(ResourceType.class);

    void add(ResourceUsage reading) {
        if (reading.fresh() && Double.isFinite(reading.usagePercent())) {
            highest.merge(reading.resourceType(), reading, (a, b) -> b.usagePercent() > a.usagePercent() ? b : a);
        }
    }

    JsonObject json() {
        return new JsonObject()
                .put("cpu_percent", percent(ResourceType.CPU))
                .put("memory_percent", percent(ResourceType.MEMORY))
                .put("disk_percent", percent(ResourceType.DISK))
                .put("disk", nameOf(highest.get(ResourceType.DISK)));
    }

    private Double percent(ResourceType type) {
        ResourceUsage reading = highest.get(type);
        return reading == null ? null : Math.rint(reading.usagePercent() * 100) / 100;
    }

    /** The mount of a disk, or else the values of the labels that distinguish it; null if it has neither. */
    private static String nameOf(ResourceUsage disk) {
        Map<String, String> labels = disk == null ? Map.of() : disk.head().seriesLabels();
        return labels.isEmpty() ? null : labels.getOrDefault("mount", String.join(" ", new TreeMap<>(labels).values()));
    }
}
