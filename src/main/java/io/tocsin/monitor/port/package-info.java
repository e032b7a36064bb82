/**
 * The commands and queries that other parts send to the monitors, and the interfaces through which they do so.
 */
package io.tocsin.monitor.port;
