package io.tocsin.store;

import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.json.StoredAlertJson;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Turns a database back into one of schema version 7, the first released one, with the rows as that version wrote them. */
final class Version7 {
    private static final List<String> SCHEMA = List.of(
            "ALTER TABLE alert DROP COLUMN packed",
            "ALTER TABLE alert DROP COLUMN message",
            "ALTER TABLE alert DROP COLUMN other_rules",
            "ALTER TABLE notification DROP COLUMN packed",
            "ALTER TABLE holder DROP COLUMN reads_packed",
            "DROP INDEX life_by_number",
            "ALTER TABLE owner DROP COLUMN life_floor",
            "ALTER TABLE holder DROP COLUMN schema_version",
            "ALTER TABLE notification DROP COLUMN reason",
            "ALTER TABLE notification DROP COLUMN spared",
            "ALTER TABLE transition DROP COLUMN reason",
            "DROP INDEX alert_unreported",
            "ALTER TABLE alert DROP COLUMN unreported",
            "ALTER TABLE alert DROP COLUMN normal_since",
            "DROP TABLE rule_file",
            "DROP TABLE silence",
            "DROP TABLE checkin",
            "DROP TABLE takeover",
            "DROP TABLE used_link",
            "DROP TABLE service_incident",
            "DROP TABLE oncall",
            "DROP TABLE scrape_job",
            "DROP TABLE push",
            "DROP TABLE phone_log",
            "ALTER TABLE source DROP COLUMN labels",
            "DROP TABLE document",
            "DROP TABLE series_state",
            "ALTER TABLE owner DROP COLUMN state_epoch",
            "DROP TABLE note",
            "DROP INDEX alert_by_firing",
            "ALTER TABLE alert DROP COLUMN summary_revision",
            "ALTER TABLE alert DROP COLUMN suppression",
            "ALTER TABLE alert DROP COLUMN suppressed_by",
            "ALTER TABLE alert DROP COLUMN acted_by",
            "ALTER TABLE alert DROP COLUMN labels",
            "DROP TABLE message",
            "DROP TABLE duty",
            "DROP TABLE probe_recent",
            "DROP TABLE probe_day",
            "DROP INDEX alert_ended_outages",
            "DROP TABLE lasting_reading",
            "ALTER TABLE owner DROP COLUMN readings_epoch",
            "ALTER TABLE transition DROP COLUMN circumstances",
            "ALTER TABLE notification DROP COLUMN circumstances",
            "DROP INDEX alert_by_node",
            "DELETE FROM schema_history WHERE installed_rank > 7");

    private Version7() {}

    static void restore(Connection connection) throws SQLException {
        writeTexts(connection);
        try (Statement statement = connection.createStatement()) {
            for (String change : SCHEMA) {
                statement.execute(change);
            }
        }
    }

    /** Writes all alerts as text, with a copy in each notification, and leaves the schema as it is. */
    static void writeTexts(Connection connection) throws SQLException {
        PackedLife packed = new PackedLife();
        StoredAlertJson json = new StoredAlertJson();
        Map<String, StoredAlert> lives = new HashMap<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT id, packed FROM alert WHERE document = ''")) {
            while (row.next()) {
                lives.put(row.getString(1), packed.life(row.getBytes(2)));
            }
        }
        try (PreparedStatement alert = connection.prepareStatement("UPDATE alert SET document = ?, tracking = ?,"
                        + " because = ?, packed = NULL, message = NULL, other_rules = NULL WHERE id = ?");
                PreparedStatement copies =
                        connection.prepareStatement("UPDATE notification SET document = ? WHERE alert_id = ?")) {
            for (Map.Entry<String, StoredAlert> entry : lives.entrySet()) {
                StoredAlert life = entry.getValue();
                alert.setString(1, json.alert(life.alert()));
                alert.setString(2, json.tracking(life.tracking()));
                alert.setString(3, json.because(life.because()));
                alert.setString(4, entry.getKey());
                alert.addBatch();
                copies.setString(1, json.alert(life.alert()));
                copies.setString(2, entry.getKey());
                copies.addBatch();
            }
            alert.executeBatch();
            copies.executeBatch();
        }
    }
}
