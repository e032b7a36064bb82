package io.tocsin.record;

import io.tocsin.model.Limit;
import io.tocsin.platform.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The excerpts that outlast the recording, in its folder {@code alerts}: one file for each alert, named by its id and dated by the
 * end of its readings. They take at most a quarter of {@code telemetry.record_total_mb}. Every method blocks.
 */
public final class KeptExcerpts {
    @Limit("percent of the recording's size for the readings behind alerts that paged")
    private static final int MAX_PERCENT = 25;

    private static final Pattern ID = Pattern.compile("[A-Za-z0-9_-]{1,100}");

    private final RecordingSettings settings;

    /** Creates nothing before the first excerpt is kept. */
    public KeptExcerpts(RecordingSettings settings) {
        this.settings = settings;
    }

    private static Path folder(RecordingSettings settings) {
        return settings.folder().resolve("alerts");
    }

    static List<Path> files(RecordingSettings settings) throws IOException {
        return Files.isDirectory(folder(settings)) ? RecordingFolder.files(folder(settings)) : List.of();
    }

    private Path file(String alertId) {
        if (!ID.matcher(alertId).matches()) {
            throw new IllegalArgumentException("not the id of an alert");
        }
        return folder(settings).resolve(alertId + RecordingFolder.EXTENSION);
    }

    /** The ids of the alerts that have an excerpt. */
    public List<String> ids() throws IOException {
        return files(settings).stream()
                .map(file -> file.getFileName().toString())
                .map(name -> name.substring(0, name.length() - RecordingFolder.EXTENSION.length()))
                .filter(ID.asMatchPredicate())
                .toList();
    }

    /** The size of all excerpts. */
    public long bytes() throws IOException {
        return RecordingFolder.bytes(files(settings));
    }

    /** Whether the excerpt of an alert was cut for a time that lasts until an instant, or longer. */
    public boolean reaches(String alertId, Instant end) {
        // some file systems keep only even seconds
        return file(alertId).toFile().lastModified() >= end.toEpochMilli() - 2000;
    }

    /** The excerpt of an alert; null if there is none. One that cannot be read is empty, and says why. */
    public Excerpt read(String alertId, String cluster, Instant from, Instant to) {
        try {
            return Excerpt.read(Files.readAllBytes(file(alertId)), cluster, from, to);
        } catch (NoSuchFileException none) {
            return null;
        } catch (IOException | RecordingException unreadable) {
            return Excerpt.empty(
                    cluster, from, to, "the kept file " + file(alertId).getFileName() + " cannot be read");
        }
    }

    /**
     * Keeps an excerpt in place of an earlier one, whole or not at all, and deletes the oldest ones beyond the limit.
     *
     * @return how many it deleted
     * @throws IOException also if the disk has no room for it
     */
    public int keep(String alertId, Excerpt excerpt) throws IOException {
        byte[] bytes = excerpt.bytes();
        PrivateFiles.createFolder(folder(settings));
        // the recorder makes up for it with its oldest files
        if (RecordingFolder.room(folder(settings)) + RecordingFolder.bytes(RecordingFolder.files(settings.folder()))
                < bytes.length) {
            throw new IOException("the disk is nearly full");
        }
        Path part = folder(settings).resolve("next.part");
        try {
            Files.deleteIfExists(part);
            Files.write(Files.createFile(part, PrivateFiles.ownerOnly(part)), bytes);
            Files.setLastModifiedTime(part, FileTime.from(excerpt.to()));
            Files.move(part, file(alertId), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(part);
        }
        return trim();
    }

    private int trim() throws IOException {
        List<Path> files = files(settings);
        long excess = RecordingFolder.bytes(files) - ((long) settings.totalMb() << 20) * MAX_PERCENT / 100;
        if (excess <= 0) {
            return 0;
        }
        record Dated(Path file, long at) {}
        List<Dated> oldestFirst = files.stream()
                .map(file -> new Dated(file, file.toFile().lastModified()))
                .sorted(Comparator.comparingLong(Dated::at))
                .toList();
        int deleted = 0;
        for (; excess > 0 && deleted < oldestFirst.size(); deleted++) {
            excess -= oldestFirst.get(deleted).file.toFile().length();
            Files.deleteIfExists(oldestFirst.get(deleted).file);
        }
        return deleted;
    }

    /** Deletes the excerpt of an alert, if there is one. */
    public void delete(String alertId) throws IOException {
        Files.deleteIfExists(file(alertId));
    }
}
