package io.tocsin.it.web;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Page;
import io.tocsin.Release;
import io.tocsin.fake.FakeSmtp;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.SampleMessages;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.platform.clock.RunningClock;
import io.tocsin.record.Excerpt;
import io.tocsin.record.RecordingEntry;
import io.tocsin.record.RecordingFileReader;
import io.tocsin.record.RecordingFolder;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.InflaterOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code why-not --at} on a running appliance, by the API, the command line and the web UI. */
@Release
class LookBackIT {
    private static final String WHY_NOT = "/api/v1/rules/memory%20is%20above/why-not?node=n1";

    @TempDir
    Path folder;

    private EditedRules rules() {
        return EditedRules.only(folder.resolve("rules"), "threshold/memory", "routing/log")
                .withTimes("0s", "1h");
    }

    /** Reports, and returns what the live {@code why-not} says then. */
    private static JsonObject report(LocalAppliance tocsin, double percent) {
        tocsin.http().telemetry(SampleMessages.memory("n1", percent).put("ttl", "1h"));
        JsonObject live = tocsin.http().getOnceNotBusy(WHY_NOT).json();
        // what follows must not happen at the same instant
        await().until(() ->
                tocsin.http().get(WHY_NOT + "&at=" + live.getString("at")).status() == 200);
        return live;
    }

    @Test
    void pastAnswersAreTheLiveOnesAcrossASilenceAReloadAndARestart() throws IOException {
        EditedRules rules = rules();
        try (LocalAppliance tocsin = new LocalAppliance(folder, rules.folder())
                .set("telemetry.record=true")
                .set("rules.watch=false")
                .start()) {
            List<JsonObject> live = new ArrayList<>(List.of(report(tocsin, 71.2), report(tocsin, 90)));
            assertThat(tocsin.run("silence", "add", "node=n1", "--for", "1h", "-m", "new <b>memory</b>", "--by", "ann"))
                    .returns(0, PackagedJar.Result::code);
            live.add(report(tocsin, 91));
            rules.edit("threshold/memory.drl", "usagePercent > limit(85)", "usagePercent > limit(93)");
            assertThat(tocsin.run("reload", "--force")).returns(0, PackagedJar.Result::code);
            live.add(report(tocsin, 92));
            tocsin.stop();
            tocsin.start();
            live.add(report(tocsin, 50));

            assertThat(live.get(2).getString("says")).contains("new <b>memory</b>");
            assertThat(live.get(3).getString("says")).contains("> limit(93)");
            for (JsonObject then : live) {
                JsonObject past = tocsin.http()
                        .get(WHY_NOT + "&at=" + then.getString("at"))
                        .json();
                past.remove("recording");
                past.remove("notes");
                assertThat(past).isEqualTo(then);
            }
            String first = live.get(0).getString("at");
            assertThat(tocsin.run("why-not", "memory is above", "--node", "n1", "--at", first)
                            .out())
                    .contains("from the recording", "did not hold", "is 71.2, 13.8 short", "the rules have changed");
            assertThat(tocsin.http()
                            .callTool("why_not", JsonObject.of("rule", "memory is above", "node", "n1", "at", first))
                            .body())
                    .contains("is 71.2, 13.8 short", "the rules have changed");
            PackagedJar.Result tooEarly = tocsin.run("why-not", "memory is above", "--at", "yesterday 03:10");
            assertThat(tooEarly.code()).isOne();
            assertThat(tooEarly.err()).contains("03:10:00", "the recording reaches back only to");
            assertThat(tocsin.run("status").out()).containsPattern("recording +reaches back .* of 2048 MiB");

            String id = live.get(1)
                    .getJsonArray("attempts")
                    .getJsonObject(0)
                    .getJsonObject("alert")
                    .getString("id");
            Excerpt behind = Excerpt.fromJson(
                    tocsin.http().get("/api/v1/alerts/" + id + "/readings").json());
            assertThat(behind.readings())
                    .filteredOn(one -> "n1".equals(one.node()))
                    .hasSize(5);
            assertThat(behind.gaps())
                    .extracting(Excerpt.Gap::reason)
                    .startsWith(Excerpt.BEFORE_THE_RECORDING, "Tocsin was stopped, or another member had the cluster");
            assertThat(tocsin.http()
                            .get("/api/v1/alerts/" + id + "/readings?before=2d")
                            .status())
                    .isEqualTo(400);

            showsInTheWebUi(tocsin, first, live.get(2).getString("at"));
        }
    }

    private static void showsInTheWebUi(LocalAppliance tocsin, String healthy, String silenced) {
        for (Browser.Look look : List.of(Browser.Look.WIDE, Browser.Look.PHONE)) {
            try (Browser.Tab tab = Browser.open(tocsin.url() + "/#/rules/memory is above 85 percent", look, "ann")) {
                Page page = tab.page();
                page.getByText("Explain, now or in the past").click();
                assertThat(page.locator(".why-not").first()).containsText("is 50, 43 short");
                page.locator("input[name=node]").fill("n1");
                explain(page, silenced);
                assertThat(page.locator(".why-not").first()).containsText("new <b>memory</b>");
                explain(page, healthy);
                assertThat(page.locator("#verdict-title")).hasText("The rule did not hold for n1");
                assertThat(page.locator(".route-names")).containsText("is 71.2, 13.8 short");
                page.screenshot(
                        new Page.ScreenshotOptions().setPath(Path.of("target", "why-not-" + look.name() + ".png")));
                assertThat(Browser.barriers(page)).isEmpty();
                assertThat(tab.complaints()).isEmpty();
                explain(page, "yesterday 03:10");
                assertThat(page.locator("main [role=alert]")).containsText("reaches back only to");
                // the browser reports the status 404
                tab.complaints().clear();
            }
        }
    }

    private static void explain(Page page, String at) {
        page.locator("input[name=at]").fill(at);
        page.locator("[data-act=why-not]").click();
    }

    @Test
    void recordingHasNamesAndOverridesButNoAddressOrKey() throws IOException {
        try (LocalAppliance tocsin =
                new LocalAppliance(folder, rules().folder()).config("""
                        telemetry: {record: true}
                        receivers:
                          chat: {type: slack, url: "http://127.0.0.1:1/services/SECRETPATH"}
                          pager: {type: pagerduty, routing_key: SECRETKEYSECRETKEYSECRETKEY12345}
                        recovery:
                          restart: {command: [/bin/echo, SECRETWORD]}
                        oncall:
                          people:
                            ann: {receivers: [chat], phone: "+436601234567"}
                            bob: {receivers: [pager]}
                          rotas:
                            oncall: {people: [ann, bob], every: 1w, handover: "mon 09:00"}
                        """).start()) {
            report(tocsin, 10);
            PackagedJar.Result override = tocsin.run("oncall", "take", "1h", "--person", "bob");
            assertThat(override.code()).as(override.err()).isZero();
            report(tocsin, 11);
            tocsin.stop();

            List<RecordingEntry> entries = new ArrayList<>();
            StringBuilder text = new StringBuilder();
            for (Path file : RecordingFolder.files(tocsin.data().resolve("recordings"))) {
                text.append(inflated(file));
                try (RecordingFileReader reader = new RecordingFileReader(file)) {
                    for (List<RecordingEntry> some = reader.next(); some != null; some = reader.next()) {
                        entries.addAll(some);
                    }
                }
            }
            assertThat(text)
                    .contains("pager", "ann", "restart")
                    .doesNotContain("SECRET", "6601234567", "127.0.0.1:1", "/bin/echo");
            assertThat(entries)
                    .anyMatch(entry -> entry instanceof RecordingEntry.Reconfigured change
                            && change.settings().recipients().takeovers().stream()
                                    .anyMatch(one -> one.person().equals("bob")));
        }
    }

    @Test
    void errorsThatQuoteAnAddressAreLeftOut() throws Exception {
        Vertx vertx = Vertx.vertx();
        FakeSmtp smtp = FakeSmtp.start(vertx).answer("RCPT", "550 5.1.1 <private@example.org>: no such mailbox");
        EditedRules rules = EditedRules.only(
                        folder.resolve("rules"),
                        "threshold/component",
                        "threshold/health_check",
                        "routing/slack",
                        "recovery/restart_component")
                .withTimes("0s", "1h")
                .edit("recovery/restart_component.drl", "after(\"30s\")", "after(\"0s\")");
        String config = """
                telemetry: {record: true}
                receivers:
                  slack: {type: mail, server: "127.0.0.1:%d", encryption: none, from: t@example.org, to: [private@example.org]}
                recovery:
                  restart-component: {command: [/bin/sh, -c, "echo private-key; exit 1"]}
                """.formatted(smtp.port());
        try (RunningClock time = new RunningClock();
                LocalAppliance tocsin = new LocalAppliance(folder, rules.folder())
                        .config(config)
                        .withClock(time.clock())
                        .start()) {
            tocsin.http()
                    .telemetry(
                            SampleMessages.component("n1", "store", "unhealthy").put("ttl", "1h"));
            String id = tocsin.http().alerts("&node=n1").get(0).getString("id");
            await().untilAsserted(() -> assertThat(
                            tocsin.http().get("/api/v1/alerts/" + id + "/why").body())
                    .contains("private-key"));
            tocsin.config(config.replace("to: [private@example.org]", "to: [private-typo]"));
            assertThat(tocsin.run("reload").code()).isNotZero();
            await().untilAsserted(
                            () -> assertThat(tocsin.http().get("/api/v1/alerts").body())
                                    .contains("private@example.org", "private-typo"));

            // the next file begins with the open alerts and the newest readings
            Path recordings = tocsin.data().resolve("recordings");
            int files = RecordingFolder.files(recordings).size();
            ((ManualClock) time.clock()).advance(Duration.ofMinutes(15));
            await().until(() -> RecordingFolder.files(recordings).size() > files);
            await().untilAsserted(() -> assertThat(
                            inflated(RecordingFolder.files(recordings).get(files)))
                    .contains("receiver:slack", "/configuration", "\\\"outcome\\\":\\\"failed"));
            tocsin.stop();

            for (Path file : RecordingFolder.files(recordings)) {
                assertThat(Pattern.compile(".{0,80}private.{0,20}")
                                .matcher(inflated(file))
                                .results())
                        .extracting(MatchResult::group)
                        .isEmpty();
            }
            PackagedJar.Result replay =
                    tocsin.run("replay", "--rules", rules.folder().toString(), "-o", "json", recordings.toString());
            assertThat(replay.out())
                    .containsPattern("the check receiver:slack of \\S+ fails: the reason is not recorded");
        } finally {
            vertx.close().await();
        }
    }

    /** All frames of a file, read without the product's reader. */
    private static String inflated(Path file) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file)).position(10);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        while (bytes.hasRemaining()) {
            int length = bytes.getInt(bytes.position() + 1);
            try (InflaterOutputStream frame = new InflaterOutputStream(all)) {
                frame.write(bytes.array(), bytes.position() + 13, length);
            }
            bytes.position(bytes.position() + 13 + length);
        }
        return all.toString(StandardCharsets.ISO_8859_1);
    }
}
