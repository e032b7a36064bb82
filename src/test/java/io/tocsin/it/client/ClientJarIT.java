package io.tocsin.it.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.tocsin.Slow;
import io.tocsin.it.PackagedJar;
import io.tocsin.it.TestClassPath;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jar for other applications has the model, its JSON and the client, and nothing else of Tocsin. */
@Slow
class ClientJarIT {
    private static final Path CLIENT = PackagedJar.PROJECT.resolve("target/tocsin-client.jar");
    private static final String ALERT = """
            {"id":"0123456789ab-1","key":"main/memory_usage/web-1","cluster":"main","node":"web-1","subject":"web-1",
             "alert_type":"memory_usage","severity":"critical","message":"memory at 97 %","context":{},"value":97.0,
             "limit":95.0,"limit_type":"max","quiet_for":"30s","runbook":null,"rules":[],"labels":{},"state":"firing",
             "stale":false,"degraded":false,"escalation_level":0,"level_since":"2026-01-05T03:00:00Z",
             "next_escalation_at":null,"since":"2026-01-05T03:00:00Z","fired_at":"2026-01-05T03:00:00Z",
             "acknowledged_at":null,"acknowledged_by":null,"ack_message":null,"ack_expires_at":null,"auto_ack":null,
             "resolved_at":null,"resolved_because":null,"resolved_by":null,"updated_at":"2026-01-05T03:00:10Z",
             "timestamp":"2026-01-05T03:00:10Z","revision":2,"rule_hash":"abc"}""";

    @TempDir
    Path folder;

    @Test
    void programWithTheClientJarAloneWritesTelemetryAndReadsAlerts() {
        TestClassPath libraries = TestClassPath.of(
                        "vertx-core",
                        "vertx-core-logging",
                        "jackson-core",
                        "netty-buffer",
                        "netty-common",
                        "netty-codec-base",
                        "netty-handler",
                        "netty-resolver",
                        "netty-resolver-dns",
                        "netty-codec-dns",
                        "netty-codec-http",
                        "netty-codec-http2",
                        "netty-transport")
                .and(CLIENT);
        libraries.compile(PackagedJar.PROJECT.resolve("docs/examples/client"), folder);
        PackagedJar.Result result = PackagedJar.finish(
                folder,
                Map.of(),
                List.of(
                        PackagedJar.JAVA,
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        libraries.and(folder).path(),
                        "Client",
                        ALERT));
        assertThat(result.code()).as(result.all()).isZero();
        assertThat(result.out().lines())
                .containsExactly(
                        "tocsin.telemetry {\"type\":\"resource_usage\",\"cluster\":\"main\",\"node\":\"web-1\","
                                + "\"resource_type\":\"memory\",\"usage_percent\":97.0,"
                                + "\"timestamp\":\"2026-01-05T03:00:00Z\",\"ttl\":\"30s\"}",
                        "CRITICAL main/memory_usage/web-1 FIRING: memory at 97 %");

        PackagedJar.Result withoutHazelcast = PackagedJar.finish(
                folder,
                Map.of(),
                List.of(PackagedJar.JAVA, "-cp", libraries.and(folder).path(), "Client$Joined"));
        assertThat(withoutHazelcast.code()).isEqualTo(1);
        assertThat(withoutHazelcast.err())
                .contains("joining Tocsin needs Hazelcast; add io.vertx:vertx-hazelcast", "hazelcast:5.7.0");
    }

    @Test
    void clientJarHoldsThreePackages() throws IOException {
        Set<String> folders = new TreeSet<>();
        try (JarFile jar = new JarFile(CLIENT.toFile())) {
            jar.stream()
                    .map(ZipEntry::getName)
                    .filter(name -> name.endsWith(".class"))
                    .map(name -> name.substring(0, name.lastIndexOf('/')))
                    .forEach(folders::add);
        }
        assertThat(folders).containsExactly("io/tocsin/bus", "io/tocsin/client", "io/tocsin/model");
    }
}
