package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.Head;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.Metric;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Timing;
import io.tocsin.monitor.port.Command;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clocks that are wrong, and messages that arrive long after they were written. All times are seconds. */
class LateReadingsTest extends SharedRulesFixture {
    private static final double HOUR = 3600;
    private static final double DAY = 24 * HOUR;

    @Override
    public RuleSet rules() throws Exception {
        return shipped();
    }

    private static Head head(String node, double stamped, double received) {
        return new Head(
                "default", node, MonitorFixture.at(stamped), MonitorFixture.at(received), Map.of(), null, true, null);
    }

    private static ResourceUsage memory(String node, double stamped, double received, double percent) {
        return new ResourceUsage(head(node, stamped, received), ResourceType.MEMORY, percent, null, null);
    }

    private static ComponentHealth store(String node, double stamped, double received, HealthStatus status) {
        return new ComponentHealth(head(node, stamped, received), "store", status, Map.of(), null);
    }

    /** Sends the state of a node's store and its memory every ten seconds, by a clock that is behind. */
    private void report(String node, double from, double to, double behind, HealthStatus status) {
        report(node, from, to, second -> second - behind, status);
    }

    private void report(String node, double from, double to, DoubleUnaryOperator clock, HealthStatus status) {
        for (double second = from; second < to; second += 10) {
            double stamped = clock.applyAsDouble(second);
            fixture.put(second, store(node, stamped, second, status), memory(node, stamped, second, 50));
        }
    }

    private double firedAfter(String type, double begin) {
        return Duration.between(MonitorFixture.at(begin), fixture.alert(type).firedAt())
                        .toMillis()
                / 1000.0;
    }

    @ParameterizedTest
    @CsvSource({"3600", "7200", "86400", "40", "25", "-40", "-3600", "-200000"})
    void criticalStateIsToldWithinThirtySecondsAfterTheClockWasSet(double behind) {
        report("n1", 0, 100, 0.2, HealthStatus.HEALTHY);
        report("n1", 100, 200, behind, HealthStatus.UNHEALTHY);
        assertThat(firedAfter("component_unhealthy", 100)).isBetween(0.0, 30.0);
        assertThat(fixture.kinds("node_silent")).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(doubles = {2400, -2400})
    void clockThatWasAlwaysWrongIsCorrectedAndNamed(double behind) {
        report("n1", 0, 120, behind, HealthStatus.UNHEALTHY);
        assertThat(firedAfter("component_unhealthy", 0)).isBetween(0.0, 30.0);
        Alert clock = fixture.alert("node_clock");
        assertThat(clock.state()).isEqualTo(AlertState.FIRING);
        assertThat(clock.node()).isEqualTo("n1");
        assertThat(clock.message()).contains("n1", "40m", behind > 0 ? "behind" : "ahead");
        assertThat(fixture.notified("node_clock")).contains("log FIRED", "slack FIRED");
    }

    @Test
    void backlogOfManySeriesRaisesNoAlertForThePast() {
        List<Telemetry> backlog = new ArrayList<>();
        for (int i = 0; i < 100_100; i++) {
            backlog.add(store("n" + i, -DAY, 0, i < 100_000 ? HealthStatus.HEALTHY : HealthStatus.UNHEALTHY));
        }
        fixture.put(0, backlog);
        assertThat(fixture.kinds("component_unhealthy")).isEmpty();
    }

    @Test
    void stateThatEndsUnderAWrongClockResolves() {
        report("n1", 0, 100, HOUR, HealthStatus.UNHEALTHY);
        report("n1", 100, 130, HOUR, HealthStatus.HEALTHY);
        assertThat(fixture.kinds("component_unhealthy")).containsExactly("FIRED", "RESOLVED");
    }

    @ParameterizedTest
    @ValueSource(doubles = {3600, -3600, 40})
    void correctedClockIsBelievedAtOnceAndItsAlertResolves(double behind) {
        report("n1", 0, 100, 0, HealthStatus.HEALTHY);
        report("n1", 100, 400, behind, HealthStatus.HEALTHY);
        report("n1", 400, 500, 0.5, HealthStatus.UNHEALTHY);
        assertThat(firedAfter("component_unhealthy", 400)).isZero();
        assertThat(fixture.isOpen("node_clock")).isFalse();
        assertThat(fixture.kinds("node_clock"))
                .isEqualTo(behind == 40 ? List.of() : List.of("PENDING", "FIRED", "RESOLVED"));
    }

    @Test
    void localTimeLabelledAsUtcShiftsByAnHourTwiceAYear() {
        report("n1", 0, 100, -2 * HOUR, HealthStatus.HEALTHY);
        report("n1", 100, 200, -HOUR, HealthStatus.UNHEALTHY);
        assertThat(firedAfter("component_unhealthy", 100)).isBetween(0.0, 30.0);
        report("n1", 200, 230, -2 * HOUR, HealthStatus.HEALTHY);
        assertThat(fixture.isOpen("component_unhealthy")).isFalse();
    }

    @Test
    void senderWithAWrongClockCountsBesideOneWithARightClock() {
        for (double second = 0; second < 200; second += 10) {
            fixture.put(second, memory("n1", second - 0.1, second, 50));
            fixture.put(second + 1, store("n1", second + 1 - HOUR, second + 1, HealthStatus.UNHEALTHY));
        }
        assertThat(firedAfter("component_unhealthy", 1)).isBetween(0.0, 30.0);
        assertThat(fixture.isOpen("node_clock")).isTrue();
    }

    /** Three days of readings, an hour of which were bad, sent in order at some pace; then the present. */
    private double sendBacklog(double from, double seconds, int perRequest) {
        List<double[]> kept = new ArrayList<>();
        for (double at = from - 3 * DAY; at < from; at += 60) {
            double age = from - at;
            kept.add(new double[] {at, age > DAY && age < DAY + HOUR ? 1 : 0});
        }
        double now = from;
        double pause = seconds * perRequest / kept.size();
        for (int i = 0; i < kept.size(); i += perRequest) {
            List<Telemetry> batch = new ArrayList<>();
            for (double[] one : kept.subList(i, Math.min(kept.size(), i + perRequest))) {
                boolean bad = one[1] == 1;
                batch.add(store("n1", one[0], now, bad ? HealthStatus.UNHEALTHY : HealthStatus.HEALTHY));
                batch.add(memory("n1", one[0], now, bad ? 99 : 50));
            }
            fixture.put(now, batch);
            now += pause;
        }
        return now;
    }

    @ParameterizedTest
    @CsvSource({"2, 1000", "2, 1", "300, 1", "300, 50", "3600, 1"})
    void backlogNotifiesNoOneOfAlertsThatEnded(double seconds, int perRequest) {
        report("n1", 0, 100, 0, HealthStatus.HEALTHY);
        fixture.advance(100, 3 * DAY, 600);
        fixture.notifications.clear();
        double now = sendBacklog(3 * DAY, seconds, perRequest);
        report("n1", now, now + 200, 0, HealthStatus.HEALTHY);
        assertThat(fixture.kinds("component_unhealthy")).isEmpty();
        assertThat(fixture.kinds("memory_usage")).isEmpty();
        assertThat(fixture.kinds("node_clock")).isEmpty();
        assertThat(fixture.notifications).isEmpty();
        report("n1", now + 200, now + 201, 0, HealthStatus.UNHEALTHY);
        assertThat(firedAfter("component_unhealthy", now + 200)).isZero();
    }

    @Test
    void backlogAtRealTimePaceRaisesNoAlert() {
        for (double second = 0; second < 600; second += 10) {
            fixture.put(
                    second,
                    store("n1", second - 0.1, second, HealthStatus.HEALTHY),
                    store("n1", second - DAY, second, HealthStatus.UNHEALTHY));
            fixture.put(second + 4, store("n1", second + 4 - DAY, second + 4, HealthStatus.UNHEALTHY));
        }
        assertThat(fixture.kinds("component_unhealthy")).isEmpty();
    }

    @Test
    void pastDoesNotResolveAnAlert() {
        fixture.put(0, store("n1", 0, 0, HealthStatus.UNHEALTHY));
        fixture.advance(10, 700, 10);
        assertThat(fixture.isOpen("component_unhealthy")).isTrue();
        for (double i = 0; i < 50; i++) {
            fixture.put(700 + i / 10, store("n1", 1 + i * 10, 700 + i / 10, HealthStatus.HEALTHY));
        }
        fixture.advance(705, 800, 5);
        assertThat(fixture.kinds("component_unhealthy")).doesNotContain("RESOLVED");
    }

    @Test
    void singleOldMessageDoesNotReplaceANewerState() {
        fixture.put(0, store("n1", 0, 0, HealthStatus.HEALTHY));
        fixture.put(30, store("n1", 30 - HOUR, 30, HealthStatus.UNHEALTHY));
        fixture.advance(30, 59, 1);
        assertThat(fixture.kinds("component_unhealthy")).isEmpty();
    }

    @Test
    void onlyMessageAboutASeriesCountsHoweverOldItIs() {
        fixture.put(0, store("n1", -HOUR, 0, HealthStatus.UNHEALTHY));
        fixture.advance(1, 30, 1);
        assertThat(firedAfter("component_unhealthy", 0)).isBetween(0.0, 30.0);
        assertThat(fixture.isOpen("node_clock")).isFalse();
    }

    @Test
    void seldomSourceWithAWrongClockIsConfirmedByItsSecondReading() {
        for (int i = 0; i < 5; i++) {
            fixture.put(i * 50, store("n1", i * 50, i * 50, HealthStatus.HEALTHY));
        }
        fixture.put(250, store("n1", 250 - HOUR, 250, HealthStatus.UNHEALTHY));
        fixture.put(300, store("n1", 300 - HOUR, 300, HealthStatus.UNHEALTHY));
        assertThat(firedAfter("component_unhealthy", 250)).isEqualTo(50);
        assertThat(fixture.kinds("node_silent")).isEmpty();
    }

    @Test
    void readingsThatArriveByTheMinuteAreOfThePresent() {
        for (int minute = 0; minute < 5; minute++) {
            List<Telemetry> batch = new ArrayList<>();
            double now = minute * 60 + 59;
            for (int second = 0; second < 60; second += 10) {
                batch.add(memory("n1", minute * 60 + second, now, 97));
            }
            fixture.put(now, batch);
        }
        assertThat(fixture.isOpen("memory_usage")).isTrue();
        assertThat(fixture.isOpen("node_clock")).isFalse();
    }

    @Test
    void minutesThatAreStampedWithTheirBeginningShowNoWrongClock() {
        for (double minute = 1; minute < 10; minute++) {
            fixture.put(minute * 60, memory("n1", minute * 60 - 61, minute * 60, 97));
        }
        assertThat(fixture.isOpen("memory_usage")).isTrue();
        assertThat(fixture.kinds("node_clock")).isEmpty();
    }

    /** As Alertmanager and others do: the time says since when it is so. */
    @ParameterizedTest
    @CsvSource({"0, 30", "-7200, 30", "0, 300", "-7200, 300"})
    void stateThatIsRepeatedWithTheTimeOfItsBeginningIsOfThePresent(double begin, int every) {
        for (int second = 0; second <= 3000; second += every) {
            fixture.advance(Math.max(0, second - 10));
            fixture.put(second, store("n1", begin, second, HealthStatus.UNHEALTHY));
        }
        fixture.advance(3025);
        assertThat(fixture.alert("component_unhealthy").stale()).isFalse();
        assertThat(fixture.kinds("node_clock")).isEmpty();
        fixture.put(3030, store("n1", begin, 3030, HealthStatus.HEALTHY));
        fixture.advance(3030, 3080, 5);
        assertThat(fixture.isOpen("component_unhealthy")).isFalse();
    }

    @Test
    void severalClocksThatDifferAlikeAreOneAlert() {
        for (double second = 0; second < 300; second += 10) {
            List<Telemetry> batch = new ArrayList<>();
            for (int node = 0; node < 20; node++) {
                batch.add(memory("n" + node, second - (second < 100 ? 0 : HOUR), second, 50));
            }
            fixture.put(second, batch);
        }
        assertThat(fixture.alerts()).hasSize(1);
        assertThat(fixture.alert("clocks_differ").message()).contains("20 nodes", "1h behind", "clock of Tocsin");
    }

    @Test
    void alertAboutAClockGoesOnAfterARestart() {
        report("n1", 0, 200, HOUR, HealthStatus.HEALTHY);
        String id = fixture.alert("node_clock").id();
        fixture.restart(205);
        report("n1", 210, 300, HOUR, HealthStatus.UNHEALTHY);
        assertThat(firedAfter("component_unhealthy", 210)).isZero();
        assertThat(fixture.alert("node_clock").id()).isEqualTo(id);
        assertThat(fixture.kinds("node_clock")).containsExactly("PENDING", "FIRED");
        report("n1", 300, 400, 0.1, HealthStatus.HEALTHY);
        assertThat(fixture.isOpen("node_clock")).isFalse();
    }

    @Test
    void alertAboutAClockEndsWhenItsSenderIsGone() {
        for (double second = 0; second < 100; second += 10) {
            fixture.put(second, store("n1", second - HOUR, second, HealthStatus.HEALTHY));
        }
        assertThat(fixture.isOpen("node_clock")).isTrue();
        for (double second = 100; second < 26 * HOUR; second += HOUR / 2) {
            fixture.put(second, memory("n1", second, second, 50));
        }
        assertThat(fixture.isOpen("node_clock")).isFalse();
    }

    @Test
    void alertAboutAClockEndsWithItsTargetWhileTheNodeGoesOn() {
        Map<String, String> target = Map.of("job", "cloudwatch");
        for (double second = 0; second < 100; second += 10) {
            Head late = head("n1", second - 600, second).labelled(target);
            fixture.put(second, new Metric(late, "queue", 5), memory("n1", second, second, 50));
        }
        assertThat(fixture.isOpen("node_clock")).isTrue();
        fixture.put(100, new SystemState(head("n1", 100, 100).labelled(target), SystemState.SERIES_GONE, Map.of()));
        fixture.put(120, memory("n1", 120, 120, 50));
        assertThat(fixture.isOpen("node_clock")).isFalse();
    }

    @Test
    void oldMessageThatANodeIsGoneDoesNotRemoveOneThatHasReportedSince() {
        fixture.put(0, store("n1", 0, 0, HealthStatus.UNHEALTHY));
        fixture.put(10, new SystemState(head("n1", -2 * DAY, 10), SystemState.NODE_GONE, Map.of()));
        assertThat(fixture.isOpen("component_unhealthy")).isTrue();
        fixture.put(20, new SystemState(head("n1", 19, 20), SystemState.NODE_GONE, Map.of()));
        assertThat(fixture.isOpen("component_unhealthy")).isFalse();
    }

    @Test
    void alertAboutAClockEndsWithItsNode() {
        report("n1", 0, 100, HOUR, HealthStatus.HEALTHY);
        assertThat(fixture.isOpen("node_clock")).isTrue();
        fixture.monitor().execute(new Command.Forget(null, "n1", "ann", null), MonitorFixture.at(100));
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void oldTimingsDoNotCountAsPresentLatency() {
        for (double second = 0; second < 100; second++) {
            List<Telemetry> batch = new ArrayList<>();
            for (int i = 0; i < 10; i++) {
                batch.add(new Timing(head("n1", second * 1000 - 2 * DAY + i, second), "write", 900));
            }
            fixture.put(second, batch);
        }
        assertThat(fixture.derived).isEmpty();
        assertThat(fixture.monitor().counters().lateTimings()).isEqualTo(1000);
    }

    @Test
    void timingsOfAWrongClockCount() {
        for (double second = 0; second < 100; second++) {
            fixture.put(second, new Timing(head("n1", second - HOUR, second), "write", 900));
        }
        assertThat(fixture.derived).isNotEmpty();
    }
}
