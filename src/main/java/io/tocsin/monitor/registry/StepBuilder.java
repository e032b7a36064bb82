package io.tocsin.monitor.registry;

import io.tocsin.evaluate.LastingReadings;
import io.tocsin.evaluate.routes.RowRouting;
import io.tocsin.evaluate.routes.RowTarget;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Escalation;
import io.tocsin.model.Head;
import io.tocsin.model.MetricAlert;
import io.tocsin.model.Severity;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.escalation.EscalationPlanner;
import io.tocsin.monitor.escalation.StepProgress;
import io.tocsin.monitor.plan.RouteEvent;
import io.tocsin.monitor.plan.UnannouncedEnds;
import io.tocsin.oncall.Recipients;
import io.tocsin.sources.SeenSource;
import io.tocsin.store.Transaction;
import io.tocsin.store.outbox.DeliveryPlan;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.EscalationSchedule;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.Transition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Collects the decisions and notifications of one step, and builds the {@link Step} from them: what to store and to publish. */
public final class StepBuilder {
    /** An alert that changed in this step, or whose routes did. */
    public static final class ChangedAlert {
        /** As it is stored and published; planning its notifications may replace it. */
        public StoredAlert life;

        /** Whether it has to be stored. */
        public boolean store;

        private boolean discarded;
        private final List<NumberedChange> changes = new ArrayList<>(2);

        public List<Transition> transitions() {
            List<Transition> transitions = new ArrayList<>(changes.size());
            changes.forEach(one -> transitions.add(one.transition));
            return transitions;
        }

        /** Has its escalations say who is on call. */
        public void namePeople(Recipients recipients, Instant now) {
            changes.replaceAll(one -> one.transition.to().stream().noneMatch(recipients::isOnCall)
                    ? one
                    : new NumberedChange(
                            one.number,
                            one.alert,
                            one.transition.saying(
                                    one.transition.detail() + recipients.addressees(one.transition.to(), now))));
        }
    }

    /** A transition with its place in the order of the step, and the alert after it. */
    private record NumberedChange(int number, Alert alert, Transition transition) {}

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

    /** Transitions whose notifications are planned already. */
    private final Set<Transition> plannedFor = new HashSet<>();

    /** By alert, the last revision of those notifications. */
    private final Map<String, Long> usedRevisions = new HashMap<>();

    private final List<Notification> notifications = new ArrayList<>();

    /** The escalations of each alert and of the teams that it affects, with the rule or row behind each. */
    private final Map<String, Map<Escalation, String>> escalations = new HashMap<>();

    /** The names in the steps of rows that have escalated each alert. */
    private final Map<String, Set<String>> stepNames = new HashMap<>();

    /** By alert that has ended, the names that the rules routed it to until then. */
    private final Map<String, Set<String>> lastRoutes = new HashMap<>();

    /** Where the routes stood before they escalated in this step. */
    private final Map<RouteId, StepProgress> beforeEscalation = new HashMap<>();

    /** By the id of an alert, its schedule before its rows changed in this step. */
    private final Map<String, EscalationSchedule> formerSchedules = new HashMap<>();

    /** @param team null for the alert's own route */
    private record RouteId(String alertId, String team) {}

    /** The alerts that rules have escalated. */
    private final Set<String> escalatedByRules = new HashSet<>();

    private final Map<String, List<RouteEvent>> routeEvents = new HashMap<>();

    /** The alerts that have got a revision for their stand-ins. */
    private final Set<String> withStandIns = new HashSet<>();

    private long lifeFloor;
    private boolean collapseEscalations;
    private int nextNumber;

    /** Announces only the highest of several escalations of one alert in this step. */
    public void collapseEscalations() {
        collapseEscalations = true;
    }

    /** Adds an alert that has to be stored. */
    void changed(StoredAlert life, List<Transition> transitions, boolean discarded) {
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
                alert.changes.removeIf(one -> one.transition.kind() == ChangeKind.ESCALATED);
            }
            alert.changes.add(new NumberedChange(nextNumber++, life.alert(), transition));
        }
    }

    /** Gives an alert of this step its present figures; returns whether the step has the alert. */
    boolean refreshed(StoredAlert life) {
        ChangedAlert alert = alerts.get(life.alert().id());
        if (alert == null || !alert.store || alert.discarded) {
            return false;
        }
        alert.life = life;
        return true;
    }

    /** Notes a level that an alert is about to reach. */
    public void escalated(StoredAlert life, EscalationPlanner.Level level) {
        String alertId = life.alert().id();
        escalatesFrom(
                alertId,
                null,
                new StepProgress(
                        life.alert().level(),
                        life.alert().levelSince(),
                        life.tracking().schedule()));
        escalatedForTeam(alertId, level.rules());
        stepNames.computeIfAbsent(alertId, any -> new HashSet<>()).addAll(level.names());
        if (!level.onlyRows()) {
            escalatedByRules.add(alertId);
        }
    }

    /** Notes where a route stands that is about to escalate; {@code team} is null for the alert's own route. */
    public void escalatesFrom(String alertId, String team, StepProgress before) {
        beforeEscalation.putIfAbsent(new RouteId(alertId, team), before);
    }

    /**
     * The progress of a route without the levels of this step. Their notices are planned only when the step ends, so they do not count for a
     * route that stops before that.
     */
    public StepProgress asNotified(String alertId, String team, StepProgress present) {
        return beforeEscalation.getOrDefault(new RouteId(alertId, team), present);
    }

    /** Notes the schedule of an alert whose rows are about to change. */
    public void rescheduled(StoredAlert life) {
        if (!life.tracking().schedule().rows().isEmpty()) {
            formerSchedules.put(life.alert().id(), life.tracking().schedule());
        }
    }

    /** The schedule that an alert had before its rows last changed in this step; one without rows if they have not. */
    public EscalationSchedule formerSchedule(String alertId) {
        return formerSchedules.getOrDefault(alertId, EscalationSchedule.NONE);
    }

    /** Notes the rules and rows by which a cause has escalated for an affected team. */
    public void escalatedForTeam(String causeId, Map<Escalation, String> rules) {
        escalations.computeIfAbsent(causeId, any -> new LinkedHashMap<>()).putAll(rules);
    }

    /** The escalations of an alert in this step, each with the name of its rule or row. */
    Map<Escalation, String> escalations(String alertId) {
        return escalations.getOrDefault(alertId, Map.of());
    }

    /**
     * The names to notify of an alert's escalation: those in the steps, and the log. That of a rule also goes to the other names of
     * the alert, except those of rows with steps of their own, and of the steps that rules add. Null if it goes to all who know the alert.
     */
    public Set<String> stepNames(StoredAlert life, Set<String> routes, List<List<RowTarget>> rowsOfSets) {
        String alertId = life.alert().id();
        boolean byRules = escalatedByRules.contains(alertId);
        if (!stepNames.containsKey(alertId)) {
            return null;
        }
        Set<String> earlier = new HashSet<>(life.tracking().escalatedTo());
        life.tracking().schedule().rows().stream()
                .filter(EscalationSchedule.Row::isOfRule)
                .forEach(row -> earlier.removeAll(row.names()));
        boolean rowsEscalate = rowsOfSets.stream().anyMatch(RowRouting::escalate);
        if (byRules && !rowsEscalate && earlier.equals(life.tracking().escalatedTo())) {
            return null;
        }
        Set<String> names = new HashSet<>();
        if (byRules) {
            names.addAll(routes);
            names.addAll(earlier);
        }
        if (byRules && rowsEscalate) {
            // beside a label set that escalates by the rules, one with steps of its own hears nothing of them
            boolean mixed = !rowsOfSets.stream().allMatch(RowRouting::escalate);
            rowsOfSets.stream()
                    .filter(RowRouting::escalate)
                    .flatMap(List::stream)
                    .filter(row -> mixed || row.escalation() != null)
                    .forEach(row -> names.removeAll(row.names()));
            rowsOfSets.stream()
                    .filter(rows -> !RowRouting.escalate(rows))
                    .flatMap(List::stream)
                    .forEach(row -> names.addAll(row.receivers()));
        }
        names.addAll(stepNames.get(alertId));
        if (routes.contains(RowRouting.LOG)) {
            names.add(RowRouting.LOG);
        }
        return names;
    }

    /** Notes the routes of an alert that ends, before the rules withdraw them. */
    void endsWithRoutes(String alertId, Set<String> routes) {
        lastRoutes.put(alertId, Set.copyOf(routes));
    }

    /** The routes with which an alert has ended; the present ones if it has not. */
    public Set<String> lastRoutes(String alertId, Set<String> present) {
        return lastRoutes.getOrDefault(alertId, present);
    }

    /** Notes what has happened to a route of an alert. */
    public void routeEvent(String alertId, RouteEvent event) {
        routeEvents.computeIfAbsent(alertId, any -> new ArrayList<>()).add(event);
    }

    /** Notes the routes of an alert that gets other labels, before the rules see these. */
    public void labelsChange(String alertId, Set<String> routes) {
        routeEvent(alertId, new RouteEvent(null, RouteEvent.Kind.RELABELLED, Set.copyOf(routes), null, null));
    }

    /** What has happened to the routes of an alert in this step, in its order. */
    public List<RouteEvent> routeEvents(String alertId) {
        return routeEvents.getOrDefault(alertId, List.of());
    }

    /** Whether an alert has got a revision in this step that no notification has used yet. */
    public boolean hasRevision(Alert alert) {
        ChangedAlert changed = alerts.get(alert.id());
        return changed != null
                && !changed.changes.isEmpty()
                && usedRevisions.getOrDefault(alert.id(), 0L) < alert.revision();
    }

    /** Notes that the rules may route an alert to other receivers than before. */
    public void routesChanged(String alertId) {
        rerouted.add(alertId);
    }

    /** Adds the notifications of transitions of this step, for which no others are planned. */
    public void planned(List<Transition> transitions, List<Notification> planned) {
        plannedFor.addAll(transitions);
        notifications.addAll(planned);
        planned.forEach(one -> usedRevisions.merge(one.alertId(), one.revision(), Math::max));
    }

    /** Notes the transitions of an alert that are there for its stand-ins, and notify no one else. */
    public void standIns(String alertId, List<Transition> transitions) {
        withStandIns.add(alertId);
        plannedFor.addAll(transitions);
    }

    public boolean hasStandIns(String alertId) {
        return withStandIns.contains(alertId);
    }

    /** Has receivers told of an alert of this step that ended during a maintenance, which is over at an instant. */
    public void report(String alertId, Set<String> receivers, Instant over) {
        reports.put(alertId, new Report(Set.copyOf(receivers), over));
    }

    /** Adds a reading that the monitor worked out and that is published. */
    public void derived(Telemetry telemetry) {
        derived.add(telemetry);
    }

    /** Notes that the service of a receiver shows already what a person answers to an alert in this step. */
    public void answeredAt(String alertId, String receiver) {
        answeredAt.put(alertId, receiver);
    }

    /** Has the store forget which alerts fired about a node. */
    public void forgetFirings(String node) {
        forgotten.add(node);
    }

    /** Notes a node that was removed because it is gone, for the audit log. */
    public void forgotten(Step.ForgottenNode node) {
        forgottenNodes.add(node);
    }

    /** Sets {@link Transaction#lifeFloor}. */
    void lifeFloor(long floor) {
        lifeFloor = floor;
    }

    /** Has a recovery action run once the step is committed. */
    public void recovery(Step.RecoveryRun run) {
        recoveries.add(run);
    }

    /** Adds telemetry that is stored for diagnosis. */
    public void diagnostic(Telemetry telemetry) {
        diagnostics.add(telemetry);
    }

    /**
     * The alerts whose notifications are to be planned: those that changed, and firing ones whose routes may have.
     *
     * @param open an open alert by its id; null if there is none
     */
    public Collection<ChangedAlert> alerts(Function<String, StoredAlert> open) {
        for (String id : rerouted) {
            StoredAlert life = alerts.containsKey(id) ? null : open.apply(id);
            if (life != null && life.alert().state() == AlertState.FIRING) {
                alerts.computeIfAbsent(id, any -> new ChangedAlert()).life = life;
            }
        }
        return alerts.values();
    }

    /** Those of some transitions whose notifications are not {@link #planned}. */
    public List<Transition> unplanned(List<Transition> transitions) {
        return plannedFor.isEmpty()
                ? transitions
                : transitions.stream().filter(one -> !plannedFor.contains(one)).toList();
    }

    /** Adds a notification. */
    public void send(Notification one) {
        notifications.add(withoutEcho(one, answeredAt.get(one.alertId())));
    }

    /**
     * The same notification; that of an answer counts as sent to the receiver that it came from.
     *
     * @param answeredAt the receiver at whose service a person has answered the alert in this step; null if there is none
     */
    public static Notification withoutEcho(Notification one, String answeredAt) {
        if (DeliveryPlan.callsForAction(one.change()) || !one.receiver().equals(answeredAt)) {
            return one;
        }
        Notification.Attempt none =
                new Notification.Attempt(one.createdAt(), 0, "sent", "not sent: it was answered there");
        return one.after(List.of(none), NotificationState.SENT, null, null);
    }

    /** Adds the notifications of the {@link #report} about an alert, if it has one. */
    public void sendReport(StoredAlert life, Recipients recipients, Instant now) {
        Report report = reports.get(life.alert().id());
        if (report != null) {
            // the open alerts that this step releases count from its end too
            Instant over = report.over.isAfter(now) ? report.over : now;
            Set<String> configured = new HashSet<>(report.receivers);
            configured.retainAll(recipients.receivers());
            notifications.addAll(UnannouncedEnds.afterMaintenance(life.alert(), configured, over));
        }
    }

    /**
     * Builds the step, once its notifications are planned.
     *
     * @param seen the sources to store
     * @param removedSources names of the sources to delete from the store
     * @param removedSeries keys of the series that no longer exist
     * @param readings what changes in the stored readings
     */
    public Step build(
            String cluster,
            long epoch,
            Instant now,
            List<SeenSource> seen,
            List<String> removedSources,
            List<String> removedSeries,
            LastingReadings.Changes readings) {
        List<Transaction.Change> changes = new ArrayList<>(lapsed);
        Step.Changed[] published = new Step.Changed[nextNumber];
        for (ChangedAlert alert : alerts.values()) {
            if (alert.store) {
                changes.add(new Transaction.Change(alert.life, alert.transitions(), alert.discarded));
            }
            for (NumberedChange one : alert.changes) {
                boolean last = one == alert.changes.get(alert.changes.size() - 1);
                published[one.number] = new Step.Changed(last ? alert.life.alert() : one.alert, one.transition);
                deriveMetricAlert(one, now);
            }
        }
        return new Step(
                new Transaction(
                        cluster,
                        epoch,
                        now,
                        changes,
                        notifications,
                        seen,
                        removedSources,
                        diagnostics,
                        List.copyOf(forgotten),
                        lifeFloor,
                        readings.stored(),
                        readings.gone()),
                Stream.of(published).filter(Objects::nonNull).toList(),
                derived,
                removedSeries,
                forgottenNodes,
                recoveries);
    }

    /** Publishes an alert on a threshold as a {@link MetricAlert} too, when it fires. */
    private void deriveMetricAlert(NumberedChange change, Instant now) {
        Alert alert = change.alert();
        if (change.transition().kind() == ChangeKind.FIRED
                && alert.node() != null
                && alert.symptom().value() != null
                && alert.symptom().limit() != null) {
            derived.add(new MetricAlert(
                    Head.of(alert.cluster(), alert.node(), now, null).labelled(alert.labels()),
                    alert.alertType().equals(MetricAlert.TYPE)
                                    && alert.symptom().context().get("metric_name") instanceof String name
                            ? name
                            : alert.alertType(),
                    alert.symptom().value(),
                    alert.symptom().limit(),
                    alert.symptom().limitType(),
                    alert.severity() == Severity.CRITICAL ? Severity.CRITICAL : Severity.WARNING));
        }
    }
}
