package io.tocsin.it.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.sun.net.httpserver.HttpServer;
import io.tocsin.Slow;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.fleet.FleetBrowser;
import io.tocsin.platform.clock.RunningClock;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The table of nodes says what is known of each. */
@Slow
class NodeStatesIT {
    @Test
    void failingSiteSilentServerAndTocsinItselfAreToldApart(@TempDir Path home) throws IOException {
        HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        proxy.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(502, -1);
            }
        });
        proxy.start();
        Path rules = EditedRules.only(home.resolve("rules"), "absence/node_silent", "routing/log")
                .folder();
        String config =
                "collect: {probes: {shop: {node: shop.example.org, component: site, http: \"http://127.0.0.1:%d/\"}}}\n"
                        .formatted(proxy.getAddress().getPort());
        try (RunningClock time = new RunningClock();
                LocalAppliance tocsin = new LocalAppliance(home, rules)
                        .config(config)
                        .clustered()
                        .withClock(time.clock())
                        .start()) {
            tocsin.http().telemetry(JsonObject.of("type", "metric", "node", "web-1", "name", "load", "value", 1));
            time.skipping(Duration.ofMinutes(5))
                    .until(() -> isSilent(tocsin, "web-1") && isSilent(tocsin, "shop.example.org"));

            try (Browser.Tab tab = Browser.open(tocsin.url() + "/#/nodes")) {
                Page page = tab.page();
                Locator shop = page.locator(".node-table tbody tr:has-text('shop.example.org')");
                assertThat(shop).containsText("Check fails");
                assertThat(shop).containsText("502");
                assertThat(shop).not().containsText("no data");
                assertThat(page.locator(".node-table tbody tr:has-text('web-1')"))
                        .containsText("Not reporting no data for");
                Locator itself = page.locator(".node-table tbody tr:has-text('Tocsin itself')");
                assertThat(itself).containsText("Healthy");
                int others = page.locator(".node-table tbody tr").count() - 1;
                assertThat(page.locator(".title-line")).containsText(" of " + others + " nodes healthy");
                assertThat(page.locator(".title-line")).containsText("1 with a problem, 1 not reporting");
                FleetBrowser.inspect(tab, "node-states");

                tocsin.http()
                        .telemetry(JsonObject.of(
                                "type", "health_check", "node", "api-1", "check_name", "ready", "result", "fail"));
                assertThat(page.locator(".node-table tbody tr:has-text('api-1')"))
                        .containsText("Check fails");

                shop.locator("a").click();
                assertThat(page.locator(".view-header")).containsText("502");
                assertThat(page.locator(".view-header")).not().containsText("Last heard");
                assertThat(tab.complaints()).isEmpty();
            }
        } finally {
            proxy.stop(0);
        }
    }

    private static boolean isSilent(LocalAppliance tocsin, String node) {
        return tocsin.http().get("/api/v1/nodes?node=" + node).json().getJsonArray("nodes").stream()
                .anyMatch(one -> ((JsonObject) one).getBoolean("silent"));
    }
}
