package io.tocsin.it.fleet;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.tocsin.Release;
import io.tocsin.fake.FakeCall;
import io.tocsin.it.web.Browser;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Monday's questions about a weekend of thirty servers, answered by the API, the command line, the web UI and the weekly message. */
@Release
class FleetHistoryIT {
    private static final List<String> PEOPLE = List.of("ann", "bob", "cem", "dora");
    private static Fleet fleet;

    /**
     * On Friday afternoon there are three outages. Prometheus wakes cem twice in the night to Saturday for nothing, the second time
     * with a call that he misses. On Sunday afternoon a disk of ann's team is full, and she responds.
     */
    @BeforeAll
    static void playTheWeekend(@TempDir Path folder) throws Exception {
        fleet = Fleet.start(
                folder,
                Fleet.START,
                yaml -> "report: {to: [db-chat, mail]}\nhttp: {link: \"https://tocsin.example.org/\"}\n" + yaml);
        fleet.playThreeOutages();
        fleet.endOutages();
        slowCheckout("2026-12-19T02:10", 1);
        slowCheckout("2026-12-19T04:40", 11);
        fleet.skipTo(at("2026-12-20T15:00"));
        fleet.server("db-primary-02").disk(97);
        fleet.pass(Duration.ofMinutes(2));
        String disk = await().until(
                        () -> fleet.alerts("state=firing&alert_type=disk_usage")
                                .get(0)
                                .getString("id"),
                        id -> true);
        fleet.as("ann", "POST", "/api/v1/alerts/" + disk + "/ack", new JsonObject());
        fleet.server("db-primary-02").disk(40);
        fleet.pass(Duration.ofMinutes(3));
        fleet.as("ann", "POST", "/api/v1/alerts/" + disk + "/notes", JsonObject.of("verdict", "real"));
        fleet.skipTo(at("2026-12-21T07:59"));
        fleet.pass(Duration.ofMinutes(3));
    }

    private static void slowCheckout(String time, int minutes) {
        fleet.skipTo(at(time));
        fleet.prometheus.fire(
                "CheckoutSlow", fleet.server("web-3"), "critical", "p99 > 2", "Checkout is slow", "p99 is 2.4 s");
        fleet.pass(Duration.ofMinutes(minutes));
        if (minutes > 10) {
            await().until(() -> !fleet.twilio.calls().isEmpty());
        }
        fleet.twilio.calls().forEach(FakeCall::noAnswer);
        fleet.prometheus.resolve("CheckoutSlow", fleet.server("web-3"));
        fleet.pass(Duration.ofMinutes(1));
    }

    private static Instant at(String time) {
        return LocalDateTime.parse(time).atZone(Fleet.ZONE).toInstant();
    }

    @AfterAll
    static void stop() {
        if (fleet != null) {
            fleet.close();
        }
    }

    @Test
    void messagesAreThoseThatTheServicesReceived() {
        await().untilAsserted(() -> {
            Map<String, Long> received = new TreeMap<>();
            fleet.slack.forEach(
                    (name, slack) -> received.put(name, (long) slack.messages().size()));
            fleet.ntfy.forEach((name, ntfy) ->
                    received.put(name + "-ntfy", (long) ntfy.received().size()));
            received.put("mail", (long) fleet.mail.messages().size());
            fleet.twilio.messages().forEach(sms -> received.merge(owner(sms.to()) + "/sms", 1L, Long::sum));
            fleet.twilio.calls().forEach(call -> received.merge(owner(call.to()) + "/call", 1L, Long::sum));
            received.values().removeIf(count -> count == 0);
            Map<String, Long> reported = new TreeMap<>();
            Fleet.objects(fleet.get("/api/v1/report?since=2026-12-18&until=2026-12-21"), "receivers")
                    .forEach(one -> reported.put(one.getString("receiver"), one.getLong("messages")));

            assertThat(reported)
                    .containsKeys("cem/call", "cem/sms", "ann/sms", "mail")
                    .isEqualTo(received);
        });
    }

    private static String owner(String number) {
        return PEOPLE.get(number.charAt(number.length() - 1) - '1');
    }

    @Test
    void commandsReportTheWeekend() {
        String report = fleet.run("report", "--since", "weekend").out();
        String outages = fleet.run("alerts", "--since", "2026-12-18", "--until", "2026-12-18")
                .out();

        assertThat(report)
                .startsWith("Fri 18 Dec 2026 17:00 to Mon 21 Dec 2026 09:00 (Europe/Vienna)")
                .containsPattern("cem +63 h +2 +2 +2 ")
                .containsPattern("ann +63 h +1 +0 +1 ")
                .contains("Fix first: CheckoutSlow", "Prometheus rule")
                .doesNotContain("tune CheckoutSlow");
        assertThat(outages.lines().filter(line -> line.contains("Fri 18 Dec"))).hasSize(3);
        assertThat(outages).contains("sw1", "consequences: ");
        assertThat(fleet.run("alerts", "--since", "weekend", "--search", "team=db")
                        .out())
                .contains("db-primary-02", "ann, real")
                .doesNotContain("Checkout");
        assertThat(fleet.run("report", "--csv", "messages").out())
                .containsPattern("2026-12-19 04:5.:..\\+01:00,cem,call,page,missed,true,true,");
        assertThat(fleet.run("report", "--since", "friday").err())
                .contains("--since: found \"friday\"; allowed: last-week");
    }

    @Test
    void weeklyReportArrivesOnMonday() {
        await().untilAsserted(() -> assertThat(fleet.slack.get("db-chat").messages())
                .filteredOn(message -> message.toString().contains("Weekly report"))
                .singleElement()
                .asString()
                .contains(
                        "Mon 14 Dec to Sun 20 Dec",
                        "cem: interrupted 3 times (2 at night, 2 at the weekend), 56 h on call")
                .contains("Fix first: CheckoutSlow. Of 2 problems, 2 paged somebody (2 at night)"));
    }

    @Test
    void postMortemHasTheConsequencesThatHaveEnded() {
        String outage = fleet.alerts("alert_type=nodes_unreachable&state=resolved")
                .get(0)
                .getString("id");
        try (Browser.Tab tab = FleetBrowser.open(fleet, "alert/" + outage, Browser.Look.WIDE, "guest")) {
            Page page = tab.page();
            assertThat(page.locator(".consequences li:has-text('ended')")).hasCount(8);
            page.context().grantPermissions(List.of("clipboard-read", "clipboard-write"));
            // the confirmation is shown for three seconds
            Browser.stopClock(page);
            page.locator("[data-act=copy]").click();
            assertThat(page.getByText("Copied")).isVisible();
            String markdown = (String) page.evaluate("navigator.clipboard.readText()");
            assertThat(markdown.lines().filter(line -> line.contains("Consequence")))
                    .hasSize(8)
                    .allMatch(line -> line.matches(".*web-[12].*\\(ended 2026-12-18 16:..:..\\)"));
            assertThat(markdown).contains("now the cause of 8 alerts").doesNotContain("{");
            assertThat(page.locator(".view-header")).not().containsText("Value");
            page.evaluate("scrollTo(0, 0)");
            FleetBrowser.inspect(tab, "alert-ended");
        }
    }

    @Test
    void feedHasTheAddressThatPeopleUse() {
        assertThat(fleet.run("oncall", "feed", "--rota", "db-oncall").out())
                .startsWith("https://tocsin.example.org/api/v1/oncall/calendars/db-oncall.ics?token=");
    }

    @Test
    void webUiSaysWhoWasWokenAndWhatToFixFirst() throws Exception {
        try (Browser.Tab tab = FleetBrowser.open(fleet, "history", Browser.Look.WIDE, "guest")) {
            Page page = tab.page();
            Locator outage = page.locator(".past > li", new Page.LocatorOptions().setHasText("may be down"));
            outage.locator(".tree-toggle").press("Enter");
            assertThat(outage.locator(".past")).containsText("web-2");
            page.evaluate("scrollTo(0, 0)");
            FleetBrowser.inspect(tab, "history");

            page.getByLabel("Search the history").fill("node:primary-02");
            assertThat(page.locator("#problems-title")).hasText("1 problem");
            page.getByLabel("Search the history").fill("team:web checkout");
            assertThat(page.locator("#problems-title")).hasText("2 problems");
            Path csv = page.waitForDownload(
                            () -> page.getByLabel("CSV of these alerts").press("Enter"))
                    .path();
            assertThat(Files.readAllLines(csv)).hasSize(3);

            page.locator("button:text-is('Weekend')").press("Enter");
            // the links get the period with the next frame
            assertThat(page.locator("button:text-is('Weekend')")).hasAttribute("aria-pressed", "true");
            page.locator(".parts a:text-is('Who was woken')").press("Enter");
            Locator pages = page.locator("[aria-labelledby=pages-title] .past > li");
            assertThat(pages.locator("b")).hasText(new String[] {"ann", "cem", "cem"});
            assertThat(pages.nth(1)).containsText("(not taken)");
            FleetBrowser.inspect(tab, "history-people");
            page.locator("select[name=when]").selectOption("night");
            assertThat(pages.locator("b")).hasText(new String[] {"cem", "cem"});

            page.locator(".parts a:text-is('What is noise')").press("Enter");
            page.locator("input[name=since]").fill("2026-12-17");
            assertThat(page.locator("table.noise")).containsText("./tocsin tune nodes_unreachable");
            assertThat(page.locator(".fix-first")).containsText("Fix first: CheckoutSlow");
            FleetBrowser.inspect(tab, "history-noise");

            page.locator(".parts a:text-is('Statistics')").press("Enter");
            assertThat(page.locator("[aria-labelledby=nodes-title]").first()).containsText("web-3");
        }
    }
}
