/**
 * Shows what a rule would do before it is active. The draft runs in the process of the command, on the engine of {@code replay}, so
 * this package may use nothing that notifies, recovers or stores.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link TryRunner} compiles a {@link Draft}. {@link TriedRules} says which rules run, and {@link NeededReadings} what they read.
 *   <li>{@link Trial} replays them, and makes a {@link Report} with {@link RuleExplainer}, {@link AlertLines} and {@link WouldNotify}.
 *   <li>{@link ReportText} prints it, and {@link SeenScenario} saves it.
 * </ul>
 */
package io.tocsin.cli.rules.draft;
