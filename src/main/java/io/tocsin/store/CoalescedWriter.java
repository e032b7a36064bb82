package io.tocsin.store;

import io.tocsin.model.Ack;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.TeamAcks;
import io.tocsin.sources.SeenSource;
import io.tocsin.store.kept.Diagnostics;
import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.store.outbox.DeliveryPriority;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Circumstance;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import io.tocsin.tracking.Transition;
import io.tocsin.tracking.json.StoredAlertJson;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Writes {@link CoalescedWrites} in batches. Writing the same twice changes nothing. */
final class CoalescedWriter {
    private static final String ALERT = """
            INSERT INTO alert (id, cluster, alert_type, subject, node, severity, state, began_at, fired_at,
                acknowledged_at, resolved_at, updated_at, revision, life, rule_hash, fired_by, muted, document, tracking,
                because, packed, message, other_rules, normal_since, unreported, summary_revision, suppression,
                suppressed_by, acted_by, labels)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, '', '', '', ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)
            ON CONFLICT (id) DO UPDATE SET
                subject = excluded.subject, node = excluded.node, severity = excluded.severity, state = excluded.state,
                began_at = excluded.began_at, fired_at = excluded.fired_at,
                acknowledged_at = COALESCE(alert.acknowledged_at, excluded.acknowledged_at),
                resolved_at = excluded.resolved_at, updated_at = excluded.updated_at, revision = excluded.revision,
                life = excluded.life, rule_hash = excluded.rule_hash,
                fired_by = COALESCE(alert.fired_by, excluded.fired_by),
                muted = CASE WHEN alert.muted = 2 THEN 2 ELSE excluded.muted END,
                document = excluded.document, tracking = excluded.tracking, because = excluded.because,
                packed = excluded.packed, message = excluded.message, other_rules = excluded.other_rules,
                normal_since = excluded.normal_since, unreported = excluded.unreported,
                summary_revision = excluded.summary_revision, suppression = excluded.suppression,
                suppressed_by = excluded.suppressed_by, acted_by = COALESCE(alert.acted_by, excluded.acted_by),
                labels = excluded.labels
            WHERE excluded.revision >= alert.revision
                OR (alert.state = 'pending' AND excluded.began_at > alert.began_at)""";
    private static final String TRANSITION = """
        INSERT INTO transition (alert_id, revision, seq, kind, at, cause, detail, by_whom, to_whom, reason, circumstances)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (alert_id, revision, seq) DO NOTHING\
        """;
    private static final String LIFE = """
            INSERT INTO life (cluster, alert_type, subject, lives) VALUES (?, ?, ?, ?)
            ON CONFLICT (cluster, alert_type, subject) DO UPDATE SET lives = excluded.lives
            WHERE excluded.lives > life.lives""";
    private static final String LIFE_FLOOR = "UPDATE owner SET life_floor = ? WHERE cluster = ? AND life_floor < ?";
    private static final String NOTIFICATION = """
        INSERT INTO notification (alert_id, receiver, revision, change_kind, detail, is_first, created_at, state,
            state_detail, next_attempt_at, tried, attempts, document, routed, urgency, packed, reason, spared, circumstances)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (alert_id, receiver, revision) DO NOTHING\
        """;
    // what waits gets a copy of the alert before its row changes; what is over needs none
    private static final String COPY_ALERT_TO_WAITING = """
            UPDATE notification SET document = '', packed = CASE WHEN state = 'pending'
                THEN (SELECT alert.packed FROM alert WHERE alert.id = notification.alert_id) END
            WHERE alert_id = ? AND revision < ? AND (state = 'pending') = (document = '' AND packed IS NULL)""";
    private static final String DELETE_NOTIFICATIONS =
            "DELETE FROM notification WHERE alert_id = ? AND NOT EXISTS (SELECT 1 FROM alert WHERE id = ?)";
    // keeps rows that will be skipped out of the index of those that wait
    private static final String SUPERSEDE = """
            UPDATE notification SET superseded_by = ?
            WHERE alert_id = ? AND receiver = ? AND revision < ? AND state = 'pending' AND tried = 0""" + OutcomeWriter.SUPERSEDABLE;
    private static final String SOURCE = """
            INSERT INTO source (cluster, name, node, check_name, last_seen, silent, ttl_millis, labels)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?)
            ON CONFLICT (cluster, name) DO UPDATE SET last_seen = excluded.last_seen, silent = excluded.silent,
                ttl_millis = excluded.ttl_millis, labels = excluded.labels""";
    private static final String FORGET = """
            UPDATE alert SET muted = 2 WHERE cluster = ? AND node = ? AND fired_at <= ? AND resolved_at >= ? AND muted = 0""";
    private static final String DIAGNOSTIC = """
            INSERT INTO diagnostic (cluster, epoch, seq, type, at, document, node, alert_id)
            VALUES (?, ?, ?, ?, ?, ?, ?, ?) ON CONFLICT (cluster, epoch, seq) DO NOTHING""";

    private final StoredAlertJson json = new StoredAlertJson();
    private final PackedLife packed = new PackedLife();

    void write(Connection connection, CoalescedWrites writes) throws SQLException {
        discard(connection, writes);
        copyAlertToWaiting(connection, writes);
        alerts(connection, writes);
        forget(connection, writes);
        lives(connection, writes);
        notifications(connection, writes);
        sources(connection, writes);
        ReadingRows.write(connection, writes.readings);
        diagnostics(connection, writes);
    }

    private static void discard(Connection connection, CoalescedWrites writes) throws SQLException {
        if (writes.alerts.values().stream().noneMatch(row -> row.discarded)) {
            return;
        }
        // an alert that has fired is a later life under the same id; transitions are deleted by the foreign key
        try (StatementBatch alerts =
                        new StatementBatch(connection, "DELETE FROM alert WHERE id = ? AND state = 'pending'");
                StatementBatch notifications = new StatementBatch(connection, DELETE_NOTIFICATIONS)) {
            for (Map.Entry<String, CoalescedWrites.AlertRow> row : writes.alerts.entrySet()) {
                if (row.getValue().discarded) {
                    alerts.add(row.getKey());
                    notifications.add(row.getKey(), row.getKey());
                }
            }
            alerts.execute();
            notifications.execute();
        }
    }

    private void alerts(Connection connection, CoalescedWrites writes) throws SQLException {
        if (writes.alerts.isEmpty()) {
            return;
        }
        try (StatementBatch alerts = new StatementBatch(connection, ALERT);
                StatementBatch transitions = new StatementBatch(connection, TRANSITION)) {
            for (CoalescedWrites.AlertRow row : writes.alerts.values()) {
                if (row.life != null) {
                    alert(alerts, row.life, row.packed == null ? packed.pack(row.life) : row.packed);
                }
            }
            alerts.execute();
            for (CoalescedWrites.AlertRow row : writes.alerts.values()) {
                for (CoalescedWrites.Numbered numbered : row.transitions) {
                    Transition t = numbered.transition();
                    transitions.add(
                            t.alertId(),
                            t.revision(),
                            numbered.seq(),
                            t.kind().wire(),
                            MicrosColumn.of(t.at()),
                            t.cause().wire(),
                            t.detail(),
                            t.by(),
                            NameColumn.joined(t.to()),
                            json.reason(t.reason()),
                            circumstances(t.circumstances()));
                }
            }
            transitions.execute();
        }
    }

    private static void alert(StatementBatch batch, StoredAlert life, byte[] bytes) throws SQLException {
        Alert alert = life.alert();
        Ack ack = alert.teamAcks().given().stream()
                .map(TeamAcks.Given::ack)
                .findFirst()
                .orElse(alert.ack());
        AlertSummary.Handling handling = AlertSummary.Handling.of(alert);
        batch.add(
                alert.id(),
                alert.cluster(),
                alert.alertType(),
                alert.subject(),
                alert.node(),
                alert.severity().wire(),
                alert.state().wire(),
                MicrosColumn.of(alert.since()),
                MicrosColumn.of(alert.firedAt()),
                ack == null ? null : MicrosColumn.of(ack.at()),
                alert.resolution() == null
                        ? null
                        : MicrosColumn.of(alert.resolution().at()),
                MicrosColumn.of(alert.updatedAt()),
                alert.revision(),
                life.tracking().life(),
                alert.ruleHash(),
                alert.firedAt() == null ? null : NameColumn.joined(NameColumn.rules(alert)),
                life.mutes() ? 1 : 0,
                bytes,
                alert.message(),
                otherRules(life),
                MicrosColumn.of(life.tracking().normalSince()),
                life.unreported() ? 1 : 0,
                alert.revision(),
                handling.suppression() == null ? null : handling.suppression().wire(),
                handling.suppressedBy(),
                handling.actedBy(),
                AlertSummaries.labelsColumn(alert));
    }

    /** The column {@code circumstances}, which is never null. */
    private String circumstances(List<Circumstance> circumstances) {
        return circumstances.isEmpty() ? "" : json.circumstances(circumstances);
    }

    /** The column {@code other_rules}. */
    static String otherRules(StoredAlert life) {
        return NameColumn.joined(life.because().stream()
                .map(StoredFinding::ruleHash)
                .filter(hash -> hash != null && !hash.equals(life.alert().ruleHash()))
                .distinct()
                .toList());
    }

    private static void copyAlertToWaiting(Connection connection, CoalescedWrites writes) throws SQLException {
        try (StatementBatch copy = new StatementBatch(connection, COPY_ALERT_TO_WAITING)) {
            for (CoalescedWrites.AlertRow row : writes.alerts.values()) {
                if (row.life != null && row.mayBeKnown()) {
                    copy.add(row.life.alert().id(), row.life.alert().revision());
                }
            }
            copy.execute();
        }
    }

    /** Marks the alerts that no later one counts as its recurrence. */
    private static void forget(Connection connection, CoalescedWrites writes) throws SQLException {
        if (writes.forgotten.isEmpty()) {
            return;
        }
        try (StatementBatch alerts = new StatementBatch(connection, FORGET)) {
            for (Map.Entry<CoalescedWrites.SourceName, Instant> entry : writes.forgotten.entrySet()) {
                CoalescedWrites.SourceName node = entry.getKey();
                Instant at = entry.getValue();
                alerts.add(
                        node.cluster(),
                        node.name(),
                        MicrosColumn.of(at),
                        MicrosColumn.of(at.minus(ClusterSnapshot.RECENT)));
            }
            alerts.execute();
        }
    }

    private static void lives(Connection connection, CoalescedWrites writes) throws SQLException {
        for (Map.Entry<String, Long> floor : writes.lifeFloors.entrySet()) {
            StatementBatch.update(connection, LIFE_FLOOR, floor.getValue(), floor.getKey(), floor.getValue());
        }
        if (writes.lives.isEmpty()) {
            return;
        }
        try (StatementBatch lives = new StatementBatch(connection, LIFE)) {
            for (Map.Entry<AlertKey, Long> entry : writes.lives.entrySet()) {
                AlertKey key = entry.getKey();
                lives.add(key.cluster(), key.alertType(), key.subject(), entry.getValue());
            }
            lives.execute();
        }
    }

    private void notifications(Connection connection, CoalescedWrites writes) throws SQLException {
        if (writes.notifications.isEmpty()) {
            return;
        }
        Map<AlertReceiver, Long> newest = new HashMap<>();
        try (StatementBatch batch = new StatementBatch(connection, NOTIFICATION);
                StatementBatch supersede = new StatementBatch(connection, SUPERSEDE)) {
            for (Notification n : writes.notifications) {
                boolean waits = n.state() == NotificationState.PENDING;
                // a member of 0.4.0 finds the circumstances only in the copy
                boolean copied =
                        waits && (!writes.holds(n.alert()) || !n.circumstances().isEmpty());
                batch.add(
                        n.alertId(),
                        n.receiver(),
                        n.revision(),
                        n.change().wire(),
                        n.detail(),
                        n.first() ? 1 : 0,
                        MicrosColumn.of(n.createdAt()),
                        n.state().wire(),
                        n.stateDetail(),
                        waits ? MicrosColumn.of(Objects.requireNonNullElse(n.nextAttemptAt(), n.createdAt())) : null,
                        n.attempts().size(),
                        n.attempts().isEmpty() ? null : json.attempts(n.attempts()),
                        "",
                        n.routed() ? 1 : 0,
                        DeliveryPriority.of(n),
                        copied ? packed.pack(n.alert(), n.circumstances()) : null,
                        json.reason(n.reason()),
                        n.spared() ? 1 : 0,
                        circumstances(n.circumstances()));
                if (n.revision() > 1
                        && (waits || n.state() == NotificationState.SENT)
                        && DeliveryPlan.standsForOtherChanges(n.reason())) {
                    boolean fell = n.change() == ChangeKind.FELL;
                    newest.merge(new AlertReceiver(n.alertId(), n.receiver(), fell), n.revision(), Math::max);
                }
            }
            batch.execute();
            for (Map.Entry<AlertReceiver, Long> entry : newest.entrySet()) {
                AlertReceiver key = entry.getKey();
                supersede.add(entry.getValue(), key.alertId, key.receiver, entry.getValue(), key.fell ? 1 : 0);
            }
            supersede.execute();
        }
    }

    private static void sources(Connection connection, CoalescedWrites writes) throws SQLException {
        if (writes.sources.isEmpty()) {
            return;
        }
        try (StatementBatch upsert = new StatementBatch(connection, SOURCE);
                StatementBatch delete =
                        new StatementBatch(connection, "DELETE FROM source WHERE cluster = ? AND name = ?")) {
            for (Map.Entry<CoalescedWrites.SourceName, SeenSource> entry : writes.sources.entrySet()) {
                CoalescedWrites.SourceName name = entry.getKey();
                SeenSource s = entry.getValue();
                if (s == null) {
                    delete.add(name.cluster(), name.name());
                } else {
                    upsert.add(
                            name.cluster(),
                            name.name(),
                            s.node(),
                            s.check(),
                            MicrosColumn.of(s.lastSeen()),
                            // a former version takes all but 1 for a source that is not silent, until it is
                            (s.silent() ? 1 : 0) + 2 * s.transientNodesId(),
                            s.ttlMillis(),
                            SourceLabelsJson.write(s.labels()));
                }
            }
            upsert.execute();
            delete.execute();
        }
    }

    private void diagnostics(Connection connection, CoalescedWrites writes) throws SQLException {
        if (writes.diagnostics.isEmpty()) {
            return;
        }
        try (StatementBatch batch = new StatementBatch(connection, DIAGNOSTIC)) {
            for (Map.Entry<Long, CoalescedWrites.Diagnostic> entry : writes.diagnostics.entrySet()) {
                CoalescedWrites.Diagnostic d = entry.getValue();
                batch.add(
                        d.cluster(),
                        d.epoch(),
                        entry.getKey(),
                        d.telemetry().type(),
                        MicrosColumn.of(d.at()),
                        json.telemetry(d.telemetry()),
                        d.telemetry().node(),
                        d.telemetry().labels().get(Diagnostics.ALERT_LABEL));
            }
            batch.execute();
        }
    }

    /** Which notifications supersede others; see {@link DeliveryPlan} for falls of the severity. */
    private record AlertReceiver(String alertId, String receiver, boolean fell) {}
}
