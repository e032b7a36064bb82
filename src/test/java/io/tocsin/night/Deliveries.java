package io.tocsin.night;

import io.tocsin.night.Transcript.History;
import io.tocsin.night.Transcript.Message;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The part of the {@link Manual} about receivers that are slow or fail, and contact methods that wait or repeat. */
final class Deliveries {
    private static final List<String> DEFAULT_NAMES = List.of("slack", "pagerduty", "oncall", "manager");

    private final Manual manual;
    private List<Message> attempts;

    Deliveries(Manual manual) {
        this.manual = manual;
    }

    /** What receivers got or refused, in the order of time. What a slow receiver will get counts once it is planned. */
    List<Message> attempts() {
        if (attempts == null) {
            attempts = Stream.of(
                            manual.transcript.messages.stream().filter(one -> !isSlow(one)),
                            manual.planned().stream().filter(this::isSlow),
                            manual.transcript.refusals.stream())
                    .flatMap(some -> some)
                    .sorted(Comparator.comparing(Message::at))
                    .toList();
        }
        return attempts;
    }

    boolean isSlow(Message message) {
        return manual.night.isEverSlow(message.receiver());
    }

    /** A contact method gets one reminder for all its alerts, when that of any of them is due. */
    boolean isTimeFor(Message reminder) {
        return attempts().stream()
                .anyMatch(one -> one.reminds()
                        && one.decidedAt() == reminder.decidedAt()
                        && one.receiver().equals(reminder.receiver())
                        && isDue(one));
    }

    /**
     * Whether the contact method of a reminder has an interval, which has passed since the previous reminder. The first one after a change of
     * shift goes to all methods of the new person.
     */
    private boolean isDue(Message reminder) {
        Optional<Message> previous = attempts().stream()
                .takeWhile(one -> one != reminder)
                .filter(one -> one.reminds()
                        && one.alert() == reminder.alert()
                        && one.receiver().equals(reminder.receiver()))
                .reduce((earlier, later) -> later);
        int every = manual.night.all(Event.ContactMethod.class).stream()
                .filter(method -> method.receiver().equals(reminder.receiver()))
                .mapToInt(Event.ContactMethod::every)
                .sum();
        int before = previous.map(Message::decidedAt).orElse(reminder.alert().firedAt);
        return every > 0 && (previous.isEmpty() || before + every <= reminder.decidedAt() + 1)
                || hasComeOnCall(reminder, before);
    }

    /** Whether a call has waited for somebody whose shift has ended, and goes to the new person. */
    boolean isHandedOver(Message call) {
        return call.sent().detail().contains(" is on call now")
                && hasComeOnCall(call, manual.episodes.first(call.alert()).firedAt);
    }

    /** Whether the person of a call stands for a name of its routes, and has not done so all the time since an earlier one. */
    private boolean hasComeOnCall(Message call, int since) {
        return namesOf(call)
                .filter(name -> manual.wentTo(call, name))
                .anyMatch(name -> manual.moments(since, call.decidedAt()).stream()
                        .anyMatch(at -> !manual.leadsTo(name, Manual.phoneOf(call.receiver()), at)));
    }

    /** Whether a name has stood for somebody who does not get a warning at a time, for quiet hours or for lack of a method. */
    boolean mayHoldBack(History warning, String name, int at) {
        return Stream.of(
                        manual.night.all(Event.QuietHours.class).stream()
                                .filter(hours -> hours.span().contains(at))
                                .map(Event.QuietHours::person),
                        manual.night.all(Event.ContactMethod.class).stream()
                                .filter(method -> method.onlyCritical() && method.after() == 0)
                                .map(Event.ContactMethod::person),
                        failing(at))
                .flatMap(some -> some)
                .anyMatch(person -> manual.moments(warning.firedAt, at).stream()
                        .anyMatch(then -> manual.leadsTo(name, Installation.phone(person), then)));
    }

    /**
     * Whether a call may go out in place of one to somebody on the alert's routes whose contact method has failed. Who must be called then is
     * left to {@link SomebodyIsReached}.
     */
    boolean mayStandIn(Message call) {
        int at = call.decidedAt();
        return failing(at).anyMatch(person -> namesOf(call).anyMatch(name -> includes(name, person, at)))
                && Stream.concat(namesOf(call), DEFAULT_NAMES.stream())
                        .anyMatch(name -> includes(name, Installation.person(call.receiver()), at));
    }

    private boolean includes(String name, String person, int at) {
        return name.equals(person)
                || manual.members(name).contains(person)
                || manual.leadsTo(name, Installation.phone(person), at);
    }

    private Stream<String> namesOf(Message call) {
        return manual.withConsequences(call.alert(), call.decidedAt()).stream()
                .flatMap(one -> manual.standings(one, call.decidedAt() - 1, call.decidedAt()))
                .flatMap(standing -> standing.possibleRoutes().stream())
                .flatMap(route -> route.names().stream())
                .distinct();
    }

    private Stream<String> failing(int at) {
        return manual.transcript.reportedFailing.keySet().stream()
                .filter(method -> !manual.isReported(method, false, new Span(at - 1, at)))
                .map(Installation::person);
    }
}
