/**
 * Finds the owner of a monitored cluster, a lane of this member or another member, and hands it telemetry, commands and
 * queries. Must not import {@code api}, {@code collect} or {@code notify}.
 */
package io.tocsin.monitor.owner;
