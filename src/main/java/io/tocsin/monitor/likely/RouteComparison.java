package io.tocsin.monitor.likely;

import io.tocsin.evaluate.AlertConclusions;
import io.tocsin.evaluate.SessionView;
import io.tocsin.evaluate.routes.RowRouting;
import io.tocsin.evaluate.routes.RowTarget;
import io.tocsin.model.Route;
import io.tocsin.monitor.escalation.RowDelays;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.StoredAlert;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Compares the routes of two open alerts: whom they notify, to whom they escalate, and when. */
public final class RouteComparison {
    /** Up to this {@code group_wait}, all routes count alike. */
    private static final Duration USUAL_GROUP_WAIT = Duration.ofSeconds(30);

    private final SessionView session;
    private final RowDelays delays;
    private final Supplier<Recipients> recipients;

    /** For the alerts of one cluster. */
    public RouteComparison(SessionView session, RowDelays delays, Supplier<Recipients> recipients) {
        this.session = session;
        this.delays = delays;
        this.recipients = recipients;
    }

    /**
     * A name that a route notifies.
     *
     * @param after how long after the alert has fired
     * @param every the time between repetitions; zero for none
     */
    private record Call(String name, boolean isStep, Duration after, Duration every) {
        boolean includes(Call other) {
            return name.equals(other.name)
                    && isStep == other.isStep
                    && after.compareTo(other.after) <= 0
                    && (other.every.isZero() || !every.isZero() && every.compareTo(other.every) <= 0);
        }
    }

    /** Whether the route of one alert has all receivers and steps of another, and none of them later. */
    boolean includes(StoredAlert wider, StoredAlert other) {
        List<Call> calls = calls(wider);
        // what it has escalated to is no longer among the next steps of the rules
        add(calls, wider, wider.tracking().escalatedTo(), true, Duration.ZERO, Duration.ZERO);
        if (wider.alert().acknowledged()
                && wider.alert().severity().compareTo(other.alert().severity()) >= 0
                && session.concluded().keepsShippedEscalation(wider.alert().id())) {
            // the rules name no next step for it, but it had the same default escalation as the other has
            session.concluded().escalationRules(other.alert().id()).forEach((step, rule) -> {
                if (session.concluded().isFallback(rule)) {
                    add(calls, wider, step.to(), true, step.after(), Duration.ZERO);
                }
            });
        }
        List<Call> needed = calls(other);
        addRuleSteps(needed, other, other);
        // a leader takes on the steps of its followers, with its own labels; that of a warning must not become a page
        boolean isMoreSevere = wider.alert().severity().compareTo(other.alert().severity()) > 0;
        addRuleSteps(calls, isMoreSevere ? wider : other, wider);
        return groupWait(wider).compareTo(groupWait(other)) <= 0
                && needed.stream().allMatch(call -> calls.stream().anyMatch(one -> one.includes(call)));
    }

    /** Whether the route of an alert has anybody but the log. One that is routed to {@code nobody} can page for no other. */
    boolean notifiesSomebody(StoredAlert life) {
        return !calls(life).isEmpty();
    }

    /** Whether the route of an alert notifies one of some names, at once or in a step. */
    boolean hasOneOf(StoredAlert life, Collection<String> names) {
        return calls(life).stream().map(Call::name).anyMatch(names::contains);
    }

    private List<Call> calls(StoredAlert life) {
        String id = life.alert().id();
        AlertConclusions concluded = session.concluded();
        Map<String, Duration> rowDelays = new HashMap<>();
        List<Call> calls = new ArrayList<>();
        for (RowTarget row : concluded.targets(id)) {
            rowDelays.put(row.rule(), row.delay());
            row.steps()
                    .forEach(step ->
                            add(calls, life, step.to(), true, row.delay().plus(step.after()), step.every()));
        }
        Set<String> notified = delays.routes(life);
        concluded.eachRoute(id, (route, rule) -> {
            Duration after =
                    notified.contains(route.receiver()) ? Duration.ZERO : rowDelays.getOrDefault(rule, Duration.ZERO);
            add(calls, life, List.of(route.receiver()), false, after, Duration.ZERO);
        });
        concluded.escalations(id).forEach(one -> add(calls, life, one.to(), true, one.after(), Duration.ZERO));
        return calls;
    }

    private void addRuleSteps(List<Call> calls, StoredAlert life, StoredAlert takenBy) {
        for (RowTarget row : session.concluded().ruleSteps(life.alert().id())) {
            row.steps().forEach(step -> add(calls, takenBy, step.to(), true, step.after(), step.every()));
        }
    }

    /** The labels of an alert may choose the target of a receiver, so names are compared as they apply to each. */
    private void add(
            List<Call> calls,
            StoredAlert life,
            Collection<String> names,
            boolean isStep,
            Duration after,
            Duration every) {
        Stream.concat(
                        recipients.get().withoutPeople(life.alert(), names).stream(),
                        names.stream().filter(recipients.get()::isOnCall))
                .filter(name -> !name.equals(RowRouting.LOG))
                .forEach(name -> calls.add(new Call(name, isStep, after, every)));
    }

    private Duration groupWait(StoredAlert life) {
        return session.concluded().grouped(life.alert().id()).stream()
                .map(Route::grouping)
                .filter(one -> one.compareTo(USUAL_GROUP_WAIT) > 0)
                .max(Comparator.naturalOrder())
                .orElse(USUAL_GROUP_WAIT);
    }
}
