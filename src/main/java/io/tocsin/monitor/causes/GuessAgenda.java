package io.tocsin.monitor.causes;

import io.tocsin.evaluate.SessionView;
import io.tocsin.monitor.alert.Decision;
import io.tocsin.monitor.registry.AlertFollower;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Notes the alerts that have changed, and finds those at or below them whose wait for a likely cause has to be looked at again. */
public final class GuessAgenda implements AlertFollower {

    private final SessionView session;
    private final AlertRegistry alerts;
    private final Set<String> changed = new LinkedHashSet<>();

    /** For the alerts of one cluster. */
    public GuessAgenda(SessionView session, AlertRegistry alerts) {
        this.session = session;
        this.alerts = alerts;
    }

    /** Notes that an alert, its routes or its causes may have changed. */
    public void changed(String alertId) {
        if (session.concluded().hasGuessed() || isHeldByGuess(alertId)) {
            changed.add(alertId);
        }
    }

    @Override
    public void changed(Decision.Changed change, StoredAlert stored, TransitionCause cause, Instant now) {
        changed(stored.alert().id());
    }

    /** The ids of the alerts to look at, causes before their consequences, and in the same order after a restart. */
    public List<String> drain() {
        if (changed.isEmpty()) {
            return List.of();
        }
        Map<String, Integer> causeCounts = new HashMap<>();
        Deque<String> next = new ArrayDeque<>(changed);
        while (!next.isEmpty()) {
            String id = next.poll();
            if (isHeldByGuess(id)
                    || alerts.life(id) != null
                            && !session.concluded().likelyLinks(id).isEmpty()) {
                causeCounts.put(id, session.concluded().likelyLinks(id).size());
            }
            Stream.of(session.concluded().consequences(id), session.concluded().likelyConsequences(id))
                    .flatMap(Set::stream)
                    .filter(changed::add)
                    .forEach(next::add);
        }
        changed.clear();
        // of two alerts that explain each other, the one that people know stays the cause
        return causeCounts.keySet().stream()
                .sorted(Comparator.<String, Integer>comparing(causeCounts::get)
                        .thenComparing(id -> alerts.life(id).tracking().heard().size())
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    private boolean isHeldByGuess(String alertId) {
        StoredAlert life = alerts.life(alertId);
        return life != null
                && life.alert().suppression() != null
                && life.alert().suppression().likely();
    }
}
