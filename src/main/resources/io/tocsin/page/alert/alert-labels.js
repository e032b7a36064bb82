/**
 * The labels of an alert as chips that filter the list.
 * @module
 */
import { html } from '../lib/lit-html.js';
import { hasLabelTerm, labelNames, labelValues, toggleLabelTerm } from '../alert-list/alert-filter.js';
import { linkTo, route, updateQuery } from '../router.js';

/** Whose alert it is comes first, and how it was collected last. */
const RANKS = { __proto__: null, team: -2, env: -1, job: 1 };
/** Labels that say what a row shows elsewhere. */
const SHOWN_ELSEWHERE = new Set(['severity', 'alertname']);

/** The order of the names of labels. */
export function byLabelName(a, b) {
  return (RANKS[a] ?? 0) - (RANKS[b] ?? 0) || (a < b ? -1 : 1);
}

/** The labels that are worth a chip, as `[name, value]`: not those that repeat the severity or the node. */
export function chipsOf(alert) {
  const repeatsNode = (name, value) => name !== 'team' && value.replace(/:\d+$/, '') === alert.node;
  return labelNames(alert).filter((name) => !SHOWN_ELSEWHERE.has(name)).sort(byLabelName)
    .flatMap((name) => labelValues(alert, name).filter((value) => !repeatsNode(name, value)).map((value) => [name, value]));
}

/** A chip in the list, which adds its label to the search or takes it out. */
export function labelChip([name, value]) {
  const search = route.query.get('q') ?? '';
  return html`<button class="chip" title="Filter by ${name}=${value}" aria-pressed=${hasLabelTerm(search, name, value)}
    @click=${() => updateQuery({ q: toggleLabelTerm(search, name, value) })}><span>${name}=</span><bdi>${value}</bdi></button>`;
}

/** A chip in another view, which opens the problems with its label. */
export function labelLink([name, value]) {
  return html`<a class="chip" title="Open problems with ${name}=${value}"
    href=${linkTo('now', '', { q: toggleLabelTerm('', name, value) })}><span>${name}=</span><bdi>${value}</bdi></a>`;
}
