package io.tocsin.monitor.paging;

import io.tocsin.monitor.paging.AlertFacts.Link;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Says which alerts must be decided together, and when. Alerts are related by links, also to a cause that is not there, by alert groups,
 * and by the pages and titles that they have shared. Those that are not related cannot affect each other, so ten thousand open alerts cost
 * nothing when a further one fires.
 */
final class Agenda {
    private record GroupName(String name) {}

    /** Alerts that are related, and the time at which their decision can change by itself. */
    private record Item(Instant due, long number, List<TrackedAlert> alerts) {}

    private final Function<String, TrackedAlert> byKey;
    private final TreeSet<Item> items =
            new TreeSet<>(Comparator.comparing(Item::due).thenComparingLong(Item::number));

    /** The item of each alert and alert group. */
    private final Map<Object, Item> itemOf = new HashMap<>();

    /** The keys of {@link #itemOf} for each item's number. */
    private final Map<Long, Set<Object>> nodesOf = new HashMap<>();

    private long numbers;

    Agenda(Function<String, TrackedAlert> byKey) {
        this.byKey = byKey;
    }

    /** The earliest time at which something is due; empty if nothing ever is. */
    Optional<Instant> nextDue() {
        return items.stream().findFirst().map(Item::due).filter(Instant.MAX::isAfter);
    }

    /** Takes out the alerts that are due or have changed, with all that are related to them. The caller puts them back. */
    List<List<TrackedAlert>> take(Collection<TrackedAlert> changed, Instant now) {
        List<TrackedAlert> taken = new ArrayList<>(changed);
        for (TrackedAlert alert : changed) {
            Stream.concat(Stream.of(alert), neighbours(alert)).forEach(node -> take(itemOf.get(node), taken));
        }
        while (nextDue().filter(due -> !due.isAfter(now)).isPresent()) {
            take(items.first(), taken);
        }
        return split(taken).stream().map(Agenda::alertsAmong).toList();
    }

    private void take(Item item, List<TrackedAlert> taken) {
        if (item != null) {
            items.remove(item);
            nodesOf.remove(item.number).forEach(itemOf::remove);
            taken.addAll(item.alerts);
        }
    }

    /** Puts back alerts that were taken together. They stay together until they are taken again. */
    void put(List<TrackedAlert> alerts, Instant due) {
        Item item = new Item(due, numbers++, alerts);
        Set<Object> nodes = new HashSet<>(alerts);
        alerts.stream()
                .flatMap(this::neighbours)
                .filter(GroupName.class::isInstance)
                .forEach(nodes::add);
        items.add(item);
        nodesOf.put(item.number, nodes);
        nodes.forEach(node -> itemOf.put(node, item));
    }

    /** The connected components of the alerts with what they refer to. */
    private List<Set<Object>> split(List<TrackedAlert> alerts) {
        Map<Object, List<Object>> edges = new HashMap<>();
        Set<Page> pages = new HashSet<>();
        for (TrackedAlert alert : alerts) {
            neighbours(alert).forEach(other -> {
                connect(edges, alert, other);
                if (other instanceof Page page && pages.add(page)) {
                    Stream.concat(Stream.of(page.title), page.own.stream())
                            .forEach(key -> connect(edges, page, byKey.apply(key)));
                }
            });
        }
        List<Set<Object>> components = new ArrayList<>();
        Set<Object> seen = new HashSet<>();
        for (TrackedAlert first : alerts) {
            Set<Object> component = new HashSet<>();
            for (Deque<Object> next = new ArrayDeque<>(List.of(first)); !next.isEmpty(); ) {
                Object node = next.pop();
                if (seen.add(node)) {
                    component.add(node);
                    next.addAll(edges.getOrDefault(node, List.of()));
                }
            }
            if (!component.isEmpty()) {
                components.add(component);
            }
        }
        return components;
    }

    private static void connect(Map<Object, List<Object>> edges, Object one, Object other) {
        edges.computeIfAbsent(one, _ -> new ArrayList<>()).add(other);
        edges.computeIfAbsent(other, _ -> new ArrayList<>()).add(one);
    }

    /** The alerts, the alert group and the pages that the decision about an alert reads. */
    private Stream<Object> neighbours(TrackedAlert alert) {
        List<Object> found = new ArrayList<>();
        alert.links().stream().map(Link::cause).map(byKey).forEach(found::add);
        alert.outlasted.stream().map(byKey).forEach(found::add);
        alert.ties().map(Tie::title).map(byKey).forEach(found::add);
        if (alert.facts != null && alert.facts.group() != null) {
            found.add(new GroupName(alert.facts.group().name()));
        }
        alert.ledger.values().stream().filter(entry -> entry.page() != null).forEach(entry -> found.add(entry.page()));
        return found.stream();
    }

    private static List<TrackedAlert> alertsAmong(Set<Object> nodes) {
        return nodes.stream()
                .filter(TrackedAlert.class::isInstance)
                .map(TrackedAlert.class::cast)
                .toList();
    }
}
