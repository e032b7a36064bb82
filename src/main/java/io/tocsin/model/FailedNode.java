package io.tocsin.model;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Reads the context of an {@link ExternalAlert} that names a failed node there, as ExESDB's alerts do. Such an alert is sent once
 * and never ended, so Tocsin notes in the same context when the node has reported again.
 */
public final class FailedNode {
    /** The entry of the context that names the node. */
    public static final String NAME = "failed_node";

    /** The entry that Tocsin adds when the node reports again, with that time. */
    public static final String REPORTED_AGAIN = "reported_again";

    /** As for the names in telemetry. */
    private static final int MAX_LENGTH = 256;

    private FailedNode() {}

    /** The node that a context names; null if the entry is missing or blank, or is neither text nor a number. */
    static String in(Map<String, Object> context) {
        Object named = context.get(NAME);
        String node = named instanceof String || named instanceof Number
                ? Text.cut(Text.clean(named.toString().strip()), MAX_LENGTH)
                : "";
        return node.isEmpty() ? null : node;
    }

    /** Whether a fact is an {@link ExternalAlert} about a failed node that has reported since, or an {@link Alert} that says so. */
    public static boolean hasReportedAgain(Object fact) {
        if (fact instanceof Alert alert) {
            Map<String, Object> context = alert.symptom().context();
            return context.containsKey(REPORTED_AGAIN) && context.containsKey(NAME);
        }
        return fact instanceof ExternalAlert alert
                && alert.context().containsKey(REPORTED_AGAIN)
                && alert.failedNode() != null;
    }

    /** The same alert, with the note that its node reported at an instant. */
    public static ExternalAlert reportedAgain(ExternalAlert alert, Instant at) {
        return noted(alert, Rules.time(at));
    }

    /** The repetition of an alert, with the note of the earlier message, which {@linkplain #hasReportedAgain has one}. */
    public static ExternalAlert repeated(ExternalAlert alert, ExternalAlert earlier) {
        return noted(alert, earlier.context().get(REPORTED_AGAIN));
    }

    private static ExternalAlert noted(ExternalAlert alert, Object time) {
        Map<String, Object> context = new LinkedHashMap<>(alert.context());
        context.put(REPORTED_AGAIN, time);
        return new ExternalAlert(alert.head(), alert.alertType(), alert.severity(), alert.message(), context);
    }
}
