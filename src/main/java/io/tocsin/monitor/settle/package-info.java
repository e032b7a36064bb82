/**
 * Brings the alerts in line with what the rules conclude and with the time. The folders below it find out what should hold, and this
 * one applies that in order. It may not import {@code readings} or {@code responses}.
 *
 * <ul>
 *   <li>{@link SettleLoop} lists the passes, each with what must have settled before it. {@link EndlessRuleDetector} finds a rule that
 *       keeps it from ending.
 *   <li>{@link AlertAssessor} opens, changes and resolves alerts by their findings, and {@link AlertLabels} gives them the labels of
 *       their nodes.
 *   <li>{@link AlertSuppressor} holds alerts back and releases them, and {@link GuardReleases} releases what the guard has found.
 *   <li>{@link AlertEscalator} takes an alert's own route to its next level.
 *   <li>{@link AlertDeadlines} carries out what falls due.
 *   <li>{@link FormerSubjects} continues a restored alert whose series has another subject now.
 *   <li>{@link NodeFailures} handles alerts that name a {@code failed_node}, and the next failure of that node.
 * </ul>
 */
package io.tocsin.monitor.settle;
