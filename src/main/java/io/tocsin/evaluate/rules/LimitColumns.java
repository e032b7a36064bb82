package io.tocsin.evaluate.rules;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/** Where the columns of a limit table are: the required ones in their order, and the optional ones anywhere among them. */
final class LimitColumns {
    static final List<String> REQUIRED =
            List.of("metric", "node", "direction", "limit", "clear", "hold", "severity", "runbook");

    static final String LABELS = "labels";
    static final String WINDOW = "window";

    /** Those of a table without optional columns. */
    static final LimitColumns PLAIN = new LimitColumns(REQUIRED);

    private static final List<String> OPTIONAL = List.of(LABELS, WINDOW);
    private static final String HINT =
            "the header row is " + String.join(",", REQUIRED) + ", and may have labels and window at any place";

    private final List<String> names;

    private LimitColumns(List<String> names) {
        this.names = names;
    }

    /** Reads a header row; null, after reporting why, if it is wrong. */
    static LimitColumns of(TableLine line, Consumer<RuleProblem> problems) {
        TableLine header = line.upTo(1);
        List<String> names = new ArrayList<>();
        int required = 0;
        for (int i = 0; i < header.size() || required < REQUIRED.size(); i++) {
            String found = i < header.size() ? header.cell(i) : "";
            String name = found.toLowerCase(Locale.ROOT);
            if (required < REQUIRED.size() && name.equals(REQUIRED.get(required))) {
                required++;
            } else if (!OPTIONAL.contains(name) || names.contains(name)) {
                String what = found.isEmpty() ? "missing" : "\"" + found + "\"";
                problems.accept(header.problem(
                        i, "column " + (i + 1) + " is " + what + (names.contains(name) ? " again" : ""), HINT));
                return null;
            }
            names.add(name);
        }
        return new LimitColumns(names);
    }

    /** The position of a column, from 0; -1 if the table lacks it. */
    int of(String name) {
        return names.indexOf(name);
    }

    int size() {
        return names.size();
    }

    /** Whether a row has all required cells and none too many. It may leave out optional ones at its end. */
    boolean fit(TableLine row) {
        return row.size() > of("runbook") && row.size() <= size();
    }
}
