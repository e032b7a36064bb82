package io.tocsin.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.FreePorts;
import io.tocsin.Slow;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.store.PostgresServer;
import io.tocsin.store.PostgresSettings;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The present version carries on from the backup and the shared database that a869089e wrote by {@code upgrade/store.sh}. */
class ReleasedStoresTest {
    private static final Path RELEASED = PackagedJar.PROJECT.resolve("src/test/resources/upgrade/a869089e");
    private static final String EDITED = "threshold/memory.drl";

    @TempDir
    Path folder;

    private Path rules;

    @BeforeEach
    void installUneditedRules() throws IOException {
        rules = folder.resolve("rules");
        for (String file : List.of(EDITED, "threshold/external.drl", "routing/log.drl")) {
            Files.createDirectories(rules.resolve(file).getParent());
            Files.copy(RELEASED.resolve("rules").resolve(file), rules.resolve(file));
        }
    }

    @Test
    void backupIsRestored() throws IOException {
        try (LocalAppliance tocsin = aMinuteLater()) {
            PackagedJar.Result restored = LocalAppliance.command(
                    Map.of(),
                    "restore",
                    RELEASED.resolve("backup.zip").toString(),
                    "--config",
                    folder.resolve("tocsin.yaml").toString(),
                    "--rules",
                    rules.toString(),
                    "--data",
                    tocsin.data().toString());
            assertThat(restored.code()).as(restored.all()).isZero();

            assertCarriesOn(tocsin.start());
        }
    }

    @Test
    @Slow
    void newMemberTakesOverAlertsAndSharedRules() throws IOException, SQLException {
        PostgresSettings database = PostgresServer.emptyDatabase();
        try (Connection connection = PostgresServer.connect(database);
                Statement sql = connection.createStatement()) {
            sql.execute(Files.readString(RELEASED.resolve("postgresql.sql")));
        }
        // a member that lists no other would follow its own files
        try (LocalAppliance tocsin = aMinuteLater().clustered(FreePorts.free())) {
            tocsin.set("store.url=postgresql://" + PostgresServer.USER + ":any@127.0.0.1:" + database.port() + "/"
                    + database.database());

            assertCarriesOn(tocsin.start());
        }
    }

    private LocalAppliance aMinuteLater() throws IOException {
        Instant stored = Instant.parse(
                Files.readString(RELEASED.resolve("stored-at.txt")).strip());
        Clock system = Clock.systemUTC();
        return new LocalAppliance(folder, rules)
                .withClock(Clock.offset(system, Duration.between(system.instant(), stored.plusSeconds(60))));
    }

    private static void assertCarriesOn(LocalAppliance tocsin) {
        await().untilAsserted(() -> assertThat(tocsin.http()
                        .get("/api/v1/rule-files")
                        .json()
                        .getJsonObject("files")
                        .getString(EDITED))
                .contains("> 87"));
        assertThat(tocsin.run("alerts").out()).contains("silenced by bob");
        assertThat(tocsin.run("silence", "list").out()).contains("new kernel");
        JsonObject taken = tocsin.http().alerts("&node=db-1").get(0);
        assertThat(taken.getMap()).containsEntry("acknowledged_by", "ann").containsEntry("ack_message", "on it");

        PackagedJar.Result withdrawn = tocsin.run("unack", taken.getString("id"));

        assertThat(withdrawn.code()).as(withdrawn.all()).isZero();
        assertThat(tocsin.http().alert(taken.getString("id")).getString("state"))
                .isEqualTo("firing");
    }
}
