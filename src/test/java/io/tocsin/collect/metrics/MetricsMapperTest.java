package io.tocsin.collect.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.collect.MappingSettings;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.config.Settings;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Metric;
import io.tocsin.model.Percentile;
import io.tocsin.model.Reading;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.sources.HeapBudget;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MetricsMapperTest {
    private static final Instant START = Instant.parse("2026-12-20T03:00:00Z");
    private static final Duration TTL = Duration.ofSeconds(45);
    private static final Map<String, String> TARGET = Map.of("job", "shop", "instance", "web-1:8080");
    private static final Map<String, String> NODE = Map.of("job", "node", "instance", "db-1:9100");

    private final MetricsMapper mapper = MetricsFixtures.metricsMapper(MappingSettings.DEFAULT);

    @Test
    void seriesIsFoundOnceForAllItsSamples() {
        MetricSeries load = mapper.series("node_load1", MetricType.GAUGE, Map.of("instance", "web-1"));
        SampleBatch scrape = mapper.batch(START, TTL);
        scrape.add(load, 0.75, 0);
        assertThat(scrape.telemetry()).singleElement().isInstanceOfSatisfying(Metric.class, metric -> {
            assertThat(metric.node()).isEqualTo("web-1");
            assertThat(metric.subject()).isEqualTo("web-1/node_load1");
            assertThat(metric.value()).isEqualTo(0.75);
            assertThat(metric.timestamp()).isEqualTo(START);
        });

        SampleBatch last = mapper.batch(START.plusSeconds(15), TTL);
        last.add(load, SampleBatch.END, 0);
        assertThat(last.telemetry()).isEmpty();
    }

    @Test
    void timeBefore1970CountsAsNone() {
        SampleBatch scrape = mapper.batch(START, TTL);
        long zeroTimeOfGo = -62_135_596_800_000L;
        scrape.add(mapper.series("node_load1", MetricType.GAUGE, Map.of("instance", "web-1")), 0.75, zeroTimeOfGo);
        assertThat(scrape.telemetry())
                .singleElement()
                .satisfies(metric -> assertThat(metric.timestamp()).isEqualTo(START));
    }

    @Test
    void sampleIsOldWhileItsTimestampStandsStill() {
        MetricSeries series = mapper.series("queue", MetricType.GAUGE, TARGET);
        Duration limit = Duration.ofHours(1);
        long now = START.toEpochMilli();
        long behind = now - 2 * limit.toMillis();
        assertThat(series.isOld(behind, now, limit)).isTrue();
        assertThat(series.isOld(behind, now + 15_000, limit)).isTrue();
        assertThat(series.isOld(behind + 30_000, now + 30_000, limit))
                .as("only the clock is behind")
                .isFalse();
        assertThat(series.isOld(behind + 30_000, now + 30_000 + limit.toMillis(), limit))
                .isFalse();
        assertThat(series.isOld(behind + 30_000, now + 45_000 + limit.toMillis(), limit))
                .isTrue();
    }

    @Test
    void rateOfAScrapeFollowsItsTimestampsHoweverLateTheyAre() {
        MetricSeries requests = mapper.series("requests_total", MetricType.COUNTER, TARGET);
        mapper.batch(START, TTL)
                .scraped()
                .add(requests, 0, START.minusSeconds(660).toEpochMilli());
        SampleBatch scrape = mapper.batch(START.plusSeconds(15), TTL).scraped();
        scrape.add(requests, 120, START.minusSeconds(600).toEpochMilli());
        assertThat(scrape.telemetry()).singleElement().isInstanceOfSatisfying(Metric.class, rate -> {
            assertThat(rate.value()).isEqualTo(2);
            assertThat(rate.timestamp()).isEqualTo(START.minusSeconds(15));
        });
    }

    /** Two processes of one job on one host are two series; a host name alone says nothing new. */
    @Test
    void processesOfANodeAreDistinguished() {
        assertThat(subjectOf(Map.of("instance", "web-1:8080")))
                .isNotEqualTo(subjectOf(Map.of("instance", "web-1:8081")))
                .isEqualTo("web-1/queue_depth{instance=web-1:8080}");
        assertThat(subjectOf(Map.of("node", "web-1", "host.name", "web-1"))).isEqualTo("web-1/queue_depth");
        assertThat(subjectOf(Map.of("node", "web-1", "instance", "10.0.0.7:80")))
                .isEqualTo("web-1/queue_depth{instance=10.0.0.7:80}");
    }

    private String subjectOf(Map<String, String> labels) {
        SampleBatch batch = mapper.batch(START, TTL);
        batch.add(mapper.series("queue_depth", MetricType.GAUGE, labels), 1, 0);
        return ((Reading) batch.telemetry().get(0)).subject();
    }

    @Test
    void counterBecomesARateAlsoAcrossResets() {
        MetricSeries requests = mapper.series("http_requests_total", MetricType.COUNTER, TARGET);
        assertThat(rate(requests, 0, 1_000_000))
                .as("the first sample has no rate")
                .isNaN();
        assertThat(rate(requests, 10, 1_000_100)).isEqualTo(10);
        assertThat(rate(requests, 10, 1_000_100)).as("a repeated sample").isEqualTo(10);
        assertThat(rate(requests, 5, 1_000_050)).as("a late sample").isNaN();
        assertThat(rate(requests, 70, 1_000_700)).as("a longer interval").isEqualTo(10);
        assertThat(rate(requests, 80, 50)).as("the source began at zero again").isEqualTo(5);
        assertThat(rate(requests, 90, 49)).as("a correction is no restart").isNaN();
        assertThat(rate(requests, 100, 59)).isEqualTo(1);
        rate(requests, 110, SampleBatch.END);
        assertThat(rate(requests, 120, 1_000_000)).as("a new series").isNaN();
    }

    private double rate(MetricSeries series, long second, double value) {
        SampleBatch batch = mapper.batch(START.plusSeconds(second), TTL);
        batch.add(series, value, START.plusSeconds(second).toEpochMilli());
        List<Telemetry> found = batch.telemetry();
        if (found.isEmpty()) {
            return Double.NaN;
        }
        assertThat(found)
                .singleElement()
                .isInstanceOfSatisfying(
                        Metric.class, one -> assertThat(one.name()).isEqualTo("http_requests_per_second"));
        return ((Metric) found.get(0)).value();
    }

    /** Whatever the order, the repeats and the restarts: no rate is negative or above what the source did. */
    @Test
    void ratesStayWithinTheRangeOfTheSource() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            MetricSeries series = mapper.series("http_requests_total", MetricType.COUNTER, TARGET);
            double total = random.nextInt(1_000_000);
            double before = total;
            int second = 0;
            for (int i = 0; i < 200; i++) {
                int step = 1 + random.nextInt(60);
                before = total;
                total = random.nextInt(20) == 0 ? 0 : total;
                total += step * random.nextDouble() * 100;
                second += step;
                double rate = rate(series, second, total);
                if (!Double.isNaN(rate)) {
                    assertThat(rate).as("seed %d", seed).isBetween(0.0, 100.0);
                }
                if (random.nextInt(5) == 0) {
                    assertThat(rate(series, second, total))
                            .as("a repeated sample, seed %d", seed)
                            .isEqualTo(Double.valueOf(rate));
                    assertThat(rate(series, second - 1 - random.nextInt(step), before))
                            .as("a late sample, seed %d", seed)
                            .isNaN();
                }
            }
        }
    }

    @Test
    void increasesOfACounterBecomeARate() {
        MetricSeries requests = mapper.series("http_requests_total", MetricType.COUNTER, TARGET);
        long start = START.toEpochMilli();
        SampleBatch first = mapper.batch(START.plusSeconds(60), TTL);
        first.addIncrease(requests, 600, start, start + 60_000);
        assertThat(values(first)).isEqualTo(Map.of("http_requests_per_second", 10.0));
        SampleBatch second = mapper.batch(START.plusSeconds(120), TTL);
        second.addIncrease(requests, 1200, start + 60_000, start + 120_000);
        assertThat(values(second)).isEqualTo(Map.of("http_requests_per_second", 20.0));
        SampleBatch repeated = mapper.batch(START.plusSeconds(121), TTL);
        repeated.addIncrease(requests, 1200, start + 60_000, start + 120_000);
        assertThat(values(repeated)).as("its request may have failed").isEqualTo(values(second));
    }

    /** The shipped settings drop the processor time itself. */
    @Test
    void increasesOfADroppedCounterCountInComputedReadings() throws Exception {
        MetricsMapper known = withShippedExporters();
        Map<String, MetricSeries> series = new HashMap<>();
        for (String state : List.of("idle", "user")) {
            Map<String, String> labels = Map.of("host.name", "db-1", "state", state);
            series.put(state, known.series("system_cpu_time_seconds_total", MetricType.COUNTER, labels));
        }
        Map<String, Double> found = Map.of();
        for (int end = 60; end <= 180; end += 60) {
            SampleBatch batch = known.batch(START.plusSeconds(end), TTL);
            long at = START.plusSeconds(end).toEpochMilli();
            batch.addIncrease(series.get("idle"), 15, at - 60_000, at);
            batch.addIncrease(series.get("user"), 45, at - 60_000, at);
            found = values(batch);
        }
        assertThat(found).isEqualTo(Map.of("cpu_usage", 75.0));
    }

    @Test
    void histogramInSecondsBecomesLatencySinceTheSampleBefore() {
        ExpositionText source = new ExpositionText(mapper, TARGET);
        assertThat(scrape(source, 0, buckets("http_request_duration_seconds", 1000, 1000, 1000)))
                .as("the first sample has no time before it")
                .isEmpty();
        Map<String, Double> found = scrape(source, 10, buckets("http_request_duration_seconds", 1050, 1090, 1100));
        assertThat(found)
                .containsOnlyKeys(
                        "http_request_duration p50",
                        "http_request_duration p95",
                        "http_request_duration p99",
                        "http_request_duration_seconds_count_per_second");
        assertThat(found.get("http_request_duration p50")).isEqualTo(100, within(1e-9));
        assertThat(found.get("http_request_duration p95"))
                .as("the highest finite bound")
                .isEqualTo(1000, within(1e-9));
        assertThat(found.get("http_request_duration_seconds_count_per_second")).isEqualTo(10);
        assertThat(scrape(source, 20, buckets("http_request_duration_seconds", 1050, 1090, 1100)))
                .as("no operations, no latency")
                .containsOnlyKeys("http_request_duration_seconds_count_per_second");
        assertThat(scrape(source, 30, buckets("http_request_duration_seconds", 10, 10, 10)))
                .as("the source began at zero again")
                .containsEntry("http_request_duration p50", 50.0);
    }

    @Test
    void latencyHasTheNumberOfOperations() {
        ExpositionText source = new ExpositionText(mapper, TARGET);
        scrape(source, 0, buckets("rpc_seconds", 0, 0, 0));
        SampleBatch batch = mapper.batch(START.plusSeconds(10), TTL);
        source.add(buckets("rpc_seconds", 5, 7, 7), batch);
        assertThat(batch.telemetry())
                .filteredOn(LatencyMetric.class::isInstance)
                .hasSize(3)
                .allSatisfy(
                        one -> assertThat(((LatencyMetric) one).sampleCount()).isEqualTo(7));
    }

    private static String buckets(String name, long upTo100ms, long upTo1s, long all) {
        return "# TYPE %1$s histogram\n%1$s_bucket{le=\"0.1\"} %2$d\n%1$s_bucket{le=\"1\"} %3$d\n"
                        .formatted(name, upTo100ms, upTo1s)
                + "%1$s_bucket{le=\"+Inf\"} %2$d\n%1$s_sum 0\n%1$s_count %2$d\n".formatted(name, all);
    }

    /** The default buckets of OpenTelemetry's SDKs are for milliseconds, and many applications count seconds. */
    @Test
    void bucketsThatAreTooWideRaiseNoLatency() {
        ExpositionText source = new ExpositionText(mapper, TARGET);
        String text = """
                # TYPE rpc_seconds histogram
                rpc_seconds_bucket{le="5"} %d
                rpc_seconds_bucket{le="10"} %d
                rpc_seconds_bucket{le="+Inf"} %2$d
                rpc_seconds_sum %s
                rpc_seconds_count %2$d
                """;
        scrape(source, 0, text.formatted(0, 0, 0));
        assertThat(scrape(source, 10, text.formatted(100, 100, 20)))
                .containsEntry("rpc p50", 200.0)
                .containsEntry("rpc p99", 396.0);
        assertThat(scrape(source, 20, text.formatted(199, 200, 47)).get("rpc p50"))
                .as("beside a slow one")
                .isLessThan(250);
        assertThat(scrape(source, 30, text.formatted(299, 300, 447)))
                .as("the sum allows any of them")
                .containsEntry("rpc p50", 2500.0);
    }

    /** Remote write sends the buckets in any order and in several requests, without their type. */
    @Test
    void bucketsOfOneTimeMayComeInSeveralRequests() {
        Map<String, String> bounds = Map.of("0.1", "50", "0.5", "90", "+Inf", "100");
        Map<String, MetricSeries> series = new HashMap<>();
        bounds.keySet().forEach(bound -> {
            Map<String, String> labels = new HashMap<>(TARGET);
            labels.put("le", bound);
            series.put(bound, mapper.series("rpc_seconds_bucket", MetricType.UNKNOWN, labels));
        });
        for (int round = 0; round < 2; round++) {
            int done = 0;
            for (String bound : List.of("+Inf", "0.1", "0.5")) {
                SampleBatch request = mapper.batch(START.plusSeconds(20), TTL);
                request.add(
                        series.get(bound),
                        round * Double.parseDouble(bounds.get(bound)),
                        START.plusSeconds(10 * round).toEpochMilli());
                assertThat(request.telemetry().size()).isEqualTo(round == 1 && ++done == 3 ? 4 : 0);
            }
        }
    }

    /** After an interruption, a request has many samples of one series and then those of the next. */
    @Test
    void backlogOfAHistogramBecomesOneReading() {
        ExpositionText source = new ExpositionText(mapper, TARGET);
        scrape(source, 0, buckets("rpc_seconds", 0, 0, 0));
        SampleBatch backlog = mapper.batch(START.plusSeconds(60), TTL);
        for (String bound : List.of("1", "+Inf", "0.1")) {
            Map<String, String> labels = new HashMap<>(TARGET);
            labels.put("le", bound);
            MetricSeries bucket = mapper.series("rpc_seconds_bucket", MetricType.HISTOGRAM, labels);
            for (int second = 15; second <= 60; second += 15) {
                backlog.add(bucket, second, START.plusSeconds(second).toEpochMilli());
            }
        }
        for (String name : List.of("rpc_seconds_sum", "rpc_seconds_count")) {
            backlog.add(
                    mapper.series(name, MetricType.HISTOGRAM, TARGET),
                    60,
                    START.plusSeconds(60).toEpochMilli());
        }
        assertThat(values(backlog))
                .containsEntry("rpc p50", 50.0)
                .containsEntry("rpc_seconds_count_per_second", 1.0)
                .hasSize(4);
    }

    @Test
    void histogramsOfOtherThingsBecomeMetrics() {
        ExpositionText source = new ExpositionText(mapper, TARGET);
        scrape(source, 0, buckets("http_response_size_bytes", 0, 0, 0));
        assertThat(scrape(source, 10, buckets("http_response_size_bytes", 10, 10, 10)))
                .containsEntry("http_response_size_bytes_p50", 0.05);
    }

    @Test
    void summariesStayAsTheyAre() {
        ExpositionText source = new ExpositionText(mapper, TARGET);
        String summary = """
                # TYPE rpc_seconds summary
                rpc_seconds{quantile="0.5"} 0.2
                rpc_seconds{quantile="0.9"} 0.3
                rpc_seconds{quantile="0.99"} NaN
                rpc_seconds_sum 1
                rpc_seconds_count %d
                """;
        scrape(source, 0, summary.formatted(10));
        assertThat(scrape(source, 10, summary.formatted(20)))
                .isEqualTo(Map.of("rpc p50", 200.0, "rpc_seconds_p90", 0.3, "rpc_seconds_count_per_second", 1.0));
        assertThat(scrape(source, 20, summary.formatted(20)))
                .as("no operations, no latency")
                .isEqualTo(Map.of("rpc_seconds_count_per_second", 0.0));
    }

    @Test
    void wholeHistogramsBecomeLatencyToo() {
        MetricSeries series = mapper.series("rpc_seconds", MetricType.WHOLE_HISTOGRAM, TARGET);
        double[] bounds = {0.1, 0.5};
        SampleBatch first = mapper.batch(START, TTL);
        first.addHistogram(series, bounds, new long[] {100, 100, 100}, 5, 0, false);
        assertThat(first.telemetry()).isEmpty();
        SampleBatch second = mapper.batch(START.plusSeconds(10), TTL);
        second.addHistogram(series, bounds, new long[] {110, 110, 110}, 6, 0, false);
        assertThat(values(second)).containsEntry("rpc p50", 50.0).containsEntry("rpc_seconds_count_per_second", 1.0);
        SampleBatch repeated = mapper.batch(START.plusSeconds(11), TTL);
        repeated.addHistogram(
                series,
                bounds,
                new long[] {110, 110, 110},
                6,
                START.plusSeconds(10).toEpochMilli(),
                false);
        assertThat(values(repeated)).as("its request may have failed").isEqualTo(values(second));
        SampleBatch third = mapper.batch(START.plusSeconds(20), TTL);
        third.addHistogram(series, new double[0], new long[] {4}, 1, 0, true);
        assertThat(values(third)).containsEntry("rpc avg", 250.0);
    }

    /** Values that {@code histogram_quantile} returns by its documentation. */
    @Test
    void quantilesAreThoseOfPrometheus() {
        double[] bounds = {1, 2, 4, Double.POSITIVE_INFINITY};
        assertThat(HistogramQuantile.of(0.5, bounds, new double[] {10, 20, 40, 40}, Double.NaN))
                .isEqualTo(2);
        assertThat(HistogramQuantile.of(0.75, bounds, new double[] {10, 20, 40, 40}, Double.NaN))
                .isEqualTo(3);
        assertThat(HistogramQuantile.of(0.1, bounds, new double[] {10, 20, 40, 40}, Double.NaN))
                .isEqualTo(0.4);
        assertThat(HistogramQuantile.of(0.99, bounds, new double[] {10, 20, 40, 80}, Double.NaN))
                .isEqualTo(4);
        assertThat(HistogramQuantile.of(0.5, bounds, new double[4], Double.NaN)).isNaN();
        assertThat(HistogramQuantile.of(0.5, new double[] {1}, new double[] {3}, Double.NaN))
                .isNaN();
        assertThat(HistogramQuantile.of(
                        0.1, new double[] {-1, 1, Double.POSITIVE_INFINITY}, new double[] {5, 9, 9}, Double.NaN))
                .isEqualTo(-1);
    }

    @Test
    void seriesBeyondTheLimitAreCounted() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        MetricsMapper small = new MetricsMapper(
                MappingSettings.DEFAULT, ExporterSettings.NONE, Set.of(), 3, HeapBudget.unlimited(), registry);
        ExpositionText source = new ExpositionText(small, TARGET);
        source.add(buckets("rpc_seconds", 1, 1, 1), small.batch(START, TTL));
        assertThat(registry.get("tocsin_collect_dropped_total")
                        .tag("reason", "max_series")
                        .counter()
                        .count())
                .isEqualTo(2);
    }

    @Test
    void refusedSeriesAreFoundAnewOnceThereIsRoom() {
        MetricsMapper small = new MetricsMapper(
                MappingSettings.DEFAULT,
                ExporterSettings.NONE,
                Set.of(),
                1,
                HeapBudget.unlimited(),
                new SimpleMeterRegistry());
        AtomicInteger changes = new AtomicInteger();
        small.onChange(changes::incrementAndGet);
        SampleBatch scrape = small.batch(START, TTL);
        Map<String, String> bucket = Map.of("le", "1");
        MetricSeries first = small.series("a_bucket", MetricType.HISTOGRAM, bucket);
        assertThat(small.series("b_bucket", MetricType.HISTOGRAM, bucket).ignored())
                .isTrue();
        scrape.add(first, 5, START.toEpochMilli());
        small.batch(START.plus(Duration.ofMinutes(20)), TTL);
        assertThat(changes).as("there is no room yet").hasValue(0);

        small.batch(START, TTL).add(first, SampleBatch.END, 0);
        small.batch(START.plus(Duration.ofMinutes(40)), TTL);
        assertThat(changes).hasValue(1);
        assertThat(small.series("b_bucket", MetricType.HISTOGRAM, bucket).ignored())
                .isFalse();
        small.batch(START.plus(Duration.ofMinutes(60)), TTL);
        assertThat(changes).as("nothing was refused since").hasValue(1);
    }

    /** A member of MongoDB returns after a crash, and names another primary. Remote write still knows its other series. */
    @Test
    void seriesThatReturnAfterANewOneStillMakeOneReadingWithIt() throws Exception {
        MetricsMapper known = withShippedExporters();
        Map<String, String> member = Map.of("job", "mongodb", "instance", "db-1:9001", "name", "db-2:27017");
        MetricSeries health = known.series("mongodb_replset_member_health", MetricType.GAUGE, member);
        known.batch(START, TTL).add(health, 1, 0);
        known.batch(START.plusSeconds(15), TTL).add(health, SampleBatch.END, 0);

        SampleBatch back = known.batch(START.plusSeconds(300), TTL);
        back.add(known.series("mongodb_replset_member_election_date", MetricType.GAUGE, member), 1.8e9, 0);
        back.add(health, 1, 0);
        assertThat(back.telemetry())
                .filteredOn(one -> one instanceof Metric metric && metric.name().equals("mongodb_primaries"))
                .extracting(one -> ((Metric) one).value())
                .containsExactly(1.0);
    }

    /** One reading a disk, none of what is full by nature, and none that another mount has. */
    @Test
    void nodeExporterReportsEachDiskOnce() throws Exception {
        MetricsMapper known = withShippedExporters();
        ExpositionText source = new ExpositionText(known, Map.of("job", "node", "instance", "db-1:9100"));
        StringBuilder text = new StringBuilder();
        disk(text, "/dev/sda1", "ext4", "/", 60, 30, 0);
        disk(text, "/dev/sda1", "ext4", "/var/lib/pods/volume", 60, 30, 0);
        disk(text, "/dev/sdb1", "xfs", "/data", 50, 50, 0);
        disk(text, "/dev/sr0", "ext4", "/image", 0, 0, 1);
        disk(text, "none", "overlay", "/var/lib/docker/1", 60, 30, 0);
        disk(text, "tmpfs", "tmpfs", "/run/user/1000", 1, 1, 0);
        for (int i = 0; i < 2; i++) {
            SampleBatch batch = known.batch(START.plusSeconds(i * 15), TTL);
            source.add(text.toString(), batch);
            Map<String, ResourceUsage> disks = batch.telemetry().stream()
                    .filter(ResourceUsage.class::isInstance)
                    .map(ResourceUsage.class::cast)
                    .collect(Collectors.toMap(ResourceUsage::subject, usage -> usage));
            assertThat(disks).containsOnlyKeys("db-1//", "db-1//data");
            assertThat(disks.get("db-1//").usagePercent()).isEqualTo(57.14);
            assertThat(disks.get("db-1//").currentUsed()).isEqualTo(40);
            assertThat(disks.get("db-1//").labels())
                    .isEqualTo(Map.of(
                            "mount",
                            "/",
                            "device",
                            "/dev/sda1",
                            "fstype",
                            "ext4",
                            "job",
                            "node",
                            "instance",
                            "db-1:9100"));
        }
    }

    private static void disk(
            StringBuilder text, String device, String type, String mount, int free, int available, int readOnly) {
        Map.of("size", 100, "free", free, "avail", available)
                .forEach((figure, bytes) ->
                        text.append("node_filesystem_%s_bytes{device=\"%s\",fstype=\"%s\",mountpoint=\"%s\"} %d\n"
                                .formatted(figure, device, type, mount, bytes)));
        text.append("node_filesystem_readonly{device=\"%s\",fstype=\"%s\",mountpoint=\"%s\"} %d\n"
                .formatted(device, type, mount, readOnly));
    }

    /** A container sees the disks of its host as read-only. */
    @Test
    void diskThatTheExporterMayOnlyReadIsSeenWhenItIsFull() throws Exception {
        MetricsMapper known = withShippedExporters();
        ExpositionText source = new ExpositionText(known, NODE);
        for (int free : new int[] {42, 0}) {
            StringBuilder text = new StringBuilder();
            disk(text, "/dev/sda1", "ext4", "/", free, free, 1);
            disk(text, "/dev/sdb1", "xfs", "/full", 0, 0, 1);
            disk(text, "/dev/loop1", "ext4", "/volume", free, free, 1);
            disk(text, "/dev/loop2", "ext4", "/image", 0, 0, 1);
            disk(text, "/dev/disk4s1", "hfs", "/Volumes/Installer", 0, 0, 1);
            disk(text, "procfs", "procfs", "/proc", 0, 0, 0);
            assertThat(usage(known, source, 60 - free, text))
                    .isEqualTo(Map.of("db-1//", 100.0 - free, "db-1//volume", 100.0 - free, "db-1//full", 100.0));
        }
    }

    @Test
    void diskThatACollectorOfOpenTelemetryMayOnlyReadIsSeen() throws Exception {
        MetricsMapper known = withShippedExporters();
        assertThat(usage(known, new ExpositionText(known, NODE), 0, """
                system_filesystem_usage_bytes{device="/dev/sda1",mode="ro",mountpoint="/",state="used",type="ext4"} 70
                system_filesystem_usage_bytes{device="/dev/sda1",mode="ro",mountpoint="/",state="free",type="ext4"} 0
                system_filesystem_usage_bytes{device="/dev/loop0",mode="ro",mountpoint="/image",state="used",type="ext4"} 70
                system_filesystem_usage_bytes{device="/dev/loop0",mode="ro",mountpoint="/image",state="free",type="ext4"} 0
                """)).isEqualTo(Map.of("db-1//", 100.0));
    }

    @Test
    void datasetsOfAPoolAreOneDisk() throws Exception {
        MetricsMapper known = withShippedExporters();
        String datasets = dataset("tank/a", "/a", 4000, 100)
                + dataset("tank/a", "/srv/a", 4000, 100)
                + dataset("tank/a@monday", "/a/.zfs/snapshot/monday", 4000, 0)
                + dataset("tank", "/tank", 1, 100)
                + dataset("tank/b", "/tank/b", 3000, 99)
                + dataset("tank/reserved", "/tank/reserved", 2899, 500)
                + dataset("rpool/ROOT/os", "/", 10, 60)
                + dataset("rpool/home", "/home", 30, 60);
        assertThat(usage(known, new ExpositionText(known, NODE), 0, datasets))
                .isEqualTo(Map.of("db-1//tank", 99.0, "db-1//", 40.0));
    }

    /** Remote write spreads the series of a scrape over several requests. */
    @Test
    void poolHasTheLatestFiguresOfDatasetsUntilTheyExpire() throws Exception {
        MetricsMapper known = withShippedExporters();
        ExpositionText source = new ExpositionText(known, NODE);
        String root = dataset("tank", "/tank", 10, 10);
        usage(known, source, 0, root);
        assertThat(usage(known, source, 0, dataset("tank/a", "/tank/a", 80, 10)))
                .isEmpty();
        assertThat(usage(known, source, 15, root)).isEqualTo(Map.of("db-1//tank", 90.0));
        assertThat(usage(known, source, 60, root)).isEqualTo(Map.of("db-1//tank", 50.0));
    }

    @Test
    void datasetIsADiskOfItsOwnWhileAQuotaLimitsIt() throws Exception {
        MetricsMapper known = withShippedExporters();
        ExpositionText source = new ExpositionText(known, NODE);
        String root = dataset("tank", "/tank", 1, 900);
        assertThat(usage(known, source, 0, root + dataset("tank/a", "/tank/a", 99, 1)))
                .isEqualTo(Map.of("db-1//tank", 10.0, "db-1//tank/a", 99.0));

        SampleBatch lifted = known.batch(START.plusSeconds(15), TTL);
        source.add(root + dataset("tank/a", "/tank/a", 99, 900), lifted);
        assertThat(lifted.telemetry())
                .filteredOn(SystemState.class::isInstance)
                .singleElement()
                .isInstanceOfSatisfying(SystemState.class, gone -> {
                    assertThat(gone.snapshotType()).isEqualTo(SystemState.SERIES_GONE);
                    assertThat(gone.labels()).isEqualTo(Map.of("mount", "/tank/a"));
                });
    }

    private static String dataset(String name, String mount, int used, int free) {
        return """
                node_filesystem_size_bytes%1$s %2$d
                node_filesystem_free_bytes%1$s %3$d
                node_filesystem_avail_bytes%1$s %3$d
                node_filesystem_readonly%1$s 0
                """.formatted(
                        "{device=\"%s\",fstype=\"zfs\",mountpoint=\"%s\"}".formatted(name, mount), used + free, free);
    }

    /** The per cent of each resource in a scrape, by subject. */
    private static Map<String, Double> usage(
            MetricsMapper mapper, ExpositionText source, long second, CharSequence text) {
        SampleBatch batch = mapper.batch(START.plusSeconds(second), TTL);
        source.add(text.toString(), batch);
        return batch.telemetry().stream()
                .filter(ResourceUsage.class::isInstance)
                .map(ResourceUsage.class::cast)
                .collect(Collectors.toMap(ResourceUsage::subject, ResourceUsage::usagePercent));
    }

    /** Each says 10 Mbit/s and carries 9; of the assumed Gbit/s that is 0.9 per cent. */
    @Test
    void onlySpeedsOfHardwareCount() throws Exception {
        Map<String, String> hardware =
                Map.of("eth0", "02:81:4f:00:00:01", "enp3s0f1", "3c:ec:ef:00:00:01", "wan", "00:0d:b9:00:00:01");
        Map<String, String> others = Map.of(
                "tailscale0", "",
                "nebula1", "",
                "ztks5abcde", "7e:1b:22:00:00:01",
                "lxdbr0", "00:16:3e:00:00:01",
                "vmbr0", "3c:ec:ef:00:00:01",
                "ens18", "52:54:00:00:00:01");
        MetricsMapper known = withShippedExporters();
        ExpositionText source = new ExpositionText(known, NODE);
        Map<String, Double> expected = new HashMap<>();
        hardware.keySet().forEach(name -> expected.put("db-1/" + name, 90.0));
        others.keySet().forEach(name -> expected.put("db-1/" + name, 0.9));
        usage(known, source, 0, interfaces(hardware, 0) + interfaces(others, 0));
        assertThat(usage(known, source, 10, interfaces(hardware, 11_250_000) + interfaces(others, 11_250_000)))
                .isEqualTo(expected);
    }

    private static String interfaces(Map<String, String> addresses, long received) {
        return addresses.entrySet().stream()
                .map(one -> """
                        node_network_carrier{device="%1$s"} 1
                        node_network_info{address="%2$s",device="%1$s",operstate="up"} 1
                        node_network_receive_bytes_total{device="%1$s"} %3$d
                        node_network_speed_bytes{device="%1$s"} 1.25e+06
                        node_network_transmit_bytes_total{device="%1$s"} 0
                        """.formatted(one.getKey(), one.getValue(), received))
                .collect(Collectors.joining());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            Linux, ZFS unused | 60 | MemTotal 100, MemAvailable 40                                           | arc_size 0, arc_c_min 3
            Linux with ZFS    | 33 | MemTotal 100, MemAvailable 40                                           | arc_size 30, arc_c_min 3
            FreeBSD           | 60 | size 100, free 10, inactive 30, cache 0, laundry 5, active 20, wired 35 | arcstats_size_bytes 0, arcstats_c_min_bytes 3
            FreeBSD with ZFS  | 33 | size 100, free 10, inactive 30, cache 0, laundry 5, active 20, wired 35 | arcstats_size_bytes 30, arcstats_c_min_bytes 3
            NetBSD            | 60 | size 100, free 10, inactive 30, active 25, wired 35                     |
            macOS             | 65 | total 100, free 2, inactive 30, internal 45, purgeable 5, wired 15, compressed 10 |
            """)
    void memoryIsWhatNewProgramsCannotGet(String system, double percent, String memory, String zfs) throws Exception {
        MetricsMapper known = withShippedExporters();
        String text = memory.replaceAll("(\\w+) (\\d+),? ?", "node_memory_$1_bytes $2\n")
                + (zfs == null ? "" : zfs.replaceAll("(\\w+ \\d+),? ?", "node_zfs_$1\n"));
        assertThat(usage(known, new ExpositionText(known, NODE), 0, text)).isEqualTo(Map.of("db-1", percent));
    }

    /** A made-up speed raises no alert, however fast the interface is. */
    @Test
    void networkWithoutASpeedIsNeverBusy() throws Exception {
        MetricsMapper known = withShippedExporters();
        ExpositionText source = new ExpositionText(known, Map.of("job", "node", "instance", "db-1:9100"));
        double highest = 0;
        for (int i = 0; i < 10; i++) {
            SampleBatch batch = known.batch(START.plusSeconds(i * 15), TTL);
            source.add("""
                    node_network_carrier{device="eth0"} 1
                    node_network_receive_bytes_total{device="eth0"} %1$d
                    node_network_transmit_bytes_total{device="eth0"} 0
                    node_network_speed_bytes{device="eth0"} -125000
                    node_network_carrier{device="lo"} 1
                    node_network_receive_bytes_total{device="lo"} %1$d
                    node_network_transmit_bytes_total{device="lo"} %1$d
                    """.formatted(i * i * 3_000_000_000L), batch);
            List<Telemetry> usage = batch.telemetry().stream()
                    .filter(ResourceUsage.class::isInstance)
                    .toList();
            assertThat(usage).hasSize(i == 0 ? 0 : 1);
            for (Telemetry one : usage) {
                highest = Math.max(highest, ((ResourceUsage) one).usagePercent());
            }
        }
        assertThat(highest).isBetween(20.0, 50.0);
    }

    @Test
    void whatProgramsMeasureOfThemselvesIsNoLatency() throws Exception {
        MetricsMapper known = withShippedExporters();
        for (String name : List.of("jvm_gc_seconds", "otel_sdk_exporter_operation_duration_seconds")) {
            ExpositionText source = new ExpositionText(known, TARGET);
            source.add(buckets(name, 0, 0, 0), known.batch(START, TTL));
            SampleBatch batch = known.batch(START.plusSeconds(15), TTL);
            source.add(buckets(name, 10, 10, 10), batch);
            assertThat(values(batch)).containsKey(name + "_p50");
        }
    }

    @Test
    void hostMetricsOfOpenTelemetryBecomeResourceUsage() throws Exception {
        MetricsMapper known = withShippedExporters();
        ExpositionText source = new ExpositionText(known, Map.of("host.name", "db-1"));
        Map<String, Double> found = Map.of();
        for (int i = 1; i <= 2; i++) {
            SampleBatch batch = known.batch(START.plusSeconds(i * 10), TTL);
            source.add("""
                    system_cpu_time_seconds_total{cpu="cpu0",state="idle"} %1$d
                    system_cpu_time_seconds_total{cpu="cpu0",state="wait"} %1$d
                    system_cpu_time_seconds_total{cpu="cpu0",state="user"} %2$d
                    system_memory_usage_bytes{state="used"} 30
                    system_memory_usage_bytes{state="free"} 60
                    system_memory_limit_bytes 120
                    system_filesystem_usage_bytes{device="/dev/sda1",mode="rw",mountpoint="/",state="used",type="ext4"} 70
                    system_filesystem_usage_bytes{device="/dev/sda1",mode="rw",mountpoint="/",state="free",type="ext4"} 30
                    system_network_io_bytes_total{device="eth0",direction="receive"} %1$d
                    system_network_io_bytes_total{device="eth0",direction="transmit"} %1$d
                    """.formatted(i, 6 * i), batch);
            found = values(batch);
        }
        assertThat(found)
                .containsEntry("cpu_usage", 75.0)
                .containsEntry("memory_usage", 25.0)
                .containsEntry("disk_usage", 70.0)
                .containsEntry("network_usage", 0.0);
    }

    /** A mysqld_exporter on another host answers also when the host of the database is down. */
    @Test
    void targetThatAnswersProvesThatItsNodeIsUpIfItDescribesTheHost() throws Exception {
        MetricsMapper shipped = withShippedExporters();
        assertThat(answers(shipped, 0, "node", "up 1\nnode_uname_info{nodename=\"web-1\"} 1\n"))
                .containsExactly(true);
        assertThat(answers(shipped, 0, "windows", "windows_os_info{product=\"Server\"} 1\nup 1\n"))
                .containsExactly(true);
        assertThat(answers(shipped, 0, "mysql", "up 1\nmysql_up 0\n")).containsExactly(false);
        assertThat(answers(shipped, 0, "ssh", "probe_success 0\nup 1\n")).containsExactly(false);
    }

    @Test
    void answerOfAHostIsReportedAgainWhenItsDescriptionArrivesInTheNextRequest() throws Exception {
        MetricsMapper shipped = withShippedExporters();
        assertThat(answers(shipped, 0, "node", "up 1\n")).containsExactly(false);
        assertThat(answers(shipped, 0, "node", "node_uname_info 1\n")).containsExactly(true);
        assertThat(answers(shipped, 60, "node", "up 1\n")).containsExactly(true);
        assertThat(answers(shipped, 120, "node", "up 0\n")).as("at once").containsExactly(false);
    }

    @Test
    void answerOfAHostThatIsSeldomScrapedProvesNothing() throws Exception {
        MetricsMapper shipped = withShippedExporters();
        String text = "up 1\nnode_uname_info 1\n";
        answers(shipped, 0, "node", text);
        assertThat(answers(shipped, 300, "node", text)).containsExactly(false);
    }

    /** A Prometheus restarts and misses a scrape, or is away for ten minutes. */
    @ParameterizedTest
    @ValueSource(strings = {"0 60 120 240 300 360", "0 15 30 630 645 660"})
    void answerOfAHostIsAProofAlsoAfterAGapInItsScrapes(String seconds) throws Exception {
        MetricsMapper shipped = withShippedExporters();
        for (String second : seconds.split(" ")) {
            assertThat(answers(shipped, Long.parseLong(second), "node", "up 1\nnode_uname_info 1\n"))
                    .as("at %s s", second)
                    .containsExactly(true);
        }
    }

    @Test
    void answerOfAHostThatIsScrapedLessOftenThanBeforeProvesNothing() throws Exception {
        MetricsMapper shipped = withShippedExporters();
        String text = "up 1\nnode_uname_info 1\n";
        for (int second : new int[] {0, 60, 120, 420, 720}) {
            answers(shipped, second, "node", text);
        }
        assertThat(answers(shipped, 1020, "node", text)).containsExactly(false);
    }

    /** Two replicas of a Prometheus scrape it every 5 minutes each, one 40 seconds after the other. */
    @Test
    void answerProvesNothingIfOnlySomeScrapesFollowShortly() throws Exception {
        MetricsMapper shipped = withShippedExporters();
        String text = "up 1\nnode_uname_info 1\n";
        answers(shipped, 0, "node", text);
        answers(shipped, 40, "node", text);
        assertThat(answers(shipped, 300, "node", text)).containsExactly(false);
        assertThat(answers(shipped, 340, "node", text)).containsExactly(false);
    }

    @Test
    void answerOfAHostWithANewKernelProvesThatItIsUp() throws Exception {
        MetricsMapper shipped = withShippedExporters();
        answers(shipped, 0, "node", "up 1\nnode_uname_info{release=\"6.1\"} 1\n");
        for (int second = 60; second < 600; second += 60) {
            assertThat(answers(shipped, second, "node", "up 1\nnode_uname_info{release=\"6.2\"} 1\n"))
                    .containsExactly(true);
        }
    }

    /** For each check of a target whether it proves that the node is up. */
    private static List<Boolean> answers(MetricsMapper mapper, long second, String job, String text) {
        SampleBatch batch = mapper.batch(START.plusSeconds(second), TTL);
        new ExpositionText(mapper, Map.of("job", job, "instance", "web-1:9100")).add(text, batch);
        return batch.telemetry().stream()
                .filter(HealthCheck.class::isInstance)
                .map(one -> ((HealthCheck) one).answeredByNode())
                .toList();
    }

    @Test
    void checkOfAForwardedTargetHasItsPresentLabels() throws Exception {
        MetricsMapper shipped = withShippedExporters();
        List<String> teams = new ArrayList<>();
        // without stale markers, the series with the former labels are awaited for some minutes
        for (int round = 0; round < 60; round++) {
            String team = round == 0 ? "db" : "web";
            SampleBatch batch = shipped.batch(START.plusSeconds(15L * round), TTL);
            new ExpositionText(shipped, Map.of("job", "node", "instance", "web-1:9100", "team", team))
                    .add("up 1\nnode_uname_info{nodename=\"web-1\"} 1\n", batch);
            batch.telemetry().stream().filter(HealthCheck.class::isInstance).forEach(check -> {
                assertThat(check.labels()).containsOnlyKeys("job", "instance", "team");
                teams.add(check.labels().get("team"));
            });
        }
        assertThat(teams).startsWith("db").endsWith("web");
    }

    /** Only Linux counts it. */
    @ParameterizedTest
    @ValueSource(strings = {"system_cpu_time_seconds_total{state=", "node_cpu_seconds_total{mode="})
    void cpuUsageNeedsNoTimeOfWaitingForDisks(String cpu) throws Exception {
        MetricsMapper known = withShippedExporters();
        ExpositionText source = new ExpositionText(known, TARGET);
        Map<String, Double> found = Map.of();
        for (int second = 15; second <= 30; second += 15) {
            SampleBatch batch = known.batch(START.plusSeconds(second), TTL);
            source.add(cpu + "\"idle\"} " + second + '\n' + cpu + "\"user\"} " + 3 * second, batch);
            found = values(batch);
        }
        assertThat(found).containsEntry("cpu_usage", 75.0);
    }

    /** They scrape the same exporter at different times. */
    @ParameterizedTest
    @ValueSource(strings = {"prometheus_replica", "__replica__"})
    void replicasOfAPrometheusReportTheSameNode(String label) throws Exception {
        MetricsMapper known = withShippedExporters();
        List<ExpositionText> replicas = Stream.of("0", "1")
                .map(replica ->
                        new ExpositionText(known, Map.of("job", "node", "instance", "db-1:9100", label, replica)))
                .toList();
        for (int i = 0; i < 8; i++) {
            int second = i / 2 * 15 + i % 2 * 7;
            SampleBatch batch = known.batch(START.plusSeconds(second), TTL);
            replicas.get(i % 2).add("""
                    node_cpu_seconds_total{mode="idle"} %d
                    node_cpu_seconds_total{mode="user"} %d
                    node_memory_MemAvailable_bytes 30
                    node_memory_MemTotal_bytes 120
                    """.formatted(100 + second, 100 + 3 * second), batch);
            Map<String, Double> found = values(batch);
            assertThat(found).containsEntry("memory_usage", 75.0);
            assertThat(found.get("cpu_usage")).isEqualTo(i == 0 ? null : 75.0);
        }
    }

    static MetricsMapper withShippedExporters() throws Exception {
        Settings settings = ConfigLoader.load(
                        Path.of("config/tocsin.yaml"), Map.of(), Map.of(), new Overrides(null, null))
                .settings();
        return new MetricsMapper(
                MappingSettings.DEFAULT,
                settings.sources().exporters(),
                settings.telemetry().infoLabels(),
                1000,
                HeapBudget.unlimited(),
                new SimpleMeterRegistry());
    }

    /** The samples of a request can be old, and those of a group can be missing: it goes on with what it has. */
    @Test
    void groupGoesOnWithoutASeriesThatEndedSilently() {
        ExpositionText source = new ExpositionText(mapper, TARGET);
        scrape(source, 0, buckets("rpc_seconds", 0, 0, 0));
        String less = buckets("rpc_seconds", 10, 10, 10).replaceAll("rpc_seconds_bucket.le=\"1\".*\n", "");
        assertThat(scrape(source, 15, less)).isEmpty();
        Map<String, Double> found = Map.of();
        for (int second = 30; second < 700; second += 15) {
            found = scrape(source, second, less.replace(" 10", " " + second));
        }
        assertThat(found).containsEntry("rpc p50", 50.0);
    }

    @Test
    void operationWithoutCallsIsReportedEveryFiveMinutes() {
        ExpositionText source = new ExpositionText(mapper, TARGET);
        assertThat(idle(source, 0, 600, second -> 100 + second / 120))
                .as("a call every two minutes")
                .isEmpty();
        assertThat(idle(source, 600, 1800, second -> 105))
                .allSatisfy(idle -> {
                    assertThat(idle.stateData()).isEqualTo(Map.of("operation", "rpc"));
                    assertThat(idle.labels()).isEqualTo(TARGET);
                })
                .extracting(SystemState::timestamp)
                .as("again, as the scrape that says so may be refused")
                .containsExactly(START.plusSeconds(900), START.plusSeconds(1200), START.plusSeconds(1500));
        assertThat(idle(source, 1800, 2400, second -> second < 1830 ? 106 : 107))
                .as("again after further calls")
                .hasSize(1);
    }

    /** Scrapes a histogram every 30 s with as many slow calls as given; returns what says that there are none. */
    private List<SystemState> idle(ExpositionText source, int from, int to, IntUnaryOperator calls) {
        List<SystemState> found = new ArrayList<>();
        for (int second = from; second < to; second += 30) {
            SampleBatch batch = mapper.batch(START.plusSeconds(second), TTL);
            int all = calls.applyAsInt(second);
            source.add(buckets("rpc_seconds", 0, 0, all), batch);
            batch.telemetry().stream()
                    .filter(SystemState.class::isInstance)
                    .map(SystemState.class::cast)
                    .forEach(found::add);
        }
        return found;
    }

    private Map<String, Double> scrape(ExpositionText source, long second, String text) {
        SampleBatch batch = mapper.batch(START.plusSeconds(second), TTL);
        source.add(text, batch);
        return values(batch);
    }

    /** Each name, for latencies with the statistic, and its value. */
    private static Map<String, Double> values(SampleBatch batch) {
        Map<String, Double> values = new HashMap<>();
        for (Telemetry one : batch.telemetry()) {
            if (!(one instanceof Reading reading)) {
                continue;
            }
            Percentile statistic = reading instanceof LatencyMetric latency ? latency.percentile() : null;
            values.put(
                    statistic == null
                            ? reading.metric()
                            : ((LatencyMetric) reading).operation() + " " + statistic.wire(),
                    reading.figure());
        }
        return values;
    }
}
