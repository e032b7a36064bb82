package io.tocsin.evaluate;

import io.tocsin.model.Alert;
import io.tocsin.model.Consequence;
import io.tocsin.model.FlapDetection;
import io.tocsin.model.PageAlert;
import io.tocsin.model.Recovery;
import java.util.HashMap;
import java.util.Map;

/**
 * Knows whom each open {@linkplain PageAlert page of a colleague} names, and keeps rules from doing more than route and escalate it. Tocsin
 * does not know what a page is about, so it has no cause, hides nothing and begins no recovery action.
 */
final class OpenPages {
    private final Map<String, String> targets = new HashMap<>();

    /** Takes the latest revision of any alert, before the rules see it. */
    void put(Alert alert) {
        if (alert.open() && PageAlert.is(alert)) {
            targets.put(alert.id(), PageAlert.target(alert));
        } else {
            targets.remove(alert.id());
        }
    }

    /** The rota or person that an alert names; null unless it is an open page. */
    String targetOf(String alertId) {
        return targets.get(alertId);
    }

    /** Whether a conclusion of a rule about an alert is void, because it concerns a page. */
    boolean voids(Object conclusion, String alertId) {
        if (conclusion instanceof Consequence link) {
            return targets.containsKey(alertId) || targets.containsKey(link.causeId());
        }
        return (conclusion instanceof Recovery || conclusion instanceof FlapDetection) && targets.containsKey(alertId);
    }
}
