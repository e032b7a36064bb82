/**
 * The commands that list, explain and act on alerts, such as {@link AlertsCommand}, {@link WhyCommand},
 * {@link AckCommand}, {@link SilenceCommand} and {@link ReportCommand}. They call a running member, and do not import
 * {@code store}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link AlertFilter} has the filters of {@code alerts}, {@code ack} and others. {@link AlertSelection} acts on
 *       several alerts.
 *   <li>{@link WatchScreen} draws the screen of {@code watch}, and {@link WatchLines} writes its lines to a pipe.
 * </ul>
 */
package io.tocsin.cli.alerts;
