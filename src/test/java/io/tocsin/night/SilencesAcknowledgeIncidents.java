package io.tocsin.night;

import io.tocsin.model.Suppression;
import io.tocsin.night.Transcript.History;
import io.tocsin.night.Transcript.Message;
import io.tocsin.tracking.ChangeKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An incident stops paging as soon as a new silence covers all of its open alerts. */
final class SilencesAcknowledgeIncidents implements Invariant {
    @Override
    public boolean appliesTo(Night night) {
        return night.all(Event.SlowReceiver.class).isEmpty();
    }

    @Override
    public Optional<Violation> check(Manual manual) {
        return manual.night.all(Event.Silence.class).stream()
                .flatMap(silence -> stillPaging(manual, silence.span().from()).stream())
                .findFirst();
    }

    private static Optional<Violation> stillPaging(Manual manual, int at) {
        Map<List<String>, Message> latest = new LinkedHashMap<>();
        manual.transcript.messages.stream()
                .filter(one -> one.at() <= at && Installation.isPager(one.receiver()))
                // an incident stays acknowledged when its severity falls
                .filter(one ->
                        one.change() != ChangeKind.FELL || !one.sent().alert().acknowledged())
                .forEach(one -> latest.put(List.of(one.receiver(), one.thread()), one));
        return latest.values().stream()
                .filter(one -> one.change() != ChangeKind.ACKNOWLEDGED && one.change() != ChangeKind.RESOLVED)
                .filter(page -> isSilenced(manual, page.thread(), at))
                .findFirst()
                .map(page -> Violation.missing(
                        "a silenced incident pages",
                        page + ", and no acknowledgement",
                        page.receiver(),
                        new Span(at, at)));
    }

    private static boolean isSilenced(Manual manual, String incident, int at) {
        List<History> alerts = manual.transcript.alerts.values().stream()
                .filter(alert ->
                        alert.isOpen(at) && incident.equals(alert.at(at).incidentId()))
                .toList();
        return !alerts.isEmpty()
                && alerts.stream()
                        .map(alert -> alert.at(at).suppression())
                        .allMatch(by -> by != null && by.kind() == Suppression.Kind.SILENCE);
    }
}
