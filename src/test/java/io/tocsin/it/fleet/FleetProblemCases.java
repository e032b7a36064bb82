package io.tocsin.it.fleet;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.tocsin.it.web.Browser;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The list of problems with two teams: folding, labels, who is on call, and whose data a chart shows. */
class FleetProblemCases extends FleetCases {
    private static Locator rows(Page page) {
        return page.locator(".alert-row");
    }

    private static Locator row(Page page, String text) {
        return page.locator(".alert-row:not(.nested)", new Page.LocatorOptions().setHasText(text));
    }

    @Test
    void threeOutagesAreThreeRowsThatNameTheirHostOnce() {
        List<JsonObject> alerts = fleet.alerts("state=firing").stream()
                .filter(alert -> !alert.encode().contains("restates_cause"))
                .toList();
        try (Browser.Tab tab = open("now")) {
            Page page = tab.page();
            assertThat(page.locator(".count")).hasText("4");
            assertThat(rows(page)).hasCount(4);
            assertThat(page.locator(".severity-tile b")).hasText(new String[] {"3", "1", "0"});
            assertThat(page.locator(".on-call-now")).containsText(Pattern.compile("db-oncall:\\s+ann \\(you\\)"));
            FleetBrowser.inspect(tab, "problems");

            for (int i = 0; i < 3; i++) {
                page.keyboard().press("j");
            }
            for (int i = 0; i < 3; i++) {
                page.keyboard().press("c");
                assertThat(page.locator("[data-act=unfold][aria-expanded=true]"))
                        .hasCount(i + 1);
                page.keyboard().press("k");
            }
            // the list draws only what is on the screen
            page.setViewportSize(Browser.Look.WIDE.width(), 2000);
            assertThat(rows(page)).hasCount(alerts.size());
            for (JsonObject alert : alerts) {
                String text = page.locator("[data-key='" + alert.getString("id") + "']")
                        .innerText();
                assertThat(text).doesNotContain("Exception", "{", "instance=");
                if (alert.getString("node") != null) {
                    assertThat(text).containsOnlyOnce(alert.getString("node"));
                }
            }
            FleetBrowser.inspect(tab, "problems-unfolded");
        }
    }

    @Test
    void noTitleIsCutOff() {
        try (Browser.Tab tab = open("now")) {
            Page page = tab.page();
            for (int width : List.of(1280, 390)) {
                page.setViewportSize(width, 2000);
                assertThat(rows(page)).hasCount(4);
                page.waitForFunction("""
                        () => [...document.querySelectorAll('.alert-row .message')]
                          .every(one => one.scrollHeight <= one.clientHeight + 4 && one.scrollWidth <= one.clientWidth + 1)""");
            }
        }
    }

    @Test
    void labelsFilterAndGroupAndAConsequenceFindsItsCause() {
        try (Browser.Tab tab = open("now")) {
            Page page = tab.page();
            Locator chip = page.locator(".chip", new Page.LocatorOptions().setHasText("team=db"));
            chip.press("Enter");
            assertThat(page.locator("#search")).hasValue("team=db");
            assertThat(rows(page)).containsText(new String[] {"db-primary-01"});
            assertThat(rows(page)).hasCount(1);
            chip.press("Enter");
            assertThat(rows(page)).hasCount(4);
            page.locator("#search").fill("team:web");
            assertThat(rows(page)).hasCount(3);

            page.locator("#search").fill("node:web-2 type:InstanceDown");
            assertThat(rows(page)).hasCount(1);
            assertThat(row(page, "sw1 may be down")).containsText("consequences, 1 matching");

            page.locator("#search").fill("");
            page.locator("select[name=group]").selectOption("label.team");
            assertThat(page.locator(".group-heading h3")).hasText(new String[] {"team: web", "team: db"});
            FleetBrowser.inspect(tab, "problems-by-team");
        }
    }

    @Test
    void mineAreThoseThatReachMeAndTheFirstIsOnAPhonesFirstScreen() {
        try (Browser.Tab tab = open("now", Browser.Look.PHONE, "cem")) {
            Page page = tab.page();
            assertThat(page.locator(".on-call-now")).containsText("cem (you)");
            var first = rows(page).first().boundingBox();
            assertThat(first.y + first.height).isLessThan(Browser.Look.PHONE.height() * 0.75);
            page.locator(".mine").click();
            assertThat(rows(page)).hasCount(2);
            assertThat(row(page, "sw1 may be down")).isVisible();
            assertThat(row(page, "app-1")).isVisible();
        }
        try (Browser.Tab tab = open("now?mine=1")) {
            assertThat(rows(tab.page())).hasCount(1);
            assertThat(rows(tab.page())).containsText("db-primary-01");
        }
        try (Browser.Tab tab = open("now?mine=1", Browser.Look.WIDE, "bob")) {
            assertThat(tab.page().locator(".empty")).containsText("4 open problems in total");
        }
    }

    @Test
    void alertOfPrometheusLinksToItsGraphAndNoOutageShowsTheDurationOfAScrape() {
        JsonObject errors =
                fleet.alerts("alert_type=HighErrorRate&state=firing").get(0);
        String source = errors.getJsonObject("context").getString("generator_url");
        assertThat(fleet.call("GET", "/api/v1/series?cluster=default&type=health_check", "")
                        .json()
                        .getJsonArray("series"))
                .isNotEmpty()
                .allSatisfy(one -> assertThat(((JsonObject) one).getJsonArray("alert_keys"))
                        .isEmpty());
        try (Browser.Tab tab = open("now")) {
            Page page = tab.page();
            assertThat(row(page, "HighErrorRate").locator("a.source")).hasAttribute("href", source);
            row(page, "HighErrorRate").locator("a.message").click();
            assertThat(page.locator(".source-note a")).hasAttribute("href", source);
            assertThat(page.locator(".timeline")).isVisible();
            assertThat(page.locator("time-chart")).hasCount(0);
            FleetBrowser.inspect(tab, "alert-of-prometheus");
        }
    }
}
