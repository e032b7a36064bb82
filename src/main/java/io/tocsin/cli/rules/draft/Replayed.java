package io.tocsin.cli.rules.draft;

import io.tocsin.cli.rules.replay.ProgressBar;
import io.tocsin.cli.rules.replay.ReplayDifference;
import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.stuck.WorkTracker;
import io.tocsin.model.Text;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.record.Excerpt;
import io.tocsin.record.MetricExcerpt;
import io.tocsin.record.RecordingEntry;
import io.tocsin.replay.EntryBatch;
import io.tocsin.replay.ReplayEngine;
import io.tocsin.replay.ReplayedAlert;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The clusters of a site after their readings were replayed under some rules. Their monitors stay open for questions. For one thread. */
final class Replayed implements AutoCloseable {
    private static final int ENTRIES_PER_STEP = 64;

    private final Map<String, ReplayEngine> engines = new TreeMap<>();

    /** Replays each excerpt to its end. */
    Replayed(RuleSet rules, List<MetricExcerpt> clusters, WorkTracker tracker, ProgressBar progress) {
        rules.prepare();
        double all = clusters.stream()
                .mapToInt(one -> one.excerpt().entries().size())
                .sum();
        long done = 0;
        for (MetricExcerpt cluster : clusters) {
            Excerpt excerpt = cluster.excerpt();
            List<RecordingEntry> entries = excerpt.entries();
            ReplayEngine engine = new ReplayEngine(rules, tracker);
            engines.put(excerpt.cluster(), engine);
            for (int i = 0; i < entries.size(); i += ENTRIES_PER_STEP) {
                engine.replay(new EntryBatch(
                        excerpt.header(), false, entries.subList(i, Math.min(entries.size(), i + ENTRIES_PER_STEP))));
                progress.show((done + i) / all, engine.outcome().readings());
            }
            engine.finish();
            done += entries.size();
        }
    }

    List<ClusterMonitor> monitors() {
        return engines.keySet().stream()
                .map(name -> engines.get(name).monitor(name))
                .filter(Objects::nonNull)
                .toList();
    }

    /** The alerts that fired, without those that ended before an instant. */
    List<ReplayedAlert> alertsFrom(Instant from) {
        return engines.values().stream()
                .flatMap(engine -> engine.outcome().alerts().stream())
                .filter(alert -> !alert.end(Instant.MAX).isBefore(from))
                .toList();
    }

    /** How many findings ended before their hold was over. */
    long lapsed() {
        return engines.values().stream()
                .mapToLong(engine -> engine.outcome().lapsed())
                .sum();
    }

    /** The alerts beside those of a replay of the same readings under other rules. */
    List<ReplayDifference.Pair> against(Replayed before) {
        return engines.keySet().stream()
                .flatMap(name ->
                        ReplayDifference.between(
                                before.engines.get(name).outcome(),
                                engines.get(name).outcome())
                                .pairs()
                                .stream())
                .toList();
    }

    /** What has thrown, in a line each; {@code place} says where the rule of a name is. */
    List<String> failures(UnaryOperator<String> place) {
        Set<String> failures = new LinkedHashSet<>();
        for (ReplayEngine engine : engines.values()) {
            engine.faults()
                    .forEach((rule, why) ->
                            failures.add(place.apply(rule) + ": rule \"" + rule + "\" failed: " + Text.cut(why, 300)));
            failures.addAll(engine.outcome().failures());
        }
        return List.copyOf(failures);
    }

    @Override
    public void close() {
        engines.values().forEach(ReplayEngine::close);
    }
}
