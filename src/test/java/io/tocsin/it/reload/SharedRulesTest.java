package io.tocsin.it.reload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.FreePorts;
import io.tocsin.OwnThread;
import io.tocsin.Slow;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.platform.clock.RunningClock;
import io.tocsin.store.CuttableProxy;
import io.tocsin.store.PostgresServer;
import io.tocsin.store.PostgresSettings;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two members on PostgreSQL, each with a rules folder of its own. */
@Timeout(600)
@Slow
class SharedRulesTest {
    private static final String LIMITS = "threshold/own.csv";
    private static final String ROUTES = "routing/teams.csv";

    @TempDir
    Path folder;

    private final List<LocalAppliance> members = new ArrayList<>();
    private final RunningClock time = new RunningClock();

    @AfterEach
    void stop() {
        members.forEach(LocalAppliance::close);
        time.close();
    }

    private void create(PostgresSettings database) throws Exception {
        configure(database);
        startAll();
    }

    private void configure(PostgresSettings database) throws Exception {
        for (int i = 0; i < 2; i++) {
            Files.createDirectories(
                    EditedRules.only(rules(i), "routing/log").folder().resolve("threshold"));
            limit(i, 10);
            route(i, "pager");
            members.add(new LocalAppliance(folder.resolve("home" + i), rules(i))
                    .set("rules.watch=false")
                    .set("collect.host.node=m" + i)
                    .set(storeUrl(database))
                    .withClock(time.clock()));
            receiver(i, "pager");
        }
        for (int i = 0; i < 2; i++) {
            members.get(i)
                    .clustered(members.get(1 - i).busPort())
                    .set("hazelcast.cluster_name=shared-" + members.get(0).busPort());
        }
    }

    private static String storeUrl(PostgresSettings database) {
        return "store.url=postgresql://" + PostgresServer.USER + ":any@127.0.0.1:" + database.port() + "/"
                + database.database();
    }

    private void startAll() {
        members.forEach(LocalAppliance::start);
        await().until(() -> members.stream().allMatch(one -> sharing(one).containsKey("revision")));
        awaitReady();
    }

    private void awaitReady() {
        await().until(() ->
                members.stream().allMatch(one -> one.run("status").out().contains("2 ready")));
    }

    /** Time runs slowly meanwhile, as a member that takes over ten seconds to check an edit may be passed over. */
    private PackagedJar.Result reload(LocalAppliance member, String... options) {
        return time.slowly(() -> member.run(
                Stream.concat(Stream.of("reload"), Stream.of(options)).toArray(String[]::new)));
    }

    private CompletableFuture<PackagedJar.Result> reloadInBackground(LocalAppliance member) {
        return OwnThread.supply(() -> reload(member));
    }

    private PackagedJar.Result push(LocalAppliance member) {
        return time.slowly(() -> member.run("rules", "push"));
    }

    private Path rules(int member) {
        return folder.resolve("rules" + member);
    }

    private void limit(int member, int limit) throws Exception {
        Files.writeString(
                rules(member).resolve(LIMITS),
                "metric,node,direction,limit,clear,hold,severity,runbook\n" + "depth,*,max," + limit
                        + ",,0s,warning,docs/runbooks/limits.md\n");
    }

    private void route(int member, String receiver) throws Exception {
        Files.writeString(rules(member).resolve(ROUTES), "severity,receivers\ncritical," + receiver + "\n");
    }

    private void receiver(int member, String name) {
        members.get(member).config("receivers:\n  " + name + ": {type: log}\n");
    }

    private static JsonObject sharing(LocalAppliance member) {
        return member.http().get("/api/v1/rules").json().getJsonObject("sharing", JsonObject.of());
    }

    private static JsonObject lastReload(LocalAppliance member) {
        JsonObject last = member.http().get("/api/v1/rules").json().getJsonObject("last_reload");
        return last == null ? JsonObject.of() : last;
    }

    private static List<String> announcedHashes(LocalAppliance member) {
        return member.http().get("/api/v1/members").json().getJsonArray("members").stream()
                .map(one -> ((JsonObject) one).getString("rule_hash"))
                .toList();
    }

    private static String inForce(LocalAppliance member, String file) {
        return member.http()
                .get("/api/v1/rule-files")
                .json()
                .getJsonObject("files")
                .getString(file);
    }

    private void awaitInForce(List<LocalAppliance> on, String file, String text) {
        await().untilAsserted(() -> {
            assertThat(on)
                    .allSatisfy(one ->
                            assertThat(inForce(one, file)).as(one.output()).contains(text));
            assertThat(on.stream()
                            .map(one -> one.http().get("/api/v1/rules").json().getString("rule_hash"))
                            .collect(Collectors.toSet()))
                    .hasSize(1);
        });
    }

    @Test
    void editHoldsEverywhereThroughConflictsRenamesAndRestarts() throws Exception {
        create(PostgresServer.database());
        LocalAppliance first = members.get(0);
        LocalAppliance second = members.get(1);
        limit(0, 20);
        assertThat(reload(first).out()).contains("rules reloaded");
        awaitInForce(members, LIMITS, ",20,");
        await().untilAsserted(() ->
                assertThat(second.http().get("/api/v1/audit").body()).contains("edited on m0:"));
        await().untilAsserted(() -> assertThat(second.run("status").out()).contains("files that differ here", LIMITS));
        assertThat(second.run("status").out()).containsPattern("edited on m0:\\d+ at [\\d-]+ [\\d:]+ UTC");

        assertThat(reload(second).out()).contains("not active, as another member has changed them: " + LIMITS);
        assertThat(second.run("tune", "depth_high").all()).contains("this uses the active rules");

        limit(1, 30);
        assertThat(reload(second).out()).contains(LIMITS + " was also changed on m0:");
        reload(second, "--force");
        awaitInForce(members, LIMITS, ",30,");

        route(1, "phone");
        receiver(1, "phone");
        reload(second);
        await().untilAsserted(() -> assertThat(second.run("status").out())
                .contains("m0:" + first.busPort() + ": " + ROUTES, "no working phone"));
        awaitInForce(members, ROUTES, "pager");
        receiver(0, "phone");
        reload(first);
        awaitInForce(members, ROUTES, "phone");
        await().until(() -> members.stream().allMatch(one -> one.output().contains("configuration reloaded")));

        members.forEach(LocalAppliance::stop);
        first.start();
        awaitInForce(List.of(first), LIMITS, ",30,");
        limit(1, 40);
        second.start();
        awaitInForce(members, LIMITS, ",40,");

        assertThat(first.run("rules", "pull", "--rules", rules(0).toString()).out())
                .contains("wrote " + LIMITS, "wrote " + ROUTES);
        assertThat(rules(0).resolve(LIMITS)).content().contains(",40,");
        try (var copies = Files.newDirectoryStream(rules(0), ".before-pull-*")) {
            assertThat(copies.iterator().next().resolve(LIMITS)).content().contains(",20,");
        }
        reload(first);
        limit(0, 50);
        reload(first);
        awaitInForce(members, LIMITS, ",50,");
        push(second);
        awaitInForce(members, LIMITS, ",40,");
    }

    @Test
    void editThatLooksLikeALateDeployFailsTheReloadAndIsTakenByForce() throws Exception {
        create(PostgresServer.database());
        LocalAppliance first = members.get(0);
        LocalAppliance second = members.get(1);
        for (int limit : List.of(20, 30)) {
            limit(0, limit);
            reload(first);
            awaitInForce(members, LIMITS, "," + limit + ",");
        }
        assertThat(reload(second, "--force").code()).isZero();
        assertThat(inForce(second, LIMITS)).as("an unchanged file is no edit").contains(",30,");

        limit(1, 20);
        String leftOut = "your change of " + LIMITS + " is not active";
        PackagedJar.Result result = reload(second);
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out()).contains("rules not reloaded: " + leftOut, "tocsin reload --force");
        await().untilAsserted(() -> assertThat(second.run("status").out()).contains(leftOut));

        Files.writeString(rules(1).resolve(ROUTES), "warning,pager\n", StandardOpenOption.APPEND);
        result = reload(second);
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out()).contains("rules reloaded in part: " + leftOut);
        awaitInForce(members, ROUTES, "warning,pager");
        awaitInForce(members, LIMITS, ",30,");

        assertThat(reload(second, "--force").code()).isZero();
        awaitInForce(members, LIMITS, ",20,");
        assertThat(reload(second).code()).isZero();
    }

    @Test
    void refusedEditStaysRefusedWhenTheOtherIsReverted() throws Exception {
        create(PostgresServer.database());
        LocalAppliance first = members.get(0);
        LocalAppliance second = members.get(1);
        limit(0, 20);
        reload(first);
        limit(1, 30);
        assertThat(reload(second).code()).isEqualTo(1);

        limit(0, 10);
        reload(first);
        assertThat(reload(second).out()).contains(LIMITS + " was also changed on m0:");
        awaitInForce(members, LIMITS, ",10,");

        assertThat(reload(second, "--force").code()).isZero();
        awaitInForce(members, LIMITS, ",30,");
    }

    @Test
    void pushRepairsCorruptSharedRules() throws Exception {
        PostgresSettings database = PostgresServer.database();
        create(database);
        LocalAppliance first = members.get(0);
        LocalAppliance second = members.get(1);
        limit(1, 20);
        reload(second);
        awaitInForce(members, LIMITS, ",20,");

        String ledger = " WHERE kind = 'shared_rules' AND name = 'ledger'";
        for (String damage : List.of(
                "UPDATE document SET document = '{\"inFo'" + ledger,
                "UPDATE document SET document = '{}'" + ledger,
                "UPDATE document SET document = 'null'" + ledger)) {
            execute(database, damage);
            assertThat(reload(first).out()).as(damage).contains("are corrupt", "tocsin rules push");
            assertThat(push(first).out()).as(damage).contains("corrupt shared rules in the database were replaced");
            // the other member does not bring back the edit that it had shared before
            assertThat(reload(second).out()).as(damage).doesNotContain("corrupt");
            awaitInForce(members, LIMITS, ",10,");
        }

        execute(database, "DELETE FROM document WHERE kind = 'shared_rules' AND name <> 'ledger'");
        second.stop();
        second.start();
        await().untilAsserted(() -> assertThat(second.run("status").out()).contains("their files are missing"));
        assertThat(push(second).code()).isZero();
        awaitInForce(members, LIMITS, ",20,");
        limit(1, 30);
        assertThat(push(second).out()).contains("rules reloaded").doesNotContain("corrupt");
        awaitInForce(members, LIMITS, ",30,");
    }

    private static void execute(PostgresSettings database, String sql) throws SQLException {
        try (Connection connection = PostgresServer.connect(database);
                Statement statement = connection.createStatement()) {
            assertThat(statement.executeUpdate(sql)).isPositive();
        }
    }

    @Test
    void memberThatHangsOnTheDatabaseHoldsNothingUpAndFollowsAfterwards() throws Exception {
        PostgresSettings database = PostgresServer.database();
        try (CuttableProxy proxy = new CuttableProxy(database.port())) {
            configure(database);
            members.get(1).set(storeUrl(proxy.to(database)));
            startAll();
            proxy.cut();
            limit(0, 20);
            assertThat(reloadBesideASilentMember(members.get(0)).out()).contains("rules reloaded");
            assertThat(inForce(members.get(0), LIMITS)).contains(",20,");

            proxy.mend();
            proxy.disconnect();
            awaitInForce(members, LIMITS, ",20,");
            members.forEach(LocalAppliance::stop);
        }
    }

    @Test
    void memberThatDoesNotShareRunsItsOwnFolderAndHoldsNothingUp() throws Exception {
        configure(PostgresServer.database());
        LocalAppliance first = members.get(0);
        LocalAppliance second = members.get(1).set("rules.share=false");
        members.forEach(LocalAppliance::start);
        await().until(() -> sharing(first).containsKey("revision"));
        awaitReady();

        limit(0, 20);
        assertThat(reloadBesideASilentMember(first).out()).contains("rules reloaded");
        assertThat(reload(second).out()).contains("rules unchanged");
        assertThat(inForce(second, LIMITS)).contains(",10,");

        limit(1, 30);
        assertThat(push(second).out()).contains("rules reloaded");
        assertThat(inForce(second, LIMITS)).contains(",30,");
        assertThat(sharing(second)).isEmpty();
        assertThat(reload(first).out()).contains("rules unchanged");
        assertThat(inForce(first, LIMITS)).contains(",20,");
    }

    /** Skips the ten seconds for which the edit waits, once it does. */
    private PackagedJar.Result reloadBesideASilentMember(LocalAppliance member) {
        CompletableFuture<PackagedJar.Result> reload = reloadInBackground(member);
        await().until(() -> reload.isDone() || sharing(member).getString("waiting") != null);
        time.skipping(Duration.ofSeconds(12)).until(reload::isDone);
        return reload.join();
    }

    @Test
    void memberWithoutTheReceiverOfANewRowNeverRunsIt() throws Exception {
        create(PostgresServer.database());
        LocalAppliance first = members.get(0);
        LocalAppliance second = members.get(1);
        String both = "receivers:\n  pager: {type: log}\n  db: {type: log}\n";
        first.config(both);
        Files.writeString(rules(0).resolve(ROUTES), "warning,db\n", StandardOpenOption.APPEND);
        PackagedJar.Result held = reload(first);
        assertThat(held.code()).isEqualTo(1);
        assertThat(held.out()).contains("m1:" + second.busPort() + ": its configuration lacks", "person db");
        assertThat(inForce(first, ROUTES)).doesNotContain("db");

        second.stop();
        awaitInForce(List.of(first), ROUTES, "db");
        second.start();
        await().untilAsserted(() -> assertThat(second.run("status").out()).contains("not active here", "person db"));
        assertThat(inForce(second, ROUTES)).doesNotContain("db");

        second.config(both);
        reload(second);
        awaitInForce(members, ROUTES, "db");
    }

    @Test
    void guardsInForceJudgeEveryMembersEditAndNobodyRefusesAForcedOne() throws Exception {
        create(PostgresServer.database());
        LocalAppliance first = members.get(0);
        LocalAppliance second = members.get(1);
        Files.writeString(rules(0).resolve("deep.scenario.yaml"), """
                guard: true
                cases:
                - name: a deep queue
                  timeline:
                  - at: 0s
                    send: {type: metric, node: n1, name: depth, value: 15, ttl: 1h}
                  - at: 1m
                    expect: {fires: [{alert_type: depth_high, node: n1}]}
                """);
        reload(first);
        awaitInForce(members, "deep.scenario.yaml", "a deep queue");
        limit(0, 12);
        reload(first);
        await().untilAsserted(() -> assertThat(first.output()).contains("2 cases passed"));
        limit(0, 10);
        reload(first);
        awaitInForce(members, LIMITS, ",10,");

        second.stop();
        limit(1, 20);
        second.start();
        await().untilAsserted(() -> assertThat(lastReload(second).encode()).contains("refused", "a deep queue"));
        await().until(() ->
                !second.http().alerts("&alert_type=rules_rejected&state=firing").isEmpty());
        awaitInForce(members, LIMITS, ",10,");

        limit(0, 20);
        assertThat(reload(first).out()).contains("a deep queue");
        reload(first, "--force");
        awaitInForce(members, LIMITS, ",20,");
        await().until(() -> !lastReload(second).containsKey("error"));
        await().until(() ->
                second.http().alerts("&alert_type=rules_rejected&state=firing").isEmpty());
    }

    @Test
    void ofTwoEditsAtOnceOneWinsAndAMemberThatListsNoOtherKeepsItOverARestart() throws Exception {
        create(PostgresServer.database());
        limit(0, 20);
        limit(1, 30);
        List<CompletableFuture<PackagedJar.Result>> reloads =
                members.stream().map(this::reloadInBackground).toList();
        assertThat(reloads.stream().map(one -> one.join().code())).containsExactlyInAnyOrder(0, 1);
        int winner = reloads.get(0).join().code();
        LocalAppliance loser = members.get(1 - winner);
        String limit = winner == 0 ? ",20," : ",30,";
        awaitInForce(members, LIMITS, limit);
        await().untilAsserted(
                        () -> assertThat(sharing(loser).getString("refused")).contains("also changed on m" + winner));

        limit(1 - winner, 10);
        reload(loser);
        members.forEach(LocalAppliance::stop);
        loser.clustered().start();
        await().until(() -> sharing(loser).containsKey("revision"));
        assertThat(inForce(loser, LIMITS)).contains(",10,");
        members.get(winner).start();
        awaitInForce(members, LIMITS, limit);
    }

    @Test
    void editDuringAnOutageAppliesThereAndIsSharedLater() throws Exception {
        try (PostgresServer server = PostgresServer.in(Files.createTempDirectory("tocsin-postgres"))) {
            create(server.create(""));
            LocalAppliance second = members.get(1);
            limit(1, 15);
            reload(second);
            awaitInForce(members, LIMITS, ",15,");
            String hash = second.http().get("/api/v1/rules").json().getString("rule_hash");
            await().untilAsserted(() -> assertThat(announcedHashes(second)).containsExactly(hash, hash));
            server.kill();
            await().until(() -> sharing(second).getString("paused") != null);
            for (int limit : List.of(25, 15, 20)) {
                limit(1, limit);
                assertThat(reload(second).out()).contains("rules reloaded");
                awaitInForce(List.of(second), LIMITS, "," + limit + ",");
            }
            awaitInForce(members.subList(0, 1), LIMITS, ",15,");
            assertThat(announcedHashes(second)).containsExactly(hash, hash);
            server.start();
            awaitInForce(members, LIMITS, ",20,");
            await().untilAsserted(() ->
                    assertThat(second.http().get("/api/v1/members").body()).doesNotContain(hash));
            members.forEach(LocalAppliance::stop);
        }
    }

    @Test
    void firstMemberOnlyWarnsOfThoseThatHaveNeverJoined() throws Exception {
        PostgresSettings database = PostgresServer.database();
        Path rules = EditedRules.only(rules(0), "quorum/quorum_lost", "threshold/component", "routing/log")
                .withShortTimes()
                .folder();
        LocalAppliance first = new LocalAppliance(folder.resolve("home"), rules)
                .clustered(FreePorts.free(), FreePorts.free())
                .set(storeUrl(database));
        members.add(first.start());
        await().until(() -> first.http()
                        .alerts("&alert_type=component_degraded&state=firing")
                        .size()
                == 2);
        assertThat(first.http().alerts("&severity=critical")).isEmpty();
    }
}
