package io.tocsin.evaluate.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Rules;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.monitor.SampleTelemetry;
import io.tocsin.monitor.SharedRulesFixture;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The columns {@code alert}, {@code message} and {@code comment} of limit tables, and their sizes, durations and timestamps. */
@Slow
class ReadableRowsTest extends SharedRulesFixture {
    private static final String HEADER =
            "Severity,Runbook,Node,Hold,Alert,Metric,Direction,Limit,Clear,Message,Comment\n";
    private static final String TABLE = HEADER + """
            Warning,None: x,*,,unit_failed,unit_state,EQUALS,1,,{name} has failed on {node},"Why, and
            since when"
            warning,none: x,*,,log_large,log_bytes,MAX,2 GiB,1.5GiB,"the ""log"" has {value}, over {limit}"
            warning,none: x,*,,log_huge,log_bytes,max,5GB,,
            warning,none: x,*,,,copy_age_hours,max,1d2h,
            warning,none: x,*,,lag,lag_seconds,max,30,,{value} behind
            warning,none: x,*,,lag,old_lag,max,30,,{value:duration} behind
            warning,none: x,*,,full,used_ratio,max,0.9,,{value:percent} full
            warning,none: x,*,,,age of last_backup,max,26h,
            warning,none: x,*,,,Time until cert_end,min,14 days,
            warning,none: x,*,2 minutes,,held,max,1,
            """;
    private static final long NOW = MonitorFixture.at(0).getEpochSecond();

    @Override
    public RuleSet rules() throws Exception {
        return RuleSet.of(Map.of("t.csv", TABLE));
    }

    private static void send(MonitorFixture to, int second, String name, double value, Map<String, String> labels) {
        Head head = SampleTelemetry.head("default", "n1", MonitorFixture.at(second), Duration.ofMinutes(3));
        to.put(second, new Metric(head.labelled(labels), name, value));
    }

    private static List<String> messages(MonitorFixture fixture) {
        return fixture.monitor().openAlerts().stream()
                .map(one -> one.alertType() + ": " + one.message())
                .toList();
    }

    @Test
    void rowsAndTheRulesThatTheyStandForSayItInWords() throws Exception {
        String drl =
                String.join("\n", new RuleFiles(Map.of("t.csv", TABLE)).drl().values());
        try (RuleSet written = MonitorFixture.rules(drl);
                MonitorFixture other = new MonitorFixture(written)) {
            for (MonitorFixture one : List.of(fixture, other)) {
                send(one, 0, "unit_state", 1, Map.of("name", "shop.service"));
                Map.of(
                                "log_bytes",
                                6e9,
                                "copy_age_hours",
                                26.5,
                                "lag_seconds",
                                125.0,
                                "old_lag",
                                45.0,
                                "used_ratio",
                                0.93)
                        .forEach((name, value) -> send(one, 0, name, value, Map.of()));
                send(one, 0, "last_backup", NOW - 3 * 86_400, Map.of());
                send(one, 0, "cert_end", NOW + 7200, Map.of());
                assertThat(messages(one))
                        .containsExactlyInAnyOrder(
                                "unit_failed: shop.service has failed on n1",
                                "log_large: the \"log\" has 5.59 GiB, over 2 GiB",
                                "log_huge: log_bytes at 6 GB, limit 5 GB",
                                "copy_age_hours_high: copy_age_hours at 26 hours 30 minutes, limit 26 hours",
                                "lag: 2 minutes 5 seconds behind",
                                "lag: 45 seconds behind",
                                "full: 93 % full",
                                "last_backup_age_high: last_backup was 3 days ago, limit 26 hours",
                                "cert_end_time_left_low: time until cert_end at 2 hours, limit 14 days");
            }
        }
    }

    @Test
    void functionOfAnEarlierReleaseMayHaveTheNameOfAHelper() throws Exception {
        try (RuleSet own = MonitorFixture.rules("""
                        function double asPercent(double share) { return share * 100; }
                        rule "full" when $m : Metric(name == "used", asPercent(value) > 40)
                        then insertLogical(Finding.of("full", $m).warning(fig(asPercent($m.value())))); end
                        """);
                MonitorFixture other = new MonitorFixture(own)) {
            send(other, 0, "used", 0.5, Map.of());
            assertThat(messages(other)).containsExactly("full: 50");
        }
    }

    @Test
    void labelWithMarkupOrAPlaceholderStaysText() {
        send(fixture, 0, "unit_state", 1, Map.of("name", "<b>{value}</b> $1\n"));
        assertThat(fixture.alert("unit_failed").message())
                .startsWith("<b>{value}</b> $1")
                .doesNotContain("\n");
    }

    @Test
    void commentDescribesItsRowAndHoldMayBeInWords() {
        LimitTable table = new LimitTable("t.csv", TABLE);
        assertThat(table.rules().get(0).doc()).isEqualTo("Why, and since when");
        assertThat(table.groups().get(9).rows().get(0).hold()).hasMinutes(2);
    }

    @ParameterizedTest
    @CsvSource({"1", "1e3", "1e6", "1e9"})
    void unchangedTimestampGrowsOldInAnyUnit(double perSecond) {
        double timestamp = (NOW - 26 * 3600 + 60) * perSecond;
        send(fixture, 0, "last_backup", timestamp, Map.of());
        assertThat(messages(fixture)).isEmpty();
        send(fixture, 120, "last_backup", timestamp, Map.of());
        assertThat(fixture.alert("last_backup_age_high").message()).contains("26 hours 1 minute ago");
    }

    @Test
    void timestampOfZeroOrFarAheadIsTooOldButIsNoEnd() {
        Map.of("zero", 0L, "skewed", NOW + 7200, "far", 253_402_300_799L).forEach((name, value) -> {
            send(fixture, 0, "last_backup", value, Map.of("is", name));
            send(fixture, 0, "cert_end", value, Map.of("is", name));
        });
        assertThat(messages(fixture))
                .containsExactlyInAnyOrder(
                        "last_backup_age_high: last_backup was an unknown time ago, limit 26 hours (is=zero)",
                        "last_backup_age_high: last_backup was an unknown time ago, limit 26 hours (is=far)",
                        "cert_end_time_left_low: time until cert_end at 2 hours, limit 14 days (is=skewed)");
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0 bytes, 0 seconds",
        "0.25, 0.25 bytes, 250 ms",
        "1, 1 byte, 1 second",
        "90, 90 bytes, 90 seconds",
        "3599.7, 3.52 KiB, 1 hour",
        "1048575, 1 MiB, 12 days 3 hours",
        "-7200, -7.03 KiB, -2 hours",
        "NaN, an unknown size, an unknown time"
    })
    void helpersWordAnyNumber(double number, String size, String duration) {
        assertThat(Rules.asSize(number)).isEqualTo(size);
        assertThat(Rules.asDuration(number)).isEqualTo(duration);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            disk full,a,max,1,            | "disk full" is not an alert type
            ,a_bytes,max,5m,              | limit "5m" is a duration, but the metric is a size
            ,disk_usage,max,5GB,          | limit "5GB" is a size, but the metric is in percent
            ,a,max,500M,                  | limit "500M" is not a number
            ,a,max,1e308 PiB,             | is not a number
            ,a,max,1 GiB,5s               | clear "5s" is a duration
            ,a,max,1,,{value              | belongs to no placeholder
            ,a,max,1,,{{ $labels.name }}  | write {value}, {limit}, {node} or the name of a label
            ,a,max,1,,{value:sise}        | did you mean size?
            ,age of cpu_usage,max,1h,     | cpu_usage is not a timestamp
            ,age of a,equals,1h,          | write max or min
            ,age(a),max,1h,               | age of NAME or time until NAME
            """)
    void mistakeNamesItsLine(String cells, String text) {
        assertThat(new LimitTable("t.csv", HEADER + "warning,none: x,*,," + cells).problems())
                .singleElement()
                .asString()
                .startsWith("t.csv:2:")
                .contains(text);
    }
}
