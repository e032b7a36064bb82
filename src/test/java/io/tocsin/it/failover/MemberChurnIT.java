package io.tocsin.it.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Release;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.FakeSlack;
import io.tocsin.it.EditedRules;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.ProcessAppliance;
import io.tocsin.it.SampleMessages;
import io.tocsin.it.StoreComparison;
import io.tocsin.membership.MemberPorts;
import io.tocsin.store.PostgresServer;
import io.tocsin.store.PostgresSettings;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two members stay. A third joins and leaves, joins and is killed, again and again, at a configured or an unknown
 * address, with an empty disk or one that cannot be written, while readings come in and nodes fail and recover. It gets
 * everything that it needs from the others, no alert is lost, and nothing of the former members remains in the others.
 * {@code -Dtocsin.churn=50} sets the number of joins.
 */
@Release
class MemberChurnIT {
    private static final int JOINS = Integer.getInteger("tocsin.churn", 3);
    /** Joins before the first measurement, until everything that is created on first use exists. */
    private static final int WARM_UP = 2;

    /** Fewer than the joins, so that one leaked thread per join fails the test. */
    private static final int MORE_THREADS = 2;

    private static final double MORE_HEAP = 4e6;
    private static final int READINGS = 40;

    /** Placement depends on the ports: with that many clusters each of three members gets some. */
    private static final int CLUSTERS = 24;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final FakeSlack slack = FakeSlack.start(vertx);
    private final FakePagerDuty pagerDuty = FakePagerDuty.start(vertx);
    private final ScheduledExecutorService clock = Executors.newScheduledThreadPool(2);
    private final PostgresSettings database = PostgresServer.database();
    private final StoreComparison comparison = new StoreComparison(database);
    private final List<ProcessAppliance> running = new CopyOnWriteArrayList<>();
    private final List<ProcessAppliance> all = new ArrayList<>();
    private final AtomicInteger next = new AtomicInteger();
    private final AtomicLong accepted = new AtomicLong();
    private List<ProcessAppliance> listed;

    @AfterEach
    void stop() {
        clock.shutdownNow();
        all.forEach(ProcessAppliance::close);
        vertx.close().await();
    }

    @Test
    void membersThatJoinAndLeaveLoseNoAlertAndLeaveNothingInTheOthers() throws Exception {
        Path rules = EditedRules.only(
                        folder.resolve("rules"),
                        "threshold/memory",
                        "threshold/component",
                        "escalation/ladder_critical",
                        "routing/log",
                        "routing/slack",
                        "routing/pagerduty")
                .withShortTimes()
                .withOnlyMemoryEscalated()
                .folder();
        listed = IntStream.range(0, 3)
                .mapToObj(i -> member("m" + i, rules, List.of()))
                .toList();
        List<Integer> ports = listed.stream().map(ProcessAppliance::busPort).toList();
        listed.forEach(one -> join(one, ports));
        List<ProcessAppliance> staying = listed.subList(0, 2);
        Instant started = Instant.now();
        staying.forEach(ProcessAppliance::launch);
        staying.forEach(ProcessAppliance::awaitReady);
        running.addAll(staying);
        clock.scheduleWithFixedDelay(this::readings, 0, 250, TimeUnit.MILLISECONDS);
        assertMemberWithoutADataDirectoryIsNotNoticed(started);
        openAlerts();
        List<MemoryLeakStory> stories = IntStream.range(0, JOINS * 2)
                .mapToObj(i -> new MemoryLeakStory(this::client, "n" + i, Duration.ofMillis(3500L * i)))
                .toList();
        clock.scheduleWithFixedDelay(() -> stories.forEach(MemoryLeakStory::step), 0, 100, TimeUnit.MILLISECONDS);

        int kills = 0;
        List<ProcessFootprint> before = List.of();
        for (int join = 0; join < WARM_UP + JOINS; join++) {
            if (join == WARM_UP) {
                before = figures(staying);
            }
            ProcessAppliance joining = switch (join % 3) {
                case 0 -> member("new" + join, rules, ports);
                case 1 -> listed.get(2).data(fullDisk(join));
                default -> listed.get(2).data(folder.resolve("empty" + join));
            };
            kills += joinAndLeave(joining, join % 3 == 1);
        }
        StoryAssertions assertions = new StoryAssertions(staying.get(0).http(), pagerDuty);
        assertions.assertCompleted(stories);
        List<ProcessFootprint> first = before;
        List<ProcessFootprint> after = await().until(
                        () -> figures(staying),
                        now -> IntStream.range(0, now.size())
                                .noneMatch(i -> namesMembers(added(first.get(i), now.get(i)))));
        comparison.assertMatchDatabase(staying);
        System.out.println("MemberChurnIT " + JOINS + " joins, " + kills + " kills, " + accepted + " readings; before "
                + before + ", after " + after);
        assertThat(pagerDuty.incidents().values())
                .extracting(FakePagerDuty.Incident::opened)
                .containsOnly(1);
        StoryAssertions.assertFewRepeated(
                "PagerDuty",
                pagerDuty.events().stream().map(StoryAssertions::event).toList(),
                kills);
        StoryAssertions.assertFewRepeated(
                "Slack",
                slack.messages().stream().map(one -> one.getString("text")).toList(),
                kills);
        for (int i = 0; i < staying.size(); i++) {
            assertNothingLeft(before.get(i), after.get(i));
            assertNoThreadLeft(before.get(i), staying.get(i));
        }
    }

    private ProcessAppliance member(String name, Path rules, List<Integer> ports) {
        ProcessAppliance member =
                new ProcessAppliance(folder.resolve(name), rules).receivers(slack.url(), pagerDuty.url());
        all.add(member);
        if (!ports.isEmpty()) {
            join(member, ports);
        }
        return member;
    }

    private void join(ProcessAppliance member, List<Integer> ports) {
        member.joining(StoreComparison.url(database), ports).set("hazelcast.cluster_name=churn-" + ports.get(0));
    }

    private void assertMemberWithoutADataDirectoryIsNotNoticed(Instant started) throws IOException {
        Map<String, String> before = awaitStableOwners();
        ProcessAppliance refused = listed.get(2);
        Path file = Files.writeString(folder.resolve("file"), "no folder");
        assertThat(refused.data(file.resolve("data")).runUntilExit()).satisfies(end -> {
            assertThat(end.code()).isEqualTo(2);
            assertThat(end.err())
                    .contains("tocsin: data folder " + file.resolve("data") + " cannot be created", "--data")
                    .doesNotContain("\tat ");
        });
        assertThat(owners(listed.get(0)))
                .as("who owns what, and in which epoch")
                .isEqualTo(before);
        assertThat(ready(2)).isTrue();
        assertThat(running).allSatisfy(one -> {
            assertThat(one.output()).doesNotContain(refused.address() + " joins", refused.address() + " left");
            assertThat(one.ready()).isTrue();
        });
        // it has never joined, which is a warning after 15 seconds; a member that had joined and died would be critical
        Predicate<JsonObject> aboutIt = alert -> refused.address().equals(alert.getString("node"));
        List<JsonObject> alerts = await().until(
                        () -> client().alerts("&cluster=tocsin"),
                        now -> now.stream().anyMatch(aboutIt));
        assertThat(alerts).filteredOn(aboutIt).singleElement().satisfies(alert -> {
            assertThat(alert.getString("alert_type")).isEqualTo("component_degraded");
            assertThat(Instant.parse(alert.getString("since"))).isAfter(started.plusSeconds(15));
        });
        assertThat(alerts)
                .filteredOn(aboutIt.negate())
                .allSatisfy(alert ->
                        assertThat(Instant.parse(alert.getString("since"))).isAfter(started.plusSeconds(60)));
        comparison.assertMatchDatabase(running);
    }

    /** Opens an alert in each cluster, which every new owner has to load. */
    private void openAlerts() {
        for (int i = 0; i < CLUSTERS; i++) {
            client().telemetry(SampleMessages.component("known" + i, "store", "unhealthy")
                    .put("cluster", "calm" + i)
                    .put("ttl", "1h"));
        }
        // besides, a member that has not joined yet has an alert of its own
        await().until(() -> pagerDuty.incidents().values().stream()
                        .filter(one -> one.payload().getString("source").startsWith("known"))
                        .count()
                == CLUSTERS);
    }

    /** Waits until each cluster has moved to the member that it belongs to, so that none moves later. */
    private Map<String, String> awaitStableOwners() {
        List<Integer> ports = running.stream().map(ProcessAppliance::busPort).toList();
        return await().until(
                        () -> owners(listed.get(0)),
                        now -> now.size() > CLUSTERS
                                && IntStream.range(0, CLUSTERS).allMatch(i -> now.containsKey("calm" + i))
                                && ready(running.size())
                                && MemberPorts.owners(ports, now.keySet()).entrySet().stream()
                                        .allMatch(one -> now.get(one.getKey()).startsWith(one.getValue() + " ")));
    }

    /** Owner and epoch of each cluster, as a member reports them. */
    private static Map<String, String> owners(ProcessAppliance member) {
        Map<String, String> owners = new TreeMap<>();
        member.http().get("/api/v1/clusters").array().stream()
                .map(JsonObject.class::cast)
                .forEach(one -> owners.put(
                        one.getString("cluster"), one.getString("owner") + " in " + one.getInteger("epoch")));
        return owners;
    }

    /** A data folder whose lock file cannot be written, as the disk is full. */
    private Path fullDisk(int join) throws IOException {
        Path full = Files.createDirectories(folder.resolve("full" + join));
        Files.createSymbolicLink(full.resolve("tocsin.lock"), Path.of("/dev/full"));
        return full;
    }

    /** It owns clusters, has the rules and the alerts of the others, and alerts on what it receives. */
    private void assertTakesPart(ProcessAppliance member) {
        await().until(() -> owners(listed.get(0)).values().stream().anyMatch(one -> one.startsWith(member.address())));
        assertThat(rules(member)).isEqualTo(rules(listed.get(0)));
        comparison.assertMatchDatabase(running);
        String failing =
                "seen-by-" + member.busPort() + "-" + pagerDuty.incidents().size();
        member.http()
                .telemetry(
                        SampleMessages.component(failing, "store", "unhealthy").put("cluster", "calm0"));
        await().until(() -> pagerDuty.incidents().values().stream()
                .anyMatch(one -> one.payload().getString("source").equals(failing)));
    }

    private static List<String> rules(ProcessAppliance member) {
        JsonObject rules = member.http().get("/api/v1/rules").json();
        List<String> all = new ArrayList<>();
        all.add(String.valueOf(rules.getValue("rule_hash")));
        rules.getJsonArray("rules").forEach(one -> all.add(((JsonObject) one).getString("name")));
        return all;
    }

    /** Lets a member join, take part and leave; returns 1 if it is killed, or was too slow to leave in order. */
    private int joinAndLeave(ProcessAppliance member, boolean killed) {
        member.start();
        running.add(member);
        long then = accepted.get();
        await().until(() -> ready(3) && accepted.get() > then + 3 * READINGS);
        assertTakesPart(member);
        int kills = 1;
        if (killed) {
            member.kill();
        } else {
            // 1 is the exit code of a process that was still busy with its stop after nine seconds, and was ended then
            kills = member.terminate();
            assertThat(kills).as(member.output()).isIn(0, 1);
        }
        running.remove(member);
        await().until(() -> ready(2));
        return kills;
    }

    private boolean ready(int members) {
        return listed.subList(0, 2).stream()
                .allMatch(one -> one.http().metric("tocsin_members{state=\"ready\"}") == members);
    }

    private static List<ProcessFootprint> figures(List<ProcessAppliance> members) {
        return members.stream().map(ProcessFootprint::of).toList();
    }

    /** A busy member has threads that live for one task, whereas a leaked one is in every count. */
    private static void assertNoThreadLeft(ProcessFootprint before, ProcessAppliance member) {
        await().untilAsserted(() -> {
            ProcessFootprint after = ProcessFootprint.of(member);
            assertThat(after.threadCount())
                    .as("threads, more of " + after.threadsSince(before))
                    .isLessThanOrEqualTo(before.threadCount() + MORE_THREADS);
        });
    }

    private void assertNothingLeft(ProcessFootprint before, ProcessFootprint after) {
        assertThat(after.heap()).isLessThanOrEqualTo(before.heap() + MORE_HEAP);
        Set<String> added = added(before, after);
        // no meter may grow with each member, except those whose number is fixed: of rules, of old rows of the store,
        // and of the calm clusters, which may just have come back to their owner
        assertThat(added.stream()
                        .filter(meter -> !meter.contains("rule=\"")
                                && !meter.contains("cluster=\"calm")
                                && !meter.startsWith("tocsin_store_purged_total"))
                        .collect(Collectors.groupingBy(meter -> meter.replaceAll("\\{.*", ""), Collectors.counting())))
                .as("how many of a meter were not there")
                .allSatisfy((meter, rows) -> assertThat(rows).as(meter).isLessThan(JOINS));
    }

    private static Set<String> added(ProcessFootprint before, ProcessFootprint after) {
        Set<String> added = new HashSet<>(after.meters());
        added.removeAll(before.meters());
        return added;
    }

    /** Whether a meter names a former member; members remove these within moments. */
    private boolean namesMembers(Set<String> meters) {
        return meters.stream()
                .anyMatch(meter -> all.stream().anyMatch(one -> meter.contains(Integer.toString(one.busPort()))));
    }

    /** A running member, in turn. */
    private HttpCaller client() {
        List<ProcessAppliance> now = List.copyOf(running);
        return now.get(Math.floorMod(next.getAndIncrement(), now.size())).http();
    }

    /** Sends readings of more clusters without problems; a rejected batch is sent again next time. */
    private void readings() {
        JsonArray batch = new JsonArray();
        for (int i = 0; i < READINGS; i++) {
            batch.add(SampleMessages.memory("calm" + i, 20 + i % 50).put("cluster", "calm" + i % CLUSTERS));
        }
        try {
            if (client().post("/api/v1/telemetry", "application/json", batch.encode())
                            .status()
                    == 202) {
                accepted.addAndGet(READINGS);
            }
        } catch (UncheckedIOException gone) {
            // the member has just left
        }
    }
}
