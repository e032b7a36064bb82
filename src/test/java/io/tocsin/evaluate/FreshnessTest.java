package io.tocsin.evaluate;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class FreshnessTest {
    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private final RuleSet rules = rules();
    private final RuleSession session = new RuleSession(
            rules,
            EvaluateFixtures.sessionSettings(
                    "c", null, Duration.ofSeconds(60), Duration.ofHours(24), new SeriesLimit(10)),
            Set.of(),
            START);

    private static RuleSet rules() {
        try {
            return RuleSet.of(Map.of("threshold/x.drl", """
                    package rules;
                    import io.tocsin.model.*;
                    rule "x is above 1"
                    when
                        $m : Metric(name == "x", value > 1)
                    then
                        insertLogical(Finding.of("x_high", $m));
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

    private void put(int second, int ttlSeconds) throws RuleFault {
        advance(second);
        Head head = Head.of("c", "n", START.plusSeconds(second), Duration.ofSeconds(ttlSeconds));
        assertThat(session.put(new Metric(head, "x", 0))).isEqualTo(PutResult.TAKEN);
        session.fire();
    }

    /** Moves the session to a second; how many expiries it asked for on the way. */
    private int advance(int second) {
        int expiries = 0;
        Instant to = START.plusSeconds(second);
        for (Instant next = session.nextExpiry(); next != null && !next.isAfter(to); next = session.nextExpiry()) {
            session.advance(next);
            session.expire(next);
            expiries++;
        }
        session.advance(to);
        return expiries;
    }

    private boolean fresh() {
        return session.view().readings().get(0).fresh();
    }

    @Test
    void readingIsFreshUntilItsTimeToLiveEnds() throws RuleFault {
        put(0, 30);
        put(20, 30);
        advance(49);
        assertThat(fresh()).isTrue();
        advance(50);
        assertThat(fresh()).isFalse();
    }

    @Test
    void shorterTimeToLiveOfANewerReadingCounts() throws RuleFault {
        put(0, 3600);
        put(10, 30);
        advance(39);
        assertThat(fresh()).isTrue();
        advance(40);
        assertThat(fresh()).isFalse();
    }

    @Test
    void seriesThatTurnedStaleOftenLeavesNoEntriesBehind() throws RuleFault {
        for (int i = 0; i < 100; i++) {
            put(i * 70, 30);
        }
        assertThat(advance(100 * 70 + 7200)).isLessThanOrEqualTo(6);
    }

    @Test
    void sourceWhoseSilenceIsPostponedOftenLeavesNoEntriesBehind() throws RuleFault {
        put(0, 30);
        for (int second = 1; second <= 100; second++) {
            Head late = Head.of("c", "n", START, Duration.ofSeconds(30));
            session.view().sources().postponeSilence(new Metric(late, "late", 0), START.plusSeconds(1000 + 2 * second));
        }
        assertThat(advance(1199)).isLessThanOrEqualTo(6);
        assertThat(session.view().sources().all().get(0).silent()).isFalse();
        advance(1200);
        assertThat(session.view().sources().all().get(0).silent()).isTrue();
    }
}
