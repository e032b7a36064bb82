package io.tocsin.store;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * The database and the data directory; section {@code store} of the configuration.
 *
 * @param url {@code sqlite:FILE}, absolute or relative to the working directory, null or empty for {@code tocsin.db} in
 *     the data directory; {@code postgresql://user@host:5432/database} if there is a server; never with a password
 * @param data the directory for all files that Tocsin writes
 * @param degradedAfter how long the store is unavailable before alerts are sent without being stored
 * @param server the PostgreSQL database; null for SQLite
 * @param keep how long entries are kept
 */
public record StoreSettings(
        String url, Path data, Duration degradedAfter, PostgresSettings server, RetentionSettings keep) {
    /** The default of {@link #degradedAfter}. */
    public static final Duration DEGRADED_AFTER = Duration.ofSeconds(5);

    /** An SQLite file, with the default {@link #degradedAfter} and retention. */
    public static StoreSettings sqlite(String url, Path data) {
        return new StoreSettings(url, data, DEGRADED_AFTER, null, RetentionSettings.DEFAULT);
    }

    /** A database of a PostgreSQL server. */
    public static StoreSettings of(PostgresSettings server, Path data, Duration degradedAfter) {
        return new StoreSettings(server.url(), data, degradedAfter, server, RetentionSettings.DEFAULT);
    }

    /** Whether several members can share the database. */
    public boolean shared() {
        return server != null;
    }

    /** The address for PostgreSQL's own programs, with its encryption and without a password; empty for SQLite. */
    public Optional<String> libpqUrl() {
        return Optional.ofNullable(server).map(PostgresSettings::libpqUrl);
    }
}
