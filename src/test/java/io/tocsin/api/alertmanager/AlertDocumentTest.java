package io.tocsin.api.alertmanager;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertKey;
import io.tocsin.notify.AlertmanagerFingerprint;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class AlertDocumentTest {
    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

    /** Values of Prometheus' own library. */
    @Test
    void fingerprintIsThatOfPrometheus() {
        assertThat(AlertmanagerFingerprint.of(Map.of())).isEqualTo("cbf29ce484222325");
        assertThat(AlertmanagerFingerprint.of(Map.of("alertname", "test1"))).isEqualTo("5ae90ff6f82ebe6b");
        assertThat(AlertmanagerFingerprint.of(
                        Map.of("severity", "critical", "instance", "a:9100", "alertname", "HighCPU")))
                .isEqualTo("1747c26e7c776e2c");
        assertThat(new BigInteger(
                        AlertmanagerFingerprint.of(Map.of("name", "garland, briggs", "fear", "love is not enough")),
                        16))
                .isEqualTo(new BigInteger("5799056148416392346"));
    }

    @Test
    void subjectIsALabelOnlyIfItSaysMore() {
        assertThat(labels("n1", Map.of("mount", "/"), "n1{mount=/}"))
                .isEqualTo(Map.of(
                        "alertname", "disk", "cluster", "main", "node", "n1", "severity", "warning", "mount", "/"));
        assertThat(labels("n1", Map.of(), "n1")).doesNotContainKey("subject");
        assertThat(labels("n1", Map.of(), "n1/store")).containsEntry("subject", "n1/store");
        assertThat(labels(null, Map.of("severity", "page"), "main{severity=page}"))
                .isEqualTo(Map.of("alertname", "disk", "cluster", "main", "severity", "page"));
    }

    private static Map<String, String> labels(String node, Map<String, String> labels, String subject) {
        return AlertDocument.labels(AlertBuilder.of(new AlertKey("main", "disk", subject), NOW)
                .node(node)
                .labels(labels)
                .alert());
    }
}
