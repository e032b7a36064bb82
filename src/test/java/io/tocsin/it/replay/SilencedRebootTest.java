package io.tocsin.it.replay;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.it.fleet.Fleet;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the history makes of a planned reboot. */
class SilencedRebootTest {
    private static List<JsonObject> server(boolean up) {
        return List.of(
                JsonObject.of(
                        "type",
                        "component_health",
                        "node",
                        "web1",
                        "component",
                        "db",
                        "status",
                        up ? "healthy" : "unhealthy"),
                JsonObject.of(
                        "type", "health_check", "node", "web1", "check_name", "http", "result", up ? "pass" : "fail"));
    }

    @Test
    void silencedRebootIsOneProblemAndNoNoise(@TempDir Path home) {
        try (RecordedNights nights =
                new RecordedNights(home, Path.of("rules"), Instant.parse("2026-03-02T02:00:00Z"))) {
            nights.play(Duration.ofSeconds(30), second -> server(true));
            assertThat(nights.run("silence", "add", "node=web1", "--for", "10m", "-m", "reboot", "--by", "ann")
                            .code())
                    .isZero();
            nights.play(Duration.ofMinutes(1), second -> server(false));
            nights.play(Duration.ofMinutes(3), second -> List.of());
            nights.play(Duration.ofMinutes(8), second -> server(true));

            JsonObject report =
                    nights.tocsin.http().get("/api/v1/report?since=1h").json();
            JsonObject totals = report.getJsonObject("totals");
            assertThat(totals.getInteger("alerts")).isGreaterThan(2);
            assertThat(totals.getInteger("problems")).isEqualTo(1);
            assertThat(Fleet.objects(report, "noise"))
                    .allMatch(type -> type.getInteger("silenced").equals(type.getInteger("fired")))
                    .allMatch(type -> type.getInteger("needless") == 0);
        }
    }
}
