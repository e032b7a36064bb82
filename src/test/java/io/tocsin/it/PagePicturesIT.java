package io.tocsin.it;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/**
 * Takes the pictures in {@code docs/images} of a {@link Fleet}: {@code mvn verify -Dit.test=PagePicturesIT -Dtocsin.pictures=true}.
 * With {@code -Dtocsin.pictures.folder=DIR} they go elsewhere.
 */
@EnabledIfSystemProperty(named = "tocsin.pictures", matches = "true")
class PagePicturesIT {
    private static final Path FOLDER =
            PackagedJar.PROJECT.resolve(System.getProperty("tocsin.pictures.folder", "docs/images"));

    @Test
    void takePictures(@TempDir Path home) throws Exception {
        try (Fleet fleet = Fleet.start(home)) {
            playAnAfternoon(fleet);
            String disk =
                    fleet.alerts("state=firing&alert_type=disk_usage").get(0).getString("id");
            Map<String, String> views = Map.of(
                    "now", "now",
                    "alert", "alert/" + disk,
                    "cluster", "nodes",
                    "rules", "rules",
                    "history", "history",
                    "diagnostics", "diagnostics");
            for (Browser.Look look : List.of(
                    Browser.Look.WIDE,
                    Browser.Look.WIDE.inTheDark(),
                    Browser.Look.PHONE,
                    Browser.Look.PHONE.inTheDark())) {
                views.forEach((name, view) -> take(fleet, view, look, name));
            }
        }
    }

    /** A warning comes and goes, a disk fills up, and then the three outages begin. */
    private static void playAnAfternoon(Fleet fleet) {
        FleetServer web = fleet.server("web-3");
        fleet.prometheus.fireHttpErrors(web);
        fleet.pass(Duration.ofMinutes(3));
        fleet.prometheus.resolve("HighErrorRate", web);
        for (int percent = 79; percent <= 96; percent++) {
            fleet.server("db-replica-02").disk(percent);
            fleet.pass(Duration.ofMinutes(1));
        }
        fleet.playThreeOutages();
    }

    private static void take(Fleet fleet, String view, Browser.Look look, String name) {
        try (Browser.Tab tab = FleetBrowser.open(fleet, view, look, "ann")) {
            Page page = tab.page();
            assertThat(page.locator(".connection")).hasText("Live");
            assertThat(page.locator("main .panel").first()).isVisible();
            assertThat(page.locator("main")).not().containsText("Loading");
            // two frames, as charts are drawn after the page
            page.evaluate(PageViewCases.TWO_FRAMES);
            page.screenshot(new Page.ScreenshotOptions()
                    .setPath(FOLDER.resolve(name + "-" + look.name() + ".png"))
                    .setFullPage(look.width() > 600));
        }
    }
}
