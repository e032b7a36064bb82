package io.tocsin.it.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.BoundingBox;
import io.tocsin.Slow;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.fleet.FleetBrowser;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The limits in the charts of a node. */
@Slow
class ChartLimitsIT {
    @Test
    void limitsAreNamedBelowThePlot(@TempDir Path home) {
        Path rules = EditedRules.only(home.resolve("rules"), "threshold/memory").folder();
        try (LocalAppliance tocsin = new LocalAppliance(home, rules).start()) {
            tocsin.http()
                    .telemetry(JsonObject.of("type", "resource_usage", "node", "n1", "resource_type", "memory")
                            .put("usage_percent", 99)
                            .put("ttl", "1h"));
            await().until(() -> tocsin.http()
                    .get("/api/v1/series?cluster=default&node=n1")
                    .body()
                    .contains("critical"));

            try (Browser.Tab tab = Browser.open(tocsin.url() + "/#/node/n1")) {
                Locator key = tab.page().locator(".limit-key");
                assertThat(key).containsText("critical limit 95");
                BoundingBox plot = tab.page().locator("time-chart canvas").boundingBox();
                assertThat(key.boundingBox().y).isGreaterThanOrEqualTo(plot.y + plot.height);
                FleetBrowser.inspect(tab, "chart-limits");
            }
        }
    }
}
