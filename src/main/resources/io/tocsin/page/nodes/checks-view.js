/**
 * Everything that Tocsin checks: probes, scrape targets, queries and jobs.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { checkTable, KINDS, loadChecks } from './check-table.js';
import { formatCount, pluralize } from '../format.js';
import { matchesSearch, searchField } from './inventory.js';
import { cachedGet, noneText } from '../query-cache.js';
import { route } from '../router.js';
import { selectField } from '../ui.js';

const NODES_REFRESH_MS = 60_000;

/** The view. */
export function view() {
  const { checks, responses, loading, notices } = loadChecks();
  const kind = route.query.get('kind') ?? '';
  const search = route.query.get('q') ?? '';
  const found = (search ? withLabelsOfNodes(checks) : checks).filter((check) => !kind || check.kind === kind)
    .filter(matchesSearch(search, (check) => [check.name, check.node, check.target, check.state, check.kind, check.problem]));
  const failing = checks.filter((check) => check.health === 'unhealthy').length;
  return html`<div class="title-line"><h1>Checks</h1>
      ${loading ? nothing : html`<span class="small">${pluralize(checks.length, 'check')}, ${formatCount(failing)} failing</span>`}
      ${searchField('Search checks')}${selectField('kind', 'Kind', [['', 'All'], ...KINDS], kind)}</div>
    <div class="stack"><section class="panel pad">${notices}
      ${found.length ? checkTable(found, true) : html`<p class="muted">${
    noneText(checks.length ? 'No check matches.' : html`No checks yet. To begin, run <code>./tocsin add web-1 https://shop.example.org</code>`, ...responses)}</p>`}</section>
    ${loading || checks.some((check) => check.kind === 'job') ? nothing : firstJob()}</div>`;
}

/** A check is found by the labels of its node too, which are all that a scrape target has. */
function withLabelsOfNodes(checks) {
  const key = ({ cluster, node }) => `${cluster}\n${node}`;
  const labels = new Map(cachedGet('/api/v1/nodes', NODES_REFRESH_MS).data?.nodes.map((node) => [key(node), node.labels]));
  return checks.map((check) => ({ ...check, labels: { ...labels.get(key(check)), ...check.labels } }));
}

function firstJob() {
  return html`<section class="panel pad"><p class="muted">No job has checked in yet. Run this at the end of a job:</p>
    <pre><code>curl -fsS '${location.origin}/api/v1/checkin/backup-db?every=1d'</code></pre></section>`;
}

/** Keyboard shortcuts of this view. */
export const shortcuts = {};

/** The window title. */
export function title() {
  return 'Checks';
}
