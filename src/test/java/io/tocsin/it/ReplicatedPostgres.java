package io.tocsin.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.FreePorts;
import io.tocsin.InstalledProgram;
import io.tocsin.platform.files.TemporaryFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * The PostgreSQL of the system, set up as the manual says, with a streaming replica on demand. The embedded server of other tests
 * comes without {@code pg_dump} and {@code pg_basebackup}.
 */
public final class ReplicatedPostgres implements AutoCloseable {
    /** PostgreSQL refuses to run as root. */
    private static final boolean ROOT = System.getProperty("user.name").equals("root");

    private final Path programs;
    private final Path folder;
    private final int port = FreePorts.free();
    private final int replicaPort = FreePorts.free();

    public ReplicatedPostgres() throws IOException {
        InstalledProgram.find("pg_ctlcluster");
        // not the folder of the test, which another user cannot enter
        folder = Files.createTempDirectory("tocsin-replicated");
        if (ROOT) {
            Files.setOwner(
                    folder,
                    folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
        }
        programs = Path.of(shell("ls -v /usr/lib/postgresql/*/bin/initdb | tail -n 1"))
                .getParent();
        run("initdb -N -A trust -U postgres -E UTF8 --locale=C -D primary");
        start("primary", port);
        new ManualPage("clustering.md").block("CREATE ROLE").lines().forEach(line -> sql(port, "postgres", line));
    }

    /** The folder of the programs in the server's version. */
    public Path programs() {
        return programs;
    }

    /** {@code host:port} of the primary, also after a promotion. */
    public String address() {
        return "127.0.0.1:" + port;
    }

    /** The value of {@code store.url}. */
    public String url() {
        return "postgresql://tocsin@" + address() + "/tocsin";
    }

    /** Connections to Tocsin's database, as its owner. */
    public DataSource database() {
        return source(port, "tocsin");
    }

    /** Runs a statement in Tocsin's database; returns the first value of its result, if it has one. */
    public String sql(String statement) {
        return sql(port, "tocsin", statement);
    }

    /** Starts a new replica, and waits until it streams. */
    public void startReplica() {
        run("pg_basebackup -h 127.0.0.1 -U postgres -p " + port + " -D replica -R -c fast -N");
        start("replica", replicaPort);
        awaitReplica();
    }

    private void awaitReplica() {
        String written = sql("SELECT pg_current_wal_flush_lsn()");
        String query = "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND replay_lsn >= '"
                + written + "'";
        await().until(() -> sql(port, "postgres", query).equals("1"));
    }

    /** The replica gets all that is committed so far, and nothing that is committed after this has returned. */
    public void beginLag() {
        awaitReplica();
        sql(replicaPort, "postgres", "ALTER SYSTEM SET primary_conninfo = ''");
        sql(replicaPort, "postgres", "SELECT pg_reload_conf()");
        await().until(() -> sql("SELECT count(*) FROM pg_stat_replication").equals("0"));
    }

    /** Stops the primary in good order, which sends a connected replica all that it has. */
    public void stop() {
        run("pg_ctl stop -m fast -D primary");
    }

    public void crash() {
        run("pg_ctl stop -m immediate -D primary");
    }

    public void restart() {
        start("primary", port);
    }

    /** Makes the replica the primary, at the address of the former one. */
    public void promote() {
        run("pg_ctl promote -D replica");
        run("pg_ctl stop -m fast -D replica && rm -r primary && mv replica primary");
        restart();
    }

    private void start(String server, int at) {
        run("pg_ctl start -t 200 -D %1$s -l %1$s.log -o \"-h 127.0.0.1 -p %2$d -k '' -F\"".formatted(server, at));
    }

    private static DataSource source(int port, String userAndDatabase) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl("jdbc:postgresql://127.0.0.1:" + port + "/" + userAndDatabase);
        source.setUser(userAndDatabase);
        return source;
    }

    private static String sql(int port, String userAndDatabase, String sql) {
        try (Connection connection = source(port, userAndDatabase).getConnection();
                Statement statement = connection.createStatement()) {
            return statement.execute(sql) && statement.getResultSet().next()
                    ? statement.getResultSet().getString(1)
                    : null;
        } catch (SQLException fault) {
            throw new IllegalStateException(sql, fault);
        }
    }

    private void run(String command) {
        shell(programs + "/" + command);
    }

    private String shell(String command) {
        List<String> words = new ArrayList<>(
                ROOT ? List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups") : List.of());
        words.addAll(List.of("sh", "-c", command));
        PackagedJar.Result result = PackagedJar.finish(folder, Map.of("HOME", folder.toString(), "LC_ALL", "C"), words);
        assertThat(result.code()).as("%s%n%s", command, result.all()).isZero();
        return result.out().strip();
    }

    @Override
    public void close() {
        for (String server : List.of("replica", "primary")) {
            if (Files.exists(folder.resolve(server + "/postmaster.pid"))) {
                run("pg_ctl stop -m immediate -D " + server);
            }
        }
        TemporaryFolders.delete(folder);
    }
}
