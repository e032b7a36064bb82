/**
 * Keeps the alerts of one monitored cluster. {@link ClusterMonitor} turns readings, commands and time into steps, which
 * others store and publish. It has no thread, clock or I/O of its own, so live operation, scenarios and replay run the
 * same code.
 *
 * <p>The state machine may not import {@code monitor.lane}, {@code monitor.owner} or {@code monitor.query}, which run
 * it and ask it.
 *
 * <h2>Readings</h2>
 *
 * <ul>
 *   <li>{@link LateReadings} handles late readings and nodes with wrong clocks.
 *   <li>{@link NodeResolver} finds one name for a machine that has several.
 *   <li>{@link HealthReports} decides which report of a cluster's health counts while its nodes disagree.
 *   <li>{@link AlertSenders} tracks which of several senders keep an alert of another system open.
 *   <li>{@link NodeFailures} handles alerts that name a {@code failed_node}, and the next failure of that node.
 * </ul>
 *
 * <h2>Alerts</h2>
 *
 * <ul>
 *   <li>{@link SettleLoop} fires the rules until nothing changes, and {@link CommandExecutor} applies a command.
 *       {@link ScopeCheck} refuses one that touches more than its account may change.
 *   <li>{@link AlertEvidence} knows which evidence keeps an alert open. {@link AlertRegistry} and {@link Deadlines}
 *       know when its holds, resolve delays and escalations are due.
 *   <li>{@link AlertLabels} gives an alert the labels of its nodes.
 *   <li>{@link FormerSubjects} continues a restored alert whose series has another subject now.
 *   <li>{@link RelabelledAlerts} continues the alerts of a scrape target that has other labels now.
 *   <li>{@link EscalationPlanner} decides when the next level is due or is passed over, and {@link Reminders} when a
 *       contact method repeats.
 *   <li>{@link Episodes} knows from which resolved alert a critical one takes over its escalation.
 *   <li>{@link RecentChanges} tells an alert which changes came before it, and {@link ReportedChanges} takes those of deploy scripts.
 *   <li>{@link RecoveryPlanner} decides when a recovery action begins.
 * </ul>
 *
 * <h2>Notifications</h2>
 *
 * <ul>
 *   <li>{@link NotificationPipeline} lists the stages by which the changes of an alert become notifications.
 *   <li>{@link AlertNotifications} runs them, also for reminders, hand-overs and changed receivers.
 * </ul>
 *
 * <h2>Causes and silences</h2>
 *
 * <ul>
 *   <li>{@link CauseFinder} decides which alert is the cause of another, and {@link ConsequenceWait} how long a
 *       consequence waits after its cause has ended. {@link FlappingCauses} decides what a flapping cause may hide.
 *   <li>{@link ConsequenceIndex} finds the teams that a cause affects, and {@link AffectedTeams} escalates and
 *       acknowledges for them. {@link AnswerSource} tells which team a response comes from.
 *   <li>{@link SuppressionFinder} finds the silence, maintenance window or cause that holds an alert back, and
 *       {@link AlertSuppressor} applies it.
 *   <li>{@link SilencedNodes} applies silences on nodes to alerts about several nodes.
 *   <li>{@link MaintenanceReports} reports the alerts that ended during a maintenance window.
 * </ul>
 */
package io.tocsin.monitor;
