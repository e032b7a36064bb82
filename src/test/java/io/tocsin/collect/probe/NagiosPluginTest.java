package io.tocsin.collect.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.tocsin.model.CheckResult;
import io.tocsin.model.Head;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.Metric;
import io.tocsin.model.Severity;
import io.tocsin.model.Telemetry;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class NagiosPluginTest {
    private static final Duration PATIENT = Duration.ofSeconds(60);

    private Vertx vertx;

    @BeforeEach
    void start(Vertx vertx) {
        this.vertx = vertx;
    }

    @Test
    void okPassesWithItsValuesAsMetrics() throws Exception {
        List<Telemetry> messages = run("echo \"PING OK - 2 ms|rta=2.5ms;100;500;0; pl=0%;20;60\"", PATIENT);

        HealthCheck check = (HealthCheck) messages.get(0);
        assertThat(check.checkName()).isEqualTo("plugin:gate");
        assertThat(check.result()).isEqualTo(CheckResult.PASS);
        assertThat(check.severity()).isNull();
        assertThat(check.details()).containsEntry("state", "ok").containsEntry("output", "PING OK - 2 ms");
        assertThat(messages.subList(1, 3))
                .extracting(one -> ((Metric) one).name(), one -> ((Metric) one).value(), Telemetry::labels)
                .containsExactly(
                        tuple("sh_seconds", 0.0025, Map.of("check", "gate", "label", "rta")),
                        tuple("sh_percent", 0.0, Map.of("check", "gate", "label", "pl")));
    }

    @Test
    void warningAndCriticalKeepTheirTextAndSeverity() throws Exception {
        HealthCheck warning = check("echo 'DISK WARNING - / 18% free| /=1MB'; exit 1");
        assertThat(warning.error()).isEqualTo("DISK WARNING - / 18% free");
        assertThat(warning.severity()).isEqualTo(Severity.WARNING);

        HealthCheck critical = check("echo 'DISK CRITICAL'; exit 2");
        assertThat(critical.error()).isEqualTo("DISK CRITICAL");
        assertThat(critical.severity()).isEqualTo(Severity.CRITICAL);
        assertThat(check("exit 2").error()).isEqualTo("sh reports critical without a reason");
    }

    @Test
    void longTextAndItsPerformanceDataAreReadToo() throws Exception {
        List<Telemetry> messages = run("printf 'first|a=1\\nsecond\\nthird|b=2\\nc=3\\n'", PATIENT);

        assertThat(((HealthCheck) messages.get(0)).details()).containsEntry("output", "first\nsecond\nthird");
        assertThat(messages.subList(1, 4))
                .extracting(one -> one.labels().get("label"))
                .containsExactly("a", "b", "c");
    }

    @Test
    void unknownAndOtherExitCodesAreReportedAsSuch() throws Exception {
        HealthCheck unknown = check("echo 'could not open the socket'; exit 3");
        assertThat(unknown.error()).isEqualTo("sh cannot tell the state: could not open the socket");
        assertThat(unknown.severity()).isEqualTo(Severity.WARNING);
        assertThat(unknown.details()).containsEntry("state", "unknown");

        assertThat(check("echo 'no such library' >&2; exit 127").error())
                .isEqualTo("sh ended with exit code 127, a plugin ends with 0 to 3: no such library");
    }

    @Test
    void noiseOnStandardErrorIsNotTheResult() throws Exception {
        assertThat(check("echo 'deprecated option' >&2; echo 'LOAD CRITICAL'; exit 2")
                        .error())
                .isEqualTo("LOAD CRITICAL");
    }

    @Test
    void pluginThatHangsOrIsMissingIsAWarning() throws Exception {
        HealthCheck hanging =
                (HealthCheck) run("exec sleep 300", Duration.ofMillis(200)).get(0);
        assertThat(hanging.result()).isEqualTo(CheckResult.TIMEOUT);
        assertThat(hanging.error()).isEqualTo("sh did not end within 200ms and was killed");
        assertThat(hanging.severity()).isEqualTo(Severity.WARNING);

        HealthCheck missing = (HealthCheck)
                run(List.of("/no/such/check_disk", "-w", "secret"), PATIENT).get(0);
        assertThat(missing.error())
                .startsWith("/no/such/check_disk cannot be started")
                .doesNotContain("secret");
        assertThat(missing.severity()).isEqualTo(Severity.WARNING);
        assertThat(missing.details()).containsEntry(HealthCheck.INCONCLUSIVE, true);
        assertThat(hanging.details()).containsEntry(HealthCheck.INCONCLUSIVE, true);
        assertThat(check("exit 3").details()).doesNotContainKey(HealthCheck.INCONCLUSIVE);
    }

    @Test
    void floodOfOutputCostsItsValuesOnly() throws Exception {
        List<Telemetry> messages =
                run("echo 'OK|a=1'; head -c 300000 /dev/zero | tr '\\\\0' 'x'; echo; exit 1", PATIENT);

        assertThat(messages).hasSize(1);
        HealthCheck check = (HealthCheck) messages.get(0);
        assertThat(check.error()).isEqualTo("OK");
        assertThat(check.details().get("performance_ignored").toString()).startsWith("the output is too long: ");
    }

    @Test
    void valuesBeyondTheLimitAreLeftOutAndCounted() throws Exception {
        List<Telemetry> messages = run("printf 'OK|'; for i in $(seq 210); do printf \"v$i=1 \"; done", PATIENT);

        assertThat(messages).hasSize(1 + NagiosPlugin.MOST_VALUES);
        assertThat(((HealthCheck) messages.get(0)).details())
                .containsEntry("performance_ignored", "10 values, more than 200");
    }

    private HealthCheck check(String script) throws Exception {
        return (HealthCheck) run(script, PATIENT).get(0);
    }

    private List<Telemetry> run(String script, Duration timeout) throws Exception {
        return run(List.of("sh", "-c", script), timeout);
    }

    private List<Telemetry> run(List<String> words, Duration timeout) throws Exception {
        Probe probe = new CommandProbe(vertx, words, timeout, new NagiosPlugin());
        try {
            ProbeResult result =
                    probe.check().toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
            var settings = new ProbeSettings(
                    "gate",
                    "main",
                    "n1",
                    "gate",
                    new ProbeSettings.Nagios(words),
                    Duration.ofSeconds(10),
                    timeout,
                    Map.of());
            Head head = Head.of("main", "n1", Instant.EPOCH, Duration.ofSeconds(30));
            return NagiosPlugin.telemetry(settings, words, result, 1, head);
        } finally {
            probe.close();
        }
    }
}
