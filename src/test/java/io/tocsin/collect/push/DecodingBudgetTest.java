package io.tocsin.collect.push;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.tocsin.bench.load.WriteRequests;
import io.tocsin.bench.load.WriteRequests.Sample;
import io.tocsin.bus.Decoded;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.RequestBudget;
import io.tocsin.collect.metrics.ExporterSettings;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.collect.metrics.ShippedMappings;
import io.tocsin.model.CheckResult;
import io.tocsin.model.HealthCheck;
import io.tocsin.model.ResourceUsage;
import io.tocsin.serve.HttpFault;
import io.tocsin.sources.HeapBudget;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The decoders of pushed requests count what they allocate, and what is kept of their series. */
class DecodingBudgetTest {
    private static final int ROOM = 2 << 20;

    private final HeapBudget kept = new HeapBudget(ROOM, ROOM / 16, () -> false);
    private MetricsMapper mapper = new MetricsMapper(
            MappingSettings.DEFAULT, ExporterSettings.NONE, Set.of(), 1_000_000, kept, new SimpleMeterRegistry());
    private SeriesFinder finder = new SeriesFinder(mapper, MappingSettings.DEFAULT);

    private PushedSamples request() {
        return new PushedSamples(
                mapper, Instant.parse("2026-01-01T00:00:00Z"), 100_000, RequestBudget.withRoomFor(ROOM));
    }

    private Decoded write(byte[] body) {
        PushedSamples samples = request();
        WriteRequestDecoder.decode1(body, finder, samples);
        return samples.decoded();
    }

    private Decoded otlp(byte[] metric) {
        PushedSamples samples = request();
        OtlpDecoder.decode(
                field(1, field(2, field(2, metric))),
                finder,
                new ResourceLabels(MappingSettings.DEFAULT, List.of()),
                samples);
        return samples.decoded();
    }

    private static byte[] field(int number, byte[] content) {
        return WriteRequests.message(out -> out.writeByteArray(number, content));
    }

    private static byte[] repeated(String bytes, int times) {
        return bytes.repeat(times).getBytes(StandardCharsets.ISO_8859_1);
    }

    private static void assertTooLarge(Runnable decoding) {
        assertThatThrownBy(decoding::run).isInstanceOf(HttpFault.class).hasMessageContaining("of memory to decode");
    }

    private static byte[] series(String name, int from, int to) {
        return WriteRequests.version1(IntStream.range(from, to)
                .mapToObj(i -> new Sample(Map.of("__name__", name, "instance", "web-1:80", "id", "r" + i), 1, 0))
                .toList());
    }

    @Test
    void otlpOfAFifthOfTheBudgetIsRefusedIfItGrowsBeyondIt() {
        String json = """
                {"resourceMetrics":[{"scopeMetrics":[{"metrics":[{"histogram":{"dataPoints":[{"bucketCounts":[%s1]}]}}]}]}]}
                """.formatted("1,".repeat(200_000));

        assertTooLarge(() -> OtlpJson.toProtobuf(
                json.getBytes(StandardCharsets.UTF_8), request().budget()));
        // exponential buckets, quantiles, and attributes
        assertTooLarge(() -> otlp(field(10, field(1, field(8, field(2, new byte[400_000]))))));
        assertTooLarge(() -> otlp(field(11, field(1, repeated("2\0", 200_000)))));
        assertTooLarge(() -> otlp(field(5, field(1, repeated(":\0", 200_000)))));
    }

    @Test
    void remoteWriteOfAFifthOfTheBudgetIsRefusedIfItGrowsBeyondIt() {
        byte[] longLabel = WriteRequests.message(out -> {
            for (Map.Entry<String, String> label :
                    Map.of("__name__", "m", "a", "x".repeat(4000)).entrySet()) {
                out.writeByteArray(1, WriteRequests.message(pair -> {
                    pair.writeString(1, label.getKey());
                    pair.writeString(2, label.getValue());
                }));
            }
            out.writeRawBytes(repeated("\u0012\0", 1000));
        });

        // samples, the buckets of a native histogram, the keys of readings, and symbols
        assertTooLarge(() -> write(field(1, repeated("\u0012\0", 200_000))));
        assertTooLarge(() -> write(field(1, field(4, field(12, new byte[400_000])))));
        assertTooLarge(() -> write(field(1, longLabel)));
        assertTooLarge(() -> WriteRequestDecoder.decode2(repeated("\"\0", 300_000), finder, request()));
    }

    @Test
    void targetThatIsDownAndFullDiskReachTheSessionWhenTheBudgetIsUsedUp() throws Exception {
        mapper = ShippedMappings.within(kept);
        finder = new SeriesFinder(mapper, MappingSettings.DEFAULT);
        kept.add(ROOM);
        Map<String, String> disk = Map.of("mountpoint", "/", "device", "/dev/sda1", "fstype", "ext4");

        Decoded decoded = write(WriteRequests.version1(List.of(
                sample("node_filesystem_size_bytes", disk, 1e11),
                sample("node_filesystem_free_bytes", disk, 1e9),
                sample("node_filesystem_avail_bytes", disk, 1e9),
                sample("up", Map.of(), 0))));

        assertThat(decoded.rejected()).isEmpty();
        assertThat(decoded.accepted())
                .anyMatch(one -> one instanceof HealthCheck check && check.result() == CheckResult.FAIL)
                .anyMatch(one -> one instanceof ResourceUsage usage && usage.usagePercent() > 98);
        assertThat(finder.size()).isZero();
        assertThat(kept.free(true)).isGreaterThan(ROOM / 20);
    }

    private static Sample sample(String name, Map<String, String> own, double value) {
        Map<String, String> labels = new HashMap<>(own);
        labels.putAll(Map.of("__name__", name, "job", "node", "instance", "web-1:9100"));
        return new Sample(labels, value, 0);
    }

    @Test
    void seriesThatAreNotRememberedCountInTheirRequest() {
        kept.add(ROOM);

        assertThat(write(series("m", 0, 2000)).accepted()).hasSize(2000);
        assertTooLarge(() -> write(series("m", 0, 5000)));
    }

    @Test
    void summaryWithEverNewSeriesLeavesRoomForOthers() {
        IntStream.range(0, 20).forEach(i -> write(series("noisy_count", i * 1000, i * 1000 + 1000)));

        assertThat(kept.free(false)).isGreaterThan(ROOM / 5);
    }

    @Test
    void metricWithEverNewSeriesLeavesRoomForOthersAndItsKnownSeriesGoOn() {
        assertThat(write(series("noisy", 0, 4000)).accepted()).hasSize(4000);
        assertThat(finder.size()).isBetween(2000, 3000);
        assertThat(kept.drainRefusals())
                .singleElement()
                .satisfies(
                        one -> assertThat(one.getValue().what()).isEqualTo("rates of new series of noisy from web-1"));

        assertThat(write(series("noisy", 0, 100)).accepted()).hasSize(100);
        assertThat(write(series("other", 0, 100)).accepted()).hasSize(100);
    }
}
