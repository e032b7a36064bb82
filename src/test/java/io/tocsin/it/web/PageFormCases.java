package io.tocsin.it.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import io.tocsin.fake.FakeNtfy;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.fleet.FleetBrowser;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A colleague pages the rota from a phone, at a site whose rules route nothing. */
class PageFormCases {
    @TempDir
    Path folder;

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void stop() {
        vertx.close().await();
    }

    @Test
    void authorSeesWhoWasNotifiedAndWhoHasAcknowledged() {
        String config = """
                receivers: {ann-phone: {type: webhook, preset: ntfy, url: "%s"}}
                oncall: {people: {ann: {receivers: [ann-phone]}}, rotas: {oncall: {people: [ann]}}}
                """.formatted(new FakeNtfy(vertx, () -> Instant.EPOCH).url("ann"));
        Path rules =
                EditedRules.only(folder.resolve("rules"), "threshold/memory").folder();
        try (LocalAppliance tocsin =
                        new LocalAppliance(folder, rules).config(config).start();
                Browser.Tab tab = Browser.open(tocsin.url() + "/#/oncall", Browser.Look.PHONE, "sam")) {
            Page page = tab.page();
            page.click("[data-act=open-page]");
            page.fill(".page-form textarea", "<b>Customers</b> cannot pay");
            FleetBrowser.inspect(tab, "page-form");
            page.dblclick("[data-act=page]");

            assertThat(page.locator(".page-result")).containsText("Sent to ann-phone");
            assertThat(page.locator(".page-result")).containsText("<b>Customers</b> cannot pay");
            List<JsonObject> pages = tocsin.http().alerts("&alert_type=manual_page");
            assertThat(pages).hasSize(1);
            tocsin.run("ack", pages.get(0).getString("id"), "--by", "ann");
            assertThat(page.locator(".page-result")).containsText("Acknowledged by ann.");
            FleetBrowser.inspect(tab, "page-result");
        }
    }
}
