/**
 * Holds all use of Drools beyond its public API, its rule model and its syntax tree, so that an upgrade of Drools
 * concerns this package alone. Each use has a test that fails when Drools behaves differently. This package may import
 * only {@code model}, {@code display}, {@code evaluate.exceptions}, {@code evaluate.parse} and {@code evaluate.rules}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link RuleCompiler} compiles the rules, and {@link CompileErrors} words what the compiler refuses.
 *   <li>{@link IncrementalCompilation} takes unchanged files from the modules of {@link CompiledRuleCache}.
 *   <li>{@link CompiledRules} keeps the result for as long as only tables change.
 *   <li>{@link ValueEquality}, {@link NumericComparisons} and {@link LabelNumbers} say what comparisons mean.
 *   <li>{@link NumberFunctions} says what the aggregate functions compute, and {@link Aggregator} computes it for the
 *       engine.
 *   <li>{@link AggregateModel} rewrites an aggregate after the compiler, as {@code evaluate/parse/DrlRewriter.java}
 *       does before it.
 * </ul>
 */
package io.tocsin.evaluate.engine;
