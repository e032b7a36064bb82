package io.tocsin.notify.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.ILoggingEvent;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertBuilder;
import io.tocsin.model.AlertState;
import io.tocsin.model.Resolution;
import io.tocsin.model.Severity;
import io.tocsin.notify.LogCapture;
import io.tocsin.notify.SampleNotifications;
import io.tocsin.platform.log.LogFamily;
import io.tocsin.platform.log.PlainLayout;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Isolated("takes the first line that is logged")
class LogReceiverTest {
    private static ILoggingEvent logged(Notification notification) {
        try (LogCapture log = LogCapture.open()) {
            assertThat(new LogReceiver().deliver(notification).succeeded()).isTrue();
            return log.events().get(0);
        }
    }

    @Test
    void firingAlertIsOneAlignedLineOfTheFailureFamily() {
        Notification fired = SampleNotifications.notification("log", "n1", 1, ChangeKind.FIRED);
        ILoggingEvent event = logged(fired);
        assertThat(event.getMarkerList()).containsExactly(LogFamily.FAILURE);
        assertThat(event.getFormattedMessage())
                .isEqualTo("🚨 CRITICAL fired           memory_usage        n1                " + fired.alertId()
                        + "  memory at 96 % · 96 (max 85)");
    }

    @ParameterizedTest
    @CsvSource({"CRITICAL, 🚨, 160", "WARNING, ⚠️, 226", "INFO, ℹ️, 27"})
    void eachSeverityHasItsOwnWordSymbolAndColour(Severity severity, String symbol, int background) {
        Alert alert = SampleNotifications.alert("n1", severity, AlertState.FIRING, 1);
        ILoggingEvent fired = logged(SampleNotifications.notification("log", alert, ChangeKind.FIRED));

        assertThat(PlainLayout.text(fired)).contains(" " + symbol + " " + severity.name() + " fired ");
        assertThat(PlainLayout.coloured(fired)).contains("\u001b[48;5;" + background + ";");
    }

    @Test
    void resolvedAlertHasItsDurationAndReason() {
        ILoggingEvent event = logged(SampleNotifications.notification("log", "n1", 3, ChangeKind.RESOLVED));
        assertThat(event.getMarkerList()).containsExactly(LogFamily.HEALTH);
        assertThat(event.getFormattedMessage())
                .startsWith("✅ RESOLVED after 5m ")
                .endsWith("was critical; a fresh reading is below the limit");
    }

    @Test
    void presentValueIsBesideTheValueAtTheStart() {
        Alert alert = AlertBuilder.like(SampleNotifications.alert("n1", Severity.CRITICAL, AlertState.FIRING, 2))
                .firedWith("memory at 89 %", 89.0)
                .alert();
        assertThat(logged(SampleNotifications.notification("log", alert, ChangeKind.ESCALATED))
                        .getFormattedMessage())
                .endsWith("escalated: memory at 96 % · 96 (max 85) · when it fired: memory at 89 %");
        Alert over = AlertBuilder.like(alert)
                .state(AlertState.RESOLVED)
                .resolution(new Resolution(SampleNotifications.T0, "back to normal for 15s", null, 61.0, null))
                .alert();
        assertThat(logged(SampleNotifications.notification("log", over, ChangeKind.RESOLVED))
                        .getFormattedMessage())
                .endsWith("was critical; back to normal for 15s, now 61 · when it fired: memory at 89 %");
    }

    @Test
    void personWhoResolvedTheAlertIsNamedOnce() {
        Alert alert = AlertBuilder.like(SampleNotifications.alert("n1", Severity.CRITICAL, AlertState.RESOLVED, 2))
                .resolution(new Resolution(SampleNotifications.T0, "resolved by ann", "ann"))
                .alert();
        assertThat(logged(SampleNotifications.notification("log", alert, ChangeKind.RESOLVED))
                        .getFormattedMessage())
                .endsWith("was critical; resolved by ann");
    }

    @Test
    void escalationAndAcknowledgementAreActions() {
        assertThat(logged(SampleNotifications.notification("log", "n1", 2, ChangeKind.ESCALATED))
                        .getFormattedMessage())
                .startsWith("⏫ CRITICAL level 0");
        ILoggingEvent acked = logged(SampleNotifications.notification("log", "n1", 2, ChangeKind.ACKNOWLEDGED));
        assertThat(acked.getMarkerList()).containsExactly(LogFamily.ACTION);
        assertThat(acked.getFormattedMessage()).contains("acknowledged").endsWith("by anna: on it");
    }

    @Test
    void everyChangeHasALine() {
        for (ChangeKind change : ChangeKind.values()) {
            for (Severity severity : Severity.values()) {
                for (AlertState state : AlertState.values()) {
                    ILoggingEvent event = logged(SampleNotifications.notification(
                            "log", SampleNotifications.alert("n1", severity, state, 1), change));
                    assertThat(event.getFormattedMessage())
                            .contains("memory_usage", "n1")
                            .containsIgnoringCase(severity.name());
                }
            }
        }
    }

    @Test
    void valueCannotBreakTheLine() {
        var alert = SampleNotifications.alert("n1\nx", Severity.INFO, AlertState.FIRING, 1, "a\nb\u001b[31m", Map.of());
        assertThat(logged(SampleNotifications.notification("log", alert, ChangeKind.FIRED))
                        .getFormattedMessage())
                .contains("n1\\nx", "a\\nb\\u001b[31m")
                .doesNotContain("\n", "\u001b");
    }
}
