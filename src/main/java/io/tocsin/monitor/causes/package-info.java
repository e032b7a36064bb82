/**
 * Finds what holds an alert back: a silence, a maintenance window, a cause or its flapping. It changes no alert, which {@code
 * settle.AlertSuppressor} does, and may not import {@code teams} or the folders above that.
 *
 * <ul>
 *   <li>{@link SuppressionFinder} says which of these counts.
 *   <li>{@link CauseLinks} leaves out the causes that no longer count, and {@link CauseFinder} decides among the others. It also says how long an
 *       alert waits for a cause that is pending.
 *   <li>{@link LikelyLinks} says which guesses count, and how long an alert waits for one that is pending. {@link GuessAgenda} says when to ask it.
 *   <li>{@link ConsequenceWait} decides how long a consequence waits after its cause has ended.
 *   <li>{@link FlappingCauses} decides what a flapping cause may hide.
 *   <li>{@link InhibitionExpiry} ends an inhibition whose source is no longer reported.
 *   <li>{@link SilencedNodes} applies silences on nodes to alerts about several nodes.
 * </ul>
 */
package io.tocsin.monitor.causes;
