package io.tocsin.collect.push;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.collect.EndOfSeriesCases;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.RequestBudget;
import io.tocsin.collect.metrics.MetricType;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.collect.metrics.SampleBatch;
import io.tocsin.model.Telemetry;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The end of series on pages that a Prometheus scrapes. Its stale markers are lost in a restart, which is the harder case. */
class PushedSeriesEndTest extends EndOfSeriesCases {
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]+)\"");

    private final Map<String, KnownSeries> known = new HashMap<>();
    private SeriesFinder finder;
    private PushedSamples request;
    private Set<String> before;

    /** A series whose samples wait in another shard of the sender. */
    private String behind;

    @Override
    protected void start(MetricsMapper mapper, Instant now) {
        finder = new SeriesFinder(mapper, MappingSettings.DEFAULT);
        known.clear();
        before = Set.of();
        behind = null;
    }

    @Override
    protected List<Telemetry> collect(List<String> lines, Instant now) {
        Map<String, Double> samples = new LinkedHashMap<>();
        lines.forEach(line -> samples.put(line.split(" ")[0], Double.valueOf(line.split(" ")[1])));
        Set<String> page = Set.copyOf(samples.keySet());
        before.forEach(series -> samples.putIfAbsent(series, SampleBatch.END));
        before = page;
        samples.put("up", lines.isEmpty() ? 0.0 : 1.0);
        samples.put("scrape_samples_scraped", (double) lines.size());
        samples.remove(behind);
        request = new PushedSamples(finder.mapper(), now, 100_000, RequestBudget.withRoomFor(32 << 20));
        samples.forEach(
                (series, value) -> request.add(known.computeIfAbsent(series, this::find), value, now.toEpochMilli()));
        return request.decoded().accepted();
    }

    private KnownSeries find(String series) {
        Map<String, String> labels = new HashMap<>(TARGET);
        LABEL.matcher(series).results().forEach(label -> labels.put(label.group(1), label.group(2)));
        return finder.series(series.split("\\{")[0], MetricType.UNKNOWN, labels);
    }

    @Override
    protected void refuse() {
        request.failed();
    }

    @Override
    protected int scrapesOfMarker() {
        return 1;
    }

    @Test
    void endWaitsForASignThatIsBehind() {
        scrape(2, FAULT, REST, "pg_up 1");
        behind = "pg_up";
        scrape(10, REST, "pg_up 0");
        assertThat(endedSeries()).isZero();
    }
}
