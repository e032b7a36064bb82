package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules about time: something soon after an event, a start without its end, and an alert that keeps coming back. */
class EventRulesTest extends SharedRulesFixture {
    private static final String RULES = RuleTexts.LOG_RECEIVES_ALL + """
            rule "slow after a deployment"
            when
                RecentEvent(metric == "deployed", over == "10m", $n : node, $at : at)
                $m : Metric(name == "slowness", node == $n, receivedAt > $at, value > 5)
            then
                insertLogical(Finding.of("slow", $m).warning("slow").staysWhile(Metric(name == "slowness", value > 5)));
            end

            rule "a backup hangs"
            when
                $b : OverdueEvent(metric == "started", until == "done", over == "30m")
            then
                insertLogical(Finding.of("hangs", $b).critical("since " + $b.at()));
            end

            rule "y is high"
            when
                $m : Metric(name == "y", value > 1)
            then
                insertLogical(Finding.of("y_high", $m).warning("y is high"));
            end

            rule "y has been high three times in a day"
            when
                $r : Recurrence(alertType == "y_high", over == "24h", times >= 3)
            then
                insertLogical(Finding.of("thrice", $r.node()).info($r.times() + " times"));
            end

            rule "something has recurred within the hour"
            when
                $r : Recurrence()
            then
                insertLogical(Finding.of("hourly", $r.node()).info("again"));
            end

            rule "y was high lately"
            when
                $e : RecentEvent(alertType == "y_high", over == "90m")
            then
                insertLogical(Finding.of("lately", $e).info("lately"));
            end
            """;
    private static final int MINUTE = 60;
    private static final int HOUR = 3600;

    @Override
    public RuleSet rules() throws Exception {
        return MonitorFixture.rules(RULES);
    }

    private static Metric event(String name, double observed, double received, Map<String, String> labels) {
        Head head = Head.of("default", "n1", at(received), Duration.ofMinutes(1));
        return new Metric(head.labelled(labels).observedAt(at(observed)), name, 1);
    }

    private void send(String name, double second) {
        fixture.put(second, event(name, second, second, Map.of()));
    }

    private List<Reading> stored() {
        return PresentState.snapshot(fixture.monitor()).readings();
    }

    private void interrupt(String how, int second) {
        fixture.advance(second);
        switch (how) {
            case "reload" -> fixture.reload(second, rules);
            case "kill" -> fixture.restart(second);
            case "failover" -> {
                List<Telemetry> copies = PresentState.of(fixture.monitor()).readings();
                fixture.restart(second);
                fixture.put(second, copies.reversed());
            }
            default -> assertThat(how).isEqualTo("nothing");
        }
    }

    @ParameterizedTest
    @CsvSource({"nothing, 1", "nothing, 86400", "reload, 60", "kill, 1", "kill, 86400", "failover, 1", "failover, 86400"
    })
    void readingCountsOnlyWithinThePeriodAfterTheEvent(String how, int ttl) {
        put("slowness", 0, 9, Duration.ofMinutes(1));
        put("deployed", 1, 1, Duration.ofSeconds(ttl));
        interrupt(how, 5 * MINUTE);
        assertThat(fixture.kinds("slow")).isEmpty();
        put("slowness", 10 * MINUTE, 9, Duration.ofMinutes(5));
        fixture.advance(12 * MINUTE);
        assertThat(fixture.isOpen("slow")).isTrue();
        put("slowness", 13 * MINUTE, 1, Duration.ofMinutes(5));
        interrupt(how, 14 * MINUTE);
        put("slowness", 15 * MINUTE, 9, Duration.ofMinutes(5));
        assertThat(fixture.notified("slow")).containsExactly("log FIRED", "log RESOLVED");
    }

    @ParameterizedTest
    @CsvSource({"nothing, 1", "nothing, 86400", "reload, 60", "kill, 1", "kill, 86400", "failover, 1", "failover, 86400"
    })
    void startWithoutItsEndFiresOnTimeAndStaysUntilTheEnd(String how, int ttl) {
        put("started", 0, 1, Duration.ofSeconds(ttl));
        interrupt(how, 29 * MINUTE);
        fixture.advance(30 * MINUTE - 1);
        assertThat(fixture.kinds("hangs")).isEmpty();
        fixture.advance(30 * MINUTE);
        assertThat(fixture.kinds("hangs")).containsExactly("FIRED");
        interrupt(how, HOUR);
        send("other", HOUR + 1);
        interrupt(how, 72 * HOUR);
        send("other", 72 * HOUR + 1);
        assertThat(fixture.kinds("hangs")).containsExactly("FIRED");
        send("done", 73 * HOUR);
        assertThat(fixture.kinds("hangs")).containsExactly("FIRED", "RESOLVED");
    }

    @ParameterizedTest
    @CsvSource({"reload", "kill", "failover"})
    void endInTimeIsNotForgottenThoughItsStartLivesLonger(String how) {
        put("started", 0, 1, Duration.ofDays(1));
        put("done", 0, 1, Duration.ofSeconds(1));
        interrupt(how, 10 * MINUTE);
        interrupt(how, 2 * HOUR);
        fixture.advance(5 * HOUR);
        assertThat(fixture.kinds("hangs")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"nothing", "reload", "kill", "failover"})
    void recurrenceCountsOverItsPeriod(String how) {
        for (int hour : new int[] {0, 8, 16}) {
            assertThat(fixture.kinds("thrice")).isEmpty();
            put("y", hour * HOUR, 5, Duration.ofMinutes(5));
            interrupt(how, hour * HOUR + 10);
            put("y", hour * HOUR + MINUTE, 0, Duration.ofMinutes(5));
            interrupt(how, (hour + 3) * HOUR);
        }
        assertThat(fixture.alert("thrice").message()).isEqualTo("3 times");
        fixture.advance(24 * HOUR - 1);
        assertThat(fixture.kinds("thrice")).containsExactly("FIRED");
        fixture.advance(24 * HOUR);
        assertThat(fixture.kinds("thrice")).containsExactly("FIRED", "RESOLVED");
        assertThat(fixture.kinds("hourly")).isEmpty();
    }

    @Test
    void firingOfAnAlertIsAnEvent() {
        put("y", 0, 5, Duration.ofMinutes(5));
        put("y", 1, 0, Duration.ofMinutes(5));
        interrupt("kill", 80 * MINUTE);
        fixture.advance(90 * MINUTE - 1);
        assertThat(fixture.kinds("lately")).containsExactly("FIRED");
        fixture.advance(90 * MINUTE);
        assertThat(fixture.kinds("lately")).containsExactly("FIRED", "RESOLVED");
    }

    @Test
    void repeatedEventRenewsThePeriodButDoesNotPostponeAWait() {
        for (int minute : new int[] {0, 20, 29}) {
            send("started", minute * MINUTE);
            send("deployed", minute * MINUTE);
        }
        put("slowness", 38 * MINUTE, 9, Duration.ofMinutes(1));
        assertThat(fixture.isOpen("slow")).isTrue();
        assertThat(fixture.alert("hangs").firedAt()).isEqualTo(at(30 * MINUTE));
    }

    @Test
    void endThatOvertakesItsStartStillCounts() {
        fixture.put(10, event("done", 5, 10, Map.of()));
        fixture.put(11, event("started", 1, 11, Map.of()));
        fixture.advance(HOUR);
        assertThat(fixture.kinds("hangs")).isEmpty();
    }

    @Test
    void endOfTheRunBeforeDoesNotCount() {
        send("started", 0);
        send("started", 20);
        fixture.put(21, event("done", 10, 21, Map.of()));
        fixture.advance(HOUR);
        assertThat(fixture.alert("hangs").firedAt()).isEqualTo(at(20 + 30 * MINUTE));
    }

    /** A reading that is over a minute late waits, and is then moved to its arrival. The other one keeps its timestamp. */
    @ParameterizedTest
    @CsvSource({
        "done, 62, started, 55, true",
        "started, 62, done, 55, false",
        "done, 3607, started, 3600, true",
        "started, 3607, done, 3600, false"
    })
    void lateStartAndEndKeepTheOrderOfTheirTimestamps(String first, int age, String next, int nextAge, boolean hangs) {
        fixture.put(2 * HOUR, event(first, 2 * HOUR - age, 2 * HOUR, Map.of()));
        fixture.put(2 * HOUR + 1, event(next, 2 * HOUR - nextAge, 2 * HOUR + 1, Map.of()));
        fixture.advance(3 * HOUR);
        assertThat(fixture.isOpen("hangs")).isEqualTo(hangs);
    }

    @ParameterizedTest
    @CsvSource({"nothing, 3600", "kill, 3600", "failover, 3600", "nothing, 0", "kill, 0"})
    void endCountsThoughItsClockIsAnHourBehind(String how, int ageOfStart) {
        fixture.put(2 * HOUR, event("started", 2 * HOUR - ageOfStart, 2 * HOUR, Map.of()));
        interrupt(how, 2 * HOUR + 5 * MINUTE);
        fixture.put(2.25 * HOUR, event("done", 1.25 * HOUR, 2.25 * HOUR, Map.of()));
        fixture.advance(3 * HOUR);
        assertThat(fixture.kinds("hangs")).isEmpty();
    }

    @Test
    void startCountsAfterTheClockWasSetBack() {
        fixture.put(2 * HOUR, event("done", 2 * HOUR - 1, 2 * HOUR, Map.of()));
        fixture.put(2.25 * HOUR, event("started", 1.25 * HOUR, 2.25 * HOUR, Map.of()));
        fixture.advance(3 * HOUR);
        assertThat(fixture.isOpen("hangs")).isTrue();
    }

    @Test
    void zeroIsNoEvent() {
        send("started", 0);
        put("done", 10, 0, Duration.ofMinutes(1));
        fixture.advance(HOUR);
        assertThat(fixture.isOpen("hangs")).isTrue();
    }

    @Test
    void endBelongsToTheStartsWhoseLabelsAgree() {
        fixture.put(0, event("started", 0, 0, Map.of("db", "a")), event("started", 0, 0, Map.of("db", "b")));
        fixture.restart(5);
        fixture.put(9, event("done", 9, 9, Map.of("db", "a", "result", "ok")));
        fixture.advance(HOUR);
        assertThat(fixture.monitor().openAlerts()).map(Alert::ownLabels).containsExactly(Map.of("db", "b"));
    }

    @Test
    void nextStartHasItsWholePeriodAfterAPersonHasResolvedTheAlert() {
        send("started", 0);
        interrupt("kill", HOUR);
        fixture.resolve(HOUR + 1, fixture.alert("hangs").id());
        send("started", 2 * HOUR);
        fixture.advance(3 * HOUR);
        assertThat(fixture.kinds("hangs")).containsExactly("FIRED", "RESOLVED", "FIRED");
        assertThat(fixture.alert("hangs").firedAt()).isEqualTo(at(2.5 * HOUR));
    }

    @Test
    void senderHasAMinuteIfThePeriodHasRunOutDuringAStop() {
        send("started", 0);
        fixture.restart(HOUR);
        fixture.advance(HOUR + MINUTE - 1);
        assertThat(fixture.kinds("hangs")).isEmpty();
        fixture.advance(HOUR + MINUTE);
        assertThat(fixture.kinds("hangs")).containsExactly("FIRED");
    }

    @Test
    void waitLastsAsLongWhenTheClockJumps() {
        send("started", 0);
        fixture.jumpClock(10 * MINUTE, 5 * HOUR, 5 * HOUR - 10 * MINUTE);
        fixture.restart(5 * HOUR + 1);
        fixture.advance(6 * HOUR);
        assertThat(fixture.alert("hangs").firedAt()).isEqualTo(at(5 * HOUR + 20 * MINUTE));
    }

    @Test
    void editedPeriodAppliesToARunningWait() throws Exception {
        send("started", 0);
        try (RuleSet shorter = MonitorFixture.rules(RULES.replace("30m", "15m"))) {
            fixture.reload(10 * MINUTE, shorter);
            fixture.advance(HOUR);
            assertThat(fixture.alert("hangs").firedAt()).isEqualTo(at(15 * MINUTE));
            fixture.reload(HOUR, rules);
        }
    }

    @Test
    void nothingIsKeptBeyondThePeriods() {
        send("deployed", 0);
        send("started", 0);
        send("done", 1);
        put("y", 1, 5, Duration.ofMinutes(1));
        put("y", 2, 0, Duration.ofMinutes(1));
        assertThat(stored()).hasSize(4);
        fixture.advance(31 * MINUTE);
        assertThat(stored()).hasSize(1);
        fixture.advance(25 * HOUR);
        assertThat(stored()).isEmpty();
    }

    @Test
    void eventsBeyondTheLimitAreReported() {
        fixture.put(
                0,
                IntStream.rangeClosed(0, 20_000)
                        .<Telemetry>mapToObj(n -> new Metric(Head.of("default", "n" + n, at(0), null), "started", 1))
                        .toList());
        assertThat(stored()).hasSize(20_000);
        assertThat(fixture.alert("window_limit").message()).contains("events of started are left out");
    }
}
