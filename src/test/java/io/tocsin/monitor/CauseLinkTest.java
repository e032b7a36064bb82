package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.bus.AlertJson;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.rules.RuleFiles;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.ModelFixtures;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.tracking.json.StoredAlertJson;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The annotations of the default cause rules, on a rule that a user has written about other alerts. */
class CauseLinkTest extends SharedRulesFixture {
    private static final String RULES = """
            rule "a metric is up"
            when $m : Metric(value > 0)
            then insertLogical(Finding.of($m.name(), $m.node()).warning("up").quietFor("0s")); end
            rule "the import explains the backlog" %s
            when $cause : Alert(alertType == "import", $n : node) $a : Alert(alertType == "backlog", node == $n)
            then insertLogical(new Consequence($a.id(), $cause.id())); end
            """ + RuleTexts.LOG_RECEIVES_ALL;

    @Override
    public RuleSet rules() throws Exception {
        return MonitorFixture.rules(RULES.formatted("@wait_after_cause(20m) @silence_needs_subject"));
    }

    private void put(int second, int importing, int backlog) {
        Head head = Head.of("default", "n1", at(second), Duration.ofHours(1));
        fixture.put(second, new Metric(head, "import", importing), new Metric(head, "backlog", backlog));
    }

    @Test
    void consequenceWaitsAsLongAsItsRuleSaysAlsoAcrossARestart() {
        put(0, 1, 1);
        put(60, 0, 1);
        fixture.restart(100);
        put(1250, 0, 1);
        assertThat(fixture.alert("backlog").suppression().text())
                .isEqualTo("consequence of import n1 until 2026-01-01T00:21:00Z");

        fixture.advance(1260);
        assertThat(fixture.alert("backlog").suppression()).isNull();
    }

    @Test
    void waitIsStoredButNotSent() {
        put(0, 1, 1);
        Alert alert = fixture.alert("backlog");
        StoredAlertJson json = new StoredAlertJson();

        assertThat(json.alert(json.alert(alert)).suppression().waitAfter()).isEqualTo(Duration.ofMinutes(20));
        assertThat(AlertJson.encode(alert).encode()).doesNotContain("wait_after");
    }

    @Test
    void editedWaitHoldsForAnOpenConsequenceWithoutAChangeOfIt() throws Exception {
        put(0, 1, 1);
        long revision = fixture.alert("backlog").revision();
        try (RuleSet edited = MonitorFixture.rules(RULES.formatted("@wait_after_cause(\"2m\")"))) {
            fixture.reload(30, edited);
            assertThat(fixture.alert("backlog").revision()).isEqualTo(revision);
            put(60, 0, 1);
            assertThat(fixture.alert("backlog").suppression().until()).isEqualTo(at(180));
            fixture.reload(70, rules);
        }
    }

    @ParameterizedTest
    @CsvSource({"cluster=default, false", "subject=n1, true"})
    void silencedCauseHidesItsConsequenceOnlyIfTheSilenceNamesItsSubject(String matcher, boolean hidden) {
        List<LabelMatcher> matchers = List.of(LabelMatcher.parse("alertname=import"), LabelMatcher.parse(matcher));
        fixture.silence(
                0, SilenceIndex.of(List.of(ModelFixtures.silence("s", matchers, at(0), at(600), "ann", "", at(0)))));
        put(1, 1, 1);
        assertThat(fixture.alert("backlog").suppression() != null).isEqualTo(hidden);
    }

    @ParameterizedTest
    @CsvSource({"'', is not a duration", "(soon), is not a duration", "(0s), out of range", "(2h), at most 1h"})
    void wrongWaitIsRefused(String value, String says) {
        String text = MonitorFixture.HEADER + RULES.formatted("@wait_after_cause" + value);
        assertThat(new RuleFiles(Map.of("site/import.drl", text)).errors())
                .singleElement()
                .asString()
                .contains("site/import.drl:", "@wait_after_cause: ", says);
    }
}
