package io.tocsin.it.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import at.favre.lib.crypto.bcrypt.BCrypt;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import io.tocsin.Slow;
import io.tocsin.fake.ChatContract;
import io.tocsin.fake.FakeChat;
import io.tocsin.fake.Fault;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.SampleMessages;
import io.tocsin.it.fleet.FleetBrowser;
import io.tocsin.notify.Digest;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The web UI says only what is known, in the browser's zone, and says why something is missing. */
@Slow
class TruthfulViewsIT {
    private static final ZoneId OF_BROWSER = ZoneId.of("Europe/Berlin");
    private static final String LINK = "https://tocsin.example.org";

    private static Vertx vertx;
    private static LocalAppliance tocsin;

    @BeforeAll
    static void start(@TempDir Path home) {
        vertx = Vertx.vertx();
        FakeChat broken = FakeChat.start(vertx, Instant::now, ChatContract.ANY)
                .play(Collections.nCopies(100, Fault.serverError()).toArray(Fault[]::new));
        FakeChat chat = FakeChat.start(vertx, Instant::now, ChatContract.ANY);
        Path rules = EditedRules.only(home.resolve("rules"), "threshold/disk", "threshold/external")
                .folder();
        tocsin = new LocalAppliance(home, rules)
                .config("""
                        time_zone: America/New_York
                        telemetry: {record: true}
                        receivers:
                          broken: {type: webhook, url: "%s"}
                          chat: {type: webhook, url: "%s"}
                        oncall:
                          people: {ann: {receivers: [chat]}, bob: {receivers: [broken, chat after 10m]}}
                          rotas: {db: {people: [ann]}}
                        """.formatted(broken.url(), chat.url()))
                .start();
    }

    @AfterAll
    static void stop() {
        tocsin.close();
        vertx.close().await();
    }

    private static Browser.Tab open(String view) {
        return Browser.open(tocsin.url() + "/#/" + view);
    }

    private static void reportDisk(String node, double percent, JsonObject labels) {
        tocsin.http()
                .telemetry(JsonObject.of("type", "resource_usage", "node", node, "resource_type", "disk", "ttl", "1h")
                        .put("usage_percent", percent)
                        .put("labels", labels));
    }

    private static void postAlert(String node) {
        JsonObject labels = JsonObject.of("alertname", "Down", "instance", node + ":9100", "severity", "critical");
        String body = JsonArray.of(JsonObject.of("labels", labels)).encode();
        assertThat(tocsin.http()
                        .post("/api/v2/alerts", "application/json", body)
                        .status())
                .isEqualTo(200);
    }

    private static void silence(String... matchers) {
        JsonObject silence =
                JsonObject.of("matchers", new JsonArray(List.of(matchers)), "for", "1h", "created_by", "ann");
        assertThat(tocsin.http().post("/api/v1/silences", silence).status()).isLessThan(300);
    }

    /** The requests whose address has a pattern, which get no response until the test lets them go on. */
    private static List<Route> holdBack(Page page, String pattern) {
        List<Route> held = new ArrayList<>();
        page.route(Pattern.compile(pattern), held::add);
        return held;
    }

    @Test
    void silencedNodeIsNotGreenWhileItFailsNorBeforeItsAlertsAreLoaded() {
        reportDisk("muted", 20, JsonObject.of("mount", "/"));
        reportDisk("filling", 90, JsonObject.of("mount", "/"));
        silence("node=muted", "alertname=Down");
        postAlert("muted");
        try (Browser.Tab tab = open("node/muted")) {
            Page page = tab.page();
            Locator state = page.locator(".view-header .title-line");
            assertThat(state).containsText(Pattern.compile("Problem\\s*silenced"));
            FleetBrowser.inspect(tab, "node-silenced");

            page.evaluate("location.hash = '#/node/filling'");
            assertThat(state).containsText(Pattern.compile("Alert pending|Problem"));
            assertThat(page.locator("main .tone-ok")).hasCount(0);

            page.evaluate("location.hash = '#/node/muted'");
            holdBack(page, "/api/v1/(alerts\\?state=pending|stream)");
            page.reload();
            assertThat(state).containsText("Unknown");
            assertThat(page.locator("main .tone-ok")).hasCount(0);
        }
    }

    @Test
    void noViewSaysNoneWhileItIsLoading() {
        try (Browser.Tab tab = open("now")) {
            Page page = tab.page();
            holdBack(page, "/api/v1/(?!session)");
            for (String view : List.of(
                    "now",
                    "nodes",
                    "node/n1",
                    "cluster",
                    "cluster/default",
                    "checks",
                    "silences",
                    "oncall",
                    "history",
                    "receivers",
                    "rules",
                    "diagnostics")) {
                page.evaluate("view => { location.hash = `#/${view}`; }", view);
                page.reload();
                assertThat(page).not().hasTitle(Pattern.compile(view.equals("now") ? "^Tocsin" : "^(Loading|Tocsin)"));
                assertThat(page.locator("main")).containsText("Loading…");
                assertThat(page.locator("main").innerText()).as(view).doesNotContainPattern("\\b(No|Nothing|0)\\b");
            }
        }
    }

    @Test
    void emptyListOfAnEarlierVisitOrOfAMissingClusterIsNotTakenForNoNodes() {
        try (Browser.Tab tab = open("receivers")) {
            Page page = tab.page();
            List<Route> requests = holdBack(page, "/api/v1/nodes$");
            page.evaluate("location.hash = '#/nodes'");
            page.waitForCondition(() -> requests.size() == 1);
            requests.get(0).fulfill(noNodes());
            assertThat(page.locator("main")).containsText("No nodes yet");

            page.evaluate("location.hash = '#/receivers'");
            assertThat(page.locator("h1")).hasText("Receivers");
            Browser.skip(page, 15);
            page.evaluate("location.hash = '#/nodes'");
            assertThat(page.locator("h1")).hasText("Nodes");
            assertThat(page.locator("main").innerText()).contains("Loading…").doesNotContain("No nodes yet");

            page.waitForCondition(() -> requests.size() == 2);
            requests.get(1).fulfill(noNodes("default"));
            assertThat(page.locator("main")).containsText("This is not known at present");
        }
    }

    private static Route.FulfillOptions noNodes(Object... unavailable) {
        JsonObject body =
                JsonObject.of("nodes", JsonArray.of(), "unavailable_clusters", JsonArray.of(unavailable), "omitted", 0);
        return new Route.FulfillOptions().setContentType("application/json").setBody(body.encode());
    }

    @Test
    void nodeOfPostedAlertsIsListedAndSuggestedButIsNoWatchedServer() {
        postAlert("posted-1");
        reportDisk("watched", 20, JsonObject.of("mount", "/"));
        await().until(() -> tocsin.http().get("/api/v1/nodes").body().contains("posted-1"));
        try (Browser.Tab tab = open("nodes")) {
            Page page = tab.page();
            Locator row = page.locator(".node-table tbody tr:has-text('posted-1')");
            assertThat(row).containsText("1 problem");
            assertThat(row).not().containsText(Pattern.compile("Not reporting|no data"));
            row.locator("a").click();
            assertThat(page.locator(".view-header")).containsText("only from the alerts that were posted");
            FleetBrowser.inspect(tab, "node-posted");

            page.evaluate("location.hash = '#/silences'");
            page.locator("[name=matchers]").fill("posted");
            assertThat(page.locator("[aria-label=Nodes] .chip")).hasText(new String[] {"posted-1"});
            page.evaluate("location.hash = '#/now'");
            assertThat(page.locator(".servers")).containsText("watched");
            assertThat(page.locator(".servers")).not().containsText("posted-1");
        }
    }

    @Test
    void diskIsNamedByItsMountOrDeviceAndByNoOtherLabel() {
        reportDisk("disk-1", 99, JsonObject.of("team", "db"));
        reportDisk("disk-2", 99, JsonObject.of("team", "db", "device", "sda1"));
        reportDisk("disk-3", 0.4, JsonObject.of("mountpoint", "/var", "device", "sda1"));
        try (Browser.Tab tab = open("nodes?q=disk-&sort=node")) {
            assertThat(tab.page().locator(".node-table [data-label=Disk]"))
                    .hasText(new String[] {"99 %", "99 % sda1", "< 1 % /var"});
            FleetBrowser.inspect(tab, "disk-names");
        }
        await().untilAsserted(() -> assertThat(
                        tocsin.http().get("/api/v1/alerts?state=pending,firing").body())
                .contains("disk (team=db) is 99 % full", "sda1 (team=db) is 99 % full"));
    }

    @Test
    void singleSmallReadingHasItsValueAndADotInItsChart() {
        try (Browser.Tab tab = open("receivers")) {
            Page page = tab.page();
            JsonObject series = JsonObject.of("type", "metric", "node", "n1", "key", JsonObject.of("name", "errors"))
                    .put(
                            "points",
                            JsonArray.of(
                                    JsonArray.of(Instant.now().minusSeconds(30).toEpochMilli(), 0.00004)));
            // a real series has its second point 15 seconds after the first
            page.route(
                    Pattern.compile("/api/v1/series.*type=metric"),
                    route -> route.fulfill(new Route.FulfillOptions()
                            .setBody(JsonObject.of("series", JsonArray.of(series))
                                    .encode())));
            page.evaluate("location.hash = '#/node/n1?metrics=yes'");
            assertThat(page.locator(".legend b")).hasText("0.00004");
            page.waitForFunction("""
                    () => {
                      const canvas = document.querySelector('time-chart canvas');
                      const pixels = canvas?.getContext('2d').getImageData(0, 0, canvas.width, canvas.height).data ?? [];
                      // axes and grid are grey
                      return pixels.some((red, i) => i % 4 === 0 && pixels[i + 3] === 255 && pixels[i + 2] - red > 60);
                    }""");
            FleetBrowser.inspect(tab, "single-reading");
        }
    }

    @Test
    void timeOfWhyNoAlertIsReadInTheZoneOfTheBrowser() {
        reportDisk("asked", 20, JsonObject.of("mount", "/"));
        try (Browser.Tab tab = open("why-not/disk is above 85 percent?node=asked")) {
            Page page = tab.page();
            page.getByLabel("At (Europe/Berlin)").fill("2026-03-01 03:10");
            page.locator("[data-act=why-not]").click();
            assertThat(page.locator("main [role=alert]")).containsText("not recorded at Sun 1 Mar 2026 03:10:00 CET");
            assertThat(page.locator("main [role=alert]")).not().containsText(Pattern.compile("E[SD]T"));
            FleetBrowser.inspect(tab, "why-not-zone");
        }
    }

    @Test
    void pageThatHasReachedNobodySaysSoWithItsNextTry() {
        try (Browser.Tab tab = open("oncall")) {
            Page page = tab.page();
            page.click("[data-act=open-page]");
            page.selectOption(".page-form select", "bob");
            page.fill(".page-form textarea", "Customers cannot pay");
            page.click("[data-act=page]");
            Locator result = page.locator(".page-result");
            assertThat(result).containsText("It has reached nobody so far. The next try is");
            assertThat(result).containsText(Pattern.compile("Not yet sent to chat \\(due at .*\\d\\d:\\d\\d"));
            FleetBrowser.inspect(tab, "page-unreached");
            result.getByText("Open the alert").click();
            assertThat(page.locator(".who-knows")).containsText("It has reached nobody so far");
            FleetBrowser.inspect(tab, "alert-unreached");
        }
    }

    @Test
    void gapOfAnAbsenceIsShownBeforeItIsSaved() {
        try (Browser.Tab tab = open("oncall")) {
            Page page = tab.page();
            page.click("[data-act=open-absence]");
            assertThat(page.locator(".absence-preview")).containsText("Nobody else is there in db from");
            FleetBrowser.inspect(tab, "absence-preview");
            page.selectOption(".oncall-form [name=person]", "bob");
            assertThat(page.locator(".absence-preview")).not().containsText(Pattern.compile("ann is paged|Checking"));
        }
        assertThat(tocsin.http().get("/api/v1/oncall").json().getJsonArray("absences"))
                .isEmpty();
    }

    @Test
    void suggestedEndOfAnOverrideFollowsItsStartAndAPhoneNamesItsPerson() {
        LocalDate day = LocalDate.now(OF_BROWSER).plusDays(15);
        try (Browser.Tab tab = Browser.open(tocsin.url() + "/#/oncall", Browser.Look.PHONE, "ann")) {
            Page page = tab.page();
            page.click("[data-act=open-override]");
            assertThat(page.locator("[name=person]")).isFocused();
            page.selectOption("[name=person]", "bob");
            page.getByLabel("Start now").uncheck();
            String start = page.locator("[name=start]").inputValue();
            assertThat(page.locator("[name=end]")).hasValue(start.replace("09:00", "18:00"));
            page.fill("[name=start]", day + "T19:00");
            assertThat(page.locator("[name=end]")).hasValue(day.plusDays(1) + "T18:00");

            page.fill("[name=end]", day + "T22:00");
            page.fill("[name=start]", day + "T20:00");
            assertThat(page.locator("[name=end]")).hasValue(day + "T22:00");
            page.click("[data-act=take-over]");
            assertThat(page.locator(".calendar").getByText(Pattern.compile("Override: bob, .* 20:00 until 22:00")))
                    .isVisible();
            FleetBrowser.inspect(tab, "override-named");
        }
    }

    @Test
    void missingAlertLeadsToTheHistory() {
        try (Browser.Tab tab = open("alert/0123456789ab-1")) {
            Page page = tab.page();
            assertThat(page.locator("main")).containsText("no longer kept");
            assertThat(page.locator("main")).not().containsText("/api/");
            FleetBrowser.inspect(tab, "alert-missing");
            page.getByText("Look in the history").click();
            assertThat(page.locator("h1")).hasText("History");
        }
    }

    private static LocalAppliance siteWith(FakeChat phone, Path home, String... ruleFiles) throws IOException {
        Path rules = EditedRules.only(home.resolve("rules"), ruleFiles).folder();
        Files.writeString(Files.createDirectories(rules.resolve("routing")).resolve("all.csv"), "receivers\nphone\n");
        return new LocalAppliance(home, rules)
                .config("""
                        receivers: {phone: {type: webhook, preset: ntfy, url: "%s", link: "%s"}}
                        oncall: {quiet_hours: none}
                        """.formatted(phone.url(), LINK))
                .withSkips()
                .start();
    }

    private static Browser.Tab openLastLink(FakeChat phone, LocalAppliance site) {
        JsonArray actions = new JsonArray(phone.last().headers().get("Actions"));
        return Browser.open(actions.getJsonObject(0).getString("url").replace(LINK, site.url()));
    }

    @Test
    void buttonForSeveralAlertsSaysWhatItCovers(@TempDir Path home) throws IOException {
        FakeChat phone = FakeChat.start(vertx, Instant::now, ChatContract.NTFY);
        try (LocalAppliance site = siteWith(phone, home, "threshold/component")) {
            for (String node : List.of("n1", "n2", "n3")) {
                site.http()
                        .telemetry(SampleMessages.component(node, "db", "unhealthy")
                                .put("ttl", "1h"));
            }
            site.skipping(120).until(() -> phone.received().toString().contains(Digest.ACKNOWLEDGE));
            try (Browser.Tab tab = openLastLink(phone, site)) {
                assertThat(tab.page().locator("button.ack")).hasText("Acknowledge 3 critical alerts");
                assertThat(tab.page().locator(".covers")).containsText("warnings that were not sent to you");
                FleetBrowser.inspect(tab, "several-link");
            }
        }
    }

    @Test
    void outageNamesAllItsServersInOrderAndItsDeliveryOutlastsARestart(@TempDir Path home) throws IOException {
        FakeChat phone = FakeChat.start(vertx, Instant::now, ChatContract.NTFY);
        String[] servers =
                IntStream.rangeClosed(1, 12).mapToObj(i -> "web-" + i).toArray(String[]::new);
        try (LocalAppliance site =
                siteWith(phone, home, "absence/node_silent", "quorum/nodes_down", "cause/nodes_down")) {
            JsonArray readings = new JsonArray();
            for (String server : servers) {
                readings.add(JsonObject.of("type", "metric", "node", server, "name", "load", "value", 1));
            }
            site.http().post("/api/v1/telemetry", "application/json", readings.encode());
            site.skipping(600).until(() -> phone.received().toString().contains("of 12 servers"));
            await().until(() ->
                    site.http().alerts("&alert_type=nodes_down").toString().contains("12 of 12"));
            try (Browser.Tab tab = openLastLink(phone, site)) {
                Page page = tab.page();
                page.getByText("All 12 nodes").click();
                assertThat(page.locator("details[open] p").innerText().lines()).containsExactly(servers);
                FleetBrowser.inspect(tab, "outage-link");
                page.getByText("Open in Tocsin").click();
                assertThat(page.locator("[aria-labelledby=nodes-title] a")).hasText(servers);
                page.locator(".restating summary").click();
                assertThat(page.locator(".restating a")).containsText(servers);
                FleetBrowser.inspect(tab, "outage-alert");
            }

            site.stop();
            int sent = phone.received().size();
            site.start();
            try (Browser.Tab tab = Browser.open(site.url() + "/#/receivers")) {
                assertThat(tab.page().locator("tbody tr:has-text('phone')"))
                        .containsText(Pattern.compile("works.*HTTP 200", Pattern.DOTALL));
                assertThat(phone.received()).hasSize(sent);
                FleetBrowser.inspect(tab, "receivers-restored");
            }
        }
    }

    @Test
    void viewerIsToldSoAndAnEndedSessionIsNamed(@TempDir Path home) throws IOException {
        Path users = home.resolve("users");
        String hash = BCrypt.withDefaults().hashToString(4, "correct horse".toCharArray());
        Files.write(users, List.of("ann admin " + hash, "vic viewer " + hash));
        Files.setPosixFilePermissions(users, PosixFilePermissions.fromString("rw-------"));
        Path rules = EditedRules.only(home.resolve("rules"), "threshold/disk").folder();
        try (LocalAppliance site = new LocalAppliance(home, rules)
                        .config("accounts: {users_file: %s}".formatted(users))
                        .start();
                Browser.Tab tab = Browser.open(site.url() + "/#/silences", Browser.Look.WIDE, null)) {
            Page page = tab.page();
            logIn(page, "ann");
            assertThat(page.locator(".read-only")).hasCount(0);
            page.getByText("Log out").click();
            assertThat(page.locator(".login")).not().containsText("session has ended");
            logIn(page, "vic");
            assertThat(page.locator(".read-only")).containsText("Read-only");
            FleetBrowser.inspect(tab, "read-only");

            Files.write(users, List.of("ann admin " + hash));
            assertThat(page.locator(".login")).containsText("Your session has ended");
            page.reload();
            assertThat(page.locator(".login")).containsText("Your session has ended");
            FleetBrowser.inspect(tab, "session-ended");
        }
    }

    private static void logIn(Page page, String user) {
        page.locator("[name=user]").fill(user);
        page.locator("[name=password]").fill("correct horse");
        page.keyboard().press("Enter");
        assertThat(page.locator(".user")).hasText(user);
    }
}
