package io.tocsin.it.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.InstalledProgram;
import io.tocsin.Slow;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.store.PostgresServer;
import io.tocsin.store.PostgresSettings;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the script and the command of the manual's page on moving a store, so that a new table or column cannot break them unseen. */
@Slow
class MoveToPostgresIT {
    private static final Path PAGE = PackagedJar.PROJECT.resolve("docs/reference/postgresql.md");
    private static final String EXAMPLE_URL = "postgresql://tocsin@db.example.org:5432/tocsin";
    private static final String AWKWARD = "a \"quote\", a 'tick', a \\N and ü 🔥";

    private final ManualClock clock = new ManualClock(Instant.parse("2026-12-18T15:00:00Z"));

    @TempDir
    Path home;

    @Test
    void everyRowArrivesAndTheOpenAlertContinues() throws Exception {
        InstalledProgram.find("sqlite3");
        InstalledProgram.find("psql");
        String id = fillTheSqliteStore();
        PostgresSettings database = PostgresServer.database();
        String url =
                "postgresql://" + PostgresServer.USER + ":any@127.0.0.1:" + database.port() + "/" + database.database();

        Files.writeString(home.resolve("export.sh"), block("set -e"));
        String command = block("sh export.sh").replace(EXAMPLE_URL, url);
        PackagedJar.Result moved = PackagedJar.finish(home, Map.of(), List.of("sh", "-c", command));

        assertThat(moved.code()).as(moved.all()).isZero();
        try (Connection sqlite = DriverManager.getConnection("jdbc:sqlite:" + home.resolve("data/tocsin.db"));
                Connection postgres = PostgresServer.connect(database)) {
            Map<String, List<List<String>>> before = rows(sqlite);
            assertThat(before.get("alert")).isNotEmpty();
            assertThat(rows(postgres)).isEqualTo(before);
        }
        try (LocalAppliance tocsin = appliance().set("store.url=" + url).start()) {
            await().untilAsserted(() -> assertThat(tocsin.http().alerts("&state=acknowledged"))
                    .extracting(alert -> alert.getString("id"))
                    .containsExactly(id));
            assertThat(tocsin.http().alert(id).getString("message")).contains(AWKWARD);
        }
    }

    /** Returns the id of an alert that is acknowledged and has a note. */
    private String fillTheSqliteStore() {
        try (LocalAppliance tocsin = appliance().start()) {
            JsonObject alert = JsonObject.of(
                    "labels", JsonObject.of("alertname", "DiskFull", "instance", "db-1", "severity", "critical"),
                    "annotations", JsonObject.of("summary", AWKWARD));
            String posted = JsonArray.of(alert).encode();
            await().until(() -> tocsin.http()
                            .post("/api/v2/alerts", "application/json", posted)
                            .status()
                    == 200);
            String id = await().until(() -> tocsin.http().alerts("&state=firing"), found -> !found.isEmpty())
                    .get(0)
                    .getString("id");
            String path = "/api/v1/alerts/" + id;
            assertThat(tocsin.http()
                            .post(path + "/ack", JsonObject.of("acknowledged_by", "ann"))
                            .status())
                    .isEqualTo(200);
            JsonObject note = JsonObject.of("created_by", "ann", "message", AWKWARD + "\nand a second line");
            assertThat(tocsin.http().post(path + "/notes", note).status()).isBetween(200, 201);
            return id;
        }
    }

    private LocalAppliance appliance() {
        return new LocalAppliance(home, PackagedJar.PROJECT.resolve("rules"))
                .withClock(clock)
                .config("receivers: {log: {}}\n");
    }

    /** The block of shell commands on the page that begins with some words. */
    private static String block(String beginning) throws IOException {
        String page = Files.readString(PAGE);
        assertThat(page).contains("```sh\n" + beginning);
        int start = page.indexOf("```sh\n" + beginning) + "```sh\n".length();
        return page.substring(start, page.indexOf("```", start));
    }

    /** The sorted rows of all tables but the history of migrations, which each database has for itself. */
    private static Map<String, List<List<String>>> rows(Connection database) throws SQLException {
        Map<String, List<List<String>>> tables = new TreeMap<>();
        try (ResultSet names = database.getMetaData().getTables(null, null, "%", new String[] {"TABLE"})) {
            while (names.next()) {
                tables.put(names.getString("TABLE_NAME"), new ArrayList<>());
            }
        }
        tables.remove("schema_history");
        for (Map.Entry<String, List<List<String>>> table : tables.entrySet()) {
            try (Statement statement = database.createStatement();
                    ResultSet row = statement.executeQuery("SELECT * FROM " + table.getKey())) {
                while (row.next()) {
                    table.getValue().add(values(row));
                }
            }
            table.getValue().sort((one, other) -> one.toString().compareTo(other.toString()));
        }
        return tables;
    }

    private static List<String> values(ResultSet row) throws SQLException {
        List<String> values = new ArrayList<>();
        for (int column = 1; column <= row.getMetaData().getColumnCount(); column++) {
            Object value = row.getObject(column);
            // SQLite has numbers for booleans
            Object same = value instanceof Boolean yes ? Integer.valueOf(yes ? 1 : 0) : value;
            values.add(
                    same instanceof byte[] bytes
                            ? HexFormat.of().formatHex(bytes)
                            : same == null ? null : same.toString());
        }
        return values;
    }
}
