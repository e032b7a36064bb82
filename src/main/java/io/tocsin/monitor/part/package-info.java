/**
 * Starts and stops the monitors of a member. No other package of {@code monitor} may import it.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link MonitorPart} starts the lanes, the router and the silences, and gives them reloaded settings.
 *   <li>{@link RecorderStartup} starts the recording of telemetry.
 *   <li>{@link SeriesCapacity} limits the series of the process, and says why new ones, or rules that read too many, are refused.
 * </ul>
 */
package io.tocsin.monitor.part;
