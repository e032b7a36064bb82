package io.tocsin.monitor;

import static io.tocsin.monitor.SampleTelemetry.component;
import static io.tocsin.monitor.SampleTelemetry.memory;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Head;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.ModelFixtures;
import io.tocsin.monitor.port.Command;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tocsin's own clock: set back while it was down, and jumps after the process or its machine was paused. */
class OwnClockTest extends SharedRulesFixture {
    private static final int HOUR = 3600;

    @Override
    public RuleSet rules() throws Exception {
        return shipped();
    }

    private void resume(double paused, double until) {
        fixture.monitor()
                .execute(new Command.Pause(Duration.ofMillis(Math.round(paused * 1000))), MonitorFixture.at(until));
        fixture.advance(until);
    }

    @Test
    void readingsThatExpireDuringAPauseDoNotFireTheRulesEach() {
        for (int node = 0; node < 100; node++) {
            fixture.put(node / 100.0, memory("n" + node, node / 100.0, 10));
        }
        long before = fixture.monitor().session().round();
        resume(70, 71);
        assertThat(fixture.monitor().session().readings()).hasSize(100).noneMatch(reading -> reading.fresh());
        assertThat(fixture.monitor().session().round() - before).isLessThan(20);
    }

    @Test
    void holdsAndReadingsGoOnIfTheClockWasSetBackBeforeARestart() {
        fixture.put(HOUR, memory("n1", HOUR, 90), component("n1", "store", HOUR, HealthStatus.UNHEALTHY));
        fixture.restart(10);
        for (int second = 15; second <= 60; second += 5) {
            fixture.put(second, memory("n1", second, 90), component("n1", "store", second, HealthStatus.HEALTHY));
        }
        assertThat(fixture.alert("memory_usage").state()).isEqualTo(AlertState.FIRING);
        assertThat(fixture.isOpen("component_unhealthy")).isFalse();
        assertThat(fixture.kinds("node_silent")).isEmpty();
    }

    @Test
    void escalationGoesOnIfTheClockWasSetBackBeforeARestart() {
        fixture.put(HOUR, component("n1", "store", HOUR, HealthStatus.UNHEALTHY));
        fixture.restart(10);
        for (int second = 20; second <= 20 * 60; second += 10) {
            fixture.put(second, component("n1", "store", second, HealthStatus.UNHEALTHY));
        }
        assertThat(fixture.alert("component_unhealthy").level()).isPositive();
    }

    @Test
    void stateThatEndedDuringALongPauseIsNotAnnounced() {
        fixture.put(0, memory("n1", 0, 90));
        resume(HOUR, HOUR);
        fixture.put(HOUR + 1, memory("n1", HOUR + 1, 20));
        fixture.advance(HOUR + 1, HOUR + 100, 5);
        assertThat(fixture.kinds("memory_usage")).doesNotContain("FIRED");
    }

    @Test
    void stateThatOutlastsALongPauseIsAnnouncedWithTheNextReading() {
        fixture.put(0, memory("n1", 0, 90));
        resume(HOUR, HOUR);
        fixture.put(HOUR + 1, memory("n1", HOUR + 1, 90));
        assertThat(fixture.alert("memory_usage").state()).isEqualTo(AlertState.FIRING);
    }

    private void report(double received, double stamped, HealthStatus status) {
        for (int node = 0; node < 5; node++) {
            Head head = Head.of("default", "n" + node, MonitorFixture.at(received), null)
                    .observedAt(MonitorFixture.at(stamped));
            fixture.put(received, component("n" + node, "store", 0, status).with(head.labelled(Map.of())));
        }
    }

    @Test
    void clockThatIsSetForwardHidesNothingAndIsNamed() {
        for (int second = 0; second < 100; second += 10) {
            report(second, second - 0.1, HealthStatus.HEALTHY);
        }
        resume(HOUR, HOUR + 100);
        for (int second = 100; second < 200; second += 10) {
            report(HOUR + second, second, HealthStatus.UNHEALTHY);
        }
        assertThat(fixture.alerts().stream()
                        .filter(alert -> alert.alertType().equals("component_unhealthy"))
                        .map(Alert::firedAt))
                .hasSize(5)
                .allMatch(fired -> fired.isBefore(MonitorFixture.at(HOUR + 130)));
        assertThat(fixture.kinds("node_silent")).isEmpty();
        assertThat(fixture.kinds("node_clock")).doesNotContain("FIRED");
        assertThat(fixture.alert("clocks_differ").state()).isEqualTo(AlertState.FIRING);
    }

    @Test
    @Slow
    void clockThatRunsSlowerUntilItIsRightHidesNothing() {
        for (int second = 0; second <= 11 * HOUR; second += 20) {
            double ahead = Math.max(0, HOUR - second / 10.0);
            report(second + ahead, second, second / 600 % 2 == 0 ? HealthStatus.HEALTHY : HealthStatus.UNHEALTHY);
        }
        long fired = fixture.kinds("component_unhealthy").stream()
                .filter("FIRED"::equals)
                .count();
        assertThat(fired).isEqualTo(5 * 33);
        assertThat(fixture.kinds("node_silent")).isEmpty();
        assertThat(fixture.isOpen("clocks_differ")).isFalse();
    }

    /** Jumps that stay. */
    private static int[] jumps() {
        return new int[] {HOUR, -HOUR};
    }

    @ParameterizedTest
    @MethodSource("jumps")
    void holdLastsAsLongAsPlannedIfTheClockJumps(int jump) {
        int begin = 2 * HOUR;
        fixture.put(begin, memory("n1", begin, 90));
        fixture.put(begin + 10, memory("n1", begin + 10, 90));
        fixture.jumpClock(begin + 11, begin + 11 + jump, jump);
        int from = begin + jump;
        fixture.put(from + 20, memory("n1", from + 20, 90));
        assertThat(fixture.alert("memory_usage").state()).isEqualTo(AlertState.PENDING);
        fixture.put(from + 30, memory("n1", from + 30, 90));
        assertThat(fixture.alert("memory_usage").firedAt()).isEqualTo(MonitorFixture.at(from + 30));
        assertThat(fixture.kinds("node_silent")).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("jumps")
    void escalationIsDueAsLateAsPlannedIfTheClockJumps(int jump) {
        int begin = 2 * HOUR;
        fixture.put(begin, component("n1", "store", begin, HealthStatus.UNHEALTHY));
        Alert fired = fixture.alert("component_unhealthy");
        double due = Duration.between(MonitorFixture.at(begin), fired.nextEscalationAt())
                .toSeconds();
        fixture.jumpClock(begin + 20, begin + 20 + jump, jump);
        int from = begin + jump;
        for (int second = 30; second < due; second += 10) {
            fixture.put(from + second, component("n1", "store", from + second, HealthStatus.UNHEALTHY));
        }
        assertThat(fixture.alert("component_unhealthy").level()).isZero();
        fixture.advance(from + due);
        assertThat(fixture.alert("component_unhealthy").level()).isEqualTo(1);
        assertThat(fixture.alert("component_unhealthy").firedAt())
                .as("what is shown is not in the future")
                .isEqualTo(jump > 0 ? fired.firedAt() : MonitorFixture.at(from + 20));
    }

    @ParameterizedTest
    @MethodSource("jumps")
    void nodeIsSilentAfterItsTimeToLiveIfTheClockJumps(int jump) {
        int begin = 2 * HOUR;
        fixture.put(begin, memory("n1", begin, 20), memory("n2", begin, 20));
        fixture.jumpClock(begin + 20, begin + 20 + jump, jump);
        int from = begin + jump;
        fixture.put(from + 30, memory("n2", from + 30, 20));
        fixture.advance(from + 50);
        assertThat(fixture.kinds("node_silent")).isEmpty();
        fixture.advance(from + 81);
        assertThat(fixture.alert("node_silent").node()).isEqualTo("n1");
    }

    @Test
    void silencesFollowTheJump() {
        Silence silence = ModelFixtures.silence(
                "s1",
                List.of(LabelMatcher.parse("node=n1")),
                MonitorFixture.at(HOUR),
                MonitorFixture.at(2 * HOUR),
                "ann",
                "",
                MonitorFixture.at(0));
        fixture.silence(0, SilenceIndex.of(List.of(silence)));
        fixture.put(10, component("n1", "store", 10, HealthStatus.UNHEALTHY));
        assertThat(fixture.alert("component_unhealthy").suppression()).isNull();
        fixture.jumpClock(20, HOUR + 20, HOUR);
        fixture.advance(HOUR + 21);
        assertThat(fixture.alert("component_unhealthy").suppression()).isNotNull();
        fixture.jumpClock(HOUR + 30, 30, 0);
        fixture.advance(31);
        assertThat(fixture.alert("component_unhealthy").suppression()).isNull();
    }

    private void reportFrom(int nodes, double received, double stamped) {
        for (int node = 0; node < nodes; node++) {
            Head head = Head.of("default", "n" + node, MonitorFixture.at(received), null)
                    .observedAt(MonitorFixture.at(stamped));
            fixture.put(received, memory("n" + node, 0, 20).with(head));
        }
    }

    @ParameterizedTest
    @MethodSource("jumps")
    void clockOfTocsinIsNamedIfItStaysWrong(int jump) {
        int begin = 2 * HOUR;
        reportFrom(2, begin, begin - 0.1);
        fixture.jumpClock(begin + 5, begin + 5 + jump, jump);
        for (int second = 10; second <= 100; second += 5) {
            reportFrom(2, begin + jump + second, begin + second);
        }
        assertThat(fixture.kinds("node_clock")).doesNotContain("FIRED");
        assertThat(fixture.alert("clocks_differ").state()).isEqualTo(AlertState.FIRING);
        assertThat(fixture.alert("clocks_differ").message())
                .startsWith("the clock of Tocsin's host has jumped and is 1h " + (jump > 0 ? "ahead" : "behind"));
        fixture.restart(begin + jump + 101);
        for (int second = 105; second <= 200; second += 5) {
            reportFrom(2, begin + jump + second, begin + second);
        }
        assertThat(fixture.kinds("node_clock")).doesNotContain("FIRED");

        fixture.jumpClock(begin + jump + 201, begin + 201, 0);
        for (int second = 205; second <= 300; second += 5) {
            reportFrom(2, begin + second, begin + second - 0.1);
        }
        assertThat(fixture.isOpen("clocks_differ")).isFalse();
        assertThat(fixture.kinds("node_clock")).doesNotContain("FIRED");
        assertThat(fixture.kinds("node_silent")).isEmpty();
    }

    @Test
    void healthyNodeIsNotBlamedUntilTheClockOfAResumedMachineIsFollowed() {
        reportFrom(1, 0, -0.1);
        for (int second = 5; second < 57; second += 5) {
            reportFrom(1, second, HOUR + second);
        }
        fixture.jumpClock(57, HOUR + 57, HOUR);
        for (int second = 60; second <= 200; second += 5) {
            reportFrom(1, HOUR + second, HOUR + second - 0.1);
        }
        assertThat(fixture.kinds("node_clock")).doesNotContain("FIRED");
        assertThat(fixture.kinds("clocks_differ")).doesNotContain("FIRED");
        assertThat(fixture.kinds("node_silent")).isEmpty();
    }

    @Test
    void shortPauseDelaysAHoldUntilItsEndOnly() {
        fixture.put(0, memory("n1", 0, 90));
        fixture.advance(28);
        resume(6, 34);
        assertThat(fixture.alert("memory_usage").firedAt()).isEqualTo(MonitorFixture.at(34));
    }
}
