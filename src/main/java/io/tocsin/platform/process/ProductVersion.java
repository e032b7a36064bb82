package io.tocsin.platform.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/**
 * The version of Tocsin that runs.
 *
 * @param version as released, such as {@code 0.2.0}; {@code development} if it runs from classes
 * @param commit the beginning of its commit's id; null if it is unknown
 * @param time the time of that commit; null if it is unknown
 */
public record ProductVersion(String version, String commit, String time) {
    private static final ProductVersion RUNNING = read();

    /** The running version. */
    public static ProductVersion running() {
        return RUNNING;
    }

    private static ProductVersion read() {
        String version = ProductVersion.class.getPackage().getImplementationVersion();
        Properties commit = new Properties();
        try (InputStream file = ProductVersion.class.getResourceAsStream("/io/tocsin/commit.properties")) {
            if (file != null) {
                commit.load(file);
            }
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
        return new ProductVersion(
                version == null ? "development" : version,
                commit.getProperty("git.commit.id.abbrev"),
                commit.getProperty("git.commit.time"));
    }

    /** {@code 0.2.0+5b10dd0}: the version, with its commit as semantic versioning writes it. */
    public String text() {
        return commit == null ? version : version + "+" + commit;
    }

    /** {@code 0.2.0+5b10dd0 of 2026-12-20T13:37:41Z}. */
    public String description() {
        return time == null ? text() : text() + " of " + time;
    }
}
