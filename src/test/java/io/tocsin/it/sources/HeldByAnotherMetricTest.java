package io.tocsin.it.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.model.AlertKey;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code why} and {@code rules} say of an alert that the series of another metric keeps open. */
class HeldByAnotherMetricTest {
    private static final String RULE = """
            rule "%1$s" when $m : Metric(name == "crash", value > 0)
            then insertLogical(Finding.of("%1$s", $m).warning("down").staysWhile(%2$s)); end
            """;

    @Test
    void seriesIsNamedWithTheLabelThatTheAlertLacks(@TempDir Path folder) throws Exception {
        Path rules =
                EditedRules.only(folder.resolve("rules"), "threshold/memory").folder();
        Files.writeString(
                rules.resolve("own.drl"),
                """
                package rules; import io.tocsin.model.*; import static io.tocsin.model.Rules.*;
                declare Idle node : String poolName : String end
                rule "idle" when $m : Metric(name == "workers", value == 0) then insertLogical(new Idle($m.node(), label($m, "pool"))); end
                """
                        + RULE.formatted("crashed", "Metric(name == \"workers\", value == 0)")
                        + RULE.formatted("chosen", "Metric(name == \"workers\", labels[\"pool\"] == \"spare\")")
                        + RULE.formatted("declared", "Idle.class"));
        try (LocalAppliance tocsin =
                new LocalAppliance(folder, rules).config("").start()) {
            tocsin.http().post("/api/v1/telemetry", "application/json", """
                    [{"type": "metric", "node": "n1", "name": "crash", "value": 1},
                     {"type": "metric", "node": "n1", "name": "workers", "value": 4, "labels": {"job": "app", "pool": "main"}},
                     {"type": "metric", "node": "n1", "name": "workers", "value": 0, "labels": {"job": "app", "pool": "spare"}}]""");
            await().untilAsserted(() -> assertThat(tocsin.run("alerts").out()).contains("crashed"));
            tocsin.http().post("/api/v1/telemetry", "application/json", """
                    {"type": "metric", "node": "n1", "name": "crash", "value": 0}""");

            await().untilAsserted(() -> assertThat(tocsin.run("rules").err())
                    .contains(
                            "own.drl:5: warning: n1/workers{job=app, pool=spare} keeps crashed of n1/crash open, and so would any other pool",
                            "Idle(node: n1, poolName: spare) keeps declared")
                    .doesNotContain("keeps chosen"));
            String id = new AlertKey("default", "crashed", "n1/crash").id(1);
            await().untilAsserted(() -> assertThat(tocsin.run("why", id).out())
                    .contains("crashed (stays)", "name              workers", "spare"));
        }
    }
}
