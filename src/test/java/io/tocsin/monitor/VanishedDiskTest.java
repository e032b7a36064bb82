package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Severity;
import io.tocsin.sources.SeriesEnd;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The alert about a bad disk that vanishes has the severity that a site has given it, and lasts accordingly. */
class VanishedDiskTest extends SharedRulesFixture {
    private static final int HOUR = 3600;

    @Override
    public RuleSet rules() throws Exception {
        String edited = Files.readString(Path.of("rules/smart/smart.csv"))
                .replace("smart_failing,critical,smart_healthy", "smart_failing,warning,smart_healthy");
        return RuleSet.of(Map.of(
                "smart/smart.csv",
                edited,
                "smart/vanished.drl",
                Files.readString(Path.of("rules/smart/vanished.drl")),
                "site/exceptions.csv",
                "alert,node,becomes\nsmart_bad_sectors,db1,critical\nsmart_failing,test1,warning\n"));
    }

    private static Head head(String node, int second) {
        return Head.of("default", node, at(second), Duration.ofHours(2));
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            db1,   smartctl_device_smart_status,              0, CRITICAL
            db1,   smart_healthy,                             0, WARNING
            test1, smartctl_device_smart_status,              0, WARNING
            db1,   smartmon_current_pending_sector_raw_value, 8, CRITICAL
            test1, smartmon_current_pending_sector_raw_value, 8, WARNING
            """)
    void keepsItsSeverityAndOutlastsADayOnlyIfCritical(String node, String metric, double value, Severity severity) {
        Metric bad = new Metric(head(node, 0), metric, value);
        fixture.put(0, bad);
        fixture.put(HOUR, new SeriesEnd.Named(head(node, HOUR), at(HOUR), Set.of(bad.key())).message());
        fixture.advance(HOUR + 300);
        assertThat(fixture.alerts()).singleElement().satisfies(alert -> {
            assertThat(alert.message()).endsWith("has now vanished");
            assertThat(alert.severity()).isEqualTo(severity);
        });

        for (int second = 2 * HOUR; second < 27 * HOUR; second += HOUR) {
            fixture.put(second, new Metric(head(node, second), "node_load1", 1));
        }
        assertThat(fixture.alerts()).hasSize(severity == Severity.CRITICAL ? 1 : 0);
    }
}
