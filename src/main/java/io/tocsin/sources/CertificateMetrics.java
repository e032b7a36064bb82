package io.tocsin.sources;

import io.tocsin.model.Metric;

/** The metrics in which probes report how long the certificate of a server is valid. Both are negative after its end. */
public final class CertificateMetrics {
    /** Days until the certificate expires. */
    public static final String DAYS_LEFT = "certificate_days_left";

    /** Instead of that, for a certificate that is issued for 30 days or less: the percentage of its lifetime that is left. */
    public static final String LIFETIME_LEFT = "certificate_lifetime_left_percent";

    /** The label with the name of the probe. */
    public static final String CHECK = "check";

    /** The label with the server whose certificate it is. It distinguishes series only for a server behind a redirect. */
    public static final String HOST = "host";

    private CertificateMetrics() {}

    /** Whether a probe has read this from a certificate, which a load balancer also presents while the node behind it is down. */
    public static boolean isOfProbe(Metric metric) {
        return (metric.name().equals(DAYS_LEFT) || metric.name().equals(LIFETIME_LEFT))
                && metric.labels().containsKey(CHECK);
    }
}
