package io.tocsin.it.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tocsin.Slow;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The manual in a browser, behind a proxy that serves Tocsin below a path. */
@Slow
class ManualPageIT {
    private static final String PREFIX = "/tocsin";

    @Test
    void manualIsReadAndSearchedAtBothWidthsAlsoInTheDark(@TempDir Path home) throws IOException {
        Path rules = EditedRules.only(home.resolve("rules"), "threshold/memory", "routing/log")
                .folder();
        HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        try (LocalAppliance tocsin = new LocalAppliance(home, rules).start()) {
            proxy.createContext(PREFIX + "/", exchange -> forward(exchange, tocsin.url()));
            proxy.start();
            String address = "http://127.0.0.1:" + proxy.getAddress().getPort() + PREFIX + "/";
            for (Browser.Look look : List.of(
                    Browser.Look.WIDE,
                    Browser.Look.WIDE.inTheDark(),
                    Browser.Look.PHONE,
                    Browser.Look.PHONE.inTheDark())) {
                try (Browser.Tab tab = Browser.open(address + "#/silences", look, "ann")) {
                    readAndSearch(tab.page(), look, address);
                    Assertions.assertThat(tab.complaints()).isEmpty();
                }
            }
        } finally {
            proxy.stop(0);
        }
    }

    private static void readAndSearch(Page page, Browser.Look look, String address) {
        if (look.width() < Browser.Look.WIDE.width()) {
            page.locator(".menu-button").click();
        }
        page.locator(".header a:text-is('Help')").click();
        assertThat(page.locator("h1")).hasText("Silence an alert");
        page.waitForFunction("() => document.querySelector('.manual img').naturalWidth > 0");
        inspect(page, look, "page");

        page.keyboard().press("/");
        page.keyboard().type("gotify");
        assertThat(page.locator(".manual-hits a").first()).hasText("Get alerts on your phone › Gotify");
        inspect(page, look, "search");
        page.locator(".manual-hits a").first().click();
        assertThat(page.locator("h2:text-is('Gotify')")).isInViewport();
        assertThat(page.locator("h2:text-is('Gotify')")).isFocused();

        page.locator(".manual nav a:text-is('Default alerts')").click();
        assertThat(page.locator("h1")).hasText("Default alerts");
        assertThat(page.locator("h1")).isInViewport();
        page.locator(".manual td a:has-text('redis_logins_refused')").scrollIntoViewIfNeeded();
        screenshot(page, look, "table");
        page.locator(".manual td a:has-text('redis_logins_refused')").click();
        assertThat(page.locator("[data-section=redis_logins_refused]")).isInViewport();

        page.navigate(address + "#/manual/guides/labels?section=share-a-server-between-two-teams");
        assertThat(page.locator("[data-section=share-a-server-between-two-teams]"))
                .isInViewport();

        String markup = "<img src=x onerror=alert(1)>";
        page.locator("#search").fill(markup);
        assertThat(page.locator("h1")).containsText(markup);
        assertThat(page.locator(".manual img")).hasCount(0);

        page.navigate(address + "#/manual/../../pom.xml");
        assertThat(page.locator(".manual article")).containsText("The manual has no page");
        page.locator(".manual nav a:text-is('Contents')").click();
        assertThat(page.locator("h1")).hasText("The Tocsin manual");
        inspect(page, look, "contents");

        assertThat(page.locator(".manual nav ol a").last()).hasText("Troubleshooting");
        page.locator(".manual nav ol a").first().click();
        assertThat(page.locator("h1")).hasText("Install and run Tocsin");
        page.locator(".manual article a").last().click();
        assertThat(page.locator(".manual nav ol a[aria-current]")).hasText("First steps");
    }

    private static void inspect(Page page, Browser.Look look, String name) {
        screenshot(page, look, name);
        Assertions.assertThat(Browser.barriers(page)).isEmpty();
        Assertions.assertThat(page.evaluate("document.documentElement.scrollWidth <= innerWidth"))
                .as("%s fits the window", name)
                .isEqualTo(true);
    }

    private static void screenshot(Page page, Browser.Look look, String name) {
        if (Boolean.getBoolean("tocsin.screenshots")) {
            Path file = Path.of("target/screenshots/manual-" + name + "-" + look.name() + ".png");
            page.screenshot(new Page.ScreenshotOptions().setPath(file));
        }
    }

    /** Strips the prefix. The live stream would never end, so it is refused and the web UI polls. */
    private static void forward(HttpExchange exchange, String tocsin) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().toString().substring(PREFIX.length());
            if (path.startsWith("/api/v1/stream")) {
                exchange.sendResponseHeaders(404, -1);
                return;
            }
            HttpURLConnection response =
                    (HttpURLConnection) URI.create(tocsin + path).toURL().openConnection();
            int status = response.getResponseCode();
            for (String header : List.of("Content-Type", "Content-Security-Policy")) {
                exchange.getResponseHeaders().set(header, response.getHeaderField(header));
            }
            exchange.sendResponseHeaders(status, 0);
            try (InputStream body = status < 400 ? response.getInputStream() : response.getErrorStream()) {
                body.transferTo(exchange.getResponseBody());
            }
        }
    }
}
