package io.tocsin.night;

import io.tocsin.night.Transcript.History;
import io.tocsin.night.Transcript.Message;
import io.tocsin.recipients.ContactMethodKind;
import io.tocsin.tracking.ChangeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whoever heard of a beginning hears of the end. The end of a cause also tells the end of its consequences. Pagers are left to
 * {@link IncidentsEnd}. Nobody is called about an end, and after a shift there is no SMS or push either.
 */
final class EndsAreTold implements Invariant {
    @Override
    public Optional<Violation> check(Manual manual) {
        int end = manual.night.end();
        for (History alert : manual.transcript.alerts.values()) {
            if (alert.isOpen(end) && !Chains.isAboutALabel(alert.first)) {
                return Optional.of(Violation.missing(
                        "an alert stays open", alert + " is open", null, new Span(alert.firedAt, end)));
            }
        }
        List<Message> messages = manual.transcript.messages;
        for (int i = 0; i < messages.size(); i++) {
            Message call = messages.get(i);
            if (call.calls()
                    && !Installation.isPager(call.receiver())
                    && !isSpared(manual, call)
                    && manual.transcript.refusals.stream().noneMatch(refused -> ends(manual, refused, call))
                    && messages.subList(i, messages.size()).stream().noneMatch(later -> ends(manual, later, call))) {
                Span during = new Span(call.alert().endedAt, end);
                return Optional.of(
                        Violation.missing("an end is not told", call + ", and no end", call.receiver(), during));
            }
        }
        return Optional.empty();
    }

    private static boolean isSpared(Manual manual, Message call) {
        return ContactMethodKind.of(call.receiver())
                .filter(way -> way == ContactMethodKind.CALL || shiftEnds(manual, call))
                .isPresent();
    }

    /** Whether a shift of the person ends before the end of the alert or of a cause is due, which may be after quiet hours. */
    private static boolean shiftEnds(Manual manual, Message call) {
        String person = Installation.person(call.receiver());
        List<Integer> due = new ArrayList<>();
        manual.transcript.alerts.values().stream()
                .filter(alert -> alert == call.alert() || manual.mayCause(alert, call.alert()))
                .forEach(alert -> due.add(alert.endedAt));
        for (Event.QuietHours hours : manual.night.all(Event.QuietHours.class)) {
            if (hours.person().equals(person) && due.stream().anyMatch(hours.span()::contains)) {
                manual.night.all(Event.ContactMethod.class).stream()
                        .filter(method -> method.receiver().equals(call.receiver()))
                        .forEach(method -> due.add(hours.span().until() + method.after()));
            }
        }
        String phone = Installation.phone(person);
        return manual.night.installation().rotas().keySet().stream()
                .flatMap(rota -> Stream.of(rota, rota + "/next"))
                .filter(rota -> manual.leadsTo(rota, phone, call.decidedAt())
                        || manual.leadsTo(rota, phone, call.decidedAt() - 1))
                .anyMatch(rota -> due.stream().anyMatch(at -> at >= call.at() && !manual.leadsTo(rota, phone, at)));
    }

    private static boolean ends(Manual manual, Message later, Message call) {
        return later.change() == ChangeKind.RESOLVED
                && later.receiver().equals(call.receiver())
                && (later.thread().equals(call.thread())
                        || manual.mayCause(later.alert(), call.alert())
                        || manual.mayShareAFault(later.alert(), call.alert()) && later.at() >= call.alert().endedAt);
    }
}
