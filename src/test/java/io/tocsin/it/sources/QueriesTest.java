package io.tocsin.it.sources;

import static io.tocsin.fake.FakeQueryServer.vector;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Releases;
import io.tocsin.Slow;
import io.tocsin.fake.FakeQueryServer;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.SampleMessages;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Queries in a whole appliance, from the server's answer to the alert. */
@Slow
class QueriesTest {
    private static final String OPEN = "&state=firing";

    @TempDir
    Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final FakeQueryServer server = FakeQueryServer.start(vertx);
    private LocalAppliance tocsin;

    @AfterEach
    void stop() {
        tocsin.close();
        vertx.close().await();
    }

    private Path rules(String... shipped) throws IOException {
        Path rules = EditedRules.only(folder.resolve("rules"), shipped).folder();
        Files.writeString(Files.createDirectories(rules.resolve("threshold")).resolve("own.csv"), """
                metric,node,direction,limit,clear,hold,severity,runbook
                lag,*,max,10,5,0s,warning,docs/runbooks/limits.md
                """);
        return rules;
    }

    private String config(String name, String expression) {
        return "collect: {queries: {%s: {url: '%s', expr: %s, every: 5s}}}\n".formatted(name, server.url(), expression);
    }

    private void start(Path rules) {
        tocsin = new LocalAppliance(folder.resolve("tocsin"), rules)
                .config(config("lag", "lag"))
                .withSkips()
                .start();
    }

    private List<String> subjects(String filter) {
        return tocsin.http().alerts(filter).stream()
                .map(alert -> alert.getString("alert_type") + " " + alert.getString("subject"))
                .toList();
    }

    private void awaitOpen(String... alerts) {
        tocsin.skipping(600).untilAsserted(() -> assertThat(subjects(OPEN)).containsExactlyInAnyOrder(alerts));
    }

    /** The log is a receiver, so it gets a change only after the commit that the API shows. */
    private void awaitLogged(String text) {
        await().untilAsserted(() -> assertThat(tocsin.output()).contains(text));
    }

    private void awaitTargets(String text) {
        tocsin.skipping(600)
                .untilAsserted(() -> assertThat(tocsin.run("targets").out()).contains(text));
    }

    @Test
    void limitsApplyAndSeriesEndAcrossARestart() throws IOException {
        start(rules("absence/query", "routing/log"));
        awaitTargets("has never matched");
        server.answer("lag", vector("node=db-1 12", "service=shop 20", "service=idle 1"));
        awaitOpen("lag_high db-1/lag", "lag_high /lag{service=shop}");
        assertThat(tocsin.http().alerts("&node=db-1").get(0).encode()).doesNotContain("__queried__");

        server.answer("lag", vector("node=db-1 7", "service=shop 20", "service=idle 1"));
        awaitTargets("3 series, 1 to 20");
        await().untilAsserted(() -> {
            PackagedJar.Result whyNot = tocsin.run("why-not", "lag");
            assertThat(whyNot.out()).contains("lag at 20, limit 10").doesNotContain("does not hold");
        });
        tocsin.stop();
        server.answer("lag", vector("node=db-1 7"));
        tocsin.start();
        awaitOpen("lag_high db-1/lag");
        await().untilAsserted(() -> {
            PackagedJar.Result whyNot = tocsin.run("why-not", "lag", "--node", "db-1");
            assertThat(whyNot.out()).containsPattern("\\b7\\b").doesNotContain("never reported");
        });
        awaitLogged("query lag has not returned this series in 3 answers");

        server.answer("lag", vector());
        awaitOpen("query_empty default{query=lag}");
        server.answer("lag", vector("node=db-1 4"));
        awaitOpen();
    }

    @Test
    void resultIsNoSignOfLifeAndItsAbsenceNoSilence() throws IOException {
        start(rules("absence/node_silent", "routing/log"));
        tocsin.http()
                .telemetry(SampleMessages.component("db-1", "disk", "healthy").put("ttl", "30s"));
        server.answer("lag", vector("node=db-1.example.org 12", "node=db-2 12", "node=db-3 1"));
        awaitOpen("node_silent db-1", "lag_high db-1/lag", "lag_high db-2/lag");

        tocsin.restartAsAfterACrash();
        server.setDown(true);
        tocsin.http()
                .telemetry(SampleMessages.component("later", "disk", "healthy").put("ttl", "70s"));
        // these rules have none for a failed server
        String builtIn = "member_problem query server " + server.url();
        awaitOpen("node_silent db-1", "node_silent later", "lag_high db-1/lag", "lag_high db-2/lag", builtIn);
        JsonObject failed = alert("member_problem");
        assertThat(failed.getString("severity")).isEqualTo("critical");
        assertThat(failed.getString("message")).contains("status 503", "add absence/query.drl");

        server.answer("lag", vector());
        server.setDown(false);
        awaitOpen("node_silent db-1", "node_silent later");
        assertThat(tocsin.http().get("/api/v1/clusters/default/nodes").body()).doesNotContain("db-2", "db-3");
    }

    @Test
    void deadServerIsOneAlertUnderTheRulesOfAnEarlierRelease() throws IOException {
        Path rules = rules("routing/log");
        Files.copy(
                Releases.rules("ccae0988").resolve("threshold/external.drl"),
                rules.resolve("threshold/external.drl"),
                StandardCopyOption.REPLACE_EXISTING);
        server.answer("lag", vector("12"));
        start(rules);
        awaitOpen("lag_high /lag");

        server.setDown(true);
        awaitOpen("lag_high /lag", "query_server_failed default{server=" + server.url() + "}");
        tocsin.skipping(600).until(() -> alert("lag_high").getBoolean("stale"));
        assertThat(alert("query_server_failed").getString("severity")).isEqualTo("critical");
        awaitTargets("server failed");

        server.setDown(false);
        awaitOpen("lag_high /lag");
        assertThat(tocsin.http().alerts("&alert_type=lag_high")).hasSize(1);
    }

    @Test
    void queryThatAStartLeavesOutForAMistakeIsNotRemoved() throws IOException {
        server.answer("lag", vector("12"));
        start(rules("absence/query", "routing/log"));
        awaitOpen("lag_high /lag");
        tocsin.stop();

        String other = "other: {url: '%s', expr: other, every: 5s}, ".formatted(server.url());
        tocsin.config(config("lag", "lag").replace("expr:", "exrp:").replace("lag: {", other + "lag: {"));
        tocsin.start();
        awaitRuns("other", 4);
        assertThat(subjects(OPEN)).contains("lag_high /lag");

        reload("collect: {}\n");
        awaitOpen();
        awaitLogged("query lag was removed");
    }

    @Test
    void alertsThatAreOlderThanStaleAfterOutlastARestart() throws IOException {
        server.answer("lag", vector("node=db-1 12"));
        server.answer("bad", FakeQueryServer.error(400, "bad_data", "1:4: parse error"));
        String bad = "bad: {url: '%s', expr: bad, every: 5s}, ".formatted(server.url());
        tocsin = new LocalAppliance(folder.resolve("tocsin"), rules("absence/query", "routing/log"))
                .config(config("lag", "lag").replace("lag: {", bad + "lag: {") + "rules: {stale_after: 1m}\n")
                .withSkips()
                .start();
        awaitOpen("lag_high db-1/lag", "query_failed default{query=bad}");
        awaitRuns("lag", 14);

        tocsin.stop();
        tocsin.start();
        awaitRuns("lag", 3);
        assertThat(subjects("&state=resolved")).isEmpty();
        awaitOpen("lag_high db-1/lag", "query_failed default{query=bad}");
    }

    private void awaitRuns(String expression, int more) {
        int before = server.requests(expression).size();
        tocsin.skipping(600).until(() -> server.requests(expression).size() >= before + more);
    }

    private JsonObject alert(String type) {
        return tocsin.http().alerts("&alert_type=" + type).get(0);
    }

    @Test
    void reloadChangesAddsAndRemovesQueries() throws IOException {
        server.answer("lag", vector("s=a 12"));
        server.answer("edited", vector("s=b 12"));
        server.answer("bad", FakeQueryServer.error(400, "bad_data", "1:4: parse error"));
        start(rules("absence/query", "routing/log"));
        awaitOpen("lag_high /lag{s=a}");

        reload(config("lag", "edited"));
        awaitOpen("lag_high /lag{s=b}");
        reload(config("other", "bad"));
        awaitOpen("query_failed default{query=other}");
        awaitTargets("other: the server refuses it: 1:4: parse error");
        reload("collect: {}\n");
        awaitOpen();
        assertThat(tocsin.run("targets").code()).isEqualTo(1);
    }

    private void reload(String yaml) {
        tocsin.config(yaml);
        PackagedJar.Result result = tocsin.run("reload");
        assertThat(result.code()).as(result.all()).isZero();
    }
}
