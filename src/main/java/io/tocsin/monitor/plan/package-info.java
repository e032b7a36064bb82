/**
 * Decides who is notified of each change of an alert, and when. {@code notifications.NotificationPipeline} lists the
 * order in which these classes run. This package has no SQL, threads or clock, and may import only {@code model},
 * {@code tracking}, {@code sources}, {@code display}, {@code recipients}, {@code oncall} and {@code store.outbox}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link Audiences} finds the receivers behind an alert's own route and behind each team that it affects.
 *   <li>{@link NotificationPlanner} adds to {@link Notices} who is to hear what. Begin with its table. {@link StandIns} adds the people who
 *       take the place of others that cannot be reached or go off duty.
 *   <li>{@link LastWords} records what each receiver has last been told, and {@link DuePages} derives from that who is owed a page.
 *   <li>{@link Addressing} alone applies people's delays, quiet hours and intervals, and builds the notifications.
 *   <li>{@link MessageGroups} plans the messages of a group of alerts, and {@link SharedIncidents} the incident that
 *       they share. {@link FollowerNotices} plans what an alert sends while another of its likely fault leads.
 *   <li>{@link IncidentTable} keeps one incident for a cause and its consequences.
 *   <li>{@link PagingUpdate} notes with the alert on which people it counts.
 *   <li>{@link Rerouting} handles open alerts when receivers are added or removed, and {@link UnannouncedEnds} alerts that were
 *       over before anybody heard of them.
 * </ul>
 */
package io.tocsin.monitor.plan;
