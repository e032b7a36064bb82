/**
 * Reports the health of this member, the other members and the receivers, as readings, alerts and metrics. Must not import
 * {@code monitor} or {@code evaluate}: rules judge these reports like any others.
 */
package io.tocsin.monitor.health;
