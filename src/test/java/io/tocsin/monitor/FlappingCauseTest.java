package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Posting;
import io.tocsin.model.Severity;
import io.tocsin.model.Telemetry;
import io.tocsin.oncall.Recipients;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.tracking.NotificationState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What a flapping cause hides. A switch is down in the first 90 seconds of every 200, and flaps by second 1000. It fires 20 seconds into an
 * outage, and a steady alert would resolve 20 seconds after it. Readings come every 10 seconds.
 */
class FlappingCauseTest extends SharedRulesFixture {
    private static final String RULES = MonitorFixture.HEADER + """
            rule "switch"
            when $m : Metric(name == "switch", value > 0)
            then insertLogical(Finding.of("switch", $m.node()).critical("down")
                .holdFor($m.value() == 1 ? "20s" : "12h").quietFor("20s")); end
            rule "node"
            when $m : Metric(name == "node", value > 0)
            then insertLogical(Finding.of("node", $m.node()).critical("down").quietFor("10m")); end
            rule "others"
            when $m : Metric(name in ("raid", "app"), value > 0)
            then insertLogical(Finding.of($m.name(), $m).critical("broken").quietFor("0s")); end
            rule "sent"
            when $e : ExternalAlert()
            then insertLogical(Finding.of($e.alertType(), $e).critical("sent")); end
            rule "flapping"
            when $a : Alert(state != AlertState.PENDING)
            then insertLogical(new FlapDetection($a.id(), 30, 25)); end
            rule "the switch explains all" @notify_affected
            when $cause : Alert(alertType == "switch", $c : cluster) $a : Alert(cluster == $c)
            then insertLogical(new Consequence($a.id(), $cause.id())); end
            rule "a node explains its RAID" @notify_affected
            when $cause : Alert(alertType == "node", $n : node) $a : Alert(alertType == "raid", node == $n)
            then insertLogical(new Consequence($a.id(), $cause.id())); end
            """;

    private static final String TABLE = """
            type,receivers,escalate
            switch,network,never
            *,db,ann after 10m
            """;

    private int second;

    @Override
    public RuleSet rules() throws Exception {
        return RuleSet.of(Map.of("site/all.drl", RULES, "routing/teams.csv", TABLE));
    }

    @BeforeEach
    void beginToFlap() {
        fixture.configure(new Recipients(Set.of("network", "db", "ann")), 0);
        second = 0;
        play(1000, now -> List.of());
        assertThat(fixture.life(fixture.alert("switch").id())
                        .tracking()
                        .history()
                        .flaps())
                .isTrue();
        fixture.notifications.clear();
    }

    private static boolean isDown(int second) {
        return second % 200 < 90;
    }

    private Head head(String node, int ttl) {
        return Head.of("default", node, at(second), Duration.ofSeconds(ttl));
    }

    private Metric metric(String node, String name, boolean bad) {
        return new Metric(head(node, 60), name, bad ? 1 : 0);
    }

    private void play(int until, IntFunction<List<? extends Telemetry>> more) {
        for (; second < until; second += 10) {
            List<Telemetry> batch = new ArrayList<>(more.apply(second));
            batch.add(metric("sw", "switch", isDown(second)));
            fixture.put(second, batch);
        }
    }

    private List<Telemetry> brokenRaid(int now) {
        return List.of(metric("n1", "raid", now >= 1040));
    }

    /** Such as {@code 1110 db FIRED}. */
    private List<String> sent(String type) {
        return fixture.notifications.stream()
                .filter(one -> one.state() == NotificationState.PENDING)
                .filter(one -> one.alert().alertType().equals(type))
                .map(one -> Duration.between(at(0), one.createdAt()).toSeconds() + " " + one.receiver() + " "
                        + one.change())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"firing", "acknowledged", "silenced"})
    void separateFaultIsNotifiedOnceAndEscalates(String cause) {
        if (cause.equals("acknowledged")) {
            fixture.acknowledge(second, fixture.alert("switch").id(), null);
        } else if (cause.equals("silenced")) {
            List<LabelMatcher> matchers = List.of(LabelMatcher.parse("alertname=switch"));
            fixture.silence(
                    second,
                    SilenceIndex.of(List.of(ModelFixtures.silence("s", matchers, at(0), at(9000), "bob", "", at(0)))));
        }
        play(1100, this::brokenRaid);
        assertThat(fixture.alert("raid").suppression().text()).isEqualTo("consequence of switch sw");

        play(3000, this::brokenRaid);
        assertThat(sent("raid")).containsExactly("1110 db FIRED", "1710 ann ESCALATED");
    }

    @ParameterizedTest
    @ValueSource(ints = {1060, 1100, 1150, 1210, 1250})
    void restartChangesNothing(int restartAt) {
        play(restartAt, this::brokenRaid);
        fixture.restart(second - 5);
        play(2000, this::brokenRaid);
        assertThat(sent("raid")).containsExactly("1110 db FIRED", "1710 ann ESCALATED");
    }

    @Test
    void faultThatBeginsInANormalPhaseIsNotifiedAtOnce() {
        play(2000, now -> List.of(metric("n1", "raid", now >= 1150)));
        assertThat(sent("raid")).containsExactly("1150 db FIRED", "1750 ann ESCALATED");
    }

    @Slow
    @Test
    void ofThreeHundredConsequencesOnlyTheOneThatStaysIsNotified() {
        play(
                2000,
                now -> IntStream.range(0, 300)
                        .mapToObj(n -> metric("n" + n, n == 0 ? "raid" : "app", n == 0 || isDown(now)))
                        .toList());
        assertThat(sent("app")).isEmpty();
        assertThat(sent("raid")).containsExactly("1110 db FIRED", "1710 ann ESCALATED");
    }

    @Test
    void readingFromTheTimeOfTheOutageConfirmsNothing() {
        play(1140, now -> now == 1040 ? List.of(new Metric(head("n1", 600), "raid", 1)) : List.of());
        assertThat(fixture.alert("raid").suppression().text())
                .isEqualTo("consequence of switch sw until 2026-01-01T00:21:50Z");

        play(1400, now -> now == 1240 || now == 1350 ? List.of(new Metric(head("n1", 600), "raid", 1)) : List.of());
        assertThat(sent("raid")).containsExactly("1350 db FIRED");
    }

    @Test
    void faultWithoutAReadingIsNotifiedAsUnconfirmed() {
        play(1200, now -> now == 1080 ? List.of(new Metric(head("n1", 150), "raid", 1)) : List.of());
        assertThat(sent("raid")).containsExactly("1160 db FIRED");
        assertThat(fixture.transitions("raid"))
                .anySatisfy(one -> assertThat(one.detail()).contains("the alert is unconfirmed"));
    }

    /** The alert begins during the outage, or only after it because Prometheus is late. */
    @ParameterizedTest
    @ValueSource(ints = {1040, 1120})
    void prometheusGetsItsExtraMinute(int from) {
        Posting posting = ModelFixtures.posting(at(from), true, List.of(new Posting.Sender("one", false, false)));
        IntFunction<List<? extends Telemetry>> repeated = now -> now < from
                ? List.of()
                : List.of(new ExternalAlert(
                        head("n1", 300),
                        "InstanceDown",
                        Severity.CRITICAL,
                        "down",
                        Map.of(),
                        "prometheus",
                        false,
                        posting));
        play(1170, repeated);
        assertThat(sent("InstanceDown")).isEmpty();

        play(1400, repeated);
        assertThat(sent("InstanceDown")).containsExactly("1170 db FIRED");
    }

    @Test
    void alertInTheMiddleOfAChainHidesNothingWhileItsResolveDelayRuns() {
        play(2000, now -> List.of(metric("n1", "node", isDown(now)), metric("n1", "raid", now >= 1040)));
        assertThat(sent("node")).isEmpty();
        assertThat(sent("raid")).containsExactly("1110 db FIRED", "1710 ann ESCALATED");
    }

    @Test
    void findingWithALongHoldDoesNotBringTheCauseBack() {
        play(1150, now -> List.of());
        for (; second < 1300; second += 10) {
            fixture.put(second, new Metric(head("sw", 60), "switch", 2), metric("n1", "raid", second >= 1200));
        }
        assertThat(sent("raid")).containsExactly("1200 db FIRED");
    }

    @Test
    void causeThatStaysDownTakesTheAlertBack() {
        play(1200, this::brokenRaid);
        for (; second < 1700; second += 10) {
            fixture.put(second, metric("sw", "switch", true), metric("n1", "raid", true));
        }
        Alert cause = fixture.alert("switch");
        assertThat(cause.suppression()).isNull();
        assertThat(fixture.alert("raid").suppression().id()).isEqualTo(cause.id());
    }
}
