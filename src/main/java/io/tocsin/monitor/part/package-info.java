/**
 * {@link io.tocsin.monitor.part.MonitorPart} starts the lanes, the router and the silences of a member, applies changed settings
 * to them and stops them. No other package of {@code monitor} may import it.
 */
package io.tocsin.monitor.part;
