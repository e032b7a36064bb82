package io.tocsin.night;

import static io.tocsin.night.ThreePromises.PATIENCE;

import io.tocsin.model.Suppression;
import io.tocsin.night.Manual.Route;
import io.tocsin.night.Transcript.History;
import io.tocsin.night.Transcript.Message;
import io.tocsin.tracking.ChangeKind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A critical problem escalates until somebody responds, also if it or its cause comes and goes. Steps count from the first alert of an
 * {@linkplain Episodes episode}, and one that falls due while the readings are normal waits for the next bad reading. So a service that
 * is down for four minutes in every five reaches a step {@code after 10m}. {@link ReturnsWakeNobodyElse} has the other direction.
 */
final class ReturningProblemsEscalate implements Invariant {
    /** The seconds of bad readings that a step may be late if nothing can be the cause of its alert. */
    private static final int AT_ONCE = 3;

    @Override
    public Optional<Violation> check(Manual manual) {
        return manual.transcript.alerts.values().stream()
                .filter(alert -> alert.isEverCritical() && manual.episodes.first(alert) == alert)
                .flatMap(alert -> new Check(manual, manual.episodes.of(alert)).missedStep().stream())
                .findFirst()
                .or(() -> refusedPass(manual));
    }

    /** A flapping alert can be passed on like any other, which is to anybody who can be reached. */
    private static Optional<Violation> refusedPass(Manual manual) {
        return manual.transcript.refusedPasses.stream()
                .filter(pass -> pass.alert().flaps(pass.at())
                        && pass.alert().isCritical(pass.at())
                        && manual.readings.isBad(pass.alert(), pass.at())
                        && !pass.by().equals(pass.to())
                        && !manual.isUnreachable(pass.to(), new Span(pass.at(), pass.at()))
                        && manual.transcript.passedOn.stream()
                                .noneMatch(other -> Math.abs(other.at() - pass.at()) <= 15))
                .map(pass -> Violation.missing(
                        "a flapping alert cannot be passed on",
                        pass.toString(),
                        pass.to(),
                        new Span(pass.at(), pass.at())))
                .findFirst();
    }

    /** One name of one step, and when it is due. */
    private record Call(Route route, Row.Step step, String name, int due) {}

    private static final class Check {
        private final Manual manual;
        private final Acknowledgements acknowledgements;
        private final List<History> episode;

        /** All alerts that may stand for those of the episode. */
        private final List<History> causes;

        /** The messages that ask somebody to act on the episode, as itself, as a cause or as the leader of that. */
        private final List<Message> calls;

        private NavigableSet<Integer> handOvers;

        /** When the steps of each route began to count, at the latest. */
        private final Map<Route, Integer> since = new HashMap<>();

        /** The seconds for which each call has been due while it could be made. */
        private final Map<Call, Integer> overdue = new HashMap<>();

        Check(Manual manual, List<History> episode) {
            this.manual = manual;
            this.acknowledgements = manual.responses;
            this.episode = episode;
            this.causes = manual.transcript.alerts.values().stream()
                    .filter(cause -> cause.isEverCritical() && manual.mayCause(cause, episode.get(0)))
                    .toList();
            this.calls = manual.deliveries.attempts().stream()
                    .filter(one -> one.calls()
                            && (episode.contains(one.alert()) || causes.contains(one.alert()) || leadsItsCause(one)))
                    .toList();
        }

        /** Whether a message is about the leader of the group that a cause of the episode follows, and so escalates for both. */
        private boolean leadsItsCause(Message call) {
            return causes.stream()
                    .anyMatch(cause -> cause.isOpen(call.decidedAt())
                            && manual.mayShareAFault(call.alert(), cause)
                            && manual.transcript.speaker(cause, call.decidedAt()) == call.alert());
        }

        Optional<Violation> missedStep() {
            if (!comesAndGoes()) {
                return Optional.empty();
            }
            handOvers = findHandOvers();
            int first = episode.get(0).firedAt;
            List<Object> circumstances = List.of();
            Integer at = null;
            for (int next : manual.closeMoments(first, episode.get(episode.size() - 1).endedAt)) {
                if (at != null) {
                    History alert = alertAt(at);
                    List<Object> now = circumstances(at);
                    if (!now.equals(circumstances) || isInterrupted(alert, at)) {
                        since.clear();
                    }
                    circumstances = now;
                    Set<Route> routes = manual.standing(alert, at).routes();
                    since.keySet().retainAll(routes);
                    Optional<Violation> missed = !isInterrupted(alert, at) && canCall(alert, at)
                            ? pass(routes, new Span(at, next))
                            : Optional.empty();
                    if (missed.isPresent()) {
                        return missed;
                    }
                }
                at = next;
            }
            return Optional.empty();
        }

        /** A steady problem is left to {@link AnswersStopTheirOwn}, as are a group, which escalates once for all its alerts, and the special escalation of a lost quorum under a cause. */
        private boolean comesAndGoes() {
            if (episode.get(0).type().equals("quorum_lost") && !causes.isEmpty()
                    || episode.stream().anyMatch(manual::mayBeInAGroup)) {
                return false;
            }
            return episode.size() > 1
                    || episode.get(0).everFlaps()
                    || causes.stream().anyMatch(cause -> cause.everFlaps() || manual.episodes.first(cause) != cause);
        }

        /** The open alert, or between two returns the one that has ended. */
        private History alertAt(int at) {
            return episode.stream()
                    .filter(one -> one.firedAt <= at)
                    .reduce((earlier, later) -> later)
                    .orElseThrow();
        }

        private boolean isInterrupted(History alert, int at) {
            return !alert.isCritical(at)
                    || manual.standing(alert, at).possiblySilenced()
                    || manual.transcript.pressedSilences.stream().anyMatch(pressed -> pressed.matches(alert, at))
                    || acknowledgements.mayCover(alert, at)
                    || causes.stream()
                            .anyMatch(cause -> cause.isOpen(at)
                                    && manual.standing(cause, at).possiblySilenced());
        }

        /**
         * Steps may count anew when this changes: when the episode of a cause begins, first returns or ends, or gets other routes. The
         * further returns of a cause change nothing.
         */
        private List<Object> circumstances(int at) {
            List<Object> all = new ArrayList<>();
            for (History cause : causes) {
                if (manual.episodes.first(cause) == cause && cause.firedAt <= at) {
                    List<History> returns = manual.episodes.of(cause);
                    long firings = returns.stream()
                            .flatMap(one -> one.revisions.stream())
                            .filter(one -> one.change() == ChangeKind.FIRED)
                            .filter(one -> episode.get(0).firedAt < one.at() && one.at() <= at)
                            .count();
                    boolean over = returns.get(returns.size() - 1).endedAt <= at;
                    all.add(
                            over
                                    ? cause
                                    : List.of(
                                            cause,
                                            Math.min(2, firings),
                                            wasReleased(cause, at),
                                            manual.standing(cause, at).possibleRoutes()));
                }
            }
            all.add(handOvers.headSet(at, true).size());
            all.add(hasOnlyBeenAConsequence(at));
            return all;
        }

        /** An alert that a cause has held back from its start to its end leaves no escalation of its own to the next one. */
        private boolean hasOnlyBeenAConsequence(int at) {
            return episode.stream()
                    .filter(one -> one.firedAt <= at)
                    .allMatch(one -> Suppression.isConsequence(one.at(one.firedAt))
                            && calls.stream().noneMatch(call -> call.alert() == one));
        }

        /**
         * When a cause releases another critical alert of the same team, which then calls that team for itself, or this one after it has held it
         * back for longer than an escalation waits.
         */
        private NavigableSet<Integer> findHandOvers() {
            NavigableSet<Integer> times = new TreeSet<>();
            for (Message call : manual.transcript.messages) {
                History other = call.alert();
                int at = call.decidedAt();
                if (NobodyElseIsNotified.isRelease(call)
                        && other.isCritical(at)
                        && !episode.contains(other)
                        && causes.stream().anyMatch(cause -> manual.mayCause(cause, other))
                        && !Collections.disjoint(
                                manual.standing(other, at).routes(),
                                manual.standing(episode.get(0), at).routes())) {
                    times.add(at);
                }
                if (NobodyElseIsNotified.isRelease(call) && episode.contains(other) && wasHeldBackForLong(other, at)) {
                    times.add(at);
                }
            }
            return times;
        }

        private boolean wasHeldBackForLong(History alert, int at) {
            int from = at - 15 * Span.MINUTE - 1;
            return alert.isOpen(from)
                    && Suppression.isConsequence(alert.at(from))
                    && alert.revisions.stream()
                            .filter(one -> from < one.at() && one.at() < at)
                            .allMatch(one -> Suppression.isConsequence(one.alert()));
        }

        private boolean wasReleased(History cause, int at) {
            return calls.stream()
                    .anyMatch(one -> episode.contains(one.alert())
                            && NobodyElseIsNotified.isRelease(one)
                            && !hasOnlyWaited(one.alert(), one.decidedAt())
                            && cause.firedAt < one.at()
                            && one.at() <= at);
        }

        /** The end of a silence, or of the wait for a pending cause, is not the first release by a cause. */
        private static boolean hasOnlyWaited(History alert, int at) {
            return alert.revisions.stream()
                    .filter(one -> one.at() < at && one.alert().suppression() != null)
                    .map(one -> one.alert().suppression().kind())
                    .noneMatch(kind -> kind == Suppression.Kind.CONSEQUENCE || kind == Suppression.Kind.FLAPPING);
        }

        /** Whether the problem is there, and each cause either calls for it or has been normal for long enough. */
        private boolean canCall(History alert, int at) {
            return manual.readings.isBad(alert, at)
                    && causes.stream()
                            .filter(cause -> FlappingCausesHideNothing.mayExplain(manual, cause, alert, at))
                            .allMatch(cause -> manual.readings.isBad(cause, at)
                                    && cause.isCritical(at)
                                    && !manual.hidesFromItsTeam(cause, alert));
        }

        /** Lets some seconds pass in which steps can be taken. */
        private Optional<Violation> pass(Set<Route> routes, Span seconds) {
            for (Route route : routes) {
                since.putIfAbsent(route, seconds.from() + route.delay());
                // a delay does not end while the readings are normal
                if (route.delay() > 0
                        && since.get(route) < seconds.from()
                        && !manual.readings.isBad(alertAt(since.get(route)), since.get(route))) {
                    since.put(route, seconds.from());
                }
                for (Row.Step step : route.steps()) {
                    for (String name : step.to()) {
                        Call call = new Call(route, step, name, due(route, step, name, seconds.from()));
                        int late = seconds.until() - Math.max(seconds.from(), call.due);
                        if (late > 0 && overdue.merge(call, late, Integer::sum) > patience()) {
                            String text =
                                    episode.get(0) + " is back, and " + name + " is not called by \"" + step + "\"";
                            return Optional.of(Violation.missing(
                                    "a returning problem misses a step",
                                    text,
                                    name,
                                    new Span(call.due, seconds.until())));
                        }
                    }
                }
            }
            return Optional.empty();
        }

        /** A pending cause is in no transcript, and holds a critical alert back for a while. */
        private int patience() {
            History alert = episode.get(0);
            boolean alone = causes.isEmpty()
                    && !SiteRules.isConsequence(alert.type())
                    && manual.night.installation().nodes().stream()
                            .map(Installation.Node::name)
                            .filter(manual.night::isEverLost)
                            .allMatch(node ->
                                    node.equals(alert.node()) == alert.type().equals("node_failure"));
            return alone ? AT_ONCE : PATIENCE;
        }

        /** When the next call of a step to a name is due; {@link Span#NEVER} if none is. */
        private int due(Route route, Row.Step step, String name, int at) {
            int start = since.get(route);
            if (at + Scrapes.INTERVAL < start + step.after()) {
                return start + step.after();
            }
            int first = Math.max(start + step.after(), afterPreviousLevel(route, step, at));
            Message last = null;
            for (Message call : calls) {
                if (call.at() <= at
                        && manual.wentTo(call, name)
                        && (manual.mayBeStep(call, episode.get(0), step)
                                || AnswersStopTheirOwn.isTakenWithALaterStep(manual, call, route, step)
                                || causes.contains(call.alert())
                                        && AnswersStopTheirOwn.isOnTheClockOfItsTeam(manual, call, step))) {
                    last = call;
                }
            }
            if (!manual.isAlwaysStaffed(name) || last != null && step.every() == 0) {
                return Span.NEVER;
            }
            int every = manual.longestInterval(alertAt(at), step, name, at);
            return last == null ? first : Math.max(first, Math.max(last.at(), start) + every);
        }

        /** A level of the default escalation counts from the previous one, which may have waited for a bad reading. */
        private int afterPreviousLevel(Route route, Row.Step step, int at) {
            Row.Step previous = route.steps().get(0);
            if (!route.shippedSteps() || step == previous) {
                return 0;
            }
            return calls.stream()
                    .filter(call -> previous.to().stream().anyMatch(name -> manual.wentTo(call, name)))
                    .mapToInt(Message::at)
                    .filter(taken -> since.get(route) + previous.after() <= taken && taken <= at)
                    .map(taken -> taken + step.after() - previous.after())
                    .findFirst()
                    .orElse(0);
        }
    }
}
