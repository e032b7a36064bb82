package io.tocsin.monitor.responses;

import io.tocsin.evaluate.SessionView;
import io.tocsin.model.AlertState;
import io.tocsin.monitor.alert.Decision;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.monitor.escalation.AnswerSource;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.evidence.InternalFindings;
import io.tocsin.monitor.outage.LossesBelow;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.recovery.RecoveryPlanner;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.settle.SettleLoop;
import io.tocsin.monitor.teams.AffectedTeams;
import io.tocsin.monitor.teams.TeamResponses;
import io.tocsin.oncall.Recipients;
import io.tocsin.silence.AccountScope;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Carries out what people and programs do to one alert: acknowledge, withdraw, pass on and resolve it, or stop its recovery. */
public final class AlertResponses {
    private final AlertRegistry alerts;
    private final SessionView session;
    private final AlertEvidence evidence;
    private final AffectedTeams affected;
    private final TeamResponses teamResponses;
    private final Acknowledgements acknowledgements;
    private final RequestedEscalations requested;
    private final ScopeCheck scopeCheck;
    private final RecoveryPlanner recoveries;
    private final SettleLoop settleLoop;
    private final Supplier<Recipients> recipients;

    public AlertResponses(
            AlertRegistry alerts,
            SessionView session,
            AlertEvidence evidence,
            AffectedTeams affected,
            TeamResponses teamResponses,
            Acknowledgements acknowledgements,
            RequestedEscalations requested,
            ScopeCheck scopeCheck,
            RecoveryPlanner recoveries,
            SettleLoop settleLoop,
            Supplier<Recipients> recipients) {
        this.alerts = alerts;
        this.session = session;
        this.evidence = evidence;
        this.affected = affected;
        this.teamResponses = teamResponses;
        this.acknowledgements = acknowledgements;
        this.requested = requested;
        this.scopeCheck = scopeCheck;
        this.recoveries = recoveries;
        this.settleLoop = settleLoop;
        this.recipients = recipients;
    }

    /** What a {@link Command.Limited} adds to its command. */
    public record Limits(AccountScope scope, String team) {
        /** Those of any other command. */
        public static final Limits NONE = new Limits(AccountScope.ALL, null);
    }

    /** See {@link Acknowledgements#teamsOfStranger}. */
    public List<String> teamChoices(StoredAlert life, String by, Instant now) {
        return life.tracking().affected().isEmpty()
                ? List.of()
                : acknowledgements.teamsOfStranger(life, CommandTexts.name(by), source(by, null, Limits.NONE, now));
    }

    /**
     * Carries out a command that names an alert.
     *
     * @throws AccountScope.Refused if it touches more than its account may change
     */
    public CommandResult onAlert(Command command, Limits limits, Instant now) {
        String id = command.alertId();
        if (command instanceof Command.Recovered end
                && recoveries.ended(id, end.number(), end.outcome(), CommandTexts.message(end.detail()), now)) {
            settleLoop.settle(TransitionCause.COMMAND, now);
        }
        StoredAlert life = alerts.life(id);
        if (life != null) {
            // "./tocsin ack 3f2a" names the next alert as soon as its hold has begun
            StoredAlert earlier = life.alert().state() == AlertState.PENDING ? alerts.earlierOf(life, now) : null;
            return onLife(
                    earlier != null && command instanceof Command.Acknowledge ? earlier : life, command, limits, now);
        }
        StoredAlert latest = command.followsReturns() ? alerts.latestOfEpisode(id, now) : null;
        return latest != null && (latest.alert().open() || command instanceof Command.Acknowledge)
                ? onLife(latest, command, limits, now)
                : notOpen(id);
    }

    /** @param life the alert of the command, the one that has taken over its escalation, or one that waits for a return */
    private CommandResult onLife(StoredAlert life, Command command, Limits limits, Instant now) {
        if (ScopeCheck.isPartyToPage(life, limits.scope, recipients.get())) {
            return onLife(life, command, new Limits(AccountScope.ALL, limits.team), now);
        }
        if (limits != Limits.NONE) {
            // an account acts under its own name, and beside a named team no name matters
            String by = Objects.requireNonNullElse(limits.scope.account(), "");
            AnswerSource source = source(by, null, limits, now);
            scopeCheck.onAlert(life, command, by, source);
            if (limits.team != null
                    && acknowledgements.teamsOf(life, by, source, null).isEmpty()
                    && !teamResponses.namesOwnRoute(life, source)) {
                return CommandResult.unknownTeam(life, limits.team);
            }
        }
        return !life.alert().open() && command instanceof Command.Acknowledge ack
                ? acknowledgeBetweenReturns(life, ack, limits, now)
                : onOpen(life, command, limits, now);
    }

    private CommandResult onOpen(StoredAlert life, Command command, Limits limits, Instant now) {
        String id = life.alert().id();
        if (command instanceof Command.Acknowledge ack) {
            return acknowledge(life, ack, limits, now).comparedWith(life.alert());
        } else if (command instanceof Command.AcknowledgeForTeam team) {
            return answersForTeam(life, team.ack(), now)
                    ? acknowledge(life, team.ack(), limits, now)
                    : CommandResult.refused("the answer is not that of an affected team");
        } else if (command instanceof Command.Unacknowledge withdrawn) {
            Decision decision = alerts.command(life, new Signal.Unacknowledge(CommandTexts.name(withdrawn.via())), now);
            affected.changed(id);
            return result(life, decision, null, now);
        } else if (command instanceof Command.Resolve resolve) {
            return resolve(life, resolve, limits.scope, now);
        } else if (command instanceof Command.NextPerson next) {
            return unlessRefused(
                    life,
                    requested.escalate(
                            life,
                            CommandTexts.name(next.by()),
                            source(next.by(), null, limits, now),
                            next.to() == null ? null : CommandTexts.name(next.to()),
                            next.unlessTaken(),
                            now),
                    now);
        } else if (command instanceof Command.Withdraw withdraw) {
            Signal.Withdraw signal = new Signal.Withdraw(
                    CommandTexts.name(withdraw.by()), CommandTexts.message(withdraw.message()), false);
            AnswerSource source = source(withdraw.by(), null, limits, now);
            return unlessRefused(life, acknowledgements.withdraw(life, signal, withdraw.givenBy(), source, now), now);
        } else if (command instanceof Command.HandsOff off
                && life.tracking().recovery().handsOff() == null) {
            recoveries.handsOff(id, CommandTexts.name(off.by()), CommandTexts.message(off.reason()), now);
            settleLoop.settle(TransitionCause.COMMAND, now);
        }
        return CommandResult.done(alerts.life(id).alert());
    }

    private CommandResult unlessRefused(StoredAlert life, String refusal, Instant now) {
        return refusal == null
                ? result(life, new Decision.NothingToStore(life), null, now)
                : CommandResult.refused(refusal);
    }

    private boolean answersForTeam(StoredAlert life, Command.Acknowledge ack, Instant now) {
        AnswerSource source = source(ack.by(), ack.via(), Limits.NONE, now);
        return life.alert().state() == AlertState.FIRING
                && !teamResponses.answeringTeams(life, source, null).isEmpty();
    }

    private CommandResult acknowledge(StoredAlert life, Command.Acknowledge ack, Limits limits, Instant now) {
        String id = life.alert().id();
        Signal.Acknowledge signal = signal(ack);
        AnswerSource source = source(ack, limits, now);
        List<String> others = source == null ? List.of() : acknowledgements.teamsOfStranger(life, signal.by(), source);
        if (ack.setsDuration() && source != null) {
            acknowledgements.change(
                    life, new Signal.ChangeAck(signal.by(), signal.message(), ack.lasts()), source, now);
        }
        Instant asOf = ack.asOf() != null && ack.asOf().isBefore(now) ? ack.asOf() : now;
        Acknowledgements.Answered answered = acknowledgements.give(
                alerts.life(id),
                signal,
                source,
                new Acknowledgements.Times(
                        asOf, ack.shownAt() == null || ack.shownAt().isBefore(asOf) ? ack.shownAt() : asOf),
                now);
        // somebody who has acknowledged the incident of an earlier alert at PagerDuty has left that of this one paging
        String answeredAt = id.equals(ack.alertId()) ? ack.answeredAt() : null;
        return forTeams(result(life, answered.decision(), answeredAt, now), answered)
                .forAllOf(others)
                .covering(acknowledgements.coveredBy(life));
    }

    private CommandResult acknowledgeBetweenReturns(
            StoredAlert ended, Command.Acknowledge ack, Limits limits, Instant now) {
        Acknowledgements.Answered answered =
                acknowledgements.giveBetweenReturns(ended, signal(ack), source(ack, limits, now), now);
        StoredAlert after = ((Decision.NothingToStore) answered.decision()).life();
        return forTeams(CommandResult.done(after.alert()), answered);
    }

    private Signal.Acknowledge signal(Command.Acknowledge ack) {
        String via = ack.via() == null ? null : CommandTexts.name(ack.via());
        Duration lasts = ack.lasts() != null || ack.setsDuration()
                ? ack.lasts()
                : recipients.get().settings().ackFor();
        return new Signal.Acknowledge(
                CommandTexts.name(ack.by()), CommandTexts.message(ack.message()), lasts, ack.auto(), via);
    }

    /** Null for an application that acknowledges by itself, as it belongs to no team unless it names one. */
    private AnswerSource source(Command.Acknowledge ack, Limits limits, Instant now) {
        return ack.auto() && limits == Limits.NONE ? null : source(ack.by(), ack.via(), limits, now);
    }

    private AnswerSource source(String by, String via, Limits limits, Instant now) {
        return new AnswerSource(CommandTexts.name(by), via, limits.scope, limits.team, recipients.get(), now);
    }

    private static CommandResult forTeams(CommandResult result, Acknowledgements.Answered answered) {
        return answered.teamAck() == null
                ? result
                : CommandResult.acknowledgedFor(result.alert(), answered.teamAck(), answered.teams());
    }

    /** Resolves an alert by hand; refused while a fresh reading supports it. One about several servers goes with theirs. */
    private CommandResult resolve(StoredAlert life, Command.Resolve command, AccountScope scope, Instant now) {
        LossesBelow below = LossesBelow.of(life, session, alerts::life);
        for (StoredAlert other : below.restating()) {
            if (!scope.allows(other.alert())) {
                throw scope.refusal(other.alert());
            }
        }
        String support = Stream.concat(Stream.of(life), below.all().stream())
                .map(one -> evidence.support(one.alert().key()))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        if (life.alert().alertType().equals(InternalFindings.RECOVERY_OFF)) {
            evidence.endRecoveryOff(life.alert().node());
        }
        String by = CommandTexts.name(command.by());
        Decision decision = alerts.resolve(life, new Signal.Resolve(by, support), now);
        List<StoredAlert> ended = decision instanceof Decision.Changed ? below.restating() : List.of();
        ended.forEach(one -> alerts.resolve(alerts.life(one.alert().id()), new Signal.Resolve(by, null), now));
        CommandResult result = result(life, decision, command.answeredAt(), now);
        alerts.unmuteIfClear(life.alert().key(), now);
        alerts.reassessIfWorse(life, now);
        ended.forEach(one -> alerts.unmuteIfClear(one.alert().key(), now));
        return result;
    }

    private CommandResult notOpen(String alertId) {
        String ended = alerts.endReason(alertId);
        return ended == null ? CommandResult.unknown(alertId) : CommandResult.refused(ended);
    }

    /** {@code answeredAt} is the receiver that need not be notified of the decision; null for none. */
    private CommandResult result(StoredAlert before, Decision decision, String answeredAt, Instant now) {
        if (decision instanceof Decision.Refused refused) {
            return CommandResult.refused(refused.reason());
        }
        if (answeredAt != null) {
            alerts.step().answeredAt(before.alert().id(), answeredAt);
        }
        settleLoop.settle(TransitionCause.COMMAND, now);
        StoredAlert life = alerts.life(before.alert().id());
        if (life == null) {
            life = decision instanceof Decision.Changed changed ? changed.life() : before;
        }
        return CommandResult.done(life.alert());
    }
}
