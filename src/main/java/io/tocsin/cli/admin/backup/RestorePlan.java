package io.tocsin.cli.admin.backup;

import io.tocsin.platform.files.FileErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Says where each file of a backup belongs, and which configuration is in force afterwards. It changes nothing, so {@code backup} ends
 * with the same checks as {@code restore} begins with.
 */
public final class RestorePlan {
    private final BackupFile backup;
    private final FileLocations locations;
    private final List<Manifest.Entry> entries;
    private final List<String> outside;
    private final String remark;

    /**
     * What a configuration file says.
     *
     * @param locations as far as it can be read
     * @param faultyKeys the key of each mistake; empty text for one that belongs to no key
     */
    public record Configuration(FileLocations locations, List<String> faultyKeys) {
        /** A file that it names may be missing until it is restored. */
        private boolean loadsWith(BackupFile backup) {
            return faultyKeys.stream().allMatch(key -> backup.contains(FileLocations.nameOf(key)));
        }

        private boolean placesAllOf(BackupFile backup) {
            return backup.files().stream()
                    .allMatch(entry -> locations.of(entry.name()).isPresent());
        }
    }

    /** @param saved the configuration files of the backup from which the locations were read */
    private RestorePlan(
            BackupFile backup, FileLocations locations, boolean databaseOnly, List<Path> saved, String remark) {
        this.backup = backup;
        this.locations = locations;
        this.remark = remark;
        this.entries = backup.files().stream()
                .filter(entry ->
                        databaseOnly ? entry.name().equals(FileLocations.DATABASE) : locations.wants(entry.name()))
                .toList();
        if (entries.isEmpty()) {
            throw new BackupException(
                    backup + " contains no database: see ./tocsin help operations/backup#back-up-postgresql", null);
        }
        entries.forEach(entry -> refuseUnplaced(entry.name()));
        this.outside = entries.stream()
                .map(Manifest.Entry::name)
                .filter(name -> locations.leaves(name, saved))
                .toList();
    }

    /**
     * The plan for a backup.
     *
     * @param databaseOnly whether to leave out everything but the database
     * @param reader reads a configuration file with the options of the command; it gets null for the present one
     * @throws BackupException if a file of the backup has no place
     */
    public static RestorePlan of(BackupFile backup, boolean databaseOnly, Function<Path, Configuration> reader) {
        Path file = databaseOnly ? null : backup.config(FileLocations.CONFIG).orElse(null);
        Path inForce = databaseOnly
                ? null
                : backup.config(FileLocations.CONFIG_IN_FORCE).orElse(null);
        List<Path> saved = Stream.of(file, inForce).filter(Objects::nonNull).toList();
        try {
            return saved.isEmpty()
                    ? new RestorePlan(backup, reader.apply(null).locations(), databaseOnly, saved, null)
                    : choose(
                            backup,
                            file == null ? null : reader.apply(file),
                            inForce == null ? null : reader.apply(inForce),
                            saved,
                            reader);
        } finally {
            saved.forEach(RestorePlan::delete);
        }
    }

    /** One of the two configurations may be null. The backup has the files that either names, so the other one places the rest. */
    private static RestorePlan choose(
            BackupFile backup,
            Configuration file,
            Configuration inForce,
            List<Path> saved,
            Function<Path, Configuration> reader) {
        if (file != null && file.loadsWith(backup)) {
            FileLocations all = inForce == null ? file.locations : file.locations.orElse(inForce.locations);
            return new RestorePlan(backup, all, false, saved, null);
        }
        if (inForce != null) {
            FileLocations all =
                    (file == null ? inForce.locations : inForce.locations.orElse(file.locations)).withConfigAside();
            String remark = file == null
                    ? "the configuration file was missing, so the last active one is restored"
                    : "the configuration file of the backup does not load, so the last one that did is restored"
                            + aside(all);
            return new RestorePlan(backup, all, false, saved, remark);
        }
        // version 0.2.0 saved only the file, although the configuration in force had named the others
        Configuration present = file.placesAllOf(backup) ? null : reader.apply(null);
        if (present != null && present.loadsWith(backup) && present.placesAllOf(backup)) {
            FileLocations all = present.locations.withConfigAside();
            return new RestorePlan(
                    backup,
                    all,
                    false,
                    saved,
                    "the configuration file of the backup does not load, so the present one stays" + aside(all));
        }
        return new RestorePlan(
                backup,
                file.locations,
                false,
                saved,
                "the configuration file of the backup may have mistakes, and the backup has no other; run ./tocsin check before the start");
    }

    private static String aside(FileLocations locations) {
        return "; the other is in " + locations.of(FileLocations.CONFIG).orElseThrow();
    }

    private static void delete(Path temporary) {
        try {
            Files.delete(temporary);
        } catch (IOException fault) {
            throw new BackupException(temporary + " cannot be deleted: " + FileErrors.reason(fault), fault);
        }
    }

    private void refuseUnplaced(String name) {
        if (name.equals(FileLocations.DATABASE) && locations.onServer()) {
            throw new BackupException(
                    backup + " contains a database of SQLite, and store.url names PostgreSQL: see"
                            + " ./tocsin help reference/postgresql#move-from-sqlite",
                    null);
        }
        if (locations.of(name).isEmpty()) {
            throw new BackupException(
                    backup + " contains the file of " + FileLocations.key(name)
                            + ", and the configuration names none: use the"
                            + " --set and the environment variables of ./tocsin run",
                    null);
        }
    }

    /** Refuses a backup whose configuration names locations outside of the working folder, the data folder and that of the configuration. */
    void refuseOutside() {
        if (!outside.isEmpty()) {
            throw new BackupException(
                    backup + " would write to " + locations.of(outside.get(0)).orElseThrow()
                            + ", outside of the working folder and those of --data and --config: add "
                            + neededOptions() + " to allow it",
                    null);
        }
    }

    /** The options with which the user allows it to write outside of Tocsin's folders; empty if it needs none. */
    public String neededOptions() {
        return String.join(
                " ",
                outside.stream()
                        .map(name -> "--set " + locations.setting(name))
                        .distinct()
                        .toList());
    }

    /** What people have to know about the configuration that it restores; null if that is simply the saved file. */
    public String remark() {
        return remark;
    }

    /** Where the files belong. */
    public FileLocations locations() {
        return locations;
    }

    BackupFile backup() {
        return backup;
    }

    List<Manifest.Entry> entries() {
        return entries;
    }
}
