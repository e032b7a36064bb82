package io.tocsin.store;

import io.tocsin.model.Alert;
import io.tocsin.model.Wire;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Circumstance;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import io.tocsin.tracking.TransitionCause;
import io.tocsin.tracking.json.StoredAlertJson;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/** Maps rows of the tables to the model. */
final class Rows {
    /** The columns that {@link #notification(ResultSet)} reads, of a table {@code n}. */
    static final String NOTIFICATION =
            "n.document, n.receiver, n.change_kind, n.detail, n.is_first, n.created_at, n.state, n.state_detail,"
                    + " n.next_attempt_at, n.attempts, n.alert_id, n.revision, n.routed, n.packed,"
                    + ofAlert("document") + ", " + ofAlert("packed") + ", n.reason, n.spared, n.circumstances";

    /** The columns that {@link #transition} reads. */
    static final String TRANSITION =
            "alert_id, revision, kind, at, cause, detail, by_whom, to_whom, reason, circumstances";

    /** The columns that {@link #alert(ResultSet)} reads. */
    static final String ALERT = "id, document, packed";

    /** The columns of a {@link StoredLife}. */
    static final String LIFE = ALERT + ", tracking, because";

    private final StoredAlertJson json = new StoredAlertJson();
    private final PackedLife packed = new PackedLife();

    /** A column of the alert's row, for a notification without a document of its own. */
    private static String ofAlert(String column) {
        return " CASE WHEN n.document = '' AND n.packed IS NULL THEN" + " (SELECT own." + column
                + " FROM alert own WHERE own.id = n.alert_id) END";
    }

    /** The columns {@link #LIFE} of an alert, not decoded yet. */
    record StoredLife(String id, String document, byte[] packed, String tracking, String because) {
        StoredLife(ResultSet row) throws SQLException {
            this(row.getString(1), row.getString(2), row.getBytes(3), row.getString(4), row.getString(5));
        }
    }

    /**
     * Decodes the columns {@link #ALERT}, the first of a row.
     *
     * @throws StoreException naming the alert if they cannot be decoded
     */
    Alert alert(ResultSet row) throws SQLException {
        return alert(row.getString(1), row.getString(2), row.getBytes(3));
    }

    /** A document counts before a packed one: an earlier version writes it and leaves the packed one as it was. */
    private Alert alert(String id, String document, byte[] bytes) {
        try {
            return document.isEmpty() && bytes != null ? packed.alert(bytes) : json.alert(document);
        } catch (RuntimeException fault) {
            throw unreadable("alert " + id, fault);
        }
    }

    /**
     * Decodes an alert with its tracking data and reasons.
     *
     * @throws StoreException naming the alert if it cannot be decoded
     */
    StoredAlert life(StoredLife stored) {
        try {
            return stored.document.isEmpty() && stored.packed != null
                    ? packed.life(stored.packed)
                    : new StoredAlert(
                            json.alert(stored.document), json.tracking(stored.tracking), json.because(stored.because));
        } catch (RuntimeException fault) {
            throw unreadable("alert " + stored.id, fault);
        }
    }

    private static StoreException unreadable(String what, RuntimeException fault) {
        return new StoreException(
                what + " is stored in a form that this version cannot read (" + SqlErrors.text(fault)
                        + "): start the version that wrote it",
                fault);
    }

    Notification notification(ResultSet row) throws SQLException {
        String attempts = row.getString(10);
        return new Notification(
                notified(row),
                row.getString(2),
                constant(ChangeKind.class, row.getString(3)),
                json.reason(row.getString(17), row.getString(4)),
                row.getString(4),
                row.getInt(5) == 1,
                false,
                row.getInt(13) == 1,
                row.getInt(18) == 1,
                instant(row, 6),
                constant(NotificationState.class, row.getString(7)),
                row.getString(8),
                instant(row, 9),
                attempts == null ? List.of() : json.attempts(attempts),
                circumstances(row));
    }

    /** Those of a notification. An earlier release has stored them only with a copy of the alert; null if there is none either. */
    private List<Circumstance> circumstances(ResultSet row) throws SQLException {
        String column = row.getString(19);
        byte[] own = row.getBytes(14);
        try {
            return column == null && own != null ? packed.circumstances(own) : circumstances(column);
        } catch (RuntimeException fault) {
            throw unreadable("alert " + row.getString(11), fault);
        }
    }

    /** The column {@code circumstances}; null in a row of an earlier release, whose detail has to tell. */
    private List<Circumstance> circumstances(String column) {
        if (column == null) {
            return null;
        }
        return column.isEmpty() ? List.of() : json.circumstances(column);
    }

    /**
     * The alert of a notification. As long as it waits, that is the alert as of its revision, so that a receiver is told each
     * change as it was. One that was sent, failed or skipped keeps no copy: it has the alert as it is now, under its own
     * revision. So it must not be shown as what the receiver was told, and if it has to be sent again, the receiver is told
     * the present state.
     */
    private Alert notified(ResultSet row) throws SQLException {
        String id = row.getString(11);
        String document = row.getString(1);
        byte[] own = row.getBytes(14);
        if (!document.isEmpty() || own != null) {
            // one that waits again gets its copy of a later revision
            return under(row.getLong(12), alert(id, document, own));
        }
        String present = row.getString(15);
        if (present == null) {
            throw new StoreException("alert " + id + " is not stored", null);
        }
        return under(row.getLong(12), alert(id, present, row.getBytes(16)));
    }

    private static Alert under(long revision, Alert alert) {
        return alert.revision() == revision
                ? alert
                : new Alert(
                        alert.id(),
                        alert.key(),
                        alert.node(),
                        alert.labels(),
                        alert.symptom(),
                        alert.state(),
                        alert.stale(),
                        alert.degraded(),
                        alert.level(),
                        alert.levelSince(),
                        alert.nextEscalationAt(),
                        alert.since(),
                        alert.firedAt(),
                        alert.ack(),
                        alert.resolution(),
                        alert.updatedAt(),
                        revision,
                        alert.ruleHash(),
                        alert.firedMessage(),
                        alert.firedValue(),
                        alert.suppression(),
                        alert.incident(),
                        alert.nodeLabels());
    }

    Transition transition(ResultSet row) throws SQLException {
        return new Transition(
                row.getString(1),
                row.getLong(2),
                constant(ChangeKind.class, row.getString(3)),
                json.reason(row.getString(9), row.getString(6)),
                instant(row, 4),
                constant(TransitionCause.class, row.getString(5)),
                row.getString(6),
                row.getString(7),
                NameColumn.split(row.getString(8)),
                circumstances(row.getString(10)));
    }

    static Instant instant(ResultSet row, int column) throws SQLException {
        long micros = row.getLong(column);
        return row.wasNull() ? null : MicrosColumn.at(micros);
    }

    static <E extends Enum<E> & Wire> E constant(Class<E> type, String wire) {
        return Enum.valueOf(type, wire.toUpperCase(Locale.ROOT));
    }
}
