package io.tocsin.model;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A fact of a type that a rule file declares, such as {@code Overloaded(node: web-1)}. It cannot be changed, and two are equal if all
 * their fields are. Only rules conclude such facts; they are neither stored nor sent.
 *
 * <p>Each method without parameters would be a field in rules, so the methods here are static.
 */
public abstract class DeclaredFact {
    /** By type, as a value that is null does not tell whether it is a text or a number. */
    private static final ClassValue<Set<String>> TEXT_FIELDS = new ClassValue<>() {
        @Override
        protected Set<String> computeValue(Class<?> type) {
            return Arrays.stream(type.getDeclaredMethods())
                    .filter(accessor -> accessor.getReturnType() == String.class)
                    .map(Method::getName)
                    .collect(Collectors.toUnmodifiableSet());
        }
    };

    private final List<String> names;
    private final Object[] values;

    /**
     * Copies the values. The engine goes on changing what {@code collectList} has given a rule, so collections are copied too.
     *
     * @param names the names of the fields, in their order
     * @param values one for each name; any may be null
     */
    protected DeclaredFact(List<String> names, Object[] values) {
        this.names = names;
        this.values = new Object[values.length];
        for (int i = 0; i < values.length; i++) {
            this.values[i] = copy(values[i]);
        }
    }

    private static Object copy(Object value) {
        if (value instanceof List<?> list) {
            return Collections.unmodifiableList(new ArrayList<>(list));
        }
        if (value instanceof Set<?> set) {
            return Collections.unmodifiableSet(new LinkedHashSet<>(set));
        }
        return value instanceof Map<?, ?> map ? Collections.unmodifiableMap(new LinkedHashMap<>(map)) : value;
    }

    /** The value of the field at an index, from 0. */
    protected final Object valueAt(int index) {
        return values[index];
    }

    /** The node that a fact is about, which is the text in its field {@code node}; null if it has none. */
    public static String nodeOf(DeclaredFact fact) {
        int index = fact.names.indexOf("node");
        return index >= 0 && fact.values[index] instanceof String node ? node : null;
    }

    /** The text fields of a fact beside {@code node} and {@code subject}, without those that are null or empty. */
    static Map<String, String> labelsOf(DeclaredFact fact) {
        Map<String, String> labels = textsOf(fact);
        labels.remove("subject");
        labels.values().removeIf(String::isEmpty);
        return labels;
    }

    /**
     * The node and the other texts of a fact in their order: {@code web-1}, {@code web-1/gold} or {@code eu,gold}. No name of a field
     * is in it, so renaming one keeps the alerts. It is the name of the type if the fact has neither. A field
     * {@code subject} gives the subject as it is, because {@code staysWhile} compares that field with it.
     */
    static String subjectOf(DeclaredFact fact) {
        Map<String, String> fields = textsOf(fact);
        if (!fields.getOrDefault("subject", "").isEmpty()) {
            return fields.get("subject");
        }
        String texts = SeriesNames.valuesInOrder(fields.values());
        String node = SeriesNames.node(nodeOf(fact));
        String subject = node + (node.isEmpty() || texts.isEmpty() ? "" : "/") + texts;
        return subject.isEmpty() ? fact.getClass().getSimpleName() : subject;
    }

    /** In the order of the fields; null is empty. */
    static Map<String, String> textsOf(DeclaredFact fact) {
        Set<String> ofText = TEXT_FIELDS.get(fact.getClass());
        Map<String, String> texts = new LinkedHashMap<>();
        for (int i = 0; i < fact.values.length; i++) {
            String name = fact.names.get(i);
            if (ofText.contains(name) && !name.equals("node")) {
                texts.put(name, fact.values[i] instanceof String text ? text : "");
            }
        }
        return texts;
    }

    /** The values of the fields of a fact, in their order; any may be null. */
    public static Stream<Object> valuesOf(DeclaredFact fact) {
        return Arrays.stream(fact.values);
    }

    /** Whether a rule file declares a type; false for null. */
    public static boolean isDeclared(Class<?> type) {
        return type != null && DeclaredFact.class.isAssignableFrom(type);
    }

    @Override
    public final boolean equals(Object other) {
        return other instanceof DeclaredFact fact
                && fact.getClass() == getClass()
                && Arrays.equals(values, fact.values);
    }

    @Override
    public final int hashCode() {
        return 31 * getClass().getName().hashCode() + Arrays.hashCode(values);
    }

    @Override
    public final String toString() {
        return IntStream.range(0, values.length)
                .mapToObj(i ->
                        names.get(i) + ": " + (values[i] instanceof Reading reading ? reading.subject() : values[i]))
                .collect(Collectors.joining(", ", getClass().getSimpleName() + "(", ")"));
    }
}
