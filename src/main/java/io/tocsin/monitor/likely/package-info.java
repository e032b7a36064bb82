/**
 * Puts the alerts that probably have one fault into a group, so that the fault rings and escalates once. It suppresses nothing: each alert
 * stays firing, and pages by itself as soon as no other one stands for it. It may not import {@code outage} or the folders above that.
 *
 * <ul>
 *   <li>{@link AlertGroups} has alerts join and leave groups, and {@link GroupAgenda} says which ones it has to look at.
 *   <li>{@link Leaders} decides which alert may page in place of another, and {@link RouteComparison} whether it reaches the same people.
 *   <li>{@link GroupResponses} applies an acknowledgement to the alerts that its author was shown.
 *   <li>{@link RepairWait} decides when an alert pages that outlasts its cause.
 *   <li>{@link GroupWording} says which other alerts a message names, and {@link CauseNaming} which of them as the cause.
 *   <li>{@link GroupEndings} has a resolution say what still fails, and the last one reach all who have read that.
 * </ul>
 */
package io.tocsin.monitor.likely;
