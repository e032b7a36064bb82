package io.tocsin.monitor;

import static io.tocsin.monitor.SampleTelemetry.memory;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.bus.Failure;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Head;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Severity;
import io.tocsin.monitor.responses.CommandResult;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Transition;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Escalation until an alert is acknowledged, and how acknowledgement, severity and restarts affect it. */
class EscalationTest extends SharedRulesFixture {
    @Override
    public RuleSet rules() throws Exception {
        return shipped();
    }

    private static ResourceUsage lasting(String node, double second, double percent, String ttl) {
        Head head = Head.of("default", node, MonitorFixture.at(second), io.tocsin.model.Text.duration(ttl));
        return new ResourceUsage(head, ResourceType.MEMORY, percent, null, null);
    }

    @Test
    void criticalAlertEscalatesUntilAcknowledged() {
        fixture.put(0, lasting("n1", 0, 99, "10h"));
        fixture.advance(0, 3600, 10);
        assertThat(fixture.transitions("memory_usage").stream()
                        .filter(t -> t.kind() == ChangeKind.ESCALATED)
                        .map(t -> Duration.between(MonitorFixture.START, t.at()).toSeconds()))
                .containsExactly(330L, 930L, 1830L, 2730L);
        assertThat(fixture.alert("memory_usage").nextEscalationAt()).isEqualTo(MonitorFixture.at(3630));
        fixture.acknowledge(3601, fixture.alert("memory_usage").id(), null);
        fixture.advance(3601, 9000, 60);
        assertThat(fixture.alert("memory_usage").level()).isEqualTo(4);
        assertThat(fixture.alert("memory_usage").nextEscalationAt()).isNull();
    }

    @Test
    void overdueEscalationsAreAnnouncedOnceAfterARestart() {
        fixture.put(0, lasting("n1", 0, 99, "10h"));
        fixture.advance(31);
        fixture.restart(3000);
        assertThat(fixture.alert("memory_usage").level()).isEqualTo(4);
        assertThat(fixture.notified("memory_usage").stream().filter(t -> t.startsWith("pagerduty")))
                .containsExactly("pagerduty FIRED", "pagerduty ESCALATED");
        assertThat(fixture.alert("memory_usage").nextEscalationAt()).isAfter(MonitorFixture.at(3000));
    }

    @Test
    void escalationResumesAtItsLevelWhenTheAcknowledgementExpires() {
        fixture.put(0, lasting("n1", 0, 99, "10h"));
        fixture.advance(331);
        assertThat(fixture.alert("memory_usage").level()).isEqualTo(1);
        fixture.acknowledge(340, fixture.alert("memory_usage").id(), "10m");
        fixture.restart(600);
        fixture.advance(939);
        assertThat(fixture.alert("memory_usage").state()).isEqualTo(AlertState.ACKNOWLEDGED);
        fixture.advance(940);
        assertThat(fixture.alert("memory_usage").state()).isEqualTo(AlertState.FIRING);
        assertThat(fixture.alert("memory_usage").level()).isEqualTo(1);
        assertThat(fixture.alert("memory_usage").nextEscalationAt()).isEqualTo(MonitorFixture.at(940 + 600));
        fixture.advance(1540);
        assertThat(fixture.alert("memory_usage").level()).isEqualTo(2);
    }

    @Test
    void acknowledgementThatExpiredWhileStoppedIsHandledAtTheStart() {
        fixture.put(0, lasting("n1", 0, 99, "10h"));
        fixture.advance(31);
        fixture.acknowledge(40, fixture.alert("memory_usage").id(), "10m");
        fixture.restart(3600);
        assertThat(fixture.alert("memory_usage").state()).isEqualTo(AlertState.FIRING);
        assertThat(fixture.notified("memory_usage")).contains("pagerduty ACK_EXPIRED");
    }

    @Test
    void escalationThatIsDueInTheQuietTimeWakesNoOne() {
        fixture.put(0, lasting("n1", 0, 99, "10h"));
        fixture.put(325, lasting("n1", 325, 10, "10h"));
        fixture.advance(400);
        assertThat(fixture.kinds("memory_usage")).containsExactly("PENDING", "FIRED", "RESOLVED");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void escalationThatWasDueInTheQuietTimeComesWithTheNextBadReading(boolean restarts) {
        fixture.put(0, lasting("n1", 0, 99, "10h"));
        fixture.put(325, lasting("n1", 325, 10, "10h"));
        if (restarts) {
            fixture.restart(332);
        }
        fixture.advance(334);
        assertThat(fixture.alert("memory_usage").level()).isZero();
        fixture.put(335, lasting("n1", 335, 99, "10h"));
        assertThat(fixture.transitions("memory_usage"))
                .filteredOn(one -> one.kind() == ChangeKind.ESCALATED)
                .extracting(Transition::at)
                .containsExactly(MonitorFixture.at(335));
        assertThat(fixture.alert("memory_usage").nextEscalationAt()).isEqualTo(MonitorFixture.at(930));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void acknowledgementThatEndsInTheQuietTimeExpiresWithTheNextBadReading(boolean restarts) {
        fixture.put(0, lasting("n1", 0, 99, "10h"));
        fixture.advance(31);
        fixture.acknowledge(40, fixture.alert("memory_usage").id(), "1m");
        fixture.put(95, lasting("n1", 95, 10, "10h"));
        if (restarts) {
            fixture.restart(102);
        }
        fixture.advance(104);
        assertThat(fixture.alert("memory_usage").state()).isEqualTo(AlertState.ACKNOWLEDGED);
        fixture.put(105, lasting("n1", 105, 99, "10h"));
        assertThat(fixture.notified("memory_usage")).contains("pagerduty ACK_EXPIRED");
        assertThat(fixture.alert("memory_usage").nextEscalationAt()).isEqualTo(MonitorFixture.at(405));
    }

    @Test
    void secondAcknowledgementChangesNothing() {
        fixture.put(0, lasting("n1", 0, 99, "10h"));
        fixture.advance(31);
        String id = fixture.alert("memory_usage").id();
        fixture.acknowledge(40, id, "10m");
        long revision = fixture.alert("memory_usage").revision();
        CommandResult again = fixture.acknowledge(50, id, "1h");
        assertThat(again.reason()).isNull();
        assertThat(again.alert().revision()).isEqualTo(revision);
        assertThat(again.alert().ack().expiresAt()).isEqualTo(MonitorFixture.at(640));
    }

    @Test
    void commandsOnUnknownAndPendingAlertsAreRefused() {
        assertThat(fixture.acknowledge(1, "none-1", null).code()).isEqualTo(Failure.NOT_FOUND);
        fixture.put(2, memory("n1", 2, 90));
        CommandResult refused =
                fixture.acknowledge(3, fixture.alert("memory_usage").id(), null);
        assertThat(refused.code()).isEqualTo(Failure.CONFLICT);
        assertThat(refused.reason()).contains("pending");
    }

    @Test
    void risingSeverityRemovesTheAcknowledgementAndRestartsEscalation() {
        fixture.put(0, lasting("n1", 0, 90, "10h"));
        fixture.advance(40);
        fixture.acknowledge(41, fixture.alert("memory_usage").id(), null);
        fixture.put(60, lasting("n1", 60, 97, "10h"));
        fixture.advance(90);
        Alert alert = fixture.alert("memory_usage");
        assertThat(alert.state()).isEqualTo(AlertState.FIRING);
        assertThat(alert.severity()).isEqualTo(Severity.CRITICAL);
        assertThat(alert.ack()).isNull();
        assertThat(alert.level()).isZero();
        assertThat(alert.nextEscalationAt()).isEqualTo(MonitorFixture.at(390));
        assertThat(fixture.notified("memory_usage")).endsWith("log RAISED", "pagerduty RAISED", "slack RAISED");
    }

    @Test
    void fallingSeverityAndResolutionNotifyThePreviousReceivers() {
        fixture.put(0, lasting("n1", 0, 97, "10h"));
        fixture.advance(31);
        fixture.put(60, lasting("n1", 60, 90, "10h"));
        assertThat(fixture.notified("memory_usage"))
                .containsExactly(
                        "log FIRED", "pagerduty FIRED", "slack FIRED", "log FELL", "pagerduty FELL", "slack FELL");
        fixture.put(70, lasting("n1", 70, 10, "10h"));
        fixture.advance(90);
        assertThat(fixture.notified("memory_usage")).endsWith("log RESOLVED", "pagerduty RESOLVED", "slack RESOLVED");
    }

    @Test
    void risingSeverityRestartsAPlannedEscalation() throws Exception {
        fixture.close();
        try (RuleSet small = RuleSet.of(Map.of("small.drl", MonitorFixture.HEADER + """
                rule "warns" when $u : ResourceUsage(usagePercent > 85)
                then insertLogical(Finding.of("memory_usage", $u).warning("w")); end
                rule "is critical" when $u : ResourceUsage(usagePercent > 95)
                then insertLogical(Finding.of("memory_usage", $u).critical("c")); end
                rule "escalation" when $a : Alert(state == AlertState.FIRING, level == 0)
                then insertLogical(new Escalation($a.id(), 1, minutes(5), List.of("x"), "y")); end
                """))) {
            fixture = new MonitorFixture(small);
            fixture.put(0, memory("n1", 0, 90));
            assertThat(fixture.alert("memory_usage").nextEscalationAt()).isEqualTo(MonitorFixture.at(300));
            fixture.put(100, memory("n1", 100, 99));
            assertThat(fixture.alert("memory_usage").nextEscalationAt()).isEqualTo(MonitorFixture.at(400));
            fixture.advance(399);
            assertThat(fixture.alert("memory_usage").level()).isZero();
            fixture.advance(400);
            assertThat(fixture.alert("memory_usage").level()).isEqualTo(1);
            fixture.close();
        }
        open();
    }
}
