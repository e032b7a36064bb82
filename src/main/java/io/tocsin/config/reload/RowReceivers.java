package io.tocsin.config.reload;

import io.tocsin.evaluate.routes.RouteRow;
import io.tocsin.evaluate.routes.RouteTable;
import io.tocsin.evaluate.routes.RowRouting;
import io.tocsin.oncall.Recipients;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/** The rows of the routing tables under one configuration: which of them lead to a receiver, and which an edit cuts off. */
final class RowReceivers {
    private final List<RouteRow> rows;
    private final Recipients recipients;
    private final Map<String, Boolean> leading = new HashMap<>();

    RowReceivers(RouteTable table, Recipients recipients) {
        this.rows = table.rows();
        this.recipients = recipients;
    }

    /** Whom a row notifies: its receivers, or the names in its steps if it only escalates. The log is nobody. */
    static List<String> names(RouteRow row) {
        List<String> receivers = withoutLog(row.target().receivers());
        return receivers.isEmpty() ? allNames(row) : receivers;
    }

    private static List<String> allNames(RouteRow row) {
        return withoutLog(row.target().names().stream().sorted().toList());
    }

    private static List<String> withoutLog(List<String> names) {
        return names.stream().filter(name -> !name.equals(RowRouting.LOG)).toList();
    }

    /** The rows that had a receiver before an edit, and now name only what leads to none. */
    List<RouteRow> strandedSince(RowReceivers before) {
        List<RouteRow> stranded = rows.stream()
                .filter(row -> !names(row).isEmpty() && !works(row))
                .toList();
        if (stranded.isEmpty()) {
            return stranded;
        }
        Map<RouteRow, RouteRow> former = formerRows(before.rows);
        return stranded.stream()
                .filter(row -> former.containsKey(row) && before.works(former.get(row)))
                .toList();
    }

    /** The names that rows use and that do not exist, unless that was so before an edit; each with its first row. */
    Map<String, RouteRow> unknownSince(RowReceivers before) {
        Map<String, RouteRow> unknown = unknown();
        unknown.keySet().removeAll(before.unknown().keySet());
        return unknown;
    }

    private Map<String, RouteRow> unknown() {
        Map<String, RouteRow> unknown = new LinkedHashMap<>();
        rows.forEach(row -> allNames(row).stream()
                .filter(name -> !recipients.knows(name))
                .forEach(name -> unknown.putIfAbsent(name, row)));
        return unknown;
    }

    private boolean works(RouteRow row) {
        return names(row).stream().anyMatch(name -> leading.computeIfAbsent(name, this::leadsToReceiver));
    }

    /** At any time, so that the result does not depend on who is on call during the reload. */
    private boolean leadsToReceiver(String name) {
        return !recipients.possibleReceivers(null, List.of(name)).isEmpty();
    }

    /**
     * What each row was before an edit: the one with its text, else the one for the same alerts, else the one that it has replaced in
     * its line. A new row has no entry.
     */
    private Map<RouteRow, RouteRow> formerRows(List<RouteRow> before) {
        Map<String, Deque<RouteRow>> byText = new HashMap<>();
        before.forEach(row ->
                byText.computeIfAbsent(row.text(), any -> new ArrayDeque<>()).add(row));
        Map<RouteRow, RouteRow> former = new IdentityHashMap<>();
        for (RouteRow row : rows) {
            Deque<RouteRow> same = byText.get(row.text());
            if (same != null && !same.isEmpty()) {
                former.put(row, same.poll());
            }
        }
        Set<RouteRow> unchanged = Collections.newSetFromMap(new IdentityHashMap<>());
        unchanged.addAll(former.values());
        List<RouteRow> left = new LinkedList<>(before);
        left.removeIf(unchanged::contains);
        pair(former, left, (row, old) -> row.condition().isLike(old.condition()));
        pair(
                former,
                left,
                (row, old) -> row.rule().line() == old.rule().line()
                        && row.rule().file().equals(old.rule().file()));
        return former;
    }

    /** Moves rows from {@code left} to {@code former}, each for the first row without an entry that is like it. */
    private void pair(Map<RouteRow, RouteRow> former, List<RouteRow> left, BiPredicate<RouteRow, RouteRow> alike) {
        for (RouteRow row : rows) {
            for (Iterator<RouteRow> others = left.iterator(); !former.containsKey(row) && others.hasNext(); ) {
                RouteRow old = others.next();
                if (alike.test(row, old)) {
                    former.put(row, old);
                    others.remove();
                }
            }
        }
    }
}
