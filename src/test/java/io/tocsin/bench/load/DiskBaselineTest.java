package io.tocsin.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Severity;
import io.tocsin.store.Store;
import io.tocsin.store.StoreFixtures;
import io.tocsin.store.TestStores;
import io.tocsin.store.Transaction;
import io.tocsin.tracking.StoredAlert;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskBaselineTest {
    private static final Instant T0 = Instant.parse("2026-01-01T00:00:00Z");

    @TempDir
    Path folder;

    @Test
    void allAlertsOfAnOpenStoreAreCopied() throws Exception {
        try (Store store = TestStores.sqlite(folder)) {
            List<Transaction.Change> alerts =
                    IntStream.range(0, 7).mapToObj(DiskBaselineTest::alert).toList();
            store.commit(StoreFixtures.transaction(
                            "main",
                            store.claim("main").epoch(),
                            T0,
                            alerts,
                            List.of(),
                            List.of(),
                            List.of(),
                            List.of(),
                            List.of(),
                            0))
                    .toCompletableFuture()
                    .join();
            assertThat(DiskBaseline.perSec(folder.resolve("tocsin.db"))).isPositive();
        }
        try (Connection copy = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("copy.db"));
                Statement statement = copy.createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT (SELECT COUNT(*) FROM alert), (SELECT COUNT(*) FROM sqlite_master WHERE name = 'alert_newest')")) {
            assertThat(row.getInt(1)).as("alerts").isEqualTo(7);
            assertThat(row.getInt(2)).as("index").isEqualTo(1);
        }
    }

    private static Transaction.Change alert(int number) {
        AlertKey key = new AlertKey("main", "memory_usage", "n" + number);
        StoredAlert life = new StoredAlert(
                AlertBuilder.of(key, T0)
                        .id(key.id(1))
                        .says(Severity.WARNING, "high")
                        .state(AlertState.FIRING)
                        .firedAt(T0)
                        .alert(),
                ModelFixtures.tracking(1, List.of(), null, Set.of(), Set.of()),
                List.of());
        return new Transaction.Change(life, List.of(), false);
    }
}
