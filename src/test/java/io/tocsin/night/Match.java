package io.tocsin.night;

import io.vertx.core.json.Json;
import java.util.List;
import java.util.Map;

/** A matcher of a row or a silence: a label has one of some values. */
record Match(String label, List<String> values) {
    static List<Match> of(String label, String... values) {
        return List.of(new Match(label, List.of(values)));
    }

    static boolean all(List<Match> matchers, Map<String, String> labels) {
        for (Match one : matchers) {
            if (!one.values.contains(labels.getOrDefault(one.label, ""))) {
                return false;
            }
        }
        return true;
    }

    /** As a user writes it. */
    @Override
    public String toString() {
        String value = String.join("|", values);
        return label + (values.size() == 1 ? "=" : "=~") + (label.equals("subject") ? Json.encode(value) : value);
    }
}
