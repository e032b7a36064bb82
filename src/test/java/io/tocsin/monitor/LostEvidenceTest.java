package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.tracking.StoredFinding;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An alert on several series resolves only when there is a good reading of each of them. */
class LostEvidenceTest extends SharedRulesFixture {
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration HOUR = Duration.ofHours(1);

    @Override
    public RuleSet rules() throws Exception {
        return MonitorFixture.rules(RuleTexts.LOG_RECEIVES_ALL + """
                rule "high"
                when
                    $m : Metric(value > 1, fresh)
                then
                    insertLogical(Finding.of("x", $m.node()).warning($m.name() + " is high"));
                end
                rule "very high"
                when
                    $m : Metric(value > 10, fresh)
                then
                    insertLogical(Finding.of("x", $m.node()).critical($m.name() + " is very high"));
                end
                rule "two of three observers"
                when
                    $s : Source(check == null, $n : node, $m : observers)
                    accumulate($c : HealthCheck(node == $n, result != CheckResult.PASS, fresh); $bad : count($c), $l : collectList($c); $bad * 2 > $m)
                then
                    insertLogical(Finding.of("observers", $n).critical($bad + " of " + $m));
                end
                rule "both"
                when
                    $a : ResourceUsage(resourceType == ResourceType.MEMORY, $n : node, usagePercent > 50)
                    $b : ResourceUsage(resourceType == ResourceType.DISK, node == $n, usagePercent > 50)
                then
                    insertLogical(Finding.of("both", $n).warning("memory and disk"));
                end
                """);
    }

    private List<String> reasons() {
        return fixture.life(fixture.alert("x").id()).because().stream()
                .map(StoredFinding::message)
                .toList();
    }

    /**
     * Plays events, each with its second: {@code 0 a=5} is a reading of series a that is fresh for a minute, {@code 0
     * a=5h} one that is fresh for an hour.
     */
    private void play(String events) {
        for (String event : events.split(", ")) {
            int second = Integer.parseInt(event.split(" ")[0]);
            String what = event.split(" ")[1];
            switch (what) {
                case "pass" -> fixture.advance(second);
                case "restart" -> fixture.restart(second);
                case "resolve" -> fixture.resolve(second, fixture.alert("x").id());
                default -> {
                    double value = Double.parseDouble(what.replaceAll("[^0-9]", ""));
                    put(what.substring(0, 1), second, value, what.endsWith("h") ? HOUR : MINUTE);
                }
            }
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            the other series is good       | 0 a=5, 1 b=5h, 100 pass, 101 b=0h                           | a is high | 200 a=0     | FIRED STALE RESOLVED
            restarts in between            | 0 a=5, 1 b=5h, 100 pass, 101 restart, 102 b=0h, 103 restart | a is high | 200 a=0     | FIRED STALE RESOLVED
            series report one by one       | 0 a=5, 1 b=5, 2 c=5h, 200 c=0h, 300 a=0, 500 restart        | b is high | 600 b=0     | FIRED STALE RESOLVED
            the lost series is bad again   | 0 a=5, 1 b=5h, 100 pass, 101 b=0h, 200 a=5                  | a is high | 210 a=0     | FIRED STALE FRESH RESOLVED
            the lost series is less severe | 0 a=20h, 1 b=5, 100 pass, 101 a=0h                          | b is high | 200 b=0     | FIRED FELL STALE RESOLVED
            a user resolves the alert      | 0 a=5, 1 b=5h, 100 pass, 101 b=0h                           | a is high | 110 resolve | FIRED STALE RESOLVED
            """)
    void lostSeriesKeepsTheAlertOpenUntilItReports(
            String history, String events, String reason, String end, String transitions) {
        play(events);
        assertThat(fixture.alert("x").state()).isEqualTo(AlertState.FIRING);
        assertThat(fixture.alert("x").severity()).isEqualTo(Severity.WARNING);
        assertThat(reasons()).containsExactly(reason);
        assertThat(fixture.alert("x").message()).isEqualTo(reason);
        play(end);
        assertThat(fixture.isOpen("x")).isFalse();
        assertThat(fixture.kinds("x")).containsExactly(transitions.split(" "));
        assertThat(fixture.notified("x")).startsWith("log FIRED").endsWith("log RESOLVED");
    }

    @Test
    void messageIsThatOfTheLostSeriesWhenTheSeverityFalls() {
        play("0 a=20h, 1 b=5, 100 pass, 101 a=0h");
        assertThat(fixture.alert("x").symptom().message()).isEqualTo("b is high");
    }

    @Test
    void everyLostObserverHasToReportAgain() {
        fixture.put(
                0,
                SampleTelemetry.check("n", "a", 0, false),
                SampleTelemetry.check("n", "b", 0, false),
                SampleTelemetry.check("n", "c", 0, false));
        fixture.put(50, SampleTelemetry.check("n", "b", 50, false), SampleTelemetry.check("n", "c", 50, false));
        fixture.advance(65);
        fixture.put(70, SampleTelemetry.check("n", "b", 70, true));
        assertThat(fixture.isOpen("observers")).as("a is missing").isTrue();
        fixture.put(80, SampleTelemetry.check("n", "a", 80, true));
        assertThat(fixture.isOpen("observers")).isFalse();
    }

    @Test
    void goodReadingOfOneSeriesResolvesAFindingThatNeedsBoth() {
        fixture.put(0, SampleTelemetry.memory("n", 0, 90), SampleTelemetry.disk("n", 0, 90));
        fixture.advance(100);
        assertThat(fixture.alert("both").stale()).isTrue();
        fixture.put(101, SampleTelemetry.disk("n", 101, 10));
        assertThat(fixture.isOpen("both")).isFalse();
    }

    @Test
    void lostSeriesIsWaitedForForADay() {
        play("0 a=5, 1 b=5h");
        for (int minute = 2; minute < 24 * 60; minute++) {
            put("b", minute * 60, 0, HOUR);
        }
        assertThat(fixture.isOpen("x")).isTrue();
        put("b", 24 * 3600 + 1, 0, HOUR);
        assertThat(fixture.isOpen("x")).isFalse();
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void reasonsAreNotStoredAgainForNewValues() {
        play("0 a=5h, 1 b=5h");
        assertThat(reasons()).containsExactlyInAnyOrder("a is high", "b is high");
        for (int second = 2; second < 100; second++) {
            put("a", second, 4 + second % 3, HOUR);
            put("b", second, 4 + second % 3, HOUR);
        }
        assertThat(fixture.life(fixture.alert("x").id()).because())
                .allSatisfy(because -> assertThat(because.facts())
                        .singleElement()
                        .extracting("value")
                        .isEqualTo(5.0));
    }
}
