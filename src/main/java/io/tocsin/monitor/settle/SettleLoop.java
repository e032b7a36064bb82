package io.tocsin.monitor.settle;

import io.tocsin.evaluate.RuleFault;
import io.tocsin.evaluate.RuleSession;
import io.tocsin.model.AlertKey;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.Head;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.evidence.InternalFindings;
import io.tocsin.monitor.notifications.AlertNotifications;
import io.tocsin.monitor.outage.Outages;
import io.tocsin.monitor.recovery.RecoveryPlanner;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.registry.ClusterCounters;
import io.tocsin.monitor.teams.AffectedTeams;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Fires the rules and updates the alerts in turn until nothing changes: rules react to alerts as well as to readings. A
 * rule that fails, or that keeps the loop from ending, is quarantined.
 */
public final class SettleLoop {

    /** Far more than outages and affected teams need to settle; what is left then is handled by the next run. */
    private static final int MAX_TEAM_ROUNDS = 200;

    private static final int MAX_UNEXPLAINED_FAULTS = 3;

    private final String cluster;
    private final RuleSession session;
    private final AlertEvidence evidence;
    private final AlertRegistry alerts;
    private final FormerSubjects formerSubjects;
    private final NodeFailures nodeFailures;
    private final AlertAssessor assessor;
    private final AlertSuppressor suppressor;
    private final GuessReview guesses;
    private final GuardReleases guard;
    private final AlertEscalator escalator;
    private final RecoveryPlanner recoveries;
    private final Outages outages;
    private final AffectedTeams affected;
    private final AlertNotifications notifications;
    private final ClusterCounters counters;

    /**
     * The passes, in their order. Each returns whether the rules have to fire before the next one, and the loop then begins again with
     * the first. So a pass runs only when all before it have nothing left to do.
     */
    private final List<Predicate<Run>> passes = List.of(
            this::fire,
            this::relabel,
            this::collectChanges,
            this::continueFormerSubjects,
            this::handOverFailures,
            this::anticipateOutages,
            this::updateAlerts,
            this::updateGuesses,
            this::updateOutages,
            this::updateGroups,
            this::updateTeams,
            this::returnIncidents,
            this::findStandIns,
            this::guardPages);

    /** As {@link SessionView#health} was after the last run. */
    private ClusterHealth health;

    private int unexplainedFaults;

    public SettleLoop(
            String cluster,
            RuleSession session,
            AlertEvidence evidence,
            AlertRegistry alerts,
            FormerSubjects formerSubjects,
            NodeFailures nodeFailures,
            AlertAssessor assessor,
            AlertSuppressor suppressor,
            GuessReview guesses,
            GuardReleases guard,
            AlertEscalator escalator,
            RecoveryPlanner recoveries,
            Outages outages,
            AffectedTeams affected,
            AlertNotifications notifications,
            ClusterCounters counters) {
        this.cluster = cluster;
        this.session = session;
        this.evidence = evidence;
        this.alerts = alerts;
        this.formerSubjects = formerSubjects;
        this.nodeFailures = nodeFailures;
        this.assessor = assessor;
        this.suppressor = suppressor;
        this.guesses = guesses;
        this.guard = guard;
        this.escalator = escalator;
        this.recoveries = recoveries;
        this.outages = outages;
        this.affected = affected;
        this.notifications = notifications;
        this.counters = counters;
    }

    /** What one call of {@link #settle} carries from pass to pass. */
    private final class Run {
        final TransitionCause trigger;
        final Instant now;
        final EndlessRuleDetector endlessRules = new EndlessRuleDetector(session.view(), evidence, alerts);

        /** The keys whose findings have changed, and the ids of the alerts of which the rules say something else. */
        final Set<AlertKey> changedKeys = new LinkedHashSet<>();

        final Set<String> changedAlerts = new LinkedHashSet<>();

        /** The trigger, until a rule is quarantined. What the rules lose after that is no evidence. */
        TransitionCause cause;

        /** How often the alerts have settled. */
        int teamRounds;

        /** How often likely causes have changed alerts. */
        int guessRounds;

        Run(TransitionCause trigger, Instant now) {
            this.trigger = trigger;
            this.cause = trigger;
            this.now = now;
        }

        void quarantine(RuleFault fault) {
            SettleLoop.this.quarantine(fault);
            cause = trigger == TransitionCause.RULES ? trigger : TransitionCause.RESTORE;
        }
    }

    /**
     * Runs until neither findings nor alerts change.
     *
     * @param trigger what made the rules run; every transition carries it
     */
    public void settle(TransitionCause trigger, Instant now) {
        Run run = new Run(trigger, now);
        outages.followRules(now);
        int next = 0;
        while (next < passes.size()) {
            next = passes.get(next).test(run) ? 0 : next + 1;
        }
        publishHealth(now);
    }

    /** Fires the rules. It comes first, as every other pass reads what they conclude. */
    private boolean fire(Run run) {
        try {
            session.fire();
            return false;
        } catch (RuleFault fault) {
            run.quarantine(fault);
            return true;
        }
    }

    /** Gives alerts the present labels of their nodes. The rules must have fired, as an alert whose findings have ended is left to {@link #updateAlerts}. */
    private boolean relabel(Run run) {
        return assessor.relabel(run.cause, run.now);
    }

    /**
     * Collects what the rules have changed, and quarantines one that keeps reversing itself. The labels must have settled, or an alert
     * would be routed by its former ones. The changes are kept until {@link #updateAlerts} has handled them.
     */
    private boolean collectChanges(Run run) {
        run.changedKeys.addAll(session.view().conclusions().drainKeys());
        run.changedKeys.addAll(evidence.drainChangedKeys());
        run.changedAlerts.addAll(session.view().conclusions().drainAlerts());
        String endless = run.endlessRules.find(run.changedKeys, run.changedAlerts);
        if (endless != null) {
            run.quarantine(InternalFindings.endless(endless));
        }
        return endless != null;
    }

    /**
     * Moves restored alerts to the subjects that their series have now. It needs all changed keys, and no alert may have followed them yet,
     * as a former subject has no findings. The rules see the moved alerts after {@link #updateAlerts}.
     */
    private boolean continueFormerSubjects(Run run) {
        formerSubjects.continueFormer(run.changedKeys);
        return false;
    }

    /**
     * Ends the alert about an earlier failure of a node that fails again. Each alert must have its present subject, and must not have
     * followed the new finding yet, or the new failure would count as acknowledged.
     */
    private boolean handOverFailures(Run run) {
        return nodeFailures.handOver(run.changedKeys, run.now);
    }

    /**
     * Takes servers back into their flapping outage. Their findings must be final, and their alerts must not have fired yet, or the first
     * four would be notified at each return.
     */
    private boolean anticipateOutages(Run run) {
        return outages.anticipate(run.changedKeys, run.now);
    }

    /**
     * Opens, changes and resolves alerts by their findings, and then suppresses and escalates them by what the rules say of them. All that
     * decides which alert a finding belongs to must have settled, as what fires here is notified.
     */
    private boolean updateAlerts(Run run) {
        if (run.changedKeys.isEmpty() && run.changedAlerts.isEmpty()) {
            return false;
        }
        // time passed, or a rule was quarantined while readings came in: if they are fresh, they are evidence
        boolean evident = run.cause == TransitionCause.EXPIRY
                || run.cause != run.trigger && run.trigger == TransitionCause.READING;
        for (AlertKey key : run.changedKeys) {
            assessor.reassess(
                    key, evident && alerts.onFreshReadings(key) ? TransitionCause.READING : run.cause, run.now);
        }
        guesses.readingsArrived(run.changedKeys);
        for (String id : run.changedAlerts) {
            followConclusions(id, run);
        }
        run.changedKeys.clear();
        run.changedAlerts.clear();
        return true;
    }

    /** Applies to an alert what the rules conclude about it: routes, causes, flapping, escalations and recovery actions. */
    private void followConclusions(String alertId, Run run) {
        alerts.step().routesChanged(alertId);
        if (suppressor.causesChanged(alertId, run.cause, run.now)) {
            run.endlessRules.suppressed(alertId);
        }
        assessor.detectFlapping(alertId, run.cause, run.now);
        if (escalator.escalate(alertId, run.now, run.endlessRules.hasClimbedEnough(alertId))) {
            run.endlessRules.escalated(alertId);
        }
        recoveries.review(alertId, run.now);
    }

    /** Has alerts wait for the likely causes that are pending. The alerts must have settled, as such a cause counts by its routes and by those above it. */
    private boolean updateGuesses(Run run) {
        List<String> changed = run.guessRounds < MAX_TEAM_ROUNDS ? guesses.updateWaits(run.cause, run.now) : List.of();
        if (changed.isEmpty()) {
            return false;
        }
        run.guessRounds++;
        changed.forEach(run.endlessRules::suppressed);
        return true;
    }

    /** Begins outages, and has servers join and leave them. The alerts must have settled, as a loss counts by its routes, silences and causes. */
    private boolean updateOutages(Run run) {
        return ++run.teamRounds <= MAX_TEAM_ROUNDS && outages.update(run.now);
    }

    /** Groups the alerts that probably have one fault. The outages must have settled, as a certain cause comes before any guess. */
    private boolean updateGroups(Run run) {
        return run.teamRounds <= MAX_TEAM_ROUNDS && guesses.updateGroups(run.cause, run.now);
    }

    /** Updates the teams that causes affect. The outages must have settled, or a team would be told of a rack that an outage is about to include. */
    private boolean updateTeams(Run run) {
        return run.teamRounds <= MAX_TEAM_ROUNDS && affected.update(run.cause, run.now);
    }

    /** Gives the incidents of ended causes back. The alerts must have settled, as one that is released opens a new incident instead. */
    private boolean returnIncidents(Run run) {
        return notifications.returnIncidents(run.trigger, run.now);
    }

    /** Finds stand-ins for people who cannot be reached, and pages that are due. It comes late, as it needs all routes of an alert, also those of its teams. */
    private boolean findStandIns(Run run) {
        return notifications.standIn(run.trigger, run.now);
    }

    /** Releases what is held back without a reason. It comes last, as it checks all the others. */
    private boolean guardPages(Run run) {
        return guard.update(run.now);
    }

    /** Fires the rules and leaves the alerts as they are; the next {@link #settle} updates them. */
    public void fireRules() {
        while (true) {
            try {
                session.fire();
                return;
            } catch (RuleFault fault) {
                quarantine(fault);
            }
        }
    }

    /** Publishes the health when it changes, and with each report that is taken; then it has the time and labels of the report. */
    private void publishHealth(Instant now) {
        ClusterHealth present = session.view().health();
        if (present != null && !present.equals(health)) {
            boolean reported = present.receivedAt() != null
                    && present.fresh()
                    && (health == null || !present.head().equals(health.head()));
            if (reported) {
                alerts.step().derived(present);
            } else if (health == null || !health.with(present.head()).equals(present)) {
                alerts.step().derived(present.with(Head.of(cluster, null, now, null)));
            }
        }
        health = present;
    }

    /** Reports the rules that are excluded from the start because they did not return before, each with the reason. */
    public void excludeStuck(Map<String, String> rules) {
        rules.forEach((rule, reason) -> {
            counters.addFault(Set.of(rule), reason);
            evidence.ruleQuarantined(rule, reason);
        });
    }

    /**
     * Takes the rules that caused a fault out of force and opens an alert about each.
     *
     * @throws IllegalStateException if faults go on without a rule that causes them
     */
    public void quarantine(RuleFault fault) {
        Set<String> culprits;
        try {
            culprits = session.quarantine(fault);
        } catch (RuntimeException | StackOverflowError again) {
            culprits = session.quarantine(RuleFault.of(again));
        }
        counters.addFault(culprits, fault.getMessage());
        if (culprits.isEmpty() && ++unexplainedFaults > MAX_UNEXPLAINED_FAULTS) {
            throw new IllegalStateException(
                    "rules of cluster " + cluster + " fail, but no single rule causes it: " + fault.getMessage(),
                    fault);
        }
        culprits.forEach(rule -> evidence.ruleQuarantined(rule, fault.getMessage()));
    }
}
