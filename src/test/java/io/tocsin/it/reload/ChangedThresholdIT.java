package io.tocsin.it.reload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.SampleMessages;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator edits a number in a rule file and restarts. */
@Slow
class ChangedThresholdIT {
    @TempDir
    Path folder;

    @Test
    void editedLimitAppliesAfterARestart() {
        EditedRules editedRules = EditedRules.only(folder.resolve("rules"), "threshold/memory", "routing/log")
                .withShortTimes();
        try (var tocsin = new LocalAppliance(folder, editedRules.folder()).start()) {
            String before = hash(tocsin);
            tocsin.http().telemetry(SampleMessages.memory("n1", 89));
            JsonObject alert = await().until(() -> alert(tocsin, "n1", "firing"), found -> found != null);
            assertThat(alert.getString("severity")).isEqualTo("warning");
            assertThat(alert.getDouble("limit")).isEqualTo(85);
            tocsin.stop();

            editedRules.edit("threshold/memory.drl", "limit(85)", "limit(92)");
            tocsin.start();
            assertThat(hash(tocsin)).isNotEqualTo(before);
            JsonObject resolved = await().until(() -> alert(tocsin, "n1", "resolved"), found -> found != null);
            assertThat(resolved.getString("id")).isEqualTo(alert.getString("id"));
            assertThat(resolved.getString("resolved_because")).contains("policy changed");

            tocsin.http().telemetry(SampleMessages.memory("n2", 93));
            tocsin.http().telemetry(SampleMessages.memory("n1", 91.9));
            JsonObject next = await().until(() -> alert(tocsin, "n2", "firing"), found -> found != null);
            assertThat(next.getDouble("limit")).isEqualTo(92);
            assertThat(tocsin.http().alerts("&state=pending,firing&node=n1")).isEmpty();
        }
    }

    private static String hash(LocalAppliance tocsin) {
        return tocsin.http().get("/api/v1/rules").json().getString("rule_hash");
    }

    private static JsonObject alert(LocalAppliance tocsin, String node, String state) {
        return tocsin.http().alerts("&node=" + node + "&state=" + state).stream()
                .findFirst()
                .orElse(null);
    }
}
