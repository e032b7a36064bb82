package io.tocsin.config.share;

import io.tocsin.platform.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Whether the files of a member may be older than those that it had before. An empty file in the data folder remembers that until
 * they agree with the shared rules, so a restart in between changes nothing.
 */
public enum FolderOrigin {
    /** {@code tocsin restore} has written the files. */
    RESTORED("rules.restored"),
    /** The data folder is new, as after a reinstall or in a container without a volume. */
    INSTALLED("rules.installed"),
    /** A person or a deploy has made every change since the last merge. */
    KEPT(null);

    private static final List<FolderOrigin> MARKED = List.of(RESTORED, INSTALLED);

    /** Every start creates this file in the data folder, also in earlier releases. */
    private static final String USED = "tocsin.lock";

    private final String marker;

    FolderOrigin(String marker) {
        this.marker = marker;
    }

    /** Reads it from a data folder. Call this before the store is opened there. Blocks. */
    public static FolderOrigin read(Path data) {
        return MARKED.stream()
                .filter(origin -> Files.exists(data.resolve(origin.marker)))
                .findFirst()
                .orElseGet(() -> Files.exists(data.resolve(USED)) ? KEPT : INSTALLED);
    }

    /**
     * Remembers it in a data folder, which is created if necessary. Blocks.
     *
     * @throws IOException if the folder cannot be written
     */
    public void write(Path data) throws IOException {
        if (this != KEPT && Files.notExists(data.resolve(marker))) {
            PrivateFiles.write(PrivateFiles.createFolder(data).resolve(marker), "");
        }
        for (FolderOrigin other : MARKED) {
            if (other != this && Files.exists(data.resolve(other.marker))) {
                Files.delete(data.resolve(other.marker));
            }
        }
    }
}
