package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.tables.RouteFiles;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A few new series move two nodes from nobody to a pager. Their labels wait for the next examination, unless an alert fires. */
class WaitingLabelsTest extends SharedRulesFixture {
    @Override
    public RuleSet rules() throws Exception {
        return MonitorFixture.rules("""
                rule "high" when $m : Metric(name == "load", value > 100)
                then insertLogical(Finding.of("high", $m).critical("high")); end
                rule "full" when $m : Metric(name == "disk", value > 100)
                then insertLogical(Finding.of("full", $m).critical("full").holdFor("3s")); end
                """).withRouteTables(new RouteFiles(Map.of("routing/teams.csv", """
                labels,receivers,escalate
                job=shop,nobody,never
                job=mail,pagerduty,never
                """)));
    }

    private static List<Telemetry> series(String node, String job, int count, int second) {
        Head head = Head.of("default", node, at(second), Duration.ofMinutes(5)).labelled(Map.of("job", job));
        return IntStream.range(0, count)
                .<Telemetry>mapToObj(i -> new Metric(head, job + second + "_" + i, 1))
                .toList();
    }

    private List<String> jobsOf(String node) {
        return fixture.monitor().session().sources().labels().of(node).stream()
                .map(set -> set.get("job"))
                .toList();
    }

    @BeforeEach
    void moveBothNodes() {
        fixture.put(0, series("n1", "shop", 200, 0));
        fixture.put(0, series("n2", "shop", 200, 0));
        // the examination after this change begins the wait
        fixture.put(20, series("n1", "shop", 1, 20));
        fixture.put(21, series("n1", "mail", 2, 21));
        fixture.put(21, series("n2", "mail", 2, 21));
        assertThat(jobsOf("n1")).containsOnly("shop");
    }

    @Test
    void shortFaultIsRoutedByThePresentLabelsAndOnlyItsNodeIsExamined() {
        put("load", 22, 200, MonitorFixture.TTL);
        put("load", 23, 0, MonitorFixture.TTL);

        assertThat(fixture.notified("high")).contains("pagerduty FIRED", "pagerduty RESOLVED");
        assertThat(jobsOf("n2")).containsOnly("shop");
    }

    @Test
    void soIsOneThatFiresAtTheEndOfItsHold() {
        put("disk", 22, 200, MonitorFixture.TTL);
        assertThat(jobsOf("n1")).containsOnly("shop");
        fixture.advance(25);

        assertThat(fixture.notified("full")).containsOnlyOnce("pagerduty FIRED");
    }
}
