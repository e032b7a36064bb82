package io.tocsin.it.fleet;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Release;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.web.Browser;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three outages are three problems wherever people read of them, also under a silence. */
@Release
class FleetSilencedIT {
    @TempDir
    Path folder;

    @Test
    void silencesDoNotChangeTheNumberOfProblems() throws Exception {
        try (Fleet fleet = Fleet.start(folder)) {
            fleet.playThreeOutages();
            countsThree(fleet);
            fleet.run("silence", "add", "node=db-primary-01", "--for", "1h");
            fleet.run("silence", "add", "team=web", "--for", "1h");
            await().untilAsserted(() -> assertThat(fleet.alerts("state=firing"))
                    .allMatch(alert -> alert.encode().contains("\"kind\":\"silence\"")));
            countsThree(fleet);

            try (Browser.Tab tab = FleetBrowser.open(fleet, "now", Browser.Look.WIDE, "ann")) {
                assertThat(tab.page().locator(".count")).hasText("3");
                FleetBrowser.inspect(tab, "silenced-problems");
                tab.page().evaluate("location.hash = '#/nodes?q=team=db silenced'");
                assertThat(tab.page().locator(".node-table tbody tr")).hasCount(1);
                assertThat(tab.page().locator(".node-table tbody tr")).containsText("Down");
                FleetBrowser.inspect(tab, "silenced-nodes");
                tab.page().evaluate("location.hash = '#/diagnostics?type=system_state'");
                assertThat(tab.page().locator(".capture-entry").first()).containsText("Tocsin itself");
                tab.page().evaluate("location.hash = '#/diagnostics'");
                assertThat(tab.page().locator(".capture-list")).not().containsText("Tocsin itself");
                FleetBrowser.inspect(tab, "diagnostics");
            }
        }
    }

    private static void countsThree(Fleet fleet) {
        PackagedJar.Result open = fleet.run("alerts");
        int alerts = fleet.alerts("state=firing").size();
        assertThat(open.err()).contains("3 problems with " + alerts + " alerts");
        assertThat(open.out()).doesNotContain("instance=").doesNotContainPattern("(?s) pending .* firing ");
        assertThat(fleet.run("alerts", "--state", "firing", "-q").out()).hasLineCount(alerts);
        assertThat(fleet.run("alerts", "--state", "firing", "--unfold").out()).hasLineCount(alerts + 1);
        assertThat(fleet.run("alerts", "--since", "1d").err()).contains("3 problems");
        assertThat(fleet.run("status").out()).containsPattern("problems +3 🚨 critical");
    }
}
