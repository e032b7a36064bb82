/**
 * Decides who is notified of each change of an alert. This package has no SQL, threads or clock, and may import only
 * {@code model}, {@code oncall} and {@code store.outbox}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link NotificationPlanner} addresses a change to receivers, and {@link TeamNotifications} to the teams that a
 *       cause affects.
 *   <li>{@link MessageGroups} plans the messages of a group of alerts, and {@link SharedIncidents} the incident that
 *       they share.
 *   <li>{@link IncidentTable} keeps one incident for a cause and its consequences.
 *   <li>{@link PersonalTimes} decides which notifications wait for a person's delays and quiet hours.
 *   <li>{@link Rerouting} handles open alerts when receivers are added or removed.
 * </ul>
 */
package io.tocsin.monitor.plan;
