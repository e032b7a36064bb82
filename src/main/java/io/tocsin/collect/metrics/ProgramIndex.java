package io.tocsin.collect.metrics;

import io.tocsin.model.Metric;
import io.tocsin.model.Telemetry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Finds the declared programs by a metric of their page, by a port, and by the units that run on a node. Immutable. */
public final class ProgramIndex {
    /** What node_exporter says about each unit of systemd. */
    private static final String UNIT_STATE = "node_systemd_unit_state";

    private final Map<Program, Predicate<String>> units = new LinkedHashMap<>();
    private final Map<String, List<Program>> byMetric = new HashMap<>();

    /**
     * A program that runs on a node.
     *
     * @param hasExporter whether the unit of its exporter's package runs there too
     */
    public record Running(Program program, boolean hasExporter) {}

    /** For these programs; results are in their order. */
    public ProgramIndex(List<Program> programs) {
        for (Program program : programs) {
            units.put(program, MetricNames.anyOf(program.units()));
            program.metrics()
                    .forEach(metric -> byMetric.computeIfAbsent(metric, any -> new ArrayList<>())
                            .add(program));
        }
    }

    /** The programs that a page with this metric is about; none for most metrics. */
    public List<Program> withMetric(String name) {
        return byMetric.getOrDefault(name, List.of());
    }

    /** The programs whose exporter usually has this port. */
    public List<Program> atPort(int port) {
        return units.keySet().stream().filter(one -> one.usesPort(port)).toList();
    }

    /** The programs of a page in their order, without those that another one of them {@linkplain Program#replaces replaces}. */
    public List<Program> shown(Collection<Program> found) {
        return units.keySet().stream()
                .filter(found::contains)
                .filter(one -> found.stream().noneMatch(other -> one.id().equals(other.replaces())))
                .toList();
    }

    /** The names of the units that the readings of a scrape report as active on a node. */
    public static List<String> activeUnits(List<Telemetry> scraped, String node) {
        List<String> active = new ArrayList<>();
        for (Telemetry one : scraped) {
            if (one instanceof Metric metric
                    && metric.value() == 1
                    && metric.name().equals(UNIT_STATE)
                    && "active".equals(metric.labels().get("state"))
                    && node.equals(metric.node())) {
                active.add(metric.labels().getOrDefault("name", ""));
            }
        }
        return active;
    }

    /** The programs that run in these units. */
    public List<Running> running(List<String> activeUnits) {
        List<Running> running = new ArrayList<>();
        units.forEach((program, isItsUnit) -> {
            if (activeUnits.stream().anyMatch(isItsUnit)) {
                String exporter = program.debianPackage();
                running.add(new Running(program, exporter != null && activeUnits.contains(exporter + ".service")));
            }
        });
        return running;
    }
}
