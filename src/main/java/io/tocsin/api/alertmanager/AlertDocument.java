package io.tocsin.api.alertmanager;

import io.tocsin.display.ChangesBefore;
import io.tocsin.display.EffectsText;
import io.tocsin.model.Alert;
import io.tocsin.model.Change;
import io.tocsin.model.Suppression;
import io.tocsin.model.UnknownImpact;
import io.tocsin.notify.AlertmanagerFingerprint;
import io.tocsin.silence.MatcherSet;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** An open alert as Alertmanager's {@code gettableAlert}. */
final class AlertDocument {
    /** Alerts of Tocsin have no planned end; Alertmanager gives each that is repeated so much time. */
    private static final Duration UNTIL = Duration.ofMinutes(5);

    /** Context that is not an annotation but a field. */
    private static final String GENERATOR = "generator_url";

    private AlertDocument() {}

    /**
     * The document without its receivers and, for a consequence, with the id of its cause in {@code inhibitedBy}.
     *
     * @param leaderId the open alert that pages in its place, which counts as such a cause; null for none
     */
    static JsonObject of(Alert alert, Map<String, String> labels, String leaderId, Instant now) {
        JsonObject json = new JsonObject()
                .put("labels", new JsonObject(new TreeMap<>(labels)))
                .put("annotations", annotations(alert))
                .put("startsAt", alert.since().toString())
                .put("updatedAt", alert.updatedAt().toString())
                .put("endsAt", now.plus(UNTIL).toString())
                .put("fingerprint", AlertmanagerFingerprint.of(labels))
                .put("status", status(alert.suppression(), leaderId));
        Object generator = alert.symptom().context().get(GENERATOR);
        return json.put("generatorURL", generator == null ? "" : generator.toString());
    }

    /**
     * The labels of an alert as matchers see them. The subject is among them only if it says more than the others, as karma and
     * Grafana show all labels and propose them for silences.
     */
    static SortedMap<String, String> labels(Alert alert) {
        TreeMap<String, String> labels = MatcherSet.labels(alert);
        String about = alert.node() == null ? alert.cluster() : alert.node();
        if (!alert.labels().containsKey("subject")
                && (alert.subject().equals(about) || alert.subject().startsWith(about + "{"))) {
            labels.remove("subject");
        }
        return labels;
    }

    private static JsonObject annotations(Alert alert) {
        JsonObject annotations = new JsonObject().put("summary", alert.message());
        alert.symptom().context().forEach((name, value) -> {
            if (name.equals(Change.BEFORE_CONTEXT) && value instanceof List) {
                annotations.put(name, ChangesBefore.text(alert));
            } else if (!name.equals(GENERATOR) && !name.equals(UnknownImpact.SEVERITY_ASSUMED)) {
                annotations.put(name, value.toString());
            }
        });
        if (alert.symptom().runbook() != null && !annotations.containsKey("runbook_url")) {
            annotations.put("runbook", alert.symptom().runbook());
        }
        List<String> group = EffectsText.lines(alert);
        if (!group.isEmpty()) {
            annotations.put("related", String.join(". ", group));
        }
        if (alert.ack() != null) {
            String message = alert.ack().message();
            annotations.put(
                    "acknowledged", alert.ack().by() + (message == null || message.isEmpty() ? "" : ": " + message));
        }
        return annotations;
    }

    private static JsonObject status(Suppression suppression, String leaderId) {
        List<String> silencedBy = List.of();
        List<String> inhibitedBy = leaderId == null ? List.of() : List.of(leaderId);
        List<String> mutedBy = List.of();
        if (suppression != null) {
            switch (suppression.kind()) {
                case SILENCE -> silencedBy = List.of(suppression.id());
                case MAINTENANCE -> silencedBy = List.of(SilenceDocument.ofWindow(suppression.id()));
                case CONSEQUENCE, POSSIBLE_CONSEQUENCE -> inhibitedBy = List.of(suppression.id());
                case FLAPPING -> mutedBy = List.of("flapping");
            }
        }
        return new JsonObject()
                .put("state", suppression == null && leaderId == null ? "active" : "suppressed")
                .put("silencedBy", new JsonArray(silencedBy))
                .put("inhibitedBy", new JsonArray(inhibitedBy))
                .put("mutedBy", new JsonArray(mutedBy));
    }
}
