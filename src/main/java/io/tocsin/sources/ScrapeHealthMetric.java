package io.tocsin.sources;

import java.util.List;
import java.util.Map;

/**
 * A series by which an exporter says whether its page is complete, such as {@code pg_up}.
 *
 * @param kind how its value is read
 * @param name its metric
 * @param labels all its labels, also those of its target
 */
public record ScrapeHealthMetric(Kind kind, String name, Map<String, String> labels) {
    /** How the value of a sign is read. */
    public enum Kind {
        /** 0 says that the exporter could not look at all. */
        PAGE,
        /** The same if it has no labels but its target's. With others it is about a part, such as one server of a backend. */
        UP,
        /** 0 says that a collector has failed. */
        SUCCESS,
        /** Any value but 0 says that a collector has failed. */
        ERROR,
        /** Any value but 0 says that the file system in the label {@code mountpoint} could not be read. */
        MOUNT_ERROR,
        /** When the exporter started, in seconds since 1970. */
        START_TIME,
        /** How many samples the page had, as a Prometheus reports it. */
        SAMPLES
    }

    /** The kind of a metric that is a sign without any mapping; null for all others. */
    public static Kind builtIn(String name) {
        return switch (name) {
            case "probe_success" -> Kind.PAGE;
            case "up" -> Kind.UP;
            case "node_scrape_collector_success",
                    "pg_scrape_collector_success",
                    "mysql_exporter_collector_success",
                    "windows_exporter_collector_success" -> Kind.SUCCESS;
            case "node_textfile_scrape_error",
                    "windows_textfile_scrape_error",
                    "container_scrape_error",
                    "pg_exporter_last_scrape_error",
                    "pg_exporter_user_queries_load_error",
                    "mysql_exporter_last_scrape_error",
                    "redis_exporter_last_scrape_error" -> Kind.ERROR;
            case "node_filesystem_device_error" -> Kind.MOUNT_ERROR;
            case "process_start_time_seconds" -> Kind.START_TIME;
            case "scrape_samples_scraped" -> Kind.SAMPLES;
            default -> name.endsWith("_up") ? Kind.UP : null;
        };
    }

    boolean fails(double value) {
        return switch (kind) {
            case PAGE, UP, SUCCESS, SAMPLES -> value == 0;
            case ERROR, MOUNT_ERROR -> value != 0 && !Double.isNaN(value);
            case START_TIME -> false;
        };
    }

    /** Whether it says something about a target with these labels, and not about what that target only passes on. */
    boolean isAbout(Map<String, String> target) {
        return switch (kind) {
            case UP, SAMPLES, START_TIME -> target.entrySet().containsAll(labels.entrySet());
            default -> true;
        };
    }

    /**
     * The label values and nodes of the series that its failure hides, if that is only a part of the page: a mount, or an instance
     * that the target passes on, as a federating Prometheus does. Otherwise it is empty.
     */
    List<String> part(Map<String, String> target) {
        if (kind == Kind.MOUNT_ERROR) {
            return List.of(labels.getOrDefault("mountpoint", ""));
        }
        String instance = labels.getOrDefault("exported_instance", labels.get("instance"));
        if (kind != Kind.UP && kind != Kind.PAGE || instance == null || target.containsValue(instance)) {
            return List.of();
        }
        return List.of(instance, labels.getOrDefault("node", instance.replaceFirst(":\\d+$", "")));
    }
}
