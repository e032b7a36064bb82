package io.tocsin.model;

import java.util.Map;

/**
 * Recognizes the warnings that may stand for something critical: a monitoring system has gone silent and reports no problem any
 * more, or the sender of an alert has given no severity that Tocsin knows. {@link Finding#of} notes both in the context.
 */
public final class UnknownImpact {
    /** The name in a context, or in the details of a health check, which says that it is about a system that sends alerts. */
    public static final String MONITORING_SYSTEM = "monitoring_system";

    /** The name in the details of a heartbeat under which it has its {@link Source#heartbeat}. */
    public static final String PARTNERS = "partners";

    /** The name in the details of a heartbeat under which it says which alert of an Alertmanager it is, if that has forwarded it. */
    public static final String FINGERPRINT = "fingerprint";

    /** The name in a context which says that an alert counts as a warning for want of a known severity. */
    public static final String SEVERITY_ASSUMED = "severity_assumed";

    /** Nodes fall silent together when the system that collects their telemetry does. */
    private static final String NODES_SILENT = "nodes_silent";

    private UnknownImpact() {}

    /** Whether an alert is one of these. */
    public static boolean of(Alert alert) {
        Map<String, Object> context = alert.symptom().context();
        return alert.alertType().equals(NODES_SILENT)
                || alert.alertType().equals(Outage.ALERT_TYPE)
                || Boolean.TRUE.equals(context.get(MONITORING_SYSTEM))
                || Boolean.TRUE.equals(context.get(SEVERITY_ASSUMED));
    }

    /** Whether a reading comes from a system that sends alerts: it is one that the system repeats, or its heartbeat. */
    public static boolean isOfMonitoringSystem(Reading reading) {
        return reading instanceof ExternalAlert alert && alert.repeatedBy() != null
                || reading instanceof HealthCheck check
                        && Boolean.TRUE.equals(check.details().get(MONITORING_SYSTEM));
    }

    /** Whether a reading is an alert without a known severity; that of a posted one is in its label. */
    static boolean lacksSeverity(Reading reading) {
        return reading instanceof ExternalAlert alert
                && (alert.severity() == null
                        || alert.severity() == Severity.WARNING
                                && alert.posting() != null
                                && Severity.ofWord(alert.labels().getOrDefault("severity", ""))
                                        .isEmpty());
    }
}
