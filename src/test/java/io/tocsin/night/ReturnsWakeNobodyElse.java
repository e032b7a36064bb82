package io.tocsin.night;

import io.tocsin.night.Manual.Route;
import io.tocsin.night.Transcript.History;
import io.tocsin.night.Transcript.Message;
import io.tocsin.tracking.ChangeKind;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A problem that comes and goes wakes no more people than one that stays. Nothing escalates while its readings are normal, a return
 * repeats no step, and a flapping warning does not escalate. A response to the message of an earlier alert counts.
 *
 * <p>{@link NobodyElseIsNotified} counts steps from the beginning of an {@linkplain Episodes episode}. It therefore finds a step that is
 * taken for two short failures an hour apart, or after a response between two returns.
 */
final class ReturnsWakeNobodyElse implements Invariant {

    @Override
    public Optional<Violation> check(Manual manual) {
        for (Message call : manual.transcript.messages) {
            String kind = call.change() == ChangeKind.ESCALATED && !NobodyElseIsNotified.wasAskedFor(manual, call)
                    ? fault(manual, call)
                    : null;
            if (kind != null) {
                return Optional.of(Violation.unwanted(kind, call));
            }
        }
        return Optional.empty();
    }

    private static String fault(Manual manual, Message call) {
        History alert = call.alert();
        int at = call.decidedAt();
        if (manual.readings.normalFor(alert, manual.deliveries.isHandedOver(call) ? call.at() : at) > 0) {
            return "an alert escalates while its readings are normal";
        }
        if (alert.flaps(at - 1)
                && alert.flaps(at)
                && manual.withConsequences(alert, at).stream().noneMatch(History::isEverCritical)) {
            return "a flapping warning escalates";
        }
        return isOneTooMany(manual, call) ? "a return repeats a step" : null;
    }

    /** Whether a receiver has got more escalations than a steady problem would have sent it. */
    private static boolean isOneTooMany(Manual manual, Message call) {
        List<History> episode = manual.episodes.of(call.alert());
        History first = episode.get(0);
        int at = call.decidedAt();
        if (episode.size() == 1 && !first.everFlaps() || !isUndisturbed(manual, episode, at)) {
            return false;
        }
        long got = manual.transcript.messages.stream()
                .filter(one -> one.change() == ChangeKind.ESCALATED && one.decidedAt() <= at)
                .filter(one -> !NobodyElseIsNotified.isRelease(one) && !manual.deliveries.mayStandIn(one))
                .filter(one -> one.receiver().equals(call.receiver()) && episode.contains(one.alert()))
                .filter(one -> NobodyElseIsNotified.reasons(manual, one).stream()
                        .allMatch(reason -> reason.concerned() == one.alert()))
                .count();
        int due = 0;
        for (Route route : manual.standing(first, first.firedAt).possibleRoutes()) {
            for (Row.Step step : route.steps()) {
                int late = at - first.firedAt - step.after();
                if (late >= 0 && mayHear(manual, route, step, call.receiver())) {
                    due += step.every() == 0 ? 1 : 1 + late / step.every();
                }
            }
        }
        return got > due;
    }

    private static boolean mayHear(Manual manual, Route route, Row.Step step, String receiver) {
        return route.shippedSteps()
                || !manual.night.all(Event.Takeover.class).isEmpty()
                || step.to().stream().anyMatch(name -> standsIn(manual, name, receiver))
                || manual.isOn(Set.of(new Route(null, step.to(), List.of(), false, 0, 0)), receiver);
    }

    /** Whether a receiver may get the step of a lead who is away, as it belongs to that lead's rota. */
    private static boolean standsIn(Manual manual, String name, String receiver) {
        return manual.rotaOf(name).isEmpty()
                && manual.daysOff.isEverAway(name)
                && manual.members(DaysOffManual.rotaOf(name)).stream()
                        .map(Installation::phone)
                        .anyMatch(receiver::equals);
    }

    /** Whether nothing has happened to an episode that starts its steps again. */
    private static boolean isUndisturbed(Manual manual, List<History> episode, int until) {
        History first = episode.get(0);
        Set<Route> routes = manual.standing(first, first.firedAt).possibleRoutes();
        Acknowledgements acknowledgements = manual.responses;
        return manual.transcript.alerts.values().stream()
                        .noneMatch(cause ->
                                cause.firedAt <= until && cause.isEverCritical() && manual.mayCause(cause, first))
                && manual.transcript.passedOn.isEmpty()
                && manual.moments(first.firedAt, until).stream()
                        .allMatch(at -> episode.stream()
                                .filter(alert -> alert.firedAt <= at)
                                .allMatch(alert -> alert.isCritical(at)
                                        && !acknowledgements.mayCover(alert, at)
                                        && !manual.standing(alert, at).possiblySilenced()
                                        && manual.standing(alert, at)
                                                .possibleRoutes()
                                                .equals(routes)));
    }
}
