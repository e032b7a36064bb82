package io.tocsin.silence;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Compiled silences in a few indexed layers, as in a log-structured merge tree; immutable. A change becomes a small layer on
 * top of the others, which are shared with the version before, and hides what they hold under the same ids. Layers of similar
 * size are merged, so the average cost of a change and the number of layers grow only with the logarithm of the silences.
 */
final class SilenceLayers {
    static final SilenceLayers EMPTY = new SilenceLayers(List.of(), 0);

    /** Each layer is more than this many times as large as the one above it. */
    private static final int GROWTH = 8;

    /** The newest first. */
    private final List<Layer> layers;

    private final int size;

    /** A silence with its compiled matchers. */
    record Compiled(Silence silence, MatcherSet matchers) {}

    private SilenceLayers(List<Layer> layers, int size) {
        this.layers = layers;
        this.size = size;
    }

    /**
     * The same with changes.
     *
     * @param added new silences, and new versions of known ones
     * @param removed the ids of silences to leave out
     * @throws IllegalArgumentException if a matcher is invalid
     */
    SilenceLayers with(Collection<Silence> added, Collection<String> removed) {
        Map<String, Compiled> top = new HashMap<>();
        added.forEach(silence -> top.put(silence.id(), new Compiled(silence, MatcherSet.of(silence.matchers()))));
        Set<String> hidden = new HashSet<>(removed);
        hidden.addAll(top.keySet());
        int replaced = (int) hidden.stream().filter(id -> get(id) != null).count();
        int newSize = size + top.size() - replaced;

        int merged = 0;
        while (merged < layers.size() && layers.get(merged).hidden.size() <= GROWTH * hidden.size()) {
            Layer below = layers.get(merged++);
            below.byId.forEach((id, one) -> {
                if (!hidden.contains(id)) {
                    top.put(id, one);
                }
            });
            hidden.addAll(below.hidden);
        }
        List<Layer> next = new ArrayList<>(layers.subList(merged, layers.size()));
        next.add(0, new Layer(top, next.isEmpty() ? top.keySet() : hidden));
        return new SilenceLayers(List.copyOf(next), newSize);
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** The silence with an id; null if there is none. */
    Compiled get(String id) {
        for (Layer layer : layers) {
            if (layer.hidden.contains(id)) {
                return layer.byId.get(id);
            }
        }
        return null;
    }

    /** All silences, in no particular order. */
    Stream<Compiled> stream() {
        return layers.stream().flatMap(layer -> layer.byId.values().stream()).filter(this::isVisible);
    }

    /** The silences that labels may satisfy, each once, in no particular order. */
    List<Compiled> candidates(UnaryOperator<String> labels) {
        List<Compiled> found = new ArrayList<>();
        for (Layer layer : layers) {
            for (Compiled one : layer.index.candidates(labels)) {
                if (isVisible(one)) {
                    found.add(one);
                }
            }
        }
        return found;
    }

    /** The next instant after another at which a silence begins; null if none does. */
    Instant nextStart(Instant after) {
        Instant next = null;
        for (Layer layer : layers) {
            for (var start : layer.byStart.tailMap(after, false).entrySet()) {
                if (start.getValue().stream().anyMatch(this::isVisible)) {
                    next = next == null || start.getKey().isBefore(next) ? start.getKey() : next;
                    break;
                }
            }
        }
        return next;
    }

    /** How many silences and removals were indexed by the change that made this version. */
    int lastIndexed() {
        return layers.get(0).hidden.size();
    }

    private boolean isVisible(Compiled one) {
        return layers.size() == 1 || get(one.silence.id()) == one;
    }

    private static final class Layer {
        private final Map<String, Compiled> byId;

        /** The ids of its own silences and of removed ones; what lower layers hold under them does not count. */
        private final Set<String> hidden;

        private final MatcherIndex<Compiled> index;
        private final NavigableMap<Instant, List<Compiled>> byStart = new TreeMap<>();

        private Layer(Map<String, Compiled> byId, Set<String> hidden) {
            this.byId = byId;
            this.hidden = hidden;
            this.index = new MatcherIndex<>(List.copyOf(byId.values()), Compiled::matchers);
            for (Compiled one : byId.values()) {
                byStart.computeIfAbsent(one.silence.startsAt(), start -> new ArrayList<>(1))
                        .add(one);
            }
        }
    }
}
