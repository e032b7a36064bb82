package io.tocsin.store;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.sources.SeenSource;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Merges a group of transactions so that each row is written once: the newest revision of an alert, the last state of a
 * source, and all transitions, notifications and diagnostics.
 */
final class CoalescedWrites {
    /** Alerts by id, in the order in which they first came. */
    final Map<String, AlertRow> alerts = new LinkedHashMap<>();

    final Map<AlertKey, Long> lives = new HashMap<>();
    /** {@link Transaction#lifeFloor} by cluster. */
    final Map<String, Long> lifeFloors = new HashMap<>();

    final List<Notification> notifications = new ArrayList<>();
    /** The value is null for a source that is deleted. */
    final Map<SourceName, SeenSource> sources = new LinkedHashMap<>();

    /** The value is null for a reading that is deleted. */
    final Map<SeriesName, Reading> readings = new LinkedHashMap<>();

    /** When each node was forgotten last. */
    final Map<SourceName, Instant> forgotten = new LinkedHashMap<>();

    /** By their number in the epoch. */
    final Map<Long, Diagnostic> diagnostics = new LinkedHashMap<>();

    void add(WriteRequest.Commit commit) {
        Transaction transaction = commit.transaction();
        for (int i = 0; i < transaction.changes().size(); i++) {
            add(
                    transaction.changes().get(i),
                    commit.packed() == null ? null : commit.packed().get(i));
        }
        notifications.addAll(transaction.notifications());
        for (SeenSource source : transaction.sources()) {
            sources.put(new SourceName(transaction.cluster(), source.name()), source);
        }
        for (String gone : transaction.gone()) {
            sources.put(new SourceName(transaction.cluster(), gone), null);
        }
        for (Reading reading : transaction.readings()) {
            readings.put(new SeriesName(transaction.cluster(), reading.key()), reading);
        }
        for (String gone : transaction.goneSeries()) {
            readings.put(new SeriesName(transaction.cluster(), gone), null);
        }
        for (String node : transaction.forgotten()) {
            forgotten.put(new SourceName(transaction.cluster(), node), transaction.at());
        }
        if (transaction.lifeFloor() > 0) {
            lifeFloors.merge(transaction.cluster(), transaction.lifeFloor(), Math::max);
        }
        long number = commit.diagnostic();
        for (Telemetry telemetry : transaction.diagnostics()) {
            Instant at = Objects.requireNonNullElse(telemetry.receivedAt(), transaction.at());
            diagnostics.put(number++, new Diagnostic(transaction.cluster(), transaction.epoch(), at, telemetry));
        }
    }

    private void add(Transaction.Change change, byte[] packedLife) {
        Alert alert = change.life().alert();
        AlertRow row = alerts.computeIfAbsent(alert.id(), id -> new AlertRow());
        if (change.discarded()) {
            if (row.life != null && row.life.alert().state() != AlertState.PENDING) {
                return; // it has fired since
            }
            row.discarded = true;
            row.life = null;
            row.transitions.clear();
            return;
        }
        if (row.life == null || replaces(alert, row.life.alert())) {
            row.life = change.life();
            row.packed = packedLife;
        }
        long revision = -1;
        long seq = 0;
        for (Transition transition : change.transitions()) {
            seq = transition.revision() == revision ? seq + 1 : 0;
            revision = transition.revision();
            row.transitions.add(new Numbered(transition, seq));
        }
        if (alert.state() != AlertState.PENDING) {
            lives.merge(alert.key(), change.life().tracking().life(), Math::max);
        }
    }

    /** Whether the row of an alert that is written says the same as this alert. */
    boolean holds(Alert alert) {
        AlertRow row = alerts.get(alert.id());
        return row != null && row.life != null && alert.equals(row.life.alert());
    }

    /**
     * Whether an alert replaces the stored one of the same id: its revision is not older, or it is a later life that reuses
     * the number of one that lapsed while pending.
     */
    static boolean replaces(Alert alert, Alert stored) {
        return alert.revision() >= stored.revision()
                || stored.state() == AlertState.PENDING && alert.since().isAfter(stored.since());
    }

    /** The writes to one alert: it is deleted if it was discarded, then written if it has a life. */
    static final class AlertRow {
        boolean discarded;
        StoredAlert life;
        /** The life, packed; null if that is left to the write thread. */
        byte[] packed;

        final List<Numbered> transitions = new ArrayList<>(2);

        /** Whether there may be notifications of earlier revisions. */
        boolean mayBeKnown() {
            return life.alert().revision() > 1 && life.alert().firedAt() != null;
        }
    }

    /** A transition and its number among those of the same revision, from 0. */
    record Numbered(Transition transition, long seq) {}

    record SourceName(String cluster, String name) {}

    record SeriesName(String cluster, String key) {}

    record Diagnostic(String cluster, long epoch, Instant at, Telemetry telemetry) {}
}
