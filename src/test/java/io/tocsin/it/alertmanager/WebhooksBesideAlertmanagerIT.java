package io.tocsin.it.alertmanager;

import static io.tocsin.it.RecordingHooks.alert;
import static io.tocsin.it.RecordingHooks.alerts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tocsin.DebianPackage;
import io.tocsin.FreePorts;
import io.tocsin.Release;
import io.tocsin.it.ChildProcess;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.RecordingHooks;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Plays the same alerts to a real Alertmanager and to what the import makes of its file, and compares what their webhooks get. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Release
class WebhooksBesideAlertmanagerIT {
    private static final List<String> SEVERITIES = List.of("critical", "page", "warning", "info", "none", "");
    private static final String FILE = """
            route:
              receiver: team/tickets.eu
              group_by: [alertname, team]
              group_wait: 2s
              group_interval: 1s
              routes:
              - matchers: [team=db, 'env!~"test|a,b"']
                group_by: [team]
                routes:
                - {match_re: {part: disk|net}, group_by: ["..."]}
              - {match: {team: quiet}, receiver: no-ends, group_by: [team]}
              - {match: {team: many}, receiver: short}
              - {matchers: [pair=~".+"], receiver: pairs, group_by: [team]}
            inhibit_rules:
            - {source_matchers: [alertname=Source], target_matchers: [alertname=Target], equal: [pair]}
            receivers:
            - {name: team/tickets.eu, webhook_configs: [{url: "BASE/tickets"}]}
            - {name: no-ends, webhook_configs: [{url: "BASE/no-ends", send_resolved: false}]}
            - {name: short, webhook_configs: [{url: "BASE/short", max_alerts: 2}]}
            - {name: pairs, webhook_configs: [{url: "BASE/pairs"}]}
            """;

    @TempDir
    static Path folder;

    private final String address = "127.0.0.1:" + FreePorts.free();
    private RecordingHooks hooks;
    private ChildProcess alertmanager;
    private LocalAppliance tocsin;

    @BeforeAll
    void start() throws IOException {
        hooks = new RecordingHooks();
        alertmanager = AlertmanagerProgram.start(folder, file("theirs"), address);
        tocsin = AlertmanagerProgram.imported(folder, file("ours")).start();
    }

    private Path file(String whose) throws IOException {
        return Files.writeString(
                folder.resolve(whose + ".yml"), FILE.replace("BASE", "http://" + hooks.address() + "/" + whose));
    }

    @AfterAll
    void stop() {
        alertmanager.close();
        tocsin.close();
        hooks.close();
    }

    @Test
    void groupFiresUntilItsLastAlertEnds() {
        List<JsonObject> all = Stream.of("c", "a", "b", "d")
                .map(host -> alert("alertname=Queue team=shop severity=page instance=" + host + ":9100")
                        .put(
                                "annotations",
                                JsonObject.of(
                                        "summary",
                                        "Queue is long",
                                        "description",
                                        "On " + host + ":\n\t\"<ü>\" \\ ",
                                        "queue",
                                        "mail")))
                .toList();
        post(all.subList(0, 3));
        sameBody("tickets", "Queue", "firing", "firing", "firing");
        end(all.subList(0, 1));
        sameBody("tickets", "Queue", "firing", "firing", "resolved");
        post(all.subList(3, 4));
        sameBody("tickets", "Queue", "firing", "firing", "firing");
        end(all.subList(1, 2));
        sameBody("tickets", "Queue", "resolved", "firing", "firing");
        end(all.subList(2, 3));
        sameBody("tickets", "Queue", "resolved", "firing");
        end(all.subList(3, 4));
        sameBody("tickets", "Queue", "resolved");
    }

    @Test
    void eachRouteHasItsOwnGroupsAlsoAcrossNamesAndClusters() {
        post(List.of(alert("alertname=Lag team=db cluster=east"), alert("alertname=Full team=db part=disk node=n1")));
        sameBody("tickets", "Lag", "firing");
        sameBody("tickets", "Full", "firing");
        post(List.of(alert("alertname=Locks team=db")));
        sameBody("tickets", "Lag", "firing", "firing");
    }

    @Test
    void maxAlertsCountsWhatIsLeftOut() {
        post(Stream.of("a", "b", "c")
                .map(one -> alert("alertname=Many team=many job=" + one))
                .toList());
        sameBody("short", "Many", "firing", "firing");
    }

    @Test
    void withoutSendResolvedAnEndOnlyLeavesTheGroup() {
        List<JsonObject> first = List.of(alert("alertname=First team=quiet"));
        post(first);
        sameBody("no-ends", "First", "firing");
        end(first);
        post(List.of(alert("alertname=Second team=quiet")));
        await().until(() -> hooks.last("/theirs/no-ends").encode().contains("Second")
                && hooks.last("/ours/no-ends").encode().contains("Second"));
        assertThat(hooks.at("/ours/no-ends"))
                .extracting(body -> comparable(body).getJsonArray("alerts"))
                .isEqualTo(hooks.at("/theirs/no-ends").stream()
                        .map(body -> comparable(body).getJsonArray("alerts"))
                        .toList());
    }

    @Test
    void inhibitionHoldsBetweenAllSeveritiesUntilItsSourceEnds() {
        List<JsonObject> sources = new ArrayList<>();
        List<JsonObject> targets = new ArrayList<>();
        for (String source : SEVERITIES) {
            for (String target : SEVERITIES) {
                String pair = " pair=" + source + "-" + target;
                sources.add(alert("alertname=Source severity=" + source + pair));
                targets.add(alert("alertname=Target severity=" + target + pair));
            }
        }
        post(sources);
        await().until(() -> pairs("theirs", "Source").size() == sources.size()
                && pairs("ours", "Source").size() == sources.size());
        post(targets);
        // it waits as long as the targets, so its message would list them
        post(List.of(alert("alertname=Target severity=info pair=free")));
        await().until(() -> pairs("theirs", "Target").contains("free")
                && pairs("ours", "Target").contains("free"));
        assertThat(pairs("ours", "Target")).isEqualTo(pairs("theirs", "Target")).containsExactly("free");

        end(sources);
        await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            post(targets);
            assertThat(pairs("ours", "Target"))
                    .isEqualTo(pairs("theirs", "Target"))
                    .hasSize(targets.size() + 1);
        });
    }

    @Test
    void alertOfARealPrometheusBeginsAndEndsAlike() throws IOException {
        Files.writeString(folder.resolve("rules.yml"), """
                groups:
                - name: a
                  rules:
                  - alert: Down
                    expr: up == 0
                    labels: {severity: critical, team: web}
                    annotations: {summary: "{{ $labels.job }} is down", description: "It is\\nat {{ $value }}."}
                """);
        Path configuration = Files.writeString(
                folder.resolve("prometheus.yml"), """
                global: {scrape_interval: 1s, evaluation_interval: 1s, external_labels: {site: a}}
                rule_files: [rules.yml]
                alerting: {alertmanagers: [{static_configs: [{targets: ["%s", "127.0.0.1:%d"]}]}]}
                scrape_configs: [{job_name: shop, static_configs: [{targets: ["%s"]}]}]
                """.formatted(address, tocsin.port(), hooks.address()));
        hooks.respond("/metrics", 503);
        ChildProcess prometheus = new ChildProcess(
                folder.resolve("prometheus.log"),
                List.of(
                        DebianPackage.program("/usr/bin/prometheus", "prometheus")
                                .toString(),
                        "--config.file=" + configuration,
                        "--storage.tsdb.path=" + folder.resolve("prometheus"),
                        "--rules.alert.resend-delay=5s",
                        "--web.listen-address=127.0.0.1:" + FreePorts.free()));
        try (prometheus) {
            sameBody("tickets", "Down", "firing");
            hooks.respond("/metrics", 200);
            sameBody("tickets", "Down", "resolved");
        }
    }

    private void post(List<JsonObject> alerts) {
        for (HttpCaller http : List.of(new HttpCaller("http://" + address), tocsin.http())) {
            assertThat(http.post("/api/v2/alerts", "application/json", new JsonArray(alerts).encode())
                            .status())
                    .isEqualTo(200);
        }
    }

    private void end(List<JsonObject> alerts) {
        post(alerts.stream()
                .map(one -> one.copy().put("endsAt", Instant.now().toString()))
                .toList());
    }

    /** The label {@code pair} of the alerts of a name that any message has listed. */
    private Set<String> pairs(String whose, String name) {
        return hooks.at("/" + whose + "/pairs").stream()
                .flatMap(RecordingHooks::alerts)
                .map(one -> one.getJsonObject("labels"))
                .filter(labels -> labels.getString("alertname").equals(name))
                .map(labels -> labels.getString("pair"))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Waits until the latest bodies with an alert of this name list these statuses, and compares them. */
    private void sameBody(String hook, String name, String... statuses) {
        JsonObject theirs = latest("/theirs/" + hook, name, statuses);
        JsonObject ours = latest("/ours/" + hook, name, statuses);
        if (!theirs.containsKey("notification_reason")) {
            ours.remove("notification_reason"); // old versions lack it
        }
        assertThat(ours).isEqualTo(theirs);
    }

    private JsonObject latest(String path, String name, String... statuses) {
        return comparable(await().until(
                        () -> hooks.at(path).stream()
                                .filter(one -> one.encode().contains('"' + name + '"'))
                                .reduce((earlier, later) -> later)
                                .orElseThrow(),
                        one -> alerts(one)
                                .map(alert -> alert.getString("status"))
                                .toList()
                                .equals(List.of(statuses))));
    }

    /** Without what has to differ: the sender's own address, parts of a millisecond, and the moment at which it has learnt of an end. */
    private static JsonObject comparable(JsonObject received) {
        JsonObject body = received.copy();
        assertThat((String) body.remove("externalURL")).startsWith("http://");
        alerts(body)
                .forEach(one -> one.put(
                                "startsAt",
                                Instant.parse(one.getString("startsAt")).toEpochMilli())
                        .put("endsAt", Instant.parse(one.getString("endsAt")).isAfter(Instant.EPOCH)));
        return body;
    }
}
