package io.tocsin.bench;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.metrics.ExporterSettings;
import io.tocsin.collect.metrics.MetricSeries;
import io.tocsin.collect.metrics.MetricType;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.collect.metrics.SampleBatch;
import io.tocsin.model.Telemetry;
import io.tocsin.sources.HeapBudget;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Measures the conversion of samples that metrics protocols receive to readings, on one thread. */
final class ConversionBench {
    private static final int SERIES = 100_000;
    private static final int SCRAPE = 1000;
    private static final int BUCKETS = 12;
    private static final int ROUNDS = 5;
    private static final Duration EVERY = Duration.ofSeconds(15);

    private final MetricsMapper mapper = new MetricsMapper(
            MappingSettings.DEFAULT,
            ExporterSettings.NONE,
            Set.of(),
            1_000_000,
            HeapBudget.unlimited(),
            new SimpleMeterRegistry());
    private final List<MetricSeries> series = new ArrayList<>(SERIES);
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    /** Kept, so that the conversion cannot be optimized away. */
    private List<Telemetry> readings = List.of();

    private ConversionBench() {}

    /** Gauges and counters, half of each. */
    static Measurement plain(int seconds, Consumer<String> progress) {
        progress.accept("conversion: gauges and counters");
        return measure("convert", "samples become readings: gauges and counters, half of each", seconds, i -> {
            Map<String, String> labels = labels(i);
            boolean counter = i % 2 == 0;
            return new Sample(counter ? "http_requests_total" : "queue_depth", counter, labels);
        });
    }

    /** Histograms. */
    static Measurement histograms(int seconds, Consumer<String> progress) {
        progress.accept("conversion: histograms");
        return measure("convert_buckets", "samples become readings: buckets of histograms", seconds, i -> {
            Map<String, String> labels = labels(i / BUCKETS);
            int bucket = i % BUCKETS;
            labels.put("le", bucket == BUCKETS - 1 ? "+Inf" : Double.toString(0.005 * (1 << bucket)));
            return new Sample("http_request_duration_seconds_bucket", true, labels);
        });
    }

    private record Sample(String name, boolean counter, Map<String, String> labels) {}

    /** Creates a series from its number. */
    private interface Kind {
        Sample sample(int number);
    }

    private static Map<String, String> labels(int number) {
        Map<String, String> labels = new HashMap<>();
        labels.put("job", "shop");
        labels.put("instance", "web-" + number / SCRAPE + ":8080");
        labels.put("path", "/items/" + number % SCRAPE);
        return labels;
    }

    private static Measurement measure(String name, String what, int seconds, Kind kind) {
        ConversionBench bench = new ConversionBench();
        long before = HeapUse.used();
        for (int i = 0; i < SERIES; i++) {
            Sample sample = kind.sample(i);
            MetricType type = sample.name.endsWith("_bucket")
                    ? MetricType.HISTOGRAM
                    : sample.counter ? MetricType.COUNTER : MetricType.GAUGE;
            bench.series.add(bench.mapper.series(sample.name, type, sample.labels));
        }
        bench.scrapeAll();
        double bytes = (double) (HeapUse.used() - before) / SERIES;
        List<Double> rates = new ArrayList<>();
        for (int round = 0; round <= ROUNDS; round++) {
            double rate = bench.perSecond(seconds * 1_000_000_000L / ROUNDS);
            // the first round warms up
            if (round > 0) {
                rates.add(rate);
            }
        }
        double median = Quantiles.median(rates);
        return new Measurement(name, what)
                .with("series", SERIES)
                .with(Measurement.PER_SEC, median)
                .with("cpu_ns", 1e9 / median)
                .with("bytes", bytes);
    }

    /** Samples that a second of processor time converts. */
    private double perSecond(long nanos) {
        var threads = ManagementFactory.getThreadMXBean();
        long begin = threads.getCurrentThreadCpuTime();
        long samples = 0;
        long used = 0;
        while (used < nanos) {
            samples += scrapeAll();
            used = threads.getCurrentThreadCpuTime() - begin;
        }
        return samples * 1e9 / used;
    }

    private int scrapeAll() {
        now = now.plus(EVERY);
        for (int first = 0; first < SERIES; first += SCRAPE) {
            SampleBatch batch = mapper.batch(now, EVERY.multipliedBy(3));
            for (int i = first; i < first + SCRAPE; i++) {
                batch.add(series.get(i), now.getEpochSecond() + i % BUCKETS, 0);
            }
            readings = batch.telemetry();
        }
        return SERIES;
    }
}
