package io.tocsin.evaluate.tables;

import io.tocsin.evaluate.parse.RuleProblem;
import io.tocsin.model.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Where the columns of a limit table are. They may stand in any order. */
final class LimitColumns {
    static final List<String> REQUIRED =
            List.of("metric", "node", "direction", "limit", "clear", "hold", "severity", "runbook");

    static final String LABELS = "labels";
    static final String WINDOW = "window";
    static final String ALERT = "alert";
    static final String MESSAGE = "message";
    static final String WORK = "work";
    static final String QUIET_FOR = "quiet_for";
    static final String ADD_LABELS = "add_labels";
    static final String COMMENT = "comment";

    /** Those of a table without optional columns. */
    static final LimitColumns PLAIN = new LimitColumns(REQUIRED);

    private static final List<String> OPTIONAL =
            List.of(ALERT, LABELS, WINDOW, MESSAGE, WORK, QUIET_FOR, ADD_LABELS, COMMENT);
    static final List<String> ALL =
            Stream.concat(REQUIRED.stream(), OPTIONAL.stream()).toList();
    private static final String HINT = "the header row is " + String.join(",", REQUIRED)
            + " in any order, and may have " + String.join(", ", OPTIONAL);

    private final List<String> names;

    private LimitColumns(List<String> names) {
        this.names = names;
    }

    /** Reads a header row; null, after reporting why, if it is wrong. */
    static LimitColumns of(TableLine line, Consumer<RuleProblem> problems) {
        TableLine header = line.upTo(1);
        List<String> names = new ArrayList<>();
        for (int i = 0; i < header.size(); i++) {
            String name = TableText.column(header.cell(i));
            if (!ALL.contains(name) || names.contains(name) && !name.equals(COMMENT)) {
                String what = name.isEmpty() ? "has no name" : "is " + Text.quoted(header.cell(i), 60);
                problems.accept(header.problem(
                        i, "column " + (i + 1) + " " + what + (names.contains(name) ? " again" : ""), HINT));
                return null;
            }
            names.add(name);
        }
        for (String required : REQUIRED) {
            if (!names.contains(required)) {
                problems.accept(header.problem(header.size(), "the column " + required + " is missing", HINT));
                return null;
            }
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
        return row.size() <= size() && OPTIONAL.containsAll(names.subList(row.size(), size()));
    }

    /** Whether a quote in the middle of a cell is text, as it is in a sentence and around the value of a matcher. */
    boolean allowQuotes() {
        return Stream.of(LABELS, ADD_LABELS, MESSAGE, COMMENT).anyMatch(names::contains);
    }
}
