package io.tocsin.it.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.FakeSlack;
import io.tocsin.fake.FakeTwilio;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.ProcessAppliance;
import io.tocsin.it.SampleMessages;
import io.tocsin.monitor.MonitorFixture;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The page of a real appliance, from telemetry to the browser and from the browser to PagerDuty. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PageApplianceCases {

    @TempDir
    static Path folder;

    private static Vertx vertx;
    private static FakeSlack slack;
    private static FakePagerDuty pagerDuty;
    private static FakeTwilio twilio;
    private static LocalAppliance tocsin;
    private Browser.Tab tab;
    private Page page;

    @BeforeAll
    static void start() throws IOException {
        Files.writeString(
                Files.createDirectories(folder.resolve("rules/routing")).resolve("teams.csv"),
                "node,receivers,escalate\nrouted,slack,pagerduty after 2h\n");
        // for one node only, since the nodes of the other cases fall silent
        Files.writeString(folder.resolve("rules/routed.drl"), MonitorFixture.HEADER + """
                /** Runbook: none, it is a test */
                rule "routed is silent"
                when
                    $s : Source(check == null, node == "routed", silent)
                then
                    insertLogical(Finding.of("node_silent", $s).critical("routed is silent"));
                end
                """);
        vertx = Vertx.vertx();
        slack = FakeSlack.start(vertx);
        pagerDuty = FakePagerDuty.start(vertx);
        tocsin = new LocalAppliance(
                folder,
                EditedRules.only(
                                folder.resolve("rules"),
                                "threshold/component",
                                "threshold/external",
                                "routing/log",
                                "routing/slack",
                                "routing/pagerduty")
                        .withShortTimes()
                        .folder());
        twilio = new FakeTwilio(vertx, Instant::now);
        tocsin.config(ProcessAppliance.receiverSection(slack.url(), pagerDuty.url())
                        + twilio.config(tocsin.url())
                        + "oncall: {people: {ann: {}}}\n")
                .start();
    }

    @AfterAll
    static void stop() {
        tocsin.close();
        vertx.close().await();
    }

    @BeforeEach
    void open() {
        tab = Browser.open(tocsin.url());
        page = tab.page();
        assertThat(page.locator(".connection")).hasText("Live");
    }

    @AfterEach
    void close() {
        tab.close();
    }

    private Locator alert(String text) {
        return page.locator("virtual-list .alert-row", new Page.LocatorOptions().setHasText(text));
    }

    /** The first, as it follows all links that were sent. */
    @Test
    @Order(1)
    void readingBecomesAnAlertThatIsAcknowledgedAtPagerDuty() {
        assertThat(page.getByText("No open alerts")).isVisible();
        // a fresh reading contradicts the resolution, also after a minute
        tocsin.http()
                .telemetry(SampleMessages.component("n7", "store", "unhealthy").put("ttl", "1h"));
        assertThat(alert("store is unhealthy")).isVisible();
        assertThat(page.evaluate("window.loads")).isEqualTo(1);
        String id = tocsin.http().alerts("&severity=critical").get(0).getString("id");
        await().untilAsserted(() -> assertThat(pagerDuty.incidents()).containsKey(id));

        // the page refreshes nothing because of its age: the change must arrive as an event
        Browser.stopClock(page);
        page.keyboard().press("j");
        page.keyboard().press("a");
        assertThat(alert("store is unhealthy")).containsText("Acknowledging in");
        page.keyboard().press("Enter");
        assertThat(page.locator(".timeline")).containsText("Fired");
        Browser.skip(page, 5);
        await().untilAsserted(
                        () -> assertThat(pagerDuty.incidents().get(id).state()).isEqualTo(FakePagerDuty.State.ACKED));
        assertThat(page.locator(".timeline")).containsText("Acknowledged by ann");
        assertThat(page.locator(".rule-text")).containsText("rule \"component is unhealthy\"");
        assertThat(page.locator(".who-knows")).containsText("pagerduty was notified");
        assertThat(page.locator(".runbook h3")).containsText("A component is degraded or unhealthy");
        page.locator("[data-act=resolve]").click();
        page.locator("dialog .primary").click();
        assertThat(page.locator(".error")).not().isEmpty();
        everyLinkThatLeavesTheProcessOpensWhatItPromises(id);
        assertThat(tab.complaints()).isEmpty();
    }

    @Test
    void rowOfATableIsNamedAtItsAlertAndInATestOfTheRoutes() {
        tocsin.http()
                .telemetry(
                        SampleMessages.component("routed", "queue", "unhealthy").put("ttl", "1h"));
        String id = await().until(() -> tocsin.http().alerts("&node=routed&state=firing"), found -> !found.isEmpty())
                .get(0)
                .getString("id");
        await().untilAsserted(() -> assertThat(tocsin.run("why", id).out())
                .containsPattern("route +slack +routing/teams.csv:2")
                .containsPattern("next level +pagerduty +routing/teams.csv:2"));
        await().untilAsserted(() -> assertThat(tocsin.run("route", "test", "node=routed", "--live", "--quiet")
                        .out()
                        .lines())
                .containsExactly("log", "slack"));

        page.navigate(tocsin.url() + "/#/alert/" + id);
        page.getByText("Who would be notified?").click();
        assertThat(page.locator(".route-steps > li").last()).containsText("escalates after 2h");
        assertThat(page.locator(".route-steps > li").last()).containsText("routing/teams.csv:2");
        assertThat(Browser.barriers(page)).isEmpty();
        page.locator("[name=labels]").fill("team=<b>db</b>");
        page.locator("[data-act=test-routes]").click();
        assertThat(page.locator(".route-steps")).containsText("critical goes to PagerDuty");
        page.locator("[name=labels]").fill("routed");
        page.keyboard().press("Enter");
        assertThat(page.locator("#steps-title")).containsText("If routed dies");
        assertThat(page.locator(".route-steps")).containsText("node_silent routed fires");
        page.locator("[name=at]").fill("soon");
        page.keyboard().press("Enter");
        assertThat(page.locator("main [role=alert]")).containsText("found \"soon\"");
        tocsin.run("forget", "routed");
    }

    private void everyLinkThatLeavesTheProcessOpensWhatItPromises(String id) {
        await().untilAsserted(() -> assertThat(slack.messages()).isNotEmpty());
        Set<String> links = new TreeSet<>();
        String sent = slack.messages() + " " + pagerDuty.events() + " " + tocsin.output();
        // an address ends at white space, and at the marks of JSON and of Slack's links
        Matcher address =
                Pattern.compile(Pattern.quote(tocsin.url()) + "[^\\s\"|>,;]*").matcher(sent);
        while (address.find()) {
            links.add(address.group());
        }
        assertThat(links).contains(tocsin.url() + "/#/alerts/" + id);
        for (String link : links) {
            page.navigate("about:blank");
            page.navigate(link);
            assertThat(page.locator("main h1").first()).hasText(link.contains("/#/") ? "store is unhealthy" : "Alerts");
            assertThat(page.getByText("Alert not found")).hasCount(0);
        }
    }

    /** Raises or ends the alerts of another system about the queues with these numbers. */
    private static void queues(int from, int to, boolean ended) {
        JsonArray alerts = new JsonArray(IntStream.range(from, to)
                .mapToObj(i -> JsonObject.of(
                                "labels", JsonObject.of("alertname", "Backlog", "queue", "q" + i, "severity", "info"))
                        .put("endsAt", ended ? "2020-01-01T00:00:00Z" : "2120-01-01T00:00:00Z"))
                .toList());
        assertThat(tocsin.http()
                        .post("/api/v2/alerts", "application/json", alerts.encode())
                        .status())
                .isEqualTo(200);
    }

    /** The last, as its alerts would push those of the others off the screen. */
    @Test
    @Order(Integer.MAX_VALUE)
    void commandsReachTheAlertsThatWereCountedAlsoIfSomeHaveJustResolved() {
        queues(0, 500, false);
        page.locator("#search").fill("type:Backlog");
        assertThat(page.locator(".count")).hasText("500");
        Locator all = page.locator(".list-head input[type=checkbox]");
        Locator bar = page.locator(".selection-bar");
        all.click();
        bar.locator("[data-bulk=ack]").click();
        assertThat(page.locator("dialog h2")).hasText("Acknowledge 500 alerts?");
        queues(0, 20, true);
        queues(500, 503, false);
        assertThat(page.locator(".count")).hasText("483");
        page.locator("dialog .primary").click();
        assertThat(bar).containsText("Acknowledged 480 alerts. 20 had resolved meanwhile.");

        page.locator("select[name=state]").selectOption("unhandled");
        assertThat(page.locator(".count")).hasText("3");
        all.click();
        bar.locator("[data-bulk=silence]").click();
        page.locator("dialog .primary").click();
        assertThat(page.locator(".count")).hasText("0");
        queues(503, 504, false);
        assertThat(page.locator(".count")).hasText("1");
        bar.locator("[data-act=unsilence]").click();
        assertThat(page.locator(".count")).hasText("4");
        // what its sender repeats cannot be resolved by hand
        queues(500, 503, false);
        all.click();
        bar.locator("[data-bulk=resolve]").click();
        page.locator("dialog .primary").click();
        assertThat(bar).containsText("Resolved 1 alert. Not resolved: 3.");
        assertThat(bar).containsText("a fresh reading supports it");
        page.locator("nav a[href='#/silences']").click();
        assertThat(page.locator("td.title")).hasText(new String[] {"3 selected alerts up to info"});
        assertThat(tab.complaints()).isEmpty();
    }

    @Test
    void filterSurvivesAReloadAndPageReconnectsAfterARestart() {
        tocsin.http().telemetry(SampleMessages.component("n7", "store", "unhealthy"));
        tocsin.http().telemetry(SampleMessages.component("n8", "index", "unhealthy"));
        assertThat(alert("store is unhealthy")).isVisible();
        page.locator("#search").fill("node:n8");
        assertThat(alert("index is unhealthy")).isVisible();
        assertThat(alert("store is unhealthy")).hasCount(0);
        page.reload();
        assertThat(alert("index is unhealthy")).isVisible();
        assertThat(page.locator("virtual-list .alert-row")).hasCount(1);

        tocsin.stop();
        assertThat(page.locator(".connection")).hasText("Disconnected");
        Browser.skip(page, 3);
        assertThat(page.locator(".banner")).isVisible();
        tocsin.start();
        tocsin.http().telemetry(SampleMessages.component("n8", "gateway", "unhealthy"));
        Browser.skip(page, 15);
        assertThat(alert("gateway is unhealthy")).isVisible();
        assertThat(page.locator(".banner")).hasCount(0);
        assertThat(page.evaluate("window.loads")).isEqualTo(2);
        assertThat(tab.complaints()).isEmpty();
    }

    @Test
    void personSetsUpHerWaysOnAPhoneAndIsRung() {
        try (Browser.Tab onPhone = Browser.open(tocsin.url() + "/#/oncall", Browser.Look.PHONE, "ann")) {
            Page phone = onPhone.page();
            phone.getByText("How to reach me").click();
            assertThat(phone.getByText("No contact method works yet")).isVisible();

            phone.locator("[name=phone]").fill("+43 660 1234567");
            phone.locator("[data-act=code-by-sms]").click();
            FakeTwilio.Sms code = twilio.awaitSms(1);
            code.deliver();
            phone.locator("[name=code]").fill(code.body().replaceAll("\\D", ""));
            phone.locator("[data-act=confirm-phone]").click();
            assertThat(phone.getByText("The number is confirmed")).isVisible();

            phone.locator("[data-way=call] [name=every]").selectOption("600000");
            phone.locator("[data-way=call] [name=severity]").selectOption("critical");
            // quiet hours are on by default, and switching them on by hand chooses the zone of the phone
            assertThat(phone.locator("[data-way=quiet] [type=checkbox]")).isChecked();
            phone.locator("[data-way=quiet] [type=checkbox]").uncheck();
            phone.locator("[data-way=quiet] [type=checkbox]").check();
            phone.locator("[data-act=save-ways]").click();
            assertThat(phone.locator("[data-act=reset-ways]")).isVisible();
            assertThat(tocsin.run("oncall", "ways", "ann").out())
                    .contains(
                            "after 5m every 10m if critical",
                            "quiet hours: 22:00-07:00 (Europe/Berlin)",
                            "phone: +436601234567");

            phone.locator("[data-act=ring]").click();
            twilio.awaitSms(2).deliver();
            twilio.awaitCall(1).busy();
            assertThat(phone.locator(".test-results li"))
                    .containsText(new String[] {"Push failed", "SMS delivered", "Call failed"});
            PackagedJar.Result again = tocsin.run("oncall", "ways", "ann", "--reset");
            assertThat(again.out()).contains("quiet hours: 22:00-07:00 (UTC)").doesNotContain("every");
            assertThat(phone.evaluate("document.documentElement.scrollWidth")).isEqualTo(Browser.Look.PHONE.width());
            assertThat(onPhone.complaints()).isEmpty();
        }
    }
}
