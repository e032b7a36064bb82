package io.tocsin.collect.scrape;

import io.tocsin.collect.TargetsResponse.TargetStatus;
import io.tocsin.collect.TargetsResponse.UnwatchedProgram;
import io.tocsin.collect.metrics.Program;
import io.tocsin.collect.metrics.ProgramIndex;
import io.tocsin.connect.UrlAuthority;
import io.tocsin.model.Telemetry;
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

    /** The names of the programs that the page is about; null until a scrape has succeeded. */
    List<String> ofPage() {
        return running == null ? null : names(index.shown(ofPage));
    }

    /** All that runs on the node, which counts as unwatched until {@link #dropWatched}. */
    List<UnwatchedProgram> running() {
        return running == null
                ? List.of()
                : running.stream()
                        .map(one -> new UnwatchedProgram(
                                one.program().name(),
                                one.hasExporter() ? null : one.program().advice()))
                        .toList();
    }

    /** Leaves in the status of each target only the programs that no target of the same node is about. */
    static List<TargetStatus> dropWatched(List<TargetStatus> targets, ProgramIndex index) {
        Map<List<String>, Set<String>> watched = new HashMap<>();
        for (TargetStatus target : targets) {
            watched.computeIfAbsent(node(target), _ -> new HashSet<>()).addAll(programsOf(target, index));
        }
        return targets.stream()
                .map(target -> target.withoutUnwatched(watched.get(node(target))))
                .toList();
    }

    /** An exporter that has not answered since the start is known by its port, so that its program does not count as unwatched. */
    private static List<String> programsOf(TargetStatus target, ProgramIndex index) {
        return target.programs() != null
                ? target.programs()
                : names(index.atPort(UrlAuthority.of(URI.create(target.url())).port()));
    }

    private static List<String> node(TargetStatus target) {
        return List.of(target.cluster(), target.node());
    }

    private static List<String> names(List<Program> programs) {
        return programs.stream().map(Program::name).toList();
    }
}
