package io.tocsin.model;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * One reason of an alert: a rule and the facts it matched, with their values at that time.
 *
 * @param rule the rule
 * @param severity the severity that the rule assigns
 * @param message the rule's message
 * @param holdFor how long the finding must hold before the alert fires
 * @param quietFor how long it must be gone before the alert resolves
 * @param facts the matched facts: {@link Reading}, {@link Source}, {@link Topology}, {@link Trend}, {@link Alert},
 *     {@link Statistics}, {@link TimeOfDay}, {@link Recurrence} or plain values; at most 16
 * @param omitted how many further facts there were
 * @param ruleHash the rule set of the rule; null if it is the alert's own
 * @param lostAt when the finding ended without evidence because a reading is missing; null while it holds
 * @param counted the series behind the rule's sums, counts and {@code exists}; null if it has none, or collects their facts
 */
public record Because(
        RuleRef rule,
        Severity severity,
        String message,
        Duration holdFor,
        Duration quietFor,
        List<Object> facts,
        int omitted,
        String ruleHash,
        Instant lostAt,
        CountedSeries counted) {
    public Because {
        facts = List.copyOf(facts);
    }

    /** The same with a derived {@link ClusterHealth} as text, because that is no reading that could be restored or waited for. */
    public Because withDerivedAsText() {
        for (Object fact : facts) {
            if (isDerived(fact)) {
                List<Object> described = facts.stream().map(Because::described).toList();
                return new Because(
                        rule, severity, message, holdFor, quietFor, described, omitted, ruleHash, lostAt, counted);
            }
        }
        return this;
    }

    private static boolean isDerived(Object fact) {
        return fact instanceof ClusterHealth health && health.origin() == Origin.DERIVED;
    }

    private static Object described(Object fact) {
        return isDerived(fact) && fact instanceof ClusterHealth health
                ? "derived cluster health: " + health.status().wire() + ", " + health.healthyNodes() + " of "
                        + health.totalNodes() + " nodes healthy"
                : fact;
    }

    /** The same with its rule set, unless it has one. */
    public Because under(String hash) {
        return ruleHash != null
                ? this
                : new Because(rule, severity, message, holdFor, quietFor, facts, omitted, hash, lostAt, counted);
    }

    /** The same as a reason of another rule, which is in force. */
    public Because of(RuleRef other) {
        return new Because(other, severity, message, holdFor, quietFor, facts, omitted, null, lostAt, counted);
    }

    /** The same with other counted series. */
    public Because counting(CountedSeries other) {
        return new Because(rule, severity, message, holdFor, quietFor, facts, omitted, ruleHash, lostAt, other);
    }

    /**
     * The same, but without evidence since an instant.
     *
     * @param unheard the facts that nothing was reported of since
     */
    public Because lost(Instant at, List<Object> unheard) {
        return new Because(rule, severity, message, holdFor, quietFor, unheard, omitted, ruleHash, at, counted);
    }

    /**
     * Whether it has the same rule, severity, series and {@linkplain Posting#senders senders} as another one; ignores values, and
     * which of too many facts were kept.
     */
    public boolean like(Because other) {
        return severity == other.severity
                && (lostAt == null) == (other.lostAt == null)
                && rule.name().equals(other.rule.name())
                && CountedSeries.alike(counted, other.counted)
                && (omitted > 0 && other.omitted > 0
                        || other.reads(facts) && reads(other.facts) && hasSendersOf(other.facts));
    }

    private boolean hasSendersOf(List<Object> others) {
        for (Object other : others) {
            List<Posting.Sender> senders = Posting.sendersOf(other);
            if (other instanceof ExternalAlert alert
                    && facts.stream()
                            .noneMatch(fact -> alert.key().equals(series(fact))
                                    && Posting.sendersOf(fact).equals(senders))) {
                return false;
            }
        }
        return true;
    }

    private boolean reads(List<Object> others) {
        return others.stream().map(Because::series).allMatch(series -> series == null || reads(series));
    }

    /** Whether a series supports it. */
    public boolean reads(String series) {
        return facts.stream().anyMatch(fact -> series.equals(series(fact)));
    }

    /** The key of the series of a fact, or of the group of a total; null if it has none. */
    public static String series(Object fact) {
        if (fact instanceof Reading reading) {
            return isDerived(reading) ? null : reading.key();
        }
        if (fact instanceof Statistics statistics) {
            return statistics.key();
        }
        return fact instanceof Trend trend ? trend.key() : null;
    }
}
