package io.tocsin.scenario;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Compares a list of expected items with the actual ones, whatever their order. An item is compared in the fields that it
 * names; as many items as possible are matched.
 *
 * @param missing expected items without a match, each with the closest actual one that is left
 * @param extra actual items without a match
 */
record ListComparison(List<Pair> missing, List<JsonObject> extra) {
    private static final List<String> IDENTIFYING = List.of("alert_type", "receiver", "subject", "node", "change");

    /**
     * An expected item and the closest actual one.
     *
     * @param got null if none is about the same thing
     */
    record Pair(Map<String, Object> expected, JsonObject got) {}

    static ListComparison of(List<Map<String, Object>> expected, List<JsonObject> got) {
        int[] matchOf = new int[got.size()];
        Arrays.fill(matchOf, -1);
        List<Map<String, Object>> unmatched = new ArrayList<>();
        for (int i = 0; i < expected.size(); i++) {
            if (!match(i, expected, got, matchOf, new boolean[got.size()])) {
                unmatched.add(expected.get(i));
            }
        }
        List<JsonObject> left = new ArrayList<>();
        IntStream.range(0, got.size()).filter(i -> matchOf[i] < 0).forEach(i -> left.add(got.get(i)));
        List<Pair> missing = new ArrayList<>();
        for (Map<String, Object> item : unmatched) {
            JsonObject closest = closest(item, left);
            left.remove(closest);
            missing.add(new Pair(item, closest));
        }
        return new ListComparison(missing, left);
    }

    /** Finds a match for an item along an augmenting path: others may move to another match. */
    private static boolean match(
            int item, List<Map<String, Object>> expected, List<JsonObject> got, int[] matchOf, boolean[] tried) {
        for (int i = 0; i < got.size(); i++) {
            if (!tried[i] && matches(expected.get(item), got.get(i))) {
                tried[i] = true;
                if (matchOf[i] < 0 || match(matchOf[i], expected, got, matchOf, tried)) {
                    matchOf[i] = item;
                    return true;
                }
            }
        }
        return false;
    }

    private static JsonObject closest(Map<String, Object> item, List<JsonObject> candidates) {
        JsonObject closest = null;
        long most = -1;
        for (JsonObject candidate : candidates) {
            long same = item.entrySet().stream()
                    .filter(field -> same(field.getValue(), candidate.getValue(field.getKey())))
                    .count();
            if (same > most && sameSubject(item, candidate)) {
                closest = candidate;
                most = same;
            }
        }
        return closest;
    }

    /** Whether they agree in the first identifying field that the item names. */
    private static boolean sameSubject(Map<String, Object> item, JsonObject candidate) {
        for (String field : IDENTIFYING) {
            if (item.containsKey(field)) {
                return same(item.get(field), candidate.getValue(field));
            }
        }
        return true;
    }

    static boolean matches(Map<String, Object> expected, JsonObject got) {
        return expected.entrySet().stream()
                .allMatch(field -> same(field.getValue(), got.getValue(field.getKey())) || isFormerGuess(field, got));
    }

    /** The scenarios of 0.2.0 expect a likely consequence to be suppressed, where it now follows another alert of its group. */
    private static boolean isFormerGuess(Map.Entry<String, Object> field, JsonObject got) {
        return field.getKey().equals("suppression")
                && Map.of("kind", "consequence").equals(field.getValue())
                && ObservedChanges.GROUPED.equals(got.getValue("not_told"));
    }

    static boolean same(Object expected, Object got) {
        if (expected instanceof Number a && got instanceof Number b) {
            return Math.abs(a.doubleValue() - b.doubleValue()) <= 1e-9 * Math.max(1, Math.abs(a.doubleValue()));
        }
        if (expected instanceof List<?> list && (got instanceof JsonArray || got instanceof List<?>)) {
            List<?> other = got instanceof JsonArray array ? array.getList() : (List<?>) got;
            return list.size() == other.size()
                    && IntStream.range(0, list.size()).allMatch(i -> same(list.get(i), other.get(i)));
        }
        if (expected instanceof Map<?, ?> map && (got instanceof JsonObject || got instanceof Map<?, ?>)) {
            Map<?, ?> other = got instanceof JsonObject object ? object.getMap() : (Map<?, ?>) got;
            return map.entrySet().stream().allMatch(field -> same(field.getValue(), other.get(field.getKey())));
        }
        return Objects.equals(expected, got)
                || expected != null && got != null && expected.toString().equals(got.toString());
    }
}
