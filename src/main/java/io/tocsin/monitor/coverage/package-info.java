/**
 * Decides what an acknowledgement or a silence covers beside its own alert. It changes no alert's state, and may not import {@code causes}
 * or the folders above that.
 *
 * <ul>
 *   <li>{@link ResponseCoverage} is the one function that decides, for outages, racks and groups alike.
 *   <li>{@link SeveralNodes} applies it to what an alert about several nodes may hold back, and records the responses to racks and switches.
 * </ul>
 */
package io.tocsin.monitor.coverage;
