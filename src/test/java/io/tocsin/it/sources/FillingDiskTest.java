package io.tocsin.it.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.fleet.Fleet;
import io.tocsin.platform.clock.ManualClock;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The list of nodes names the disk that will be full first. */
class FillingDiskTest {
    private static final int MINUTES = 40;

    private final ManualClock clock = new ManualClock(Instant.parse("2026-03-01T12:00:00Z"));
    private LocalAppliance tocsin;

    @Test
    void onlySteadyAndFastGrowthOfAFairlyFullDiskIsForecast(@TempDir Path home) {
        Path rules = EditedRules.only(home.resolve("rules"), "trend/disk_full", "routing/log")
                .folder();
        try (LocalAppliance started =
                new LocalAppliance(home, rules).withClock(clock).start()) {
            tocsin = started;
            for (int minute = 0; minute <= MINUTES; minute++) {
                clock.advance(Duration.ofMinutes(1));
                send("growing", "/", 90);
                send("growing", "/var", 60 + minute * 0.05);
                send("half-empty", "/var", 10 + minute * 0.5);
                send("written-once", "/var", minute < 20 ? 40 : 70);
                send("slow", "/var", 60 + minute * 0.005);
                await().pollDelay(Duration.ZERO)
                        .pollInterval(Duration.ofMillis(10))
                        .until(() ->
                                clock.instant().toString().equals(node("slow").getString("last_seen")));
            }

            JsonObject usage = node("growing").getJsonObject("usage");
            assertThat(usage.getString("disk")).isEqualTo("/");
            assertThat(usage.getJsonObject("filling").getString("disk")).isEqualTo("/var");
            // 38 % are left, at 0.05 % a minute
            assertThat(Duration.between(
                            clock.instant(),
                            Instant.parse(usage.getJsonObject("filling").getString("full_at"))))
                    .isBetween(Duration.ofMinutes(760), Duration.ofMinutes(761));
            assertThat(node("written-once").getJsonObject("usage").fieldNames()).doesNotContain("filling");
            assertThat(node("half-empty").getJsonObject("usage").fieldNames()).doesNotContain("filling");
            assertThat(node("slow").getJsonObject("usage").fieldNames()).doesNotContain("filling");
        }
    }

    private void send(String node, String mount, double percent) {
        tocsin.http()
                .telemetry(JsonObject.of("type", "resource_usage", "node", node, "resource_type", "disk", "ttl", "5m")
                        .put("usage_percent", percent)
                        .put("labels", JsonObject.of("mount", mount)));
    }

    /** Empty before its first reading. */
    private JsonObject node(String name) {
        return Fleet.objects(tocsin.http().get("/api/v1/nodes?node=" + name).json(), "nodes").stream()
                .findFirst()
                .orElseGet(JsonObject::new);
    }
}
