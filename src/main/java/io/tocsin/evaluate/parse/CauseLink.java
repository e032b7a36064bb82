package io.tocsin.evaluate.parse;

import java.time.Duration;

/**
 * What it means that one alert is the cause of another. The annotations of the rule that concludes the link say so.
 *
 * @param notifiesAffected whether the team of the consequence is notified of the cause, and a silence on the cause counts only if it
 *     would cover that team too ({@code @notify_affected}); if not, the consequence is suppressed for everybody
 * @param inhibition whether the cause holds the consequence back at any severity, and reuses none of its messages
 *     ({@code @inhibition})
 * @param notWithinPrometheus whether the link is void if it would put one alert of Prometheus below another, directly or through a
 *     chain ({@code @not_within_prometheus})
 * @param silenceNeedsSubject whether a silenced cause hides the consequence only if the silence selects it by its subject
 *     ({@code @silence_needs_subject})
 * @param waitAfterCause how long the consequence stays suppressed after the end of the cause, whatever its readings say
 *     ({@code @wait_after_cause(5m)}); null if its next reading decides
 * @param likely whether the link is only a guess, which groups the two alerts and suppresses neither ({@code @likely})
 */
public record CauseLink(
        boolean notifiesAffected,
        boolean inhibition,
        boolean notWithinPrometheus,
        boolean silenceNeedsSubject,
        Duration waitAfterCause,
        boolean likely) {

    /**
     * The link between two alerts that two rules conclude. It holds back whatever one of them holds back, except that either may ask for
     * the subject in a silence. Both are certain, or both are likely.
     */
    public CauseLink and(CauseLink other) {
        boolean waitsLonger = other.waitAfterCause == null
                || waitAfterCause != null && waitAfterCause.compareTo(other.waitAfterCause) > 0;
        return new CauseLink(
                notifiesAffected && other.notifiesAffected,
                inhibition || other.inhibition,
                notWithinPrometheus && other.notWithinPrometheus,
                silenceNeedsSubject || other.silenceNeedsSubject,
                waitsLonger ? waitAfterCause : other.waitAfterCause,
                likely);
    }
}
