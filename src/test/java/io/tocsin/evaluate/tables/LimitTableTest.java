package io.tocsin.evaluate.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.EvaluateFixtures;
import io.tocsin.evaluate.RuleFault;
import io.tocsin.evaluate.RuleSession;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Finding;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.tracking.ActiveFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Findings of limit tables, with the row and the reading that they stand on. */
class LimitTableTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final String TABLE = """
            metric,node,direction,limit,clear,hold,severity,runbook
            depth,batch-*,max,50,,5m,warning,docs/x.md
            depth,web-1,max,20,,,critical,"none: a test, no more"
            depth,*,max,10,8,1m,warning,docs/y.md
            """;

    @Test
    void findingStandsOnItsRowAndTheReading() throws Exception {
        try (RuleSet book = RuleSet.of(Map.of("threshold/limits.csv", TABLE));
                RuleSession session = session(book)) {
            put(session, "web-1", 30);
            List<ActiveFinding> standing = session.view().findings(key("web-1"));
            assertThat(standing)
                    .extracting(one -> one.rule().place())
                    .containsExactlyInAnyOrder("threshold/limits.csv:3", "threshold/limits.csv:4");
            assertThat(standing)
                    .allSatisfy(one -> assertThat(one.facts())
                            .singleElement()
                            .isInstanceOfSatisfying(
                                    Metric.class,
                                    metric -> assertThat(metric.value()).isEqualTo(30)));
            assertThat(session.view().conclusions().firingCounts())
                    .containsOnlyKeys("depth of web-1 is too high, critical", "depth of any node is too high, warning");
            assertThat(book.rules()).hasSize(3);
            assertThat(book.rule("depth of any node is too high, warning").text())
                    .as("one line, as it stands in that line of the file")
                    .isEqualTo("depth,*,max,10,8,1m,warning,docs/y.md");
        }
    }

    @Test
    void firstRowThatFitsANodeApplies() throws Exception {
        try (RuleSet book = RuleSet.of(Map.of("threshold/limits.csv", TABLE));
                RuleSession session = session(book)) {
            put(session, "batch-1", 30);
            assertThat(session.view().findings(key("batch-1"))).isEmpty();
            put(session, "batch-1", 51);
            assertThat(session.view().findings(key("batch-1")))
                    .extracting(ActiveFinding::finding)
                    .singleElement()
                    .extracting(Finding::limit, Finding::holdFor, Finding::runbook, Finding::message)
                    .containsExactly(50.0, Duration.ofMinutes(5), "docs/x.md", "depth at 51, limit 50");
        }
    }

    @Test
    void rowForAnyNodeAppliesToTheWholeCluster() throws Exception {
        try (RuleSet book = RuleSet.of(Map.of("threshold/limits.csv", TABLE));
                RuleSession session = session(book)) {
            put(session, null, 30);
            assertThat(session.view().findings(key("")))
                    .singleElement()
                    .satisfies(one -> assertThat(one.rule().place()).isEqualTo("threshold/limits.csv:4"));
        }
    }

    /** A phone shows the node and the message; what a Pushgateway has of a batch job has no node. */
    @Test
    void messageSaysWhichSeriesIsMeant() throws Exception {
        try (RuleSet book = RuleSet.of(Map.of("threshold/limits.csv", TABLE));
                RuleSession session = session(book)) {
            Map<String, String> labels = Map.of("job", "backup", "queue", "mail");
            Metric ofJob = new Metric(
                    Head.of("default", null, NOW, Duration.ofHours(1)).labelled(labels), "depth", 30);
            Metric ofNode = new Metric(
                    Head.of("default", "n1", NOW, Duration.ofHours(1)).labelled(labels), "depth", 30);
            session.put(ofJob);
            session.put(ofNode);
            session.fire();
            assertThat(List.of(ofJob, ofNode))
                    .flatMap(one -> session.view().findings(new AlertKey("default", "depth_high", one.subject())))
                    .extracting(one -> one.finding().message())
                    .containsExactly(
                            "depth at 30, limit 10 (job=backup, queue=mail)", "depth at 30, limit 10 (queue=mail)");
        }
    }

    @Test
    void everyChangeOfATableChangesTheHash() throws Exception {
        try (RuleSet one = RuleSet.of(Map.of("threshold/limits.csv", TABLE));
                RuleSet other = RuleSet.of(Map.of("threshold/limits.csv", TABLE.replace("10,8", "11,8")))) {
            assertThat(one.hash()).isNotEqualTo(other.hash());
            assertThat(one.rules().get(2).ref()).isEqualTo(other.rules().get(2).ref());
        }
    }

    private static AlertKey key(String node) {
        return new AlertKey("default", "depth_high", node + "/depth");
    }

    private static void put(RuleSession session, String node, double value) throws RuleFault {
        session.put(new Metric(Head.of("default", node, NOW, Duration.ofHours(1)), "depth", value));
        session.fire();
    }

    private static RuleSession session(RuleSet book) {
        return new RuleSession(
                book,
                EvaluateFixtures.sessionSettings(
                        "default", null, Duration.ofMinutes(1), Duration.ofHours(24), new SeriesLimit(1_000)),
                Set.of(),
                NOW);
    }
}
