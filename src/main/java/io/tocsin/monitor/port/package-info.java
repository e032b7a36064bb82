/**
 * The commands and queries that other parts send to the monitors, and the interfaces through which they do so. This
 * package does not import {@code monitor}, so a caller learns nothing of a monitor's state.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link Command} lists the commands, and {@link Query} the queries.
 * </ul>
 */
package io.tocsin.monitor.port;
