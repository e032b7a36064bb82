package io.tocsin.monitor.trial;

import io.tocsin.evaluate.AlertConclusions;
import io.tocsin.evaluate.SessionView;
import io.tocsin.evaluate.routes.EscalationStep;
import io.tocsin.evaluate.routes.RowRouting;
import io.tocsin.evaluate.routes.RowSchedules;
import io.tocsin.evaluate.routes.RowTarget;
import io.tocsin.model.Alert;
import io.tocsin.model.Outage;
import io.tocsin.model.Route;
import io.tocsin.model.Severity;
import io.tocsin.model.UnknownImpact;
import io.tocsin.monitor.paging.Addressee;
import io.tocsin.monitor.paging.AlertFacts.Group;
import io.tocsin.monitor.paging.AlertFacts.Row;
import io.tocsin.oncall.PersonSettings.QuietHours;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.GroupKey;
import io.tocsin.tracking.RoutingRowEnds;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The rows of one open alert, from what the rules and the tables conclude, with the people behind their names. */
final class RoutedRows {
    private static final String LADDER = "the default escalation";
    private static final List<String> EVERYBODY = List.of("oncall", "oncall/next", "manager");

    /** When each row that applies has begun to, by its key. */
    private Map<String, Instant> opened = Map.of();

    private final Instant longAgo;
    private SessionView session;
    private Recipients recipients;
    private Instant now;

    /** @param longAgo an instant before the first alert */
    RoutedRows(Instant longAgo) {
        this.longAgo = longAgo;
    }

    /** @param escalates false for a warning that flaps */
    List<Row> of(Alert alert, boolean escalates, SessionView view, Recipients present, Instant at) {
        session = view;
        recipients = present;
        now = at;
        AlertConclusions concluded = session.concluded();
        List<RowTarget> targets = concluded.targetsAndSteps(alert.id());
        boolean hasNoOwner = concluded.targets(alert.id()).isEmpty();
        Map<String, TreeSet<String>> byRule = new HashMap<>();
        concluded.eachRoute(alert.id(), (route, rule) -> {
            if (!route.receiver().equals(RowRouting.LOG)) {
                byRule.computeIfAbsent(rule, _ -> new TreeSet<>()).add(route.receiver());
            }
        });
        if (Outage.isAbout(alert)) {
            return List.of();
        }
        RowSchedules schedules = new RowSchedules(session.rules().routes(), session.rowSettings(), null);
        Map<String, Instant> begun = new HashMap<>();
        List<Row> rows = new ArrayList<>();
        for (RowTarget target : targets) {
            Instant since = target.ofRule()
                    ? Row.ALWAYS
                    : since(target.key(), begun, () -> schedules.appliesSince(alert, target, longAgo, now));
            boolean takesSteps = escalates && (target.ofRule() || !concluded.needsShippedEscalation(alert.id()));
            List<String> names = List.copyOf(byRule.getOrDefault(target.rule(), new TreeSet<>()));
            rows.add(
                    new Row(names, takesSteps ? staffed(alert, target) : List.of(), target.delay(), since, hasNoOwner));
        }
        targets.forEach(target -> byRule.remove(target.rule()));
        List<String> ofRules = byRule.values().stream()
                .flatMap(Set::stream)
                .distinct()
                .sorted()
                .toList();
        if (!ofRules.isEmpty()) {
            rows.add(new Row(ofRules, List.of(), Duration.ZERO, Row.ALWAYS, hasNoOwner));
        }
        if (concluded.keepsShippedEscalation(alert.id()) && alert.severity() != Severity.INFO) {
            Instant since = since(
                    LADDER, begun, () -> schedules.shippedSince(alert, new RoutingRowEnds(now, now), longAgo, now));
            if (escalates) {
                rows.addAll(ladder(alert, rows, since, hasNoOwner));
            }
        }
        opened = begun;
        return alert.severity() == Severity.CRITICAL && recipients.hasFailures() ? relieved(rows) : rows;
    }

    private Instant since(String key, Map<String, Instant> begun, Supplier<Instant> byHours) {
        Instant since = opened.containsKey(key) ? opened.get(key) : byHours.get();
        begun.put(key, since);
        return since.isAfter(longAgo) ? since : Row.ALWAYS;
    }

    /** The steps of a row, in which somebody else stands for a person who is away. */
    private List<EscalationStep> staffed(Alert alert, RowTarget target) {
        return target.steps().stream()
                .map(step -> staffed(
                        step,
                        () -> Stream.concat(
                                target.steps().stream()
                                        .filter(later -> later.after().compareTo(step.after()) > 0)
                                        .flatMap(later -> later.to().stream()),
                                session.concluded().namesBeside(alert.id(), target.rule()))))
                .toList();
    }

    private EscalationStep staffed(EscalationStep step, Supplier<Stream<String>> others) {
        List<String> names = step.to().stream()
                .map(name -> recipients.inPlaceOf(name, () -> Stream.concat(step.to().stream(), others.get()), now))
                .distinct()
                .toList();
        return new EscalationStep(recipients.withoutMissingNext(names, now), step.after(), step.every());
    }

    /** The default escalation, which waits for the first row to notify. Its levels also go to the receivers that the alert has by then. */
    private List<Row> ladder(Alert alert, List<Row> rows, Instant since, boolean hasNoOwner) {
        List<Row> notifying =
                rows.stream().filter(row -> !row.names().isEmpty()).toList();
        Duration delay = notifying.stream()
                .map(Row::delay)
                .min(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
        List<String> everybody = Stream.concat(EVERYBODY.stream(), session.concluded().nextOfRows(alert.id()).stream())
                .filter(name -> !name.endsWith(Recipients.NEXT)
                        || session.rules()
                                .texts()
                                .get("escalation/ladder_critical.drl")
                                .contains("oncall/next"))
                .toList();
        List<EscalationStep> levels = alert.alertType().equals("quorum_lost")
                ? List.of(step(List.of("oncall", "manager"), 0, 0), step(everybody, 5, 5))
                : alert.severity() == Severity.CRITICAL
                        ? List.of(step(List.of("oncall"), 5, 0), step(everybody, 15, 15))
                        : List.of(step(List.of("oncall"), 15, 0));
        List<EscalationStep> steps = levels.stream()
                .map(level -> {
                    Stream<String> told = notifying.stream()
                            .filter(row -> row.delay().compareTo(delay.plus(level.after())) <= 0)
                            .flatMap(row -> row.names().stream());
                    EscalationStep staffed =
                            staffed(level, () -> session.concluded().namesBeside(alert.id(), LADDER));
                    List<String> names = Stream.concat(staffed.to().stream(), told)
                            .distinct()
                            .toList();
                    return new EscalationStep(names, level.after(), level.every());
                })
                .toList();
        return List.of(new Row(List.of(), steps, delay, since, hasNoOwner));
    }

    private static EscalationStep step(List<String> names, int afterMinutes, int everyMinutes) {
        return new EscalationStep(names, Duration.ofMinutes(afterMinutes), Duration.ofMinutes(everyMinutes));
    }

    /** Where nobody can be reached at first or by a step, the names of the next step are due at that time already. */
    private List<Row> relieved(List<Row> rows) {
        List<String> first = rows.stream().flatMap(row -> row.names().stream()).toList();
        return rows.stream()
                .map(row -> {
                    List<EscalationStep> steps = new ArrayList<>(row.steps());
                    Duration deserted = recipients.leadOnlyToUnreachable(first, now) ? Duration.ZERO : null;
                    for (EscalationStep step : row.steps()) {
                        if (deserted != null) {
                            List<String> further = step.to().stream()
                                    .filter(name -> !first.contains(name))
                                    .toList();
                            steps.add(new EscalationStep(further, deserted, Duration.ZERO));
                        }
                        boolean fails = recipients.leadOnlyToUnreachable(step.to(), now);
                        deserted = !fails ? null : deserted == null ? step.after() : deserted;
                    }
                    return new Row(row.names(), steps, row.delay(), row.opened(), row.fallback());
                })
                .toList();
    }

    /** Null if no route of the alert has a group. */
    Group group(Alert alert) {
        Set<Route> routes = recipients.grouped(alert, session.concluded().grouped(alert.id()), now);
        Map<String, Duration> waits = new HashMap<>();
        routes.forEach(route -> waits.merge(
                route.receiver(), route.grouping(), (one, other) -> one.compareTo(other) < 0 ? one : other));
        session.concluded().targets(alert.id()).stream()
                .filter(row -> row.groupWait().isZero())
                .forEach(row -> waits.keySet()
                        .removeAll(recipients.of(alert, row.receivers(), now).keySet()));
        String labels =
                routes.stream().map(Route::group).max(Comparator.naturalOrder()).orElse("");
        return waits.isEmpty() ? null : new Group(GroupKey.of(alert, labels), waits);
    }

    /**
     * Whom the names in some rows stand for.
     *
     * @param asked the names to which a colleague has just passed the alert, and for which quiet hours do not count
     */
    Map<String, Addressee> people(Alert alert, List<Row> rows, boolean reminds, Collection<String> asked) {
        Map<String, Addressee> people = new LinkedHashMap<>();
        for (Row row : rows) {
            Stream.concat(row.names().stream(), row.steps().stream().flatMap(step -> step.to().stream()))
                    .forEach(name ->
                            people.computeIfAbsent(name, _ -> addressee(alert, name, reminds, asked.contains(name))));
        }
        return people;
    }

    private Addressee addressee(Alert alert, String name, boolean reminds, boolean isAsked) {
        Map<String, Duration> intervals =
                reminds ? recipients.intervals(alert, alert.severity(), List.of(name), now) : Map.of();
        List<Addressee.Method> methods = recipients.of(alert, List.of(name), now).entrySet().stream()
                .map(one -> new Addressee.Method(
                        one.getKey(),
                        one.getValue(),
                        intervals.getOrDefault(one.getKey(), Duration.ZERO),
                        isAsked
                                ? null
                                : quietUntil(alert, one.getKey(), one.getKey().equals(name))))
                .toList();
        return new Addressee(
                recipients.isOnCall(name) ? recipients.person(name, alert.severity(), now) : null,
                methods,
                recipients.failingContacts().keySet().stream()
                        .filter(person -> recipients.misses(person, alert.severity()))
                        .collect(java.util.stream.Collectors.toSet()));
    }

    private Instant quietUntil(Alert alert, String receiver, boolean isNamed) {
        QuietHours hours = alert.severity() == Severity.CRITICAL ? null : recipients.quietHours(receiver, isNamed);
        return hours == null || hours.passUnknownImpact() && UnknownImpact.of(alert) ? null : hours.endAfter(now);
    }
}
