package io.tocsin.collect.webhook;

import io.tocsin.model.Text;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Says by which state a body starts an alert, ends it, or is ignored.
 *
 * @param alternatives each has, by pointer, the values of which it has to find one, in any letter case; empty if the webhook does not
 *     set the condition
 */
record Condition(List<Map<String, List<String>>> alternatives) {
    Condition {
        alternatives = List.copyOf(alternatives);
    }

    boolean isSet() {
        return !alternatives.isEmpty();
    }

    /** Whether each pointer of some alternative finds one of its values. */
    boolean holdsFor(JsonBody body) {
        return alternatives.stream()
                .anyMatch(values -> values.entrySet().stream().allMatch(one -> {
                    String found = body.text(one.getKey());
                    return one.getValue().stream().anyMatch(value -> value.equalsIgnoreCase(found));
                }));
    }

    /** What its pointers find, each as {@code /state is "closed"}. */
    Stream<String> foundIn(JsonBody body) {
        return alternatives.stream()
                .flatMap(values -> values.keySet().stream())
                .filter(pointer -> body.text(pointer) != null)
                .map(pointer -> pointer + " is " + Text.quoted(body.text(pointer), 40));
    }

    /** The pointers that find nothing, of the alternative that has the fewest of them. */
    List<String> missingIn(JsonBody body) {
        return alternatives.stream()
                .map(values -> values.keySet().stream()
                        .filter(pointer -> body.text(pointer) == null)
                        .toList())
                .min(Comparator.comparingInt(List::size))
                .orElse(List.of());
    }
}
