package io.tocsin.it.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.BoundingBox;
import com.sun.net.httpserver.HttpServer;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.fleet.FleetBrowser;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The overview of the first screen with a real appliance: no server, odd names, a thousand servers, and a lost connection. */
class OverviewCases {
    private static final String NO_HOST = "collect:\n  host: {enabled: false}\n";

    /** Nothing is sent to it, as no case has a receiver and an alert at once. */
    private static final String SLACK = "receivers: {slack: {url: \"http://127.0.0.1:9/unused\"}}\n";

    @TempDir
    Path home;

    private LocalAppliance tocsin;

    @AfterEach
    void stop() {
        tocsin.close();
    }

    private void start(String config) {
        Path rules = EditedRules.only(
                        home.resolve("rules"),
                        "threshold/memory",
                        "threshold/component",
                        "absence/checkin",
                        "routing/log",
                        "routing/slack")
                .withTimes("0s", "0s")
                .folder();
        tocsin = new LocalAppliance(home, rules).config(config).withSkips().start();
    }

    private static JsonObject usage(String node, String resource, int percent, Map<String, Object> labels) {
        return JsonObject.of("type", "resource_usage", "node", node, "resource_type", resource, "ttl", "1h")
                .put("usage_percent", percent)
                .put("labels", new JsonObject(labels));
    }

    /** Returns when the API lists them. */
    private void send(List<JsonObject> readings) {
        assertThat(tocsin.http()
                        .post("/api/v1/telemetry", "application/json", new JsonArray(readings).encode())
                        .status())
                .isEqualTo(202);
        String last = readings.get(readings.size() - 1).getString("node");
        await().until(() -> tocsin.http().get("/api/v1/nodes").body().contains('"' + last + '"'));
    }

    private void sendServers(int count) {
        send(IntStream.rangeClosed(1, count)
                .mapToObj(i -> usage("web-" + i + ".example.org", "disk", 40, Map.of()))
                .toList());
    }

    private static Locator tiles(Page page) {
        return page.locator(".servers .tiles .tile");
    }

    private static Locator checkMarks(Page page) {
        return page.locator("main .icon.tone-ok");
    }

    @Test
    void tileSaysWhereASiteLands() {
        start(NO_HOST);
        JsonObject details =
                JsonObject.of("url", "https://shop.test/", "redirected_to", "https://login.test/<b>" + "x".repeat(150));
        send(List.of(JsonObject.of("type", "health_check", "node", "shop", "check_name", "page", "result", "pass")
                .put("ttl", "1h")
                .put("details", details)));
        try (Browser.Tab tab = Browser.open(tocsin.url())) {
            assertThat(tab.page().locator(".site-cards")).containsText("lands at login.test/<b>x");
            FleetBrowser.inspect(tab, "overview-of-a-redirect");
        }
    }

    @Test
    void tocsinThatWatchesNothingAndWakesNobodySaysSo() {
        start(NO_HOST);
        try (Browser.Tab tab = Browser.open(tocsin.url())) {
            Page page = tab.page();
            assertThat(page.locator(".all-clear"))
                    .containsText("Tocsin watches no site, server or job. A critical alert would reach only the log.");
            assertThat(page.locator(".woken")).containsText("Nobody. It would reach only the log.");
            assertThat(page.locator(".first-steps")).isVisible();
            assertThat(checkMarks(page)).hasCount(0);
            FleetBrowser.inspect(tab, "overview-of-nothing");
        }
    }

    @Test
    void thirtyServersFitOnOneScreenAndNoneLooksHealthyWithoutAConnection() {
        start(NO_HOST + SLACK);
        sendServers(30);
        try (Browser.Tab tab = Browser.open(tocsin.url())) {
            Page page = tab.page();
            assertThat(page.locator(".all-clear")).containsText("Tocsin watches 30 servers.");
            assertThat(page.locator(".woken")).containsText(Pattern.compile("slack\\s+No delivery is known"));
            assertThat(checkMarks(page)).hasCount(31);
            assertThat(tiles(page).nth(9)).containsText(Pattern.compile("Healthy: web-10\\s+40 %"));
            for (Browser.Look look : List.of(Browser.Look.PHONE, Browser.Look.WIDE)) {
                page.setViewportSize(look.width(), look.height());
                assertThat(page.locator(".servers").boundingBox().height).isLessThan(look.height());
            }

            // the stream alone is no proof that the servers are well
            page.route("**/api/v1/nodes", Route::abort);
            Browser.skip(page, 11);
            assertThat(page.locator(".servers")).containsText("30 unknown");
            assertThat(checkMarks(page)).hasCount(0);
            page.unrouteAll();
            Browser.skip(page, 11);
            assertThat(checkMarks(page)).hasCount(31);

            tocsin.stop();
            assertThat(page.locator(".empty")).containsText("Open alerts are unknown");
            assertThat(page.locator(".all-clear")).hasCount(0);
            assertThat(page.locator(".woken")).containsText("If Tocsin is down, it wakes nobody.");
            assertThat(page.locator(".servers")).containsText("30 unknown");
            assertThat(checkMarks(page)).hasCount(0);
        }
    }

    @Test
    void namesStayTextAndWithinTheirTiles() {
        start(NO_HOST);
        String markup = "<img src=x onerror=alert(1)><b>db";
        String longName = "n".repeat(197) + "-01";
        send(List.of(usage(markup, "disk", 40, Map.of()), usage(longName, "memory", 99, Map.of("team", markup))));
        try (Browser.Tab tab = Browser.open(tocsin.url())) {
            Page page = tab.page();
            assertThat(page.locator(".servers .troubled")).containsText(longName);
            assertThat(tiles(page)).containsText(new String[] {longName, markup});
            assertThat(page.locator("main img")).hasCount(0);
            FleetBrowser.inspect(tab, "overview-of-odd-names");

            page.locator("#search").fill("<img src=x");
            assertThat(page.locator(".servers")).containsText(markup);
            page.locator("#search").fill("<script>");
            assertThat(page.locator(".watched")).containsText("No site, server or job matches.");
            assertThat(tab.complaints()).isEmpty();
        }
    }

    @Test
    void thousandServersAreGroupedAndAskedForOnceAMinute() {
        start(NO_HOST);
        List<String> teams = List.of("web", "web", "db", "search");
        send(IntStream.range(0, 1000)
                .mapToObj(i -> usage(
                        "s-" + i,
                        "memory",
                        i == 502 ? 99 : 40,
                        i == 999 ? Map.of() : Map.of("team", teams.get(i % 4), "zone", "z" + i / 200)))
                .toList());
        // the labels of readings become those of their nodes after some seconds
        tocsin.skipping(30)
                .until(() -> tocsin.http().get("/api/v1/nodes").body().split("\"zone\"").length == 1000);
        try (Browser.Tab tab = Browser.open(tocsin.url())) {
            Page page = tab.page();
            Locator groups = page.locator(".server-groups .tile");
            assertThat(groups).containsText(new String[] {"team=db", "team=search", "team=web"});
            assertThat(groups.first()).containsText("250 in all, 1 with a problem");
            assertThat(tiles(page)).containsText(new String[] {"s-502"});
            assertThat(tiles(page)).hasCount(1);
            FleetBrowser.inspect(tab, "overview-of-1000");
            groups.last().click();
            assertThat(page.locator(".servers .tile")).containsText(new String[] {"s-999"});
            page.goBack();
            assertThat(groups).hasCount(4);

            groups.first().press("Enter");
            assertThat(page.locator("#search")).hasValue("team=db");
            assertThat(groups).containsText(new String[] {"zone=z2", "zone=z0", "zone=z1", "zone=z3", "zone=z4"});
            groups.first().press("Enter");
            assertThat(tiles(page)).hasCount(50);

            page.reload();
            Browser.stopClock(page);
            assertThat(tiles(page)).hasCount(50);
            List<String> asked = new CopyOnWriteArrayList<>();
            page.route("**/api/v1/nodes", route -> {
                asked.add(route.request().url());
                route.resume();
            });
            page.waitForResponse("**/api/v1/oncall", () -> Browser.skip(page, 35));
            assertThat(asked).isEmpty();
            page.waitForResponse("**/api/v1/nodes", () -> Browser.skip(page, 30));
        }
    }

    @Test
    void firstAlertMovesNothingUnderThePointerAndThenItsServerComesFirst() {
        start(NO_HOST);
        sendServers(12);
        try (Browser.Tab tab = Browser.open(tocsin.url())) {
            Page page = tab.page();
            assertThat(page.locator(".all-clear")).containsText("only the log");
            Locator last = page.locator(".tile[title^='web-12.']");
            Browser.stopClock(page);
            last.focus();
            last.hover();
            BoundingBox before = last.boundingBox();

            send(List.of(usage("web-12.example.org", "memory", 99, Map.of())));
            assertThat(last).containsText("memory");
            assertThat(page.locator(".all-clear h2")).hasText("1 new alert");
            assertThat(page.locator(".new-alerts")).isInViewport();
            assertThat(last.boundingBox()).usingRecursiveComparison().isEqualTo(before);

            Browser.skip(page, 5);
            assertThat(page.locator(".alert-row")).containsText("web-12");
            assertThat(tiles(page).first()).containsText("web-12");
            assertThat(last).isFocused();
        }
    }

    @Test
    void silenceOrAnUntestedRouteTakesTheCheckMarkAwayAlsoDuringASearch() {
        start(NO_HOST + SLACK);
        sendServers(2);
        try (Browser.Tab tab = Browser.open(tocsin.url())) {
            Page page = tab.page();
            Locator mark = page.locator(".all-clear .icon");
            assertThat(mark).containsClass("tone-ok");

            page.route("**/api/v1/paging", Route::abort);
            page.reload();
            assertThat(page.locator(".all-clear")).containsText("It is unknown who would be woken.");
            assertThat(mark).containsClass("tone-neutral");
            page.unrouteAll();

            Browser.skip(page, 11);
            assertThat(mark).containsClass("tone-ok");
            String silence = silence("severity=critical");
            page.waitForResponse("**/api/v1/paging", () -> Browser.skip(page, 11));
            assertThat(page.locator(".all-clear")).containsText("A critical alert would be silenced.");
            assertThat(page.locator(".woken")).containsText("Nobody. It is silenced by ann");
            assertThat(page.locator(".woken")).not().containsText("slack");
            page.locator("#search").fill("web-1");
            assertThat(tiles(page)).hasCount(1);
            assertThat(mark).containsClass("tone-warn");

            tocsin.http().delete("/api/v1/silences/" + silence);
            silence("node=~web.*");
            page.reload();
            assertThat(page.locator(".all-clear")).containsText("2 servers are silenced.");
            assertThat(mark).containsClass("tone-warn");
        }
    }

    @Test
    void onlyTheFailingPageIsRedAndASilencedOneHasNoCheckMark() throws Exception {
        HttpServer site = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        site.createContext("/", request -> {
            request.sendResponseHeaders(request.getRequestURI().getPath().equals("/b.html") ? 404 : 200, -1);
            request.close();
        });
        site.start();
        try {
            start(NO_HOST
                    + """
                      probes:
                        a: {node: docs, component: a, every: 5s, http: "%1$s/a.html"}
                        b: {node: docs, component: b, every: 5s, http: "%1$s/b.html"}
                        c: {node: docs, component: c, every: 5s, http: "%1$s/c.html"}
                    """.formatted("http://127.0.0.1:" + site.getAddress().getPort()));
            silence("subject=docs/c");
            await().until(() -> tocsin.http().get("/api/v1/alerts").body().contains("component_unhealthy"));
            try (Browser.Tab tab = Browser.open(tocsin.url())) {
                Locator sites = tab.page().locator(".sites");
                assertThat(sites).containsText("3 in all, 1 with a problem, 1 silenced");
                assertThat(sites.locator(".troubled"))
                        .containsText(Pattern.compile("/b.html\\s*last \\d+ min\\s+Down.*404"));
                assertThat(sites.locator(".tile:has(.icon.tone-ok)")).containsText("/a.html");
            }
        } finally {
            site.stop(0);
        }
    }

    @Test
    void silencedJobJobWithoutAScheduleAndHostWithoutReadingsHaveNoCheckMark() {
        start(NO_HOST + "  checkins: {backup: {every: 1d}, dump: {every: 1d}}\n");
        send(List.of(JsonObject.of(
                "type",
                "health_check",
                "node",
                "former",
                "check_name",
                "receiver:ntfy",
                "result",
                "pass",
                "ttl",
                "24h")));
        for (String job : List.of("backup", "dump", "sometimes")) {
            assertThat(tocsin.http().get("/api/v1/checkin/" + job).status()).isEqualTo(200);
        }
        silence("checkin=dump");
        tocsin.skipping(30)
                .until(() -> tocsin.http().get("/api/v1/nodes").body().contains("no_readings"));
        try (Browser.Tab tab = Browser.open(tocsin.url())) {
            Page page = tab.page();
            assertThat(page.locator(".jobs")).containsText("3 in all, 1 silenced, 1 without a schedule");
            assertThat(tiles(page)).containsText("No readings");
            assertThat(page.locator(".tile:has(.icon.tone-ok)")).containsText("backup");
            assertThat(page.locator(".all-clear")).containsText("1 job is silenced.");
        }
    }

    @Test
    void jobThatIsSilencedByALabelOfItsNodeHasNoCheckMark() {
        start(NO_HOST + "  checkins: {backup: {every: 1d, node: db-1}, dump: {every: 1d, node: db-2}}\n");
        send(List.of(
                usage("db-1", "memory", 5, Map.of("team", "shop")), usage("db-2", "memory", 5, Map.of("team", "lab"))));
        for (String job : List.of("backup", "dump")) {
            assertThat(tocsin.http().get("/api/v1/checkin/" + job).status()).isEqualTo(200);
        }
        silence("team=lab");
        try (Browser.Tab tab = Browser.open(tocsin.url())) {
            assertThat(tab.page().locator(".jobs")).containsText("2 in all, 1 silenced");
            assertThat(tab.page().locator(".jobs .tile:has(.icon.tone-ok)")).containsText("backup");
        }
    }

    @Test
    void exporterThatAnswersIsNotListedAsUpWhileItsProgramIsDown() throws IOException {
        HttpServer exporter = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        exporter.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write("redis_up 0\n".getBytes(StandardCharsets.UTF_8));
            }
        });
        exporter.start();
        Path rules = EditedRules.only(home.resolve("rules"), "routing/log").folder();
        Files.writeString(rules.resolve("redis.csv"), """
                alert,severity,metric,node,direction,limit,clear,hold,message,runbook
                redis_down,critical,redis_up,*,equals,0,,0s,Redis is down,none: a test
                """);
        String scrape = "  scrape: {redis: {targets: [\"127.0.0.1:%d\"], every: 1s}}\n";
        tocsin = new LocalAppliance(home, rules)
                .config(NO_HOST + scrape.formatted(exporter.getAddress().getPort()))
                .start();
        await().until(() -> tocsin.http().get("/api/v1/alerts").body().contains("redis_down"));
        try (Browser.Tab tab = Browser.open(tocsin.url() + "/#/checks")) {
            var row = tab.page().locator(".check-table tbody tr");
            assertThat(row).containsText("Program down");
            assertThat(row).containsText("Redis is down");
            assertThat(row.locator(".icon.tone-ok")).hasCount(0);
        } finally {
            exporter.stop(0);
        }
    }

    private String silence(String matcher) {
        JsonObject silence =
                JsonObject.of("matchers", JsonArray.of(matcher), "for", "2h", "created_by", "ann", "comment", "work");
        return tocsin.http().post("/api/v1/silences", silence).json().getString("id");
    }

    @Test
    void failedJobLeavesTheOthersAloneAndASilentServerStaysAServer() {
        start(NO_HOST + "  checkins: {backup: {every: 1d}, sitemap: {every: 1d}, dump: {every: 1d, node: db-1}}\n");
        send(List.of(usage("db-1", "disk", 40, Map.of()).put("ttl", "1s")));
        for (String call : List.of("sitemap", "dump", "backup/fail")) {
            assertThat(tocsin.http().get("/api/v1/checkin/" + call).status()).isEqualTo(200);
        }
        await().until(() -> tocsin.http().get("/api/v1/nodes").body().contains("stale_usage"));
        try (Browser.Tab tab = Browser.open(tocsin.url() + "/#/now?severity=critical,warning")) {
            Page page = tab.page();
            assertThat(page.locator(".jobs .tile-name b")).hasText(new String[] {"backup"});
            page.keyboard().press("Escape");
            assertThat(page.locator(".jobs .tile-name b")).hasText(new String[] {"backup", "dump", "sitemap"});
            assertThat(page.locator(".jobs .troubled")).hasCount(1);
            assertThat(tiles(page)).containsText(new String[] {"db-1"});
        }
    }

    @Test
    void userWhoHasScrolledToTheServersIsToldOfANewAlertAndKeepsTheirPlace() {
        start(NO_HOST);
        sendServers(60);
        try (Browser.Tab tab = Browser.open(tocsin.url(), Browser.Look.PHONE, "ann")) {
            Page page = tab.page();
            assertThat(page.locator(".all-clear")).containsText("only the log");
            page.evaluate("scrollTo(0, 700)");
            double before = page.locator(".servers").boundingBox().y;

            send(List.of(usage("web-1.example.org", "memory", 99, Map.of())));
            assertThat(page.locator(".new-alerts")).isInViewport();
            assertThat(page.locator(".servers").boundingBox().y).isEqualTo(before);
            page.locator(".new-alerts").click();
            assertThat(page.locator(".alert-row")).isInViewport();
        }
    }
}
