package io.tocsin.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.FreePorts;
import io.tocsin.Release;
import io.tocsin.Slow;
import io.tocsin.bench.process.MemberProcess;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.ManualPage;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.PagedNodes;
import io.tocsin.it.ReplicatedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of the pages on backup and upgrade, with this machine's addresses and folders in place of the examples. The old
 * version of the rollback is the {@linkplain PreviousJar real previous release}.
 */
@Slow
class RollbackIT {
    private static final Path JAR = PackagedJar.PROJECT.resolve("target/tocsin.jar");
    private static final String OLD = "cd tocsin-OLD\n";
    private static final String VERSION = "SELECT max(installed_rank) FROM schema_history";

    @TempDir
    Path folder;

    @AutoClose
    private Terminal tocsin;

    @AutoClose
    private ReplicatedPostgres postgres;

    @AutoClose
    private final PagedNodes nodes = new PagedNodes();

    private ManualPage backup;
    private ManualPage upgrade;
    private HttpCaller http;

    /** A shell whose last command is {@code ./tocsin run}. */
    private final class Terminal extends MemberProcess {
        private String commands;

        Terminal() {
            super(folder, new Ports(FreePorts.free(), FreePorts.free()));
        }

        Terminal type(String typed) {
            // so that signals reach Tocsin
            commands = typed.replace("./tocsin run", "exec ./tocsin run");
            launch();
            return this;
        }

        @Override
        protected Process spawn(ProcessBuilder builder) throws IOException {
            builder.environment().putAll(environment());
            return builder.command(shell(commands)).start();
        }
    }

    @BeforeEach
    void install() throws IOException {
        postgres = new ReplicatedPostgres();
        backup = new ManualPage("operations/backup.md");
        upgrade = new ManualPage("operations/upgrade.md");
        tocsin = new Terminal();
        http = new HttpCaller(tocsin.url());
        Files.createDirectory(folder.resolve("saved"));
    }

    private Path unpack(String name, Path jar) throws IOException {
        Path home = folder.resolve(name);
        for (String part : List.of("lib", "config", "rules")) {
            Files.createDirectories(home.resolve(part));
        }
        Files.copy(PackagedJar.PROJECT.resolve("tocsin"), home.resolve("tocsin"), StandardCopyOption.COPY_ATTRIBUTES);
        Files.copy(jar, home.resolve("lib/tocsin.jar"), StandardCopyOption.COPY_ATTRIBUTES);
        return home;
    }

    private void configure(Path home) throws IOException {
        PackagedJar.compile(PagedNodes.rules(home.resolve("rules")));
        Files.writeString(
                home.resolve("config/tocsin.yaml"), nodes.config() + """
                http: {port: %d}
                store: {url: "%s"}
                hazelcast: {enabled: false}
                collect: {host: {enabled: false}}
                """.formatted(tocsin.port(), postgres.url()));
    }

    private Map<String, String> environment() {
        return Map.of(
                "PATH",
                postgres.programs() + ":" + folder.resolve("tocsin-OLD") + ":" + System.getenv("PATH"),
                "JAVA_HOME",
                System.getProperty("java.home"),
                "TOCSIN_URL",
                tocsin.url(),
                "TOCSIN_JAVA_OPTS",
                "-XX:TieredStopAtLevel=1 -Dtocsin.compiled=" + JAR.resolveSibling("compiled"));
    }

    private List<String> shell(String commands) {
        return List.of(
                "sh",
                "-ec",
                commands.replace("db.example.org:5432", postgres.address())
                        .replace("tocsin-20260102-030405.zip", "tocsin-*.zip")
                        .replace(" /backup", " " + folder.resolve("saved"))
                        .replace("/etc/tocsin", folder + "/tocsin-OLD")
                        .replace("/var/lib/tocsin", folder + "/tocsin-OLD/data"));
    }

    private String run(String commands) {
        PackagedJar.Result result = PackagedJar.finish(folder, environment(), shell(commands));
        assertThat(result.code()).as("%s%n%s", commands, result.all()).isZero();
        return result.all();
    }

    @Test
    @Release
    void incidentsContinueThroughAnUpgradeARollbackAndAnotherUpgrade() throws IOException {
        configure(unpack("tocsin-OLD", PreviousJar.find()));
        tocsin.type(OLD + "./tocsin run").awaitReady();
        nodes.fail(http, List.of("before", "acknowledged"));
        nodes.acknowledge(http, "acknowledged");
        nodes.silence(http, "silenced");
        run(OLD + backup.block("./tocsin backup"));
        run(backup.block("pg_dump"));

        upgrade();
        nodes.fail(http, List.of("since"));

        tocsin.terminate();
        run(backup.block("pg_restore"));
        run(backup.block("RENAME"));
        tocsin.type(upgrade.block("./tocsin restore")).awaitReady();
        nodes.awaitListed(http, "firing", List.of("before"));
        nodes.awaitProblem(http, "while this member was down");
        assertThat(run(backup.block("SELECT"))).contains("since").doesNotContain("before");
        run(backup.block("DROP DATABASE"));
        nodes.fail(http, List.of("since"));

        run("rm -r tocsin-VERSION");
        upgrade();
        nodes.awaitListed(http, "firing", List.of("before", "since"));
        nodes.awaitListed(http, "acknowledged", List.of("acknowledged"));
        nodes.assertSilenced(http, "silenced");
        List<String> all = List.of("before", "acknowledged", "since");
        nodes.recover(http, all);
        nodes.assertOneClosedIncidentEach(all);

        tocsin.terminate();
        run("cd tocsin-VERSION\n" + upgrade.block("rules update"));
        assertThat(folder.resolve("tocsin-VERSION/rules/site/broken.drl")).exists();
        restoreLostFilesAndBackUpAtNight();
        assertThat(Stream.concat(backup.unused().stream(), upgrade.unused().stream()))
                .as("only commands that change the system are left out")
                .allMatch(block -> block.startsWith("sudo "));
    }

    private void upgrade() throws IOException {
        unpack("tocsin-VERSION", JAR);
        run(upgrade.block("rules compile"));
        tocsin.terminate();
        tocsin.type(upgrade.block("cd tocsin-VERSION")).awaitReady();
    }

    private void restoreLostFilesAndBackUpAtNight() {
        run(OLD + backup.block("./tocsin restore"));
        assertThat(folder.resolve("tocsin-OLD/rules/site/broken.drl")).exists();
        run(backup.block("0 3 * * * ").replace("0 3 * * * ", ""));
        assertThat(folder.resolve("saved").toFile().list()).hasSize(2);
    }

    /** Leaves the schema as a release does whose last script has this version. */
    private void migrateTo(int version) {
        Flyway.configure()
                .dataSource(postgres.database())
                .table("schema_history")
                .target("" + version)
                .load()
                .migrate();
    }

    @Test
    @Release
    void messageAboutLeftoverTablesGivesTheRepair() throws IOException {
        configure(unpack("tocsin-OLD", JAR));
        migrateTo(21);
        run(backup.block("pg_dump"));
        migrateTo(26);
        run("pg_restore --clean --if-exists --dbname=" + postgres.url() + " tocsin.dump");

        PackagedJar.Result refused = PackagedJar.finish(folder, environment(), shell(OLD + "exec ./tocsin run"));

        String repair = "DROP TABLE document, series_state, note, message, duty;";
        assertThat(refused.code()).isEqualTo(2);
        assertThat(refused.all()).contains(repair);
        assertThat(postgres.sql(VERSION)).as("the old release still starts").isEqualTo("21");
        // an earlier release committed this script before it failed
        migrateTo(22);
        postgres.sql(repair);
        assertStartsAndPages();
    }

    /** The kill comes after several scripts have run, or between a script and its entry in the history. */
    @Test
    void killedMigrationLeavesTheDatabaseAsItWas() throws IOException, SQLException {
        configure(unpack("tocsin-OLD", JAR));
        migrateTo(21);
        String columns = "SELECT count(*) FROM information_schema.columns WHERE table_schema = 'public'";
        String before = postgres.sql(columns);
        String sessions = "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'tocsin schema'";
        for (String table : List.of("alert", "schema_history")) {
            try (Connection other = postgres.database().getConnection();
                    Statement statement = other.createStatement()) {
                other.setAutoCommit(false);
                statement.execute("LOCK TABLE " + table + " IN SHARE MODE");
                tocsin.type(OLD + "./tocsin run");
                await().until(() ->
                        postgres.sql(sessions + " AND wait_event_type = 'Lock'").equals("1"));
                assertThat(postgres.sql(sessions + " AND backend_xid IS NOT NULL"))
                        .as("open transactions")
                        .isEqualTo("1");
                tocsin.kill();
            }
            await().until(() -> postgres.sql(sessions).equals("0"));
            assertThat(postgres.sql(VERSION)).isEqualTo("21");
            assertThat(postgres.sql(columns)).isEqualTo(before);
        }
        assertStartsAndPages();
    }

    private void assertStartsAndPages() {
        tocsin.type(OLD + "./tocsin run").awaitReady();
        nodes.fail(http, List.of("web-1"));
    }
}
