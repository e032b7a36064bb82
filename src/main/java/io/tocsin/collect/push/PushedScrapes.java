package io.tocsin.collect.push;

import io.tocsin.collect.metrics.SampleBatch;
import io.tocsin.collect.metrics.TargetSeries;
import io.tocsin.model.Telemetry;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tells {@link TargetSeries} what one request says about the scrapes of its sender. Each sample of {@code up} is a scrape. It comes
 * after the other samples of that scrape and is the first to tell the labels of the target, so signs and stale markers wait for the
 * end of the request. Not thread-safe.
 */
final class PushedScrapes {
    private final Instant receivedAt;
    private final List<Sample> signs = new ArrayList<>();
    private final List<KnownSeries> marked = new ArrayList<>();
    private final Map<PushingTarget, List<Telemetry>> ends = new LinkedHashMap<>();

    private record Sample(KnownSeries series, double value, long at) {}

    PushedScrapes(Instant receivedAt) {
        this.receivedAt = receivedAt;
    }

    /** Takes a sample with its timestamp, in milliseconds since 1970. */
    void add(KnownSeries series, double value, long at) {
        if (series.series().sign() != null) {
            signs.add(new Sample(series, value, at));
        }
        if (!SampleBatch.isEnd(value)) {
            if (series.up() != null) {
                series.target().scrapedAs(series.up().labels(), receivedAt);
            }
            series.present(at);
        } else if (series.markStale(at)) {
            marked.add(series);
        }
    }

    /** The messages about the series that have ended. Call it once, after the last sample. */
    List<Telemetry> finish() {
        marked.forEach(series -> series.reportIfStale(receivedAt));
        Set<PushingTarget> scraped = new LinkedHashSet<>();
        for (Sample sample : signs) {
            PushingTarget target = sample.series.target();
            target.sign(sample.series.series().sign(), sample.value, sample.at, receivedAt);
            if (sample.series.up() != null) {
                target.scraped(sample.series.up().labels(), sample.value, sample.at, receivedAt);
                scraped.add(target);
            }
        }
        scraped.forEach(target -> ends.put(target, target.drainEnded(receivedAt)));
        return ends.values().stream().flatMap(List::stream).toList();
    }

    /** Has these messages sent again, as the request has failed. Its repetition would not make them a second time. */
    void undelivered() {
        ends.forEach(PushingTarget::undelivered);
    }
}
