package io.tocsin.monitor;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Suppression;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Text;
import io.tocsin.monitor.evidence.InternalFindings;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What happens to an alert for which rules name another alert as its cause. */
class ConsequenceTest extends SharedRulesFixture {
    private static final Duration LONG = Duration.ofHours(12);

    private static final Map<String, String> FILES = Map.of(
            "threshold/all.drl",
            MonitorFixture.HEADER + """
            rule "node is down"
            when $m : Metric(name == "down", value > 0)
            then insertLogical(Finding.of("node_failure", $m.node()).critical("down").holdFor("10s")); end
            rule "component is broken"
            when $m : Metric(name == "component", value > 0)
            then insertLogical(Finding.of("component", $m).critical("broken").quietFor("15s")); end
            rule "memory is short"
            when $m : Metric(name == "memory", value > 0)
            then insertLogical(Finding.of("memory", $m).warning("short")); end
            rule "node is slow"
            when $m : Metric(name == "slow", value > 0)
            then insertLogical(Finding.of("slow", $m.node()).warning("slow").holdFor("2m")); end
            """,
            "cause/node.drl",
            MonitorFixture.HEADER + """
            rule "a failed node explains its alerts"
            when $cause : Alert(alertType == "node_failure", $n : node) $a : Alert(node == $n)
            then insertLogical(new Consequence($a.id(), $cause.id())); end
            rule "a slow node explains its alerts"
            when $cause : Alert(alertType == "slow", $n : node) $a : Alert(node == $n)
            then insertLogical(new Consequence($a.id(), $cause.id())); end
            """,
            "escalation/levels.drl",
            MonitorFixture.HEADER + """
            rule "not acknowledged for 5 minutes"
            when $a : Alert(state == AlertState.FIRING, level == 0)
            then insertLogical(new Escalation($a.id(), 1, minutes(5), List.of("pagerduty"), "No acknowledgment after 5 minutes")); end
            """,
            "routing/log.drl",
            MonitorFixture.HEADER + RuleTexts.LOG_RECEIVES_ALL);

    @Override
    public RuleSet rules() throws Exception {
        return RuleSet.of(FILES);
    }

    private static Metric metric(String node, String name, double second, double value) {
        return new Metric(Head.of("default", node, MonitorFixture.at(second), LONG), name, value);
    }

    private void put(double second, String name, double value) {
        fixture.put(second, metric("n1", name, second, value));
    }

    /** The notifications that were sent so far, such as {@code FIRED node_failure}. */
    private List<String> sent() {
        return fixture.notifications.stream()
                .filter(one -> one.state() == NotificationState.PENDING)
                .map(one -> one.change() + " " + one.alert().alertType())
                .toList();
    }

    private void silence(String type, double from, double to) {
        Silence silence = ModelFixtures.silence(
                "6f1c5c0e-0000-4000-8000-000000000001",
                List.of(LabelMatcher.equal("alertname", type)),
                MonitorFixture.at(from),
                MonitorFixture.at(to),
                "ann",
                "",
                MonitorFixture.at(from));
        fixture.silence(from, SilenceIndex.of(List.of(silence)));
    }

    private String suppression(String type) {
        Suppression suppression = fixture.alert(type).suppression();
        return suppression == null ? null : suppression.text();
    }

    @Test
    void onlyTheCauseIsNotified() {
        fixture.put(0, metric("n1", "component", 0, 1), metric("n1", "down", 0, 1), metric("n1", "memory", 0, 1));
        assertThat(suppression("component"))
                .isEqualTo("waits until 2026-01-01T00:00:30Z for node_failure n1, which is pending");
        assertThat(suppression("memory"))
                .isEqualTo("waits until 2026-01-01T00:05:00Z for node_failure n1, which is pending");
        fixture.advance(10);
        assertThat(sent()).containsExactly("FIRED node_failure");
        assertThat(suppression("component")).isEqualTo("consequence of node_failure n1");
        assertThat(fixture.notifications)
                .filteredOn(one -> one.alert().alertType().equals("component"))
                .extracting(Notification::stateDetail)
                .first()
                .asString()
                .isEqualTo("suppressed: waits until 2026-01-01T00:00:30Z for node_failure n1, which is pending");
        fixture.advance(1000);
        assertThat(fixture.alert("component").level()).isZero();
        assertThat(sent()).containsExactly("FIRED node_failure", "ESCALATED node_failure", "ESCALATED node_failure");
    }

    @Test
    void consequenceThatOutlivesItsCauseIsNotifiedAtLevelZero() {
        fixture.put(0, metric("n1", "component", 0, 1), metric("n1", "down", 0, 1));
        fixture.advance(10);
        put(90, "down", 0);
        put(100, "component", 1);
        assertThat(sent()).containsExactly("FIRED node_failure", "RESOLVED node_failure", "FIRED component");
        Alert told = fixture.alert("component");
        assertThat(told.suppression()).isNull();
        assertThat(told.nextEscalationAt()).isEqualTo(MonitorFixture.at(400));
        assertThat(fixture.transitions("component").get(4).detail())
                .isEqualTo("node_failure n1 is over; the alert still stands");
    }

    @Test
    void consequenceThatIsConfirmedTogetherWithTheEndOfItsCauseIsNotifiedAtOnce() {
        fixture.put(0, metric("n1", "component", 0, 1), metric("n1", "down", 0, 1));
        fixture.advance(10);
        fixture.put(100, metric("n1", "down", 100, 0), metric("n1", "component", 100, 1));
        assertThat(sent()).containsExactly("FIRED node_failure", "RESOLVED node_failure", "FIRED component");
    }

    @ParameterizedTest
    @CsvSource({"memory, 15m, 300", "memory, 12h, 900", "component, 6m, 120", "component, 12h, 300"})
    void consequenceWithoutAFurtherReadingIsNotifiedAsUnconfirmed(String type, String ttl, int waits) {
        Head head = Head.of("default", "n1", MonitorFixture.START, Text.duration(ttl));
        fixture.put(0, new Metric(head, type, 1), metric("n1", "down", 0, 1));
        fixture.advance(10);
        put(100, "down", 0);
        fixture.restart(150);
        fixture.advance(99 + waits);
        assertThat(sent()).containsExactly("FIRED node_failure", "RESOLVED node_failure");
        fixture.advance(100 + waits);
        assertThat(sent()).endsWith("FIRED " + type);
        assertThat(fixture.notifications.get(fixture.notifications.size() - 1).detail())
                .isEqualTo("node_failure n1 is over; the alert is unconfirmed: no reading has arrived since");
    }

    @Test
    void readingThatANewOwnerTakesOverConfirmsNoConsequence() {
        fixture.put(0, metric("n1", "component", 0, 1), metric("n1", "down", 0, 1));
        fixture.advance(10);
        put(100, "down", 0);
        fixture.restart(150);
        fixture.put(150, metric("n1", "component", 0, 1));
        assertThat(sent()).containsExactly("FIRED node_failure", "RESOLVED node_failure");
        put(160, "component", 1);
        assertThat(sent()).endsWith("FIRED component");
    }

    @Test
    void waitForAReadingLastsAsPlannedWhenTheClockJumps() {
        fixture.put(0, metric("n1", "component", 0, 1), metric("n1", "down", 0, 1));
        fixture.advance(10);
        put(5000, "down", 0);
        fixture.jumpClock(5100, 1100, -4000);
        assertThat(fixture.alert("component").suppression().until()).isEqualTo(MonitorFixture.at(1300));
        put(1110, "component", 1);
        assertThat(sent()).endsWith("FIRED component");
    }

    @Test
    void consequenceThatEndsAfterItsCauseIsNotNotified() {
        fixture.put(0, metric("n1", "component", 0, 1), metric("n1", "down", 0, 1));
        fixture.advance(10);
        put(100, "component", 0);
        put(101, "down", 0);
        fixture.advance(200);
        assertThat(fixture.alerts()).isEmpty();
        assertThat(sent()).containsExactly("FIRED node_failure", "RESOLVED node_failure");
    }

    @Test
    void consequenceWithoutFreshReadingsHasTimeToReport() {
        fixture.put(
                0,
                metric("n1", "down", 0, 1),
                new Metric(Head.of("default", "n1", MonitorFixture.at(0), MonitorFixture.TTL), "memory", 1));
        fixture.advance(100);
        put(200, "down", 0);
        assertThat(suppression("memory")).isEqualTo("consequence of node_failure n1 until 2026-01-01T00:04:20Z");
        fixture.advance(259);
        assertThat(sent()).containsExactly("FIRED node_failure", "RESOLVED node_failure");
        fixture.advance(260);
        assertThat(sent()).endsWith("FIRED memory");
    }

    @Test
    void laterCauseContinuesTheIncidentOfItsConsequence() {
        put(0, "component", 1);
        String told = fixture.alert("component").id();
        put(5, "down", 1);
        fixture.advance(15);
        assertThat(fixture.alert("node_failure").incidentId()).isEqualTo(told);
        assertThat(fixture.alert("node_failure").incident().consequences()).containsExactly("component n1/component");
        assertThat(fixture.alert("component").incidentId()).isNull();
        fixture.restart(20);
        assertThat(fixture.alert("node_failure").incidentId()).isEqualTo(told);
        put(30, "down", 0);
        put(35, "component", 1);
        assertThat(fixture.alert("component").incidentId()).isEqualTo(told);
        assertThat(sent())
                .doesNotContain("RESOLVED node_failure")
                .endsWith("ACKNOWLEDGED component", "FIRED component");
    }

    @Test
    void causeThatWaitedForItsOwnCauseContinuesTheIncidentOfItsConsequence() {
        put(0, "memory", 1);
        String told = fixture.alert("memory").id();
        put(5, "slow", 1);
        put(120, "down", 1);
        fixture.advance(125);
        assertThat(suppression("slow"))
                .isEqualTo("waits until 2026-01-01T00:07:05Z for node_failure n1, which is pending");
        assertThat(suppression("memory")).isEqualTo("consequence of slow n1");
        put(128, "down", 0);
        assertThat(sent()).containsExactly("FIRED memory", "FIRED slow");
        assertThat(fixture.alert("slow").incidentId()).isEqualTo(told);
        assertThat(fixture.alert("memory").incidentId()).isNull();
    }

    @Test
    void causeThatWasAcknowledgedWhileItWaitedTakesNoIncidentOver() {
        put(0, "memory", 1);
        String told = fixture.alert("memory").id();
        put(5, "slow", 1);
        put(120, "down", 1);
        fixture.advance(125);
        fixture.acknowledge(126, fixture.alert("slow").id(), null);
        put(128, "down", 0);
        assertThat(fixture.alert("memory").incidentId()).isEqualTo(told);
        put(130, "memory", 0);
        assertThat(sent()).containsExactly("FIRED memory", "RESOLVED memory");
    }

    @Test
    void causeThatReceiversAreNotNotifiedOfTakesNoIncidentOver() {
        put(0, "component", 1);
        silence("node_failure", 1, 600);
        put(5, "down", 1);
        fixture.advance(15);
        assertThat(suppression("component")).isEqualTo("consequence of node_failure n1");
        put(20, "component", 0);
        fixture.advance(35);
        assertThat(sent()).containsExactly("FIRED component", "RESOLVED component");
        Alert ended =
                fixture.notifications.get(fixture.notifications.size() - 1).alert();
        assertThat(ended.incidentId()).isEqualTo(ended.id());
    }

    @Test
    void causeThatIsRoutedToOthersTakesNoIncidentOver() throws Exception {
        Map<String, String> teams = new HashMap<>(FILES);
        teams.put("routing/log.drl", MonitorFixture.HEADER + """
                rule "components" when $a : Alert(state != AlertState.PENDING, alertType == "component")
                then insertLogical(new Route($a.id(), "pagerduty")); end
                rule "nodes" when $a : Alert(state != AlertState.PENDING, alertType == "node_failure")
                then insertLogical(new Route($a.id(), "log")); end
                """);
        try (RuleSet other = RuleSet.of(teams)) {
            fixture.reload(0, other);
            fixture.keepIncidents(0, "log", "pagerduty");
            put(1, "component", 1);
            String told = fixture.alert("component").id();
            put(5, "down", 1);
            fixture.advance(15);
            assertThat(fixture.alert("node_failure").incidentId()).isNotEqualTo(told);
            put(20, "component", 0);
            fixture.advance(35);
            assertThat(fixture.notified("component")).containsExactly("pagerduty FIRED", "pagerduty RESOLVED");
            assertThat(fixture.notifications
                            .get(fixture.notifications.size() - 1)
                            .alert()
                            .incidentId())
                    .isEqualTo(told);
        }
    }

    @Test
    void acknowledgedConsequenceKeepsItsIncident() {
        put(0, "component", 1);
        fixture.acknowledge(1, fixture.alert("component").id(), null);
        put(5, "down", 1);
        fixture.advance(15);
        assertThat(fixture.alert("node_failure").incidentId())
                .isEqualTo(fixture.alert("node_failure").id());
    }

    @Test
    void furtherConsequencesAreShownInPlaceAfterAWhile() {
        put(0, "down", 1);
        fixture.advance(10);
        put(20, "component", 1);
        put(25, "memory", 1);
        fixture.advance(49);
        assertThat(sent()).containsExactly("FIRED node_failure");
        fixture.advance(50);
        assertThat(sent()).containsExactly("FIRED node_failure", "ROUTED node_failure");
        Notification update = fixture.notifications.get(fixture.notifications.size() - 1);
        assertThat(update.detail()).isEqualTo("now the cause of 2 alerts: component n1/component, memory n1/memory");
        assertThat(update.alert().incident().count()).isEqualTo(2);
        fixture.advance(200);
        assertThat(sent()).hasSize(2);
    }

    @Test
    void consequencesThatHaveEndedMeanwhileAreNotShown() {
        put(0, "down", 1);
        fixture.advance(10);
        put(20, "component", 1);
        fixture.advance(50);
        put(60, "memory", 1);
        put(65, "memory", 0);
        put(66, "component", 0);
        fixture.advance(200);
        assertThat(sent()).containsExactly("FIRED node_failure", "ROUTED node_failure");
    }

    @Test
    void alertWithoutAPendingCauseIsNotifiedAtOnceAndAssignedLater() {
        put(0, "component", 1);
        assertThat(sent()).containsExactly("FIRED component");
        put(5, "down", 1);
        assertThat(suppression("component")).isNull();
        fixture.advance(15);
        assertThat(suppression("component")).isEqualTo("consequence of node_failure n1");
        put(20, "component", 0);
        fixture.advance(50);
        assertThat(sent()).containsExactly("FIRED component", "FIRED node_failure", "RESOLVED component");
    }

    @Test
    void causeThatNeverFiresDelaysNoAlertForLong() {
        fixture.put(0, metric("n1", "memory", 0, 1), metric("n1", "slow", 0, 1));
        put(20, "slow", 0);
        assertThat(sent()).containsExactly("FIRED memory");
        assertThat(fixture.transitions("memory").get(2).detail()).isEqualTo("slow n1 has not fired so far");
    }

    @Test
    void alertWhoseCauseNeverFiresIsNotifiedAlsoInItsQuietTime() {
        fixture.put(0, metric("n1", "component", 0, 1), metric("n1", "down", 0, 1));
        put(3, "component", 0);
        assertThat(sent()).isEmpty();
        put(5, "down", 0);
        assertThat(sent()).containsExactly("FIRED component");
        fixture.advance(18);
        assertThat(sent()).containsExactly("FIRED component", "RESOLVED component");
    }

    @Test
    void alertThatWasBackToNormalBeforeItsSilenceEndedIsNotNotifiedWhenAPossibleCauseLapses() {
        silence("component", 0, 20);
        put(1, "component", 1);
        put(10, "component", 0);
        put(15, "down", 1);
        fixture.advance(20);
        put(22, "down", 0);
        assertThat(fixture.isOpen("component")).isTrue();
        fixture.advance(40);
        assertThat(fixture.alerts()).isEmpty();
        assertThat(sent()).isEmpty();
    }

    /** Nothing has reported on the cause since, so that it stays open until a person resolves it. */
    @Test
    void causeThatNeverResolvesCanBeResolvedByHand() {
        fixture.put(
                0,
                new Metric(Head.of("default", "n1", MonitorFixture.at(0), MonitorFixture.TTL), "down", 1),
                metric("n1", "component", 0, 1));
        fixture.advance(36_000);
        assertThat(suppression("component")).isEqualTo("consequence of node_failure n1");
        assertThat(sent()).doesNotContain("FIRED component");
        fixture.resolve(36_001, fixture.alert("node_failure").id());
        assertThat(sent()).endsWith("RESOLVED node_failure", "FIRED component");
    }

    @Test
    void criticalAlertIsNotHiddenBehindAWarning() {
        fixture.put(0, metric("n1", "component", 0, 1), metric("n1", "slow", 0, 1), metric("n1", "memory", 0, 1));
        assertThat(sent()).containsExactly("FIRED component");
        fixture.advance(120);
        assertThat(sent()).containsExactly("FIRED component", "FIRED slow");
        assertThat(suppression("memory")).isEqualTo("consequence of slow n1");
    }

    @Test
    void restartRepeatsNoNotification() {
        fixture.put(0, metric("n1", "component", 0, 1), metric("n1", "down", 0, 1));
        fixture.advance(10);
        fixture.restart(60);
        fixture.advance(70);
        assertThat(suppression("component")).isEqualTo("consequence of node_failure n1");
        assertThat(sent()).containsExactly("FIRED node_failure");
        assertThat(fixture.kinds("component")).containsExactly("FIRED", "ROUTED", "ROUTED");
    }

    @Test
    void removedRuleReleasesItsConsequences() throws Exception {
        fixture.put(0, metric("n1", "component", 0, 1), metric("n1", "down", 0, 1));
        fixture.advance(10);
        Map<String, String> without = new HashMap<>(FILES);
        without.remove("cause/node.drl");
        try (RuleSet other = RuleSet.of(without)) {
            fixture.reload(20, other);
            assertThat(sent()).containsExactly("FIRED node_failure", "FIRED component");
            assertThat(fixture.notifications
                            .get(fixture.notifications.size() - 1)
                            .detail())
                    .isEqualTo("node_failure n1 no longer explains the alert");
            fixture.reload(30, rules);
            assertThat(suppression("component")).isEqualTo("consequence of node_failure n1");
        }
    }

    @Test
    void inACircleTheFirstAlertIsTheCause() throws Exception {
        String circle = """
                rule "a" when $x : Metric(name == "a", value > 0) then insertLogical(Finding.of("a", $x.node()).warning("a")); end
                rule "b" when $x : Metric(name == "b", value > 0) then insertLogical(Finding.of("b", $x.node()).warning("b")); end
                rule "c" when $x : Metric(name == "c", value > 0) then insertLogical(Finding.of("c", $x.node()).warning("c")); end
                rule "b by a" when $c : Alert(alertType == "a", $n : node) $a : Alert(alertType == "b", node == $n)
                then insertLogical(new Consequence($a.id(), $c.id())); end
                rule "c by b" when $c : Alert(alertType == "b", $n : node) $a : Alert(alertType == "c", node == $n)
                then insertLogical(new Consequence($a.id(), $c.id())); end
                rule "a by c" when $c : Alert(alertType == "c", $n : node) $a : Alert(alertType == "a", node == $n)
                then insertLogical(new Consequence($a.id(), $c.id())); end
                """ + RuleTexts.LOG_RECEIVES_ALL;
        try (RuleSet other = MonitorFixture.rules(circle)) {
            fixture.reload(0, other);
            put(1, "a", 1);
            put(2, "b", 1);
            put(3, "c", 1);
            assertThat(sent()).containsExactly("FIRED a");
            assertThat(suppression("b")).isEqualTo("consequence of a n1");
            assertThat(suppression("c")).isEqualTo("consequence of b n1");
            put(4, "a", 0);
            put(5, "b", 1);
            assertThat(sent()).containsExactly("FIRED a", "RESOLVED a", "FIRED b");
        }
    }

    @Test
    void ruleThatNeverSettlesIsQuarantined() throws Exception {
        String endless = """
                rule "a" when $x : Metric(name == "a", value > 0) then insertLogical(Finding.of("a", $x.node()).warning("a")); end
                rule "b" when $x : Metric(name == "b", value > 0) then insertLogical(Finding.of("b", $x.node()).warning("b")); end
                rule "b by a while told" when $c : Alert(alertType == "a", $n : node) $a : Alert(alertType == "b", node == $n, suppression == null)
                then insertLogical(new Consequence($a.id(), $c.id())); end
                """ + RuleTexts.LOG_RECEIVES_ALL;
        try (RuleSet other = MonitorFixture.rules(endless)) {
            fixture.reload(0, other);
            fixture.put(1, metric("n1", "a", 1, 1), metric("n1", "b", 1, 1));
            assertThat(fixture.alert(InternalFindings.QUARANTINED).subject()).isEqualTo("b by a while told");
            assertThat(fixture.alert("b").state()).isEqualTo(AlertState.FIRING);
            assertThat(suppression("b")).isNull();
        }
    }

    @Test
    @Slow
    void thousandsOfConsequencesAreOneNotification() {
        List<Telemetry> storm = new ArrayList<>();
        storm.add(metric("n1", "down", 0, 1));
        for (int i = 0; i < 5000; i++) {
            storm.add(new Metric(
                    Head.of("default", "n1", MonitorFixture.at(0), LONG).labelled(Map.of("part", "p" + i)),
                    "component",
                    1));
        }
        fixture.put(0, storm);
        fixture.advance(10);
        assertThat(fixture.alerts()).hasSize(5001);
        assertThat(sent()).containsExactly("FIRED node_failure");
    }

    @Test
    void suppressionMayEndWithinTheQuietTimeOfAnAlertThatWasStale() {
        Head brief = Head.of("default", "n1", MonitorFixture.at(0), Duration.ofSeconds(20));
        fixture.put(0, new Metric(brief, "component", 1), metric("n1", "down", 0, 1));
        fixture.advance(20);
        put(25, "down", 0);
        assertThat(fixture.alert("component").suppression().until()).isEqualTo(MonitorFixture.at(85));
        put(75, "component", 0);
        fixture.advance(89);
        assertThat(fixture.isOpen("component")).isTrue();
        fixture.advance(90);
        assertThat(fixture.isOpen("component")).isFalse();
    }

    @Test
    void causeThatIsPendingWithoutReadingsIsNotAwaited() {
        Metric slow = new Metric(Head.of("default", "n1", MonitorFixture.at(0), Duration.ofMinutes(1)), "slow", 1);
        fixture.put(0, slow, metric("n1", "memory", 0, 1));
        fixture.advance(59);
        assertThat(sent()).isEmpty();
        fixture.advance(60);
        assertThat(sent()).containsExactly("FIRED memory");
    }
}
