package io.tocsin.it.failover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Release;
import io.tocsin.it.ProcessAppliance;
import io.tocsin.store.PostgresServer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * An alert on the burn rate of an error budget, while its cluster moves between three members. The errors end before the first
 * kill, so an owner that had lost them would find a healthy service and resolve the alert.
 */
@Release
class BurnRateIT {
    private static final String RULE = """
            package rules;

            import io.tocsin.model.*;
            import static io.tocsin.model.Rules.*;

            rule "the error budget burns fast"
            when
                Total(metric == "requests_per_second", where == "code=~5..", by == "service", over == "6h", $g : group, $long : sum)
                $t : Total(metric == "requests_per_second", by == "service", over == "6h", group == $g, ratio($long, sum) > 0.006)
                Total(metric == "requests_per_second", where == "code=~5..", by == "service", over == "30m", group == $g, $short : sum)
                Total(metric == "requests_per_second", by == "service", over == "30m", group == $g, ratio($short, sum) > 0.006)
            then
                insertLogical(Finding.of("budget_burns", $t).critical("the error budget burns fast"));
            end
            """;

    private ThreeMemberScenario scenario;

    @Test
    void alertStaysOpenWithOneIncidentThroughAKillAndAHandover(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path folder)
            throws IOException {
        try (ThreeMemberScenario members = new ThreeMemberScenario(folder, PostgresServer.database())) {
            scenario = members;
            Files.writeString(folder.resolve("rules/threshold/burn_rate.drl"), RULE);
            scenario.start();
            report(0, 3);
            ProcessAppliance first = scenario.processes.ownerOf("default");
            report(5000, 1);
            await().until(() -> burnRateIncidents() == 1);
            report(0, 2);
            await().until(() -> first.http().metric("tocsin_state_saved_bytes_total") > 0);
            String id = openAlert().getString("id");

            endOwner(ProcessAppliance::kill, id);
            first.start();
            scenario.awaitStableOwners();
            endOwner(ProcessAppliance::terminate, id);

            assertThat(burnRateIncidents()).isEqualTo(1);
            scenario.assertIncidentsOpenedOnce();
            assertThat(scenario.pagerDuty.violations()).isEmpty();

            // so many good requests that the share of errors is small: the new owner does judge the alert
            await().until(() ->
                    post(0, 100_000_000) && alerts().get(0).getString("state").equals("resolved"));
        }
    }

    private void endOwner(Consumer<ProcessAppliance> end, String id) {
        end.accept(scenario.processes.ownerOf("default"));
        report(0, 3);
        await().ignoreExceptions().untilAsserted(() -> {
            report(0, 1);
            assertThat(openAlert().getString("id")).isEqualTo(id);
            assertThat(openAlert().getBoolean("stale", false)).isFalse();
        });
    }

    private long burnRateIncidents() {
        return scenario.pagerDuty.incidents().values().stream()
                .filter(incident -> incident.payload().getString("summary").contains("budget"))
                .count();
    }

    private List<JsonObject> alerts() {
        return scenario.processes.client().alerts("&cluster=default");
    }

    private JsonObject openAlert() {
        List<JsonObject> alerts = alerts();
        assertThat(alerts)
                .singleElement()
                .matches(alert -> alert.getString("state").equals("firing"));
        return alerts.get(0);
    }

    /** Reports some times, each again until a member accepts it. */
    private void report(double errors, int times) {
        for (int i = 0; i < times; i++) {
            await().pollInterval(Duration.ofMillis(200)).ignoreExceptions().until(() -> post(errors, 10));
        }
    }

    private boolean post(double errors, double good) {
        JsonArray readings = new JsonArray().add(requests("500", errors)).add(requests("200", good));
        return scenario.processes
                        .client()
                        .post("/api/v1/telemetry", "application/json", readings.encode())
                        .status()
                == 202;
    }

    private static JsonObject requests(String code, double rate) {
        return new JsonObject()
                .put("type", "metric")
                .put("node", "web1")
                .put("name", "requests_per_second")
                .put("value", rate)
                .put("ttl", "10m")
                .put("labels", new JsonObject().put("service", "shop").put("code", code));
    }
}
