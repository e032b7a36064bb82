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
 *       {@link TargetsReader} groups the scraped ones into targets, whose pages {@code collect} reads.
 *   <li>{@link ReadingsReader} reads the readings of a case, and {@link FiringPeriods} checks {@code fires} and
 *       {@code does_not_fire}. {@link GuardCheck} decides whether guards let an edit of the rules pass.
 *   <li>{@link FailureExplanation} words the reason of a failure, and {@link LinesToChange} quotes its lines.
 *   <li>{@link DefaultRouting} and {@link AddedAlerts} keep a site's rules from failing default scenarios about other topics.
 * </ul>
 */
package io.tocsin.scenario;
