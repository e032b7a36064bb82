/**
 * Loads a whole rules folder, and answers questions about its rules and tables together. This package knows the text of
 * rules and not their sessions, so it may not import {@code evaluate.engine}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link RuleFiles} reads a folder, and {@link DrlFiles} its DRL. That is parsed ({@link ParsedDrl}) and checked
 *       ({@link FileSummary}, {@link DrlSummary}) unless the jar or the cache has the result. {@link CompilerInput} makes the text
 *       that the compiler gets.
 *   <li>{@link RuleInputs} reads from a rule which readings it needs, and {@link ReadMetrics} which metrics any rule
 *       reads.
 *   <li>{@link ExceptionAdvice} writes rows for {@code tune}.
 * </ul>
 */
package io.tocsin.evaluate.rules;
