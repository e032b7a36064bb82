package io.tocsin.it.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import io.tocsin.Slow;
import io.tocsin.fake.ChatContract;
import io.tocsin.fake.FakeChat;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.fleet.FleetBrowser;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.platform.clock.RunningClock;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Maintenance takes longer than planned, and is reviewed afterwards. Each alert that is not silenced rings a phone. */
@Slow
class EditedSilencesIT {
    @TempDir
    Path home;

    private final RunningClock time = new RunningClock();
    private final Vertx vertx = Vertx.vertx();
    private final FakeChat phone = FakeChat.start(vertx, time.clock()::instant, ChatContract.NTFY);
    private LocalAppliance tocsin;

    @BeforeEach
    void start() throws IOException {
        Path rules = Files.createDirectories(home.resolve("rules"));
        Files.writeString(rules.resolve("own.drl"), """
                import io.tocsin.model.*;
                rule "it is bad"
                when $m : Metric(value > 0)
                then insertLogical(Finding.of($m.name(), $m).critical($m.name() + " is bad")); end
                rule "it rings"
                when $a : Alert(state != AlertState.PENDING)
                then insertLogical(new Route($a.id(), "phone")); end
                """);
        tocsin = new LocalAppliance(home, rules)
                .withClock(time.clock())
                .config("""
                        rehearse: false
                        telemetry: {default_ttl: 1d}
                        receivers: {phone: {type: webhook, preset: ntfy, url: "%s"}}
                        """.formatted(phone.url()))
                .start();
    }

    @AfterEach
    void stop() {
        tocsin.close();
        time.close();
        vertx.close().await();
    }

    private String fail(String cluster, String node) {
        tocsin.http()
                .telemetry(
                        JsonObject.of("type", "metric", "cluster", cluster, "node", node, "name", "disk", "value", 1));
        return await().until(
                        () -> tocsin.http().alerts("&state=firing&cluster=" + cluster + "&node=" + node),
                        found -> !found.isEmpty())
                .get(0)
                .getString("id");
    }

    private JsonObject silence(String... words) {
        PackagedJar.Result result = tocsin.run(Stream.of(List.of("silence"), List.of(words), List.of("-o", "json"))
                .flatMap(List::stream)
                .toArray(String[]::new));
        assertThat(result.code()).as(result.all()).isZero();
        return new JsonObject(result.out());
    }

    private JsonObject listed(int place) {
        return silence("list", "--expired").getJsonArray("silences").getJsonObject(place);
    }

    private void passTo(Instant at) {
        ((ManualClock) time.clock()).advance(Duration.between(time.clock().instant(), at));
    }

    private String history(String alertId) {
        return tocsin.http().get("/api/v1/alerts/" + alertId + "/history").body();
    }

    @Test
    void nobodyIsPagedUntilTheLastEnd() {
        String planned = silence("add", "node=db-1", "--from", "tomorrow 22:00", "--for", "1h", "-m", "new disks")
                .getString("id");
        Instant begin = time.clock().instant().plusSeconds(300);
        silence("edit", planned, "--from", begin.toString(), "--for", "2m");
        Instant end = silence("extend", planned, "--for", "1m").getInstant("ends_at");
        assertThat(Duration.between(begin, end).plusMillis(1).toSeconds()).isEqualTo(180);
        passTo(begin);
        List<String> alerts = List.of(fail("east", "db-1"), fail("west", "db-1"));

        assertThat(silence("extend", planned.substring(0, 8), "--for", "2m").getString("id"))
                .isEqualTo(planned);
        tocsin.restartAsAfterACrash();
        passTo(end.plusSeconds(15));
        JsonObject wider = silence("edit", planned, "node=~db-1|db-2");
        assertThat(wider.getString("comment")).isEqualTo("new disks");
        assertThat(wider.getInstant("ends_at")).isEqualTo(end.plusSeconds(120));
        fail("west", "db-2");
        // as amtool silence update does
        String path = "/api/v2/silence/" + wider.getString("id");
        JsonObject update = tocsin.http()
                .get(path)
                .json()
                .put("endsAt", end.plusSeconds(240).toString());
        assertThat(tocsin.http().post("/api/v2/silences", update).json().getString("silenceID"))
                .isEqualTo(wider.getString("id"));
        passTo(end.plusSeconds(150));
        assertThat(phone.received()).isEmpty();
        assertThat(alerts)
                .allSatisfy(id ->
                        assertThat(history(id)).contains("silenced by").doesNotContain("is over", "no longer matches"));

        passTo(end.plusSeconds(235));
        time.skipping(Duration.ofMinutes(1)).until(() -> !phone.received().isEmpty());
        assertThat(time.clock().instant()).isAfter(end.plusSeconds(240));
        assertThat(alerts).allSatisfy(id -> await().until(() -> history(id).contains("is over")));
    }

    @Test
    void silencesAreExtendedEditedAndCancelledInTheWebUi() {
        JsonObject first = silence("add", "node=~db-1|db-2", "--for", "1h", "-m", "new disks", "--by", "carol");
        JsonObject planned = silence(
                "add", "node=web-1", "--from", "tomorrow 22:00", "--for", "2h", "-m", "new kernel", "--by", "carol");
        Instant end = first.getInstant("ends_at");
        String alert = fail("default", "db-1");
        try (Browser.Tab tab = Browser.open(tocsin.url() + "/#/alert/" + alert, Browser.Look.PHONE, "ann")) {
            Page page = tab.page();
            assertThat(page.locator("[data-act=extend]")).isVisible();
            FleetBrowser.inspect(tab, "silence-of-an-alert");
            page.locator("[data-act=extend]").press("Enter");
            page.locator("dialog [value='2h']").check();
            FleetBrowser.inspect(tab, "silence-extend");
            page.locator("dialog .primary").press("Enter");
            assertThat(page.locator(".silence-result")).containsText("Silenced until");
            assertThat(listed(0).getInstant("ends_at")).isEqualTo(end.plusSeconds(7200));

            page.evaluate("location.hash = '#/silences'");
            page.locator("[name=comment]").fill("a draft");
            row(page, "new disks").locator("[data-act=edit]").press("Enter");
            assertThat(page.locator(".chosen .chip")).hasText(new String[] {"db-1 ×", "db-2 ×"});
            page.locator("[name=matchers]").fill("node=db-3");
            assertThat(page.locator(".plan-preview")).containsText("1 of 1 open alert");
            FleetBrowser.inspect(tab, "silence-edit");
            page.locator("[data-act=silence]").press("Enter");
            assertThat(page.locator("[name=comment]")).hasValue("a draft");
            assertThat(listed(0).getJsonArray("matchers")).containsExactly("node=~\"db-1|db-2|db-3\"");
            assertThat(listed(0).getInstant("ends_at")).isEqualTo(end.plusSeconds(7200));

            silence("expire", planned.getString("id"), "--by", "bob");
            page.reload();
            assertThat(row(page, "new kernel")).containsText("cancelled by bob");
            assertThat(row(page, "new kernel").locator("[data-label=from]")).containsText((String)
                    page.evaluate("at => new Date(at).toTimeString().slice(0, 5)", planned.getString("starts_at")));
            FleetBrowser.inspect(tab, "silence-list");
        }
        assertThat(listed(1).getString("planned_ends_at")).isEqualTo(planned.getString("ends_at"));
        assertThat(tocsin.run("silence", "list", "--expired").out())
                .containsPattern("expired .* by bob .* 22:00 UTC .* 00:00 UTC +carol");
        assertThat(phone.received()).isEmpty();
    }

    private static Locator row(Page page, String text) {
        return page.locator("tr", new Page.LocatorOptions().setHasText(text));
    }

    @Test
    void statisticsEndWithTheirPeriodAndAreExported() throws IOException {
        tocsin.run("ack", fail("default", "db-1"));
        await().untilAsserted(() -> assertThat(tocsin.run("report", "--since", "1d", "--csv", "notifications")
                        .out())
                .containsPattern("^receiver,messages,delivered,pending,skipped,failed\\s(?s).*phone,[12],"));
        try (Browser.Tab tab = Browser.open(tocsin.url() + "/#/history?part=statistics", Browser.Look.WIDE, "ann")) {
            Page page = tab.page();
            Locator fired = page.locator(".total b").first();
            assertThat(fired).hasText("1");
            FleetBrowser.inspect(tab, "history-statistics");
            Path csv = page.waitForDownload(
                            () -> page.getByLabel("CSV of the statistics").press("Enter"))
                    .path();
            assertThat(Files.readString(csv))
                    .containsPattern("rule,it is bad,1,0,\\d+,\r\n")
                    .isEqualTo(tocsin.run("report", "--since", "7d", "--csv", "statistics")
                            .out());

            page.locator("button:text-is('Last week')").press("Enter");
            assertThat(fired).hasText("0");
        }
    }
}
