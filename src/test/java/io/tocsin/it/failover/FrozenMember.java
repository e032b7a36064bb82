package io.tocsin.it.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.OwnThread;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.Fault;
import io.tocsin.it.ProcessAppliance;
import io.tocsin.it.TestDuration;
import io.tocsin.store.PostgresServer;
import io.vertx.core.json.JsonObject;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A member freezes at the worst moment and continues after others have taken over its clusters. {@code
 * -Dtocsin.freeze=40s} sets how long it is frozen.
 */
final class FrozenMember {
    /** Longer than a takeover. */
    private static final Duration DURATION = TestDuration.of("tocsin.freeze", Duration.ofSeconds(15));

    private static final String FENCED = "tocsin_store_transactions_total{outcome=\"fenced\"}";

    private static final String BLOCK_INSERTS = "LOCK TABLE transition IN SHARE MODE";

    /** A transaction of a running member ends, or comes to its next statement, long before that. */
    private static final String STILL_ACTIVE = "state = 'active' OR state = 'idle in transaction'"
            + " AND clock_timestamp() - state_change < interval '200 milliseconds'";

    private final ThreeMemberScenario scenario;

    FrozenMember(ThreeMemberScenario scenario) {
        this.scenario = scenario;
    }

    /** The owner of a cluster freezes within a transaction. */
    void transactionOfAThawedOwnerIsFenced() throws Exception {
        int violations = scenario.slack.violations().size();
        scenario.report("frozen-before", "unhealthy");
        await().until(() -> scenario.hasIncident("frozen-before"));
        ProcessAppliance owner = scenario.processes.ownerOf("default");
        double fenced = owner.http().metric(FENCED);
        Supplier<String> output = owner.laterOutput();
        Map<String, CompletableFuture<Void>> within = freezeWithinATransaction(owner);
        long began = System.nanoTime();

        scenario.report("frozen-after", "unhealthy");
        await().pollInterval(Duration.ofMillis(20)).until(() -> scenario.hasIncident("frozen-after"));
        System.out.println("UnreachableIT frozen within a transaction → next alert at PagerDuty, ms: "
                + (System.nanoTime() - began) / 1_000_000);
        for (String node : within.keySet()) {
            within.get(node).get(2, TimeUnit.MINUTES);
            await().until(() -> scenario.hasIncident(node));
        }
        scenario.recover("frozen-before");
        TestDuration.until(began, DURATION);
        List<JsonObject> decided =
                withoutMemberProblems(scenario.processes.client().alerts("&cluster=default"));
        owner.thaw();

        await().until(() -> owner.http().metric(FENCED) > fenced);
        // it learns of that by its transaction, or steps down before, as it misses the others
        await().until(() -> Stream.of("cluster default was taken over by another member", "so that they take over")
                .anyMatch(output.get()::contains));
        assertThat(withoutMemberProblems(owner.http().alerts("&cluster=default")))
                .as("what it had in hand has changed nothing")
                .isEqualTo(decided);
        within.keySet().forEach(scenario::recover);
        scenario.recover("frozen-after");
        scenario.assertIncidentsOpenedOnce();
        assertThat(scenario.slack.violations()).hasSize(violations);
        scenario.assertIdle();
    }

    /** A warning about the network of an earlier case may end at any moment, whatever the thawed member does. */
    private static List<JsonObject> withoutMemberProblems(List<JsonObject> alerts) {
        return alerts.stream()
                .filter(alert -> !alert.getString("alert_type").equals("member_problem"))
                .toList();
    }

    /**
     * Blocks the insert of a new alert, so that the owner is certainly within a transaction, freezes the owner, and then
     * releases the insert.
     *
     * @return the nodes reported for that, each with its report, which ends when a member has accepted it
     */
    private Map<String, CompletableFuture<Void>> freezeWithinATransaction(ProcessAppliance owner) throws SQLException {
        Map<String, CompletableFuture<Void>> reports = new LinkedHashMap<>();
        try (Connection lock = PostgresServer.connect(scenario.database);
                Connection observer = PostgresServer.connect(scenario.database);
                Statement blocker = lock.createStatement()) {
            lock.setAutoCommit(false);
            blocker.execute(BLOCK_INSERTS);
            while (true) {
                String node = "within" + reports.size();
                reports.put(node, OwnThread.run(() -> scenario.report(node, "unhealthy")));
                await().pollInterval(Duration.ofMillis(2))
                        .until(() -> writers(observer, "wait_event_type = 'Lock'") > 0);
                owner.freeze();
                lock.rollback();
                await().pollInterval(Duration.ofMillis(2)).until(() -> writers(observer, STILL_ACTIVE) == 0);
                if (writers(observer, "state = 'idle in transaction' AND query LIKE 'INSERT%'") > 0) {
                    return reports;
                }
                // it was another member's transaction, or it was given up; block again before the owner continues
                blocker.execute(BLOCK_INSERTS);
                owner.thaw();
            }
        }
    }

    private static int writers(Connection observer, String which) throws SQLException {
        try (Statement statement = observer.createStatement();
                ResultSet row = statement.executeQuery("SELECT COUNT(*) FROM pg_stat_activity WHERE datname ="
                        + " current_database() AND application_name = 'tocsin writer' AND (" + which + ")")) {
            row.next();
            return row.getInt(1);
        }
    }

    /** The member that sends to PagerDuty freezes within a request. */
    void sendOfAThawedMemberIsFollowedByTheCurrentState() {
        // the fault is for the message of the test, not for that about a member of an earlier one
        scenario.awaitMemberAlertsSent(0);
        ProcessAppliance sender = scenario.senderOf("pagerduty");
        Supplier<String> output = sender.laterOutput();
        scenario.pagerDuty.play(Fault.slowBody());
        scenario.report("in-hand", "unhealthy");
        await().until(() -> scenario.hasIncident("in-hand"));
        sender.freeze();
        long began = System.nanoTime();
        scenario.report("meanwhile", "unhealthy");
        await().pollInterval(Duration.ofMillis(20)).until(() -> scenario.hasIncident("meanwhile"));
        System.out.println("UnreachableIT frozen within a send → next alert at PagerDuty, ms: "
                + (System.nanoTime() - began) / 1_000_000);
        scenario.recover("in-hand");
        TestDuration.until(began, DURATION);
        int before = scenario.pagerDuty.events().size();
        sender.thaw();

        await().until(() -> output.get().contains("receiver pagerduty was taken over by another member"));
        await().untilAsserted(() ->
                assertThat(eventsAfter(before, "in-hand")).isNotEmpty().allMatch("resolve"::equals));
        scenario.recover("meanwhile");
        assertThat(scenario.incident("in-hand").state()).isEqualTo(FakePagerDuty.State.RESOLVED);
        scenario.assertIncidentsOpenedOnce();
        assertThat(scenario.pagerDuty.violations()).isEmpty();
        scenario.assertIdle();
    }

    /** The actions of later PagerDuty events about a node. */
    private List<String> eventsAfter(int number, String node) {
        String key = scenario.pagerDuty.events().stream()
                .filter(one -> one.getString("event_action").equals("trigger")
                        && one.getJsonObject("payload").getString("source").equals(node))
                .findFirst()
                .orElseThrow()
                .getString("dedup_key");
        return scenario.pagerDuty.events().stream()
                .skip(number)
                .filter(one -> one.getString("dedup_key").equals(key))
                .map(one -> one.getString("event_action"))
                .toList();
    }
}
