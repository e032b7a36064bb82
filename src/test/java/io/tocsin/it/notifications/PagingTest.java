package io.tocsin.it.notifications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.fake.FakeNtfy;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.SampleMessages;
import io.tocsin.platform.call.Port;
import io.tocsin.platform.clock.ManualClock;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whether a page would arrive, as {@code status} and the API say it. */
class PagingTest {
    @TempDir
    Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final ManualClock clock = new ManualClock(Instant.parse("2026-03-03T12:00:00Z"));
    private final FakeNtfy ntfy = new FakeNtfy(vertx, clock::instant);
    private final FakeNtfy other = new FakeNtfy(vertx, clock::instant);
    private LocalAppliance tocsin;

    private void start(String rows, String more) throws IOException {
        start("labels,receivers", rows, more);
    }

    private void start(String header, String rows, String more) throws IOException {
        Path rules = EditedRules.only(folder.resolve("rules"), "threshold/component", "routing/log")
                .folder();
        Files.writeString(rules.resolve("routing/teams.csv"), header + "\n" + rows);
        tocsin = new LocalAppliance(folder, rules)
                .withClock(clock)
                .config("""
                telemetry: {default_ttl: 24h}
                receivers:
                  phone: {type: webhook, preset: ntfy, url: "%s", ack_topic: second-topic-of-the-test}
                  chat: {type: webhook, preset: ntfy, url: "%s"}
                  late: {type: webhook, preset: ntfy, url: "%2$s-late"}
                oncall:
                  people: {ann: {receivers: [phone, late after 30m]}, bob: {receivers: []}}
                """.formatted(ntfy.url("ann"), other.url("chat")) + more)
                .start();
    }

    @AfterEach
    void stop() {
        tocsin.close();
        vertx.close().await();
    }

    private void watch(String team, String status) {
        tocsin.http()
                .telemetry(SampleMessages.component(team.replaceAll("\\W", "") + "-1", "disk", status)
                        .put("labels", JsonObject.of("team", team)));
    }

    private JsonArray problems() {
        return tocsin.http().getOnceNotBusy("/api/v1/paging").json().getJsonArray("problems");
    }

    private void eventually(ThrowingRunnable assertion) {
        await().untilAsserted(() -> {
            clock.advanceUnlessDue(Duration.ofSeconds(1), Port.class);
            assertion.run();
        });
    }

    @Test
    void routeToTheLogIsAProblemUnlessItsRowSaysNobody() throws IOException {
        start("team=db,ann\nteam=lab,nobody\n", "");
        watch("lab", "healthy");
        assertThat(problems()).containsExactly("A critical alert would reach only the log.");

        watch("db", "healthy");
        assertThat(problems()).isEmpty();
        assertThat(tocsin.run("status").out()).contains("would arrive  ann", "There is no watchdog");

        watch("web shop", "healthy");
        assertThat(problems()).containsExactly("A critical alert with team=\"web shop\" would reach only the log.");
        assertThat(tocsin.run("status").out())
                .contains("would reach only the log")
                .doesNotContain("would arrive");
    }

    @Test
    void whoIsNextShowsHoweverLateThatIs() throws IOException {
        start("labels,receivers,escalate", """
                team=db,ann,ann after 5m; log after 10m; chat after 4h
                team=web,ann,chat after 5m; late after 10m every 5m
                """, "");
        watch("db", "healthy");
        watch("web", "healthy");
        JsonArray routes = tocsin.http().getOnceNotBusy("/api/v1/paging").json().getJsonArray("routes");
        assertThat(List.of(routes.getJsonObject(0), routes.getJsonObject(1)))
                .map(route -> route.getJsonArray("next").getJsonObject(0))
                .map(next -> next.getString("name") + " after " + next.getString("after"))
                .containsExactly("chat after 4h", "chat after 5m");
    }

    @Test
    void jobThatHasNeverRunUsesItsRoute() throws IOException {
        start(
                "team=db,ann\n",
                "collect: {checkins: {backup: {every: 1h, labels: {team: ops}}, dump: {every: 1h, node: db-1}}}\nwatchdog: {url: '"
                        + other.url("beat") + "'}");
        watch("db", "healthy");
        assertThat(problems()).containsExactly("A critical alert with team=ops would reach only the log.");
        assertThat(tocsin.run("status").out()).contains("team=ops").doesNotContain("no watchdog");
    }

    @Test
    void stoppedServerIsAProblemOnlyForTheRouteThatItLeavesWithNobody() throws IOException {
        start("team=db,ann chat\nteam=web,phone chat\n", "");
        watch("db", "healthy");
        watch("web", "healthy");
        assertThat(problems()).isEmpty();

        ntfy.stop();
        eventually(() -> assertThat(problems())
                .singleElement()
                .asString()
                .startsWith("A critical alert with team=db may not reach ann, as phone is disconnected: "));
    }

    @Test
    void chatDoesNotMakeUpForAPersonWithoutAContactMethod() throws IOException {
        start("team=db,bob chat\n", "");
        watch("db", "healthy");
        assertThat(problems()).containsExactly("A critical alert may not reach bob (has no receiver).");
    }

    @Test
    void receiverThatRefusesIsAProblem() throws IOException {
        start("team=web,chat\n", "");
        other.allow(request -> false);
        watch("web", "unhealthy");
        eventually(() -> assertThat(problems())
                .singleElement()
                .asString()
                .contains("may not reach anybody, as chat fails", "403"));
    }

    @Test
    void silenceOfTheOnlyTeamShowsAtOnce() throws IOException {
        start("team=db,ann\n", "");
        watch("db", "healthy");
        assertThat(problems()).isEmpty();
        assertThat(tocsin.run("silence", "add", "--by", "ann", "team=db", "--for", "1h", "--message", "move"))
                .satisfies(result -> assertThat(result.code()).as(result.err()).isZero());
        assertThat(problems()).containsExactly("A critical alert would be silenced.");

        clock.advance(Duration.ofHours(1));
        assertThat(problems()).isEmpty();
    }

    @Test
    void silenceThatBeginsInTheSecondOfATestShowsInTheNext() throws IOException {
        start("team=db,ann\n", "");
        watch("db", "healthy");
        clock.advance(Duration.ofMillis(400));
        assertThat(tocsin.run("silence", "add", "--by", "ann", "team=db", "--for", "1h", "--message", "move"))
                .satisfies(result -> assertThat(result.code()).as(result.err()).isZero());
        problems();

        clock.advance(Duration.ofSeconds(1));
        assertThat(problems()).containsExactly("A critical alert would be silenced.");
    }

    @Test
    void maintenanceShowsWhenItBeginsAndUntilItEnds() throws IOException {
        start(
                "team=db,ann\n",
                "maintenance: {move: {days: [tue], from: '12:10', until: '12:30', zone: UTC, matchers: [team=db]}}");
        watch("db", "healthy");
        assertThat(problems()).isEmpty();
        clock.advance(Duration.ofMinutes(11));
        assertThat(problems()).containsExactly("A critical alert would be silenced.");
        clock.advance(Duration.ofMinutes(21));
        assertThat(problems()).isEmpty();
    }

    @Test
    void endOfHoursInTheZoneOfARowShowsWithinMinutes() throws IOException {
        start("team=db,ann\n", "");
        Files.writeString(
                folder.resolve("rules/routing/teams.csv"),
                "labels,hours,zone,receivers\nteam=db,mon-fri 09:00-13:10,Europe/Vienna,ann\n");
        assertThat(tocsin.http()
                        .post("/-/reload", "application/json", new byte[0])
                        .status())
                .isEqualTo(200);
        watch("db", "healthy");
        assertThat(problems()).isEmpty();

        clock.advance(Duration.ofMinutes(13));
        assertThat(problems()).containsExactly("A critical alert would reach nobody for 19h47m.");
    }

    @Test
    void editedRowShowsAtOnce() throws IOException {
        start("team=db,ann\n", "");
        watch("db", "healthy");
        assertThat(problems()).isEmpty();
        Files.writeString(folder.resolve("rules/routing/teams.csv"), "labels,receivers\nteam=web,ann\n");
        assertThat(tocsin.http()
                        .post("/-/reload", "application/json", new byte[0])
                        .status())
                .isEqualTo(200);
        assertThat(problems()).containsExactly("A critical alert would reach only the log.");
    }
}
