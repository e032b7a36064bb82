/**
 * Starts and stops the appliance. This package may import every other, and only the benches import it.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link Main} is the entry point, and {@link ApplianceProcess} runs the appliance until a signal stops it.
 *   <li>{@link Appliance} wires the parts and has the order in which they start. {@link PartSettings} picks the
 *       settings of each.
 *   <li>{@link StartupBanner} writes the log lines after a start.
 * </ul>
 */
package io.tocsin;
