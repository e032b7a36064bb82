package io.tocsin.store;

import static io.tocsin.store.SampleTransactions.T0;
import static io.tocsin.store.SampleTransactions.change;
import static io.tocsin.store.SampleTransactions.done;
import static io.tocsin.store.SampleTransactions.life;
import static io.tocsin.store.SampleTransactions.notification;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.Slow;
import io.tocsin.model.AlertState;
import io.tocsin.model.DebugTrace;
import io.tocsin.model.Head;
import io.tocsin.model.Telemetry;
import io.tocsin.platform.files.NativeLibraries;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.StoredAlert;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.sqlite.SQLiteDataSource;

/** The SQLite file: refused starts, and exits that lose nothing. */
@Slow
class SqliteFileTest {
    @TempDir
    Path dir;

    private SqlStore open(Path data) {
        return open("sqlite:" + data.resolve("tocsin.db"), data);
    }

    private SqlStore open(String url, Path data) {
        return SqlStore.open(
                StoreSettings.sqlite(url, data), new SimpleMeterRegistry(), Clock.fixed(T0, ZoneOffset.UTC));
    }

    private void sql(Path file, String... statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = connection.createStatement()) {
            for (String one : statements) {
                statement.execute(one);
            }
        }
    }

    /** Opens a database that spares the test the migration. */
    private SqlStore openMade(Path data) {
        SqliteTemplate.copyTo(data);
        return open(data);
    }

    private Path made() {
        SqliteTemplate.copyTo(dir);
        return dir.resolve("tocsin.db");
    }

    @Test
    void committedDataSurvivesAKill() throws IOException {
        Path killed = dir.resolve("killed");
        Path copy = Files.createDirectory(dir.resolve("copy"));
        StoredAlert firing = life("main", "n1", 1, 2, AlertState.FIRING);
        try (SqlStore store = openMade(killed)) {
            long epoch = store.claim("main").epoch();
            done(store.commit(SampleTransactions.of(
                    "main",
                    epoch,
                    List.of(change(firing, ChangeKind.FIRED)),
                    List.of(notification(firing, "slack", ChangeKind.FIRED, true, T0)))));
            // the files of a process that is killed here
            for (String name : List.of("tocsin.db", "tocsin.db-wal")) {
                Files.copy(killed.resolve(name), copy.resolve(name));
            }
        }
        try (SqlStore store = open(copy)) {
            ClusterSnapshot restored = store.claim("main");
            assertThat(restored.open()).containsExactly(firing);
            assertThat(restored.epoch()).isEqualTo(2);
            done(store.outbox().acquire("slack"));
            assertThat(done(store.outbox().due("slack", T0, 10, Set.of()))).hasSize(1);
        }
    }

    /** Stores an alert, runs what happens to the files, and stores another. */
    private void storeAround(Disturbance disturbance) throws Exception {
        storeAround(dir, disturbance);
    }

    private void storeAround(Path data, Disturbance disturbance) throws Exception {
        try (SqlStore store = openMade(data)) {
            long epoch = store.claim("main").epoch();
            done(store.commit(
                    SampleTransactions.of("main", epoch, change(life("main", "n1", 1, 2, AlertState.FIRING)))));
            disturbance.happen();
            done(store.commit(
                    SampleTransactions.of("main", epoch, change(life("main", "n2", 1, 2, AlertState.FIRING)))));
            await().until(() ->
                    Files.exists(data.resolve("tocsin.db")) && store.problem().isEmpty());
            assertThat(store.reachable()).isTrue();
        }
        try (SqlStore store = open(data)) {
            assertThat(store.claim("main").open())
                    .extracting(life -> life.alert().subject())
                    .containsExactlyInAnyOrder("n1", "n2");
        }
    }

    private interface Disturbance {
        void happen() throws Exception;
    }

    @Test
    void deletedDatabaseIsWrittenAnew() throws Exception {
        storeAround(() -> Files.delete(dir.resolve("tocsin.db")));
        assertThat(dir.resolve("tocsin.db.new")).doesNotExist();
        assertThat(dir.resolve("tocsin.db-wal")).doesNotExist();
    }

    @Test
    void deletedDatabaseIsWrittenAnewWhateverItsDirectoryIsCalled() throws Exception {
        Path data = Files.createDirectory(dir.resolve("Ann's \"new\" data"));
        storeAround(data, () -> Files.delete(data.resolve("tocsin.db")));
    }

    @Test
    void deletedDirectoryIsWrittenAnew() throws Exception {
        Path data = dir.resolve("data");
        storeAround(data, () -> {
            // all at once, as the store may look for it at any time
            Path deleted = Files.move(data, dir.resolve("deleted"));
            for (String name : List.of("tocsin.db", "tocsin.db-wal", "tocsin.db-shm", "tocsin.lock")) {
                Files.delete(deleted.resolve(name));
            }
        });
    }

    @Test
    void databaseThatReplacedTheOpenOneIsKeptBesideIt() throws Exception {
        Path other = dir.resolve("other");
        try (SqlStore store = openMade(other)) {
            store.claim("elsewhere");
        }
        storeAround(() -> {
            Files.move(other.resolve("tocsin.db"), dir.resolve("tocsin.db"), StandardCopyOption.REPLACE_EXISTING);
            await().until(() -> Files.exists(dir.resolve("tocsin.db.replaced")));
        });
        Files.move(dir.resolve("tocsin.db.replaced"), other.resolve("tocsin.db"));
        try (SqlStore store = open(other)) {
            assertThat(store.clusters()).containsExactly("elsewhere");
        }
    }

    @Test
    void storeWritesElsewhereWhileItsDirectoryIsReadOnly() throws Exception {
        StoredAlert firing = life("main", "n1", 1, 2, AlertState.FIRING);
        StoredAlert later = life("main", "n2", 1, 2, AlertState.FIRING);
        try (SqlStore store = openMade(dir)) {
            long epoch = store.claim("main").epoch();
            done(store.commit(SampleTransactions.of("main", epoch, change(firing))));
        }
        // root may write to any directory, but not to these files
        Files.delete(dir.resolve("tocsin.lock"));
        Path noLock = Files.createDirectories(dir.resolve("tocsin.lock/x"));
        Path noDatabase = Files.createDirectories(dir.resolve("tocsin.db-shm/x"));
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        StoreSettings settings = StoreSettings.sqlite("sqlite:" + dir.resolve("tocsin.db"), dir);
        try (SqlStore store = SqlStore.open(settings, registry, Clock.fixed(T0, ZoneOffset.UTC))) {
            assertThat(store.problem()).get().asString().contains(dir.toString(), "alerts are kept in");
            assertThat(registry.get("tocsin_store_degraded").gauge().value()).isEqualTo(1);
            ClusterSnapshot restored = store.claim("main");
            assertThat(restored.open()).containsExactly(firing);
            done(store.outbox().acquire("slack"));
            done(store.commit(SampleTransactions.of(
                    "main",
                    restored.epoch(),
                    List.of(change(later, ChangeKind.FIRED)),
                    List.of(notification(later, "slack", ChangeKind.FIRED, true, T0)))));
            assertThat(done(store.outbox().due("slack", T0, 10, Set.of())))
                    .singleElement()
                    .matches(n -> n.alert().degraded());
            // the lock last, as the store may write to the directory from then on
            for (Path obstacle : List.of(noDatabase, noDatabase.getParent(), noLock, noLock.getParent())) {
                Files.delete(obstacle);
            }
        }
        try (SqlStore store = open(dir)) {
            assertThat(store.problem()).isEmpty();
            assertThat(store.claim("main").open()).containsExactlyInAnyOrder(firing, later);
        }
    }

    @Test
    void newClusterIsMonitoredOnACopyWhenTheDiskHasFilled() throws Exception {
        StoredAlert waiting = life("main", "n1", 1, 2, AlertState.FIRING);
        StoredAlert other = life("new", "n2", 1, 2, AlertState.FIRING);
        try (SqlStore store = openMade(dir)) {
            long epoch = store.claim("main").epoch();
            FullDisk.fill(dir);
            var stored = store.commit(SampleTransactions.of("main", epoch, change(waiting)));
            await().until(() -> !store.reachable());
            assertThat(store.problem()).as("known clusters go on in memory").isEmpty();

            long first = await().ignoreException(StoreException.class)
                    .until(() -> store.claim("new").epoch(), claimed -> claimed > 0);
            done(store.commit(SampleTransactions.of("new", first, change(other))));
            done(stored);
            assertThat(store.problem()).get().asString().contains("alerts are kept in");
        }
        FullDisk.free(dir);
        try (SqlStore store = open(dir)) {
            assertThat(store.problem()).isEmpty();
            assertThat(store.claim("main").open()).containsExactly(waiting);
            assertThat(store.claim("new").open()).containsExactly(other);
        }
    }

    @Test
    void dataDirectoryBesideTheDatabaseIsLockedOnceItCanBeWritten() throws Exception {
        Path data = Files.createDirectory(dir.resolve("data"));
        Path noLock = Files.createDirectory(data.resolve("tocsin.lock"));
        try (SqlStore store = open("sqlite:" + dir.resolve("tocsin.db"), data)) {
            assertThat(store.problem()).get().asString().contains(data.toString());
            Files.delete(noLock);
            await().until(() -> store.problem().isEmpty());
            assertThat(noLock).isRegularFile();
        }
    }

    @Test
    void databaseThatWasNotCopiedElsewhereIsNeverReplaced() throws Exception {
        Path place = made();
        byte[] before = Files.readAllBytes(place);
        SqliteFile file = new SqliteFile(place, Long.MAX_VALUE / 2);
        Runnable prepare = () -> {
            if (file.inUse().main().equals(place)) {
                throw new StoreException("it cannot be written", new AccessDeniedException(place.toString()));
            }
        };
        file.open(prepare, new SQLiteDataSource());
        file.close();
        assertThat(place).hasBinaryContent(before);
        assertThat(file.problem()).contains("restart Tocsin to use it again");
        for (String name : List.of("tocsin.db", "origin", "tocsin.lock", ".")) {
            Files.delete(file.inUse().main().resolveSibling(name).normalize());
        }
    }

    @Test
    void nextProcessUsesTheCopyThatTheFormerOneKeptElsewhere() throws Exception {
        openMade(dir).close();
        Files.delete(dir.resolve("tocsin.lock"));
        Path noLock = Files.createDirectories(dir.resolve("tocsin.lock/x"));
        Path noDatabase = Files.createDirectories(dir.resolve("tocsin.db-shm/x"));
        StoredAlert firing = life("main", "n1", 1, 2, AlertState.FIRING);
        Path elsewhere;
        try (SqlStore store = open(dir)) {
            done(store.commit(SampleTransactions.of("main", store.claim("main").epoch(), change(firing))));
            elsewhere = TemporaryDatabase.inForce(dir.resolve("tocsin.db"));
            assertThat(elsewhere).isNotEqualTo(dir.resolve("tocsin.db")).exists();
        }
        try (SqlStore store = open(dir)) {
            assertThat(store.problem()).get().asString().contains(elsewhere.toString());
            assertThat(store.claim("main").open()).containsExactly(firing);
        }
        for (Path obstacle : List.of(noLock, noLock.getParent(), noDatabase, noDatabase.getParent())) {
            Files.delete(obstacle);
        }
        try (SqlStore store = open(dir)) {
            assertThat(store.problem()).isEmpty();
            assertThat(elsewhere.getParent()).doesNotExist();
            assertThat(store.claim("main").open()).containsExactly(firing);
        }
    }

    @Test
    void nativeCodeIsUnpackedWhereThereIsRoom() throws Exception {
        Path full = Path.of("/proc");
        assertThat(NativeLibraries.folder(dir, List.of(full, dir))).hasParent(dir);
        assertThat(NativeLibraries.folder(dir, List.of(full)))
                .as("if nothing fits")
                .hasParent(dir);
    }

    @Test
    void copyElsewhereOutlivesARestartOfTheService() throws Exception {
        assertThat(Files.readAllLines(Path.of("src/package/tocsin.service")))
                .contains("RuntimeDirectory=" + TemporaryDatabase.SERVICE.getFileName(), "RuntimeDirectoryPreserve=yes")
                .doesNotContain("RemoveIPC=yes");
    }

    @Test
    void copyElsewhereIsKeptIfTheDatabaseHasChangedSince() throws Exception {
        Path place = made();
        TemporaryDatabase kept = TemporaryDatabase.create(place, 0);
        kept.leave();
        try (SqlStore store = openMade(dir.resolve("other"))) {
            store.claim("other");
        }
        Files.move(dir.resolve("other/tocsin.db"), place, StandardCopyOption.REPLACE_EXISTING);
        try (SqlStore store = open(dir)) {
            assertThat(store.clusters()).containsExactly("other");
        }
        assertThat(kept.files().main()).exists();
        kept.delete();
        assertThat(kept.files().main().getParent()).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void databaseThatIsWrittenOverIsAProblemUntilTheNextStartUsesIt(boolean atOnce) throws Exception {
        Path other = dir.resolve("other");
        try (SqlStore store = openMade(other)) {
            store.claim("other");
        }
        try (SqlStore store = open(dir)) {
            if (!atOnce) {
                store.claim("main");
            }
            // as cp does, which keeps the file
            Files.write(dir.resolve("tocsin.db"), Files.readAllBytes(other.resolve("tocsin.db")));
            await().until(() -> store.problem().orElse("").contains("was overwritten while it was open"));
            await().until(() -> !store.reachable());
        }
        try (SqlStore store = open(dir)) {
            assertThat(store.problem()).isEmpty();
            assertThat(store.clusters()).containsExactly("other");
        }
    }

    @Test
    void closeWritesWaitingTransactions() {
        StoredAlert firing = life("main", "n1", 1, 2, AlertState.FIRING);
        Thread closer = Thread.currentThread();
        AtomicBoolean closing = new AtomicBoolean();
        try (SqlStore store = openMade(dir)) {
            long epoch = store.claim("main").epoch();
            // holds the writer up until close() waits for it, which it does for a few seconds only
            store.documents(DocumentKind.CHECK_INS).update("backup", false, before -> {
                await().until(() -> closing.get() && closer.getState() != Thread.State.RUNNABLE);
                return null;
            });
            for (int i = 0; i < 100; i++) {
                store.commit(
                        SampleTransactions.of("main", epoch, change(life("main", "n" + i, 1, 1, AlertState.FIRING))));
            }
            store.commit(SampleTransactions.of("main", epoch, change(firing)));
            closing.set(true);
        }
        try (SqlStore store = open(dir)) {
            assertThat(store.claim("main").open()).hasSize(100).contains(firing);
        }
    }

    @Test
    void defaultDatabaseIsInTheDataDirectory() {
        open("", dir.resolve("deep/data")).close();
        assertThat(dir.resolve("deep/data/tocsin.db")).exists();
    }

    @Test
    void invalidUrlsAreRefused() {
        for (String url : List.of("mysql://u:secret@h/x", "sqlite:", "sqlite::memory:", "tocsin.db", "sqlite:a?b")) {
            assertThatThrownBy(() -> open(url, dir))
                    .isInstanceOf(StoreException.class)
                    .hasMessageStartingWith("store.url: ")
                    .hasMessageContaining("write sqlite:FILE")
                    .hasMessageNotContaining("secret");
        }
        assertThat(dir).isEmptyDirectory();
    }

    @Test
    void directoryThatCannotBeCreatedIsRefused() throws IOException {
        Path file = Files.writeString(dir.resolve("file"), "x");
        assertThatThrownBy(() -> open(file.resolve("data")))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("data folder " + file.resolve("data") + " cannot be created");
        assertThatThrownBy(() -> open(Path.of("/proc/self/tocsin"))).isInstanceOf(StoreException.class);
    }

    @Test
    void secondStoreOnADirectoryIsRefusedAndTheFirstKeepsItsLock() throws Exception {
        try (SqlStore first = openMade(dir)) {
            String held = "data folder " + dir + " is in use by process "
                    + ProcessHandle.current().pid();
            assertThatThrownBy(() -> open(dir))
                    .isInstanceOf(StoreException.class)
                    .hasMessageStartingWith(held);
            assertThatThrownBy(() -> open("sqlite:" + dir.resolve("tocsin.db"), dir.resolve("other")))
                    .hasMessageStartingWith(held);
            assertThat(lockedForOthers()).isTrue();
            assertThat(first.claim("main").epoch()).isEqualTo(1);
        }
        assertThat(lockedForOthers()).isFalse();
        open(dir).close();
    }

    /** Tries the lock from another process, as locks belong to processes. */
    private boolean lockedForOthers() throws Exception {
        Process other = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        Path.of(LockProbe.class
                                        .getProtectionDomain()
                                        .getCodeSource()
                                        .getLocation()
                                        .toURI())
                                .toString(),
                        LockProbe.class.getName(),
                        dir.resolve("tocsin.lock").toString())
                .redirectErrorStream(true)
                .start();
        assertThat(other.waitFor(60, TimeUnit.SECONDS)).isTrue();
        return other.exitValue() == 3;
    }

    /** Exits with 3 if another process has locked the file. */
    static final class LockProbe {
        private LockProbe() {}

        public static void main(String[] args) throws IOException {
            try (FileChannel channel = FileChannel.open(Path.of(args[0]), StandardOpenOption.WRITE)) {
                System.exit(channel.tryLock() == null ? 3 : 0);
            }
        }
    }

    @Test
    void fileThatIsNotADatabaseIsRefusedAndKept() throws IOException {
        Path file = Files.writeString(dir.resolve("tocsin.db"), "my diary, dear to me");
        assertThatThrownBy(() -> open(dir))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining(file + " is not an SQLite database")
                .hasMessageContaining("restore a backup");
        assertThat(file).hasContent("my diary, dear to me");
    }

    @Test
    void emptyFileIsRefused() throws IOException {
        Files.createFile(dir.resolve("tocsin.db"));
        assertThatThrownBy(() -> open(dir)).isInstanceOf(StoreException.class).hasMessageContaining("is empty");
    }

    @Test
    void missingDatabaseWithAJournalIsRefused() throws IOException {
        Files.writeString(dir.resolve("tocsin.db-wal"), "frames");
        assertThatThrownBy(() -> open(dir))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("tocsin.db is missing, but its journal");
    }

    @Test
    void databaseOfAnotherProgramIsRefused() throws SQLException {
        sql(dir.resolve("tocsin.db"), "CREATE TABLE songs (name TEXT)");
        assertThatThrownBy(() -> open(dir))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining("is an SQLite database, but not Tocsin's");
    }

    @Test
    void damagedDatabaseIsRefused() throws IOException {
        Path file = dir.resolve("tocsin.db");
        try (SqlStore store = openMade(dir)) {
            long epoch = store.claim("main").epoch();
            done(store.commit(SampleTransactions.of(
                    "main",
                    epoch,
                    IntStream.range(0, 2000)
                            .mapToObj(i -> change(life("main", "n" + i, 1, 1, AlertState.FIRING)))
                            .toArray(Transaction.Change[]::new))));
        }
        byte[] bytes = Files.readAllBytes(file);
        for (int i = 4096 * 3; i < bytes.length - 4096; i++) {
            bytes[i] = (byte) (i * 31);
        }
        Files.write(file, bytes);
        assertThatThrownBy(() -> open(dir))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining(file.toString())
                .hasMessageContaining("damaged");
        assertThat(Files.readAllBytes(file)).isEqualTo(bytes);
    }

    @Test
    void truncatedDatabaseIsRefused() throws IOException {
        Path file = made();
        byte[] bytes = Files.readAllBytes(file);
        Files.write(file, java.util.Arrays.copyOf(bytes, bytes.length / 2));
        assertThatThrownBy(() -> open(dir)).isInstanceOf(StoreException.class).hasMessageContaining(file.toString());
    }

    @Test
    void schemaOfTheFirstVersionIsMigrated() throws SQLException {
        StoredAlert fired =
                SampleTransactions.withRules(life("main", "n1", 1, 1, AlertState.FIRING), "memory is above 85 percent");
        StoredAlert over = SampleTransactions.resolvedBy(life("main", "n2", 1, 1, AlertState.RESOLVED), "ann");
        try (SqlStore store = openMade(dir)) {
            long epoch = store.claim("main").epoch();
            done(store.commit(SampleTransactions.of("main", epoch, change(fired), change(over))));
        }
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + dir.resolve("tocsin.db"))) {
            Version7.restore(connection);
        }
        sql(
                dir.resolve("tocsin.db"),
                "DROP INDEX alert_muted",
                "ALTER TABLE alert DROP COLUMN muted",
                "ALTER TABLE alert DROP COLUMN fired_by",
                "ALTER TABLE owner DROP COLUMN holder",
                "DROP TABLE holder",
                "DROP TABLE sender",
                "DROP TABLE audit",
                "DROP INDEX alert_by_subject",
                "DROP INDEX diagnostic_by_alert",
                "DROP INDEX diagnostic_by_node",
                "ALTER TABLE diagnostic DROP COLUMN node",
                "ALTER TABLE diagnostic DROP COLUMN alert_id",
                "ALTER TABLE notification DROP COLUMN routed",
                "DROP INDEX notification_waiting",
                "ALTER TABLE notification DROP COLUMN urgency",
                "CREATE INDEX notification_waiting ON notification (receiver, next_attempt_at, alert_id, revision)",
                "DELETE FROM schema_history WHERE installed_rank > 1");
        try (SqlStore store = open(dir)) {
            ClusterSnapshot restored = store.claim("main");
            assertThat(restored.open()).containsExactly(fired);
            assertThat(restored.muted())
                    .as("the first version did not store it")
                    .isEmpty();
            assertThat(store.history()
                            .stats(SampleTransactions.T0, SampleTransactions.T0.plusSeconds(86_400))
                            .byRule())
                    .containsOnly(Map.entry("memory is above 85 percent", 1L));
        }
    }

    @Test
    void diagnosticsBeyondTheLimitAreDeleted() {
        List<Telemetry> traces = IntStream.range(0, Retention.MOST_DIAGNOSTICS + 3)
                .<Telemetry>mapToObj(i -> new DebugTrace(
                        Head.of("main", "n1", SampleTransactions.T0.plusMillis(i), Duration.ZERO),
                        "db",
                        "slow",
                        Map.of()))
                .toList();
        try (SqlStore store = openMade(dir)) {
            done(store.commit(
                    SampleTransactions.diagnostics("main", store.claim("main").epoch(), traces)));
            assertThat(store.trimDiagnostics()).isEqualTo(3);
            assertThat(store.trimDiagnostics()).isZero();
        }
    }

    @Test
    void heartbeatsTellWhichProcessesRunAnEarlierRelease() throws SQLException {
        sql(
                made(),
                "INSERT INTO holder (name, place, beat, at, schema_version) VALUES ('a:1#0', 'a:1', 1, 0, 32)",
                "INSERT INTO holder (name, place, beat, at, schema_version) VALUES ('b:1#0', 'b:1', 1, 0, 33)",
                "INSERT INTO holder (name, place, beat, at, schema_version) VALUES ('self:1#0', 'self:1', 1, 0, 32)",
                "UPDATE holder SET at = " + MicrosColumn.of(T0));
        AtomicLong nanos = new AtomicLong();
        SharedStoreMode mode =
                new SharedStoreMode(LeaseHolder.of("self:1"), Duration.ofHours(1), Duration.ofSeconds(1), nanos::get);
        try (SqlStore store = SqlStore.shared(
                StoreSettings.sqlite(null, dir), new SimpleMeterRegistry(), Clock.fixed(T0, ZoneOffset.UTC), mode)) {
            done(store.heartbeat());
            assertThat(store.leases().olderThan(33, List.of())).containsExactly("a:1");
            assertThat(store.leases().olderThan(34, List.of())).containsExactly("a:1", "b:1");

            for (int beat = 0; beat < 4; beat++) {
                nanos.addAndGet(Duration.ofMillis(400).toNanos());
                done(store.heartbeat());
            }
            assertThat(store.leases().olderThan(34, List.of("b:1", "self:1")))
                    .as("one is gone, one frozen, and one replaced")
                    .containsExactly("b:1");
        }
    }

    @Test
    void newerSchemaIsRefused() throws SQLException {
        Path file = made();
        sql(
                file,
                "INSERT INTO schema_history SELECT 99, '99', 'later', 'SQL', 'V99__later.sql', 1, '', installed_on, 1, 1"
                        + " FROM schema_history WHERE installed_rank = 1");
        assertThatThrownBy(() -> open(dir))
                .isInstanceOf(StoreException.class)
                .hasMessageContaining(
                        file + " has schema version 99, this version of Tocsin knows up to " + Schema.VERSION);
    }

    @Test
    void databaseLockedByAnotherProgramIsRefused() throws SQLException {
        Path file = made();
        try (Connection other = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = other.createStatement()) {
            statement.execute("BEGIN EXCLUSIVE");
            assertThatThrownBy(() -> open(dir))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining(file + " is locked by another program");
        }
        open(dir).close();
    }

    @Test
    void unreadableAlertStopsTheTakeover() throws SQLException {
        try (SqlStore store = openMade(dir)) {
            long epoch = store.claim("main").epoch();
            StoredAlert firing = life("main", "n1", 1, 2, AlertState.FIRING);
            done(store.commit(SampleTransactions.of("main", epoch, change(firing))));
            sql(dir.resolve("tocsin.db"), "UPDATE alert SET document = '{'");
            assertThatThrownBy(() -> store.claim("main"))
                    .isInstanceOf(StoreException.class)
                    .hasMessageContaining("alert " + firing.alert().id());
        }
    }
}
