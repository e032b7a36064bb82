package io.tocsin.night;

import io.tocsin.night.Transcript.History;
import java.util.ArrayList;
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

    private final Map<History, History> firsts = new HashMap<>();

    /** By their first alerts. */
    private final Map<History, List<History>> episodes = new HashMap<>();

    Episodes(Transcript transcript) {
        this.transcript = transcript;
        Map<List<String>, History> latest = new HashMap<>();
        for (History alert : transcript.alerts.values()) {
            History before = latest.put(List.of(alert.type(), alert.first.subject()), alert);
            History first = before != null && takesOver(alert, before) ? first(before) : alert;
            firsts.put(alert, first);
            episodes.computeIfAbsent(first, any -> new ArrayList<>()).add(alert);
        }
    }

    /** The first alert of an alert's episode, which may be itself. */
    History first(History alert) {
        return firsts.get(alert);
    }

    /** All alerts of an alert's episode, in their order. */
    List<History> of(History alert) {
        return episodes.get(first(alert));
    }

    private boolean takesOver(History alert, History before) {
        return alert.firedAt - before.endedAt <= RETURN
                && before.isEverCritical()
                && alert.isEverCritical()
                && !before.endedAcknowledged()
                && transcript.lateAnswers.stream().noneMatch(answer -> answer.ends() == before);
    }
}
