/**
 * Decides what receivers are told. {@link io.tocsin.monitor.plan.NotificationPlanner} addresses each change of an alert to
 * receivers; {@link io.tocsin.store.outbox.DeliveryPlan} compares these changes with what a receiver was
 * {@link io.tocsin.store.outbox.Told} and says what it must know now. No SQL, no threads, no clock; imports {@code model} and
 * {@code oncall} only.
 */
package io.tocsin.monitor.plan;
