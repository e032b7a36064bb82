package io.tocsin.it.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Release;
import io.tocsin.bench.process.MemberGroup;
import io.tocsin.client.MemberKey;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.ProcessAppliance;
import io.tocsin.it.SampleMessages;
import io.tocsin.it.StoreComparison;
import io.tocsin.store.PostgresServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Three members and the example application as processes with one key. {@code KeyedMembersTest} has the cheaper cases. */
@Release
class MemberKeyIT {
    /** So many clusters that each member is likely to own some. */
    private static final int CLUSTERS = 9;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    @Test
    void noAlertIsLostWhenAMemberIsKilledReturnsWithAnotherKeyTakesTheNextOneAndAnotherFreezes() throws IOException {
        Path key = key("create", folder.resolve("members.pem"));
        List<ProcessAppliance> members =
                Stream.of("m0", "m1", "m2").map(name -> member(name, key)).toList();
        String store = StoreComparison.url(PostgresServer.database());
        List<Integer> ports = members.stream().map(ProcessAppliance::busPort).toList();
        members.forEach(member -> member.joining(store, ports));
        String addresses = members.stream().map(ProcessAppliance::address).collect(Collectors.joining(","));
        ProcessAppliance changed = members.get(0);
        ProcessAppliance survivor = members.get(1);

        try (MemberGroup<ProcessAppliance> group = new MemberGroup<>(members);
                ShopProcess shop = ShopProcess.example(folder, addresses, key.toString())) {
            group.start();
            await().until(() -> shop.output().contains("joined by way of"));
            raise("first", survivor);
            awaitHeard(shop, "first");

            changed.kill();
            raise("killed", survivor);
            awaitHeard(shop, "killed");

            changed.set("hazelcast.key_file=" + key("create", folder.resolve("other.pem")))
                    .start();
            await().untilAsserted(
                            () -> assertThat(keyProblems(survivor)).anyMatch(text -> text.contains("has another key")));
            await().untilAsserted(() -> assertThat(status(survivor))
                    .contains(MemberKey.read(key).id(), changed.address() + " has another key"));
            raise("apart", survivor, changed);

            changed.terminate();
            Path next = key("rotate", Files.copy(key, folder.resolve("next.pem")));
            changed.set("hazelcast.key_file=" + next).start();
            await().untilAsserted(() -> assertThat(keyProblems(survivor)).isEmpty());
            awaitHeard(shop, "apart");

            members.get(2).freeze();
            raise("frozen", changed);
            awaitHeard(shop, "frozen");
            await().untilAsserted(
                            () -> assertThat(survivor.http().alerts("&alert_type=component_unhealthy&state=firing"))
                                    .filteredOn(alert -> alert.getString("node").equals("n1"))
                                    .hasSize(4 * CLUSTERS));
            assertThat(changed.output() + survivor.output() + shop.output())
                    .doesNotContain(
                            Files.readAllLines(key).get(Files.readAllLines(key).size() - 2));
        }
    }

    private ProcessAppliance member(String name, Path key) {
        Path home = folder.resolve(name);
        EditedRules rules = EditedRules.only(home.resolve("rules"), "threshold/component", "routing/log")
                .withShortTimes();
        return new ProcessAppliance(home, rules.folder())
                .set("collect.host.node=" + name)
                .set("hazelcast.key_file=" + key);
    }

    private static Path key(String command, Path file) {
        assertThat(LocalAppliance.command(Map.of(), "key", command, file.toString())
                        .code())
                .isZero();
        return file;
    }

    private static String status(ProcessAppliance member) {
        return LocalAppliance.command(Map.of("TOCSIN_URL", member.url()), "status")
                .out();
    }

    private static List<String> keyProblems(ProcessAppliance member) {
        return member.http().alerts("&alert_type=member_problem&state=firing").stream()
                .filter(alert -> alert.getString("subject").endsWith("/key"))
                .map(alert -> alert.getString("message"))
                .toList();
    }

    /** Reports a failed component in each cluster, and tries these members until one has accepted it, as a sender does. */
    private static void raise(String component, ProcessAppliance... members) {
        for (int cluster = 0; cluster < CLUSTERS; cluster++) {
            JsonObject reading = SampleMessages.component("n1", component, "unhealthy")
                    .put("cluster", "c" + cluster)
                    .put("ttl", "1h");
            await().until(() -> Stream.of(members)
                    .anyMatch(member ->
                            member.http().post("/api/v1/telemetry", reading).status() == 202));
        }
    }

    private static void awaitHeard(ShopProcess shop, String component) {
        await().untilAsserted(() -> assertThat(shop.output().lines())
                .filteredOn(line -> line.equals("firing critical " + component + " is unhealthy"))
                .hasSizeGreaterThanOrEqualTo(CLUSTERS));
    }
}
