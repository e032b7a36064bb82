package io.tocsin.evaluate.exceptions;

import io.tocsin.model.Severity;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The rows of all tables of exceptions. For each thing that can be changed, the first fitting row that sets it applies. Thread-safe. */
public final class ExceptionTable {
    /** Other systems choose the types of their alerts, so the index begins anew beyond this size. */
    private static final int MAX_INDEXED = 2_000;

    private static final Comparator<ExceptionRow> ORDER =
            Comparator.comparing(ExceptionRow::file).thenComparingInt(ExceptionRow::line);

    /** Changes nothing. */
    public static final ExceptionTable EMPTY = new ExceptionTable(List.of(), Map.of());

    private final List<ExceptionRow> rows;
    private final Map<String, List<Raised>> raised;
    private final boolean setsLimits;
    private final Map<Level, Candidates> index = new ConcurrentHashMap<>();

    /**
     * One finding of a rule as it is written.
     *
     * @param alertType its type
     * @param severity null if the rule computes it
     * @param limit null if it has none that a row can set
     * @param keepsOpen whether it may keep an alert open within that limit
     */
    public record Raised(String alertType, Severity severity, Double limit, boolean keepsOpen) {}

    private record Level(String alertType, Severity severity) {}

    /** The rows for one type and severity. Most rows name one node, and cost the other nodes nothing. */
    private record Candidates(Map<String, List<ExceptionRow>> byNode, List<ExceptionRow> others) {
        ExceptionRow first(ExceptionTarget target, Predicate<ExceptionRow> sets) {
            ExceptionRow ofNode = first(byNode.getOrDefault(target.node(), List.of()), target, sets);
            ExceptionRow other = first(others, target, sets);
            return ofNode == null || other != null && ORDER.compare(other, ofNode) < 0 ? other : ofNode;
        }

        private static ExceptionRow first(
                List<ExceptionRow> rows, ExceptionTarget target, Predicate<ExceptionRow> sets) {
            for (ExceptionRow row : rows) {
                if (sets.test(row)
                        && (!target.aboutTocsin() || row.selector().namesType())
                        && row.selector().fits(target)) {
                    return row;
                }
            }
            return null;
        }
    }

    /**
     * A table of these rows, which count in the order of their files and lines.
     *
     * @param raised by the name of each rule and limit row, what it raises
     */
    public ExceptionTable(List<ExceptionRow> rows, Map<String, List<Raised>> raised) {
        this.rows = rows.stream().sorted(ORDER).toList();
        this.raised = Map.copyOf(raised);
        this.setsLimits = rows.stream().anyMatch(row -> row.limit() != null);
    }

    /** All rows, in the order in which they count. */
    public List<ExceptionRow> rows() {
        return rows;
    }

    /** Whether some row sets a limit. */
    public boolean setsLimits() {
        return setsLimits;
    }

    /** The limit that a rule has without exceptions; null if it has none that a row can set. */
    public Double writtenLimit(String rule) {
        List<Raised> all = raisedBy(rule);
        return all.isEmpty() ? null : all.get(0).limit;
    }

    /** What a rule raises without exceptions, as far as its types are written as text. */
    public List<Raised> raisedBy(String rule) {
        return raised.getOrDefault(rule, List.of());
    }

    /** Whether some row selects a type and severity, for whichever nodes. */
    public boolean selects(String alertType, Severity severity) {
        if (rows.isEmpty()) {
            return false;
        }
        Candidates found = candidates(alertType, severity);
        return !found.others.isEmpty() || !found.byNode.isEmpty();
    }

    /**
     * The rows that apply to a finding.
     *
     * @param severity the rule's own
     */
    public AppliedExceptions applyingTo(String alertType, Severity severity, ExceptionTarget target) {
        Candidates found = candidates(alertType, severity);
        return new AppliedExceptions(
                found.first(target, row -> row.limit() != null),
                found.first(target, row -> row.hold() != null),
                found.first(target, ExceptionRow::setsSeverity));
    }

    private Candidates candidates(String alertType, Severity severity) {
        if (index.size() > MAX_INDEXED) {
            index.clear();
        }
        return index.computeIfAbsent(new Level(alertType, severity), this::select);
    }

    private Candidates select(Level level) {
        Candidates found = new Candidates(new HashMap<>(), new ArrayList<>());
        for (ExceptionRow row : rows) {
            if (row.selector().selects(level.alertType, level.severity)) {
                String node = row.selector().onlyNode();
                (node == null ? found.others : found.byNode.computeIfAbsent(node, any -> new ArrayList<>(1))).add(row);
            }
        }
        return found;
    }
}
