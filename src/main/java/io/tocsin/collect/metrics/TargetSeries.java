package io.tocsin.collect.metrics;

import io.micrometer.core.instrument.Counter;
import io.tocsin.model.Head;
import io.tocsin.model.Limit;
import io.tocsin.model.Telemetry;
import io.tocsin.sources.ScrapeHealth;
import io.tocsin.sources.ScrapeHealthMetric;
import io.tocsin.sources.SeriesEnd;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Follows the series that leave one target, and ends them when enough healthy scrapes have lacked them. It serves Tocsin's own
 * scrapes and those of a Prometheus alike. Scrapes are numbered as in {@link ScrapeHealth}. Thread-safe.
 */
public final class TargetSeries {
    @Limit("missing series of one target that wait for their end")
    static final int MOST_MISSING = 200_000;

    /** Keeps a message small enough to be recorded and forwarded like any other. */
    private static final int KEYS_PER_MESSAGE = 200;

    private final ScrapeHealth health = new ScrapeHealth();
    private final WarmUp warmUp = new WarmUp();
    private final UnseenSeries unseen;
    private final Instant unseenFrom;
    private final Counter refused;

    /** By {@link ReadingSource#id}. */
    private final Map<Object, Missing> missing = new LinkedHashMap<>();

    private final List<SeriesEnd> undelivered = new ArrayList<>();

    /** @param after the scrapes after this one count */
    private record Missing(ReadingSource source, long after, Instant since) {}

    /** What the series of one message have in common. */
    private record Place(String cluster, String node, Instant since) {}

    TargetSeries(UnseenSeries unseen, Instant unseenFrom, Counter refused) {
        this.unseen = unseen;
        this.unseenFrom = unseenFrom;
        this.refused = refused;
    }

    /** Notes that a scrape has a sample of a series, whether it gives a reading or not. */
    public void present(MetricSeries series, long scrape) {
        if (series.isContent()) {
            warmUp.hasContent(scrape);
        }
        if (unseen.wants(series)) {
            synchronized (this) {
                unseen.add(series);
            }
        }
    }

    /** Notes that a scrape has series which its protocol has no room to remember. They must not count as unseen. */
    public synchronized void lostTrack() {
        unseen.giveUp();
    }

    /** Notes that a series is missing. It ends unless it returns within enough healthy scrapes after the given one. */
    public synchronized void left(MetricSeries series, long after, Instant now) {
        unseen.remove(series);
        for (ReadingSource source : series.sources()) {
            if (missing.size() < MOST_MISSING) {
                missing.put(source.id(), new Missing(source, after, now));
            } else {
                refused.increment();
            }
        }
    }

    /** Whether a series has left and has not ended yet, as while its exporter cannot look. Its return does not make it new. */
    public synchronized boolean isMissing(MetricSeries series) {
        return !missing.isEmpty() && series.sources().stream().allMatch(source -> missing.containsKey(source.id()));
    }

    /** Notes that a series is there which was not in the scrape before. A group is asked at the end whether it goes on. */
    public synchronized void returned(MetricSeries series) {
        if (!missing.isEmpty()) {
            series.sources().stream()
                    .filter(source -> !(source instanceof SeriesGroup))
                    .forEach(source -> missing.remove(source.id()));
        }
    }

    /** Takes a sample of a sign, as {@link ScrapeHealth#take} does. */
    public synchronized void sign(
            ScrapeHealthMetric sign, Map<String, String> target, double value, long scrape, Instant now) {
        if (!health.take(sign, target, value, scrape, now)) {
            return;
        }
        if (sign.kind() == ScrapeHealthMetric.Kind.START_TIME) {
            warmUp.startedAt(value);
        } else if (sign.kind() == ScrapeHealthMetric.Kind.SAMPLES) {
            warmUp.hasSamples(value);
        }
    }

    /**
     * Notes a scrape.
     *
     * @param whole whether it has read a whole page without a mistake
     * @param samples how many the page had; 0 if that is not known
     */
    public synchronized void scraped(long scrape, boolean whole, int samples, Instant now) {
        if (!whole) {
            health.failed(scrape);
        }
        health.scraped(scrape, now);
        warmUp.hasSamples(samples);
    }

    /**
     * The messages about the series that have ended since the last call.
     *
     * @param target its cluster, node and labels, the present time, and the longest ttl of its readings
     */
    public synchronized List<Telemetry> drainEnded(Head target) {
        long from = health.healthyFrom();
        Instant now = target.receivedAt();
        if (from == ScrapeHealth.NEVER || warmUp.lasts(from, now)) {
            return List.of();
        }
        List<SeriesEnd> ends = new ArrayList<>(undelivered);
        undelivered.clear();
        if (!missing.isEmpty()) {
            drainMissing(from).forEach((place, keys) -> addMessages(place, keys, now, ends));
        }
        SeriesEnd earlier = now.isBefore(unseenFrom) ? null : unseen.due(target, health);
        if (earlier != null) {
            ends.add(earlier);
        }
        return ends.stream().<Telemetry>map(SeriesEnd::message).toList();
    }

    private Map<Place, List<String>> drainMissing(long healthyFrom) {
        Set<String> unreadable = health.unreadable();
        Map<Place, List<String>> keys = new LinkedHashMap<>();
        missing.values().removeIf(one -> {
            Origin origin = one.source.origin();
            if (one.after >= healthyFrom || ScrapeHealth.isAmong(unreadable, origin.node(), origin.labels())) {
                return false;
            }
            if (!one.source.goesOn()) {
                keys.computeIfAbsent(new Place(origin.cluster(), origin.node(), one.since), any -> new ArrayList<>())
                        .addAll(one.source.keys());
            }
            return true;
        });
        return keys;
    }

    private static void addMessages(Place place, List<String> keys, Instant now, List<SeriesEnd> ends) {
        Head head = Head.of(place.cluster, place.node, now, null);
        for (int i = 0; i < keys.size(); i += KEYS_PER_MESSAGE) {
            List<String> some = keys.subList(i, Math.min(keys.size(), i + KEYS_PER_MESSAGE));
            ends.add(new SeriesEnd.Named(head, place.since, new HashSet<>(some)));
        }
    }

    /** Takes back messages of {@link #drainEnded} that were not evaluated, to send them again with a later scrape. */
    public synchronized void undelivered(List<Telemetry> messages) {
        for (Telemetry message : messages) {
            if (undelivered.size() < MOST_MISSING / KEYS_PER_MESSAGE) {
                undelivered.add(SeriesEnd.of(message));
            } else {
                refused.increment();
            }
        }
    }
}
