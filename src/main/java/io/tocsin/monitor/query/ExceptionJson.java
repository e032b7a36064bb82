package io.tocsin.monitor.query;

import io.tocsin.evaluate.exceptions.ExceptionRow;
import io.tocsin.evaluate.exceptions.ExceptionTable;
import io.tocsin.model.Text;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** Writes the exceptions in force for the list of rules. */
final class ExceptionJson {
    private ExceptionJson() {}

    /** All rows, without their empty cells. */
    static JsonArray rows(ExceptionTable table) {
        return new JsonArray(table.rows().stream().map(ExceptionJson::row).toList());
    }

    private static JsonObject row(ExceptionRow row) {
        JsonObject json = JsonObject.of("file", row.file(), "line", row.line());
        row.selector().cells().forEach(json::put);
        if (row.limit() != null) {
            json.put("limit", row.limit());
        }
        if (row.hold() != null) {
            json.put("hold", Text.duration(row.hold()));
        }
        return row.setsSeverity()
                ? json.put("becomes", row.off() ? "off" : row.becomes().wire())
                : json;
    }

    /** The types and severities by which rows select a rule, with the limit that they replace. */
    static JsonArray raisedBy(String rule, ExceptionTable table) {
        return new JsonArray(table.raisedBy(rule).stream()
                .map(one -> new JsonObject()
                        .put("alert_type", one.alertType())
                        .put(
                                "severity",
                                one.severity() == null ? null : one.severity().wire())
                        .put("limit", one.limit()))
                .toList());
    }
}
