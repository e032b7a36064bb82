package io.tocsin.scenario;

import io.tocsin.bus.AlertJson;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.GroupLink;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.registry.Step;
import io.tocsin.monitor.simulate.Delivery;
import io.tocsin.monitor.simulate.PlannedNotifications;
import io.tocsin.monitor.simulate.SimulatedOutbox;
import io.tocsin.store.Transaction;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.StoredFinding;
import io.tocsin.tracking.Transition;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Collects what the steps of a case changed: since the last expectation, for comparison, and in all, for explanations. */
final class ObservedChanges {
    /** The field {@code not_told} of an alert for which another one of its group pages. */
    static final String GROUPED = "grouped";

    private static final Set<ChangeKind> STATE_CHANGES = Set.of(
            ChangeKind.PENDING, ChangeKind.FIRED, ChangeKind.ACKNOWLEDGED, ChangeKind.ACK_EXPIRED, ChangeKind.RESOLVED);

    // since the last expectation, by alert id where there is one
    private final Map<String, Alert> changed = new LinkedHashMap<>();
    private final Set<String> changedState = new HashSet<>();
    private final List<Notification> notifications = new ArrayList<>();
    private final List<Delivery> delivered = new ArrayList<>();
    private final List<JsonObject> escalations = new ArrayList<>();
    private final List<JsonObject> recoveries = new ArrayList<>();

    // in the whole case, by alert id
    private final List<Notification> later = new ArrayList<>();
    private final Map<String, Alert> alerts = new LinkedHashMap<>();
    private final Map<String, Alert> lapsed = new LinkedHashMap<>();
    private final Map<String, Transition> lastStateChange = new HashMap<>();
    private final Map<String, List<StoredFinding>> because = new HashMap<>();
    private final Map<String, String> escalatingRule = new HashMap<>();
    // in the whole case, as type and subject
    private final Set<String> critical = new TreeSet<>();
    private final Map<String, Set<String>> notified = new HashMap<>();

    private final Instant begin;
    private final Timeline timeline;
    private final FiringPeriods firing;
    private final BiPredicate<Alert, List<StoredFinding>> ignores;
    private final Map<String, Boolean> ignored = new HashMap<>();
    private final SimulatedOutbox outbox = new SimulatedOutbox(this::addDelivered);

    /**
     * For a case that begins at an instant.
     *
     * @param ignores whether the case ignores an alert with these findings, and all that is sent about it
     */
    ObservedChanges(Instant begin, BiPredicate<Alert, List<StoredFinding>> ignores) {
        this.ignores = ignores;
        this.begin = begin;
        this.timeline = new Timeline(begin);
        this.firing = new FiringPeriods(begin);
    }

    Instant begin() {
        return begin;
    }

    FiringPeriods firing() {
        return firing;
    }

    void add(ClusterMonitor monitor, Step step) {
        outbox.commit(step, monitor.outputs(), monitor.now());
        for (Transaction.Change change : step.transaction().changes()) {
            because.put(change.life().alert().id(), change.life().because());
        }
        for (Step.Changed change : step.changes()) {
            if (counts(change.alert())) {
                add(change.alert(), change.transition());
            }
        }
        step.changes().stream()
                .map(change -> alerts.get(change.alert().id()))
                .filter(alert -> alert != null && needsAReceiver(alert))
                .forEach(alert -> critical.add(title(alert)));
        step.transaction().notifications().stream()
                .filter(one -> PlannedNotifications.includes(one) && !one.addsConsequences())
                .filter(one -> counts(one.alert()))
                .forEach(later::add);
        reach(monitor.now());
        step.recoveries().stream()
                .filter(run -> counts(run.alert()))
                .forEach(run -> recoveries.add(
                        json(run.alert()).put("action", run.action()).put("attempt", run.number())));
        for (Step.Changed change : step.changes()) {
            monitor.registry()
                    .lastEscalations(change.alert().id())
                    .forEach((level, rule) -> escalatingRule.putIfAbsent(level.alertId() + ' ' + level.level(), rule));
        }
    }

    /** A consequence needs none, as the message about its cause stands for it. */
    private static boolean needsAReceiver(Alert alert) {
        return alert.severity() == Severity.CRITICAL
                && alert.state() == AlertState.FIRING
                && alert.suppression() == null
                && !GroupLink.of(alert).follows();
    }

    private boolean counts(Alert alert) {
        return !ignored.computeIfAbsent(alert.id(), id -> ignores.test(alert, because(id)));
    }

    /** Adds the notifications until an instant that were held back until the end of a maintenance, and delivers what is due. */
    void reach(Instant now) {
        List<Notification> added =
                later.stream().filter(one -> !one.createdAt().isAfter(now)).toList();
        later.removeAll(added);
        notifications.addAll(added);
        added.stream()
                .filter(one -> !one.receiver().equals("log"))
                .forEach(one -> notified.computeIfAbsent(title(one.alert()), any -> new HashSet<>())
                        .add(one.receiver()));
        added.forEach(one -> changed.computeIfPresent(one.alertId(), (id, old) -> one.alert()));
        outbox.advance(now);
    }

    private void addDelivered(List<Delivery> deliveries) {
        List<Delivery> added = deliveries.stream()
                .filter(one -> !one.continues() && !one.notification().addsConsequences())
                .filter(one -> counts(one.notification().alert()))
                .toList();
        delivered.addAll(added);
        timeline.notified(added);
    }

    private void add(Alert alert, Transition transition) {
        String id = alert.id();
        boolean stateChanged = STATE_CHANGES.contains(transition.kind());
        if (transition.kind() == ChangeKind.LAPSED) {
            alerts.remove(id);
            changedState.remove(id);
            changed.remove(id);
            lapsed.put(id, alert);
        } else {
            alerts.put(id, alert);
        }
        if (stateChanged) {
            changedState.add(id);
        }
        if (stateChanged || transition.kind() == ChangeKind.LAPSED) {
            lastStateChange.put(id, transition);
        }
        if (changedState.contains(id)
                || transition.kind() == ChangeKind.RAISED
                || transition.kind() == ChangeKind.FELL
                || transition.kind() == ChangeKind.ROUTED && !transition.reminder()) {
            changed.put(id, alert);
        }
        if (transition.kind() == ChangeKind.ESCALATED) {
            escalations.add(json(alert)
                    .put("to", new JsonArray(new ArrayList<>(transition.to())))
                    .put("reason", transition.detail()));
        }
        firing.add(alert, transition.at());
        timeline.changed(alert, transition);
    }

    /** An alert with the fields that an expectation may name. */
    static JsonObject json(Alert alert) {
        GroupLink link = GroupLink.of(alert);
        String grouped = link.follows() ? GROUPED : null;
        return AlertJson.encode(alert)
                .put("level", alert.level())
                .put("likely_cause", link.cause())
                .put(
                        "not_told",
                        alert.suppression() == null
                                ? grouped
                                : alert.suppression().text());
    }

    /** The alerts that changed since the last expectation, as they are now. */
    List<JsonObject> changedAlerts() {
        return changed.values().stream().map(ObservedChanges::json).toList();
    }

    /** Whether an expectation may leave out a changed alert: it is pending, or its state is the same. */
    boolean optional(JsonObject alert) {
        return AlertState.PENDING.wire().equals(alert.getString("state"))
                || !changedState.contains(alert.getString("id"));
    }

    /** The notifications that were planned since the last expectation. */
    List<JsonObject> notifications() {
        return notifications.stream()
                .map(one -> json(one, Objects.requireNonNullElse(one.nextAttemptAt(), one.createdAt())))
                .toList();
    }

    /** The notifications that receivers got since the last expectation. */
    List<JsonObject> delivered() {
        return delivered.stream().map(one -> json(one.notification(), one.at())).toList();
    }

    private static JsonObject json(Notification one, Instant waitsUntil) {
        return json(one.alert())
                .put("receiver", one.receiver())
                .put("change", one.change().wire())
                .put("first", one.first())
                .put("quiet", one.isQuiet())
                .put("waits", Text.duration(Duration.between(one.createdAt(), waitsUntil)));
    }

    /** The escalations since the last expectation. */
    List<JsonObject> escalations() {
        return escalations;
    }

    /** The recovery actions that began since the last expectation. */
    List<JsonObject> recoveries() {
        return recoveries;
    }

    /** Starts the next expectation. */
    void clear() {
        changed.clear();
        changedState.clear();
        notifications.clear();
        delivered.clear();
        escalations.clear();
        recoveries.clear();
    }

    Timeline timeline() {
        return timeline;
    }

    /** Every alert of the case that did not lapse, as it is now. */
    List<Alert> alerts() {
        return List.copyOf(alerts.values());
    }

    /**
     * The critical alerts that have reached only the log here, and a receiver in another run of the case; each as type and subject.
     *
     * @param missing receivers that only the simulation has, so that reaching them makes up for no other
     */
    List<String> criticalNotifiedOnlyIn(ObservedChanges other, Set<String> missing) {
        return critical.stream()
                .filter(one -> other.notified.containsKey(one))
                .filter(one -> !notified.containsKey(one)
                        || missing.containsAll(notified.get(one)) && !missing.containsAll(other.notified.get(one)))
                .toList();
    }

    private static String title(Alert alert) {
        return alert.alertType() + ' ' + alert.subject();
    }

    /** Pending alerts that lapsed. */
    List<Alert> lapsed() {
        return List.copyOf(lapsed.values());
    }

    /** How an alert got into its state; null for an unknown alert. */
    Transition lastStateChange(String alertId) {
        return lastStateChange.get(alertId);
    }

    /** The findings that an alert was based on at its last change. */
    List<StoredFinding> because(String alertId) {
        return because.getOrDefault(alertId, List.of());
    }

    /** The rule that escalated an alert to a level; null if unknown. */
    String escalatingRule(String alertId, int level) {
        return escalatingRule.get(alertId + ' ' + level);
    }

    /** The events of a case, in order. Telemetry that is repeated without another event between is one event. */
    static final class Timeline {
        private static final int MAX_EVENTS = 5_000;

        private final Instant begin;
        private final List<TimelineEvent> events = new ArrayList<>();
        private Scenario.Action repeated;
        private Duration firstSent;
        private Duration lastSent;
        private int timesSent;
        private int leftOut;

        private Timeline(Instant begin) {
            this.begin = begin;
        }

        void sent(Duration at, Scenario.Send send) {
            repeat(at, send, send == repeated);
        }

        void scraped(Duration at, Scenario.Scrape scrape) {
            repeat(at, scrape, repeated instanceof Scenario.Scrape);
        }

        private void repeat(Duration at, Scenario.Action action, boolean again) {
            if (!again) {
                endRepetition();
                repeated = action;
                firstSent = at;
                timesSent = 0;
            }
            lastSent = at;
            timesSent++;
        }

        private void changed(Alert alert, Transition transition) {
            String text = alert.severity().wire() + ' ' + alert.alertType() + ' ' + alert.subject() + ": "
                    + transition.detail();
            if (transition.kind() == ChangeKind.ESCALATED) {
                text = "level " + alert.level() + " of " + text + ", to " + String.join(", ", transition.to());
            }
            add(Duration.between(begin, transition.at()), transition.kind().wire(), text, 0);
        }

        /** Adds the deliveries of one instant, with one event for all receivers of a change. */
        private void notified(List<Delivery> deliveries) {
            Map<String, List<String>> receivers = new LinkedHashMap<>();
            for (Delivery delivery : deliveries) {
                Notification one = delivery.notification();
                String change = one.change().wire()
                        + ' '
                        + one.alert().alertType()
                        + ' '
                        + one.alert().subject();
                receivers.computeIfAbsent(change, any -> new ArrayList<>()).add(one.receiver());
            }
            receivers.forEach((change, names) -> add(
                    Duration.between(begin, deliveries.get(0).at()),
                    "notified",
                    String.join(", ", names) + ": " + change,
                    0));
        }

        void add(Duration at, String what, String text, int line) {
            endRepetition();
            add(new TimelineEvent(at, what, Text.clean(text), line));
        }

        private void add(TimelineEvent event) {
            if (events.size() < MAX_EVENTS) {
                events.add(event);
            } else {
                leftOut++;
            }
        }

        private void endRepetition() {
            if (repeated == null) {
                return;
            }
            Scenario.Action action = repeated;
            repeated = null;
            String repetition = timesSent == 1 ? "" : "  ×" + timesSent + " until " + Text.duration(lastSent);
            Stream<String> texts = action instanceof Scenario.Scrape scrape
                    ? FactText.samples(scrape, timesSent)
                    : ((Scenario.Send) action).messages().stream().map(message -> FactText.message(message.json()));
            texts.forEach(text -> add(new TimelineEvent(firstSent, "telemetry", text + repetition, 0)));
        }

        List<TimelineEvent> events() {
            endRepetition();
            List<TimelineEvent> all = new ArrayList<>(events);
            if (leftOut > 0) {
                all.add(new TimelineEvent(events.get(events.size() - 1).at(), "…", leftOut + " more", 0));
            }
            return all;
        }
    }
}
