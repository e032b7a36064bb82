package io.tocsin.monitor.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.monitor.MonitorFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What is said to be watched follows from the rules, and promises no alert that cannot fire. */
class WatchedAlertsTest {
    private static final Map<String, String> RULES =
            Map.of("shop.csv", """
            alert,metric,node,direction,limit,clear,hold,severity,runbook,window
            shop_down,shop_up,*,equals,0,,,critical,none: x
            shop_errors,shop_errors_total,web-*,max,0,,,warning,none: x,increase over 5m
            """, "exceptions.csv", """
            alert,node,becomes
            shop_*,test,off
            """, "shop.drl", MonitorFixture.HEADER + """
            rule "shop is full" when
                $used : Metric(name == "shop_used", $n : node)
                Metric(name in ("shop_max", "shop_most"), node == $n, value < $used.value)
            then insertLogical(Finding.of("shop_full", $used).warning("full")); end
            rule "shop stays full" when
                $used : Metric(name == "shop_used", value > 0, $s : subject)
                Alert(alertType == "shop_full", subject == $s)
            then insertLogical(Finding.of("shop_full", $used).warning("full")); end
            rule "shop is busy" enabled false when
                $used : Metric(name == "shop_used", value > 5)
            then insertLogical(Finding.of("shop_busy", $used).warning("busy")); end
            """);

    private static List<Reading> page(String node, String... metrics) {
        Head head = Head.of("default", node, MonitorFixture.START, null);
        return Stream.of(metrics)
                .<Reading>map(name -> new Metric(head, name, 1))
                .toList();
    }

    @Test
    void checkOfAnExporterPromisesNoAlertAboutPagesOrSeveralChecks() throws IOException {
        Map<String, String> texts = new TreeMap<>();
        for (String name : List.of(
                "threshold/health_check.drl",
                "threshold/page_moved.drl",
                "threshold/page_slow.drl",
                "quorum/probes_disagree.drl",
                "cause/behind.drl")) {
            texts.put(name, Files.readString(Path.of("rules", name)));
        }
        Head head = Head.of("default", "db-1", MonitorFixture.START, null);
        Reading check = new HealthCheck(head, "postgresql", CheckResult.PASS, null, Map.of(), null);

        assertThat(WatchedAlerts.typesOf(new RuleFiles(texts)).apply(List.of(check)))
                .containsExactly("health_check_failed", "health_check_timeout");
    }

    @Test
    void alertIsWatchedIfAnOpeningRuleFindsAllItsMetricsAndIsNotSwitchedOff() throws Exception {
        try (RuleSet rules = RuleSet.of(RULES)) {
            WatchedAlerts watched = new WatchedAlerts(() -> rules);
            assertThat(watched.on(page("web-1", "shop_up", "shop_used", "shop_most", "shop_errors_per_second"))
                            .types())
                    .containsExactly("shop_down", "shop_errors", "shop_full");
            assertThat(watched.on(page("db-1", "shop_used", "shop_errors_per_second", "other"))
                            .types())
                    .isEmpty();
            assertThat(watched.on(page("test", "shop_up")))
                    .isEqualTo(new WatchedAlerts.Result(rules.hash(), List.of(), List.of("shop_down")));
        }
    }
}
