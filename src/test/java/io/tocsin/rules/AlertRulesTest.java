package io.tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.model.AlertState;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Finding;
import io.tocsin.model.Head;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.LimitType;
import io.tocsin.model.MetricAlert;
import io.tocsin.model.Percentile;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Severity;
import io.tocsin.model.Trend;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Single shipped rules for alerts, escalation and routing. */
class AlertRulesTest {
    private final ShippedRuleSession session = new ShippedRuleSession();

    @AfterEach
    void close() {
        session.close();
    }

    @Test
    void memoryBetween80And85KeepsAnOpenAlertAndRaisesNone() {
        session.put("m", memory(83));
        assertThat(session.findings("memory_usage")).isEmpty();
        session.put("alert", ShippedRuleSession.alert("memory_usage", "n1", Severity.WARNING, AlertState.PENDING, 0));
        assertThat(session.findings("memory_usage")).isEmpty();
        session.put("alert", ShippedRuleSession.alert("memory_usage", "n1", Severity.WARNING, AlertState.FIRING, 0));
        assertThat(session.findings("memory_usage")).hasSize(1);
        session.put("m", memory(80));
        assertThat(session.findings("memory_usage")).isEmpty();
        session.put("m", memory(83)).drop("alert");
        assertThat(session.findings("memory_usage")).isEmpty();
    }

    @Test
    void alertHasAtMostOneEscalationWhichIsToTheNextLevel() {
        for (Severity severity : Severity.values()) {
            for (AlertState state : AlertState.values()) {
                for (String type : List.of("memory_usage", "quorum_lost")) {
                    for (int level = 0; level < 5; level++) {
                        int next = level + 1;
                        session.put("alert", ShippedRuleSession.alert(type, "n1", severity, state, level));
                        assertThat(session.escalations())
                                .as("%s %s %s level %d", severity, state, type, level)
                                .hasSizeLessThanOrEqualTo(state == AlertState.FIRING ? 1 : 0)
                                .allSatisfy(order -> assertThat(order.level()).isEqualTo(next));
                    }
                }
            }
        }
    }

    @Test
    void criticalAlertEscalatesUntilAcknowledged() {
        session.put("alert", ShippedRuleSession.alert("memory_usage", "n1", Severity.CRITICAL, AlertState.FIRING, 7));
        assertThat(session.escalations()).singleElement().satisfies(order -> {
            assertThat(order.after()).isEqualTo(Duration.ofMinutes(15));
            assertThat(order.to()).containsExactly("oncall", "oncall/next", "manager");
            assertThat(order.reason()).isEqualTo("No acknowledgment after 105 minutes");
        });
        session.put(
                "alert", ShippedRuleSession.alert("memory_usage", "n1", Severity.CRITICAL, AlertState.ACKNOWLEDGED, 7));
        assertThat(session.escalations()).isEmpty();
    }

    @Test
    void lostQuorumEscalatesToTheManagerAtOnce() {
        session.put("alert", ShippedRuleSession.alert("quorum_lost", "main", Severity.CRITICAL, AlertState.FIRING, 0));
        assertThat(session.escalations()).singleElement().satisfies(order -> {
            assertThat(order.after()).isZero();
            assertThat(order.to()).contains("manager");
        });
    }

    @Test
    void receiversDependOnSeverityAndPendingAlertsHaveNone() {
        session.put("alert", ShippedRuleSession.alert("x", "n1", Severity.CRITICAL, AlertState.PENDING, 0));
        assertThat(session.receivers()).isEmpty();
        session.put("alert", ShippedRuleSession.alert("x", "n1", Severity.INFO, AlertState.FIRING, 0));
        assertThat(session.receivers()).containsExactly("log");
        session.put("alert", ShippedRuleSession.alert("x", "n1", Severity.WARNING, AlertState.FIRING, 0));
        assertThat(session.receivers()).containsExactly("alerts: critical_and_warnings", "log", "slack");
        session.put("alert", ShippedRuleSession.alert("x", "n1", Severity.CRITICAL, AlertState.ACKNOWLEDGED, 0));
        assertThat(session.receivers())
                .containsExactly(
                        "alerts: critical", "alerts: critical_and_warnings", "log", "oncall", "pagerduty", "slack");
    }

    @Test
    void missingFieldsOfExternalAlertsHaveDefaults() {
        session.put("e", new ExternalAlert(ShippedRuleSession.head("n1"), "disk_smart", null, null, null));
        session.put("m", new MetricAlert(ShippedRuleSession.head("n1"), "queue", 12, 10, LimitType.MAX, null));
        assertThat(session.findings("disk_smart"))
                .extracting(Finding::severity, Finding::message)
                .containsExactly(org.assertj.core.groups.Tuple.tuple(Severity.WARNING, "disk_smart"));
        assertThat(session.findings("metric_alert"))
                .extracting(Finding::severity, Finding::subject)
                .containsExactly(org.assertj.core.groups.Tuple.tuple(Severity.WARNING, "n1/queue"));
    }

    @Test
    void externalAlertWithoutANodeIsAboutTheCluster() {
        Head cluster = Head.of("main", null, ShippedRuleSession.T0, Duration.ofMinutes(1));
        session.put("e", new ExternalAlert(cluster, "licence", Severity.INFO, "expires", null));
        assertThat(session.findings("licence")).extracting(Finding::subject).containsExactly("main");
    }

    @Test
    void latencyOfFewSamplesRaisesNoAlert() {
        session.put("l", latency(900, 19L));
        assertThat(session.findings("latency")).isEmpty();
        session.put("l", latency(900, 20L));
        assertThat(session.findings("latency")).hasSize(1);
        session.put("l", latency(900, null));
        assertThat(session.findings("latency")).hasSize(1);
    }

    @Test
    void diskThatWillBeFullIsFoundByItsSlope() {
        session.put("t", disk(60, 0.1));
        assertThat(session.findings("disk_full")).isEmpty();
        session.put("t", disk(60, 0.2));
        assertThat(session.findings("disk_full")).extracting(Finding::severity).containsExactly(Severity.WARNING);
        session.put("t", disk(90, 0.5));
        assertThat(session.findings("disk_full"))
                .extracting(Finding::severity)
                .containsExactlyInAnyOrder(Severity.WARNING, Severity.CRITICAL);
        session.put("t", disk(90, -0.5));
        assertThat(session.findings("disk_full")).isEmpty();
        session.put("t", disk(90, Double.NaN));
        assertThat(session.findings("disk_full")).isEmpty();
    }

    private static ResourceUsage memory(double percent) {
        return new ResourceUsage(ShippedRuleSession.head("n1"), ResourceType.MEMORY, percent, null, null);
    }

    private static LatencyMetric latency(double millis, Long samples) {
        return new LatencyMetric(ShippedRuleSession.head("n1"), "write", millis, Percentile.P95, samples);
    }

    private static Trend disk(double value, double slope) {
        return new Trend(
                "key", "n1", "n1", "disk_usage", value, value, 1, slope, value, 1, 60, true, true, "resource_usage");
    }
}
