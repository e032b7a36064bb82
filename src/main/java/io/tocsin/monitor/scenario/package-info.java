/**
 * Runs scenario files. It sends readings on a simulated clock, and compares the alerts with those that are expected. A
 * scenario keeps nothing on disk, so of {@code store} it may import only a transaction and a snapshot.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link ScenarioReader} reads the keys of a file, {@link TimelineReader} its timeline, and
 *       {@link ExpectationReader} what it expects.
 *   <li>{@link SeriesReader} reads the series of a case, and {@link SimulatedScraper} makes readings of their samples.
 *   <li>{@link FailureExplanation} words the reason of a failure.
 * </ul>
 */
package io.tocsin.monitor.scenario;
