package io.tocsin.monitor.readings;

import io.tocsin.evaluate.RuleFault;
import io.tocsin.evaluate.RuleSession;
import io.tocsin.evaluate.SessionSettings;
import io.tocsin.model.Alert;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Percentile;
import io.tocsin.model.Reading;
import io.tocsin.model.SystemState;
import io.tocsin.model.Text;
import io.tocsin.model.Topology;
import io.tocsin.monitor.alert.Signal;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.registry.RecentChanges;
import io.tocsin.monitor.registry.Step;
import io.tocsin.monitor.responses.CommandResult;
import io.tocsin.monitor.settle.SettleLoop;
import io.tocsin.sources.SeriesEnd;
import io.tocsin.sources.WebhookAlert;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Removes the nodes and series that are gone, and ends their alerts. A person, their source or their long silence may say so. */
public final class SeriesRemoval {
    private final SessionSettings settings;
    private final RuleSession session;
    private final AlertEvidence evidence;
    private final AlertRegistry alerts;
    private final RecentChanges changes;
    private final SettleLoop settleLoop;
    private final LateReadings late;
    private final TimingWindows timings;
    private final NodeResolver nodeResolver;
    private final SessionInput input;
    private final TelemetryFindings findings;
    private final Runnable runDueDeadlines;
    private final Supplier<Instant> time;

    /**
     * For one cluster.
     *
     * @param runDueDeadlines has the monitor handle what is due at present
     * @param time gives the instant up to which the monitor has handled everything
     */
    public SeriesRemoval(
            SessionSettings settings,
            RuleSession session,
            AlertEvidence evidence,
            AlertRegistry alerts,
            RecentChanges changes,
            SettleLoop settleLoop,
            LateReadings late,
            TimingWindows timings,
            NodeResolver nodeResolver,
            SessionInput input,
            TelemetryFindings findings,
            Runnable runDueDeadlines,
            Supplier<Instant> time) {
        this.settings = settings;
        this.session = session;
        this.evidence = evidence;
        this.alerts = alerts;
        this.changes = changes;
        this.settleLoop = settleLoop;
        this.late = late;
        this.timings = timings;
        this.nodeResolver = nodeResolver;
        this.input = input;
        this.findings = findings;
        this.runDueDeadlines = runDueDeadlines;
        this.time = time;
    }

    /**
     * Removes a node that is gone for good, with its checks and readings, and resolves the alerts about it. If it reports
     * again, it is a new node.
     *
     * @param because the reason; null if none was given
     * @param by the user or sender who said so
     */
    public CommandResult forget(String node, String because, String by) {
        runDueDeadlines.run();
        Topology topology = settings.topology();
        if (topology != null && topology.nodes().contains(node)) {
            return CommandResult.refused("node " + node + " is listed in clusters." + settings.cluster()
                    + ".nodes of the configuration; remove it there first");
        }
        boolean known = session.view().sources().all().stream()
                        .anyMatch(source -> source.node().equals(node))
                || alerts.openLives().stream().anyMatch(life -> endsWith(node, life));
        if (!known) {
            return CommandResult.unknownNode(
                    settings.cluster(), node, session.view().nodes());
        }
        String reason = "node " + node + " is gone, reported by " + by + (because == null ? "" : ": " + because);
        session.view().sources().retirePartners(node);
        return CommandResult.forgotten(settings.cluster(), node, forget(node, TransitionCause.COMMAND, reason, by));
    }

    /** Removes a node, and returns the alerts that end with it. */
    public List<Alert> forget(String node, TransitionCause cause, String because, String by) {
        session.removal().forget(node);
        nodeResolver.forget(node);
        evidence.endRecoveryOff(node);
        alerts.step().forgetFirings(node);
        late.forget(node);
        timings.forget(node);
        findings.updateClockFindings();
        findings.updateNameFindings();
        List<Alert> ended = alerts.end(life -> endsWith(node, life), new Signal.Gone(cause, because, by), time.get());
        input.settleReadings();
        changes.forget(node);
        return ended;
    }

    /** The alert of a webhook only names its node, and may well say that the node is gone. */
    private static boolean endsWith(String node, StoredAlert life) {
        return node.equals(life.alert().node()) && !WebhookAlert.is(life.alert());
    }

    /** Removes a node that its telemetry reports as gone, unless it has reported since. */
    void forgetNode(SystemState gone) {
        if (!nodeResolver.nodeOf(gone.node()).equals(gone.node())) {
            forgetSeries(gone.node(), any -> true, gone.node() + " is gone, reported by its telemetry");
            return;
        }
        Object given = gone.stateData().get("reason");
        String reason = given == null ? null : Text.cut(given.toString(), 300);
        String by = "its telemetry";
        CommandResult result = late.isOutdated(gone)
                ? CommandResult.refused("node " + gone.node() + " has reported since " + gone.timestamp())
                : forget(gone.node(), reason, by);
        boolean refused = result.reason() != null;
        alerts.step().forgotten(new Step.ForgottenNode(gone.node(), refused ? result.reason() : reason, by, refused));
    }

    /** Forgets what a node has had under a name that now belongs to another node. */
    void forgetFormerNode(SystemState former) {
        String because = "its series now belong to another node";
        if (former.node() == null || !session.view().knowsNode(former.node())) {
            return;
        }
        if (Boolean.TRUE.equals(former.stateData().get(SystemState.WHOLE))) {
            forget(former.node(), because, "its telemetry");
        } else if (former.labels().containsKey("job")) {
            session.view()
                    .sources()
                    .removeRestoredOfJob(former.node(), former.labels().get("job"));
            forgetSeries(former.node(), new GoneSeries(former), because);
        }
    }

    /** Forgets the series that a source reports as gone, and ends their alerts. */
    void forgetSeries(SystemState gone) {
        Object reason = gone.stateData().getOrDefault("reason", "their source is gone");
        if (gone.stateData().get(SystemState.CHECK) instanceof String check) {
            session.view().sources().removeRestored(nodeResolver.nodeOf(gone.node()), check);
        }
        String because = Text.cut(reason.toString(), 300);
        forgetSeries(gone.node(), new GoneSeries(gone), because);
        if (gone.node() != null && gone.stateData().containsKey(SystemState.CHECK)) {
            // after a restart, no series stands for the windows and totals of a silent node, so only the node could be
            // removed
            String node = nodeResolver.nodeOf(gone.node());
            alerts.end(
                    life -> evidence.waitsInVain(life, node),
                    new Signal.Gone(TransitionCause.READING, because, null),
                    time.get());
            input.settleReadings();
        }
    }

    /** Forgets some series that have arrived under the name of a node, or without one if that is null, and ends their alerts. */
    private void forgetSeries(String name, Predicate<Reading> which, String because) {
        if (name == null) {
            session.removal()
                    .forget(session.view()
                            .lookup()
                            .since(0, null, null)
                            .filter(reading -> reading.node() == null && which.test(reading))
                            .map(Reading::key)
                            .collect(Collectors.toSet()));
            input.endForgotten(because);
            return;
        }
        String node = nodeResolver.nodeOf(name);
        Predicate<Reading> series = NodeResolver.reportedAs(name, which);
        late.forget(node, series);
        session.removal().forget(node, series);
        if (which instanceof GoneSeries gone && !gone.areRelabelled()) {
            session.removal().forgetEmptiedTotals(node);
        }
        findings.updateClockFindings();
        input.endForgotten(because);
    }

    /** Takes from another node what has arrived under a name, which is a node of its own from now on. */
    void separate(String name) {
        forgetSeries(name, any -> true, name + " is a node of its own");
    }

    /** Marks the series that a healthy source no longer reports as ended. */
    void endSeries(SeriesEnd end) {
        EndedSeries finder = new EndedSeries(session.view(), nodeResolver);
        Set<String> ended = finder.keys(end, alerts.openLives());
        if (finder.removesKubernetesNode(end, ended)) {
            forgetSeries(end.head().node(), EndedSeries::isOfKubernetes, "Kubernetes no longer lists this node");
        }
        for (String series : ended) {
            try {
                session.removal().end(series);
            } catch (RuntimeException | StackOverflowError thrown) {
                settleLoop.quarantine(RuleFault.of(thrown));
            }
        }
    }

    /** Ends the alerts on the latency of an operation that is not called any more. Without alerts its trends continue. */
    void endLatency(SystemState idle, String operation) {
        Set<String> series = new HashSet<>();
        for (Percentile statistic : Percentile.values()) {
            Reading latency = new LatencyMetric(idle.head(), operation, 0, statistic, null);
            String key = session.varyingLabels()
                    .without(nodeResolver.resolve(latency, time.get(), this::separate))
                    .key();
            Reading last = session.view().lookup().reading(key);
            if (last != null
                    && !last.timestamp().isAfter(late.sentAt(idle, key))
                    && session.view().isEvidence(key)) {
                series.add(key);
            }
        }
        if (!series.isEmpty()) {
            session.removal().forget(series);
            String because = "no calls of " + operation + " for 5 minutes, so it has no latency";
            input.endForgotten(because);
        }
    }
}
