package io.tocsin.it.reload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Release;
import io.tocsin.config.share.FolderOrigin;
import io.tocsin.config.share.RuleTree;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.FakePagerDuty.State;
import io.tocsin.it.EditedRules;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.ProcessAppliance;
import io.tocsin.platform.files.TemporaryFolders;
import io.tocsin.store.PostgresServer;
import io.tocsin.store.PostgresSettings;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules are deployed to processes on PostgreSQL, and members are replaced. An incident that is open throughout must not notice. */
@Release
class RuleDeploysIT {
    private static final String TABLE = "orders.csv";
    private static final String ADDED = "refunds.csv";

    @TempDir
    Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final FakePagerDuty pagerDuty = FakePagerDuty.start(vertx);
    private final List<ProcessAppliance> members = new ArrayList<>();

    /** How many nodes have reported too many orders. */
    private int failing;

    @AfterEach
    void stop() {
        members.forEach(ProcessAppliance::close);
        vertx.close().await();
    }

    @Test
    void reinstallAndRestoreUndoNoRule() throws Exception {
        create(2, true);
        startAll();
        ProcessAppliance second = members.get(1);
        String backup = folder.resolve("backup.zip").toString();
        offline(1, "backup", backup);

        second.kill();
        TemporaryFolders.delete(second.data());
        Files.delete(rules(1).resolve(TABLE));
        second.start();
        awaitStatus(1, "has a new data folder", TABLE, "rules pull", "rules push");
        awaitLimit(90);
        deploy(1, 120);
        deploy(0, 120);
        awaitLimit(120);

        second.terminate();
        offline(1, "restore", backup);
        second.start();
        awaitStatus(1, "was restored from a backup", TABLE);
        second.kill();
        second.start();
        awaitStatus(1, "was restored from a backup", TABLE);
        awaitLimit(120);
        run(1, "rules", "push");
        awaitLimit(90);
        assertOnlyANewFailurePages();
    }

    @Test
    void membersWithNewNamesWarnAndTakeTheNextCommit() throws Exception {
        create(2, true);
        startAll();
        deploy(0, 95);
        awaitLimit(95);
        for (int i = 0; i < 2; i++) {
            members.get(i).terminate();
            TemporaryFolders.delete(members.get(i).data());
            limit(i, 100);
            members.get(i).set("collect.host.node=new" + i).start();
        }
        awaitStatus(1, "all members have the same files", TABLE, "rules push");
        await().atMost(Duration.ofMinutes(4))
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() ->
                        assertThat(problems()).singleElement().asString().contains("all members have the same files"));
        deploy(1, 110);
        awaitLimit(110);
        await().until(() -> problems().isEmpty());
        assertOnlyANewFailurePages();
    }

    @Test
    void withoutSharingADeployAndItsRollbackNeitherPageNorLeaveAGap() throws Exception {
        create(3, false);
        startAll();
        for (int i : List.of(2, 0, 1)) {
            members.get(i).terminate();
            TemporaryFolders.delete(members.get(i).data());
            limit(i, 100);
            Files.writeString(
                    rules(i).resolve(ADDED),
                    Files.readString(rules(i).resolve(TABLE)).replace("orders", "refunds"));
            members.get(i).start();
            send("till", "refunds");
            assertOnlyANewFailurePages();
        }
        awaitLimit(100);
        awaitOneIncidentOfTheAddedTable(State.TRIGGERED);
        // the rollback overtakes a further commit, so that there are three versions at once
        deploy(0, 110);
        for (int i : List.of(1, 2, 0)) {
            Files.delete(rules(i).resolve(ADDED));
            deploy(i, 90);
            send("till", "refunds");
            assertOnlyANewFailurePages();
        }
        awaitLimit(90);
        awaitOneIncidentOfTheAddedTable(State.RESOLVED);
        assertThat(problems()).isEmpty();
    }

    @Test
    void withoutSharingACommitThatOnlyTheOwnerHasEndsNoAlert() throws Exception {
        create(3, false);
        startAll();
        int first = await().until(this::owner, member -> member >= 0);
        deploy(first, 900);
        await().until(this::owner, member -> member >= 0 && member != first);
        assertOnlyANewFailurePages();

        deploy((first + 1) % members.size(), 900);
        await().untilAsserted(() -> assertThat(incidents(false))
                .hasSize(failing)
                .allMatch(one -> one.state() == State.RESOLVED && one.opened() == 1));
    }

    @Test
    void memberWithTheNameOfAnotherChangesNoRule() throws Exception {
        create(2, true);
        int port = members.get(0).busPort();
        for (int i = 0; i < 2; i++) {
            members.get(i)
                    .set("collect.host.node=clone")
                    .set("hazelcast.host=127.0.0." + (i + 1))
                    .set("hazelcast.port=" + port)
                    .set("hazelcast.members=127.0.0.1:" + port + ",127.0.0.2:" + port);
        }
        members.get(0).start();
        await().until(() -> members.get(0)
                .http()
                .get("/api/v1/rules")
                .json()
                .getJsonObject("sharing", JsonObject.of())
                .containsKey("revision"));
        limit(1, 900);
        members.get(1).start();
        awaitStatus(1, "two members are named clone:" + port, "collect.host.node");
        awaitLimit(90);
        assertOnlyANewFailurePages();
    }

    private void create(int count, boolean share) throws Exception {
        PostgresSettings database = PostgresServer.database();
        String store =
                "postgresql://" + PostgresServer.USER + ":any@127.0.0.1:" + database.port() + "/" + database.database();
        for (int i = 0; i < count; i++) {
            EditedRules.only(rules(i), "routing/log", "quorum/quorum_lost", "quorum/members_differ");
            if (count == 2) {
                // the kill of one of two members rightly pages
                Files.delete(rules(i).resolve("quorum/quorum_lost.drl"));
            }
            try (Stream<Path> files = Files.walk(rules(i))) {
                // each reload would run them
                for (Path file :
                        files.filter(one -> RuleTree.isScenario(one.toString())).toList()) {
                    Files.delete(file);
                }
            }
            Files.writeString(
                    rules(i).resolve("routing/teams.csv"),
                    "severity,receivers,escalate,group_wait\ncritical,pager,never,0s\n");
            limit(i, 90);
            members.add(new ProcessAppliance(rules(i).getParent(), rules(i))
                    .config("""
                            receivers: {log: {}, pager: {type: pagerduty, url: '%s', routing_key: %s}}
                            store: {url: '%s'}
                            rules: {watch: false, share: %s}
                            """.formatted(pagerDuty.url(), "k".repeat(32), store, share))
                    .set("collect.host.node=m" + i));
        }
        List<Integer> ports = members.stream().map(ProcessAppliance::busPort).toList();
        members.forEach(one -> one.joining(store, ports).set("hazelcast.cluster_name=deploys-" + ports.get(0)));
    }

    private void startAll() {
        members.forEach(ProcessAppliance::launch);
        members.forEach(ProcessAppliance::awaitReady);
        awaitStatus(0, members.size() + " ready");
        await().until(() -> members.stream().noneMatch(one -> FolderOrigin.read(one.data()) == FolderOrigin.INSTALLED));
        assertOnlyANewFailurePages();
    }

    private Path rules(int member) {
        return folder.resolve("m" + member).resolve("rules");
    }

    private void limit(int member, int limit) throws IOException {
        Files.writeString(
                rules(member).resolve(TABLE),
                "metric,node,direction,limit,clear,hold,severity,runbook\norders,*,max," + limit
                        + ",,0s,critical,docs/runbooks/limits.md\n");
    }

    private void deploy(int member, int limit) throws IOException {
        limit(member, limit);
        run(member, "reload");
    }

    private PackagedJar.Result command(int member, String... words) {
        return LocalAppliance.command(Map.of("TOCSIN_URL", members.get(member).url()), words);
    }

    private void run(int member, String... words) {
        PackagedJar.Result result = command(member, words);
        assertThat(result.code()).as(result.all()).isZero();
    }

    private void offline(int member, String command, String file) {
        String config = rules(member).resolveSibling("tocsin.yaml").toString();
        String data = members.get(member).data().toString();
        run(member, command, file, "--config", config, "--data", data, "--set", "rules.path=" + rules(member));
    }

    private void awaitStatus(int member, String... texts) {
        await().untilAsserted(() -> assertThat(command(member, "status").out()).contains(texts));
    }

    private void awaitLimit(int limit) {
        await().untilAsserted(() -> assertThat(members)
                .extracting(one -> one.http()
                        .get("/api/v1/rule-files")
                        .json()
                        .getJsonObject("files")
                        .getString(TABLE))
                .allMatch(table -> table != null && table.contains("," + limit + ",")));
    }

    /** The number of the member that evaluates the shops; -1 while none does. */
    private int owner() {
        List<String> places =
                members.stream().map(one -> "127.0.0.1:" + one.busPort()).toList();
        return members.get(0).http().get("/api/v1/clusters").array().stream()
                .map(JsonObject.class::cast)
                .filter(one -> one.getString("cluster").equals("default"))
                .mapToInt(one -> places.indexOf(one.getString("owner")))
                .findFirst()
                .orElse(-1);
    }

    private List<JsonObject> problems() {
        return members.get(0).http().alerts("&alert_type=member_problem&state=firing");
    }

    /** Lets a further node fail. Each node must then have one incident, which was opened once and is still open. */
    private void assertOnlyANewFailurePages() {
        failing++;
        send("shop" + failing, "orders");
        await().until(() -> incidents(false).size() >= failing);
        assertThat(incidents(false))
                .hasSize(failing)
                .allMatch(one -> one.state() == State.TRIGGERED && one.opened() == 1);
    }

    private void awaitOneIncidentOfTheAddedTable(State state) {
        await().untilAsserted(() ->
                assertThat(incidents(true)).singleElement().matches(one -> one.state() == state && one.opened() == 1));
    }

    private List<FakePagerDuty.Incident> incidents(boolean ofAddedTable) {
        return pagerDuty.incidents().values().stream()
                .filter(one -> one.payload().getString("class").equals("refunds_high") == ofAddedTable)
                .toList();
    }

    /** Sends a value above every limit, again while the cluster changes its owner. */
    private void send(String node, String metric) {
        JsonObject reading = JsonObject.of("type", "metric", "node", node, "name", metric, "value", 500, "ttl", "1h");
        HttpCaller http = members.get(failing % members.size()).http();
        HttpCaller.Answer answer =
                await().until(() -> http.post("/api/v1/telemetry", reading), one -> one.status() != 503);
        assertThat(answer.status()).as(answer.body()).isEqualTo(202);
    }
}
