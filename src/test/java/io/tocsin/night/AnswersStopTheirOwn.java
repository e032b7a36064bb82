package io.tocsin.night;

import io.tocsin.model.Suppression;
import io.tocsin.night.Manual.Route;
import io.tocsin.night.Transcript.History;
import io.tocsin.night.Transcript.Message;
import io.tocsin.tracking.ChangeKind;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * An acknowledgement stops what it covers and nothing else: nothing that it covers escalates, and the steps of every other
 * critical problem go on, each in its time.
 */
final class AnswersStopTheirOwn implements Invariant {

    @Override
    public Optional<Violation> check(Manual manual) {
        Acknowledgements acknowledgements = manual.responses;
        return manual.transcript.messages.stream()
                .filter(call -> (call.change() == ChangeKind.ESCALATED || call.reminds())
                        && isCovered(manual, acknowledgements, call))
                .map(call -> Violation.unwanted("an acknowledged alert escalates", call))
                .findFirst()
                .or(() -> Stream.concat(Problem.of(manual.night).stream(), Problem.ofSeveralServers(manual))
                        .flatMap(problem -> missedStep(manual, acknowledgements, problem).stream())
                        .findFirst());
    }

    private static boolean isCovered(Manual manual, Acknowledgements acknowledgements, Message call) {
        if (manual.transcript.acknowledgements.isEmpty() || NobodyElseIsNotified.wasAskedFor(manual, call)) {
            return false;
        }
        List<NobodyElseIsNotified.Reason> reasons = NobodyElseIsNotified.reasons(manual, call);
        return !reasons.isEmpty()
                && reasons.stream()
                        .allMatch(
                                reason -> acknowledgements.covers(call.alert(), reason.concerned(), call.decidedAt()));
    }

    private static Optional<Violation> missedStep(Manual manual, Acknowledgements acknowledgements, Problem problem) {
        Map<Route, Integer> runningSince = Map.of();
        History alert = null;
        History speaker = null;
        Map<History, List<Object>> causes = Map.of();
        Map<List<Object>, Span> owed = new HashMap<>();
        for (int at : manual.moments(problem.span().from(), problem.span().until())) {
            for (Map.Entry<Route, Integer> route : runningSince.entrySet()) {
                for (Row.Step step : route.getKey().steps()) {
                    for (String name : step.to()) {
                        // a call can only move the next one further away, so nothing is missed before that is due
                        List<Object> call = List.of(alert, step, name, route.getValue());
                        if (owed.containsKey(call) && owed.get(call).until() >= at
                                || at < route.getValue() + step.after()) {
                            continue;
                        }
                        Span due = due(manual, alert, route.getKey(), step, name, route.getValue(), at);
                        owed.put(call, due == null ? new Span(at, Span.NEVER) : due);
                        if (due != null && due.until() < at) {
                            String text = problem.name() + ", and " + name + " is not called by \"" + step + "\"";
                            return Optional.of(Violation.missing("a step is missed", text, name, due));
                        }
                    }
                }
            }
            History now = problem.alert(manual.transcript, at);
            Map<History, List<Object>> causesNow = new HashMap<>();
            for (History cause : now == null ? List.<History>of() : mayEscalateFor(manual, now, at)) {
                Manual.Standing standing = manual.standing(cause, at);
                causesNow.put(
                        cause,
                        List.of(
                                standing.possibleRoutes(),
                                standing.possiblySilenced(),
                                cause.isOpen(at),
                                cause.isCritical(at)));
            }
            History speakerNow = now == null ? null : manual.transcript.speaker(now, at);
            Map<Route, Integer> running = new HashMap<>();
            if (now != null && escalates(manual, acknowledgements, now, causesNow.keySet(), at)) {
                boolean released = now == alert && isReleased(now, at);
                boolean goesOn = now == alert
                        && !released
                        && !pagesAfterARepair(manual, now, at)
                        && (causesNow.equals(causes)
                                || speakerNow == speaker && Objects.equals(causesNow.get(speaker), causes.get(speaker))
                                || changesItsCause(manual, now, speaker, speakerNow, at));
                for (Route route : manual.standing(now, at).routes()) {
                    // a cause that is released starts from level 0, and with it the steps that it takes for its
                    // consequences
                    boolean restarts = isReleased(speakerNow, at) && hasStepsOf(manual, speakerNow, route, at);
                    int start = goesOn && !restarts && runningSince.containsKey(route)
                            ? runningSince.get(route)
                            : at + route.delay();
                    // a group escalates by the steps of its leader, and a cause by its own where it has the same ones
                    boolean follows = speakerNow != speaker
                            && speakerNow != now
                            && (!manual.mayCause(speakerNow, now)
                                    || (speaker == now || leadsUntilItsRepair(manual, speaker, now, at))
                                            && hasStepsOf(manual, speakerNow, route, at));
                    running.put(route, follows ? Math.max(start, speakerNow.firedAt + route.delay()) : start);
                }
            }
            runningSince = running;
            alert = now;
            speaker = speakerNow;
            causes = causesNow;
        }
        return Optional.empty();
    }

    private static boolean isReleased(History alert, int at) {
        return Suppression.isConsequence(alert.at(at - 1)) && alert.at(at).suppression() == null;
    }

    /**
     * Whether a cause of another team takes over from the alert itself or from another such cause, which keeps the times of its steps.
     * They count again when it is released, when a silence of its cause ends, and when the route of its cause changes.
     */
    private static boolean changesItsCause(Manual manual, History alert, History former, History cause, int at) {
        Set<Route> routes = manual.standing(alert, at).routes();
        return former != cause
                && cause != alert
                && (former != alert || !manual.standing(cause, at - 1).possiblySilenced())
                && (former == alert ? Stream.of(cause) : Stream.of(former, cause))
                        .allMatch(one -> manual.mayCause(one, alert)
                                && one.isOpen(at)
                                && Collections.disjoint(manual.standing(one, at).possibleRoutes(), routes));
    }

    /** By itself an alert would start from level 0 after that repair, so the steps of its next leader come no later. */
    private static boolean leadsUntilItsRepair(Manual manual, History leader, History alert, int at) {
        return leader != null && !manual.mayCause(leader, alert) && leader.endedAt <= at + Span.MINUTE;
    }

    private static boolean hasStepsOf(Manual manual, History cause, Route route, int at) {
        return manual.standing(cause, at).possibleRoutes().stream()
                .anyMatch(own -> own.equals(route) || own.shippedSteps() && route.shippedSteps());
    }

    /** What outlasts the repair of its group pages again from level 0, within the resolve delay of the repaired alert or the wait after it. */
    private static boolean pagesAfterARepair(Manual manual, History alert, int at) {
        return manual.transcript.alerts.values().stream()
                        .anyMatch(other -> at < other.endedAt
                                        && other.endedAt <= at + Span.MINUTE
                                        && manual.mayShareAFault(other, alert)
                                || Exemptions.waitsAfter(manual, other, alert, at))
                && manual.planned().stream()
                        .anyMatch(one -> one.alert() == alert && one.at() == at && NobodyElseIsNotified.isRelease(one));
    }

    /** The causes of an alert, and the others of its group, also while it waits after their repair. */
    private static List<History> mayEscalateFor(Manual manual, History alert, int at) {
        return Stream.concat(
                        manual.causes(alert, at).stream(),
                        manual.transcript.alerts.values().stream()
                                .filter(other -> other.isOpen(at) && manual.mayShareAFault(other, alert)
                                        || Exemptions.waitsAfter(manual, other, alert, at)))
                .toList();
    }

    /** An alert that flaps, or whose cause does, is left to {@link ReturningProblemsEscalate}. */
    private static boolean escalates(
            Manual manual, Acknowledgements acknowledgements, History alert, Set<History> causes, int at) {
        return !Exemptions.apply(manual, alert, at)
                && !acknowledgements.mayCover(alert, at)
                && !alert.flaps(at)
                && causes.stream().noneMatch(cause -> cause.flaps(at));
    }

    /** When the next call of a step to a name is due; null if none is. */
    private static Span due(Manual manual, History alert, Route route, Row.Step step, String name, int since, int at) {
        if (!manual.isAlwaysStaffed(name)
                || step.every() == 0 && isLeftToTheDefaultRouting(manual, alert, route, new Span(since, at))) {
            return null;
        }
        List<History> episode = manual.episodes.of(alert);
        int last = -1;
        boolean asCause = false;
        for (Message call : manual.deliveries.attempts()) {
            if (call.at() < at
                    // the steps of a row run again when its hours do
                    && (route.hours() == null
                            || route.shippedSteps()
                            || call.at() >= route.hours().from())
                    && call.calls()
                    && (manual.wentTo(call, name) || standsInForAWarning(manual, call, name, alert, route))
                    && (episode.contains(call.alert())
                            || manual.mayCause(call.alert(), alert) && call.alert().endedAt > episode.get(0).firedAt
                            || Exemptions.withStandIns(manual, alert, Math.max(call.at(), alert.firedAt)).stream()
                                            .anyMatch(one -> manual.mayShareAFault(call.alert(), one))
                                    && call.alert().endedAt > alert.firedAt)
                    && (manual.mayBeStep(call, alert, step)
                            || isOnTheClockOfItsTeam(manual, call, step)
                            || isNextStep(alert, route, step, call.decidedAt())
                                    && isStepOfANewCause(manual, call, alert)
                            || isTakenWithALaterStep(manual, call, route, step))) {
                last = call.at();
                asCause = !episode.contains(call.alert());
            }
        }
        if (last >= 0 && step.every() == 0) {
            return null;
        }
        // the shipped escalation of the cause stands for that of a lost quorum, which calls the same people
        boolean nextOfQuorum = step.to().stream().allMatch(one -> Manual.rotaOfNext(one) != null);
        int ofCause = step.after() == 0 || nextOfQuorum ? 15 * Span.MINUTE : 0;
        int every = asCause ? Math.max(manual.longestInterval(alert, step, name, at), ofCause) : step.every();
        int first = nextOfQuorum && !manual.causes(alert, since).isEmpty() ? ofCause : step.after();
        int from = last < 0 ? since + first : Math.max(last + every, since + Math.max(step.after(), every));
        return new Span(Math.max(since, last + 1), from + ThreePromises.PATIENCE);
    }

    /**
     * A step whose people cannot be reached is taken at once on the way to a later one or to the default rules, and is one message with
     * the first page.
     */
    static boolean isTakenWithALaterStep(Manual manual, Message call, Route route, Row.Step step) {
        // a phone that works again shows that only by taking this very message
        Predicate<String> isUnreachable = person -> Stream.of(call.decidedAt(), call.decidedAt() - 1)
                .anyMatch(at -> manual.isUnreachable(person, new Span(at, at)));
        List<String> people = step.to().stream()
                .flatMap(name -> manual.members(name).stream())
                .toList();
        Stream<String> laterNames = route.steps().stream()
                .filter(later -> later.after() > step.after())
                .flatMap(later -> later.to().stream());
        boolean reachesNobody = route.names().stream()
                .flatMap(name -> manual.members(name).stream())
                .allMatch(isUnreachable);
        Stream<String> defaults = defaultNames(manual, call.alert(), call.decidedAt());
        return people.contains(Installation.person(call.receiver()))
                && people.stream().allMatch(isUnreachable)
                && Stream.concat(laterNames, reachesNobody ? defaults : Stream.empty())
                        .filter(name -> !step.to().contains(name))
                        .anyMatch(name -> manual.deliveries.attempts().stream()
                                .anyMatch(one -> one.alert() == call.alert()
                                        && one.decidedAt() == call.decidedAt()
                                        && manual.wentTo(one, name)));
    }

    /** Whether nobody of a row can be reached in a span, and the default routing was paged in their place by its beginning. */
    private static boolean isLeftToTheDefaultRouting(Manual manual, History alert, Route route, Span span) {
        List<String> people = route.names().stream()
                .flatMap(name -> manual.members(name).stream())
                .toList();
        return !people.isEmpty()
                && !route.shippedSteps()
                && people.stream().allMatch(person -> manual.isUnreachable(person, span))
                && manual.deliveries.attempts().stream()
                        .filter(call -> call.at() <= span.from() + ThreePromises.PATIENCE)
                        .filter(call -> call.alert() == alert || manual.mayCause(call.alert(), alert))
                        .filter(call -> call.alert().isOpen(span.from()))
                        .anyMatch(call ->
                                defaultNames(manual, alert, span.from()).anyMatch(name -> manual.wentTo(call, name)));
    }

    /** Who stands in for a row that reaches nobody. Beside a channel, the default routing applies without its escalation. */
    private static Stream<String> defaultNames(Manual manual, History alert, int at) {
        boolean hasChannel = manual.standing(alert, at).routes().stream()
                .flatMap(one -> one.receivers().stream())
                .anyMatch(name -> name.endsWith("-chat") || name.equals("noc"));
        return hasChannel ? Stream.of("oncall", "pagerduty") : Stream.of("oncall");
    }

    /**
     * A critical alert also tries a phone that has failed, but a warning goes to the next person of the rota alone. That takes the step for a
     * cause which gets the row of this warning only later.
     */
    private static boolean standsInForAWarning(Manual manual, Message call, String name, History alert, Route route) {
        Span then = new Span(call.decidedAt(), call.decidedAt());
        return call.alert() == alert
                && call.isCritical()
                && !manual.standing(alert, call.decidedAt()).possibleRoutes().contains(route)
                && manual.members(name).contains(Installation.person(call.receiver()))
                && manual.members(name).stream()
                        .anyMatch(person -> manual.leadsTo(name, Installation.phone(person), call.decidedAt())
                                && manual.isUnreachable(person, then));
    }

    private static boolean isNextStep(History alert, Route route, Row.Step step, int at) {
        long taken = alert.revisions.stream()
                .filter(one -> one.change() == ChangeKind.ESCALATED && one.at() < at)
                .count();
        return route.steps().indexOf(step) == 0 || route.steps().indexOf(step) == taken;
    }

    /** A cause that escalates as it fires sends one message for both. As any of its steps, that stands for the next one of a team. */
    private static boolean isStepOfANewCause(Manual manual, Message call, History alert) {
        return manual.mayCause(call.alert(), alert)
                && call.decidedAt() == call.alert().firedAt
                && call.alert().revisions.stream()
                        .anyMatch(one -> one.change() == ChangeKind.ESCALATED && one.at() == call.decidedAt());
    }

    /** A step that a team has reached under another alert goes out with the news of its present cause. */
    static boolean isOnTheClockOfItsTeam(Manual manual, Message call, Row.Step step) {
        return NobodyElseIsNotified.reasons(manual, call).stream().anyMatch(reason -> step.equals(reason.step()));
    }
}
