package io.tocsin.cli.run.importer;

import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * Draws sets of labels from the matchers of a file: the values that they name, examples of their expressions, near misses and
 * missing labels. The same file gives the same sets.
 */
final class LabelSamples {
    private static final int EXAMPLES = 4;

    private final Random random = new Random(0);

    /** By label; the empty value stands for a missing label. */
    private final Map<String, List<String>> values = new TreeMap<>();

    /** The known values that a matcher accepts; a label can have a value for each route. */
    private final Map<LabelMatcher, List<String>> accepted = new HashMap<>();

    LabelSamples(List<Condition> conditions) {
        Map<String, Set<String>> found = new TreeMap<>();
        found.put("alertname", new LinkedHashSet<>(List.of("Example")));
        found.put("severity", new LinkedHashSet<>(List.of("critical", "warning", "info")));
        for (Condition condition : conditions) {
            for (Condition.Term term : condition.terms()) {
                Set<String> ofLabel = found.computeIfAbsent(term.label(), any -> new LinkedHashSet<>());
                List<String> named = new ArrayList<>(term.values());
                for (int i = 0; i < EXAMPLES && term.values().isEmpty(); i++) {
                    named.add(RegexExample.of(term.matcher().value(), random));
                }
                ofLabel.addAll(named);
                ofLabel.add(random.nextBoolean() ? named.get(0) + "x" : "x" + named.get(0));
            }
        }
        found.forEach((label, all) -> {
            all.add("other");
            all.removeIf(value -> !Text.isClean(value) || !value.equals(value.strip()));
            all.add("");
            // Tocsin refuses an alert without a name
            if (label.equals("alertname")) {
                all.remove("");
            }
            values.put(label, List.copyOf(all));
        });
    }

    /** A set in which about half of the labels are present. */
    Map<String, String> any() {
        Map<String, String> labels = new TreeMap<>();
        values.forEach((label, all) -> {
            if (label.equals("alertname") || label.equals("severity") || random.nextBoolean()) {
                set(labels, label, pick(all));
            }
        });
        return labels;
    }

    /** A set with a name, a severity and what a condition asks for. */
    Map<String, String> least(Condition condition) {
        return satisfying(condition, Map.of("alertname", "Example", "severity", "warning"));
    }

    /** Changes the labels that a condition does not accept. The result can still fail it, if no known value fits. */
    Map<String, String> satisfying(Condition condition, Map<String, String> given) {
        Map<String, String> labels = new TreeMap<>(given);
        for (Condition.Term term : condition.terms()) {
            if (!term.accepts(labels.getOrDefault(term.label(), ""))) {
                List<String> fitting = fitting(condition, term.label());
                if (!fitting.isEmpty()) {
                    set(labels, term.label(), pick(fitting));
                }
            }
        }
        return labels;
    }

    /** The same labels with another value for one of them, which may be missing then. */
    Map<String, String> changeOne(Map<String, String> given) {
        Map<String, String> labels = new TreeMap<>(given);
        String label = pick(List.copyOf(labels.keySet()));
        set(labels, label, pick(values.get(label)));
        return labels;
    }

    /** The known values of a label that a condition accepts. */
    List<String> fitting(Condition condition, String label) {
        List<Condition.Term> terms = condition.terms().stream()
                .filter(term -> term.label().equals(label))
                .toList();
        List<String> fitting = values.getOrDefault(label, List.of("", "other"));
        if (terms.isEmpty()) {
            return fitting;
        }
        List<String> all = fitting;
        fitting = accepted.computeIfAbsent(
                terms.get(0).matcher(),
                any -> all.stream().filter(terms.get(0)::accepts).toList());
        for (Condition.Term term : terms.subList(1, terms.size())) {
            fitting = fitting.stream().filter(term::accepts).toList();
        }
        return fitting;
    }

    <T> T pick(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    /** Sets a label; the empty value removes it. */
    static void set(Map<String, String> labels, String label, String value) {
        labels.compute(label, (any, before) -> value.isEmpty() ? null : value);
    }
}
