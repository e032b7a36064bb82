package io.tocsin.it.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Appliance;
import io.tocsin.OwnThread;
import io.tocsin.Release;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.it.EditedRules;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.ProcessAppliance;
import io.tocsin.it.StoreComparison;
import io.tocsin.store.PostgresServer;
import io.tocsin.store.PostgresSettings;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * A dozen nodes of four monitored clusters follow random histories in two worlds: one with a single member that keeps
 * running, in this process, and one with three members of which one or two at a time are killed and restarted. Both must
 * have the same result.
 * {@code -Dtocsin.oracle.rounds=N} sets the steps of each node, {@code -Dtocsin.oracle.seed=S} repeats a run.
 */
@Release
class OracleIT {
    private static final int STEPS = Integer.getInteger("tocsin.oracle.rounds", 4);
    private static final long SEED = Long.getLong("tocsin.oracle.seed", System.nanoTime());
    private static final int NODES = 3;
    /** Members are killed so often at any moment; later only if a history waits for that. */
    private static final int KILLS = Math.max(2, STEPS / 2);

    private static final List<String> CLUSTERS = List.of("alpha", "beta", "gamma", "delta");
    private static final Set<String> CALLING = Set.of("fired", "raised", "escalated", "routed");
    private static final Set<String> SILENT = Set.of("pending", "lapsed", "stale", "fresh");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final Random random = new Random(SEED);
    private final List<AutoCloseable> toClose = new CopyOnWriteArrayList<>();

    @AfterEach
    void stop() throws Exception {
        for (int i = toClose.size() - 1; i >= 0; i--) {
            toClose.get(i).close();
        }
        vertx.close().await();
    }

    /** The result of a run: each alert with its history, and the incidents at PagerDuty. */
    private record Outcome(Map<String, String> alerts, Map<String, String> incidents) {}

    @Test
    void killedMembersHaveTheSameResultAsOneThatKeepsRunning() throws Exception {
        System.out.println("OracleIT seed " + SEED + ", " + STEPS + " acts");
        Path rules = EditedRules.only(
                        folder.resolve("rules"),
                        "threshold/memory",
                        "threshold/component",
                        "routing/log",
                        "routing/pagerduty")
                .withTimes("2s", "3s")
                .folder();
        CompletableFuture<Outcome> undisturbed = OwnThread.supply(() -> runUndisturbed(rules));
        Outcome found = runWithKills(rules);
        Outcome expected = undisturbed.get(2L + STEPS, TimeUnit.MINUTES);
        System.out.println("OracleIT " + expected.alerts().size() + " alerts, "
                + expected.incidents().size() + " incidents");
        assertThat(expected.alerts()).hasSizeGreaterThan(CLUSTERS.size());
        assertThat(found.alerts()).isEqualTo(expected.alerts());
        assertThat(found.incidents()).isEqualTo(expected.incidents());
    }

    private Outcome runUndisturbed(Path rules) {
        FakePagerDuty pagerDuty = FakePagerDuty.start(vertx);
        Appliance one = start(rules, receivers(pagerDuty));
        toClose.add(one);
        HttpCaller http = new HttpCaller(one.address());
        RandomClusterHistories load = new RandomClusterHistories(histories(), () -> http, pagerDuty, -1);
        toClose.add(load);
        await().atMost(Duration.ofMinutes(2 + STEPS))
                .untilAsserted(() -> assertThat(load.histories()).allMatch(RandomNodeHistory::completed));
        load.close();
        return outcome(http, pagerDuty, load);
    }

    private Appliance start(Path rules, String config) {
        Map<String, String> sets = Map.of(
                "http.port", "0",
                "hazelcast.enabled", "false",
                "collect.host.enabled", "false",
                "rehearse", "false");
        try {
            Path file = Files.writeString(folder.resolve("one.yaml"), config);
            return Appliance.start(
                    ConfigLoader.load(file, sets, Map.of(), new Overrides(rules, folder.resolve("one")))
                            .settings(),
                    Clock.systemUTC());
        } catch (Exception fault) {
            throw new IllegalStateException(fault);
        }
    }

    private Outcome runWithKills(Path rules) throws Exception {
        FakePagerDuty pagerDuty = FakePagerDuty.start(vertx);
        PostgresSettings database = PostgresServer.database();
        ThreeMemberProcesses processes = new ThreeMemberProcesses(folder, rules, StoreComparison.url(database), "", "");
        toClose.add(processes);
        processes.members().forEach(one -> one.config(receivers(pagerDuty)));
        processes.start();
        RandomClusterHistories load = new RandomClusterHistories(histories(), processes::client, pagerDuty, 0);
        toClose.add(load);
        int kills = 0;
        long bound = System.nanoTime() + Duration.ofMinutes(2 + 2L * STEPS).toNanos();
        while (kills < KILLS || !load.completed()) {
            assertThat(System.nanoTime()).as(load.histories().toString()).isLessThan(bound);
            if (kills >= KILLS) {
                await().atMost(Duration.ofMinutes(2 + 2L * STEPS))
                        .until(() -> load.completed() || load.awaitsDisturbance());
            }
            if (!load.completed() || kills < KILLS) {
                kills += killSome(processes, load);
            }
        }
        load.close();
        StoreComparison comparison = new StoreComparison(database);
        await().untilAsserted(
                        () -> assertThat(comparison.pendingNotifications()).isEmpty());
        comparison.assertMatchDatabase(processes.members());
        Outcome outcome = outcome(processes.client(), pagerDuty, load);
        int events = pagerDuty.events().size();
        int again = events
                - (int) pagerDuty.events().stream()
                        .map(StoryAssertions::event)
                        .distinct()
                        .count();
        System.out.println("OracleIT " + kills + " kills; PagerDuty heard " + events + ", " + again + " of them again");
        assertThat(again).isLessThanOrEqualTo(4 * kills);
        return outcome;
    }

    /** Kills one or two members and restarts them; returns how many. */
    private int killSome(ThreeMemberProcesses processes, RandomClusterHistories load) throws Exception {
        pause(random.nextInt(1500));
        String cluster = CLUSTERS.get(random.nextInt(CLUSTERS.size()));
        List<ProcessAppliance> victims = new ArrayList<>();
        victims.add(
                random.nextInt(3) > 0
                        ? processes.ownerOf(cluster)
                        : processes.members().get(random.nextInt(3)));
        if (random.nextInt(4) == 0) {
            victims.add(processes.members().stream()
                    .filter(one -> !victims.contains(one))
                    .findFirst()
                    .orElseThrow());
        }
        await().until(load::holdUnsettling);
        victims.forEach(ProcessAppliance::kill);
        load.release();
        pause(random.nextInt(2000));
        victims.forEach(ProcessAppliance::launch);
        victims.forEach(ProcessAppliance::awaitReady);
        await().until(() -> membersAgree(processes));
        load.disturbed();
        return victims.size();
    }

    /** Whether all members see each other and agree on the owners. */
    private static boolean membersAgree(ThreeMemberProcesses processes) {
        List<Map<String, String>> comparison = processes.members().stream()
                .map(one -> one.http().get("/api/v1/clusters").array().stream()
                        .map(JsonObject.class::cast)
                        .collect(Collectors.toMap(
                                cluster -> cluster.getString("cluster"),
                                cluster -> String.valueOf(cluster.getString("owner")))))
                .toList();
        return comparison.stream().distinct().count() == 1
                && comparison.get(0).keySet().containsAll(CLUSTERS)
                && processes.members().stream()
                        .allMatch(one -> one.http().metric("tocsin_members{state=\"ready\"}") == 3);
    }

    private static void pause(int millis) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(millis);
    }

    private static Map<String, List<RandomNodeHistory>> histories() {
        Random seeds = new Random(SEED);
        Map<String, List<RandomNodeHistory>> histories = new LinkedHashMap<>();
        for (String cluster : CLUSTERS) {
            List<RandomNodeHistory> some = new ArrayList<>();
            for (int i = 0; i < NODES; i++) {
                NodeFailure failure = NodeFailure.values()[i % 2];
                some.add(RandomNodeHistory.create(cluster, "n" + i, failure, STEPS, seeds.nextLong()));
            }
            histories.put(cluster, some);
        }
        return histories;
    }

    private static String receivers(FakePagerDuty pagerDuty) {
        return "receivers:\n  log: {}\n  pagerduty: {url: \"" + pagerDuty.url() + "\", routing_key: \"" + "k".repeat(32)
                + "\"}\n";
    }

    private static Outcome outcome(HttpCaller http, FakePagerDuty pagerDuty, RandomClusterHistories load) {
        assertThat(load.histories())
                .allSatisfy(
                        fate -> assertThat(fate.problems()).as(fate.toString()).isEmpty());
        Map<String, String> alerts = new TreeMap<>();
        for (JsonObject alert : http.alerts("")) {
            if (CLUSTERS.contains(alert.getString("cluster"))) {
                alerts.put(alert.getString("id"), summary(http, alert));
            }
        }
        await().untilAsserted(
                        () -> assertThat(mismatches(http, pagerDuty, alerts)).isEmpty());
        Map<String, String> incidents = new TreeMap<>();
        pagerDuty.incidents().forEach((id, one) -> {
            if (alerts.containsKey(id)) {
                incidents.put(id, "opened " + one.opened() + (completed(one) ? ", closed" : ""));
            }
        });
        return new Outcome(alerts, incidents);
    }

    /** Incidents whose state differs from that of their alert. */
    private static List<String> mismatches(HttpCaller http, FakePagerDuty pagerDuty, Map<String, String> alerts) {
        List<String> mismatches = new ArrayList<>();
        pagerDuty.incidents().forEach((id, one) -> {
            if (alerts.containsKey(id)) {
                String state = http.alert(id).getString("state");
                int calls = expectedIncidents(http, id);
                if (one.opened() != calls || completed(one) != state.equals("resolved")) {
                    mismatches.add(
                            state + ": " + id + " opened " + one.opened() + " for " + calls + " calls, " + one.state());
                }
            }
        });
        return mismatches;
    }

    /** How many incidents an alert needs: one, and another each time that it gets worse after an acknowledgement. */
    private static int expectedIncidents(HttpCaller http, String alert) {
        int calls = 0;
        boolean hasIncident = false;
        for (JsonObject told : history(http, alert, "notifications")) {
            if (told.getString("receiver").equals("pagerduty")
                    && told.getString("state").equals("sent")) {
                String change = told.getString("change");
                if (change.equals("acknowledged")) {
                    hasIncident = false;
                } else if (!hasIncident && CALLING.contains(change)) {
                    hasIncident = true;
                    calls++;
                }
            }
        }
        return calls;
    }

    private static boolean completed(FakePagerDuty.Incident incident) {
        return incident.state() == FakePagerDuty.State.RESOLVED;
    }

    /** The notified transitions of an alert, in order, and its state. */
    private static String summary(HttpCaller http, JsonObject alert) {
        String told = history(http, alert.getString("id"), "transitions").stream()
                .filter(one -> !SILENT.contains(one.getString("kind")))
                .map(one -> one.getString("kind") + " (" + one.getString("detail") + ")")
                .collect(Collectors.joining(", "))
                // the two worlds run by real clocks, and a history waits for members that restart
                .replaceAll("back after \\w+,", "back soon,");
        return String.join(
                " ",
                alert.getString("cluster"),
                alert.getString("alert_type"),
                alert.getString("subject"),
                alert.getString("severity"),
                alert.getString("state") + ":",
                told);
    }

    private static List<JsonObject> history(HttpCaller http, String alert, String what) {
        return http.get("/api/v1/alerts/" + alert + "/history").json().getJsonArray(what).stream()
                .map(JsonObject.class::cast)
                .toList();
    }
}
