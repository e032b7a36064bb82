package io.tocsin.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tocsin.Slow;
import io.tocsin.cli.CliFixture;
import io.tocsin.cli.CliFixture.Result;
import io.tocsin.client.MemberKey;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.ConfigOrigin;
import io.tocsin.config.Overrides;
import io.tocsin.model.AlertKey;
import io.tocsin.store.DutyLog;
import io.tocsin.store.SqlStore;
import io.tocsin.store.TestStores;
import io.tocsin.store.kept.Note;
import io.tocsin.store.kept.SentMessage;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.security.MessageDigest;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The commands {@code backup} and {@code restore}. */
@Slow
class BackupCommandsTest {
    private static final String FORMER = ".before-20260102-030405";

    @TempDir
    Path folder;

    private final CliFixture cli = new CliFixture();
    private Path home;
    private Path data;
    private Path backup;

    @BeforeEach
    void home() throws IOException {
        home = folder.resolve("home");
        data = home.resolve("data");
        backup = folder.resolve("tocsin.zip");
        write("rules/threshold/cpu.drl", "cpu");
        write("rules/limits.csv", "limits");
        write("exporters/shop.yaml", "drop: [shop_debug_*]");
        write("secrets/users", "# users");
        write("secrets/slack", "https://hooks.slack.com/services/T/B/x");
        write(
                "tocsin.yaml",
                "rules: {path: " + home + "/rules}\naccounts: {users_file: " + home + "/secrets/users}\n"
                        + "receivers: {slack: {url_file: " + home + "/secrets/slack}}\n");
    }

    private Path write(String name, String text) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private Result run(String command, Path file, String... more) {
        return run(command, file.toString(), more);
    }

    private Result run(String command, String file, String... more) {
        String[] words = {command, file, "--config", home.resolve("tocsin.yaml").toString(), "--data", data.toString()};
        return cli.run(Stream.of(words, more).flatMap(Arrays::stream).toArray(String[]::new));
    }

    private void backUp() {
        assertThat(run("backup", backup)).returns(0, Result::code);
    }

    /** A store that knows a cluster of this name. */
    private void store(String cluster) {
        try (SqlStore store = TestStores.sqlite(data)) {
            store.claim(cluster);
        }
    }

    private List<String> clusters() {
        try (SqlStore store = TestStores.sqlite(data)) {
            return store.clusters();
        }
    }

    @Test
    void manyFilesOfOneFolderAreCountedAndNamedOnlyInJson() throws IOException {
        store("main");
        for (int i = 0; i < 30; i++) {
            write("exporters/app" + i + ".yaml", "drop: [debug_*]");
        }

        assertThat(run("backup", backup).err())
                .contains(home + "/exporters (31 files), ", home + "/secrets/users")
                .doesNotContain("app7.yaml");
        assertThat(run("backup", folder.resolve("other.zip"), "-o", "json").out())
                .contains("app7.yaml");
    }

    @Test
    void runbooksOfUsersAndTheAuthorityOfTheMailServerComeBackInAPrivateDataFolder() throws IOException {
        store("main");
        Files.setPosixFilePermissions(data.resolve("tocsin.db"), PosixFilePermissions.fromString("rw-r--r--"));
        write("rules/threshold/cpu.drl", ".runbook(\"wiki/ops team/cpu.md#first\")");
        write("rules/limits.csv", "# See: docs/guides/silence.md\r\nmetric,runbook\r\ndepth,queue.md\r\n");
        write("docs/guides/silence.md", Files.readString(Path.of("docs/guides/silence.md")));
        List<String> own = List.of(
                "wiki/ops team/cpu.md",
                "wiki/ops team/linked.md",
                "queue.md",
                "docs/runbooks/shop.md",
                "docs/runbooks/disk.md",
                "secrets/ca.pem");
        for (String name : own) {
            write(name, name.endsWith(".pem") ? MemberKey.generate().fileText() : "# " + name);
        }
        write("README.md", "no runbook");
        write("docs/runbooks/cpu.md", Files.readString(Path.of("docs/runbooks/cpu.md")));
        write(
                "tocsin.yaml",
                "rules: {path: " + home
                        + "/rules}\nreceivers: {mail: {server: 'smtp.invalid:587', from: a@example.org, to: b@example.org, ca: "
                        + home + "/secrets/ca.pem}}\n");
        backUp();
        Path lost = Files.move(home, folder.resolve("lost"));

        Result restored = run("restore", backup);

        assertThat(restored.code()).as(restored.err()).isZero();
        own.forEach(name -> assertThat(home.resolve(name)).hasSameTextualContentAs(lost.resolve(name)));
        assertThat(home.resolve("README.md")).doesNotExist();
        assertThat(home.resolve("docs/runbooks/cpu.md")).as("the jar has it").doesNotExist();
        assertThat(home.resolve("docs/guides")).as("a comment names the manual").doesNotExist();
        assertThat(Files.getPosixFilePermissions(data)).isEqualTo(PosixFilePermissions.fromString("rwx------"));
        assertThat(Files.getPosixFilePermissions(data.resolve("tocsin.db")))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @Test
    void everythingIsSavedBesideARunningStore() throws IOException {
        try (SqlStore store = TestStores.sqlite(data)) {
            store.claim("main");
            Result result = run("backup", backup);
            assertThat(result.out()).isEqualTo(backup + "\n");
            assertThat(result.err())
                    .isEqualTo("saved " + data + "/tocsin.db, " + home + "/exporters/shop.yaml, " + home
                            + "/secrets/users, " + home + "/secrets/slack, " + home + "/tocsin.yaml, " + home
                            + "/rules (2 files)\n");
            assertThat(result.code()).isZero();
        }
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(backup)))
                .isEqualTo("rw-------");
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files).containsExactlyInAnyOrder(home, backup);
        }
    }

    @Test
    void notesMessagesAndHoursOnCallAreRestored() throws IOException {
        Instant at = Instant.parse("2026-03-02T02:00:00Z");
        Instant later = at.plusSeconds(3600);
        Note note = new Note("n", "a-1", new AlertKey("main", "cpu", "db1"), at, "ann", Note.Verdict.NOISE, "backup");
        SentMessage page = new SentMessage(
                "m", at, "ann/sms", "ann", SentMessage.Kind.PAGE, SentMessage.Outcome.SENT, List.of("a-1"), 1);
        DutyLog.Entry duty = new DutyLog.Entry("db", "ann", at, later);
        try (SqlStore store = TestStores.sqlite(data)) {
            store.notes().add(note).toCompletableFuture().join();
            store.duties().begin(at).toCompletableFuture().join();
            store.duties()
                    .append(at, later, List.of(duty))
                    .toCompletableFuture()
                    .join();
            store.messages().add(page);
        }
        backUp();
        Files.move(data, folder.resolve("lost"));

        assertThat(run("restore", backup)).returns(0, Result::code);
        try (SqlStore store = TestStores.sqlite(data)) {
            assertThat(store.notes().of("a-1")).containsExactly(note);
            assertThat(store.messages().personalAndPages(at, later, 10)).containsExactly(page);
            assertThat(store.duties().within(at, later).entries()).containsExactly(duty);
        }
    }

    /** It has secrets that the configuration file may no longer have. */
    @Test
    void copyOfTheFormerConfigurationIsNotSaved() throws IOException {
        store("main");
        write("data/configuration-in-force.json", "{}");
        assertThat(run("backup", backup).err()).startsWith("saved ").doesNotContain("configuration-in-force");
    }

    @Test
    void secretOfSeveralChannelsIsNamedOnceAndRestored() throws IOException {
        store("saved");
        Path token = write("secrets/token", "xoxb-1-2-abc");
        write("tocsin.yaml", """
                rules: {path: %s/rules}
                receivers:
                  slack: {token_file: %s, channel: "#{{label.team}}", allowed: [db, web], default: "#alerts"}
                """.formatted(home, token));

        assertThat(run("backup", backup).err()).containsOnlyOnce(token.toString());

        Files.delete(token);
        assertThat(run("restore", backup)).returns(0, Result::code);
        assertThat(token).hasContent("xoxb-1-2-abc");
    }

    @Test
    void tlsFilesOfProbesAndScrapeJobsAreRestored() throws IOException {
        store("saved");
        List<Path> files =
                List.of(write("secrets/ca.pem", "a"), write("secrets/c.crt", "b"), write("secrets/c.key", "c"));
        write("tocsin.yaml", """
                rules: {path: %s/rules}
                collect:
                  probes:
                    shop: {node: n1, component: shop, tcp: "n1:443", tls: {ca: %2$s}}
                  scrape:
                    node: {targets: [n1], tls: {ca: %2$s, cert: %3$s, key: %4$s}}
                """.formatted(home, files.get(0), files.get(1), files.get(2)));
        assertThat(run("backup", backup)).returns(0, Result::code);

        for (Path file : files) {
            Files.delete(file);
        }
        assertThat(run("restore", backup)).returns(0, Result::code);
        assertThat(files).map(Files::readString).containsExactly("a", "b", "c");
    }

    @Test
    void mappingsInForceAreSavedFromTheDefaultFolderAndRestoredBesideTheConfiguration() throws IOException {
        store("saved");
        Files.delete(home.resolve("exporters/shop.yaml"));
        Files.delete(home.resolve("exporters"));
        Result saved = run("backup", backup);
        assertThat(saved.code()).isZero();
        assertThat(saved.err()).containsPattern("config/exporters \\(\\d+ files\\)");
        assertThat(run("restore", backup)).returns(0, Result::code);
        assertThat(home.resolve("exporters/node.yaml")).hasSameTextualContentAs(Path.of("config/exporters/node.yaml"));
    }

    @Test
    void databaseInForceIsSavedWhileItsFolderCannotBeWritten() throws IOException {
        store("before");
        Files.delete(data.resolve("tocsin.lock"));
        List<Path> obstacles = List.of(data.resolve("tocsin.lock/x"), data.resolve("tocsin.db-shm/x"));
        for (Path obstacle : obstacles) {
            Files.createDirectories(obstacle);
        }
        try (SqlStore store = TestStores.sqlite(data)) {
            store.claim("later");
            Result result = run("backup", backup);
            assertThat(result.code()).isZero();
            assertThat(result.err())
                    .startsWith("saved " + data + "/tocsin.db (from ")
                    .contains("/tocsin.db, as Tocsin could not write to its folder), ");
            for (Path obstacle : obstacles) {
                Files.delete(obstacle);
                Files.delete(obstacle.getParent());
            }
        }
        store("after the backup");
        assertThat(run("restore", backup)).returns(0, Result::code);
        assertThat(clusters()).containsExactlyInAnyOrder("before", "later");
    }

    @Test
    void restoreReplacesACrashedDatabaseAndKeepsFormerFiles() throws IOException {
        store("saved");
        backUp();
        Path crashed = folder.resolve("crashed");
        try (SqlStore store = TestStores.sqlite(data)) {
            store.claim("later");
            Files.createDirectory(crashed);
            Files.copy(data.resolve("tocsin.db-wal"), crashed.resolve("tocsin.db-wal"));
        }
        Files.copy(crashed.resolve("tocsin.db-wal"), data.resolve("tocsin.db-wal"));
        write("rules/threshold/cpu.drl", "edited");
        write("rules/threshold/new.drl", "new");
        Files.delete(home.resolve("rules/limits.csv"));
        Files.delete(home.resolve("secrets/users"));

        Result result = run("restore", backup);
        assertThat(result.err()).startsWith("this is the state of 2026-01-02T03:04:05Z, saved by Tocsin ");
        assertThat(result.code()).isZero();
        assertThat(result.out().lines().map(line -> line.replaceAll(" {2,}", " | ")))
                .containsExactly(
                        "RESTORED | FORMER FILE",
                        data + "/tocsin.db | " + data + "/tocsin.db" + FORMER,
                        home + "/exporters/shop.yaml | equal",
                        home + "/secrets/users | none",
                        home + "/secrets/slack | equal",
                        home + "/tocsin.yaml | equal",
                        home + "/rules (2 files) | " + home + "/rules" + FORMER);
        assertThat(clusters()).containsExactly("saved");
        assertThat(data.resolve("tocsin.db" + FORMER + "-wal")).exists();
        assertThat(home.resolve("rules/threshold/cpu.drl")).hasContent("cpu");
        assertThat(home.resolve("rules/threshold/new.drl")).doesNotExist();
        assertThat(home.resolve("rules/limits.csv")).hasContent("limits");
        assertThat(home.resolve("rules" + FORMER + "/threshold/cpu.drl")).hasContent("edited");
        assertThat(home.resolve("rules" + FORMER + "/threshold/new.drl")).hasContent("new");
        assertThat(home.resolve("secrets/users")).hasContent("# users");
    }

    @Test
    void emptyMachineGetsEverything() throws IOException {
        store("saved");
        backUp();
        Files.move(home, folder.resolve("lost"));
        assertThat(run("restore", backup)).returns(0, Result::code);
        assertThat(clusters()).containsExactly("saved");
        for (String name : List.of(
                "tocsin.yaml", "exporters/shop.yaml", "rules/threshold/cpu.drl", "secrets/users", "secrets/slack")) {
            assertThat(home.resolve(name))
                    .hasSameBinaryContentAs(folder.resolve("lost").resolve(name));
        }
    }

    @Test
    void rootLeavesRestoredFilesAndFoldersToTheOwnerOfTheirFolder() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can give files away");
        store("saved");
        backUp();
        Files.move(home, folder.resolve("lost"));
        Files.createDirectory(home);
        UserPrincipal service =
                home.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody");
        Files.setOwner(home, service);
        assertThat(run("restore", backup)).returns(0, Result::code);
        try (Stream<Path> restored = Files.walk(home)) {
            for (Path path : restored.toList()) {
                assertThat(Files.getOwner(path)).as(path.toString()).isEqualTo(service);
            }
        }
    }

    @Test
    void fileOfTwoKeysIsRestoredOnce() throws IOException {
        write(
                "tocsin.yaml",
                "rules: {path: " + home + "/rules}\nreceivers: {slack: {url_file: " + home
                        + "/secrets/slack}, boss: {like: slack}}\n");
        store("saved");
        backUp();
        Files.move(home, folder.resolve("lost"));
        assertThat(run("restore", backup)).returns(0, Result::code);
        assertThat(home.resolve("secrets/slack")).hasContent("https://hooks.slack.com/services/T/B/x");
        assertThat(home.resolve("rules/threshold/cpu.drl")).hasContent("cpu");

        write("secrets/slack", "edited");
        assertThat(run("restore", backup)).returns(0, Result::code);
        assertThat(home.resolve("secrets/slack")).hasContent("https://hooks.slack.com/services/T/B/x");
        assertThat(home.resolve("secrets/slack" + FORMER)).hasContent("edited");
    }

    @Test
    void formerFilesThatCannotBeMovedAreFoundBeforeAnythingChanges() throws IOException {
        store("saved");
        backUp();
        store("later");
        write("rules/own.drl", "own");
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("r-xr-xr-x"));
        try {
            assumeFalse(Files.isWritable(home), "root may write everywhere");
            Result result = run("restore", backup);
            assertThat(result.err())
                    .startsWith(
                            "tocsin: nothing was restored: former files cannot be moved, as the folder " + home + " ");
            assertThat(result.code()).isEqualTo(2);
        } finally {
            Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        assertThat(clusters()).containsExactlyInAnyOrder("later", "saved");
        assertThat(home.resolve("rules/own.drl")).hasContent("own");
    }

    @Test
    void newerMappingsAreMovedAway() throws IOException {
        store("saved");
        backUp();
        write("exporters/new.yaml", "drop: [all_*]");
        Result result = run("restore", backup);
        assertThat(result.code()).isZero();
        assertThat(result.out()).containsPattern("exporters/new\\.yaml +" + home + "/exporters/new\\.yaml" + FORMER);
        assertThat(home.resolve("exporters/new.yaml")).doesNotExist();
        assertThat(home.resolve("exporters/new.yaml" + FORMER)).hasContent("drop: [all_*]");
        assertThat(home.resolve("exporters/shop.yaml")).exists();
    }

    @Test
    void databaseAloneLeavesOtherFiles() throws IOException {
        store("saved");
        backUp();
        store("later");
        write("rules/threshold/cpu.drl", "edited");
        assertThat(run("restore", backup, "--database-only", "-q")).isEqualTo(new Result(0, "", ""));
        assertThat(clusters()).containsExactly("saved");
        assertThat(home.resolve("rules/threshold/cpu.drl")).hasContent("edited");
    }

    @Test
    void restoreIsRefusedWhileAMemberRuns() {
        store("saved");
        backUp();
        try (SqlStore store = TestStores.sqlite(data)) {
            store.claim("later");
            Result result = run("restore", backup);
            assertThat(result.code()).isEqualTo(2);
            assertThat(result.err())
                    .startsWith("tocsin: data folder " + data + " is in use by process "
                            + ProcessHandle.current().pid());
        }
        assertThat(clusters()).containsExactly("later", "saved");
    }

    /** Expects a refusal that leaves all files as they are. */
    private void assertRefused(Path file, String message) throws IOException {
        List<Path> before = files();
        Result result = run("restore", file);
        assertThat(result.err()).startsWith("tocsin: " + file + message);
        assertThat(result.code()).isEqualTo(2);
        assertThat(files()).isEqualTo(before);
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.sorted().toList();
        }
    }

    @Test
    void damagedAndForeignFilesAreRefused() throws IOException {
        store("saved");
        backUp();
        byte[] whole = Files.readAllBytes(backup);
        Path file = folder.resolve("bad.zip");
        assertRefused(file, " does not exist");
        assertRefused(home, " is not a file");
        Files.writeString(file, "my diary");
        assertRefused(file, " is not a backup of Tocsin");
        Files.write(file, Arrays.copyOf(whole, whole.length / 2));
        assertRefused(file, " is damaged, it is cut off or was changed: use another backup");
        byte[] changed = whole.clone();
        // in the database: its name is in front of it
        changed[new String(whole, StandardCharsets.ISO_8859_1).indexOf("tocsin.db") + 100] ^= 1;
        Files.write(file, changed);
        assertRefused(file, " is damaged, ");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("manifest.json"));
            zip.write("null".getBytes(StandardCharsets.UTF_8));
        }
        assertRefused(file, " is damaged, manifest.json is not valid: use another backup");
    }

    private Path zip(String format, String name, byte[] content) throws Exception {
        Path file = folder.resolve("made.zip");
        String hash =
                HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(content));
        try (OutputStream out = Files.newOutputStream(file);
                ZipOutputStream zip = new ZipOutputStream(out)) {
            zip.putNextEntry(new ZipEntry(name));
            zip.write(content);
            zip.putNextEntry(new ZipEntry("manifest.json"));
            zip.write(("{\"format\":" + format + ",\"version\":\"9.0\",\"created\":\"then\",\"files\":[{\"name\":\""
                            + name
                            + "\",\"bytes\":" + content.length + ",\"sha256\":\"" + hash
                            + "\",\"mode\":\"rw-r--r--\"}]}")
                    .getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }

    @Test
    void filesOutsideOfTheirFolderAreRefused() throws Exception {
        byte[] text = "x".getBytes(StandardCharsets.UTF_8);
        for (String name : List.of("rules/../../x.drl", "../x", "/etc/x", "rules/..")) {
            assertRefused(zip("1", name, text), " is not a backup that Tocsin wrote: " + name + " leaves its folder");
        }
        Path elsewhere = folder.resolve("elsewhere");
        Path config = zip("1", "tocsin.yaml", ("rules: {path: " + elsewhere + "}").getBytes(StandardCharsets.UTF_8));
        assertThat(run("restore", config)).as("no rules in it").returns(0, Result::code);
        write("tocsin.yaml", "rules: {path: " + elsewhere + "}\n");
        Files.createDirectory(elsewhere);
        Files.writeString(elsewhere.resolve("cpu.drl"), "cpu");
        store("saved");
        backUp();
        assertRefused(backup, " would write to " + elsewhere + "/cpu.drl, outside of the working folder");
        assertThat(run("restore", backup, "--set", "rules.path=" + elsewhere)).returns(0, Result::code);
    }

    @Test
    void backupsOfNewerVersionsAreRefused() throws Exception {
        assertRefused(zip("2", "tocsin.db", new byte[1]), " is a backup of Tocsin 9.0, which this version cannot read");
        store("saved");
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + data.resolve("tocsin.db"));
                Statement statement = connection.createStatement()) {
            statement.execute("INSERT INTO schema_history SELECT 99, '99', 'later', 'SQL', 'V99__later.sql', 1, '',"
                    + " installed_on, 1, 1 FROM schema_history WHERE installed_rank = 1");
        }
        backUp();
        assertRefused(backup, " has schema version 99, this version of Tocsin knows up to ");
    }

    @Test
    void unusableTargetsLeaveNoFile() throws IOException {
        assertThat(run("backup", backup).err())
                .startsWith("tocsin: no backup: " + data + "/tocsin.db does not exist: set --data");
        store("saved");
        Files.writeString(backup, "precious");
        assertThat(run("backup", backup).err())
                .isEqualTo("tocsin: no backup: " + backup + " exists and is not overwritten: name another file\n");
        assertThat(backup).hasContent("precious");
        assertThat(run("backup", folder.resolve("none/x.zip")).err())
                .isEqualTo("tocsin: no backup: " + folder + "/none/x.zip cannot be written: no such file or folder\n");
        assertThat(run("backup", folder + "/none/"))
                .isEqualTo(new Result(
                        2, "", "tocsin: no backup: there is no folder " + folder + "/none/; create it first\n"));
        assertThat(folder.resolve("none")).doesNotExist();
        assertThat(run("backup", Path.of("/proc/x.zip")).code()).isEqualTo(2);
        assertThat(run("backup", folder).out()).isEqualTo(folder + "/tocsin-20260102-030405.zip\n");
    }

    /** The native code of SQLite is loaded from another folder then. */
    @Test
    void folderForTemporaryFilesNeedNotBeUsable() throws Exception {
        store("saved");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djava.io.tmpdir=" + folder.resolve("none"),
                        "-cp",
                        System.getProperty("java.class.path"),
                        "io.tocsin.Main",
                        "backup",
                        backup.toString(),
                        "--data=" + data)
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        assertThat(backup).exists();
        try (Stream<Path> files = Files.list(data)) {
            assertThat(files).noneMatch(Files::isDirectory);
        }
    }

    @ParameterizedTest
    @CsvSource({"?sslmode=verify-full, store.pool=4", "'', store.tls=verify-full"})
    void commandForTheDatabaseEncryptsAsTocsinDoes(String query, String setting) {
        String url = "store.url=postgresql://ann%40shop:SECRETMARK@127.0.0.1/my%20alerts" + query;
        assertThat(run("backup", backup, "--set", url, "--set", setting).err())
                .contains(" 'postgresql://ann%40shop@127.0.0.1:5432/my%20alerts?sslmode=verify-full'\n");
    }

    @Test
    void databaseOfSqliteIsNotRestoredToAServer() {
        store("main");
        backUp();
        Result result = run("restore", backup, "--set", "store.url=postgresql://ann:SECRETMARK@127.0.0.1:1/alerts");
        assertThat(result.code()).isNotZero();
        assertThat(result.err())
                .contains(
                        "contains a database of SQLite, and store.url names PostgreSQL",
                        "./tocsin help reference/postgresql#move-from-sqlite")
                .doesNotContain("SECRETMARK");
    }

    @Test
    void databaseOfAServerIsLeftToItsOwnProgram() throws IOException {
        String[] server = {"--set", "store.url=postgresql://ann:SECRETMARK@127.0.0.1:1/alerts"};
        Result result = run("backup", backup, server);
        assertThat(result.code()).isZero();
        assertThat(result.err())
                .contains(
                        "not saved: the database, which is on a server; save it with\n  pg_dump --format=custom --file="
                                + folder + "/tocsin.dump postgresql://ann@127.0.0.1:1/alerts\n")
                .doesNotContain("SECRETMARK");
        Files.delete(home.resolve("secrets/users"));
        Result restored = run("restore", backup, server);
        assertThat(restored.code()).isZero();
        assertThat(restored.err()).contains("restore it with pg_restore");
        assertThat(home.resolve("secrets/users")).hasContent("# users");
        assertThat(run("restore", backup, "--database-only").err()).contains("contains no database");
    }

    /** Edits the configuration as if a running Tocsin had refused that; returns the former text. */
    private String refuse(UnaryOperator<String> edit, boolean valid) throws Exception {
        store("main");
        Path file = home.resolve("tocsin.yaml");
        String former = Files.readString(write("tocsin.yaml", "# ask Ann first\n" + Files.readString(file)));
        ConfigOrigin inForce = ConfigLoader.load(file, Map.of(), Map.of(), new Overrides(null, data))
                .settings()
                .origin();
        write("tocsin.yaml", edit.apply(former));
        inForce.keepCopy(valid);
        return former;
    }

    private void loseEverything() throws IOException {
        Files.move(home, folder.resolve("lost"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a: [", "stor: {url: 'sqlite:other.db'}", "store: {url: nonsense}", "http: {port: many}"})
    void backupAfterARefusedEditRestoresTheLastConfigurationThatLoaded(String line) throws Exception {
        String former = refuse(text -> text + line + "\n", false);
        backUp();
        loseEverything();

        Result result = run("restore", backup);

        assertThat(result.code()).as(result.err()).isZero();
        assertThat(result.err())
                .contains("does not load, so the last one that did is restored", home + "/tocsin.yaml.refused");
        assertThat(home.resolve("tocsin.yaml")).hasContent(former);
        assertThat(home.resolve("tocsin.yaml.refused")).hasContent(former + line + "\n");
        assertThat(home.resolve("secrets/users")).hasContent("# users");
        assertThat(clusters()).containsExactly("main");
    }

    @Test
    void editThatLoadsIsRestoredAlsoIfItWasHeldBack() throws Exception {
        refuse(text -> text.replaceAll("accounts:.*\n", ""), true);
        backUp();
        loseEverything();

        Result result = run("restore", backup);

        assertThat(result.code()).as(result.err()).isZero();
        assertThat(result.err()).doesNotContain("warning");
        assertThat(home.resolve("tocsin.yaml")).content().doesNotContain("accounts");
        assertThat(home.resolve("tocsin.yaml.refused")).doesNotExist();
        assertThat(home.resolve("secrets/users")).hasContent("# users");
    }

    @Test
    void copyThatAnEarlierReleaseHasKeptIsRestoredWithoutItsComments() throws Exception {
        refuse(text -> text + "a: [\n", false);
        Path copy = data.resolve("configuration-in-force.json");
        JsonObject document = new JsonObject(Files.readString(copy));
        document.remove("text");
        document.getJsonObject("keys").put("http", JsonObject.of("port", "8700"));
        Files.writeString(copy, document.encode());
        backUp();
        loseEverything();

        assertThat(run("restore", backup)).returns(0, Result::code);
        assertThat(ConfigLoader.load(home.resolve("tocsin.yaml"), Map.of(), Map.of(), new Overrides(null, data))
                        .settings()
                        .http()
                        .port())
                .isEqualTo(8700);
    }

    @Test
    void backupWithOnlyABrokenFileIsRestoredBesideTheRepairedOne() throws Exception {
        store("main");
        String repaired = Files.readString(home.resolve("tocsin.yaml"));
        write("tocsin.yaml", repaired + "a: [\n");
        run("backup", backup, "--set", "accounts.users_file=" + home + "/secrets/users");
        write("tocsin.yaml", repaired);
        Files.delete(home.resolve("secrets/users"));

        Result result = run("restore", folder.resolve("tocsin-incomplete.zip"));

        assertThat(result.code()).as(result.err()).isZero();
        assertThat(result.err()).contains("does not load, so the present one stays");
        assertThat(home.resolve("tocsin.yaml")).hasContent(repaired);
        assertThat(home.resolve("secrets/users")).hasContent("# users");
    }

    @Test
    void backupThatARestoreWouldRefuseIsNotCalledComplete() throws IOException {
        store("main");
        write("rules/site\tdisk.drl", "a name that no backup may have");

        Result result = run("backup", backup);

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).contains("tocsin-incomplete.zip cannot be restored", "disk.drl");
        assertThat(backup).doesNotExist();
        assertThat(folder.resolve("tocsin-incomplete.zip")).exists();
    }

    @Test
    void backupNamesTheOptionThatItsRestoreNeeds() throws IOException {
        store("main");
        Path elsewhere = Files.move(home.resolve("rules"), folder.resolve("elsewhere"));
        write("tocsin.yaml", "rules: {path: " + elsewhere + "}\n");

        assertThat(run("backup", backup).err()).contains("to restore it, add --set rules.path=" + elsewhere);
        assertThat(run("restore", backup, "--set", "rules.path=" + elsewhere)).returns(0, Result::code);
    }

    @Test
    void mistakeThatHidesNoFileStillGivesAWholeBackup() throws IOException {
        store("main");
        write("tocsin.yaml", Files.readString(home.resolve("tocsin.yaml")) + "http: {port: many}\n");
        Result result = run("backup", backup);
        assertThat(result.err()).contains("http.port", "tocsin.db", "secrets/slack");
        assertThat(result.code()).isZero();
        assertThat(backup).exists();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "stor: {url: 'sqlite:other.db'}",
                "store: {url: nonsense}",
                "a: [",
                "watchdog: {url_flie: secrets/dog}",
                "a: &p {b: 1}\nc: {<<: *p}"
            })
    void mistakeThatMayHideAFileGivesABackupThatSaysSo(String line) throws IOException {
        store("main");
        write("tocsin.yaml", Files.readString(home.resolve("tocsin.yaml")) + line + "\n");
        Result result = run("backup", backup);
        assertThat(result.code()).as(result.err()).isEqualTo(2);
        assertThat(result.err()).contains("saved " + data + "/tocsin.db", "may lack");
        assertThat(backup).doesNotExist();
        assertThat(folder.resolve("tocsin-incomplete.zip")).exists();
    }
}
