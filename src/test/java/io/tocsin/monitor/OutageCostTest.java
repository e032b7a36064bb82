package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.tocsin.Release;
import io.tocsin.Releases;
import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.CheckResult;
import io.tocsin.model.Connection;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The work of an outage grows with the servers that died, and not with the fleet. Work is counted as the bytes that evaluation
 * allocates, which do not depend on the speed of the machine.
 */
@Slow
class OutageCostTest {
    private static final int INTERVAL = 15;
    private static final Duration TTL = Duration.ofSeconds(55);

    static List<Path> folders() {
        return List.of(Path.of("rules"), Releases.rules("a869089e"));
    }

    @ParameterizedTest
    @MethodSource("folders")
    void oneDeadServerMakesAScrapeNoDearerInALargerFleet(Path folder) throws Exception {
        RuleSet rules = RuleSet.load(folder);
        work(rules, 10, 1);

        assertThat(work(rules, 400, 1) / 400).isLessThan(work(rules, 50, 1) / 50 * 5 / 4);
    }

    @Test
    void aDeathDoesNotWalkTheFleet() throws Exception {
        RuleSet rules = SharedRulesFixture.shipped();
        work(rules, 10, 4);

        long small = work(rules, 60, 25) - work(rules, 60, 1);
        long large = work(rules, 480, 25) - work(rules, 480, 1);

        // the checks of the fleet are collected anew when another server is the first dead one by name, which is rare
        assertThat(large).isLessThan(small * 3);
    }

    @Test
    @Release
    void aDeathIsNoDearerInALargerOutage() throws Exception {
        RuleSet rules = SharedRulesFixture.shipped();
        long quiet = work(rules, 450, 1);

        long small = (work(rules, 450, 55) - quiet) / 55;
        long large = (work(rules, 450, 220) - quiet) / 220;

        assertThat(large).isLessThan(small * 2);
    }

    /** The bytes allocated while some servers are dead for a minute and a half, and then return. */
    private static long work(RuleSet rules, int servers, int dead) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (MonitorFixture fixture = new MonitorFixture(rules)) {
            scrape(fixture, 0, 3, servers, 0);
            long before = threads.getCurrentThreadAllocatedBytes();
            scrape(fixture, 3, 9, servers, dead);
            assertThat(fixture.alerts())
                    .filteredOn(alert -> alert.alertType().equals("node_failure"))
                    .hasSize(dead);
            scrape(fixture, 9, 15, servers, 0);
            assertThat(fixture.alerts()).isEmpty();
            return threads.getCurrentThreadAllocatedBytes() - before;
        }
    }

    private static void scrape(MonitorFixture fixture, int firstRound, int end, int servers, int dead) {
        for (int round = firstRound; round < end; round++) {
            for (int server = 0; server < servers; server++) {
                double second = (round + (double) server / servers) * INTERVAL;
                // targets are spread over their interval by a hash, so not in the order of their names
                String node = "web-" + (server * 7919 + 5003) % 9973;
                fixture.put(second, readings(node, second, server * dead % servers < dead));
            }
        }
    }

    private static List<Telemetry> readings(String node, double second, boolean isDead) {
        Head head = Head.of("default", node, MonitorFixture.at(second), TTL)
                .labelled(Map.of("job", "node", "instance", node + ":9100", "datacenter", "north"));
        Map<String, Object> details =
                new HashMap<>(Map.of("url", "http://" + node + ":9100/metrics", "observer", "t1"));
        if (isDead) {
            details.put(HealthCheck.CONNECTION, Connection.NONE.wire());
            return List.of(new HealthCheck(head, "node", CheckResult.FAIL, 5000.0, details, "no connection"));
        }
        details.put(HealthCheck.ANSWERED_BY_NODE, true);
        List<Telemetry> readings = new ArrayList<>();
        readings.add(new HealthCheck(head, "node", CheckResult.PASS, 5.0, details, null));
        for (int series = 0; series < 5; series++) {
            readings.add(new Metric(head, "series_" + series, 1));
        }
        return readings;
    }
}
