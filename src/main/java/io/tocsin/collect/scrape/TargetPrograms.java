package io.tocsin.collect.scrape;

import io.tocsin.collect.metrics.Program;
import io.tocsin.collect.metrics.ProgramIndex;
import io.tocsin.connect.UrlAuthority;
import io.tocsin.model.Telemetry;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.net.URI;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps which programs the page of one target is about, and which ones run on its node according to the units that it reports. The
 * exporters of a node may be scraped by different members, so only the whole list of targets can tell what runs unwatched.
 * Confined to the context of the scraper, except for {@link #found}.
 */
final class TargetPrograms {
    private static final String PROGRAMS = "programs";
    private static final String UNWATCHED = "unwatched";

    private final ProgramIndex index;
    private final Set<Program> ofPage = ConcurrentHashMap.newKeySet();

    /** Null until a scrape has succeeded. */
    private List<ProgramIndex.Running> running;

    private int hashOfUnits;

    TargetPrograms(ProgramIndex index) {
        this.index = index;
    }

    /** Takes the name of a metric of the page, on any thread. */
    void found(String metric) {
        ofPage.addAll(index.withMetric(metric));
    }

    /** Takes what a successful scrape has given. */
    void scraped(List<Telemetry> telemetry, String node) {
        List<String> units = ProgramIndex.activeUnits(telemetry, node);
        if (running == null || units.hashCode() != hashOfUnits) {
            hashOfUnits = units.hashCode();
            running = index.running(units);
        }
    }

    /** Its fields in the status of the target. Until {@link #dropWatched}, all that runs on the node counts as unwatched. */
    JsonObject status() {
        if (running == null) {
            return new JsonObject().putNull(PROGRAMS).put(UNWATCHED, new JsonArray());
        }
        JsonArray unwatched = new JsonArray();
        running.forEach(one -> unwatched.add(new JsonObject()
                .put("program", one.program().name())
                .put("setup", one.hasExporter() ? null : one.program().advice())));
        return new JsonObject()
                .put(PROGRAMS, new JsonArray(names(index.shown(ofPage))))
                .put(UNWATCHED, unwatched);
    }

    /** Leaves in the status of each target only the programs that no target of the same node is about. */
    static void dropWatched(JsonArray statuses, ProgramIndex index) {
        List<JsonObject> targets = statuses.stream().map(JsonObject.class::cast).toList();
        Map<List<String>, Set<Object>> watched = new HashMap<>();
        for (JsonObject target : targets) {
            programsOf(target, index).forEach(watched.computeIfAbsent(node(target), any -> new HashSet<>())::add);
        }
        for (JsonObject target : targets) {
            Set<Object> known = watched.get(node(target));
            // a member of an earlier release has no such field
            List<Object> left = target.getJsonArray(UNWATCHED, new JsonArray()).stream()
                    .filter(one -> !known.contains(((JsonObject) one).getString("program")))
                    .toList();
            target.put(UNWATCHED, new JsonArray(left));
        }
    }

    /** An exporter that has not answered since the start is known by its port, so that its program does not count as unwatched. */
    private static Iterable<?> programsOf(JsonObject target, ProgramIndex index) {
        JsonArray programs = target.getJsonArray(PROGRAMS);
        return programs != null
                ? programs
                : names(index.atPort(
                        UrlAuthority.of(URI.create(target.getString("url"))).port()));
    }

    private static List<String> node(JsonObject target) {
        return List.of(target.getString("cluster"), target.getString("node"));
    }

    private static List<String> names(List<Program> programs) {
        return programs.stream().map(Program::name).toList();
    }
}
