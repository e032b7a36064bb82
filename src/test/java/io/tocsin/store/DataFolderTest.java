package io.tocsin.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The permissions that an open store leaves in its folders. */
class DataFolderTest {
    @TempDir
    Path folder;

    private SqlStore open(String url, String data) {
        return SqlStore.open(
                StoreSettings.sqlite(url, folder.resolve(data)),
                new SimpleMeterRegistry(),
                Clock.fixed(Instant.parse("2026-01-01T00:00:00Z"), ZoneOffset.UTC));
    }

    private List<String> modes(String... names) throws IOException {
        String[] modes = new String[names.length];
        for (int i = 0; i < names.length; i++) {
            modes[i] = PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(names[i])));
        }
        return List.of(modes);
    }

    /** A name with a slash at its end is a folder. */
    private void readableByAll(String... names) throws IOException {
        for (String name : names) {
            Path path = folder.resolve(name);
            if (Files.notExists(path)) {
                path = name.endsWith("/") ? Files.createDirectory(path) : Files.createFile(path);
            }
            Files.setPosixFilePermissions(
                    path, PosixFilePermissions.fromString(name.endsWith("/") ? "rwxr-xr-x" : "rw-r--r--"));
        }
    }

    @Test
    void newFoldersAndADatabaseElsewhereBelongToTheirOwnerAlone() throws IOException {
        try (SqlStore store = open("sqlite:" + folder.resolve("db/a.db"), "data")) {
            store.claim("main");
            assertThat(modes("data", "db")).containsOnly("rwx------");
            assertThat(modes("data/tocsin.lock", "db/a.db", "db/a.db-wal", "db/a.db-shm"))
                    .containsOnly("rw-------");
        }
    }

    @Test
    void existingFolderIsTightenedAlsoBehindALinkButNotWhatItLinksTo() throws IOException {
        SqliteTemplate.copyTo(folder.resolve("data"));
        readableByAll("data/", "data/tocsin.db", "data/site-size", "data/recordings/", "data/recordings/a", "other");
        Files.createSymbolicLink(folder.resolve("data/link"), folder.resolve("other"));
        Files.createSymbolicLink(folder.resolve("named"), folder.resolve("data"));

        open(null, "named").close();

        assertThat(modes("data", "data/recordings")).containsOnly("rwx------");
        assertThat(modes("data/tocsin.db", "data/site-size", "data/recordings/a"))
                .containsOnly("rw-------");
        assertThat(modes("other")).containsOnly("rw-r--r--");
    }

    @Test
    void folderThatOthersUseTooKeepsTheirFilesOpen() throws IOException {
        SqliteTemplate.copyTo(folder.resolve("srv"));
        readableByAll("srv/", "srv/tocsin.db", "srv/notes.txt", "srv/www/");

        open(null, "srv").close();

        assertThat(modes("srv", "srv/www", "srv/notes.txt", "srv/tocsin.db"))
                .containsExactly("rwxr-xr-x", "rwxr-xr-x", "rw-r--r--", "rw-------");
    }
}
