package io.tocsin.it.reload;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.it.LocalAppliance;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scenarios of a reload see the site's mappings. */
class ScenarioMappingsTest {
    @Test
    void rowItsScenarioAndItsMappingGoIntoForceInOneReload(@TempDir Path home) throws Exception {
        Path rules = Files.createDirectories(home.resolve("rules"));
        String table =
                "metric,node,direction,limit,clear,hold,severity,runbook\nqueue,*,max,5,,,warning,none: a test\n";
        Files.writeString(rules.resolve("queue.csv"), table);
        try (LocalAppliance tocsin = new LocalAppliance(home, rules)
                .config("")
                .set("rules.watch=false")
                .start()) {
            Files.writeString(rules.resolve("shop.csv"), table.replace("queue", "shop_waiting"));
            Files.writeString(rules.resolve("shop.scenario.yaml"), """
                    cases:
                    - name: nine orders wait
                      scraped: {"shop_orders{node=n1}": 9}
                      timeline: [{at: 0s, expect: {alerts: [{alert_type: shop_waiting_high}]}}]
                    """);
            assertThat(reload(tocsin)).isEqualTo("refused");

            Files.writeString(
                    Files.createDirectories(home.resolve("exporters")).resolve("shop.yaml"),
                    "metric: {shop_waiting: {value: shop_orders}}");
            assertThat(reload(tocsin)).isEqualTo("taken");
        }
    }

    private static String reload(LocalAppliance tocsin) {
        return tocsin.http().post("/-/reload", "application/json", "{}").json().getString("result");
    }
}
