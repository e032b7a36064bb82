package io.tocsin.it.fleet;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import io.tocsin.Release;
import io.tocsin.fake.FakeChat;
import io.tocsin.fake.FakeTwilio;
import io.tocsin.it.web.Browser;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** People plan with the web UI and the keyboard alone; then the time comes, and the fakes tell who was notified. */
@Execution(ExecutionMode.SAME_THREAD)
@Release
class FleetPlanningIT {
    private static final int MOST_TABS = 80;

    @TempDir
    Path folder;

    @Test
    void rebootOfTwoServersTonightNotifiesNobody() throws Exception {
        try (Fleet fleet = Fleet.start(folder)) {
            try (Browser.Tab tab = FleetBrowser.open(fleet, "silences", Browser.Look.WIDE, "cem")) {
                Page page = tab.page();
                assertThat(page.getByRole(AriaRole.GROUP, named("Labels"))).containsText("team=web");
                tabTo(page, page.locator("[name=matchers]"));
                page.keyboard().type("web-1\nweb-2\n");
                tabTo(page, page.getByLabel("Now", new Page.GetByLabelOptions().setExact(true)));
                page.keyboard().press("ArrowRight");
                tabTo(page, page.getByLabel("2 h"));
                page.keyboard().press("ArrowLeft");
                assertThat(page.locator(".plan-preview li"))
                        .hasText(new String[] {"web-1" + Fleet.DOMAIN, "web-2" + Fleet.DOMAIN});
                assertThat(page.locator(".plan-span")).hasText("From Fri 18 Dec 22:00 until 23:00 CET");
                tabTo(page, page.getByLabel("Reason"));
                page.keyboard().type("new kernel");
                FleetBrowser.inspect(tab, "silence-form");
                page.keyboard().press("Enter");
                assertThat(page.locator(".silence-result")).containsText("Planned from Fri 18 Dec 22:00 until 23:00");
                assertThat(page.locator("tbody tr")).hasCount(1);
                assertThat(page.locator("tbody tr")).containsText("pending");
                FleetBrowser.inspect(tab, "silence-planned");
            }
            assertThat(fleet.run("silence", "list").out()).contains("2026-12-18 22:00 CET  2026-12-18 23:00 CET  cem");

            fleet.skipTo(vienna("2026-12-18T22:02"));
            fleet.pass(Duration.ofMinutes(1));
            List<String> before = everythingSent(fleet);
            fleet.server("web-1").cutOff();
            fleet.server("web-2").cutOff();
            fleet.pass(Duration.ofMinutes(3));
            await().untilAsserted(() -> assertThat(fleet.alerts("state=firing"))
                    .extracting(alert -> alert.getString("alert_type"))
                    .contains("nodes_unreachable", "node_failure", "InstanceDown"));
            fleet.endOutages();
            fleet.skipTo(vienna("2026-12-18T23:01"));
            fleet.pass(Duration.ofMinutes(2));
            assertThat(fleet.alerts("state=firing")).isEmpty();
            assertThat(everythingSent(fleet)).isEqualTo(before);

            // the silence is over, and what it had held back would have come before this
            fleet.server("web-1").disk(97);
            fleet.pass(Duration.ofMinutes(3));
            await().untilAsserted(() -> assertThat(pushed(fleet, "cem")).anyMatch(text -> text.contains("web-1")));
            assertThat(everythingSent(fleet)).noneMatch(text -> text.contains("web-2") || text.contains("sw1"));
        }
    }

    @Test
    void afterASwapTheOtherPersonIsNotifiedInEachWeek() throws Exception {
        try (Fleet fleet = Fleet.start(
                folder, Fleet.START, yaml -> yaml.replace("\noncall:\n", "\noncall:\n  shift_notices: true\n"))) {
            try (Browser.Tab tab = FleetBrowser.open(fleet, "oncall", Browser.Look.WIDE, "bob")) {
                Page page = tab.page();
                Locator nextWeek = shift(page, "db-oncall: bob, Mon 21 Dec 09:00 until Mon 28 Dec 09:00 CET");
                assertThat(nextWeek).isVisible();
                FleetBrowser.inspect(tab, "oncall");
                tabTo(page, nextWeek);
                page.keyboard().press("Enter");
                assertThat(page.getByLabel("Swap it with")).isFocused();
                assertThat(page.locator(".plan-summary"))
                        .containsText("bob is on call from Mon 28 Dec 09:00 until Mon 4 Jan 09:00 CET");
                FleetBrowser.inspect(tab, "swap-form");
                tabTo(page, page.locator("[data-act=swap]"));
                page.keyboard().press("Enter");
                assertThat(page.locator(".oncall-result")).isFocused();
                assertThat(page.locator(".oncall-result")).containsText("Swapped. ann is on call from Mon 21 Dec");
                assertThat(shift(page, "db-oncall: ann, Mon 21 Dec 09:00 until Mon 28 Dec 09:00 CET, override"))
                        .isVisible();
                FleetBrowser.inspect(tab, "swapped");
            }
            await().untilAsserted(() -> assertThat(Fleet.objects(fleet.get("/api/v1/audit"), "entries"))
                    .filteredOn(entry -> entry.getString("action").equals("swap_shifts"))
                    .singleElement()
                    .extracting(JsonObject::encode)
                    .asString()
                    .contains(
                            "\"bob\"", "db-oncall", "ann from 2026-12-21T08:00:00Z", "bob from 2026-12-28T08:00:00Z"));
            fleet.pass(Duration.ofMinutes(1));
            await().untilAsserted(() -> assertThat(fleet.twilio.messages())
                    .filteredOn(sms -> sms.to().equals("+436601000001"))
                    .extracting(FakeTwilio.Sms::body)
                    .anyMatch(text ->
                            text.contains("You stay on call for db-oncall from now until Mon 28 Dec 09:00 CET")));

            fullDiskReaches(fleet, "2026-12-22T03:00", "db-replica-01", "ann", "bob");
            fullDiskReaches(fleet, "2026-12-29T03:00", "db-replica-03", "bob", "ann");
        }
    }

    private static void fullDiskReaches(Fleet fleet, String time, String host, String person, String other) {
        fleet.skipTo(vienna(time));
        fleet.server(host).disk(97);
        fleet.pass(Duration.ofMinutes(3));
        await().untilAsserted(() -> assertThat(pushed(fleet, person)).anyMatch(text -> text.contains(host)));
        assertThat(pushed(fleet, other)).noneMatch(text -> text.contains(host));
        fleet.server(host).disk(20);
        fleet.pass(Duration.ofMinutes(6));
    }

    private static Locator shift(Page page, String label) {
        return page.getByRole(AriaRole.BUTTON, named(label)).first();
    }

    private static Page.GetByRoleOptions named(String name) {
        return new Page.GetByRoleOptions().setName(name).setExact(true);
    }

    private static void tabTo(Page page, Locator target) {
        for (int i = 0; i < MOST_TABS && !(boolean) target.evaluate("one => one === document.activeElement"); i++) {
            page.keyboard().press("Tab");
        }
        assertThat(target).isFocused();
    }

    private static Instant vienna(String time) {
        return LocalDateTime.parse(time).atZone(Fleet.ZONE).toInstant();
    }

    private static List<String> pushed(Fleet fleet, String person) {
        return fleet.ntfy.get(person).received().stream()
                .map(FakeChat.Received::toString)
                .toList();
    }

    private static List<String> everythingSent(Fleet fleet) {
        List<String> all = new ArrayList<>(fleet.mail.messages());
        fleet.slack.values().forEach(slack -> slack.messages().forEach(message -> all.add(message.encode())));
        fleet.ntfy.keySet().forEach(person -> all.addAll(pushed(fleet, person)));
        fleet.twilio.messages().forEach(sms -> all.add(sms.body()));
        fleet.twilio.calls().forEach(call -> all.add("a call"));
        return all;
    }
}
