package io.tocsin.it.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.FreePorts;
import io.tocsin.Slow;
import io.tocsin.client.TocsinClient;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.SampleMessages;
import io.tocsin.plugin.VerticleJar;
import io.tocsin.plugin.Witness;
import io.tocsin.store.PostgresServer;
import io.tocsin.store.PostgresSettings;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plugin, an application with the client and a plain clustered verticle are receivers of two members. */
@Slow
class BusReceiversTest {
    private static final List<String> RECEIVERS = List.of("plugin", "client", "plain");

    @TempDir
    Path folder;

    private final Witness witness = new Witness();
    private List<LocalAppliance> members = List.of();
    private TocsinClient client;
    private Vertx plain;

    @AfterEach
    void stop() {
        if (client != null) {
            client.close().await();
        }
        if (plain != null) {
            plain.close().await();
        }
        members.forEach(LocalAppliance::close);
        witness.close();
    }

    @Test
    void notificationThatHasFailedArrivesWithItsIdWhicheverMemberLeaves() throws Exception {
        startMembersWithoutKey();
        client = TocsinClient.builder(members.stream()
                        .map(one -> "127.0.0.1:" + one.busPort())
                        .toArray(String[]::new))
                .port(FreePorts.free())
                .receiver("acme.client", notification -> Future.succeededFuture(witness.take(notification)))
                .join();
        plain = ForeignApplicationTest.join(members.getFirst().busPort());
        plain.eventBus().<JsonObject>consumer("acme.plain", request -> {
            try {
                request.reply(witness.take(request.body()));
            } catch (IllegalStateException down) {
                request.fail(500, down.getMessage());
            }
        });
        await().until(client::isUpToDate);

        failsUntilItsMemberHasLeft("n0", members.get(0), members.get(1));
        members.get(0).start();
        failsUntilItsMemberHasLeft("n1", members.get(1), members.get(0));
    }

    private void failsUntilItsMemberHasLeft(String node, LocalAppliance leaves, LocalAppliance stays) {
        await().until(() -> stays.run("status").out().contains("2 ready"));
        await().untilAsserted(() -> stays.http().telemetry(SampleMessages.component(node, "db", "unhealthy")));
        String id = stays.http().alerts("&node=" + node).getFirst().getString("id");
        await().untilAsserted(() -> assertThat(RECEIVERS)
                .allSatisfy(name ->
                        assertThat(stays.run("why", id).out()).containsPattern("acme." + name + " failed: .*down")));

        leaves.stop();
        witness.saw("accept " + node);

        await().untilAsserted(() -> assertThat(RECEIVERS)
                .allSatisfy(name -> assertThat(stays.run("why", id).out()).contains("acme." + name + " replied: ok")));
        assertThat(RECEIVERS)
                .allSatisfy(name -> assertThat(witness.seen())
                        .filteredOn(seen -> seen.startsWith(id) && seen.endsWith(name))
                        .hasSizeGreaterThan(1)
                        .containsOnly(id + ".1." + name));
    }

    /** Only a site that an earlier release has set up runs several members without a key. */
    private void startMembersWithoutKey() throws Exception {
        Path jar = new VerticleJar().writeTo(folder.resolve("plugin.jar"));
        Path rules = EditedRules.only(folder.resolve("rules"), "threshold/component", "routing/receiver_alerts")
                .folder();
        PostgresSettings database = PostgresServer.database();
        String place = "127.0.0.1:" + database.port() + "/" + database.database();
        members = List.of(
                new LocalAppliance(folder.resolve("m0"), rules), new LocalAppliance(folder.resolve("m1"), rules));
        for (int i = 0; i < 2; i++) {
            members.get(i)
                    .config("""
                            verticles:
                              plugin: {jar: %s, class: %s, config: {does: receive, at: acme.plugin, witness: '%s'}}
                            receivers:
                              plugin: {type: bus, address: acme.plugin, alerts: critical}
                              client: {type: bus, address: acme.client, alerts: critical}
                              plain: {type: bus, address: acme.plain, alerts: critical}
                            """.formatted(jar, VerticleJar.CLASS, witness.name()))
                    .set("collect.host.node=m" + i)
                    .set("rules.watch=false")
                    .set("store.url=postgresql://" + PostgresServer.USER + ":any@" + place)
                    .clustered(members.get(1 - i).busPort());
        }
        members.getFirst().start().stop();
        try (Connection connection =
                        DriverManager.getConnection("jdbc:postgresql://" + place, PostgresServer.USER, "any");
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("DELETE FROM document WHERE kind IN ('installation', 'member_seen')");
        }
        members.forEach(member -> member.withoutKey().start());
    }
}
