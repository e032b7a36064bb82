package io.tocsin.monitor;

import io.tocsin.evaluate.LastingReadings;
import io.tocsin.evaluate.ResumePoint;
import io.tocsin.evaluate.RuleFault;
import io.tocsin.evaluate.RuleSession;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SavedSession;
import io.tocsin.evaluate.SessionView;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Reading;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.alert.Deadlines;
import io.tocsin.monitor.alert.Lifecycle;
import io.tocsin.monitor.causes.SuppressionFinder;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.notifications.OutputSettings;
import io.tocsin.monitor.plan.Rerouting;
import io.tocsin.monitor.port.Command;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.registry.ClusterCounters;
import io.tocsin.monitor.registry.Step;
import io.tocsin.monitor.responses.CommandResult;
import io.tocsin.monitor.settle.SettleLoop;
import io.tocsin.monitor.teams.AlertRouting;
import io.tocsin.oncall.Recipients;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.sources.SeenSource;
import io.tocsin.store.ClusterSnapshot;
import io.tocsin.store.Transaction;
import io.tocsin.tracking.ActiveFinding;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Monitors one cluster: telemetry, commands and time go in, a {@link Step} with every change of an alert comes out.
 *
 * <p>How a reading becomes a step:
 *
 * <ol>
 *   <li>{@link #put} runs the deadlines that are due by then, and {@link io.tocsin.monitor.readings.ReadingIntake} inserts the reading into the {@link RuleSession}.
 *   <li>{@link SettleLoop} fires the rules and runs its passes until nothing changes.
 *   <li>In one of these, {@link io.tocsin.monitor.settle.AlertAssessor} has {@link AlertEvidence} compare the findings with the reasons of the open alert, and
 *       {@link Lifecycle} decide whether the alert opens, changes or resolves. {@link AlertRegistry} applies that.
 *   <li>{@link io.tocsin.monitor.registry.StepBuilder} collects the decisions. {@link #drain} returns them as one step, with the notifications.
 * </ol>
 *
 * <p>The monitor has no clock and does no I/O, so live operation, scenarios and replay run the same code. It is not
 * thread-safe.
 */
public final class ClusterMonitor implements AutoCloseable {
    /** For so long after a pause, the monitor counts as short of time. A lane that stays behind repeats the pause sooner. */
    private static final Duration CATCH_UP = Duration.ofSeconds(10);

    private MonitorSettings settings;
    private final long epoch;
    private final Instant startedAt;
    final RuleSession session;
    private final MonitorParts parts;
    private final AlertRegistry alerts;
    private final SettleLoop settleLoop;
    private final CommandExecutor commands;
    private final MonitorReload reload;

    private Recipients recipients;

    /** Whether the open alerts have not been compared with {@link #recipients} yet. */
    private boolean recipientsChanged;

    private OutputSettings outputs;
    private Instant now;
    private Instant sourcesStoredAt;
    private Instant catchesUpUntil = Instant.MIN;
    private boolean expiryEnabled = true;

    /** Whether no later step will follow, so that nothing can wait for one. */
    private boolean closing;

    /** Restores a cluster whose rules have not changed since it was stored. */
    public ClusterMonitor(RuleSet rules, MonitorSettings settings, ClusterSnapshot restored, Instant now) {
        this(rules, settings, restored, life -> false, now);
    }

    /**
     * Restores a cluster from the store. What this changes is part of the first step.
     *
     * @param rulesChanged whether a rule that supports the alert was edited or removed since; if so, the alert resolves
     *     when the rules no longer find it
     */
    public ClusterMonitor(
            RuleSet rules,
            MonitorSettings settings,
            ClusterSnapshot stored,
            Predicate<StoredAlert> rulesChanged,
            Instant now) {
        this(rules, settings, stored, rulesChanged, null, now);
    }

    /**
     * The same for a replay that begins in the middle of a monitor's life.
     *
     * @param resumed what that monitor knew beyond its snapshot; null to begin as after a restart
     */
    public ClusterMonitor(
            RuleSet rules,
            MonitorSettings settings,
            ClusterSnapshot stored,
            Predicate<StoredAlert> rulesChanged,
            ResumePoint resumed,
            Instant now) {
        ClusterSnapshot restored = MovedInstants.notInFuture(
                MonitorRestore.inPresentForm(stored, rules, rulesChanged, settings.recipients(), now), now);
        this.settings = settings;
        this.recipients = settings.recipients();
        this.outputs = settings.outputs().withoutRemoved();
        this.epoch = restored.epoch();
        this.now = now;
        this.startedAt = resumed == null || resumed.startedAt().isAfter(now) ? now : resumed.startedAt();
        this.sourcesStoredAt = now;
        this.session =
                new RuleSession(rules, settings.session(), settings.stuck().keySet(), startedAt);
        try {
            session.advance(now);
            session.saved().restoreState(stored.state());
            session.saved().events().restore(restored.readings());
            session.view()
                    .conclusions()
                    .useReceivers(
                            name -> recipients().leadsToReceiver(name, now()),
                            names -> recipients().leadOnlyToUnreachable(names, now()));
            session.view()
                    .conclusions()
                    .useDefaultReceivers(name -> recipients().ofDefaultRule(name));
            session.view()
                    .conclusions()
                    .useStandIns((name, others) -> recipients().inPlaceOf(name, others, now()));
            session.routing().useRowSettings(session.view().rowSettings().under(recipients.settings()));
            MonitorRestore restore = new MonitorRestore(session, restored, now);
            restore.sources();
            if (resumed != null) {
                expiryEnabled = resumed.expiryEnabled();
                session.saved().resume(resumed);
            }
            this.parts = new MonitorParts(
                    rules,
                    settings,
                    session,
                    restored,
                    restore.readings(),
                    startedAt,
                    this::recipients,
                    this::now,
                    () -> advance(now()));
            this.alerts = parts.alerts;
            this.settleLoop = parts.settleLoop;
            this.commands = new CommandExecutor(this, parts);
            this.reload = new MonitorReload(session, parts);
            restore.alerts(parts, settings, rulesChanged);
            runDeadlines(now);
            if (resumed != null) {
                session.saved().resumeAlerts(resumed);
                settleLoop.settle(TransitionCause.RESTORE, now);
            }
        } catch (RuntimeException | StackOverflowError fault) {
            session.close();
            throw fault;
        }
    }

    /** Evaluates a batch of telemetry, after every deadline that was due before it arrived. */
    public void put(List<Telemetry> batch, Instant receivedAt) {
        advance(receivedAt);
        parts.intake.put(batch);
    }

    /** The readings of the last batch that were not taken because they begin series beyond the limit. */
    public List<Reading> refused() {
        return parts.intake.refused();
    }

    /** Moves the time on and handles every deadline on the way, in order. */
    public void advance(Instant to) {
        runDeadlines(to);
        if (to.isAfter(now)) {
            now = to;
            session.advance(to);
        }
        if (recipientsChanged) {
            recipientsChanged = false;
            parts.escalator.recipientsChanged(now);
            settleLoop.settle(TransitionCause.COMMAND, now);
        }
    }

    private void runDeadlines(Instant to) {
        for (Instant due = nextDue(); due != null && !due.isAfter(to); due = nextDue()) {
            if (due.isAfter(now)) {
                now = due;
                session.advance(due);
            }
            parts.intake.runDeadlines(due, expiryEnabled);
            expire(due);
            session.routing().applyRouteHours(due);
            parts.webhooks.runDeadlines(now);
            parts.deadlines.runDeadlines(now);
            parts.recoveries.runDeadlines(now);
            settleLoop.settle(TransitionCause.DEADLINE, now);
        }
    }

    private void expire(Instant due) {
        Instant next = nextExpiry();
        if (next == null || next.isAfter(due)) {
            return;
        }
        try {
            session.expire(due);
        } catch (RuntimeException | StackOverflowError thrown) {
            settleLoop.quarantine(RuleFault.of(thrown));
        }
        for (String node : session.view().sources().drainGone()) {
            String because = "node " + node + " is gone: it is silent, and telemetry.transient_nodes lists it";
            parts.removal.forget(node, TransitionCause.EXPIRY, because, null);
            alerts.step().forgotten(new Step.ForgottenNode(node, because, null, false));
        }
        parts.telemetryFindings.updateNameFindings();
        settleLoop.settle(TransitionCause.EXPIRY, now);
    }

    /** While the monitor catches up, all that expires within a second does so at its end, so that the rules fire once for it. */
    private Instant nextExpiry() {
        Instant next = expiryEnabled ? session.nextExpiry() : null;
        return next != null && next.getNano() > 0 && next.isBefore(catchesUpUntil)
                ? Instant.ofEpochSecond(next.getEpochSecond() + 1)
                : next;
    }

    /** When {@link #advance} has to be called next; null if nothing is due. */
    public Instant nextDue() {
        Instant next = Deadlines.earliest(
                Deadlines.earliest(parts.deadlines.nextDeadline(), parts.recoveries.nextDeadline()), nextExpiry());
        next = Deadlines.earliest(next, session.routing().nextRouteHours());
        next = Deadlines.earliest(next, parts.webhookKeys.nextDeadline());
        return Deadlines.earliest(next, parts.intake.nextDue(expiryEnabled));
    }

    /** Whether readings expire and sources become silent. */
    public boolean expiryEnabled() {
        return expiryEnabled;
    }

    /**
     * Disables expiry while missing telemetry proves nothing, such as while this member is cut off. Enabling it again
     * expires at once whatever is overdue.
     */
    void enableExpiry(boolean enabled) {
        if (enabled && !expiryEnabled) {
            parts.senders.listenFrom(now);
        }
        expiryEnabled = enabled;
        runDeadlines(now);
    }

    /**
     * Continues after a time in which nothing was received, as the process was suspended or refused telemetry: sources get
     * that time in addition before they count as silent, holds that ended meanwhile need evidence from afterwards, and of
     * several overdue escalations only the highest is announced.
     */
    void resumeAfterPause(Command.Pause pause, Instant at) {
        catchesUpUntil = at.plus(CATCH_UP);
        Instant readingsFrom = at.plusMillis(pause.nextMs());
        session.view().sources().postponeSilence(Duration.ofMillis(pause.lostMs()), at);
        session.view().sources().labels().paused(Duration.ofMillis(pause.lostMs()));
        // a lane that stays behind repeats a pause without length, in which no repetition was missed
        if (pause.wholeMs() > 0) {
            parts.senders.listenFrom(readingsFrom);
        }
        parts.evidence.pause(Duration.ofMillis(pause.wholeMs()), readingsFrom);
        alerts.step().collapseEscalations();
        if (pause.wholeMs() > 0) {
            parts.guard.resumedAt(at);
        }
        runDeadlines(at);
    }

    /**
     * Goes on in the place of a monitor whose clock has jumped, from which this one was restored by {@link PresentState}.
     *
     * @param by how far the clock has jumped, negative for back
     */
    public void succeed(ClusterMonitor former, Duration by) {
        parts.recoveries.succeed(former.parts.recoveries, by);
        expiryEnabled = former.expiryEnabled;
        session.saved().state().markAllChanged();
        session.saved().lasting().succeed(former.session.saved().lasting());
        session.saved().events().storeAgain();
        parts.webhookKeys.storeAgain();
        registry().storeAgain(former.registry());
    }

    /** Runs a valid command, after every deadline that was due before it. */
    public CommandResult execute(Command command, Instant at) {
        CommandResult result = commands.run(command, at);
        // a cluster whose alerts are all posted has no readings, with which the others report it
        settleSpellings();
        return result;
    }

    /**
     * Warns from now on of names in tables and rules that just miss those of this cluster, as by their letter case. A simulation does
     * not call it, as its names are made up.
     */
    public void checkSpellings() {
        parts.telemetryFindings.checkSpellings();
        settleSpellings();
    }

    private void settleSpellings() {
        if (parts.telemetryFindings.updateSpellings()) {
            settleLoop.settle(TransitionCause.READING, now);
        }
    }

    /** The waiting teams of a cause, by their receivers and rotas, if Tocsin cannot tell for which a person responds; else empty. */
    public List<String> teamChoices(StoredAlert cause, String person) {
        return parts.responses.teamChoices(cause, person, now);
    }

    /**
     * Continues under changed rules with everything that is known: readings, trends, sources, and alerts with their
     * holds, escalation levels and acknowledgements. Alerts that the rules no longer find resolve, new ones open.
     *
     * <p>An alert that had lost its evidence before stays open, unless its own rules changed and were given the same
     * facts again, or were removed.
     */
    public void reload(RuleSet rules, Instant at) {
        advance(at);
        reload.changeRules(rules, now);
        runDeadlines(now);
    }

    /**
     * Continues under changed rules and other receivers at once, so that no alert is routed by the rules of one configuration to the
     * receivers of the other. Does all that {@link #reload(RuleSet, Instant)} and {@link #reconfigure} do. The step must be empty.
     */
    public void reload(RuleSet rules, Recipients others, OutputSettings changed) {
        Set<AlertKey> found = reload.found();
        useReceivers(others, changed);
        reload.changeRules(rules, found, recipients, outputs, now);
        runDeadlines(now);
    }

    /** Puts other silences and maintenance windows in force, for open alerts too. */
    public void silence(SilenceIndex silences, Instant at) {
        prolongSilences(silences, at);
        advance(at);
        parts.suppressor.useSilences(silences, TransitionCause.COMMAND, now);
        settleLoop.settle(TransitionCause.COMMAND, now);
    }

    /**
     * Takes from later silences those that were extended in time, and runs no deadline. They must not end because this monitor hears of
     * that only after their former end.
     */
    public void prolongSilences(SilenceIndex later, Instant at) {
        SilenceIndex bridged = suppressions().silences().prolongedBy(later, at);
        if (bridged != suppressions().silences()) {
            suppressions().useSilences(bridged, now);
        }
    }

    /** The receivers behind the names that rules use. */
    public Recipients recipients() {
        return recipients;
    }

    /** The kinds of the receivers and the recovery actions that it runs with at present. */
    public OutputSettings outputs() {
        return outputs;
    }

    /** Changes who is notified from now on. The next {@link #advance} finds stand-ins for the people of open alerts. */
    public void useRecipients(Recipients others) {
        recipientsChanged |= others != recipients;
        recipients = others;
    }

    /** Whether {@link #reconfigure} may change anything for open alerts; if not, {@link #useRecipients} will do. */
    public boolean differsFrom(Recipients others, OutputSettings changed) {
        return !recipients.hasSameNames(others)
                || !outputs.equals(changed)
                || !session.view()
                        .rowSettings()
                        .under(others.settings())
                        .equals(session.view().rowSettings());
    }

    /**
     * Goes on under other receivers and recovery actions, for open alerts too; see {@link Rerouting}. The step must be empty.
     */
    public void reconfigure(Recipients others, OutputSettings changed) {
        useReceivers(others, changed);
        reload.reroute(Set.of(), recipients, outputs, now);
        settleLoop.settle(TransitionCause.COMMAND, now);
    }

    private void useReceivers(Recipients others, OutputSettings changed) {
        recipients = others;
        outputs = changed;
        settings = settings.with(others, changed);
        session.routing().useRowSettings(session.view().rowSettings().under(others.settings()));
        parts.notifications.useReceivers(changed);
        parts.recoveries.useActions(changed.recovery());
    }

    /** Has the present figures of open alerts, and all readings that wait, stored with the next step; call it before the monitor closes for good. */
    public void storeFigures() {
        alerts.storeFigures();
        closing = true;
    }

    /** Whether readings wait for a step that stores them, as the store was unavailable when they came. */
    public boolean hasUnstoredReadings() {
        return session.saved().lasting().hasChanges()
                || session.saved().events().hasChanges();
    }

    /** Has the trends, windows and totals under the alerts of a step saved first; whether there is anything to save. */
    public boolean saveEvidenceFirst(Step step) {
        boolean any = false;
        if (session.saved().state().size() > 0) {
            for (Transaction.Change change : step.transaction().changes()) {
                for (Object fact : AlertEvidence.facts(change.life())) {
                    any |= session.saved().saveFirst(fact);
                }
            }
        }
        return any;
    }

    /** Returns the readings since the last step that told of the past, for charts only. */
    public List<Reading> drainPast() {
        return parts.late.drainPast();
    }

    /** Opens an alert for a finding that no rule has drawn and that holds for good; for simulations. */
    public void assume(ActiveFinding finding, Instant at) {
        advance(at);
        parts.evidence.assume(finding);
        settleLoop.settle(TransitionCause.READING, now);
    }

    /** As {@link #drain(boolean)} while the store is available. */
    public Step drain() {
        return drain(true);
    }

    /**
     * Returns everything that was decided since the last call.
     *
     * @param storeWorks whether the store is available. If not, a later call has those changes stored that can wait: when each
     *     source reported, once a minute, the {@link LastingReadings}, and {@link AlertRegistry#forgetLifeNumbers}
     */
    public Step drain(boolean storeWorks) {
        parts.late.drainPast();
        if (storeWorks) {
            alerts.forgetLifeNumbers(now);
        }
        parts.notifications.plan(now);
        parts.escalations.endStep();
        LastingReadings.Changes readings = storeWorks || closing
                ? session.saved()
                        .events()
                        .addChangesTo(session.saved().lasting().drain())
                : LastingReadings.Changes.NONE;
        return alerts.finishStep(now)
                .build(
                        cluster(),
                        epoch,
                        now,
                        drainSources(storeWorks),
                        session.view().sources().drainRemoved(),
                        session.view().series().drainRemoved(),
                        parts.replicas.addChangesTo(parts.webhookKeys.addChangesTo(readings)));
    }

    private List<SeenSource> drainSources(boolean storesReports) {
        List<SeenSource> changed = session.view().sources().drainChanged();
        if (!storesReports || now.isBefore(sourcesStoredAt.plus(SeenSource.STORED_EVERY))) {
            return changed;
        }
        Set<SeenSource> reported = new LinkedHashSet<>(changed);
        reported.addAll(session.view().sources().seenSince(sourcesStoredAt));
        sourcesStoredAt = now;
        return List.copyOf(reported);
    }

    /** The open alerts with all that is stored of them, to read from. */
    public AlertRegistry registry() {
        return alerts;
    }

    /** Where the open alerts go, at present and next. */
    public AlertRouting routing() {
        return parts.routing;
    }

    /** The silences in force and what they cover, to read from. */
    public SuppressionFinder suppressions() {
        return parts.suppressions;
    }

    /** Its parts, for the classes that take a picture of all that it knows. */
    MonitorParts parts() {
        return parts;
    }

    /** The open alerts, pending ones included. */
    public List<Alert> openAlerts() {
        return alerts.openLives().stream().map(StoredAlert::alert).toList();
    }

    /** Whether it has no readings, windows, events, sources, keys of webhooks or open alerts, and no alerts that wait for the report about a maintenance. */
    public boolean isEmpty() {
        return session.view().size() == 0
                && !session.saved().hasWindows()
                && !session.saved().events().hasStored()
                && session.view().sources().all().isEmpty()
                && alerts.openLives().isEmpty()
                && parts.webhookKeys.isEmpty()
                && parts.notifications.unreportedLives().isEmpty();
    }

    /** The rule session, to read from. */
    public SessionView session() {
        return session.view();
    }

    /** What of the rule session outlasts a restart. */
    public SavedSession saved() {
        return session.saved();
    }

    /** When this monitor was created; readings from before are known only in part. */
    public Instant startedAt() {
        return startedAt;
    }

    /** What this monitor has counted since it was created. */
    public ClusterCounters counters() {
        return parts.counters;
    }

    /** The settings that this monitor runs with at present. */
    public MonitorSettings settings() {
        return settings;
    }

    /** The name of the monitored cluster. */
    public String cluster() {
        return settings.cluster();
    }

    /** The instant up to which everything has been handled. */
    public Instant now() {
        return now;
    }

    /** The epoch under which this member owns the cluster; every transaction carries it. */
    public long epoch() {
        return epoch;
    }

    @Override
    public void close() {
        session.close();
    }
}
