package io.tocsin.it.alerts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.SampleMessages;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * {@code why} and {@code why-not} explain a firing, a pending and a silent rule, also after a restart and after the
 * rule has changed.
 */
@Slow
class WhyIT {
    @TempDir
    Path folder;

    private EditedRules editedRules;
    private LocalAppliance tocsin;

    @Test
    void everyRuleIsExplained() {
        editedRules = EditedRules.only(
                        folder.resolve("rules"),
                        "threshold/memory",
                        "threshold/component",
                        "routing/log",
                        "routing/slack")
                .edit("threshold/memory.drl", "holdFor(\"30s\")", "holdFor(\"10m\")");
        try (LocalAppliance process = new LocalAppliance(folder, editedRules.folder()).start()) {
            tocsin = process;
            send();
            String firing = id("n1", "firing");
            String pending = id("n2", "pending");
            firing(firing);
            pending(pending);
            silent();
            unknown();
            clusters();

            tocsin.restartAsAfterACrash();
            firing(firing);
            pending(pending);
            // its ttl is long enough for the store to keep the reading
            assertThat(whyNot("memory is above", "n3").all()).contains("is 71.2, 13.8 short");
            send();
            silent();

            tocsin.stop();
            editedRules
                    .edit(
                            "threshold/component.drl",
                            "status == HealthStatus.UNHEALTHY",
                            "status == HealthStatus.DEGRADED")
                    .edit("threshold/component.drl", "rule \"component is unhealthy\"", "rule \"component is worse\"");
            tocsin.start();
            changed(firing);
        }
        PackagedJar.Result away = whyNot("memory is above", "n3");
        assertThat(away.code()).isEqualTo(2);
        assertThat(away.err()).contains("is it running?");
    }

    private void send() {
        tocsin.http()
                .telemetry(SampleMessages.component("n1", "store", "unhealthy").put("ttl", "1h"));
        tocsin.http().telemetry(SampleMessages.memory("n2", 91).put("ttl", "1h"));
        tocsin.http().telemetry(SampleMessages.memory("n3", 71.2).put("ttl", "1h"));
    }

    private String id(String node, String state) {
        return await().until(
                        () -> tocsin.http().alerts("&node=" + node + "&state=" + state).stream()
                                .findFirst()
                                .orElse(null),
                        found -> found != null)
                .getString("id");
    }

    /** Asks again while the answer takes longer than its limit of two seconds. */
    private PackagedJar.Result whyNot(String rule, String node) {
        return await().until(
                        () -> tocsin.run("why-not", rule, "--node", node),
                        answer -> !answer.err().contains("within 2s"));
    }

    private void firing(String id) {
        PackagedJar.Result whyNot = whyNot("component is unhealthy", "n1");
        assertThat(whyNot.code()).as(whyNot.all()).isZero();
        assertThat(whyNot.out())
                .contains("✔ holds  rule \"component is unhealthy\" for n1  threshold/component.drl:")
                .contains("it holds: alert " + id + " is firing", "./tocsin why " + id);
        await().untilAsserted(() -> assertThat(tocsin.run("why", id).out()).contains("log ← fired (r1)", "sent"));
        PackagedJar.Result why = tocsin.run("why", id);
        assertThat(why.out())
                .contains("  rule \"component is unhealthy\"  threshold/component.drl:")
                .containsPattern("▸ +\\d+ +\\$c : ComponentHealth\\(status == HealthStatus.UNHEALTHY")
                .contains("matched  component_health of n1")
                .containsPattern("status +unhealthy")
                .containsPattern("● fired \\(r1\\) +reading")
                .contains("no one was notified: there is no receiver slack");
    }

    private void pending(String id) {
        assertThat(whyNot("memory is above", "n2").out())
                .contains("it holds, but the alert fires at ", " if the finding lasts for 10m", id + " is pending");
        assertThat(tocsin.run("why", id).out())
                .contains("must match for 10m", "no notifications", "limit 85 max, 6 past it");
    }

    private void silent() {
        PackagedJar.Result silent = whyNot("memory is above", "n3");
        assertThat(silent.code()).as(silent.all()).isZero();
        assertThat(silent.out())
                .contains("✗ does not hold  rule \"memory is above 85 percent\" for n3  threshold/memory.drl:")
                .contains("usagePercent > limit(85): is 71.2, 13.8 short", "key    default/memory_usage/n3")
                .doesNotContain("\u001b");
    }

    private void unknown() {
        PackagedJar.Result near = whyNot("memry is abov 85", "n3");
        assertThat(near.code()).isEqualTo(1);
        assertThat(near.err()).contains("there is no rule", "did you mean \"memory is above 85 percent\"");
        assertThat(whyNot("memory", "n3").err()).contains("matches 2 rules", "write more of the name");
        assertThat(tocsin.http().get("/api/v1/rules/nope/why-not?node=n1").status())
                .isEqualTo(404);
        assertThat(whyNot("memory is above", "n33").code()).isEqualTo(1);
    }

    /** A question about a node needs its cluster only if several clusters have a node of this name. */
    private void clusters() {
        tocsin.http().telemetry(SampleMessages.memory("s1", 71.2).put("cluster", "shop"));
        await().untilAsserted(() ->
                assertThat(whyNot("memory is above", "s1").out()).contains("key    shop/memory_usage/s1"));
        tocsin.http().telemetry(SampleMessages.memory("s1", 71.2));
        await().untilAsserted(() -> assertThat(whyNot("memory is above", "s1").err())
                .contains("there is a node s1 in default, shop; name one of them"));
        await().untilAsserted(() -> assertThat(tocsin.http()
                        .get("/api/v1/rules/memory%20is%20above/why-not?node=s1&cluster=default")
                        .json()
                        .getString("cluster"))
                .isEqualTo("default"));
    }

    private void changed(String id) {
        JsonObject resolved = await().until(
                        () -> tocsin.http().alert(id),
                        one -> one.getString("state").equals("resolved"));
        assertThat(resolved.getString("resolved_because")).contains("policy changed");
        assertThat(tocsin.run("why", id).out())
                .contains("  rule \"component is unhealthy\"", "status == HealthStatus.UNHEALTHY")
                .contains("policy changed");
    }
}
