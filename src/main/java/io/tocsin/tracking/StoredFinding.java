package io.tocsin.tracking;

import io.tocsin.model.Alert;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.FactScope;
import io.tocsin.model.Posting;
import io.tocsin.model.Reading;
import io.tocsin.model.Recurrence;
import io.tocsin.model.RuleRef;
import io.tocsin.model.Severity;
import io.tocsin.model.Source;
import io.tocsin.model.Statistics;
import io.tocsin.model.TimeOfDay;
import io.tocsin.model.Topology;
import io.tocsin.model.Trend;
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
public record StoredFinding(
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
    public StoredFinding {
        facts = List.copyOf(facts);
    }

    /** The same with a derived {@link ClusterHealth} as text, because that is no reading that could be restored or waited for. */
    public StoredFinding withDerivedAsText() {
        for (Object fact : facts) {
            if (FactScope.isDerived(fact)) {
                List<Object> described =
                        facts.stream().map(StoredFinding::described).toList();
                return new StoredFinding(
                        rule, severity, message, holdFor, quietFor, described, omitted, ruleHash, lostAt, counted);
            }
        }
        return this;
    }

    private static Object described(Object fact) {
        return FactScope.isDerived(fact) && fact instanceof ClusterHealth health
                ? "derived cluster health: " + health.status().wire() + ", " + health.healthyNodes() + " of "
                        + health.totalNodes() + " nodes healthy"
                : fact;
    }

    /** The same with its rule set, unless it has one. */
    public StoredFinding under(String hash) {
        return ruleHash != null
                ? this
                : new StoredFinding(rule, severity, message, holdFor, quietFor, facts, omitted, hash, lostAt, counted);
    }

    /** The same as a reason of another rule, which is in force. */
    public StoredFinding of(RuleRef other) {
        return new StoredFinding(other, severity, message, holdFor, quietFor, facts, omitted, null, lostAt, counted);
    }

    /** The same with other counted series. */
    public StoredFinding counting(CountedSeries other) {
        return new StoredFinding(rule, severity, message, holdFor, quietFor, facts, omitted, ruleHash, lostAt, other);
    }

    /**
     * The same, but without evidence since an instant.
     *
     * @param unheard the facts that nothing was reported of since
     */
    public StoredFinding lost(Instant at, List<Object> unheard) {
        return new StoredFinding(rule, severity, message, holdFor, quietFor, unheard, omitted, ruleHash, at, counted);
    }

    /**
     * Whether it has the same rule, severity, series and {@linkplain Posting#senders senders} as another one; ignores values, and
     * which of too many facts were kept.
     */
    public boolean like(StoredFinding other) {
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
                            .noneMatch(fact -> alert.key().equals(FactScope.seriesOf(fact))
                                    && Posting.sendersOf(fact).equals(senders))) {
                return false;
            }
        }
        return true;
    }

    private boolean reads(List<Object> others) {
        return others.stream().map(FactScope::seriesOf).allMatch(series -> series == null || reads(series));
    }

    /** Whether a series supports it. */
    public boolean reads(String series) {
        return facts.stream().anyMatch(fact -> series.equals(FactScope.seriesOf(fact)));
    }
}
