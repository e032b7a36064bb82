package io.tocsin.it.fleet;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions.ContainsTextOptions;
import com.microsoft.playwright.options.ScreenshotScale;
import io.tocsin.Slow;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.web.Browser;
import io.tocsin.it.web.PageViewCases;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes the pictures in {@code docs/images} of a {@link Fleet}: {@code mvn verify -Pall -Dit.test=PagePicturesIT -Dtocsin.pictures=true}.
 * With {@code -Dtocsin.pictures.folder=DIR} they go elsewhere.
 */
@EnabledIfSystemProperty(named = "tocsin.pictures", matches = "true")
@Slow
class PagePicturesIT {
    private static final Path FOLDER =
            PackagedJar.PROJECT.resolve(System.getProperty("tocsin.pictures.folder", "docs/images"));

    private static final Browser.Look WIDE = Browser.Look.WIDE;
    private static final Browser.Look QUIET = new Browser.Look(WIDE.width(), 1030, false);
    private static final Map<String, String> PROGRAMS =
            Map.of("db-", "pg_up 1", "web-", "nginx_up 1", "cache-", "redis_up 1", "queue-", "rabbitmq_build_info 1");
    private static final Consumer<Page> AS_IT_OPENS = page -> {};

    @Test
    void takePictures(@TempDir Path home) throws Exception {
        try (Fleet fleet = Fleet.start(home)) {
            playAQuietHour(fleet);
            take(fleet, "now", QUIET, "all-well", AS_IT_OPENS);
            playAnAfternoon(fleet);
            String disk =
                    fleet.alerts("state=firing&alert_type=disk_usage").get(0).getString("id");
            take(
                    fleet,
                    "alert/" + disk,
                    WIDE,
                    "alert",
                    page -> assertThat(page.locator("time-chart")).isVisible());
            take(fleet, "silences", WIDE, "silence", PagePicturesIT::planAReboot);
        }
    }

    /** A warning comes and goes, the shop is deployed, and a disk grows slowly. */
    private static void playAQuietHour(Fleet fleet) {
        PROGRAMS.forEach((prefix, metric) -> fleet.servers().stream()
                .filter(server -> server.name().startsWith(prefix))
                .forEach(server -> server.reports(metric)));
        FleetServer web = fleet.server("web-4");
        fleet.prometheus.fireHttpErrors(web);
        for (int minute = 0; minute < 30; minute++) {
            if (minute == 4) {
                fleet.prometheus.resolve("HighErrorRate", web);
            } else if (minute == 18) {
                fleet.run("change", web.name(), "-m", "deployed shop 1.4");
            }
            fleet.server("db-replica-02").disk(78 + minute * 0.01);
            fleet.pass(Duration.ofMinutes(1));
        }
    }

    /** Prometheus raises a warning, a disk fills up, and then the three outages begin. */
    private static void playAnAfternoon(Fleet fleet) {
        FleetServer web = fleet.server("web-3");
        fleet.prometheus.fireHttpErrors(web);
        fleet.pass(Duration.ofMinutes(3));
        for (int percent = 79; percent <= 96; percent++) {
            fleet.server("db-replica-02").disk(percent);
            fleet.pass(Duration.ofMinutes(1));
        }
        fleet.playThreeOutages();
    }

    private static void planAReboot(Page page) {
        page.locator("[name=matchers]").fill("web");
        for (String node : List.of("web-4", "web-5")) {
            page.locator("[aria-label=Nodes] .chip:has-text('" + node + "')").click();
        }
        page.getByLabel("Tonight at 22:00").check();
        page.getByLabel("1 h").check();
        page.getByLabel("Reason").fill("new kernel");
        assertThat(page.locator(".plan-preview")).containsText("It covers 2 nodes");
    }

    private static void take(Fleet fleet, String view, Browser.Look look, String name, Consumer<Page> prepare) {
        try (Browser.Tab tab = FleetBrowser.open(fleet, view, look, "ann")) {
            Page page = tab.page();
            assertThat(page.locator(".connection")).hasText("Live");
            assertThat(page.locator("main .panel").first()).isVisible();
            // only the visible text counts, as a closed section loads when it is opened
            assertThat(page.locator("main"))
                    .not()
                    .containsText("Loading", new ContainsTextOptions().setUseInnerText(true));
            prepare.accept(page);
            // two frames, as charts are drawn after the page
            page.evaluate(PageViewCases.TWO_FRAMES);
            page.screenshot(new Page.ScreenshotOptions()
                    .setPath(FOLDER.resolve(name + "-" + look.name() + ".png"))
                    .setScale(ScreenshotScale.CSS));
        }
    }
}
