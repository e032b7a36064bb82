package io.tocsin.evaluate;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Reading;
import io.tocsin.tracking.ActiveFinding;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A conclusion that several matches have in common ends with the last of them. */
class ConclusionsTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final AlertKey KEY = new AlertKey("c", "busy", "c");

    private final RuleSet rules = rules();
    private final RuleSession session = new RuleSession(
            rules,
            EvaluateFixtures.sessionSettings("c", null, Duration.ofHours(1), Duration.ofHours(24), new SeriesLimit(10)),
            Set.of(),
            START);
    private int second;

    private static RuleSet rules() {
        try {
            return RuleSet.of(Map.of("threshold/x.drl", """
                    package rules;
                    import io.tocsin.model.*;
                    import java.util.List;
                    import static io.tocsin.model.Rules.*;
                    rule "x is above 1"
                    when
                        Metric(name == "x", value > 1)
                    then
                        insertLogical(Finding.ofCluster("busy", "c").warning("busy"));
                    end
                    rule "y is above 1"
                    when
                        Metric(name == "y", value > 1)
                    then
                        insertLogical(Finding.ofCluster("busy", "c").warning("busy"));
                    end
                    rule "x names an alert"
                    when
                        Metric(name == "x", value > 1)
                    then
                        insertLogical(new Route("alert", "log"));
                    end
                    rule "y names the same alert"
                    when
                        Metric(name == "y", value > 1)
                    then
                        insertLogical(new Route("alert", "log"));
                    end
                    rule "x escalates"
                    when
                        Metric(name == "x", value > 1)
                    then
                        insertLogical(new Escalation("alert", 1, minutes(5), List.of("oncall"), "busy"));
                    end
                    rule "y escalates too"
                    when
                        Metric(name == "y", value > 1)
                    then
                        insertLogical(new Escalation("alert", 1, minutes(5), List.of("oncall"), "busy"));
                    end
                    """));
        } catch (RuleProblems problems) {
            throw new AssertionError(problems);
        }
    }

    @AfterEach
    void close() {
        session.close();
        rules.close();
    }

    private void put(String name, double value) throws RuleFault {
        Head head = Head.of("c", "n", START.plusSeconds(++second), Duration.ofHours(1));
        assertThat(session.put(new Metric(head, name, value))).isEqualTo(PutResult.TAKEN);
        session.fire();
    }

    /** The values under the finding; its rule first. */
    private List<Object> finding() {
        List<ActiveFinding> standing = session.view().findings(KEY);
        assertThat(standing).hasSizeLessThan(2);
        return standing.stream()
                .<Object>flatMap(one -> Stream.concat(
                        Stream.of(one.rule().name()), one.facts().stream().map(fact -> ((Reading) fact).figure())))
                .toList();
    }

    @Test
    void findingStandsOnTheFactsOfAllItsMatches() throws RuleFault {
        put("x", 2);
        put("y", 3);
        assertThat(finding()).containsExactly("x is above 1", 2.0, 3.0);
        put("y", 4);
        assertThat(finding()).containsExactly("x is above 1", 2.0, 4.0);
        session.view().conclusions().drainKeys();

        put("x", 0);
        assertThat(finding()).containsExactly("y is above 1", 4.0);
        assertThat(session.view().conclusions().drainKeys()).containsExactly(KEY);
        put("y", 0);
        assertThat(finding()).isEmpty();
        assertThat(session.view().conclusions().drainKeys()).containsExactly(KEY);
    }

    @Test
    void routeAndEscalationEndWithTheirLastMatch() throws RuleFault {
        put("x", 2);
        put("y", 2);
        put("x", 0);
        assertThat(session.view().concluded().routes("alert")).isEqualTo(Set.of("log"));
        assertThat(session.view().concluded().escalations("alert")).hasSize(1);
        put("y", 3);
        put("y", 0);
        assertThat(session.view().concluded().routes("alert")).isEmpty();
        assertThat(session.view().concluded().escalations("alert")).isEmpty();
    }
}
