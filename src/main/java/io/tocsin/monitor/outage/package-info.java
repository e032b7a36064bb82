/**
 * Finds the servers of one cluster that were lost together, and gives them to the rules as {@link io.tocsin.model.Outage} facts. The rules
 * raise the alert and make it the cause. Nothing is stored beside that alert, and this package changes no alert itself.
 *
 * <ul>
 *   <li>{@link Outages} begins outages, and has servers join and leave them.
 *   <li>{@link NodeLosses} says whether a node is lost, whether that counts, and what explains it already.
 *   <li>{@link TrackedOutage} has the servers of one outage, and decides which losses are close enough in time.
 *   <li>{@link OutageReview} works out its severity, labels and related alerts.
 * </ul>
 */
package io.tocsin.monitor.outage;
