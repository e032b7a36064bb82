package io.tocsin.cli.rules.update;

import io.tocsin.platform.files.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Records which version each default file comes from, for those who write such files without an update. Changes no other file. */
public final class BaseRecorder {
    private BaseRecorder() {}

    /**
     * Records the files below a folder that has {@code rules/} in it, as {@code init} leaves it. Blocks.
     *
     * @throws IOException if a file cannot be read, or the record cannot be written
     */
    public static void record(Path home) throws IOException {
        record(Installation.below(home), DefaultFiles.shipped());
    }

    private static void record(Installation site, DefaultFiles defaults) throws IOException {
        // until an interrupted update is finished, its record has to know both texts of each file
        if (Files.isDirectory(site.rules()) && UpdateJournal.read(site).isEmpty()) {
            UpdateWriter.record(site, UpdatePlan.of(site, defaults).found());
        }
    }

    /**
     * Records the files that dpkg has kept by the folder that they were in, which shows their release, and then those that it has
     * replaced.
     */
    static void recordUpgrade(Path before, Path home, DefaultFiles defaults) throws IOException {
        Installation site = Installation.below(home);
        if (Files.isDirectory(before.resolve(Area.RULES.prefix))
                && Files.isDirectory(site.rules())
                && UpdateJournal.read(site).isEmpty()) {
            UpdateWriter.record(
                    site, UpdatePlan.of(Installation.below(before), defaults).found());
        }
        record(site, defaults);
    }

    /**
     * The Debian package runs this after dpkg has replaced the files. Exits with 1 if the record cannot be written.
     *
     * @param folders the copy that {@code preinst} has made, which is missing at a first installation, and {@code /etc/tocsin}
     */
    public static void main(String[] folders) {
        try {
            recordUpgrade(Path.of(folders[0]), Path.of(folders[1]), DefaultFiles.shipped());
        } catch (IOException fault) {
            System.err.println("tocsin: " + FileErrors.text(fault));
            System.exit(1);
        }
    }
}
