package io.tocsin.monitor;

import static io.tocsin.monitor.SampleTelemetry.check;
import static io.tocsin.monitor.SampleTelemetry.head;
import static io.tocsin.monitor.SampleTelemetry.metric;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.tocsin.bus.AlertJson;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.SeriesLimit;
import io.tocsin.evaluate.parse.RuleProblems;
import io.tocsin.evaluate.why.Explanation;
import io.tocsin.evaluate.why.WhyNot;
import io.tocsin.model.CounterStep;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Statistics;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import io.tocsin.model.Total;
import io.tocsin.model.Window;
import io.tocsin.tracking.StoredAlert;
import io.tocsin.tracking.json.StoredAlertJson;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Rules on windows and totals: when their alerts fire and resolve, and what bad input does to them. */
class WindowRulesTest {
    private static final String RULES = RuleTexts.LOG_RECEIVES_ALL + """
            rule "restarts"
            when
                $w : Window(metric == "restarts_per_second", over == "1h", increase > 3)
            then
                insertLogical(Finding.of("restarts", $w).critical("restarts").value($w.increase()));
            end
            rule "checks"
            when
                $w : Window(metric == "health_check", where == "check=db", over == "5m", failures >= 5)
            then
                insertLogical(Finding.of("checks", $w).critical("fails"));
            end
            rule "load"
            when
                $w : Window(metric == "load", over == "10m", mean > 90, coverage > 0.8)
            then
                insertLogical(Finding.of("load", $w).critical("high"));
            end
            rule "errors"
            when
                $e : Total(metric == "http_per_second", where == "code=~\\"5\\\\\\\\d\\\\\\\\d\\"", by == "service", over == "5m",
                           $g : group, $errors : increase)
                Total(metric == "http_per_second", by == "service", over == "5m", group == $g, ratio($errors, increase) > 0.1)
            then
                insertLogical(Finding.of("errors", $e).critical("errors"));
            end
            rule "queue"
            when
                $t : Total(metric == "queue", sum > 1000)
            then
                insertLogical(Finding.of("queue", $t).critical("long").value($t.sum()));
            end
            rule "queue of a user"
            when
                $t : Total(metric == "queue", by == "user", sum > 5000)
            then
                insertLogical(Finding.of("user_queue", $t).critical("long"));
            end
            rule "peers"
            when
                $m : Metric(name == "lag", fresh, $v : value)
                Total(metric == "lag", count >= 3, $v > 2 * mean)
            then
                insertLogical(Finding.of("peers", $m).critical("differs"));
            end
            rule "any"
            when
                exists Total(metric == "any", over == "5m", maximum > 10)
            then
                insertLogical(Finding.ofCluster("any", "default").critical("high"));
            end
            """;

    private static RuleSet rules;
    private static RuleSet otherPeriods;
    private MonitorFixture monitor = new MonitorFixture(rules);
    private final Map<String, Double> counters = new HashMap<>();
    private int second;

    @BeforeAll
    static void compile() throws RuleProblems {
        rules = MonitorFixture.rules(RULES);
        otherPeriods = MonitorFixture.rules(RuleTexts.LOG_RECEIVES_ALL + """
                rule "restarts"
                when
                    $w : Window(metric == "restarts_per_second", over == "2h", increase > 3)
                    Window(metric == "restarts_per_second", over == "10m", key == $w.key, count > 0)
                then
                    insertLogical(Finding.of("restarts", $w).critical("restarts"));
                end
                """);
    }

    @AfterEach
    void close() {
        assertThat(monitor.monitor().session().quarantined()).isEmpty();
        monitor.close();
    }

    @AfterAll
    static void discard() {
        rules.close();
        otherPeriods.close();
    }

    /** Sends a batch every 15 seconds. */
    private void report(int seconds, Supplier<List<Telemetry>> batch) {
        for (int end = second + seconds; second < end; ) {
            second += 15;
            monitor.put(second, batch.get());
        }
    }

    private void silence(int seconds) {
        second += seconds;
        monitor.advance(second);
    }

    /** The reading that a scrape makes of a counter that has grown. */
    private Metric grown(Head head, String name, double by) {
        String key = new Metric(head, name, 0).key();
        double from = counters.getOrDefault(key, 0.0);
        counters.put(key, from + by);
        return new Metric(head, name, by / 15, CounterStep.of(from, from + by, false));
    }

    private List<Telemetry> restarts(double by) {
        return List.of(grown(head("n1", second), "restarts_per_second", by));
    }

    private Metric requests(String pod, String code, double by) {
        return grown(head(pod, second).labelled(Map.of("service", "api", "code", code)), "http_per_second", by);
    }

    private List<Telemetry> queues(double value, String... nodes) {
        return List.of(nodes).stream()
                .<Telemetry>map(node -> metric(node, "queue", second, value))
                .toList();
    }

    private Telemetry gone(String node) {
        return new SystemState(head(node, second), SystemState.NODE_GONE, Map.of());
    }

    private <T> List<T> facts(Class<T> type) {
        return monitor.monitor().session().lookup().facts(List.of(type), Integer.MAX_VALUE).stream()
                .map(type::cast)
                .toList();
    }

    private Window window() {
        assertThat(facts(Window.class)).hasSize(1);
        return facts(Window.class).get(0);
    }

    private Map<String, Total> totals(Function<Total, String> by) {
        Map<String, Total> totals = new HashMap<>();
        facts(Total.class).forEach(total -> totals.put(by.apply(total), total));
        return totals;
    }

    @Test
    void eventResolvesItsAlertWhenItLeavesThePeriod() {
        report(105, () -> restarts(0));
        report(15, () -> restarts(4));
        report(3585, () -> restarts(0));
        assertThat(monitor.alert("restarts").subject()).isEqualTo("n1/restarts_per_second");
        assertThat(monitor.alert("restarts").symptom().value()).isEqualTo(4);

        silence(16);
        assertThat(monitor.kinds("restarts")).containsExactly("FIRED", "RESOLVED");
    }

    @Test
    void eventThatWasOverLeavesAlsoWhileItsSeriesIsSilent() {
        report(120, () -> restarts(second == 120 ? 4 : 0));
        silence(3599);
        assertThat(monitor.alert("restarts").stale()).isTrue();
        silence(2);
        assertThat(monitor.isOpen("restarts")).isFalse();
        assertThat(facts(Window.class)).isEmpty();
    }

    @Test
    void failuresThatWentOnUntilTheSilenceKeepTheirCriticalAlertForMoreThanADay() {
        report(90, () -> List.of(check("n1", "db", second, false), check("n1", "web", second, false)));
        assertThat(window().failureShare()).isEqualTo(1);
        silence(3600);
        assertThat(monitor.alert("checks").stale()).isTrue();
        silence(24 * 3600);
        assertThat(monitor.isOpen("checks")).isTrue();
        report(600, () -> List.of(check("n1", "db", second, true), check("n1", "web", second, true)));
        assertThat(monitor.isOpen("checks")).isFalse();
    }

    @Test
    void fiveFailuresInFiveMinutesDoNotFlapAtOneCheckAMinute() {
        for (second = 0; second <= 1800; second += 60) {
            monitor.put(
                    second,
                    check("n1", "db", second, false).with(head("n1", second).lasting(Duration.ofMinutes(3))));
            assertThat(window().failures()).isEqualTo(Math.min(5, second / 60 + 1));
        }
        assertThat(monitor.kinds("checks")).containsExactly("FIRED");
        silence(600);
        assertThat(monitor.isOpen("checks")).isTrue();
    }

    @Test
    void gapLowersTheCoverageAndResolvesNothing() {
        report(450, () -> List.of(metric("n1", "load", second, 95)));
        assertThat(monitor.isOpen("load")).isFalse();
        report(300, () -> List.of(metric("n1", "load", second, 95)));
        assertThat(window().coverage()).isEqualTo(1);

        silence(300);
        report(15, () -> List.of(metric("n1", "load", second, 95)));
        assertThat(window().mean()).isEqualTo(95);
        assertThat(window().coverage()).isCloseTo(0.5, within(0.04));
        report(600, () -> List.of(metric("n1", "load", second, 95)));
        assertThat(monitor.kinds("load")).containsOnlyOnce("FIRED").doesNotContain("RESOLVED");

        report(60, () -> List.of(metric("n1", "load", second, 0)));
        assertThat(monitor.isOpen("load")).isFalse();
    }

    @Test
    void increaseSurvivesTwoResets() {
        for (double value : new double[] {100, 110, 2, 9, 1, 4}) {
            report(15, () -> List.of(metric("n1", "load", second, value)));
        }
        assertThat(window().increase()).isEqualTo(10 + 2 + 7 + 1 + 3);
        assertThat(window().changes()).isEqualTo(5);
        assertThat(window().previous()).isEqualTo(1);
    }

    @Test
    void counterThatComesBackLowerWasResetThoughItHasOvertakenItsLastValue() {
        report(15, () -> restartsRead(4, 5, 15));
        silence(30);
        report(15, () -> restartsRead(2, 20, 15));
        assertThat(window().increase()).isEqualTo(1 + 20);
    }

    @Test
    void stepsThatOverlapOrAreRepeatedShowNoReset() {
        report(15, () -> restartsRead(0, 1, 15));
        report(15, () -> restartsRead(0, 2, 30));
        report(15, () -> restartsRead(0, 2, 30));
        assertThat(window().increase()).isEqualTo(2);
    }

    private List<Telemetry> restartsRead(double from, double to, int seconds) {
        return List.of(new Metric(
                head("n1", second), "restarts_per_second", (to - from) / seconds, CounterStep.of(from, to, false)));
    }

    @Test
    void lostRepeatedAndLateReadingsLeaveTheIncreaseExact() {
        report(15, () -> restarts(1));
        List<Telemetry> late = restarts(1);
        second += 15;
        restarts(1);
        second += 15;
        List<Telemetry> newest = restarts(1);
        monitor.put(second, newest);
        for (List<Telemetry> again : List.of(newest, late, newest)) {
            Metric one = (Metric) again.get(0);
            monitor.put(++second, one.with(one.head().withTimes(one.timestamp(), MonitorFixture.at(second))));
        }
        assertThat(window().increase()).isEqualTo(4);
        assertThat(window().count()).isEqualTo(2);
    }

    @Test
    void increaseOverALongGapCountsWithThePeriodsShare() {
        report(15, () -> List.of(metric("n1", "load", second, 0)));
        silence(5985);
        report(15, () -> List.of(metric("n1", "load", second, 1000)));
        assertThat(window().increase()).isEqualTo(100);
    }

    @Test
    void errorRatioCarriesItsGroupAndNamesItsContributors() {
        report(60, () -> List.of(requests("p1", "200", 100), requests("p1", "500", 5), requests("p2", "503", 20)));
        assertThat(monitor.alert("errors").subject()).isEqualTo("http_per_second{service=api}");
        assertThat(monitor.alert("errors").labels()).isEqualTo(Map.of("service", "api"));

        StoredAlert life = monitor.life(monitor.alert("errors").id());
        Total errors = (Total) life.because().get(0).facts().get(0);
        assertThat(errors.contributors().keySet())
                .containsExactly(
                        "p2/http_per_second{code=503, service=api}", "p1/http_per_second{code=500, service=api}");
        JsonObject shown = AlertJson.fact(errors);
        assertThat(shown.getString("type")).as("as earlier releases read it").isEqualTo("value");
        assertThat(shown.getString("text")).contains("increase 25; most from p2/");
        StoredAlertJson json = new StoredAlertJson();
        assertThat(json.because(json.because(life.because()))).isEqualTo(life.because());
    }

    @Test
    void errorsOfAReplacedPodLeaveWhileOtherRequestsGoOn() {
        report(60, () -> List.of(requests("p1", "200", 50), requests("p1", "500", 500)));
        report(285, () -> List.of(requests("p2", "200", 100)));
        assertThat(monitor.alert("errors").stale()).isFalse();
        report(30, () -> List.of(requests("p2", "200", 100)));
        assertThat(monitor.kinds("errors")).containsExactly("FIRED", "RESOLVED");
    }

    @Test
    void errorRatioOutlastsAnOutageOfAllItsSeriesThoughAHealthyPodIsBackFirst() {
        report(60, () -> List.of(requests("p1", "200", 50), requests("p2", "500", 50)));
        silence(1800);
        report(30, () -> List.of(requests("p1", "200", 50)));
        report(120, () -> List.of(requests("p1", "200", 50), requests("p2", "500", 50)));
        assertThat(monitor.kinds("errors")).containsOnlyOnce("FIRED").doesNotContain("RESOLVED");
    }

    @Test
    void podThatIsReplacedEveryMinuteLeavesItsPastAndNoState() {
        SeriesLimit few = new SeriesLimit(6);
        monitor.close();
        monitor = new MonitorFixture(rules, few);
        for (int pod = 0; pod < 20; pod++) {
            String name = "p" + pod;
            report(60, () -> List.of(requests(name, "200", 10), metric(name, "load", second, 1)));
            monitor.put(second, gone(name));
        }
        assertThat(monitor.kinds("window_limit")).isEmpty();
        assertThat(facts(Window.class)).isEmpty();
        assertThat(totals(Total::where).get("").increase()).isEqualTo(20 * 10);
        assertThat(totals(Total::where).get("").contributors()).hasSize(5);

        silence(302);
        assertThat(facts(Total.class)).isEmpty();
        assertThat(IntStream.range(0, 6).allMatch(i -> few.acquire())).isTrue();
    }

    @Test
    void omittedByMeansNoneAndNotAny() {
        monitor.put(1, new Metric(head("n1", 1).labelled(Map.of("user", "ann")), "queue", 2000));
        assertThat(facts(Total.class)).hasSize(2);
        assertThat(monitor.alerts()).extracting(alert -> alert.subject()).containsExactly("queue");
    }

    @Test
    void presentTotalResolvesWhenOneSeriesDropsOutAndNotWhenAllDo() {
        report(30, () -> queues(400, "p1", "p2", "p3"));
        report(15, () -> queues(400, "p1", "p2"));
        silence(600);
        assertThat(monitor.alert("queue").stale()).isTrue();
        report(15, () -> queues(400, "p1"));
        monitor.restart(++second);
        report(15, () -> queues(400, "p1"));
        report(30, () -> queues(400, "p1", "p2", "p3"));
        assertThat(monitor.kinds("queue")).containsOnlyOnce("FIRED").doesNotContain("RESOLVED");

        report(75, () -> queues(400, "p1", "p2"));
        assertThat(monitor.isOpen("queue")).isFalse();
    }

    @Test
    void alertEndsWithTheLastSeriesOfItsTotal() {
        report(15, () -> queues(2000, "p1"));
        silence(600);
        monitor.put(second, gone("p1"));
        assertThat(monitor.isOpen("queue")).isFalse();
    }

    @Test
    void alertOnARatioEndsOnceTheReadingsOfARemovedTargetHaveLeftThePeriod() {
        report(
                300,
                () -> List.of(requests("p1", "200", 50), requests("p1", "500", 50), metric("p1", "other", second, 1)));
        assertThat(monitor.isOpen("errors")).isTrue();
        monitor.put(
                second,
                new SystemState(
                        head("p1", second).labelled(Map.of("service", "api")), SystemState.SERIES_GONE, Map.of()));
        report(345, () -> List.of(metric("p1", "other", second, 1)));
        assertThat(monitor.isOpen("errors")).isFalse();
    }

    @Test
    void nodeDiffersFromItsPeers() {
        monitor.put(1, metric("n1", "lag", 1, 1), metric("n2", "lag", 1, 1), metric("n3", "lag", 1, 9));
        assertThat(monitor.alert("peers").node()).isEqualTo("n3");
        monitor.put(2, metric("n1", "lag", 2, 9));
        assertThat(monitor.isOpen("peers")).isFalse();
    }

    @Test
    void totalInsideExistsWaitsForItsSeries() {
        report(15, () -> List.of(metric("n1", "any", second, 20)));
        silence(900);
        assertThat(monitor.isOpen("any")).isTrue();
        report(90, () -> List.of(metric("n1", "any", second, 0)));
        assertThat(monitor.isOpen("any")).isFalse();
    }

    @Test
    void staleAlertThatAPersonResolvesStaysResolved() {
        report(15, () -> restarts(4));
        silence(120);
        monitor.resolve(second, monitor.alert("restarts").id());
        silence(600);
        assertThat(monitor.isOpen("restarts")).isFalse();
    }

    @Test
    void reloadKeepsAllAndAChangedPeriodBeginsWithWhatFits() {
        report(1800, () -> restarts(second == 60 || second == 1800 ? 2 : 0));
        monitor.put(second, queues(2000, "p1"));
        List<Statistics> before = facts(Statistics.class);
        monitor.reload(second, rules);
        assertThat(facts(Statistics.class)).containsExactlyInAnyOrderElementsOf(before);

        monitor.reload(second, otherPeriods);
        report(15, () -> restarts(1));
        Map<String, Double> increases = new HashMap<>();
        facts(Window.class).forEach(window -> increases.put(window.over(), window.increase()));
        assertThat(increases).isEqualTo(Map.of("2h", 5.0, "10m", 3.0));
        assertThat(monitor.kinds("restarts")).containsOnlyOnce("FIRED").doesNotContain("RESOLVED");

        monitor.reload(second, rules);
        assertThat(monitor.isOpen("queue")).isTrue();
    }

    @Test
    void labelWithTooManyValuesIsReportedAndOtherTotalsGoOn() {
        List<Telemetry> batch = new ArrayList<>();
        for (int user = 0; user < 10_050; user++) {
            batch.add(new Metric(head("n" + user / 50, 1).labelled(Map.of("user", "u" + user)), "queue", 1));
        }
        monitor.put(1, batch);
        assertThat(facts(Total.class)).hasSize(10_001);
        assertThat(monitor.alert("queue").symptom().value()).isEqualTo(10_050);
        assertThat(monitor.alert("window_limit").message())
                .startsWith("the total of queue by user leaves series out: it has 10000 groups already");

        monitor.restart(2);
        monitor.put(3, metric("n1", "other", 3, 1));
        assertThat(monitor.isOpen("window_limit")).isTrue();
        monitor.put(70, metric("n1", "other", 70, 1));
        assertThat(monitor.isOpen("window_limit")).isFalse();
    }

    @Test
    void countersThatAVaryingLabelNoLongerTellsApartAddUpTheirOwnIncreases() {
        for (int request = 0; request < 1200; request++) {
            second = request / 10;
            Head head = head("p1", second).labelled(Map.of("service", "api", "id", "r" + request));
            double from = request * 37 % 1000;
            monitor.put(second, new Metric(head, "http_per_second", 1, CounterStep.of(from, from + 1, false)));
        }
        assertThat(monitor.isOpen("label_varies")).isTrue();
        assertThat(totals(Total::where).get("").increase())
                .as("with the one reading that is evaluated again without the label")
                .isEqualTo(1200 + 1);
    }

    @Test
    void windowsCountAsSeries() {
        monitor.close();
        monitor = new MonitorFixture(rules, 3);
        monitor.put(1, metric("n1", "load", 1, 1), metric("n2", "load", 1, 1));
        assertThat(monitor.alert("window_limit").subject()).isEqualTo("window of load over 10m");
    }

    @Test
    void whyNotComparesTheTotalThatThePatternNames() {
        monitor.put(1, new Metric(head("n1", 1).labelled(Map.of("user", "ann")), "queue", 900));
        WhyNot whyNot = rules.whyNot("queue");
        Explanation explanation =
                whyNot.explain(monitor.monitor().session().lookup().facts(whyNot.factTypes(), 100), null);
        assertThat(explanation.attempts()).hasSize(1);
        assertThat(explanation
                        .attempts()
                        .get(0)
                        .firstFailure()
                        .examples()
                        .get(0)
                        .checks())
                .filteredOn(check -> !check.holds())
                .extracting(check -> check.text() + ": " + check.describe())
                .containsExactly("sum > 1000: is 900, 100 short");
    }
}
