package io.tocsin.it.fleet;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.web.Browser;
import io.tocsin.it.web.PageViewCases;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The views of nodes and checks, and the navigation. */
class FleetNodeCases extends FleetCases {
    private static final String ROWS = ".inventory tbody tr";

    @Test
    void deadServersComeFirstAndOneKeyFindsTheFullestDisk() {
        try (Browser.Tab tab = open("nodes")) {
            Page page = tab.page();
            Locator rows = page.locator(ROWS);
            assertThat(rows).containsText(new String[] {"db-primary-01", "web-1", "web-2", "app-1", "web-3"});
            assertThat(rows.first()).containsText(Pattern.compile("db-primary-01[\\s\\S]*Down[\\s\\S]*1 problem"));
            assertThat(rows.first()).not().containsText("%");
            assertThat(rows.nth(4)).containsText(Pattern.compile("Problem[\\s\\S]*1 problem"));
            assertThat(page.locator(".title-line"))
                    .containsText("29 of 34 nodes healthy, 1 with a problem, 1 not reporting, 3 down");
            FleetBrowser.inspect(tab, "nodes");

            page.locator("thead [data-sort=disk]").press("Enter");
            assertThat(rows.first()).containsText(Pattern.compile("db-replica-02[\\s\\S]*78 %\\s*/var"));

            rows.first().getByTitle("Show only team=db").press("Enter");
            assertThat(rows).hasCount(11);
            page.keyboard().press("/");
            page.keyboard().type("team:db env=test");
            assertThat(rows).hasCount(2);
            page.locator("#search").fill("node:replica");
            assertThat(rows).hasCount(3);
        }
    }

    @Test
    void oldLinkOpensTheNodeWhichCanBeSilenced() {
        try (Browser.Tab tab = open("cluster/default?node=web-3" + Fleet.DOMAIN)) {
            Page page = tab.page();
            assertThat(page.locator("h1")).hasText("web-3" + Fleet.DOMAIN);
            assertThat(page.locator(".node-alerts")).containsText("Many HTTP 5xx");
            assertThat(page.locator(ROWS)).hasCount(1);
            assertThat(page.locator(".chart:has-text('Disk usage') .legend li"))
                    .hasText(new Pattern[] {Pattern.compile("^\\s*/ 17$"), Pattern.compile("^\\s*/var 40$")});
            FleetBrowser.inspect(tab, "node");
            page.getByText("Other metrics").click();
            assertThat(page.getByText("Node load1")).isVisible();

            page.locator("[data-act=plan-silence]").click();
            assertThat(page.locator(".plan-preview")).containsText("web-3" + Fleet.DOMAIN);
            assertThat(page.locator(".plan-preview")).containsText("Many HTTP 5xx");
            page.locator("[data-act=silence]").click();
            assertThat(page.locator(".silence-result")).containsText("1 open alert");
            page.locator("[data-act=unsilence]").click();
            assertThat(page.locator(".silence-result")).containsText("Silence expired");
        }
    }

    @Test
    void nodeIsForgottenButNotByAViewer() {
        JsonObject reading = JsonObject.of(
                "type",
                "resource_usage",
                "node",
                "<b>old</b>",
                "resource_type",
                "cpu",
                "usage_percent",
                5,
                "ttl",
                "1h");
        assertThat(fleet.call("POST", "/api/v1/telemetry", reading.encode()).status())
                .isEqualTo(202);
        try (Browser.Tab tab = open("node/%3Cb%3Eold%3C%2Fb%3E", Browser.Look.WIDE, "guest")) {
            assertThat(tab.page().locator(".properties")).containsText("5 %");
            assertThat(tab.page().locator("[data-act]")).hasCount(0);
        }
        try (Browser.Tab tab = open("nodes?q=old")) {
            Page page = tab.page();
            page.getByText("<b>old</b>").click();
            page.locator("[data-act=forget]").click();
            page.locator("dialog input").press("Enter");
            assertThat(page.locator("h1")).hasText("Nodes");
            assertThat(fleet.get("/api/v1/nodes").encode()).doesNotContain("<b>old");
        }
    }

    @Test
    void checksOfAllKindsAreOneListWithTheFailingOnesFirst() {
        long days = Duration.between(
                        fleet.clock.instant(), fleet.shopCertificate.validity().end())
                .toDays();
        try (Browser.Tab tab = open("jobs")) {
            Page page = tab.page();
            Locator rows = page.locator(ROWS);
            // 30 targets, 3 probes, the heartbeat of Prometheus, a query and 2 jobs
            assertThat(page.locator(".title-line")).containsText("37 checks, 4 failing");
            assertThat(rows.first()).containsText("the connection was refused");
            Locator shop = page.locator(ROWS + ":has-text('shop.example.org')");
            assertThat(shop).containsText("Up");
            assertThat(shop.locator("[data-label=certificate]"))
                    .hasText(String.format(Locale.ROOT, "%,d days left", days));
            assertThat(shop.locator(".probe-shares")).containsText("100 % in 24 h");
            shop.locator(".probe-strip").press("ArrowLeft");
            assertThat(shop.locator(".probe-selection")).containsText("passed in");
            FleetBrowser.inspect(tab, "checks");
            page.locator("select[name=kind]").selectOption("job");
            assertThat(rows).containsText(new String[] {"backup-db", "sitemap"});
            assertThat(rows).hasCount(2);
            page.locator("#search").fill("team=web");
            assertThat(rows).hasText(new Pattern[] {Pattern.compile("sitemap")});
            page.locator("select[name=kind]").selectOption("query");
            assertThat(rows).hasText(new Pattern[] {Pattern.compile("checkout_p99")});
            page.locator("select[name=kind]").selectOption("");
            page.locator("#search").fill("team=db");
            // 11 targets, a probe and a job
            assertThat(rows).hasCount(13);
        }
    }

    @Test
    void probedSiteShowsHowItHasBeen() {
        try (Browser.Tab tab = open("node/shop.example.org")) {
            Locator panel = tab.page().locator(".probe-panel");
            assertThat(panel.locator(".properties"))
                    .containsText(Pattern.compile("100 %\\s+0 of \\d+ failed, .* unknown"));
            assertThat(panel.locator("time-chart canvas")).isVisible();
            panel.getByText("30 days", new Locator.GetByTextOptions().setExact(true))
                    .click();
            assertThat(panel.locator("rect")).hasCount(30);
            panel.locator("rect").first().click();
            assertThat(panel.locator(".probe-selection")).containsText("unknown, as Tocsin did not look");
            FleetBrowser.inspect(tab, "site");
        }
    }

    @Test
    void smallSiteHasNoTilesOfClusters() {
        try (Browser.Tab tab = open("cluster")) {
            assertThat(tab.page().locator("tbody")).containsText("default");
            tab.page().locator(".brand").click();
            assertThat(tab.page().locator(".alert-row").first()).isVisible();
            assertThat(tab.page().locator(".card")).hasCount(0);
        }
    }

    @Test
    void clusterOfThirtyServersHasNoChartOfAllOfThem() {
        try (Browser.Tab tab = open("cluster/default")) {
            assertThat(tab.page().locator(ROWS).first()).containsText("db-primary-01");
            assertThat(tab.page().locator(".properties"))
                    .containsText("29 of 34 nodes healthy, 1 with a problem, 1 not reporting, 3 down");
            assertThat(tab.page().locator(".changes")).isVisible();
            assertThat(tab.page().locator(".legend")).hasCount(0);
            FleetBrowser.inspect(tab, "cluster");
        }
    }

    @Test
    void everyViewIsReachedOnAPhone() {
        try (Browser.Tab tab = open("nodes", Browser.Look.PHONE, "ann")) {
            Page page = tab.page();
            assertThat(page.locator(ROWS).first()).isInViewport();
            assertThat(page.locator(".header").boundingBox().height).isLessThan(50);
            page.locator(".menu-button").click();
            assertThat(page.getByText("Log out")).isInViewport();
            FleetBrowser.inspect(tab, "menu");
            page.locator(".menu-button").press("Escape");
            assertThat(page.getByText("Log out")).isHidden();
            for (String view : List.of(
                    "Silences", "On call", "History", "Receivers", "Rules", "Diagnostics", "Checks", "Alerts")) {
                page.locator(".menu-button").click();
                Locator link = page.locator(".header nav a:text-is('" + view + "')");
                assertThat(link).isInViewport();
                link.click();
                assertThat(link).hasAttribute("aria-current", "page");
            }
            assertThat(page.locator(".alert-row .message").nth(1)).isInViewport();
            assertThat(page.locator(".alert-row:has-text('may be down')")).isInViewport();
        }
    }

    @Test
    void twoThousandNodesAreSortedAsAWholeAndDrawnInPages(@TempDir Path folder) {
        JsonArray readings = new JsonArray();
        for (int i = 0; i < 2000; i++) {
            for (String resource : List.of("cpu", "memory", "disk")) {
                readings.add(JsonObject.of("type", "resource_usage", "cluster", "large", "node", "n" + i, "ttl", "1h")
                        .put("resource_type", resource)
                        .put("usage_percent", i == 1777 && resource.equals("disk") ? 79 : i % 60)
                        .put("labels", Map.of("team", "t" + i % 20)));
            }
        }
        try (LocalAppliance large = new LocalAppliance(
                        folder,
                        EditedRules.only(folder.resolve("rules"), "routing/log").folder())
                .config("{}")
                .start()) {
            await().until(() -> large.http()
                            .post("/api/v1/telemetry", "application/json", readings.encode())
                            .status()
                    == 202);
            try (Browser.Tab tab = Browser.open(large.url() + "/#/nodes?sort=disk&q=cluster%3Dlarge")) {
                Page page = tab.page();
                assertThat(page.locator(ROWS).first()).containsText("n1777");
                assertThat(page.locator(".more-rows")).containsText("100 of 2,000 nodes");
                page.getByText("Show more").click();
                assertThat(page.locator(ROWS)).hasCount(200);
                if (Boolean.getBoolean("tocsin.figures")) {
                    printFigures(large, page);
                }
            }
        }
    }

    /** The browser's figures are the CPU time of its main thread, until the new order is drawn. */
    private static void printFigures(LocalAppliance large, Page page) {
        CDPSession devTools = page.context().newCDPSession(page);
        com.google.gson.JsonObject cpuTime = new com.google.gson.JsonObject();
        cpuTime.addProperty("timeDomain", "threadTicks");
        devTools.send("Performance.enable", cpuTime);
        DoubleSupplier busyMs =
                () -> new JsonObject(devTools.send("Performance.getMetrics").toString())
                        .getJsonArray("metrics").stream()
                                .map(JsonObject.class::cast)
                                .filter(metric -> metric.getString("name").equals("TaskDuration"))
                                .mapToDouble(metric -> metric.getDouble("value") * 1000)
                                .sum();
        for (String column : List.of("cpu", "node", "disk", "memory", "node", "cpu", "disk")) {
            long begin = System.nanoTime();
            int length = large.http().get("/api/v1/nodes").body().length();
            long answeredMs = (System.nanoTime() - begin) / 1_000_000;
            double before = busyMs.getAsDouble();
            page.locator("thead [data-sort=" + column + "]").dispatchEvent("click");
            page.evaluate(PageViewCases.TWO_FRAMES);
            System.out.printf(
                    "figures: %d bytes of nodes in %d ms; sorted by %s in %.0f ms%n",
                    length, answeredMs, column, busyMs.getAsDouble() - before);
        }
    }
}
