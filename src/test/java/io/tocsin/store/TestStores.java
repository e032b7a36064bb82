package io.tocsin.store;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.model.Telemetry;
import io.tocsin.store.kept.Diagnostics;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;

/** Stores for tests of other packages. */
public final class TestStores {
    private static final Clock CLOCK = Clock.fixed(Instant.parse("2026-01-01T00:00:00Z"), ZoneOffset.UTC);

    private TestStores() {}

    /** SQLite in a folder, which is created. */
    public static SqlStore sqlite(Path folder) {
        return sqlite(folder, CLOCK);
    }

    /** The same with the test's own clock. */
    public static SqlStore sqlite(Path folder, Clock clock) {
        SqliteTemplate.copyTo(folder);
        return SqlStore.open(StoreSettings.sqlite(null, folder), new SimpleMeterRegistry(), clock);
    }

    /** Has the holder of a cluster in SQLite claim it again, in a way that its process does not know of. */
    public static void claimUnnoticed(Path folder, String cluster) throws SQLException {
        try (Connection connection = TestDatabase.SQLITE.connect(folder);
                PreparedStatement claim = connection.prepareStatement(
                        "UPDATE owner SET epoch = epoch + 1, released = 0 WHERE cluster = ?")) {
            claim.setString(1, cluster);
            claim.execute();
        }
    }

    /** Whether a process holds a cluster in SQLite. */
    public static boolean isHeld(Path folder, String cluster) throws SQLException {
        try (Connection connection = TestDatabase.SQLITE.connect(folder);
                PreparedStatement select =
                        connection.prepareStatement("SELECT 1 FROM owner WHERE cluster = ? AND released = 0")) {
            select.setString(1, cluster);
            try (ResultSet row = select.executeQuery()) {
                return row.next();
            }
        }
    }

    /** The newest diagnostics; null for any cluster or type. */
    public static List<Telemetry> diagnostics(Store store, String cluster, String type, int limit) {
        return store
                .history()
                .diagnostics(new Diagnostics.Query(cluster, type, null, null, null, limit))
                .diagnostics()
                .stream()
                .map(Diagnostics.Entry::telemetry)
                .toList();
    }
}
