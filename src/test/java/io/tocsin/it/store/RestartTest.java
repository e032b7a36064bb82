package io.tocsin.it.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Appliance;
import io.tocsin.Slow;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.Fault;
import io.tocsin.it.EditedRules;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.SampleMessages;
import io.tocsin.store.FullDisk;
import io.tocsin.store.SqliteTemplate;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A restart after which files have mistakes that the first start did not have. */
@Slow
class RestartTest {
    private static final String COMPONENT = "threshold/component.drl";

    @TempDir
    Path folder;

    private Appliance start(EditedRules editedRules, String config) throws Exception {
        Map<String, String> sets = Map.of(
                "http.port", "0", "hazelcast.enabled", "false", "collect.host.enabled", "false", "rehearse", "false");
        Overrides overrides = new Overrides(editedRules.folder(), folder.resolve("data"));
        Path file = Files.writeString(folder.resolve("tocsin.yaml"), config);
        return Appliance.start(
                ConfigLoader.loadValidParts(file, sets, Map.of(), overrides).settings(), Clock.systemUTC());
    }

    private static JsonObject alert(HttpCaller http, String type, String state) {
        return await().until(
                        () -> http.alerts("&alert_type=" + type + "&state=" + state).stream()
                                .findFirst()
                                .orElse(null),
                        found -> found != null);
    }

    @Test
    void mistakesDoNotEndMonitoring() throws Exception {
        EditedRules editedRules = EditedRules.only(folder.resolve("rules"), "threshold/component", "routing/log");
        String hash;
        try (Appliance first = start(editedRules, "")) {
            hash = new HttpCaller(first.address()).get("/api/v1/rules").json().getString("rule_hash");
        }

        editedRules.edit(COMPONENT, "HealthStatus.UNHEALTHY", "HealthStatus.UNHELTHY");
        try (Appliance second = start(editedRules, "receivers: {slack: {url: nowhere}}\n")) {
            HttpCaller http = new HttpCaller(second.address());
            JsonObject rules = http.get("/api/v1/rules").json();
            assertThat(rules.getString("rule_hash")).isEqualTo(hash);
            JsonObject refused = rules.getJsonObject("last_reload");
            assertThat(refused.getString("result")).isEqualTo("refused");
            assertThat(refused.getJsonArray("problems").getJsonObject(0).getString("file"))
                    .endsWith(COMPONENT);
            http.telemetry(SampleMessages.component("n1", "disk", "unhealthy"));
            alert(http, "component_unhealthy", "firing");
            assertThat(alert(http, "rules_rejected", "firing").getString("message"))
                    .contains(COMPONENT);
            assertThat(alert(http, "member_problem", "firing").getString("message"))
                    .contains("/configuration: ", "receivers.slack");

            editedRules.edit(COMPONENT, "HealthStatus.UNHELTHY", "HealthStatus.UNHEALTHY");
            alert(http, "rules_rejected", "resolved");
        }
        try (Appliance third = start(editedRules, "")) {
            alert(new HttpCaller(third.address()), "member_problem", "resolved");
        }
    }

    @Test
    void restartWithADiskThatHasFilledAlertsOnATemporaryCopy() throws Exception {
        EditedRules editedRules = EditedRules.only(folder.resolve("rules"), "threshold/component", "routing/log");
        Path data = folder.resolve("data");
        SqliteTemplate.copyTo(data);
        FullDisk.fill(data);
        try (Appliance full = start(editedRules, "")) {
            HttpCaller http = new HttpCaller(full.address());
            http.telemetry(SampleMessages.component("n1", "disk", "unhealthy"));
            alert(http, "component_unhealthy", "firing");
            assertThat(alert(http, "member_problem", "firing").getString("message"))
                    .contains("/store: ", "alerts are kept in");
        }
        FullDisk.free(data);
        try (Appliance freed = start(editedRules, "")) {
            HttpCaller http = new HttpCaller(freed.address());
            alert(http, "component_unhealthy", "firing");
            alert(http, "member_problem", "resolved");
        }
    }

    @Test
    void receiverThatWasLeftOutIsNotNotifiedOfAlertsThatEndedMeanwhile() throws Exception {
        Vertx vertx = Vertx.vertx();
        FakePagerDuty pagerDuty = FakePagerDuty.start(vertx)
                .play(Collections.nCopies(1_000, Fault.serverError()).toArray(Fault[]::new));
        EditedRules editedRules = EditedRules.only(folder.resolve("rules"), "threshold/component", "routing/pagerduty")
                .withTimes("1s", "1s");
        String config = "receivers: {pagerduty: {url: \"%s\", routing_key: \"%s\"}}\n";
        String valid = config.formatted(pagerDuty.url(), "k".repeat(32));
        try {
            try (Appliance first = start(editedRules, valid)) {
                new HttpCaller(first.address()).telemetry(SampleMessages.component("n1", "disk", "unhealthy"));
                await().until(() -> pagerDuty.requests() > 0);
            }
            try (Appliance second = start(editedRules, config.formatted(pagerDuty.url(), "k"))) {
                HttpCaller http = new HttpCaller(second.address());
                http.telemetry(SampleMessages.component("n1", "disk", "healthy"));
                alert(http, "component_unhealthy", "resolved");
            }
            pagerDuty.playNoMore();
            try (Appliance third = start(editedRules, valid)) {
                HttpCaller http = new HttpCaller(third.address());
                http.telemetry(SampleMessages.component("n2", "disk", "unhealthy"));
                await().until(() -> http.get("/api/v1/receivers").json().getJsonArray("receivers").stream()
                        .map(JsonObject.class::cast)
                        .noneMatch(one -> one.getInteger("waiting") > 0));
                await().until(() -> !pagerDuty.incidents().isEmpty());
            }
            assertThat(pagerDuty.incidents().values())
                    .extracting(incident -> incident.payload().getString("source"))
                    .containsExactly("n2");
        } finally {
            vertx.close().await();
        }
    }
}
