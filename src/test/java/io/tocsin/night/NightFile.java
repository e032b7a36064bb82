package io.tocsin.night;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A night as YAML, with the fields of its records and a line for each node, row and event. A span is written by the clock, as
 * {@code 03:10:00-03:25:30}, with 24 more hours on the next day. Other times are seconds. A missing field is null, 0 or false.
 */
final class NightFile {
    static final String SUFFIX = ".night.yaml";

    private static final int BEGIN = Span.clock(0).toSecondOfDay();
    private static final ObjectMapper YAML = mapper();

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, include = JsonTypeInfo.As.WRAPPER_OBJECT)
    private interface NamedByItsKind {}

    private NightFile() {}

    static Night read(Path file) {
        try {
            return YAML.readValue(file.toFile(), Night.class).with(List.of());
        } catch (IOException fault) {
            throw new UncheckedIOException("cannot read " + file, fault);
        }
    }

    /** The files of nights in a folder and those within it; for such a file, itself. */
    static List<Path> below(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(SUFFIX))
                    .sorted()
                    .toList();
        }
    }

    static String name(Path file) {
        return file.getFileName().toString().replace(SUFFIX, "");
    }

    /** @param comment one line that says what the night shows */
    static String text(Night night, String comment) {
        return "# " + comment + "\n" + block(YAML.valueToTree(night));
    }

    private static String block(JsonNode object) {
        StringBuilder text = new StringBuilder();
        fields(object).forEach(field -> {
            JsonNode value = field.getValue();
            text.append(field.getKey()).append(':');
            if (value.isObject()) {
                text.append('\n').append(block(value).indent(2));
            } else if (value.path(0).isObject()) {
                text.append('\n');
                value.forEach(item -> text.append("- " + (item.size() == 1 ? pairs(item) : flow(item)) + "\n"));
            } else {
                text.append(" " + flow(value) + "\n");
            }
        });
        return text.toString();
    }

    private static String flow(JsonNode value) {
        if (value.isArray()) {
            return value.valueStream().map(NightFile::flow).collect(Collectors.joining(", ", "[", "]"));
        }
        return value.isObject()
                ? "{" + pairs(value) + "}"
                : value.asText().matches("\\w[\\w:/-]*") ? value.asText() : value.toString();
    }

    private static String pairs(JsonNode object) {
        return fields(object)
                .map(field -> field.getKey() + ": " + flow(field.getValue()))
                .collect(Collectors.joining(", "));
    }

    private static Stream<Map.Entry<String, JsonNode>> fields(JsonNode object) {
        return object.propertyStream()
                .filter(field ->
                        !Set.of("null", "0", "false").contains(field.getValue().toString()));
    }

    private static ObjectMapper mapper() {
        SimpleModule module = new SimpleModule().setMixInAnnotation(Event.class, NamedByItsKind.class);
        Stream.of(Event.class.getDeclaredClasses())
                .forEach(kind -> module.registerSubtypes(new NamedType(kind, kind.getSimpleName())));
        asText(module, ZoneId.class, ZoneId::getId, ZoneId::of);
        asText(module, Span.class, NightFile::written, NightFile::span);
        return new YAMLMapper()
                .registerModule(module)
                .setVisibility(PropertyAccessor.IS_GETTER, JsonAutoDetect.Visibility.NONE)
                .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);
    }

    private static <T> void asText(
            SimpleModule module, Class<T> type, Function<T, String> write, Function<String, T> read) {
        module.addSerializer(type, new JsonSerializer<T>() {
            @Override
            public void serialize(T value, JsonGenerator out, SerializerProvider any) throws IOException {
                out.writeString(write.apply(value));
            }
        });
        module.addDeserializer(type, new JsonDeserializer<T>() {
            @Override
            public T deserialize(JsonParser in, DeserializationContext any) throws IOException {
                return read.apply(in.getText());
            }
        });
    }

    private static String written(Span span) {
        return IntStream.of(BEGIN + span.from(), BEGIN + span.until())
                .distinct()
                .mapToObj(at -> "%02d:%02d:%02d".formatted(at / 3600, at / 60 % 60, at % 60))
                .collect(Collectors.joining("-"));
    }

    private static Span span(String text) {
        if (!text.matches("\\d+:\\d+:\\d+(-\\d+:\\d+:\\d+)?")) {
            throw new IllegalArgumentException(text + " is no span such as 03:10:00-03:25:30");
        }
        String[] ends = text.split("-");
        return new Span(second(ends[0]), second(ends[ends.length - 1]));
    }

    private static int second(String clock) {
        return Stream.of(clock.split(":")).mapToInt(Integer::parseInt).reduce(0, (sum, part) -> 60 * sum + part)
                - BEGIN;
    }
}
