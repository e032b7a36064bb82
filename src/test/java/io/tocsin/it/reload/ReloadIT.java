package io.tocsin.it.reload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.tocsin.it.EditedRules;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.SampleMessages;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator edits rules while telemetry comes in. */
@Slow
class ReloadIT {
    private static final String MEMORY = "threshold/memory.drl";
    private static final String SCENARIO = """
            description: 96 % is critical, 50 % is nothing
            cases:
            - name: 96 is critical
              timeline:
              - at: 0s
                send: {type: resource_usage, node: n1, resource_type: memory, usage_percent: 96}
              - at: 40s
                expect: {alerts: [{alert_type: memory_usage, state: firing, severity: critical}]}
            - name: 50 is silent
              timeline:
              - at: 0s
                send: {type: resource_usage, node: n1, resource_type: memory, usage_percent: 50}
              - at: 40s
                expect: {alerts: []}
            """;

    @TempDir
    Path folder;

    private EditedRules editedRules;
    private LocalAppliance tocsin;

    @BeforeEach
    void start() throws IOException {
        editedRules = EditedRules.only(
                        folder.resolve("rules"),
                        "threshold/memory",
                        "routing/log",
                        "routing/pagerduty",
                        "routing/slack")
                .withShortTimes();
        for (String name : List.of("routing/log", "routing/pagerduty", "routing/slack", "threshold/memory")) {
            Files.writeString(editedRules.folder().resolve(name + ".scenario.yaml"), SCENARIO);
        }
        tocsin = new LocalAppliance(folder, editedRules.folder()).withSkips().start();
    }

    @AfterEach
    void stop() {
        tocsin.close();
    }

    private JsonObject rules() {
        return tocsin.http().get("/api/v1/rules").json();
    }

    private JsonObject awaitReload(String result) {
        return tocsin.skipping(2)
                .until(
                        () -> rules().getJsonObject("last_reload"),
                        last -> last != null && last.getString("result").equals(result));
    }

    private JsonObject alert(String query, String state) {
        return tocsin.skipping(2)
                .until(
                        () -> tocsin.http().alerts(query).stream()
                                .filter(one -> one.getString("state").equals(state))
                                .findFirst()
                                .orElse(null),
                        found -> found != null);
    }

    private List<String> notifiedChanges(JsonObject alert) {
        return tocsin
                .http()
                .get("/api/v1/alerts/" + alert.getString("id") + "/history")
                .json()
                .getJsonArray("notifications")
                .stream()
                .map(one -> ((JsonObject) one).getString("change"))
                .toList();
    }

    @Test
    void editedLimitAppliesAtOnceUnderLoad() throws Exception {
        AtomicBoolean running = new AtomicBoolean(true);
        AtomicInteger sent = new AtomicInteger();
        AtomicInteger refused = new AtomicInteger();
        Thread load = new Thread(() -> {
            while (running.get()) {
                List<JsonObject> batch = List.of(
                        SampleMessages.memory("n1", 89),
                        SampleMessages.memory("n2", 93),
                        SampleMessages.memory("n3", 50),
                        new JsonObject(Map.of(
                                "type", "metric", "node", "n4", "name", "count", "value", sent.incrementAndGet())));
                HttpCaller.Answer answer =
                        tocsin.http().post("/api/v1/telemetry", "application/json", batch.toString());
                if (answer.status() != 202) {
                    refused.incrementAndGet();
                }
            }
        });
        load.start();
        JsonObject first = alert("&node=n1", "firing");
        JsonObject second = alert("&node=n2", "firing");
        tocsin.http()
                .post(
                        "/api/v1/alerts/" + second.getString("id") + "/ack",
                        new JsonObject().put("acknowledged_by", "ann").put("ack_message", "on it"));
        String before = rules().getString("rule_hash");

        editedRules.edit(MEMORY, "usagePercent > limit(85))", "usagePercent > limit(92))");
        JsonObject taken = awaitReload("taken");
        assertThat(taken.getString("trigger")).isEqualTo("change");
        assertThat(taken.getString("previous_hash")).isEqualTo(before);
        assertThat(taken.getInteger("rules_changed")).isEqualTo(1);
        assertThat(rules().getString("rule_hash")).isEqualTo(taken.getString("rule_hash"));
        assertThat(alert("&node=n1", "resolved").getString("resolved_because")).isEqualTo("policy changed");
        int sentBefore = sent.get();
        await().until(() -> sent.get() > sentBefore + 50);
        running.set(false);
        load.join();

        assertThat(refused).hasValue(0);
        assertThat(tocsin.http().get("/api/v1/clusters/default/readings").array().stream()
                        .map(one -> (JsonObject) one)
                        .filter(one -> "count".equals(one.getString("name")))
                        .map(one -> one.getInteger("value")))
                .containsExactly(sent.get());
        JsonObject kept = tocsin.http().alert(second.getString("id"));
        assertThat(kept.getString("state")).isEqualTo("acknowledged");
        assertThat(kept.getString("acknowledged_by")).isEqualTo("ann");
        assertThat(tocsin.http().alerts("")).hasSize(2);
        await().untilAsserted(() -> assertThat(notifiedChanges(first)).containsExactly("fired", "resolved"));
        assertThat(notifiedChanges(second)).containsExactly("fired", "acknowledged");
        await().untilAsserted(() -> assertThat(tocsin.output())
                .contains("★ rules reloaded: 4 files, hash " + before + " → " + taken.getString("rule_hash"))
                .contains("0 rules new, 1 changed, 0 removed"));
        // the explanation shows the rule as it was when the alert fired
        assertThat(tocsin.http()
                        .get("/api/v1/alerts/" + first.getString("id") + "/why")
                        .body())
                .contains("usagePercent > limit(85))");
    }

    @Test
    void invalidRulesAreRejectedWithAnAlertUntilTheyAreCorrected() throws Exception {
        tocsin.http().telemetry(SampleMessages.memory("n1", 89));
        JsonObject firing = alert("&node=n1", "firing");
        editedRules.edit(MEMORY, "usagePercent > limit(85))", "usagePercnt > limit(92))");
        JsonObject refused = awaitReload("refused");
        JsonObject problem = refused.getJsonArray("problems").getJsonObject(0);
        assertThat(problem.getString("file")).endsWith(MEMORY);
        assertThat(problem.getInteger("line")).isEqualTo(editedRules.line(MEMORY, "usagePercnt"));
        assertThat(problem.getString("what") + problem.getString("hint")).contains("usagePercent");
        JsonObject own = alert("&alert_type=rules_rejected", "firing");
        assertThat(own.getString("message")).contains("memory.drl:" + problem.getInteger("line"));
        await().untilAsserted(() -> assertThat(tocsin.output())
                .contains("❌ rules not reloaded: 1 problem")
                .doesNotContain("Exception"));
        HttpCaller.Answer asked = tocsin.http().post("/-/reload", new JsonObject());
        assertThat(asked.status()).isEqualTo(422);
        assertThat(asked.json().getJsonArray("problems")).hasSize(1);
        assertThat(tocsin.http().alert(firing.getString("id")).getString("state"))
                .isEqualTo("firing");
        assertThat(tocsin.http().get("/-/ready").status()).isEqualTo(200);

        editedRules.edit(MEMORY, "usagePercnt > limit(92))", "usagePercent > limit(92))");
        awaitReload("taken");
        alert("&alert_type=rules_rejected", "resolved");
        alert("&node=n1", "resolved");
    }

    @Test
    void editedLimitAppliesAlthoughItsScenarioExpectsTheOldOne() {
        editedRules.edit(MEMORY, "usagePercent >= limit(95)", "usagePercent >= limit(98)");
        awaitReload("taken");
        JsonObject taken = await().until(
                        () -> rules().getJsonObject("last_reload"), last -> !last.getBoolean("scenarios_pending"));
        assertThat(taken.getJsonArray("problems")).isEmpty();
        JsonObject warning = taken.getJsonArray("warnings").getJsonObject(0);
        assertThat(warning.getString("file")).endsWith("memory.scenario.yaml");
        assertThat(warning.getString("what"))
                .startsWith("expects the old number: ")
                .contains("96 is critical");
        await().untilAsserted(() -> assertThat(tocsin.output())
                .contains("★ rules reloaded")
                .contains("memory.scenario.yaml:3:1")
                .contains("expects the old number")
                .contains("change it too"));
        assertThat(tocsin.http().alerts("&alert_type=rules_rejected")).isEmpty();
    }

    @Test
    void failedScenarioRejectsNewRulesUnlessForced() {
        editedRules.edit(MEMORY, ".critical(", ".info(");
        JsonObject refused = awaitReload("refused");
        assertThat(refused.getJsonArray("problems").getJsonObject(0).getString("file"))
                .endsWith("memory.scenario.yaml");
        assertThat(refused.getJsonArray("problems").getJsonObject(0).getString("what"))
                .contains("96 is critical");
        HttpCaller.Answer forced = tocsin.http().post("/-/reload?force=true", new JsonObject());
        assertThat(forced.status()).isEqualTo(200);
        assertThat(forced.json().getBoolean("changed")).isTrue();
        assertThat(tocsin.http()
                        .post("/-/reload?force=perhaps", new JsonObject())
                        .status())
                .isEqualTo(400);
    }

    @Test
    void missingRulesFolderIsReportedUntilItIsBack() throws Exception {
        tocsin.http().telemetry(SampleMessages.memory("n1", 89));
        JsonObject firing = alert("&node=n1", "firing");
        Path away = folder.resolve("away");
        Files.move(editedRules.folder(), away);
        assertThat(awaitReload("refused").getJsonArray("problems").encode()).contains("no such folder");
        Files.move(away, editedRules.folder());
        awaitReload("unchanged");
        assertThat(tocsin.http().alert(firing.getString("id")).getString("state"))
                .isEqualTo("firing");
        await().untilAsserted(() -> assertThat(tocsin.output()).contains("★ rules rechecked: errors fixed"));
    }
}
