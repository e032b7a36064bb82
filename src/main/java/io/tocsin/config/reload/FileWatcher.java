package io.tocsin.config.reload;

import io.tocsin.evaluate.rules.RuleFolderListing;
import io.tocsin.model.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Detects that the content of some files has changed. Compares contents, so it works the
 * same for editors that write in place or rename, for symbolic links that change their target, and for a folder that was
 * missing for a while. Blocks.
 */
final class FileWatcher {
    private static final String[] EXTENSIONS = {".drl", ".csv", ".scenario.yaml"};

    /** Larger files are compared by time and size. */
    private static final long MAX_HASHED_BYTES = 1 << 20;

    /** A file written more recently may change again within the resolution of its timestamp. */
    private static final Duration TIMESTAMP_RESOLUTION = Duration.ofSeconds(3);

    private final Supplier<Listing> listing;
    private final Supplier<Instant> clock;
    private Map<String, FileState> files = new HashMap<>();
    private String lastSeen;
    private long version;
    private volatile List<String> changed = List.of();

    /**
     * A file when it was last examined.
     *
     * @param attributes its identity, time and size
     * @param content its hash
     */
    private record FileState(String attributes, String content) {}

    /**
     * The files to watch at present.
     *
     * @param files by their names for people; they may be missing
     * @param problems why there may be others
     */
    record Listing(SortedMap<String, Path> files, List<?> problems) {}

    /** The present content is version 0. */
    FileWatcher(Supplier<Listing> listing, Supplier<Instant> clock) {
        this.listing = listing;
        this.clock = clock;
        this.lastSeen = fingerprint();
    }

    /** Watches the rules, tables and scenarios of a folder; their present content is version 0. */
    static FileWatcher ofRules(Path folder, Supplier<Instant> clock) {
        return new FileWatcher(
                () -> {
                    RuleFolderListing found = RuleFolderListing.of(folder, EXTENSIONS);
                    return new Listing(found.files(), found.problems());
                },
                clock);
    }

    /** Looks at the files, and returns a number that has grown if they differ from the last look. */
    synchronized long version() {
        Map<String, FileState> before = files;
        String current = fingerprint();
        if (!current.equals(lastSeen)) {
            lastSeen = current;
            version++;
            Set<String> names = new TreeSet<>(before.keySet());
            names.addAll(files.keySet());
            names.removeIf(name -> before.containsKey(name)
                    && files.containsKey(name)
                    && before.get(name).content().equals(files.get(name).content()));
            changed = List.copyOf(names);
        }
        return version;
    }

    /** Runs an action after which other files are listed. That is no change of their content. */
    synchronized void relist(Runnable action) {
        version();
        action.run();
        lastSeen = fingerprint();
    }

    /** The names of the files in which the latest version differs from the one before. Does not block. */
    List<String> changedFiles() {
        return changed;
    }

    private String fingerprint() {
        Map<String, FileState> next = new HashMap<>();
        StringBuilder all = new StringBuilder();
        Listing found = listing.get();
        found.files().forEach((name, file) -> {
            FileState state = state(file, files.get(name));
            next.put(name, state);
            all.append(name).append('\0').append(state.content).append('\0');
        });
        found.problems().forEach(problem -> all.append(problem).append('\0'));
        files = next;
        return all.toString();
    }

    /** Reads a file only if its attributes changed. */
    private FileState state(Path file, FileState before) {
        try {
            BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
            String attributes = now.fileKey() + " " + now.lastModifiedTime() + " " + now.size();
            boolean unchanged = before != null
                    && attributes.equals(before.attributes())
                    && now.lastModifiedTime().toInstant().isBefore(clock.get().minus(TIMESTAMP_RESOLUTION));
            String content = unchanged
                    ? before.content
                    : now.size() > MAX_HASHED_BYTES || !now.isRegularFile()
                            ? attributes
                            : Sha256.hex(Files.readAllBytes(file));
            return new FileState(attributes, content);
        } catch (IOException unreadable) {
            return new FileState("", "cannot be read");
        }
    }
}
