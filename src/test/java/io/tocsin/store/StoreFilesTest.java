package io.tocsin.store;

import static io.tocsin.store.SampleTransactions.change;
import static io.tocsin.store.SampleTransactions.done;
import static io.tocsin.store.SampleTransactions.life;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.model.AlertState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Copies of the database beside a running store, and journals that belong to another database. */
class StoreFilesTest {
    @TempDir
    Path dir;

    private Path data(String name) {
        return dir.resolve(name);
    }

    private static CompletionStage<Void> fire(SqlStore store, long epoch, int number) {
        return store.commit(
                SampleTransactions.of("main", epoch, change(life("main", "n" + number, 1, 1, AlertState.FIRING))));
    }

    private static void copy(Path running, Path copy) throws IOException {
        Files.createDirectories(copy.getParent());
        StoreFiles.copyDatabase(StoreSettings.sqlite(null, running), Files.createFile(copy));
    }

    @Test
    void copyHasTheSavedWindowsAndTrends() throws IOException {
        try (SqlStore store = TestDatabase.SQLITE.open(data("running"))) {
            done(store.saveState("main", store.claim("main").epoch(), Map.of(3, new byte[] {1, 2})));
            copy(data("running"), data("copy").resolve("tocsin.db"));
        }
        try (SqlStore store = TestDatabase.SQLITE.open(data("copy"))) {
            assertThat(store.claim("main").state().get(3)).containsExactly(1, 2);
        }
    }

    @Test
    void copyUnderLoadHasAllCommittedAlerts() throws IOException {
        AtomicInteger committed = new AtomicInteger();
        AtomicInteger before = new AtomicInteger();
        try (SqlStore store = TestDatabase.SQLITE.open(data("running"))) {
            long epoch = store.claim("main").epoch();
            AtomicReference<CompletionStage<Void>> last = new AtomicReference<>();
            for (int i = 0; i < 3000; i++) {
                last.set(fire(store, epoch, i).thenRun(committed::incrementAndGet));
                if (i == 1000) {
                    done(last.get());
                }
            }
            before.set(committed.get());
            copy(data("running"), data("copy").resolve("tocsin.db"));
            done(last.get());
        }
        try (SqlStore store = TestDatabase.SQLITE.open(data("copy"))) {
            List<String> found = store.claim("main").open().stream()
                    .map(life -> life.alert().key().subject())
                    .toList();
            assertThat(found).hasSizeGreaterThanOrEqualTo(before.get());
            assertThat(found)
                    .as("no alert is missing between others")
                    .containsExactlyInAnyOrderElementsOf(IntStream.range(0, found.size())
                            .mapToObj(i -> "n" + i)
                            .toList());
        }
    }

    /** The files as a killed process leaves them. */
    private void crashed(Path folder, int from, int alerts) throws IOException {
        Path running = data("crashing" + from);
        Files.createDirectories(folder);
        try (SqlStore store = TestDatabase.SQLITE.open(running)) {
            long epoch = store.claim("main").epoch();
            IntStream.range(from, from + alerts)
                    .mapToObj(i -> fire(store, epoch, i))
                    .toList()
                    .forEach(SampleTransactions::done);
            for (String name : List.of("tocsin.db", "tocsin.db-wal")) {
                Files.copy(running.resolve(name), folder.resolve(name));
            }
        }
    }

    private void assertRefusedUnchanged(Path folder) throws IOException {
        Path file = folder.resolve("tocsin.db");
        Path journal = folder.resolve("tocsin.db-wal");
        List<byte[]> before = List.of(Files.readAllBytes(file), Files.readAllBytes(journal));
        assertThatThrownBy(() -> TestDatabase.SQLITE.open(folder))
                .isInstanceOf(StoreException.class)
                .hasMessageStartingWith(file + " and its journal " + journal + " do not belong together: ")
                .hasMessageContaining("move the journal away and start again");
        assertThat(Files.readAllBytes(file)).isEqualTo(before.get(0));
        assertThat(Files.readAllBytes(journal)).isEqualTo(before.get(1));
    }

    @Test
    void backupCopiedBesideAnotherJournalOpensWithoutIt() throws IOException {
        Path folder = data("crashed");
        crashed(folder, 0, 50);
        try (SqlStore store = TestDatabase.SQLITE.open(data("good"))) {
            done(fire(store, store.claim("main").epoch(), 7));
            copy(data("good"), data("backup.db"));
            Files.move(data("backup.db"), folder.resolve("tocsin.db"), StandardCopyOption.REPLACE_EXISTING);
        }
        assertRefusedUnchanged(folder);
        Files.move(folder.resolve("tocsin.db-wal"), folder.resolve("kept"));
        try (SqlStore store = TestDatabase.SQLITE.open(folder)) {
            assertThat(store.claim("main").open()).hasSize(1);
        }
    }

    /** A plain copy of a stopped database says that it uses a journal. */
    @Test
    void databaseThatAnotherJournalDamagesOpensWithoutIt() throws IOException {
        Path folder = data("crashed");
        try (SqlStore store = TestDatabase.SQLITE.open(data("crashing"))) {
            long epoch = store.claim("main").epoch();
            IntStream.range(0, 500)
                    .mapToObj(i -> fire(store, epoch, i))
                    .toList()
                    .forEach(SampleTransactions::done);
        }
        Files.createDirectories(folder);
        try (SqlStore store = TestDatabase.SQLITE.open(data("crashing"))) {
            done(fire(store, store.claim("main").epoch(), 501));
            Files.copy(data("crashing").resolve("tocsin.db-wal"), folder.resolve("tocsin.db-wal"));
        }
        try (SqlStore store = TestDatabase.SQLITE.open(data("good"))) {
            done(fire(store, store.claim("main").epoch(), 7));
        }
        Files.copy(data("good").resolve("tocsin.db"), folder.resolve("tocsin.db"));
        assertRefusedUnchanged(folder);
        Files.delete(folder.resolve("tocsin.db-wal"));
        try (SqlStore store = TestDatabase.SQLITE.open(folder)) {
            assertThat(store.claim("main").open()).hasSize(1);
        }
    }

    @Test
    void damagedDatabaseWithItsJournalNamesBoth() throws IOException {
        Path folder = data("crashed");
        crashed(folder, 0, 5);
        byte[] file = Files.readAllBytes(folder.resolve("tocsin.db"));
        Arrays.fill(file, 100, file.length, (byte) 7);
        Files.write(folder.resolve("tocsin.db"), file);
        Files.write(folder.resolve("tocsin.db-wal"), new byte[100]);
        assertThatThrownBy(() -> TestDatabase.SQLITE.open(folder))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("tocsin.db is damaged")
                .hasMessageContaining("restore a backup with ./tocsin restore FILE, or move it and its journal "
                        + folder.resolve("tocsin.db-wal") + " away");
    }

    @Test
    void interruptedRestoreIsRefused() throws IOException {
        StoreSettings settings = StoreSettings.sqlite(null, data("half"));
        try (StoreFiles files = StoreFiles.lock(settings)) {
            files.beginRestore();
        }
        assertThatThrownBy(() -> TestDatabase.SQLITE.open(data("half")))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("run ./tocsin restore again, or delete " + data("half/restore.unfinished"));
        try (StoreFiles files = StoreFiles.lock(settings)) {
            files.endRestore();
        }
        TestDatabase.SQLITE.open(data("half")).close();
    }
}
