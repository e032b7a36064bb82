package io.tocsin.config.reload;

import io.tocsin.evaluate.parse.RuleFolderListing;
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
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * Detects that the content of some files has changed. Compares contents, so it works the
 * same for editors that write in place or rename, for symbolic links that change their target, and for a folder that was
 * missing for a while. Blocks.
 */
public final class FileWatcher {
    private static final String[] EXTENSIONS = {".drl", ".csv", ".scenario.yaml"};

    private static final long MAX_HASHED_BYTES = 1 << 20;

    /** A file written more recently may change again within the resolution of its timestamp. */
    private static final Duration TIMESTAMP_RESOLUTION = Duration.ofSeconds(3);

    private final Supplier<Listing> listing;
    private final Supplier<Instant> clock;

    /** Larger files are compared by time and size. */
    private final long maxHashedBytes;

    private Map<String, FileState> files = Map.of();
    private List<String> problems = List.of();
    private long version;
    private volatile List<String> changed = List.of();

    /**
     * A file when it was last examined.
     *
     * @param attributes null if it could not be read
     * @param content its hash
     * @param settled whether its time was so long ago that a later change must show in it
     */
    private record FileState(BasicFileAttributes attributes, String content, boolean settled) {
        boolean hasAttributes(BasicFileAttributes now) {
            return attributes != null
                    && Objects.equals(attributes.fileKey(), now.fileKey())
                    && attributes.lastModifiedTime().equals(now.lastModifiedTime())
                    && attributes.size() == now.size();
        }
    }

    /**
     * The files to watch at present.
     *
     * @param files by their names for people; they may be missing
     * @param problems why there may be others
     */
    public record Listing(SortedMap<String, Path> files, List<?> problems) {}

    /** The present content is version 0. */
    FileWatcher(Supplier<Listing> listing, Supplier<Instant> clock) {
        this(listing, clock, MAX_HASHED_BYTES);
    }

    private FileWatcher(Supplier<Listing> listing, Supplier<Instant> clock, long maxHashedBytes) {
        this.maxHashedBytes = maxHashedBytes;
        this.listing = listing;
        this.clock = clock;
        look();
    }

    /** Watches the rules, tables and scenarios of a folder; their present content is version 0. */
    static FileWatcher ofRules(Path folder, Supplier<Instant> clock) {
        return new FileWatcher(new CachedRuleListing(() -> RuleFolderListing.of(folder, EXTENSIONS)), clock);
    }

    /** Compares only times and sizes, so that a file that is saved without an edit counts as changed too. */
    public static FileWatcher ofSaves(Supplier<Listing> listing, Supplier<Instant> clock) {
        return new FileWatcher(listing, clock, -1);
    }

    /** Looks at the files, and returns a number that has grown if they differ from the last look. */
    synchronized long version() {
        Map<String, FileState> before = files;
        List<String> problemsBefore = problems;
        look();
        Set<String> names = new TreeSet<>();
        files.forEach((name, state) -> {
            FileState former = before.get(name);
            if (former == null || !former.content().equals(state.content())) {
                names.add(name);
            }
        });
        before.keySet().stream().filter(name -> !files.containsKey(name)).forEach(names::add);
        if (!names.isEmpty() || !problems.equals(problemsBefore)) {
            version++;
            changed = List.copyOf(names);
        }
        return version;
    }

    /** Looks at the files, and says whether they differ from the last look. */
    public synchronized boolean hasChanged() {
        long before = version;
        return version() != before;
    }

    /** Runs an action after which other files are listed. That is no change of their content. */
    synchronized void relist(Runnable action) {
        version();
        action.run();
        look();
    }

    /** The names of the files in which the latest version differs from the one before. Does not block. */
    public List<String> changedFiles() {
        return changed;
    }

    private void look() {
        Map<String, FileState> next = new HashMap<>();
        Listing found = listing.get();
        Instant settled = clock.get().minus(TIMESTAMP_RESOLUTION);
        found.files().forEach((name, file) -> next.put(name, state(file, files.get(name), settled)));
        files = next;
        problems = found.problems().stream().map(String::valueOf).toList();
    }

    /** Reads a file only if its attributes changed, or if it had just been written when it was read last. */
    private FileState state(Path file, FileState before, Instant settled) {
        try {
            BasicFileAttributes now = Files.readAttributes(file, BasicFileAttributes.class);
            if (before != null && before.settled() && before.hasAttributes(now)) {
                return before;
            }
            return new FileState(
                    now,
                    now.size() > maxHashedBytes || !now.isRegularFile()
                            ? now.fileKey() + " " + now.lastModifiedTime() + " " + now.size()
                            : Sha256.hex(Files.readAllBytes(file)),
                    now.lastModifiedTime().toInstant().isBefore(settled));
        } catch (IOException unreadable) {
            return new FileState(null, "cannot be read", false);
        }
    }
}
