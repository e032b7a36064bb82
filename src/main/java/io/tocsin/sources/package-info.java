/**
 * Has what the sources of readings and the monitor must agree on. It has no I/O and no clock, and may import only
 * {@code model} and {@code bus}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link TelemetryBatch} carries readings to a lane, and {@link WebhookMessage} what was posted to a webhook.
 *   <li>{@link CounterRate} turns a counter into rates, and {@link ScrapeHealth} decides when a series has ended.
 *   <li>{@link HeapBudget} bounds the bytes that are kept of all input, {@link HeapShares} divides it among names and
 *       senders, and {@link HeapEstimate} estimates the bytes of a series.
 * </ul>
 */
package io.tocsin.sources;
