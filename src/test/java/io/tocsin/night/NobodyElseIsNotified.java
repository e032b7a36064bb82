package io.tocsin.night;

import io.tocsin.night.Manual.Route;
import io.tocsin.night.Transcript.History;
import io.tocsin.night.Transcript.Message;
import io.tocsin.tracking.ChangeKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Nobody is notified who is on none of the routes involved, and no alert or reminder goes out outside its row's hours. Each call
 * needs a reason: a row of the alert or of a consequence that applies at that time and names the receiver, in a step only once
 * that step is due. Nothing that is silenced calls anybody, and nobody is called twice for one reason.
 */
final class NobodyElseIsNotified implements Invariant {
    /**
     * Why a receiver may be called.
     *
     * @param concerned the alert whose route it is
     * @param step null if the route has it among its receivers
     */
    record Reason(History concerned, Route route, Row.Step step) {}

    @Override
    public Optional<Violation> check(Manual manual) {
        Optional<Violation> found = Optional.empty();
        for (Message message : manual.transcript.messages) {
            if (found.isEmpty() && message.shown()) {
                found = Optional.ofNullable(message.calls() ? wrongCall(manual, message) : wrongNews(manual, message))
                        .map(kind -> Violation.unwanted(kind, message));
            }
        }
        return found;
    }

    private static String wrongCall(Manual manual, Message call) {
        History alert = call.alert();
        if (isSilenced(manual, alert, call.decidedAt() - 1, call.decidedAt())
                || !manual.deliveries.isSlow(call) && isSilenced(manual, alert, call.at() - 6, call.at())) {
            return "a silenced alert calls";
        }
        if (wasAskedFor(manual, call) || wasAskedForAConsequence(manual, call) || manual.deliveries.mayStandIn(call)) {
            return null;
        }
        // the routes of an alert are known by the second, and not for a rise that is over within it
        if (call.change() == ChangeKind.RAISED && call.isCritical() && !alert.isCritical(call.decidedAt())) {
            return null;
        }
        List<Reason> reasons = reasons(manual, call);
        if (reasons.isEmpty() && call.change() == ChangeKind.ACK_EXPIRED && wasEscalatedTo(manual, call)) {
            return null;
        }
        if (reasons.isEmpty() && isStillInvolved(manual, call)) {
            return null;
        }
        if (reasons.isEmpty()) {
            return !isInvolved(manual, call, call.decidedAt())
                    ? "somebody off the route is called"
                    : "a call is not due";
        }
        return isRepeated(manual, call, reasons) ? "a call is repeated" : null;
    }

    /** A colleague to whom an alert was passed on is on its route from then on, and the route hears of that at once. */
    static boolean wasAskedFor(Manual manual, Message call) {
        return manual.transcript.passedOn.stream()
                .filter(request -> manual.passed(request).anyMatch(manual.episodes.of(call.alert())::contains)
                        && request.at() <= call.decidedAt())
                .anyMatch(request -> manual.wentTo(call, request.to())
                        || request.at() == call.decidedAt()
                                && (isInvolved(manual, call, request.at()) || wasEscalatedTo(manual, call)));
    }

    /** Such a colleague stays in the team when that alert, or a consequence of it, gets another cause. */
    private static boolean wasAskedForAConsequence(Manual manual, Message call) {
        return manual.transcript.passedOn.stream()
                .filter(request -> request.at() <= call.decidedAt() && manual.wentTo(call, request.to()))
                .flatMap(request -> manual.withConsequences(request.alert(), request.at()).stream())
                .flatMap(alert -> manual.episodes.of(alert).stream())
                .anyMatch(alert -> alert.isOpen(call.decidedAt()) && manual.mayCause(call.alert(), alert));
    }

    /** Whether a step has called a name that the shipped escalation or a present row has: it hears that no one works on it. */
    private static boolean wasEscalatedTo(Manual manual, Message expiry) {
        return manual.transcript.messages.stream()
                .filter(call -> call.alert() == expiry.alert()
                        && call.change() == ChangeKind.ESCALATED
                        && call.at() <= expiry.at())
                .flatMap(call -> reasons(manual, call).stream())
                .filter(reason -> reason.step() != null
                        && reason.step().to().stream().anyMatch(name -> manual.wentTo(expiry, name)))
                .anyMatch(reason -> reason.route().shippedSteps() || isInvolved(manual, expiry, expiry.decidedAt()));
    }

    /**
     * Whoever was called for an episode hears of its return, as of an expired acknowledgement: if the default escalation has called
     * them, or a present row has their name in any step.
     */
    private static boolean isStillInvolved(Manual manual, Message call) {
        return (call.decidedAt() == call.alert().firedAt || isRelease(call))
                && manual.transcript.messages.stream()
                        .filter(earlier -> earlier.calls()
                                && earlier.at() < call.at()
                                && manual.episodes.first(earlier.alert()) == manual.episodes.first(call.alert()))
                        .flatMap(earlier -> reasons(manual, earlier).stream())
                        .anyMatch(reason -> reason.step() != null
                                && reason.step().to().stream().anyMatch(name -> manual.wentTo(call, name))
                                && (reason.route().shippedSteps() || isInvolved(manual, call, call.decidedAt())));
    }

    /** An acknowledgement or an end may go at any hour to whoever is or was involved. */
    private static String wrongNews(Manual manual, Message news) {
        boolean called = Stream.concat(manual.transcript.messages.stream(), manual.transcript.refusals.stream())
                .anyMatch(call -> (call.calls() || call != news && call.sent().isQuiet())
                        && call.at() <= news.at()
                        && call.receiver().equals(news.receiver())
                        && (call.thread().equals(news.thread()) || manual.mayCause(news.alert(), call.alert())));
        return called
                        || wasAwaited(manual, news)
                        || manual.deliveries.mayStandIn(news)
                        || manual.moments(news.alert().firedAt, news.at()).stream()
                                .anyMatch(at -> isInvolved(manual, news, at))
                ? null
                : "somebody off the route is informed";
    }

    /** Whoever has read that an alert is not back yet is told of its end. An incident has no room for that line. */
    private static boolean wasAwaited(Manual manual, Message end) {
        return end.change() == ChangeKind.RESOLVED
                && !Installation.isPager(end.receiver())
                && manual.deliveries.attempts().stream()
                        .filter(one -> one.receiver().equals(end.receiver()) && one.alert() != end.alert())
                        .filter(one -> end.alert().firedAt <= one.decidedAt() && one.decidedAt() <= end.decidedAt())
                        .anyMatch(one -> one.saysStillFails(end.alert()));
    }

    private static boolean isSilenced(Manual manual, History alert, int first, int last) {
        return manual.moments(first, last).stream()
                .allMatch(at -> manual.standing(alert, at).silenced());
    }

    private static boolean isInvolved(Manual manual, Message message, int at) {
        return manual.withConsequences(message.alert(), at).stream()
                .anyMatch(one -> manual.mayBeOnRoute(message.receiver(), one, at));
    }

    /** All reasons for a call. What happens in the same second may have come before or after it. */
    static List<Reason> reasons(Manual manual, Message call) {
        List<Reason> reasons = new ArrayList<>();
        for (int at = call.decidedAt() - 1; at <= call.decidedAt(); at++) {
            Set<History> open = new LinkedHashSet<>(manual.withConsequences(call.alert(), at));
            open.addAll(manual.withConsequences(call.alert(), call.decidedAt()));
            for (History concerned : open) {
                Manual.Standing standing = manual.standing(concerned, at);
                if (!isSilenced(manual, concerned, call.decidedAt() - 1, call.decidedAt())) {
                    standing.possibleRoutes().forEach(route -> addReasons(manual, call, concerned, route, reasons));
                }
            }
            if (StepRules.areIn(manual.night)) {
                addStepsOfFollowers(manual, call, at, reasons);
            }
        }
        return reasons;
    }

    /** A leader takes the steps that rules add to the alerts which follow it. */
    private static void addStepsOfFollowers(Manual manual, Message call, int at, List<Reason> reasons) {
        for (History other : manual.transcript.alerts.values()) {
            if (other.isOpen(at)
                    && manual.mayShareAFault(call.alert(), other)
                    && manual.transcript.speaker(other, at) == call.alert()) {
                manual.standing(other, at).possibleRoutes().stream()
                        .filter(StepRules::haveAdded)
                        .forEach(route -> addReasons(manual, call, other, route, reasons));
            }
        }
    }

    private static void addReasons(Manual manual, Message call, History concerned, Route route, List<Reason> reasons) {
        if ((call.change() != ChangeKind.ESCALATED
                        || call.sent().first()
                        || route.shippedSteps()
                        || isRelease(call)
                        || leavesItsGroup(manual, call))
                && route.receivers().stream().anyMatch(name -> manual.wentTo(call, name))) {
            reasons.add(new Reason(concerned, route, null));
        }
        for (Row.Step step : route.steps()) {
            if (step.to().stream().anyMatch(name -> manual.wentTo(call, name))
                    && call.decidedAt() >= inForceSince(manual, concerned, route) + step.after()
                    && beginnings(manual, call.alert(), concerned, route)
                            .anyMatch(start -> call.decidedAt() >= start + step.after())) {
                reasons.add(new Reason(concerned, route, step));
            }
        }
    }

    /** From when steps may count: the first alert of a problem that returns, or a consequence that has brought the same row to one of its causes. */
    private static IntStream beginnings(Manual manual, History called, History concerned, Route route) {
        Collection<History> all = manual.transcript.alerts.values();
        int inForce = Math.max(
                called.firedAt, route.hours() == null ? 0 : route.hours().from());
        Stream<History> ofTheTeam = all.stream()
                .filter(cause -> concerned != called
                        && manual.mayCause(cause, concerned)
                        && cause.endedAt >= manual.episodes.first(concerned).firedAt)
                .flatMap(cause ->
                        all.stream().filter(other -> manual.mayCause(cause, other) && other.endedAt >= cause.firedAt))
                .filter(other ->
                        manual.standing(other, inForce).possibleRoutes().contains(route));
        return Stream.concat(Stream.of(concerned, called), ofTheTeam)
                .mapToInt(one -> manual.episodes.first(one).firedAt);
    }

    /** An alert that has followed another one pages with the step that is due by then, and all its receivers get that message. */
    private static boolean leavesItsGroup(Manual manual, Message call) {
        return manual.mayBeInAGroup(call.alert())
                && manual.transcript.messages.stream()
                        .noneMatch(one -> one.alert() == call.alert()
                                && one.calls()
                                && one.receiver().equals(call.receiver())
                                && one.decidedAt() < call.decidedAt());
    }

    /** A step that is due when a suppression or the flapping ends, or an alert leaves its group, is one message with that news, which all receivers get. */
    static boolean isRelease(Message call) {
        History alert = call.alert();
        int at = call.decidedAt();
        return io.tocsin.tracking.ChangeReason.heldBack(call.sent().reason())
                || alert.at(at - 1).suppression() != null
                        && (alert.at(at).suppression() == null || alert.flaps(at) && !alert.flaps(at - 1));
    }

    /** When hours have put the steps of a route in force. The shipped ones may have been in force before, or by an edit. */
    private static int inForceSince(Manual manual, History concerned, Route route) {
        if (route.hours() == null) {
            return 0;
        }
        boolean before = route.shippedSteps()
                && manual
                        .moments(
                                Math.min(
                                        manual.episodes.first(concerned).firedAt,
                                        route.hours().from() - 1),
                                route.hours().from() - 1)
                        .stream()
                        .flatMap(at -> manual.episodes.of(concerned).stream().map(one -> manual.standing(one, at)))
                        .flatMap(standing -> standing.possibleRoutes().stream())
                        .anyMatch(Route::shippedSteps);
        boolean byChange = route.shippedSteps() && changes(manual).anyMatch(route.hours()::contains);
        return before || byChange ? 0 : route.hours().from();
    }

    /** Whether the previous call said the same, although nothing has happened that starts anything again. */
    private static boolean isRepeated(Manual manual, Message call, List<Reason> reasons) {
        if (call.reminds()) {
            return !manual.deliveries.isTimeFor(call);
        }
        Message previous = null;
        for (Message other : manual.transcript.messages) {
            if (other == call) {
                break;
            }
            if (other.shown()
                    && other.calls()
                    && !other.reminds()
                    && !manual.deliveries.isHandedOver(other)
                    && other.alert() == call.alert()
                    && other.change() == call.change()
                    && other.receiver().equals(call.receiver())) {
                previous = other;
            }
        }
        // an alert that has outlasted a repair, or was left out of a response, pages anew
        if (previous == null
                || manual.deliveries.isHandedOver(call)
                || manual.mayBeInAGroup(call.alert()) && isRelease(call)
                || startsAgain(manual, call.alert(), previous.decidedAt(), call.decidedAt())) {
            return false;
        }
        if (call.change() != ChangeKind.ESCALATED) {
            return (call.change() == ChangeKind.FIRED || call.change() == ChangeKind.ROUTED)
                    && !wasAnsweredForOthers(manual, previous, call)
                    && !(hasWaitedForQuietHours(manual, previous)
                            && isForACriticalAlert(reasons, call)
                            && !isForACriticalAlert(reasons(manual, previous), previous));
        }
        int before = previous.decidedAt();
        // a step that has waited for a bad reading or a release does not move its next repetition
        if (isRelease(previous) || manual.readings.normalFor(call.alert(), before - 1) >= 0) {
            return false;
        }
        // the overdue steps of a new row are sent with the change, as when a further node changes the labels of an
        // alert
        if (changes(manual).anyMatch(at -> at == before || at == call.decidedAt())
                || call.alert().node() == null && routesChange(manual, call.alert(), before - 1, before)) {
            return false;
        }
        List<Reason> both = new ArrayList<>(reasons);
        both.addAll(reasons(manual, previous));
        if (both.stream().anyMatch(reason -> countsAnew(manual, call, reason, before))
                || reasons.stream()
                        .anyMatch(now -> both.stream().anyMatch(other -> areOfTwoTeams(manual, call, now, other)))) {
            return false;
        }
        Reason one = reasons.get(0);
        return both.stream().allMatch(other -> other.route.equals(one.route) && other.step == one.step)
                && one.step != null
                && (one.step.every() == 0 || call.decidedAt() - previous.decidedAt() < one.step.every());
    }

    /** A person whose message about a cause has waited, as their team had only warnings, is paged again for its first critical consequence. */
    private static boolean hasWaitedForQuietHours(Manual manual, Message message) {
        return manual.night.all(Event.QuietHours.class).stream()
                .filter(hours -> hours.person().equals(Installation.person(message.receiver())))
                .anyMatch(hours -> message.decidedAt() < hours.span().until()
                        && hours.span().until() <= message.at());
    }

    private static boolean isForACriticalAlert(List<Reason> reasons, Message call) {
        return reasons.stream().anyMatch(reason -> reason.concerned().isCritical(call.decidedAt()));
    }

    /** Whether a receiver was told of an acknowledgement between two calls, while the alert itself had none. */
    private static boolean wasAnsweredForOthers(Manual manual, Message previous, Message call) {
        return !call.alert().at(call.decidedAt()).acknowledged()
                && manual.transcript.messages.stream()
                        .anyMatch(news -> news.change() == ChangeKind.ACKNOWLEDGED
                                && news.alert() == call.alert()
                                && news.receiver().equals(call.receiver())
                                && previous.at() <= news.at()
                                && news.at() <= call.at());
    }

    /** A row counts anew after a break, and a team keeps its own pace when the route of the cause changes. */
    private static boolean countsAnew(Manual manual, Message call, Reason reason, int before) {
        History cause = call.alert();
        return manual.moments(before, call.decidedAt()).stream()
                        .anyMatch(at -> !manual.standing(reason.concerned(), at)
                                .possibleRoutes()
                                .contains(reason.route()))
                || reason.concerned() != cause && routesChange(manual, cause, cause.firedAt, call.decidedAt());
    }

    /** A team starts its rows again for a more severe consequence, and each team climbs the shipped escalation for itself. */
    private static boolean areOfTwoTeams(Manual manual, Message call, Reason now, Reason other) {
        int at = call.decidedAt();
        History one = now.concerned();
        History another = other.concerned();
        return one != call.alert()
                && (one.isCritical(at) && !another.isCritical(at) && one.firedAt > another.firedAt
                        || now.route().shippedSteps()
                                && !manual.standing(one, at)
                                        .possibleRoutes()
                                        .equals(manual.standing(another, at).possibleRoutes())
                                && one.isCritical(at) == another.isCritical(at));
    }

    private static boolean routesChange(Manual manual, History alert, int first, int last) {
        return manual.moments(first, last).stream()
                        .map(at -> manual.standing(alert, at).possibleRoutes())
                        .distinct()
                        .count()
                > 1;
    }

    /** When the table is edited, or the labels of a node change. */
    private static IntStream changes(Manual manual) {
        return manual.night.events().stream()
                .filter(event -> event instanceof Event.Edit || event instanceof Event.Relabel)
                .mapToInt(event -> event.span().from());
    }

    /** The end of a silence or of a cause, a rise of severity and an expired acknowledgement call people again. */
    private static boolean startsAgain(Manual manual, History alert, int first, int last) {
        // a cause may come and go within one second
        if (alert.revisions.stream()
                .anyMatch(one ->
                        first <= one.at() && one.at() <= last && one.alert().suppression() != null)) {
            return true;
        }
        for (int at : manual.moments(first, last)) {
            if (alert.at(at).suppression() != null
                    || manual.transcript.acknowledgements.stream()
                            .anyMatch(ack -> ack.span().until() == at)) {
                return true;
            }
            for (History one : manual.withConsequences(alert, at)) {
                if (manual.standing(one, at).possiblySilenced() || one.isCritical(at) != one.isCritical(first)) {
                    return true;
                }
            }
        }
        return false;
    }
}
