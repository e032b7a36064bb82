package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static io.tocsin.monitor.SampleTelemetry.head;
import static io.tocsin.monitor.SampleTelemetry.metric;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.monitor.port.Command;
import io.tocsin.notify.NotificationText;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.sources.WebhookAlert;
import io.tocsin.sources.WebhookMessage;
import io.tocsin.sources.WebhookMessage.Content;
import io.tocsin.sources.WebhookMessage.Kind;
import io.tocsin.store.Store;
import io.tocsin.store.TestStores;
import io.tocsin.tracking.Notification;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What becomes of the messages of an incoming webhook. No rule here raises its alerts. */
class WebhookAlertsTest {
    private static final String TYPE = "webhook_aws";
    private static final int DAY = 86_400;
    private static final Map<String, String> FIXED = Map.of("webhook", "aws");

    private static final List<String> SHIPPED = List.of(
            "absence/node_silent.drl",
            "cause/node_failure.drl",
            "cause/instance_down.drl",
            "routing/flap_detection.drl",
            "routing/pagerduty.drl");

    private static final String OWN = MonitorFixture.HEADER + """
            rule "a node is said to have failed"
            when $e : ExternalAlert(alertType == "node_failure")
            then insertLogical(Finding.of("node_failure", $e).critical("is down")); end

            rule "an alarm about the region explains the others"
            when
                $cause : Alert(alertType == "webhook_aws", subject == "region", $type : alertType)
                $a : Alert(alertType == $type, subject == "in the region")
            then insertLogical(new Consequence($a.id(), $cause.id())); end
            """;

    private static RuleSet rules;

    private MonitorFixture fixture = new MonitorFixture(rules);
    private String webhook = "aws";
    private Severity severity = Severity.CRITICAL;
    private String node;
    private String group;
    private Duration endsAfter;

    @BeforeAll
    static void loadRules() throws Exception {
        Map<String, String> files = new HashMap<>(
                Map.of("site/own.drl", OWN, "site/exceptions.csv", "alert,node,becomes\nwebhook_aws,test-*,off\n"));
        for (String file : SHIPPED) {
            files.put(file, Files.readString(Path.of("rules", file)));
        }
        rules = RuleSet.of(files);
    }

    @AfterAll
    static void closeRules() {
        rules.close();
    }

    @AfterEach
    void close() {
        fixture.close();
    }

    private String post(int second, WebhookMessage message) {
        return fixture.command(second, new Command.Posted("default", message).json())
                .answer()
                .getString("outcome");
    }

    /** @param time by the clock of the sender; null for none */
    private String start(int second, String key, Instant time) {
        Content content =
                new Content(key + " is failing since " + second, severity, node, FIXED, null, endsAfter, group);
        return post(second, new WebhookMessage(webhook, FIXED, Kind.START, key, time, content));
    }

    private String end(int second, String key, Instant time) {
        return post(second, new WebhookMessage(webhook, FIXED, Kind.END, key, time, null));
    }

    private Notification last() {
        return fixture.notifications.get(fixture.notifications.size() - 1);
    }

    private Alert withSubject(String subject) {
        return fixture.alerts().stream()
                .filter(alert -> alert.subject().equals(subject))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void alertStaysOpenAndFreshForAMonthOfSilenceAndRestartsUntilItsEnd(@TempDir Path data) throws Exception {
        try (Store store = TestStores.sqlite(data, new ManualClock(at(0)))) {
            fixture.close();
            fixture = new MonitorFixture(rules, store, "default");
            node = "checkout";
            assertThat(start(0, "a", at(0))).isEqualTo("started");
            assertThat(start(10, "a", at(10))).isEqualTo("updated");
            fixture.advance(3 * DAY);
            fixture.restart(10 * DAY);
            fixture.advance(30 * DAY);

            assertThat(fixture.alerts()).singleElement().satisfies(alert -> {
                assertThat(alert.stale()).isFalse();
                assertThat(alert.node()).isEqualTo("checkout");
                assertThat(alert.message()).isEqualTo("a is failing since 10");
                assertThat(alert.labels()).isEqualTo(FIXED);
            });
            assertThat(fixture.monitor().session().nodes()).isEmpty();
            assertThat(fixture.monitor().session().readings()).isEmpty();
            assertThat(end(30 * DAY, "a", at(5))).isEqualTo("outdated");
            assertThat(end(30 * DAY, "a", at(30 * DAY))).isEqualTo("ended");
            assertThat(fixture.notified(TYPE)).containsExactly("pagerduty FIRED", "pagerduty RESOLVED");
            assertThat(last().alert().resolution().because()).isEqualTo("its sender has ended it");
        }
    }

    @Test
    void endThatOvertakesItsStartKeepsItFromOpeningAlsoAfterARestart() {
        assertThat(end(100, "a", at(90))).isEqualTo("not_open");
        fixture.restart(200);

        assertThat(start(210, "a", at(50))).isEqualTo("outdated");
        assertThat(fixture.alerts()).isEmpty();
        assertThat(start(220, "a", at(215))).isEqualTo("started");
    }

    @Test
    void endedKeysAreForgottenAfterAWeek() {
        end(0, "a", at(0));
        end(0, "without a time", null);
        assertThat(fixture.stored().readings()).hasSize(1);

        fixture.advance(7 * DAY);
        assertThat(fixture.stored().readings()).isEmpty();
        assertThat(fixture.monitor().isEmpty()).isTrue();
    }

    @Test
    void timeFarAheadShutsOutNoLaterStart() {
        end(0, "a", Instant.parse("9999-01-01T00:00:00Z"));

        assertThat(start(60, "a", at(60))).isEqualTo("started");
    }

    @Test
    void incidentThatReopensUnderTheTimeOfItsCreationPages() {
        start(0, "a", at(0));
        end(600, "a", at(0));

        assertThat(start(1200, "a", at(0))).isEqualTo("started");
    }

    @Test
    void newStartEndsAnAcknowledgementButARepetitionDoesNot() {
        start(0, "a", at(0));
        fixture.acknowledge(10, fixture.alert(TYPE).id(), null);
        fixture.restart(20);

        assertThat(start(30, "a", at(0))).isEqualTo("repeated");
        assertThat(fixture.alert(TYPE).state()).isEqualTo(AlertState.ACKNOWLEDGED);
        assertThat(start(40, "a", at(40))).isEqualTo("updated");
        assertThat(fixture.alert(TYPE).state()).isEqualTo(AlertState.FIRING);
        assertThat(NotificationText.title(last())).isEqualTo("No longer acknowledged: a is failing since 40");
        assertThat(last().detail()).isEqualTo("its sender has reported it again since the acknowledgement by ann");
    }

    @Test
    void moreSevereStartUnderTheSameTimePagesAndALateWarningDoesNotLowerIt() {
        severity = Severity.WARNING;
        start(0, "a", at(0));
        severity = Severity.CRITICAL;
        start(10, "a", at(0));
        severity = Severity.WARNING;

        assertThat(start(20, "a", at(0))).isEqualTo("repeated");
        assertThat(fixture.alert(TYPE).severity()).isEqualTo(Severity.CRITICAL);
        assertThat(fixture.notified(TYPE)).hasSize(1);
    }

    @Test
    void personMayAlwaysResolveAndOnlyANewStartIsANewAlert() {
        start(0, "a", at(0));
        String first = fixture.alert(TYPE).id();
        assertThat(fixture.resolve(1, first).reason()).isNull();
        fixture.restart(20);

        assertThat(start(30, "a", at(0))).isEqualTo("repeated");
        assertThat(fixture.alerts()).isEmpty();
        assertThat(start(40, "a", at(40))).isEqualTo("started");
        assertThat(fixture.alert(TYPE).id()).isNotEqualTo(first);

        fixture.resolve(50, fixture.alert(TYPE).id());
        assertThat(start(50, "a", null)).isEqualTo("started");
    }

    @Test
    void startUnderTheSameTimePagesAfterAResolutionOnceItCannotBeARetry() {
        start(0, "a", at(0));
        fixture.resolve(600, fixture.alert(TYPE).id());
        assertThat(start(3000, "a", at(0))).isEqualTo("repeated");
        fixture.restart(3100);
        assertThat(start(3600, "a", at(0))).isEqualTo("started");

        fixture.resolve(9 * DAY, fixture.alert(TYPE).id());
        assertThat(start(9 * DAY + 30, "a", at(-1))).isEqualTo("outdated");
        assertThat(start(9 * DAY + 60, "a", at(0))).isEqualTo("started");
        assertThat(fixture.notified(TYPE)).filteredOn("pagerduty FIRED"::equals).hasSize(3);
    }

    @Test
    void keyThatAnExceptionHasEndedStartsAgainOnceThatIsRemoved() throws Exception {
        node = "web-1";
        start(0, "a", at(0));
        try (RuleSet off = RuleSet.of(
                Map.of("site/own.drl", OWN, "site/exceptions.csv", "alert,node,becomes\nwebhook_aws,web-*,off\n"))) {
            fixture.reload(10, off);
            fixture.advance(600);
            assertThat(fixture.alerts()).isEmpty();
            fixture.restart(610, rules);
        }

        assertThat(start(620, "a", at(0))).isEqualTo("started");
    }

    @Test
    void changedDurationReachesTheOpenAlertsOfItsWebhook() {
        start(0, "old", null);
        webhook = "other";
        start(0, "of another webhook", null);
        webhook = "aws";
        start(DAY, "young", null);

        post(DAY + 60, WebhookMessage.duration("aws", Duration.ofHours(4)));
        assertThat(NotificationText.title(last()))
                .startsWith("Closed unconfirmed")
                .contains("old");
        post(DAY + 120, WebhookMessage.duration("aws", null));
        fixture.restart(DAY + 180);
        fixture.advance(3 * DAY);
        assertThat(fixture.alerts())
                .extracting(Alert::subject)
                .containsExactlyInAnyOrder("young", "of another webhook");
    }

    @Test
    void lessSevereAlertsTakeNoPlaceFromACriticalOne() {
        severity = Severity.WARNING;
        for (int i = 0; i < 500; i++) {
            start(0, "k" + i, null);
        }
        fixture.restart(5);
        severity = Severity.CRITICAL;

        assertThat(start(10, "outage", null)).isEqualTo("started");
        assertThat(last().alert().subject()).isEqualTo("outage");
        severity = Severity.INFO;
        assertThat(start(20, "remark", null)).isEqualTo("counted");
    }

    @Test
    void alertThatFlapsKeepsItsPlaceAtTheLimit() {
        for (int i = 0; i < 12; i += 2) {
            start(i * 20, "a", at(i * 20));
            end(i * 20 + 20, "a", at(i * 20 + 20));
        }
        for (int i = 0; i < 500; i++) {
            start(230, "k" + i, null);
        }

        assertThat(start(240, "a", at(240))).isEqualTo("started");
        fixture.advance(3600);
        assertThat(withSubject("a").open()).isTrue();
    }

    @Test
    void durationCountsFromTheLatestStartAndSaysThatNothingIsConfirmed() {
        endsAfter = Duration.ofHours(4);
        start(0, "a", at(0));
        start(3600, "a", at(0));
        fixture.restart(7200);
        fixture.jumpClock(7200, 7200 + DAY, DAY);
        fixture.restart(7300 + DAY);
        fixture.advance(DAY + 5 * 3600 - 1);
        assertThat(fixture.isOpen(TYPE)).isTrue();

        fixture.advance(DAY + 5 * 3600);
        assertThat(NotificationText.title(last())).startsWith("Closed unconfirmed after ");
        assertThat(NotificationText.lines(last(), ZoneOffset.UTC))
                .contains("No end has come within 4h, and nothing has confirmed a repair");
    }

    @Test
    void failureOfItsNodeNeitherHoldsItBackNorEndsIt() {
        node = "web-1";
        fixture.put(0, new ExternalAlert(head("web-1", 0), "node_failure", Severity.CRITICAL, "down", Map.of()));
        start(1, "a", null);
        assertThat(fixture.notified(TYPE)).containsExactly("pagerduty FIRED");

        fixture.command(2, new Command.Forget("default", "web-1", "ann", null).json());
        assertThat(fixture.alerts()).extracting(Alert::alertType).containsExactly(TYPE);
    }

    @Test
    void nameThatSaysDownMakesNoCause() {
        webhook = "instance_down";
        node = "web-1";
        fixture.put(0, metric("web-1", "any", 0, 1));
        start(50, "a", null);
        fixture.advance(300);

        assertThat(fixture.alert("node_silent").suppression()).isNull();
    }

    @Test
    void causeRuleOfTheSiteLinksItAndReleasesItAfterTheCause() {
        start(0, "region", null);
        start(1, "in the region", null);
        assertThat(Suppression.isConsequence(withSubject("in the region"))).isTrue();

        end(600, "region", null);
        fixture.advance(601);
        assertThat(withSubject("in the region").suppression()).isNull();
    }

    @Test
    void alarmThatComesAndGoesFlapsAndEndsOnceItIsCalm() {
        for (int i = 0; i < 12; i += 2) {
            start(i * 20, "a", at(i * 20));
            end(i * 20 + 20, "a", at(i * 20 + 20));
        }
        assertThat(fixture.alert(TYPE).suppression().kind()).isEqualTo(Suppression.Kind.FLAPPING);
        fixture.restart(250);
        start(260, "a", at(260));
        fixture.restart(270);
        fixture.advance(2 * DAY);
        assertThat(fixture.alert(TYPE).suppression()).isNull();

        end(2 * DAY, "a", at(2 * DAY));
        fixture.advance(3 * DAY);
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void exceptionSwitchesItOffAndLeavesNothingBehind() {
        node = "test-1";

        assertThat(start(0, "a", at(0))).isEqualTo("off");
        assertThat(fixture.monitor().isEmpty()).isTrue();
    }

    @Test
    void reloadOfTheRulesLeavesItOpen() throws Exception {
        start(0, "a", null);
        try (RuleSet none = MonitorFixture.rules(
                "rule \"nothing\" when $m : Metric(value < 0) then insertLogical(Finding.of(\"low\", $m).warning(\"is low\")); end")) {
            fixture.reload(10, none);
            fixture.restart(20, rules);
        }

        assertThat(fixture.kinds(TYPE)).containsExactly("FIRED");
    }

    @Test
    void oneAlertCountsTheKeysBeyondTheLimitUntilTheLastHasEnded() {
        severity = Severity.INFO;
        for (int i = 0; i < 10_000; i++) {
            start(0, "k" + i, at(0));
        }
        assertThat(start(1, "k9999", at(1))).isEqualTo("counted");
        assertThat(end(1, "k500", at(1))).isEqualTo("ended");
        fixture.restart(2);

        assertThat(fixture.alerts()).hasSize(501).allMatch(alert -> alert.severity() == Severity.INFO);
        assertThat(fixture.notified(TYPE)).isEmpty();
        assertThat(withSubject("(further alerts)").message()).contains("over 500 open alerts: 9499 counted");
        for (int i = 501; i < 9_999; i++) {
            end(3, "k" + i, at(3));
        }
        assertThat(fixture.alerts()).hasSize(501);
        end(4, "k9999", at(4));
        assertThat(fixture.alerts()).hasSize(500).allMatch(alert -> alert.severity() == Severity.INFO);
    }

    @Test
    void keyBeyondTheLimitPagesAgainOnceTheWaveOfAnAcknowledgementIsOver() {
        severity = Severity.INFO;
        for (int i = 0; i <= 500; i++) {
            start(0, "k" + i, null);
        }
        String further = withSubject("(further alerts)").id();
        fixture.acknowledge(10, further, null);
        start(20, "of the wave", null);
        assertThat(withSubject("(further alerts)").acknowledged()).isTrue();

        start(310, "hours later", null);
        assertThat(withSubject("(further alerts)").acknowledged()).isFalse();
        fixture.resolve(320, further);
        start(330, "after the resolution", null);
        assertThat(withSubject("(further alerts)").message()).contains(": 1 counted", "after the resolution");
    }

    @Test
    void countHasTheSeverityOfItsWorstKeyAndARiseNotifiesDespiteAnAcknowledgement() {
        for (int i = 0; i < 500; i++) {
            start(0, "k" + i, null);
        }
        severity = Severity.WARNING;
        start(100, "slow", null);
        String further = withSubject("(further alerts)").id();
        assertThat(last().alertId()).isNotEqualTo(further);
        fixture.acknowledge(101, further, null);

        severity = Severity.CRITICAL;
        start(102, "down", null);
        assertThat(last().alertId()).isEqualTo(further);
        assertThat(last().nextAttemptAt()).isEqualTo(at(102));
        assertThat(last().alert().acknowledged()).isFalse();

        fixture.acknowledge(110, further, null);
        fixture.restart(120);
        severity = Severity.INFO;
        start(500, "remark", null);
        assertThat(withSubject("(further alerts)"))
                .returns(true, Alert::acknowledged)
                .returns(Severity.CRITICAL, Alert::severity);
        end(510, "down", null);
        assertThat(withSubject("(further alerts)").severity()).isEqualTo(Severity.WARNING);
        assertThat(withSubject("(further alerts)").acknowledged()).isTrue();
        end(520, "slow", null);
        assertThat(withSubject("(further alerts)").acknowledged())
                .as("nobody has seen the remark")
                .isFalse();
    }

    private void startTwoOfOnePolicyAndOneOfAnother() {
        group = "memory";
        start(1, "a", null);
        start(2, "b", null);
        group = "errors";
        start(3, "c", null);
    }

    @Test
    void onlyAlertsOfOneGroupShareAnIncident() {
        fixture.keepIncidents(0, "pagerduty");
        startTwoOfOnePolicyAndOneOfAnother();

        assertThat(withSubject("a").incidentId())
                .isEqualTo(withSubject("b").incidentId())
                .isNotEqualTo(withSubject("c").incidentId());
    }

    @Test
    void onlyAlertsOfOneGroupWaitForACommonMessage() {
        fixture.keepIncidents(0);
        startTwoOfOnePolicyAndOneOfAnother();

        assertThat(fixture.notifications)
                .extracting(Notification::nextAttemptAt)
                .containsExactly(at(1), at(31), at(3));
    }

    @ParameterizedTest
    @CsvSource({"'', 2", "webhook, 1", "none, 3"})
    void groupByOfARowReplacesTheGroupOfTheBody(String groupBy, int incidents) throws Exception {
        try (RuleSet table = RuleSet.of(Map.of(
                "site/own.drl",
                OWN,
                "routing/own.csv",
                "labels,receivers,group_by\nwebhook=aws,pagerduty," + groupBy + "\n"))) {
            fixture.restart(0, table);
            fixture.keepIncidents(0, "pagerduty");
            startTwoOfOnePolicyAndOneOfAnother();

            assertThat(fixture.alerts().stream().map(Alert::incidentId).distinct())
                    .hasSize(incidents);
            fixture.restart(10, rules);
        }
    }

    @Test
    void refusedBodiesAreOneWarningThatOnlyAPersonEnds() {
        post(0, WebhookMessage.refusal("aws", FIXED, "it is empty"));
        fixture.restart(10);
        post(20, WebhookMessage.refusal("aws", FIXED, "it is no JSON"));
        start(30, "a", null);
        end(40, "a", null);
        fixture.advance(9 * DAY);

        Alert warning = fixture.alert(WebhookAlert.REFUSED);
        assertThat(warning.severity()).isEqualTo(Severity.WARNING);
        assertThat(warning.message())
                .isEqualTo("webhook aws has refused 2 bodies that may have been alerts: it is no JSON");
        assertThat(fixture.kinds(WebhookAlert.REFUSED)).containsExactly("FIRED");
        assertThat(fixture.resolve(9 * DAY, warning.id()).reason()).isNull();
        assertThat(fixture.alerts()).isEmpty();
    }
}
