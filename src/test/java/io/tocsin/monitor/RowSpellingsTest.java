package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static io.tocsin.monitor.SampleTelemetry.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.AlertState;
import io.tocsin.model.Head;
import io.tocsin.model.Headline;
import io.tocsin.model.Metric;
import io.tocsin.model.Severity;
import io.tocsin.monitor.port.Command;
import io.tocsin.sources.WebhookMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A running monitor names the rows and rules that match nothing because of their letter case, or because they name a counter. */
class RowSpellingsTest {
    private static final String TYPE = "row_spelling";
    private static final String LIMITS = "metric,node,labels,direction,limit,clear,hold,severity,runbook\n";

    private final List<RuleSet> loaded = new ArrayList<>();
    private MonitorFixture fixture;

    @AfterEach
    void close() {
        fixture.close();
        loaded.forEach(RuleSet::close);
    }

    private RuleSet table(String text) throws Exception {
        loaded.add(RuleSet.of(Map.of("site/t.csv", text, "site/other.csv", limit("other,*,"))));
        return loaded.get(loaded.size() - 1);
    }

    private static String limit(String cells) {
        return LIMITS + cells + ",max,30,,,critical,none: test";
    }

    private void start(String table) throws Exception {
        start(table(table));
    }

    private RuleSet rule(String pattern) throws Exception {
        loaded.add(RuleSet.of(Map.of("site/pay.drl", """
                package rules;
                import io.tocsin.model.*;
                rule "payments fail"
                when
                    $it : %s
                then
                    insertLogical(Finding.of("payments", $it).critical("payments fail"));
                end
                """.formatted(pattern))));
        return loaded.getLast();
    }

    private void start(RuleSet rules) throws Exception {
        fixture = new MonitorFixture(rules);
        fixture.monitor().checkSpellings();
    }

    private static String limit(String metric, String window, String direction, String limit) {
        return "metric,window,direction,limit,node,clear,hold,severity,runbook\n"
                + String.join(",", metric, window, direction, limit, "shop,,10m,critical,none: test");
    }

    private static Metric temperature(String node, int second) {
        Head head = new Head("default", node, at(second), at(second), Map.of("team", "dba"), null, true, null);
        return new Metric(head, "room_temperature", 40);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '§', textBlock = """
            room_temperature,MX-1,               § the node "MX-1"                     § mx-1
            room_temperature,MX-*,               § the node "MX-*" of room_temperature § mx-1
            Room_temperature,mx-1,               § the metric "Room_temperature"       § room_temperature
            room_temperature,*,team=DBA          § the team "DBA" of room_temperature  § dba
            node,receivers¶MX-*,ops              § the node "MX-*"                     § mx-1
            cluster,receivers¶Default,ops        § the cluster "Default"               § default
            labels,receivers¶Team=dba,ops        § the label "Team"                    § team
            labels,receivers¶team=~web|DBA,ops   § the team "DBA"                      § dba
            unless,receivers¶team=~D[AB]+,ops    § the team "D[AB]+"                   § dba
            node,becomes¶Mx-1,off                § the node "Mx-1"                     § mx-1
            """)
    void warningNamesTheRowAndBothSpellings(String row, String written, String known) throws Exception {
        start(row.contains("¶") ? row.replace('¶', '\n') : limit(row));
        fixture.put(0, temperature("mx-1", 0));
        fixture.advance(121);

        assertThat(fixture.alerts()).singleElement().satisfies(alert -> {
            assertThat(alert.state()).isEqualTo(AlertState.FIRING);
            assertThat(alert.severity()).isEqualTo(Severity.WARNING);
            assertThat(alert.message())
                    .isEqualTo(
                            "site/t.csv:2: %s matches nothing, as it differs in letter case from \"%s\"",
                            written, known);
        });
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            errors_total,      '',           errors_per_second
            pay_seconds_count, '',           pay_seconds_count_per_second
            pay_seconds_count, mean over 5m, pay_seconds_count_per_second
            """)
    void rowOnTheValueOfACounterIsToldTheNameOfItsRate(String counter, String window, String rate) throws Exception {
        start(limit(counter, window, "max", "30"));
        fixture.put(0, metric("shop", rate, 0, 40));
        fixture.advance(121);

        assertThat(fixture.alert(TYPE).state()).isEqualTo(AlertState.FIRING);
        assertThat(fixture.alert(TYPE).message())
                .isEqualTo(
                        "site/t.csv:2: the metric \"%s\" matches nothing, as it is a counter, which arrives as its rate \"%s\"",
                        counter, rate);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            errors_per_second, '',               max,    30, errors_per_second
            errors_total,      mean over 5m,     max,    30, errors_per_second
            errors_total,      '',               absent, '', errors_per_second
            pay_seconds_count, increase over 5m, max,    30, pay_seconds_count_per_second
            """)
    void rowThatTakesTheRateIsRight(String metric, String window, String direction, String limit, String rate)
            throws Exception {
        start(limit(metric, window, direction, limit));
        fixture.put(0, metric("shop", rate, 0, 1));
        fixture.advance(121);

        assertThat(fixture.isOpen(TYPE)).isFalse();
    }

    @Test
    void ruleOnACounterIsWarnedOfAcrossARestartUntilItNamesTheRate() throws Exception {
        start(rule("Metric(name == \"pay_seconds_count\", value > 30)"));
        fixture.put(0, metric("shop", "pay_seconds_count_per_second", 0, 1));
        fixture.advance(121);
        String message = "site/pay.drl:3: the metric \"pay_seconds_count\" matches nothing, as it is a counter, which"
                + " arrives as its rate \"pay_seconds_count_per_second\"";
        assertThat(fixture.alert(TYPE).message()).isEqualTo(message);

        fixture.restart(140);
        fixture.monitor().checkSpellings();
        fixture.advance(600);
        assertThat(fixture.alert(TYPE).message()).isEqualTo(message);
        assertThat(fixture.kinds(TYPE)).containsOnlyOnce("FIRED");

        fixture.reload(610, rule("Metric(name == \"pay_seconds_count_per_second\", value > 30)"));
        assertThat(fixture.isOpen(TYPE)).isFalse();
    }

    @Test
    void savedRuleOnACounterIsComparedWithTheKnownSeries() throws Exception {
        start(rule("Metric(name == \"queue\", value > 30)"));
        fixture.put(0, metric("shop", "errors_per_second", 0, 1));
        fixture.reload(1, rule("Metric(name in (\"queue\", \"errors_total\"), value > 30)"));
        fixture.advance(130);

        assertThat(fixture.alert(TYPE).message()).contains("\"errors_total\"", "\"errors_per_second\"");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Metric(name in (\"errors_total\", \"errors_per_second\"), value > 30)",
                "Window(metric == \"errors_total\", over == \"5m\", increase > 30)",
                "Window(metric == \"errors\", over == \"5m\", increase > 30) not Total(metric == \"errors\", sum == 0)"
            })
    void ruleThatTakesTheRateIsRight(String pattern) throws Exception {
        start(rule(pattern));
        fixture.put(0, metric("shop", "errors_per_second", 0, 0));
        fixture.advance(121);

        assertThat(fixture.isOpen(TYPE)).isFalse();
    }

    @Test
    void rowIsRightIfAnotherMakesItsWindowTakeTheRate() throws Exception {
        start(limit("pay_seconds_count", "increase over 5m", "max", "9000")
                + "\npay_seconds_count,maximum over 5m,max,30,shop,,,critical,none: test");
        for (int second = 0; second <= 330; second += 30) {
            fixture.put(second, metric("shop", "pay_seconds_count_per_second", second, 40));
        }

        assertThat(fixture.isOpen("pay_seconds_count_maximum_high")).isTrue();
        assertThat(fixture.isOpen(TYPE)).isFalse();
    }

    @Test
    void restartAccusesNoRowThatTakesTheRateWhichAnotherMisses() throws Exception {
        start(limit("errors_total", "", "max", "30")
                + "\nerrors_total,increase over 5m,max,30,shop,,,critical,none: test");
        fixture.put(0, metric("shop", "errors_per_second", 0, 0));
        fixture.advance(121);

        fixture.restart(140);
        fixture.monitor().checkSpellings();
        fixture.advance(600);
        assertThat(fixture.alert(TYPE).message()).startsWith("site/t.csv:2: ").doesNotContain("site/t.csv:3");
    }

    @Test
    void ruleThatListsBothSpellingsIsRight() throws Exception {
        start(rule("Metric(name in (\"Room_temperature\", \"room_temperature\"), value > 50)"));
        fixture.put(0, temperature("mx-1", 0));

        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void gaugeBesideACounterOfItsNameIsRight() throws Exception {
        start(rule("Metric(name == \"connections\", value > 30)"));
        fixture.put(0, metric("shop", "connections_per_second", 0, 1));
        fixture.put(30, metric("shop", "connections", 30, 1));
        fixture.advance(150);

        assertThat(fixture.kinds(TYPE)).doesNotContain("FIRED");
        assertThat(fixture.isOpen(TYPE)).isFalse();
    }

    @Test
    void ruleOnAMetricInTheWrongLetterCaseIsWarnedOf() throws Exception {
        start(rule("Metric(name == \"Room_temperature\", value > 30)"));
        fixture.put(0, temperature("mx-1", 0));
        fixture.advance(121);

        assertThat(fixture.alert(TYPE).message()).contains("differs in letter case from \"room_temperature\"");
    }

    @Test
    void titleCountsTheNamesIfThereAreSeveral() throws Exception {
        start("node,receivers\nMX-1,ops\nMx-*,dba");
        fixture.put(0, temperature("mx-1", 0));
        fixture.advance(121);

        Headline.Parts said = Headline.parts(fixture.alert(TYPE));
        assertThat(said.title()).isEqualTo("2 names in site/t.csv match nothing");
        assertThat(said.rest()).startsWith("site/t.csv:2: the node").contains("; site/t.csv:3: the node");
    }

    @Test
    void twoNamesThatReallyDifferInCaseStayApart() throws Exception {
        start(limit("room_temperature,MX-1,"));
        fixture.put(0, temperature("mx-1", 0));
        fixture.put(30, temperature("MX-1", 30));
        fixture.advance(150);

        assertThat(fixture.alert("room_temperature_high").node()).isEqualTo("MX-1");
        assertThat(fixture.kinds(TYPE)).doesNotContain("FIRED");
        assertThat(fixture.isOpen(TYPE)).isFalse();
    }

    @Test
    void seriesOfAnotherMetricSaysNothingAboutALimit() throws Exception {
        start(limit("queue,MX-*,team=DBA"));
        fixture.put(0, temperature("mx-1", 0), metric("web", "queue", 0, 1));

        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void rowThatListsBothSpellingsIsRight() throws Exception {
        start("node,labels,receivers\nMX-*|mx-*,team=~dba|DBA,ops");
        fixture.put(0, temperature("mx-1", 0));

        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void savedRowIsComparedWithKnownSeriesAndItsWarningOutlastsARestartUntilItIsCorrected() throws Exception {
        start(limit("queue,*,"));
        fixture.put(0, temperature("mx-1", 0));
        fixture.reload(1, table(limit("Room_temperature,*,")));
        fixture.advance(130);
        String id = fixture.alert(TYPE).id();

        fixture.restart(140);
        fixture.monitor().checkSpellings();
        fixture.advance(600);
        assertThat(fixture.alert(TYPE).id()).isEqualTo(id);
        assertThat(fixture.kinds(TYPE)).containsOnlyOnce("FIRED");

        fixture.reload(610, table(limit("room_temperature,*,")));
        assertThat(fixture.isOpen(TYPE)).isFalse();
    }

    @Test
    void postedAlertShowsItsNamesWithoutAnyReading() throws Exception {
        start("labels,receivers\nwebhook=AWS,ops");
        Map<String, String> labels = Map.of("webhook", "aws");
        WebhookMessage.Content content =
                new WebhookMessage.Content("fails", Severity.CRITICAL, null, labels, null, null, null);
        WebhookMessage message = new WebhookMessage("aws", labels, WebhookMessage.Kind.START, "k", null, content);
        fixture.command(0, new Command.Posted("default", message).json());
        fixture.advance(121);

        assertThat(fixture.alert(TYPE).state()).isEqualTo(AlertState.FIRING);
        assertThat(fixture.alert(TYPE).message()).contains("\"AWS\"", "\"aws\"");
    }

    @Test
    void simulationIsNotWarned() throws Exception {
        fixture = new MonitorFixture(table("node,receivers\nMX-1,ops"));
        fixture.put(0, temperature("mx-1", 0));

        assertThat(fixture.alerts()).isEmpty();
    }
}
