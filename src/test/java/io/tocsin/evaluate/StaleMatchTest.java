package io.tocsin.evaluate;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.AlertKey;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A session whose readings cross limits again and again does not grow, and its findings stay right. */
class StaleMatchTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final int SERIES = 1_500;

    private final RuleSet rules;
    private final RuleSession session;

    StaleMatchTest() throws RuleProblems {
        rules = RuleSet.of(Map.of("threshold/x.drl", """
                package rules;
                import io.tocsin.model.*;
                rule "x is above 1"
                when
                    $m : Metric(name == "x", value > 1)
                then
                    insertLogical(Finding.of("x_high", $m));
                end
                rule "y is above x"
                when
                    $x : Metric(name == "x", value > 1)
                    Metric(name == "y", node == $x.node, value > $x.value)
                then
                    insertLogical(Finding.of("y_above_x", $x));
                end
                """));
        session = new RuleSession(
                rules,
                EvaluateFixtures.sessionSettings(
                        "c", null, Duration.ofHours(1), Duration.ofHours(24), new SeriesLimit(2 * SERIES)),
                Set.of(),
                START);
    }

    private void put(String name, int node, int round, double value) {
        Head head = Head.of("c", "n" + node, START.plusMillis(round), Duration.ofHours(1));
        assertThat(session.put(new Metric(head, name, value))).isEqualTo(PutResult.TAKEN);
    }

    private boolean hasFinding(String type, int node) {
        return !session.view()
                .findings(new AlertKey("c", type, "n" + node + "/x"))
                .isEmpty();
    }

    @Test
    void endedMatchesAreRemovedAndOthersKept() throws Exception {
        for (int round = 0; round < 14; round++) {
            for (int node = 0; node < SERIES; node++) {
                // every third series stays above the limit, the others cross it in each round
                put("x", node, round, node % 3 == 0 || round % 2 == 0 ? 2 + round : 0);
                put("y", node, round, node % 2 == 0 ? 100 : 0);
            }
            session.fire();
            for (int node = 0; node < SERIES; node++) {
                boolean above = node % 3 == 0 || round % 2 == 0;
                assertThat(hasFinding("x_high", node)).isEqualTo(above);
                assertThat(hasFinding("y_above_x", node)).isEqualTo(above && node % 2 == 0);
            }
            assertThat(session.view().conclusions().longestMatchList()).isLessThanOrEqualTo(2 * SERIES);
        }
        session.close();
        rules.close();
    }
}
