package io.tocsin.collect.alertmanager;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.bus.Decoded;
import io.tocsin.bus.Limits;
import io.tocsin.collect.MappingSettings;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.Severity;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.port.Command;
import io.tocsin.record.PackedTelemetry;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** From the requests of Prometheus servers and other senders to the alerts of a monitor, by a clock that is set. */
class PostedAlertsTest {
    private static RuleSet rules;

    private final MonitorFixture fixture = new MonitorFixture(rules);
    private final Prometheus a = new Prometheus("a:9090", 0);
    private final Prometheus b = new Prometheus("b:9090", 20);
    private final List<Prometheus> servers = new ArrayList<>(List.of(a, b));
    private List<AlertPayload> members = List.of(member());
    private Map<String, Alert> open = Map.of();
    private int second;

    /** What became of the alerts, such as {@code 60 DiskFull fired}. */
    private final List<String> story = new ArrayList<>();

    @BeforeAll
    static void compile() throws Exception {
        rules = MonitorFixture.rules("""
                rule "external"
                when
                    $e : ExternalAlert()
                then
                    insertLogical(Finding.of($e.alertType(), $e).severity($e.severity(), $e.message()).context($e.context()));
                end
                rule "silent"
                when
                    $s : Source(check == null, silent)
                then
                    insertLogical(Finding.of("silent " + $s.node(), $s).warning("no word"));
                end
                rule "heartbeat has ended"
                when
                    $c : HealthCheck(result == CheckResult.FAIL)
                then
                    insertLogical(Finding.of("no heartbeat", $c).warning("ended"));
                end
                """);
    }

    @AfterAll
    static void discard() {
        rules.close();
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private static AlertPayload member() {
        return new AlertPayload(MappingSettings.DEFAULT, new SeverityWords(), Limits.DEFAULT, Set.of("Watchdog"));
    }

    /**
     * Sends as Prometheus does: at an interval each alert that fires, valid for four minutes, and each that has
     * ended within the last 15 minutes.
     */
    private final class Prometheus {
        private final String address;
        private final int phase;
        private final Map<String, Boolean> conditions = new LinkedHashMap<>();
        private final Map<String, Instant> firedAt = new HashMap<>();
        private final Map<String, Instant> endedAt = new HashMap<>();
        private int clockAhead;
        private int every = 60;

        Prometheus(String address, int phase) {
            this.address = address;
            this.phase = phase;
        }

        void finds(String... alerts) {
            conditions.replaceAll((name, holds) -> false);
            List.of(alerts).forEach(name -> conditions.put(name, true));
        }

        /** It forgets its alerts, and sends nothing until it finds others. */
        void stop() {
            conditions.clear();
            firedAt.clear();
            endedAt.clear();
        }

        JsonArray evaluate() {
            Instant now = at(second + clockAhead);
            JsonArray alerts = new JsonArray();
            conditions.forEach((name, holds) -> {
                if (holds && (endedAt.remove(name) != null || !firedAt.containsKey(name))) {
                    firedAt.put(name, now);
                }
                Instant end = holds ? now.plusSeconds(240) : endedAt.computeIfAbsent(name, any -> now);
                if (end.plusSeconds(900).isAfter(now)) {
                    alerts.add(alert(name)
                            .put("startsAt", firedAt.get(name).toString())
                            .put("endsAt", end.toString())
                            .put("generatorURL", "http://" + address + "/graph?g0.expr=up"));
                }
            });
            return alerts;
        }
    }

    private static JsonObject alert(String name) {
        return new JsonObject()
                .put("labels", new JsonObject().put("alertname", name).put("instance", "n1:9100"));
    }

    /** Goes on up to a second, which is left out. */
    private void runUntil(int end) {
        for (; second < end; second += 10) {
            put(List.of());
            for (Prometheus server : servers) {
                if (second % server.every == server.phase) {
                    post(server.evaluate());
                }
            }
        }
    }

    private void post(JsonArray alerts) {
        members.forEach(member -> put(accepted(member.alerts(alerts.toBuffer(), at(second + 0.1)))));
    }

    private void webhook(String sender, JsonObject alert) {
        JsonObject body =
                new JsonObject().put("externalURL", "http://" + sender).put("alerts", JsonArray.of(alert));
        put(accepted(members.get(0).webhook(body.toBuffer(), at(second + 0.1))));
    }

    private static List<Telemetry> accepted(Decoded decoded) {
        assertThat(decoded.rejected()).isEmpty();
        return decoded.accepted();
    }

    private void put(List<Telemetry> batch) {
        fixture.put(second + 0.1, batch);
        Map<String, Alert> present = new LinkedHashMap<>();
        fixture.alerts().forEach(alert -> present.put(alert.id(), alert));
        open.forEach((id, alert) -> tell(alert, present.containsKey(id) ? null : "resolved"));
        present.forEach((id, alert) -> tell(
                alert,
                !open.containsKey(id) ? "fired" : alert.stale() && !open.get(id).stale() ? "stale" : null));
        open = present;
    }

    private void tell(Alert alert, String change) {
        if (change != null) {
            story.add(second + " " + alert.alertType() + " " + change);
        }
    }

    /** Tocsin is killed and starts again; at a takeover, the new owner also has the latest readings. */
    private void restart(boolean takeover) {
        byte[] replicated = PackedTelemetry.of(fixture.monitor().session().readings());
        members = List.of(member());
        fixture.restart(second);
        if (takeover) {
            fixture.put(second, PackedTelemetry.read(replicated));
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 600", "-150, 0, 600", "-360, 60, 600", "-86400, 60, 600", "360, 0, 660", "86400, 0, 660"})
    void alertFiresAndEndsWhateverTheClockOfItsSender(int ahead, int fired, int resolved) {
        members = List.of(member(), member());
        a.clockAhead = ahead;
        a.finds("DiskFull", "Watchdog");
        runUntil(600);
        a.finds("Watchdog");
        runUntil(3600);

        assertThat(story).containsExactly(fired + " DiskFull fired", resolved + " DiskFull resolved");
    }

    /** After four repetitions, the end is the {@code endsAt} of the first message. */
    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5, 6, 8})
    void alertOfAClockThatIsBehindEndsAfterAnyNumberOfRepetitions(int repetitions) {
        a.clockAhead = -360;
        a.finds("DiskFull");
        runUntil(repetitions * 60);
        a.finds();
        runUntil(1800);

        assertThat(story).containsExactly("60 DiskFull fired", repetitions * 60 + " DiskFull resolved");
    }

    /**
     * Its end is before, at or after the last {@code endsAt} that Tocsin has seen. One in the future that is no step back cannot
     * be told from an alert that a script sends with a fixed end, so it counts when it has passed.
     */
    @ParameterizedTest
    @CsvSource({
        "-360, 420, 420",
        "-360, 480, 480",
        "-360, 540, 600",
        "0, 480, 480",
        "0, 540, 600",
        "360, 420, 480",
        "360, 540, 900"
    })
    void endCountsAfterLostRepetitions(int ahead, int end, int resolved) {
        a.clockAhead = ahead;
        a.finds("DiskFull");
        runUntil(300);
        second = end;
        a.finds();
        runUntil(3600);

        assertThat(story).contains(resolved + " DiskFull resolved");
        assertThat(story).filteredOn(line -> line.endsWith("DiskFull fired")).hasSize(1);
    }

    @Test
    void furtherAlertOfAClockThatIsBehindFiresAtOnce() {
        a.clockAhead = -360;
        a.finds("Watchdog");
        runUntil(300);
        a.finds("Watchdog", "DiskFull");
        runUntil(360);
        assertThat(fixture.alert("DiskFull").since()).isEqualTo(at(300.1));
        a.finds("Watchdog");
        runUntil(1800);

        assertThat(story).containsExactly("300 DiskFull fired", "360 DiskFull resolved");
    }

    @Test
    void alertThatIsRepeatedEveryTwoMinutesIsStaleAtItsEndsAt() {
        a.every = 120;
        a.finds("DiskFull");
        runUntil(600);
        a.stop();
        runUntil(1800);

        assertThat(story)
                .containsExactlyInAnyOrder("0 DiskFull fired", "720 DiskFull stale", "720 silent a:9090 fired");
    }

    @ParameterizedTest
    @ValueSource(ints = {-130, -180, -230})
    void alertWhoseEndsAtPassesBeforeItsFirstRepetitionStays(int ahead) {
        Prometheus otherGroup = new Prometheus("a:9090", 0);
        servers.add(otherGroup);
        otherGroup.every = 10;
        otherGroup.clockAhead = ahead;
        otherGroup.finds("Other");
        a.every = 120;
        a.clockAhead = ahead;
        a.finds("DiskFull");
        runUntil(900);

        assertThat(story).filteredOn(line -> line.contains("DiskFull")).containsExactly("0 DiskFull fired");
    }

    @Test
    void clockThatFallsBehindChangesNothing() {
        a.finds("DiskFull", "Watchdog");
        for (int minute = 1; minute < 100; minute++) {
            runUntil(minute * 60);
            a.clockAhead -= 4;
        }
        assertThat(story).containsExactly("0 DiskFull fired");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restartOfTocsinEndsNoAlertOfAClockThatIsBehind(boolean takeover) {
        a.clockAhead = -360;
        a.finds("DiskFull", "Old");
        runUntil(300);
        a.finds("DiskFull");
        runUntil(600);
        restart(takeover);
        runUntil(1800);

        assertThat(story)
                .filteredOn(line -> !line.endsWith("stale"))
                .containsExactlyInAnyOrder("60 DiskFull fired", "60 Old fired", "300 Old resolved");
        assertThat(fixture.alert("DiskFull").stale()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void prometheusThatStartsWithAWrongClockKeepsItsAlert(boolean withTocsin) {
        a.finds("DiskFull");
        runUntil(300);
        a.stop();
        a.clockAhead = -3600;
        a.finds("DiskFull");
        if (withTocsin) {
            restart(false);
        }
        runUntil(1800);

        assertThat(story).filteredOn(line -> !line.endsWith("stale")).containsExactly("0 DiskFull fired");
    }

    @Test
    void endThatTocsinHasMissedCountsWithItsFirstRepetition() {
        a.finds("DiskFull");
        runUntil(300);
        a.finds();
        a.evaluate();
        second = 600;
        restart(false);
        runUntil(900);

        assertThat(story).endsWith("600 DiskFull resolved");
    }

    @Test
    void heartbeatThatPrometheusEndsIsAnAlert() {
        a.finds("Watchdog");
        runUntil(300);
        a.finds();
        runUntil(360);

        assertThat(story).containsExactly("300 no heartbeat fired");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void alertEndsWhenItsSenderIsHeardAgainWithoutIt(boolean restartOfTocsin) {
        a.finds("Watchdog", "Gone", "Stays");
        b.finds("Watchdog");
        runUntil(300);
        a.stop();
        runUntil(3600);
        assertThat(story)
                .contains("480 Gone stale", "480 Stays stale", "480 silent a:9090 fired")
                .hasSize(5);

        story.clear();
        if (restartOfTocsin) {
            restart(false);
        }
        a.finds("Watchdog");
        runUntil(3720);
        a.finds("Watchdog", "Stays");
        runUntil(7200);
        assertThat(story).hasSize(2).startsWith("3600 silent a:9090 resolved");
        assertThat(story.get(1)).isEqualTo(restartOfTocsin ? "3840 Gone resolved" : "3780 Gone resolved");
    }

    @Test
    void pairThatDisagreesHasOneAlertUntilBothHaveEndedIt() {
        a.finds("DiskFull");
        b.finds("DiskFull");
        runUntil(120);
        a.finds();
        runUntil(1800);
        a.finds("DiskFull");
        runUntil(1860);
        b.finds();
        runUntil(2400);
        a.finds();
        runUntil(3600);

        assertThat(story).containsExactly("0 DiskFull fired", "2400 DiskFull resolved");
    }

    @Test
    void repetitionsOfAPairChangeNothingThatIsStoredOrShown() {
        a.finds("DiskFull");
        b.finds("DiskFull");
        runUntil(60);
        Alert alert = fixture.alert("DiskFull");
        Object stored = fixture.life(alert.id());
        for (int end = 90; end < 600; end += 30) {
            runUntil(end);
            assertThat(fixture.alert("DiskFull")).isEqualTo(alert);
            assertThat(fixture.life(alert.id())).isSameAs(stored);
        }
    }

    @Test
    void oneOfAPairSufficesAndTheOtherIsMissed() {
        a.finds("Watchdog", "DiskFull");
        b.finds("Watchdog", "DiskFull");
        runUntil(300);
        a.stop();
        runUntil(1800);
        b.finds("Watchdog");
        runUntil(3600);

        assertThat(story).containsExactly("0 DiskFull fired", "480 silent a:9090 fired", "1820 DiskFull resolved");
    }

    @Test
    void endOfOneWaitsUntilTheOtherIsOverdue() {
        a.finds("DiskFull");
        b.finds("DiskFull");
        runUntil(300);
        b.stop();
        a.finds();
        runUntil(3600);

        assertThat(story).containsExactly("0 DiskFull fired", "500 DiskFull resolved");
    }

    @Test
    void senderBecomesOverdueWhileTheLaneStaysBehind() {
        a.finds("DiskFull");
        b.finds("DiskFull");
        runUntil(300);
        b.stop();
        a.finds();
        for (int until = 310; until <= 900; until += 10) {
            runUntil(until);
            fixture.monitor().execute(new Command.Pause(Duration.ZERO), at(until));
        }

        assertThat(story).containsExactly("0 DiskFull fired", "500 DiskFull resolved");
    }

    @Test
    void timeInWhichTocsinStandsStillMakesNoSenderOverdue() {
        a.finds("DiskFull");
        b.finds("DiskFull");
        runUntil(300);
        a.finds();
        runUntil(310);
        second = 900;
        fixture.monitor().execute(new Command.Pause(Duration.ofSeconds(590)), at(second));
        runUntil(1800);

        assertThat(story).filteredOn(line -> !line.endsWith("stale")).containsExactly("0 DiskFull fired");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bothSendersAreKnownAfterARestart(boolean takeover) {
        a.finds("DiskFull");
        b.finds("DiskFull");
        runUntil(600);
        restart(takeover);
        a.finds();
        runUntil(1200);
        b.finds();
        runUntil(1800);

        assertThat(story)
                .filteredOn(line -> !line.endsWith("stale"))
                .containsExactly("0 DiskFull fired", "1220 DiskFull resolved");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void alertOfAStoppedSenderStaysThoughTheOtherHadEndedItBefore(boolean takeover) {
        a.finds("Watchdog", "DiskFull");
        b.finds("DiskFull");
        runUntil(120);
        a.finds("Watchdog");
        runUntil(300);
        b.stop();
        restart(takeover);
        runUntil(7200);

        assertThat(fixture.alert("DiskFull").stale()).isTrue();
    }

    /** Replicas evaluate a rule at the same instants, unless their files have different names. */
    @ParameterizedTest
    @CsvSource({"0, true, 900", "0, false, 900", "20, true, 920", "20, false, 900"})
    void pairWithOneAddressHasOneAlertUntilBothHaveEndedIt(int phase, boolean firstEndsFirst, int resolved) {
        Prometheus twin = new Prometheus("a:9090", phase);
        servers.add(twin);
        members = List.of(member(), member());
        a.finds("DiskFull");
        twin.finds("DiskFull");
        runUntil(300);
        (firstEndsFirst ? a : twin).finds();
        runUntil(900);
        (firstEndsFirst ? twin : a).finds();
        runUntil(3600);

        assertThat(story).containsExactly("0 DiskFull fired", resolved + " DiskFull resolved");
    }

    @ParameterizedTest
    @CsvSource({"false, 300", "true, 480"})
    void pairWithOneAddressEndsTogetherOrWhenTheOtherIsOverdue(boolean twinStops, int resolved) {
        Prometheus twin = new Prometheus("a:9090", 0);
        servers.add(twin);
        a.finds("DiskFull", "Watchdog");
        twin.finds("DiskFull", "Watchdog");
        runUntil(300);
        a.finds("Watchdog");
        twin.finds("Watchdog");
        if (twinStops) {
            twin.stop();
        }
        runUntil(3600);

        assertThat(story)
                .filteredOn(line -> !line.endsWith("stale"))
                .containsExactly("0 DiskFull fired", resolved + " DiskFull resolved");
    }

    /** A member that has just started cannot know that there are two. */
    @Test
    void pairWithOneAddressStopsFiringAndResolvingInTurns() {
        Prometheus twin = new Prometheus("a:9090", 20);
        servers.add(twin);
        a.finds("DiskFull");
        twin.finds("DiskFull");
        runUntil(300);
        members = List.of(member());
        a.finds();
        runUntil(1800);

        assertThat(open).hasSize(1);
        assertThat(story).allMatch(line -> Integer.parseInt(line.split(" ")[0]) < 420);
    }

    @Test
    void scriptThatEndsAnAlertAgainAndAgainBeginsNone() {
        for (; second < 600; second += 60) {
            post(JsonArray.of(alert("Backup")
                    .put("generatorURL", "http://ci:8080/job")
                    .put("startsAt", at(-3600).toString())
                    .put("endsAt", at(second - 1).toString())));
        }
        assertThat(story).isEmpty();
    }

    @Test
    void oneAlertmanagerOfAClusterEndsWhatAnotherHasSent() {
        webhook("am-1:9093", alert("DiskFull").put("status", "firing"));
        second = 60;
        webhook("am-2:9093", alert("DiskFull").put("status", "resolved"));

        assertThat(story).containsExactly("0 DiskFull fired", "60 DiskFull resolved");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void warningOfGrafanaFromBeforeAnUpgradeStaysOneUntilItEnds(boolean takeover) {
        JsonObject alert = alert("Load").put("status", "firing");
        // an unknown sender gets what earlier releases gave Grafana
        webhook("grafana:3000", alert);
        second = 600;
        restart(takeover);
        JsonObject body = JsonObject.of("externalURL", "http://grafana:3000", "alerts", JsonArray.of(alert));
        List<Severity> severities = new ArrayList<>();
        for (String status : List.of("firing", "firing", "resolved", "firing")) {
            second += 4 * 3600;
            alert.put("status", status);
            put(accepted(members.get(0).grafana(body.toBuffer(), at(second + 0.1))));
            fixture.alerts().forEach(open -> severities.add(open.severity()));
        }

        assertThat(severities).containsExactly(Severity.WARNING, Severity.WARNING, Severity.CRITICAL);
    }

    private String resolve(String type) {
        return fixture.resolve(second + 1, fixture.alert(type).id()).reason();
    }

    @Test
    void whatNoOneRepeatsIsResolvedByHandAndCanFireAgain() {
        for (; second < 30; second += 10) {
            // each click on Test begins another alert
            webhook("grafana:3000", alert("Test").put("startsAt", at(second - 1).toString()));
            webhook("grafana:3000", alert("Test").put("startsAt", at(second).toString()));
            assertThat(resolve("Test")).isNull();
        }
        post(JsonArray.of(alert("Added"), alert("Long").put("endsAt", at(86_400).toString())));
        assertThat(resolve("Added")).isNull();
        assertThat(resolve("Long")).isNull();

        runUntil(600);
        assertThat(fixture.alerts()).isEmpty();
        assertThat(fixture.monitor().session().nodes()).isEmpty();
    }

    @Test
    void whatIsRepeatedIsNotResolvedByHand() {
        JsonObject alert = alert("Hook").put("startsAt", at(0).toString());
        webhook("am:9093", alert);
        second = 4 * 3600;
        webhook("am:9093", alert);
        a.finds("DiskFull");
        runUntil(second + 10);

        assertThat(List.of(resolve("Hook"), resolve("DiskFull")))
                .allSatisfy(reason -> assertThat(reason).contains("a fresh reading supports it"));
    }

    @ParameterizedTest
    @CsvSource({"-10800, -10800", "3600, 0.1"})
    void alertBeginsWhenItsSenderSaysButNotInTheFuture(int startsAt, double since) {
        post(JsonArray.of(alert("DiskFull").put("startsAt", at(startsAt).toString())));

        assertThat(fixture.alert("DiskFull").since()).isEqualTo(at(since));
        assertThat(fixture.alert("DiskFull").levelSince()).isEqualTo(at(0.1));
    }
}
