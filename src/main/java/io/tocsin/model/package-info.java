/**
 * The API of rules and of the client: facts, conclusions and helpers, with what they need. Other applications load it, so
 * this package has no I/O and no clock. It may import only the JDK, and RE2/J in {@link BoundedRegex}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>A fact is the class that a rule names, such as {@link Metric}, {@link HealthCheck}, {@link Trend},
 *       {@link Window}, {@link Total}, {@link TimeOfDay}, {@link Recurrence}, {@link RecentEvent},
 *       {@link OverdueEvent}, {@link Source}, {@link SilentNodes},
 *       {@link Outage}, {@link Topology} or {@link Alert}.
 *   <li>The conclusions with their options are {@link Finding}, {@link Escalation}, {@link Route}, {@link Recovery},
 *       {@link Consequence}, {@link FlapDetection} and {@link ClusterHealth}.
 *   <li>{@link Rules} has the helpers that rules call. Its {@code label} has the built-in labels that silences and
 *       routes match.
 *   <li>{@link Text} parses durations such as {@code 90s}, and {@link BoundedRegex} limits a user's expression.
 *   <li>{@link Severity} lists the words that other systems use for severities, and {@link UnknownImpact} the warnings
 *       that do not wait for the morning.
 *   <li>{@link FailedNode} recognizes an alert that names a {@code failed_node}.
 *   <li>{@link Headline} is the one line that names an alert on a locked phone.
 *   <li>{@link Limit} marks a constant as one of the documented limits.
 * </ul>
 */
package io.tocsin.model;
