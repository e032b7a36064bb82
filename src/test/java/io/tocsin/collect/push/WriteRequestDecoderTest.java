package io.tocsin.collect.push;

import static io.tocsin.bench.load.WriteRequests.message;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.tocsin.bench.load.WriteRequests;
import io.tocsin.bench.load.WriteRequests.Sample;
import io.tocsin.bus.Decoded;
import io.tocsin.bus.InvalidMessage;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.RequestBudget;
import io.tocsin.collect.metrics.MetricsFixtures;
import io.tocsin.collect.metrics.MetricsMapper;
import io.tocsin.collect.metrics.SampleBatch;
import io.tocsin.model.LatencyMetric;
import io.tocsin.model.Metric;
import io.tocsin.model.Percentile;
import io.tocsin.model.SystemState;
import io.tocsin.model.Telemetry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WriteRequestDecoderTest {
    private static final Instant NOW = Instant.parse("2026-12-20T03:00:00Z");
    private static final long AT = NOW.toEpochMilli() - 500;
    private static final Map<String, String> LOAD =
            Map.of("__name__", "node_load1", "instance", "web-1:9100", "zone", "a");

    private final MetricsMapper mapper = MetricsFixtures.metricsMapper(MappingSettings.DEFAULT);
    private final SeriesFinder finder = new SeriesFinder(mapper, MappingSettings.DEFAULT);

    private Decoded decode1(byte[] body) {
        PushedSamples samples = new PushedSamples(mapper, NOW, 100, RequestBudget.withRoomFor(32 << 20));
        WriteRequestDecoder.decode1(body, finder, samples);
        return samples.decoded();
    }

    private Decoded decode2(byte[] body) {
        PushedSamples samples = new PushedSamples(mapper, NOW, 100, RequestBudget.withRoomFor(32 << 20));
        WriteRequestDecoder.decode2(body, finder, samples);
        return samples.decoded();
    }

    private static String onlyFault(Decoded decoded) {
        assertThat(decoded.accepted()).isEmpty();
        assertThat(decoded.rejected()).hasSize(1);
        return decoded.rejected().get(0).error();
    }

    @Test
    void bothVersionsAreDecodedToTheSameSeries() {
        List<Sample> samples = List.of(new Sample(LOAD, 0.75, AT));

        List<Telemetry> first = decode1(WriteRequests.version1(samples)).accepted();
        List<Telemetry> second = decode2(WriteRequests.version2(samples, 2)).accepted();

        assertThat(first).singleElement().isInstanceOfSatisfying(Metric.class, metric -> {
            assertThat(metric.node()).isEqualTo("web-1");
            assertThat(metric.name()).isEqualTo("node_load1");
            assertThat(metric.value()).isEqualTo(0.75);
            assertThat(metric.labels()).containsEntry("zone", "a");
            assertThat(metric.timestamp()).isEqualTo(Instant.ofEpochMilli(AT));
            assertThat(metric.receivedAt()).isEqualTo(NOW);
        });
        assertThat(((Metric) second.get(0)).key()).isEqualTo(((Metric) first.get(0)).key());
        assertThat(finder.size()).isEqualTo(1);
    }

    /** Its buckets may shrink, so they have no rates. */
    @Test
    void gaugeHistogramIsReadAsGauges() {
        int gaugeHistogram = 4;
        List<Sample> samples = List.of(
                new Sample(Map.of("__name__", "queue_age_gcount"), 3, AT),
                new Sample(Map.of("__name__", "queue_age_bucket", "le", "+Inf"), 3, AT));

        assertThat(decode2(WriteRequests.version2(samples, gaugeHistogram)).accepted())
                .extracting(one -> ((Metric) one).name())
                .containsExactly("queue_age_gcount", "queue_age_bucket");
    }

    @Test
    void orderOfFieldsDoesNotMatter() {
        byte[] label = message(pair -> {
            pair.writeString(1, "__name__");
            pair.writeString(2, "up");
        });
        byte[] value = message(sample -> {
            sample.writeInt64(2, AT);
            sample.writeDouble(1, 1);
        });
        byte[] body = message(out -> out.writeByteArray(1, message(series -> {
            series.writeByteArray(2, value);
            series.writeByteArray(1, label);
        })));
        byte[] symbolsLast = message(out -> {
            out.writeByteArray(5, message(series -> {
                series.writeByteArray(2, value);
                series.writeUInt32(1, 1);
                series.writeUInt32(1, 2);
            }));
            out.writeString(4, "");
            out.writeString(4, "__name__");
            out.writeString(4, "up");
        });

        assertThat(decode1(body).accepted()).hasSize(1);
        assertThat(decode2(symbolsLast).accepted()).hasSize(1);
        assertThat(finder.size()).isEqualTo(1);
    }

    @Test
    void readingIsFreshForThreeIntervalsOfItsSeries() {
        long minute = 60_000;
        List<Duration> ttls = decode1(WriteRequests.version1(List.of(
                        new Sample(LOAD, 1, AT - 2 * minute),
                        new Sample(LOAD, 2, AT - minute),
                        new Sample(LOAD, 3, AT - minute + 15_000))))
                .accepted()
                .stream()
                .map(one -> one.head().ttl())
                .toList();

        assertThat(ttls).containsExactlyInAnyOrder(Duration.ofMinutes(5), Duration.ofMinutes(5), Duration.ofMinutes(1));
    }

    @Test
    void targetThatIsGoneFromDiscoveryEndsItsSeries() {
        Map<String, String> up = Map.of("__name__", "up", "instance", "web-1:9100", "job", "node");

        assertThat(decode1(WriteRequests.version1(List.of(new Sample(up, 0, AT))))
                        .accepted())
                .noneMatch(SystemState.class::isInstance);
        assertThat(decode1(WriteRequests.version1(List.of(new Sample(up, SampleBatch.END, AT))))
                        .accepted())
                .singleElement()
                .isInstanceOfSatisfying(SystemState.class, gone -> {
                    assertThat(gone.snapshotType()).isEqualTo(SystemState.SERIES_GONE);
                    assertThat(gone.node()).isEqualTo("web-1");
                    assertThat(gone.labels()).isEqualTo(Map.of("instance", "web-1:9100", "job", "node"));
                });
    }

    @Test
    void staleMarkerIsTakenAndBecomesNoReading() {
        Decoded decoded = decode1(WriteRequests.version1(List.of(new Sample(LOAD, SampleBatch.END, AT))));

        assertThat(decoded.accepted()).isEmpty();
        assertThat(decoded.rejected()).isEmpty();
    }

    @Test
    void invalidSeriesAreNamedAndOthersTaken() {
        Decoded decoded = decode1(WriteRequests.version1(List.of(
                new Sample(Map.of("instance", "web-1:9100"), 1, AT),
                new Sample(Map.of("__name__", "a", "instance", "x".repeat(300)), 1, AT),
                new Sample(Map.of("__name__", "b", "path", "x".repeat(5000)), 1, AT),
                new Sample(Map.of("__name__", "c"), 1, Long.MAX_VALUE),
                new Sample(LOAD, 1, AT))));

        assertThat(decoded.accepted()).hasSize(1);
        assertThat(decoded.rejected()).hasSize(4);
        assertThat(decoded.rejected().get(0).error()).contains("__name__", "web-1:9100");
        assertThat(decoded.rejected().get(1).error()).contains("256", "300");
        assertThat(decoded.rejected().get(2).error()).contains("labels.path", "4096", "5000");
        assertThat(decoded.rejected().get(3).error()).contains("timestamp", "9223372036854775807");
    }

    @Test
    void repeatedLabelsAndOtherBytesThanTextAreRefused() {
        byte[] twice = message(out -> out.writeByteArray(1, message(series -> {
            for (String value : List.of("a", "b")) {
                series.writeByteArray(1, message(pair -> {
                    pair.writeString(1, "path");
                    pair.writeString(2, value);
                }));
            }
            series.writeByteArray(2, new byte[0]);
        })));
        byte[] noText = message(out -> out.writeByteArray(1, message(series -> {
            series.writeByteArray(1, message(pair -> {
                pair.writeString(1, "__name__");
                pair.writeByteArray(2, new byte[] {(byte) 0xff});
            }));
            series.writeByteArray(2, new byte[0]);
        })));

        assertThat(onlyFault(decode1(twice))).contains("path twice");
        assertThat(onlyFault(decode1(noText))).contains("UTF-8");
    }

    @Test
    void nativeHistogramsBecomeLatencies() {
        // schema 3: each bucket is 9 % wide, and that with the index -16 ends at a quarter of a second
        assertThat(median(3, -16, new double[0])).isCloseTo(230, within(25.0));
        // custom bounds, as classic histograms are converted to
        assertThat(median(-53, 1, new double[] {0.1, 0.2})).isCloseTo(150, within(0.1));
    }

    private double median(int schema, int bucket, double[] bounds) {
        String name = "request" + bounds.length + "_duration_seconds";
        decode1(histogram(name, schema, bucket, bounds, 50, AT - 10_000));
        return decode1(histogram(name, schema, bucket, bounds, 150, AT)).accepted().stream()
                .filter(LatencyMetric.class::isInstance)
                .map(LatencyMetric.class::cast)
                .filter(one -> one.percentile() == Percentile.P50)
                .findFirst()
                .orElseThrow()
                .latencyMs();
    }

    /** A request with a native histogram that has one bucket. */
    private static byte[] histogram(String name, int schema, int bucket, double[] bounds, long count, long at) {
        byte[] histogram = message(out -> {
            out.writeUInt64(1, count);
            out.writeDouble(3, count);
            out.writeSInt32(4, schema);
            out.writeByteArray(11, message(span -> {
                span.writeSInt32(1, bucket);
                span.writeUInt32(2, 1);
            }));
            out.writeByteArray(12, message(differences -> differences.writeSInt64NoTag(count)));
            out.writeInt64(15, at);
            out.writeByteArray(16, message(values -> {
                for (double bound : bounds) {
                    values.writeDoubleNoTag(bound);
                }
            }));
        });
        return message(out -> out.writeByteArray(1, message(series -> {
            series.writeByteArray(1, message(pair -> {
                pair.writeString(1, "__name__");
                pair.writeString(2, name);
            }));
            series.writeByteArray(4, histogram);
        })));
    }

    @Test
    void textThatIsReferredToAgainAndAgainTakesNoMemory() {
        byte[] body = message(out -> {
            out.writeString(4, "");
            out.writeString(4, "x".repeat(100_000));
            out.writeByteArray(5, message(series -> {
                for (int i = 0; i < 100; i++) {
                    series.writeUInt32(1, 1);
                }
                series.writeByteArray(2, new byte[0]);
            }));
        });

        assertThat(onlyFault(decode2(body))).contains("1048576 bytes");
    }

    @Test
    void unreadableBodiesAndTooManySamplesAreRefusedAsAWhole() {
        byte[] good = WriteRequests.version1(List.of(new Sample(LOAD, 1, AT)));
        byte[] cut = java.util.Arrays.copyOf(good, good.length - 3);
        byte[] unknownSymbol = message(out -> out.writeByteArray(5, message(series -> series.writeUInt32(1, 7))));

        assertThatThrownBy(() -> decode1(cut)).isInstanceOf(InvalidMessage.class);
        assertThatThrownBy(() -> decode2(unknownSymbol))
                .isInstanceOf(InvalidMessage.class)
                .hasMessageContaining("found 7");
        assertThatThrownBy(() ->
                        decode1(WriteRequests.version1(java.util.Collections.nCopies(101, new Sample(LOAD, 1, AT)))))
                .isInstanceOf(InvalidMessage.class)
                .hasMessageContaining("collect.push.max_samples");
    }
}
