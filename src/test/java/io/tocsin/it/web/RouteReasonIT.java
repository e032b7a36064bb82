package io.tocsin.it.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Slow;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A route is explained by what the user has written. */
@Slow
class RouteReasonIT {
    @Test
    void routeByTheKeyAlertsIsNotExplainedBySlack(@TempDir Path home) {
        Path rules = EditedRules.only(
                        home.resolve("rules"), "threshold/memory", "routing/slack", "routing/receiver_alerts")
                .withShortTimes()
                .folder();
        try (LocalAppliance tocsin = new LocalAppliance(home, rules)
                .config("receivers: {phone: {type: log, alerts: critical_and_warnings}, slack: {type: log}}")
                .start()) {
            tocsin.http()
                    .telemetry(JsonObject.of(
                            "type",
                            "resource_usage",
                            "node",
                            "n1",
                            "resource_type",
                            "memory",
                            "usage_percent",
                            99,
                            "ttl",
                            "1h"));
            String id = await().until(() -> tocsin.http().alerts("&state=firing&node=n1"), found -> !found.isEmpty())
                    .get(0)
                    .getString("id");

            assertThat(tocsin.run("why", id).out())
                    .containsPattern("phone\\s+receivers.phone.alerts")
                    .containsPattern("slack\\s+routing/slack.drl");
            try (Browser.Tab tab = Browser.open(tocsin.url() + "/#/alerts/" + id)) {
                assertThat(tab.page().locator(".routing li:has-text('phone')")).hasText("phonereceivers.phone.alerts");
                assertThat(tab.page().locator(".routing li:has-text('slack')")).containsText("go to Slack");
            }
        }
    }
}
