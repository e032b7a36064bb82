package io.tocsin.collect;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.Slow;
import io.tocsin.collect.metrics.ExporterSettings;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.AlertState;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.record.PackedTelemetry;
import io.tocsin.sources.HeapBudget;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the pages of an exporter do to alerts, however they reach Tocsin. A scrape comes every 15 seconds. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class EndOfSeriesCases {
    protected static final Map<String, String> TARGET = Map.of("job", "db", "instance", "db-1:9187");
    protected static final String FAULT = "slot_inactive{slot=\"a\"} 1";
    protected static final String REST = "connections 5";

    private static final String ENDED = "its series has ended: the source no longer reports it";

    /** More scrapes than any wait takes. */
    private static final int LONG = 30;

    private static final String MOUNT = "{device=\"/dev/sdb\",fstype=\"ext4\",mountpoint=\"/data\"} ";
    private static final String FULL_DISK = "node_filesystem_size_bytes" + MOUNT + "100\nnode_filesystem_free_bytes"
            + MOUNT + "1\nnode_filesystem_avail_bytes" + MOUNT + "1";

    private RuleSet rules;
    private ExporterSettings exporters;
    protected MonitorFixture monitor;
    private int second;

    /** Begins to collect, as after a start. */
    protected abstract void start(MetricsMapper mapper, Instant now);

    /** The telemetry of a scrape, which has failed if there are no lines. */
    protected abstract List<Telemetry> collect(List<String> lines, Instant now);

    /** Says that the last telemetry was not evaluated. */
    protected abstract void refuse();

    private static String rule(String type, String when, String options) {
        return "rule \"%s\"\nwhen\n%s\nthen\ninsertLogical(Finding.of(\"%s\", $f).warning(\"found\")%s);\nend\n"
                .formatted(type, when, type, options);
    }

    @BeforeAll
    void compile() throws Exception {
        String delay = ".quietFor(\"30s\")";
        String drl = MonitorFixture.HEADER
                + rule("slot", "$f : Metric(name == \"slot_inactive\", value > 0)", delay)
                + rule("fresh", "$f : Metric(name == \"slot_inactive\", fresh, value > 0)", delay)
                + rule("total", "$f : Total(metric == \"slot_inactive\", sum > 0)", delay)
                + rule("window", "$f : Window(metric == \"slot_inactive\", over == \"3m\", maximum > 0)", delay)
                + rule("past", "$f : Total(metric == \"slot_inactive\", over == \"3m\", maximum > 0)", delay)
                + rule(
                        "count",
                        "$f : Metric(name == \"connections\")\n"
                                + "accumulate(Metric(name == \"slot_inactive\"); $n : count(); $n > 0)",
                        delay)
                + rule(
                        "sum",
                        "$f : Source(check == null)\naccumulate(Metric(name == \"slot_inactive\", $v : value); $n : sum($v); $n > 0)",
                        delay)
                + rule("held", "$f : Metric(name == \"slot_inactive\", value > 0)", ".holdFor(\"5m\")")
                + rule("missing", "$f : Metric(name == \"slot_inactive\", !fresh)", "")
                + rule("missing_window", "$f : Window(metric == \"slot_inactive\", over == \"3m\", !fresh)", "")
                + rule("vanished", "$f : Metric(name == \"slot_inactive\", ended)", ".holdFor(\"1m\")")
                + rule("none", "$f : Metric(name == \"connections\")\nnot Metric(name == \"slot_inactive\")", "")
                + rule("slow", "$f : LatencyMetric(latencyMs > 500)", "")
                + rule("disk", "$f : ResourceUsage(usagePercent > 90)", "");
        String table =
                "metric,node,direction,limit,clear,hold,severity,runbook\nlag,*,max,30,10,0s,warning,https://example.org/lag\n";
        rules = RuleSet.of(Map.of("threshold/x.drl", drl, "threshold/limits.csv", table));
        exporters = ConfigLoader.load(Path.of("config/tocsin.yaml"), Map.of(), Map.of(), new Overrides(null, null))
                .settings()
                .sources()
                .exporters()
                .and(new ExporterSettings(
                        List.of(),
                        List.of("pg_up"),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of("own_ok"),
                        List.of("own_error"),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of()));
    }

    @AfterAll
    void discard() {
        rules.close();
    }

    @BeforeEach
    void open() {
        second = 0;
        monitor = new MonitorFixture(rules);
        startCollector();
    }

    @AfterEach
    void close() {
        monitor.close();
    }

    private void startCollector() {
        start(
                new MetricsMapper(
                        MappingSettings.DEFAULT,
                        exporters,
                        Set.of(),
                        1000,
                        HeapBudget.unlimited(),
                        new SimpleMeterRegistry()),
                MonitorFixture.at(second));
    }

    private void restart() {
        monitor.restart(++second);
        startCollector();
    }

    private List<Telemetry> next(String... lines) {
        second += 15;
        return collect(
                String.join("\n", lines).lines().filter(line -> !line.isEmpty()).toList(), MonitorFixture.at(second));
    }

    protected void scrape(int times, String... lines) {
        for (int i = 0; i < times; i++) {
            // as between members and in recordings
            List<Telemetry> batch = PackedTelemetry.read(PackedTelemetry.of(next(lines)));
            monitor.put(second, batch);
        }
    }

    protected long endedSeries() {
        return monitor.monitor().session().readings().stream()
                .filter(Reading::ended)
                .count();
    }

    private void assertEnded(String id) {
        assertThat(monitor.life(id).alert().state()).isEqualTo(AlertState.RESOLVED);
        assertThat(monitor.life(id).alert().resolution().because()).isEqualTo(ENDED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"slot", "fresh", "total", "count", "sum"})
    void alertResolvesAfterThreeScrapesAndItsDelay(String type) {
        scrape(2, FAULT, REST);
        String id = monitor.alert(type).id();
        scrape(2 + scrapesOfMarker(), REST);
        assertThat(endedSeries()).isZero();
        scrape(1, REST);
        assertThat(endedSeries()).isOne();
        scrape(1, REST);
        assertThat(monitor.isOpen(type)).isTrue();
        scrape(1, REST);
        assertEnded(id);
    }

    /** The scrapes that only bring the stale marker. */
    protected abstract int scrapesOfMarker();

    @ParameterizedTest
    @ValueSource(strings = {"window", "past"})
    void pastStillCountsUntilItLeavesThePeriod(String type) {
        scrape(2, FAULT, REST);
        String id = monitor.alert(type).id();
        scrape(11, REST);
        assertThat(monitor.isOpen(type)).isTrue();
        scrape(6, REST);
        assertEnded(id);
    }

    @Test
    void rulesOnAbsenceFireUntilTheSeriesReturns() {
        List<String> types = List.of("missing", "missing_window", "vanished", "none");
        scrape(2, FAULT, REST);
        scrape(LONG, REST);
        List<String> ids = types.stream().map(type -> monitor.alert(type).id()).toList();
        restart();
        scrape(LONG, REST);
        assertThat(ids).allMatch(id -> monitor.life(id).alert().state() == AlertState.FIRING);
        assertThat(monitor.isOpen("slot")).isFalse();
        scrape(6, FAULT, REST);
        assertThat(types).noneMatch(monitor::isOpen);
        assertThat(monitor.isOpen("slot")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"lag 40", "lag 20"})
    void alertOfARowEndsAlsoBetweenItsLimitAndItsClearValue(String last) {
        scrape(2, "lag 40", REST);
        scrape(4, last, REST);
        String id = monitor.alert("lag_high").id();
        scrape(6, REST);
        assertEnded(id);
    }

    @Test
    void endRestartsAHold() {
        scrape(1, FAULT, REST);
        scrape(LONG, REST);
        scrape(1, FAULT, REST);
        assertThat(monitor.alert("held").state()).isEqualTo(AlertState.PENDING);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pg_up 1                                           | pg_up 0
            probe_success 1                                   | probe_success 0
            pg_exporter_last_scrape_error 0                   | pg_exporter_last_scrape_error 1
            pg_scrape_collector_success{collector="slot"} 1   | pg_scrape_collector_success{collector="slot"} 0
            node_scrape_collector_success{collector="md"} 1   | node_scrape_collector_success{collector="md"} 0
            redis_exporter_last_scrape_error{err=""} 0        | redis_exporter_last_scrape_error{err="EOF"} 1
            own_ok 1                                          | own_ok 0
            own_error 0                                       | own_error 2
            other 1                                           | slot_inactive{slot="a"} NaN
            """)
    void nothingEndsWhileTheExporterCannotLook(String healthy, String failing) {
        scrape(2, FAULT, REST, healthy);
        String id = monitor.alert("slot").id();
        scrape(LONG, REST, failing);
        assertThat(monitor.alert("slot").stale()).isTrue();
        assertThat(monitor.isOpen("vanished")).isFalse();
        scrape(6, REST, healthy);
        assertEnded(id);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node_scrape_collector_success{collector=\"zfs\"} 0",
                "pg_exporter_last_scrape_error 1",
                "haproxy_server_up{server=\"b\"} 0",
                "node_filesystem_device_error{mountpoint=\"/mnt\"} 1"
            })
    void lastingFailureOfSomethingElseHoldsNothingBack(String other) {
        scrape(4, FAULT, REST, other);
        scrape(3 * LONG);
        scrape(6, REST, other);
        assertThat(monitor.isOpen("slot")).isFalse();
    }

    @Test
    void federatedTargetThatIsDownHoldsBackOnlyItsOwnSeries() {
        String up = "pg_up{exported_instance=\"far:9187\"} ";
        scrape(2, "slot_inactive{exported_instance=\"far:9187\"} 1", "lag 40", REST, up + 1);
        scrape(LONG, REST, up + 0);
        assertThat(monitor.isOpen("slot")).isTrue();
        assertThat(monitor.isOpen("lag_high")).isFalse();
        scrape(6, REST, up + 1);
        assertThat(monitor.isOpen("slot")).isFalse();
    }

    @Test
    void failedScrapeBeginsTheCountAgain() {
        scrape(2, FAULT, REST);
        for (int i = 0; i < 5; i++) {
            scrape(2, REST);
            scrape(1);
        }
        scrape(LONG);
        assertThat(endedSeries()).isZero();
    }

    @Test
    void seriesThatComesAndGoesNeverEnds() {
        for (int i = 0; i < LONG; i++) {
            scrape(1, FAULT, REST);
            scrape(1, REST);
            assertThat(endedSeries()).isZero();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"go_goroutines 7", "process_start_time_seconds 2000\nconnections 0"})
    void almostEmptyPageEndsNothingForFiveMinutes(String page) {
        scrape(4, FAULT, REST, "a 1", "b 1", "c 1", "process_start_time_seconds 1000");
        scrape(20, page);
        assertThat(endedSeries()).isZero();
        scrape(6, page);
        assertThat(monitor.isOpen("slot")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"slot", "fresh", "window", "total", "past", "sum", "disk"})
    void endIsNoticedAfterARestart(String type) {
        scrape(2, FAULT, REST, FULL_DISK);
        String id = monitor.alert(type).id();
        restart();
        scrape(LONG, REST);
        assertEnded(id);
    }

    @ParameterizedTest
    @ValueSource(strings = {"slot_inactive{slot=\"a\"} NaN", "pg_up 0", "pg_exporter_last_scrape_error 1"})
    void restartEndsNothingThatMayStillBeThere(String line) {
        scrape(2, FAULT, REST);
        restart();
        scrape(LONG, REST, line);
        assertThat(List.of("slot", "fresh", "window", "total", "past", "sum")).allMatch(monitor::isOpen);
        scrape(6, REST);
        assertThat(monitor.isOpen("slot")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "node_filesystem_device_error" + MOUNT + "%2$d",
                "node_scrape_collector_success{collector=\"filesystem\"} %1$d"
            })
    void diskThatCannotBeReadEndsOnlyWhenItIsUnmounted(String sign) {
        scrape(2, FULL_DISK, REST, sign.formatted(1, 0));
        String id = monitor.alert("disk").id();
        scrape(LONG, REST, sign.formatted(0, 1));
        restart();
        scrape(LONG, REST, sign.formatted(0, 1));
        assertThat(monitor.alert("disk").id()).isEqualTo(id);
        scrape(6, REST, sign.formatted(1, 0));
        assertEnded(id);
    }

    @Test
    void computedReadingsEndWithTheirSeries() {
        scrape(1, FULL_DISK, REST, "rpc_seconds_count 1", "rpc_seconds_sum 1");
        scrape(6, FULL_DISK, REST, "rpc_seconds_count 2", "rpc_seconds_sum 2");
        assertThat(endedSeries()).isZero();
        List<String> ids =
                List.of(monitor.alert("disk").id(), monitor.alert("slow").id());
        scrape(6, REST);
        ids.forEach(this::assertEnded);
    }

    @Test
    void seriesAboutAnotherNodeEndsWithTheScrapesOfItsExporter() {
        scrape(4, "slot_inactive{node=\"db-2\"} 1", REST);
        String id = monitor.alert("slot").id();
        scrape(6, REST);
        assertEnded(id);
    }

    @Test
    void resolutionIsTheSameAfterARestartInTheDelay() {
        scrape(2, FAULT, REST);
        String id = monitor.alert("slot").id();
        scrape(4, REST);
        restart();
        scrape(2, REST);
        assertEnded(id);
    }

    @Test
    void nextOwnerOfTheClusterKnowsWhatHasEnded() {
        scrape(2, FAULT, REST);
        scrape(3 + scrapesOfMarker(), REST);
        byte[] replicated = PackedTelemetry.of(monitor.monitor().session().readings());
        monitor.restart(++second);
        monitor.put(second, PackedTelemetry.read(replicated));
        assertThat(endedSeries()).isOne();
        scrape(2, REST);
        assertThat(monitor.isOpen("slot")).isFalse();
    }

    @Test
    void endThatWasNotEvaluatedIsSentAgain() {
        scrape(2, FAULT, REST);
        for (int i = 0; i < 5; i++) {
            next(REST);
            refuse();
        }
        scrape(1, REST);
        assertThat(endedSeries()).isOne();
    }

    @Test
    @Slow
    void fiftyThousandSeriesEndAtOnce() {
        scrape(
                1,
                REST,
                IntStream.range(0, 50_000).mapToObj(i -> "depth_" + i + " 1").collect(Collectors.joining("\n")));
        scrape(4, REST);
        assertThat(endedSeries()).isEqualTo(50_000);
    }
}
