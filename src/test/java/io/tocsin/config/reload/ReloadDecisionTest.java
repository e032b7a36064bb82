package io.tocsin.config.reload;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.config.reload.ReloadDecision.Routing;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.tables.RouteFiles;
import io.tocsin.monitor.simulate.CriticalRouting;
import io.tocsin.monitor.simulate.CriticalRouting.Receivers;
import io.tocsin.oncall.Recipients;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Edits under the shipped rules. In tables, a slash ends a row. */
@Slow
class ReloadDecisionTest {
    private static final CriticalRouting CRITICAL =
            new CriticalRouting(ZoneOffset.UTC, Instant.parse("2026-01-05T03:00:00Z"), List.of());

    private static RuleSet shipped;

    @BeforeAll
    static void load() throws Exception {
        shipped = RuleSet.load(Path.of("rules"));
    }

    @AfterAll
    static void close() {
        shipped.close();
    }

    private static RuleSet table(String rows) {
        RouteFiles files = new RouteFiles(
                Map.of("teams.csv", "labels,receivers,escalate,continue\n" + rows.replace("/", "\n") + "\n"));
        assertThat(files.table().rows()).hasSize(rows.split("/").length);
        return shipped.withRouteTables(files);
    }

    private static Receivers receivers(String names) {
        return new Receivers(new Recipients(Set.of(("log " + names).split(" "))), Set.of("log"));
    }

    @Test
    void stepOfARuleToAnUnknownNameWarnsOnce() throws Exception {
        Map<String, String> texts = new HashMap<>(shipped.texts());
        texts.put("site/step.drl", """
                package rules;
                import io.tocsin.model.*;
                rule "a step" when $a : Alert() then insertLogical(Escalation.step($a).to("biling", "billing")); end
                """);
        try (RuleSet edited = shipped.edited(texts)) {
            Routing before = new Routing(shipped, receivers("pagerduty billing"));
            Routing after = new Routing(edited, before.receivers());

            assertThat(ReloadDecision.of(before, after, CRITICAL, false).warnings())
                    .containsExactly(
                            "site/step.drl:3 names biling, which is not a receiver, rota or person; nothing is sent there");
            assertThat(ReloadDecision.of(after, after, CRITICAL, false).warnings())
                    .isEmpty();
        }
    }

    /** Null stands for a part that is not edited. */
    private static ReloadDecision decide(String rows, String names, String newRows, String newNames, boolean force) {
        Routing inForce = new Routing(table(rows), receivers(names));
        Routing edited = new Routing(
                newRows == null ? inForce.rules() : table(newRows),
                newNames == null ? inForce.receivers() : receivers(newNames));
        return ReloadDecision.of(inForce, edited, CRITICAL, force);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            both halves of a rename         | t=a,a,, | pagerduty a | t=a,b,,           | pagerduty b   |
            the table first                 | t=a,a,, | pagerduty a | t=a,b,,           |               | RULES
            the configuration first         | t=a,a,, | pagerduty a |                   | pagerduty b   | CONFIGURATION
            halves that do not fit          | t=a,a,, | pagerduty a | t=a,b,,           | pagerduty c   | CONFIGURATION RULES
            the receiver is added first     | t=a,a,, | pagerduty a |                   | pagerduty a b |
            a good table beside a removal   | t=a,a,, | pagerduty a | t=a,a,,/t=b,a,,   | pagerduty     | CONFIGURATION
            an addition beside a typo       | t=a,a,, | pagerduty a | t=a,b,,           | pagerduty a c | RULES
            row and receiver are removed    | t=a,a,, | pagerduty a | t=b,nobody,,      | pagerduty     |
            the row is muted on purpose     | t=a,a,, | pagerduty a | t=a,nobody,never, |               |
            the row goes to the log         | t=a,a,, | pagerduty a | t=a,log,,         |               |
            the log is no receiver          | t=a,a,, | pagerduty a | t=a,log b,,       |               | RULES
            a new row lacks its receiver    | t=a,a,, | pagerduty a | t=b,b,,/t=a,a,,   |               |
            so does one for the same alerts | t=a,a,, | pagerduty a | t=a,b,,yes/t=a,a,,|               |
            the row has moved too           | t=a,a,, | pagerduty a | t=c,a,,/t=a,b,,   |               | RULES
            its matchers are changed too    | t=a,a,, | pagerduty a | t=~a.*,b,,        |               | RULES
            the row had no receiver before  | t=a,x,, | pagerduty a | t=a,y,,           | pagerduty     |
            the row keeps another receiver  | t=a,a b,, | pagerduty a b |               | pagerduty b   |
            a step is no receiver           | t=a,a,b after 5m, | pagerduty a b |       | pagerduty b   | CONFIGURATION
            unless the row only escalates   | t=a,log,a after 5m, | pagerduty a |       | pagerduty     | CONFIGURATION
            """)
    void onlyAnEditThatTakesTheLastReceiverOfARowWaits(
            String name, String rows, String names, String newRows, String newNames, String waiting) {
        ReloadDecision decision = decide(rows, names, newRows, newNames, false);
        assertThat(decision.heldBack().stream().map(Part::name).sorted().collect(Collectors.joining(" ")))
                .isEqualTo(waiting == null ? "" : waiting);
        assertThat(waiting == null || decision.objection().waits()).isTrue();
        assertThat(decide(rows, names, newRows, newNames, true).heldBack()).isEmpty();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            ,nobody,never,                   | true
            ,nobody,never,/t=a,a,,           | true
            severity=none,nobody,never,      | false
            t=a,a,,/,nobody,never,           | false
            ,nobody,never,yes/t=a,a,,        | false
            env!=prod,nobody,never,          | false
            ,nobody,a after 5m,              | false
            ,nobody,,                        | true
            ,log,never,                      | false
            """)
    void tableNeedsForceOnlyIfNoCriticalAlertWouldNotifyAnybody(String rows, boolean needsForce) {
        ReloadDecision decision = decide("t=z,a,,", "pagerduty oncall a", rows, null, false);
        assertThat(decision.against(Part.RULES))
                .isEqualTo(needsForce ? new ReloadDecision.Objection(List.of(), true) : null);
    }

    @Test
    void tableNeedsNoForceIfNobodyWasNotifiedBefore() {
        assertThat(decide("t=a,log,,", "other", ",nobody,never,", null, false).heldBack())
                .isEmpty();
    }

    @Test
    void nameInTheWrongLetterCaseGetsBothSpellings() {
        assertThat(decide("t=a,a,,", "pagerduty a b", "t=a,a B,,", null, false).warnings())
                .singleElement()
                .asString()
                .contains("teams.csv:2 names B,", "did you mean b?");
    }

    @Test
    void nameThatIsMissingFromNowOnIsWarnedOf() {
        assertThat(decide("t=x,x,,/t=a,a b,,", "pagerduty a b", null, "pagerduty a", false)
                        .warnings())
                .containsExactly("teams.csv:3 names b, which is not a receiver, rota or person; nothing is sent there");
    }
}
