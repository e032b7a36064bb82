package io.tocsin.monitor.query;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.rules.RuleInput;
import io.tocsin.evaluate.rules.RuleInputs;
import io.tocsin.model.ExternalAlert;
import io.tocsin.model.Reading;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.platform.json.JsonBinder;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.WorkerExecutor;
import io.vertx.core.json.JsonArray;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Answers which inputs of the rules the clusters of one lane have seen; {@link RuleInputReport} merges the answers. Nothing is
 * counted when readings arrive: at a query the lane lists its newest readings, and another thread searches them.
 */
public final class RuleInputService {
    private static final String SHIPPED = "/io/tocsin/shipped/rules/";

    private final WorkerExecutor thread;
    private final Instant startedAt;

    /** Queries that arrive meanwhile share its answer, so none waits in a queue. */
    private Future<Object> running;

    /** Of the rules of the last query; belongs to the other thread. */
    private Inputs inputs;

    /** @param shipped the rules that ask for the same as the shipped rule of their name */
    private record Inputs(String hash, Map<String, List<RuleInput>> byRule, Set<String> shipped) {}

    /** What the lane knows at a query. Readings are immutable. */
    private static final class Snapshot {
        final List<Reading> readings = new ArrayList<>();
        final List<Reading> withTrend = new ArrayList<>();
        final List<String> clusters = new ArrayList<>();
        final Set<String> fired = new HashSet<>();
        Instant since;
    }

    /** For a lane that begins now. */
    public RuleInputService(Vertx vertx, Instant now) {
        this.thread = vertx.createSharedWorkerExecutor("tocsin-rule-inputs", 1);
        this.startedAt = now;
    }

    /** Answers a query; call it on the lane's thread. The answer is shared, and must not be changed. */
    public Future<Object> answer(Collection<ClusterMonitor> monitors, RuleSet rules, Instant now) {
        if (running == null || running.isComplete()) {
            Snapshot snapshot = snapshot(monitors, now);
            String hash = rules.hash();
            Map<String, String> texts = rules.texts();
            JsonArray warnings = LaneQueries.warnings(KeptAlertWarnings.of(monitors, rules));
            running = thread.executeBlocking(
                    () -> JsonBinder.toJson(search(inputs(hash, texts), snapshot, warnings)), false);
        }
        return running;
    }

    private Snapshot snapshot(Collection<ClusterMonitor> monitors, Instant now) {
        Snapshot snapshot = new Snapshot();
        snapshot.since = startedAt;
        for (ClusterMonitor monitor : monitors) {
            snapshot.clusters.add(monitor.cluster());
            monitor.session().series().listReadings(snapshot.readings, snapshot.withTrend);
            snapshot.fired.addAll(monitor.session().conclusions().firingCounts().keySet());
            // a cluster in its first epoch had no readings before
            Instant restored = monitor.epoch() > 1 ? monitor.startedAt() : null;
            Instant kept = now.minus(monitor.settings().session().staleAfter());
            snapshot.since = SeriesIndex.later(SeriesIndex.later(snapshot.since, restored), kept);
        }
        return snapshot;
    }

    private Inputs inputs(String hash, Map<String, String> texts) throws IOException {
        if (inputs == null || !inputs.hash().equals(hash)) {
            Map<String, List<RuleInput>> byRule = RuleInputs.of(new TreeMap<>(texts));
            Map<String, List<RuleInput>> shipped = RuleInputs.of(shippedTexts(texts.keySet()));
            shipped.entrySet().removeIf(rule -> !rule.getValue().equals(byRule.get(rule.getKey())));
            inputs = new Inputs(hash, byRule, shipped.keySet());
        }
        return inputs;
    }

    private static Map<String, String> shippedTexts(Set<String> files) throws IOException {
        Map<String, String> texts = new TreeMap<>();
        for (String file : files) {
            try (InputStream shipped = RuleInputService.class.getResourceAsStream(SHIPPED + file)) {
                if (shipped != null) {
                    texts.put(file, new String(shipped.readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        }
        return texts;
    }

    private static LaneInputs search(Inputs inputs, Snapshot snapshot, JsonArray warnings) {
        Set<String> withTrend = snapshot.withTrend.stream().map(Reading::key).collect(Collectors.toSet());
        InputSearch search = new InputSearch(snapshot.readings, withTrend);
        Map<String, LaneInputs.Rule> rules = new LinkedHashMap<>();
        // the user's own rules first, as the search for similar names is limited
        List<String> names = inputs.byRule().keySet().stream()
                .sorted(Comparator.comparing(inputs.shipped()::contains))
                .toList();
        for (String name : names) {
            List<LaneInputs.Input> found = new ArrayList<>();
            for (RuleInput input : inputs.byRule().get(name)) {
                // an alert of another system leaves no reading when it ends
                boolean ended =
                        input.type() == ExternalAlert.class && input.pattern() >= 0 && snapshot.fired.contains(name);
                found.add(LaneInputs.Input.of(input, search.find(input), ended));
            }
            rules.put(name, new LaneInputs.Rule(inputs.shipped().contains(name), found));
        }
        return new LaneInputs(inputs.hash(), snapshot.since, snapshot.clusters, rules, warnings);
    }
}
