package io.tocsin.it.fleet;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.web.Browser;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The forms and commands for silences, overrides and swaps; {@link FleetPlanningIT} lets their time come. */
class FleetPlanningCases extends FleetCases {
    @Test
    void silenceFormShowsWhatItMatchesAndWhatIsWrong() {
        try (Browser.Tab tab = open("silences")) {
            Page page = tab.page();
            Locator search = page.locator("[name=matchers]");
            Locator preview = page.locator(".plan-preview");
            Locator save = page.locator("[data-act=silence]");
            assertThat(save).isDisabled();
            search.fill("node=db-primary-01");
            assertThat(preview).containsText("It matches no known node and no open alert");
            page.locator("[aria-label=Nodes] .chip").click();
            assertThat(search).hasValue("");
            assertThat(preview).containsText("It covers 1 node");
            assertThat(preview.locator("a").first()).containsText("db-primary-01");
            search.fill("alertname=InstanceDown");
            assertThat(preview).containsText("(some of its alerts)");
            assertThat(preview).containsText("It matches 1 of");
            search.fill("env=~(");
            assertThat(preview.locator(".tone-crit")).containsText("env=~");

            page.locator(".chosen .chip").click();
            search.fill("team=db env=test");
            assertThat(preview.locator("li"))
                    .hasText(new String[] {"db-staging-01" + Fleet.DOMAIN, "db-staging-02" + Fleet.DOMAIN});

            search.fill("team!=db");
            assertThat(page.locator("[name=all]")).isVisible();
            search.fill("team=db");
            assertThat(preview).containsText("It covers 11 nodes");
            assertThat(page.locator("[name=all]")).hasCount(0);
            page.getByLabel("Other time").check();
            page.locator("[name=start]").fill("2026-12-17T22:00");
            assertThat(page.locator(".plan-span")).containsText("The start has passed");
            page.locator("[name=start]").fill("2027-03-28T02:30");
            assertThat(page.locator(".plan-span")).containsText("02:30 does not exist on that day");
            assertThat(save).isDisabled();
            page.locator("[name=start]").fill("2027-10-31T02:30");
            assertThat(page.locator(".plan-span")).containsText("2027 02:30 CEST until 03:30 CET 02:30 occurs twice");
            page.getByLabel("Until a time").check();
            assertThat(page.locator("[name=end]")).hasValue("2027-10-31T03:30");
            page.evaluate("document.activeElement.blur()");
            FleetBrowser.inspect(tab, "silence-times");
        }
    }

    @Test
    void previewNamesTheAlertsThatTheSilenceThenHoldsBack() {
        JsonObject both = JsonObject.of("matchers", JsonArray.of("node=~web-[12][.].*"));
        JsonObject preview =
                fleet.call("POST", "/api/v1/silence-preview", both.encode()).json();
        JsonObject request = both.copy().put("for", "1h").put("created_by", "ann");
        JsonObject created =
                fleet.call("POST", "/api/v1/silences", request.encode()).json();
        String id = created.getString("id");
        try {
            // four alerts of each server, and that of their switch, which names no node
            List<JsonObject> held = await().until(() -> alertsSuppressedBy(id), found -> found.size() == 9);
            assertThat(preview.getJsonArray("alert_ids"))
                    .containsExactlyInAnyOrderElementsOf(
                            held.stream().map(alert -> alert.getString("id")).toList());
            assertThat(created.getInteger("alerts")).isEqualTo(held.size());
            assertThat(Fleet.objects(fleet.get("/api/v1/silences"), "silences"))
                    .filteredOn(one -> id.equals(one.getString("id")))
                    .extracting(one -> one.getInteger("alerts"))
                    .containsExactly(held.size());
        } finally {
            fleet.call("DELETE", "/api/v1/silences/" + id + "?expired_by=ann", "");
            await().until(() -> alertsSuppressedBy(id), List::isEmpty);
        }
    }

    private static List<JsonObject> alertsSuppressedBy(String id) {
        return fleet.alerts("state=firing").stream()
                .filter(alert ->
                        alert.getValue("suppression") instanceof JsonObject by && id.equals(by.getString("id")))
                .toList();
    }

    @Test
    void overrideHasDatesAndAStaleSwapIsRefused() {
        try (Browser.Tab tab = open("oncall")) {
            Page page = tab.page();
            page.locator("[data-act=open-override]").click();
            assertThat(page.locator("[name=person]")).isFocused();
            page.locator("[name=person]").selectOption("dora");
            page.getByLabel("Start now").uncheck();
            page.locator("[name=start]").fill("2026-12-31T18:00");
            page.locator("[name=end]").fill("2027-01-01T12:00");
            FleetBrowser.inspect(tab, "override-form");
            page.locator("[data-act=take-over]").click();
            assertThat(page.locator(".oncall-result"))
                    .hasText("dora is on call from Thu 31 Dec 18:00 until Fri 1 Jan 12:00 CET.");
            assertThat(page.locator(".shift.override")).hasCount(1);
            assertThat(page.locator(".shift.override")).containsText("dora");
            assertThat(Browser.barriers(page, "label-content-name-mismatch")).isEmpty();
            page.locator("[data-act=end-takeover]").click();
            page.locator("dialog .primary").click();
            assertThat(page.locator(".shift.override")).hasCount(0);

            page.locator("[data-act=open-swap]").click();
            assertThat(page.locator(".plan-summary")).containsText("bob is on call from Mon 28 Dec 09:00");
            // somebody else is faster, at the moment of the click
            page.route("**/oncall/swaps", route -> {
                assertThat(fleet.run("oncall", "swap", "bob", "--person", "ann").code())
                        .isZero();
                route.resume();
            });
            page.locator("[data-act=swap]").click();
            assertThat(page.locator("main [role=alert]"))
                    .hasText("Bob is on call in db-oncall at 2026-12-28 09:00 CET, not ann; nothing was swapped");
            page.unroute("**/oncall/swaps");
            page.locator("[data-act=undo-swap]").last().click();
            page.locator("dialog .primary").click();
            assertThat(page.locator(".oncall-result")).hasText("The swap is undone.");
            assertThat(fleet.get("/api/v1/oncall").getJsonArray("takeovers")).isEmpty();
        }
    }

    @Test
    void viewerSeesTheCalendarWithoutButtons() {
        try (Browser.Tab tab = open("oncall?list=yes", Browser.Look.PHONE, "guest")) {
            assertThat(tab.page().locator(".shift-list").first())
                    .containsText("bob, Mon 21 Dec 09:00 until Mon 28 Dec 09:00 CET");
            assertThat(tab.page().locator("button.shift, [data-act=open-swap]")).hasCount(0);
            assertThat(Browser.barriers(tab.page())).isEmpty();
        }
        assertThat(fleet.as("guest", "POST", "/api/v1/oncall/swaps", JsonObject.of("person", "ann", "with", "bob"))
                        .status())
                .isEqualTo(403);
    }

    @Test
    void commandsReadAndPrintTimesInTheServersZone() {
        PackagedJar.Result planned = fleet.run(
                "silence", "add", "node=web-5", "--from", "2026-12-28 09:00", "--until", "11:00", "-m", "new disks");
        assertThat(planned.out()).contains("silenced from 2026-12-28 09:00 CET until 2026-12-28 11:00 CET");
        assertThat(fleet.run("silence", "list").out()).contains("web-5" + Fleet.DOMAIN);
        assertThat(fleet.run("silence", "add", "node=web-55", "--dry-run").err())
                .contains("it matches no known node");
        assertThat(fleet.run("silence", "list", "-o", "json").out()).contains("2026-12-28T08:00:00");
        fleet.run("silence", "expire", lastWord(planned.out()));
        assertThat(fleet.run("silence", "add", "node=~web-[12]\\..*", "--dry-run")
                        .out())
                .contains("covers 2 nodes:\n  web-1" + Fleet.DOMAIN + "\n  web-2");
        assertThat(fleet.run("silence", "add", "team=db", "--from", "2027-10-31 02:30", "--for", "1h")
                        .err())
                .contains("occurs twice in Europe/Vienna");

        PackagedJar.Result taken = fleet.run(
                "oncall",
                "take",
                "--rota",
                "db-oncall",
                "--person",
                "dora",
                "--from",
                "2026-12-24",
                "--until",
                "2026-12-26");
        assertThat(taken.out()).contains("from 2026-12-24 00:00 CET until 2026-12-27 00:00 CET");
        fleet.run("oncall", "end", lastWord(taken.out()));

        PackagedJar.Result swapped =
                fleet.run("oncall", "swap", "bob", "--person", "ann", "--give", "2026-12-30", "--take", "2027-01-06");
        assertThat(swapped.out()).isEqualTo("""
                ✅ swapped two shifts in db-oncall
                bob is on call from 2026-12-28 09:00 CET until 2027-01-04 09:00 CET
                ann is on call from 2027-01-04 09:00 CET until 2027-01-11 09:00 CET
                """);
        assertThat(fleet.run("oncall").out()).contains("2026-12-21 09:00 CET", "SWAP");
        assertThat(fleet.run("oncall", "swap", "--undo", lastWord(swapped.err()))
                        .out())
                .contains("undid the swap");
        assertThat(fleet.get("/api/v1/oncall").getJsonArray("takeovers")).isEmpty();
    }

    @Test
    void noCommandShowsPeopleATimeInUtc() {
        String id = fleet.alerts("state=firing&node=db-primary-01" + Fleet.DOMAIN).stream()
                .filter(alert -> alert.getString("alert_type").equals("node_failure"))
                .findFirst()
                .orElseThrow()
                .getString("id");
        // the first search parses all rules; its time limit would come before that of the command, but the clock stands
        // still
        fleet.get("/api/v1/rules?inputs=true");
        for (String command : List.of(
                "alerts",
                "why " + id,
                "status",
                "oncall",
                "checkin list",
                "notify status",
                "targets",
                "rules",
                "watch --times 1")) {
            PackagedJar.Result result = fleet.run(command.split(" "));
            assertThat(result.out()).as(command + result.err()).isNotEmpty();
            assertThat(result.out()
                            .lines()
                            .filter(Pattern.compile("\\dZ\\b|\\bUTC").asPredicate()))
                    .as(command)
                    .isEmpty();
        }
    }

    private static String lastWord(String text) {
        String[] words = text.strip().split("\\s+");
        return words[words.length - 1];
    }
}
