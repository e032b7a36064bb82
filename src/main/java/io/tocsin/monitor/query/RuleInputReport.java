package io.tocsin.monitor.query;

import io.tocsin.model.Text;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Merges the answers of {@link RuleInputService} from all lanes of all members. An input counts as unseen only if every member
 * and cluster was searched.
 */
public final class RuleInputReport {
    private static final int MOST_LISTED = 20;

    private RuleInputReport() {}

    /**
     * {@code {rule_hash, since, unanswered_members, unsearched_clusters, warnings, by_rule}}.
     *
     * @param answers {@code {member, result}} of each lane, those of this member first
     * @param members all that were asked
     * @param clusters all that some member should monitor
     */
    public static JsonObject merge(List<JsonObject> answers, Collection<String> members, Collection<String> clusters) {
        JsonObject own = answers.get(0).getJsonObject("result");
        Set<String> unanswered = new TreeSet<>(members);
        Set<String> unsearched = new TreeSet<>(clusters);
        List<JsonObject> lanes = new ArrayList<>();
        Map<String, JsonObject> warnings = new TreeMap<>();
        Instant since = null;
        for (JsonObject answer : answers) {
            // a member of an earlier version answers with its rules instead
            if (answer.getValue("result") instanceof JsonObject lane && lane.containsKey("by_rule")) {
                unanswered.removeIf(member -> member.equals(answer.getString("member")));
                JsonArray searched = lane.getJsonArray("clusters");
                if (!searched.isEmpty() && lane.getString("rule_hash").equals(own.getString("rule_hash"))) {
                    searched.forEach(unsearched::remove);
                    since = SeriesIndex.later(since, Instant.parse(lane.getString("since")));
                    lanes.add(lane.getJsonObject("by_rule"));
                    lane.getJsonArray("warnings", new JsonArray()).stream()
                            .map(JsonObject.class::cast)
                            .forEach(one ->
                                    warnings.putIfAbsent(one.getString("file") + ":" + one.getInteger("line"), one));
                }
            }
        }
        if (lanes.isEmpty()) {
            lanes.add(own.getJsonObject("by_rule"));
        }
        boolean complete = unanswered.isEmpty() && unsearched.isEmpty();
        JsonObject rules = new JsonObject();
        for (String name : lanes.get(0).fieldNames()) {
            List<JsonObject> views = lanes.stream()
                    .map(lane -> lane.getJsonObject(name))
                    .filter(Objects::nonNull)
                    .toList();
            rules.put(name, rule(views, complete));
        }
        return new JsonObject()
                .put("rule_hash", own.getString("rule_hash"))
                .put("since", since == null ? own.getString("since") : since.toString())
                .put("unanswered_members", listed(unanswered))
                .put("unsearched_clusters", listed(unsearched))
                .put("warnings", new JsonArray(List.copyOf(warnings.values())))
                .put("by_rule", rules);
    }

    private static JsonObject rule(List<JsonObject> lanes, boolean complete) {
        List<JsonObject> inputs = new ArrayList<>();
        Map<Integer, Set<String>> clustersByPattern = new HashMap<>();
        for (JsonObject first : inputsOf(lanes.get(0)).toList()) {
            List<JsonObject> views = lanes.stream()
                    .flatMap(RuleInputReport::inputsOf)
                    .filter(one -> one.getString("input").equals(first.getString("input")))
                    .toList();
            Set<String> clusters = new TreeSet<>();
            views.forEach(one -> one.getJsonArray("clusters").forEach(name -> clusters.add((String) name)));
            if (first.getInteger("pattern") >= 0 && !clusters.isEmpty()) {
                clustersByPattern
                        .computeIfAbsent(first.getInteger("pattern"), any -> new HashSet<>())
                        .addAll(clusters);
            }
            inputs.add(input(views).put("clusters", listed(clusters)).put("note", note(views, clusters)));
        }
        long seen = inputs.stream().filter(input -> input.getBoolean("seen")).count();
        boolean apart = seen == inputs.size() && haveNothingInCommon(clustersByPattern.values());
        String state = seen == inputs.size() && !apart
                ? "seen"
                : !complete ? "unknown" : apart ? "apart" : seen == 0 ? "unseen" : "partly";
        return new JsonObject()
                .put("input_state", state)
                .put("shipped", lanes.get(0).getBoolean("shipped"))
                .put("inputs", new JsonArray(inputs));
    }

    /** Null unless a total has series in several clusters. An earlier release does not say which inputs are added up. */
    private static String note(List<JsonObject> views, Set<String> clusters) {
        if (clusters.size() < 2 || views.stream().noneMatch(one -> one.getBoolean("summed", false))) {
            return null;
        }
        return stopsAtCluster(views.get(0).getString("input"), clusters);
    }

    static String stopsAtCluster(String input, Set<String> clusters) {
        return input + " stops at the cluster: its series in "
                + Text.cut(String.join(", ", clusters), 200)
                + " are added up separately; for one sum, give them the same label cluster";
    }

    private static Stream<JsonObject> inputsOf(JsonObject rule) {
        return rule.getJsonArray("inputs").stream().map(JsonObject.class::cast);
    }

    static boolean haveNothingInCommon(Collection<Set<String>> sets) {
        return !sets.isEmpty()
                && sets.iterator().next().stream()
                        .noneMatch(one -> sets.stream().allMatch(set -> set.contains(one)));
    }

    /** One input as all lanes see it. The lane that came closest to it gives the hint. */
    private static JsonObject input(List<JsonObject> lanes) {
        boolean seen = lanes.stream().anyMatch(one -> one.getBoolean("seen"));
        JsonObject closest = lanes.stream()
                .max(Comparator.comparing((JsonObject one) -> one.getInteger("satisfied"))
                        .thenComparing(one -> one.getString("similar") != null)
                        .thenComparing(one -> one.getString("hint") != null))
                .orElseThrow();
        return new JsonObject()
                .put("input", closest.getString("input"))
                .put("negated", closest.getBoolean("negated"))
                .put("seen", seen)
                .put(
                        "series",
                        lanes.stream().mapToInt(one -> one.getInteger("series")).sum())
                .put("fresh", lanes.stream().anyMatch(one -> one.getBoolean("fresh")))
                .put(
                        "last_seen",
                        lanes.stream()
                                .map(one -> one.getString("last_seen"))
                                .filter(Objects::nonNull)
                                .max(Comparator.comparing(Instant::parse))
                                .orElse(null))
                .put("similar", seen ? null : closest.getString("similar"))
                .put("hint", seen ? null : closest.getString("hint"));
    }

    private static JsonArray listed(Set<String> names) {
        return new JsonArray(names.stream().limit(MOST_LISTED).toList());
    }
}
