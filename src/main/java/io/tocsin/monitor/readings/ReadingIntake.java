package io.tocsin.monitor.readings;

import io.tocsin.evaluate.LabelChange;
import io.tocsin.evaluate.PutResult;
import io.tocsin.evaluate.RuleSession;
import io.tocsin.model.ClusterHealth;
import io.tocsin.model.Event;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.PerformanceAnalysis;
import io.tocsin.model.Reading;
import io.tocsin.model.Rules;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Timing;
import io.tocsin.monitor.alert.Deadlines;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.monitor.evidence.AlertSenders;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.registry.ClusterCounters;
import io.tocsin.monitor.settle.NodeFailures;
import io.tocsin.sources.SeriesEnd;
import io.tocsin.sources.TargetLabels;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Takes the telemetry of one cluster. It finds the node and the time of each message, and passes it on by its kind. */
public final class ReadingIntake {
    private final RuleSession session;
    private final AlertEvidence evidence;
    private final AlertRegistry alerts;
    private final AlertSenders senders;
    private final NodeFailures nodeFailures;
    private final LateReadings late;
    private final TimingWindows timings;
    private final HealthReports healthReports;
    private final NodeResolver nodeResolver;
    private final Replicas replicas;
    private final RelabelledAlerts relabelled;
    private final SessionInput input;
    private final TelemetryFindings findings;
    private final SeriesRemoval removal;
    private final ClusterCounters counters;
    private final Supplier<Instant> time;

    /** Fields, because a method reference would be a new object for each reading. */
    private final Consumer<String> separateNode;

    private final Function<Reading, PutResult> putNumbered = this::putNumbered;

    private List<Reading> refused = List.of();

    /** @param time gives the instant up to which the monitor has handled everything */
    public ReadingIntake(
            RuleSession session,
            AlertEvidence evidence,
            AlertRegistry alerts,
            AlertSenders senders,
            NodeFailures nodeFailures,
            LateReadings late,
            TimingWindows timings,
            HealthReports healthReports,
            NodeResolver nodeResolver,
            Replicas replicas,
            RelabelledAlerts relabelled,
            SessionInput input,
            TelemetryFindings findings,
            SeriesRemoval removal,
            ClusterCounters counters,
            Supplier<Instant> time) {
        this.session = session;
        this.evidence = evidence;
        this.alerts = alerts;
        this.senders = senders;
        this.nodeFailures = nodeFailures;
        this.late = late;
        this.timings = timings;
        this.healthReports = healthReports;
        this.nodeResolver = nodeResolver;
        this.replicas = replicas;
        this.relabelled = relabelled;
        this.input = input;
        this.findings = findings;
        this.removal = removal;
        this.counters = counters;
        this.time = time;
        this.separateNode = removal::separate;
    }

    /** Evaluates a batch of telemetry that has arrived at present. */
    public void put(List<Telemetry> batch) {
        refused = new ArrayList<>(0);
        List<SystemState> endedResults = new ArrayList<>(0);
        List<ExternalAlert> queryServers = new ArrayList<>(0);
        for (Telemetry telemetry : batch) {
            if (telemetry instanceof Reading reading) {
                put(reading);
                if (FailedQueryServers.isReport(reading)) {
                    queryServers.add((ExternalAlert) reading);
                }
            } else if (EndedResults.isEnd(telemetry)) {
                endedResults.add((SystemState) telemetry);
                counters.countEvent();
            } else {
                put((Event) telemetry);
            }
        }
        releaseHeld();
        if (!endedResults.isEmpty()) {
            // alerts that the batch ends in another way must not get these reasons
            input.settleReadings();
            EndedResults.byReason(endedResults, session.view(), nodeResolver).forEach((because, series) -> {
                session.removal().forget(series);
                input.endForgotten(because);
            });
        }
        if (!queryServers.isEmpty()) {
            input.settleReadings();
            queryServers.forEach(report -> FailedQueryServers.review(report, session.view(), evidence));
        }
        senders.unrepeated(time.get()).forEach(input::take);
        findings.updateNameFindings();
        findings.updateClockFindings();
        input.settleReadings();
    }

    /** The readings of the last batch that were not taken because they begin series beyond the limit. */
    public List<Reading> refused() {
        return refused;
    }

    private void put(Reading reading) {
        if (reading instanceof PerformanceAnalysis) {
            alerts.step().diagnostic(reading);
        }
        Reading resolved = nodeResolver.resolve(reading, time.get(), separateNode);
        PutResult result = replicas.put(resolved, time.get(), putNumbered);
        if (result == PutResult.FULL) {
            refused.add(reading);
        }
        if (result != null) {
            counters.count(result);
        }
    }

    private void releaseHeld() {
        replicas.review(time.get(), reading -> counters.count(putNumbered(reading)));
    }

    private PutResult putNumbered(Reading reading) {
        Reading present = late.present(session.varyingLabels().without(reading));
        if (present instanceof ExternalAlert alert) {
            session.view().sources().labels().checkIn(alert);
        }
        Reading next = present instanceof ExternalAlert alert ? senders.present(alert, time.get()) : present;
        PutResult result =
                present == null ? PutResult.OLDER : next == null ? PutResult.TAKEN : takePresent(next, present);
        if (present != null && result == PutResult.OLDER) {
            late.dropped(present);
        } else if (present != null) {
            late.taken(present);
            evidence.passes().note(present, time.get());
        }
        return result;
    }

    /**
     * Takes a message of the present; a report on the cluster or on a failed node is compared with the one before.
     *
     * @param sent the message as its sender has worded it
     */
    private PutResult takePresent(Reading message, Reading sent) {
        if (message instanceof ExternalAlert alert) {
            String unconfirmed = alert.ended() && sent instanceof ExternalAlert end
                    ? Rules.text(end.context(), ExternalAlert.UNCONFIRMED)
                    : "";
            if (!unconfirmed.isEmpty()) {
                // alerts that the batch ends in another way must not get this reason
                input.settleReadings();
            }
            PutResult result = input.take(nodeFailures.present(
                    alert.continuing(session.view().lookup().reading(alert.key())), time.get()));
            if (!unconfirmed.isEmpty()) {
                input.endForgotten(unconfirmed);
            }
            return result;
        }
        Reading next = message instanceof ClusterHealth report ? healthReports.present(report, time.get()) : message;
        return next == null ? PutResult.SUPERSEDED : input.take(next);
    }

    private void put(Event event) {
        if (event instanceof Timing timing) {
            put(session.varyingLabels().without(timing));
        } else if (event instanceof SystemState state) {
            put(state);
        } else {
            alerts.step().diagnostic(event);
        }
        counters.countEvent();
    }

    private void put(SystemState state) {
        SeriesEnd end = SeriesEnd.of(state);
        if (end != null) {
            removal.endSeries(end);
            return;
        }
        TargetLabels target = TargetLabels.of(state);
        if (target != null) {
            followLabels(target);
            return;
        }
        if (state.snapshotType().equals(SystemState.NO_OPERATIONS)
                && state.stateData().get("operation") instanceof String operation) {
            Head head = replicas.numbered(state.head(), nodeResolver::nodeOf);
            if (head != null) {
                removal.endLatency(new SystemState(head, state.snapshotType(), state.stateData()), operation);
            }
            return;
        }
        if (SystemState.isFormerNode(state)) {
            removal.forgetFormerNode(state);
            return;
        }
        alerts.step().diagnostic(state);
        if (state.snapshotType().equals(SystemState.NODE_GONE)) {
            removal.forgetNode(state);
        } else if (state.snapshotType().equals(SystemState.SERIES_GONE)
                && (!state.labels().isEmpty() || state.stateData().containsKey(SystemState.SERIES))
                && !late.isOutdated(state)) {
            removal.forgetSeries(state);
        }
    }

    private void followLabels(TargetLabels target) {
        LabelChange change = session.relabelledSeries()
                .changeOf(target, nodeResolver.nodeOf(target.head().node()));
        if (change != null) {
            input.settleReadings();
            relabelled.follow(change, time.get());
        }
    }

    private void put(Timing timing) {
        if (!late.isPresent(timing)) {
            counters.countLateTiming();
        } else if (!timings.add(timing, time.get())) {
            counters.countRefusedTiming();
        }
    }

    /**
     * When {@link #runDeadlines} has to be called next; null if nothing is due.
     *
     * @param expires whether the alerts that their senders do not repeat end
     */
    public Instant nextDue(boolean expires) {
        Instant next = Deadlines.earliest(expires ? senders.nextDue() : null, healthReports.nextDue());
        next = Deadlines.earliest(next, replicas.nextDue());
        return Deadlines.earliest(next, Deadlines.earliest(timings.next(), late.nextDue()));
    }

    /** Takes the readings that have waited until an instant, such as the percentiles of timings and those of a late sender. */
    public void runDeadlines(Instant due, boolean expires) {
        for (Reading reading : timings.due(due)) {
            alerts.step().derived(reading);
            put(reading);
        }
        releaseHeld();
        late.due(due).forEach(reading -> counters.count(takePresent(reading, reading)));
        ClusterHealth report = healthReports.due(time.get());
        if (report != null) {
            input.take(report);
        }
        if (expires) {
            senders.due(time.get()).forEach(input::take);
        }
        findings.updateClockFindings();
        input.settleReadings();
    }
}
