package io.tocsin.scenario;

import io.tocsin.model.Text;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A difference between what was expected and what happened, or an action that failed.
 *
 * @param at after the beginning of the case
 * @param line the line of the scenario file
 * @param list alerts, notifications, escalations, recoveries, fires or does_not_fire; ack, resolve or rule for a failure without comparison
 * @param expected the expected item; null if none was expected
 * @param got the closest actual item; null if there is none
 * @param why explains it, a line each
 */
public record ExpectationMismatch(
        Duration at, int line, String list, Map<String, Object> expected, JsonObject got, List<String> why) {
    private static final List<String> SHOWN_IF_UNEXPECTED =
            List.of("receiver", "change", "action", "level", "to", "alert_type", "subject", "state", "severity");

    public ExpectationMismatch {
        why = List.copyOf(why);
    }

    /** A failure without comparison. */
    static ExpectationMismatch failed(Duration at, int line, String what, String why) {
        return new ExpectationMismatch(at, line, what, null, null, List.of(why));
    }

    /** One field of both items. */
    public record Row(String field, String expected, String got, boolean same) {}

    /** The fields that the expected item names; of an unexpected one those that identify it. */
    public List<Row> rows() {
        List<Row> rows = new ArrayList<>();
        if (expected != null) {
            expected.forEach((field, value) -> rows.add(new Row(
                    field,
                    FactText.value(value),
                    got == null ? "" : FactText.value(got.getValue(field)),
                    got != null && ListComparison.same(value, got.getValue(field)))));
        } else if (got != null) {
            for (String field : SHOWN_IF_UNEXPECTED) {
                if (got.getValue(field) != null && (!field.equals("level") || list.equals("escalations"))) {
                    rows.add(new Row(field, "", FactText.value(got.getValue(field)), false));
                }
            }
        }
        return rows;
    }

    /** In one line. */
    @Override
    public String toString() {
        String where = "line " + line + ", at " + Text.duration(at) + ": ";
        if (expected == null && got == null) {
            return where + list + ": " + String.join("; ", why);
        }
        StringBuilder wanted = new StringBuilder();
        StringBuilder found = new StringBuilder();
        for (Row row : rows()) {
            wanted.append(' ').append(row.field()).append('=').append(row.expected());
            found.append(' ').append(row.field()).append('=').append(row.got());
        }
        return where + list + ": expected" + (expected == null ? " nothing" : wanted) + ", got"
                + (got == null ? " nothing" : found);
    }
}
