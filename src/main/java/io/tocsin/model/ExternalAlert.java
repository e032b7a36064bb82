package io.tocsin.model;

import java.util.Map;

/**
 * An alert of another system, received as a fact. One that has ended is no fact any more.
 *
 * @param head common fields
 * @param alertType its type, such as {@code node_failure}
 * @param severity the severity that its sender assigned
 * @param message one line for people
 * @param context free form: failed_node, cluster_size, …
 * @param repeatedBy the monitoring system that repeats the alert until it ends, such as {@code prometheus-1:9090}; empty if
 *     its name is unknown; null for an alert that is sent once, by the node that it is about
 * @param ended whether the alert is over; always false for a fact
 * @param posting how it was posted to Alertmanager's API or to a webhook; null if it came in another way
 */
public record ExternalAlert(
        Head head,
        String alertType,
        Severity severity,
        String message,
        Map<String, Object> context,
        String repeatedBy,
        boolean ended,
        Posting posting)
        implements Reading {
    /** Its name on the wire. */
    public static final String TYPE = "system_alert";

    /** In the context of an end that says nothing about a repair: why the alert has ended, such as {@code its rule was paused}. */
    public static final String UNCONFIRMED = "ended_unconfirmed";

    public ExternalAlert {
        context = context == null ? Map.of() : Values.copy(context);
        String failed = failedNode(head, context, repeatedBy);
        head = failed == null
                ? head.keyed(TYPE, alertType)
                : head.keyed(TYPE, alertType, FailedNode.NAME + "=" + failed);
    }

    private static String failedNode(Head head, Map<String, Object> context, String repeatedBy) {
        return head.node() == null && repeatedBy == null ? FailedNode.in(context) : null;
    }

    /**
     * The node in {@code context.failed_node}, which the alert is about; each such node has a series of its own. Null if the alert
     * has a {@link #node}, or is {@linkplain #repeatedBy repeated} and therefore identified by its labels.
     */
    public String failedNode() {
        return failedNode(head, context, repeatedBy);
    }

    /** An alert that was not posted to Alertmanager's API or to a webhook. */
    public ExternalAlert(
            Head head,
            String alertType,
            Severity severity,
            String message,
            Map<String, Object> context,
            String repeatedBy,
            boolean ended) {
        this(head, alertType, severity, message, context, repeatedBy, ended, null);
    }

    /** An alert that is sent once. */
    public ExternalAlert(Head head, String alertType, Severity severity, String message, Map<String, Object> context) {
        this(head, alertType, severity, message, context, null, false);
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public ExternalAlert with(Head head) {
        return posted(head, ended, posting);
    }

    /** The same alert with another head, end and posting. */
    public ExternalAlert posted(Head head, boolean ended, Posting posting) {
        return new ExternalAlert(head, alertType, severity, message, context, repeatedBy, ended, posting);
    }

    /**
     * The same with the severity of its last message, if both were posted without one. What such an alert is worth depends on the way
     * that it takes and on the release that receives it, and neither is a reason to page for an alert that is open.
     *
     * @param last the fact of its series; may be null
     */
    public ExternalAlert continuing(Reading last) {
        return posting != null
                        && !labels().containsKey("severity")
                        && last instanceof ExternalAlert open
                        && open.severity != severity
                        && !open.labels().containsKey("severity")
                ? new ExternalAlert(head, alertType, open.severity, message, context, repeatedBy, ended, posting)
                : this;
    }

    /** The same without its {@link #failedNode}, as an alert about the whole cluster. */
    public ExternalAlert aboutCluster() {
        return new ExternalAlert(head.without(head.infoLabels()), alertType, severity, message, Map.of());
    }

    @Override
    public String subject() {
        Map<String, String> labels = head.seriesLabels();
        String about = node() == null ? failedNode() : node();
        return AlertKey.subject((about == null ? cluster() : SeriesNames.node(about))
                + (labels.isEmpty() ? "" : SeriesNames.labels(labels)));
    }
}
