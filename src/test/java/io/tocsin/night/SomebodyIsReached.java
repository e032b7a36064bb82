package io.tocsin.night;

import static io.tocsin.night.ThreePromises.PATIENCE;

import io.tocsin.night.Manual.Route;
import io.tocsin.night.Transcript.History;
import io.tocsin.night.Transcript.Message;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * When a critical alert is routed to a person who cannot be reached, the next person is tried at once, else the default routing, and
 * the team's channels are told why. Nobody waits for a method that has failed. A call that waits goes to whoever is on call when it
 * falls due.
 */
final class SomebodyIsReached implements Invariant {
    @Override
    public boolean appliesTo(Night night) {
        return night.hasPhoneTroubles() && night.all(Event.ContactMethod.class).isEmpty();
    }

    @Override
    public Optional<Violation> check(Manual manual) {
        return Problem.of(manual.night).stream()
                .flatMap(problem -> new Check(manual, problem).violations())
                .findFirst();
    }

    private record Check(Manual manual, Problem problem) {
        Stream<Violation> violations() {
            return Stream.concat(
                    manual.transcript.refusals.stream().filter(Message::calls).flatMap(this::afterRefusal),
                    manual.transcript.planned.stream().flatMap(this::afterHandOver));
        }

        private Stream<Violation> afterRefusal(Message refusal) {
            Span soon = new Span(refusal.at(), refusal.at() + PATIENCE);
            History alert = problem.waiting(manual, refusal.alert(), new Span(refusal.decidedAt(), soon.until()));
            String person = Installation.person(refusal.receiver());
            String name = manual.rotaOf(person).orElse(person);
            Route route = alert == null ? null : routeWith(alert, name, soon.from());
            if (route == null || isOnlyCalledByName(refusal, alert, person, name)) {
                return Stream.empty();
            }
            if (!manual.isUnreachable(person, soon)) {
                boolean onCall = manual.moments(refusal.decidedAt(), soon.until()).stream()
                        .allMatch(at -> manual.leadsTo(name, Installation.phone(person), at));
                Stream<String> others = onCall ? manual.night.methods(person).stream() : Stream.empty();
                return others.filter(one -> refusal.receiver().endsWith("-phone") && !isKnownToFail(one, refusal))
                        .flatMap(one -> expect("a failed method is waited for", one, soon, tried(alert, one)));
            }
            Stream<Violation> next = manual.members(name).stream()
                    .filter(other -> manual.isReachable(other, soon))
                    .flatMap(other -> expect("the next person is not tried", other, soon, tried(alert, other)));
            // an affected team hears nothing of the shipped escalation that the cause's own route has too
            boolean ofCause = refusal.alert() != alert
                    && route.shippedSteps()
                    && !route.receivers().contains(name);
            Stream<Violation> told = route.receivers().stream()
                    // a warning goes to the next person without a word to the team
                    .filter(one -> !ofCause && refusal.isCritical())
                    .filter(one -> one.endsWith("chat") || one.equals("slack"))
                    .flatMap(chat -> expect(
                            "the team is not told why",
                            chat,
                            new Span(soon.from(), soon.until() + route.groupWait()),
                            tried(alert, chat)
                                    .and(one -> one.sent().detail().contains(person + " cannot be reached"))));
            boolean noOne = manual.standing(alert, soon.from()).possibleRoutes().stream()
                    .flatMap(one -> one.shippedSteps() ? one.receivers().stream() : one.names().stream())
                    .flatMap(one -> manual.members(one).stream())
                    .allMatch(other -> manual.isUnreachable(other, soon));
            Stream<Violation> fallback = noOne
                            && !StepRules.haveAdded(route)
                            && (!route.shippedSteps() || route.receivers().contains(name))
                    ? expect("the default routing does not apply", "slack", soon, tried(alert, "slack"))
                    : Stream.empty();
            return Stream.of(next, told, fallback).flatMap(one -> one);
        }

        /**
         * A colleague to whom an alert was passed does not stand for their rota while somebody else is on call for it. The request to
         * take over a cause is no step of the teams that it affects either, and neither are the later levels of that cause.
         */
        private boolean isOnlyCalledByName(Message refusal, History alert, String person, String rota) {
            boolean isOffDuty = !manual.leadsTo(rota, Installation.phone(person), refusal.decidedAt());
            boolean isOfItsOwnRoute = refusal.alert().revisions.stream()
                    .anyMatch(one -> one.at() == refusal.decidedAt()
                            && (one.change() == ChangeKind.ESCALATED || one.change() == ChangeKind.ACK_EXPIRED));
            return manual.transcript.passedOn.stream()
                    .filter(pass ->
                            pass.to().equals(person) && manual.passed(pass).anyMatch(refusal.alert()::equals))
                    .anyMatch(pass -> isOffDuty
                            ? pass.at() <= refusal.decidedAt()
                            : refusal.alert() != alert
                                    && (pass.at() == refusal.decidedAt()
                                            || pass.at() < refusal.decidedAt() && isOfItsOwnRoute));
        }

        /** Whether the last attempt of a further method was refused too. Its person then has a stand-in, and the method keeps its turn. */
        private boolean isKnownToFail(String method, Message refusal) {
            return !method.equals(refusal.receiver())
                    && manual.transcript.refusals.stream()
                            .filter(one -> one.receiver().equals(method) && one.at() < refusal.at())
                            .anyMatch(last -> manual.transcript.messages.stream()
                                    .noneMatch(one -> one.receiver().equals(method)
                                            && last.at() <= one.at()
                                            && one.at() <= refusal.at()));
        }

        private Stream<Violation> afterHandOver(Notification call) {
            if (call.state() != NotificationState.PENDING || !call.receiver().endsWith("-call")) {
                return Stream.empty();
            }
            int due = manual.night.second(call.nextAttemptAt());
            Span wait = new Span(manual.night.second(call.createdAt()), due + PATIENCE);
            String former = Installation.person(call.receiver());
            String rota = manual.rotaOf(former).orElse(null);
            History alert = problem.waiting(manual, manual.transcript.alerts.get(call.alertId()), wait);
            if (alert == null
                    || rota == null
                    || attempts()
                            .anyMatch(one -> one.receiver().equals(call.receiver())
                                    && one.calls()
                                    && new Span(wait.from(), due).contains(one.at()))
                    || routeWith(alert, rota, due) == null
                    || !manual.members(rota).stream().allMatch(one -> manual.isReachable(one, wait))
                    || !manual.leadsTo(rota, Installation.phone(former), wait.from())
                    || manual.leadsTo(rota, Installation.phone(former), due - 1)
                    || manual.leadsTo(rota, Installation.phone(former), due)) {
                return Stream.empty();
            }
            // the shipped escalation calls both people of a rota
            Stream<Violation> woken = manual.transcript.messages.stream()
                    .filter(one -> one.calls() && one.sent().revision() == call.revision())
                    .filter(one -> one.sent().alertId().equals(call.alertId()))
                    .filter(one -> one.receiver().equals(call.receiver()) && !rota.equals("oncall"))
                    .map(one -> Violation.unwanted("the former person is called", one));
            Stream<Violation> missed = manual.members(rota).stream()
                    .filter(one -> !one.equals(former))
                    .flatMap(one -> expect(
                            "the new person is not notified",
                            one,
                            wait,
                            tried(alert, one).or(pagedByItsLeader(alert, one))));
            return Stream.concat(woken, missed);
        }

        /** A cause that follows its site does not ring. The page about that site has to name it. */
        private Predicate<Message> pagedByItsLeader(History alert, String person) {
            return one -> one.calls()
                    && Installation.person(one.receiver()).equals(person)
                    && manual.transcript.speaker(alert, one.at()) == one.alert()
                    && manual.shown.names(one, alert);
        }

        private Route routeWith(History alert, String name, int at) {
            return manual.standing(alert, at).routes().stream()
                    .filter(route -> route.names().contains(name))
                    .findFirst()
                    .orElse(null);
        }

        /** Whether a message about an alert or its cause went to a receiver, or to any method of a person. */
        private Predicate<Message> tried(History alert, String name) {
            return one -> one.calls()
                    && (one.receiver().equals(name)
                            || Installation.person(one.receiver()).equals(name))
                    && (one.alert() == alert || manual.mayCause(one.alert(), alert));
        }

        private Stream<Message> attempts() {
            return Stream.concat(manual.transcript.messages.stream(), manual.transcript.refusals.stream());
        }

        private Stream<Violation> expect(String kind, String name, Span until, Predicate<Message> wanted) {
            boolean found = attempts().anyMatch(one -> one.at() <= until.until() && wanted.test(one));
            return found
                    ? Stream.empty()
                    : Stream.of(
                            Violation.missing(kind, problem.name() + ", and " + name + " is not told", name, until));
        }
    }
}
