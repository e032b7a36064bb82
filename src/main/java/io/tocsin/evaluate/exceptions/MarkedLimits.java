package io.tocsin.evaluate.exceptions;

import io.tocsin.model.Severity;
import java.util.function.Supplier;

/**
 * Gives compiled rules the limit in force: {@code limit(85)} and {@code limit()} are compiled to calls of this class.
 *
 * <p>All sessions share the compiled rules, so whoever evaluates them sets the exceptions for its thread meanwhile. If the limits
 * were facts instead, each comparison would be a join, and every healthy reading would have to go through the engine.
 */
public final class MarkedLimits {
    private static final ThreadLocal<Scope> CURRENT = ThreadLocal.withInitial(Scope::new);

    /** After so many uses, a scope is replaced: a reference in an old object takes the garbage collector more time to track. */
    private static final int SCOPE_USES = 1024;

    private static final class Scope {
        private Lookup exceptions;
        private int uses;
    }

    private MarkedLimits() {}

    /** Finds the exceptions for what a rule is looking at. */
    @FunctionalInterface
    public interface Lookup {
        /**
         * The rows that apply; never null.
         *
         * @param about the fact, or the name of the node, that the finding would be about; null for the cluster
         */
        AppliedExceptions find(String alertType, Severity severity, Object about);
    }

    /** Evaluates rules on this thread under some exceptions. */
    public static <T> T under(Lookup exceptions, Supplier<T> evaluation) {
        Scope current = CURRENT.get();
        Lookup before = current.exceptions;
        if (before == null && ++current.uses == SCOPE_USES) {
            current = new Scope();
            CURRENT.set(current);
        }
        current.exceptions = exceptions;
        try {
            return evaluation.get();
        } finally {
            current.exceptions = before;
        }
    }

    /**
     * Stands for {@code limit()}. Outside of {@link #under}, it is the written limit.
     *
     * @param about as for {@link Lookup#find}
     */
    public static double inForce(double written, String alertType, Severity severity, Object about) {
        Lookup exceptions = CURRENT.get().exceptions;
        return exceptions == null
                ? written
                : exceptions.find(alertType, severity, about).limitOr(written);
    }

    /** The same for {@code limit(85)}. Its own name lets explanations show a compiled constraint as it was written. */
    public static double marked(double written, String alertType, Severity severity, Object about) {
        return inForce(written, alertType, severity, about);
    }

    /** Stands for {@code limit() - 5} in a rule that keeps an alert open, which is a {@link ClearingLevel}. */
    public static double below(double written, String alertType, Severity severity, Object about, double distance) {
        return above(written, alertType, severity, about, -distance);
    }

    /** The same for {@code limit() + 5}. */
    public static double above(double written, String alertType, Severity severity, Object about, double distance) {
        double limit = inForce(written, alertType, severity, about);
        return 2 * Math.abs(distance) <= Math.abs(limit)
                ? limit + distance
                : ClearingLevel.under(written, written + distance, limit);
    }
}
