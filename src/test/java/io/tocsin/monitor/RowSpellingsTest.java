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

/** A running monitor names the rows of tables that match nothing because of their letter case. */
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
        fixture = new MonitorFixture(table(table));
        fixture.monitor().checkSpellings();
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

    @Test
    void titleCountsTheNamesIfThereAreSeveral() throws Exception {
        start("node,receivers\nMX-1,ops\nMx-*,dba");
        fixture.put(0, temperature("mx-1", 0));
        fixture.advance(121);

        Headline.Parts said = Headline.parts(fixture.alert(TYPE));
        assertThat(said.title()).isEqualTo("2 names in site/t.csv have the wrong letter case");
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
