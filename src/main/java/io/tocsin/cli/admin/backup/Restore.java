package io.tocsin.cli.admin.backup;

import io.tocsin.config.share.FolderOrigin;
import io.tocsin.platform.files.FileErrors;
import io.tocsin.platform.files.FileOwner;
import io.tocsin.store.StoreException;
import io.tocsin.store.StoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Puts the files of a backup back. All new files are complete before the first former one is moved away. */
public final class Restore implements AutoCloseable {
    private static final DateTimeFormatter SUFFIX =
            DateTimeFormatter.ofPattern("'.before-'yyyyMMdd-HHmmss").withZone(ZoneOffset.UTC);

    private final BackupFile backup;
    private final FileLocations locations;
    private final String suffix;
    private final List<RestoredFile> files = new ArrayList<>();

    /** Present rule files that the backup does not have. */
    private final List<Path> surplus = new ArrayList<>();

    /** Present mappings of exporters that the backup does not have. */
    private final List<Path> surplusMappings = new ArrayList<>();

    private Restore(BackupFile backup, FileLocations locations, Instant now) {
        this.backup = backup;
        this.locations = locations;
        this.suffix = SUFFIX.format(now);
    }

    /**
     * What happened to a file, or to the rules folder.
     *
     * @param what where it is, with the number of files for a folder
     * @param changed whether anything differed from the backup, or was missing
     * @param former where the former file is, or the folder of the former rules; null if there was none
     */
    public record Restored(String what, boolean changed, Path former) {}

    /**
     * Restores a backup while no member uses the data folder. Files that are equal stay as they are; others are kept under
     * another name.
     *
     * @param now the time, for the names of former files
     * @throws BackupException if it is refused or fails; the message says whether anything has changed
     */
    public static List<Restored> run(RestorePlan plan, Instant now) {
        plan.refuseOutside();
        BackupFile backup = plan.backup();
        FileLocations locations = plan.locations();
        try (StoreFiles store = lock(locations);
                Restore restore = new Restore(backup, locations, now)) {
            for (Path lock : store.lockFiles()) {
                FileOwner.copy(lock.getParent(), lock);
            }
            restore.prepare(plan.entries());
            restore.replace(store);
            return restore.summary();
        } catch (StoreException fault) {
            throw new BackupException(fault.getMessage(), fault);
        } catch (IOException fault) {
            throw new BackupException("nothing was restored: " + FileErrors.text(fault), fault);
        }
    }

    /** Locks the folders of the store; creates them first if they do not exist. */
    private static StoreFiles lock(FileLocations locations) throws IOException {
        FileOwner.createFolders(locations.store().data());
        Optional<Path> database = locations.of(FileLocations.DATABASE);
        if (database.isPresent()) {
            FileOwner.createFolders(database.get().toAbsolutePath().getParent());
        }
        return StoreFiles.lock(locations.store());
    }

    private void prepare(List<Manifest.Entry> entries) {
        Set<Path> prepared = new HashSet<>();
        for (Manifest.Entry entry : entries) {
            RestoredFile file =
                    new RestoredFile(entry, locations.of(entry.name()).orElseThrow());
            try {
                // several keys may name one file
                if (prepared.add(file.realPlace())) {
                    files.add(file);
                    file.prepare(backup);
                }
            } catch (IOException fault) {
                throw new BackupException(
                        "nothing was restored: " + file.place() + " cannot be written (" + FileErrors.reason(fault)
                                + "); free disk space, or change the permissions",
                        fault);
            }
        }
        if (files.stream().anyMatch(RestoredFile::isRule)) {
            surplus.addAll(FileLocations.rules(locations.rules()).values());
        }
        if (entries.stream().anyMatch(entry -> entry.name().startsWith(FileLocations.EXPORTERS))) {
            surplusMappings.addAll(FileLocations.mappings(locations.exporters()));
        }
        for (Manifest.Entry entry : entries) {
            Path place = locations.of(entry.name()).orElseThrow();
            surplus.remove(place);
            surplusMappings.remove(place);
        }
        refuseUnmovable();
    }

    /** Refuses the restore, before anything changes, if former files cannot be moved away. */
    private void refuseUnmovable() {
        Set<Path> folders = new LinkedHashSet<>();
        surplus.forEach(rule -> folders.add(rule.getParent()));
        surplusMappings.forEach(mapping -> folders.add(mapping.getParent()));
        for (RestoredFile file : files) {
            if (file.hadFormer()) {
                folders.add((file.isRule() ? beside(locations.rules()) : file.place())
                        .toAbsolutePath()
                        .getParent());
            }
        }
        if (!surplus.isEmpty()) {
            folders.add(beside(locations.rules()).toAbsolutePath().getParent());
        }
        for (Path folder : folders) {
            if (!Files.isWritable(folder)) {
                throw new BackupException(
                        "nothing was restored: former files cannot be moved, as the folder " + folder
                                + " cannot be written; change its permissions, or use --database-only",
                        null);
            }
        }
    }

    /** An interruption leaves a mark, so that no member starts with half of the files. */
    private void replace(StoreFiles store) {
        try {
            store.beginRestore();
            for (Path rule : surplus) {
                move(rule, former(rule, true));
            }
            for (Path mapping : surplusMappings) {
                move(mapping, former(mapping, false));
            }
            for (RestoredFile file : files) {
                file.replace(former(file.place(), file.isRule()));
            }
            if (backup.files().stream().noneMatch(entry -> entry.name().equals(FileLocations.DATABASE))) {
                // the database is on a server, where the shared rules may be newer than these files
                FolderOrigin.RESTORED.write(locations.store().data());
            }
            store.endRestore();
        } catch (IOException fault) {
            throw new BackupException(
                    "the restore is not complete: " + FileErrors.text(fault) + "; remove the cause and run it again",
                    fault);
        }
    }

    /** Where a former file goes: beside its place, or into a folder beside the rules folder. */
    private Path former(Path place, boolean rule) {
        return rule ? beside(locations.rules()).resolve(locations.rules().relativize(place)) : beside(place);
    }

    private Path beside(Path place) {
        Path named = place.endsWith(".") || place.endsWith("..")
                ? place.toAbsolutePath().normalize()
                : place;
        return named.resolveSibling(named.getFileName() + suffix);
    }

    static void move(Path from, Path to) throws IOException {
        FileOwner.createFolders(to.toAbsolutePath().getParent());
        Files.move(from, to);
    }

    private List<Restored> summary() {
        List<Restored> summary = new ArrayList<>();
        for (RestoredFile file : files) {
            if (!file.isRule()) {
                summary.add(new Restored(
                        file.place().toString(), file.isChanged(), file.hadFormer() ? beside(file.place()) : null));
            }
        }
        for (Path mapping : surplusMappings) {
            summary.add(new Restored(mapping.toString(), true, beside(mapping)));
        }
        List<RestoredFile> rules = files.stream().filter(RestoredFile::isRule).toList();
        if (!rules.isEmpty()) {
            boolean former = !surplus.isEmpty() || rules.stream().anyMatch(RestoredFile::hadFormer);
            summary.add(new Restored(
                    FileLocations.counted(locations.rules(), rules.size()),
                    !surplus.isEmpty() || rules.stream().anyMatch(RestoredFile::isChanged),
                    former ? beside(locations.rules()) : null));
        }
        return summary;
    }

    /** Deletes new files that did not get to their locations. */
    @Override
    public void close() {
        files.forEach(RestoredFile::close);
    }
}
