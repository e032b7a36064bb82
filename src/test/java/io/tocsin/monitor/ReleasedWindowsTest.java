package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.tocsin.Releases;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.CounterStep;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Total;
import io.tocsin.model.Window;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Windows and totals that the release a869089e has saved go on with their whole past, and are steady from their next reading. */
class ReleasedWindowsTest {
    /** The block that the release saved under {@link #RULES} after {@link #play} for the seconds 0 to 3,999. */
    private static final Path SAVED = Releases.folder("a869089e").resolve("windows.block");

    static final String RULES = """
            rule "windows"
            when
                $w : Window(metric == "calls_per_second", over == "5m", increase < 0)
                exists Window(metric == "calls_per_second", over == "1h", increase < 0)
                exists Window(metric == "kills_per_second", over == "1h", increase < 0)
                exists Total(metric == "calls_per_second", over == "5m", increase < 0)
            then
                insertLogical(Finding.of("never", $w).info("never"));
            end
            """;

    /** Two nodes have 90 calls a second and are read at the seconds 3 and 27 of each minute. One has a single kill. */
    static void play(SavingMonitor monitor, int second) {
        if (second % 60 == 3) {
            monitor.put(
                    second,
                    List.of(
                            rate("n1", "calls_per_second", second, 90 * second, 5400),
                            rate("n1", "kills_per_second", second, second > 3003 ? 1 : 0, second == 3003 ? 1 : 0)));
        } else {
            monitor.put(
                    second,
                    second % 60 == 27 ? List.of(rate("n2", "calls_per_second", second, 90 * second, 5400)) : List.of());
        }
    }

    private static Metric rate(String node, String name, int second, double from, double grown) {
        Head head = Head.of(SavingMonitor.CLUSTER, node, at(second), Duration.ofMinutes(3));
        return new Metric(head, name, grown / 60, CounterStep.of(from, from + grown, false));
    }

    @Test
    void savedWindowsGoOn() throws Exception {
        try (RuleSet rules = MonitorFixture.rules(RULES);
                SavingMonitor monitor = new SavingMonitor(rules)) {
            monitor.stored().put(0, Files.readAllBytes(SAVED));
            monitor.reopen(4000);
            for (int second = 4000; second < 4600; second++) {
                play(monitor, second);
                if (second >= 4047) {
                    assertSteady(monitor, second);
                }
            }
        }
    }

    private static void assertSteady(SavingMonitor monitor, int second) {
        assertThat(monitor.facts(Window.class)).hasSize(5).allSatisfy(window -> {
            double calls = window.over().equals("5m") ? 27_000 : 324_000;
            assertThat(window.increase())
                    .as(window + " at " + second)
                    .isCloseTo(window.metric().startsWith("kills") ? 1 : calls, withinPercentage(0.1));
        });
        assertThat(monitor.facts(Total.class).get(0).increase())
                .as("second " + second)
                .isCloseTo(54_000, withinPercentage(0.1));
    }
}
