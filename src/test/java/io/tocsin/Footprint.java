package io.tocsin;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Counts the bytes that some objects keep, as a heap with compressed references lays them out. Unlike a look at the heap, it gives the
 * same result each time, whatever else the process does. It follows Tocsin's classes, arrays, strings and collections. The overhead of
 * a collection is estimated, and any other object counts as a small one, so the rule engine is left out.
 */
public final class Footprint {
    private static final int HEADER = 12;
    private static final int ARRAY_HEADER = 16;
    private static final int REFERENCE = 4;
    private static final int SMALL_OBJECT = 24;
    private static final int HASH_ENTRY = 44;

    private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Deque<Object> waiting = new ArrayDeque<>();

    private Footprint() {}

    /** The bytes of these objects and all that they refer to, each counted once. */
    public static long of(Object... roots) {
        Footprint walk = new Footprint();
        walk.reach(roots);
        long bytes = 0;
        while (!walk.waiting.isEmpty()) {
            bytes += (walk.visit(walk.waiting.pop()) + 7) / 8 * 8;
        }
        return bytes;
    }

    private void reach(Object object) {
        if (object != null && seen.add(object)) {
            waiting.push(object);
        }
    }

    private long visit(Object object) {
        Class<?> type = object.getClass();
        boolean hashed = !(object instanceof List) && !type.getName().contains("Immutable");
        if (object instanceof String text) {
            return SMALL_OBJECT + ARRAY_HEADER + text.length();
        } else if (type.isArray()) {
            if (object instanceof Object[] elements) {
                for (Object element : elements) {
                    reach(element);
                }
            }
            return ARRAY_HEADER + (long) Array.getLength(object) * size(type.getComponentType());
        } else if (object instanceof Map<?, ?> map) {
            map.forEach((key, value) -> {
                reach(key);
                reach(value);
            });
            return 2 * SMALL_OBJECT + (long) map.size() * (hashed ? HASH_ENTRY : 4 * REFERENCE);
        } else if (object instanceof Collection<?> all) {
            all.forEach(this::reach);
            return 2 * SMALL_OBJECT + (long) all.size() * (hashed ? HASH_ENTRY : object instanceof List ? 4 : 8);
        }
        return type.getName().startsWith("io.tocsin.") ? visitFields(object) : SMALL_OBJECT;
    }

    private long visitFields(Object object) {
        long bytes = HEADER;
        for (Class<?> type = object.getClass(); type.getName().startsWith("io.tocsin."); type = type.getSuperclass()) {
            for (Field field : type.getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())) {
                    bytes += size(field.getType());
                    reach(field.getType().isPrimitive() ? null : valueOf(field, object));
                }
            }
        }
        return bytes;
    }

    private static Object valueOf(Field field, Object object) {
        try {
            field.setAccessible(true);
            return field.get(object);
        } catch (IllegalAccessException denied) {
            throw new IllegalStateException(denied);
        }
    }

    private static int size(Class<?> type) {
        if (type == long.class || type == double.class) {
            return 8;
        }
        if (type == byte.class || type == boolean.class) {
            return 1;
        }
        return type == char.class || type == short.class ? 2 : REFERENCE;
    }
}
