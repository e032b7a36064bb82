package io.tocsin.cli.run.check;

import io.tocsin.collect.probe.ProbeSettings;
import io.tocsin.evaluate.exceptions.AppliedExceptions;
import io.tocsin.evaluate.exceptions.ExceptionRow;
import io.tocsin.evaluate.exceptions.ExceptionTable;
import io.tocsin.evaluate.exceptions.ExceptionTarget;
import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.tables.ExceptionFiles;
import io.tocsin.model.Severity;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Warns about an exception that switches off or delays the page of a probe, while the same failure is notified under another type. */
public final class ProbeExceptionCheck {
    /** The default rules page for a failing check after this time, so a shorter hold needs no further row. */
    private static final Duration CHECK_PAGES_AFTER = Duration.ofMinutes(5);

    /** An alert that the default rules raise about a failing probe, with the rows that apply to its highest severity. */
    private record Raised(String type, Severity severity, String subject, AppliedExceptions rows) {
        boolean isCoveredLike(Raised other) {
            return rows.off() || !other.rows.off() && rows.hold() != null;
        }

        /** The row that keeps it from paging in time; null if none does. */
        ExceptionRow quietedBy() {
            if (severity != Severity.CRITICAL) {
                return null;
            }
            if (rows.off()) {
                return rows.becomes();
            }
            return rows.hold() != null && rows.hold().hold().compareTo(CHECK_PAGES_AFTER) > 0 ? rows.hold() : null;
        }
    }

    private ProbeExceptionCheck() {}

    /**
     * A warning for each such row, about the first probe that it covers in part.
     *
     * @param texts the files of the rules folder, by name
     */
    public static List<RuleProblem> found(Map<String, String> texts, List<ProbeSettings> probes) {
        Map<String, String> tables = new HashMap<>(texts);
        tables.entrySet().removeIf(file -> !ExceptionFiles.isTable(file.getKey(), file.getValue()));
        ExceptionTable table = new ExceptionFiles(tables, List.of()).table();
        Map<String, RuleProblem> byRow = new LinkedHashMap<>();
        for (ProbeSettings probe : probes) {
            List<Raised> all = raisedBy(probe, table);
            for (Raised one : all) {
                ExceptionRow row = one.quietedBy();
                List<Raised> left =
                        all.stream().filter(other -> !other.isCoveredLike(one)).toList();
                if (row != null && !left.isEmpty()) {
                    byRow.putIfAbsent(row.place(), warning(row, probe, left));
                }
            }
        }
        return List.copyOf(byRow.values());
    }

    private static List<Raised> raisedBy(ProbeSettings probe, ExceptionTable table) {
        return probe.target() instanceof ProbeSettings.Nagios
                ? List.of()
                : List.of(
                        raised("component_unhealthy", Severity.CRITICAL, probe, table),
                        raised("component_degraded", Severity.WARNING, probe, table),
                        raised("health_check_failed", Severity.CRITICAL, probe, table),
                        raised("health_check_timeout", Severity.WARNING, probe, table));
    }

    private static Raised raised(String type, Severity severity, ProbeSettings probe, ExceptionTable table) {
        boolean ofComponent = type.startsWith("component_");
        String subject = probe.node() + "/" + (ofComponent ? probe.component() : probe.name());
        Map<String, String> labels = new HashMap<>(Map.of(
                "cluster",
                probe.cluster(),
                "node",
                probe.node(),
                "subject",
                subject,
                "check",
                ofComponent ? "" : probe.name()));
        labels.putAll(probe.labels());
        ExceptionTarget target =
                new ExceptionTarget(probe.node(), name -> labels.getOrDefault(name, ""), List.of(), false);
        return new Raised(type, severity, subject, table.applyingTo(type, severity, target));
    }

    private static RuleProblem warning(ExceptionRow row, ProbeSettings probe, List<Raised> left) {
        String others = left.stream()
                .map(one -> one.type + " (subject=" + one.subject + ")")
                .collect(Collectors.joining(", "));
        return new RuleProblem(
                row.file(),
                row.line(),
                1,
                "this row covers only some alerts of the probe " + probe.name() + ", whose failure is still notified",
                "add the same for " + others + "; the page of its alert offers all rows",
                true);
    }
}
