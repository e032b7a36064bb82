package io.tocsin.monitor.settle;

import io.tocsin.evaluate.RuleSession;
import io.tocsin.model.AlertKey;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.FailedNode;
import io.tocsin.model.Severity;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.StoredFinding;
import io.tocsin.tracking.TransitionCause;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * Keeps the alert about a {@link FailedNode} from hiding the next failure of that node. Nobody ends such an alert, so it may still
 * be open and acknowledged then. Once the node has reported again, a further failure ends the alert and opens a new one, whether the
 * same sender reports that failure or a rule finds it.
 */
public final class NodeFailures {
    /** News within this time of the last message is about the same failure. */
    private static final Duration SAME_FAILURE = Duration.ofMinutes(1);

    private final RuleSession session;
    private final AlertRegistry alerts;

    public NodeFailures(RuleSession session, AlertRegistry alerts) {
        this.session = session;
        this.alerts = alerts;
    }

    /** What a message makes of its series. If it is about a further failure, the series and its alerts end first. */
    public ExternalAlert present(ExternalAlert message, Instant now) {
        // a message that has the note already is the copy of a former owner
        if (message.ended()
                || FailedNode.hasReportedAgain(message)
                || !(session.view().lookup().reading(message.key()) instanceof ExternalAlert earlier)
                || !FailedNode.hasReportedAgain(earlier)) {
            return message;
        }
        if (isSameFailure(earlier, message.receivedAt())
                || message.head().order().isBefore(earlier.head().order())) {
            return FailedNode.repeated(message, earlier);
        }
        session.removal().forget(Set.of(earlier.key()));
        endAlertsOn(earlier, now);
        return message;
    }

    /**
     * Removes the messages about nodes that have reported again, where another finding has the same alert. That finding then decides
     * when the alert ends.
     *
     * @param keys those whose findings have changed; their alerts are not reassessed yet
     * @return whether a message was removed, so that the rules have to fire again
     */
    boolean handOver(Collection<AlertKey> keys, Instant now) {
        boolean removed = false;
        for (AlertKey key : session.view().hasFailedNodes() ? keys : List.<AlertKey>of()) {
            List<ActiveFinding> findings = session.view().findings(key);
            for (ActiveFinding one : findings) {
                ExternalAlert outdated = outdated(one.facts());
                if (outdated != null
                        && session.view().lookup().contains(outdated.key())
                        && hasOtherReason(key, findings, one.finding().severity())) {
                    session.removal().forget(Set.of(outdated.key()));
                    if (!isSameFailure(outdated, now)) {
                        endAlertsOn(outdated, now);
                    }
                    removed = true;
                }
            }
        }
        return removed;
    }

    /** Whether something besides the sender's messages gives the alert a severity, or has done so until now. */
    private boolean hasOtherReason(AlertKey key, List<ActiveFinding> findings, Severity severity) {
        StoredAlert life = alerts.life(key);
        return findings.stream().map(ActiveFinding::because).anyMatch(one -> isOtherReason(one, severity))
                || life != null && life.because().stream().anyMatch(one -> isOtherReason(one, severity));
    }

    private static boolean isOtherReason(StoredFinding because, Severity severity) {
        return because.severity().compareTo(severity) >= 0
                && because.facts().stream()
                        .noneMatch(fact -> fact instanceof ExternalAlert alert && alert.failedNode() != null);
    }

    private static ExternalAlert outdated(List<Object> facts) {
        return (ExternalAlert) facts.stream()
                .filter(fact -> fact instanceof ExternalAlert && FailedNode.hasReportedAgain(fact))
                .findFirst()
                .orElse(null);
    }

    private static boolean isSameFailure(ExternalAlert earlier, Instant at) {
        return !at.isAfter(earlier.receivedAt().plus(SAME_FAILURE));
    }

    private void endAlertsOn(ExternalAlert earlier, Instant now) {
        String because = earlier.failedNode() + " came back and has failed again, which is a new alert";
        alerts.end(life -> isOnlyOn(earlier.key(), life), new Signal.Gone(TransitionCause.READING, because, null), now);
    }

    private static boolean isOnlyOn(String series, StoredAlert life) {
        return !life.because().isEmpty() && life.because().stream().allMatch(because -> because.reads(series));
    }
}
