package io.tocsin.collect.scrape;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.collect.EndOfSeriesCases;
import io.tocsin.collect.metrics.MetricSeries;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.collect.metrics.SampleBatch;
import io.tocsin.model.Telemetry;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The end of series on pages that Tocsin scrapes. */
class ScrapedSeriesEndTest extends EndOfSeriesCases {
    private static final Duration TTL = Duration.ofSeconds(55);

    private MetricsMapper mapper;
    private PageSeries pages;
    private ExpositionParser<MetricSeries> parser;
    private List<Telemetry> ends;

    @Override
    protected void start(MetricsMapper started, Instant now) {
        mapper = started;
        ScrapeTarget target =
                new ScrapeTarget("db", TargetAddress.parse("db-1:9187", "http", "/metrics"), TARGET, "default", "db-1");
        pages = new PageSeries(
                mapper, TargetDiscoveryTest.job("db", List.of(), List.of(), List.of(), TTL), target, now);
        parser = new ExpositionParser<>(
                (name, type, own) -> pages.found(mapper.series(name, type, target.labelsOf(own, false))),
                mapper.budget(),
                new SharedLines(),
                100_000,
                null);
    }

    @Override
    protected List<Telemetry> collect(List<String> lines, Instant now) {
        byte[] body = (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8);
        SampleBatch batch = mapper.batch(now, TTL);
        ends = pages.finish(
                parser.parse(body, body.length, false, now.toEpochMilli(), pages.into(batch, now)), now, TTL);
        return Stream.concat(batch.telemetry().stream(), ends.stream()).toList();
    }

    @Override
    protected void refuse() {
        pages.undelivered(ends);
    }

    @Override
    protected int scrapesOfMarker() {
        return 0;
    }

    @Test
    void partlyInvalidPageEndsNothing() {
        scrape(2, FAULT, REST);
        scrape(10, REST, "slot_inactive{slot=");
        assertThat(endedSeries()).isZero();
    }
}
