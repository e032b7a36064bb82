package io.tocsin.it.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.Appliance;
import io.tocsin.FreePorts;
import io.tocsin.Slow;
import io.tocsin.cli.CliFixture;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.LoadedConfig;
import io.tocsin.config.Overrides;
import io.tocsin.fake.FakeTwilio;
import io.tocsin.it.HttpCaller;
import io.tocsin.platform.clock.ManualClock;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A whole appliance in Vienna on Tuesday, 24 March 2026, at 12:00. Ann is on call until Monday, and summer time begins on Sunday. */
@Slow
class AbsencesTest {
    private static final String ANN = "+436601111111";
    private static final String BOB = "+436602222222";

    @TempDir
    Path folder;

    private final ManualClock clock = new ManualClock(Instant.parse("2026-03-24T11:00:00Z"));
    private final Vertx vertx = Vertx.vertx();
    private final FakeTwilio twilio = new FakeTwilio(vertx, clock::instant);
    private final int port = FreePorts.free();
    private final String url = "http://127.0.0.1:" + port;
    private final HttpCaller http = new HttpCaller(url);
    private LoadedConfig config;
    private Appliance tocsin;

    private void start(boolean notices) throws Exception {
        Path rules = Files.createDirectories(folder.resolve("rules"));
        Files.writeString(
                rules.resolve("oncall_rota.drl"), Files.readString(Path.of("rules/routing/oncall_rota.drl")) + """
                rule "a component is unhealthy" when $c : ComponentHealth(status == HealthStatus.UNHEALTHY)
                then insertLogical(Finding.of("component", $c).critical($c.component() + " is unhealthy")); end
                """);
        Path file =
                Files.writeString(folder.resolve("tocsin.yaml"), twilio.config(url) + """
                time_zone: Europe/Vienna
                telemetry: {default_ttl: 24h, record: false}
                collect: {host: {enabled: false}, checkins: {dump: {cron: "0 3 * * *"}, poll: {cron: "*/10 * * * *"}}}
                oncall:
                  shift_notices: %s
                  rotas: {oncall: {people: [ann, bob], handover: "mon 09:00", from: 2026-03-23}}
                  people:
                    ann: {phone: "%s", ways: [sms]}
                    bob: {phone: "%s", ways: [sms]}
                """.formatted(notices, ANN, BOB));
        Map<String, String> sets = Map.of("http.port", "" + port, "hazelcast.enabled", "false");
        config = ConfigLoader.load(file, sets, Map.of(), new Overrides(rules, folder.resolve("data")));
        tocsin = Appliance.start(config.settings(), clock);
    }

    @AfterEach
    void stop() {
        tocsin.close();
        vertx.close().await();
    }

    /** What a command prints, on both streams. */
    private String run(String... words) {
        CliFixture.Result result = new CliFixture()
                .run(Stream.concat(Stream.of(words), Stream.of("--url", url)).toArray(String[]::new));
        return (result.out() + result.err()).replaceAll("\\s+", " ");
    }

    private List<String> messagesOnceOneHas(String text) {
        await().pollInterval(Duration.ofMillis(50)).until(() -> {
            clock.advance(Duration.ofSeconds(5));
            return twilio.messages().stream().anyMatch(one -> one.body().contains(text));
        });
        return twilio.messages().stream()
                .map(one -> one.to() + " " + one.body())
                .toList();
    }

    @Test
    void colleagueIsToldAndPagedAsTheCalendarAndTheRouteTestSay() throws Exception {
        start(false);
        assertThat(run("oncall", "away", "--until", "2026-03-29", "--by", "ann"))
                .contains("ann is away from 2026-03-24 12:00 CET until 2026-03-30 00:00 CEST")
                .contains("bob is on call in oncall from 2026-03-24 12:00 CET until 2026-03-30 00:00 CEST")
                .doesNotContain("nobody else");
        assertThat(messagesOnceOneHas("(ann is away)"))
                .singleElement()
                .asString()
                .startsWith(
                        BOB
                                + " Tocsin: No open problems, no silences.\nYou are now on call for oncall from now until Mon 30 Mar 00:00 CEST (ann is away).");

        tocsin.close();
        start(false);
        assertThat(run("route", "test", "severity=critical"))
                .contains("oncall (bob)")
                .doesNotContain("ann");
        assertThat(http.get("/api/v1/oncall/calendars/oncall.ics").body())
                .contains("DTSTART:20260324T110000Z\r\nDTEND:20260329T220000Z\r\nSUMMARY:bob is on call");
        http.telemetry(
                JsonObject.of("type", "component_health", "node", "n1", "component", "db", "status", "unhealthy"));
        assertThat(messagesOnceOneHas("db is unhealthy")).hasSize(2).allMatch(one -> one.startsWith(BOB));
    }

    @Test
    void somebodyWhoIsIllIsAwayFromTodayUntilTomorrow() throws Exception {
        start(false);
        assertThat(run("oncall", "away", "--from", "today", "--until", "tomorrow", "--by", "ann"))
                .contains("ann is away from 2026-03-24 12:00 CET until 2026-03-26 00:00 CET");
    }

    @Test
    void gapIsWarnedOfAndMistakesAreRefused() throws Exception {
        start(true);
        assertThat(run("oncall", "away", "--from", "2026-03-28", "--until", "2026-03-26", "--by", "ann"))
                .contains(
                        "would end at 2026-03-27 00:00 CET, which is not after its beginning at 2026-03-28 00:00 CET");
        assertThat(run("oncall", "away", "--until", "2026-03-29 02:30", "--by", "ann"))
                .contains("does not exist");
        assertThat(run("oncall", "away", "--until", "2026-03-26", "--person", "eve"))
                .contains("allowed: ann, bob");

        String id = run("oncall", "away", "--from", "2026-03-26", "--until", "2026-03-27", "--person", "bob", "-q")
                .strip();
        String gap =
                "nobody else is there in oncall from 2026-03-26 00:00 CET until 2026-03-27 00:00 CET, so ann is paged";
        assertThat(run("oncall", "away", "--from", "2026-03-25", "--until", "2026-03-26", "--by", "ann"))
                .contains(gap);
        assertThat(run("oncall")).contains(gap, "ABSENCE PERSON FROM UNTIL BY");
        assertThat(run("route", "test", "severity=critical", "--at", "thu 03:00"))
                .contains("oncall (ann)");
        assertThat(run("oncall", "take", "--from", "2026-03-27", "--until", "2026-03-28", "--person", "bob"))
                .contains("bob is away from 2026-03-26 00:00 CET");

        assertThat(run("oncall", "away", "--end", id)).contains("ended the absence of bob");
        assertThat(run("oncall")).doesNotContain("nobody else");
        assertThat(messagesOnceOneHas("until Fri 27 Mar 00:00 (ann is away)")).anyMatch(one -> one.startsWith(BOB));
    }

    @Test
    void rowThatNamesNobodyElseIsWarnedOf() throws Exception {
        Files.writeString(
                Files.createDirectories(folder.resolve("rules/routing")).resolve("teams.csv"),
                "labels,receivers,escalate\nteam=a,bob,never\nteam=b,bob,ann after 5m\nteam=c,bob,\n");
        start(false);
        run("oncall", "away", "--from", "2026-03-27", "--until", "2026-03-27", "--person", "ann");
        String gap = "teams.csv:%d from 2026-03-%d 00:00 CET until 2026-03-%d 00:00 CET, so bob is paged although away";
        String[] gaps = {gap.formatted(2, 26, 29), gap.formatted(3, 27, 28), gap.formatted(4, 27, 28)};

        assertThat(run("oncall", "away", "--from", "2026-03-26", "--until", "2026-03-28", "--person", "bob"))
                .contains(gaps);
        assertThat(run("oncall")).contains(gaps);
        assertThat(run("route", "test", "severity=critical", "team=b", "--at", "thu 03:00"))
                .contains("fired ann ann/sms")
                .doesNotContain("bob/sms");
    }

    @Test
    void jobWhoseScheduleIsReadInUtcIsWarnedOnce() throws Exception {
        start(false);
        assertThat(config.warnings())
                .filteredOn(one -> one.message().contains("checkins"))
                .singleElement()
                .asString()
                .contains("set collect.checkins.dump.zone");
        assertThat(http.get("/api/v1/checkin/dump").body()).contains("set collect.checkins.dump.zone: Europe/Vienna");
        assertThat(http.get("/api/v1/checkin/dump").body()).isEmpty();
        assertThat(http.get("/api/v1/checkin/poll").body()).isEmpty();
        assertThat(http.get("/api/v1/checkin/a?cron=0+3+*+*+*").body()).contains("add &zone=Europe/Vienna");
        assertThat(http.get("/api/v1/checkin/a?cron=0+3+*+*+*").body()).isEmpty();
        assertThat(http.get("/api/v1/checkin/b?cron=0+3+*+*+*&zone=UTC").body()).doesNotContain("Warning");
    }
}
