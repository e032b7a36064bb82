package io.tocsin.monitor.teams;

import io.tocsin.evaluate.AlertConclusions;
import io.tocsin.evaluate.SessionView;
import io.tocsin.evaluate.routes.RowRouting;
import io.tocsin.evaluate.routes.RowTarget;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.escalation.RowDelays;
import io.tocsin.monitor.plan.Audience;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.AffectedTeam;
import io.tocsin.tracking.EscalationSchedule;
import io.tocsin.tracking.StoredAlert;
import java.time.Instant;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Decides whether the teams that a cause affects have taken it over, so that its own escalation pauses. That is only for a cause
 * that belongs to nobody, such as a switch that no row names. At least one team was paged, all paged teams have acknowledged, and
 * every critical consequence has a team.
 */
final class SharedCauses {
    private final SessionView session;
    private final ConsequenceIndex index;
    private final RowDelays delays;
    private final Supplier<Collection<StoredAlert>> open;
    private final Supplier<Recipients> recipients;

    /** Who has to respond to a cause. */
    enum Turn {
        /** Nobody, so its escalation pauses. */
        NOBODY,
        /** A team that was paged. The escalation of the cause backs it up. */
        TEAM,
        /** The cause's own route, as no team stands in for it. */
        OWN_ROUTE
    }

    SharedCauses(
            SessionView session,
            ConsequenceIndex index,
            RowDelays delays,
            Supplier<Collection<StoredAlert>> open,
            Supplier<Recipients> recipients) {
        this.session = session;
        this.index = index;
        this.delays = delays;
        this.open = open;
        this.recipients = recipients;
    }

    /**
     * Whose turn it is. The acknowledgement of a team counts also when its consequences are over, as these often end before their cause.
     *
     * @param teams all teams of the cause, by key
     */
    Turn turn(StoredAlert ofCause, Map<String, AffectedTeam> teams, Instant now) {
        Alert cause = ofCause.alert();
        if (!hasOnlyDefaultRouting(cause.id()) || hasStepOfItsOwn(cause, teams)) {
            return Turn.OWN_ROUTE;
        }
        if (unansweredPages(cause, teams, now).anyMatch(at -> !at.isAfter(now))) {
            return Turn.TEAM;
        }
        // what comes and goes with the cause has not been taken over by anybody, even if it returns a little later
        boolean mayReturn =
                ofCause.tracking().isNormal() || ofCause.tracking().history().flaps();
        boolean takenOver = teams.values().stream().anyMatch(team -> hasTakenOver(team, ofCause))
                && withoutTeam(cause, teams)
                        .noneMatch(one -> mayReturn || !one.tracking().isNormal());
        return takenOver ? Turn.NOBODY : Turn.OWN_ROUTE;
    }

    /** Whether a cause has a critical consequence for which none of its teams stands. */
    boolean lacksATeam(Alert cause, Map<String, AffectedTeam> teams) {
        return withoutTeam(cause, teams).anyMatch(one -> !one.tracking().isNormal());
    }

    private Stream<StoredAlert> withoutTeam(Alert cause, Map<String, AffectedTeam> teams) {
        return open.get().stream().filter(life -> isCriticalConsequence(life, cause) && !hasTeam(life, teams));
    }

    /** When quiet hours next release the page of a team, which may change the {@link #turn}; null if they hold none back. */
    Instant nextPage(Alert cause, Map<String, AffectedTeam> teams, Instant now) {
        return unansweredPages(cause, teams, now)
                .filter(now::isBefore)
                .min(Instant::compareTo)
                .orElse(null);
    }

    /** From when each team that has yet to acknowledge counts as paged. */
    private Stream<Instant> unansweredPages(Alert cause, Map<String, AffectedTeam> teams, Instant now) {
        return teams.values().stream()
                .filter(team -> team.running() && !team.hasOwnAck())
                .flatMap(team -> isAsSevere(team, cause)
                        ? Stream.of(now)
                        : Audience.peopleReachedFrom(cause, team, recipients.get(), now).stream());
    }

    private static boolean isAsSevere(AffectedTeam team, Alert cause) {
        return team.route().severity().compareTo(cause.severity()) >= 0;
    }

    /**
     * Somebody who has acknowledged a warning has not taken over the critical alert that it becomes afterwards. Neither has somebody who
     * has acknowledged while the cause had a row, as they could count on the people of that row.
     */
    private boolean hasTakenOver(AffectedTeam team, StoredAlert cause) {
        EscalationSchedule.Rise rise = cause.tracking().schedule().rise();
        return team.hasOwnAck()
                && hadNoRowSince(cause.tracking().schedule(), team.ack().at())
                && isExpectedToRespond(team, cause.alert())
                && (rise == null || team.ack().at().isAfter(rise.at()) || isAsSevere(team, cause.alert()));
    }

    /** The schedule still has a row that has ended in this very step. */
    private static boolean hadNoRowSince(EscalationSchedule schedule, Instant at) {
        Instant ended = schedule.ends().last();
        return schedule.tableRows().isEmpty() && (ended == null || !at.isBefore(ended));
    }

    /** A step for all critical alerts gives a switch no owner, but one for switches does. */
    private boolean hasStepOfItsOwn(Alert cause, Map<String, AffectedTeam> teams) {
        List<RowTarget> steps = session.concluded().ruleSteps(cause.id());
        return !steps.isEmpty()
                && teams.values().stream()
                        .anyMatch(team -> team.running()
                                && !session.concluded()
                                        .ruleSteps(team.route().consequenceId())
                                        .containsAll(steps)
                                && isAsSevere(team, cause));
    }

    private boolean hasOnlyDefaultRouting(String causeId) {
        AlertConclusions concluded = session.concluded();
        if (!concluded.targets(causeId).isEmpty()) {
            return false;
        }
        Set<String> rules = new HashSet<>(concluded.escalationRules(causeId).values());
        concluded.eachRoute(causeId, (route, rule) -> {
            if (!route.receiver().equals(RowRouting.LOG)) {
                rules.add(rule);
            }
        });
        return rules.stream().allMatch(concluded::isFallback);
    }

    /** Nobody is expected to respond to a lesser consequence that only goes to a channel. */
    private boolean isExpectedToRespond(AffectedTeam team, Alert cause) {
        return isAsSevere(team, cause) || team.route().receivers().stream().anyMatch(recipients.get()::isOnCall);
    }

    private boolean isCriticalConsequence(StoredAlert life, Alert cause) {
        Alert alert = life.alert();
        return Suppression.isConsequence(alert)
                && alert.severity() == Severity.CRITICAL
                && alert.state() == AlertState.FIRING
                && !alert.suppression().awaitsReading()
                && (cause.id().equals(alert.suppression().id()) || cause.id().equals(index.causeOf(alert.id())));
    }

    /** A consequence needs no team while the delay of its row runs, or if its rows say that nobody is to be notified. */
    private boolean hasTeam(StoredAlert consequence, Map<String, AffectedTeam> teams) {
        String id = consequence.alert().id();
        AffectedTeam team = teams.get(index.keyOf(id));
        AlertConclusions concluded = session.concluded();
        return team != null && team.running()
                || delays.holdsAll(consequence)
                || concluded.routes(id).stream().allMatch(RowRouting.LOG::equals)
                        && concluded.escalations(id).isEmpty()
                        && concluded.targetsAndSteps(id).stream()
                                .allMatch(row -> row.steps().isEmpty());
    }
}
