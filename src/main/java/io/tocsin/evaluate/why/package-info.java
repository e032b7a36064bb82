/**
 * Explains why a rule does or does not match. {@link RuleTracer} finds out which of its constraints hold for which
 * facts, and by how much the others fail. It evaluates the predicates of the compiled rule, so that it agrees with the
 * engine. This package may import only {@code model}, {@code evaluate.engine}, {@code evaluate.exceptions},
 * {@code evaluate.parse} and {@code evaluate.rules}.
 */
package io.tocsin.evaluate.why;
