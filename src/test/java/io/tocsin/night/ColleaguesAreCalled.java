package io.tocsin.night;

import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.util.Optional;

/** Whoever is asked to take an alert over gets an escalation, also if the alert was acknowledged. */
final class ColleaguesAreCalled implements Invariant {
    @Override
    public boolean appliesTo(Night night) {
        return !night.hasPhoneTroubles();
    }

    @Override
    public Optional<Violation> check(Manual manual) {
        return manual.transcript.passedOn.stream()
                .filter(request -> manual.transcript.planned.stream()
                        .noneMatch(one -> isAbout(manual, one, request)
                                && Installation.person(one.receiver()).equals(request.to())
                                && one.change() == ChangeKind.ESCALATED
                                && one.state() == NotificationState.PENDING
                                && Span.second(one.createdAt()) == request.at()))
                .map(request -> Violation.missing(
                        "a colleague is not called",
                        request.toString(),
                        request.to(),
                        new Span(request.at(), request.at())))
                .findFirst();
    }

    private static boolean isAbout(Manual manual, Notification call, Transcript.PassedOn request) {
        return manual.passed(request).anyMatch(alert -> alert.first.id().equals(call.alertId()));
    }
}
