package io.tocsin.record;

import io.tocsin.model.Limit;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** The recording files in a folder. Sorted by name, they are in order of time. */
public final class RecordingFolder {
    static final String EXTENSION = ".tocsin";
    private static final DateTimeFormatter TIMESTAMP =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    @Limit("MiB of the disk that recordings leave free")
    private static final int MAX_RESERVE_MB = 1024;

    @Limit("recording files")
    private static final int MAX_FILES = 10_000;

    /** The number in a name gets a sixth digit after three years without a restart. */
    private static final Comparator<Path> OLDEST_FIRST = Comparator.comparing(
                    (Path file) -> file.toString().substring(0, file.toString().lastIndexOf('-') + 1))
            .thenComparing(file -> file.toString().length())
            .thenComparing(Comparator.naturalOrder());

    private RecordingFolder() {}

    /** The path of a file, such as {@code 20260105T030000.000Z-00001.tocsin}. */
    static Path file(Path folder, Instant recording, int number) {
        return folder.resolve(String.format(Locale.ROOT, "%s-%05d%s", TIMESTAMP.format(recording), number, EXTENSION));
    }

    /** The files of all recordings in a folder, oldest first. */
    public static List<Path> files(Path folder) throws IOException {
        try (Stream<Path> all = Files.list(folder)) {
            return all.filter(path -> path.getFileName().toString().endsWith(EXTENSION))
                    .filter(Files::isRegularFile)
                    .sorted(OLDEST_FIRST)
                    .toList();
        }
    }

    /** The bytes of some files. One that was deleted meanwhile has none. */
    public static long bytes(List<Path> files) {
        return files.stream().mapToLong(file -> file.toFile().length()).sum();
    }

    /**
     * The time of the first entry of a file.
     *
     * @return null if it has none, is damaged or is gone
     */
    public static Instant begin(Path file) {
        try (RecordingFileReader reader = new RecordingFileReader(file)) {
            for (List<RecordingEntry> entries = reader.next(); entries != null; entries = reader.next()) {
                if (!entries.isEmpty()) {
                    return entries.get(0).at();
                }
            }
            return null;
        } catch (IOException | RecordingException unreadable) {
            return null;
        }
    }

    /** The time of the first entry of some files; null if they have none. */
    public static Instant begin(List<Path> files) {
        return files.stream()
                .map(RecordingFolder::begin)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** The position of the last file that begins at an instant or before it; -1 if there is none. Reads only a few of them. */
    public static int covering(List<Path> files, Instant at) {
        int found = -1;
        int low = 0;
        int high = files.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int probe = middle;
            Instant begin = begin(files.get(probe));
            while (begin == null && probe < high) {
                begin = begin(files.get(++probe));
            }
            if (begin == null || begin.isAfter(at)) {
                high = middle - 1;
            } else {
                found = probe;
                low = probe + 1;
            }
        }
        return found;
    }

    /**
     * How many bytes may still be written to the disk of a folder; negative if too little is free. The store needs the rest more, so
     * a tenth of the disk stays free, but no more than {@value #MAX_RESERVE_MB} MiB.
     */
    public static long room(Path folder) {
        File disk = folder.toFile();
        long total = disk.getTotalSpace();
        // a file system that does not tell its size, or a folder that is gone
        return total == 0 ? Long.MAX_VALUE : disk.getUsableSpace() - Math.min(total / 10, (long) MAX_RESERVE_MB << 20);
    }

    /**
     * Deletes the oldest files until the rest fits the limit of bytes and that of files.
     *
     * @param current is not deleted; may be null
     * @return how many it deleted
     */
    static int trim(Path folder, Path current, long maxBytes) throws IOException {
        List<Path> files = files(folder);
        long total = bytes(files);
        int left = files.size();
        int deleted = 0;
        for (Path file : files) {
            if (total <= maxBytes && left <= MAX_FILES) {
                break;
            }
            if (!file.equals(current)) {
                total -= file.toFile().length();
                left--;
                deleted += Files.deleteIfExists(file) ? 1 : 0;
            }
        }
        return deleted;
    }
}
