/**
 * Replays recordings, for the command {@code replay} and on a running member. On a member, replays run on a thread of their own
 * within limits of time and memory. This package may not import {@code monitor.lane}, so it cannot touch what is evaluated.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link ReplayEngine} runs monitors as the lanes ran them, and {@link ReplayOutcome} has their alerts.
 *   <li>{@link ReplayVerticle} serves {@link Replays}, and joins what the members have. {@link ReplayThread} has the limits.
 *   <li>{@link PastWhyNot} explains a rule at an instant of the past, which {@link PastTime} reads. {@link QuestionScope} says what it
 *       needs of the other nodes.
 *   <li>{@link AlertScope} says which readings are behind an alert, {@link ExcerptCutter} cuts them out, and {@link ExcerptKeeper}
 *       keeps those of the alerts that paged.
 * </ul>
 */
package io.tocsin.replay;
