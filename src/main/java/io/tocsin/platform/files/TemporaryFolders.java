package io.tocsin.platform.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Deletes temporary folders. What cannot be deleted stays, as nothing depends on it. */
public final class TemporaryFolders {
    /** Linux keeps this folder in memory, so it has room while the disks are full. */
    public static final Path MEMORY = Path.of("/dev/shm");

    /** The folder that systemd keeps in memory for the service. */
    public static final Path SERVICE = Path.of("/run/tocsin");

    private static final Logger LOG = LoggerFactory.getLogger(TemporaryFolders.class);

    private TemporaryFolders() {}

    /** Deletes what earlier releases left in the data folder if they were killed during their warm-up. */
    public static void deleteLeftovers(Path data) {
        try (Stream<Path> all = Files.list(data)) {
            all.filter(path -> path.getFileName().toString().matches("rehearsal-\\d+"))
                    .forEach(TemporaryFolders::delete);
        } catch (IOException | UncheckedIOException fault) {
            LOG.debug("{} was not searched for leftovers: {}", data, fault.toString());
        }
    }

    /** Deletes a folder with all that is in it, without following links. */
    public static void delete(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            files.sorted(Comparator.reverseOrder())
                    .forEach(file -> file.toFile().delete());
        } catch (IOException | UncheckedIOException fault) {
            LOG.debug("{} stays: {}", folder, fault.toString());
        }
    }
}
