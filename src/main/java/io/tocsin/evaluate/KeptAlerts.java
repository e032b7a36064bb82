package io.tocsin.evaluate;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.FactScope;
import io.tocsin.model.JobOutput;
import io.tocsin.model.Reading;
import io.tocsin.model.Severity;
import io.tocsin.model.Source;
import io.tocsin.model.Suppression;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Keeps critical alerts open while their node is silent. A server that dies with a degraded array has not repaired it, so
 * {@code stale_after} counts for that alert only from when the server reports again.
 *
 * <p>The session keeps the node and the series under such an alert too. So the alert about the silence stays open, and a reading, the
 * end of a series or the removal of its target ends the alert on the tenth day as it does on the first. All other series of the node
 * are removed as usual.
 *
 * <p>An alert that another system has sent is kept while that system is silent or unknown. No alert about a transient node is kept, and no
 * own alert without a node.
 */
public final class KeptAlerts {
    /** How often something that is overdue is looked at again. All of it is due at the same instants. */
    private static final long CHECK_MILLIS = 60_000;

    /** Longer than the rules wait before they page for a silence. */
    private static final long AWAITED_MILLIS = 15 * 60_000;

    /**
     * The keys of the series under an alert.
     *
     * @param node the node whose silence keeps it open; null if it is whoever has sent these series
     */
    private record Kept(String node, Set<String> series) {}

    /** A silent node whose alert is the consequence of another one. */
    private record Held(String node, String causeId) {}

    private final SessionSettings settings;
    private final Function<String, SourceState> nodes;
    private final Function<String, Series> seriesByKey;
    private final UnaryOperator<SourceState> livingPartner;
    private final LongSupplier clock;
    private final Map<AlertKey, Kept> alerts = new HashMap<>();
    private final SmallMultimap<String, AlertKey> byNode = new SmallMultimap<>();
    private final SmallMultimap<String, AlertKey> bySeries = new SmallMultimap<>();

    private final Map<AlertKey, Held> held = new HashMap<>();
    private final SmallMultimap<String, AlertKey> heldByNode = new SmallMultimap<>();

    /** The ids of the critical alerts. */
    private final Map<AlertKey, String> criticalByKey = new HashMap<>();

    private final Set<String> critical = new HashSet<>();

    /** Milliseconds since 1970. */
    private long listensSince;

    /**
     * @param nodes finds a node by its name; null for one that is unknown
     * @param seriesByKey finds a series; null for one that is unknown
     * @param livingPartner gives the monitoring system that has taken the place of a sender, or else that sender
     * @param clock the time of the session, milliseconds since 1970
     */
    KeptAlerts(
            SessionSettings settings,
            Function<String, SourceState> nodes,
            Function<String, Series> seriesByKey,
            UnaryOperator<SourceState> livingPartner,
            LongSupplier clock) {
        this.settings = settings;
        this.nodes = nodes;
        this.seriesByKey = seriesByKey;
        this.livingPartner = livingPartner;
        this.clock = clock;
    }

    /** Notes the present state of an open alert. */
    public void put(StoredAlert life) {
        Alert alert = life.alert();
        AlertKey key = alert.key();
        Kept kept = keptBy(life);
        if (!Objects.equals(kept, alerts.get(key))) {
            removeKept(key);
            if (kept != null) {
                alerts.put(key, kept);
                if (kept.node != null) {
                    byNode.add(kept.node, key);
                }
                kept.series.forEach(series -> bySeries.add(series, key));
            }
        }
        removeLinks(key);
        if (isCritical(alert)) {
            criticalByKey.put(key, alert.id());
            critical.add(alert.id());
        } else if (Suppression.isConsequence(alert) && isAboutSilence(life)) {
            held.put(key, new Held(alert.node(), alert.suppression().id()));
            heldByNode.add(alert.node(), key);
        }
    }

    /** Notes that a key has no open alert any more. */
    public void remove(AlertKey key) {
        removeKept(key);
        removeLinks(key);
    }

    private void removeKept(AlertKey key) {
        Kept kept = alerts.remove(key);
        if (kept != null) {
            if (kept.node != null) {
                byNode.remove(kept.node, key);
            }
            kept.series.forEach(series -> bySeries.remove(series, key));
        }
    }

    private void removeLinks(AlertKey key) {
        critical.remove(criticalByKey.remove(key));
        Held link = held.remove(key);
        if (link != null) {
            heldByNode.remove(link.node, key);
        }
    }

    private static boolean isCritical(Alert alert) {
        return alert.severity() == Severity.CRITICAL && alert.state() != AlertState.PENDING;
    }

    private static boolean isAboutSilence(StoredAlert life) {
        return life.because().stream()
                .flatMap(because -> because.facts().stream())
                .anyMatch(fact -> fact instanceof Source source
                        && source.check() == null
                        && source.silent()
                        && source.node().equals(life.alert().node()));
    }

    /** Null for an alert that no silence would keep open. */
    private Kept keptBy(StoredAlert life) {
        Alert alert = life.alert();
        if (!isCritical(alert)) {
            return null;
        }
        List<StoredFinding> own = life.because().stream()
                .filter(because -> because.facts().stream().noneMatch(ExternalAlert.class::isInstance))
                .toList();
        if (!own.isEmpty()) {
            return alert.node() == null ? null : new Kept(alert.node(), seriesOf(own, any -> true));
        }
        Set<String> sent = seriesOf(life.because(), KeptAlerts::isFromOutside);
        return sent.isEmpty() || isAboutTransientNode(alert) ? null : new Kept(null, sent);
    }

    private static Set<String> seriesOf(List<StoredFinding> reasons, Predicate<Object> which) {
        return reasons.stream()
                .flatMap(because -> because.facts().stream())
                .filter(which)
                .map(FactScope::seriesOf)
                .filter(Objects::nonNull)
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Tocsin itself repeats the alerts about its queries and about check-ins. */
    private static boolean isFromOutside(Object fact) {
        return fact instanceof ExternalAlert alert
                && !alert.head().isQueried()
                && !alert.alertType().equals(JobOutput.ALERT_TYPE);
    }

    /** The node may be known only from the alert. */
    private boolean isAboutTransientNode(Alert alert) {
        SourceState node = alert.node() == null ? null : nodes.apply(alert.node());
        return node != null && node.goneAfter >= 0
                || alert.node() != null
                        && settings.transientNodes().stream()
                                .anyMatch(one -> one.matches(alert.node(), alert.labels()));
    }

    /**
     * When an alert stops waiting for news, which is {@code stale_after} after the last one, but not before its sources have
     * had their time to report after a start. While a silent node keeps the alert open, the result is always later than now, and says when
     * to ask again.
     */
    public Instant expiry(StoredAlert life, Instant lastNews) {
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
    private long ttlMillis(StoredAlert life) {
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
                    return node != null && (fact instanceof Source || FactScope.seriesOf(fact) != null) ? node.ttl : 0;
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
        if (kept == null || kept.node != null) {
            return kept == null ? lastNews : startFor(nodes.apply(kept.node), lastNews);
        }
        return kept.series.stream()
                .map(seriesByKey)
                .filter(Objects::nonNull)
                .map(this::senderOf)
                .mapToLong(
                        sender -> sender == null ? waiting(lastNews) : startFor(livingPartner.apply(sender), lastNews))
                .max()
                .orElse(lastNews);
    }

    /** Null if it is unknown. A cluster that reports a failed node has no name of its own, so that node stands for it. */
    private SourceState senderOf(Series alert) {
        String failed = alert.reading instanceof ExternalAlert sent ? sent.failedNode() : null;
        return alert.node == null && failed != null ? nodes.apply(failed) : alert.node;
    }

    private long startFor(SourceState node, long lastNews) {
        if (node == null || node.goneAfter >= 0) {
            return lastNews;
        }
        long back = Math.max(lastNews, node.backSince);
        long ttl = settings.defaultTtl().toMillis();
        // a dead node still counts as heard while its daily report is within its time to live
        boolean reports = !node.isAway(clock.getAsLong(), ttl) && node.lastSeen > back + ttl;
        return reports ? back : waiting(back);
    }

    /** A start from which {@code stale_after} does not pass before the next check. */
    private long waiting(long earliest) {
        return Math.max(earliest, nextCheck() - settings.staleAfter().toMillis());
    }

    /** Whether a source is a node under a kept alert, or tells why that is silent. It has to stay, although it has no series. */
    boolean needs(SourceState source) {
        return source.tellsOfLoss()
                && source.goneAfter < 0
                && !byNode.get(source.node).isEmpty();
    }

    /**
     * Whether a source without series stays, however long ago it was heard. Besides those that are {@linkplain #needs(SourceState) needed}:
     *
     * <ul>
     *   <li>one whose page is yet to come, as when it has died during a long stop of Tocsin;
     *   <li>the heartbeat of a silent sender whose alerts are left, as it tells its partners;
     *   <li>one whose silence a critical alert stands for. An outage would otherwise lose its lesser nodes after a day, end, and have
     *       the others page again.
     * </ul>
     */
    boolean needsOrAwaits(SourceState source) {
        SourceState node = nodes.apply(source.node);
        return needs(source)
                || source.heartbeat != null && node != null && node.silent && node.series > 0
                || source.tellsOfLoss()
                        && node != null
                        && (node.isMachine() || node.hasHeartbeat)
                        && clock.getAsLong() < Math.max(source.unheardSince, source.graceUntil) + AWAITED_MILLIS
                || source.check == null
                        && source.goneAfter < 0
                        && heldByNode.get(source.node).stream()
                                .anyMatch(key -> critical.contains(held.get(key).causeId));
    }

    /** Whether a series is under an alert that a silent node or sender keeps open. */
    boolean needs(Series series) {
        return series.node != null
                && !series.node.heard
                && series.node.goneAfter < 0
                && bySeries.get(series.key).stream()
                        .anyMatch(key -> alerts.get(key).node == null || needs(series.node));
    }

    /** When to look again at what has to stay for now, milliseconds since 1970. */
    long nextCheck() {
        return (Math.floorDiv(clock.getAsLong(), CHECK_MILLIS) + 1) * CHECK_MILLIS;
    }
}
