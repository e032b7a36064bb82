package io.tocsin.monitor.simulate;

import static io.tocsin.monitor.SampleTelemetry.memory;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.EvaluateFixtures;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.model.Alert;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.MonitorSettings;
import io.tocsin.monitor.RuleTexts;
import io.tocsin.monitor.registry.Step;
import io.tocsin.tracking.ChangeKind;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A simulated cluster and its restarts; that it restores as a database does is shown by the random histories of monitors. */
class ClusterSimulatorTest {
    private static final MonitorSettings SETTINGS = new MonitorSettings(
            EvaluateFixtures.sessionSettings(
                    "default", null, Duration.ofMinutes(1), Duration.ofHours(24), new SeriesLimit(10)),
            Set.of("log"));

    private RuleSet rules;
    private ClusterSimulator cluster;

    @BeforeEach
    void open() throws Exception {
        rules = MonitorFixture.rules(RuleTexts.MEMORY_IS_HIGH);
        cluster = new ClusterSimulator(rules);
        restart(0);
    }

    @AfterEach
    void close() {
        cluster.close();
        rules.close();
    }

    private void restart(double second) {
        cluster.open(SETTINGS, MonitorFixture.at(second));
    }

    private void put(double second, double percent) {
        cluster.monitor().put(List.of(memory("n1", second, percent)), MonitorFixture.at(second));
    }

    @Test
    void committedAlertContinuesAfterARestart() {
        put(1, 90);
        Step step = cluster.commit();
        assertThat(step.changes())
                .extracting(change -> change.transition().kind())
                .containsExactly(ChangeKind.FIRED);
        List<Alert> open = cluster.monitor().openAlerts();

        restart(2);

        assertThat(cluster.monitor().openAlerts())
                .extracting(Alert::id)
                .containsExactly(open.get(0).id());
    }

    @Test
    void restartReadsAnAlertBackInsteadOfKeepingItsObjects() {
        put(1, 90);
        cluster.commit();
        Alert before = cluster.monitor().openAlerts().get(0);

        restart(2);

        Alert after = cluster.monitor().openAlerts().get(0);
        assertThat(after.alertType()).isEqualTo(before.alertType()).isNotSameAs(before.alertType());
        assertThat(after.node()).isEqualTo(before.node()).isNotSameAs(before.node());
    }

    @Test
    void uncommittedAlertIsLostByARestart() {
        put(1, 90);
        restart(2);
        assertThat(cluster.monitor().openAlerts()).isEmpty();
    }

    @Test
    void firingsAddUpOverRestarts() {
        put(1, 90);
        long before = cluster.fired().get("memory is high");
        restart(2);
        put(3, 95);
        assertThat(cluster.fired().get("memory is high")).isGreaterThan(before);
    }
}
