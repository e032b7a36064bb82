package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.bus.Failure;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.monitor.responses.CommandResult;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Notifications have the present figures and those at which the alert fired. */
class PresentFiguresTest extends SharedRulesFixture {
    private static final Duration HOUR = Duration.ofHours(1);

    @Override
    public RuleSet rules() throws Exception {
        return MonitorFixture.rules(RuleTexts.LOG_RECEIVES_ALL + """
                rule "queue is long"
                when
                    $m : Metric(name == "queue", value > 10000)
                then
                    insertLogical(Finding.of("queue", $m).warning("queue at " + fig($m.value())).value($m.value()).max(10000).quietFor("15s"));
                end
                rule "load is high"
                when
                    $m : Metric(name == "load", value > 80)
                then
                    insertLogical(Finding.of("load", $m).warning("load at " + fig($m.value())).holdFor("10s"));
                end
                rule "load is very high"
                when
                    $m : Metric(name == "load", value > 95)
                then
                    insertLogical(Finding.of("load", $m).critical("load at " + fig($m.value())).holdFor("10s"));
                end
                rule "not acknowledged for 5 minutes"
                when
                    $a : Alert(state == AlertState.FIRING, level == 0)
                then
                    insertLogical(new Escalation($a.id(), 1, minutes(5), List.of("log"), "No acknowledgment"));
                end
                """);
    }

    private void queue(double second, double length) {
        put("queue", second, length, HOUR);
    }

    private Alert told(ChangeKind change) {
        return fixture.notifications.stream()
                .filter(one -> one.change() == change)
                .map(Notification::alert)
                .reduce((earlier, later) -> later)
                .orElseThrow();
    }

    @Test
    void escalationHasThePresentAndTheFirstFigure() {
        queue(0, 25_000);
        queue(200, 5_000_000);
        fixture.advance(300);
        Alert escalated = told(ChangeKind.ESCALATED);
        assertThat(escalated.message()).isEqualTo("queue at 5000000");
        assertThat(escalated.symptom().value()).isEqualTo(5_000_000);
        assertThat(escalated.firedMessage()).isEqualTo("queue at 25000");
        assertThat(escalated.firedValue()).isEqualTo(25_000);
    }

    @Test
    void newFiguresAreNotStoredByThemselves() {
        queue(0, 25_000);
        long revision = fixture.alert("queue").revision();
        for (int second = 1; second < 100; second++) {
            fixture.monitor()
                    .put(
                            List.of(SampleTelemetry.metric("n1", "queue", second, 25_000 + second)),
                            MonitorFixture.at(second));
            assertThat(fixture.monitor().drain().transaction().changes()).isEmpty();
        }
        assertThat(fixture.alert("queue").message()).isEqualTo("queue at 25099");
        assertThat(fixture.alert("queue").revision()).isEqualTo(revision);
        assertThat(fixture.monitor().registry().withUnstoredFigures(MonitorFixture.at(99)))
                .hasSize(1);
        assertThat(fixture.monitor().registry().withUnstoredFigures(MonitorFixture.at(99.5)))
                .isEmpty();
    }

    @Test
    void figuresSurviveAnOrderlyRestart() {
        queue(0, 25_000);
        queue(100, 5_000_000);
        fixture.monitor().storeFigures();
        fixture.advance(101);
        fixture.restart(400);
        assertThat(fixture.alert("queue").message()).isEqualTo("queue at 5000000");
        assertThat(told(ChangeKind.ESCALATED).message()).isEqualTo("queue at 5000000");
    }

    @Test
    void restartKeepsEveryRuleThatFoundTheAlert() {
        put("load", 0, 97, HOUR);
        fixture.advance(10);
        assertThat(fixture.alert("load").symptom().rules()).hasSize(2);
        fixture.restart(20);
        assertThat(fixture.alert("load").symptom().rules()).hasSize(2);
        assertThat(fixture.alert("load").message()).isEqualTo("load at 97");
    }

    @Test
    void resolutionHasTheNextValue() {
        queue(0, 25_000);
        queue(10, 5_000_000);
        queue(20, 300);
        queue(30, 12);
        fixture.advance(40);
        Alert over = told(ChangeKind.RESOLVED);
        assertThat(over.state()).isEqualTo(AlertState.RESOLVED);
        assertThat(over.resolution().value()).isEqualTo(12);
        assertThat(over.message()).isEqualTo("queue at 5000000");
        assertThat(over.firedMessage()).isEqualTo("queue at 25000");
    }

    @Test
    void commandOnAnAlertThatIsJustOverIsRefusedWithTheReason() {
        queue(0, 25_000);
        String id = fixture.alert("queue").id();
        queue(10, 12);
        CommandResult late = fixture.acknowledge(30, id, null);
        assertThat(late.code()).isEqualTo(Failure.CONFLICT);
        assertThat(late.reason()).isEqualTo("alert " + id + " is resolved: back to normal for 15s");
        assertThat(fixture.resolve(31, id).code()).isEqualTo(Failure.CONFLICT);
        assertThat(fixture.acknowledge(32, "000000000000-1", null).code()).isEqualTo(Failure.NOT_FOUND);
    }
}
