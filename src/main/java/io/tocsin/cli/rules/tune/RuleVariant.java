package io.tocsin.cli.rules.tune;

import io.tocsin.evaluate.rules.ExceptionAdvice;
import io.tocsin.evaluate.rules.ExceptionAdvice.Column;

/**
 * The rules in force with another hold or limit.
 *
 * @param column which of both it changes
 * @param amount the new value, in the unit of the column
 * @param node the only node that it changes; null if there may be several
 * @param change the rows of exceptions that do so
 */
record RuleVariant(Column column, double amount, String node, ExceptionAdvice.Change change) {
    /** {@code hold} or {@code limit}. */
    String kind() {
        return column.title();
    }

    /** The new value as written. */
    String value() {
        return column.text(amount);
    }

    /** {@code hold 5m instead of 30s and 2m}. */
    String title() {
        return kind() + " " + value() + " instead of " + String.join(" and ", change.former());
    }
}
