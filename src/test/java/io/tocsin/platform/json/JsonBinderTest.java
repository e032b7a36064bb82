package io.tocsin.platform.json;

import static com.fasterxml.jackson.annotation.JsonFormat.Feature.READ_UNKNOWN_ENUM_VALUES_AS_NULL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonProperty;
import io.tocsin.model.Severity;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonBinderTest {
    private record Shape(
            Instant startsAt,
            @JsonProperty("after_ms") Duration after,
            Duration endsAfter,
            Map<Severity, Long> counts,
            Severity severity,
            List<DayOfWeek> days,
            ZoneId zone,
            JsonObject free,
            boolean isOpen,
            String comment) {
        public boolean isEmpty() {
            return counts.isEmpty();
        }
    }

    private record Later(
            @Required long epoch,

            @JsonFormat(with = READ_UNKNOWN_ENUM_VALUES_AS_NULL)
            Severity severity) {}

    private static final Shape SHAPE = new Shape(
            Instant.parse("2026-03-01T10:00:00.120Z"),
            Duration.ofSeconds(90),
            Duration.ofMinutes(5),
            Map.of(Severity.WARNING, 2L),
            Severity.CRITICAL,
            List.of(DayOfWeek.MONDAY),
            ZoneId.of("Europe/Berlin"),
            JsonObject.of("camelCase", JsonArray.of(1, "a")),
            true,
            null);

    private static final String TEXT = """
            {"starts_at":"2026-03-01T10:00:00.120Z","after_ms":90000,"ends_after":"PT5M","counts":{"warning":2},\
            "severity":"critical","days":["MONDAY"],"zone":"Europe/Berlin","free":{"camelCase":[1,"a"]},\
            "is_open":true,"comment":null}""";

    @Test
    void writesTheComponentsInTheirOrder() {
        assertThat(JsonBinder.encode(SHAPE)).isEqualTo(TEXT);
        assertThat(JsonBinder.toJson(SHAPE).encode()).isEqualTo(TEXT);
        assertThat(JsonBinder.toJsonArray(List.of(SHAPE)).encode()).isEqualTo("[" + TEXT + "]");
    }

    @Test
    void readsWhatItHasWritten() {
        assertThat(JsonBinder.decode(TEXT, Shape.class)).isEqualTo(SHAPE);
        assertThat(JsonBinder.fromJson(new JsonObject(TEXT), Shape.class)).isEqualTo(SHAPE);
        assertThat(JsonBinder.listFromJson(JsonArray.of(new JsonObject(TEXT)), Shape.class))
                .containsExactly(SHAPE);
        assertThat(JsonBinder.fromJson(null, Shape.class)).isNull();
    }

    @Test
    void toleratesWhatALaterVersionAdds() {
        assertThat(JsonBinder.fromJson(JsonObject.of("epoch", 3, "severity", "fatal", "more", 1), Later.class))
                .isEqualTo(new Later(3, null));
    }

    @Test
    void componentsCanAskForJavaNamesAndEmptyCollections() {
        record Stored(@JavaName Severity least, @OrEmpty Set<String> names) {}

        assertThat(JsonBinder.encode(new Stored(Severity.INFO, Set.of("c", "a", "b"))))
                .isEqualTo("{\"least\":\"INFO\",\"names\":[\"a\",\"b\",\"c\"]}");
        assertThat(JsonBinder.decode("{\"least\":\"INFO\"}", Stored.class))
                .isEqualTo(new Stored(Severity.INFO, Set.of()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"severity":"secret"}  | severity: expected Severity
            {"starts_at":"secret"} | starts_at: expected Instant
            {"after_ms":"5"}       | after_ms: expected
            {"is_open":"true"}     | is_open: expected
            {"days":[0]}           | days.0: expected DayOfWeek
            secret                 | expected JSON
            """)
    void refusalNamesTheKeyAndQuotesNoValue(String text, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> JsonBinder.decode(text, Shape.class))
                .withMessageStartingWith(message)
                .withMessageNotContaining("secret");
    }

    @Test
    void refusesTheAbsenceOfARequiredKey() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> JsonBinder.fromJson(new JsonObject(), Later.class))
                .withMessageStartingWith("epoch: ");
    }
}
