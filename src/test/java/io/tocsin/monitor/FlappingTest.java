package io.tocsin.monitor;

import static io.tocsin.monitor.SampleTelemetry.memory;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.AlertState;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Severity;
import io.tocsin.model.Suppression;
import io.tocsin.silence.Silence;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.tracking.Notification;
import io.tocsin.tracking.NotificationState;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What receivers are notified of while the state of an alert changes again and again. */
class FlappingTest extends SharedRulesFixture {
    private static final String MEMORY = MonitorFixture.HEADER + """
            rule "memory is above 85 percent"
            when $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 85)
            then insertLogical(Finding.of("memory_usage", $u).warning("memory high").quietFor("10s")); end
            rule "memory is above 95 percent"
            when $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 95)
            then insertLogical(Finding.of("memory_usage", $u).critical("memory full").quietFor("10s")); end
            """;
    private static final String DETECTION = MonitorFixture.HEADER + """
            rule "an alert flaps"
            when $a : Alert(state != AlertState.PENDING)
            then insertLogical(new FlapDetection($a.id(), 30, 25)); end
            """;
    private static final String LOG = MonitorFixture.HEADER + RuleTexts.LOG_RECEIVES_ALL;

    @Override
    public RuleSet rules() throws Exception {
        return RuleSet.of(Map.of(
                "threshold/memory.drl", MEMORY, "routing/flap_detection.drl", DETECTION, "routing/log.drl", LOG));
    }

    private void put(double second, double percent) {
        fixture.put(second, memory("n1", (long) second, percent));
    }

    /** 40 s above the limit and 40 s below it in turn, with a reading every 10 s. */
    private void flap(int from, int to) {
        for (int second = from; second < to; second += 10) {
            put(second, (second - from) % 80 < 40 ? 90 : 50);
        }
    }

    private List<Notification> sent() {
        return fixture.notifications.stream()
                .filter(one -> one.state() == NotificationState.PENDING)
                .toList();
    }

    private List<String> changes() {
        return sent().stream().map(one -> one.change().name()).toList();
    }

    private Alert alert() {
        return fixture.alert("memory_usage");
    }

    @Test
    void alertThatFlapsForAnHourIsNotifiedAFewTimes() {
        flap(0, 3600);
        assertThat(changes()).containsExactly("FIRED", "RESOLVED", "FIRED", "RESOLVED", "FIRED", "RESOLVED", "FIRED");
        Notification last = sent().get(6);
        assertThat(last.detail())
                .isEqualTo("memory high (flapping, 39 %: no further notifications until its state is stable)");
        assertThat(alert().suppression().text()).isEqualTo("flapping, 99 %");
        assertThat(fixture.notifications.stream().filter(one -> one.state() == NotificationState.SKIPPED))
                .hasSize(41)
                .allSatisfy(one -> assertThat(one.stateDetail()).startsWith("suppressed: flapping, "));
        // calm for 15 minutes after the quiet time
        for (int second = 3600; second < 4470; second += 10) {
            put(second, 50);
        }
        assertThat(alert().state()).isEqualTo(AlertState.FIRING);
        put(4470, 50);
        assertThat(changes()).hasSize(8).endsWith("RESOLVED");
        assertThat(sent().get(7).alert().resolution().because()).isEqualTo("back to normal for 15m10s");
    }

    @Test
    void outageWithinAFlappingPeriodIsNotified() {
        flap(0, 960);
        int before = sent().size();
        for (int second = 960; second < 1300; second += 10) {
            put(second, 90);
        }
        assertThat(changes().subList(before, changes().size())).containsExactly("FIRED");
        assertThat(sent().get(before).createdAt()).isEqualTo(MonitorFixture.at(960 + 150));
        assertThat(alert().suppression()).isNull();
        put(1300, 50);
        fixture.advance(1320);
        assertThat(changes()).endsWith("FIRED", "RESOLVED");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void outageAfterALastingNormalPhaseEndsTheAcknowledgement(boolean restarts) {
        flap(0, 800);
        fixture.acknowledge(800, alert().id(), null);
        flap(800, 1200);
        int before = sent().size();
        assertThat(changes()).endsWith("FIRED", "ACKNOWLEDGED");
        if (restarts) {
            fixture.restart(1400);
        }
        fixture.advance(1459);
        assertThat(sent()).hasSize(before);
        put(1460, 90);
        assertThat(alert().state()).isEqualTo(AlertState.FIRING);
        assertThat(alert().suppression()).isNull();
        assertThat(sent().subList(before, sent().size()))
                .extracting(Notification::detail)
                .containsExactly("memory high (the acknowledgement by ann has ended: readings were normal for 5m)");
        // should it go on flapping, that is known again at once
        flap(1460, 2100);
        assertThat(changes().subList(before, changes().size())).containsExactly("FIRED", "RESOLVED", "FIRED");
    }

    @ParameterizedTest
    @CsvSource({"40, 299, ACKNOWLEDGED", "40, 300, FIRING", "120, 359, ACKNOWLEDGED", "120, 360, FIRING"})
    void normalPhaseLastsAfterThreeTimesTheLongestAndFiveMinutes(int longest, int last, AlertState state) {
        flap(0, 800);
        fixture.acknowledge(800, alert().id(), null);
        put(760 + longest, 90);
        put(900, 50);
        put(900 + last, 90);
        assertThat(alert().state()).isEqualTo(state);
    }

    @ParameterizedTest
    @CsvSource({"20, 820, ACK_EXPIRED", "60, 880, FIRED"})
    void endOfAnAcknowledgementIsNotifiedOnceWhileTheProblemIsThere(int lasts, int notifiedAt, String change) {
        flap(0, 800);
        fixture.acknowledge(800, alert().id(), lasts + "s");
        flap(800, 1200);
        assertThat(changes()).endsWith("ACKNOWLEDGED", change);
        assertThat(sent().get(sent().size() - 1).createdAt()).isEqualTo(MonitorFixture.at(notifiedAt));
    }

    @Test
    void higherSeverityThanBeforeIsNotifiedAtOnce() {
        flap(0, 800);
        int before = sent().size();
        put(800, 99);
        assertThat(changes().subList(before, changes().size())).containsExactly("RAISED");
        assertThat(alert().severity()).isEqualTo(Severity.CRITICAL);
        put(840, 50);
        put(880, 99);
        assertThat(sent()).hasSize(before + 1);
    }

    @Test
    void restartContinuesTheHistory() {
        flap(0, 160);
        fixture.restart(155);
        flap(160, 320);
        assertThat(changes()).hasSize(7);
        assertThat(alert().suppression().text()).isEqualTo("flapping, 44 %");
        fixture.restart(320);
        flap(320, 800);
        assertThat(changes()).hasSize(7);
        assertThat(alert().suppression().since()).isEqualTo(MonitorFixture.at(240));
    }

    @Test
    void restartLongAfterTheLastChangeResolvesAnAlertThatFlapped() {
        flap(0, 3600);
        fixture.restart(5100);
        assertThat(fixture.isOpen("memory_usage")).isFalse();
        put(5110, 90);
        assertThat(changes()).endsWith("RESOLVED", "FIRED");
    }

    @Test
    void silenceOfAnAlertThatFlapsEndsWithOneNotification() {
        flap(0, 320);
        int before = sent().size();
        Silence silence = ModelFixtures.silence(
                "6f1c5c0e-0000-4000-8000-000000000001",
                List.of(LabelMatcher.parse("node=n1")),
                MonitorFixture.at(320),
                MonitorFixture.at(430),
                "ann",
                "",
                MonitorFixture.at(320));
        fixture.silence(320, SilenceIndex.of(List.of(silence)));
        assertThat(alert().suppression().kind()).isEqualTo(Suppression.Kind.SILENCE);
        flap(320, 640);
        assertThat(changes().subList(before, changes().size())).containsExactly("ACKNOWLEDGED", "FIRED");
        assertThat(alert().suppression().kind()).isEqualTo(Suppression.Kind.FLAPPING);
    }

    @Test
    void alertWithAHoldStaysFlappingWhileTheHoldRuns() throws Exception {
        String held = MEMORY.replace("\"memory high\")", "\"memory high\").holdFor(\"10s\")");
        fixture.restart(
                0,
                RuleSet.of(Map.of(
                        "threshold/memory.drl",
                        held,
                        "routing/flap_detection.drl",
                        DETECTION,
                        "routing/log.drl",
                        LOG)));
        flap(0, 640);
        int before = sent().size();
        put(640, 90);
        assertThat(alert().suppression().kind()).isEqualTo(Suppression.Kind.FLAPPING);
        put(650, 90);
        assertThat(alert().suppression().kind()).isEqualTo(Suppression.Kind.FLAPPING);
        assertThat(sent()).hasSize(before);
    }

    @Test
    void removedRuleEndsTheFlapping() throws Exception {
        flap(0, 360);
        int before = sent().size();
        fixture.reload(360, RuleSet.of(Map.of("threshold/memory.drl", MEMORY, "routing/log.drl", LOG)));
        assertThat(alert().suppression()).isNull();
        assertThat(changes().subList(before, changes().size())).containsExactly("FIRED");
        put(400, 50);
        fixture.advance(410);
        assertThat(fixture.alerts()).isEmpty();
    }

    @Test
    void ruleThatDependsOnItsOwnDetectionSettles() throws Exception {
        String circle = DETECTION.replace("state != AlertState.PENDING", "suppression == null");
        fixture.reload(
                0, RuleSet.of(Map.of("threshold/memory.drl", MEMORY, "routing/x.drl", circle, "routing/log.drl", LOG)));
        flap(0, 800);
        assertThat(fixture.isOpen("memory_usage")).isTrue();
    }

    @Test
    void consequenceThatFlapsWaitsForNoOtherCauseOnceItsOwnHasEnded() throws Exception {
        String causes = MonitorFixture.HEADER + """
                rule "node is down"
                when $m : Metric(name == "down", value > 0)
                then insertLogical(Finding.of("node_failure", $m.node()).critical("down")); end
                rule "node is slow"
                when $m : Metric(name == "slow", value > 0)
                then insertLogical(Finding.of("slow", $m.node()).critical("slow").holdFor("2h")); end
                rule "the node explains its alerts"
                when $cause : Alert(alertType in ("node_failure", "slow"), $n : node) $a : Alert(alertType == "memory_usage", node == $n)
                then insertLogical(new Consequence($a.id(), $cause.id())); end
                """;
        fixture.reload(
                0,
                RuleSet.of(Map.of(
                        "threshold/memory.drl",
                        MEMORY,
                        "routing/flap_detection.drl",
                        DETECTION,
                        "routing/log.drl",
                        LOG,
                        "cause/node.drl",
                        causes)));
        flap(0, 240);
        put("down", 240, 1, Duration.ofHours(1));
        put(241, 90);
        assertThat(alert().suppression().text()).isEqualTo("consequence of node_failure n1");
        put("slow", 242, 1, Duration.ofHours(1));
        put("down", 250, 0, Duration.ofHours(1));
        put(251, 90);
        assertThat(fixture.alert("slow").state()).isEqualTo(AlertState.PENDING);
        assertThat(alert().suppression().kind()).isEqualTo(Suppression.Kind.FLAPPING);
        assertThat(changes()).endsWith("FIRED");
        assertThat(sent().get(sent().size() - 1).alert().alertType()).isEqualTo("memory_usage");
    }
}
