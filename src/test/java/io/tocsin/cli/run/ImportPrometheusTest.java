package io.tocsin.cli.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.cli.CliFixture;
import io.tocsin.docs.CodeBlocks;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/** {@code import} of the files of a Prometheus. {@code PromtoolComparisonTest} has Prometheus judge the translations. In the cases, {@code ¶} ends a line. */
@Slow
class ImportPrometheusTest {
    private static final Path FORMS = Path.of("src/test/resources/io/tocsin/scenario/forms.rules.yml");
    private static final String REPORT = "NOT-IMPORTED.md";
    private static final String REMAINING = "prometheus/remaining.rules.yml";

    private static final String JOBS = """
            rule_files: ["*.rules.yml"]
            scrape_configs:
            - job_name: node
              basic_auth: {username: scraper, password: hush-hush}
              static_configs: [{targets: ["web-1:9100", "db-1:9100"]}]
            """;
    private static final String PODS = "- {job_name: pods, kubernetes_sd_configs: [{role: pod}]}\n";

    @TempDir
    Path folder;

    private Path site() {
        return folder.resolve("site");
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text.replace('¶', '\n'));
    }

    private Path rules(String... rules) throws IOException {
        return file("team.rules.yml", "groups:\n- name: team\n  rules:\n  - " + String.join("\n  - ", rules) + "\n");
    }

    private CliFixture.Result run(Object... words) {
        return new CliFixture()
                .run(Stream.of(Stream.of("import"), Stream.of(words), Stream.of(site()))
                        .flatMap(some -> some.map(String::valueOf))
                        .toArray(String[]::new));
    }

    private String written(String name) throws IOException {
        return Files.readString(site().resolve(name));
    }

    /** The rules of the file that stays in Prometheus. */
    private List<JsonObject> remaining() throws IOException {
        return new JsonObject(new Yaml().<Map<String, Object>>load(written(REMAINING)))
                .getJsonArray("groups").stream()
                        .flatMap(group -> ((JsonObject) group).getJsonArray("rules").stream())
                        .map(JsonObject.class::cast)
                        .toList();
    }

    /** Checks the folder, and runs the scenarios of the import with one of the test's. */
    private void assertWorks(String cases) throws IOException {
        PackagedJar.Result check = LocalAppliance.command(Map.of(), "check", site().toString());
        assertThat(check.code()).as(check.all()).isZero();
        assertThat(check.all()).doesNotContainPattern("(drl|csv):\\d.* warning:");
        if (!cases.isEmpty()) {
            Files.writeString(site().resolve("rules/prometheus/own.scenario.yaml"), "cases:\n" + cases);
        }
        PackagedJar.Result test = LocalAppliance.command(
                Map.of(), "test", site().resolve("rules/prometheus").toString());
        assertThat(test.code()).as(test.all()).isZero();
    }

    @Test
    void everyFormGetsTwoCasesThatPass() throws IOException {
        CliFixture.Result result = run("--strict", FORMS);

        assertThat(result.code()).isZero();
        assertThat(result.out()).contains("33 alerting rules: 33 translated", "0 left in Prometheus");
        String cases = written("rules/prometheus/forms_rules.scenario.yaml")
                + written("rules/prometheus/forms_rules.limits.scenario.yaml");
        assertThat(cases.split(", fires: ")).hasSize(34);
        assertThat(cases.split(", does_not_fire: ")).hasSize(34);
        assertThat(written("rules/prometheus/forms_rules.drl")).contains("// queue_depth / queue_limit > 0.5\n");
        assertThat(written(REPORT)).contains("remote_write:", "|batch_running|last_success_seconds|");
        assertThat(remaining()).map(rule -> rule.getString("record")).containsExactly("pool:requests:rate10m");
        assertWorks("");
    }

    @Test
    void exampleOfTheManualGivesItsRow() throws IOException {
        List<String> blocks = CodeBlocks.of(Path.of("docs/guides/from-prometheus.md")).stream()
                .map(CodeBlocks.Block::text)
                .toList();

        run(file(
                "shop.yml",
                blocks.stream()
                        .filter(text -> text.startsWith("groups:"))
                        .findFirst()
                        .orElseThrow()));

        assertThat(blocks)
                .map(String::strip)
                .contains(written("rules/prometheus/shop.limits.csv").strip());
    }

    @Test
    void routesInhibitionsAndSilencesGoOnMatching() throws IOException {
        rules(
                "{alert: Backlog, expr: backlog > 10, labels: {severity: ticket}}",
                "{alert: Backlog, expr: backlog > 100, labels: {severity: page}}",
                "{alert: Broken, expr: broken == 1, labels: {severity: error, team: db}}",
                "{alert: Heavy, expr: 'sum without (disk) (used) / on (cluster, instance) size > 1', labels: {severity: page}}",
                "{alert: Lonely, expr: 'sum by (cluster) (members) < 2', labels: {severity: page}}");
        Path alertmanager = file("alertmanager.yml", """
                route:
                  receiver: rest
                  group_wait: 0s
                  group_interval: 1m
                  routes:
                  - {matchers: [cluster=search], receiver: search}
                  - {matchers: [severity=page, region=eu], receiver: pager}
                  - {matchers: [severity=ticket], receiver: tickets}
                  - {matchers: [team=db, instance=db-1], receiver: db}
                inhibit_rules:
                - {source_matchers: [severity=page], target_matchers: [severity=ticket], equal: [alertname, instance]}
                receivers:
                - {name: rest, webhook_configs: [{url: "https://hooks.example/rest"}]}
                - {name: search, webhook_configs: [{url: "https://hooks.example/search"}]}
                - {name: pager, webhook_configs: [{url: "https://hooks.example/pager"}]}
                - {name: tickets, webhook_configs: [{url: "https://hooks.example/tickets"}]}
                - {name: db, webhook_configs: [{url: "https://hooks.example/db"}]}
                """);

        CliFixture.Result result =
                run(file("prometheus.yml", "global: {external_labels: {region: eu}}\n" + JOBS), alertmanager);

        assertThat(result.code()).as(result.err()).isZero();
        assertThat(result.out()).contains("5 alerting rules: 5 translated", "1 scrape job: 1 translated, 0 left");
        assertThat(written(REPORT)).contains("alertmanager.yml:4: group_interval");
        assertWorks("""
                - name: a word that Tocsin does not know keeps its route
                  scraped: {"backlog{instance=web-1:9100}": 20x2}
                  timeline:
                  - {at: 2m, expect: {delivered: [{receiver: log}, {receiver: tickets, alert_type: Backlog}]}}
                - name: the page inhibits the ticket
                  scraped: {"backlog{instance=web-1:9100}": 200x2}
                  timeline:
                  - at: 2m
                    expect:
                      alerts:
                      - {subject: "web-1/backlog (page){instance=web-1:9100, job=app}", suppression: null}
                      - {severity: warning, suppression: {kind: consequence}}
                - name: an error is critical but no page, and an instance without a port is a label
                  scraped: {"broken{instance=db-1}": 1x2}
                  timeline:
                  - {at: 2m, expect: {delivered: [{receiver: log}, {receiver: db, severity: critical}]}}
                - name: a silence matches by the labels of Prometheus
                  scraped: {"broken{instance=db-1}": 0 1x2}
                  timeline:
                  - {at: 1s, silence: {matchers: [severity=error, instance=db-1, job=app], for: 1h}}
                  - {at: 3m, expect: {alerts: [{alert_type: Broken, suppression: {kind: silence}}]}}
                - name: a sum without some labels keeps the cluster
                  scraped: {"used{instance=db-1, cluster=search, disk=a}": 2x3, "size{instance=db-1, cluster=search}": 1x3}
                  timeline:
                  - {at: 3m, expect: {delivered: [{receiver: log}, {receiver: search, alert_type: Heavy}]}}
                - name: an exporter's own label cluster groups and routes
                  scraped: {"members{instance=db-1, exported_cluster=search}": 1x3}
                  timeline:
                  - {at: 3m, expect: {delivered: [{receiver: log}, {receiver: search, alert_type: Lonely}]}}
                """);
    }

    @Test
    void metricsArriveInTheFormThatTheRulesNeed() throws IOException {
        run(rules(
                "{alert: Busy, expr: '1 - avg by (instance) (rate(node_cpu_seconds_total{mode=\"idle\"}[5m])) > 0.8'}",
                "{alert: Slow, expr: 'rate(work_seconds_sum[5m]) / rate(work_seconds_count[5m]) > 2'}",
                "{alert: EverFailed, expr: work_failures_total > 0}"));

        assertThat(written(REPORT)).contains("`Busy` in `team.rules.yml:4`: `cpu_usage`", "cpu_usage,,,,,,off");
        assertWorks("""
                - name: a dropped counter, the sum of a summary and the samples of a counter are read
                  types: {work_seconds: summary, work_failures: counter, node_cpu_seconds: counter}
                  scraped:
                    node_cpu_seconds_total{node=web-1, cpu=0, mode=idle}: 0+6x9
                    work_seconds_sum{node=web-1}: 0+300x9
                    work_seconds_count{node=web-1}: 0+60x9
                    work_failures_total{node=web-1}: 3x9
                  timeline:
                  - {at: 9m, expect: {fires: [{alert_type: Busy}, {alert_type: Slow}, {alert_type: EverFailed}]}}
                """);
    }

    @Test
    void rangeFiresAlthoughItsSamplesHaveStoppedAndStaysOpen() throws IOException {
        run(rules(
                "{alert: Errors, expr: 'increase(errors_total[30m]) > 100', for: 10m}",
                "{alert: Mean, expr: 'avg by (job) (avg_over_time(depth[30m])) > 100', for: 10m}"));

        assertWorks("""
                - name: the process dies of its errors
                  scraped:
                    up{node=web-1}: 1x4 0x60
                    errors_total{node=web-1}: 0+100x4
                    depth{node=web-1}: 200x4
                  timeline:
                  - {at: 15m, expect: {fires: [{alert_type: Errors}, {alert_type: Mean}]}}
                  - {at: 60m, expect: {from: 59m, fires: [{alert_type: Errors}]}}
                """);
    }

    @Test
    void textsStayTexts() throws IOException {
        CliFixture.Result result = run(file("a \"b\".yml", """
                groups:
                - name: texts
                  rules:
                  - alert: 'Say "hi", $a */ end \\u0022'
                    expr: |
                      odd{path=~".*/x\\\\.y|\\"*/"} > 1 # */ end
                    labels: {severity: page, note: 'a "b", $c \\ {d}'}
                    annotations: {summary: "one, \\"two\\"\\n$three \\\\u0022 // {four} %s", dashboard: "x\\"); end"}
                  - alert: Row
                    expr: plain > 1
                    labels: {severity: page, note: 'a "b", $c; d'}
                    annotations: {summary: "one, \\"two\\"\\n$three; {{ $value | humanizePercentage }} on {{ $labels.instance }}"}
                """));

        assertThat(result.out()).contains("2 translated");
        assertThat(written("rules/prometheus/a_b.limits.csv")).contains("Row,plain");
        assertWorks("""
                - name: in DRL and in a row
                  scraped: {"odd{node=n1, path=/x.y}": 2x1, "plain{instance=n1}": 2x1}
                  timeline:
                  - at: 1m
                    expect:
                      alerts:
                      - alert_type: 'Say "hi", $a */ end \\u0022'
                        message: 'one, "two" $three \\u0022 // {four} %s'
                        labels: {note: 'a "b", $c \\ {d}'}
                        context: {dashboard: 'x"); end'}
                      - {alert_type: Row, message: 'one, "two" $three; 200 % on n1', labels: {note: 'a "b", $c; d'}}
                """);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '§', quoteCharacter = '`', textBlock = """
            expr: a > 1 or b > 1                                          § it uses or
            expr: a offset 1h > 1                                         § it uses offset
            expr: 'histogram_quantile(0.9, rate(a_bucket[5m])) > 1'       § it uses histogram_quantile
            expr: 'max_over_time(rate(a[5m])[1h:]) > 1'                   § it has a subquery
            expr: 'rate(a[30s]) > 1'                                      § a window has from 1m to 30d
            expr: 'a{quantile="0.99"} > 1'                                § a quantile of a summary
            expr: 'a{job="node"} > on () group_left b{job="node"}'        § Tocsin would refuse its translation
            expr: 'sum by (node) (a{job="node"}) > 5'                     § it depends on the label node
            expr: 'absent(up{job="node"})'                                § no scrape would show that they are missing
            expr: 'rate(go_sched_latencies_seconds_count[5m]) > 1'        § a default mapping drops the histogram
            expr: vector(1)                                               § it uses vector
            expr: 'a > '                                                  § ends too early
            expr: scrape_duration_seconds > 5                             § only Prometheus has the metric
            expr: node_cpu_seconds_total > 5                              § of which other rules need the rates
            expr: 'job:a:rate5m > 1'                                      § is in none of the files
            expr: 'loop:a > 1'                                            § use one another
            expr: 'a{job="gone"} > 1'                                     § no job that Tocsin scrapes gives a
            expr: 'a{job="pods"} > 1'                                     § no job that Tocsin scrapes gives a
            expr: sum(a) > 1                                              § with those of the job "pods"
            expr: 'a{job="node"} > 1 < 1'                                 § no steady series were found
            expr: a > 1, labels: {severity: "{{ $labels.level }}"}        § its severity depends on the series
            expr: a > 1, annotations: {summary: "{{ query \\"a\\" }}"}    § of its summary: it has the template
            """)
    void ruleWithoutAnExactTranslationStaysInPrometheus(String keys, String reason) throws IOException {
        rules("{record: 'loop:a', expr: 'loop:a + 1'}", "{alert: Hard, for: 5m, " + keys + "}");

        CliFixture.Result result = run("--strict", file("prometheus.yml", JOBS + PODS));

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out()).contains("0 translated, 1 left in Prometheus", "1 left (kubernetes_sd_configs)");
        assertThat(written(REPORT)).containsPattern("`Hard` in `team.rules.yml:5`: .*\\Q" + reason);
        assertThat(remaining().getLast().getMap()).isEqualTo(new Yaml().load("{alert: Hard, for: 5m, " + keys + "}"));
        assertThat(remaining().getFirst().getString("record")).isEqualTo("loop:a");
    }

    @Test
    void ruleForJobsOnBothSidesRunsOnBothAndSecretsStayInTheirFolder() throws IOException {
        rules("{alert: Any, expr: a > 1}", "{alert: Ours, expr: 'a{job=\"node\"} > 1'}");

        CliFixture.Result result = run(file("prometheus.yml", JOBS + PODS));

        assertThat(result.code()).isZero();
        assertThat(remaining())
                .map(rule -> rule.getString("expr"))
                .containsExactly("(a > 1\n) unless on (job, instance) up{job=~\"node\"}");
        assertThat(written("config/trial.yaml")).contains("web-1:9100");
        try (Stream<Path> files = Files.walk(site())) {
            assertThat(files.filter(Files::isRegularFile).filter(ImportPrometheusTest::hasSecret))
                    .map(Path::getParent)
                    .containsExactly(site().resolve("secrets"));
        }
        assertThat(result.out()).doesNotContain("hush");
    }

    private static boolean hasSecret(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1).contains("hush-hush");
        } catch (IOException fault) {
            throw new UncheckedIOException(fault);
        }
    }

    @Test
    void sumOverSeveralClustersStaysInPrometheus() throws IOException {
        rules("{alert: All, expr: sum(a) > 1}", "{alert: Each, expr: sum by (cluster) (a) > 1}");

        run(file("prometheus.yml", """
                rule_files: [team.rules.yml]
                scrape_configs:
                - job_name: node
                  static_configs:
                  - {targets: ["web-1:9100"], labels: {cluster: east}}
                  - {targets: ["web-2:9100"], labels: {cluster: west}}
                """));

        assertThat(remaining()).map(rule -> rule.getString("alert")).containsExactly("All");
        assertThat(written(REPORT)).contains("the series of several clusters");
    }

    @Test
    void rulesWhoseAlertsAnotherOneCountsStayWithIt() throws IOException {
        run(rules(
                "{alert: Counted, expr: a > 1, labels: {severity: page}}",
                "{alert: Free, expr: b > 1, labels: {severity: warning}}",
                "{alert: Storm, expr: 'count(ALERTS{severity=\"page\"}) > 5', labels: {severity: page}}",
                "{alert: InfoInhibitor, expr: ALERTS == 1, labels: {severity: none}}"));

        assertThat(remaining())
                .map(rule -> rule.getString("alert"))
                .containsExactly("Counted", "Storm", "InfoInhibitor");
    }

    @Test
    void veryDeepExpressionStaysInPrometheus() throws IOException {
        CliFixture.Result result = run(rules(
                "{alert: Deep, expr: '" + "(".repeat(100_000) + "a" + ")".repeat(100_000) + " > 1'}",
                "{alert: Long, expr: 'a" + " + 1".repeat(100_000) + " > 1'}"));

        assertThat(result.out()).contains("0 translated, 2 left");
        assertThat(written(REPORT)).contains("more than 200 operands");
    }

    @Test
    void rulesOfKubernetesAreRead() throws IOException {
        String resource = "{kind: PrometheusRule, spec: {groups: [{name: g, rules: [{alert: %s, expr: a > 1}]}]}}\n";

        CliFixture.Result result = run(file(
                "all.yaml",
                resource.formatted("One") + "---\n{kind: Service}\n---\nitems:\n- " + resource.formatted("Two")));

        assertThat(result.out()).contains("2 alerting rules: 2 translated");
    }

    @Test
    void ruleFileThatIsNotFoundIsNamedAndFailsStrictly() throws IOException {
        CliFixture.Result result = run("--strict", file("prometheus.yml", JOBS));

        assertThat(result.code()).isEqualTo(1);
        assertThat(result.out()).contains("prometheus.yml:1: no file matches *.rules.yml");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '§', quoteCharacter = '`', textBlock = """
            {{- if .Values.alerts }}¶groups: []¶{{- end }}                          § has a template of Helm or Jinja
            groups:¶{% for team in teams %}¶- name: a¶{% endfor %}                  § has a template of Helm or Jinja
            groups:¶- rules:¶  - alert: A¶    expr: a > {{ limit }}                 § bad.yml:4: expr: has a template of Helm
            groups:¶- rules:¶  - {alert: A, expr: a, labels: {b: "{{ .Values.b }}"}} § bad.yml:3: b: has a template of Helm
            groups:¶- rules:¶  - alert: A                                           § bad.yml:3: rules: a rule needs expr
            groups: {name: a}                                                       § bad.yml:1: groups: expected a list
            """)
    void fileThatPrometheusWouldRefuseWritesNothing(String text, String message) throws IOException {
        CliFixture.Result result = run(file("bad.yml", text));

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).contains(message);
        assertThat(site()).doesNotExist();
    }

    @Test
    void folderThatIsNotEmptyIsLeftAlone() throws IOException {
        Path own = Files.writeString(Files.createDirectory(site()).resolve("notes.txt"), "mine");

        CliFixture.Result result = run(FORMS);

        assertThat(result.err()).contains("is no empty folder");
        try (Stream<Path> files = Files.list(site())) {
            assertThat(files).containsExactly(own);
        }
    }
}
