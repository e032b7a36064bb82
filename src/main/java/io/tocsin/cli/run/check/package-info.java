/**
 * The checks behind {@code tocsin check}, which other commands run too. This package may import no command.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link RuleCheck} compiles the rules, and {@link CriticalAlertCheck} finds out whether a critical alert reaches
 *       anybody.
 *   <li>{@link ReferenceCheck} finds unknown receivers and actions, and {@link RotaCheck} the gaps in rotas.
 *   <li>{@link VerticleCheck} opens the jars of verticles.
 * </ul>
 */
package io.tocsin.cli.run.check;
