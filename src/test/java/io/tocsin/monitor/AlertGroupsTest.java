package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Head;
import io.tocsin.model.Incident;
import io.tocsin.model.Metric;
import io.tocsin.model.ModelFixtures;
import io.tocsin.monitor.registry.AlertRegistry;
import io.tocsin.monitor.responses.CommandResult;
import io.tocsin.oncall.OnCallFixtures;
import io.tocsin.oncall.OnCallSettings;
import io.tocsin.oncall.Recipients;
import io.tocsin.silence.MaintenanceSettings;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.tracking.ChangeKind;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import io.vertx.core.json.JsonObject;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When receivers are notified of alerts of one type that fire shortly after one another, and with which incident. */
class AlertGroupsTest extends SharedRulesFixture {
    private static final Duration LONG = Duration.ofHours(12);

    /** The receiver {@code log} of the fixture keeps incidents. */
    @Override
    public RuleSet rules() throws Exception {
        return RuleSet.of(Map.of(
                "threshold/x.drl",
                MonitorFixture.HEADER + """
                rule "component is broken"
                when $m : Metric(name == "component", value > 0)
                then insertLogical(Finding.of("component", $m).critical("broken")); end
                rule "memory is short"
                when $m : Metric(name == "memory", value > 0)
                then insertLogical(Finding.of("memory", $m).critical("short")); end
                rule "queue is long"
                when $m : Metric(name == "queue", value > 0)
                then insertLogical(Finding.of("queue", $m).critical("long").quietFor("15s")); end
                rule "node is down"
                when $m : Metric(name == "down", value > 0)
                then insertLogical(Finding.of("node_failure", $m.node()).critical("down")); end
                """,
                "cause/x.drl",
                MonitorFixture.HEADER + """
                rule "a failed node explains its alerts"
                when $cause : Alert(alertType == "node_failure", $n : node) $a : Alert(node == $n)
                then insertLogical(new Consequence($a.id(), $cause.id())); end
                """,
                "routing/x.drl",
                MonitorFixture.HEADER + """
                rule "slack groups"
                when $a : Alert(state != AlertState.PENDING)
                then insertLogical(new Route($a.id(), "slack").grouped("30s")); end
                rule "log has one incident"
                when $a : Alert(state != AlertState.PENDING, alertType != "node_failure", node != "db")
                then insertLogical(new Route($a.id(), "log").grouped("30s")); end
                rule "PagerDuty has one incident of its own"
                when $a : Alert(state != AlertState.PENDING, node == "db")
                then insertLogical(new Route($a.id(), "pagerduty").grouped("30s")); end
                rule "log is notified of each node that is down"
                when $a : Alert(state != AlertState.PENDING, alertType == "node_failure")
                then insertLogical(new Route($a.id(), "log")); end
                rule "PagerDuty is notified of one node"
                when $a : Alert(state != AlertState.PENDING, node == "n9")
                then insertLogical(new Route($a.id(), "pagerduty")); end
                """));
    }

    @Test
    void typesThatEndedAreForgotten() throws Exception {
        String rules = """
                rule "it is bad"
                when $m : Metric(value > 0)
                then insertLogical(Finding.of($m.name(), $m).critical("bad")); end
                rule "Slack groups all"
                when $a : Alert(state != AlertState.PENDING)
                then insertLogical(new Route($a.id(), "slack").grouped("30s")); end
                rule "PagerDuty groups all"
                when $a : Alert(state != AlertState.PENDING)
                then insertLogical(new Route($a.id(), "pagerduty").grouped("30s")); end
                """;
        try (RuleSet all = MonitorFixture.rules(rules);
                MonitorFixture ever = new MonitorFixture(all)) {
            ever.keepIncidents(0, "pagerduty");
            for (int i = 0; i < 200; i++) {
                Head head = Head.of("default", "n1", MonitorFixture.at(i * 20), LONG);
                ever.put(i * 20, new Metric(head, "type_" + i, 1));
                Head later = Head.of("default", "n1", MonitorFixture.at(i * 20 + 10), LONG);
                ever.put(i * 20 + 10, new Metric(later, "type_" + i, 0));
            }
            assertThat(ever.notifications).hasSizeGreaterThanOrEqualTo(800);
            AlertRegistry registry = ever.monitor().registry();
            assertThat(ever.monitor().parts().notifications.groupCount()).isLessThan(20);
        }
    }

    private void put(double second, String node, String name, double value) {
        fixture.put(second, new Metric(Head.of("default", node, MonitorFixture.at(second), LONG), name, value));
    }

    private List<Notification> to(String receiver) {
        return fixture.notifications.stream()
                .filter(one -> one.receiver().equals(receiver))
                .toList();
    }

    /** After how many seconds each notification to Slack is due. */
    private List<Long> dueAfter() {
        return to("slack").stream()
                .map(one -> Duration.between(MonitorFixture.START, one.nextAttemptAt())
                        .toSeconds())
                .toList();
    }

    @Test
    void firstAlertIsSentAtOnceAndTheOthersTogether() {
        put(0, "n1", "component", 1);
        put(5, "n2", "component", 1);
        put(20, "n3", "component", 1);
        put(20, "n3", "memory", 1);
        // the group goes on as long as alerts fire within 30 s of one another
        put(40, "n4", "component", 1);
        put(60, "n5", "component", 1);
        assertThat(dueAfter()).containsExactly(0L, 30L, 30L, 20L, 70L, 70L);
        put(91, "n6", "component", 1);
        assertThat(dueAfter()).endsWith(91L);
    }

    @Test
    void resolutionsAreSentTogetherWhileOthersAreOpen() {
        put(0, "n1", "component", 1);
        put(5, "n2", "component", 1);
        put(100, "n1", "component", 0);
        put(104, "n2", "component", 0);
        put(110, "n2", "component", 1);
        assertThat(dueAfter()).containsExactly(0L, 30L, 130L, 130L, 130L);
        put(200, "n2", "component", 0);
        put(300, "n3", "component", 1);
        put(310, "n3", "component", 0);
        assertThat(dueAfter()).endsWith(200L, 300L, 310L);
    }

    @Test
    void receiverAtWhichPeopleAnsweredIsNotNotifiedOfIt() {
        put(0, "n1", "component", 1);
        put(5, "n2", "component", 1);
        for (Notification fired : to("log")) {
            acknowledgeAtLog(10, fired.alertId());
        }
        assertThat(to("log").subList(2, 4)).allSatisfy(one -> {
            assertThat(one.change()).isEqualTo(ChangeKind.ACKNOWLEDGED);
            // so that a later change notifies people again
            assertThat(one.state()).isEqualTo(NotificationState.SENT);
            assertThat(one.attempts()).extracting("detail").containsExactly("not sent: it was answered there");
        });
        assertThat(to("slack").subList(2, 4)).extracting(Notification::state).containsOnly(NotificationState.PENDING);
        put(20, "n1", "component", 0);
        put(20, "n2", "component", 0);
        assertThat(to("log").get(5).state()).isEqualTo(NotificationState.PENDING);
    }

    private CommandResult acknowledgeAtLog(double second, String alertId) {
        return fixture.command(
                second,
                new JsonObject()
                        .put("what", "ack")
                        .put("alert_id", alertId)
                        .put("acknowledged_by", "ann")
                        .put("answered_at", "log"));
    }

    @Test
    void receiverIsNotifiedOfTheEndIfTheAnswerGivenThereCameTooLate() {
        put(0, "n1", "queue", 1);
        put(10, "n1", "queue", 0);
        String id = fixture.alert("queue").id();
        assertThat(acknowledgeAtLog(25, id).alert().open()).isFalse();
        assertThat(to("log").get(1).change()).isEqualTo(ChangeKind.RESOLVED);
        assertThat(to("log").get(1).state()).isEqualTo(NotificationState.PENDING);
    }

    @Test
    void groupIsOneIncidentThatEndsWithTheLastAlert() {
        put(0, "n1", "component", 1);
        put(5, "n2", "component", 1);
        put(10, "n3", "component", 1);
        String incident = to("log").get(0).alertId();
        assertThat(to("log")).allSatisfy(one -> {
            assertThat(one.alert().incidentId()).isEqualTo(incident);
            assertThat(one.nextAttemptAt()).isEqualTo(one.createdAt());
        });
        assertThat(to("log").get(2).detail())
                .isEqualTo("broken (3 alerts in this incident, also n1/component, n2/component)");
        put(60, "n1", "component", 0);
        fixture.restart(70);
        put(80, "n3", "component", 0);
        assertThat(to("log").subList(3, 5))
                .allSatisfy(one -> assertThat(one.state()).isEqualTo(NotificationState.SKIPPED))
                .extracting(Notification::stateDetail)
                .containsExactly(
                        "the incident stays open for 2 other alerts", "the incident stays open for 1 other alert");
        put(90, "n2", "component", 0);
        assertThat(to("log")).hasSize(6);
        assertThat(to("log").get(5).state()).isEqualTo(NotificationState.PENDING);
        assertThat(to("log").get(5).alert().incidentId()).isEqualTo(incident);
    }

    @Test
    void incidentEndsWithTheLastAlertThatItsReceiverWasNotifiedOf() {
        fixture.keepIncidents(0, "log", "pagerduty");
        put(0, "n9", "component", 1);
        put(5, "n2", "component", 1);
        fixture.acknowledge(10, to("log").get(0).alertId(), null);
        put(60, "n9", "component", 0);
        assertThat(to("log").subList(2, 4)).extracting(Notification::state).containsOnly(NotificationState.SKIPPED);
        assertThat(to("pagerduty"))
                .extracting(one -> one.change() + " " + one.state())
                .containsExactly("FIRED PENDING", "ACKNOWLEDGED PENDING", "RESOLVED PENDING");
    }

    @Test
    void incidentIsAcknowledgedWithTheLastAlertAndTakesNoFurtherOne() {
        put(0, "n1", "component", 1);
        put(5, "n2", "component", 1);
        List<Notification> fired = to("log");
        fixture.acknowledge(10, fired.get(1).alertId(), null);
        assertThat(to("log").get(2).state()).isEqualTo(NotificationState.SKIPPED);
        fixture.acknowledge(11, fired.get(0).alertId(), null);
        assertThat(to("log").get(3).state()).isEqualTo(NotificationState.PENDING);
        put(20, "n3", "component", 1);
        Notification next = to("log").get(4);
        assertThat(next.alert().incidentId()).isEqualTo(next.alertId());
    }

    /** What was planned for the receiver that keeps incidents, such as {@code FIRED n1 PENDING}. */
    private List<String> toLog() {
        return to("log").stream()
                .map(one -> one.change() + " " + one.alert().node() + " " + one.state())
                .toList();
    }

    @Test
    void incidentIsAcknowledgedWhenOnlyAcknowledgedAlertsAreLeft() {
        put(0, "n1", "component", 1);
        put(5, "n2", "component", 1);
        fixture.acknowledge(10, to("log").get(0).alertId(), null);
        put(20, "n2", "component", 0);
        put(30, "n1", "component", 0);
        assertThat(toLog())
                .containsExactly(
                        "FIRED n1 PENDING",
                        "FIRED n2 PENDING",
                        "ACKNOWLEDGED n1 SKIPPED",
                        "ACKNOWLEDGED n2 PENDING",
                        "RESOLVED n1 PENDING");
    }

    private void silence(double second, String node) {
        Silence silence = ModelFixtures.silence(
                "6f1c5c0e-0000-4000-8000-000000000001",
                List.of(LabelMatcher.equal("node", node)),
                MonitorFixture.at(second),
                MonitorFixture.at(600),
                "ann",
                "",
                MonitorFixture.at(second));
        fixture.silence(second, SilenceIndex.of(List.of(silence)));
    }

    @Test
    void incidentIsAcknowledgedWhenOnlySilencedAlertsAreLeft() {
        put(0, "n1", "component", 1);
        put(5, "n2", "component", 1);
        put(6, "n3", "component", 1);
        silence(8, "n1");
        put(20, "n2", "component", 0);
        put(30, "n3", "component", 0);
        put(40, "n1", "component", 0);
        assertThat(toLog()).endsWith("RESOLVED n2 SKIPPED", "ACKNOWLEDGED n3 PENDING", "RESOLVED n1 PENDING");
    }

    @Test
    void silenceOfTheLastAlertThatNotifiesAcknowledgesTheIncident() {
        put(0, "n1", "component", 1);
        put(5, "n2", "component", 1);
        fixture.acknowledge(8, to("log").get(0).alertId(), null);
        silence(10, "n2");
        assertThat(toLog()).endsWith("FIRED n2 PENDING", "ACKNOWLEDGED n1 SKIPPED", "ACKNOWLEDGED n2 PENDING");
        fixture.acknowledge(20, to("log").get(1).alertId(), null);
        assertThat(toLog()).hasSize(5).endsWith("ACKNOWLEDGED n2 PENDING");
    }

    @Test
    void endOfASilencedAlertAcknowledgesTheIncidentForAnAcknowledgedOne() {
        put(0, "n1", "component", 1);
        put(5, "n2", "component", 1);
        fixture.acknowledge(8, to("log").get(0).alertId(), null);
        silence(10, "n2");
        put(20, "n2", "component", 0);
        assertThat(toLog()).endsWith("ACKNOWLEDGED n1 SKIPPED", "ACKNOWLEDGED n2 PENDING", "ACKNOWLEDGED n2 PENDING");
    }

    @Test
    void incidentIsAcknowledgedWhenTheOtherAlertsAreSilencedAndTakesNoFurtherOne() {
        put(0, "n1", "component", 1);
        put(5, "n2", "component", 1);
        silence(8, "n2");
        fixture.acknowledge(10, to("log").get(0).alertId(), null);
        assertThat(toLog()).endsWith("ACKNOWLEDGED n1 PENDING");
        put(20, "n3", "component", 1);
        Notification next = to("log").get(3);
        assertThat(next.alert().incidentId()).isEqualTo(next.alertId());
        // its incident is acknowledged already
        put(30, "n1", "component", 0);
        assertThat(toLog()).endsWith("RESOLVED n1 SKIPPED");
    }

    /** Otherwise its page could go to an incident that is acknowledged there, which notifies no one. */
    @Test
    void alertsOfDifferentReceiversShareNoIncident() {
        fixture.keepIncidents(0, "log", "pagerduty");
        put(0, "db", "component", 1);
        put(5, "n1", "component", 1);
        assertThat(to("log").get(0).alert().incidentId())
                .isNotEqualTo(to("pagerduty").get(0).alert().incidentId());
    }

    @Test
    void incidentThatPassedToACauseGoesOnUntilThatEnds() {
        put(0, "n1", "component", 1);
        put(5, "n2", "component", 1);
        put(10, "n1", "down", 1);
        assertThat(fixture.alert("node_failure").incidentId())
                .isEqualTo(to("log").get(0).alertId());
        put(20, "n2", "component", 0);
        assertThat(toLog()).endsWith("FIRED n1 PENDING", "RESOLVED n2 SKIPPED");
        put(30, "n1", "component", 0);
        put(40, "n1", "down", 0);
        assertThat(toLog()).endsWith("RESOLVED n1 PENDING");
    }

    @Test
    void nothingIsLeftOfAGroupWhoseIncidentPassedToItsCause() {
        put(0, "n1", "component", 1);
        put(5, "n1", "down", 1);
        put(60, "n1", "component", 0);
        put(70, "n1", "down", 0);
        assertThat(fixture.monitor().openAlerts()).isEmpty();
        assertThat(fixture.monitor().parts().notifications)
                .extracting("sharedIncidents")
                .extracting("members")
                .isEqualTo(Map.of());
    }

    /** The page of another one may have opened the incident before that of the first alert was sent. */
    @Test
    void endOfTheFirstAlertSaysThatItsIncidentWasShared() {
        put(0, "n1", "component", 1);
        put(5, "n2", "component", 1);
        put(10, "n2", "component", 0);
        put(20, "n1", "component", 0);
        Notification end = to("log").get(3);
        assertThat(end.state()).isEqualTo(NotificationState.PENDING);
        assertThat(end.alert().incident()).isEqualTo(new Incident(end.alertId(), List.of(), 0));
    }

    /** A Slack app changes the message of each alert, so it needs the beginning and the end of each. */
    @Test
    void nothingWaitsWhereEachAlertHasAMessageOfItsOwn() {
        fixture.updateInPlace(0, "log");
        put(0, "n1", "component", 1);
        put(5, "n2", "component", 1);
        put(60, "n1", "component", 0);
        put(90, "n2", "component", 0);
        assertThat(to("log")).hasSize(4).allSatisfy(one -> {
            assertThat(one.state()).isEqualTo(NotificationState.PENDING);
            assertThat(one.nextAttemptAt()).isEqualTo(one.createdAt());
        });
    }

    /** From 01:00 to 02:00. */
    private void maintain(double second) {
        MaintenanceSettings window = new MaintenanceSettings(
                "backup",
                EnumSet.allOf(DayOfWeek.class),
                LocalTime.of(1, 0),
                LocalTime.of(2, 0),
                ZoneOffset.UTC,
                List.of(LabelMatcher.equal("cluster", "default")),
                "",
                null);
        fixture.silence(second, SilenceIndex.of(List.of(), List.of(window)));
    }

    /** The receiver {@code log} belongs to a person too, and no one is on call in {@code slack}, which is a rota here. */
    @Test
    void maintenanceEndsWithOneMessageToThePersonOnCall() {
        OnCallSettings.Layer notYet = OnCallFixtures.layer(
                List.of("ann"), LocalDateTime.parse("2027-01-01T00:00"), Duration.ofDays(7), true, List.of());
        Recipients recipients = new Recipients(
                Set.of("log"),
                OnCallFixtures.onCallSettings(
                        Map.of(),
                        Map.of("ann", List.of(new OnCallSettings.Contact("log", Duration.ZERO))),
                        Map.of("slack", new OnCallSettings.Rota("slack", ZoneOffset.UTC, List.of(notYet)))),
                List.of());
        fixture.configure(recipients, 10);
        maintain(20);
        put(3700, "n1", "component", 1);
        put(3800, "n1", "component", 0);
        put(3910, "n2", "component", 1);
        fixture.advance(7200);
        assertThat(to("log").stream()
                        .filter(one -> one.state() == NotificationState.PENDING)
                        .map(one -> one.change() + " " + one.alert().node() + " "
                                + Duration.between(MonitorFixture.START, one.nextAttemptAt())
                                        .toSeconds()))
                .containsExactlyInAnyOrder("RESOLVED n1 7205", "FIRED n2 7205");
    }

    @Test
    void maintenanceEndsWithOneMessageThatAlsoNamesWhatBeganAndEnded() {
        put(10, "n0", "memory", 1);
        maintain(20);
        int before = fixture.notifications.size();
        put(3700, "n1", "component", 1);
        put(3800, "n1", "component", 0);
        put(3810, "n0", "memory", 0);
        fixture.restart(3900);
        put(3910, "n2", "component", 1);
        put(3920, "n3", "component", 1);
        fixture.advance(7200);
        assertThat(fixture.notifications.stream()
                        .skip(before)
                        .filter(one -> one.state() == NotificationState.PENDING)
                        .map(one -> one.receiver() + " " + one.change() + " "
                                + one.alert().node() + " "
                                + Duration.between(MonitorFixture.START, one.nextAttemptAt())
                                        .toSeconds()))
                .containsExactlyInAnyOrder(
                        // the receivers heard of its start
                        "log RESOLVED n0 3810",
                        "slack RESOLVED n0 3810",
                        "slack RESOLVED n1 7205",
                        "slack FIRED n2 7205",
                        "slack FIRED n3 7205",
                        "log FIRED n2 7200",
                        "log FIRED n3 7200");
        assertThat(to("slack"))
                .filteredOn(one -> "n1".equals(one.alert().node()) && one.state() == NotificationState.PENDING)
                .extracting(Notification::detail)
                .containsExactly("during maintenance backup: back to normal");
    }
}
