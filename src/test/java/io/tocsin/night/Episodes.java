package io.tocsin.night;

import io.tocsin.night.Transcript.History;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Joins the alerts of a problem that comes and goes. If a critical alert resolves without a response and fires again within 15 minutes,
 * the new alert takes over the escalation, and both belong to one episode.
 */
final class Episodes {
    static final int RETURN = 15 * Span.MINUTE;

    private final Transcript transcript;

    /** For each alert, the previous one of its type and subject. */
    private final Map<History, History> previous = new HashMap<>();

    Episodes(Transcript transcript) {
        this.transcript = transcript;
        Map<List<String>, History> latest = new HashMap<>();
        for (History alert : transcript.alerts.values()) {
            previous.put(alert, latest.put(List.of(alert.type(), alert.first.subject()), alert));
        }
    }

    /** The first alert of an alert's episode, which may be itself. */
    History first(History alert) {
        History before = previous.get(alert);
        return before != null && takesOver(alert, before) ? first(before) : alert;
    }

    /** All alerts of an alert's episode, in their order. */
    List<History> of(History alert) {
        History first = first(alert);
        return transcript.alerts.values().stream()
                .filter(other -> first(other) == first)
                .toList();
    }

    private boolean takesOver(History alert, History before) {
        return alert.firedAt - before.endedAt <= RETURN
                && before.isEverCritical()
                && alert.isEverCritical()
                && !before.endedAcknowledged()
                && transcript.lateAnswers.stream().noneMatch(answer -> answer.ends() == before);
    }
}
