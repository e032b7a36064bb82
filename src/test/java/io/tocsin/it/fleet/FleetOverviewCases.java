package io.tocsin.it.fleet;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.tocsin.it.web.Browser;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The overview below the problems of two teams: what is watched, who would be woken, and what comes next. */
class FleetOverviewCases extends FleetCases {
    private static Locator servers(Page page) {
        return page.locator(".servers .tile .tile-name b");
    }

    private static Pattern words(String text) {
        return Pattern.compile(text.replace(" ", "\\s+"), Pattern.DOTALL);
    }

    @Test
    void serversWithAProblemComeFirstAndSitesAndJobsAreNoServers() {
        try (Browser.Tab tab = open("now")) {
            Page page = tab.page();
            // Prometheus and Tocsin's own host count too
            assertThat(page.locator(".servers .overview-head")).containsText("32 in all, 5 with a problem");
            assertThat(page.locator(".servers li:nth-child(-n+5) .troubled")).hasCount(5);
            assertThat(page.locator(".tile[title^='db-primary-01.']")).containsText("Down");
            assertThat(page.locator(".tile[title^='db-replica-02.']")).containsText(words("/var 78 %"));
            assertThat(page.locator(".tile[title^='db-primary-02.']")).containsText("pgbouncer");
            assertThat(page.locator(".sites .tile-name"))
                    .containsText(new Pattern[] {words("blog100 % in \\d min"), words("shop100 % in \\d min")});
            assertThat(page.locator(".sites .probe-strip")).hasCount(2);
            assertThat(page.locator(".jobs .tile-name b")).hasText(new String[] {"backup-db", "sitemap"});
            assertThat(page.locator(".coming")).containsText(words("Certificateshop expires in \\d+ days"));
            assertThat(page.locator(".coming")).containsText(words("db-oncall: ann to bob Mon 21 Dec 09:00"));

            page.locator(".tile[title^='db-replica-02.']").press("Enter");
            assertThat(page.locator("h1")).hasText("db-replica-02" + Fleet.DOMAIN);
        }
    }

    @Test
    void eachRouteSaysWhomItWakes() {
        try (Browser.Tab tab = open("now")) {
            Locator routes = tab.page().locator(".woken-route");
            assertThat(routes).hasCount(4);
            assertThat(routes.nth(0))
                    .containsText(words("^team=web cem by cem-ntfy, sms, call .*Also web-chat. After 15m: dora."));
            assertThat(routes.nth(1)).containsText(words("^team=db env=prod ann by ann-ntfy.*Also db-chat, mail."));
            assertThat(routes.nth(2)).containsText(words("^env=test Nobody. It would reach only the log."));
            assertThat(routes.nth(3)).containsText(words("^Other critical alerts mail Last delivered .*slack"));
        }
    }

    @Test
    void searchAndFilterNarrowProblemsAndOverviewAlike() {
        try (Browser.Tab tab = open("now")) {
            Page page = tab.page();
            page.locator("#search").fill("team=db env=prod");
            assertThat(page.locator(".count")).hasText("1");
            assertThat(servers(page)).hasCount(9);
            assertThat(page.locator(".sites")).hasCount(0);
            assertThat(page.locator(".woken-route")).containsText(new String[] {"ann"});
            assertThat(page.locator(".woken-route")).hasCount(1);

            page.locator("#search").fill("");
            page.locator(".mine").click();
            assertThat(page.locator(".count")).hasText("1");
            assertThat(servers(page)).hasText(new String[] {"db-primary-01"});
        }
    }
}
