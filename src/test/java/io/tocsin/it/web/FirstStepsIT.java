package io.tocsin.it.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Page;
import com.sun.net.httpserver.HttpServer;
import io.tocsin.Slow;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the web UI tells a new user to do next. */
@Slow
class FirstStepsIT {
    private static final byte[] PAGE =
            "node_systemd_unit_state{name=\"redis.service\",state=\"active\"} 1\n".getBytes(StandardCharsets.UTF_8);

    @Test
    void emptyPageSaysHowToBeginAndANodeSaysWhatRunsUnwatched(@TempDir Path home) throws IOException {
        HttpServer exporter = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        exporter.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, PAGE.length);
                exchange.getResponseBody().write(PAGE);
            }
        });
        exporter.start();
        Path rules = EditedRules.only(home.resolve("rules"), "threshold/memory", "routing/log", "routing/slack")
                .folder();
        String config = "collect: {scrape: {node: {targets: [\"127.0.0.1:%d\"], every: 1s}}, host: {node: db-1}}\n"
                .formatted(exporter.getAddress().getPort());
        try (LocalAppliance tocsin =
                        new LocalAppliance(home, rules).config(config).start();
                Browser.Tab tab = Browser.open(tocsin.url(), Browser.Look.PHONE, null)) {
            Page page = tab.page();
            assertThat(page.locator(".first-steps")).containsText("./tocsin add web-1");
            assertThat(page.locator(".first-steps")).containsText("./tocsin add ntfy");

            tocsin.config(config + "receivers: {slack: {url: \"" + tocsin.url() + "/unused\"}}\n")
                    .run("reload");
            page.reload();
            assertThat(page.locator(".first-steps")).containsText("./tocsin add web-1");
            assertThat(page.locator(".first-steps")).not().containsText("ntfy");

            page.navigate(tocsin.url() + "/#/node/db-1");
            assertThat(page.locator(".unwatched"))
                    .containsText(
                            "Redis runs here, and nothing watches it: sudo apt install prometheus-redis-exporter");
        } finally {
            exporter.stop(0);
        }
    }
}
