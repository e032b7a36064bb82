package io.tocsin.monitor;

import static io.tocsin.monitor.MonitorFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.TransientNodeSettings;
import io.tocsin.model.Alert;
import io.tocsin.model.CheckResult;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.model.Severity;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.monitor.port.Command;
import io.tocsin.sources.SeriesEnd;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** A critical alert outlasts {@code stale_after} while its node is silent, whatever kind of fact its rule matches. */
@Slow
class SilentNodeKeepsAlertTest extends SharedRulesFixture {
    private static final int HOUR = 3600;
    private static final int DAY = 24 * HOUR;
    private static final int OVER_A_DAY = DAY + 600;
    private static final String SILENT = "node_silent";
    private static final String NO_NEWS = "no news since stale_after";
    private static final Map<String, String> TARGET = Map.of("job", "node", "team", "db");

    /** Each is a metric, and the type of the alert that it raises when it is 1. */
    private static final List<String> KINDS = List.of("any", "fresh", "window", "total", "count");

    private static final String RULES = """
            rule "any" when $m : Metric(name == "any", value > 0)
            then insertLogical(Finding.of("any", $m).critical("broken").quietFor("30s")); end
            rule "fresh" when $m : Metric(name == "fresh", value > 0, fresh)
            then insertLogical(Finding.of("fresh", $m).critical("broken").quietFor("30s")); end
            rule "window" when $w : Window(metric == "window", over == "1m", minimum > 0)
            then insertLogical(Finding.of("window", $w).critical("broken").quietFor("30s")); end
            rule "total" when $t : Total(metric == "total", by == "node", maximum > 0)
            then insertLogical(Finding.of("total", $t).critical("broken").quietFor("30s")); end
            rule "count" when accumulate(Metric(name == "count", value > 0, fresh); $n : count(); $n > 0)
            then insertLogical(Finding.of("count", "n1").critical("broken").quietFor("30s")); end
            rule "warning" when $m : Metric(name == "warning", value > 0)
            then insertLogical(Finding.of("warning", $m).warning("worn")); end
            rule "vital" when $s : Source(node == "vital", check == null, silent)
            then insertLogical(Finding.of("node_silent", $s).critical("silent")); end
            """;

    private int second;

    @Override
    public RuleSet rules() throws Exception {
        return compile(RULES);
    }

    private static RuleSet compile(String own) throws Exception {
        return RuleSet.of(Map.of(
                "site/own.drl", MonitorFixture.HEADER + own,
                "absence/node_silent.drl", Files.readString(Path.of("rules/absence/node_silent.drl")),
                "cause/node_silent.drl", Files.readString(Path.of("rules/cause/node_silent.drl")),
                "threshold/external.drl", Files.readString(Path.of("rules/threshold/external.drl")),
                "routing/slack.drl", Files.readString(Path.of("rules/routing/slack.drl"))));
    }

    @BeforeEach
    void begin() {
        second = 0;
    }

    private Head head(String node) {
        return Head.of("default", node, at(second), MonitorFixture.TTL).describedBy(TARGET);
    }

    /** Has n1 report its load and another metric every 30 seconds. */
    private void report(int seconds, String metric, double value) {
        for (int end = second + seconds; second < end; second += 30) {
            fixture.put(second, new Metric(head("n1"), "load", 1));
            fixture.put(second, new Metric(head("n1"), metric, value));
        }
    }

    private void pass(int seconds) {
        second += seconds;
        fixture.advance(second);
    }

    private void breakAndFallSilent(String kind) {
        report(120, kind, 1);
        pass(OVER_A_DAY);
        assertKept(kind);
    }

    /** The same after a restart, which restores fewer series than the monitor had. */
    private void breakAndRestart(String kind) {
        breakAndFallSilent(kind);
        fixture.restart(second);
        pass(OVER_A_DAY);
        assertKept(kind);
    }

    private void assertKept(String kind) {
        assertThat(fixture.alerts()).extracting(Alert::alertType).containsExactlyInAnyOrder(kind, SILENT);
        assertThat(fixture.notified(kind)).containsExactly("slack FIRED");
        assertThat(fixture.notified(SILENT)).containsExactly("slack FIRED");
        assertThat(fixture.alert(SILENT).labels()).containsEntry("team", "db");
    }

    private String end(String kind) {
        assertThat(fixture.isOpen(kind)).isFalse();
        return fixture.transitions(kind)
                .get(fixture.transitions(kind).size() - 1)
                .detail();
    }

    private void assertNothingIsLeft() {
        assertThat(fixture.alerts()).isEmpty();
        assertThat(fixture.monitor().session().sources().all()).isEmpty();
        assertThat(fixture.monitor().session().readings()).isEmpty();
    }

    @ParameterizedTest
    @FieldSource("KINDS")
    void readingThatShowsTheRepairEndsIt(String kind) {
        breakAndFallSilent(kind);
        report(300, kind, 0);

        assertThat(end(kind)).startsWith("back to normal");
        assertThat(end(SILENT)).startsWith("back to normal");
    }

    @ParameterizedTest
    @FieldSource("KINDS")
    void outlastsRestartsBeforeAndAfterTheDay(String kind) {
        report(120, kind, 1);
        pass(HOUR);
        fixture.restartWithState(second);
        pass(OVER_A_DAY);
        assertKept(kind);
        fixture.restartWithState(second);
        pass(OVER_A_DAY);
        fixture.restart(second);
        pass(OVER_A_DAY);
        assertKept(kind);

        report(300, kind, 0);
        assertThat(end(kind)).startsWith("back to normal");
    }

    @ParameterizedTest
    @FieldSource("KINDS")
    void outlastsDaysInWhichTocsinWasStopped(String kind) {
        report(120, kind, 1);
        second += OVER_A_DAY;
        fixture.restart(second);
        pass(OVER_A_DAY);

        assertKept(kind);
    }

    @ParameterizedTest
    @FieldSource("KINDS")
    void nodeThatReturnsStillBrokenContinuesTheSameAlert(String kind) {
        breakAndRestart(kind);
        report(600, "load", 1);
        report(600, kind, 1);

        assertThat(fixture.alerts()).extracting(Alert::alertType).containsExactly(kind);
        assertThat(fixture.alert(kind).stale()).isFalse();
        assertThat(fixture.notified(kind)).containsExactly("slack FIRED");
    }

    @ParameterizedTest
    @FieldSource("KINDS")
    void dayCountsFromWhenTheNodeReturnsWithoutTheSeries(String kind) {
        breakAndFallSilent(kind);
        fixture.put(second, new Metric(Head.of("default", "n1", at(second), Duration.ofDays(1)), "load", 1));
        pass(DAY - 120);
        report(60, "load", 1);
        assertThat(fixture.isOpen(kind)).isTrue();
        report(120, "load", 1);

        assertThat(end(kind)).startsWith(NO_NEWS);
        assertThat(fixture.alerts()).isEmpty();
    }

    @ParameterizedTest
    @FieldSource("KINDS")
    void healthySourceThatEndsTheSeriesEndsIt(String kind) {
        breakAndFallSilent(kind);
        report(90, "load", 1);
        Set<String> series = Set.of(new Metric(head("n1"), kind, 1).key());
        fixture.put(second, new SeriesEnd.Named(head("n1"), at(second - 90), series).message());
        report(120, "load", 1);

        assertThat(fixture.alerts()).isEmpty();
    }

    @ParameterizedTest
    @FieldSource("KINDS")
    void forgettingTheNodeEndsIt(String kind) {
        breakAndRestart(kind);
        fixture.monitor().execute(new Command.Forget(null, "n1", "ann", null), at(second));
        pass(60);

        assertNothingIsLeft();
    }

    @ParameterizedTest
    @FieldSource("KINDS")
    void removingItsTargetEndsIt(String kind) {
        report(120, kind, 1);
        for (int hour = 0; hour < 25; hour++) {
            scrapeInVain();
            pass(HOUR);
        }
        fixture.restart(second);
        scrapeInVain();
        pass(600);
        assertThat(fixture.isOpen(kind)).isTrue();

        Head target = Head.of("default", "n1", at(second), null).labelled(TARGET);
        fixture.put(second, new SystemState(target, SystemState.SERIES_GONE, Map.of(SystemState.CHECK, "node")));
        pass(60);
        assertNothingIsLeft();
    }

    private void scrapeInVain() {
        Head head = Head.of("default", "n1", at(second), Duration.ofHours(2)).describedBy(TARGET);
        Map<String, Object> details = Map.of("observer", "tocsin", "node_connection", "none");
        fixture.put(second, new HealthCheck(head, "node", CheckResult.FAIL, 1.0, details, "no route to host"));
    }

    @ParameterizedTest
    @FieldSource("KINDS")
    void resolvingItByHandEndsTheAlertAboutTheSilenceToo(String kind) {
        breakAndFallSilent(kind);
        assertThat(fixture.resolve(second, fixture.alert(kind).id()).reason()).isNull();
        pass(60);

        assertNothingIsLeft();
    }

    @ParameterizedTest
    @FieldSource("KINDS")
    void resolvingTheAlertAboutTheSilenceDoesNotEndIt(String kind) {
        breakAndFallSilent(kind);
        fixture.resolve(second, fixture.alert(SILENT).id());
        pass(OVER_A_DAY);
        fixture.restart(second);
        pass(OVER_A_DAY);

        assertThat(fixture.alerts()).extracting(Alert::alertType).containsExactly(kind);
        assertThat(fixture.notified(SILENT)).containsExactly("slack FIRED", "slack RESOLVED");
    }

    @Test
    void outlastsAReloadButNotTheRemovalOfItsRule() throws Exception {
        KINDS.forEach(kind -> report(90, kind, 1));
        pass(OVER_A_DAY);
        try (RuleSet edited = compile(RULES.replace("worn", "worn out"));
                RuleSet none = compile("")) {
            fixture.reload(second, edited);
            pass(OVER_A_DAY);
            assertThat(fixture.alerts()).extracting(Alert::alertType).containsAll(KINDS);

            fixture.reload(second, none);
            pass(60);
            assertNothingIsLeft();
            fixture.reload(second, rules);
        }
    }

    @Test
    void criticalAlertAboutTheSilenceItselfIsKept() {
        fixture.put(0, new Metric(head("vital"), "load", 1));
        pass(OVER_A_DAY);
        fixture.restart(second);
        pass(OVER_A_DAY);
        assertThat(fixture.notified(SILENT)).containsExactly("slack FIRED");

        fixture.resolve(second, fixture.alert(SILENT).id());
        assertNothingIsLeft();
    }

    @Test
    void dailyReportThatIsStillValidDoesNotMakeADeadNodeCountAsReporting() {
        fixture.put(0, new Metric(Head.of("default", "n1", at(0), Duration.ofHours(30)), "backup", 1));
        report(120, "fresh", 1);
        pass(OVER_A_DAY);
        assertThat(fixture.alerts()).extracting(Alert::alertType).containsExactly("fresh");

        // the node counts as silent only once that report has expired
        pass(OVER_A_DAY);
        assertKept("fresh");
    }

    @Test
    void warningsEndAfterADayAlsoThoseOfOtherSystems() {
        fixture.put(0, new ExternalAlert(head("n1"), "sent", Severity.WARNING, "broken", Map.of(), null, false));
        fixture.put(0, new ExternalAlert(head("n2"), "sent", Severity.WARNING, "broken", Map.of(), null, false));
        report(30, "warning", 1);
        report(30, "any", 1);
        pass(DAY + 60);

        assertThat(end("sent")).startsWith(NO_NEWS);
        assertThat(end("warning")).startsWith(NO_NEWS);
        assertThat(fixture.alerts())
                .extracting(alert -> alert.node() + " " + alert.alertType())
                .containsExactlyInAnyOrder("n1 any", "n1 " + SILENT);
    }

    @Test
    void transientNodeKeepsNothing() {
        fixture.close();
        fixture = new MonitorFixture(rules, new TransientNodeSettings("n*", Map.of(), Duration.ofDays(3)));
        report(120, "any", 1);
        pass(DAY + 60);

        assertThat(end("any")).startsWith(NO_NEWS);
        assertNothingIsLeft();
    }

    @Test
    void manySilentNodesKeepOnlyTheSeriesUnderTheirAlerts() {
        fixture.close();
        fixture = new MonitorFixture(rules, new SeriesLimit(3000));
        fixture.put(second, tenSeriesOfEach("old", 300));
        pass(OVER_A_DAY);
        assertThat(fixture.alerts()).hasSize(600);
        assertThat(fixture.monitor().session().readings()).hasSize(300);

        fixture.put(second, tenSeriesOfEach("new", 270));
        assertThat(fixture.monitor().refused()).isEmpty();
    }

    private List<Telemetry> tenSeriesOfEach(String prefix, int nodes) {
        List<Telemetry> batch = new ArrayList<>();
        for (int node = 0; node < nodes; node++) {
            Head head = head(prefix + node);
            batch.add(new Metric(head, "any", 1));
            IntStream.range(1, 10).forEach(other -> batch.add(new Metric(head, "other" + other, 1)));
        }
        return batch;
    }
}
