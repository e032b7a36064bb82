package io.tocsin.monitor;

import static io.tocsin.monitor.SampleTelemetry.memory;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.AlertState;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.ResourceType;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Severity;
import io.tocsin.monitor.evidence.AlertEvidence;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.TransitionCause;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Under the shipped rules, fresh readings and time open and resolve alerts; missing readings and restarts do not. */
class EvidenceTest extends SharedRulesFixture {
    @Override
    public RuleSet rules() throws Exception {
        return shipped();
    }

    @Test
    void alertFiresAfterItsHoldAndResolvesOnAFreshReading() {
        fixture.put(0, memory("n1", 0, 89.5));
        fixture.advance(29);
        assertThat(fixture.notified("memory_usage")).isEmpty();
        fixture.advance(30);
        assertThat(fixture.notified("memory_usage")).containsExactly("log FIRED", "slack FIRED");
        fixture.put(40, memory("n1", 40, 60));
        fixture.advance(54);
        assertThat(fixture.isOpen("memory_usage")).isTrue();
        fixture.advance(55);
        assertThat(fixture.notified("memory_usage"))
                .containsExactly("log FIRED", "slack FIRED", "log RESOLVED", "slack RESOLVED");
    }

    private void putLabelled(double second, double percent) {
        Head head = Head.of("default", "n1", MonitorFixture.at(second), MonitorFixture.TTL);
        fixture.put(
                second,
                new ResourceUsage(
                        head.labelled(Map.of("pool", "p".repeat(1200))), ResourceType.MEMORY, percent, null, null));
    }

    @Test
    void alertWithALongLabelStaysUntilItsReadingIsClear() {
        putLabelled(0, 90);
        fixture.advance(31);
        putLabelled(40, 83);
        fixture.advance(60);
        assertThat(fixture.isOpen("memory_usage")).isTrue();
        putLabelled(70, 79);
        fixture.advance(85);
        assertThat(fixture.isOpen("memory_usage")).isFalse();
    }

    @Test
    void replicatedReadingFromBeforeTheAlertClearedIsDropped() {
        fixture.put(0, memory("n1", 0, 97));
        fixture.advance(31);
        fixture.put(40, memory("n1", 40, 60));
        List<StoredAlert> lives = List.copyOf(fixture.monitor().registry().openLives());
        assertThat(AlertEvidence.withoutCleared(
                        List.of(memory("n1", 39, 97), memory("n1", 40, 60), memory("n2", 39, 97)), lives))
                .containsExactly(memory("n1", 40, 60), memory("n2", 39, 97));
    }

    @Test
    void expiredReadingMakesTheAlertStaleButDoesNotResolveIt() {
        fixture.put(0, memory("n1", 0, 89.5));
        fixture.advance(0, 3600, 30);
        assertThat(fixture.alert("memory_usage").stale()).isTrue();
        assertThat(fixture.alert("memory_usage").suppression().text()).isEqualTo("consequence of node_silent n1");
        assertThat(fixture.kinds("memory_usage")).containsExactly("PENDING", "FIRED", "STALE", "ROUTED");
    }

    @Test
    void alertResolvesAfterADayWithoutReadings() {
        fixture.put(0, memory("n1", 0, 89.5));
        fixture.advance(24 * 3600 - 1);
        assertThat(fixture.isOpen("memory_usage")).isTrue();
        fixture.advance(24 * 3600);
        assertThat(fixture.isOpen("memory_usage")).isFalse();
        var end = fixture.transitions("memory_usage")
                .get(fixture.transitions("memory_usage").size() - 1);
        assertThat(end.detail()).startsWith("no news since stale_after");
        assertThat(end.cause()).isEqualTo(TransitionCause.EXPIRY);
        assertThat(fixture.alerts()).isEmpty();
        assertThat(fixture.monitor().session().sources().all()).isEmpty();
    }

    @Test
    void restartDoesNotProlongTheDayWithoutReadings() {
        fixture.put(0, memory("n1", 0, 89.5));
        fixture.advance(40);
        fixture.restart(20 * 3600);
        assertThat(fixture.alert("memory_usage").stale()).isTrue();
        fixture.advance(24 * 3600 - 1);
        assertThat(fixture.isOpen("memory_usage")).isTrue();
        fixture.advance(24 * 3600);
        assertThat(fixture.isOpen("memory_usage")).isFalse();
    }

    @Test
    void alertWithoutANodeThatIsOpenForDaysOutlastsARestart() {
        int hour = 3600;
        for (int second = 0; second <= 30 * hour; second += hour / 2) {
            Head head = Head.of("default", null, MonitorFixture.at(second), Duration.ofHours(1));
            fixture.put(second, new ExternalAlert(head, "backlog", Severity.WARNING, "long", Map.of(), null, false));
        }
        fixture.restart(30 * hour + 60);
        fixture.advance(31 * hour);
        assertThat(fixture.isOpen("backlog")).isTrue();
        fixture.advance(55 * hour);
        assertThat(fixture.isOpen("backlog")).isFalse();
    }

    @Test
    void restartDoesNotProlongAHold() {
        fixture.put(0, memory("n1", 0, 90));
        fixture.put(20, memory("n1", 20, 97));
        fixture.restart(25);
        fixture.advance(30);
        assertThat(fixture.alert("memory_usage").severity()).isEqualTo(Severity.WARNING);
        assertThat(fixture.alert("memory_usage").state()).isEqualTo(AlertState.FIRING);
        fixture.advance(49);
        assertThat(fixture.alert("memory_usage").severity()).isEqualTo(Severity.WARNING);
        fixture.advance(50);
        assertThat(fixture.alert("memory_usage").severity()).isEqualTo(Severity.CRITICAL);
    }

    @Test
    void restartDoesNotProlongTheQuietTime() {
        fixture.put(0, memory("n1", 0, 90));
        fixture.put(40, memory("n1", 40, 10));
        fixture.restart(50);
        fixture.advance(54);
        assertThat(fixture.isOpen("memory_usage")).isTrue();
        fixture.advance(55);
        assertThat(fixture.isOpen("memory_usage")).isFalse();
    }
}
