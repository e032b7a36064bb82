package io.tocsin.monitor.simulate;

import io.tocsin.bus.AlertJson;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.Text;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.registry.Step;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.tocsin.tracking.StoredAlert;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The steps of a {@link RoutePreview}: who is notified of which alert, when, and by which row or rule. */
final class PreviewSteps {
    /** Why a name is unreached that no receiver, rota or person has. A released value of the API. */
    static final String NOT_CONFIGURED = "not configured";

    private static final int MOST_ESCALATIONS = 100;
    private static final int MOST_STEPS = 20;

    private final RuleSet rules;
    private final Recipients recipients;
    private final Instant start;
    private final List<JsonObject> steps = new ArrayList<>();

    /** The revision of each alert at its last step, by id. */
    private final Map<String, Alert> seen = new HashMap<>();

    private int escalations;

    /** A name that a rule or row routes or escalates an alert to, which is a consequence if the name is of an affected team. */
    private record Named(String name, String rule, String alertId) {}

    PreviewSteps(RuleSet rules, Recipients recipients, Instant start) {
        this.rules = rules;
        this.recipients = recipients;
        this.start = start;
    }

    boolean isFull() {
        return escalations >= MOST_ESCALATIONS;
    }

    /** Whether the steps up to an instant settle who is paged first and next. False once there are more than {@link #finish} keeps. */
    boolean isPagingSettled(Set<String> logs, Instant now) {
        return steps.size() <= MOST_STEPS
                && PagingRoute.of(JsonObject.of("steps", json()), logs).isSettledAt(Duration.between(start, now));
    }

    /** Adds what a step of the monitor has done with an alert that has fired. */
    void add(ClusterMonitor monitor, Step step, Alert alert) {
        Change change = new Change(monitor, alert);
        step.transaction().notifications().stream()
                .filter(one -> one.alertId().equals(alert.id()) && one.state() != NotificationState.SKIPPED)
                .forEach(one -> change.sent.put(one.receiver(), one));
        Alert before = seen.put(alert.id(), alert);
        boolean suppressed = alert.suppression() != null;
        boolean begins = before == null || before.suppression() != null && !suppressed;
        if (begins) {
            steps.add(change.step(ChangeKind.FIRED.wire(), change.routes()));
        } else if (suppressed && before.suppression() == null) {
            steps.add(change.step("suppressed", List.of()));
        } else if (before.severity() != alert.severity()) {
            steps.add(change.step(ChangeKind.ROUTED.wire(), change.routes()));
        } else {
            List<JsonObject> newly = change.newlyRouted();
            if (!newly.isEmpty()) {
                steps.add(change.step(ChangeKind.ROUTED.wire(), newly));
            }
        }
        for (List<JsonObject> to : change.escalations()) {
            escalations++;
            steps.add(change.step(ChangeKind.ESCALATED.wire(), to)
                    .put("again", begins ? new JsonArray() : change.again()));
        }
    }

    /**
     * Joins the repetitions of each escalation, and drops the steps beyond the limit.
     *
     * @param until how far the simulation came
     * @return up to when the steps are complete
     */
    Instant finish(Instant until) {
        for (int i = 0; i < steps.size(); i++) {
            List<JsonObject> repeated = repetitions(steps.get(i), steps.subList(i + 1, steps.size()));
            if (!repeated.isEmpty()) {
                Duration every = Duration.between(time(steps.get(i)), time(repeated.get(0)));
                Instant last = time(repeated.get(repeated.size() - 1));
                // two steps to the same names are no repetition, unless the third would come too late to be seen
                if (repeated.size() > 1 || last.plus(every).isAfter(until)) {
                    steps.get(i).put("every", Text.duration(every)).put("last_at", last.toString());
                    steps.removeAll(repeated);
                }
            }
        }
        if (steps.size() <= MOST_STEPS) {
            return until;
        }
        steps.subList(MOST_STEPS, steps.size()).clear();
        return time(steps.get(MOST_STEPS - 1));
    }

    /** The later steps that escalate to the same names as one, at equal intervals. */
    private static List<JsonObject> repetitions(JsonObject first, List<JsonObject> later) {
        List<JsonObject> found = new ArrayList<>();
        Instant last = time(first);
        Duration every = null;
        for (JsonObject step : later) {
            // the escalation starts over after a silence, which is no repetition
            if (step.getString("suppressed") != null && step.getValue("alert").equals(first.getValue("alert"))) {
                break;
            }
            if (List.of("change", "alert", "to").stream()
                            .allMatch(key -> step.getValue(key).equals(first.getValue(key)))
                    && step.getString("change").equals(ChangeKind.ESCALATED.wire())) {
                Duration gap = Duration.between(last, time(step));
                if (gap.isZero() || every != null && !gap.equals(every)) {
                    break;
                }
                every = gap;
                last = time(step);
                found.add(step);
            }
        }
        return found;
    }

    private static Instant time(JsonObject step) {
        return Instant.parse(step.getString("at"));
    }

    /** {@code node_failure db-1}, without the labels that a subject may have. */
    static String name(Alert alert) {
        return alert.alertType() + " " + alert.subject().replaceFirst("(?s)\\{.*", "");
    }

    JsonArray json() {
        return new JsonArray(steps);
    }

    /** What has happened to one alert in one step of the monitor. */
    private final class Change {
        private final ClusterMonitor monitor;
        private final Alert alert;
        private final Instant now;

        /** By receiver. */
        private final Map<String, Notification> sent = new TreeMap<>();

        Change(ClusterMonitor monitor, Alert alert) {
            this.monitor = monitor;
            this.alert = alert;
            this.now = monitor.now();
        }

        JsonObject step(String kind, List<JsonObject> to) {
            return new JsonObject()
                    .put("change", kind)
                    .put("alert", name(alert))
                    .put("severity", alert.severity().wire())
                    .put("level", alert.level())
                    .put("at", now.toString())
                    .put("after", Text.duration(Duration.between(start, now)))
                    .putNull("every")
                    .put("last_at", now.toString())
                    .put(
                            "suppressed",
                            alert.suppression() == null
                                    ? null
                                    : alert.suppression().text())
                    .put("to", new JsonArray(to))
                    .put("again", new JsonArray());
        }

        /** The alert's own routes, and those of the teams that it affects. */
        List<JsonObject> routes() {
            List<Named> names = new ArrayList<>();
            List<String> ids = new ArrayList<>(List.of(alert.id()));
            ids.addAll(monitor.routing().affectedRoutes(alert.id()).keySet());
            for (String id : ids) {
                Set<String> known = Set.copyOf(names.stream().map(Named::name).toList());
                Set<String> due = monitor.routing().routes(monitor.registry().life(id));
                monitor.session().concluded().eachRoute(id, (route, rule) -> {
                    if (due.contains(route.receiver()) && !known.contains(route.receiver())) {
                        names.add(new Named(route.receiver(), rule, id));
                    }
                });
            }
            return to(names);
        }

        /** The routes that hours, the end of a delay or a further consequence have added. */
        List<JsonObject> newlyRouted() {
            return sent.isEmpty()
                    ? List.of()
                    : routes().stream()
                            .filter(to -> receiversOf(to).stream()
                                    .map(sent::get)
                                    .anyMatch(one -> one.first() && one.change() != ChangeKind.ESCALATED))
                            .toList();
        }

        /** One list for each route that has reached its next level, so that each keeps its own pace when steps are joined. */
        List<List<JsonObject>> escalations() {
            Map<String, List<Named>> byRoute = new TreeMap<>();
            monitor.registry().lastEscalations(alert.id()).forEach((escalation, rule) -> {
                boolean isRow = rules.routes().rows().stream()
                                .anyMatch(row -> row.rule().name().equals(rule))
                        || monitor.session().concluded().ruleSteps(escalation.alertId()).stream()
                                .anyMatch(step -> step.rule().equals(rule));
                String route = isRow
                        ? String.format(
                                "%s %09d",
                                rules.ref(rule).file(), rules.ref(rule).line())
                        : "";
                List<Named> names = byRoute.computeIfAbsent(route + " " + escalation.level(), any -> new ArrayList<>());
                escalation.to().forEach(name -> names.add(new Named(name, rule, escalation.alertId())));
            });
            return byRoute.values().stream().map(this::to).toList();
        }

        /** The receivers that hear of an escalation only because they know the alert. */
        JsonArray again() {
            Set<String> again = new TreeSet<>();
            sent.forEach((receiver, one) -> {
                if (one.change() == ChangeKind.ESCALATED && !receiver.equals("log")) {
                    again.add(receiver);
                }
            });
            escalations().forEach(level -> level.forEach(to -> receiversOf(to).forEach(again::remove)));
            return new JsonArray(List.copyOf(again));
        }

        private static List<String> receiversOf(JsonObject to) {
            return to.getJsonArray("receivers").stream()
                    .map(receiver -> ((JsonObject) receiver).getString("name"))
                    .toList();
        }

        private List<JsonObject> to(List<Named> names) {
            return names.stream()
                    .distinct()
                    .sorted(Comparator.comparing(Named::name).thenComparing(Named::rule))
                    .map(this::to)
                    .toList();
        }

        private JsonObject to(Named named) {
            StoredAlert consequence =
                    named.alertId.equals(alert.id()) ? null : monitor.registry().life(named.alertId);
            Alert routed = consequence == null ? alert : consequence.alert();
            Set<String> behind = recipients.of(routed, List.of(named.name), now).keySet();
            JsonArray receivers = new JsonArray();
            behind.stream()
                    .filter(sent::containsKey)
                    .map(sent::get)
                    .sorted(Comparator.comparing(Notification::nextAttemptAt))
                    .forEach(one -> receivers.add(new JsonObject()
                            .put("name", one.receiver())
                            .put("after", Text.duration(Duration.between(now, one.nextAttemptAt())))));
            String person = recipients.isOnCall(named.name) ? recipients.person(named.name, now) : null;
            String unreached = !recipients.isOnCall(named.name)
                    ? NOT_CONFIGURED
                    : person == null ? "no one is on call" : "has no receiver";
            JsonObject to = new JsonObject()
                    .put("name", named.name)
                    .put("person", person)
                    .put("receivers", receivers)
                    .put("unreached", behind.isEmpty() ? unreached : null)
                    .put("for", consequence == null ? null : name(routed))
                    .put("rule", AlertJson.rule(rules.ref(named.rule)));
            RouteSetting.of(monitor, named.alertId, named.rule, named.name)
                    .ifPresent(setting -> to.put("setting", setting));
            return to;
        }
    }
}
