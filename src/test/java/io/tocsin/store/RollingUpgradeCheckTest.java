package io.tocsin.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.Slow;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** This version does not migrate a database under a running member of a release before 0.4.0. */
@Slow
class RollingUpgradeCheckTest {
    private final PostgresSettings database = PostgresServer.emptyDatabase();
    private final Postgres postgres = new Postgres(database);
    private final ScheduledExecutorService member = Executors.newSingleThreadScheduledExecutor();

    @AfterEach
    void stopMember() {
        member.close();
    }

    /** These are the schemas of 0.1.0, whose heartbeats name none, and of 0.3.0. */
    @ParameterizedTest
    @ValueSource(ints = {7, 31})
    void startIsRefusedUntilTheOldMemberHasStopped(int schema) throws SQLException {
        runMember(schema);

        assertThatThrownBy(postgres::prepare)
                .isInstanceOf(StoreException.class)
                .hasMessageContainingAll("on 10.0.0.2:5701,", "upgrade all members to 0.4.0 first");
        try (Connection connection = PostgresServer.connect(database)) {
            assertThat(StatementBatch.query(connection, "SELECT 1 FROM " + Schema.HISTORY, _ -> true))
                    .hasSize(schema);
        }

        // its heartbeat stays behind, as after a kill
        stopMember();
        assertMigrates();
    }

    @Test
    void memberOfTheOldestSupportedReleaseMayRunOn() throws SQLException {
        runMember(RollingUpgradeCheck.OLDEST_SCHEMA);

        assertMigrates();
    }

    private void assertMigrates() throws SQLException {
        postgres.prepare();
        try (Connection connection = PostgresServer.connect(database)) {
            assertThat(Schema.isCurrent(connection)).isTrue();
        }
    }

    private void runMember(int schema) {
        Flyway.configure()
                .dataSource(postgres.readers())
                .table(Schema.HISTORY)
                .target(Integer.toString(schema))
                .load()
                .migrate();
        execute("INSERT INTO holder (name, place, beat, at) VALUES ('10.0.0.2:5701#0', '10.0.0.2:5701', 1, 0)");
        if (schema > 7) {
            execute("UPDATE holder SET schema_version = " + schema);
        }
        member.scheduleWithFixedDelay(
                () -> execute("UPDATE holder SET beat = beat + 1"),
                0,
                SharedStoreMode.EVERY.toMillis(),
                TimeUnit.MILLISECONDS);
    }

    private void execute(String sql) {
        try (Connection connection = PostgresServer.connect(database)) {
            StatementBatch.update(connection, sql);
        } catch (SQLException fault) {
            throw new IllegalStateException(fault);
        }
    }
}
