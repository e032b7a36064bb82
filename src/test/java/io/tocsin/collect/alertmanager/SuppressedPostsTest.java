package io.tocsin.collect.alertmanager;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.bus.Limits;
import io.tocsin.collect.MappingSettings;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.MonitorFixture;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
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

/**
 * When an alert of Prometheus is notified that another alert holds back, while senders die and return. Each sender repeats its
 * alerts once a minute and gives them four minutes, which Tocsin rounds up to five. Times are seconds.
 */
class SuppressedPostsTest {
    private static final int FOR_EVER = 100_000;
    private static final String CAUSE = """
            rule "%1$s hides %2$s" %3$s
            when $cause : Alert(alertType == "%1$s", $n : node) $a : Alert(alertType == "%2$s", node == $n)
            then insertLogical(new Consequence($a.id(), $cause.id())); end
            """;

    private static RuleSet rules;

    private final MonitorFixture fixture = new MonitorFixture(rules);
    private final AlertPayload payload =
            new AlertPayload(MappingSettings.DEFAULT, new SeverityWords(), Limits.DEFAULT, Set.of("Watchdog"));
    private final List<Repeated> repeated = new ArrayList<>();
    private final Map<String, Integer> firstNotified = new HashMap<>();
    private int second;

    private record Repeated(String sender, String name, String severity, int from, int until) {}

    @BeforeAll
    static void compile() throws Exception {
        rules = MonitorFixture.rules("""
                rule "external"
                when $e : ExternalAlert()
                then insertLogical(Finding.of($e.alertType(), $e).severity($e.severity(), "sent")); end
                rule "down"
                when $m : Metric(value == 0)
                then insertLogical(Finding.of("down", $m).critical("down")); end
                rule "flapping"
                when $a : Alert()
                then insertLogical(new FlapDetection($a.id(), 30, 25)); end
                rule "route"
                when $a : Alert()
                then insertLogical(new Route($a.id(), "slack")); end
                """
                + CAUSE.formatted("Night", "Target", "@inhibition")
                + CAUSE.formatted("Rival", "Target", "@inhibition")
                + CAUSE.formatted("Target", "Rival", "@inhibition")
                + CAUSE.formatted("Inferred", "Target", "")
                + CAUSE.formatted("down", "Target", "@notify_affected"));
    }

    @AfterAll
    static void discard() {
        rules.close();
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    @ParameterizedTest
    @CsvSource({"Night, '', false", "Night, info, false", "Inferred, warning, true", "Inferred, critical, false"})
    void onlyAnInhibitionHidesAMoreSevereAlert(String source, String severity, boolean notified) {
        sends("one", source, severity, 0, FOR_EVER);
        sends("one", "Target", "page", 10, FOR_EVER);
        playUntil(3600);

        assertThat(firstNotified.containsKey("Target")).isEqualTo(notified);
    }

    @ParameterizedTest
    @CsvSource({"warning, Target", "critical, Rival"})
    void oneOfTwoAlertsThatInhibitEachOtherStaysNotified(String severity, String notified) {
        sends("one", "Rival", severity, 0, FOR_EVER);
        sends("one", "Target", "critical", 10, FOR_EVER);
        playUntil(600);

        assertThat(firstNotified).containsKey(notified);
        assertThat(fixture.alerts())
                .filteredOn(alert -> alert.suppression() == null)
                .containsExactly(fixture.alert(notified));
    }

    @ParameterizedTest
    @CsvSource({"1500, 1500", "20, 330"})
    void sourceOfADeadSenderDoesNotHideTheTargetOfALiveOne(int firesAt, int notifiedAt) {
        sends("one", "Night", "", 0, 1);
        sends("two", "Target", "critical", firesAt, FOR_EVER);
        playUntil(1800);

        assertThat(firstNotified).containsEntry("Target", notifiedAt);
    }

    @ParameterizedTest
    @ValueSource(ints = {610, 700})
    void flagThatIsOpenOnlyBecauseItFlapsHidesNoPage(int firesAt) {
        sends("one", "Target", "critical", firesAt, FOR_EVER);
        for (int from = 0; from <= 600; from += 120) {
            sends("one", "Night", "", from, from + 1);
            playUntil(from + 30);
            JsonObject end = JsonObject.of(
                    "labels",
                    JsonObject.of("alertname", "Night", "severity", "", "instance", "h1"),
                    "status",
                    "resolved");
            fixture.put(
                    second,
                    payload.alerts(JsonArray.of(end).toBuffer(), at(second)).accepted());
        }
        playUntil(820);

        assertThat(fixture.alert("Night").suppression().kind()).isEqualTo(Suppression.Kind.FLAPPING);
        assertThat(firstNotified.get("Target")).isBetween(630, 820);
    }

    @Test
    void targetOfTheSameSenderStaysInhibitedThroughItsOutage() {
        sends("one", "Night", "", 0, 100);
        sends("one", "Target", "critical", 30, 100);
        sends("one", "Target", "critical", 1800, FOR_EVER);
        sends("one", "Night", "", 1840, FOR_EVER);
        playUntil(3600);

        assertThat(firstNotified).doesNotContainKey("Target");
    }

    @ParameterizedTest
    @CsvSource({"100000, ", "100, 1335"})
    void validityOfASourceCountsAnewAfterAStart(int repeatedUntil, Integer notifiedAt) {
        sends("one", "Night", "", 0, repeatedUntil);
        sends("two", "Target", "critical", 1022, FOR_EVER);
        playUntil(100);
        second = 1021;
        fixture.restart(1020);
        playUntil(1800);

        assertThat(firstNotified.get("Target")).isEqualTo(notifiedAt);
    }

    @Test
    void releasedTargetIsInhibitedAgainOnlyWhenTheSourceIsRepeated() {
        sends("one", "Night", "", 0, 1);
        sends("two", "Target", "critical", 600, FOR_EVER);
        playUntil(700);
        fixture.restart(second);
        playUntil(800);
        assertThat(fixture.alert("Target").suppression()).isNull();

        sends("one", "Night", "", 810, FOR_EVER);
        playUntil(820);
        assertThat(fixture.alert("Target").suppression().id())
                .isEqualTo(fixture.alert("Night").id());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 410, 600})
    void consequenceThatItsReturnedSenderDoesNotRepeatEndsQuietly(int restartAt) {
        serverAndSenderFail();
        sends("one", "Watchdog", "none", 420, FOR_EVER);
        if (restartAt > 0) {
            playUntil(restartAt);
            fixture.restart(second);
        }
        playUntil(1200);

        assertThat(firstNotified).doesNotContainKey("Target");
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void consequenceThatItsReturnedSenderRepeatsIsNotified() {
        serverAndSenderFail();
        sends("one", "Watchdog", "none", 420, FOR_EVER);
        sends("one", "Target", "critical", 590, FOR_EVER);
        playUntil(1200);

        assertThat(firstNotified).containsEntry("Target", 590);
    }

    @ParameterizedTest
    @CsvSource({"two, 560", "one, 720"})
    void consequenceIsNotifiedIfItsSenderStaysAwayOrDiesAgain(String heardOnce, int notifiedAt) {
        serverAndSenderFail();
        sends(heardOnce, "Watchdog", "none", 420, 421);
        playUntil(1200);

        assertThat(firstNotified).containsEntry("Target", notifiedAt);
    }

    /** The server is down until second 400, and the sender of the alert about it stops after second 70. */
    private void serverAndSenderFail() {
        sends("one", "Target", "critical", 10, 100);
        fixture.put(0, new Metric(Head.of("default", "h1", at(0), Duration.ofHours(1)), "up", 0));
        playUntil(400);
        fixture.put(400, new Metric(Head.of("default", "h1", at(400), Duration.ofHours(1)), "up", 1));
    }

    private void sends(String sender, String name, String severity, int from, int until) {
        repeated.add(new Repeated(sender, name, severity, from, until));
    }

    private void playUntil(int end) {
        for (; second < end; second++) {
            JsonArray body = new JsonArray();
            for (Repeated one : repeated) {
                if (second >= one.from && second < one.until && (second - one.from) % 60 == 0) {
                    body.add(new JsonObject()
                            .put(
                                    "labels",
                                    JsonObject.of("alertname", one.name, "severity", one.severity, "instance", "h1"))
                            .put("startsAt", at(one.from).toString())
                            .put("endsAt", at(second + 240).toString())
                            .put("generatorURL", "http://" + one.sender + ":9090/graph"));
                }
            }
            fixture.put(second, payload.alerts(body.toBuffer(), at(second)).accepted());
            fixture.alerts().stream()
                    .filter(alert ->
                            !fixture.life(alert.id()).tracking().heard().isEmpty())
                    .forEach(alert -> firstNotified.putIfAbsent(alert.alertType(), second));
        }
    }
}
