package io.tocsin.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Releases;
import io.tocsin.Slow;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.store.PostgresServer;
import io.tocsin.store.PostgresSettings;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two members share rules while one of them is of a release that knows less of the language of rules. That one is a present member whose
 * heartbeat names an earlier schema, which is all that the other goes by. {@link RollingUpgradeIT} runs the real previous release.
 */
@Timeout(600)
@Slow
class RollingUpgradeTest {
    private static final int PREVIOUS_SCHEMA = 27;
    private static final Path RELEASED = Releases.rules("a869089e");
    private static final String DISK = "threshold/disk.drl";
    private static final String EXCEPTIONS = "exceptions.csv";
    private static final String ROUTES = "routing/teams.csv";

    @TempDir
    Path folder;

    private final PostgresSettings database = PostgresServer.emptyDatabase();
    private LocalAppliance first;
    private LocalAppliance last;

    @AfterEach
    void stop() {
        first.close();
        last.close();
    }

    @Test
    void editWithNewFormsWaitsForTheLastMemberWhileOtherEditsGoOn() throws Exception {
        first = member("first");
        last = member("last");
        settings("first", first, last).forEach(first::set);
        settings("last", last, first).forEach(last::set);
        startPreviousRelease();
        first.start();
        awaitBothReady();

        write("first", DISK, Files.readString(RELEASED.resolve(DISK)).replace("85", "86"));
        first.run("reload");
        awaitInForce(DISK, "> 86");
        PackagedJar.Result behind = last.run(
                "rules", "update", "--dry-run", "--rules", rules("last").toString());
        assertThat(behind.code()).as(behind.all()).isEqualTo(1);
        assertThat(behind.err()).contains("differ from the shared rules", DISK, "rules pull");

        write("first", DISK, Files.readString(RELEASED.resolve(DISK)).replace("> 85", "> limit(86)"));
        write("first", EXCEPTIONS, "alert,severity,node,limit\ndisk_usage,warning,db1,92\n");
        String waits = "the edit of " + EXCEPTIONS + ", " + DISK + " waits until all members are upgraded";
        assertThat(first.run("reload").out())
                .contains(waits, ":" + last.busPort())
                .doesNotContain("rules pull");
        assertThat(first.run("reload", "--force").out()).contains(waits);
        first.stop();
        first.start();
        awaitBothReady();
        await().untilAsserted(() ->
                assertThat(first.run("status").out()).contains(waits).doesNotContain("rules pull"));

        write("last", ROUTES, "severity,receivers\ncritical,log\n");
        last.run("reload");
        awaitInForce(ROUTES, "critical,log");
        assertThat(inForce(first).fieldNames()).doesNotContain(EXCEPTIONS);

        last.stop();
        last.start();
        awaitInForce(EXCEPTIONS, "db1,92");
        awaitInForce(DISK, "limit(86)");
        awaitInForce(ROUTES, "critical,log");
        await().untilAsserted(() -> assertThat(first.run("status").out()).doesNotContain("waits"));
        assertThat(first.http().alerts("&alert_type=rules_rejected&state=pending,firing,resolved"))
                .isEmpty();
    }

    private LocalAppliance member(String name) throws IOException {
        for (String file : List.of(DISK, "routing/log.drl")) {
            write(name, file, Files.readString(RELEASED.resolve(file)));
        }
        return new LocalAppliance(folder.resolve(name), rules(name));
    }

    private List<String> settings(String name, LocalAppliance self, LocalAppliance other) {
        return List.of(
                "rules.watch=false",
                "collect.host.enabled=false",
                "collect.host.node=" + name,
                "store.url=postgresql://" + PostgresServer.USER + ":any@127.0.0.1:" + database.port() + "/"
                        + database.database(),
                "hazelcast.enabled=true",
                "hazelcast.cluster_name=rolling-" + first.busPort(),
                "hazelcast.port=" + self.busPort(),
                "hazelcast.members=127.0.0.1:" + self.busPort() + ",127.0.0.1:" + other.busPort());
    }

    private void startPreviousRelease() throws Exception {
        last.start();
        try (Connection connection = PostgresServer.connect(database);
                Statement sql = connection.createStatement()) {
            await().until(() -> sql.executeUpdate("UPDATE holder SET schema_version = " + PREVIOUS_SCHEMA) == 1);
        }
        await().until(() -> last.http()
                .get("/api/v1/rules")
                .json()
                .getJsonObject("sharing", JsonObject.of())
                .containsKey("revision"));
    }

    private void awaitBothReady() {
        await().until(() -> List.of(first, last).stream()
                .allMatch(one -> one.run("status").out().contains("2 ready")));
    }

    private Path rules(String member) {
        return folder.resolve(member).resolve("rules");
    }

    private void write(String member, String file, String text) throws IOException {
        Files.createDirectories(rules(member).resolve(file).getParent());
        Files.writeString(rules(member).resolve(file), text);
    }

    private static JsonObject inForce(LocalAppliance member) {
        return member.http().get("/api/v1/rule-files").json().getJsonObject("files");
    }

    private void awaitInForce(String file, String text) {
        await().untilAsserted(() -> assertThat(List.of(first, last))
                .allSatisfy(one -> assertThat(inForce(one).getString(file))
                        .as(first.output())
                        .contains(text)));
    }
}
