package io.tocsin.it.alertmanager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tocsin.DebianPackage;
import io.tocsin.FreePorts;
import io.tocsin.Release;
import io.tocsin.it.ChildProcess;
import io.tocsin.it.EditedRules;
import io.tocsin.it.HttpCaller;
import io.tocsin.it.LocalAppliance;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A pair of real Prometheus servers sends to an appliance and to a real Alertmanager. Both have the same alerts, except that those
 * of a stopped Prometheus stay open here, and the appliance sends no more messages.
 *
 * <p>libfaketime cannot set the clock of a program in Go. Each server therefore sends to the appliance through a forwarder, which
 * can move {@code startsAt} and {@code endsAt}. Alertmanager gets the right times, as it shows what is true. {@code
 * PostedAlertsTest} has the exact times.
 */
@Release
class PrometheusPairIT {
    private static final List<String> ALERTS = List.of("Both", "Disputed", "OnlyB", "EndsMeanwhile", "Late");

    private static final String ROUTE = """
            package rules;
            import io.tocsin.model.*;
            rule "the webhook receives all"
            when
                $a : Alert(state != AlertState.PENDING)
            then
                insertLogical(new Route($a.id(), "hook"));
            end
            """;

    @TempDir
    Path folder;

    private final List<ChildProcess> processes = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();

    /** Notifications, such as {@code Both firing}. */
    private final Queue<String> ofTocsin = new ConcurrentLinkedQueue<>();

    private final Queue<String> ofAlertmanager = new ConcurrentLinkedQueue<>();
    private HttpServer server;
    private LocalAppliance tocsin;
    private String alertmanager;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.start();
        EditedRules rules = EditedRules.only(folder.resolve("rules"), "threshold/external", "threshold/health_check")
                .withTimes("1s", "0s");
        Files.writeString(rules.folder().resolve("threshold/route.drl"), ROUTE);
        tocsin = new LocalAppliance(folder.resolve("tocsin"), rules.folder())
                .config("receivers: {hook: {type: webhook, preset: alertmanager, url: \"%s\"}}\n"
                        .formatted(webhook("/tocsin", ofTocsin)))
                .start();
        alertmanager = "127.0.0.1:" + FreePorts.free();
        Path config = Files.writeString(
                folder.resolve("alertmanager.yml"), """
                route: {receiver: hook, group_by: [alertname], group_wait: 0s, group_interval: 1s}
                receivers: [{name: hook, webhook_configs: [{url: "%s"}]}]
                """.formatted(webhook("/alertmanager", ofAlertmanager)));
        launch(
                AlertmanagerProgram.in(folder).toString(),
                "--config.file=" + config,
                "--storage.path=" + folder.resolve("alertmanager"),
                "--web.listen-address=" + alertmanager,
                "--cluster.listen-address=");
    }

    @AfterEach
    void stop() {
        processes.forEach(ChildProcess::close);
        server.stop(0);
        threads.shutdownNow();
        if (tocsin != null) {
            tocsin.close();
        }
    }

    @Test
    void applianceHasTheAlertsOfAlertmanagerAndSendsNoMoreMessages() throws Exception {
        Prometheus a = new Prometheus("a");
        Prometheus b = new Prometheus("b");
        a.start("Both", "Disputed");
        b.start("Both", "Disputed", "OnlyB", "EndsMeanwhile");
        await().until(() -> a.delivered("Disputed") > 0 && b.delivered("Disputed") > 0);
        awaitOpenInBoth("Both", "Disputed", "OnlyB", "EndsMeanwhile");

        // they disagree, for two repetitions of each
        long ofA = a.delivered("Disputed");
        long ofB = b.delivered("Disputed");
        a.reload("Both");
        await().until(() -> a.delivered("Disputed") >= ofA + 2 && b.delivered("Disputed") >= ofB + 2);
        assertThat(open()).contains("Disputed");
        b.reload("Both", "OnlyB", "EndsMeanwhile");
        awaitOpenInBoth("Both", "OnlyB", "EndsMeanwhile");

        // b stops, the appliance forgets what it has not stored, and a ends what both had
        await().until(() -> ofTocsin.contains("Disputed resolved") && pendingNotifications() == 0);
        b.process.kill();
        tocsin.restartAsAfterACrash();
        a.reload();
        await().untilAsserted(() -> {
            assertThat(openInAlertmanager()).isEmpty();
            assertThat(open()).containsExactlyInAnyOrder("OnlyB", "EndsMeanwhile");
        });
        assertThat(tocsin.http().alerts("&state=firing")).allMatch(alert -> alert.getBoolean("stale"));

        // b is back with its clock 6 minutes behind
        b.clockBehind = Duration.ofMinutes(6);
        b.start("OnlyB", "Late");
        awaitOpenInBoth("OnlyB", "Late");
        assertThat(tocsin.output()).contains("the clock of prometheus-b:9090 is at least");
        b.reload();
        awaitOpenInBoth();

        for (String alert : ALERTS) {
            await().untilAsserted(() -> {
                assertThat(about(alert, ofTocsin)).containsExactly(alert + " firing", alert + " resolved");
                assertThat(about(alert, ofAlertmanager)).hasSizeGreaterThanOrEqualTo(2);
            });
        }
        assertThat(ofTocsin).hasSize(2 * ALERTS.size());
    }

    @Test
    void replicasWithOneExternalUrlOpenOneIncident() throws Exception {
        Prometheus a = new Prometheus("a");
        Prometheus b = new Prometheus("b");
        b.host = a.host;
        a.start("Disputed");
        b.start("Disputed");
        await().until(() -> a.delivered("Disputed") >= 2 && b.delivered("Disputed") >= 2);

        long ofA = a.delivered("Disputed");
        long ofB = b.delivered("Disputed");
        a.reload();
        await().until(() -> a.delivered("Disputed") >= ofA + 3 && b.delivered("Disputed") >= ofB + 2);
        assertThat(ofTocsin).containsExactly("Disputed firing");

        b.reload();
        await().untilAsserted(() -> assertThat(ofTocsin).containsExactly("Disputed firing", "Disputed resolved"));
    }

    private double pendingNotifications() {
        return tocsin.http().metric("tocsin_notification_backlog");
    }

    private static List<String> about(String alert, Queue<String> messages) {
        return messages.stream().filter(one -> one.startsWith(alert + " ")).toList();
    }

    /** Waits until both have these alerts and no others, and have sent a message about each. */
    private void awaitOpenInBoth(String... alerts) {
        await().ignoreExceptions().untilAsserted(() -> {
            assertThat(open()).containsExactlyInAnyOrder(alerts);
            assertThat(openInAlertmanager()).containsExactlyInAnyOrder(alerts);
            assertThat(List.of(alerts))
                    .allMatch(one -> ofTocsin.contains(one + " firing") && ofAlertmanager.contains(one + " firing"));
        });
    }

    private List<String> open() {
        return tocsin.http().alerts("&state=firing").stream()
                .map(alert -> alert.getString("alert_type"))
                .toList();
    }

    private List<String> openInAlertmanager() {
        String body =
                new HttpCaller("http://" + alertmanager).get("/api/v2/alerts").body();
        return each(new JsonArray(body))
                .map(PrometheusPairIT::name)
                .filter(ALERTS::contains)
                .toList();
    }

    private static Stream<JsonObject> each(JsonArray alerts) {
        return alerts.stream().map(JsonObject.class::cast);
    }

    private static String name(JsonObject alert) {
        return alert.getJsonObject("labels").getString("alertname");
    }

    private String webhook(String path, Queue<String> messages) {
        serve(
                path,
                body -> each(body.toJsonObject().getJsonArray("alerts"))
                        .forEach(alert -> messages.add(name(alert) + " " + alert.getString("status"))));
        return "http://127.0.0.1:" + server.getAddress().getPort() + path;
    }

    private void serve(String path, Consumer<Buffer> take) {
        server.createContext(path, request -> {
            try (HttpExchange exchange = request) {
                take.accept(Buffer.buffer(exchange.getRequestBody().readAllBytes()));
                exchange.sendResponseHeaders(200, -1);
            }
        });
    }

    private ChildProcess launch(String... command) {
        ChildProcess process = new ChildProcess(folder.resolve(processes.size() + ".log"), List.of(command));
        processes.add(process);
        return process;
    }

    /** A server with a rule for each of {@link #ALERTS}, a heartbeat, and its forwarder. */
    private final class Prometheus {
        private final String name;
        private final Queue<String> delivered = new ConcurrentLinkedQueue<>();
        private volatile Duration clockBehind = Duration.ZERO;
        private String host;
        private ChildProcess process;

        Prometheus(String name) {
            this.name = name;
            this.host = "prometheus-" + name;
            serve("/" + name + "/api/v2/alerts", body -> forward(body.toJsonArray()));
        }

        private void forward(JsonArray alerts) {
            each(alerts).forEach(alert -> {
                for (String field : List.of("startsAt", "endsAt")) {
                    OffsetDateTime time = OffsetDateTime.parse(alert.getString(field));
                    alert.put(field, time.minus(clockBehind).toInstant().toString());
                }
            });
            if (tocsin.http()
                            .post("/api/v2/alerts", "application/json", alerts.encode())
                            .status()
                    == 200) {
                each(alerts).forEach(alert -> delivered.add(name(alert)));
            }
        }

        /** How many of its messages about an alert the appliance has taken. */
        long delivered(String alert) {
            return delivered.stream().filter(alert::equals).count();
        }

        void start(String... firing) throws IOException {
            writeRules(firing);
            Path config = Files.writeString(folder.resolve(name + ".yml"), """
                    global: {evaluation_interval: 1s}
                    rule_files: [%s-rules.yml]
                    alerting:
                      alertmanagers:
                      - {static_configs: [{targets: ["%s"]}]}
                      - {path_prefix: /%1$s, static_configs: [{targets: ["127.0.0.1:%d"]}]}
                    """.formatted(
                            name, alertmanager, server.getAddress().getPort()));
            process = launch(
                    DebianPackage.program("/usr/bin/prometheus", "prometheus").toString(),
                    "--config.file=" + config,
                    "--storage.tsdb.path=" + folder.resolve(name),
                    "--web.listen-address=127.0.0.1:" + FreePorts.free(),
                    "--web.external-url=http://" + host + ":9090",
                    // it is repeated every 5 s and valid for 16, so a process may stand still for 10
                    "--rules.alert.resend-delay=4s");
        }

        void reload(String... firing) throws IOException {
            writeRules(firing);
            process.signal("HUP");
        }

        private void writeRules(String... firing) throws IOException {
            StringBuilder rules = new StringBuilder("groups:\n- name: test\n  rules:\n");
            rules.append("  - {alert: Watchdog, expr: vector(1)}\n");
            for (String alert : ALERTS) {
                rules.append("  - {alert: %s, expr: vector(%d) > 0}\n"
                        .formatted(alert, List.of(firing).contains(alert) ? 1 : 0));
            }
            Files.writeString(folder.resolve(name + "-rules.yml"), rules);
        }
    }
}
