package io.tocsin.model;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * The labels of an alert as another system sent them, which matchers name as {@code sent.severity}. Tocsin gives every alert a
 * severity and a cluster and most alerts a node, so the plain names cannot tell whether the sender had such a label. For Tocsin's
 * own alerts both spellings are the same, except that routing tables also try other words for their severity. Internal: not for rules or other applications, as any version may change it.
 */
public final class SentLabels {
    /** Precedes the name of a label. */
    public static final String PREFIX = "sent.";

    /** The labels that Tocsin fills in if the sender has left them out. */
    public static final List<String> FILLED_IN = List.of("severity", "cluster", "node", "subject");

    /** In the context of a finding that counts {@linkplain Finding#asSent as sent}. */
    static final String MARK = "as_sent";

    private SentLabels() {}

    /** The name without its {@link #PREFIX}; the same if it has none. */
    public static String plain(String name) {
        return name.startsWith(PREFIX) ? name.substring(PREFIX.length()) : name;
    }

    /** Adds the spelling with the prefix to the labels of an alert of Tocsin's own. */
    public static UnaryOperator<String> ofOwnAlert(UnaryOperator<String> labels) {
        return name -> {
            String value = labels.apply(name);
            return value.isEmpty() && name.startsWith(PREFIX) ? labels.apply(plain(name)) : value;
        };
    }

    /** The value of a label, named without the prefix; empty if the sender had none. */
    static String label(Alert alert, String name) {
        Map<String, String> sent = alert.symptom().sent();
        if (sent != null && FILLED_IN.contains(name)) {
            return sent.getOrDefault(name, "");
        }
        return name.startsWith(PREFIX) ? alert.labels().getOrDefault(name, "") : Rules.label(alert, name);
    }

    /** All labels of an alert with its {@code alertname}, without those that Tocsin has filled in for a sender. */
    public static SortedMap<String, String> all(Alert alert) {
        SortedMap<String, String> labels = new TreeMap<>(alert.labels());
        labels.put("alertname", alert.alertType());
        FILLED_IN.forEach(name -> labels.put(name, label(alert, name)));
        labels.values().removeIf(String::isEmpty);
        return labels;
    }

    /** Those of some labels that Tocsin would fill in. */
    public static Map<String, String> among(Map<String, String> labels) {
        Map<String, String> found = new HashMap<>(labels);
        found.keySet().retainAll(FILLED_IN);
        return found;
    }

    /** What becomes {@link Symptom#sent} of the alert of a finding, which may count {@linkplain Finding#asSent as sent}; else as by its type. */
    public static Map<String, String> of(Finding finding, List<Object> facts) {
        if (!countsAsSent(finding)) {
            return of(finding.alertType(), facts);
        }
        Map<String, String> sent = among(finding.labels());
        // a route for a node is meant for all its alerts, also if only their instance names it
        sent.putIfAbsent(
                PrometheusLabels.NODE,
                PrometheusLabels.label(new LabelGroup(finding.node(), finding.labels()), PrometheusLabels.NODE));
        facts.stream()
                .filter(fact -> finding.node() != null && finding.node().equals(PrometheusLabels.node(fact)))
                .forEach(fact -> sent.putIfAbsent(
                        PrometheusLabels.CLUSTER, PrometheusLabels.label(fact, PrometheusLabels.CLUSTER)));
        sent.values().removeIf(String::isEmpty);
        return sent;
    }

    /** Whether its rule has said {@link Finding#asSent}. */
    public static boolean countsAsSent(Finding finding) {
        return finding.context().containsKey(MARK);
    }

    /** The context of a finding as people see it at its alert. */
    public static Map<String, Object> withoutMark(Map<String, Object> context) {
        if (!context.containsKey(MARK)) {
            return context;
        }
        Map<String, Object> shown = new LinkedHashMap<>(context);
        shown.remove(MARK);
        return shown;
    }

    /**
     * What becomes {@link Symptom#sent} of an alert.
     *
     * @param facts those that its rule has matched
     * @return null unless one of them is an alert of this type that a monitoring system has posted or repeats
     */
    public static Map<String, String> of(String alertType, List<Object> facts) {
        for (Object fact : facts) {
            if (fact instanceof ExternalAlert alert && alert.alertType().equals(alertType)) {
                if (alert.posting() != null && alert.posting().sent() != null) {
                    return alert.posting().sent();
                }
                // the check-ins of jobs are repeated too, by Tocsin itself
                if (alert.posting() != null || alert.repeatedBy() != null && !alertType.equals(JobOutput.ALERT_TYPE)) {
                    return inferred(alert);
                }
            }
        }
        return null;
    }

    /** For a {@code system_alert}, and for what an earlier version has stored or recorded, only the fields can tell. */
    private static Map<String, String> inferred(ExternalAlert alert) {
        Map<String, String> labels = alert.labels();
        Map<String, String> sent = among(labels);
        if (alert.posting() == null
                && alert.severity() != null
                && !alert.context().containsKey(UnknownImpact.SEVERITY_ASSUMED)) {
            sent.putIfAbsent("severity", alert.severity().wire());
        }
        if (!alert.cluster().equals(Head.DEFAULT_CLUSTER)) {
            sent.putIfAbsent("cluster", alert.cluster());
        }
        if (alert.node() != null && !labels.containsKey("instance") && !labels.containsKey("host.name")) {
            sent.putIfAbsent("node", alert.node());
        }
        return sent;
    }
}
