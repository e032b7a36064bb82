package io.tocsin.monitor.query;

import io.tocsin.model.DiskName;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Rules;
import io.tocsin.model.Trend;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;

/**
 * The highest present usage of each resource of one node, and the disk that will be full first. A reading past its ttl is left out, so
 * that it is not taken for current.
 */
final class NodeUsage {
    /** A trend knows one hour, which says little about a later time than this. */
    private static final Duration FORECAST = Duration.ofDays(3);

    /** A disk fills at the slope of its last minutes only if it has risen above the hour before by so many minutes of that slope. */
    private static final int SUSTAINED_MINUTES = 10;

    /** As in the rule for disk_full: a disk that is half empty and grows fast is usually a copy under way. */
    private static final double LEAST_PERCENT = 50;

    private final Map<ResourceType, ResourceUsage> highest = new EnumMap<>(ResourceType.class);
    private boolean any;
    private ResourceUsage filling;
    private double minutesLeft = FORECAST.toMinutes();

    /** @param trend that of the reading's series; null if it has none */
    void add(ResourceUsage reading, Trend trend) {
        any = true;
        if (reading.fresh() && Double.isFinite(reading.usagePercent())) {
            highest.merge(reading.resourceType(), reading, (a, b) -> b.usagePercent() > a.usagePercent() ? b : a);
            if (reading.resourceType() == ResourceType.DISK && trend != null && trend.fresh()) {
                forecast(reading, trend);
            }
        }
    }

    /** Whether the node has reported a usage, but none that is still fresh. */
    boolean isStale() {
        return any && highest.isEmpty();
    }

    private void forecast(ResourceUsage disk, Trend trend) {
        double pace = Math.min(trend.slopePerMinute(), (trend.mean() - trend.baselineMean()) / SUSTAINED_MINUTES);
        double minutes = Rules.minutesUntil(100, disk.usagePercent(), pace);
        if (minutes < minutesLeft && disk.usagePercent() > LEAST_PERCENT) {
            filling = disk;
            minutesLeft = minutes;
        }
    }

    JsonObject json() {
        JsonObject json = new JsonObject()
                .put("cpu_percent", percent(ResourceType.CPU))
                .put("memory_percent", percent(ResourceType.MEMORY))
                .put("disk_percent", percent(ResourceType.DISK))
                .put("disk", nameOf(highest.get(ResourceType.DISK)));
        if (filling != null) {
            Instant full = filling.receivedAt().plus(Duration.ofMinutes((long) minutesLeft));
            json.put("filling", JsonObject.of("disk", nameOf(filling), "full_at", full.toString()));
        }
        return json;
    }

    private Double percent(ResourceType type) {
        ResourceUsage reading = highest.get(type);
        return reading == null ? null : Math.rint(reading.usagePercent() * 100) / 100;
    }

    /** Null without a disk, or if no label names it. */
    private static String nameOf(ResourceUsage disk) {
        return disk == null ? null : DiskName.of(disk.head().seriesLabels()).orElse(null);
    }
}
