/**
 * Decides from the queued notifications what a receiver must be sent next. This package has no SQL, threads or clock,
 * and may import only {@code model}, {@code tracking} and {@code recipients}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link DeliveryPlan} has the table that says which waiting change is sent, and which is superseded.
 *   <li>{@link ChangeFilter} says which changes each kind of receiver needs.
 *   <li>{@link DeliveryPriority} decides which alert a receiver gets next.
 *   <li>{@link DeliveryTurns} keeps a storm from delaying other alerts, and {@link MergedTriggers} makes one event of many triggers.
 *   <li>{@link IncidentOrder} orders triggers and resolves in an incident that alerts share.
 *   <li>{@link OutageMessage} makes one message of a cause and its consequences.
 *   <li>{@link RefusedNotifications} decides when a notification that was given up is tried again.
 * </ul>
 */
package io.tocsin.store.outbox;
