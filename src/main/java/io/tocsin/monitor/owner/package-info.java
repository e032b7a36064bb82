/**
 * Takes readings, commands and queries to the owner of a monitored cluster, which is a lane of this member or another
 * member. It also creates and ends silences. This package may not import {@code api}, {@code collect} or
 * {@code notify}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link TelemetryRouter} routes readings, and {@link TelemetryForwarder} sends them to another member.
 *   <li>{@link CommandRouter} routes commands. {@link QueryRouter} routes queries and merges their results.
 *   <li>{@link AlertCatchUp} tells applications on the bus which alerts are open, and which have ended.
 *   <li>{@link SilenceRequest} checks what a new silence must have, and {@link SilenceVerticle} stores and ends it.
 * </ul>
 */
package io.tocsin.monitor.owner;
