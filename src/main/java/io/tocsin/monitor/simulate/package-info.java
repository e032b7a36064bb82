/**
 * Runs monitors off line for scenarios, replays, {@code route test} and benches. This package uses no clock, bus or
 * disk, and of {@code store} it may import only a transaction, a snapshot, the stored form of an alert and the decisions of the outbox.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link ClusterSimulator} runs one monitor on the caller's time.
 *   <li>{@link SimulatedOutbox} delivers its notifications, with a {@link SimulatedDispatcher} for each receiver.
 *   <li>{@link RoutePreview} finds out who would be notified. {@link AssumedAlert} is the question, and
 *       {@link ClusterSketch} has the nodes. {@link RouteSetting} names the setting behind a route, also for {@code why}.
 * </ul>
 */
package io.tocsin.monitor.simulate;
