package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An exception reaches a marked limit wherever a rule compares with it. */
class MarkedLimitsTest extends SharedRulesFixture {
    private static final String RULES = """
            // größer: 🔔 limit(1)
            function double usual() { return 50; }
            rule "constant" when $m : Metric(name == "used", limit(usual()) < value)
            then insertLogical(Finding.of("constant", $m).warning("limit(7)").max(50)); end
            rule "own pattern" when Metric(name == "size", $n : node, $size : value)
                $m : Metric(name == "used", node == $n, value * 10 / $size > limit(50))
            then insertLogical(Finding.of("own", $m).warning("over " + fig(limit())).max(limit())); end
            rule "later pattern" when $m : Metric(name == "used", $n : node, $used : value)
                Metric(name == "size", node == $n, ratio($used, value) * 10 > limit(50))
            then insertLogical(Finding.of("later", $m).warning("high").max(limit())); end
            rule "indexed join" when $m : Metric(name == "size", $n : node)
                Metric(name == "used", value > limit(50), node == $n)
            then insertLogical(Finding.of("indexed", $m).warning("high").max(limit())); end
            rule "window" when $w : Window(metric == "used", over == "1m", maximum > limit(10000000000))
            then insertLogical(Finding.of("window", $w).warning("high").max(limit())); end
            rule "whole number" when $w : Window(metric == "used", over == "1m", count >= limit(50))
            then insertLogical(Finding.of("whole", $w).warning("high").max(limit())); end
            rule "total" when $t : Total(metric == "used", by == "node", sum > limit(50))
            then insertLogical(Finding.of("total", $t).warning("high").max(limit())); end
            rule "trend" when $t : Trend(metric == "used", mean > limit(50))
            then insertLogical(Finding.of("trend", $t).warning("high").max(limit())); end
            rule "node" when $m : Metric(name == "used", value > limit(50) || value < -limit())
            then insertLogical(Finding.of("node", $m.node()).warning("high").max(limit())); end
            rule "sum" when $m : Metric(name == "size", $n : node)
                accumulate(Metric(name == "used", node == $n, $v : value); $sum : sum($v); $sum > limit(50))
            then insertLogical(Finding.of("sum", $m).warning("high").max(limit())); end
            """;

    /** As a folder of a release without marks may have it. */
    private static final String OWN_FUNCTION = """
            function double limit() { return 1000; }
            rule "function" when $m : Metric(name == "used", value > limit())
            then insertLogical(Finding.of("function", $m).warning("high")); end
            """;

    @Override
    public RuleSet rules() throws Exception {
        return RuleSet.of(
                Map.of("a.drl", MonitorFixture.HEADER + RULES, "b.drl", MonitorFixture.HEADER + OWN_FUNCTION));
    }

    @ParameterizedTest
    @ValueSource(strings = {"constant", "own", "later", "indexed", "window", "whole", "total", "trend", "node", "sum"})
    void onlyTheSelectedNodeHasTheLowerLimit(String type) throws Exception {
        fixture.reload(0, rules.withExceptions(Map.of("exceptions.csv", "alert,node,limit\n" + type + ",db1,2.5")));
        for (int second = 0; second < 1200; second += 10) {
            for (String node : new String[] {"db1", "db2"}) {
                Head head = Head.of("default", node, MonitorFixture.at(second), null);
                fixture.put(second, new Metric(head, "size", 10), new Metric(head, "used", second < 20 ? 2.25 : 5));
            }
            if (second == 10) {
                assertThat(fixture.alerts()).isEmpty();
            }
        }
        assertThat(fixture.alerts())
                .extracting(alert -> alert.alertType() + " " + alert.node() + " "
                        + alert.symptom().limit())
                .containsExactly(type + " db1 2.5");
    }
}
