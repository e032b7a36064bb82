package io.tocsin.platform.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.ContextualDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Function;

/**
 * The JSON of values that are no records. Instants, dates, times and zones are the text of their {@code toString()}. A duration is a
 * whole number if its key ends in the unit {@code _ms} or {@code _s}, and otherwise a text of ISO 8601, such as {@code PT30S}. A
 * {@link JsonObject} or {@link JsonArray} stands for itself. A set without an order of its own is written
 * sorted, and one that is read keeps the order of its array.
 */
@SuppressWarnings({"serial", "unchecked"})
final class ValueModule extends SimpleModule {
    ValueModule() {
        text(Instant.class, Instant::parse);
        text(LocalDate.class, LocalDate::parse);
        text(LocalTime.class, LocalTime::parse);
        text(LocalDateTime.class, LocalDateTime::parse);
        text(ZoneId.class, ZoneId::of);
        addSerializer(Duration.class, new DurationWriter(null));
        addDeserializer(Duration.class, new DurationReader(null));
        wrapper(JsonObject.class, JsonObject::getMap, Map.class, JsonObject::new);
        wrapper(JsonArray.class, JsonArray::getList, List.class, JsonArray::new);
        addAbstractTypeMapping(Set.class, LinkedHashSet.class);
        addSerializer(Set.class, writer(ValueModule::inOrder));
    }

    private static List<?> inOrder(Set<?> set) {
        boolean sorts = !(set instanceof SequencedSet) && set.stream().allMatch(Comparable.class::isInstance);
        return sorts ? set.stream().sorted().toList() : new ArrayList<>(set);
    }

    /** Writes a value as another one. */
    static <T> JsonSerializer<T> writer(Function<T, ?> form) {
        return new JsonSerializer<>() {
            @Override
            public void serialize(T value, JsonGenerator json, SerializerProvider provider) throws IOException {
                provider.defaultSerializeValue(form.apply(value), json);
            }

            @Override
            public boolean isEmpty(SerializerProvider provider, T value) {
                return value == null || value instanceof Set<?> set && set.isEmpty();
            }
        };
    }

    private <T> void text(Class<T> type, Function<String, T> parse) {
        addSerializer(type, ToStringSerializer.instance);
        addDeserializer(type, textReader(type, parse));
    }

    /** Reads a value from a text. */
    static <T> JsonDeserializer<T> textReader(Class<T> type, Function<String, T> parse) {
        return new JsonDeserializer<>() {
            @Override
            public T deserialize(JsonParser json, DeserializationContext context) throws IOException {
                return parsed(json, context, type, parse);
            }
        };
    }

    private static <T> T parsed(
            JsonParser json, DeserializationContext context, Class<T> type, Function<String, T> parse)
            throws IOException {
        if (!json.hasToken(JsonToken.VALUE_STRING)) {
            return context.reportInputMismatch(type, "no text");
        }
        try {
            return parse.apply(json.getText());
        } catch (DateTimeException _) {
            return context.reportInputMismatch(type, "another text");
        }
    }

    private <T, C> void wrapper(Class<T> type, Function<T, ?> unwrap, Class<C> content, Function<C, T> wrap) {
        addSerializer(type, writer(unwrap));
        addDeserializer(type, new JsonDeserializer<>() {
            @Override
            public T deserialize(JsonParser json, DeserializationContext context) throws IOException {
                return wrap.apply(context.readValue(json, content));
            }
        });
    }

    /** The unit in which a key ends; null if it has none. */
    private static ChronoUnit unit(BeanProperty property) {
        String key = property == null ? "" : property.getName();
        return key.endsWith("_ms") ? ChronoUnit.MILLIS : key.endsWith("_s") ? ChronoUnit.SECONDS : null;
    }

    private static final class DurationWriter extends JsonSerializer<Duration> implements ContextualSerializer {
        private final ChronoUnit unit;

        DurationWriter(ChronoUnit unit) {
            this.unit = unit;
        }

        @Override
        public JsonSerializer<?> createContextual(SerializerProvider provider, BeanProperty property) {
            return new DurationWriter(unit(property));
        }

        @Override
        public void serialize(Duration value, JsonGenerator json, SerializerProvider provider) throws IOException {
            if (unit == null) {
                json.writeString(value.toString());
            } else {
                json.writeNumber(unit == ChronoUnit.MILLIS ? value.toMillis() : value.toSeconds());
            }
        }
    }

    private static final class DurationReader extends JsonDeserializer<Duration> implements ContextualDeserializer {
        private final ChronoUnit unit;

        DurationReader(ChronoUnit unit) {
            this.unit = unit;
        }

        @Override
        public JsonDeserializer<?> createContextual(DeserializationContext context, BeanProperty property) {
            return new DurationReader(unit(property));
        }

        @Override
        public Duration deserialize(JsonParser json, DeserializationContext context) throws IOException {
            return unit == null
                    ? parsed(json, context, Duration.class, Duration::parse)
                    : Duration.of(context.readValue(json, long.class), unit);
        }
    }
}
