package io.tocsin.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.FreePorts;
import io.tocsin.InstalledProgram;
import io.tocsin.Slow;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The store behind PgBouncer, if that is installed here. */
@Slow
class PgBouncerTest {
    @TempDir
    Path dir;

    private Path program;
    private Process pooler;

    @BeforeEach
    void needsPgBouncer() {
        program = InstalledProgram.find("pgbouncer");
    }

    private PostgresSettings behind(PostgresSettings server, String mode) throws IOException {
        int port = FreePorts.free();
        Path config = Files.writeString(dir.resolve("pgbouncer.ini"), """
                [databases]
                %s = host=127.0.0.1 port=%d user=%s
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = any
                pool_mode = %s
                """.formatted(
                        server.database(), server.port(), server.user(), port, mode));
        // it does not run as root, and neither does root in a namespace of its own have that name
        List<String> start = System.getProperty("user.name").equals("root")
                ? List.of("unshare", "-U", program.toString(), config.toString())
                : List.of(program.toString(), config.toString());
        pooler = new ProcessBuilder(start)
                .redirectErrorStream(true)
                .redirectOutput(dir.resolve("pgbouncer.log").toFile())
                .start();
        await().ignoreExceptions().until(() -> {
            try (Socket open = new Socket(InetAddress.getLoopbackAddress(), port)) {
                return open.isConnected();
            }
        });
        return new PostgresSettings(
                server.host(),
                port,
                server.database(),
                server.user(),
                server.password(),
                server.tls(),
                server.rootCert(),
                server.pool(),
                server.connectTimeout());
    }

    private SqlStore open(PostgresSettings server) {
        return SqlStore.open(
                StoreSettings.of(server, dir, StoreSettings.DEGRADED_AFTER),
                new SimpleMeterRegistry(),
                Clock.systemUTC());
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (pooler != null) {
            pooler.destroyForcibly().waitFor(60, TimeUnit.SECONDS);
        }
    }

    @Test
    void poolOfSessionsWorks() throws IOException {
        PostgresSettings server = behind(PostgresServer.emptyDatabase(), "session");
        try (SqlStore store = open(server)) {
            assertThat(store.claim("main").epoch()).isPositive();
            assertThat(store.clusters()).isNotNull();
        }
    }

    @Test
    void poolOfTransactionsIsRefused() throws IOException {
        PostgresSettings server = behind(PostgresServer.emptyDatabase(), "transaction");
        assertThatThrownBy(() -> open(server))
                .isInstanceOf(StoreException.class)
                .hasMessageEndingWith("is behind a pooler that shares sessions between transactions: set pool_mode to"
                        + " session there, for this database or user");
    }
}
