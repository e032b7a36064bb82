package io.tocsin.platform.json;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.introspect.AccessorNamingStrategy;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.DefaultAccessorNamingStrategy;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tocsin.model.Wire;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes records as JSON and reads them back. Thread-safe.
 *
 * <ul>
 *   <li>The keys are the components in their order, in snake case. Other methods count only with {@code @JsonProperty}.
 *   <li>A null is written, unless {@code @JsonInclude} leaves it out.
 *   <li>A {@link Wire} constant has its wire name, unless its component has {@link JavaName}. Any other constant has its Java name.
 *   <li>{@link ValueModule} has the forms of times and sets.
 *   <li>An unknown key is ignored, as a later version may have written it. An unknown constant is refused, unless its component has
 *       {@code @JsonFormat(with = READ_UNKNOWN_ENUM_VALUES_AS_NULL)}.
 *   <li>An absent key gives null, 0 or false, unless its component is {@link Required} or {@link OrEmpty}.
 * </ul>
 *
 * <p>What does not fit its record is refused with an {@link IllegalArgumentException} that names the key.
 */
public final class JsonBinder {
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
            .accessorNaming(new ComponentsOnly())
            .annotationIntrospector(new WireNames())
            .addModule(new ValueModule())
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .enable(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS, DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private JsonBinder() {}

    /** A record or a map as an object. */
    public static JsonObject toJson(Object value) {
        return MAPPER.convertValue(value, JsonObject.class);
    }

    /** Records or plain values as an array. */
    public static JsonArray toJsonArray(Collection<?> values) {
        return MAPPER.convertValue(values, JsonArray.class);
    }

    /** The value as JSON text without spaces. */
    public static String encode(Object value) {
        try {
            return MAPPER.writeValueAsString(value);
        } catch (JsonProcessingException unwritable) {
            throw refusal(unwritable);
        }
    }

    /**
     * Reads a record from parsed JSON.
     *
     * @param json a {@link JsonObject}, a map or a tree of Jackson; null gives null
     */
    public static <T> T fromJson(Object json, Class<T> type) {
        return convert(json, MAPPER.constructType(type));
    }

    /**
     * Reads the elements of a parsed array.
     *
     * @param json a {@link JsonArray}, a list or a tree of Jackson; null gives an empty list
     */
    public static <T> List<T> listFromJson(Object json, Class<T> element) {
        return json == null
                ? List.of()
                : convert(json, MAPPER.getTypeFactory().constructCollectionType(List.class, element));
    }

    /** Reads a record from JSON text. */
    public static <T> T decode(String text, Class<T> type) {
        return decode(text, MAPPER.constructType(type));
    }

    /** Reads the elements of an array from JSON text; null gives an empty list. */
    public static <T> List<T> decodeList(String text, Class<T> element) {
        return text == null
                ? List.of()
                : decode(text, MAPPER.getTypeFactory().constructCollectionType(List.class, element));
    }

    /** Reads the values of an object by their keys from JSON text; null gives an empty map. */
    public static <T> Map<String, T> decodeMap(String text, Class<T> value) {
        return text == null
                ? Map.of()
                : decode(text, MAPPER.getTypeFactory().constructMapType(Map.class, String.class, value));
    }

    private static <T> T decode(String text, JavaType type) {
        try {
            return MAPPER.readValue(text, type);
        } catch (JsonProcessingException malformed) {
            throw refusal(malformed);
        }
    }

    private static <T> T convert(Object json, JavaType type) {
        try {
            return MAPPER.convertValue(json, type);
        } catch (IllegalArgumentException malformed) {
            throw malformed.getCause() instanceof JsonProcessingException cause ? refusal(cause) : malformed;
        }
    }

    /** Leaves out Jackson's own message, which quotes the document and so perhaps a secret. */
    private static IllegalArgumentException refusal(JsonProcessingException fault) {
        if (!(fault instanceof JsonMappingException mapping)) {
            return new IllegalArgumentException("expected JSON, found other text");
        }
        String path = mapping.getPath().stream()
                .map(step -> step.getFieldName() == null ? String.valueOf(step.getIndex()) : step.getFieldName())
                .collect(Collectors.joining("."));
        String where = path.isEmpty() ? "" : path + ": ";
        return switch (mapping.getCause()) {
            case RuntimeException refused -> new IllegalArgumentException(where + refused.getMessage(), refused);
            case null, default ->
                new IllegalArgumentException(where
                        + (mapping instanceof MismatchedInputException mismatch && mismatch.getTargetType() != null
                                ? "expected " + mismatch.getTargetType().getSimpleName()
                                        + ", found nothing or something else"
                                : "the value is missing or has another form"));
        };
    }

    /** Keeps a method such as {@code isEmpty()} from becoming a key. */
    @SuppressWarnings("serial")
    private static final class ComponentsOnly extends DefaultAccessorNamingStrategy.Provider {
        @Override
        public AccessorNamingStrategy forRecord(MapperConfig<?> config, AnnotatedClass type) {
            return new DefaultAccessorNamingStrategy.RecordNaming(config, type) {
                @Override
                public String findNameForRegularGetter(AnnotatedMethod method, String name) {
                    return _fieldNames.contains(name) ? name : null;
                }

                @Override
                public String findNameForIsGetter(AnnotatedMethod method, String name) {
                    return null;
                }
            };
        }
    }

    @SuppressWarnings("serial")
    private static final class WireNames extends JacksonAnnotationIntrospector {
        @Override
        public String[] findEnumValues(
                MapperConfig<?> config, AnnotatedClass type, Enum<?>[] constants, String[] names) {
            for (int i = 0; i < constants.length; i++) {
                if (constants[i] instanceof Wire constant) {
                    names[i] = constant.wire();
                }
            }
            return super.findEnumValues(config, type, constants, names);
        }

        @Override
        public Object findSerializer(Annotated member) {
            return member.hasAnnotation(JavaName.class)
                    ? ValueModule.writer((Enum<?> one) -> one.name())
                    : super.findSerializer(member);
        }

        @Override
        public Object findDeserializer(Annotated member) {
            return member.hasAnnotation(JavaName.class)
                    ? javaNameReader(member.getRawType())
                    : super.findDeserializer(member);
        }

        private static <T> JsonDeserializer<T> javaNameReader(Class<T> type) {
            return ValueModule.textReader(
                    type,
                    name -> Stream.of(type.getEnumConstants())
                            .filter(one -> ((Enum<?>) one).name().equals(name))
                            .findAny()
                            .orElseThrow(() -> new IllegalArgumentException(
                                    "expected " + type.getSimpleName() + ", found another text")));
        }
    }
}
