package io.tocsin.store;

import io.tocsin.model.Text;
import io.tocsin.platform.files.TemporaryFolders;
import io.tocsin.platform.log.LogFamily;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A database in a directory for temporary files, in use instead of one whose directory cannot be written. It outlives its
 * process: the next one goes on with it.
 */
final class TemporaryDatabase {
    private static final Logger LOG = LoggerFactory.getLogger(SqlStore.class);
    private static final String PREFIX = "tocsin-store";

    /** Has the path of the original, and, once the copy is complete, the state of the original then. */
    private static final String ORIGIN = "origin";

    private static final String NOT_COPIED = "not copied";

    /** The runtime directory of {@code tocsin.service}. It outlives the service, whose private {@code /tmp} does not. */
    static final Path SERVICE = TemporaryFolders.SERVICE;

    static final Path MEMORY = TemporaryFolders.MEMORY;
    private static final Path TEMPORARY = Path.of(System.getProperty("java.io.tmpdir"));

    /** Where it can be, the best one first. {@code /run} is small, and systemd needs it. */
    private static final List<Path> PARENTS =
            Files.isWritable(SERVICE) ? List.of(MEMORY, SERVICE, TEMPORARY) : List.of(TEMPORARY, MEMORY, SERVICE);

    private final Path original;
    private final Path directory;
    private final String copied;
    private final DataLock lock;

    private TemporaryDatabase(Path original, Path directory, String copied, DataLock lock) {
        this.original = original;
        this.directory = directory;
        this.copied = copied;
        this.lock = lock;
    }

    /**
     * A copy of a database. If there is no room for one, it begins empty.
     *
     * @param spare bytes that must stay free beside a copy
     * @throws IOException if no directory for temporary files can be written either
     */
    static TemporaryDatabase create(Path original, long spare) throws IOException {
        try {
            return copyOf(original, spare);
        } catch (IOException noRoom) {
            return create(original, false, spare);
        }
    }

    /**
     * A complete copy of a database.
     *
     * @throws IOException if no directory for temporary files has room for it and {@code spare} bytes
     */
    static TemporaryDatabase copyOf(Path original, long spare) throws IOException {
        return create(original, true, spare);
    }

    private static TemporaryDatabase create(Path original, boolean whole, long spare) throws IOException {
        IOException fault = null;
        for (Path parent : PARENTS) {
            try {
                return create(original, parent, whole, spare);
            } catch (IOException full) {
                fault = full;
            }
        }
        throw fault;
    }

    private static TemporaryDatabase create(Path original, Path parent, boolean whole, long spare) throws IOException {
        Path directory = Files.createTempDirectory(parent, PREFIX);
        DataLock lock = DataLock.of(directory);
        try {
            Files.writeString(directory.resolve(ORIGIN), name(original) + "\n");
            String copied = whole || Files.notExists(original) ? state(original) : NOT_COPIED;
            if (whole) {
                copy(original, directory, spare);
            }
            Files.writeString(directory.resolve(ORIGIN), name(original) + "\n" + copied + "\n");
            return new TemporaryDatabase(original, directory, copied, lock);
        } catch (IOException full) {
            delete(directory, lock);
            throw full;
        }
    }

    private static void copy(Path original, Path directory, long spare) throws IOException {
        List<Path> files = Stream.of(original, new DatabaseFiles(original).journal())
                .filter(Files::exists)
                .toList();
        long bytes = files.stream().mapToLong(file -> file.toFile().length()).sum();
        if (Files.getFileStore(directory).getUsableSpace() < bytes + spare) {
            throw new IOException("no room for a copy of " + original);
        }
        for (Path file : files) {
            Files.copy(file, directory.resolve(file.getFileName()));
        }
    }

    /**
     * The temporary database of an ended process, if the original is as it was then. Any other one stays, and the log names
     * it, as its alerts are stored nowhere else.
     */
    static Optional<TemporaryDatabase> ofEndedProcess(Path original) {
        for (Path directory : of(original)) {
            DataLock lock = lock(directory);
            if (lock == null) {
                continue;
            }
            String copied = copied(directory);
            if (copied == null) {
                // its process ended while it copied
                delete(directory, lock);
            } else if (copied.equals(state(original))) {
                return Optional.of(new TemporaryDatabase(original, directory, copied, lock));
            } else {
                lock.close();
                LOG.warn(
                        LogFamily.ACTION,
                        "⚠️ store {} has changed since an ended process kept alerts in {}: delete that folder if you do not"
                                + " need them",
                        Text.clean(original.toString()),
                        directory);
            }
        }
        return Optional.empty();
    }

    /** The file that a running process uses for a database, or that its next one will: usually the original. */
    static Path inForce(Path original) {
        for (Path directory : of(original)) {
            DataLock lock = lock(directory);
            if (lock != null) {
                lock.close();
            }
            if (lock == null || state(original).equals(copied(directory))) {
                return directory.resolve(original.getFileName());
            }
        }
        return original;
    }

    /** The directories for a database, the newest first. */
    private static List<Path> of(Path original) {
        List<Path> found = new ArrayList<>();
        for (Path parent : PARENTS) {
            try (DirectoryStream<Path> all = Files.newDirectoryStream(parent, PREFIX + "*")) {
                for (Path directory : all) {
                    if (isFor(original, directory)) {
                        found.add(directory);
                    }
                }
            } catch (IOException | DirectoryIteratorException unreadable) {
                continue;
            }
        }
        found.sort(Comparator.comparing(TemporaryDatabase::changedAt).reversed());
        return found;
    }

    /** Whether a directory is for a database. Those of other users do not count: they could have made up their content. */
    private static boolean isFor(Path original, Path directory) {
        try {
            String owner = Files.getOwner(directory, LinkOption.NOFOLLOW_LINKS).getName();
            return Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS)
                    && (owner.equals(System.getProperty("user.name"))
                            || Files.exists(original)
                                    && owner.equals(Files.getOwner(original).getName()))
                    && Files.readString(directory.resolve(ORIGIN)).startsWith(name(original) + "\n");
        } catch (IOException unreadable) {
            return false;
        }
    }

    private static FileTime changedAt(Path directory) {
        try {
            return Files.getLastModifiedTime(directory.resolve(ORIGIN));
        } catch (IOException gone) {
            return FileTime.fromMillis(0);
        }
    }

    /** Null if a process uses the directory. */
    private static DataLock lock(Path directory) {
        try {
            return DataLock.of(directory);
        } catch (StoreException inUse) {
            return null;
        }
    }

    /** The state of the original when it was copied; null if the copy is not complete. */
    private static String copied(Path directory) {
        try {
            List<String> lines = Files.readAllLines(directory.resolve(ORIGIN));
            return lines.size() < 2 ? null : lines.get(1);
        } catch (IOException unreadable) {
            return "";
        }
    }

    private static String name(Path original) {
        Path absolute = original.toAbsolutePath().normalize();
        try {
            return absolute.getParent()
                    .toRealPath()
                    .resolve(absolute.getFileName())
                    .toString();
        } catch (IOException gone) {
            return absolute.toString();
        }
    }

    private static String state(Path database) {
        return new DatabaseFiles(database).state();
    }

    /** The files that connections open. */
    DatabaseFiles files() {
        return new DatabaseFiles(directory.resolve(original.getFileName()));
    }

    /**
     * Checks that it may replace the original.
     *
     * @throws StoreException if the original has something that it lacks
     */
    void checkComplete() {
        if (copied.equals(NOT_COPIED)) {
            throw new StoreException("there was no room for a copy of it; restart Tocsin to use it again", null);
        }
        if (!copied.equals(state(original))) {
            throw new StoreException("another database has appeared there; the next start uses that", null);
        }
    }

    /** Deletes it, as its content is elsewhere. */
    void delete() {
        delete(directory, lock);
    }

    private static void delete(Path directory, DataLock lock) {
        lock.close();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                Files.deleteIfExists(file);
            }
            Files.deleteIfExists(directory);
        } catch (IOException | DirectoryIteratorException stays) {
            LOG.debug("{} stays: {}", directory, SqlErrors.text(stays));
        }
    }

    /** Leaves it to the next process. */
    void leave() {
        lock.close();
    }
}
