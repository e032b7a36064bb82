package io.tocsin.bus;

import io.tocsin.model.Wire;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The values of a closed choice by their names in JSON. Internal: not for rules or other applications, as any version
 * may change it.
 */
public final class Choices<E extends Wire> {
    private final Map<String, E> words;
    private final String allowed;

    private Choices(Map<String, E> words) {
        this.words = words;
        this.allowed = "one of " + String.join(", ", words.keySet());
    }

    @SafeVarargs
    public static <E extends Wire> Choices<E> of(E... constants) {
        Map<String, E> words = new LinkedHashMap<>();
        for (E constant : constants) {
            words.put(constant.wire(), constant);
        }
        return new Choices<>(words);
    }

    /** The value with this name; null if there is none. */
    public E find(String word) {
        return words.get(word);
    }

    /** {@code one of pass, fail, timeout}. */
    String allowed() {
        return allowed;
    }
}
