package io.tocsin.monitor;

import io.tocsin.delivery.NotificationPlanner;
import io.tocsin.evaluate.SeenSource;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.ChangeKind;
import io.tocsin.model.Head;
import io.tocsin.model.Life;
import io.tocsin.model.MetricAlert;
import io.tocsin.model.Notification;
import io.tocsin.model.Route;
import io.tocsin.model.Severity;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Transition;
import io.tocsin.oncall.Recipients;
import io.tocsin.store.Transaction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects the decisions of one step and builds the {@link Step} from them: what to store, what to publish, and a
 * notification for each receiver that {@link NotificationPlanner} selects.
 */
final class StepBuilder {
    /** An alert that changed in this step, or whose routes did. */
    private static final class ChangedAlert {
        private Life life;
        private boolean discarded;
        private boolean store;
        private final List<NumberedChange> changes = new ArrayList<>(2);

        private List<Transition> transitions() {
            List<Transition> transitions = new ArrayList<>(changes.size());
            changes.forEach(one -> transitions.add(one.change().transition()));
            return transitions;
        }
    }

    /** A change with its place in the order of the step. */
    private record NumberedChange(int number, Step.Changed change) {
        private NumberedChange withPeople(Recipients recipients, Instant now) {
            Transition before = change.transition();
            Transition named = NotificationPlanner.withPeople(before, recipients, now);
            return named == before ? this : new NumberedChange(number, new Step.Changed(change.alert(), named));
        }
    }

    private final Map<String, ChangedAlert> alerts = new LinkedHashMap<>();
    private final List<Transaction.Change> lapsed = new ArrayList<>();
    private final Set<String> rerouted = new LinkedHashSet<>();
    private final List<Telemetry> derived = new ArrayList<>();
    private final List<Telemetry> diagnostics = new ArrayList<>();
    private final List<Step.ForgottenNode> forgottenNodes = new ArrayList<>();
    private final Set<String> forgotten = new LinkedHashSet<>();
    private final List<Step.RecoveryRun> recoveries = new ArrayList<>();

    /** Who is told of an alert that ended during a maintenance, and when that is over. */
    private record Report(Set<String> receivers, Instant over) {}

    private final Map<String, Report> reports = new HashMap<>();

    /** The receivers at whose services people answered alerts, by alert. */
    private final Map<String, String> answeredAt = new HashMap<>();

    /** Transitions whose notifications are planned already, and these notifications. */
    private final Set<Transition> plannedFor = new HashSet<>();

    private final List<Notification> planned = new ArrayList<>();

    private long lifeFloor;
    private boolean collapseEscalations;
    private int nextNumber;

    /** Announces only the highest of several escalations of one alert in this step. */
    void collapseEscalations() {
        collapseEscalations = true;
    }

    /** Adds an alert that has to be stored. */
    void changed(Life life, List<Transition> transitions, boolean discarded) {
        ChangedAlert alert = alerts.computeIfAbsent(life.alert().id(), id -> new ChangedAlert());
        if (alert.discarded && !discarded) {
            // the id of a pending alert that lapsed is in use again
            lapsed.add(new Transaction.Change(alert.life, alert.transitions(), true));
            alert.changes.clear();
        }
        alert.life = life;
        alert.discarded = discarded;
        alert.store = true;
        for (Transition transition : transitions) {
            if (collapseEscalations && transition.kind() == ChangeKind.ESCALATED) {
                alert.changes.removeIf(one -> one.change().transition().kind() == ChangeKind.ESCALATED);
            }
            alert.changes.add(new NumberedChange(nextNumber++, new Step.Changed(life.alert(), transition)));
        }
    }

    /** Gives an alert of this step its present figures; returns whether the step has the alert. */
    boolean refreshed(Life life) {
        ChangedAlert alert = alerts.get(life.alert().id());
        if (alert == null || !alert.store || alert.discarded) {
            return false;
        }
        alert.life = life;
        return true;
    }

    /** Notes that the rules may route an alert to other receivers than before. */
    void routesChanged(String alertId) {
        rerouted.add(alertId);
    }

    /** Adds the notifications of transitions of this step, for which no others are planned. */
    void planned(List<Transition> transitions, List<Notification> notifications) {
        plannedFor.addAll(transitions);
        planned.addAll(notifications);
    }

    /** Has receivers told of an alert of this step that ended during a maintenance, which is over at an instant. */
    void report(String alertId, Set<String> receivers, Instant over) {
        reports.put(alertId, new Report(Set.copyOf(receivers), over));
    }

    /** Adds a reading that the monitor worked out and that is published. */
    void derived(Telemetry telemetry) {
        derived.add(telemetry);
    }

    /** Notes that the service of a receiver shows already what a person answers to an alert in this step. */
    void answeredAt(String alertId, String receiver) {
        answeredAt.put(alertId, receiver);
    }

    /** Has the store forget which alerts fired about a node. */
    void forgetFirings(String node) {
        forgotten.add(node);
    }

    /** Notes a node that was removed because it is gone, for the audit log. */
    void forgotten(Step.ForgottenNode node) {
        forgottenNodes.add(node);
    }

    /** Sets {@link Transaction#lifeFloor}. */
    void lifeFloor(long floor) {
        lifeFloor = floor;
    }

    /** Has a recovery action run once the step is committed. */
    void recovery(Step.RecoveryRun run) {
        recoveries.add(run);
    }

    /** Adds telemetry that is stored for diagnosis. */
    void diagnostic(Telemetry telemetry) {
        diagnostics.add(telemetry);
    }

    /**
     * Builds the step.
     *
     * @param seen the sources to store
     * @param removedSources names of the sources to delete from the store
     * @param removedSeries keys of the series that no longer exist
     */
    Step build(ClusterMonitor monitor, List<SeenSource> seen, List<String> removedSources, List<String> removedSeries) {
        for (String id : rerouted) {
            Life life = alerts.containsKey(id) ? null : monitor.registry().life(id);
            if (life != null && life.alert().state() == AlertState.FIRING) {
                alerts.computeIfAbsent(id, any -> new ChangedAlert()).life = life;
            }
        }
        List<Transaction.Change> changes = new ArrayList<>(lapsed);
        List<Notification> notifications = new ArrayList<>(planned);
        List<NumberedChange> published = new ArrayList<>();
        for (ChangedAlert alert : alerts.values()) {
            add(alert, monitor, changes, notifications, published);
        }
        published.sort(Comparator.comparingInt(NumberedChange::number));
        List<Transaction.SourceSeen> sources = seen.stream()
                .map(one -> new Transaction.SourceSeen(
                        one.node(), one.check(), one.lastSeen(), one.silent(), one.ttlMillis(), one.transientNodesId()))
                .toList();
        return new Step(
                new Transaction(
                        monitor.cluster(),
                        monitor.epoch(),
                        monitor.now(),
                        changes,
                        notifications,
                        sources,
                        removedSources,
                        diagnostics,
                        List.copyOf(forgotten),
                        lifeFloor),
                published.stream().map(NumberedChange::change).toList(),
                derived,
                removedSeries,
                forgottenNodes,
                recoveries);
    }

    private void add(
            ChangedAlert alert,
            ClusterMonitor monitor,
            List<Transaction.Change> changes,
            List<Notification> notifications,
            List<NumberedChange> published) {
        Recipients recipients = monitor.recipients();
        alert.changes.replaceAll(one -> one.withPeople(recipients, monitor.now()));
        List<Transition> transitions = alert.transitions();
        Set<String> routes =
                monitor.session().concluded().routes(alert.life.alert().id());
        Set<Route> grouped = recipients.grouped(
                alert.life.alert(),
                monitor.session().concluded().grouped(alert.life.alert().id()),
                monitor.now());
        if (!transitions.isEmpty()) {
            Life shown = monitor.registry().withConsequences(alert.life);
            if (!grouped.isEmpty() && transitions.stream().anyMatch(one -> one.kind() == ChangeKind.FIRED)) {
                shown = monitor.registry().sharedIncidents().join(shown, grouped, monitor.now());
            }
            shown = monitor.registry().sharedIncidents().shared(shown);
            if (shown != alert.life) {
                alert.life = shown;
                monitor.registry().rememberNotified(shown);
            }
        }
        List<Transition> unplanned = plannedFor.isEmpty()
                ? transitions
                : transitions.stream().filter(one -> !plannedFor.contains(one)).toList();
        NotificationPlanner.Plan plan = NotificationPlanner.plan(
                alert.life,
                unplanned,
                routes,
                recipients,
                monitor.settings().updatingReceivers(),
                monitor.settings().incidentReceivers(),
                monitor.now());
        Life life = plan.life();
        if (life != alert.life) {
            monitor.registry().rememberNotified(life);
        }
        if (alert.store || life != alert.life) {
            changes.add(new Transaction.Change(life, transitions, alert.discarded));
        }
        for (Notification one : monitor.registry().sharedIncidents().plan(plan)) {
            // the reminders of a receiver are due together as it is
            Notification due = plan.reminded().contains(one.receiver())
                    ? one
                    : monitor.registry().messageGroups().plan(one, grouped);
            notifications.add(NotificationPlanner.withoutEcho(due, answeredAt.get(one.alertId())));
        }
        Report report = reports.get(life.alert().id());
        if (report != null) {
            // the open alerts that this step releases count from its end too
            Instant over = report.over.isAfter(monitor.now()) ? report.over : monitor.now();
            Set<String> configured = new HashSet<>(report.receivers);
            configured.retainAll(recipients.receivers());
            notifications.addAll(NotificationPlanner.afterMaintenance(life, configured, over));
        }
        for (int i = 0; i < alert.changes.size(); i++) {
            NumberedChange one = alert.changes.get(i);
            boolean outdated = i == alert.changes.size() - 1 && one.change().alert() != life.alert();
            published.add(
                    outdated
                            ? new NumberedChange(
                                    one.number(),
                                    new Step.Changed(life.alert(), one.change().transition()))
                            : one);
            deriveMetricAlert(one.change(), monitor.now());
        }
    }

    /** Publishes an alert on a threshold as a {@link MetricAlert} too, when it fires. */
    private void deriveMetricAlert(Step.Changed change, Instant now) {
        Alert alert = change.alert();
        if (change.transition().kind() == ChangeKind.FIRED
                && alert.node() != null
                && alert.symptom().value() != null
                && alert.symptom().limit() != null) {
            derived.add(new MetricAlert(
                    Head.of(alert.cluster(), alert.node(), now, null).labelled(alert.labels()),
                    alert.alertType(),
                    alert.symptom().value(),
                    alert.symptom().limit(),
                    alert.symptom().limitType(),
                    alert.severity() == Severity.CRITICAL ? Severity.CRITICAL : Severity.WARNING));
        }
    }
}
