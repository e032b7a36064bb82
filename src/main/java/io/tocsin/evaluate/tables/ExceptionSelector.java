package io.tocsin.evaluate.tables;

import io.tocsin.evaluate.exceptions.ExceptionRow;
import io.tocsin.evaluate.exceptions.ExceptionTarget;
import io.tocsin.model.Severity;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The four columns by which a row of exceptions selects alerts.
 *
 * @param alert the types, with the same wildcards as nodes
 * @param severity the rule's own severity; null for any
 * @param node the nodes; only {@code *} also fits an alert about no single node
 * @param labels matchers on the labels of the alert and its node
 */
public record ExceptionSelector(NodePattern alert, Severity severity, NodePattern node, LimitLabels labels)
        implements ExceptionRow.Selector {
    static final NodePattern ANY = new NodePattern("*");

    /** The selector of a row that was read from a table of exceptions. */
    public static ExceptionSelector of(ExceptionRow row) {
        return (ExceptionSelector) row.selector();
    }

    @Override
    public boolean selects(String alertType, Severity own) {
        return (severity == null || severity == own) && alert.fits(alertType);
    }

    @Override
    public boolean namesType() {
        return alert.exact();
    }

    @Override
    public String onlyNode() {
        return node.exact() ? node.text() : null;
    }

    @Override
    public boolean fits(ExceptionTarget target) {
        if (target.node() != null) {
            return node.fits(target.node()) && target.satisfies(labels.fit());
        }
        // env!=prod must not switch off the alert that many production servers are down, which has no such label of its
        // own
        return node.equals(ANY)
                && labels.matchers().stream()
                        .noneMatch(one -> target.labels().apply(one.name()).isEmpty())
                && target.satisfies(labels.fit());
    }

    @Override
    public Map<String, String> cells() {
        Map<String, String> cells = new LinkedHashMap<>();
        cells.put("alert", alert.equals(ANY) ? "" : alert.text());
        cells.put("severity", severity == null ? "" : severity.wire());
        cells.put("node", node.equals(ANY) ? "" : node.text());
        cells.put("labels", labels.text());
        cells.values().removeIf(String::isEmpty);
        return cells;
    }

    /** Whether it selects every alert that another one does; false also if that is not evident. */
    public boolean covers(ExceptionSelector other) {
        return (severity == null || severity == other.severity)
                && other.isWithin(node, labels)
                && covers(alert, other.alert);
    }

    /** Whether all that it fits is evidently among some nodes and labels. */
    boolean isWithin(NodePattern nodes, LimitLabels matchers) {
        return covers(nodes, node) && matchers.covers(labels);
    }

    private static boolean covers(NodePattern wide, NodePattern narrow) {
        return wide.equals(narrow)
                || wide.fits(narrow.text()) && (narrow.exact() || !wide.text().contains("?"));
    }
}
