package io.tocsin.collect.scrape;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.tocsin.Footprint;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.metrics.MetricSeries;
import io.tocsin.collect.metrics.MetricsFixtures;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.collect.metrics.SampleBatch;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.SharedRulesFixture;
import io.tocsin.record.PackedTelemetry;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the collector and the session keep of scraped series that no rule reads, counted in bytes. */
class ScrapedMemoryTest extends SharedRulesFixture {
    private static final Duration TTL = Duration.ofSeconds(55);
    private static final int SERIES = 300;

    /** With their labels they take about 245 bytes. One more object for each series, or its key, would exceed this. */
    private static final int MOST_BYTES = 260;

    private final List<Target> targets = new ArrayList<>();
    private MetricsMapper mapper;
    private SharedLines lines;
    private int second;

    @Override
    public RuleSet rules() throws Exception {
        return MonitorFixture.rules("""
                rule "a node is silent"
                when
                    $s : Source(check == null, silent)
                then
                    insertLogical(Finding.of("silent", $s.node()).warning("silent"));
                end
                """);
    }

    @BeforeEach
    void begin() {
        targets.clear();
        mapper = MetricsFixtures.metricsMapper(MappingSettings.DEFAULT);
        lines = new SharedLines();
        second = 0;
    }

    private final class Target {
        private final PageSeries pages;
        private final ExpositionParser<MetricSeries> parser;
        private final IntFunction<String> pageAt;

        private Target(IntFunction<String> pageAt) {
            this.pageAt = pageAt;
            String node = "server-" + targets.size();
            ScrapeTarget target = new ScrapeTarget(
                    "node",
                    TargetAddress.parse(node + ":9100", "http", "/metrics"),
                    Map.of("job", "node", "instance", node + ":9100"),
                    "default",
                    node);
            pages = new PageSeries(
                    mapper, TargetDiscoveryTest.job("node", List.of(), List.of(), List.of(), TTL), target, at(second));
            parser = new ExpositionParser<>(
                    (name, type, own) -> pages.found(mapper.series(name, type, target.labelsOf(own, false))),
                    mapper.budget(),
                    lines,
                    100_000,
                    null);
        }

        List<Telemetry> scrape() {
            byte[] body = pageAt.apply(second).getBytes(StandardCharsets.UTF_8);
            SampleBatch batch = mapper.batch(at(second), TTL);
            ParsedScrape page =
                    parser.parse(body, body.length, false, at(second).toEpochMilli(), pages.into(batch, at(second)));
            List<Telemetry> telemetry = new ArrayList<>(batch.telemetry());
            telemetry.addAll(pages.finish(page, at(second), TTL));
            return telemetry;
        }
    }

    /** As on a real page, a third are counters, and about five series have the same labels. */
    private static String page(int firstMetric, int value) {
        return IntStream.range(5 * firstMetric, 5 * firstMetric + SERIES)
                .mapToObj(i -> "node_some_long_metric_%d%s{device=\"d%d\"} %d\n"
                        .formatted(i / 5, i / 5 % 3 == 0 ? "_total" : "", i % 50, value))
                .collect(Collectors.joining());
    }

    private void add(int count, IntFunction<String> pageAt) {
        IntStream.range(0, count).forEach(any -> targets.add(new Target(pageAt)));
    }

    private void scrape(int times) {
        for (int i = 0; i < times; i++) {
            second += 15;
            targets.forEach(target -> fixture.put(second, target.scrape()));
        }
    }

    private long bytes() {
        return Footprint.of(
                fixture.monitor().session().series(),
                targets.stream().map(target -> target.parser).toList());
    }

    private long bytesPerSeriesOf(Runnable addTwenty) {
        addTwenty.run();
        scrape(3);
        long before = bytes();
        addTwenty.run();
        scrape(3);
        assertThat(fixture.monitor().session().size()).isEqualTo(40 * SERIES);
        return (bytes() - before) / (20 * SERIES);
    }

    @Test
    void seriesOfAnotherServerTakeFewBytes() {
        assertThat(bytesPerSeriesOf(() -> add(20, now -> page(0, now)))).isLessThan(MOST_BYTES);
    }

    @Test
    void twoVersionsOfAnExporterInOneJobTakeNoMore() {
        long each = bytesPerSeriesOf(() -> IntStream.range(0, 20).forEach(i -> add(1, now -> page(i % 2 * 7, now))));

        assertThat(each).isLessThan(MOST_BYTES);
        for (int i = 0; i < 2; i++) {
            second += 15;
            List<Telemetry> sent = targets.get(i).scrape();
            fixture.put(second, sent);
            assertThat(fixture.monitor().session().lookup().readingsOf("server-" + i))
                    .containsExactlyInAnyOrderElementsOf(readings(sent));
        }
    }

    @Test
    void seriesOfDeadServersTakeNoMore() {
        add(20, now -> page(0, now));
        scrape(3);
        long before = bytes();

        fixture.put(second + 600);

        assertThat(fixture.alerts()).hasSize(20);
        assertThat(fixture.monitor().session().readings()).noneMatch(Reading::fresh);
        assertThat(bytes()).isLessThan(before * 11 / 10);
    }

    @Test
    void pageThatChangesWithEveryScrapeCostsOnlyWhatHasChanged() {
        add(1, now -> page(0, now) + "job_running{id=\"" + now + "\"} 1\n" + "metric_of_second_" + now + " 1\n");
        scrape(20);
        long before = bytes();
        long early = allocatedBy(() -> scrape(20));

        long late = allocatedBy(() -> scrape(20));

        assertThat(late).as("bytes that twenty scrapes allocate").isLessThan(early * 3 / 2);
        assertThat((bytes() - before) / (2 * 40))
                .as("bytes for each series that came and went")
                .isLessThan(1000);
        assertThat(fixture.monitor().session().readings().stream().filter(Reading::ended))
                .hasSizeGreaterThan(100);

        targets.clear();
        fixture.put(second + Duration.ofHours(25).toSeconds());

        assertThat(fixture.monitor().session().size()).isZero();
    }

    /** The owner may be of an earlier release. It gets every reading, and works out its key from the names. */
    @Test
    void anotherMemberGetsAllReadingsUnderTheKeysByWhichTheyEnd() {
        add(1, now -> page(0, now) + "odd{path=\"a|odd|b, c\\\\\"} 1\n" + "metric 1\n");
        scrape(3);
        second += 15;

        List<Reading> sent = readings(targets.get(0).scrape());

        assertThat(sent).hasSize(SERIES + 2);
        assertThat(PackedTelemetry.read(PackedTelemetry.of(sent))).isEqualTo(sent);
    }

    private static List<Reading> readings(List<Telemetry> telemetry) {
        return telemetry.stream()
                .filter(Reading.class::isInstance)
                .map(Reading.class::cast)
                .toList();
    }

    private static long allocatedBy(Runnable work) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        work.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
