package io.tocsin.store;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** The files of a store, for a backup beside a running process and for a restore while none runs. */
public final class StoreFiles implements AutoCloseable {
    private static final String UNFINISHED = "restore.unfinished";

    private final Path data;
    private final Deque<DataLock> locks = new ArrayDeque<>();

    private StoreFiles(Path data) {
        this.data = data;
    }

    /**
     * Locks the data directory and that of the database until {@link #close}, and creates them if they do not exist.
     *
     * @throws StoreException if another process uses one of them, or it cannot be written
     */
    public static StoreFiles lock(StoreSettings settings) {
        StoreFiles files = new StoreFiles(settings.data());
        try {
            DataLock data = DataLock.of(settings.data());
            files.locks.push(data);
            DataFolder.tighten(settings.data());
            Database.of(settings)
                    .openFile()
                    .map(SqliteFile::directory)
                    .filter(directory -> !data.covers(directory))
                    .ifPresent(directory -> files.locks.push(DataLock.of(directory)));
            files.locks.forEach(DataLock::renew);
            return files;
        } catch (RuntimeException fault) {
            files.close();
            throw fault;
        }
    }

    /** The files that hold the locks. */
    public List<Path> lockFiles() {
        return locks.stream().map(DataLock::file).toList();
    }

    /** The database file of SQLite settings. */
    public static Path database(StoreSettings settings) {
        return Sqlite.of(settings).file();
    }

    /**
     * Writes everything committed so far to another file, while other processes read and write the database.
     *
     * @param settings those of an SQLite file
     * @param copy an empty file
     * @return the file that was copied: {@link #database}, or another one while the directory of that cannot be written
     * @throws StoreException if the database is missing or damaged, or the copy cannot be written
     */
    public static Path copyDatabase(StoreSettings settings, Path copy) {
        Path inForce = TemporaryDatabase.inForce(database(settings));
        new Sqlite(inForce).copyTo(copy);
        return inForce;
    }

    /**
     * Checks the version of a copy and does not migrate it.
     *
     * @param name the copy's name in messages
     * @throws StoreException if its schema is newer than this version of Tocsin
     */
    public static void refuseNewer(Path copy, String name) {
        new Sqlite(copy).refuseNewer(name);
    }

    /** Moves a database, if it exists, with the journals that belong to it. */
    public static void moveDatabase(Path from, Path to) throws IOException {
        for (String part : List.of("", "-wal", "-journal")) {
            Path file = from.resolveSibling(from.getFileName() + part);
            if (Files.exists(file)) {
                Files.move(file, to.resolveSibling(to.getFileName() + part));
            }
        }
        Files.deleteIfExists(new DatabaseFiles(from).index());
    }

    /** Lets no store open in the data directory before {@link #endRestore}, even if this process is killed. */
    public void beginRestore() throws IOException {
        if (!Files.exists(unfinished())) {
            Files.createFile(unfinished());
        }
    }

    /** The files are complete. */
    public void endRestore() throws IOException {
        Files.deleteIfExists(unfinished());
    }

    /**
     * Checks that the files are complete.
     *
     * @throws StoreException if a restore was interrupted
     */
    static void refuseUnfinished(Path data) {
        if (Files.exists(data.resolve(UNFINISHED))) {
            throw new StoreException(
                    "a restore of a backup was interrupted: run ./tocsin restore again, or delete "
                            + data.resolve(UNFINISHED)
                            + " to start with the files as they are",
                    null);
        }
    }

    private Path unfinished() {
        return data.resolve(UNFINISHED);
    }

    @Override
    public void close() {
        while (!locks.isEmpty()) {
            locks.pop().close();
        }
    }
}
