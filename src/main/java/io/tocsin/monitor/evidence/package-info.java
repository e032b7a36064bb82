/**
 * Knows what speaks for and against each open alert. It changes no alert, and of the monitor it may import only {@code alert} and
 * {@code port}.
 *
 * <ul>
 *   <li>{@link AlertEvidence} compares the findings with the reasons of an alert, and knows when time alone changes it.
 *   <li>{@link LostEvidence} tells a reason that is over from one whose readings are only missing.
 *   <li>{@link ProbePasses} knows when each probe last passed, and how often it has failed since.
 *   <li>{@link AlertSenders} tracks which of several senders keep an alert of another system open.
 *   <li>{@link InternalFindings} are those of Tocsin itself, which no rule draws.
 *   <li>{@link ChangedRules} tells whether the rules behind a stored alert were edited.
 * </ul>
 */
package io.tocsin.monitor.evidence;
