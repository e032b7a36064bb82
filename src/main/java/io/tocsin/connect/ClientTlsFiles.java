package io.tocsin.connect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Notices when the files of {@link ClientTlsSettings} are replaced, as at a renewal. Thread-safe. */
public final class ClientTlsFiles {
    private final List<Path> files;
    private List<FileTime> modified;

    /** For the files that these settings name. */
    public ClientTlsFiles(ClientTlsSettings settings) {
        files = Stream.of(settings.ca(), settings.cert(), settings.key())
                .filter(Objects::nonNull)
                .toList();
    }

    /** Whether the settings name no file. */
    public boolean isEmpty() {
        return files.isEmpty();
    }

    /** Whether a file was replaced since the last call; false at the first call, and while a file is missing. Blocks. */
    public synchronized boolean replaced() {
        List<FileTime> times = new ArrayList<>();
        try {
            for (Path file : files) {
                times.add(Files.getLastModifiedTime(file));
            }
        } catch (IOException beingReplaced) {
            return false;
        }
        boolean replaced = modified != null && !times.equals(modified);
        modified = times;
        return replaced;
    }
}
