package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.rules;
import static io.tocsin.monitor.SampleTelemetry.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import org.junit.jupiter.api.Test;

/** A declared fact may stand between a reading and its finding, which still behaves as one about that reading. */
class BorrowedSubjectsTest {
    @Test
    void patternWithoutANameMeansTheOwnSeries() throws Exception {
        try (RuleSet rules = rules("""
                declare Lag
                    reading : Metric
                end
                rule "it lags" when $m : Metric(name == "lag", value > 8) then insertLogical(new Lag($m)); end
                rule "that is bad"
                when $l : Lag()
                then insertLogical(Finding.of("lag", $l.reading()).warning("lags").staysWhile(Metric(value > 5))); end
                """);
                MonitorFixture monitor = new MonitorFixture(rules)) {
            monitor.put(1, metric("n1", "lag", 1, 9), metric("n1", "threads", 1, 100));
            monitor.put(2, metric("n1", "lag", 2, 6));
            assertThat(monitor.isOpen("lag")).isTrue();

            monitor.put(3, metric("n1", "lag", 3, 1));
            assertThat(monitor.isOpen("lag")).isFalse();
        }
    }

    @Test
    void fieldThatSaysNotFreshLetsSilenceCompleteAHold() throws Exception {
        try (RuleSet rules = rules("""
                declare Job
                    node : String
                    ended : boolean
                end
                rule "a job" when $m : Metric(name == "job") then insertLogical(new Job($m.node(), !$m.fresh())); end
                rule "it has ended" when $j : Job(ended) then insertLogical(Finding.of("job", $j).warning("ended").holdFor("10m")); end
                """);
                MonitorFixture monitor = new MonitorFixture(rules)) {
            monitor.put(1, metric("n1", "job", 1, 1));
            monitor.advance(1800);

            assertThat(monitor.kinds("job")).contains("FIRED");
        }
    }
}
