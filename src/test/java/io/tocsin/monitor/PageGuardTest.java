package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.GroupLink;
import io.tocsin.model.Head;
import io.tocsin.model.Incident;
import io.tocsin.model.Metric;
import io.tocsin.model.ModelFixtures;
import io.tocsin.model.Suppression;
import io.tocsin.silence.SilenceIndex;
import io.tocsin.tracking.Transition;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A default cause rule with a mistake stands in for any mechanism that holds a page back wrongly. */
class PageGuardTest {
    private static final String DEFAULT_TITLE = "alerts about a failed node are consequences of its failure";

    private static final String RULES = MonitorFixture.HEADER + """
            rule "a metric is up"
            when $m : Metric(value > 0)
            then insertLogical(Finding.of($m.name(), $m.node()).critical($m.name() + " is broken").quietFor("0s")); end
            rule "%s"
            when $cause : Alert(alertType == "power", $c : cluster) $a : Alert(alertType in ("raid", "fan"), cluster == $c)
            then insertLogical(new Consequence($a.id(), $cause.id())); end
            rule "Slack gets all but fans"
            when $a : Alert(state != AlertState.PENDING, alertType != "fan")
            then insertLogical(new Route($a.id(), "slack")); end
            """;

    private RuleSet rules;
    private MonitorFixture fixture;

    private void open(String title) throws Exception {
        rules = RuleSet.of(Map.of("cause/node_failure.drl", RULES.formatted(title)));
        fixture = new MonitorFixture(rules);
        send(0, "power", "n1", 1);
        fixture.acknowledge(1, fixture.alert("power").id(), null);
    }

    @AfterEach
    void close() {
        fixture.close();
        rules.close();
    }

    private void send(int second, String name, String node, int value) {
        fixture.put(second, new Metric(Head.of("default", node, at(second), Duration.ofHours(2)), name, value));
    }

    private List<Alert> raids() {
        return fixture.alerts().stream()
                .filter(alert -> alert.alertType().equals("raid"))
                .toList();
    }

    private long releases() {
        return fixture.monitor().counters().guardReleases();
    }

    @Test
    void whatIsHeldBackWithoutAReasonIsOneMessageAfterFiveMinutes() throws Exception {
        open(DEFAULT_TITLE);
        IntStream.rangeClosed(2, 7).forEach(node -> send(10, "raid", "n" + node, 1));
        fixture.advance(309);
        assertThat(raids()).allMatch(Suppression::isConsequence);

        fixture.advance(341);

        assertThat(raids()).hasSize(6).noneMatch(Suppression::isConsequence);
        assertThat(raids())
                .filteredOn(alert -> !GroupLink.of(alert).follows())
                .singleElement()
                .satisfies(leader -> {
                    assertThat(Incident.of(leader).count()).isEqualTo(5);
                    assertThat(fixture.life(leader.id()).tracking().heard()).contains("slack");
                });
        assertThat(raids())
                .filteredOn(alert -> fixture.life(alert.id()).tracking().heard().contains("slack"))
                .hasSize(1);
        assertThat(fixture.transitions("raid"))
                .extracting(Transition::detail)
                .contains("Tocsin held this alert back for 5m without a reason (consequence of power n1)");
        assertThat(releases()).isEqualTo(6);
        assertThat(fixture.alert("page_held_back").message()).contains("and 5 other alerts", "please report it");
    }

    @Test
    void releaseOutlastsARestartAndTakesResponsesAsUsual() throws Exception {
        open(DEFAULT_TITLE);
        send(10, "raid", "n2", 1);
        send(10, "raid", "n3", 1);
        fixture.advance(11, 341, 30);
        fixture.restart(350);
        fixture.acknowledge(
                360,
                raids().stream()
                        .filter(alert -> !GroupLink.of(alert).follows())
                        .findFirst()
                        .orElseThrow()
                        .id(),
                null);
        fixture.advance(1000);

        assertThat(raids()).allMatch(alert -> alert.acknowledged() && alert.suppression() == null);
        assertThat(fixture.isOpen("page_held_back")).isTrue();

        send(1010, "raid", "n2", 0);
        send(1010, "raid", "n3", 0);
        fixture.advance(1100);
        assertThat(fixture.isOpen("page_held_back")).isFalse();
    }

    @Test
    void timeInWhichTocsinDidNotRunDoesNotCount() throws Exception {
        open(DEFAULT_TITLE);
        send(10, "raid", "n2", 1);
        fixture.advance(200);
        fixture.restart(2000);
        fixture.advance(2290);
        assertThat(releases()).isZero();

        fixture.advance(2340);
        assertThat(releases()).isOne();
    }

    @Test
    void alertsOfTheSameNodeSilencedOnesAndThoseForNobodyStayHeldBack() throws Exception {
        open(DEFAULT_TITLE);
        fixture.silence(
                5,
                SilenceIndex.of(List.of(ModelFixtures.silence(
                        "s", List.of(LabelMatcher.parse("node=n2")), at(5), at(7200), "ann", "", at(5)))));
        send(10, "raid", "n1", 1);
        send(10, "raid", "n2", 1);
        send(10, "fan", "n3", 1);
        fixture.advance(30, 3000, 30);

        assertThat(raids()).hasSize(2);
        assertThat(releases()).isZero();
    }

    @Test
    void ruleOfTheSiteIsAReason() throws Exception {
        open("our arrays hang on the power of n1");
        send(10, "raid", "n2", 1);
        fixture.advance(30, 3000, 30);

        assertThat(raids()).singleElement().matches(Suppression::isConsequence);
        assertThat(releases()).isZero();
    }
}
