package io.tocsin.collect.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.DebianPackage;
import io.tocsin.FreePorts;
import io.tocsin.Slow;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.metrics.ExpositionText;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.collect.metrics.SampleBatch;
import io.tocsin.config.ConfigLoader;
import io.tocsin.config.Overrides;
import io.tocsin.model.Metric;
import io.tocsin.model.ResourceUsage;
import io.tocsin.model.Telemetry;
import io.tocsin.sources.HeapBudget;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import oshi.SystemInfo;

/** What the shipped mapping makes of the real node_exporter is what the collector of this host reports. */
@Slow
class NodeExporterIT {
    private static final Duration TTL = Duration.ofSeconds(15);

    @TempDir
    Path noContainer;

    @Test
    void mappedReadingsEqualThoseOfTheHostCollector() throws Exception {
        int port = FreePorts.free();
        Process exporter = new ProcessBuilder(
                        DebianPackage.program("/usr/bin/prometheus-node-exporter", "prometheus-node-exporter")
                                .toString(),
                        "--web.listen-address=127.0.0.1:" + port,
                        // so that the mapping has to leave out what the exporter does by default
                        "--collector.filesystem.fs-types-exclude=^none$",
                        "--collector.filesystem.mount-points-exclude=^none$")
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            compare(URI.create("http://127.0.0.1:" + port + "/metrics"));
        } finally {
            exporter.destroyForcibly().waitFor();
        }
    }

    private void compare(URI metrics) throws Exception {
        MetricsMapper mapper = new MetricsMapper(
                MappingSettings.DEFAULT,
                ConfigLoader.load(Path.of("config/tocsin.yaml"), Map.of(), Map.of(), new Overrides(null, null))
                        .settings()
                        .sources()
                        .exporters(),
                Set.of(),
                100_000,
                HeapBudget.unlimited(),
                new SimpleMeterRegistry());
        ExpositionText source = new ExpositionText(mapper, Map.of("job", "node", "instance", "here:9100"));
        List<Sampler> host = host();
        for (Sampler part : host) {
            // the first look at the hardware takes long
            part.sample(Instant.now());
        }
        // rates need two looks; on a busy machine those of one pair may be seconds apart
        await().pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            Instant now = Instant.now();
            SampleBatch batch = mapper.batch(now, TTL);
            source.add(get(metrics), batch);
            List<Telemetry> sampled = new ArrayList<>();
            for (Sampler part : host) {
                sampled.addAll(part.sample(now));
            }
            assertAgree(sampled, batch.telemetry());
        });
    }

    private static void assertAgree(List<Telemetry> sampled, List<Telemetry> scraped) {
        Map<String, ResourceUsage> ours = usages(sampled);
        Map<String, ResourceUsage> theirs = usages(scraped);
        // only node_exporter reports a tmpfs, such as /tmp on some systems
        theirs.values().removeIf(usage -> "tmpfs".equals(usage.labels().get("fstype")));
        assertThat(theirs).containsOnlyKeys(ours.keySet());
        ours.forEach((key, usage) -> {
            ResourceUsage other = theirs.get(key);
            assertThat(other.totalAvailable()).as(key).isEqualTo(usage.totalAvailable());
            // the two look at slightly different times
            boolean rate = key.contains("|cpu|") || key.contains("|network|");
            assertThat(Math.abs(other.usagePercent() - usage.usagePercent()))
                    .as("%s: %s, %s", key, usage.usagePercent(), other.usagePercent())
                    .isLessThan(rate ? 25 : 5);
        });
        assertThat(scraped)
                .filteredOn(one -> one instanceof Metric metric && metric.name().equals("node_load1"))
                .singleElement()
                .satisfies(load -> assertThat(((Metric) load).subject()).isEqualTo("here/node_load1"));
    }

    /** The samplers of this host; node_exporter knows nothing of the limits of a container. */
    private List<Sampler> host() {
        SystemInfo system = new SystemInfo();
        UsageReadings usage = new UsageReadings(new HostSettings(true, Duration.ofSeconds(5), "default", "here"));
        return List.of(
                new CpuSampler(usage, () -> system.getHardware().getProcessor(), noContainer, System::nanoTime),
                new MemorySampler(usage, () -> system.getHardware().getMemory(), noContainer),
                new DiskSampler(
                        usage, () -> system.getOperatingSystem().getFileSystem().getFileStores(true), Path.of("/")),
                new NetworkSampler(usage, () -> system.getHardware().getNetworkIFs(true), Path.of("/")));
    }

    private static Map<String, ResourceUsage> usages(List<Telemetry> telemetry) {
        Map<String, ResourceUsage> usages = new TreeMap<>();
        telemetry.stream()
                .filter(ResourceUsage.class::isInstance)
                .map(ResourceUsage.class::cast)
                .forEach(usage -> usages.put(usage.key(), usage));
        return usages;
    }

    private static String get(URI metrics) throws IOException, InterruptedException {
        return HttpClient.newHttpClient()
                .send(HttpRequest.newBuilder(metrics).build(), HttpResponse.BodyHandlers.ofString())
                .body();
    }
}
