package io.tocsin.monitor.query;

import io.tocsin.model.Text;
import io.tocsin.monitor.query.LaneInputs.Input;
import io.tocsin.monitor.query.LaneInputs.Rule;
import io.tocsin.platform.json.JsonBinder;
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
        LaneInputs own = JsonBinder.fromJson(answers.getFirst().getValue("result"), LaneInputs.class);
        Set<String> unanswered = new TreeSet<>(members);
        Set<String> unsearched = new TreeSet<>(clusters);
        List<Map<String, Rule>> lanes = new ArrayList<>();
        Map<String, JsonObject> warnings = new TreeMap<>();
        Instant since = null;
        for (JsonObject answer : answers) {
            // a member of an earlier version answers with its rules instead
            if (answer.getValue("result") instanceof JsonObject json && json.containsKey("by_rule")) {
                LaneInputs lane = JsonBinder.fromJson(json, LaneInputs.class);
                unanswered.removeIf(member -> member.equals(answer.getString("member")));
                if (!lane.clusters().isEmpty() && lane.ruleHash().equals(own.ruleHash())) {
                    lane.clusters().forEach(unsearched::remove);
                    since = SeriesIndex.later(since, lane.since());
                    lanes.add(lane.byRule());
                    Objects.requireNonNullElse(lane.warnings(), JsonArray.of()).stream()
                            .map(JsonObject.class::cast)
                            .forEach(one ->
                                    warnings.putIfAbsent(one.getString("file") + ":" + one.getInteger("line"), one));
                }
            }
        }
        if (lanes.isEmpty()) {
            lanes.add(own.byRule());
        }
        boolean complete = unanswered.isEmpty() && unsearched.isEmpty();
        JsonObject rules = new JsonObject();
        for (String name : lanes.getFirst().keySet()) {
            List<Rule> views = lanes.stream()
                    .map(lane -> lane.get(name))
                    .filter(Objects::nonNull)
                    .toList();
            rules.put(name, rule(views, complete));
        }
        return new JsonObject()
                .put("rule_hash", own.ruleHash())
                .put("since", (since == null ? own.since() : since).toString())
                .put("unanswered_members", listed(unanswered))
                .put("unsearched_clusters", listed(unsearched))
                .put("warnings", new JsonArray(List.copyOf(warnings.values())))
                .put("by_rule", rules);
    }

    private static JsonObject rule(List<Rule> lanes, boolean complete) {
        List<JsonObject> inputs = new ArrayList<>();
        Map<Integer, Set<String>> clustersByPattern = new HashMap<>();
        for (Input first : lanes.getFirst().inputs()) {
            List<Input> views = lanes.stream()
                    .flatMap(lane -> lane.inputs().stream())
                    .filter(one -> one.input().equals(first.input()))
                    .toList();
            Set<String> clusters = new TreeSet<>();
            views.forEach(one -> clusters.addAll(one.clusters()));
            if (first.pattern() >= 0 && !clusters.isEmpty()) {
                clustersByPattern
                        .computeIfAbsent(first.pattern(), any -> new HashSet<>())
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
                .put("shipped", lanes.getFirst().shipped())
                .put("inputs", new JsonArray(inputs));
    }

    /** Null unless a total has series in several clusters. An earlier release does not say which inputs are added up. */
    private static String note(List<Input> views, Set<String> clusters) {
        if (clusters.size() < 2 || views.stream().noneMatch(Input::summed)) {
            return null;
        }
        return stopsAtCluster(views.getFirst().input(), clusters);
    }

    static String stopsAtCluster(String input, Set<String> clusters) {
        return input + " stops at the cluster: its series in "
                + Text.cut(String.join(", ", clusters), 200)
                + " are added up separately; for one sum, give them the same label cluster";
    }

    static boolean haveNothingInCommon(Collection<Set<String>> sets) {
        return !sets.isEmpty()
                && sets.iterator().next().stream()
                        .noneMatch(one -> sets.stream().allMatch(set -> set.contains(one)));
    }

    /** One input as all lanes see it. The lane that came closest to it gives the hint. */
    private static JsonObject input(List<Input> lanes) {
        boolean seen = lanes.stream().anyMatch(Input::seen);
        Input closest = lanes.stream()
                .max(Comparator.comparing(Input::satisfied)
                        .thenComparing(one -> one.similar() != null)
                        .thenComparing(one -> one.hint() != null))
                .orElseThrow();
        return new JsonObject()
                .put("input", closest.input())
                .put("negated", closest.negated())
                .put("seen", seen)
                .put("series", lanes.stream().mapToInt(Input::series).sum())
                .put("fresh", lanes.stream().anyMatch(Input::fresh))
                .put(
                        "last_seen",
                        lanes.stream()
                                .map(Input::lastSeen)
                                .filter(Objects::nonNull)
                                .max(Comparator.naturalOrder())
                                .map(Instant::toString)
                                .orElse(null))
                .put("similar", seen ? null : closest.similar())
                .put("hint", seen ? null : closest.hint());
    }

    private static JsonArray listed(Set<String> names) {
        return new JsonArray(names.stream().limit(MOST_LISTED).toList());
    }
}
