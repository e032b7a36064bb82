package io.tocsin.cli.run.importer;

import io.tocsin.cli.output.YamlText;
import io.tocsin.model.Head;
import io.tocsin.model.SentLabels;
import io.tocsin.model.Severity;
import io.tocsin.model.Text;
import io.tocsin.model.UnknownImpact;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** What Tocsin, with its default configuration, makes of the labels of an alert of Prometheus. */
final class ExternalAlerts {
    /** How long a {@link #message} is fresh. */
    static final Duration TTL = Duration.ofHours(1);

    private ExternalAlerts() {}

    static Severity severity(Map<String, String> labels) {
        return Severity.ofWord(labels.getOrDefault("severity", "")).orElse(Severity.WARNING);
    }

    /** The name under which Tocsin's matchers see a label as Alertmanager does. Most labels need no prefix for that. */
    static String asSent(String label) {
        boolean ambiguous = SentLabels.FILLED_IN.contains(label) || label.startsWith(SentLabels.PREFIX);
        return ambiguous ? SentLabels.PREFIX + label : label;
    }

    /**
     * The alert as a message of a scenario. It has no node, so no shipped rule of causes takes part. A message needs a
     * severity, so one that the sender left out is marked as assumed.
     */
    static String message(Map<String, String> sent) {
        Map<String, String> labels = new TreeMap<>(sent);
        String type = labels.remove("alertname");
        String cluster = labels.getOrDefault("cluster", Head.DEFAULT_CLUSTER);
        return "{type: system_alert, alert_type: " + YamlText.of(type)
                + ", severity: " + severity(sent).wire()
                + (sent.containsKey("severity") ? "" : ", context: {" + UnknownImpact.SEVERITY_ASSUMED + ": true}")
                + (cluster.equals(Head.DEFAULT_CLUSTER) ? "" : ", cluster: " + YamlText.of(cluster))
                + ", labels: " + YamlText.of(labels) + ", repeated_by: \"\", ttl: " + Text.duration(TTL) + "}";
    }
}
