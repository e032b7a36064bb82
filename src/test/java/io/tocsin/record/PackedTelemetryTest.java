package io.tocsin.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tocsin.model.CounterStep;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PackedTelemetryTest {
    private static final Instant AT = Instant.parse("2026-11-23T10:00:00.123456789Z");

    private static Telemetry metric(int second, double value) {
        Head head = new Head(
                "main",
                "n1",
                AT.plusSeconds(second).minusMillis(3),
                AT.plusSeconds(second),
                Map.of("disk", "sda"),
                Duration.ofSeconds(30),
                true,
                null);
        return new Metric(head, "queue", value);
    }

    @Test
    void unpackedMessagesEqualThePackedOnes() {
        List<Telemetry> messages = List.of(metric(0, 1.5), metric(3, -0.0), metric(1, 1e300));

        assertThat(PackedTelemetry.read(PackedTelemetry.of(messages))).isEqualTo(messages);
        assertThat(PackedTelemetry.read(PackedTelemetry.of(List.of()))).isEmpty();
    }

    @Test
    void samplesOfCountersFollowWhatEarlierReleasesRead() {
        Metric plain = (Metric) metric(3, 2);
        Metric rate = new Metric(plain.head(), plain.name(), 2, CounterStep.of(1, 31.5, true));
        byte[] packed = PackedTelemetry.of(List.of(metric(0, 1), rate, metric(4, 1)));
        assertThat(PackedTelemetry.read(packed)).containsExactly(metric(0, 1), rate, metric(4, 1));

        byte[] without = PackedTelemetry.of(List.of(metric(0, 1), plain, metric(4, 1)));
        assertThat(packed[0]).as("the version").isEqualTo((byte) 1);
        assertThat(Arrays.copyOfRange(packed, 5, packed.length))
                .startsWith(Arrays.copyOfRange(without, 5, without.length));
    }

    @Test
    void relayedSeriesStaysMarkedWithoutGainingALabel() {
        Metric plain = (Metric) metric(0, 1);
        List<Telemetry> messages = List.of(
                plain.with(plain.head().without(Set.of(Head.RELAYED))),
                plain.with(plain.head().without(Set.of(Head.QUERIED))));

        assertThat(PackedTelemetry.read(PackedTelemetry.of(messages))).isEqualTo(messages);
    }

    @Test
    void everyChangedOrMissingByteIsDetected() {
        byte[] packed = PackedTelemetry.of(List.of(metric(0, 1.5), metric(3, 7)));
        for (int i = 0; i < packed.length; i++) {
            byte[] damaged = packed.clone();
            damaged[i] ^= 0x10;
            assertThatThrownBy(() -> PackedTelemetry.read(damaged)).isInstanceOf(RecordingException.class);
            byte[] cut = Arrays.copyOf(packed, i);
            assertThatThrownBy(() -> PackedTelemetry.read(cut)).isInstanceOf(RecordingException.class);
        }
    }
}
