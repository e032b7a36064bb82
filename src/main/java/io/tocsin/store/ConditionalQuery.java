package io.tocsin.store;

import io.tocsin.model.Wire;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** A SELECT with only the conditions that are set, so that the database finds the index for each combination. */
final class ConditionalQuery {
    private final StringBuilder sql;
    private final List<Object> bindings = new ArrayList<>();
    private String keyword = " WHERE ";

    ConditionalQuery(String sql) {
        this.sql = new StringBuilder(sql);
    }

    void and(String condition, Object... bound) {
        sql.append(keyword).append(condition);
        keyword = " AND ";
        bindings.addAll(List.of(bound));
    }

    void equal(String column, String value) {
        if (value != null) {
            and(column + " = ?", value);
        }
    }

    void in(String column, Set<? extends Wire> values) {
        if (values != null && !values.isEmpty()) {
            Object[] bound = values.stream().map(Wire::wire).sorted().toArray();
            and(column + " IN (?" + ", ?".repeat(bound.length - 1) + ")", bound);
        }
    }

    /**
     * Reads the rows.
     *
     * @param end follows the conditions, and has a placeholder for the limit
     */
    <T> List<T> list(ReadPool reader, String what, String end, int limit, StatementBatch.RowReader<T> rows) {
        bindings.add(limit);
        return reader.list(what, sql + end, rows, bindings.toArray());
    }
}
