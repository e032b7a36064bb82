package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.tocsin.Release;
import io.tocsin.evaluate.NodeLabelTable;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.tables.RouteFiles;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.port.Command;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * While series come and go, the labels of their nodes are found again now and then. A lane that needs longer for this than the time
 * between two such walks never catches up. The work is measured in allocated bytes, which do not depend on the machine's load.
 */
@Release
class ChangingSeriesCostTest extends SharedRulesFixture {
    private static final int NODES = 200;
    private static final int SERIES = 130_000;

    @Override
    public RuleSet rules() throws Exception {
        return MonitorFixture.rules("""
                rule "many nodes are silent"
                when
                    $s : SilentNodes()
                then
                    insertLogical(Finding.of("many_silent", $s.name()).warning("silent"));
                end
                rule "the load is high"
                when
                    $m : Metric(name == "load", value > 100)
                then
                    insertLogical(Finding.of("load_high", $m).critical("high"));
                end
                """).withRouteTables(new RouteFiles(Map.of("routing/teams.csv", """
                labels,receivers,escalate
                job=shop,nobody,never
                job=mail,pagerduty,never
                """)));
    }

    @Test
    void manySeriesAreWalkedSeldomAndWithoutMakingReadings() {
        bytesOfAdding(SERIES, 0);

        assertThat(bytesOfAdding(NODES, 20) / SERIES)
                .as("bytes for each series in a walk")
                .isBetween(16L, 450L);
        assertThat(bytesOfAdding(NODES, 32) / SERIES)
                .as("bytes for each series, soon after a walk")
                .isLessThan(16);
    }

    @Test
    void aPauseOfTheLaneDoesNotCountAsWaiting() {
        bytesOfAdding(SERIES, 0);
        bytesOfAdding(NODES, 20);
        NodeLabelTable labels = fixture.monitor().session().sources().labels();
        fixture.put(21, ofJob("n0", "mail", 100));

        fixture.monitor().execute(new Command.Pause(Duration.ofSeconds(19)), at(40));
        bytesOfAdding(1, 41);

        assertThat(labels.of("n0")).extracting(set -> set.get("job")).containsOnly("shop");

        bytesOfAdding(1, 56);

        assertThat(labels.of("n0")).extracting(set -> set.get("job")).contains("mail");
    }

    @Test
    void amongManySeriesASmallChangeOfANodeWaitsAndALargeOneDoesNot() {
        bytesOfAdding(SERIES, 0);
        bytesOfAdding(NODES, 20);
        NodeLabelTable labels = fixture.monitor().session().sources().labels();

        fixture.put(21, ofJob("n0", "mail", 100));
        fixture.put(21, ofJob("n1", "mail", 1000));

        assertThat(labels.of("n0")).extracting(set -> set.get("job")).containsOnly("shop");
        assertThat(labels.of("n1")).extracting(set -> set.get("job")).contains("mail");

        bytesOfAdding(1, 40);

        assertThat(labels.of("n0")).extracting(set -> set.get("job")).contains("mail");
    }

    @Test
    void aFaultThatComesAndGoesIsRoutedByNewLabelsAlthoughThePausesNeverEnd() {
        bytesOfAdding(SERIES, 0);
        bytesOfAdding(NODES, 20);
        fixture.put(21, ofJob("n0", "mail", 100));

        for (int second = 31; second < 120; second += 10) {
            fixture.monitor().execute(new Command.Pause(Duration.ofSeconds(10)), at(second));
            fixture.put(
                    second, new Metric(Head.of("default", "n0", at(second), null), "load", second % 30 == 1 ? 0 : 200));
        }

        assertThat(fixture.notifications).extracting(one -> one.receiver()).contains("pagerduty");
    }

    private static List<Telemetry> ofJob(String node, String job, int series) {
        Head head = Head.of("default", node, at(21), Duration.ofMinutes(5)).labelled(Map.of("job", job));
        return IntStream.range(0, series)
                .<Telemetry>mapToObj(i -> new Metric(head, "sent_" + i, 1))
                .toList();
    }

    private long bytesOfAdding(int series, int second) {
        Map<String, String> labels = Map.of("job", "shop", "pod", "checkout-" + second);
        List<Telemetry> added = IntStream.range(0, series)
                .<Telemetry>mapToObj(i -> new Metric(
                        Head.of("default", "n" + i % NODES, at(second), Duration.ofMinutes(5))
                                .labelled(labels),
                        "requests_" + i / NODES,
                        1))
                .toList();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        fixture.monitor().put(added, at(second));
        return threads.getCurrentThreadAllocatedBytes() - before;
    }
}
