package io.tocsin.it.alerts;

import static io.tocsin.fake.FakeQueryServer.vector;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.FreePorts;
import io.tocsin.Slow;
import io.tocsin.bench.load.WriteRequests;
import io.tocsin.fake.FakePagerDuty;
import io.tocsin.fake.FakeQueryServer;
import io.tocsin.it.EditedRules;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.LocalAppliance;
import io.tocsin.platform.clock.ManualClock;
import io.tocsin.store.PostgresServer;
import io.tocsin.store.PostgresSettings;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * While a fault lasts, no restart, reload or failover resolves its alert or opens a second incident. All kinds of source fail at
 * once in one appliance. A new kind needs a row in {@link #FAULTS}.
 */
class LastingFaultsTest {
    /**
     * A source with a fault.
     *
     * @param alert the type of its alert, and how the subject begins
     * @param section where {@code entry} stands below {@code collect}; null for a source that {@link #push} plays
     */
    private record Fault(String alert, String section, String entry) {
        Fault(String alert) {
            this(alert, null, null);
        }
    }

    private static final List<Fault> FAULTS = List.of(
            probe("component_unhealthy", "http", "http: 'SITE/500'"),
            probe("component_unhealthy", "gateway", "http: 'SITE/503'"),
            probe("component_unhealthy", "tcp", "tcp: 'CLOSED'"),
            probe("component_unhealthy", "dns", "dns: localhost, expect: 192.0.2.1"),
            probe("component_unhealthy", "command", "command: [sh, -c, exit 1]"),
            probe("health_check_failed", "nagios", "nagios: [sh, -c, exit 2]"),
            probe("component_unhealthy", "pair", "http: 'SITE/500'"),
            new Fault(
                    "component_unhealthy pair/",
                    "probes",
                    "passing: {node: pair, component: app, http: 'SITE/200', TIMES}"),
            scrape("lag_high", "gauge", "SITE/gauge"),
            scrape("errors_per_second_high", "counter", "SITE/counter"),
            scrape("health_check_failed", "broken", "SITE/500"),
            scrape("node_silent", "refused", "CLOSED"),
            new Fault(
                    "lag_high shop/",
                    "scrape",
                    "sites: {targets: ['SITE/gauge?target=shop', 'SITE/gauge?target=blog'], TIMES}"),
            new Fault("lag_high queried/", "queries", "lag: {url: 'QUERIES', expr: lag, TIMES}"),
            query("query_failed", "invalid"),
            query("query_failed", "slow"),
            query("query_failed", "partial"),
            query("query_failed", "nan"),
            query("query_empty", "empty"),
            new Fault("query_server_failed ", "queries", "lost: {url: 'http://CLOSED', expr: lost, TIMES}"),
            new Fault(
                    "checkin backup", "checkins", "backup: {every: 10s, grace: 10s, node: backup, severity: critical}"),
            new Fault("lag_high posted/"),
            new Fault("lag_high written/"),
            new Fault("lag_high otlp/"),
            new Fault("QueueFull "));

    @TempDir
    Path folder;

    private final Vertx vertx = Vertx.vertx();
    private final ManualClock clock = new ManualClock(Instant.now());
    private final Instant began = clock.instant();
    private final FakeQueryServer queries = FakeQueryServer.start(vertx);
    private final FakePagerDuty pagerDuty = FakePagerDuty.start(vertx, clock::instant);
    private final List<LocalAppliance> members = new ArrayList<>();
    private final int closedPort = FreePorts.free();
    private int sitePort;
    private List<String> acknowledged;
    private List<String> incidents;

    private static Fault probe(String type, String name, String keys) {
        return new Fault(
                type + " " + name + "/", "probes", "%s: {node: %1$s, component: app, %s, TIMES}".formatted(name, keys));
    }

    private static Fault scrape(String type, String name, String target) {
        return new Fault(
                type + " " + name,
                "scrape",
                "%s: {labels: {node: %1$s}, targets: ['%s'], TIMES}".formatted(name, target));
    }

    private static Fault query(String type, String name) {
        return new Fault(
                type + " default{query=" + name, "queries", "%s: {url: 'QUERIES', expr: %1$s, TIMES}".formatted(name));
    }

    @BeforeEach
    void serve() {
        sitePort = vertx.createHttpServer()
                .requestHandler(this::answer)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        queries.answer("lag", vector("node=queried 12"));
        queries.answer("invalid", FakeQueryServer.error(400, "bad_data", "parse error"));
        queries.answer("slow", FakeQueryServer.error(503, "timeout", "query timed out"));
        queries.answer("partial", vector("1").warning("a store is unreachable"));
        queries.answer("nan", vector("NaN"));
        queries.answer("empty", vector("1"), vector("1"), vector("1"), vector());
    }

    private void answer(HttpServerRequest request) {
        switch (request.path()) {
            case "/gauge" -> request.response().end("blog".equals(request.getParam("target")) ? "lag 0\n" : "lag 12\n");
            case "/counter" ->
                request.response().end("# TYPE errors_total counter\nerrors_total " + clock.millis() + "\n");
            default ->
                request.response()
                        .setStatusCode(Integer.parseInt(request.path().substring(1)))
                        .end();
        }
    }

    @AfterEach
    void stop() {
        members.forEach(LocalAppliance::close);
        vertx.close().await();
    }

    @Test
    @Slow
    void alertsOutlastAReloadACrashAndALongStop() throws IOException {
        LocalAppliance tocsin = member("a").start();
        raiseAndAcknowledge(tocsin);

        tocsin.config(config("8s"));
        assertThat(tocsin.run("reload").code()).isZero();
        assertThatAlertsStay(tocsin, "a reload that changes each source");

        tocsin.restartAsAfterACrash();
        assertThatAlertsStay(tocsin, "a crash");

        tocsin.stop();
        clock.advance(Duration.ofMinutes(20));
        tocsin.start();
        assertThatAlertsStay(tocsin, "a stop of 20 minutes");
    }

    @Test
    @Slow
    void alertsOutlastAFailoverToAMemberThatHasJustJoined() throws Exception {
        PostgresSettings database = PostgresServer.database();
        String store = "store.url=postgresql://%s:any@127.0.0.1:%d/%s"
                .formatted(PostgresServer.USER, database.port(), database.database());
        LocalAppliance first = member("a").set(store);
        LocalAppliance second = member("b").set(store);
        first.clustered(second.busPort()).start();
        raiseAndAcknowledge(first);

        second.clustered(first.busPort()).start();
        first.stop();
        assertThatAlertsStay(second, "a failover");
    }

    private LocalAppliance member(String name) throws IOException {
        Path home = folder.resolve(name);
        Path rules = EditedRules.only(
                        home.resolve("rules"),
                        "absence/checkin",
                        "absence/node_silent",
                        "absence/query",
                        "cause/component",
                        "cause/node_silent",
                        "threshold/component",
                        "threshold/external",
                        "threshold/health_check",
                        "routing/log",
                        "routing/pagerduty")
                .folder();
        Files.writeString(rules.resolve("threshold/own.csv"), """
                metric,node,direction,limit,clear,hold,severity,runbook
                lag,*,max,10,5,30s,critical,docs/runbooks/limits.md
                errors_per_second,*,max,10,5,30s,critical,docs/runbooks/limits.md
                """);
        LocalAppliance member =
                new LocalAppliance(home, rules).config(config("9s")).withClock(clock);
        members.add(member);
        return member;
    }

    private String config(String timeout) {
        StringBuilder yaml = new StringBuilder("receivers: {pagerduty: {url: '%s', routing_key: %s}}\ncollect:\n"
                .formatted(pagerDuty.url(), "k".repeat(32)));
        FAULTS.stream()
                .filter(fault -> fault.section() != null)
                .collect(Collectors.groupingBy(
                        Fault::section, Collectors.mapping(Fault::entry, Collectors.joining(", "))))
                .forEach((section, entries) -> yaml.append("  %s: {%s}\n".formatted(section, entries)));
        return yaml.toString()
                .replace("TIMES", "every: 30s, timeout: " + timeout)
                .replace("SITE", "http://127.0.0.1:" + sitePort)
                .replace("CLOSED", "127.0.0.1:" + closedPort)
                .replace("QUERIES", queries.url());
    }

    /** Sends what the sources that push would send now. */
    private void push(HttpCaller http) {
        var sample = new WriteRequests.Sample(Map.of("__name__", "lag", "node", "written"), 12, clock.millis());
        http.post(
                "/api/v1/write",
                "application/x-protobuf",
                WriteRequests.compressed(WriteRequests.version1(List.of(sample))));
        http.post("/v1/metrics", "application/json", """
                {"resourceMetrics": [{"resource": {"attributes": [{"key": "host.name", "value": {"stringValue": "otlp"}}]},
                  "scopeMetrics": [{"metrics": [
                    {"name": "lag", "gauge": {"dataPoints": [{"asDouble": 12, "timeUnixNano": "%d000000"}]}}]}]}]}
                """.formatted(clock.millis()));
        http.post("/api/v2/alerts", "application/json", """
                [{"labels": {"alertname": "QueueFull", "severity": "critical"}, "startsAt": "%s", "endsAt": "%s"}]
                """.formatted(
                        began, clock.instant().plusSeconds(240)));
        http.telemetry(JsonObject.of("type", "metric", "node", "posted", "name", "lag", "value", 12));
    }

    /** Each step waits for the evaluation of what was pushed, so that time does not run away from the appliance. */
    private void pass(LocalAppliance tocsin, Duration time) {
        Instant end = clock.instant().plus(time);
        await().pollInterval(Duration.ofMillis(20)).until(() -> {
            clock.advance(Duration.ofSeconds(2));
            push(tocsin.http());
            return clock.instant().isAfter(end);
        });
    }

    private void raiseAndAcknowledge(LocalAppliance tocsin) {
        // by then, those that begin as warnings are critical; partial answers take longest, with 15 minutes
        pass(tocsin, Duration.ofMinutes(19));
        for (JsonObject alert : tocsin.http().alerts("&state=firing")) {
            tocsin.http()
                    .post("/api/v1/alerts/" + alert.getString("id") + "/ack", JsonObject.of("acknowledged_by", "ann"));
        }
        pass(tocsin, Duration.ofSeconds(30));
        acknowledged = alerts(tocsin, "acknowledged");
        incidents = incidents();
        assertThat(FAULTS)
                .allSatisfy(fault -> assertThat(acknowledged).anyMatch(alert -> alert.startsWith(fault.alert())));
        assertThat(acknowledged).noneMatch(alert -> alert.startsWith("node_silent gateway"));
        assertThat(acknowledged).anyMatch(alert -> alert.startsWith("query_failed default{query=partial} critical"));
        assertThat(incidents).isNotEmpty();
    }

    private void assertThatAlertsStay(LocalAppliance tocsin, String event) {
        pass(tocsin, Duration.ofMinutes(3));
        assertThat(alerts(tocsin, "acknowledged"))
                .as("alerts after " + event)
                .containsExactlyInAnyOrderElementsOf(acknowledged);
        assertThat(alerts(tocsin, "firing")).as("new alerts after " + event).isEmpty();
        assertThat(incidents()).as("incidents after " + event).containsExactlyInAnyOrderElementsOf(incidents);
    }

    private static List<String> alerts(LocalAppliance tocsin, String state) {
        return tocsin.http().alerts("&state=" + state).stream()
                // which member is away does change
                .filter(alert -> !alert.getString("subject").endsWith("/member"))
                .map(alert -> String.join(
                        " ",
                        alert.getString("alert_type"),
                        alert.getString("subject"),
                        alert.getString("severity"),
                        alert.getString("id")))
                .toList();
    }

    private List<String> incidents() {
        return pagerDuty.incidents().values().stream()
                .map(one -> one.payload().getString("summary") + ": " + one.state() + ", opened " + one.opened())
                .toList();
    }
}
