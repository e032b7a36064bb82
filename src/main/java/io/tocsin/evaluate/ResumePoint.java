package io.tocsin.evaluate;

import io.tocsin.model.Alert;
import io.tocsin.model.Reading;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * What a session knows beyond its stored state. With it a replay goes on as the session did, and not as after a restart, which
 * forgets readings and gives every source time to report.
 *
 * @param startedAt when the session began
 * @param expiryEnabled whether readings expired and sources fell silent at that time
 * @param readings the newest of each series, in the order of their first appearance
 * @param sources the nodes and checks
 * @param alerts the open alerts as rules see them: with the figures of their last change, not the present ones
 */
public record ResumePoint(
        Instant startedAt,
        boolean expiryEnabled,
        List<Reading> readings,
        List<SourceTimes> sources,
        List<Alert> alerts) {
    public ResumePoint {
        readings = List.copyOf(readings);
        sources = List.copyOf(sources);
        alerts = List.copyOf(alerts);
    }

    /**
     * Where a node or check stands. Instants are milliseconds since 1970.
     *
     * @param name as {@link io.tocsin.model.Source#name(String, String)} gives it
     * @param shownLastSeen the last report as rules see it, which is updated only when something else changes; null if there was none
     * @param graceUntil it does not count as silent before
     * @param silentSince since when a transient node is silent
     * @param labels those that a silent node had when it fell silent
     */
    public record SourceTimes(
            String name,
            long lastSeen,
            Long shownLastSeen,
            long graceUntil,
            boolean silent,
            long silentSince,
            boolean heard,
            Map<String, String> labels) {
        public SourceTimes {
            labels = Map.copyOf(labels);
        }
    }
}
