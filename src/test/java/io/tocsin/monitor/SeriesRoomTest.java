package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.Metric;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Severity;
import io.tocsin.model.Telemetry;
import io.tocsin.sources.HeapBudget;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** No name or sender takes the room of the others, and what tells of a fault has a reserve. */
class SeriesRoomTest extends SharedRulesFixture {
    private static final int BYTES = 3_000_000;

    private HeapBudget budget;

    @Override
    public RuleSet rules() throws Exception {
        return MonitorFixture.rules("""
                rule "told by another system"
                when
                    $a : ExternalAlert()
                then
                    insertLogical(Finding.of($a.alertType(), $a).severity($a.severity(), $a.message()));
                end
                rule "disk is full"
                when
                    $d : ResourceUsage(usagePercent > 95)
                then
                    insertLogical(Finding.of("disk", $d).critical("full"));
                end
                """);
    }

    @BeforeEach
    void limit() {
        limit(1_000_000);
    }

    private void limit(int series) {
        fixture.close();
        budget = new HeapBudget(BYTES, BYTES / 16, () -> false);
        fixture = new MonitorFixture(rules, new SeriesLimit(series, budget));
    }

    private static Head of(String node, int second) {
        return Head.of("default", node, MonitorFixture.at(second), Duration.ofMinutes(5));
    }

    private static ExternalAlert posted(String name, Severity severity, String node, int second, int characters) {
        return new ExternalAlert(
                of(node, second), name, severity, "x".repeat(characters), Map.of(), "prometheus-1:9090", false);
    }

    private static ResourceUsage disk(String node, int second, double percent) {
        return new ResourceUsage(of(node, second), ResourceType.DISK, percent, null, null);
    }

    /** Returns how many were refused. */
    private int put(int second, int count, IntFunction<Telemetry> message) {
        fixture.put(second, IntStream.range(0, count).mapToObj(message).toList());
        return fixture.monitor().refused().size();
    }

    private List<HeapBudget.Refusal> refusals() {
        return budget.drainRefusals().stream().map(Map.Entry::getValue).toList();
    }

    @Test
    void noisyAlertLeavesRoomForOtherNamesAndForItsOwnCriticalOnesAlsoAfterARestart() {
        assertThat(put(0, 400, i -> posted("Slow", Severity.WARNING, "r" + i, 0, 2000)))
                .isBetween(200, 250);
        assertThat(refusals())
                .containsExactly(new HeapBudget.Refusal("new alerts Slow from prometheus-1:9090", null, false));
        assertThat(put(1, 1, i -> posted("Other", Severity.WARNING, "n1", 1, 100)))
                .isZero();
        int open = fixture.alerts().size();

        fixture.restart(10);

        assertThat(fixture.alerts()).hasSize(open);
        assertThat(put(11, 1, i -> posted("Slow", Severity.CRITICAL, "n2", 11, 2000)))
                .isZero();
        assertThat(put(12, 1, i -> posted("Slow", Severity.WARNING, "r0", 12, 2100)))
                .as("a repetition")
                .isZero();
        assertThat(fixture.alerts()).hasSize(open + 1);
    }

    @Test
    void threeHundredCriticalAlertsOfOneNameFitIntoAFortiethOfTheSmallestHeapsBudget() {
        assertThat(put(0, 300, i -> posted("InstanceDown", Severity.CRITICAL, "n" + i, 0, 200)))
                .isZero();
        assertThat(fixture.alerts()).hasSize(300);

        assertThat(put(1, 300, i -> posted("InstanceDown", Severity.CRITICAL, "m" + i, 1, 200)))
                .isPositive();
        assertThat(refusals()).singleElement().matches(HeapBudget.Refusal::critical);
    }

    @Test
    void faultsOfNewServersAreTakenWhenNothingElseIs() {
        assertThat(put(0, 13_000, i -> new Metric(of("n" + i / 10, 0), "m" + i, 1)))
                .isPositive();
        assertThat(put(1, 1, i -> disk("healthy", 1, 20))).isOne();

        assertThat(put(2, 1, i -> disk("full", 2, 99))).isZero();
        assertThat(put(3, 1, i -> posted("Down", Severity.CRITICAL, "dead", 3, 100)))
                .isZero();
        assertThat(fixture.isOpen("disk") && fixture.isOpen("Down")).isTrue();
    }

    @Test
    void limitOfTheNumberOfSeriesHasAReserveToo() {
        limit(100);
        assertThat(put(0, 101, i -> disk("n" + i, 0, 20))).isOne();

        assertThat(put(1, 6, i -> disk("full" + i, 1, 99))).isOne();
    }

    @Test
    void longLabelsCountByTheirBytes() {
        Map<String, String> labels = Map.of("a", "x".repeat(4000), "b", "y".repeat(4000));

        assertThat(put(0, 100, i -> new Metric(of("n" + i, 0).labelled(labels), "m", 1)))
                .isGreaterThan(40);
        assertThat(put(1, 100, i -> new Metric(of("o" + i, 1), "other", 1))).isZero();
    }

    @Test
    void knownSeriesCannotGrowBeyondItsShare() {
        put(0, 100, i -> new ComponentHealth(of("n" + i, 0), "db", HealthStatus.HEALTHY, Map.of(), null));
        Map<String, Object> details = Map.of("dump", "x".repeat(60_000));

        assertThat(put(1, 100, i -> new ComponentHealth(of("n" + i, 1), "db", HealthStatus.HEALTHY, details, null)))
                .isGreaterThan(80);
    }

    @Test
    void seriesThatEndGiveAllTheirBytesBack() {
        for (int second = 0; second < 3; second++) {
            Head described = of("n1", second)
                    .labelled(Map.of("version", "v".repeat(2000 * second + 1)))
                    .without(Set.of("version"));
            fixture.put(
                    second,
                    new Metric(described, "unread", 1),
                    disk("n1", second, 80 + 5 * second),
                    posted("Slow", Severity.values()[second], "n1", second, 100 * second));
        }
        assertThat(budget.free(false)).isLessThan(BYTES);

        fixture.put(
                4, new ExternalAlert(of("n1", 4), "Slow", Severity.INFO, "over", Map.of(), "prometheus-1:9090", true));
        fixture.advance(Duration.ofDays(2).toSeconds());

        assertThat(budget.free(false)).isEqualTo(BYTES);
    }
}
