/**
 * Finds the errors and warnings of rules that have been parsed. This package may import only {@code model},
 * {@code display}, {@code labels}, {@code evaluate.parse} and {@code evaluate.tables}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link RuleLint} calls the checks of one rule, such as {@link PatternCheck}, and {@link FunctionCheck} checks
 *       what functions contain.
 *   <li>{@link SelectionCheck}, {@link PastCheck} and {@link SurpriseCheck} warn of rules that compile but probably mean something else.
 *   <li>{@link ConflictCheck} compares rules and tables with each other.
 * </ul>
 */
package io.tocsin.evaluate.checks;
