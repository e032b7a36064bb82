package io.tocsin.evaluate.why;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The steps of a trace from one element of a rule to its last. A question tries thousands of paths and shows a few, so a step is
 * described only when it is shown or compared.
 */
final class TracePath {
    private final boolean stepHolds;

    /** Null behind the last element, as is the next. */
    private final Supplier<TraceStep> step;

    private final TracePath rest;
    private final VariableBindings bindings;

    /** Of the step; null until asked for. */
    private MatchDistance distance;

    private TracePath(boolean stepHolds, Supplier<TraceStep> step, TracePath rest, VariableBindings bindings) {
        this.stepHolds = stepHolds;
        this.step = step;
        this.rest = rest;
        this.bindings = bindings;
    }

    /** An element, which holds or not, and what follows it. */
    TracePath(boolean stepHolds, Supplier<TraceStep> step, TracePath rest) {
        this(stepHolds, step, rest, rest.bindings);
    }

    static TracePath end(VariableBindings bindings) {
        return new TracePath(true, null, null, bindings);
    }

    /** The variables after the last element. */
    VariableBindings bindings() {
        return bindings;
    }

    boolean holds() {
        return step == null || stepHolds && rest.holds();
    }

    List<TraceStep> steps() {
        List<TraceStep> steps = new ArrayList<>();
        for (TracePath path = this; path.step != null; path = path.rest) {
            steps.add(path.step.get());
        }
        return steps;
    }

    private MatchDistance distance() {
        if (distance == null) {
            distance = MatchDistance.of(step.get());
        }
        return distance;
    }

    /** Orders the path that gets further before the other; of two that fail at the same element, the nearer miss. */
    static int compare(TracePath one, TracePath other) {
        boolean oneFirst = one.isBetterThan(other);
        return oneFirst == other.isBetterThan(one) ? 0 : oneFirst ? -1 : 1;
    }

    /**
     * Whether it gets further than another path, or fails at the same element with a nearer miss.
     *
     * @param other a path through the same elements; null for none
     */
    boolean isBetterThan(TracePath other) {
        if (other == null) {
            return true;
        }
        TracePath path = this;
        TracePath otherPath = other;
        while (path.step != null && path.stepHolds && otherPath.stepHolds) {
            path = path.rest;
            otherPath = otherPath.rest;
        }
        if (path.step == null || otherPath.step == null) {
            return otherPath.step != null;
        }
        if (path.stepHolds != otherPath.stepHolds) {
            return path.stepHolds;
        }
        return path.distance().compareTo(otherPath.distance()) < 0;
    }

    /** Whether it fails at the same element and the same constraint as another; else it is about something else. */
    boolean failsLike(TracePath other) {
        TracePath path = this;
        TracePath otherPath = other;
        while (path.step != null) {
            if (path.stepHolds != otherPath.stepHolds) {
                return false;
            }
            if (!path.stepHolds) {
                return path.distance().first() == otherPath.distance().first();
            }
            path = path.rest;
            otherPath = otherPath.rest;
        }
        return true;
    }
}
