package io.tocsin.monitor.query;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Severity;
import io.tocsin.monitor.MonitorFixture;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which nodes are listed. */
class NodeMatrixTest {
    private static Head head(String node, int second) {
        return new Head("default", node, at(second), at(second), Map.of(), Duration.ofMinutes(1), true, null);
    }

    private static ExternalAlert sentBy(String sender) {
        return new ExternalAlert(head(null, 0), sender, Severity.CRITICAL, "fails", Map.of(), sender, false, null);
    }

    private static List<String> listed(MonitorFixture fixture, String only) {
        return NodeMatrix.of(fixture.monitor(), only).getJsonArray("nodes").stream()
                .map(node -> ((JsonObject) node).getString("node"))
                .toList();
    }

    @Test
    void senderOfAlertsIsListedOnlyWithReadingsOfItsOwnOrWhileItIsSilent() throws Exception {
        try (RuleSet rules = MonitorFixture.rules("""
                        rule "external"
                        when
                            $e : ExternalAlert()
                        then
                            insertLogical(Finding.of($e.alertType(), $e).severity($e.severity(), $e.message()));
                        end
                        """);
                MonitorFixture fixture = new MonitorFixture(rules)) {
            fixture.put(0, sentBy("grafana:3000"), sentBy("mon-1"), new Metric(head("mon-1", 0), "load", 1));
            assertThat(listed(fixture, null)).containsExactly("mon-1");
            assertThat(listed(fixture, "grafana:3000")).containsExactly("grafana:3000");

            fixture.monitor().advance(at(600));
            assertThat(listed(fixture, null)).containsExactly("grafana:3000", "mon-1");
        }
    }
}
