package io.tocsin.evaluate.tables;

import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.evaluate.tables.RowNames.Name;
import io.tocsin.evaluate.tables.RowNames.Values;
import io.tocsin.evaluate.tables.RowNames.Wanted;
import io.tocsin.model.BoundedMap;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the names in tables and rules that match none of the values which it is shown, but would match one in another letter case, or
 * as the name of a counter's rate. A name that has matched once is right for good, so two names that really differ in case are not
 * reported, nor is a gauge {@code x} beside a counter {@code x_total}. For one thread.
 *
 * <p>Such a row is only reported. If it matched, a row that has done nothing so far could take a page away.
 */
public final class SpellingCheck {
    /** A text costs one look-up, but a pattern is compared with each value. After so many comparisons, no further one is suspected. */
    private static final int MOST_COMPARISONS = 200_000;

    private static final int REMEMBERED_VALUES = 10_000;

    private final Set<Name> matched = new HashSet<>();

    /** The value that each misspelled name differs from. */
    private final Map<Name, String> misspelled = new HashMap<>();

    /** The patterns that have not matched yet. */
    private final Map<Values, List<Wanted>> open = new HashMap<>();

    private final Map<List<Object>, Boolean> compared = BoundedMap.lastAdded(REMEMBERED_VALUES);
    private RowNames names = new RowNames();
    private int comparisons;
    private boolean changed;

    /**
     * A row or rule with a name that matches nothing, and the known one that is probably meant.
     *
     * @param file the table or rule file
     * @param line from 1
     * @param name such as {@code the node "MX-1"}
     * @param known such as {@code mx-1}
     * @param rate whether that is the rate of the counter which it names; else the two differ in case
     */
    public record Misspelling(String file, int line, String name, String known, boolean rate) {
        /** The sentence with both spellings. */
        public String what() {
            String reason = rate ? "is a counter, which arrives as its rate " : "differs in letter case from ";
            return name + " matches nothing, as it " + reason + Text.quoted(known, 80);
        }
    }

    /** Goes on with the names of other tables. Returns whether any is new, so that all known values have to be shown again. */
    public boolean use(RowNames others) {
        if (others == names) {
            return false;
        }
        boolean anyNew = !names.all().containsAll(others.all());
        names = others;
        changed |= !misspelled.isEmpty();
        matched.retainAll(others.all());
        misspelled.keySet().retainAll(others.all());
        open.clear();
        compared.clear();
        comparisons = 0;
        return anyNew;
    }

    /** Takes over what was found before a restart: the {@link Misspelling#known} values by {@link Misspelling#name}. */
    public void restore(Map<String, String> found) {
        for (Name name : names.all()) {
            String known = found.get(name.describe());
            // one row may take the rate that another with the same metric misses
            if (known != null && !matched.contains(name) && name.hasRate(known) == name.missesRate(known)) {
                misspelled.put(name, known);
            }
        }
        changed = true;
    }

    /** Shows it a label of any series or alert, such as {@link RowNames#NODE}; nothing for a null value. */
    public void see(String label, String value) {
        see(names.of(""), label, value);
    }

    /** Shows it a label of a series, whose metric may be null. */
    public void see(String metric, String label, String value) {
        see(label, value);
        if (metric != null) {
            see(names.of(metric), label, value);
        }
    }

    private void see(Map<String, Values> byLabel, String label, String value) {
        if (!byLabel.isEmpty() && value != null && !value.isEmpty()) {
            compare(byLabel.get(RowNames.LABEL), label);
            compare(byLabel.get(RowNames.lower(label)), value);
        }
    }

    private void compare(Values values, String value) {
        if (values == null) {
            return;
        }
        values.texts.getOrDefault(RowNames.lower(value), List.of()).forEach(text -> settle(text, value));
        List<Wanted> patterns = open.computeIfAbsent(values, any -> new ArrayList<>(values.patterns));
        if (!patterns.isEmpty() && compared.put(List.of(values, value), true) == null) {
            comparisons = Math.min(MOST_COMPARISONS, comparisons + patterns.size());
            patterns.removeIf(pattern -> settle(pattern, value)
                    || comparisons == MOST_COMPARISONS && !misspelled.containsKey(pattern.name()));
        }
    }

    /** Returns whether the name has matched, now or before. */
    private boolean settle(Wanted wanted, String value) {
        Name name = wanted.name();
        if (!matched.contains(name) && wanted.inAnyCase().test(value)) {
            if (wanted.asWritten().test(value)) {
                matched.add(name);
                changed |= misspelled.remove(name) != null;
            } else {
                changed |= misspelled.putIfAbsent(name, value) == null;
            }
        }
        return matched.contains(name);
    }

    /** Whether {@link #found} may differ from what it was at the last call. */
    public boolean drainChanged() {
        boolean was = changed;
        changed = false;
        return was;
    }

    /** Each row with a misspelled name. */
    public List<Misspelling> found() {
        return names.all().stream()
                .filter(misspelled::containsKey)
                .flatMap(name -> {
                    String known = misspelled.get(name);
                    return names.rowsWith(name).stream()
                            .map(row -> new Misspelling(
                                    row.file(), row.line(), name.describe(), known, name.missesRate(known)));
                })
                .distinct()
                .toList();
    }

    /** The same as warnings, except for the rows of which other problems already say what was meant. */
    public List<RuleProblem> warningsBeside(List<RuleProblem> reported) {
        Set<List<Object>> hints = new HashSet<>();
        reported.forEach(other -> hints.add(List.of(other.file(), other.line(), other.hint())));
        return found().stream()
                .filter(one -> !hints.contains(List.of(one.file, one.line, "did you mean " + one.known + "?")))
                .map(one -> new RuleProblem(
                        one.file, one.line, 1, one.what(), "correct the row, unless both names exist", true))
                .toList();
    }
}
