/**
 * Delivers notifications from the outbox to receivers: in order for each alert, within the receiver's rate, with
 * retries, and with a reason when one is given up. This package may import no kind of receiver.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link DispatchVerticle} sends what is due to one receiver.
 *   <li>{@link DeliveryDecision} decides whether a failed delivery is repeated or given up, and {@link Backoff} how
 *       long the next attempt waits.
 *   <li>{@link DeliveryThrottle}, {@link CircuitBreaker} and {@link DailyQuota} limit the rate, the failures and the
 *       daily number of a receiver.
 *   <li>{@link GroupDelivery} collects the alerts of a group for a webhook that gets them as from Alertmanager.
 *   <li>{@link TestMessageVerticle} sends test messages, and {@link DispatchMeters} exports the metrics of deliveries.
 * </ul>
 */
package io.tocsin.notify.dispatch;
