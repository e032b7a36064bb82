package io.tocsin.api.mcp;

import io.tocsin.model.Limit;
import io.tocsin.model.Text;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Fits an answer into a model's context. An answer that is too long gets shorter lists and texts, and says at each place how
 * much is missing, so that a model does not take a part for the whole.
 */
final class ShortAnswer {
    @Limit("characters of an answer to an assistant")
    private static final int MAX_LENGTH = 16_000;

    private static final int MAX_ERROR_LENGTH = 2_000;

    /** Tried in this order until the answer fits. Texts shrink first, as they leave a page of alerts whole. */
    private static final int[][] ENTRIES_AND_CHARACTERS = {
        {200, 4_000}, {100, 1_000}, {40, 400}, {40, 150}, {20, 150}, {10, 150}, {5, 150}, {2, 100}, {1, 60}
    };

    /** Bookkeeping that explains nothing. */
    private static final Set<String> OMITTED = Set.of("rule_hash", "revision");

    /** In the order of time, so their end matters as much as their beginning. */
    private static final Set<String> TIMELINES = Set.of("transitions", "notifications", "attempts");

    /** A model passes these back, so they stay whole. */
    private static final Set<String> HANDLES = Set.of("id", "alert_id", "led_by", "next_cursor");

    private final int entries;
    private final int characters;
    private boolean entriesLeftOut;

    private ShortAnswer(int entries, int characters) {
        this.entries = entries;
        this.characters = characters;
    }

    /** Returns the answer as JSON within the limit. */
    static String of(JsonObject answer) {
        for (int[] size : ENTRIES_AND_CHARACTERS) {
            ShortAnswer attempt = new ShortAnswer(size[0], size[1]);
            JsonObject json = attempt.object(answer);
            if (attempt.entriesLeftOut) {
                // the next page would begin after entries that nobody has seen
                json.remove("next_cursor");
                json.put("incomplete", "entries were left out; narrow the question, or ask for fewer at a time");
            }
            String text = json.encode();
            if (text.length() <= MAX_LENGTH) {
                return text;
            }
        }
        return JsonObject.of("incomplete", "the answer is too long; narrow the question")
                .encode();
    }

    /** Whether an answer is within the limit as it is. */
    static boolean fits(JsonObject answer) {
        return answer.encode().length() <= MAX_LENGTH;
    }

    static String ofError(String message) {
        return Text.cut(message, MAX_ERROR_LENGTH);
    }

    private Object value(String key, Object value) {
        if (value instanceof JsonObject object) {
            return object(object);
        }
        if (value instanceof JsonArray array) {
            return array(key, array);
        }
        if (value instanceof String text && !HANDLES.contains(key)) {
            return Arrays.stream(Text.cut(text, characters).split("\n", -1))
                    .map(Text::clean)
                    .collect(Collectors.joining("\n"));
        }
        return value;
    }

    private JsonObject object(JsonObject object) {
        List<Map.Entry<String, Object>> fields = object.stream().toList();
        JsonObject json = new JsonObject();
        if (fields.size() > entries && fields.stream().allMatch(field -> field.getValue() instanceof Number)) {
            // counts by name: the largest are kept
            fields.stream()
                    .sorted(Comparator.comparingDouble(field -> -((Number) field.getValue()).doubleValue()))
                    .limit(entries)
                    .forEach(field -> json.put(field.getKey(), field.getValue()));
            return json.put("…", leftOut(fields.size() - entries));
        }
        fields.stream()
                .filter(field -> !OMITTED.contains(field.getKey()) || isLabel(field))
                .forEach(field -> json.put(field.getKey(), value(field.getKey(), field.getValue())));
        return json;
    }

    /** Tocsin's own revision is a number, whereas a label of that name is a text. */
    private static boolean isLabel(Map.Entry<String, Object> field) {
        return field.getKey().equals("revision") && field.getValue() instanceof String;
    }

    private JsonArray array(String key, JsonArray array) {
        int missing = Math.max(0, array.size() - entries);
        int head = missing > 0 && TIMELINES.contains(key) ? entries / 2 : array.size() - missing;
        JsonArray json = new JsonArray();
        for (int i = 0; i < head; i++) {
            json.add(value(key, array.getValue(i)));
        }
        if (missing > 0) {
            json.add(leftOut(missing));
        }
        for (int i = head + missing; i < array.size(); i++) {
            json.add(value(key, array.getValue(i)));
        }
        return json;
    }

    private String leftOut(int count) {
        entriesLeftOut = true;
        return count + " more left out";
    }
}
