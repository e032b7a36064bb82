/**
 * Answers the API's questions about nodes, charts, health and rules from the monitors of a lane, and changes nothing.
 * This package does not import {@code monitor.lane} or {@code monitor.owner}, which call it.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link LaneQueries} picks the answer to a query.
 *   <li>{@link SeriesCharts} keeps the data of a cluster's charts, and {@link NodeMatrix} lists its nodes.
 *   <li>{@link WhyNotAnswer} is the answer to {@code why-not}.
 *   <li>{@link InputSearch} finds out whether the input of a rule has been seen, and suggests similar names.
 *       {@link RuleInputReport} merges that for all members.
 *   <li>{@link WatchedAlerts} says which alerts the rules can raise on a scrape target.
 * </ul>
 *
 * <p>{@link NodeUsage} finds the figures of a node in the list of nodes, and {@link CheckResults} lists probes and health checks.
 */
package io.tocsin.monitor.query;
