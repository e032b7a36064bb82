package io.tocsin.monitor;

import io.tocsin.model.Topology;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.evidence.InternalFindings;
import io.tocsin.monitor.pages.ColleaguePages;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.readings.SeriesRemoval;
import io.tocsin.monitor.readings.TelemetryFindings;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.responses.AlertResponses;
import io.tocsin.monitor.responses.CommandResult;
import io.tocsin.monitor.responses.CommandTexts;
import io.tocsin.monitor.responses.ScopeCheck;
import io.tocsin.monitor.settle.SettleLoop;
import io.tocsin.monitor.webhooks.WebhookAlerts;
import io.tocsin.silence.AccountScope;
import io.tocsin.tracking.TransitionCause;
import java.time.Duration;
import java.time.Instant;

/** Runs commands on the monitor of one cluster, each after the deadlines that were due before it. */
final class CommandExecutor {

    private final ClusterMonitor monitor;
    private final AlertRegistry alerts;
    private final AlertEvidence evidence;
    private final SettleLoop settleLoop;
    private final ScopeCheck scopeCheck;
    private final AlertResponses responses;
    private final WebhookAlerts webhooks;
    private final SeriesRemoval removal;
    private final ColleaguePages pages;
    private final TelemetryFindings telemetryFindings;

    CommandExecutor(ClusterMonitor monitor, MonitorParts parts) {
        this.monitor = monitor;
        this.alerts = parts.alerts;
        this.evidence = parts.evidence;
        this.settleLoop = parts.settleLoop;
        this.scopeCheck = parts.scopeCheck;
        this.responses = parts.responses;
        this.webhooks = parts.webhooks;
        this.removal = parts.removal;
        this.pages = parts.pages;
        this.telemetryFindings = parts.telemetryFindings;
    }

    /** Runs a valid command. */
    CommandResult run(Command command, Instant at) {
        // these change how the overdue deadlines are run
        if (command instanceof Command.Pause pause) {
            monitor.resumeAfterPause(pause, at);
            return CommandResult.done(null);
        }
        if (command instanceof Command.ClockJump jump) {
            telemetryFindings.clockJumped(Duration.ofMillis(jump.sumMs()));
        }
        monitor.advance(at);
        if (command instanceof Command.Limited limited) {
            try {
                return run(
                        limited.command(),
                        new AlertResponses.Limits(scopeCheck.knowingNodes(limited.scope()), limited.team()),
                        monitor.now());
            } catch (AccountScope.Refused outside) {
                return CommandResult.forbidden(outside.getMessage());
            }
        }
        return run(command, AlertResponses.Limits.NONE, monitor.now());
    }

    private CommandResult run(Command command, AlertResponses.Limits limits, Instant now) {
        return command.alertId() == null ? onCluster(command, limits, now) : responses.onAlert(command, limits, now);
    }

    private CommandResult onCluster(Command command, AlertResponses.Limits limits, Instant now) {
        scopeCheck.onCluster(command, limits.scope());
        if (command instanceof Command.Forget gone) {
            String reason = gone.reason() == null ? null : CommandTexts.message(gone.reason());
            return removal.forget(gone.node(), reason, CommandTexts.name(gone.by()));
        } else if (command instanceof Command.HandsOffNode off) {
            return handsOffNode(off.node(), CommandTexts.name(off.by()), CommandTexts.message(off.reason()), now);
        } else if (command instanceof Command.Page page) {
            return pages.take(page, now);
        } else if (command instanceof Command.ReportChange change) {
            return new ReportedChanges(monitor.session(), alerts, evidence, settleLoop).report(change, now);
        } else if (command instanceof Command.Posted posted) {
            return new CommandResult(null, webhooks.take(posted.message(), now), 0, null);
        } else if (command instanceof Command.Expiry expiry) {
            monitor.enableExpiry(expiry.enabled());
        } else if (command instanceof Command.RulesVerdict verdict) {
            evidence.report(InternalFindings.REJECTED, "rules", InternalFindings.rejected(verdict));
            settleLoop.settle(TransitionCause.RULES, now);
        } else if (command instanceof Command.MemberProblem report) {
            evidence.report(InternalFindings.MEMBER_PROBLEM, report.subject(), InternalFindings.memberProblem(report));
            settleLoop.settle(TransitionCause.READING, now);
        }
        return CommandResult.done(null);
    }

    /** Begins no recovery action for alerts about a node, until the alert that says so is resolved. */
    private CommandResult handsOffNode(String node, String by, String reason, Instant now) {
        Topology topology = monitor.settings().session().topology();
        boolean known = monitor.session().nodes().contains(node)
                || topology != null && topology.nodes().contains(node)
                || alerts.openLives().stream()
                        .anyMatch(life -> node.equals(life.alert().node()));
        if (!known) {
            return CommandResult.unknownNode(
                    monitor.cluster(), node, monitor.session().nodes());
        }
        evidence.assume(InternalFindings.recoveryOff(
                node,
                "no further recovery actions on " + node + ", set by " + by + (reason.isEmpty() ? "" : ": " + reason)
                        + "; resolve this alert to allow them"));
        settleLoop.settle(TransitionCause.COMMAND, now);
        return CommandResult.done(alerts.life(InternalFindings.recoveryOffKey(monitor.cluster(), node))
                .alert());
    }
}
