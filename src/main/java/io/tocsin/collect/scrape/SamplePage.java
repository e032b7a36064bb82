package io.tocsin.collect.scrape;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.metrics.ExporterSettings;
import io.tocsin.collect.metrics.MetricSeries;
import io.tocsin.collect.metrics.MetricType;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.collect.metrics.OwnLabels;
import io.tocsin.collect.metrics.Program;
import io.tocsin.collect.metrics.Program.Endpoint;
import io.tocsin.collect.metrics.ProgramIndex;
import io.tocsin.collect.metrics.SampleBatch;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.sources.HeapBudget;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * What one page of an exporter shows before the exporter is configured.
 *
 * @param target as a job lists it: {@code db-1:9187}, or a URL if its path is unusual
 * @param port its port
 * @param programs those that it is about; none if no mapping knows it
 * @param isOfMachine whether it describes its host as a whole, as that of node_exporter does
 * @param readings what scrapes of it would give
 * @param running the programs that its units show
 * @param down the metrics such as {@code pg_up} by which it says that its program does not respond
 */
public record SamplePage(
        String target,
        int port,
        List<Program> programs,
        boolean isOfMachine,
        List<Reading> readings,
        List<ProgramIndex.Running> running,
        Set<String> down) {

    /** Reads pages with the mappings of a configuration. Thread-safe. */
    public static final class Reader {
        private static final Duration EVERY = Duration.ofSeconds(15);
        private static final int MOST_SERIES = 1_000_000;

        private final MappingSettings mapping;
        private final MetricsMapper mapper;
        private final Map<String, String> labels;
        private final Instant now;

        private record Series(String name, MetricType type, MetricSeries mapped) {}

        /** @param labels those that the job would have */
        public Reader(MappingSettings mapping, ExporterSettings exporters, Map<String, String> labels, Instant now) {
            this.mapping = mapping;
            this.mapper = new MetricsMapper(
                    mapping, exporters, Set.of(), MOST_SERIES, HeapBudget.unlimited(), new SimpleMeterRegistry());
            this.labels = labels;
            this.now = now;
        }

        /** Blocks. Throws {@link ScrapeRequest.Failed} if the text has no metrics. */
        SamplePage read(String address, Endpoint endpoint, ScrapeRequest.Body text, String contentType) {
            Map<String, String> ofTarget = new HashMap<>(labels);
            ofTarget.put("instance", address);
            ProgramIndex index = mapper.programs();
            Set<Program> programs = new HashSet<>();
            Set<String> down = new TreeSet<>();
            ExpositionParser<Series> parser = new ExpositionParser<>(
                    (name, type, own) -> {
                        programs.addAll(index.withMetric(name));
                        return new Series(name, type, mapper.series(name, type, labelsOf(name, own, ofTarget)));
                    },
                    mapper.budget(),
                    new SharedLines(),
                    ScrapeSettings.Limits.DEFAULT.samples(),
                    null);
            boolean openMetrics = ScrapeProtocol.of(contentType, null) == ScrapeProtocol.OPEN_METRICS;
            List<Telemetry> telemetry = List.of();
            // a rate needs two scrapes, so the page counts twice, and its counters have risen by 1 the second time
            for (int scrape = 0; scrape < 2; scrape++) {
                int increase = scrape;
                Instant at = now.plus(EVERY.multipliedBy(scrape));
                SampleBatch batch = mapper.batch(at, EVERY).scraped();
                ParsedScrape parsed = parser.parse(
                        text.bytes(), text.length(), openMetrics, at.toEpochMilli(), (one, value, stamp) -> {
                            batch.add(one.mapped(), one.type() == MetricType.COUNTER ? value + increase : value, 0);
                            if (value == 0 && isUp(one.name(), index)) {
                                down.add(one.name());
                            }
                        });
                if (parsed.samples() == 0) {
                    throw new ScrapeRequest.Failed(CheckResult.FAIL, "returned a page without metrics");
                }
                telemetry = batch.telemetry();
            }
            parser.end((one, value, stamp) -> mapper.batch(now, EVERY).add(one.mapped(), value, 0));
            return new SamplePage(
                    endpoint.path().equals(Endpoint.USUAL_PATH) ? address : "http://" + address + endpoint.path(),
                    endpoint.port(),
                    index.shown(programs),
                    ExporterSettings.OF_HOST.stream()
                            .flatMap(metric -> index.withMetric(metric).stream())
                            .anyMatch(programs::contains),
                    telemetry.stream()
                            .filter(Reading.class::isInstance)
                            .map(Reading.class::cast)
                            .toList(),
                    index.running(ProgramIndex.activeUnits(telemetry, Objects.toString(mapping.nodeOf(ofTarget)))),
                    down);
        }

        private static boolean isUp(String metric, ProgramIndex index) {
            return metric.endsWith("_up") && !index.withMetric(metric).isEmpty();
        }

        private Map<String, String> labelsOf(String name, Map<String, String> own, Map<String, String> ofTarget) {
            Map<String, String> all =
                    new HashMap<>(OwnLabels.exported(own, mapper.ownLabels().of(name, own, true)));
            all.putAll(ofTarget);
            all.values().removeIf(String::isEmpty);
            return all;
        }
    }
}
