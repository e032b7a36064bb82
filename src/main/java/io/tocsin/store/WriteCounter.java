package io.tocsin.store;

import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.files.PrivateFiles;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Counts the transactions of this member in a row of PostgreSQL, as a part of each of them. The row has a lower count than the
 * member only if the database has lost a transaction that it had confirmed. Restarts, failovers, clocks and other members cannot
 * cause that. The count is also saved in the data folder, so that the next start can compare it.
 */
final class WriteCounter {
    private static final Logger LOG = LoggerFactory.getLogger(WriteCounter.class);

    /** The file in the data folder. It holds a random id of that folder, the member's address and the count, one on each line. */
    private static final String FILE = "store-writes";

    private static final Pattern SAVED = Pattern.compile("([0-9a-f-]{36})\n(.*)\n(\\d{1,18})\n");
    private static final int LONGEST_FILE = 1024;

    // the document is the time of the last transaction, in seconds by the server's clock
    private static final String ADD = """
            INSERT INTO document (kind, name, document, version)
            VALUES ('write_count', ?, floor(extract(epoch FROM now()))::text, ?)
            ON CONFLICT (kind, name) DO UPDATE SET document = excluded.document, version = document.version + excluded.version
            RETURNING version""";
    private static final String READ = "SELECT version, document FROM document WHERE kind = 'write_count' AND name = ?";
    private static final String DELETE_OLD = """
            DELETE FROM document
            WHERE kind = 'write_count' AND document < floor(extract(epoch FROM now() - interval '90 days'))::text""";

    private final Path file;
    private final String folderId;
    private final String place;

    /** The count that the file had at the start; 0 if it had none for this address. */
    private final long beforeStart;

    private volatile long confirmed;

    /**
     * The row as the database has it.
     *
     * @param count 0 if there is no row
     * @param at the time of the last transaction, to the second; null if there is no row
     */
    record Stored(long count, Instant at) {}

    /** Continues the count of a data folder. A copy of the folder on a member with another address has a count of its own. */
    WriteCounter(Path data, String place) {
        this.file = data.resolve(FILE);
        this.place = place;
        Matcher saved = SAVED.matcher(read(file));
        boolean continues = saved.matches() && saved.group(2).equals(place);
        this.folderId = continues ? saved.group(1) : UUID.randomUUID().toString();
        this.beforeStart = continues ? Long.parseLong(saved.group(3)) : 0;
    }

    private static String read(Path file) {
        try (InputStream in = Files.newInputStream(file)) {
            return new String(in.readNBytes(LONGEST_FILE), StandardCharsets.UTF_8);
        } catch (IOException none) {
            // the first start has no file
            return "";
        }
    }

    /** The count after the last commit of this process; 0 before the first. */
    long confirmed() {
        return confirmed;
    }

    /** Adds to the count in the open transaction, and returns the sum. */
    long add(Connection connection, long transactions) throws SQLException {
        return StatementBatch.first(connection, ADD, row -> row.getLong(1), folderId, transactions)
                .orElseThrow();
    }

    /** The transaction with this count has committed. */
    void confirm(long count) {
        confirmed = count;
    }

    Stored stored(Connection connection) throws SQLException {
        return StatementBatch.first(
                        connection,
                        READ,
                        row -> new Stored(row.getLong(1), Instant.ofEpochSecond(row.getLong(2))),
                        folderId)
                .orElse(new Stored(0, null));
    }

    /** Whether the database has lost transactions of an earlier run. One without the row is another database, not an older one. */
    boolean lostBeforeStart(Stored stored) {
        return stored.count > 0 && stored.count < beforeStart;
    }

    /** Deletes the rows of members that have been gone for months. */
    static void deleteOld(Connection connection) throws SQLException {
        StatementBatch.update(connection, DELETE_OLD);
    }

    /** Saves the count in the data folder. A file that is torn or out of date can hide a loss, but never suggests one. Blocks. */
    synchronized void save() {
        try {
            if (confirmed > 0) {
                PrivateFiles.write(file, folderId + "\n" + place + "\n" + confirmed + "\n");
            }
        } catch (IOException fault) {
            LOG.debug("{} is not written: {}", file, FileErrors.reason(fault));
        }
    }
}
