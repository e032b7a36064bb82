package io.tocsin.monitor;

import static io.tocsin.monitor.SampleTelemetry.component;
import static io.tocsin.monitor.SampleTelemetry.memory;
import static io.tocsin.monitor.SampleTelemetry.timing;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.PutResult;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.Head;
import io.tocsin.model.HealthStatus;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Percentile;
import io.tocsin.model.Reading;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Telemetry;
import io.tocsin.model.ThroughputMetric;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The order and number of readings, and the aggregation of timings. */
class ReadingsTest extends SharedRulesFixture {
    @Override
    public RuleSet rules() throws Exception {
        return shipped();
    }

    private static ResourceUsage memoryAt(String node, Instant timestamp, double received, double percent) {
        return new ResourceUsage(
                new Head("default", node, timestamp, MonitorFixture.at(received), Map.of(), null, true, null),
                ResourceType.MEMORY,
                percent,
                null,
                null);
    }

    @Test
    void olderReadingIsDroppedAndCountedAndAnEqualOneReplaces() {
        fixture.put(10, memoryAt("n1", MonitorFixture.at(10), 10, 90));
        fixture.put(11, memoryAt("n1", MonitorFixture.at(9), 11, 10));
        assertThat(fixture.monitor().counters().puts(PutResult.OLDER)).isEqualTo(1);
        assertThat(fixture.alert("memory_usage").state()).isEqualTo(AlertState.PENDING);
        fixture.put(12, memoryAt("n1", MonitorFixture.at(10), 12, 20));
        assertThat(fixture.isOpen("memory_usage")).isFalse();
        assertThat(fixture.monitor().counters().puts(PutResult.TAKEN)).isEqualTo(2);
    }

    @Test
    void timestampInTheFutureDoesNotBlockLaterReadings() {
        fixture.put(10, memoryAt("n1", MonitorFixture.at(250), 10, 90));
        fixture.put(20, memoryAt("n1", MonitorFixture.at(20), 20, 20));
        assertThat(fixture.isOpen("memory_usage")).isFalse();
        assertThat(fixture.monitor().counters().puts(PutResult.OLDER)).isZero();
    }

    @Test
    void replicatedReadingIsComparedWithTheLastAlertOfItsSeries() {
        Telemetry ill = component("n1", "store", 50, HealthStatus.UNHEALTHY);
        fixture.put(0, component("n1", "store", 0, HealthStatus.UNHEALTHY));
        fixture.put(20, component("n1", "store", 20, HealthStatus.HEALTHY));
        fixture.advance(40);
        fixture.put(50, ill);
        fixture.put(60, component("n1", "store", 60, HealthStatus.HEALTHY));
        fixture.advance(80);
        List<StoredAlert> ended = new ArrayList<>(fixture.resolved());
        assertThat(ended).hasSize(2);

        assertThat(AlertEvidence.withoutCleared(List.of(ill), ended)).isEmpty();
        Collections.reverse(ended);
        assertThat(AlertEvidence.withoutCleared(List.of(ill), ended)).isEmpty();
    }

    @Test
    void everyReadingOfASeriesInABatchIsEvaluated() {
        fixture.put(0, memory("n1", 0, 90));
        fixture.advance(30);
        fixture.put(
                100,
                component("n1", "store", 100, HealthStatus.UNHEALTHY),
                component("n1", "store", 100, HealthStatus.HEALTHY));
        assertThat(fixture.kinds("component_unhealthy")).containsExactly("FIRED");
        fixture.advance(115);
        assertThat(fixture.kinds("component_unhealthy")).containsExactly("FIRED", "RESOLVED");
        fixture.put(
                200,
                component("n1", "store", 200, HealthStatus.HEALTHY),
                component("n1", "store", 200, HealthStatus.UNHEALTHY),
                component("n1", "store", 200, HealthStatus.HEALTHY));
        assertThat(fixture.kinds("component_unhealthy")).containsExactly("FIRED", "RESOLVED", "FIRED");
    }

    @Test
    void seriesBeyondTheLimitAreRefusedAndCounted() {
        fixture.close();
        // the window of its forecast counts as a second series of each node
        fixture = new MonitorFixture(rules, 4);
        fixture.put(0, memory("n1", 0, 90), memory("n2", 0, 90), memory("n3", 0, 90));
        fixture.put(1, memory("n1", 1, 90), memory("n3", 1, 90));
        assertThat(fixture.monitor().counters().puts(PutResult.FULL)).isEqualTo(2);
        assertThat(fixture.alerts().stream().map(Alert::subject)).containsExactlyInAnyOrder("n1", "n2");
        // the series under a warning make room after a day, while those under a critical alert would stay
        fixture.advance(25 * 3600);
        fixture.put(25 * 3600, memory("n3", 25 * 3600, 90));
        assertThat(fixture.alert("memory_usage").subject()).isEqualTo("n3");
    }

    @Test
    void closedMonitorReleasesItsSeries() {
        fixture.close();
        // the window of its forecast counts as a second series of each node
        fixture = new MonitorFixture(rules, 4);
        fixture.put(0, memory("n1", 0, 99), memory("n2", 0, 99));
        fixture.restart(10);
        fixture.restart(20);
        fixture.put(30, memory("n1", 30, 99), memory("n2", 30, 99), memory("n3", 30, 99));
        assertThat(fixture.monitor().counters().puts(PutResult.FULL)).isEqualTo(1);
        assertThat(fixture.monitor().session().size()).isEqualTo(2);
    }

    @Test
    void timingsBecomeThroughputAndLatencyPerWindow() {
        for (int i = 1; i <= 100; i++) {
            fixture.put(1 + i * 0.05, timing("n1", "write", 1 + i * 0.05, i));
        }
        fixture.advance(9.9);
        assertThat(fixture.derived).isEmpty();
        fixture.advance(10);
        ThroughputMetric throughput = (ThroughputMetric) fixture.derived.stream()
                .filter(ThroughputMetric.class::isInstance)
                .findFirst()
                .orElseThrow();
        assertThat(throughput.count()).isEqualTo(100);
        assertThat(throughput.ratePerSec()).isEqualTo(10);
        assertThat(throughput.receivedAt()).isEqualTo(MonitorFixture.at(10));
        Map<Percentile, Double> expected = Map.of(
                Percentile.P50,
                50.0,
                Percentile.P95,
                95.0,
                Percentile.P99,
                99.0,
                Percentile.MAX,
                100.0,
                Percentile.MIN,
                1.0,
                Percentile.AVG,
                50.5);
        List<LatencyMetric> latencies = fixture.derived.stream()
                .filter(LatencyMetric.class::isInstance)
                .map(LatencyMetric.class::cast)
                .toList();
        assertThat(latencies).hasSize(6).allSatisfy(one -> {
            assertThat(one.latencyMs())
                    .isCloseTo(expected.get(one.percentile()), org.assertj.core.data.Percentage.withPercentage(1));
            assertThat(one.sampleCount()).isEqualTo(100);
        });
        assertThat(fixture.monitor().session().readings().stream()
                        .map(Reading::type)
                        .distinct())
                .containsExactlyInAnyOrder("throughput", "latency");
        fixture.advance(30);
        assertThat(fixture.derived.stream().filter(one -> !(one instanceof ClusterHealth)))
                .hasSize(7);
    }

    @Test
    void slowTimingsRaiseTheLatencyAlert() {
        for (int second = 0; second < 80; second++) {
            int at = second;
            fixture.put(
                    second,
                    java.util.stream.IntStream.range(0, 5)
                            .mapToObj(i -> (Telemetry) timing("n1", "write", at, 900))
                            .toList());
        }
        assertThat(fixture.alert("latency").state()).isEqualTo(AlertState.FIRING);
        assertThat(fixture.alert("latency").subject()).isEqualTo("n1/write");
    }
}
