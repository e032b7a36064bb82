package io.tocsin.collect.push;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.RequestBudget;
import io.tocsin.collect.metrics.MetricsFixtures;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.record.PackedTelemetry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** From the exports of processes on one host to the series and alerts of a monitor. Each process does one job a second. */
class ReplicasTest {
    private static final String FIRST = "web-1/queue_depth{job=shop}";
    private static final String SECOND = "web-1/queue_depth{job=shop, service_replica=2}";
    private static RuleSet rules;

    private final MonitorFixture fixture = new MonitorFixture(rules);
    private final List<Process> running = new ArrayList<>();
    private final List<String> story = new ArrayList<>();
    private List<String> labels = PushSettings.DEFAULT.resourceLabels();
    private SeriesFinder finder = finder();
    private Map<String, Alert> firing = Map.of();
    private int every = 60;
    private int second;

    @BeforeAll
    static void compile() throws Exception {
        rules = MonitorFixture.rules("""
                rule "queue"
                when
                    $m : Metric(name == "queue_depth", value > 1000)
                then
                    insertLogical(Finding.of("queue", $m).critical("is long"));
                end
                rule "rate"
                when
                    $m : Metric(name == "jobs_per_second", value < 0.99 || value > 1.01)
                then
                    insertLogical(Finding.of("false rate", $m).critical("is not 1"));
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

    private static SeriesFinder finder() {
        return new SeriesFinder(MetricsFixtures.metricsMapper(MappingSettings.DEFAULT), MappingSettings.DEFAULT);
    }

    /** It exports from the present second on. */
    private final class Process {
        private final int began = second;
        private final int jobsBefore = 20_000 * running.size() + second;
        private String id;
        private String stage = "prod";
        private int queue;

        Process(String id, int queue) {
            this.id = id;
            this.queue = queue;
            running.add(this);
        }

        List<Telemetry> export() {
            String json =
                    """
                    {"resourceMetrics": [{"resource": {"attributes": [
                       {"key": "service.name", "value": {"stringValue": "shop"}},
                       {"key": "host.name", "value": {"stringValue": "web-1"}},
                       {"key": "stage", "value": {"stringValue": "%s"}},
                       {"key": "service.instance.id", "value": {"stringValue": "%s"}}]},
                      "scopeMetrics": [{"metrics": [
                       {"name": "queue.depth", "gauge": {"dataPoints": [{"timeUnixNano": "%3$d", "asInt": "%4$d"}]}},
                       {"name": "jobs", "sum": {"isMonotonic": true, "aggregationTemporality": 2,
                        "dataPoints": [{"timeUnixNano": "%3$d", "asInt": "%5$d"}]}}]}]}]}
                    """.formatted(stage, id, at(second).toEpochMilli() * 1_000_000, queue, jobsBefore + second - began);
            PushedSamples samples =
                    new PushedSamples(finder.mapper(), at(second), 100, RequestBudget.withRoomFor(32 << 20));
            OtlpDecoder.decode(
                    OtlpJson.toProtobuf(json.getBytes(StandardCharsets.UTF_8), samples.budget()),
                    finder,
                    new ResourceLabels(MappingSettings.DEFAULT, labels),
                    samples);
            return samples.decoded().accepted();
        }
    }

    /** Goes on up to a second, which is left out. */
    private void runUntil(int end) {
        for (; second < end; second += 5) {
            fixture.put(second);
            running.stream()
                    .filter(one -> (second - one.began) % every == 0)
                    .forEach(one -> fixture.put(second, one.export()));
            Map<String, Alert> present = new LinkedHashMap<>();
            fixture.alerts().stream()
                    .filter(alert -> alert.state() != AlertState.PENDING)
                    .forEach(alert -> present.put(alert.id(), alert));
            firing.forEach((id, alert) -> tell(!present.containsKey(id), "resolved", alert));
            present.forEach((id, alert) -> tell(!firing.containsKey(id), "fired", alert));
            firing = present;
        }
    }

    private void tell(boolean happened, String what, Alert alert) {
        if (happened) {
            story.add(what + " " + alert.subject());
        }
    }

    private void restartTocsin(boolean takeover) {
        byte[] replicated = PackedTelemetry.of(fixture.monitor().session().readings());
        finder = finder();
        fixture.restart(second);
        if (takeover) {
            fixture.put(second, PackedTelemetry.read(replicated));
        }
    }

    private Map<String, Double> values(String metric) {
        Map<String, Double> values = new TreeMap<>();
        for (Reading reading : fixture.monitor().session().readings()) {
            if (reading instanceof Metric one && one.name().equals(metric)) {
                values.put(one.subject(), one.value());
            }
        }
        return values;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 25, 605})
    void eachReplicaHasItsOwnRateAndAlert(int later) {
        new Process("a", 3);
        runUntil(later);
        new Process("b", 30_000);
        runUntil(later + 60);
        assertThat(story).containsExactly("fired " + SECOND);

        runUntil(1800);
        assertThat(story).hasSize(1);
        assertThat(fixture.alert("queue").labels()).containsEntry("service_instance", "shop/b");
        assertThat(values("jobs_per_second").values()).containsExactly(1.0, 1.0);
    }

    @ParameterizedTest
    @CsvSource({"60, 0", "60, 60", "60, 900", "10, 0", "300, 300"})
    void restartsKeepOneSeriesAndOneAlert(int interval, int pause) {
        every = interval;
        for (int run = 0; run < 20; run++) {
            Process process = new Process("run-" + run, run < 19 ? 30_000 : 3);
            runUntil(second + 4 * every + 5);
            running.remove(process);
            runUntil(second + pause);
        }
        runUntil(second + 120);

        assertThat(story).containsExactly("fired " + FIRST, "resolved " + FIRST);
        assertThat(values("queue_depth")).isEqualTo(Map.of(FIRST, 3.0));
    }

    @Test
    void jobThatExportsOnceARunIsOneSeriesAndLosesNoReading() {
        for (int run = 0; run < 30; run++) {
            Process job = new Process("run-" + run, run == 20 ? 30_000 : 3);
            runUntil(second + 5);
            running.remove(job);
            runUntil(second + 55);
        }

        assertThat(story).containsExactly("fired " + FIRST, "resolved " + FIRST);
        assertThat(values("queue_depth")).containsOnlyKeys(FIRST);
    }

    @Test
    void successorTakesTheReplicaThatHasStoppedLast() {
        Process first = new Process("a", 30_000);
        Process other = new Process("b", 3);
        runUntil(600);
        running.remove(other);
        runUntil(3600);
        running.remove(first);
        new Process("c", 40_000);
        runUntil(4200);

        assertThat(story).containsExactly("fired " + FIRST);
        assertThat(values("queue_depth")).containsEntry(FIRST, 40_000.0);
    }

    @Test
    void replicaThatDiesKeepsItsAlertBesideAHealthyOne() {
        Process first = new Process("a", 30_000);
        runUntil(20);
        new Process("b", 3);
        runUntil(200);
        running.remove(first);
        runUntil(3600);

        assertThat(story).containsExactly("fired " + FIRST);
        assertThat(fixture.alert("queue").stale()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"30000, 3, false", "3, 3, false", "3, 30000, true"})
    void rollingRestartLeavesOneSeries(int before, int after, boolean newSeriesStays) {
        Process old = new Process("old", before);
        runUntil(610);
        new Process("new", after);
        runUntil(790);
        running.remove(old);
        runUntil(1200);

        assertThat(values("queue_depth")).isEqualTo(Map.of(newSeriesStays ? SECOND : FIRST, (double) after));
        assertThat(story)
                .isEqualTo(
                        newSeriesStays
                                ? List.of("fired " + SECOND)
                                : before == 3 ? List.of() : List.of("fired " + FIRST, "resolved " + FIRST));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void replicasKeepTheirAlertsWhenTocsinRestarts(boolean takeover) {
        new Process("a", 3);
        runUntil(30);
        Process troubled = new Process("b", 30_000);
        runUntil(600);
        running.remove(troubled);
        troubled = new Process("c", 30_000);
        runUntil(1190);
        // the second replica is now the first to report
        running.remove(troubled);
        running.add(0, troubled);
        restartTocsin(takeover);
        runUntil(1800);
        running.remove(troubled);
        restartTocsin(takeover);
        runUntil(1805);
        new Process("d", 40_000);
        runUntil(2400);

        assertThat(story).containsExactly("fired " + SECOND);
        assertThat(values("queue_depth")).isEqualTo(Map.of(FIRST, 3.0, SECOND, 40_000.0));
    }

    @Test
    void alertThatWasStoredWithoutAnIdGoesOn() {
        Process process = new Process("", 30_000);
        runUntil(600);
        process.id = "a";
        restartTocsin(false);
        runUntil(1200);
        process.queue = 3;
        runUntil(1800);

        assertThat(story).containsExactly("fired " + FIRST, "resolved " + FIRST);
    }

    @ParameterizedTest
    @CsvSource({"stage, stage=prod, stage=test", "service.instance.id, instance=a, instance=b"})
    void processesThatALabelSeparatesKeepTheirSeries(String attribute, String one, String other) {
        labels = List.of("service.name", attribute);
        new Process("a", 3);
        new Process("b", 3).stage = "test";
        runUntil(300);

        assertThat(values("queue_depth").keySet())
                .satisfiesExactly(
                        first -> assertThat(first).contains(one),
                        last -> assertThat(last).contains(other))
                .noneMatch(subject -> subject.contains("service_"));
    }

    @Test
    void processBeyondTheLimitOfAServiceIsRefused() {
        for (int i = 0; i <= 256; i++) {
            new Process("p" + i, 3);
        }
        runUntil(5);

        assertThat(values("queue_depth")).hasSize(256);
        assertThat(fixture.monitor().refused()).hasSize(1);
    }
}
