package io.tocsin.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.fake.FakePagerDuty;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual's way to keep the default route to PagerDuty in force beside a routing table. */
class RuleBesideATableTest {
    @TempDir
    Path folder;

    @Test
    void pagerDutyIsNotifiedOnceTheAnnotationIsSwitchedOff() throws IOException {
        assertThat(PackagedJar.PROJECT.resolve("docs/reference/routing.md"))
                .content()
                .contains("write `@fallback(false)`");
        Path rules = Files.createDirectories(folder.resolve("rules"));
        Files.copy(PackagedJar.PROJECT.resolve("rules/threshold/component.drl"), rules.resolve("component.drl"));
        Files.writeString(rules.resolve("teams.csv"), "labels,receivers,escalate\nteam=db,chat,never\n");
        Files.writeString(
                rules.resolve("pagerduty.drl"),
                Files.readString(PackagedJar.PROJECT.resolve("rules/routing/pagerduty.drl"))
                        .replace("@fallback", "@fallback(false)"));
        Vertx vertx = Vertx.vertx();
        FakePagerDuty pagerDuty = FakePagerDuty.start(vertx);
        try (LocalAppliance tocsin = new LocalAppliance(folder, rules).withSkips()) {
            tocsin.config("""
                    receivers:
                      chat: {type: log}
                      pagerduty: {url: '%s', routing_key: %s}
                    """.formatted(pagerDuty.url(), "k".repeat(32))).start();

            tocsin.http().telemetry(new JsonObject("""
                    {"type": "component_health", "node": "db-1", "component": "store", "status": "unhealthy",
                     "ttl": "1h", "labels": {"team": "db"}}"""));

            tocsin.skipping(60).until(() -> pagerDuty.incidents().size() == 1);
            String id = tocsin.http().alerts("").get(0).getString("id");
            assertThat(tocsin.run("why", id).out()).as("the row applies too").contains("chat", "pagerduty");
        } finally {
            vertx.close().await();
        }
    }
}
