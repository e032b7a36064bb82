package io.tocsin.store;

import io.tocsin.platform.files.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Locks a directory for this process by a file {@code tocsin.lock} with the process id. */
final class DataLock implements AutoCloseable {
    /**
     * Directories that this process has locked. The lock of the system belongs to the process: it would not stop a second
     * opening by the same process, whose end would release the first one's lock.
     */
    private static final Set<Path> HELD = ConcurrentHashMap.newKeySet();

    private static final String FILE = "tocsin.lock";
    private static final long RETRY_MILLIS = 2000;

    private final Path directory;

    /** Null while the directory cannot be written. */
    private FileChannel channel;

    /** What identifies the lock file; null if the system has no such thing. */
    private Object key;

    private volatile String problem;
    private volatile boolean closed;

    private DataLock(Path directory) {
        this.directory = directory;
    }

    /**
     * Locks a directory, and creates it if it does not exist. If it exists and cannot be written, it is locked as soon as it can.
     *
     * @throws StoreException if it cannot be created, or another process has locked it
     */
    static DataLock of(Path directory) {
        Path real = created(directory);
        if (!HELD.add(real)) {
            throw inUse(directory, Long.toString(ProcessHandle.current().pid()));
        }
        DataLock lock = new DataLock(real);
        try {
            lock.use(locked(directory, real.resolve(FILE)));
        } catch (IOException fault) {
            lock.problem = unwritable(directory, fault).getMessage();
            WriteThread.daemon(lock::retry, "tocsin-data-lock").start();
        } catch (RuntimeException fault) {
            HELD.remove(real);
            throw fault;
        }
        return lock;
    }

    private void retry() {
        while (problem != null && !closed) {
            try {
                Thread.sleep(RETRY_MILLIS);
                renew();
            } catch (StoreException still) {
                problem = still.getMessage();
            } catch (InterruptedException stopped) {
                return;
            }
        }
    }

    /** Why the directory is not locked, for people; null if it is. */
    String problem() {
        return problem;
    }

    /**
     * Locks the directory if it is not locked yet, or if it or the lock file was deleted.
     *
     * @throws StoreException if it cannot be written, or another process has locked it
     */
    synchronized void renew() {
        Path file = directory.resolve(FILE);
        try {
            if (!closed && (channel == null || !Objects.equals(key, key(file)))) {
                created(directory);
                FileChannel next = locked(directory, file);
                close(channel);
                use(next);
                problem = null;
            }
        } catch (IOException fault) {
            throw unwritable(directory, fault);
        }
    }

    private void use(FileChannel locked) {
        channel = locked;
        key = key(directory.resolve(FILE));
    }

    /** What identifies a file as long as it exists; null if it does not, or if the system has no such thing. */
    static Object key(Path file) {
        try {
            return Files.readAttributes(file, BasicFileAttributes.class).fileKey();
        } catch (IOException none) {
            return null;
        }
    }

    private static StoreException unwritable(Path directory, IOException fault) {
        return new StoreException(
                "data folder " + directory + " cannot be written (" + SqlErrors.text(fault)
                        + "): free disk space, change the permissions, or set --data to another folder",
                fault);
    }

    /** The file that holds the lock. */
    Path file() {
        return directory.resolve(FILE);
    }

    /** Whether this locks the other directory, too. */
    boolean covers(Path other) {
        return created(other).equals(directory);
    }

    private static Path created(Path directory) {
        try {
            return PrivateFiles.createFolder(directory).toRealPath();
        } catch (IOException fault) {
            throw new StoreException(
                    "data folder " + directory + " cannot be created (" + SqlErrors.text(fault)
                            + "): set --data to a folder that this user can write",
                    fault);
        }
    }

    private static FileChannel locked(Path directory, Path file) throws IOException {
        FileChannel channel;
        try {
            channel = FileChannel.open(
                    file,
                    Set.of(StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE),
                    PrivateFiles.ownerOnly(file));
        } catch (IOException fault) {
            refuseIfLocked(directory, file);
            throw fault;
        }
        try {
            if (channel.tryLock() == null) {
                String holder = read(channel);
                channel.close();
                throw inUse(directory, holder);
            }
        } catch (IOException noLocks) {
            close(channel);
            throw unwritable(directory, noLocks);
        }
        try {
            channel.truncate(0);
            channel.write(ByteBuffer.wrap((ProcessHandle.current().pid() + "\n").getBytes(StandardCharsets.US_ASCII)));
        } catch (IOException full) {
            // it is locked all the same; the number only tells other processes who holds it
            return channel;
        }
        return channel;
    }

    /** A lock file that cannot be written can still be locked by a process of another user. */
    private static void refuseIfLocked(Path directory, Path file) throws IOException {
        if (!Files.isReadable(file)) {
            return;
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            if (channel.tryLock(0, Long.MAX_VALUE, true) == null) {
                throw inUse(directory, read(channel));
            }
        }
    }

    private static String read(FileChannel channel) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(20);
        channel.read(bytes, 0);
        String digits = new String(bytes.array(), 0, bytes.position(), StandardCharsets.US_ASCII).strip();
        return digits.matches("\\d+") ? digits : "(unknown)";
    }

    private static StoreException inUse(Path directory, String process) {
        return new StoreException(
                "data folder " + directory + " is in use by process " + process
                        + ": stop that process, or set --data to another folder",
                null);
    }

    @Override
    public synchronized void close() {
        closed = true;
        close(channel);
        HELD.remove(directory);
    }

    private static void close(FileChannel channel) {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException fault) {
            throw new StoreException("tocsin.lock cannot be closed: " + SqlErrors.text(fault), fault);
        }
    }
}
