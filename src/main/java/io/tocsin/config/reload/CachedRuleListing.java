package io.tocsin.config.reload;

import io.tocsin.evaluate.parse.RuleFolderListing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.function.Supplier;

/**
 * Lists the rules folder for its watcher, without walking it at every look. A file that is added, removed or renamed changes
 * the time of its folder, and a link that is swapped changes the folder's identity. Blocks; not thread-safe.
 */
final class CachedRuleListing implements Supplier<FileWatcher.Listing> {
    /** A folder may change again within the resolution of its timestamp, which is shorter than so many looks take. */
    static final int LOOKS_TO_SETTLE = 10;

    /** Some file systems keep no times of folders, and a change of permissions does not show in them. */
    static final int WALK_EVERY = 15;

    private final Supplier<RuleFolderListing> walk;
    private RuleFolderListing found;
    private List<Stamp> stamps = List.of();
    private long unchangedLooks;

    /** Both are null for a folder that cannot be read. */
    private record Stamp(Object identity, FileTime modified) {
        static Stamp of(Path folder) {
            try {
                BasicFileAttributes now = Files.readAttributes(folder, BasicFileAttributes.class);
                return new Stamp(now.fileKey(), now.lastModifiedTime());
            } catch (IOException unreadable) {
                return new Stamp(null, null);
            }
        }
    }

    CachedRuleListing(Supplier<RuleFolderListing> walk) {
        this.walk = walk;
    }

    @Override
    public FileWatcher.Listing get() {
        if (found != null) {
            List<Stamp> now = found.folders().stream().map(Stamp::of).toList();
            unchangedLooks = now.equals(stamps) && found.problems().isEmpty() ? unchangedLooks + 1 : 0;
            stamps = now;
        }
        if (unchangedLooks < LOOKS_TO_SETTLE || unchangedLooks % WALK_EVERY == 0) {
            found = walk.get();
        }
        return new FileWatcher.Listing(found.files(), found.problems());
    }
}
