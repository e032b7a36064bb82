package io.tocsin.monitor.query;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.monitor.MonitorFixture;
import io.tocsin.silence.MatcherSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which nodes the preview of a silence names. */
class CoveredNodesTest {
    private static final String RULE = """
            rule "load is high"
            when
                $m : Metric(name == "load", value > 9)
            then
                insertLogical(Finding.of("load", $m).warning("load is high"));
            end
            """;

    private static Metric load(String node) {
        return new Metric(new Head("default", node, at(0), at(0), Map.of(), null, true, null), "load", 1);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            cluster=default alertname=disk_usage,                2
            cluster=default subject!=n1/srv,                     2
            cluster=default alertname=disk_usage subject=n1/srv, 0
            cluster=default node=n1 subject=n1/srv,              1
            cluster=other node=n1 subject=n1/srv,                0
            """)
    void silenceOfOneSubjectDoesNotCoverItsWholeCluster(String written, int nodes) throws Exception {
        MatcherSet matchers = MatcherSet.of(
                Stream.of(written.split(" ")).map(LabelMatcher::parse).toList());
        try (RuleSet rules = MonitorFixture.rules(RULE);
                MonitorFixture fixture = new MonitorFixture(rules)) {
            fixture.put(0, load("n1"), load("n2"));

            assertThat(CoveredNodes.of(List.of(fixture.monitor()), matchers, 10).getInteger("nodes"))
                    .isEqualTo(nodes);
        }
    }
}
