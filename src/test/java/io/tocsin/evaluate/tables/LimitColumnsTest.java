package io.tocsin.evaluate.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.model.Alert;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.SampleTelemetry;
import io.tocsin.monitor.SharedRulesFixture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The columns {@code labels} and {@code window} of limit tables, and the direction {@code equals}. */
@Slow
class LimitColumnsTest extends SharedRulesFixture {
    private static final String HEADER = "metric,node,labels,window,direction,limit,clear,hold,severity,runbook\n";
    private static final String TABLE = HEADER + """
            depth,n1,"queue=~bulk\\d, env!=test",,max,50,,,warning,none: x
            depth,*,queue="mail",,max,5,,,warning,none: x
            depth,n1,,,max,20,,,warning,none: x
            depth,*,,,max,10,,,warning,none: x
            raid,*,,,equals,2,,,warning,none: x
            raid,*,,,equals,3,,,warning,none: x
            raid,*,,,equals,4,,,critical,none: x
            load,*,pool=batch,mean over 1h,max,8,,,warning,none: x
            load,*,,mean over 5m,max,4,2,,warning,none: x
            jobs,*,,increase over 10m,min,1,,,warning,none: x
            health_check,*,check=http,failures over 10m,max,3,,,warning,none: x
            health_check,*,,failures over 10m,max,1,,,warning,none: x
            """;

    @Override
    public RuleSet rules() throws Exception {
        return RuleSet.of(Map.of("t.csv", TABLE));
    }

    private static Metric metric(String node, String name, double second, double value, Map<String, String> labels) {
        Head head = SampleTelemetry.head("default", node, MonitorFixture.at(second), Duration.ofMinutes(3));
        return new Metric(head.labelled(labels), name, value);
    }

    private static void minutes(
            MonitorFixture fixture, String name, int from, int to, double value, Map<String, String> labels) {
        for (int minute = from; minute <= to; minute++) {
            fixture.put(minute * 60, metric("n1", name, minute * 60, value, labels));
        }
    }

    private static List<String> messages(MonitorFixture fixture) {
        return fixture.monitor().openAlerts().stream()
                .map(one -> one.subject() + ": " + one.severity().wire() + " " + one.message())
                .sorted()
                .toList();
    }

    private static void sendDepths(MonitorFixture fixture) {
        for (String node : List.of("n1", "n2")) {
            for (String queue : List.of("bulk1", "mail", "other")) {
                fixture.put(0, metric(node, "depth", 0, 15, Map.of("queue", queue)));
            }
        }
    }

    @Test
    void firstRowThatFitsNodeAndLabelsApplies() {
        sendDepths(fixture);
        assertThat(messages(fixture))
                .containsExactly(
                        "n1/depth{queue=mail}: warning depth at 15, limit 5 (queue=mail)",
                        "n2/depth{queue=bulk1}: warning depth at 15, limit 10 (queue=bulk1)",
                        "n2/depth{queue=mail}: warning depth at 15, limit 5 (queue=mail)",
                        "n2/depth{queue=other}: warning depth at 15, limit 10 (queue=other)");
    }

    @Test
    void valuesOfEqualsAreStatesOfOneAlertThatAnyOtherValueEnds() {
        minutes(fixture, "raid", 0, 0, 2, Map.of());
        Alert alert = fixture.alert("raid_equals");
        assertThat(alert.message()).isEqualTo("raid is 2");
        assertThat(alert.symptom().limit()).isNull();
        minutes(fixture, "raid", 1, 1, 3, Map.of());
        minutes(fixture, "raid", 2, 2, 4, Map.of());
        assertThat(messages(fixture)).containsExactly("n1/raid: critical raid is 4");
        assertThat(fixture.alert("raid_equals").id()).isEqualTo(alert.id());
        minutes(fixture, "raid", 3, 3, 5, Map.of());
        assertThat(messages(fixture)).isEmpty();
    }

    @Test
    void meanIsJudgedOnceItsPeriodIsCoveredAndStaysUntilItIsClear() {
        minutes(fixture, "load", 0, 4, 6, Map.of());
        assertThat(messages(fixture)).isEmpty();
        minutes(fixture, "load", 5, 5, 6, Map.of());
        assertThat(messages(fixture)).containsExactly("n1/load: warning mean of load over 5m at 6, limit 4");
        minutes(fixture, "load", 6, 15, 3, Map.of());
        assertThat(messages(fixture)).containsExactly("n1/load: warning mean of load over 5m still at 3, limit 2");
        minutes(fixture, "load", 16, 20, 1, Map.of());
        assertThat(messages(fixture)).isEmpty();
    }

    @Test
    void exceptionMayHaveAnotherPeriod() {
        minutes(fixture, "load", 0, 53, 9, Map.of("pool", "batch"));
        assertThat(messages(fixture)).isEmpty();
        minutes(fixture, "load", 54, 55, 9, Map.of("pool", "batch"));
        assertThat(fixture.alert("load_mean_high").message())
                .isEqualTo("mean of load over 1h at 9, limit 8 (pool=batch)");
    }

    @Test
    void gapNeitherRaisesNorResolvesAnAlert() {
        minutes(fixture, "jobs", 0, 5, 7, Map.of());
        minutes(fixture, "jobs", 30, 38, 7, Map.of());
        assertThat(messages(fixture)).isEmpty();
        minutes(fixture, "jobs", 39, 40, 7, Map.of());
        String id = fixture.alert("jobs_increase_low").id();
        minutes(fixture, "jobs", 60, 72, 7, Map.of());
        assertThat(fixture.monitor().openAlerts()).extracting(Alert::id).containsExactly(id);
    }

    private static void failTwice(MonitorFixture fixture) {
        for (int second = 1; second <= 2; second++) {
            fixture.put(
                    second,
                    SampleTelemetry.check("n1", "http", second, false),
                    SampleTelemetry.check("n1", "dns", second, false));
        }
    }

    @Test
    void failuresCountAtOnceAndTheNameOfACheckIsALabel() {
        failTwice(fixture);
        assertThat(messages(fixture))
                .containsExactly("n1/dns: warning failures of health_check over 10m at 2, limit 1");
        fixture.put(3, SampleTelemetry.check("n1", "http", 3, false));
        fixture.put(4, SampleTelemetry.check("n1", "http", 4, false));
        assertThat(messages(fixture)).contains("n1/http: warning failures of health_check over 10m at 4, limit 3");
    }

    @Test
    void reloadThatChangesNumbersKeepsWindowAndAlert() throws Exception {
        minutes(fixture, "load", 0, 10, 6, Map.of());
        String id = fixture.alert("load_mean_high").id();
        try (RuleSet changed = RuleSet.of(Map.of("t.csv", TABLE.replace("over 5m,max,4", "over 3m,max,5")))) {
            fixture.monitor().reload(changed, MonitorFixture.at(601));
            minutes(fixture, "load", 11, 15, 6, Map.of());
            assertThat(fixture.monitor().openAlerts()).extracting(Alert::id).containsExactly(id);
            assertThat(messages(fixture)).containsExactly("n1/load: warning mean of load over 3m at 6, limit 5");
        }
    }

    /** That DRL is what {@code rules show --drl} prints and {@code why-not} explains. */
    @Test
    void rulesThatRowsStandForRaiseTheSameAlerts() throws Exception {
        String drl =
                String.join("\n", new RuleFiles(Map.of("t.csv", TABLE)).drl().values());
        try (RuleSet written = MonitorFixture.rules(drl);
                MonitorFixture other = new MonitorFixture(written)) {
            for (MonitorFixture one : List.of(fixture, other)) {
                sendDepths(one);
                failTwice(one);
                minutes(one, "load", 1, 6, 6, Map.of());
                minutes(one, "load", 7, 13, 3, Map.of());
                minutes(one, "load", 14, 22, 6, Map.of("pool", "batch"));
                minutes(one, "raid", 23, 23, 3, Map.of());
            }
            assertThat(messages(other)).hasSizeGreaterThan(5).isEqualTo(messages(fixture));
        }
    }

    @Test
    void optionalColumnsAtTheEndMayBeLeftOutOfARow() {
        LimitTable table = new LimitTable("t.csv", """
                metric,node,direction,limit,clear,hold,severity,runbook,window,labels
                a,*,max,1,,,warning,none: x
                a,*,max,1,,,warning,none: x,maximum 60m
                a,*,equals,1,,,warning,none: x,,disk=sda
                """);
        assertThat(table.problems()).isEmpty();
        assertThat(table.rules())
                .extracting(rule -> rule.ref().name())
                .containsExactly(
                        "a of any node is too high, warning",
                        "maximum of a of any node is too high, warning",
                        "a of any node with disk=sda equals 1, warning");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a,*,queue,,max,1,             | 3:5  | labels: found "queue"; allowed: name=value
            a,*,q=~(,,max,1,              | 3:5  | labels:
            a,*,q=a q=b,,max,1,           | 3:5  | no value of q satisfies all matchers
            a,*,,15m,max,1,               | 3:6  | window "15m" is not a figure and a period; write mean over 15m
            a,*,,meen over 5m,max,1,      | 3:6  | unknown window "meen"; did you mean mean?
            a,*,,mean over 10s,max,1,     | 3:6  | found the period "10s"; allowed: 1m to 30d
            a,*,,mean over 15,max,1,      | 3:6  | "15" is not a duration
            a,*,,failures over 5m,max,1,  | 3:6  | a has no failures; only the metric health_check has
            a,*,,,equals,1,0              | 3:16 | clear 0 with equals; leave it empty
            b,n1,q=a env=x,,max,1,        | 3:3  | the row has no effect, as line 2 matches all its series
            b,*,q=a,,max,2,               | 3:1  | duplicate row: b of any node with q=a is too high, warning
            """)
    void mistakeIsReportedAtItsPlace(String row, String place, String text) {
        String table = HEADER + "b,*,q=a,,max,1,,,warning,none: x\n" + row + ",,warning,none: x\n";
        assertThat(new LimitTable("t.csv", table).problems())
                .singleElement()
                .asString()
                .startsWith("t.csv:" + place + ": ")
                .contains(text);
    }
}
