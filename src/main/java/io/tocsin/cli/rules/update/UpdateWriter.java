package io.tocsin.cli.rules.update;

import io.tocsin.cli.rules.update.UpdatePlan.Entry;
import io.tocsin.platform.files.FileOwner;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Carries out a plan so that it can be killed at any point. It copies the former files, and writes each new one under a hidden name,
 * so that a full disk or a missing permission shows before anything has changed. Only then does it write the {@link UpdateJournal},
 * rename the {@link BaseRecord} and the files, and delete the journal. Blocks.
 */
public final class UpdateWriter {
    private final Installation site;
    private final UpdatePlan plan;
    private final Path copies;

    /** @param copies a new folder for the former files */
    public UpdateWriter(Installation site, UpdatePlan plan, Path copies) {
        this.site = site;
        this.plan = plan;
        this.copies = copies;
    }

    /** One action on the file system. */
    @FunctionalInterface
    interface Step {
        void run() throws IOException;
    }

    /**
     * The folder with the files from before an interrupted update; empty if none was interrupted.
     *
     * @throws IOException if its journal cannot be read
     */
    public static Optional<Path> interrupted(Installation site) throws IOException {
        return UpdateJournal.read(site).map(UpdateJournal::copies);
    }

    /**
     * Changes the files.
     *
     * @throws IOException if one cannot be written; unless the update is {@link #interrupted} then, none has changed
     */
    public void write() throws IOException {
        try {
            for (Step step : steps()) {
                step.run();
            }
        } finally {
            for (Entry one : plan.changes()) {
                hidden(target(one)).toFile().delete();
            }
            for (Area area : site.areas()) {
                hidden(BaseRecord.place(site, area)).toFile().delete();
            }
        }
    }

    List<Step> steps() throws IOException {
        List<Step> steps = new ArrayList<>();
        List<String> former = Stream.concat(
                        plan.changes().stream()
                                .filter(one -> one.present() != null)
                                .map(Entry::name),
                        site.areas().stream()
                                .map(BaseRecord::name)
                                .filter(name -> Files.isRegularFile(site.path(name))))
                .toList();
        steps.add(() -> site.copyTo(FileOwner.createFolders(copies), former));
        former.forEach(name -> steps.add(() -> sync(copies.resolve(name))));
        List<Step> changes = new ArrayList<>();
        // the record knows both texts of a file that changes, so it is right however many of them are renamed after it
        plan.record().changedFiles(site).forEach((file, text) -> {
            // a read-only folder of mappings or runbooks that has nothing to change does not stop the update of the
            // others
            if (Files.isWritable(file.toAbsolutePath().getParent())) {
                steps.add(() -> prepare(file, text));
                changes.add(() -> rename(file));
            }
        });
        for (Entry one : inSafeOrder()) {
            Path file = target(one);
            if (one.result() == null) {
                changes.add(() -> Files.delete(site.path(one.name())));
            } else {
                steps.add(() -> prepare(file, one.result()));
                changes.add(() -> rename(file));
            }
        }
        Path journal = UpdateJournal.place(site);
        String intent = UpdateJournal.of(plan, interrupted(site).orElse(copies)).text();
        steps.add(() -> prepare(journal, intent));
        steps.add(() -> rename(journal));
        steps.addAll(changes);
        steps.add(() -> Files.delete(journal));
        return steps;
    }

    /** The edit of a rule that has moved reaches its new file before it leaves the former one. */
    private List<Entry> inSafeOrder() {
        Set<String> targets = plan.moves().stream().map(Move::to).collect(Collectors.toSet());
        return plan.changes().stream()
                .sorted(Comparator.comparing(one -> !targets.contains(one.name())))
                .toList();
    }

    /**
     * Writes only the record of a plan that changes no file.
     *
     * @throws IOException if it cannot be written
     */
    public static void record(Installation site, UpdatePlan plan) throws IOException {
        record(site, plan.record());
    }

    static void record(Installation site, BaseRecord record) throws IOException {
        for (Map.Entry<Path, String> file : record.changedFiles(site).entrySet()) {
            try {
                prepare(file.getKey(), file.getValue());
                rename(file.getKey());
            } finally {
                hidden(file.getKey()).toFile().delete();
            }
        }
    }

    /** A symbolic link stays, and the file behind it changes. */
    private Path target(Entry entry) throws IOException {
        Path file = site.path(entry.name());
        return Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
    }

    private static Path hidden(Path file) {
        return file.resolveSibling("." + file.getFileName() + ".new");
    }

    private static void prepare(Path file, String text) throws IOException {
        Path folder = FileOwner.createFolders(file.toAbsolutePath().getParent());
        Files.deleteIfExists(hidden(file));
        sync(Files.writeString(hidden(file), text));
        FileOwner.copy(Files.exists(file) ? file : folder, hidden(file));
        if (Files.exists(file)) {
            Files.setPosixFilePermissions(hidden(file), Files.getPosixFilePermissions(file));
        }
    }

    private static void rename(Path file) throws IOException {
        Files.move(hidden(file), file, StandardCopyOption.ATOMIC_MOVE);
        sync(file.toAbsolutePath().getParent());
    }

    private static void sync(Path path) throws IOException {
        try (FileChannel channel = FileChannel.open(path)) {
            channel.force(true);
        }
    }
}
