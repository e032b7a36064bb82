/**
 * Decides which silence or maintenance window matches an alert at an instant. This package has no clock and no I/O, and
 * may import only {@code model}, {@code labels}, {@code platform.time} and {@code platform.settings}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link SilenceIndex} finds the silences of an alert, and {@link MatcherSet} applies several matchers together.
 *   <li>{@link AccountScope} decides what an account with matchers may change.
 *   <li>{@link MaintenanceSettings} has the days and times on which a maintenance window recurs, and
 *       {@link MaintenanceReader} reads them.
 * </ul>
 */
package io.tocsin.silence;
