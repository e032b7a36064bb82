package io.tocsin.cli.rules.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.tocsin.evaluate.RuleReview;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.scenario.ScenarioFault;
import io.tocsin.scenario.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The key {@code scraped}, as the command {@code test} plays it. */
class ScrapedSamplesTest {
    private static final String OWN = "rules/site/own.scenario.yaml";
    private static final String MAPPING = "config/exporters/shop.yaml";
    private static final String MEMORY = """
            cases:
            - name: the mapping of node_exporter applies
              scraped:
                node_memory_MemTotal_bytes{node=n1}: 8e9
                node_memory_MemAvailable_bytes{instance=n1:8080}: 8e8
              timeline: [{at: 0s, expect: {alerts: [{alert_type: memory_usage_high, node: n1, value: 90}]}}]
            """;

    private final TestCommandFixture console = new TestCommandFixture();

    @TempDir
    Path site;

    @BeforeEach
    void writeRules() throws IOException {
        write("rules/site/own.csv", """
                metric,node,direction,limit,clear,hold,severity,runbook,window
                up,*,equals,0,,,warning,none: a test
                health_check,*,max,0,,,warning,none: a test,failures over 5m
                wait_seconds_count,*,max,100,,,warning,none: a test
                wait_seconds_count_per_second,*,max,1,,,warning,none: a test
                latency_avg,*,max,400,,,warning,none: a test
                memory_usage,*,max,85,,,warning,none: a test
                work_failed,*,max,0,,,warning,none: a test
                queue,*,max,5,,,warning,none: a test
                """);
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(site.resolve(file).getParent());
        Files.writeString(site.resolve(file), text);
    }

    private void exitsWith(int code, String file, String scenario) throws Exception {
        write(file, scenario);
        assertThat(console.run(TestCommandFixture.wanted(site.resolve("rules"), site.resolve(file))))
                .as("%s", console.out())
                .isEqualTo(code);
    }

    @Test
    void samplesBecomeWhatAScrapeGives() throws Exception {
        exitsWith(0, OWN, MEMORY + """
                - name: up is a check and no metric, and a target that is down has no page
                  scraped:
                    up{node=n1, job=shop}: 1 0
                    queue{node=n1, job=shop}: 0 9
                  timeline: [{at: 1m, expect: {alerts: [{alert_type: health_check_failures_high}]}}]
                - name: under series, up is still a metric
                  series: {"up{node=n1}": 0}
                  scraped: {"queue{node=n2}": 9}
                  timeline: [{at: 0s, expect: {alerts: [{alert_type: up_equals}, {alert_type: queue_high}]}}]
                - name: the count of a histogram is a rate, which needs two scrapes after a restart
                  types: {wait_seconds: histogram}
                  scraped: {"wait_seconds_count{node=n1}": 500+120x2}
                  timeline:
                  - {at: 30s, restart: true}
                  - {at: 1m, expect: {alerts: []}}
                  - {at: 2m, expect: {alerts: [{alert_type: wait_seconds_count_per_second_high, value: 2}]}}
                - name: a series has the labels of its target, and ends when three pages have lacked it
                  scraped:
                    up{node=n1, team=db}: 1x5
                    other{node=n1}: 1x5
                    'queue{node=n1, name="a \\"b\\""}': 9 stale
                  timeline:
                  - {at: 2m, expect: {alerts: [{labels: {team: db, job: app, instance: "n1:8080", name: a "b"}}]}}
                  - {at: 3m, expect: {alerts: [{state: resolved}]}}
                """);
    }

    @Test
    void rowOnUpIsWarnedOfAndTheAdvisedFormsFire() throws Exception {
        assertThat(RuleReview.of(site.resolve("rules"), false).problems())
                .singleElement()
                .matches(RuleProblem::warning)
                .asString()
                .contains(
                        "own.csv:2",
                        "health_check with the labels job=JOB, the window \"failures over 1m\", max and the limit 0");
        write("rules/site/own.csv", """
                metric,node,direction,limit,clear,hold,severity,runbook,window,labels,alert
                health_check,*,max,0,,,warning,none: a test,failures over 1m,job=shop,row
                """);
        write("rules/site/own.drl", """
                import io.tocsin.model.*;
                rule "down"
                when $c : HealthCheck(labels["job"] == "shop", result != CheckResult.PASS)
                then insertLogical(Finding.of("down", $c).warning("down"));
                end
                rule "few"
                when $t : Total(metric == "health_check", where == "job=shop", sum < 2)
                then insertLogical(Finding.of("few", $t).warning("few"));
                end
                """);
        exitsWith(0, OWN, """
                cases:
                - name: one of two targets on a node is down for a while
                  scraped:
                    up{instance=n1:81, job=shop}: 1 0x3 1x2
                    up{instance=n1:82, job=shop}: 1x7
                  timeline:
                  - {at: 0s, expect: {alerts: []}}
                  - {at: 1m, expect: {alerts: [{alert_type: row}, {alert_type: down}, {alert_type: few}]}}
                  - {at: 4m, expect: {alerts: []}}
                  - {at: 7m, expect: {alerts: [{state: resolved}, {state: resolved}, {state: resolved}]}}
                """);
    }

    @Test
    void ownScenarioUsesTheSitesMappingsAndNeedsNoSecrets() throws Exception {
        write("config/tocsin.yaml", """
                receivers: {slack: {type: slack, url_file: missing}}
                collect: {mapping: {names: {10.0.0.5: web1}}}
                """);
        write(MAPPING, "work: {orders: {succeeded: sold_total, failed: lost_total}}");
        exitsWith(0, OWN, """
                cases:
                - name: failed work
                  scraped: {"lost_total{instance=10.0.0.5:9500}": 0 60}
                  timeline: [{at: 1m, expect: {alerts: [{alert_type: work_failed_high, node: web1, value: 1}]}}]
                """);
    }

    @ParameterizedTest
    @CsvSource({
        "wait_seconds_count, wait_seconds_count_high",
        "w*_count, wait_seconds_count_high",
        "wait_*, wait_seconds_count_per_second_high"
    })
    void countThatIsListedAsAGaugeIsOneAndItsHistogramKeepsItsLatency(String listed, String alert) throws Exception {
        write(MAPPING, "gauges: [" + listed + "]");
        exitsWith(0, OWN, """
                cases:
                - name: a count
                  types: {wait_seconds: histogram}
                  scraped: {"wait_seconds_count{node=n1}": 500 620, "wait_seconds_sum{node=n1}": 0 60}
                  timeline: [{at: 1m, expect: {alerts: [{alert_type: %s}, {alert_type: latency_avg_high, value: 500}]}}]
                """.formatted(alert));
    }

    @Test
    void mistakeInAMappingFailsOnlyOwnCasesThatScrape() throws Exception {
        write(MAPPING, "metric: {queue: {value: a +}}");
        exitsWith(0, "rules/threshold/memory.scenario.yaml", MEMORY);
        exitsWith(0, OWN, "cases: [{name: plain, timeline: [{at: 0s, expect: {alerts: []}}]}]");
        exitsWith(1, OWN, MEMORY);
        assertThat(console.out()).contains("shop.yaml:1", "exporters.shop.metric.queue.value");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            scraped: []                                               | scraped: expected lines such as
            scraped: {a: 1}                                           | a has no target
            scraped: {"a{instance=n1:99999}": 1}                      | is not a target
            scraped: {"up{node=n1}": 2}                               | 1 if it passes
            scraped: {"up{node=n1}": 1, "up{node=n1, a=b}": 1}        | has a line up already
            scraped: {"a{node=n1}": 1, "a{node=n1, job=app}": 1}      | has the same series
            scraped: {"health_check{node=n1, check=http}": 1}         | write up
            scraped: {"a{node=n1}": 1x200000}                         | at most 200000
            scraped: {"a_count{node=n1}": 1}                          | add types: {a: histogram}
            scraped: {"a_count{node=n1}": 1}, types: {a_count: summary} | has no summary of this name
            scraped: {"a{node=n1}": 1}, types: {a: gage}              | did you mean gauge
            scraped: {"a{node=n1}": 1}, types: [a]                    | types: expected metrics
            series: {"a{node=n1}": 1}, types: {a: gauge}              | write its samples under scraped
            """)
    void mistakeIsNamed(String keys, String message) {
        String text = "cases: [{name: a, " + keys + ", timeline: [{at: 0s, expect: {alerts: []}}]}]";
        assertThatExceptionOfType(ScenarioFault.class)
                .isThrownBy(() -> ScenarioReader.read(OWN, text))
                .satisfies(fault ->
                        assertThat(fault.problems()).singleElement().asString().contains(message));
    }
}
