package io.tocsin.api.mcp;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The answer of {@code list_rules}. The names of the default rules alone are too long for one answer, so a long list keeps every file
 * and every rule that does not run, and counts the others.
 */
final class RuleList {
    private RuleList() {}

    /**
     * @param rules as {@code GET /api/v1/rules} has them
     * @param wanted a text in the name or the file of the rules to list, in any case; null for all
     */
    static JsonObject of(List<JsonObject> rules, String wanted) {
        String part = wanted == null ? "" : wanted.toLowerCase(Locale.ROOT);
        Map<String, List<JsonObject>> byFile = rules.stream()
                .filter(rule -> (rule.getString("file") + "\n" + rule.getString("name"))
                        .toLowerCase(Locale.ROOT)
                        .contains(part))
                .collect(Collectors.groupingBy(rule -> rule.getString("file"), TreeMap::new, Collectors.toList()));
        JsonArray named = new JsonArray();
        byFile.forEach((file, all) -> named.add(JsonObject.of("file", file, "rules", names(all))));
        JsonObject whole = JsonObject.of("files", named);
        if (ShortAnswer.fits(whole)) {
            return whole;
        }
        JsonArray counted = new JsonArray();
        byFile.forEach((file, all) -> {
            List<JsonObject> idle =
                    all.stream().filter(rule -> !mark(rule).isEmpty()).toList();
            counted.add(JsonObject.of("file", file, "rules", names(idle), "running", all.size() - idle.size()));
        });
        return JsonObject.of("files", counted, "incomplete", "rules that run are only counted; give q for their names");
    }

    private static JsonArray names(List<JsonObject> rules) {
        return new JsonArray(
                rules.stream().map(rule -> rule.getString("name") + mark(rule)).toList());
    }

    /** Why a rule does not run; empty if it does. */
    private static String mark(JsonObject rule) {
        if (!rule.getString("state").equals("active")) {
            return " (" + rule.getString("state") + ")";
        }
        return rule.getBoolean("enabled") ? "" : " (disabled)";
    }
}
