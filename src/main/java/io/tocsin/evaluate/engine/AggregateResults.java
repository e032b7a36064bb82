package io.tocsin.evaluate.engine;

/**
 * The pattern to which {@link io.tocsin.evaluate.parse.DrlRewriter} moves the conditions of an aggregate, so that they are
 * compiled like any other constraint. There is no such fact: {@link AggregateModel} turns the pattern into plain tests.
 */
public final class AggregateResults {
    /** Stands for the fact of the pattern, which no condition reads. */
    public static final AggregateResults FACT = new AggregateResults();

    private AggregateResults() {}
}
