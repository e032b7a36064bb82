package io.tocsin.cli.alerts;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;

/** An event for {@code watch}. */
sealed interface WatchEvent {
    /**
     * The complete current state.
     *
     * @param alerts the alerts that match the filter
     * @param truncated severities with more alerts than are included
     * @param clusters the monitored clusters; empty if unknown
     */
    record Snapshot(List<JsonNode> alerts, Set<String> truncated, List<JsonNode> clusters) implements WatchEvent {}

    /** The new state of an alert, whether or not it matches the filter. */
    record AlertChange(JsonNode alert) implements WatchEvent {}

    /** What some alerts say at present; they have not changed otherwise. */
    record Figures(List<JsonNode> alerts) implements WatchEvent {}

    /** The new state of a monitored cluster. */
    record ClusterChange(JsonNode cluster) implements WatchEvent {}

    /**
     * The member responds.
     *
     * @param live whether the live stream is connected; otherwise the member is polled
     */
    record Connected(boolean live) implements WatchEvent {}

    /** The connection is lost, so the known state may be out of date. */
    record Disconnected(String reason) implements WatchEvent {}

    /** No more events follow. */
    record End() implements WatchEvent {}
}
