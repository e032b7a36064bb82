/**
 * Reports the health of this member and the others as readings, alerts and metrics. Rules judge these readings like any
 * others. This package does not import {@code monitor.lane} or {@code monitor.owner}.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link MemberProblems} raises an alert for each problem with which a member keeps running.
 *   <li>{@link MemberHealthReporter} announces this member's state, and {@link MemberStatusVerticle} answers which
 *       members there are.
 *   <li>{@link SplitBrainDetector} finds processes that share the store without being members. {@link ClockJumps}
 *       follows a jump of the clock.
 * </ul>
 */
package io.tocsin.monitor.health;
