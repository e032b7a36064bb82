package io.tocsin.it.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Release;
import io.tocsin.fake.ForwardProxy;
import io.tocsin.it.ProcessAppliance;
import io.tocsin.it.SampleMessages;
import io.tocsin.it.fleet.Fleet;
import io.tocsin.store.PostgresServer;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three members that keep running while one after the other loses a part of its network. Each reaches PagerDuty and the servers
 * through a proxy of its own. The times, and work that returns, are tested in {@code WorkSharingTest}.
 */
@Release
class HalfFailedMemberIT {
    private static final int SERVERS = 30;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private final Map<ProcessAppliance, ForwardProxy> proxies = new HashMap<>();
    private ThreeMemberScenario scenario;
    private MemberNetwork network;

    @AfterEach
    void stop() throws Exception {
        scenario.close();
        if (network != null) {
            network.close();
        }
    }

    @Test
    void othersTakeOverWhatAMemberCannotDo() throws Exception {
        start();
        ProcessAppliance owner = scenario.processes.ownerOf("default");
        await().untilAsserted(() -> assertThat(owner.http().alerts("&state=firing&alert_type=observing"))
                .as("nodes_unreachable counts by observer, so no member may be one")
                .extracting(alert -> alert.getString("message"))
                .containsExactly("Tocsin"));

        ProcessAppliance withoutProxy = awaitSender(Set.of());
        proxies.get(withoutProxy).stop();
        assertPages(owner, "default", "first");
        awaitAllScraped(owner, Set.of(withoutProxy));
        awaitWarning(owner, withoutProxy, "receiver pagerduty");
        assertThat(owner.http().alerts("&state=firing&alert_type=member_problem"))
                .filteredOn(alert -> alert.getString("subject").endsWith("/network"))
                .hasSize(1);

        ProcessAppliance withoutDatabase = awaitSender(Set.of(withoutProxy));
        ProcessAppliance third = other(withoutProxy, withoutDatabase);
        String cluster = clusterNotOwnedBy(withoutDatabase);
        network.cutOffFromDatabase(withoutDatabase);
        assertPages(third, cluster, "second");
        awaitSender(Set.of(withoutProxy, withoutDatabase));
        network.restore();
        awaitWarning(owner, withoutDatabase, "the database");

        ProcessAppliance withoutLink = other(owner, withoutProxy);
        ProcessAppliance remaining = owner == withoutProxy ? other(owner, withoutLink) : owner;
        network.cutEventBus(owner, withoutLink);
        await().until(() -> remaining.http().metric("tocsin_scrape_targets") == SERVERS);
        await().until(() -> withoutLink.http().metric("tocsin_scrape_targets") == 0);
        await().untilAsserted(() -> assertThat(owner.http().alerts("&state=firing&alert_type=member_problem"))
                .filteredOn(alert -> alert.getString("subject").endsWith("/event bus"))
                .hasSize(1));
    }

    private void start() throws Exception {
        scenario = new ThreeMemberScenario(folder, PostgresServer.database());
        Files.writeString(folder.resolve("rules/threshold/observer.drl"), """
                package rules;
                import io.tocsin.model.*;
                rule "somebody observes nodes"
                when
                    HealthCheck(observer != null, $o : observer)
                then
                    insertLogical(Finding.ofCluster("observing", $o).info($o));
                end
                """);
        network = new MemberNetwork(folder, scenario.processes.members(), scenario.store());
        int port = scenario.vertx
                .createHttpServer()
                .requestHandler(request -> request.response().end("node_load1 0.1\n"))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        String targets = IntStream.range(0, SERVERS)
                .mapToObj(number -> "\"web-" + number + ".test:" + port + "\"")
                .collect(Collectors.joining(", "));
        for (ProcessAppliance member : scenario.processes.members()) {
            proxies.put(member, ForwardProxy.start(scenario.vertx, null));
            member.set("collect.host.node=m" + member.busPort()).config("""
                    proxy: {http: "http://127.0.0.1:%d", no_proxy: [localhost]}
                    receivers:
                      pagerduty: {url: "%s", routing_key: "%s", allow_http: true}
                    collect:
                      scrape:
                        node: {every: 2s, fallback_scrape_protocol: PrometheusText0.0.4, targets: [%s]}
                    """.formatted(
                            proxies.get(member).port(),
                            scenario.pagerDuty.url().replace("127.0.0.1", "pagerduty.test"),
                            "k".repeat(32),
                            targets));
        }
        scenario.start();
        awaitAllScraped(scenario.processes.members().get(0), Set.of());
    }

    private ProcessAppliance other(ProcessAppliance one, ProcessAppliance another) {
        return scenario.processes.members().stream()
                .filter(member -> member != one && member != another)
                .findFirst()
                .orElseThrow();
    }

    /** An owner without the database would send its notifications itself. */
    private String clusterNotOwnedBy(ProcessAppliance member) {
        for (int number = 0; ; number++) {
            report(member, "c" + number, "any", "healthy");
            if (scenario.processes.ownerOf("c" + number) != member) {
                return "c" + number;
            }
        }
    }

    private static void report(ProcessAppliance at, String cluster, String component, String status) {
        await().untilAsserted(() -> at.http()
                .telemetry(SampleMessages.component("db-1", component, status)
                        .put("cluster", cluster)
                        .put("ttl", "1h")));
    }

    private void assertPages(ProcessAppliance at, String cluster, String component) {
        report(at, cluster, component, "unhealthy");
        await().until(() -> scenario.pagerDuty.events().stream()
                .anyMatch(event -> event.encode().contains(component + " is unhealthy")));
    }

    /** Waits until another member than these holds the lease on PagerDuty. */
    private ProcessAppliance awaitSender(Set<ProcessAppliance> former) {
        return await().until(
                        () -> scenario.processes.members().stream()
                                .filter(one -> !former.contains(one))
                                .filter(one -> one.http().metric("tocsin_receiver_sends{receiver=\"pagerduty\"") == 1)
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private static void awaitAllScraped(ProcessAppliance seenBy, Set<ProcessAppliance> notBy) {
        await().untilAsserted(() -> {
            List<JsonObject> targets =
                    Fleet.objects(seenBy.http().get("/api/v1/targets").json(), "targets");
            assertThat(targets).hasSize(SERVERS).allSatisfy(target -> {
                assertThat(target.getBoolean("up")).isTrue();
                assertThat(notBy).noneMatch(member -> member.address().equals(target.getString("member")));
            });
        });
    }

    private static void awaitWarning(ProcessAppliance seenBy, ProcessAppliance about, String lost) {
        await().untilAsserted(() -> assertThat(seenBy.http().alerts("&alert_type=member_problem"))
                .anySatisfy(alert -> {
                    assertThat(alert.getString("severity")).isEqualTo("warning");
                    assertThat(alert.getString("message")).contains("m" + about.busPort() + "/network", lost);
                }));
    }
}
