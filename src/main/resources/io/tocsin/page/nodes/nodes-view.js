/**
 * The nodes of all clusters in one table.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { formatCount, pluralize } from '../format.js';
import { incompleteNotice, searchField } from './inventory.js';
import { alertingText, nodeTable } from './node-table.js';
import { cachedGet } from '../query-cache.js';
import { loadingText } from '../ui.js';

const REFRESH_MS = 10_000;

/** The view. */
export function view() {
  const response = cachedGet('/api/v1/nodes', REFRESH_MS);
  const { data } = response;
  return html`<div class="title-line"><h1>Nodes</h1>${data ? summary(data.nodes) : nothing}
      <a class="small-link" href="#/cluster">Clusters</a>${searchField('Search nodes')}</div>
    <section class="panel pad">${data ? [incompleteNotice(data, 'node'), nodeTable(data.nodes)] : html`<p class="muted">${loadingText(response)}</p>`}</section>`;
}

function summary(nodes) {
  const healthy = nodes.filter(({ status }) => status === 'healthy').length;
  return html`<span class="small">${formatCount(healthy)} of ${pluralize(nodes.length, 'node')} healthy${alertingText(nodes)}</span>`;
}

/** Keyboard shortcuts of this view. */
export const shortcuts = {};

/** The window title. */
export function title() {
  return 'Nodes';
}
