package io.tocsin.night;

import io.tocsin.night.Transcript.Message;
import io.tocsin.tracking.ChangeKind;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * No incident stays open after its alerts have ended, as all have by the end of a night. As at PagerDuty, events count in the order
 * in which the pager carries them out, and any trigger opens an incident whose key has none open.
 */
final class IncidentsEnd implements Invariant {
    @Override
    public Optional<Violation> check(Manual manual) {
        Map<List<String>, Message> open = new LinkedHashMap<>();
        for (Message event : manual.transcript.messages) {
            List<String> incident = List.of(event.receiver(), event.thread());
            if (event.change() == ChangeKind.RESOLVED) {
                open.remove(incident);
            } else if (event.change() != ChangeKind.ACKNOWLEDGED && Installation.isPager(event.receiver())) {
                open.putIfAbsent(incident, event);
            }
        }
        int end = manual.night.end();
        return open.values().stream()
                .findFirst()
                .map(trigger -> Violation.missing(
                        "an incident stays open",
                        trigger + ", and no end",
                        trigger.receiver(),
                        new Span(Math.min(trigger.alert().endedAt, end), end)));
    }
}
