package io.tocsin.evaluate.cache;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Chooses the folder in which this process keeps checked and compiled rules. */
public final class RuleCache {
    /** The name of the folder of compiled rules within a data folder. */
    public static final String IN_DATA = "compiled";

    /** Overrides the folder, so that the processes of a test run share one; empty for none. */
    private static final String FIXED = System.getProperty("tocsin.compiled", "");

    /** Null if there is none. */
    private static volatile CacheFolder folder = FIXED.isEmpty() || BuildId.CURRENT == null
            ? null
            : new CacheFolder(Path.of(FIXED), Path.of(FIXED).toAbsolutePath().getParent(), BuildId.CURRENT);

    private RuleCache() {}

    /** Empty if this process has none. */
    public static Optional<CacheFolder> folder() {
        return Optional.ofNullable(folder);
    }

    /** Keeps compiled rules in a folder from now on. It is created when needed, but not its parent. */
    public static void useFolder(Path place) {
        use(place, place.toAbsolutePath().getParent());
    }

    /**
     * Keeps compiled rules in the cache of the user from now on: {@code tocsin} in {@code $XDG_CACHE_HOME}, or else in
     * {@code $HOME/.cache}. Does nothing if neither variable is an absolute path, or if it leads into a folder of another user.
     */
    public static void useFolderOfUser(Map<String, String> environment) {
        String caches = environment.getOrDefault("XDG_CACHE_HOME", "");
        String home = environment.getOrDefault("HOME", "");
        try {
            if (caches.startsWith("/")) {
                useIfOwn(Path.of(caches, "tocsin"), Path.of(caches).resolveSibling("."));
            } else if (home.startsWith("/")) {
                useIfOwn(Path.of(home, ".cache", "tocsin"), Path.of(home));
            }
        } catch (IOException | InvalidPathException | UnsupportedOperationException unusable) {
            // the command compiles what it needs
            return;
        }
    }

    /** A folder that sudo made in the caller's cache would lock the caller out of it. */
    private static void useIfOwn(Path place, Path within) throws IOException {
        Path existing = place;
        while (!Files.exists(existing)) {
            existing = existing.getParent();
        }
        if (CacheFolder.isOwn(existing)) {
            use(place, within);
        }
    }

    private static void use(Path place, Path within) {
        if (FIXED.isEmpty() && BuildId.CURRENT != null) {
            folder = new CacheFolder(place, within, BuildId.CURRENT);
        }
    }

    /**
     * Keeps compiled rules in the data folder of a member from now on, for its next start.
     *
     * @throws IOException if the folder is missing, or belongs to another user, whose member would ignore the files
     */
    public static void useFolderOfMember(Path data) throws IOException {
        if (!Files.isDirectory(data)) {
            throw new IOException(data + ": no such data folder; name that of the running Tocsin with --data");
        }
        Path place = data.resolve(IN_DATA);
        Path existing = Files.exists(place) ? place : data;
        if (!CacheFolder.isOwn(existing)) {
            String owner = Files.getOwner(existing).getName();
            throw new IOException(existing + " belongs to " + owner
                    + ", who would ignore what another user compiles; run the command with sudo -u " + owner);
        }
        useFolder(place);
        folder().ifPresent(CacheFolder::forgetFailure);
    }

    /** Why compiled rules could not be written to the present folder; empty if all were. */
    public static Optional<String> writeFailure() {
        return folder().map(CacheFolder::writeFailure);
    }
}
