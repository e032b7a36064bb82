/**
 * Notifies the teams whose alerts are consequences of a cause, and escalates for each of them. It may not import {@code outage} or the
 * folders above that.
 *
 * <ul>
 *   <li>{@link ConsequenceIndex} sorts the consequences of each cause into teams, and {@link AffectedTeams} keeps that up to date.
 *   <li>{@link TeamUpdates} begins, stops and escalates the teams of one cause, and {@link RunningSteps} keeps their times when another
 *       cause takes over.
 *   <li>{@link TeamResponses} finds the teams that a person responds for, and acknowledges for them.
 *   <li>{@link SharedCauses} decides whether the teams have taken over a cause that belongs to nobody.
 *   <li>{@link AlertRouting} tells where an alert goes, on its own route and for its teams.
 * </ul>
 */
package io.tocsin.monitor.teams;
