package io.tocsin.cli.run.importer;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** The receiver of Tocsin that one integration of Alertmanager becomes. */
final class ReceiverDraft {
    /** Keys without which the receiver still notifies. */
    static final Set<String> WORDING = Set.of("title", "text", "fields.tags", "fields.priority");

    private final SourceNode integration;
    private final Map<String, Value> values = new LinkedHashMap<>();
    private String refusal;

    /**
     * The value of a key.
     *
     * @param secret whether it goes into a file of its own
     * @param source where Alertmanager has it
     */
    record Value(String text, boolean secret, SourceNode source) {
        @Override
        public String toString() {
            return secret ? "***" : text;
        }
    }

    /** @param integration an item of a list such as {@code slack_configs} */
    ReceiverDraft(SourceNode integration) {
        this.integration = integration;
    }

    SourceNode integration() {
        return integration;
    }

    /** {@code slack} for {@code slack_configs}. */
    String kind() {
        return integration.key().replaceFirst("_configs$", "");
    }

    /** By key; that of a nested value has a dot: {@code headers.Authorization}. */
    Map<String, Value> values() {
        return values;
    }

    void put(String key, String text) {
        put(key, text, integration);
    }

    /** Sets a key, unless the text is empty. */
    void put(String key, String text, SourceNode source) {
        if (!text.isEmpty()) {
            values.put(key, new Value(text, false, source));
        }
    }

    /** Sets a key whose value is a secret, unless the text is empty. */
    void putSecret(String key, String text, SourceNode source) {
        if (!text.isBlank()) {
            values.put(key, new Value(text.strip(), true, source));
        }
    }

    /** Marks the receiver as unusable; the first reason is kept. */
    void refuse(String why) {
        refusal = refusal == null ? why : refusal;
    }

    /** Why the receiver cannot be used; null if it can. */
    String refusal() {
        return refusal;
    }
}
