package io.tocsin.collect.metrics;

import io.tocsin.model.Limit;
import io.tocsin.sources.ScrapeHealth;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/**
 * Notices an exporter that answers before it has collected its data. Its page has nothing but the metrics of its own runtime, or has
 * lost more than half of its samples with a restart. Such a page ends no series for some minutes.
 */
final class WarmUp {
    @Limit("minutes for which the almost empty page of an exporter ends no series")
    private static final int LONGEST_MINUTES = 5;

    /** Exporters compute their start from the time of the boot, which wavers. */
    private static final double SAME_START_SECONDS = 2;

    /** The last scrape with a sample that is not about the runtime. It is written without the lock of the target. */
    private volatile long content = ScrapeHealth.NEVER;

    private double start = Double.NaN;
    private double samples;
    private double samplesBeforeRestart;
    private Instant since;

    /** Whether a metric is one that client libraries and scrapers add to every page. */
    static boolean isOfRuntime(String name) {
        return name.equals("up")
                || name.endsWith("_build_info")
                || Stream.of("go_", "process_", "promhttp_", "python_", "scrape_")
                        .anyMatch(name::startsWith);
    }

    void hasContent(long scrape) {
        if (scrape > content) {
            content = scrape;
        }
    }

    void startedAt(double seconds) {
        if (Math.abs(seconds - start) > SAME_START_SECONDS) {
            samplesBeforeRestart = Math.max(samples, samplesBeforeRestart);
            since = null;
        }
        start = Double.isNaN(seconds) ? start : seconds;
    }

    void hasSamples(double count) {
        samples = count > 0 ? count : samples;
    }

    /** Whether the pages from a scrape on are almost empty, and have not been so for long. */
    boolean lasts(long from, Instant now) {
        boolean almostEmpty = content < from || samples < samplesBeforeRestart / 2;
        since = !almostEmpty ? null : since == null ? now : since;
        boolean lasts = almostEmpty && now.isBefore(since.plus(Duration.ofMinutes(LONGEST_MINUTES)));
        samplesBeforeRestart = lasts ? samplesBeforeRestart : 0;
        return lasts;
    }
}
