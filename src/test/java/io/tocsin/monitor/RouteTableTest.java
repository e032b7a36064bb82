package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.monitor.port.Command;
import io.tocsin.oncall.Recipients;
import io.tocsin.tracking.ChangeKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A table of routes beside copies of the shipped routing and escalation, and rules of a user. Time begins on a Thursday. */
class RouteTableTest extends SharedRulesFixture {
    private static final double WARNING = 1;
    private static final double CRITICAL = 2;
    private static final String TABLE = """
            labels,severity,hours,receivers,escalate,group_by,continue
            team=db,,,db-chat,,,yes
            team=db,critical,,db-pager,ann after 2m; ann bob after 10m every 20m,,
            team=test,,,nobody,never,,
            team=quiet,,,log,,,
            team=typo,,,db-chta,,,
            team=partly,,,db-chta db-chat,,,
            team=shop,,thu 01:00-02:00,day,,,
            team=both,,,db-chat,ann after 3m every 3m,,yes
            team=both,,,day,bob after 6m,,
            team=split,,,db-chat,,env,
            team=host,,,db-chat,,node any_type,
            team=gone,,,db-pgr,db-pgr after 1m every 1m,,
            team=late,,,db-pgr,day after 20m,,
            team=hush,,,db-pgr,never,,
            team=night,,thu 00:00-02:00,day,never,,
            """;

    @Override
    public RuleSet rules() throws Exception {
        return rules(TABLE);
    }

    private static RuleSet rules(String table) throws Exception {
        Map<String, String> texts = new HashMap<>();
        for (String file : List.of(
                "routing/log",
                "routing/slack",
                "routing/pagerduty",
                "escalation/ladder_critical",
                "escalation/ladder_warning",
                "escalation/quorum_top")) {
            texts.put("copied/" + file + ".drl", Files.readString(Path.of("rules", file + ".drl")));
        }
        texts.put("routing/teams.csv", table);
        texts.put("own.drl", MonitorFixture.HEADER + """
                rule "it is bad"
                when $m : Metric(value > 0)
                then insertLogical(Finding.of($m.name(), $m)
                    .severity($m.value() > 1 ? Severity.CRITICAL : Severity.WARNING, "bad")); end
                rule "Slack hears of n9 in any case"
                when $a : Alert(state != AlertState.PENDING, node == "n9")
                then insertLogical(new Route($a.id(), "slack")); end
                rule "eve hears of n9 after a minute"
                when $a : Alert(state == AlertState.FIRING, node == "n9", level == 0)
                then insertLogical(new Escalation($a.id(), 1, minutes(1), List.of("eve"), "n9")); end
                """);
        return RuleSet.of(texts);
    }

    @BeforeEach
    void receivers() {
        fixture.configure(new Recipients(Set.of("log", "slack", "pagerduty", "db-chat", "db-pager", "day")), 0);
    }

    private void put(double second, String node, Map<String, String> labels, double value) {
        Head head = Head.of("default", node, MonitorFixture.at(second), Duration.ofHours(12));
        fixture.put(second, new Metric(head.labelled(labels), "bad", value));
    }

    private void put(double second, String team, double value) {
        put(second, "n1", Map.of("team", team), value);
    }

    /** The notifications since the last call. */
    private List<String> notified() {
        List<String> notified = fixture.notified("bad");
        fixture.notifications.clear();
        return notified;
    }

    /** The minute and the names of each escalation until a minute. */
    private List<String> escalations(int minute) {
        fixture.advance(minute * 60);
        return fixture.transitions("bad").stream()
                .filter(one -> one.kind() == ChangeKind.ESCALATED)
                .map(one -> Duration.between(MonitorFixture.START, one.at()).toMinutes() + " "
                        + String.join(" ", one.to().stream().sorted().toList()))
                .toList();
    }

    @ParameterizedTest(name = "{0} {1}: {2}")
    @CsvSource(textBlock = """
            db,     1, db-chat log
            db,     2, db-chat db-pager log
            web,    2, log pagerduty slack
            test,   2, log
            quiet,  1, log
            quiet,  2, log pagerduty slack
            typo,   1, log
            typo,   2, log pagerduty slack
            partly, 2, db-chat log
            shop,   1, log slack
            """)
    void rowsReplaceTheShippedRoutesUnlessACriticalAlertReachesNoOne(String team, double value, String receivers) {
        put(0, team, value);
        assertThat(String.join(" ", notified()).replace(" FIRED", "")).isEqualTo(receivers);
    }

    @ParameterizedTest(name = "{0} {1}: {2}")
    @CsvSource(delimiter = '|', textBlock = """
            db    | 2 | [2 ann, 10 ann bob, 30 ann bob]
            db    | 1 | [15 oncall]
            test  | 2 | []
            quiet | 2 | [5 oncall, 15 manager oncall, 30 manager oncall]
            gone  | 2 | [5 oncall, 15 manager oncall, 30 manager oncall]
            late  | 2 | [20 day]
            hush  | 2 | []
            """)
    void escalationOfARowReplacesTheShippedOneUnlessItIsEmptyOrNoOneIsReached(
            String team, double value, String expected) {
        put(0, team, value);
        assertThat(escalations(31)).hasToString(expected);
    }

    @Test
    void escalationsOfSeveralRowsAllCountAndGoOnAfterARestart() {
        put(0, "both", WARNING);
        fixture.advance(200);
        fixture.restart(210);
        assertThat(escalations(10)).containsExactly("3 ann", "6 ann bob", "9 ann");
    }

    @Test
    void ownRulesStayInForce() {
        put(0, "n9", Map.of("team", "test"), CRITICAL);
        assertThat(notified()).containsExactly("log FIRED", "slack FIRED");
        assertThat(escalations(31)).containsExactly("1 eve");
    }

    @Test
    void riseOfSeverityBringsFurtherRows() {
        put(0, "db", WARNING);
        notified();
        put(10, "db", CRITICAL);
        assertThat(notified()).containsExactly("db-chat RAISED", "db-pager RAISED", "log RAISED");
    }

    @Test
    void openAlertIsRoutedWhenHoursBegin() {
        put(3500, "shop", WARNING);
        assertThat(notified()).containsExactly("log FIRED", "slack FIRED");
        fixture.advance(3599.999);
        assertThat(notified()).isEmpty();
        fixture.advance(3600);
        assertThat(notified()).containsExactly("day ROUTED");
    }

    @Test
    void hoursBeginWhileReadingsDoNotExpire() {
        put(3500, "shop", WARNING);
        notified();
        fixture.monitor().execute(new Command.Expiry(false), MonitorFixture.at(3550));
        fixture.advance(3600);
        assertThat(notified()).containsExactly("day ROUTED");
    }

    @Test
    void openAlertIsRoutedWhenHoursEndAndAllHearOfItsEnd() {
        put(7000, "shop", WARNING);
        assertThat(notified()).containsExactly("day FIRED", "log FIRED");
        fixture.advance(7200);
        assertThat(notified()).containsExactly("slack ROUTED");
        put(7300, "shop", 0);
        assertThat(notified()).containsExactly("day RESOLVED", "log RESOLVED", "slack RESOLVED");
    }

    @Test
    void shippedEscalationCountsFromWhenHoursEnd() {
        put(0, "night", CRITICAL);
        notified();
        fixture.advance(7200);
        assertThat(notified()).containsExactly("pagerduty ROUTED", "slack ROUTED");
        fixture.advance(7500);
        assertThat(notified()).containsExactly("log ESCALATED", "pagerduty ESCALATED", "slack ESCALATED");
    }

    @Test
    void openAlertIsRoutedWhenTheTableIsEdited() throws Exception {
        put(0, "test", CRITICAL);
        notified();
        try (RuleSet edited = rules("labels,receivers,escalate\nteam=test,day,bob after 2m\n");
                RuleSet without = rules("labels,receivers\nteam=other,day\n")) {
            fixture.reload(10, edited);
            assertThat(notified()).containsExactly("day ROUTED");
            assertThat(fixture.alert("bad").nextEscalationAt()).isEqualTo(MonitorFixture.at(120));
            fixture.reload(20, without);
            assertThat(notified()).containsExactly("pagerduty ROUTED", "slack ROUTED");
            assertThat(fixture.alert("bad").nextEscalationAt()).isEqualTo(MonitorFixture.at(300));
            fixture.reload(30, rules);
            assertThat(fixture.alert("bad").nextEscalationAt()).isNull();
        }
    }

    @Test
    void groupByKeepsAlertsWithOtherValuesApart() {
        for (double value : List.of(WARNING, 0.0)) {
            double second = value == 0 ? 100 : 0;
            put(second, "n1", Map.of("team", "split", "env", "eu"), value);
            put(second + 1, "n2", Map.of("team", "split", "env", "us"), value);
            put(second + 2, "n3", Map.of("team", "split", "env", "eu"), value);
        }
        assertThat(fixture.notifications)
                .filteredOn(one -> one.receiver().equals("db-chat"))
                .extracting(one -> Duration.between(MonitorFixture.START, one.nextAttemptAt())
                        .toSeconds())
                .containsExactly(0L, 1L, 30L, 130L, 101L, 130L);
    }

    private void putOfType(double second, String node, String team, String type) {
        Head head = Head.of("default", node, MonitorFixture.at(second), Duration.ofHours(12));
        fixture.put(second, new Metric(head.labelled(Map.of("team", team)), type, WARNING));
    }

    @ParameterizedTest
    @CsvSource({"host, 0 30 30 3", "split, 0 1 2 30"})
    void anyTypeMakesOneGroupOfTheAlertsOfANode(String team, String dueSeconds) {
        putOfType(0, "n1", team, "load");
        putOfType(1, "n1", team, "swap");
        putOfType(2, "n1", team, "errors");
        putOfType(3, "n2", team, "load");
        assertThat(fixture.notifications)
                .filteredOn(one -> one.receiver().equals("db-chat"))
                .extracting(one -> ""
                        + Duration.between(MonitorFixture.START, one.nextAttemptAt())
                                .toSeconds())
                .containsExactly(dueSeconds.split(" "));
    }

    @Test
    void anyTypeMakesOneIncidentOfThem() {
        fixture.keepIncidents(0, "db-chat");
        putOfType(0, "n1", "host", "load");
        putOfType(1, "n2", "host", "load");
        putOfType(2, "n1", "host", "swap");
        List<String> incidents = fixture.notifications.stream()
                .filter(one -> one.receiver().equals("db-chat"))
                .map(one -> one.alert().incidentId())
                .toList();
        assertThat(incidents.get(0)).isEqualTo(incidents.get(2)).isNotEqualTo(incidents.get(1));
    }

    @Test
    void groupByKeepsIncidentsApart() {
        fixture.keepIncidents(0, "db-chat");
        put(0, "n1", Map.of("team", "split", "env", "eu"), WARNING);
        put(1, "n2", Map.of("team", "split", "env", "us"), WARNING);
        put(2, "n3", Map.of("team", "split", "env", "eu"), WARNING);
        List<String> incidents = fixture.notifications.stream()
                .filter(one -> one.receiver().equals("db-chat"))
                .map(one -> one.alert().incidentId())
                .toList();
        assertThat(incidents.get(0)).isEqualTo(incidents.get(2)).isNotEqualTo(incidents.get(1));
    }
}
