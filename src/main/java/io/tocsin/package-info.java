/**
 * Starts and stops the appliance. This package may import every other, and only the benches import it.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link Main} is the entry point, and {@link ApplianceProcess} runs the appliance until a signal stops it.
 *   <li>{@link Appliance} lists the parts in the order in which they start. {@link PartSettings} picks the
 *       settings of each.
 *   <li>{@link StartupBanner} writes the log lines after a start.
 *   <li>{@link CdsTrainingRun} runs an appliance once, to record the classes that a start loads.
 * </ul>
 */
package io.tocsin;
