/**
 * The row of cluster cards above the alert list, and what the cluster view shares with it.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { isChange, isUnhandled } from './alert-filter.js';
import { pluralize } from '../format.js';
import { icon, iconLabel, toneClass } from '../icons.js';
import { live } from '../live-state.js';
import { linkTo } from '../router.js';

const MAX_CARDS = 8;
const MAX_BAR_CELLS = 24;
const RANKS = { unhealthy: 0, degraded: 1, healthy: 3 };

/** Whether the site has clusters of its own. Every site has "default" for its nodes and "tocsin" for Tocsin, which tell it nothing. */
export function hasOwnClusters() {
  return [...live.clusters.values()].some(({ cluster, quorum }) => quorum || !['default', 'tocsin'].includes(cluster));
}

/** The cards of the least healthy clusters, and a link to the others. */
export function clusterCards() {
  if (!hasOwnClusters()) return nothing;
  const clusters = clustersByHealth();
  const muted = mutedClusters();
  const rest = clusters.slice(MAX_CARDS);
  return html`<nav class="cards" aria-label="Clusters">${clusters.slice(0, MAX_CARDS).map((cluster) => card(cluster, muted.get(cluster.cluster)))}
    ${rest.length ? html`<a class="card more" href="#/cluster"><span class="card-name">${pluralize(rest.length, 'more cluster')}</span>
      <span class="small">worst: ${rest[0].status ?? 'unknown'}</span></a>` : nothing}</nav>`;
}

/**
 * For each cluster with open alerts, the CSS class that tones its card down: "handled" if none of them is unhandled, "minor"
 * if no critical one is, else "".
 */
function mutedClusters() {
  const muted = new Map();
  for (const alert of live.complete ? live.alerts.values() : []) {
    if (isChange(alert)) continue;
    if (isUnhandled(alert)) muted.set(alert.cluster, alert.severity === 'critical' || muted.get(alert.cluster) === '' ? '' : 'minor');
    else if (alert.state !== 'pending' && !muted.has(alert.cluster)) muted.set(alert.cluster, 'handled');
  }
  return muted;
}

function card(cluster, muted = '') {
  const quorumLost = cluster.quorum_status === 'lost';
  const status = cluster.status ?? 'unknown';
  return html`<a class="card ${toneClass(quorumLost ? 'critical' : status)} ${muted}" href=${linkTo('cluster', cluster.cluster)}>
    <span class="card-name" dir="auto">${cluster.cluster}</span>${iconLabel(status)}
    ${nodeBar(cluster)}
    <span class="small">${nodeCount(cluster)}</span>
    <span class="small quorum ${quorumLost ? 'tone-crit' : ''}">${quorumLost ? html`${icon('lost')} quorum lost`
    : cluster.quorum && cluster.quorum_status ? `quorum ${cluster.quorum_status}` : ''}</span>
  </a>`;
}

function nodeCount(cluster) {
  const known = hasNodeCounts(cluster);
  if (known && cluster.total_nodes) return html`<b>${cluster.healthy_nodes} of ${cluster.total_nodes}</b> healthy`;
  if (cluster.restoring) return 'being restored';
  if (!ownerResponds(cluster)) return 'owner not responding';
  return known || !cluster.status ? 'no nodes yet' : 'number of nodes unknown';
}

/** Whether the number of nodes is known, in all and healthy ones; a system that reports its own health may leave them out. */
export function hasNodeCounts({ healthy_nodes: healthy, total_nodes: total }) {
  return healthy != null && total != null;
}

/** All clusters, the least healthy first. */
export function clustersByHealth() {
  const rank = (cluster) => (cluster.quorum_status === 'lost' ? -1 : RANKS[cluster.status] ?? 2);
  return [...live.clusters.values()].sort((a, b) => rank(a) - rank(b)
    || b.open_alerts - a.open_alerts || (a.cluster < b.cluster ? -1 : 1));
}

/** Whether the member that owns a cluster responds; without it, little more than the name is known. */
export function ownerResponds(cluster) {
  return cluster.series != null;
}

/** A bar with a cell for each node, or for an equal share of them; the healthy ones are filled. */
export function nodeBar(cluster) {
  const { healthy_nodes: healthy, total_nodes: total } = cluster;
  if (!total || !hasNodeCounts(cluster)) return nothing;
  const cells = Math.min(total, MAX_BAR_CELLS);
  const share = Math.round((healthy / total) * cells);
  const filled = healthy < total && share === cells ? cells - 1 : share;
  return html`<span class="node-bar" aria-hidden="true">${Array.from({ length: cells },
    (_, i) => html`<i class=${i < filled ? 'up' : 'down'}></i>`)}</span>`;
}
