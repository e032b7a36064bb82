package io.tocsin.it.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.DebianPackage;
import io.tocsin.FreePorts;
import io.tocsin.Slow;
import io.tocsin.it.ChildProcess;
import io.tocsin.it.EditedRules;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real Prometheus sends its alerts and its own metrics to an appliance, amtool works with the alerts, and the appliance
 * queries that Prometheus and scrapes a node_exporter.
 */
@Slow
class PrometheusIT {
    private static final String RULES = """
            package rules;
            import io.tocsin.model.*;
            import static io.tocsin.model.Rules.*;
            rule "prometheus has series"
            when
                $m : Metric(name == "prometheus_tsdb_head_series", value > 0)
            then
                insertLogical(Finding.of("has_series", $m).warning("it has series"));
            end
            rule "a query counts series"
            when
                $m : Metric(name == "head_series", value > 0)
            then
                insertLogical(Finding.of("queried", $m).warning("the query counts series"));
            end
            rule "memory is in use"
            when
                $u : ResourceUsage(resourceType == ResourceType.MEMORY, usagePercent > 0)
            then
                insertLogical(Finding.of("memory_in_use", $u).warning("memory is in use"));
            end
            """;

    @TempDir
    static Path folder;

    private static LocalAppliance tocsin;
    private static ChildProcess prometheus;
    private static HttpCaller sender;
    private static ChildProcess exporter;
    private static String exporterAddress;
    private static Path rules;
    private static Path amtool;

    @BeforeAll
    static void start() throws IOException {
        amtool = DebianPackage.program("/usr/bin/amtool", "prometheus-alertmanager");
        EditedRules editedRules = EditedRules.only(
                        folder.resolve("rules"), "threshold/external", "threshold/health_check", "routing/log")
                .withTimes("1s", "0s");
        Files.writeString(editedRules.folder().resolve("threshold/own.drl"), RULES);
        startExporter();
        String address = "127.0.0.1:" + FreePorts.free();
        tocsin = new LocalAppliance(folder.resolve("tocsin"), editedRules.folder())
                .config("""
                        collect:
                          scrape:
                            node: {targets: ["%1$s"], every: 1s, labels: {node: web-1}, drop: ["go_*"]}
                          queries:
                            head_series:
                              url: http://%2$s
                              expr: |
                                max by (job) ( # of Prometheus itself
                                  prometheus_tsdb_head_series{job=~"prom.+"} + 0)
                              every: 2s
                              offset: 1s
                            scalar: {url: "http://%2$s", expr: "6 * 7", every: 2s}
                            not_a_number: {url: "http://%2$s", expr: "vector(0) / 0", every: 2s}
                            misspelt: {url: "http://%2$s", expr: "sum(up", every: 2s}
                            range: {url: "http://%2$s", expr: "up[1m]", every: 2s}
                            too_many: {url: "http://%2$s", expr: "{job='prometheus'}", every: 2s, result_limit: 5}
                            nothing: {url: "http://%2$s", expr: no_such_metric, every: 2s}
                        """.formatted(exporterAddress, address))
                .start();
        startPrometheus(address);
    }

    private static void startExporter() {
        exporterAddress = "127.0.0.1:" + FreePorts.free();
        Path program = DebianPackage.program("/usr/bin/prometheus-node-exporter", "prometheus-node-exporter");
        exporter = launch("exporter.log", program.toString(), "--web.listen-address=" + exporterAddress);
    }

    private static void startPrometheus(String address) throws IOException {
        sender = new HttpCaller("http://" + address);
        rules = folder.resolve("alerts.yml");
        alerts("vector(7) > 0");
        Path config = Files.writeString(
                folder.resolve("prometheus.yml"), """
                global: {evaluation_interval: 1s, scrape_interval: 1s, external_labels: {cluster: shop}}
                rule_files: [alerts.yml]
                alerting:
                  alertmanagers:
                  - static_configs: [{targets: ["127.0.0.1:%d"]}]
                scrape_configs:
                  - {job_name: prometheus, static_configs: [{targets: ["%s"]}]}
                remote_write:
                  - {url: "%s/api/v1/write", queue_config: {batch_send_deadline: 500ms}}
                """.formatted(tocsin.port(), address, tocsin.url()));
        prometheus = launch(
                "prometheus.log",
                DebianPackage.program("/usr/bin/prometheus", "prometheus").toString(),
                "--config.file=" + config,
                "--storage.tsdb.path=" + folder.resolve("prometheus"),
                "--web.listen-address=" + address,
                "--web.external-url=http://prometheus-1:9090",
                // an alert that takes four times as long to arrive counts as ended
                "--rules.alert.resend-delay=10s");
    }

    private static ChildProcess launch(String log, String... command) {
        return new ChildProcess(folder.resolve(log), List.of(command));
    }

    @AfterAll
    static void stop() {
        Stream.of(prometheus, exporter).filter(Objects::nonNull).forEach(ChildProcess::close);
        if (tocsin != null) {
            tocsin.close();
        }
    }

    /** One alert that depends on an expression, and one that always fires. */
    private static void alerts(String expression) throws IOException {
        Files.writeString(rules, """
                groups:
                - name: test
                  rules:
                  - alert: QueueIsLong
                    expr: %s
                    labels: {severity: page, instance: "shop-1:8080"}
                    annotations: {summary: "{{ $value }} orders wait", runbook_url: "https://runbooks.example.org/queue"}
                  - alert: Always
                    expr: vector(1)
                    labels: {severity: none}
                """.formatted(expression));
    }

    private static String amtool(String... words) {
        PackagedJar.Result result = tryAmtool(words);
        assertThat(result.code()).as(result.all()).isZero();
        return result.out();
    }

    private static PackagedJar.Result tryAmtool(String... words) {
        List<String> command =
                new ArrayList<>(List.of(amtool.toString(), "--alertmanager.url=" + tocsin.url(), "--no-version-check"));
        command.addAll(List.of(words));
        return PackagedJar.finish(folder, Map.of("HOME", folder.toString()), command);
    }

    private static JsonObject alert(String type) {
        List<JsonObject> found = tocsin.http().alerts("&alert_type=" + type);
        return found.isEmpty() ? new JsonObject() : found.get(0);
    }

    @Test
    void alertOfPrometheusIsAcknowledgedSilencedAndEnded() throws IOException {
        for (String type : List.of("QueueIsLong", "Always")) {
            await().until(() -> "firing".equals(alert(type).getString("state")));
        }
        // after the restart in another test, it is stale until its next repetition
        await().until(() -> !alert("QueueIsLong").getBoolean("stale"));
        JsonObject alert = alert("QueueIsLong");
        assertThat(alert.getString("severity")).isEqualTo("critical");
        assertThat(alert.getString("node")).isEqualTo("shop-1");
        assertThat(alert.getString("message")).isEqualTo("7 orders wait");
        assertThat(alert.getJsonObject("context").getString("runbook_url"))
                .isEqualTo("https://runbooks.example.org/queue");

        String path = "/api/v1/alerts/" + alert.getString("id");
        assertThat(tocsin.http()
                        .post(path + "/ack", new JsonObject().put("acknowledged_by", "ann"))
                        .status())
                .isEqualTo(200);
        assertThat(tocsin.http()
                        .post(path + "/resolve", new JsonObject().put("resolved_by", "ann"))
                        .body())
                .contains("a fresh reading supports it");

        String id = amtool("silence", "add", "QueueIsLong", "instance=~shop.*", "--author=ann", "--comment=known")
                .strip();
        await().until(() -> alert("QueueIsLong").getJsonObject("suppression") != null);
        assertThat(amtool("alert", "query")).contains("Always").doesNotContain("QueueIsLong");
        assertThat(amtool("alert", "query", "-s", "severity=page")).contains("QueueIsLong", "suppressed");
        assertThat(amtool("silence", "query", "--quiet").strip()).isEqualTo(id);
        amtool("silence", "expire", id);
        assertThat(amtool("silence", "query", "--quiet")).isEmpty();

        assertThat(alert("QueueIsLong").getString("state")).isEqualTo("acknowledged");
        alerts("vector(7) > 8");
        prometheus.signal("HUP");
        await().until(() -> "resolved".equals(alert("QueueIsLong").getString("state")));
        assertThat(alert("QueueIsLong").getString("id")).isEqualTo(alert.getString("id"));
        assertThat(amtool("alert", "query", "-s", "-a")).contains("Always").doesNotContain("QueueIsLong");
    }

    @Test
    void amtoolAddsAlertsAndReadsTheStatus() throws IOException {
        amtool("alert", "add", "DiskFull", "node=n1", "--annotation=summary=full");
        assertThat(amtool("alert", "query", "node=n1", "--output=extended")).contains("DiskFull", "summary=\"full\"");
        amtool("alert", "add", "DiskFull", "node=n1", "--end=2026-01-01T00:00:00Z");
        assertThat(amtool("alert", "query", "node=n1")).doesNotContain("DiskFull");
        assertThat(tryAmtool("alert", "add", "node=n1").all()).contains("labels: have no alertname, only node");

        Path config = Files.writeString(folder.resolve("alertmanager.yml"), amtool("config", "show"));
        assertThat(amtool("check-config", config.toString())).contains("SUCCESS", "2 receivers");
        assertThat(amtool("cluster", "show")).contains("ready");

        Path silences = Files.writeString(
                folder.resolve("silences.json"),
                "[{\"id\": \"6f1c5c0e-0b7e-4a52-9d0c-0d3f3c1f7d11\", \"matchers\": [{\"name\": \"node\", \"value\": \"n9\","
                        + " \"isRegex\": false}], \"startsAt\": \"2026-01-01T00:00:00Z\", \"endsAt\": \"2126-01-01T00:00:00Z\","
                        + " \"createdBy\": \"ann\", \"comment\": \"moved\"}]");
        String id = amtool("silence", "import", silences.toString()).strip();
        assertThat(tocsin.http().get("/api/v1/silences").body()).contains(id, "node=\\\"n9\\\"");
        amtool("silence", "expire", id);
    }

    @Test
    void silenceOfAllThatLackALabelIsConfirmedByAMatcher() {
        for (String matcher : List.of("instance=", "instance=~.*", "job!=db")) {
            assertThat(tryAmtool("silence", "add", matcher, "--author=ann", "--comment=unset")
                            .all())
                    .contains("every alert that lacks a label; confirm this with a further matcher alertname=~");
        }
        amtool("alert", "add", "Twice", "node=n2");
        List<String> ids = Stream.of("instance=", "node=n2")
                .map(matcher -> amtool("silence", "add", "alertname=~.+", matcher, "--author=ann", "--comment=all")
                        .strip())
                .toList();
        await().untilAsserted(() -> assertThat(new JsonArray(amtool("alert", "query", "-s", "Twice", "--output=json"))
                        .getJsonObject(0)
                        .getJsonObject("status")
                        .getJsonArray("silencedBy"))
                .containsExactlyInAnyOrderElementsOf(ids));
        ids.forEach(id -> amtool("silence", "expire", id));
    }

    @Test
    void remoteWriteLosesNoSampleOverARestart() {
        await().untilAsserted(() -> assertThat(tocsin.http().alerts("&cluster=shop&state=firing"))
                .anySatisfy(alert -> {
                    assertThat(alert.getString("alert_type")).isEqualTo("has_series");
                    assertThat(alert.getString("node")).isEqualTo("127.0.0.1");
                }));

        tocsin.stop();
        await().until(() -> sender.metric("prometheus_remote_storage_samples_pending") > 0
                || sender.metric("prometheus_remote_storage_samples_retried_total") > 0);
        double sent = sender.metric("prometheus_remote_storage_samples_total");
        tocsin.start();

        await().untilAsserted(() -> {
            assertThat(sender.metric("prometheus_remote_storage_samples_total")).isGreaterThan(sent + 1000);
            assertThat(sender.metric("prometheus_remote_storage_highest_timestamp_in_seconds")
                            - sender.metric("prometheus_remote_storage_queue_highest_sent_timestamp_seconds"))
                    .isLessThan(5);
        });
        assertThat(sender.metric("prometheus_remote_storage_samples_failed_total"))
                .isZero();
        assertThat(sender.metric("prometheus_remote_storage_samples_dropped_total"))
                .isZero();
        assertThat(tocsin.http().metric("tocsin_collect_rejected_total{reason=\"invalid\",source=\"remote_write\"}"))
                .isZero();
    }

    @Test
    void rulesWatchANodeThroughItsExporterAndItsEndIsAnAlert() {
        await().untilAsserted(() -> assertThat(alertsOfTheNode()).contains("memory_in_use"));
        // on a busy machine, a scrape may take longer than its limit of a second
        await().untilAsserted(() -> {
            JsonObject scraped = tocsin.http()
                    .get("/api/v1/targets")
                    .json()
                    .getJsonArray("targets")
                    .getJsonObject(0);
            assertThat(scraped.getBoolean("up")).isTrue();
            assertThat(scraped.getInteger("samples")).isGreaterThan(200);
            assertThat(scraped.getString("problem")).isNull();
        });

        exporter.terminate();
        await().untilAsserted(() -> assertThat(alertsOfTheNode()).contains("health_check_failed"));
        await().untilAsserted(() -> assertThat(tocsin.run("status").out())
                .contains("0 of 1 up", exporterAddress, "the connection was refused"));
    }

    @Test
    void resultsOfQueriesAreReadingsAndMistakesSayWhy() {
        await().untilAsserted(() ->
                assertThat(alert("queried").getString("subject")).isEqualTo("/head_series{job=prometheus}"));
        await().untilAsserted(() -> assertThat(tocsin.run("targets").out())
                .containsPattern("scalar .* 1 series, 42 ")
                .containsPattern("nothing .* has never matched")
                .containsPattern("misspelt: the server refuses it: .*parse error")
                .contains(
                        "not_a_number: left out: 1 result with NaN or infinity",
                        "range: the result is a range vector",
                        "too_many: more than 5 results"));
    }

    private static List<String> alertsOfTheNode() {
        return tocsin.http().alerts("&node=web-1&state=firing").stream()
                .map(alert -> alert.getString("alert_type"))
                .toList();
    }
}
