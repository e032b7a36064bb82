package io.tocsin.evaluate;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.Because;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Life;
import io.tocsin.model.Reading;
import io.tocsin.model.Severity;
import io.tocsin.model.Source;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Keeps critical alerts open while their node is silent. A server that dies with a degraded array has not repaired it, so
 * {@code stale_after} counts for that alert only from when the server reports again.
 *
 * <p>The session keeps the node and the series under such an alert too. So the alert about the silence stays open, and a reading, the
 * end of a series or the removal of its target ends the alert on the tenth day as it does on the first. All other series of the node
 * are removed as usual.
 *
 * <p>An alert is not kept if it has no node or a transient one, or rests only on what another system has sent.
 */
public final class KeptAlerts {
    /** How often something that is overdue is looked at again. All of it is due at the same instants. */
    private static final long CHECK_MILLIS = 60_000;

    /** The node whose silence keeps an alert open, and the keys of the series under it. */
    private record Kept(String node, Set<String> series) {}

    private final SessionSettings settings;
    private final Function<String, SourceState> nodes;
    private final LongSupplier clock;
    private final Map<AlertKey, Kept> alerts = new HashMap<>();
    private final SmallMultimap<String, AlertKey> byNode = new SmallMultimap<>();
    private final SmallMultimap<String, AlertKey> bySeries = new SmallMultimap<>();

    /** Milliseconds since 1970. */
    private long listensSince;

    /**
     * @param nodes finds a node by its name; null for one that is unknown
     * @param clock the time of the session, milliseconds since 1970
     */
    KeptAlerts(SessionSettings settings, Function<String, SourceState> nodes, LongSupplier clock) {
        this.settings = settings;
        this.nodes = nodes;
        this.clock = clock;
    }

    /** Notes the present state of an open alert. */
    public void put(Life life) {
        AlertKey key = life.alert().key();
        Kept kept = keptBy(life);
        if (!Objects.equals(kept, alerts.get(key))) {
            remove(key);
            if (kept != null) {
                alerts.put(key, kept);
                byNode.add(kept.node, key);
                kept.series.forEach(series -> bySeries.add(series, key));
            }
        }
    }

    /** Notes that a key has no open alert any more. */
    public void remove(AlertKey key) {
        Kept kept = alerts.remove(key);
        if (kept != null) {
            byNode.remove(kept.node, key);
            kept.series.forEach(series -> bySeries.remove(series, key));
        }
    }

    /** Null for an alert that no silence would keep open. */
    private static Kept keptBy(Life life) {
        Alert alert = life.alert();
        if (alert.severity() != Severity.CRITICAL || alert.state() == AlertState.PENDING || alert.node() == null) {
            return null;
        }
        List<Because> own = life.because().stream()
                .filter(because -> because.facts().stream().noneMatch(ExternalAlert.class::isInstance))
                .toList();
        Set<String> series = own.stream()
                .flatMap(because -> because.facts().stream())
                .map(Because::series)
                .filter(Objects::nonNull)
                .collect(Collectors.toUnmodifiableSet());
        return own.isEmpty() ? null : new Kept(alert.node(), series);
    }

    /**
     * When an alert stops waiting for news, which is {@code stale_after} after the last one, but not before its sources have
     * had their time to report after a start. While a silent node keeps the alert open, the result is always later than now, and says when
     * to ask again.
     */
    public Instant expiry(Life life, Instant lastNews) {
        long last = lastNews.toEpochMilli();
        long start = start(keptBy(life), last);
        if (start < listensSince) {
            start = Math.max(
                    start,
                    timeToReportEnds(ttlMillis(life)) - settings.staleAfter().toMillis());
        }
        return (start == last ? lastNews : Instant.ofEpochMilli(start)).plus(settings.staleAfter());
    }

    /** Notes since when readings can arrive. That none did while Tocsin was stopped says nothing about their sources. */
    void listenSince(Instant start) {
        listensSince = start.toEpochMilli();
    }

    /** When a source with a time to live has had its time to report after the start, milliseconds since 1970. */
    long timeToReportEnds(long ttlMillis) {
        return listensSince + Math.max(ttlMillis, settings.defaultTtl().toMillis());
    }

    /** The longest time to live under an alert. A window or a source does not tell its own, so that of the node counts for it. */
    private long ttlMillis(Life life) {
        SourceState node =
                life.alert().node() == null ? null : nodes.apply(life.alert().node());
        return life.because().stream()
                .flatMap(because -> because.facts().stream())
                .mapToLong(fact -> {
                    if (fact instanceof Reading reading) {
                        return reading.head().ttl() == null
                                ? 0
                                : reading.head().ttl().toMillis();
                    }
                    return node != null && (fact instanceof Source || Because.series(fact) != null) ? node.ttl : 0;
                })
                .max()
                .orElse(0);
    }

    /** Whether the silence of its node keeps an alert open, or would. */
    public boolean contains(AlertKey key) {
        return alerts.containsKey(key);
    }

    /** From when {@code stale_after} counts for a series that last reported at an instant. */
    long start(String series, long lastNews) {
        long start = lastNews;
        for (AlertKey key : bySeries.get(series)) {
            start = Math.max(start, start(alerts.get(key), lastNews));
        }
        return start;
    }

    private long start(Kept kept, long lastNews) {
        SourceState node = kept == null ? null : nodes.apply(kept.node);
        if (node == null || node.goneAfter >= 0) {
            return lastNews;
        }
        long back = Math.max(lastNews, node.backSince);
        long ttl = settings.defaultTtl().toMillis();
        // a dead node still counts as heard while its daily report is within its time to live
        boolean reports = !node.isAway(clock.getAsLong(), ttl) && node.lastSeen > back + ttl;
        return reports
                ? back
                : Math.max(back, nextCheck() - settings.staleAfter().toMillis());
    }

    /** Whether a source is a node that has to stay, although it has no series. */
    boolean needs(SourceState source) {
        return source.check == null
                && source.goneAfter < 0
                && !byNode.get(source.node).isEmpty();
    }

    /** Whether a series is under an alert that a silent node keeps open. */
    boolean needs(Series series) {
        return series.node != null
                && !series.node.heard
                && needs(series.node)
                && !bySeries.get(series.key).isEmpty();
    }

    /** When to look again at what has to stay for now, milliseconds since 1970. */
    long nextCheck() {
        return (Math.floorDiv(clock.getAsLong(), CHECK_MILLIS) + 1) * CHECK_MILLIS;
    }
}
