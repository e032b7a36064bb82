/**
 * The nodes of all clusters in one table.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { incompleteNotice, searchField } from './inventory.js';
import { nodeTable, stateCounts } from './node-table.js';
import { cachedGet } from '../query-cache.js';
import { loadingText } from '../ui.js';

const REFRESH_MS = 10_000;

/** The view. */
export function view() {
  const response = cachedGet('/api/v1/nodes', REFRESH_MS);
  const { data } = response;
  return html`<div class="title-line"><h1>Nodes</h1>${data?.nodes.length ? html`<span class="small">${stateCounts(data.nodes)}</span>` : nothing}
      <a class="small-link" href="#/cluster">Clusters</a>${searchField('Search nodes')}</div>
    <section class="panel pad">${data ? [incompleteNotice(data, 'node'), nodeTable(response)] : html`<p class="muted">${loadingText(response)}</p>`}</section>`;
}

/** Keyboard shortcuts of this view. */
export const shortcuts = {};

/** The window title. */
export function title() {
  return 'Nodes';
}
