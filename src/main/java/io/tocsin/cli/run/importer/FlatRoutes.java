package io.tocsin.cli.run.importer;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Turns a tree of routes into rows that lead every alert to the same routes.
 *
 * <p>A route's row has the matchers of all routes above it, and follows the rows of its children. It ends the search unless the
 * route, or one above it, continues. Where the search goes on but the tree would pass a route over, because an earlier sibling or
 * a child has matched, the row excludes what those match. Every alert fits a row at every hour, so the shipped routing never
 * takes over.
 */
final class FlatRoutes {
    /** More exclusions than these are easier to read in a column of their own. */
    private static final int MOST_NEGATED = 3;

    private static final int LONGEST_NEGATED = 120;

    private final Receivers receivers;
    private final Notes notes;
    private final List<Row> rows = new ArrayList<>();
    private final Map<SourceRoute, List<String>> names = new IdentityHashMap<>();

    private final Set<SourceRoute> onlyLogged = Collections.newSetFromMap(new IdentityHashMap<>());

    /** What the rows so far end the search for. */
    private final List<Condition> ended = new ArrayList<>();

    /** What a row is for. */
    enum Purpose {
        /** Names the receivers of its route, within the route's hours. */
        NOTIFY,
        /** Takes the alerts of its route outside those hours. */
        MUTE,
        /** Ends the search for alerts that only continuing children of its route have taken. */
        END
    }

    /** @param unless none of these may hold */
    record Row(SourceRoute route, Purpose purpose, Condition labels, List<Condition> unless, boolean continues) {}

    FlatRoutes(SourceRoute root, Receivers receivers, Notes notes) {
        this.receivers = receivers;
        this.notes = notes;
        name(root, List.of());
        add(root, Condition.ALWAYS, List.of(), true);
        // nothing follows that it could keep from applying
        rows.removeIf(row -> row.route == root && row.purpose == Purpose.END);
    }

    List<Row> all() {
        return rows;
    }

    /** The receivers in Tocsin of a route; none if it is meant to notify nobody. */
    List<String> receivers(SourceRoute route) {
        return names.get(route);
    }

    /** The routes with a row that notified someone in Alertmanager, and have no usable receiver here; in the order of the rows. */
    List<SourceRoute> unreached() {
        return rows.stream()
                .filter(row -> row.purpose == Purpose.NOTIFY && onlyLogged.contains(row.route))
                .map(Row::route)
                .toList();
    }

    /** @param inherited the receivers of the nearest route above that has usable ones */
    private void name(SourceRoute route, List<String> inherited) {
        List<String> usable = receivers.usable(route.receiver());
        List<String> all = receivers.all(route.receiver());
        if (!route.complete()) {
            names.put(
                    route,
                    Stream.of(inherited, all, List.of("log"))
                            .filter(some -> !some.isEmpty())
                            .findFirst()
                            .orElseThrow());
            if (inherited.isEmpty()
                    && usable.isEmpty()
                    && route.all()
                            .anyMatch(one -> !receivers.all(one.receiver()).isEmpty())) {
                onlyLogged.add(route);
            }
            return;
        }
        if (all.isEmpty() || !usable.isEmpty()) {
            names.put(route, usable);
        } else if (inherited.isEmpty()) {
            names.put(route, all);
            onlyLogged.add(route);
            notes.add(
                    route.line(),
                    "neither " + route.receiver() + " nor the receiver of a route above is translated; only the log is"
                            + " notified until you configure " + String.join(" and ", all));
        } else {
            names.put(route, inherited);
            notes.add(
                    route.line(),
                    route.receiver() + " is not translated, so the route goes to its parent's receivers: "
                            + String.join(", ", inherited));
        }
        route.children().forEach(child -> name(child, usable.isEmpty() ? inherited : usable));
    }

    /**
     * Adds the rows of a route and of those below it.
     *
     * @param path its matchers with those above it
     * @param passedOver the alerts for which Alertmanager does not reach it, although the search goes on
     * @param ends whether the search ends for every alert that it matches
     */
    private void add(SourceRoute route, Condition path, List<Condition> passedOver, boolean ends) {
        if (!canApply(path, passedOver)) {
            notes.add(route.line(), "no alert reaches this route, so it has no row");
            return;
        }
        if (!route.complete()) {
            add(route, Purpose.NOTIFY, path, passedOver, true);
            return;
        }
        List<Condition> bySiblings = new ArrayList<>(passedOver);
        List<Condition> byChildren = new ArrayList<>(passedOver);
        for (SourceRoute child : route.children()) {
            add(child, path.and(child.condition()), List.copyOf(bySiblings), ends && !child.continues());
            if (child.complete() && (child.continues() || !ends)) {
                byChildren.add(child.condition());
            }
            if (child.complete() && !child.continues() && !ends) {
                bySiblings.add(child.condition());
            }
        }
        if (!route.hours().isNever()) {
            add(route, Purpose.NOTIFY, path, byChildren, !ends);
        }
        if (!route.hours().isAlways()) {
            add(route, Purpose.MUTE, path, byChildren, !ends);
        }
        if (ends) {
            add(route, Purpose.END, path, List.of(), false);
        }
    }

    private void add(SourceRoute route, Purpose purpose, Condition path, List<Condition> excluded, boolean continues) {
        if (!canApply(path, excluded)) {
            return;
        }
        List<Condition> unless = new ArrayList<>();
        for (Condition other : excluded) {
            Condition rest = other.without(path);
            if (!other.contradicts(path) && unless.stream().noneMatch(known -> known.followsFrom(rest))) {
                unless.removeIf(known -> rest.followsFrom(known));
                unless.add(rest);
            }
        }
        if (!continues
                && unless.isEmpty()
                && (purpose != Purpose.NOTIFY || route.hours().isAlways())) {
            ended.add(path);
        }
        Condition labels = path;
        if (unless.size() <= MOST_NEGATED
                && unless.stream()
                        .allMatch(
                                one -> one.terms().size() == 1 && one.toString().length() <= LONGEST_NEGATED)) {
            labels = path.and(new Condition(
                    unless.stream().map(one -> one.terms().get(0).negated()).toList()));
            unless.clear();
        }
        rows.add(new Row(route, purpose, labels, List.copyOf(unless), continues));
    }

    private boolean canApply(Condition path, List<Condition> excluded) {
        return !path.contradicts(path)
                && Stream.concat(ended.stream(), excluded.stream()).noneMatch(other -> other.followsFrom(path));
    }
}
