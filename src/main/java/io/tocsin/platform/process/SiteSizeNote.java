package io.tocsin.platform.process;

import io.tocsin.model.Text;
import io.tocsin.platform.files.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notes in a file whether the site is {@code small} or {@code large}. The launcher reads that at the next start, because it has to
 * choose the garbage collector before Java runs. Not thread-safe.
 */
final class SiteSizeNote {
    /** Those of about 300 servers, with which a full collection stops the process for half a second. */
    static final int MOST_SERIES = 100_000;

    /** A large site also has few series while it starts. */
    static final Duration SETTLING = Duration.ofMinutes(10);

    private static final Logger LOG = LoggerFactory.getLogger(SiteSizeNote.class);

    private final Path file;
    private final boolean startedAsSmall;
    private boolean large;
    private String noted;

    /** A site with PostgreSQL is always large: it may have other members, which would take a long pause for a failure. */
    SiteSizeNote(Path file, boolean usesPostgres, boolean startedAsSmall) {
        this.file = file;
        this.large = usesPostgres;
        this.startedAsSmall = startedAsSmall;
    }

    /** Whether the site has been large at any time since the start. */
    boolean isLarge() {
        return large;
    }

    /** Writes the file if the size has become clear or has changed. Blocks; a failure is logged. */
    void update(int series, Duration uptime) {
        large |= series > MOST_SERIES;
        String size = large ? "large" : "small";
        if (size.equals(noted) || !large && !startedAsSmall && uptime.compareTo(SETTLING) < 0) {
            return;
        }
        noted = size;
        try {
            // the file may belong to another user, and no note is safer than an outdated one
            Files.deleteIfExists(file);
            PrivateFiles.write(file, size + "\n");
        } catch (IOException failure) {
            LOG.warn(
                    "⚠️ the size of the site cannot be noted, so the next start may choose another garbage collector: {}",
                    Text.clean(failure.toString()));
        }
    }
}
