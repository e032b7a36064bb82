package io.tocsin.collect.probe;

import io.tocsin.connect.CertificateValidity;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Text;
import io.tocsin.sources.CertificateMetrics;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Turns the certificate that expires first on a server's path into one of the {@link CertificateMetrics}. */
final class CertificateReadings {
    /** Authorities date a certificate back by up to an hour, for clients whose clocks are behind. */
    private static final Duration SHORT_LIVED = Duration.ofDays(30).plusHours(2);

    private static final int LONGEST_SUBJECT = 200;

    private CertificateReadings() {}

    /** How much of a certificate is left when the head was received; negative after its end. */
    static Metric left(SeenCertificate seen, String probe, Head ofNode) {
        Head head = head(seen.redirected() ? seen.host() : null, probe, ofNode);
        CertificateValidity certificate = seen.validity();
        Instant end = certificate.end();
        Duration lifetime = Duration.between(certificate.start(), end);
        double secondsLeft = Duration.between(head.receivedAt(), end).toSeconds();
        if (lifetime.compareTo(SHORT_LIVED) > 0) {
            double days = secondsLeft / Duration.ofDays(1).toSeconds();
            return metric(CertificateMetrics.DAYS_LEFT, days, head);
        }
        double percent = 100 * secondsLeft / Math.max(1, lifetime.toSeconds());
        return metric(CertificateMetrics.LIFETIME_LEFT, percent, head);
    }

    /**
     * A reading of each series that a probe may have reported for a server, also before a restart. The values mean nothing.
     *
     * @param redirectedTo null for the configured server
     */
    static List<Metric> series(String redirectedTo, String probe, Head ofNode) {
        Head head = head(redirectedTo, probe, ofNode);
        return List.of(
                metric(CertificateMetrics.DAYS_LEFT, 0, head), metric(CertificateMetrics.LIFETIME_LEFT, 0, head));
    }

    private static Head head(String redirectedTo, String probe, Head ofNode) {
        return ofNode.labelled(
                redirectedTo == null
                        ? Map.of(CertificateMetrics.CHECK, probe)
                        : Map.of(CertificateMetrics.CHECK, probe, CertificateMetrics.HOST, redirectedTo));
    }

    private static Metric metric(String name, double value, Head head) {
        return new Metric(head, name, Math.floor(value * 100) / 100);
    }

    /** Which certificate it is, for the details of the health check. */
    static Map<String, Object> details(CertificateValidity certificate) {
        return Map.of(
                "certificate",
                Text.clean(Text.cut(certificate.subject(), LONGEST_SUBJECT)),
                "certificate_expires",
                certificate.end().toString());
    }
}
