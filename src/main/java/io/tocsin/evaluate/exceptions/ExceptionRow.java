package io.tocsin.evaluate.exceptions;

import io.tocsin.model.Severity;
import java.time.Duration;
import java.util.Map;

/**
 * One row of a table of exceptions: the alerts that it selects, and what it changes about them.
 *
 * @param file the table, below the rules folder
 * @param line from 1
 * @param text the line as written
 * @param selector the alerts that it applies to
 * @param limit the limit in the unit of the rule's own; null to leave it
 * @param hold how long a finding must last before it opens or raises an alert; null to leave it
 * @param becomes the severity in place of the rule's own; null to leave it, or if the alerts are off
 * @param off whether the findings raise no alert
 */
public record ExceptionRow(
        String file,
        int line,
        String text,
        Selector selector,
        Double limit,
        Duration hold,
        Severity becomes,
        boolean off) {

    /** The columns that select alerts. The reader of the table implements it, as it owns the syntax of patterns and matchers. */
    public interface Selector {
        /** Whether the columns {@code alert} and {@code severity} admit the findings of a rule. */
        boolean selects(String alertType, Severity severity);

        /** Whether the column {@code alert} names one type without a wildcard. */
        boolean namesType();

        /** The only node that it applies to; null if there may be several. */
        String onlyNode();

        /** Whether the columns {@code node} and {@code labels} admit what an alert is about. */
        boolean fits(ExceptionTarget target);

        /** A new map of the cells that select something, by the names of their columns. */
        Map<String, String> cells();
    }

    /** {@code site/exceptions.csv:3}. */
    public String place() {
        return file + ":" + line;
    }

    /** Whether the column {@code becomes} has a value. */
    public boolean setsSeverity() {
        return off || becomes != null;
    }
}
