package io.tocsin.store;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.ZoneOffset;

/** The kinds of database that a store is tested with. Each data directory has its own database. */
enum TestDatabase {
    SQLITE {
        @Override
        StoreSettings settings(Path data) {
            SqliteTemplate.copyTo(data);
            return StoreSettings.sqlite(null, data);
        }

        @Override
        Connection connect(Path data) throws SQLException {
            return DriverManager.getConnection("jdbc:sqlite:" + data.resolve("tocsin.db"));
        }

        @Override
        String lock() {
            return "UPDATE owner SET beat = beat + 1";
        }
    },
    POSTGRESQL {
        @Override
        StoreSettings settings(Path data) {
            return StoreSettings.of(PostgresServer.database(data), data, StoreSettings.DEGRADED_AFTER);
        }

        @Override
        Connection connect(Path data) throws SQLException {
            return PostgresServer.connect(settings(data).server());
        }

        @Override
        String lock() {
            return "LOCK TABLE owner, alert, notification, holder IN EXCLUSIVE MODE";
        }
    };

    /** The settings for a data directory. */
    abstract StoreSettings settings(Path data);

    /** A plain connection to the database. */
    abstract Connection connect(Path data) throws SQLException;

    /** A statement that blocks other writers, but no readers, until the end of its transaction. */
    abstract String lock();

    /** A session that locks the database until its transaction ends. */
    Connection lockedByAnother(Path data) throws SQLException {
        Connection other = connect(data);
        other.setAutoCommit(false);
        try (Statement statement = other.createStatement()) {
            statement.execute(lock());
        }
        return other;
    }

    /** Opens a store with a fixed clock. */
    SqlStore open(Path data) {
        return open(data, new SimpleMeterRegistry());
    }

    /** Opens a store with a fixed clock and the test's own metrics. */
    SqlStore open(Path data, MeterRegistry registry) {
        return SqlStore.open(settings(data), registry, Clock.fixed(SampleTransactions.T0, ZoneOffset.UTC));
    }
}
