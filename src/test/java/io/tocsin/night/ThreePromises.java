package io.tocsin.night;

import io.tocsin.model.Incident;
import io.tocsin.model.Suppression;
import io.tocsin.night.Manual.Route;
import io.tocsin.night.Transcript.History;
import io.tocsin.night.Transcript.Message;
import io.tocsin.tracking.ChangeKind;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the manual promises of every critical problem, apart from the {@link Exemptions}:
 *
 * <ol>
 *   <li>Its route hears of it, in a message that names or counts it.
 *   <li>A response covers only what its author was shown.
 *   <li>"Resolved" is never the last word while it still fails.
 * </ol>
 *
 * The check reads what receivers got and what people did. It never asks the product why it has held an alert back.
 */
final class ThreePromises implements Invariant {
    /** The seconds that a message may take beyond its group: a cause that is pending, and the next scrape. */
    static final int PATIENCE = 60;

    static final String UNTOLD = "a route is not told";
    static final String NOT_SHOWN = "a response covers what was not shown";
    static final String LAST_WORD = "resolved is the last word";

    /** An incident or a call cannot be told of a further alert quietly, so it stands for its group this long. */
    private static final int UNNAMED = 5 * Span.MINUTE;

    private enum Thread {
        OPEN,
        ANSWERED,
        ENDED
    }

    @Override
    public Optional<Violation> check(Manual manual) {
        Check check = new Check(manual, manual.shown, manual.responses, new HashMap<>(), new IdentityHashMap<>());
        return Stream.concat(Problem.of(manual.night).stream(), Problem.ofSeveralServers(manual))
                .flatMap(problem -> check.firstViolation(problem).stream())
                .findFirst();
    }

    /**
     * @param inboxes by the name in a row, the messages that have told it of alerts
     * @param sequels by message, what its receiver got later in the same thread, or in that of a cause which has reused it
     */
    private record Check(
            Manual manual,
            Shown shown,
            Acknowledgements responses,
            Map<String, List<Message>> inboxes,
            Map<Message, List<Message>> sequels) {
        Optional<Violation> firstViolation(Problem problem) {
            Map<String, Violation> waiting = Map.of();
            for (int at :
                    manual.closeMoments(problem.span().from(), problem.span().until())) {
                for (Violation one : waiting.values()) {
                    if (at > one.during().until()) {
                        return Optional.of(one);
                    }
                }
                History alert = problem.alert(manual.transcript, at);
                Map<String, Violation> still = new HashMap<>();
                // an alert that flaps is open during the hold of its next return
                if (alert != null
                        && at >= problem.span().from() + manual.night.hold(alert.type(), 0)
                        && !isReturnUnseenAfterARestart(problem, alert, at)) {
                    for (Route route : manual.standing(alert, at).routes()) {
                        for (String name : route.receivers()) {
                            String kind = brokenPromise(name, alert, at);
                            if (kind != null) {
                                String text = problem.name() + ", and " + name + " does not know";
                                Violation before = waiting.get(name);
                                int from = before == null ? at : before.during().from();
                                Span allowed = new Span(from, from + PATIENCE + longestWait(route, alert, at));
                                boolean stands = before != null && !isDelayProlonged(name, alert, from, at);
                                still.put(name, stands ? before : Violation.missing(kind, text, name, allowed));
                            }
                        }
                    }
                }
                waiting = still;
            }
            return Optional.empty();
        }

        /** A server that was not lost yet has a minute after a restart, also if its alert is open as it flaps. */
        private boolean isReturnUnseenAfterARestart(Problem problem, History alert, int at) {
            int from = problem.span().from();
            return alert.type().equals("node_failure")
                    && alert.firedAt < from
                    && manual.night.all(Event.Restart.class).stream()
                            .map(restart -> restart.span().from())
                            .anyMatch(then -> from <= then && then < from + Span.MINUTE && at < then + Span.MINUTE);
        }

        /** Whether a name has got a longer delay while its former one was still running. */
        private boolean isDelayProlonged(String name, History alert, int from, int at) {
            int former = shortestDelay(name, alert, from);
            return at < Math.min(from, Math.max(alert.firedAt, alert.severitySince(at))) + former
                    && shortestDelay(name, alert, at) > former;
        }

        private int shortestDelay(String name, History alert, int at) {
            return manual.standing(alert, Math.max(at, alert.firedAt)).routes().stream()
                    .filter(route -> route.receivers().contains(name))
                    .mapToInt(Route::delay)
                    .min()
                    .orElse(0);
        }

        /** The delay of its own row, and the group of that row or of a cause. */
        private int longestWait(Route route, History alert, int at) {
            return route.delay()
                    + manual.causes(alert, at).stream()
                            .flatMap(cause -> manual.standing(cause, at).possibleRoutes().stream())
                            .mapToInt(Route::groupWait)
                            .reduce(route.groupWait(), Math::max);
        }

        /** Null if all three are kept for a name at a time. */
        private String brokenPromise(String name, History alert, int at) {
            List<Message> inbox =
                    inbox(name).stream().takeWhile(one -> one.at() <= at).toList();
            List<History> alerts = Exemptions.withStandIns(manual, alert, at);
            if (inbox.stream().anyMatch(message -> alerts.stream().anyMatch(one -> standsFor(message, one, inbox, at)))
                    || Exemptions.apply(manual, alert, at)
                    || Exemptions.waitsForTheNextLevel(manual, name, alert, at)
                    || isNewDuringARepairWait(name, alert, at)
                    || delayEndsDuringARepairWait(name, alert, at)
                    || followsALeaderThatEndedInItsGroup(name, alert, at)
                    || staysAcknowledgedDuringARepairWait(name, alert, at)
                    || responses.mayBeSilencedWithServers(alert, at)) {
                return null;
            }
            // an incident does not stay open for a listed alert that somebody has acknowledged, itself or by a cause,
            // and hours or an edit do not bring such an alert to a further name
            boolean isTaken = (Installation.isPager(name)
                            || alerts.stream().anyMatch(one -> isNewSinceItsAcknowledgement(name, one, at)))
                    && (alerts.stream().anyMatch(one -> one.at(at).acknowledged())
                            || manual.causes(alert, at).stream()
                                    .anyMatch(one -> one.at(at).acknowledged()
                                            || !one.at(at).teamAcks().given().isEmpty())
                            || hasIncidentOfACause(inbox, alert, at))
                    && responses.mayCover(alert, at)
                    && inbox.stream().noneMatch(one -> alerts.contains(one.alert()));
            if (!isTaken && isResolvedTheLastWord(inbox, alerts, at) || hasReturnedUnnoticed(inbox, alert, at)) {
                return LAST_WORD;
            }
            if (responses.mayCover(alert, at)
                    || alerts.stream().anyMatch(one -> wasPagedBeforeTheShift(name, one, alert, at))) {
                return null;
            }
            boolean answered = inbox.stream().anyMatch(one -> one.alert().isOpen(at) && isAnswered(one, at));
            return answered ? NOT_SHOWN : UNTOLD;
        }

        /** Whether an alert was named in the page of one that has just been repaired, and has been routed to a name only since. */
        private boolean isNewDuringARepairWait(String name, History alert, int at) {
            return manual.transcript.messages.stream()
                    .filter(page -> page.calls() && Exemptions.waitsAfter(manual, page.alert(), alert, at))
                    .filter(page -> page.isCritical() && alert.isOpen(page.alert().endedAt) && shown.names(page, alert))
                    .anyMatch(page -> manual.moments(alert.firedAt, page.alert().endedAt).stream()
                            .noneMatch(then -> isRoutedTo(name, alert, then)));
        }

        /** Whether the leader of an alert has paged somebody, and was repaired before the delay of a further row had passed. */
        private boolean delayEndsDuringARepairWait(String name, History alert, int at) {
            int delay = shortestDelay(name, alert, at);
            return delay > 0
                    && manual.transcript.messages.stream()
                            .filter(page -> page.calls() && page.isCritical())
                            .map(Message::alert)
                            .filter(leader -> Exemptions.waitsAfter(manual, leader, alert, at))
                            .anyMatch(leader -> alert.firedAt + delay > leader.endedAt - Span.MINUTE
                                    && manual.transcript.speaker(alert, leader.endedAt - 1) == leader);
        }

        /** Whether the leader of an alert was repaired while its message to a name still waited for its group, so that it was never sent. */
        private boolean followsALeaderThatEndedInItsGroup(String name, History alert, int at) {
            int groupWait = manual.standing(alert, at).routes().stream()
                    .filter(route -> route.receivers().contains(name))
                    .mapToInt(Route::groupWait)
                    .max()
                    .orElse(0);
            return manual.transcript.alerts.values().stream()
                    .filter(leader -> leader != alert && leader.endedAt <= leader.firedAt + groupWait + Span.MINUTE)
                    .filter(leader -> leader.isOpen(at) || Exemptions.waitsAfter(manual, leader, alert, at))
                    .filter(leader -> manual.mayShareAFault(leader, alert) && !manual.mayCause(leader, alert))
                    .filter(leader -> manual.transcript.speaker(alert, Math.min(at, leader.endedAt - 1)) == leader)
                    .filter(leader -> inbox(name).stream().noneMatch(one -> one.alert() == leader))
                    .anyMatch(leader -> manual.planned().stream()
                            .anyMatch(one -> one.alert() == leader
                                    && one.calls()
                                    && manual.wentTo(one, name)
                                    && manual.night.second(one.sent().nextAttemptAt()) > one.at()));
        }

        /** Whether an alert was acknowledged with one that has just been repaired, and has been routed to a name only since that response. */
        private boolean staysAcknowledgedDuringARepairWait(String name, History alert, int at) {
            return isNewSinceItsAcknowledgement(name, alert, at)
                    && manual.transcript.alerts.values().stream()
                            .filter(cause -> Exemptions.waitsAfter(manual, cause, alert, at))
                            .anyMatch(
                                    cause -> cause.endedAcknowledged() && responses.mayCover(alert, cause.endedAt - 1));
        }

        /** Whether somebody who has been on call for a name on the route has an open page, as by a colleague or for another rota. */
        private boolean wasPagedBeforeTheShift(String name, History about, History alert, int at) {
            return manual.deliveries.attempts().stream()
                    .filter(page -> page.tells() && page.at() <= at)
                    .filter(page -> standsFor(page, about, List.of(), at))
                    .anyMatch(page -> manual.moments(page.at(), at).stream()
                            .anyMatch(then -> manual.leadsTo(name, Manual.phoneOf(page.receiver()), then)
                                    && isRoutedTo(name, alert, then)));
        }

        private boolean hasIncidentOfACause(List<Message> inbox, History alert, int at) {
            return inbox.stream()
                    .anyMatch(one -> manual.mayCause(one.alert(), alert) && thread(one, at) != Thread.ENDED);
        }

        /** A new route waits for the next bad reading, and an end that was true has settled what came before it. */
        private boolean isNewSinceItsAcknowledgement(String name, History alert, int at) {
            if (!alert.at(at).acknowledged()) {
                return false;
            }
            int taken = Span.second(alert.at(at).ack().at());
            int from = inbox(name).stream()
                    .filter(message -> shown.names(message, alert))
                    .flatMap(message -> ends(message, taken))
                    .mapToInt(Message::at)
                    .filter(then -> manual.readings.normalFor(alert, then) >= 0)
                    .reduce(alert.firedAt, Math::max);
            return manual.moments(from, taken).stream()
                    .filter(then -> manual.readings.normalFor(alert, then) < 0)
                    .noneMatch(then -> isRoutedTo(name, alert, then));
        }

        private List<Message> inbox(String name) {
            return inboxes.computeIfAbsent(
                    name,
                    any -> manual.deliveries.attempts().stream()
                            .filter(one -> one.tells() && manual.wentTo(one, name))
                            .toList());
        }

        /** Whether a message that has come keeps the first promise for an alert. */
        private boolean standsFor(Message message, History alert, List<Message> inbox, int at) {
            History about = message.alert();
            boolean pager = Installation.isPager(message.receiver());
            if (message.change() == ChangeKind.ACKNOWLEDGED || !message.isCritical()) {
                return false;
            }
            if (about == alert && (message.calls() || pager)) {
                return thread(message, at) == Thread.OPEN
                        || !pager && thread(message, at) == Thread.ANSWERED && hasPassedOn(message, at);
            }
            if (about == alert) {
                // a quiet message relies on another one to wake somebody
                return inbox.stream()
                        .anyMatch(loud ->
                                loud.calls() && manual.mayShareAFault(loud.alert(), alert) && rings(loud, alert, at));
            }
            boolean includes = shown.names(message, alert)
                    || message.calls() && ends(message, at).anyMatch(end -> end.saysStillFails(alert))
                    || shown.isInWave(message, alert)
                    || shown.isInReturn(message, alert, at)
                    || pager && manual.mayCause(about, alert)
                    || pager
                            && isNewToAnIncident(alert, Math.min(at, about.endedAt))
                            && manual.mayShareAFault(about, alert);
            return includes && !about.hasKeyOf(alert) && rings(message, alert, at);
        }

        /** The five minutes count from when an alert has fired or risen, or its silence has ended, or a certain cause has released it. */
        private boolean isNewToAnIncident(History alert, int at) {
            return at < Math.max(alert.firedAt, alert.severitySince(at)) + UNNAMED
                    || manual.moments(at - UNNAMED, at).stream()
                            .anyMatch(then -> manual.standing(alert, then).silenced()
                                    || alert.isOpen(then)
                                            && Suppression.isConsequence(alert.at(then))
                                            && !Suppression.isConsequence(alert.at(at)));
        }

        private boolean isRoutedTo(String receiver, History alert, int at) {
            return manual.standing(alert, at).routes().stream()
                    .anyMatch(route -> route.receivers().contains(receiver));
        }

        /** Whether a message still asks for a response, or its repair may yet help another alert. An incident stays open meanwhile. */
        private boolean rings(Message message, History other, int at) {
            if (!message.alert().isOpen(at)) {
                return Exemptions.waitsAfter(manual, message.alert(), other, at)
                        && (!Installation.isPager(message.receiver()) || thread(message, at) != Thread.ENDED);
            }
            return thread(message, at) != Thread.ENDED && !isAnswered(message, at);
        }

        private boolean isAnswered(Message message, int at) {
            History alert = message.alert();
            return thread(message, at) == Thread.ANSWERED && !hasPassedOn(message, at)
                    || alert.at(at).acknowledged()
                    || manual.transcript.pressedSilences.stream().anyMatch(one -> one.matches(alert, at))
                    || manual.standing(alert, at).silenced();
        }

        /** Whoever has passed an alert on gets no message that its acknowledgement is over. */
        private boolean hasPassedOn(Message message, int at) {
            return manual.transcript.passedOn.stream()
                    .anyMatch(pass -> message.at() <= pass.at()
                            && pass.at() <= at
                            && pass.by().equals(Installation.person(message.receiver())));
        }

        /** What the receiver of a message has last heard of its alert or incident. */
        private Thread thread(Message message, int at) {
            Thread state = Thread.OPEN;
            for (Message later : sequel(message)) {
                if (later.at() <= at && later.thread().equals(message.thread())) {
                    if (later.change() == ChangeKind.RESOLVED) {
                        return Thread.ENDED;
                    }
                    state = later.change() == ChangeKind.ACKNOWLEDGED
                            ? Thread.ANSWERED
                            : later.calls() ? Thread.OPEN : state;
                }
            }
            return state;
        }

        private List<Message> sequel(Message message) {
            return sequels.computeIfAbsent(
                    message,
                    any -> manual.deliveries.attempts().stream()
                            .dropWhile(one -> one != message)
                            .filter(one -> one.receiver().equals(message.receiver()))
                            .filter(one -> one.thread().equals(message.thread()) || reuses(one, message))
                            .toList());
        }

        private static boolean reuses(Message ofCause, Message message) {
            return !Installation.isPager(message.receiver())
                    && ofCause.alert().firedAt >= message.decidedAt()
                    && Incident.of(ofCause.sent().alert()).continues().contains(message.thread());
        }

        /** Whether all that has told somebody of an alert was called resolved since it fired, without a word about what still fails. */
        private boolean isResolvedTheLastWord(List<Message> inbox, List<History> alerts, int at) {
            List<Message> told = inbox.stream()
                    .filter(message -> message.alert().endedAt > alerts.get(0).firedAt)
                    .filter(message ->
                            alerts.stream().anyMatch(one -> message.alert() == one || shown.names(message, one)))
                    .toList();
            return !told.isEmpty()
                    && told.stream()
                            .allMatch(message -> ends(message, at)
                                    .anyMatch(end -> Installation.isPager(end.receiver())
                                            || alerts.stream().noneMatch(end::saysStillFails)));
        }

        /** Whether a response to its group covers an alert, while the last message about that problem is the end of the alert before it. */
        private boolean hasReturnedUnnoticed(List<Message> inbox, History alert, int at) {
            return alert.at(alert.firedAt).acknowledged()
                    && alert.at(at).acknowledged()
                    && alert.at(at).suppression() == null
                    && inbox.stream()
                            .filter(one -> one.alert().hasKeyOf(alert) && one.alert() != alert)
                            .flatMap(one -> ends(one, at))
                            .filter(end -> end.alert().hasKeyOf(alert))
                            .anyMatch(end -> inbox.stream()
                                    .noneMatch(later -> later.at() >= end.at() && shown.names(later, alert)));
        }

        /** The resolution of a message, or of a cause that has reused it. */
        private Stream<Message> ends(Message message, int at) {
            return sequel(message).stream().filter(end -> end.at() <= at && end.change() == ChangeKind.RESOLVED);
        }
    }
}
