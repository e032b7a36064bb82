/**
 * Takes the telemetry of one cluster into its rule session, and removes what is gone. It is the highest folder of the monitor, and may
 * not import the monitor itself.
 *
 * <ul>
 *   <li>{@link ReadingIntake} passes each message on by its kind, and {@link SessionInput} makes a reading a fact.
 *   <li>{@link LateReadings} handles late readings and nodes with wrong clocks.
 *   <li>{@link NodeResolver} finds one name for a machine that has several.
 *   <li>{@link Replicas} tells the processes of a service apart, and has a new one continue the series of its predecessor.
 *   <li>{@link HealthReports} decides which report of a cluster's health counts while its nodes disagree.
 *   <li>{@link SeriesRemoval} forgets the nodes and series that are gone, and ends their alerts.
 *   <li>{@link RelabelledAlerts} continues the alerts of a scrape target that has other labels now.
 *   <li>{@link TelemetryFindings} reports labels that vary, doubtful names and clocks that are off.
 * </ul>
 */
package io.tocsin.monitor.readings;
