package io.tocsin.monitor.causes;

import io.tocsin.model.FactScope;
import io.tocsin.model.Posting;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.alert.Deadlines;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.evidence.AlertSenders;
import io.tocsin.monitor.registry.EndedAlerts;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/**
 * Keeps a consequence suppressed after the end of its cause until a reading shows whether it still stands. A reading from the
 * time of the cause does not show that, even while it is fresh. If no reading comes, the consequence is released all the same,
 * unless its sender is heard: that one either repeats it, or ends it by not doing so.
 */
public final class ConsequenceWait {
    /** Senders commonly give a reading three of their periods to live, so the next one comes within a third of that. */
    private static final int PERIODS_PER_TTL = 3;

    private static final Duration LONGEST = Duration.ofMinutes(15);
    private static final Duration LONGEST_IF_CRITICAL = Duration.ofMinutes(5);

    /** A reading that was received this much earlier may have come together with the one that ended the cause. */
    private static final Duration TOGETHER = Duration.ofSeconds(1);

    /**
     * A monitoring system repeats an alert by the last scrape that it has made, which may be from the time of the cause. This is the
     * default interval of the scrapes of Prometheus.
     */
    private static final Duration SENDER_LAG = Duration.ofMinutes(1);

    private final AlertEvidence evidence;
    private final AlertSenders senders;
    private final EndedAlerts ended;
    private final Duration defaultTtl;

    /** @param defaultTtl the shortest wait of an alert without any fresh reading, whose sender may have to connect again */
    public ConsequenceWait(AlertEvidence evidence, AlertSenders senders, EndedAlerts ended, Duration defaultTtl) {
        this.senders = senders;
        this.evidence = evidence;
        this.ended = ended;
        this.defaultTtl = defaultTtl;
    }

    /** What suppresses a consequence whose cause has ended; null if nothing does. */
    Suppression afterTheEnd(StoredAlert life, Instant now) {
        Suppression before = life.alert().suppression();
        return before.waitAfter() == null
                ? forReading(life, before, ended.normalSince(before.id()), now, now)
                : fixedWait(life, before, now, now);
    }

    /**
     * The same if the cause is still open, but counts as recovered.
     *
     * @param held what makes the alert its consequence; it need not be one yet, as Prometheus may report an outage after its end
     * @param normalSince since when the readings of the cause are normal
     */
    Suppression afterRecovery(StoredAlert life, Suppression held, StoredAlert cause, Instant normalSince, Instant now) {
        // the wait counts from when a steady cause would have resolved, also for an alert that fires later
        Instant resolved =
                Deadlines.earliest(normalSince.plus(cause.alert().symptom().quietFor()), now);
        return held.waitAfter() == null
                ? forReading(life, held, normalSince, resolved, now)
                : fixedWait(life, held, resolved, now);
    }

    /**
     * The same if the cause goes on, but is no longer the cause of this alert.
     *
     * @param byReading whether a reading has just ended what made it the cause, such as a node that answers again
     */
    Suppression afterParting(StoredAlert life, boolean byReading, Instant now) {
        return forReading(life, life.alert().suppression(), byReading ? now : null, now, now);
    }

    /**
     * The wait for a reading that confirms the alert.
     *
     * @param normalSince from when a reading that is there already confirms it; null if any fresh one does
     * @param from when the wait begins, unless it is running
     */
    private Suppression forReading(
            StoredAlert life, Suppression before, Instant normalSince, Instant from, Instant now) {
        if (life.tracking().normalSince() != null) {
            return before;
        }
        Duration lag = lag(life);
        if (before.awaitsReading()) {
            boolean confirmed = evidence.confirmedSince(life, before.since().plus(lag), Duration.ZERO);
            return confirmed ? null : waiting(before, before.since(), endOfWait(life, now), now);
        }
        boolean stands = normalSince == null
                ? !life.alert().stale()
                : evidence.confirmedSince(life, normalSince.plus(lag), TOGETHER);
        return stands ? null : waiting(before, from, now.plus(longest(life)), now);
    }

    /**
     * The wait that the rule has asked for, which goes on while the alert has no fresh readings. For example, the slope of a cleaned disk
     * still rises for five minutes, and is unknown for longer after a restart.
     *
     * @param from when it begins, unless it is running
     */
    private static Suppression fixedWait(StoredAlert life, Suppression before, Instant from, Instant now) {
        if (life.tracking().normalSince() != null) {
            return before;
        }
        Instant since = before.awaitsReading() ? before.since() : from;
        Instant until = since.plus(before.waitAfter());
        return until.isAfter(now) || life.alert().stale() ? before.lasting(since, until) : null;
    }

    private Instant endOfWait(StoredAlert life, Instant now) {
        Suppression wait = life.alert().suppression();
        List<String> repeated = AlertEvidence.facts(life).stream()
                .filter(Posting::isRepeated)
                .map(FactScope::seriesOf)
                .toList();
        if (repeated.isEmpty()) {
            // the alert may have become critical meanwhile
            return Deadlines.earliest(wait.until(), wait.since().plus(limit(life)));
        }
        return wait.until().isAfter(now)
                ? wait.until()
                : repeated.stream()
                        .flatMap(key -> senders.undecidedUntil(key, wait.since()).stream())
                        .max(Comparator.naturalOrder())
                        .orElse(wait.until());
    }

    private static Suppression waiting(Suppression before, Instant since, Instant until, Instant now) {
        return until.isAfter(now) ? before.lasting(since, until) : null;
    }

    /** Whether the alert has waited for a reading, and none has come. */
    boolean wasInVain(StoredAlert life) {
        Suppression suppression = life.alert().suppression();
        return suppression.awaitsReading() && !evidence.confirmedSince(life, suppression.since(), Duration.ZERO);
    }

    /** How much older than its arrival the observation in a reading of the alert may be. */
    private static Duration lag(StoredAlert life) {
        return AlertEvidence.facts(life).stream().anyMatch(Posting::isRepeated) ? SENDER_LAG : Duration.ZERO;
    }

    private Duration longest(StoredAlert life) {
        long period = evidence.ttl(life).toSeconds() / PERIODS_PER_TTL;
        long seconds = life.alert().stale() ? Math.max(period, defaultTtl.toSeconds()) : period;
        return Duration.ofSeconds(
                Math.min(lag(life).toSeconds() + seconds, limit(life).toSeconds()));
    }

    private static Duration limit(StoredAlert life) {
        return life.alert().severity() == Severity.CRITICAL ? LONGEST_IF_CRITICAL : LONGEST;
    }
}
