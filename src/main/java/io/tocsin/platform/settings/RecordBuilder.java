package io.tocsin.platform.settings;

import static io.tocsin.platform.settings.Key.Attribute.ENTRY;
import static io.tocsin.platform.settings.Key.Attribute.FIELD;

import io.tocsin.model.Wire;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Builds a settings record from a section. A component takes the first of these: the value that a reader has given it, the
 * key of its name, the name of the entry if it is called {@code name}, or a record of its type from the same section.
 */
public final class RecordBuilder {
    private final ConfigSection section;
    private final Map<String, Object> given = new HashMap<>();

    RecordBuilder(ConfigSection section) {
        this.section = section;
    }

    /** Gives a value, which can be null, to a component of the record or of one of its parts. */
    public RecordBuilder with(String component, Object value) {
        given.put(component, value);
        return this;
    }

    /** Makes components null, whatever their keys say. */
    public RecordBuilder without(String... components) {
        Arrays.stream(components).forEach(component -> given.put(component, null));
        return this;
    }

    /** @throws IllegalArgumentException if the record refuses its values */
    public <R> R build(Class<R> type) {
        RecordComponent[] components = type.getRecordComponents();
        Object[] values = Arrays.stream(components).map(this::value).toArray();
        try {
            return type.getConstructor(Arrays.stream(components)
                            .map(RecordComponent::getType)
                            .toArray(Class<?>[]::new))
                    .newInstance(values);
        } catch (ReflectiveOperationException fault) {
            throw fault instanceof InvocationTargetException && fault.getCause() instanceof RuntimeException own
                    ? own
                    : new IllegalStateException("cannot build " + type.getName(), fault);
        }
    }

    private Object value(RecordComponent component) {
        String name = component.getName();
        Class<?> type = component.getType();
        if (given.containsKey(name)) {
            return given.get(name);
        }
        Key key = section.keys().stream()
                .filter(one -> name.equalsIgnoreCase(
                        one.has(FIELD) ? one.get(FIELD) : one.name().replace("_", "")))
                .findFirst()
                .orElse(null);
        if (key == null && !type.isRecord() && !name.equals("name")) {
            throw new IllegalStateException(
                    "keys.yaml has no key " + section.full(name) + " for " + component.getDeclaringRecord());
        }
        if (key == null) {
            return type.isRecord() ? build(type) : section.name();
        }
        if (key.has(ENTRY)) {
            Class<?> each = (Class<?>) ((ParameterizedType) component.getGenericType()).getActualTypeArguments()[0];
            return section.entries(key.name(), entry -> entry.build(each));
        }
        return key.keys().isEmpty()
                ? converted(section.value(key.name()), type)
                : section.section(key.name()).build(type);
    }

    private static Object converted(Object value, Class<?> type) {
        if (type.isEnum() && value instanceof String word) {
            return Arrays.stream(type.getEnumConstants())
                    .filter(one -> word.equalsIgnoreCase(one instanceof Wire wire ? wire.wire() : one.toString()))
                    .findFirst()
                    .orElseThrow();
        }
        return type == Set.class ? Set.copyOf((List<?>) value) : value;
    }
}
