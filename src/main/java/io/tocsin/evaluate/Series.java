package io.tocsin.evaluate;

import io.tocsin.evaluate.engine.ReadingFact;
import io.tocsin.evaluate.exceptions.ExceptionTarget;
import io.tocsin.evaluate.rules.ReadMetrics;
import io.tocsin.model.CheckResult;
import io.tocsin.model.ComponentHealth;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.sources.CertificateMetrics;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;

/** What a session keeps of one series, unless that is packed into a row of an {@link UnreadPage}. */
final class Series extends ReadingFact implements ExpiryWheel.Target, SeriesMap.Listed {
    private static final long REMOVED = -1;

    /** What a reading says of its node. */
    enum Evidence {
        /** Nothing: a health check has found no connection, or it is the result of a query. */
        NONE,
        /** The machine answers, but nothing was heard. */
        ANSWERS,
        /**
         * A plugin, a certificate or an exporter that probes does not say whether the node was reached: it is heard unless a check
         * hears nothing from it.
         */
        PRESUMED,
        /** The node was heard. */
        HEARD;

        static Evidence of(Reading reading) {
            if (reading instanceof HealthCheck check) {
                if (check.connection() != null) {
                    return check.answeredByNode() ? ANSWERS : NONE;
                }
                if (check.labels().containsKey(HealthCheck.PROBED_BY)) {
                    return PRESUMED;
                }
                return check.result() != CheckResult.PASS
                                && check.checkName().startsWith(HealthCheck.PLUGIN)
                                && !"warning".equals(check.details().get("state"))
                        ? PRESUMED
                        : HEARD;
            }
            if (reading instanceof Metric metric) {
                if (metric.head().isQueried()) {
                    return NONE;
                }
                // a plugin has performance data also if it fails, such as the loss of all packets
                boolean ofPlugin =
                        metric.labels().containsKey("check") && metric.labels().containsKey("label");
                return ofPlugin
                                || metric.labels().containsKey(HealthCheck.PROBED_BY)
                                || CertificateMetrics.isOfProbe(metric)
                        ? PRESUMED
                        : HEARD;
            }
            // the health that a probe derives from such a check
            return reading instanceof ComponentHealth component
                            && component.details().containsKey(HealthCheck.CONNECTION)
                    ? NONE
                    : HEARD;
        }
    }

    /** Changes only by {@link SeriesMap#rename}. */
    String key;

    /** Its place in the order of appearance. */
    long number;

    /** Whether it only shows a packed series, so that a change would be lost; see {@link SeriesMap#unpack}. */
    boolean isCopy;

    /** The reading by which it counts in the {@link SeriesRoom}; null until it is added. */
    Reading counted;

    boolean fresh;

    /** Whether it has had a fresh reading in this session. */
    boolean wasFresh;

    /** The labels of its reading if some of them distinguish no series, and so can change; otherwise null. */
    private Map<String, String> changeableLabels;

    /** Whether {@link SeriesMap} lists it among those with another reading. */
    boolean changed;

    /** Whether the time to live of its reading is above {@link LastingReadings#SHORT_TTL}, and nobody will repeat it after a start. */
    boolean hasLongTtl;

    /** Whether it is among the {@link LastingReadings}. */
    boolean isStored;

    /** Whether its reading has returned from the store. That is a fact, but no news of its series. */
    boolean hasReturned;

    /** For a reading that has returned: whether the previous owner has handed it over too. */
    boolean isHandedOver;

    Evidence evidence;

    /** When its reading stops being fresh, milliseconds since 1970. */
    long expiresAt;

    // not an Instant, which would be one more object to fetch from memory for every reading
    private long orderSecond;
    private int orderNano;

    /** When it last reported, milliseconds since 1970. */
    long lastReport;

    /** A restored series is not removed before this instant, however long Tocsin was stopped; milliseconds since 1970. */
    long keptUntil;

    /** When it reported first, or first after a silence; milliseconds since 1970. */
    long freshSince;

    /** The {@linkplain SessionView#round round} in which its reading came in; {@link #REMOVED} at the end. */
    long round;

    ExpiryWheel.Entry expiry;
    SourceState node;
    SourceState check;

    /** Null until a reading is added to its trend. */
    TrendFacts.SeriesTrend trend;

    /** The exceptions that apply to it, as far as rules have asked for them; null if they have not. */
    SessionExceptions.KnownRows exceptions;

    /** Whether it had more than one reading, or may have had one before the session began. */
    boolean repeated;

    /** The neighbours among the unpacked series of its node, newest first. */
    Series previousOfNode;

    Series nextOfNode;

    /** The series that reported after this one the last time. */
    Series successor;

    Series(String key) {
        this.key = key;
    }

    /** Notes which rules read it. If it is a fact already, it has to go into a new session afterwards. */
    void use(ReadMetrics read) {
        unread = reading instanceof Metric metric && !read.contains(metric.name());
    }

    @Override
    public long number() {
        return number;
    }

    @Override
    public Reading newest() {
        return reading;
    }

    @Override
    public String metricName() {
        return reading instanceof Metric metric ? metric.name() : null;
    }

    @Override
    public Map<String, String> labels() {
        return reading.labels();
    }

    @Override
    public Set<String> infoLabels() {
        return reading.head().infoLabels();
    }

    @Override
    public boolean isFresh() {
        return fresh;
    }

    @Override
    public long lastReport() {
        return lastReport;
    }

    @Override
    public long expiresAt() {
        return expiresAt;
    }

    /** Changes the head of its newest reading. */
    void changeHead(UnaryOperator<Head> change) {
        reading = reading.with(change.apply(reading.head()));
    }

    void take(Reading newest, Duration defaultTtl) {
        reading = newest;
        evidence = Evidence.of(newest);
        Instant order = newest.head().order();
        orderSecond = order.getEpochSecond();
        orderNano = order.getNano();
        Duration ttl = newest.head().ttl() == null ? defaultTtl : newest.head().ttl();
        lastReport = newest.receivedAt().toEpochMilli();
        freshSince = fresh ? freshSince : lastReport;
        expiresAt = lastReport + ttl.toMillis();
        hasLongTtl = hasLongTtl(newest, defaultTtl);
        hasReturned = false;
    }

    /** The time to live of its reading. */
    long ttlMillis() {
        return expiresAt - reading.receivedAt().toEpochMilli();
    }

    static boolean hasLongTtl(Reading reading, Duration defaultTtl) {
        Duration ttl =
                reading.head().ttl() == null ? defaultTtl : reading.head().ttl();
        return ttl.compareTo(LastingReadings.SHORT_TTL) > 0
                && ttl.toMillis() - overloadMillis(reading) > LastingReadings.SHORT_TTL.toMillis()
                && !isAboutTocsin(reading);
    }

    /** Tocsin finds out anew after a start how its members and receivers are, however long those readings are valid. */
    private static boolean isAboutTocsin(Reading reading) {
        if (reading instanceof HealthCheck check) {
            return check.checkName().startsWith(HealthCheck.RECEIVER);
        }
        return ExceptionTarget.OWN_CLUSTER.equals(reading.cluster())
                && (reading instanceof Metric metric
                        ? metric.name().startsWith("member_")
                        : reading instanceof ComponentHealth part
                                && part.component().equals("member"));
    }

    /** By how much a collector has lengthened the time to live of a reading, as Tocsin was overloaded. */
    static long overloadMillis(Reading reading) {
        return reading instanceof HealthCheck check
                        && check.details().get(HealthCheck.OVERLOAD_MARGIN) instanceof Number seconds
                ? Math.max(0, seconds.intValue()) * 1000L
                : 0;
    }

    /** Whether its reading has other labels than at the last call. */
    boolean takeLabels() {
        Head head = reading.head();
        Map<String, String> labels = head.infoLabels().isEmpty() ? null : head.labels();
        if (labels == changeableLabels) {
            return false;
        }
        boolean differ = !Objects.equals(labels, changeableLabels);
        changeableLabels = labels;
        return differ;
    }

    void markRemoved() {
        round = REMOVED;
    }

    /** Whether the session no longer has this object: the series is gone, or was packed. */
    boolean isRemoved() {
        return round == REMOVED;
    }

    /** Whether its reading is newer than another. */
    boolean isNewerThan(Reading other) {
        Instant order = other.head().order();
        return order.getEpochSecond() != orderSecond
                ? order.getEpochSecond() < orderSecond
                : order.getNano() < orderNano;
    }

    /** Notes its last report at its sources. */
    void updateSources() {
        if (node != null && (evidence == Evidence.HEARD || evidence == Evidence.PRESUMED && node.presumesHeard())) {
            node.seen(lastReport);
        }
        if (check != null) {
            check.seen(lastReport);
        }
    }

    /** While its reading is fresh: when that ends, which later readings may have postponed. */
    @Override
    public long dueAt(long pushed) {
        return fresh ? expiresAt : pushed;
    }
}
