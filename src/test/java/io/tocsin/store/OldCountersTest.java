package io.tocsin.store;

import static io.tocsin.store.SampleTransactions.T0;
import static io.tocsin.store.SampleTransactions.change;
import static io.tocsin.store.SampleTransactions.done;
import static io.tocsin.store.SampleTransactions.life;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.AlertState;
import io.tocsin.tracking.StoredAlert;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Keys that had an alert once cost a start nothing, and their counters are deleted. */
@Execution(ExecutionMode.CONCURRENT)
class OldCountersTest {
    /** More than are loaded. */
    private static final int KEYS = 10_001;

    private static final String FILL = """
        INSERT INTO life (cluster, alert_type, subject, lives)
        WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < %d)
        SELECT '%s', 'memory_usage', 'pod-' || i, 1 + i %% 3 FROM n\
        """;

    /** {@link OnPostgresTest} sets the other kind. */
    TestDatabase backing = TestDatabase.SQLITE;

    @TempDir
    Path data;

    private void execute(String... statements) throws SQLException {
        try (Connection connection = backing.connect(data);
                Statement statement = connection.createStatement()) {
            for (String one : statements) {
                statement.execute(one);
            }
        }
    }

    private long counters() throws SQLException {
        try (Connection connection = backing.connect(data);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT COUNT(*) FROM life")) {
            row.next();
            return row.getLong(1);
        }
    }

    @Test
    void countersOfAnEarlierVersionAreNotLoadedIfThereAreMany() throws SQLException {
        try (Store store = backing.open(data)) {
            store.claim("main");
            store.claim("small");
        }
        try (Connection connection = backing.connect(data)) {
            Version7.restore(connection);
        }
        execute(FILL.formatted(KEYS, "main"), FILL.formatted(1, "small"));

        try (Store store = backing.open(data)) {
            ClusterSnapshot main = store.claim("main");
            assertThat(main.lives()).isEmpty();
            assertThat(main.lifeFloor()).isEqualTo(3);
            assertThat(store.claim("small").lives()).hasSize(1);
            assertThat(store.claim("small").lifeFloor()).isZero();

            assertThat(store.purge(T0)).isEqualTo(KEYS);
            assertThat(counters()).isEqualTo(1);
            assertThat(store.claim("main").lifeFloor()).isEqualTo(3);
        }
    }

    @Test
    void countersUpToTheFloorAreNeitherLoadedNorKept() throws SQLException {
        StoredAlert first = life("main", "n1", 4, 9, AlertState.RESOLVED);
        StoredAlert second = life("main", "n2", 6, 9, AlertState.FIRING);
        try (Store store = backing.open(data)) {
            long epoch = store.claim("main").epoch();
            done(store.commit(SampleTransactions.of("main", epoch, change(first))));
            done(store.commit(StoreFixtures.transaction(
                    "main", epoch, T0, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), 5)));
            done(store.commit(SampleTransactions.of("main", epoch, change(second))));

            ClusterSnapshot restored = store.claim("main");
            assertThat(restored.lifeFloor()).isEqualTo(5);
            assertThat(restored.lives()).isEqualTo(Map.of(second.alert().key(), 6L));
            assertThat(store.purge(T0)).isEqualTo(1);
            assertThat(store.claim("main").lives()).isEqualTo(restored.lives());
        }
    }

    @Test
    void retiredClusterKeepsNoCounter() throws SQLException {
        try (Store store = backing.open(data)) {
            long epoch = store.claim("main").epoch();
            done(store.commit(
                    SampleTransactions.of("main", epoch, change(life("main", "n1", 4, 9, AlertState.RESOLVED)))));
            done(store.retire("main", epoch));
            assertThat(store.purge(T0)).isEqualTo(1);
            assertThat(counters()).isZero();
            assertThat(store.claim("main").lifeFloor()).isEqualTo(4);
        }
    }
}
