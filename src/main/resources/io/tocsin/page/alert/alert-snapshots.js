/**
 * Chooses the snapshots that an alert shows although their senders did not know of it.
 * @module
 */

/** A node often sees a fault some time before the hold of the alert begins. */
const LEAD_MS = 300_000;
const MAX_NODES = 3;
/** These are messages to Tocsin, and describe no state. */
const NOTICES = ['node_gone', 'series_gone', 'result_gone'];

/**
 * The latest snapshot of each node of an alert, from the time of the alert. An alert that names no node is about all of its cluster.
 * @param {any} alert
 * @param {any[]} snapshots the diagnostics of its cluster that have the type system_state, newest first
 */
export function latestSnapshots(alert, snapshots) {
  const nodes = alert.node ? [alert.node] : alert.context?.nodes;
  const from = Date.parse(alert.since) - LEAD_MS;
  const until = alert.resolved_at ? Date.parse(alert.resolved_at) : Infinity;
  return snapshots
    .filter(({ alert_id: id, document }) => !id && !NOTICES.includes(document.snapshot_type))
    .filter(({ node, at }) => (!Array.isArray(nodes) || nodes.includes(node)) && Date.parse(at) >= from && Date.parse(at) <= until)
    .filter(({ node }, i, all) => all.findIndex((each) => each.node === node) === i)
    .slice(0, MAX_NODES);
}
