package io.tocsin.monitor.causes;

import io.tocsin.evaluate.SessionView;
import io.tocsin.evaluate.parse.CauseLink;
import io.tocsin.model.Alert;
import io.tocsin.model.FailedNode;
import io.tocsin.model.Rules;
import io.tocsin.model.Suppression;
import io.tocsin.sources.WebhookAlert;
import io.tocsin.tracking.StoredAlert;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Says which of the causes that the rules name for an alert count at present. */
public final class CauseLinks {
    private final SessionView session;
    private final Function<String, StoredAlert> open;
    private final InhibitionExpiry expiry;

    /** @param open an open alert by its id; null if there is none */
    public CauseLinks(SessionView session, Function<String, StoredAlert> open, InhibitionExpiry expiry) {
        this.session = session;
        this.open = open;
        this.expiry = expiry;
    }

    /** The certain links from an alert to its causes, by the id of the cause. */
    public Map<String, CauseLink> causes(String alertId) {
        return counted(alertId, session.concluded().links(alertId));
    }

    /** The same for the {@linkplain CauseLink#likely likely} ones. */
    Map<String, CauseLink> guesses(String alertId) {
        return counted(alertId, session.concluded().likelyLinks(alertId));
    }

    /**
     * Some links of an alert without the failures of nodes that have reported again, the expired sources of inhibitions, and links that
     * must not put one alert of Prometheus below another. These are the links of the default rules, and they leave the alerts of webhooks
     * alone too: Tocsin does not know what such an alert is about, and its sender will not repeat it.
     */
    private Map<String, CauseLink> counted(String alertId, Map<String, CauseLink> named) {
        if (named.isEmpty()) {
            return named;
        }
        StoredAlert life = open.apply(alertId);
        Map<String, CauseLink> counted = new HashMap<>(4);
        named.forEach((id, link) -> {
            StoredAlert cause = open.apply(id);
            boolean isVoid = hasReportedAgain(cause)
                    || link.inhibition() && isExpiredSource(cause, life)
                    || link.notWithinPrometheus() && isFromPrometheus(life) && leadsToPrometheus(id)
                    || link.notWithinPrometheus() && (isOfWebhook(life) || isOfWebhook(cause));
            if (!isVoid) {
                counted.put(id, link);
            }
        });
        return counted;
    }

    private boolean isExpiredSource(StoredAlert source, StoredAlert target) {
        return source != null
                && target != null
                && (isEndedFlag(source, target)
                        || source.alert().stale() && expiry.hasExpired(source, target, session.now()));
    }

    /** Whether a source is open only because it flaps, and is too mild to have called anybody in place of its target. */
    private static boolean isEndedFlag(StoredAlert source, StoredAlert target) {
        return source.tracking().history().flapsAndIsClear()
                && source.alert().severity().compareTo(target.alert().severity()) < 0;
    }

    /** Whether an alert is one of Prometheus, or a consequence of one by way of any others. */
    private boolean leadsToPrometheus(String alertId) {
        Set<String> seen = new HashSet<>();
        StoredAlert life = open.apply(alertId);
        while (life != null && !isFromPrometheus(life)) {
            Alert alert = life.alert();
            String above = Suppression.isConsequence(alert)
                    ? alert.suppression().id()
                    : life.link().leaderId();
            life = seen.add(alert.id()) && above != null ? open.apply(above) : null;
        }
        return life != null;
    }

    /** Whether an alert, which may be null, was sent by a monitoring system. */
    public static boolean isFromPrometheus(StoredAlert life) {
        return life != null && Rules.wasSent(life.alert());
    }

    private static boolean isOfWebhook(StoredAlert life) {
        return life != null && WebhookAlert.is(life.alert());
    }

    /** Whether an alert, which may be null, is about a failed node that is back. */
    public static boolean hasReportedAgain(StoredAlert life) {
        return life != null && FailedNode.hasReportedAgain(life.alert());
    }
}
