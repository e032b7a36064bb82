package io.tocsin.store;

import io.tocsin.model.Text;
import io.tocsin.platform.files.PrivateFiles;
import io.tocsin.platform.log.LogFamily;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteConnection;
import org.sqlite.SQLiteDataSource;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.core.DB;

/**
 * The file of an open SQLite database, and the place where it belongs. The file can be deleted or replaced while it is open,
 * and a start or a claim can find that it cannot be written. The database then goes on with what it has, and is written to
 * its place as soon as that is possible. If another program writes over the file, the content is lost, and the store is
 * unavailable until a restart. For the write thread, except where a method says otherwise.
 */
final class SqliteFile {
    private static final Logger LOG = LoggerFactory.getLogger(SqlStore.class);
    private static final int MOST_TIMES = 5;
    private static final long RETRY_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long SPARE = 16 << 20;

    /** An empty database has 200 kB. */
    private static final long LEAST_SPACE = 1 << 20;

    private final DatabaseFiles place;
    private final long spare;
    private volatile String problem;
    private DataLock lock;
    private Runnable moved = () -> {};
    private SQLiteDataSource source;
    private Runnable prepare;

    /** Keeps the content of a deleted file; the other connections may be closed. */
    private Connection anchor;

    /**
     * A read-only connection to the file in its place after a {@linkplain #moveToTemporary move}; else null. Without it the last
     * reader to close would move the journal into that file, and a copy of a file that has changed is not put back.
     */
    private Connection keepsUnchanged;

    /** What identifies the files in their place while they are open; null if the system has no such thing. */
    private Object fileKey;

    private Object journalKey;

    /** Notices that the file is written over; null if that is not watched. */
    private OverwriteDetector detector;

    private boolean overwritten;

    /** Where the database is while its place cannot be written; null if it is in its place. */
    private volatile TemporaryDatabase temporary;

    private long retryAt = System.nanoTime();

    /** How often the database was written anew. */
    private int written;

    SqliteFile(Path place) {
        this(place, SPARE);
    }

    /** {@code spare} bytes must stay free beside a {@link TemporaryDatabase}. */
    SqliteFile(Path place, long spare) {
        this.place = new DatabaseFiles(place);
        this.spare = spare;
    }

    /** The directory where the database belongs, which only one process may use. */
    Path directory() {
        return place.main().toAbsolutePath().getParent();
    }

    /** The files that connections open. Any thread may ask. */
    DatabaseFiles inUse() {
        TemporaryDatabase other = temporary;
        return other == null ? place : other.files();
    }

    /** Why the database is not in its place, for people; null if it is. Any thread may ask. */
    String problem() {
        return problem;
    }

    /** Takes over the lock on {@link #directory}, before {@link #open}. */
    void lockedBy(DataLock directory) {
        lock = directory;
    }

    /** Calls back when connections must be opened again. */
    void onMoved(Runnable listener) {
        moved = listener;
    }

    /**
     * Opens the first of these that can be used: the {@link TemporaryDatabase} of an ended process, the file in its place, or a
     * new temporary database if that place cannot be written. Monitoring starts on a full disk, as it goes on with one.
     *
     * @param prepare checks and migrates the files {@link #inUse}, or throws a {@link StoreException}
     * @param connections for reading; they follow the file from now on
     */
    void open(Runnable prepare, SQLiteDataSource connections) throws SQLException {
        this.source = connections;
        this.prepare = prepare;
        boolean resumed = resumeTemporary();
        if (!resumed) {
            try {
                prepare.run();
            } catch (StoreException fault) {
                beginTemporary(fault);
            }
        }
        connect();
        if (resumed && displaced()) {
            putBack();
        }
        // the journal may have room for the writes of the start, but not for long
        if (isFull()) {
            moveToTemporary("its disk is full", false);
        }
    }

    private boolean resumeTemporary() {
        temporary = TemporaryDatabase.ofEndedProcess(place.main()).orElse(null);
        if (temporary == null) {
            return false;
        }
        try {
            prepare.run();
            keptElsewhere("the folder of " + place + " could not be written before");
        } catch (StoreException damaged) {
            LOG.warn(
                    LogFamily.ACTION,
                    "⚠️ store {}: what an ended process has kept in {} cannot be used: {}",
                    Text.clean(place.toString()),
                    inUse(),
                    SqlErrors.text(damaged));
            temporary.leave();
            temporary = null;
        }
        return temporary != null;
    }

    /** Throws the fault of the file in its place if a temporary database does not help. */
    private void beginTemporary(StoreException fault) {
        boolean full = isFull();
        if (!full && !(SqlErrors.unwritable(fault) && Files.isDirectory(directory()))) {
            throw fault;
        }
        try {
            temporary = TemporaryDatabase.create(place.main(), spare);
            prepare.run();
        } catch (IOException | StoreException again) {
            deleteTemporary();
            fault.addSuppressed(again);
            throw fault;
        }
        keptElsewhere(full ? diskIsFull() : fault.getMessage());
    }

    /**
     * Goes on with a temporary copy, as the open file cannot be written. A file that has its journal opens without new space, so
     * often only a write tells. The connection of the write thread must be closed.
     *
     * @param mayBeEmpty whether an empty database will do if there is no room for a copy
     * @return false if nothing has changed, as the database is elsewhere already, or cannot be copied
     */
    boolean moveToTemporary(String why, boolean mayBeEmpty) {
        if (temporary != null || displaced()) {
            return false;
        }
        Connection former = anchor;
        try {
            SQLiteDataSource readOnly = new SQLiteDataSource();
            readOnly.setReadOnly(true);
            readOnly.setUrl(place.url());
            keepsUnchanged = opened(readOnly);
            temporary = mayBeEmpty
                    ? TemporaryDatabase.create(place.main(), spare)
                    : TemporaryDatabase.copyOf(place.main(), spare);
            prepare.run();
            connect();
        } catch (IOException | SQLException | StoreException again) {
            deleteTemporary();
            source.setUrl(place.url());
            releaseOriginal();
            LOG.warn(
                    LogFamily.FAILURE,
                    "❌ store {} cannot go on with a temporary copy: {}",
                    Text.clean(place.toString()),
                    SqlErrors.text(again));
            return false;
        }
        close(former);
        moved.run();
        // a quota or a broken disk does not show in the free space
        retryAt = System.nanoTime() + RETRY_NANOS;
        keptElsewhere(isFull() ? diskIsFull() : place + " cannot be written: " + why);
        return true;
    }

    private void releaseOriginal() {
        close(keepsUnchanged);
        keepsUnchanged = null;
    }

    private static void close(Connection connection) {
        try {
            if (connection != null) {
                connection.close();
            }
        } catch (SQLException fault) {
            LOG.error(LogFamily.FAILURE, "❌ {}", SqlErrors.text(fault));
        }
    }

    private String diskIsFull() {
        return "the disk of data folder " + directory() + " is full";
    }

    /** On a full disk a migration fails with misleading errors, so the space itself is asked for. */
    private boolean isFull() {
        try {
            FileStore disk = Files.getFileStore(directory());
            // some file systems report no size at all
            return disk.getTotalSpace() > 0 && disk.getUsableSpace() < LEAST_SPACE;
        } catch (IOException none) {
            return false;
        }
    }

    private void keptElsewhere(String why) {
        problem = why + "; until then alerts are kept in " + inUse()
                + ", and are lost if this host or container restarts; they move back once twice their size is free";
    }

    private void deleteTemporary() {
        if (temporary != null) {
            temporary.delete();
            temporary = null;
        }
    }

    /** Opens the files {@link #inUse}, and notes what identifies them. */
    private void connect() throws SQLException {
        source.setUrl(inUse().url());
        try {
            if (detector != null) {
                detector.close();
            }
            // only the process that has locked the directory marks the file
            detector = lock != null && temporary == null ? new OverwriteDetector(place.main()) : null;
        } catch (IOException unreadable) {
            throw new SQLException(place + " cannot be read: " + SqlErrors.text(unreadable), unreadable);
        }
        anchor = opened(source);
        // some network file systems name a file differently each time: it must not be written anew for ever
        fileKey = written < MOST_TIMES ? DataLock.key(place.main()) : null;
        journalKey = DataLock.key(place.journal());
        // marks the file before another program can write over it
        overwritten = detector != null && detector.isOverwritten(anchor);
    }

    /** A connection that has opened the journal, too. */
    private static Connection opened(SQLiteDataSource source) throws SQLException {
        Connection connection = source.getConnection();
        try (Statement statement = connection.createStatement()) {
            statement.execute("SELECT 1 FROM sqlite_master LIMIT 1");
            return connection;
        } catch (SQLException fault) {
            connection.close();
            throw fault;
        }
    }

    /** Whether the open database is not where it belongs, and {@link #putBack} has something to do. */
    boolean displaced() {
        if (anchor == null || overwritten) {
            return overwritten;
        }
        if (temporary != null) {
            return System.nanoTime() - retryAt >= 0 && writable();
        }
        boolean gone = fileKey != null
                && !(fileKey.equals(DataLock.key(place.main()))
                        && Objects.equals(journalKey, DataLock.key(place.journal())));
        overwritten = !gone && detector != null && detector.isOverwritten(anchor);
        return gone || overwritten;
    }

    private boolean writable() {
        try {
            return Files.isWritable(directory())
                    && (Files.notExists(place.main()) || Files.isWritable(place.main()))
                    && Files.getFileStore(directory()).getUsableSpace() > 2 * Files.size(inUse().main()) + LEAST_SPACE;
        } catch (IOException gone) {
            return false;
        }
    }

    /**
     * Writes the database to its place and closes connections to what was there.
     *
     * @throws SQLException if that fails, and the database is nowhere else
     */
    void putBack() throws SQLException {
        if (overwritten) {
            separate(false);
            throw unavailable(
                    " was overwritten while it was open, so that its content is lost: alerts are kept in memory only;"
                            + " restart Tocsin to continue with the present file, or restore a backup",
                    null);
        }
        try {
            write();
        } catch (IOException | SQLException | StoreException fault) {
            String why = SqlErrors.text(fault);
            if (temporary == null) {
                throw unavailable(
                        " was deleted or replaced while it was open, and cannot be created again: " + why, fault);
            }
            keptElsewhere(place + " is not written: " + why);
            retryAt = System.nanoTime() + RETRY_NANOS;
            return;
        }
        if (++written == MOST_TIMES) {
            LOG.warn(
                    LogFamily.ACTION,
                    "⚠️ store {} was created again {} times: it is not checked any more until a restart",
                    Text.clean(place.toString()),
                    MOST_TIMES);
        }
        anchor.close();
        connect();
        moved.run();
    }

    /** Has the state of a lost connection: the write thread tries again, and goes on in degraded mode. */
    private SQLException unavailable(String what, Exception fault) {
        problem = place + what;
        return new SQLException(problem, "08006", fault);
    }

    private void separate(boolean closing) {
        try {
            detector.separate(closing);
        } catch (IOException full) {
            LOG.debug("{} is not separated: {}", place, SqlErrors.text(full));
        }
    }

    /** Writes what the open connection has to the place of the database. */
    private void write() throws IOException, SQLException {
        if (lock != null) {
            lock.renew();
        }
        if (temporary != null) {
            temporary.checkComplete();
        }
        Files.deleteIfExists(place.fresh());
        try {
            // the driver's SQL command for this does not accept every path
            int result = anchor.unwrap(SQLiteConnection.class)
                    .getDatabase()
                    .backup("main", place.fresh().toAbsolutePath().toString(), null);
            if (result != SQLiteErrorCode.SQLITE_OK.code) {
                throw DB.newSQLException(result, "the copy failed");
            }
        } catch (SQLException full) {
            Files.deleteIfExists(place.fresh());
            throw full;
        }
        PrivateFiles.tighten(place.fresh());
        String kept = temporary == null ? moveForeignAside() : "";
        releaseOriginal();
        place.useFresh();
        String why = temporary == null ? "was deleted or replaced while it was open" : "can be written again";
        deleteTemporary();
        problem = null;
        LOG.warn(
                LogFamily.FAILURE,
                "⚠️ store {} {}: it is created again, and nothing is lost{}",
                Text.clean(place.toString()),
                why,
                kept);
    }

    /** Keeps a database that has taken the place of the open one; returns what became of it, in words. */
    private String moveForeignAside() throws IOException {
        if (!isForeign(place.main(), fileKey)) {
            return "";
        }
        Path aside = place.beside(".replaced");
        for (int i = 2; Files.exists(aside); i++) {
            aside = place.beside(".replaced-" + i);
        }
        Files.move(place.main(), aside);
        if (isForeign(place.journal(), journalKey)) {
            Files.move(place.journal(), new DatabaseFiles(aside).journal());
        }
        return "; the other file is " + aside + " now: to use it, stop Tocsin before you put it there";
    }

    private static boolean isForeign(Path file, Object key) {
        return Files.exists(file) && !Objects.equals(key, DataLock.key(file));
    }

    /** Writes the database to its place if it is not there, and closes it. */
    void close() {
        try {
            retryAt = System.nanoTime();
            if (displaced() && !overwritten) {
                putBack();
            }
        } catch (SQLException fault) {
            LOG.error(LogFamily.FAILURE, "❌ {}", SqlErrors.text(fault));
        }
        if (overwritten) {
            separate(true);
        }
        close(anchor);
        releaseOriginal();
        try {
            if (detector != null) {
                detector.close();
            }
        } catch (IOException fault) {
            LOG.error(LogFamily.FAILURE, "❌ {}", SqlErrors.text(fault));
        }
        if (temporary != null) {
            LOG.error(
                    LogFamily.FAILURE,
                    "❌ store {} cannot be written: alerts since the start are in {}; the next start continues with that file,"
                            + " unless this host or container restarts before",
                    Text.clean(place.toString()),
                    inUse());
            temporary.leave();
        }
    }
}
