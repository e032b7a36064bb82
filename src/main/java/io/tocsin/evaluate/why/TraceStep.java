package io.tocsin.evaluate.why;

import io.tocsin.evaluate.parse.RuleElement;
import io.tocsin.model.Wire;
import java.util.List;
import java.util.Map;

/**
 * One element of a rule's left side, evaluated over the facts.
 *
 * @param kind the kind of element
 * @param source its text and place
 * @param result whether it holds, given the facts that the elements before it found
 * @param type the type of its facts, such as {@code ResourceUsage}; empty for a group
 * @param examined how many facts of that type there are; for the first element about nodes, of the node in question
 * @param matched how many of them match
 * @param examples the fact that matches or comes nearest; for {@code not} some that match, for an accumulate some that are
 *     accumulated and some that nearly are
 * @param checks the constraints on the results of an accumulate
 * @param results the results of an accumulate, by variable
 */
public record TraceStep(
        Kind kind,
        RuleElement source,
        ConstraintResult result,
        String type,
        int examined,
        int matched,
        List<ExaminedFact> examples,
        List<ConstraintCheck> checks,
        Map<String, Object> results) {
    public TraceStep {
        examples = List.copyOf(examples);
        checks = List.copyOf(checks);
    }

    /** Whether it holds. */
    public boolean holds() {
        return result == ConstraintResult.HOLDS;
    }

    /** Kinds of elements. */
    public enum Kind implements Wire {
        /** A pattern: some fact matches it. */
        MATCH,
        /** No fact matches. */
        NOT,
        /** Some fact matches; which one does not matter. */
        EXISTS,
        /** All facts match. */
        FORALL,
        /** A result over all facts that match. */
        ACCUMULATE,
        /** Elements joined by {@code or}, or in parentheses. */
        GROUP
    }

    /**
     * A fact tested with the pattern of the element.
     *
     * @param fact the fact
     * @param matches whether all constraints hold
     * @param checks the constraints one by one, as they are written
     */
    public record ExaminedFact(Object fact, boolean matches, List<ConstraintCheck> checks) {
        public ExaminedFact {
            checks = List.copyOf(checks);
        }
    }
}
