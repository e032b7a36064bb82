package io.tocsin.it.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.store.PostgresServer;
import io.tocsin.store.PostgresSettings;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * A short run of {@code bench cluster} has the documented output and leaves nothing behind. It takes minutes, so it
 * needs {@code -Dtocsin.figures=true}.
 */
@EnabledIfSystemProperty(named = "tocsin.figures", matches = "true")
@Slow
class MembersBenchIT {
    private static final int KILLS = 1;

    @TempDir
    Path folder;

    private final PostgresSettings server = PostgresServer.database();

    @Test
    void clusterBenchCountsIncidentsAndDropsItsDatabase() throws Exception {
        String store =
                "postgresql://" + PostgresServer.USER + ":any@127.0.0.1:" + server.port() + "/" + server.database();
        BenchRun run = new BenchRun(
                folder,
                "cluster",
                "--store",
                store,
                "--only",
                "takeover,throughput",
                "--kills",
                Integer.toString(KILLS),
                "--freezes",
                "0",
                "--seconds",
                "1");
        assertThat(run.machine().getString("postgresql")).matches("\\d+\\.\\d+");
        Map<String, JsonObject> results = run.results();
        assertThat(results)
                .containsOnlyKeys(
                        "takeover", "lost", "doubled", "early", "repeated", "alone", "three", "apart", "forwarding");

        JsonObject takeover = results.get("takeover");
        assertThat(takeover.getInteger("kills")).isEqualTo(KILLS);
        // a takeover waits until the owner's heartbeat has been missing for the settle time
        assertThat(takeover.getDouble("p50_ms")).isBetween(500.0, takeover.getDouble("p99_ms"));

        JsonObject lost = results.get("lost");
        // two a second while members start and end, and one for each kill
        assertThat(lost.getInteger("accepted")).isGreaterThan(KILLS);
        assertThat(lost.getInteger("opened")).isEqualTo(lost.getInteger("accepted"));
        assertThat(lost.getInteger("count")).isZero();
        assertThat(results.get("doubled").getInteger("count")).isZero();
        assertThat(results.get("early").getInteger("count")).isZero();

        assertThat(results.get("alone").getLong("per_sec")).isPositive();
        assertThat(results.get("three").getLong("per_sec")).isPositive();
        assertThat(results.get("forwarding").getLong("forwarded_cpu_ns")).isPositive();
        assertThat(databases()).as("databases of a bench").isZero();
    }

    private int databases() throws SQLException {
        try (Connection connection = PostgresServer.connect(server);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT count(*) FROM pg_database WHERE datname LIKE 'tocsin_bench_%'")) {
            row.next();
            return row.getInt(1);
        }
    }
}
