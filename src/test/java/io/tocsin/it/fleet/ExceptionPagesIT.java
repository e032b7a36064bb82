package io.tocsin.it.fleet;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;
import io.tocsin.Release;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.SampleMessages;
import io.tocsin.it.web.Browser;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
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
}
