package io.tocsin.store;

import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.AlertState;
import io.tocsin.model.GroupLink;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import java.time.Instant;
import java.util.Comparator;
import java.util.Map;

/**
 * What reports need of an alert that has fired.
 *
 * @param node null for an alert about a whole cluster
 * @param resolvedAt null while it is open
 * @param wording null unless it was asked for
 * @param change as {@link Alert#change}
 * @param acknowledgedAt when it was first acknowledged, as the store remembers that; otherwise null
 */
public record AlertSummary(
        String id,
        AlertKey key,
        String node,
        Severity severity,
        Instant firedAt,
        Instant resolvedAt,
        Handling handling,
        Wording wording,
        boolean change,
        Instant acknowledgedAt) {
    /** In the order in which they fired. */
    public static final Comparator<AlertSummary> EARLIEST_FIRST =
            Comparator.comparing(AlertSummary::firedAt).thenComparing(AlertSummary::id);

    /** Of an alert that has fired, without its wording. */
    public static AlertSummary of(Alert alert) {
        Instant end = alert.resolution() == null ? null : alert.resolution().at();
        return new AlertSummary(
                alert.id(),
                alert.key(),
                alert.node(),
                alert.severity(),
                alert.firedAt(),
                end,
                Handling.of(alert),
                null,
                alert.change(),
                null);
    }

    /**
     * What became of an alert.
     *
     * @param suppression what suppresses it, or did at its end; null if nothing does
     * @param suppressedBy the id of that cause or silence, or the name of that maintenance window. If nothing suppresses it, the id of the
     *     alert that pages in its place, or did at its end; null if there is none either
     * @param actedBy the first person who acknowledged it, resolved it, or silenced it after it had fired; null if nobody did
     */
    public record Handling(AlertState state, Suppression.Kind suppression, String suppressedBy, String actedBy) {
        /** As far as the present state of an alert tells. */
        static Handling of(Alert alert) {
            Suppression by = alert.suppression();
            return by == null
                    ? new Handling(alert.state(), null, GroupLink.of(alert).leaderId(), actor(alert))
                    : new Handling(alert.state(), by.kind(), by.id(), actor(alert));
        }

        private static String actor(Alert alert) {
            if (alert.ack() != null && !alert.ack().auto()) {
                return alert.ack().by();
            }
            if (!alert.teamAcks().given().isEmpty()) {
                return alert.teamAcks().given().get(0).ack().by();
            }
            if (alert.resolution() != null && alert.resolution().by() != null) {
                return alert.resolution().by();
            }
            Suppression by = alert.suppression();
            boolean silencedLater = by != null
                    && by.kind() == Suppression.Kind.SILENCE
                    && alert.firedAt() != null
                    && by.since().isAfter(alert.firedAt());
            return silencedLater ? by.by() : null;
        }
    }

    /** The latest message of an alert, and its labels. */
    public record Wording(String message, Map<String, String> labels) {}

    /** The id of the alert of which this one is a consequence or a follower, or was at its end; null if there is none. */
    public String causeId() {
        return handling.suppression == null
                        || handling.suppression == Suppression.Kind.CONSEQUENCE
                        || handling.suppression == Suppression.Kind.POSSIBLE_CONSEQUENCE
                ? handling.suppressedBy
                : null;
    }

    /** Whether a silence or a maintenance window holds it back that nobody has set in response to it. */
    public boolean isSilenced() {
        return handling.actedBy == null
                && (handling.suppression == Suppression.Kind.SILENCE
                        || handling.suppression == Suppression.Kind.MAINTENANCE);
    }
}
