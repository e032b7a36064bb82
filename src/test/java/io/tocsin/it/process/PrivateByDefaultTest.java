package io.tocsin.it.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tocsin.FreePorts;
import io.tocsin.Slow;
import io.tocsin.api.access.AccountChanges;
import io.tocsin.client.TocsinClient;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.TestKey;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What other users and hosts can reach of an appliance whose configuration says nothing about that. */
@Slow
class PrivateByDefaultTest {
    @TempDir
    Path folder;

    private LocalAppliance tocsin;

    @BeforeEach
    void configure() {
        Path rules = EditedRules.only(folder.resolve("rules"), "routing/log").folder();
        tocsin = new LocalAppliance(folder, rules).config("").set("telemetry.record=true");
    }

    @AfterEach
    void stop() {
        tocsin.close();
    }

    @Test
    void runningMemberHasNoFileThatOthersCanUse() throws IOException {
        tocsin.start();
        tocsin.http().telemetry(JsonObject.of("type", "metric", "node", "n1", "name", "depth", "value", 1));
        await().until(() -> tocsin.data().resolve("recordings").toFile().list().length > 0);

        try (Stream<Path> files = Files.walk(tocsin.data())) {
            assertThat(files)
                    .contains(tocsin.data().resolve("tocsin.db-wal"))
                    .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .as(file.toString())
                            .endsWith("------"));
        }
    }

    @Test
    void accountsCloseTheBusOfALoneMemberUntilItHasAKey() throws IOException {
        tocsin.clustered().start();
        new Socket("127.0.0.1", tocsin.busPort()).close();
        tocsin.stop();

        Path tokens = folder.resolve("tokens");
        AccountChanges.createToken(tokens, "ann", "admin", null);
        tocsin.set("accounts.tokens_file=" + tokens).start();
        assertThatThrownBy(() -> new Socket("127.0.0.1", tocsin.busPort()).close())
                .isInstanceOf(ConnectException.class);
        assertThat(tocsin.output()).contains("with accounts, applications need hazelcast.key_file");
        tocsin.stop();

        tocsin.set("hazelcast.key_file=" + TestKey.FILE).start();
        AtomicBoolean joined = new AtomicBoolean();
        TocsinClient client = TocsinClient.builder("127.0.0.1:" + tocsin.busPort())
                .port(FreePorts.free())
                .keyFile(TestKey.FILE)
                .onJoin(() -> joined.set(true))
                .join();
        try {
            await().untilTrue(joined);
        } finally {
            client.close().await();
        }
    }

    @Test
    void newClusterNeedsAKeyAlsoAtItsSecondAttempt() {
        tocsin.clustered(FreePorts.free());
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(tocsin.failToStart()).contains("hazelcast.key_file is missing", "tocsin key create");
        }
    }

    @Test
    void clusterOfAnEarlierReleaseRunsWithoutAKeyAndRaisesAnAlertUntilItHasOne() throws SQLException {
        String key = "hazelcast.key_file=" + TestKey.FILE;
        tocsin.clustered(FreePorts.free()).set(key).start().stop();
        // an earlier release has noted neither
        delete("'installation', 'member_seen'");

        tocsin.unset("hazelcast.key_file").start();
        await().untilAsserted(() ->
                assertThat(openPorts()).singleElement().returns("warning", alert -> alert.getString("severity")));
        tocsin.stop();

        tocsin.set(key).start();
        await().until(() -> openPorts().isEmpty());
    }

    private List<JsonObject> openPorts() {
        return tocsin.http().alerts("&alert_type=member_problem&state=firing").stream()
                .filter(alert -> alert.getString("message").contains("the event bus has no key"))
                .toList();
    }

    private void delete(String kinds) throws SQLException {
        try (Connection connection = DriverManager.getConnection(
                        "jdbc:sqlite:" + tocsin.data().resolve("tocsin.db"));
                Statement sql = connection.createStatement()) {
            sql.executeUpdate("DELETE FROM document WHERE kind IN (" + kinds + ")");
        }
    }
}
