/**
 * How to begin, for a Tocsin that watches no other machine or notifies nobody yet.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { live } from '../live-state.js';
import { cachedGet } from '../query-cache.js';

const REFRESH_MS = 15_000;
/** The cluster of Tocsin's own members. */
const OWN_CLUSTER = 'tocsin';

/**
 * How many nodes a cluster has. One whose nodes are unknown, as during a failover, is no sign of a new installation.
 * @param {{cluster?: string, total_nodes?: number, status?: string, series?: number, restoring?: boolean}} cluster
 */
function nodesOf({ cluster, total_nodes: total, status, series, restoring }) {
  if (cluster === OWN_CLUSTER) return 0;
  return total ?? (status || restoring || series == null ? Infinity : 0);
}

/**
 * @param {string} text
 * @param {string} words the arguments of the command
 */
function step(text, words) {
  return html`<p>${text}</p><pre><code>./tocsin add ${words}</code></pre>`;
}

/** The commands that are still to be run; nothing once Tocsin knows a second node and a receiver. */
export function firstSteps() {
  /** @type {{type: string}[] | undefined} */
  const receivers = cachedGet('/api/v1/receivers', REFRESH_MS).data?.receivers;
  if (!receivers || !live.complete) return nothing;
  const nodes = [...live.clusters.values()].map(nodesOf).reduce((sum, some) => sum + some, 0);
  const steps = [
    nodes <= 1 && step('Name your servers and sites. Tocsin finds their exporters.', 'web-1 db-1 https://shop.example.org'),
    receivers.every(({ type }) => type === 'log') && step('Connect your phone or chat. So far, alerts reach only the log.', 'ntfy https://ntfy.sh/YOUR-TOPIC'),
  ].filter(Boolean);
  return steps.length ? html`<div class="first-steps runbook"><p><b>To begin, open a terminal in Tocsin's folder.</b></p>${steps}</div>` : nothing;
}
