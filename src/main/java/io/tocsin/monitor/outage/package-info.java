/**
 * Finds the servers of one cluster that were lost together, and gives them to the rules as {@link io.tocsin.model.Outage} facts. The rules
 * raise the alert and make it the cause. All that is stored is stored with that alert, and this package changes the state of no alert.
 *
 * <ul>
 *   <li>{@link Outages} begins outages, and has servers join and leave them.
 *   <li>{@link NodeLosses} says whether a node is lost, whether that counts, and what explains it already.
 *   <li>{@link TrackedOutage} has the servers of one outage, and decides which losses are close enough in time.
 *   <li>{@link OutageReview} works out its severity, labels and related alerts.
 *   <li>{@link OutageResponses} records what each acknowledgement and silence was given for, and {@link OutageAdmission} keeps out the
 *       servers that one of them does not cover.
 *   <li>{@link EndedOutages} remembers those that may return.
 *   <li>{@link LossesBelow} finds the alerts that are resolved with an outage, or speak against that.
 * </ul>
 */
package io.tocsin.monitor.outage;
