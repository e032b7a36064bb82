/**
 * Everything that Tocsin checks: probes, scrape targets, queries and jobs.
 * @module
 */
import { html, nothing } from './lib/lit-html.js';
import { checkTable, KINDS, loadChecks } from './check-table.js';
import { formatCount, pluralize } from './format.js';
import { matchesSearch, searchField } from './inventory.js';
import { route } from './router.js';
import { selectField } from './ui.js';

/** The view. */
export function view() {
  const { checks, loading, notices } = loadChecks();
  const kind = route.query.get('kind') ?? '';
  const found = checks.filter((check) => !kind || check.kind === kind)
    .filter(matchesSearch(route.query.get('q') ?? '', (check) => [check.name, check.node, check.target, check.state, check.kind, check.problem]));
  const failing = checks.filter((check) => check.health === 'unhealthy').length;
  return html`<div class="title-line"><h1>Checks</h1>
      ${loading ? nothing : html`<span class="small">${pluralize(checks.length, 'check')}, ${formatCount(failing)} failing</span>`}
      ${searchField('Search checks', 'Search')}${selectField('kind', 'Kind', [['', 'All'], ...KINDS], kind)}</div>
    <div class="stack"><section class="panel pad">${notices}
      ${found.length ? checkTable(found, true) : html`<p class="muted">${loading ? 'Loading…' : checks.length ? 'No check matches.' : 'No checks yet.'}</p>`}</section>
    ${loading || checks.some((check) => check.kind === 'job') ? nothing : firstJob()}</div>`;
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
