package io.tocsin.platform.binary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.DayOfWeek;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A record comes back as it was, and bytes cannot choose what is made of them. */
class RecordCodecTest {
    private record Part(String text, Double limit, Duration hold, DayOfWeek day) {}

    private record Whole(int count, long millis, boolean on, Set<String> names, Map<String, List<Part>> parts) {}

    private record Named(String type) {}

    private record Open(Object type) {}

    private record OfClass(Class<?> type) {}

    private static Whole whole(String... names) {
        List<Part> parts = List.of(
                new Part("größer", -0.1, Duration.ofMillis(1500), DayOfWeek.SUNDAY), new Part(null, null, null, null));
        return new Whole(-1, 1L << 40, true, new LinkedHashSet<>(List.of(names)), Map.of("größer", parts));
    }

    @Test
    void recordComesBackEqual() {
        assertThat(RecordCodec.decode(RecordCodec.encode(whole("a", "b")), Whole.class))
                .isEqualTo(whole("a", "b"));
    }

    @Test
    void equalRecordsHaveEqualBytes() {
        assertThat(RecordCodec.encode(whole("a", "b"))).isEqualTo(RecordCodec.encode(whole("b", "a")));
    }

    @Test
    void bytesOfAnotherLengthAreRefused() {
        byte[] bytes = RecordCodec.encode(whole("a"));
        for (int length = 0; length < bytes.length + 2; length++) {
            byte[] other = Arrays.copyOf(bytes, length);
            if (length != bytes.length) {
                assertThatIllegalArgumentException().isThrownBy(() -> RecordCodec.decode(other, Whole.class));
            }
        }
    }

    @Test
    void bytesCannotNameAClass() {
        byte[] bytes = RecordCodec.encode(new Named(StringBuilder.class.getName()));
        assertThatIllegalArgumentException().isThrownBy(() -> RecordCodec.decode(bytes, Open.class));
        assertThatIllegalArgumentException().isThrownBy(() -> RecordCodec.decode(bytes, OfClass.class));
    }
}
