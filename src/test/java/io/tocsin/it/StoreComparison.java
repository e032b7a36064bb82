package io.tocsin.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.store.PostgresServer;
import io.tocsin.store.PostgresSettings;
import io.tocsin.store.StoredAlerts;
import io.vertx.core.json.JsonObject;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Compares the members with their database: each reports exactly the stored alerts, their open alerts add up to the
 * stored ones, and the reported owners hold the leases.
 */
public final class StoreComparison {
    private static final List<String> OPEN = List.of("pending", "firing", "acknowledged");

    private final PostgresSettings database;

    public StoreComparison(PostgresSettings database) {
        this.database = database;
    }

    /** The value of {@code store.url}. */
    public static String url(PostgresSettings database) {
        return "postgresql://" + PostgresServer.USER + ":any@127.0.0.1:" + database.port() + "/" + database.database();
    }

    /** Waits until they match, as members update their metrics once a second. */
    public void assertMatchDatabase(List<ProcessAppliance> members) {
        await().untilAsserted(() -> {
            Map<String, JsonObject> stored = alerts();
            for (ProcessAppliance member : members) {
                assertThat(alertsOf(member)).as("alerts of " + member.address()).isEqualTo(stored);
                assertThat(owners(member))
                        .as("owners, says " + member.address())
                        .isEqualTo(storedOwners());
            }
            assertThat(openAlertsOf(members)).as("what members watch together").isEqualTo(open(stored));
        });
    }

    /** Every stored alert, by id. */
    Map<String, JsonObject> alerts() {
        return StoredAlerts.of(database);
    }

    /** Notifications that are still pending. */
    public List<List<String>> pendingNotifications() {
        return rows("SELECT receiver, alert_id, change_kind, state FROM notification"
                + " WHERE state NOT IN ('sent', 'skipped') AND alert_id NOT IN"
                + " (SELECT id FROM alert WHERE cluster = 'tocsin')");
    }

    /** The port of the member that holds each cluster. */
    private Map<String, String> storedOwners() {
        return rows("SELECT o.cluster, h.place FROM owner o JOIN holder h ON h.name = o.holder WHERE o.released = 0")
                .stream()
                .collect(Collectors.toMap(row -> row.get(0), row -> port(row.get(1))));
    }

    /** A port identifies a member, which has several addresses behind a {@link io.tocsin.it.failover.MemberNetwork}. */
    private static String port(String address) {
        return address == null ? "nobody" : address.substring(address.lastIndexOf(':') + 1);
    }

    private static Map<String, JsonObject> alertsOf(ProcessAppliance member) {
        Map<String, JsonObject> all = new TreeMap<>();
        String cursor = "";
        while (cursor != null) {
            JsonObject page = member.http()
                    .get("/api/v1/alerts?limit=100" + (cursor.isEmpty() ? "" : "&cursor=" + cursor))
                    .json();
            page.getJsonArray("alerts").stream()
                    .map(JsonObject.class::cast)
                    .forEach(one -> assertThat(all.put(one.getString("id"), one))
                            .as("told twice")
                            .isNull());
            cursor = page.getString("next_cursor");
        }
        return all;
    }

    private static Map<String, String> owners(ProcessAppliance member) {
        Map<String, String> all = new TreeMap<>();
        member.http().get("/api/v1/clusters").array().stream()
                .map(JsonObject.class::cast)
                .forEach(one -> all.put(one.getString("cluster"), port(one.getString("owner"))));
        return all;
    }

    private static Map<String, Long> openAlertsOf(List<ProcessAppliance> members) {
        Map<String, Long> byState = new TreeMap<>();
        for (ProcessAppliance member : members) {
            for (String line : member.metrics()) {
                for (String state : OPEN) {
                    if (line.startsWith("tocsin_alerts_open") && line.contains("state=\"" + state + "\"")) {
                        byState.merge(
                                state, (long) Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)), Long::sum);
                    }
                }
            }
        }
        return byState;
    }

    private static Map<String, Long> open(Map<String, JsonObject> stored) {
        Map<String, Long> byState = new TreeMap<>();
        OPEN.forEach(state -> byState.put(
                state,
                stored.values().stream()
                        .filter(one -> one.getString("state").equals(state))
                        .count()));
        return byState;
    }

    private List<List<String>> rows(String sql) {
        try (Connection connection = PostgresServer.connect(database);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(sql)) {
            List<List<String>> all = new ArrayList<>();
            while (row.next()) {
                List<String> one = new ArrayList<>();
                for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                    one.add(row.getString(i));
                }
                all.add(one);
            }
            return all;
        } catch (SQLException fault) {
            throw new IllegalStateException(sql, fault);
        }
    }
}
