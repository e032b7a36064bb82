package io.tocsin.it.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import io.tocsin.DebianPackage;
import io.tocsin.Slow;
import io.tocsin.it.EditedRules;
import io.tocsin.it.LocalAppliance;
import io.tocsin.it.PackagedJar;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An appliance that runs plugins of Nagios, and that jobs report to with curl and ExESDB by its forwarder. */
@Slow
class JobsIT {
    @TempDir
    static Path folder;

    private static LocalAppliance tocsin;

    @BeforeAll
    static void start() {
        Path plugins = DebianPackage.program("/usr/lib/nagios/plugins/check_http", "monitoring-plugins-basic")
                .getParent();
        EditedRules editedRules = EditedRules.only(
                        folder.resolve("rules"),
                        "threshold/health_check",
                        "threshold/external",
                        "threshold/component",
                        "absence/checkin",
                        "exesdb/members",
                        "exesdb/store",
                        "routing/log")
                .withTimes("1s", "0s");
        tocsin = new LocalAppliance(folder, editedRules.folder()).withSkips();
        // a plugin may take as long as its interval
        tocsin.config("""
                        collect:
                          probes:
                            page: {node: web-1, every: 30s, nagios: [%1$s/check_http, -I, 127.0.0.1, -p, "%2$s", -u, /-/healthy]}
                            port: {node: web-1, every: 30s, nagios: [%1$s/check_http, -I, 127.0.0.1, -p, "1"]}
                            disk: {node: web-1, every: 30s, nagios: [%1$s/check_disk, -w, 100%%, -c, 0%%, -p, /]}
                            load: {node: web-1, every: 30s, nagios: [%1$s/check_load, -w, "9999,9999,9999", -c, "9999,9999,9999"]}
                          checkins:
                            report: {every: 10s, grace: 0s, node: db-1, severity: critical}
                        """.formatted(plugins, tocsin.url().replaceAll(".*:", "")))
                .start();
    }

    @AfterAll
    static void stop() {
        tocsin.close();
    }

    private static Map<String, JsonObject> alerts(String node) {
        return tocsin.http().alerts("&state=firing&node=" + node).stream()
                .collect(Collectors.toMap(alert -> alert.getString("subject"), alert -> alert));
    }

    @Test
    void pluginsRaiseOneAlertEachWithTheirOwnSeverityAndText() {
        // on a busy machine the page may have answered too late before
        await().untilAsserted(
                        () -> assertThat(alerts("web-1")).containsOnlyKeys("web-1/plugin:disk", "web-1/plugin:port"));
        JsonObject disk = alerts("web-1").get("web-1/plugin:disk");
        assertThat(disk.getString("severity")).isEqualTo("warning");
        assertThat(disk.getString("message")).startsWith("check disk fails: DISK WARNING - free space: /");
        JsonObject port = alerts("web-1").get("web-1/plugin:port");
        assertThat(port.getString("severity")).isEqualTo("critical");
        assertThat(port.getString("message")).containsIgnoringCase("connection refused");

        await().untilAsserted(() -> assertThat(
                        tocsin.http().get("/api/v1/clusters/default/readings").body())
                .contains("check_disk_bytes", "check_http_seconds", "check_http_bytes", "\"load15\""));
    }

    @Test
    void jobThatIsMissedIsAnAlertUntilItComes() {
        tocsin.skipping(10).until(() -> alerts("db-1").containsKey("db-1{checkin=report}"));
        JsonObject missed = alerts("db-1").get("db-1{checkin=report}");
        assertThat(missed.getString("message")).startsWith("report on db-1 has never checked in");
        assertThat(missed.getString("severity")).isEqualTo("critical");

        assertThat(curl("report")).isEmpty();
        // after ten more seconds the job is missed again
        await().until(() -> !tocsin.http().alerts("&state=resolved&node=db-1").isEmpty());
    }

    @Test
    void failureIsAnAlertWithItsOutputUntilTheNextSuccess() {
        assertThat(curl("backup/start?every=1d&grace=1h&node=db-2")).contains("backup is new and expected every 1d");
        assertThat(curl("backup/3", "--data-binary", "no space left")).isEmpty();
        await().until(() -> !alerts("db-2").isEmpty());
        assertThat(alerts("db-2").get("db-2{checkin=backup}").getString("message"))
                .isEqualTo("backup failed on db-2 with exit code 3");
        assertThat(tocsin.run("checkin", "list").out()).contains("backup", "failed 3", "every 1d", "db-2");
        assertThat(curl("backup")).isEmpty();
        await().until(() -> alerts("db-2").isEmpty());
    }

    @Test
    void structsOfExesdbBecomeTelemetryAndAlerts() {
        String output = elixir("exesdb.exs");
        assertThat(output).contains("forwarded").doesNotContain("rejected", "refused");

        await().untilAsserted(() -> assertThat(tocsin.http().alerts("&state=firing&cluster=events"))
                .extracting(alert -> alert.getString("alert_type"), alert -> alert.getString("message"))
                .containsExactlyInAnyOrder(
                        tuple("component_unhealthy", "store_worker is unhealthy"),
                        tuple("node_failure", "Node node2 has become unresponsive")));
        assertThat(tocsin.http().get("/api/v1/clusters/events/readings").body())
                .contains("event_emission", "persistence_write", "persistence_check", "\"streams\"", "5838471372");
        await().untilAsserted(() -> assertThat(
                        tocsin.http().get("/api/v1/diagnostics").body())
                .contains("function_calls", "bottleneck_detection", "largest_processes"));
    }

    @Test
    void answersAndBroadcastsOfARealExesdbRaiseOneAlertForEachFault() {
        assertThat(elixir("observed.exs")).contains(" 0 failures");

        await().untilAsserted(() -> assertThat(tocsin.http().alerts("&cluster=observed"))
                .extracting(
                        alert -> alert.getString("severity") + " " + alert.getString("alert_type"),
                        alert -> alert.getString("message"))
                .containsExactlyInAnyOrder(
                        tuple(
                                "critical exesdb_node_down",
                                "es3 is down: it does not answer the leader of the store orders"),
                        tuple("critical node_failure", "Node es4 disconnected"),
                        tuple("critical component_unhealthy", "projector is unhealthy"),
                        tuple("critical exesdb_store_failure", "Write failed after 3ms: gone"),
                        tuple("critical exesdb_persistence_errors", "persistence has failed 3 times in 5 minutes"),
                        tuple("warning exesdb_emitter_crashes", "emitters have crashed 3 times in 10 minutes")));
        assertThat(tocsin.http().get("/api/v1/clusters/observed/readings").body())
                .contains("persistence_operation_duration_ms", "exesdb_read_ms", "exesdb_beam_usage_percent", "append")
                .contains("exesdb_commit_index", "exesdb_subscriptions", "resource_usage");
        await().untilAsserted(() -> assertThat(
                        tocsin.http().get("/api/v1/diagnostics").body())
                .contains("slow_append", "probe_cycle_degraded", "emitter_pool"));
    }

    /** Runs a script of {@code src/test/elixir} against the appliance; returns its output. */
    private static String elixir(String script) {
        Path lib = DebianPackage.program(
                        "/usr/lib/elixir/bin/elixir",
                        "elixir",
                        "erlang-base",
                        "erlang-asn1",
                        "erlang-crypto",
                        "erlang-inets",
                        "erlang-public-key",
                        "erlang-ssl")
                .resolve("../../..")
                .normalize();
        // the start script expects Erlang where it would be installed; its schedulers spin while they wait, unless
        // +sbwt
        return succeed(List.of("sh", "-c", """
                        export ROOTDIR="$0/erlang" BINDIR="$(echo "$0"/erlang/erts-*/bin)" EMU=beam PROGNAME=erl
                        exec "$BINDIR/erlexec" -noshell +fnu +sbwt none +sbwtdcpu none +sbwtdio none \\
                          -pa "$0"/elixir/lib/*/ebin -s elixir start_cli -extra "$@"
                        """, lib.toString(), "src/test/elixir/" + script, tocsin.url()));
    }

    private static String curl(String path, String... options) {
        List<String> command =
                new ArrayList<>(List.of("curl", "-fsS", "--max-time", "30", tocsin.url() + "/api/v1/checkin/" + path));
        command.addAll(List.of(options));
        return succeed(command);
    }

    /** Runs a command that must succeed; returns its output. */
    private static String succeed(List<String> command) {
        PackagedJar.Result result = PackagedJar.finish(PackagedJar.PROJECT, Map.of(), command);
        assertThat(result.code()).as(result.all()).isZero();
        return result.all();
    }
}
