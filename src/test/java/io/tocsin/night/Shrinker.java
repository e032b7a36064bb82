package io.tocsin.night;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Leaves out of a failing night whatever it still fails without. */
final class Shrinker {
    private Shrinker() {}

    static Night shrink(Night night, Predicate<Night> fails) {
        Night smallest = night;
        List<Night> candidates = smaller(smallest).toList();
        // after a success, the search goes on at the same place, as the earlier candidates have just been tried
        for (int next = 0, inVain = 0; inVain < candidates.size(); ) {
            next %= candidates.size();
            if (fails.test(candidates.get(next))) {
                smallest = candidates.get(next);
                candidates = smaller(smallest).toList();
                inVain = 0;
            } else {
                next++;
                inVain++;
            }
        }
        return smallest;
    }

    private static Stream<Night> smaller(Night night) {
        List<Event> events = night.events();
        Stream<List<Event>> simpler = IntStream.range(0, events.size())
                .filter(i -> !isPartOfARhythm(events.get(i), night))
                .boxed()
                .flatMap(i -> simpler(events.get(i)).map(event -> with(events, i, event)));
        return Stream.concat(
                Stream.of(withoutMany(events), withoutOne(events), simpler)
                        .flatMap(some -> some)
                        .map(some -> new Night(night.seed(), night.installation(), some)),
                smaller(night.installation(), events.toString()).map(one -> new Night(night.seed(), one, events)));
    }

    /** Other nodes in each outage would make another story of it. */
    private static boolean isPartOfARhythm(Event event, Night night) {
        return event instanceof Event.Outage outage
                && night.all(Event.Outage.class).stream()
                                .filter(other -> other.nodes().equals(outage.nodes()))
                                .count()
                        > 2;
    }

    /** A rhythm has many events, as has a chain, so the later ones, whole kinds and all faults of a node go first. */
    private static Stream<List<Event>> withoutMany(List<Event> events) {
        Stream<List<Event>> kinds = events.stream()
                .map(Event::getClass)
                .distinct()
                .map(kind ->
                        events.stream().filter(one -> !kind.isInstance(one)).toList());
        Stream<List<Event>> firstParts =
                Stream.of(events.subList(0, events.size() / 2), events.subList(0, events.size() * 3 / 4));
        Stream<List<Event>> nodes = events.stream()
                .filter(Event.Gauge.class::isInstance)
                .map(one -> ((Event.Gauge) one).node())
                .distinct()
                .map(node -> events.stream()
                        .filter(one -> !(one instanceof Event.Gauge gauge
                                && gauge.node().equals(node)))
                        .toList());
        return Stream.of(firstParts, kinds, nodes)
                .flatMap(some -> some)
                .filter(some -> some.size() < events.size() - 1);
    }

    private static Stream<Event> simpler(Event event) {
        if (event instanceof Event.Outage outage) {
            return Stream.concat(
                    withoutOne(outage.nodes())
                            .filter(nodes -> !nodes.isEmpty())
                            .map(nodes -> new Event.Outage(outage.span(), nodes, outage.prometheus())),
                    Stream.ofNullable(
                            outage.prometheus() ? new Event.Outage(outage.span(), outage.nodes(), false) : null));
        }
        if (event instanceof Event.LostExporter lost && lost.prometheus()) {
            return Stream.of(new Event.LostExporter(lost.span(), lost.node(), false));
        }
        if (event instanceof Event.Edit edit) {
            return withoutOne(edit.rows()).map(rows -> new Event.Edit(edit.span(), rows));
        }
        return Stream.empty();
    }

    /** @param events their text, which names the nodes that have to stay */
    private static Stream<Installation> smaller(Installation all, String events) {
        List<Installation> smaller = new ArrayList<>();
        withoutOne(all.rows()).forEach(rows -> smaller.add(with(all, all.nodes(), all.quorum(), rows, all.windows())));
        withoutOne(all.windows()).forEach(some -> smaller.add(with(all, all.nodes(), all.quorum(), all.rows(), some)));
        if (!all.quorum().isEmpty()) {
            smaller.add(with(all, all.nodes(), List.of(), all.rows(), all.windows()));
        }
        for (int i = 0; i < all.nodes().size(); i++) {
            Installation.Node node = all.nodes().get(i);
            if (!List.of(events.split("\\W+")).contains(node.name())
                    && !all.quorum().contains(node.name())) {
                smaller.add(with(all, without(all.nodes(), i), all.quorum(), all.rows(), all.windows()));
            } else if (node.appTeam() != null) {
                Installation.Node plain =
                        new Installation.Node(node.name(), node.team(), node.env(), node.place(), null);
                smaller.add(with(all, with(all.nodes(), i, plain), all.quorum(), all.rows(), all.windows()));
            }
        }
        return smaller.stream();
    }

    private static Installation with(
            Installation all,
            List<Installation.Node> nodes,
            List<String> quorum,
            List<Row> rows,
            List<Installation.Window> windows) {
        return new Installation(all.teams(), nodes, quorum, rows, windows, all.handover());
    }

    private static <T> Stream<List<T>> withoutOne(List<T> all) {
        return IntStream.range(0, all.size()).mapToObj(i -> without(all, i));
    }

    private static <T> List<T> without(List<T> all, int index) {
        List<T> some = new ArrayList<>(all);
        some.remove(index);
        return some;
    }

    private static <T> List<T> with(List<T> all, int index, T other) {
        List<T> changed = new ArrayList<>(all);
        changed.set(index, other);
        return changed;
    }
}
