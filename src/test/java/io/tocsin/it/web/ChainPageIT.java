package io.tocsin.it.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.tocsin.Slow;
import io.tocsin.it.fleet.FleetBrowser;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The alerts of one fault in a browser. */
@Slow
class ChainPageIT {
    @TempDir
    Path folder;

    @Test
    void groupIsOneRowThatNamesTheSite() throws IOException {
        try (Chain chain = new Chain(folder);
                Browser.Tab tab = Browser.open(chain.tocsin.url() + "/#/now", Browser.Look.WIDE, "ann")) {
            String redis = chain.failTogether();
            chain.site("blog", "unhealthy", "blog");
            chain.firing("component_unhealthy", "blog");
            Page page = tab.page();
            Locator group = page.locator(".alert-row:has(.unfold)");
            Locator blog = page.locator(".alert-row:has-text('team=blog')");

            assertThat(page.locator(".count")).hasText("2");
            assertThat(group.locator(".guess")).containsText("Probably because of it: shop fails, and ");
            assertThat(blog.locator(".guess")).hasText("Probably because Redis is down on db-1");
            assertThat(group.locator("[data-act=ack]")).hasText("Acknowledge all 3 alerts");
            group.locator(".unfold").click();
            assertThat(page.locator(".alert-row.nested")).hasCount(2);
            FleetBrowser.inspect(tab, "chain-list");

            page.evaluate("location.hash = '#/alerts/" + redis + "'");
            assertThat(page.locator(".covers")).containsText("Also covers: shop fails, and ");
            assertThat(page.locator("[aria-labelledby=group-title] a")).hasCount(2);
            FleetBrowser.inspect(tab, "chain-leader");
            page.locator("[aria-labelledby=group-title] a").first().click();
            assertThat(page.locator(".view-header"))
                    .containsText(Pattern.compile(
                            "Probably because\\s*Redis is down on db-1\\s*Grouped with\\s*Redis is down on db-1"));
            FleetBrowser.inspect(tab, "chain-follower");

            page.evaluate("location.hash = '#/now'");
            Browser.acknowledge(group.locator("[data-act=ack]"));
            assertThat(page.locator(".covered")).containsText("shop fails");
            assertThat(chain.tocsin.http().alerts("&state=acknowledged")).hasSize(3);
            FleetBrowser.inspect(tab, "chain-acknowledged");
        }
    }

    @Test
    void failedChecksThatRestateTheChainAreLeftOutButCanBeFound() throws IOException {
        try (Chain chain = new Chain(folder);
                Browser.Tab tab = Browser.open(chain.tocsin.url() + "/#/now", Browser.Look.WIDE, "ann")) {
            chain.redis(0);
            chain.site("shop", "unhealthy", "shop");
            chain.failCheck("db-1", "redis");
            chain.failCheck("shop", "site");
            String redis = chain.firing("redis_down", "db-1");
            chain.link("shop fails");
            chain.time
                    .skipping(Duration.ofMinutes(3))
                    .untilAsserted(() -> assertThat(chain.tocsin.http().alerts("&alert_type=health_check_failed"))
                            .hasSize(2)
                            .allMatch(one -> one.encode().contains("\"restates_cause\":true")));
            Page page = tab.page();

            assertThat(page.locator(".guess")).hasText("Probably because of it: shop fails");
            assertThat(page.locator(".unfold")).hasText("1 more alert");
            assertThat(page.locator(".totals")).not().containsText("consequence");
            page.locator(".unfold").click();
            assertThat(page.locator(".alert-row.nested")).hasCount(1);
            FleetBrowser.inspect(tab, "chain-without-repeats");

            page.locator("#search").fill("type:health_check_failed");
            assertThat(page.locator(".alert-row.nested")).hasCount(3);

            page.evaluate("location.hash = '#/alerts/" + redis + "'");
            assertThat(page.locator(".restating a").first()).isHidden();
            page.locator(".restating summary").click();
            assertThat(page.locator(".restating a").first()).isVisible();
            FleetBrowser.inspect(tab, "chain-repeats");
        }
    }

    @Test
    void alertThatALinkLeavesOutGetsARowOfItsOwn() throws IOException {
        try (Chain chain = new Chain(folder);
                Browser.Tab list = Browser.open(chain.tocsin.url() + "/#/now", Browser.Look.WIDE, "ann")) {
            chain.failTogether();
            chain.site("wiki", "unhealthy", "shop");
            chain.link("wiki");
            assertThat(list.page().locator(".unfold")).hasText("3 more alerts");

            try (Browser.Tab phone = Browser.open(chain.tocsin.url() + chain.link("Redis"), Browser.Look.PHONE, null)) {
                assertThat(phone.page().locator(".covers").last()).containsText("Not included: wiki fails");
                phone.page().locator("button.ack").click();
                assertThat(phone.page().locator(".notice")).containsText("This also covers");
            }
            assertThat(list.page().locator(".count")).hasText("2");
            assertThat(list.page().locator(".alert-row.unhandled .message")).containsText("wiki");
        }
    }
}
