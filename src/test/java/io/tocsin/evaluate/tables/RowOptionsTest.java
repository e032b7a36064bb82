package io.tocsin.evaluate.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.SampleTelemetry;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The columns {@code quiet_for} and {@code add_labels} of limit tables. */
class RowOptionsTest {
    private static final String HEADER =
            "metric,node,direction,limit,clear,hold,severity,runbook,quiet_for,add_labels\n";
    private static final String TABLE = HEADER + """
            depth,*,max,10,5,,warning,none: x,5m,team=db note="a \\"b\\" $c"
            depth,*,max,100,,,critical,none: x,,team=oncall
            backup_ok,n1,absent,,,10m,warning,none: x,5m,team=backup
            """;

    /** The table, or the DRL that {@code rules show --drl} prints for it. */
    private static RuleSet rules(boolean asDrl) throws Exception {
        Map<String, String> files = Map.of("t.csv", TABLE);
        return asDrl
                ? MonitorFixture.rules(
                        String.join("\n", new RuleFiles(files).drl().values()))
                : RuleSet.of(files);
    }

    private static void send(MonitorFixture fixture, String name, int from, int to, double value) {
        for (int minute = from; minute <= to; minute++) {
            Head head = SampleTelemetry.head("default", "n1", MonitorFixture.at(minute * 60), Duration.ofMinutes(3));
            fixture.put(minute * 60, new Metric(head.labelled(Map.of("team", "web", "queue", "mail")), name, value));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void alertResolvesOnlyAfterItHasBeenClearForThatLong(boolean asDrl) throws Exception {
        try (RuleSet rules = rules(asDrl);
                MonitorFixture fixture = new MonitorFixture(rules)) {
            send(fixture, "depth", 0, 0, 20);
            String id = fixture.alert("depth_high").id();
            send(fixture, "depth", 1, 4, 0);
            send(fixture, "depth", 5, 5, 20);
            send(fixture, "depth", 6, 15, 7);
            fixture.restart(15 * 60 + 1);
            send(fixture, "depth", 16, 20, 0);
            assertThat(fixture.isOpen("depth_high")).isTrue();
            assertThat(fixture.alert("depth_high").id()).isEqualTo(id);

            send(fixture, "depth", 21, 21, 0);
            assertThat(fixture.isOpen("depth_high")).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void alertHasTheLabelsOfItsWorstRow(boolean asDrl) throws Exception {
        try (RuleSet rules = rules(asDrl);
                MonitorFixture fixture = new MonitorFixture(rules)) {
            Map<String, String> ofWarning = Map.of("team", "db", "note", "a \"b\" $c", "queue", "mail");
            send(fixture, "depth", 0, 0, 20);
            assertThat(fixture.alert("depth_high").labels()).isEqualTo(ofWarning);
            send(fixture, "depth", 1, 1, 7);
            assertThat(fixture.alert("depth_high").labels()).isEqualTo(ofWarning);
            send(fixture, "depth", 2, 2, 200);
            assertThat(fixture.alert("depth_high").labels()).containsEntry("team", "oncall");
        }
    }

    @Test
    void missingMetricHasBoth() throws Exception {
        try (RuleSet rules = rules(false);
                MonitorFixture fixture = new MonitorFixture(rules)) {
            send(fixture, "depth", 0, 11, 0);
            assertThat(fixture.alert("backup_ok_absent").labels()).containsEntry("team", "backup");
            send(fixture, "backup_ok", 12, 16, 1);
            assertThat(fixture.isOpen("backup_ok_absent")).isTrue();
            send(fixture, "backup_ok", 17, 17, 1);
            assertThat(fixture.isOpen("backup_ok_absent")).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            soon,          | quiet_for
            ,team          | add_labels: found "team"; allowed: name=value
            ,team=~db.*    | To choose series, use the column labels
            ,team=         | allowed: name=value
            ,a=1 a=2       | add_labels: a stands twice
            ,cluster=eu | add_labels: cluster is a field of every alert
            """)
    void wrongCellIsNamed(String cells, String message) {
        assertThat(new RuleFiles(Map.of("t.csv", HEADER + "a,*,max,1,,,warning,none: x," + cells + "\n")).errors())
                .singleElement()
                .asString()
                .contains("t.csv:2", message);
    }
}
