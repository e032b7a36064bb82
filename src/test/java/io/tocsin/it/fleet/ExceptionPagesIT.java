package io.tocsin.it.fleet;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;
import com.sun.net.httpserver.HttpServer;
import io.tocsin.Release;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.SampleMessages;
import io.tocsin.it.web.Browser;
import io.vertx.core.json.JsonObject;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user copies a row from the page of an alert, saves it, and finds it in the web UI. */
@Release
class ExceptionPagesIT {
    @TempDir
    Path home;

    private static String fire(LocalAppliance tocsin, double percent) {
        tocsin.http()
                .telemetry(SampleMessages.memory("db1", percent)
                        .put("resource_type", "disk")
                        .put("labels", JsonObject.of("mount", "/my \"data\", <b>")));
        return await().until(() -> tocsin.http().alerts("&state=firing&node=db1"), all -> !all.isEmpty())
                .get(0)
                .getString("id");
    }

    @Test
    void offeredRowEndsTheAlertAndIsShownInForce() throws Exception {
        Path rules = EditedRules.only(home.resolve("rules"), "threshold/disk", "routing/log")
                .withTimes("0s", "0s")
                .folder();
        try (LocalAppliance tocsin = new LocalAppliance(home, rules).start();
                Browser.Tab tab = Browser.open(tocsin.url() + "/#/alert/" + fire(tocsin, 90.5))) {
            Page page = tab.page();
            page.getByText("Change this alert for db1").click();
            Files.writeString(
                    rules.resolve("exceptions.csv"),
                    page.getByLabel("Header").inputValue() + "\n"
                            + page.getByLabel("Another limit").inputValue());
            assertThat(tocsin.run("reload").code()).isZero();
            await().until(() -> tocsin.http().alerts("&state=firing&node=db1").isEmpty());

            String next = fire(tocsin, 93);
            assertThat(tocsin.run("why", next).out()).contains("limit 91 instead of 85 (exceptions.csv:2)");
            page.navigate(tocsin.url() + "/#/alert/" + next);
            assertThat(page.locator(".view-header")).containsText("Limit 91 instead of 85 (exceptions.csv:2)");
            page.locator(".exception-offer").evaluate("offer => offer.open = true");
            FleetBrowser.inspect(tab, "exception-offer");

            page.navigate(tocsin.url() + "/#/rules/disk%20is%20above%2085%20percent");
            assertThat(page.getByLabel("Rows of exceptions")).containsText("<b>");
            FleetBrowser.inspect(tab, "exception-rows");
        }
    }

    @Test
    void offeredRowsSwitchOffOneProbeAndLeaveItsNeighbour() throws Exception {
        HttpServer site = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        site.start();
        String address = "127.0.0.1:" + site.getAddress().getPort();
        Path rules = EditedRules.only(
                        home.resolve("rules"), "threshold/component", "threshold/health_check", "routing/log")
                .withTimes("0s", "0s")
                .folder();
        try (LocalAppliance tocsin =
                new LocalAppliance(home, rules).config("""
                collect:
                  probes:
                    front: {node: shop, component: site, every: 1s, timeout: 1s, http: 'http://ann:secret@%1$s/?key=secret'}
                    basket: {node: shop, component: cart, every: 1s, timeout: 1s, http: 'http://%1$s/cart'}
                    blog: {node: blog, component: site, every: 1s, timeout: 1s, http: 'http://%1$s/blog'}
                """.formatted(address)).start()) {
            JsonObject down = firing(tocsin, "shop/site");
            assertThat(down.getString("message")).isEqualTo("shop is down: status 404 from http://" + address + "/");
            assertThat(down.getString("runbook")).isEqualTo("docs/runbooks/site.md#status");
            firing(tocsin, "shop/cart");
            assertThat(rowsThatSwitchOff(tocsin, firing(tocsin, "blog/site"))).contains("node_failure,,blog,,,,off");

            String rows = rowsThatSwitchOff(tocsin, down);
            assertThat(rows).doesNotContain("node_failure");
            Files.writeString(rules.resolve("exceptions.csv"), rows);
            assertThat(tocsin.run("reload").code()).isZero();

            await().untilAsserted(() -> assertThat(tocsin.http().alerts("&state=firing&node=shop"))
                    .extracting(alert -> alert.getString("subject"))
                    .containsOnly("shop/cart", "shop/basket"));
        } finally {
            site.stop(0);
        }
    }

    private static JsonObject firing(LocalAppliance tocsin, String subject) {
        return await().until(
                        () -> tocsin.http().alerts("&state=firing").stream()
                                .filter(alert -> alert.getString("subject").equals(subject))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    private static String rowsThatSwitchOff(LocalAppliance tocsin, JsonObject alert) throws Exception {
        try (Browser.Tab tab = Browser.open(tocsin.url() + "/#/alert/" + alert.getString("id"))) {
            Page page = tab.page();
            page.getByText("Change this alert for").click();
            String rows = page.getByLabel("Header").inputValue() + "\n"
                    + page.getByLabel("Switch it off").inputValue();
            FleetBrowser.inspect(tab, "exception-offer-probe");
            return rows;
        }
    }
}
