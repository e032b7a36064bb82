package io.tocsin.evaluate;

import io.tocsin.model.ComponentHealth;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.ResourceUsage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Tells a server that sends its own readings from a name that is merely mentioned. A node is a machine once it has sent the usage of its
 * processor, memory, disks or network for an hour without falling silent. It stays one until those series end.
 *
 * <p>A container is none. Neither is a node that Tocsin scrapes, probes or runs on, or a member of ExESDB. Other alerts report
 * their loss, and tell it from a clean stop.
 */
final class MachineReports {
    /** The readings of an hour lie up to one interval less apart. */
    private static final long STEADY_MILLIS = 59 * 60_000;

    /** The readings in between cost one comparison. */
    private static final long COUNT_EVERY_MILLIS = 10_000;

    /** Less is not worth storing. */
    private static final long STORED_FROM_MILLIS = 60_000;

    /** It is stored as a source without labels, such as "machine 1800" after so many seconds, which earlier releases pass over. */
    private static final String STORED = "machine ";

    /** The host names that Docker and the deployments of Kubernetes give. */
    private static final Pattern CONTAINER_NAME =
            Pattern.compile("[0-9a-f]{12}|[0-9a-f]{64}|.+-[b-z24-9&&[^eiouy]]{6,10}-[b-z24-9&&[^eiouy]]{5}");

    private static final List<String> CONTAINER_LABELS =
            List.of("container", "container_id", "container_name", "pod", "k8s_pod_name");

    private long reportedMillis;

    /** When the last such reading arrived, milliseconds since 1970; 0 if the next one adds no time. */
    private long last;

    boolean isSteady() {
        return reportedMillis >= STEADY_MILLIS;
    }

    /** Counts the newest reading of a series; returns whether its node is a machine from now on. */
    boolean count(Series one) {
        long gap = one.lastReport - last;
        if (isSteady() || Math.abs(gap) < COUNT_EVERY_MILLIS || !isOfMachine(one.reading)) {
            return false;
        }
        reportedMillis += last == 0 ? 0 : Math.max(0, Math.min(gap, one.ttlMillis() + COUNT_EVERY_MILLIS));
        last = one.lastReport;
        if (isSteady() && isWatched(one.node)) {
            reportedMillis = 0;
        }
        return isSteady();
    }

    private static boolean isOfMachine(Reading reading) {
        if (!(reading instanceof ResourceUsage)) {
            return false;
        }
        Map<String, String> labels = reading.labels();
        // with a job, these labels may name the pod of an exporter that measures its host
        boolean isLabelled = CONTAINER_LABELS.stream()
                .map(labels::get)
                .anyMatch(name -> name != null && (name.equals(reading.node()) || !labels.containsKey("job")));
        return !isLabelled
                && !CONTAINER_LABELS.contains(labels.getOrDefault("kind", ""))
                && !CONTAINER_NAME.matcher(reading.node()).matches();
    }

    private static boolean isWatched(SourceState node) {
        for (Series one = node.newestSeries; one != null; one = one.previousOfNode) {
            if (one.fresh && showsAWatcher(one.reading)) {
                return true;
            }
        }
        return false;
    }

    private static boolean showsAWatcher(Reading reading) {
        return reading instanceof HealthCheck check && check.observed() != null && check.observer() != null
                || reading instanceof ComponentHealth part && part.component().equals("collector:host")
                || reading instanceof Metric metric && metric.name().equals("exesdb_members");
    }

    /** Begins the hour again, unless it is complete. So a script that is silent between its runs never completes it. */
    void fellSilent() {
        if (!isSteady()) {
            reset();
        }
    }

    /** Notes that series of the node have ended or are gone; returns whether it is no machine any more. */
    boolean seriesEnded(SourceState node) {
        for (Series one = node.newestSeries; one != null; one = one.previousOfNode) {
            if (one.reading instanceof ResourceUsage && !one.reading.ended()) {
                return false;
            }
        }
        boolean was = isSteady();
        reset();
        return was;
    }

    private void reset() {
        reportedMillis = 0;
        last = 0;
    }

    /** The stored sources of the node's labels, and this. */
    Map<String, Map<String, String>> storedWith(Map<String, Map<String, String>> labels) {
        if (reportedMillis < STORED_FROM_MILLIS) {
            return labels;
        }
        Map<String, Map<String, String>> all = new HashMap<>(labels);
        all.put(STORED + reportedMillis / 1000, Map.of());
        return all;
    }

    /**
     * Goes on with what {@link #storedWith} has returned, and returns the labels that it was given. The first reading afterwards cannot
     * complete the hour, because what watches the node may not have reported yet.
     */
    Map<String, Map<String, String>> restore(Map<String, Map<String, String>> stored) {
        Map<String, Map<String, String>> labels = new HashMap<>(stored);
        for (String source : stored.keySet()) {
            if (source.startsWith(STORED)) {
                labels.remove(source);
                reportedMillis = Long.parseLong(source.substring(STORED.length())) * 1000;
            }
        }
        return labels;
    }
}
