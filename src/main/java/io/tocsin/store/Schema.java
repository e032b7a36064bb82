package io.tocsin.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.MigrationInfo;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.flywaydb.core.api.exception.FlywayValidateException;
import org.flywaydb.database.postgresql.PostgreSQLConfigurationExtension;

/** Migrates the schema of a database with the scripts under {@code db/migration}. */
final class Schema {
    /** The table of applied scripts. */
    static final String HISTORY = "schema_history";

    /** The first script of every database of Tocsin. */
    static final String BEGINNING = "V1__store.sql";

    /** The tables of a database to which only the first script is applied. */
    static final Set<String> FIRST_TABLES = Set.of(
            HISTORY,
            "alert",
            "diagnostic",
            "life",
            "notification",
            "owner",
            "rule",
            "rule_set",
            "source",
            "transition");

    private static final String APPLIED =
            "SELECT version, description, type, checksum, success FROM " + HISTORY + " ORDER BY installed_rank";

    /** All scripts in their order, each with Flyway's checksum. A released script never changes. */
    static final List<String> SCRIPTS = List.of(
            BEGINNING + " 80674569",
            "V2__rules_and_mutes.sql -1042371928",
            "V3__holders.sql 1029349639",
            "V4__audit.sql -1509969689",
            "V5__diagnostics.sql 138242352",
            "V6__routed.sql -680835095",
            "V7__urgency.sql 1588852074",
            "V8__rule_files.sql 1781739369",
            "V9__packed_alerts.sql 277761736",
            "V10__silence.sql -807841518",
            "V11__checkin.sql 687625658",
            "V12__takeover.sql -473962686",
            "V13__used_link.sql 2024132393",
            "V14__life_floor.sql 623289311",
            "V15__reason.sql 1423629471",
            "V16__service_incident.sql -1765568165",
            "V17__oncall.sql -177961584",
            "V18__normal_and_unreported.sql -1400547668",
            "V19__scrape_job.sql -1461838059",
            "V20__push.sql 1284716220",
            "V21__phone_log.sql 697861377",
            "V22__node_labels.sql -1543254349",
            "V23__document.sql -866456939",
            "V24__series_state.sql -994180533",
            "V25__note.sql 1602328548",
            "V26__reports.sql 1556196904",
            "V27__rule_language.sql 665591629",
            "V28__kept_alerts.sql -119545190",
            "V29__probe_history.sql 1058557077",
            "V30__ended_outages.sql 2093178940",
            "V31__lasting_readings.sql -209675531",
            "V32__draining_windows.sql 504972733",
            "V33__edited_silences.sql 1060792276",
            "V34__circumstances.sql 1928172820",
            "V35__alerts_by_node.sql -994751080");

    /** The version of the newest script. */
    static final int VERSION = SCRIPTS.size();

    private Schema() {}

    /**
     * Whether all scripts are applied, and no others, so that {@link #migrate} has nothing to do. Flyway itself takes a few
     * hundred milliseconds in a new process to find that out.
     *
     * @param connection commits automatically
     */
    static boolean isCurrent(Connection connection) {
        List<String> applied = new ArrayList<>();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(APPLIED)) {
            while (row.next()) {
                boolean done = row.getBoolean("success") && "SQL".equals(row.getString("type"));
                String script = "V" + row.getString("version") + "__"
                        + row.getString("description").replace(' ', '_') + ".sql";
                applied.add(done ? script + " " + row.getInt("checksum") : "unfinished");
            }
        } catch (SQLException unreadable) {
            // a new database has no history; the migration reports any other fault
            return false;
        }
        return applied.equals(SCRIPTS);
    }

    /**
     * Applies the missing scripts in one transaction, so a failure or a kill leaves the database to the version that it had.
     *
     * @param name the database's name in messages
     * @param settings statements that set up each connection; may be empty
     * @throws StoreException if the schema is of a newer version, was changed by hand, or cannot be migrated
     */
    static void migrate(DataSource database, String name, String settings) {
        try {
            Flyway flyway = flyway(database, settings);
            refuseNewer(flyway, name);
            flyway.migrate();
        } catch (FlywayException fault) {
            List<String> leftovers = SqlErrors.contradictsSchema(fault) ? LeftoverTables.of(database) : List.of();
            String hint = leftovers.isEmpty()
                    ? hint(fault)
                    : "it has tables of a later version than its own, as pg_restore --clean leaves them;"
                            + " make a dump, run this in psql, and start again: DROP TABLE "
                            + String.join(", ", leftovers) + ";";
            throw new StoreException(
                    name + ": the schema cannot be migrated (" + SqlErrors.text(fault) + "): " + hint, fault);
        }
    }

    private static Flyway flyway(DataSource database, String settings) {
        FluentConfiguration configuration = Flyway.configure(Schema.class.getClassLoader());
        // with its default lock, Flyway writes the history in another transaction than the tables
        configuration
                .getConfigurationExtension(PostgreSQLConfigurationExtension.class)
                .setTransactionalLock(false);
        return configuration
                .dataSource(database)
                .locations("classpath:db/migration")
                .table(HISTORY)
                .group(true)
                .callbacks(new AfterConnect(settings))
                .loggers(QuietFlywayLog.class.getName())
                .load();
    }

    /** Sets up each connection. */
    private record AfterConnect(String settings) implements Callback {
        @Override
        public boolean supports(Event event, Context context) {
            return event == Event.AFTER_CONNECT && !settings.isEmpty();
        }

        @Override
        public boolean canHandleInTransaction(Event event, Context context) {
            return true;
        }

        @Override
        public void handle(Event event, Context context) {
            try (Statement statement = context.getConnection().createStatement()) {
                statement.execute(settings);
            } catch (SQLException fault) {
                throw new FlywayException("a connection cannot be set up", fault);
            }
        }

        @Override
        public String getCallbackName() {
            return "settings";
        }
    }

    /** What to do. Only a database that contradicts its own history needs a backup. */
    private static String hint(FlywayException fault) {
        if (SqlErrors.locked(fault)) {
            return "close other programs that use it";
        }
        if (fault instanceof FlywayValidateException) {
            return "another build of Tocsin has created it, or " + HISTORY
                    + " was changed by hand; start that build, or restore a backup";
        }
        return SqlErrors.contradictsSchema(fault)
                ? "the tables are not those of the version in " + HISTORY
                        + ", so they were changed by hand; restore a backup"
                : "the database is as before; remove the cause and start again";
    }

    /**
     * Checks the version of a database without changing it.
     *
     * @throws StoreException if its schema is of a newer version, or has none
     */
    static void refuseNewer(DataSource database, String name) {
        try {
            refuseNewer(flyway(database, ""), name);
        } catch (FlywayException fault) {
            throw new StoreException(name + ": the schema cannot be read (" + SqlErrors.text(fault) + ")", fault);
        }
    }

    private static void refuseNewer(Flyway flyway, String name) {
        MigrationInfo[] all = flyway.info().all();
        Optional<MigrationInfo> newer = Arrays.stream(all)
                .filter(info -> info.getState().isApplied() && !info.getState().isResolved())
                .reduce((before, after) -> after);
        if (newer.isPresent()) {
            String known = Arrays.stream(all)
                    .filter(info -> info.getState().isResolved())
                    .map(info -> info.getVersion().toString())
                    .reduce("0", (before, after) -> after);
            throw new StoreException(
                    name + " has schema version " + newer.get().getVersion() + ", this version of Tocsin knows up to "
                            + known + ": start the newer version, or restore a backup made before it",
                    null);
        }
    }
}
