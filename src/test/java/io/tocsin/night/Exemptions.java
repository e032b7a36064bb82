package io.tocsin.night;

import io.tocsin.night.Transcript.History;
import java.util.List;
import java.util.stream.Stream;

/**
 * The exceptions to the {@linkplain ThreePromises three promises}, as the manual lists them. The rest of a wave is in {@link Shown}. Add
 * one here only together with its reason in the manual.
 */
final class Exemptions {
    /** After a repair, failed requests take this long to leave their windows. */
    static final int WAIT_AFTER_REPAIR = 3 * Span.MINUTE;

    private Exemptions() {}

    /** Whether nobody has to hear of an alert at a time. */
    static boolean apply(Manual manual, History alert, int at) {
        return manual.standing(alert, at).possiblySilenced()
                || manual.transcript.pressedSilences.stream()
                        .anyMatch(pressed -> Manual.standsForServers(alert) && pressed.matches(alert, at))
                || hasSilencedCause(manual, alert, at)
                || isHiddenByOwnRule(manual, alert, at)
                || FlappingCausesHideNothing.mayLagBehind(manual, alert, at);
    }

    /** The button on a message about several servers is a response, and does not count here. */
    private static boolean hasSilencedCause(Manual manual, History alert, int at) {
        if (Manual.standsForServers(alert)) {
            return false;
        }
        return !alert.type().equals("quorum_lost")
                && !manual.onlyOtherTeamsAreSilenced(alert, at)
                && manual.causes(alert, at).stream()
                        .anyMatch(cause -> manual.standing(cause, at).possiblySilenced());
    }

    private static boolean isHiddenByOwnRule(Manual manual, History alert, int at) {
        return SiteRules.isConsequence(alert.type())
                && manual.transcript.alerts.values().stream()
                        .anyMatch(cause -> manual.hidesFromItsTeam(cause, alert)
                                && cause.isCritical(at)
                                && FlappingCausesHideNothing.mayExplain(manual, cause, alert, at));
    }

    /**
     * An alert, and the certain causes that stand for it without naming it: those on its own node, a lost quorum, and those of a user's
     * rule. To hear of one of these is to hear of the alert.
     */
    static List<History> withStandIns(Manual manual, History alert, int at) {
        return Stream.concat(
                        Stream.of(alert),
                        manual.causes(alert, at).stream().filter(cause -> !Manual.standsForServers(cause)))
                .toList();
    }

    /** Whether an alert may still wait to see if the repair of another one has helped. A probe waits only for two more failures. */
    static boolean waitsAfter(Manual manual, History repaired, History alert, int at) {
        boolean isProbe = Chains.Layer.of(alert.type()) == Chains.Layer.PROBE;
        return repaired.endedAt <= at
                && at < repaired.endedAt + (isProbe ? 3 * Scrapes.INTERVAL : WAIT_AFTER_REPAIR)
                && manual.mayShareAFault(repaired, alert);
    }

    /** Whether an alert about several servers is held back by another one about several. */
    static boolean isBelowAWiderAlert(Manual manual, History alert, int at) {
        History speaker = manual.transcript.speaker(alert, at);
        return speaker != alert && manual.mayCause(speaker, alert);
    }

    /** When the pause of a cause that belongs to nobody ends, its teams are paged, and the default pager and rota only by the next level. */
    static boolean waitsForTheNextLevel(Manual manual, String name, History cause, int at) {
        return (name.equals("pagerduty") || name.equals("oncall"))
                && cause.revisions.stream()
                        .anyMatch(one -> one.at() <= at && one.alert().escalationPaused())
                && manual.moments(Math.max(cause.firedAt, at - 15 * Span.MINUTE), at).stream()
                        .anyMatch(then -> !cause.at(then).acknowledged() && manual.responses.mayBePaused(cause, then));
    }
}
