package io.tocsin.evaluate.tables;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The rows of limit tables with the same metric, direction and severity, in the order of their table. Finds the first one that
 * fits a node without asking every row: rows for a single node by its name, patterns by the text before their first wildcard.
 */
final class NodeRows {
    private final List<LimitRow> rows = new ArrayList<>();
    private final Map<String, List<LimitRow>> byNode = new HashMap<>();
    private final Map<String, List<LimitRow>> byBeginning = new HashMap<>();

    /** The different lengths of the keys of {@link #byBeginning}, ascending. */
    private int[] lengths = {};

    /** Adds a row below the others; returns how many rows name its node, or have a pattern that begins like its own. */
    int add(LimitRow row) {
        rows.add(row);
        if (row.node().exact()) {
            List<LimitRow> ofNode = byNode.computeIfAbsent(row.node().text(), key -> new ArrayList<>(1));
            ofNode.add(row);
            return ofNode.size();
        }
        String beginning = row.node().beginning();
        List<LimitRow> alike = byBeginning.computeIfAbsent(beginning, key -> new ArrayList<>());
        alike.add(row);
        if (Arrays.binarySearch(lengths, beginning.length()) < 0) {
            lengths = Arrays.copyOf(lengths, lengths.length + 1);
            lengths[lengths.length - 1] = beginning.length();
            Arrays.sort(lengths);
        }
        return alike.size();
    }

    /** All rows. */
    List<LimitRow> all() {
        return rows;
    }

    /** The first row for a node that passes a test; null if there is none. */
    LimitRow first(String node, Predicate<LimitRow> test) {
        LimitRow first = first(byNode.getOrDefault(node, List.of()), node, test, null);
        for (int length : lengths) {
            if (length > node.length()) {
                break;
            }
            List<LimitRow> patterns = byBeginning.get(length == 0 ? "" : node.substring(0, length));
            LimitRow pattern = patterns == null ? null : first(patterns, node, test, first);
            first = pattern == null ? first : pattern;
        }
        return first;
    }

    /** The first of some patterns that fits and stands above another row; null if there is none. */
    private static LimitRow first(List<LimitRow> patterns, String node, Predicate<LimitRow> test, LimitRow below) {
        for (LimitRow pattern : patterns) {
            if (below != null && below.rule().line() < pattern.rule().line()) {
                return null;
            }
            if (pattern.node().fits(node) && test.test(pattern)) {
                return pattern;
            }
        }
        return null;
    }

    /** The row that fits all series of another one; null if that is not certain of any. */
    LimitRow covering(LimitRow other) {
        NodePattern node = other.node();
        Predicate<LimitRow> coversLabels = row -> row.labels().covers(other.labels());
        if (node.exact()) {
            return first(node.text(), coversLabels);
        }
        return Stream.of("", node.beginning())
                .flatMap(beginning -> byBeginning.getOrDefault(beginning, List.of()).stream())
                .filter(row -> row.node().text().equals("*") || row.node().equals(node))
                .filter(coversLabels)
                .findFirst()
                .orElse(null);
    }
}
