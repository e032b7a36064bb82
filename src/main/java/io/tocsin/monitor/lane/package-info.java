/**
 * The worker threads that run the monitors of this member. A lane evaluates a batch, commits the result, and only then
 * publishes it. This package does not import {@code monitor.owner}, which calls it.
 *
 * <h2>Where things are</h2>
 *
 * <ul>
 *   <li>{@link LaneVerticle} is one lane, and {@link LaneSupervisor} replaces a thread that does not return from a
 *       rule.
 *   <li>{@link TelemetryBacklog} holds the time of a lane back while telemetry waits for it.
 *   <li>{@link StepCommitter} commits a step and then publishes it.
 *   <li>{@link ClusterAssignment} claims and releases clusters as ownership changes, and {@link ClusterRestorer}
 *       restores their monitors.
 *   <li>{@link ReadingReplicator} copies the latest readings to another member for a failover.
 *   <li>{@link StateSaver} saves trends and windows for a restart or a failover.
 *   <li>{@link RuleRollout} takes a change of the rules through the clusters of a lane.
 *   <li>{@link LaneRecorder} feeds the recording, and {@link LaneMeters} exports the metrics of a lane.
 * </ul>
 */
package io.tocsin.monitor.lane;
