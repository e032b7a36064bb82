package io.tocsin.evaluate.cache;

import io.tocsin.platform.binary.RecordCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32;

/**
 * A folder of cached files, which several processes may share. Each file ends with a checksum. Whatever fails here costs time and nothing
 * else. The files are code, so a folder or file is used only if it belongs to this user and no other may write to it. Thread-safe.
 */
public final class CacheFolder {
    /**
     * Only the newest files with one ending are kept: once they have this size, older ones are deleted. The shipped rules take two
     * megabytes.
     */
    public static final long MAX_BYTES = 10_000_000;

    private final Path place;
    private final Path within;

    /** Begins the names of the files of this build. */
    private final String prefix;

    private volatile String writeFailure;

    /**
     * @param within a folder above the place; those between them are created when needed, but not this one
     * @param build see {@link BuildId}
     */
    public CacheFolder(Path place, Path within, String build) {
        this.place = place;
        this.within = within;
        this.prefix = TextDigest.of(Map.of("", build)).substring(0, 16) + "-";
    }

    /** The file of this build with a name, which need not exist. */
    public Path file(String key, String ending) {
        return place.resolve(prefix + key + ending);
    }

    /** The files of this build with an ending. */
    public List<Path> files(String ending) {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(place, prefix + "*" + ending)) {
            if (isPrivate(place)) {
                files.forEach(found::add);
            }
            return found;
        } catch (IOException | RuntimeException unusable) {
            return List.of();
        }
    }

    /** What was {@linkplain #write written}; empty if the file is missing, damaged or not private. */
    public Optional<byte[]> read(String key, String ending) {
        Path file = file(key, ending);
        try {
            if (!Files.isRegularFile(file) || !isPrivate(place) || !isPrivate(file)) {
                return Optional.empty();
            }
            byte[] content = Files.readAllBytes(file);
            int end = content.length - Long.BYTES;
            return ByteBuffer.wrap(content).getLong(end) == checksum(content, end)
                    ? Optional.of(Arrays.copyOf(content, end))
                    : Optional.empty();
        } catch (IOException | RuntimeException unusable) {
            return Optional.empty();
        }
    }

    /** The same for a record, as {@link RecordCodec} has encoded it. */
    public <T extends Record> Optional<T> read(String key, String ending, Class<T> type) {
        try {
            return read(key, ending).map(bytes -> RecordCodec.decode(bytes, type));
        } catch (IllegalArgumentException other) {
            return Optional.empty();
        }
    }

    /** The engine takes a damaged module without complaint, and fails when a session is opened. */
    private static long checksum(byte[] content, int length) {
        CRC32 checksum = new CRC32();
        checksum.update(content, 0, length);
        return checksum.getValue();
    }

    private static boolean isPrivate(Path path) throws IOException {
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(path);
        return isOwn(path)
                && !permissions.contains(PosixFilePermission.GROUP_WRITE)
                && !permissions.contains(PosixFilePermission.OTHERS_WRITE);
    }

    /** With sudo, the home folder may still be that of the caller. A user in a container may have no name, but owns its process. */
    static boolean isOwn(Path path) throws IOException {
        Path process = Path.of("/proc/self");
        UserPrincipal owner = Files.getOwner(path);
        return owner.getName().equals(System.getProperty("user.name"))
                || Files.exists(process) && owner.equals(Files.getOwner(process));
    }

    /** Keeps some bytes, if the folder can be used. */
    public void write(String key, String ending, byte[] bytes) {
        try {
            if (!Files.isDirectory(place) && Files.isDirectory(within)) {
                Files.createDirectories(
                        place, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            }
            if (!isPrivate(place)) {
                writeFailure = place + " must belong to this user, and no other may write to it";
                return;
            }
            Path part = Files.createTempFile(place, "part", "");
            try {
                ByteBuffer content = ByteBuffer.allocate(bytes.length + Long.BYTES);
                Files.write(
                        part,
                        content.put(bytes)
                                .putLong(checksum(bytes, bytes.length))
                                .array());
                Files.move(part, file(key, ending), StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(part);
            }
            deleteOldest(ending);
        } catch (IOException | UnsupportedOperationException notKept) {
            // the next process does the work again
            writeFailure = place + " cannot be written: " + notKept.getMessage();
        }
    }

    /** Why a file was not kept; null if all were. */
    String writeFailure() {
        return writeFailure;
    }

    /** Counts only the failures from now on. */
    void forgetFailure() {
        writeFailure = null;
    }

    private void deleteOldest(String ending) throws IOException {
        record Kept(Path file, long time, long size) {}
        List<Kept> kept = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(place, "*" + ending)) {
            for (Path file : files) {
                // these are 0 for a file that another process has deleted meanwhile
                kept.add(new Kept(
                        file, file.toFile().lastModified(), file.toFile().length()));
            }
        }
        kept.sort(Comparator.comparing(Kept::time).reversed());
        long bytes = 0;
        for (Kept one : kept) {
            if (bytes >= MAX_BYTES) {
                Files.deleteIfExists(one.file());
            }
            bytes += one.size();
        }
    }
}
