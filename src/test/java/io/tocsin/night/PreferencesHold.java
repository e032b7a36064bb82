package io.tocsin.night;

import static io.tocsin.night.ThreePromises.PATIENCE;

import io.tocsin.model.Suppression;
import io.tocsin.night.Transcript.History;
import io.tocsin.night.Transcript.Message;
import io.tocsin.tracking.ChangeKind;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A person's preferences hold alike on an alert's own route and in a team that its cause affects. No check asks which of the two a
 * message came by: what counts is the severity of the alerts that are routed to the person.
 */
final class PreferencesHold implements Invariant {
    @Override
    public boolean appliesTo(Night night) {
        return !night.hasPhoneTroubles();
    }

    @Override
    public Optional<Violation> check(Manual manual) {
        Check check = new Check(manual, manual.night.all(Event.ContactMethod.class));
        return Stream.concat(
                        manual.transcript.messages.stream().flatMap(check::unwanted),
                        Problem.of(manual.night).stream().flatMap(check::missing))
                .findFirst();
    }

    private record Check(Manual manual, List<Event.ContactMethod> methods) {
        Stream<Violation> unwanted(Message message) {
            return methods.stream()
                    .filter(method -> method.receiver().equals(message.receiver()))
                    .flatMap(method -> Stream.ofNullable(fault(message, method)))
                    .map(kind -> Violation.unwanted(kind, message));
        }

        private String fault(Message message, Event.ContactMethod method) {
            if (endsAnUnsentWarning(message, method)) {
                return "a warning that was over by the morning is sent";
            }
            if (!message.calls()) {
                boolean closes = message.change() == ChangeKind.RESOLVED || message.change() == ChangeKind.ACKNOWLEDGED;
                return closes
                                && Installation.isPager(message.receiver())
                                && message.shown()
                                && message.at() > message.decidedAt()
                        ? "an incident goes on paging"
                        : null;
            }
            if (method.onlyCritical() && !isCriticalFor(method.person(), message)) {
                return "a warning reaches a method for critical alerts";
            }
            if (isInQuietHours(message, method)
                    && !isAskedFor(method.person(), message)
                    && !isCriticalFor(method.person(), message)) {
                return "a warning comes in quiet hours";
            }
            return isFirstPlanned(message) && message.at() < waitsSince(message) + method.after()
                    ? "a method does not wait"
                    : null;
        }

        private boolean endsAnUnsentWarning(Message end, Event.ContactMethod method) {
            return end.change() == ChangeKind.RESOLVED
                    && end.shown()
                    && !end.alert().isEverCritical()
                    && manual.night.all(Event.QuietHours.class).stream()
                            .anyMatch(hours -> hours.person().equals(method.person())
                                    && hours.span().contains(end.decidedAt()))
                    && manual.deliveries.attempts().stream()
                            .filter(one -> one.tells()
                                    && Installation.person(one.receiver()).equals(method.person()))
                            .noneMatch(one -> one.alert() == end.alert() || manual.mayCause(end.alert(), one.alert()));
        }

        /** A colleague's escalation does not wait for the morning. */
        private boolean isAskedFor(String person, Message message) {
            return manual.transcript.passedOn.stream()
                    .anyMatch(pass -> pass.to().equals(person) && pass.at() == message.decidedAt());
        }

        /** Whoever passes an alert on is not reminded of it, until a step notifies them again. */
        private boolean hasPassedOn(String person, Message earlier, Span span) {
            return manual.transcript.passedOn.stream()
                    .anyMatch(pass ->
                            pass.by().equals(person) && earlier.decidedAt() <= pass.at() && pass.at() <= span.until());
        }

        /** A message that falls due just before them may still wait for its group. */
        private boolean isInQuietHours(Message message, Event.ContactMethod method) {
            return manual.night.all(Event.QuietHours.class).stream()
                    .anyMatch(hours -> hours.person().equals(method.person())
                            && hours.span().contains(message.at())
                            && hours.span().contains(Math.min(message.at(), message.decidedAt() + method.after())));
        }

        /** The alert of a problem that has returned takes over the time that a method has waited. */
        private int waitsSince(Message message) {
            List<History> episode = manual.episodes.of(message.alert());
            return manual.transcript.planned.stream()
                    .filter(one -> Installation.person(one.receiver()).equals(Installation.person(message.receiver())))
                    .filter(one -> episode.stream()
                            .anyMatch(alert ->
                                    alert != message.alert() && alert.first.id().equals(one.alertId())))
                    .mapToInt(one -> manual.night.second(one.createdAt()))
                    .reduce(message.decidedAt(), Math::min);
        }

        private boolean isFirstPlanned(Message message) {
            return manual.transcript.planned.stream()
                    .noneMatch(one -> one.receiver().equals(message.receiver())
                            && one.alertId().equals(message.sent().alertId())
                            && manual.night.second(one.createdAt()) <= message.decidedAt()
                            && one.revision() != message.sent().revision());
        }

        /** Whether the alert of a message, or a consequence, is critical and has been routed to a name for which a person stands. */
        private boolean isCriticalFor(String person, Message message) {
            for (int at = message.decidedAt() - 1; at <= message.decidedAt(); at++) {
                for (History alert : manual.withConsequences(message.alert(), at)) {
                    Set<String> names = alert.isCritical(at) ? namesSoFar(alert, message.decidedAt()) : Set.of();
                    if (names.stream()
                            .anyMatch(name -> manual.leadsTo(name, Installation.phone(person), message.decidedAt())
                                    || manual.leadsTo(name, Installation.phone(person), message.decidedAt() - 1)
                                    || Manual.rotaOfNext(name) != null
                                            && manual.members(Manual.rotaOfNext(name))
                                                    .contains(person))) {
                        return true;
                    }
                }
            }
            // a leader takes the steps of its critical followers
            return StepRules.areIn(manual.night)
                    && NobodyElseIsNotified.reasons(manual, message).stream()
                            .anyMatch(reason -> StepRules.haveAdded(reason.route()));
        }

        private Set<String> namesSoFar(History alert, int until) {
            // a change of labels in the second in which it fired may have come afterwards
            Stream<String> routed = manual.moments(alert.firedAt - 1, until).stream()
                    .flatMap(at -> manual.standing(alert, at).possibleRoutes().stream())
                    .flatMap(route -> route.names().stream());
            Stream<String> colleagues = manual.transcript.passedOn.stream()
                    .filter(pass -> pass.at() <= until
                            && (manual.episodes.of(alert).contains(pass.alert())
                                    || manual.mayCause(pass.alert(), alert)))
                    .map(Transcript.PassedOn::to);
            return Stream.concat(routed, colleagues).collect(Collectors.toSet());
        }

        Stream<Violation> missing(Problem problem) {
            return manual.transcript.messages.stream()
                    .filter(Message::calls)
                    .flatMap(call -> methods.stream()
                            .filter(method -> method.person().equals(Installation.person(call.receiver())))
                            .flatMap(method -> method.receiver().equals(call.receiver())
                                    ? notRepeated(problem, call, method)
                                    : leftOut(problem, call, method)));
        }

        /** A method with an interval is notified again. A change in between may let it wait for its turn once more. */
        private Stream<Violation> notRepeated(Problem problem, Message call, Event.ContactMethod method) {
            Span span = new Span(call.at(), call.at() + method.every() + method.after() + PATIENCE);
            return method.every() == 0
                    ? Stream.empty()
                    : expect("a method is not repeated", problem, call, method, span, call.at() + 1);
        }

        /** A person who was notified by one method, if only of a warning, gets a critical problem by all others too. */
        private Stream<Violation> leftOut(Problem problem, Message call, Event.ContactMethod method) {
            int from = Math.max(call.at(), problem.span().from() + problem.detection());
            int longestWait = manual.night.table(from).stream()
                    .mapToInt(row -> row.delay() + row.groupWait())
                    .max()
                    .orElse(0);
            Span span = new Span(from, from + longestWait + method.after() + PATIENCE);
            return expect("a method is left out", problem, call, method, span, 0);
        }

        /** Expects a call from a time on, if a problem waits for the person of an earlier call throughout a span. */
        private Stream<Violation> expect(
                String kind, Problem problem, Message earlier, Event.ContactMethod method, Span span, int from) {
            boolean called = manual.transcript.messages.stream()
                    .anyMatch(one -> (isAbout(one, earlier.alert()) || hasToldQuietly(one, earlier))
                            && (one.calls() || one.sent().isQuiet())
                            && one.receiver().equals(method.receiver())
                            && from <= one.at()
                            && one.at() <= span.until());
            History alert = called ? null : problem.waiting(manual, earlier.alert(), span);
            if (alert == null
                    || hasPassedOn(method.person(), earlier, span)
                    || isPagedByItselfAfter(earlier, span)
                    || !standsFor(earlier.alert(), alert, span.from())
                    || !standsFor(earlier.alert(), alert, span.until())
                    || !isOnDuty(method.person(), alert, earlier.decidedAt(), span)) {
                return Stream.empty();
            }
            String text = problem.name() + ", and " + method.receiver() + " is not notified";
            return Stream.of(Violation.missing(kind, text, method.receiver(), span));
        }

        /** The page of a group's leader counts for the alerts that it names. */
        private boolean isAbout(Message message, History alert) {
            return message.alert() == alert
                    || manual.mayShareAFault(message.alert(), alert)
                            && manual.transcript.speaker(alert, message.at()) == message.alert()
                            && manual.shown.names(message, alert);
        }

        /** A pager has no quiet messages, so it gets an incident for a follower that such a message, or one of its leader, has named to the other methods. */
        private boolean hasToldQuietly(Message message, Message incident) {
            History alert = incident.alert();
            return incident.receiver().endsWith("pager")
                    && manual.transcript.speaker(alert, incident.at()) != alert
                    && (message.sent().isQuiet() || message.alert() == manual.transcript.speaker(alert, incident.at()))
                    && manual.mayShareAFault(message.alert(), alert)
                    && manual.shown.names(message, alert);
        }

        /** The delays for a follower that has got only an incident count from its own page, which is judged in its turn. */
        private boolean isPagedByItselfAfter(Message incident, Span span) {
            History alert = incident.alert();
            return incident.receiver().endsWith("pager")
                    && manual.transcript.speaker(alert, incident.at()) != alert
                    && manual.transcript.messages.stream()
                            .filter(one -> one.alert() == alert && one.calls() && span.contains(one.at()))
                            .anyMatch(one -> one.receiver().equals(Manual.phoneOf(incident.receiver()))
                                    && manual.transcript.speaker(alert, one.at()) == alert);
        }

        /** Of several possible causes, only the one at the top of the alert's chain notifies its team. */
        private boolean standsFor(History called, History alert, int at) {
            Suppression suppression = alert.at(at).suppression();
            History cause = suppression == null ? null : manual.transcript.alerts.get(suppression.id());
            return alert == called || cause != null && standsFor(called, cause, at);
        }

        private boolean isOnDuty(String person, History alert, int since, Span span) {
            Set<Integer> moments = new HashSet<>(manual.moments(since, span.until()));
            moments.add(span.until());
            return manual.standing(alert, span.from()).routes().stream()
                    .flatMap(route -> route.receivers().stream())
                    .anyMatch(name ->
                            moments.stream().allMatch(at -> manual.leadsTo(name, Installation.phone(person), at)));
        }
    }
}
