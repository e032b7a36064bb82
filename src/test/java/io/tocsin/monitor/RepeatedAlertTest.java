package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.Severity;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.port.Command;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Alerts that a monitoring system repeats until it ends them, under a rule that knows nothing of that. */
class RepeatedAlertTest extends SharedRulesFixture {
    private static final String PROMETHEUS = "prometheus-1:9090";

    @Override
    public RuleSet rules() throws Exception {
        return MonitorFixture.rules(RuleTexts.LOG_RECEIVES_ALL + """
                rule "another system raises an alert"
                when
                    $e : ExternalAlert()
                then
                    insertLogical(Finding.of($e.alertType(), $e).severity($e.severity(), $e.message()));
                end
                rule "silent"
                when
                    $s : Source(check == null, silent)
                then
                    insertLogical(Finding.of("silent", $s).critical("no word"));
                end
                """);
    }

    private static ExternalAlert alert(double second, String node, String pod, boolean ended) {
        Head head = Head.of("default", node, MonitorFixture.at(second), Duration.ofMinutes(4))
                .labelled(Map.of("pod", pod));
        return new ExternalAlert(head, "PodDown", Severity.WARNING, "pod is down", null, PROMETHEUS, ended);
    }

    private static ExternalAlert firing(double second) {
        return alert(second, "n1", "a", false);
    }

    private static ExternalAlert ended(double second) {
        return alert(second, "n1", "a", true);
    }

    @Test
    void repetitionIsNotStored() {
        fixture.put(0, firing(0));
        for (int second = 10; second < 60; second += 10) {
            fixture.monitor().put(List.of(firing(second)), MonitorFixture.at(second));
            assertThat(fixture.monitor().drain().transaction().isEmpty()).isTrue();
        }
    }

    @Test
    void endResolvesTheAlertAndAnotherOneChangesNothing() {
        fixture.put(0, firing(0));
        fixture.put(60, ended(60));
        fixture.put(120, ended(120));
        fixture.advance(3600);

        assertThat(fixture.alerts()).isEmpty();
        assertThat(fixture.resolved())
                .singleElement()
                .satisfies(life -> assertThat(life.alert().resolution().at()).isEqualTo(MonitorFixture.at(60)));
    }

    @Test
    void eachMessageOfABatchCounts() {
        fixture.put(0, firing(0), ended(0));
        assertThat(fixture.alerts()).isEmpty();
        assertThat(fixture.resolved()).hasSize(1);

        fixture.put(1, firing(1));
        fixture.put(2, ended(2), firing(2));
        assertThat(fixture.alerts()).hasSize(1);
        assertThat(fixture.resolved()).hasSize(2);
    }

    @Test
    void staleAlertEndsAfterARestartToo() {
        fixture.put(0, firing(0));
        fixture.restart(600);
        fixture.advance(1200);
        assertThat(fixture.alert("PodDown").stale()).isTrue();

        fixture.put(1300, ended(1300));
        assertThat(fixture.alerts()).extracting(Alert::alertType).doesNotContain("PodDown");
    }

    @Test
    void onlyMessagesOfTheMonitoringSystemCount() {
        fixture.put(0, firing(0));
        assertThat(fixture.monitor().session().nodes()).containsExactly(PROMETHEUS);

        fixture.advance(241);
        assertThat(fixture.alert("silent").node()).isEqualTo(PROMETHEUS);
        assertThat(fixture.alert("PodDown").stale()).isTrue();

        fixture.put(300, firing(300));
        assertThat(fixture.alerts()).extracting(Alert::alertType).containsExactly("PodDown");
    }

    @Test
    void unknownSystemDoesNotFallSilent() {
        Head head = Head.of("default", "n1", MonitorFixture.at(0), Duration.ofMinutes(4));
        fixture.put(0, new ExternalAlert(head, "DiskFull", Severity.WARNING, "full", null, "", false));
        fixture.advance(600);

        assertThat(fixture.monitor().session().nodes()).isEmpty();
        assertThat(fixture.alerts()).extracting(Alert::alertType).containsExactly("DiskFull");
    }

    @Test
    void labelsDistinguishAnyNumberOfAlerts() {
        List<Telemetry> pods = IntStream.range(0, 1500)
                .mapToObj(i -> (Telemetry) alert(0, "n1", "pod-" + i, false))
                .toList();
        fixture.put(0, pods);
        fixture.advance(300);
        fixture.put(301, alert(301, "n1", "one more", false));

        assertThat(fixture.alerts().stream().filter(alert -> alert.alertType().equals("PodDown")))
                .hasSize(1501);
    }

    @Test
    void forgottenNodeAndForgottenSystemHaveNoAlerts() {
        fixture.put(0, firing(0), alert(0, "n2", "b", false), alert(0, "n3", "c", false));
        fixture.monitor().execute(new Command.Forget(null, "n1", "ann", null), MonitorFixture.at(1));
        assertThat(fixture.alerts()).extracting(Alert::node).containsExactlyInAnyOrder("n2", "n3");

        fixture.monitor().execute(new Command.Forget(null, PROMETHEUS, "ann", null), MonitorFixture.at(2));
        assertThat(fixture.alerts()).isEmpty();
    }
}
