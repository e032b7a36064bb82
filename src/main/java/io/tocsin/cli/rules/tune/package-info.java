/**
 * Turns verdicts on alerts into changes of rules ({@code tune}) and into guards ({@code new scenario}). It replays in the process
 * of the command, so a member only hands out readings. It prints nothing and writes no file, and may not import {@code cli}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link RecordedAlerts} fetches alerts, verdicts and readings. {@link Firing} is how an alert fired in a replay.
 *   <li>{@link Tuner} replays alerts under each {@link RuleVariant} that {@link Variants} proposes. {@link Effects} collects
 *       what one of them changes, and {@link TuningReport} chooses the advice. {@link RuleFileDiff} writes the diff.
 *   <li>{@link GuardCutter} finds the smallest of the {@link GuardReadings} that raise an alert in the same way.
 *   <li>{@link CaseWriter} writes readings as a case of a scenario, also for {@code try --save}. {@link ReadingsYaml} has their
 *       notation, and {@link SensitiveValues} finds what should not be committed.
 * </ul>
 */
package io.tocsin.cli.rules.tune;
