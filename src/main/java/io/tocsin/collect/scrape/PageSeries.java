package io.tocsin.collect.scrape;

import io.tocsin.collect.metrics.MetricSeries;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.collect.metrics.SampleBatch;
import io.tocsin.collect.metrics.TargetSeries;
import io.tocsin.model.Head;
import io.tocsin.model.Telemetry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Tells {@link TargetSeries} what the pages of a scraped target have and lack. Used by one thread at a time. */
final class PageSeries {
    private final ScrapeTarget target;
    private final TargetSeries series;

    /** The number of the scrape that is running, or comes next. */
    private long scrape;

    PageSeries(MetricsMapper mapper, ScrapeSettings job, ScrapeTarget target, Instant now) {
        this.target = target;
        this.series = mapper.watch(job.drop(), now, Duration.ZERO);
    }

    /** Notes a series that the last page did not have. Returns it, or null if its samples are of no use. */
    MetricSeries found(MetricSeries one) {
        series.returned(one);
        return one.ignored() && one.sign() == null ? null : one;
    }

    /** Whether an earlier page had a series, and it has not ended since. Ask before {@link #found}. */
    boolean isMissing(MetricSeries one) {
        return series.isMissing(one);
    }

    /** Notes that some series of a page are not remembered. */
    void lostTrack() {
        series.lostTrack();
    }

    /** Takes the samples of a page, and passes them on to its batch. */
    ExpositionParser.Output<MetricSeries> into(SampleBatch batch, Instant now) {
        return new ExpositionParser.Output<>() {
            @Override
            public void add(MetricSeries one, double value, long timestampMillis) {
                batch.add(one, value, timestampMillis);
                if (one.sign() != null) {
                    series.sign(one.sign(), target.labels(), value, scrape, now);
                }
                if (SampleBatch.isEnd(value)) {
                    series.left(one, scrape - 1, now);
                } else {
                    series.present(one, scrape);
                }
            }

            @Override
            public boolean counts(MetricSeries one) {
                return !one.ignored();
            }
        };
    }

    /**
     * Finishes a scrape, and returns the messages about the series that have ended with it.
     *
     * @param page without samples if the scrape has failed or was skipped
     */
    List<Telemetry> finish(ParsedScrape page, Instant now, Duration ttl) {
        boolean whole = page.samples() > 0 && page.problem() == null && page.limit() == null;
        series.scraped(scrape++, whole, page.samples(), now);
        return series.drainEnded(
                Head.of(target.cluster(), target.node(), now, ttl).labelled(target.labels()));
    }

    /** Has these messages sent again. */
    void undelivered(List<Telemetry> ends) {
        series.undelivered(ends);
    }
}
