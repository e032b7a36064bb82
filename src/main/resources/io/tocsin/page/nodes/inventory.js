/**
 * What the lists of nodes and of checks share: the search, labels, paging, and the notice that a list is incomplete.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { fitsTerm, terms } from '../alert-list/alert-filter.js';
import { byLabelName } from '../alert/alert-labels.js';
import { formatCount, pluralize } from '../format.js';
import { iconLabel } from '../icons.js';
import { route, updateQuery } from '../router.js';

const PAGE_SIZE = 100;
/** These say how a node is scraped, and nothing about the node. */
const HIDDEN_LABELS = new Set(['instance', 'job', 'metrics_path']);

/** The order of names, in which web-2 comes before web-10. */
export const byName = new Intl.Collator('en', { numeric: true }).compare;

/** The search field, whose text is in the URL. */
export function searchField(label) {
  return html`<label class="search push"><span class="visually-hidden">${label}</span><input id="search" type="search" autocomplete="off"
    placeholder="Search, or team=db" .value=${route.query.get('q') ?? ''} @input=${({ target }) => updateQuery({ q: target.value, rows: '' })}></label>`;
}

/**
 * Turns a search into a predicate. Every word has to match, as in the list of problems: "team=db" all of that label, "team:db" a
 * part of it, and another word any part of the item's texts or label values.
 * @param {string} search
 * @param {(item: object) => any[]} textsOf
 */
export function matchesSearch(search, textsOf) {
  const words = terms(search);
  return (item) => words.every((term) => {
    const labels = { __proto__: null, cluster: item.cluster, node: item.node, ...item.labels };
    if (term.name && labels[term.name] != null) return fitsTerm(term, labels[term.name]);
    if (term.value === '') return true;
    return [...textsOf(item), ...Object.values(item.labels ?? {})].filter(Boolean).join('\n').toLowerCase().includes(term.text.toLowerCase());
  });
}

/** Labels as buttons, which call back with the present search narrowed to theirs. */
export function labelChips(labels, search) {
  const narrowed = (name, value) => {
    const word = `${name}=${/[\s"]/.test(value) ? `"${value.replaceAll('"', '""')}"` : value}`;
    const present = route.query.get('q') ?? '';
    return ` ${present} `.includes(` ${word} `) ? present : `${present} ${word}`.trim();
  };
  return Object.entries(labels ?? {}).filter(([name]) => !HIDDEN_LABELS.has(name) && !name.startsWith('__')).sort(([a], [b]) => byLabelName(a, b))
    .map(([name, value]) => html`<button class="node-label" title="Show only ${name}=${value}" @click=${() => search(narrowed(name, value))}><span>${name}=</span>${value}</button>`);
}

/** The rows to draw: the first hundred, or as many as the user has asked for. */
export function shownRows(rows) {
  return rows.slice(0, Math.max(PAGE_SIZE, Number(route.query.get('rows')) || 0));
}

/** Says how many rows are not drawn, with a button for the next ones. */
export function moreButton(rows, noun) {
  const shown = shownRows(rows).length;
  return shown === rows.length ? nothing : html`<p class="more-rows"><span class="small">${formatCount(shown)} of ${pluralize(rows.length, noun)}</span>
    <button class="button" @click=${() => updateQuery({ rows: shown + PAGE_SIZE })}>Show more</button></p>`;
}

/** Warns that an answer lacks the entries of some clusters, or was cut short. */
export function incompleteNotice({ unavailable_clusters: missing, omitted }, noun) {
  const more = missing.length > 5 ? ` and ${formatCount(missing.length - 5)} more` : '';
  return html`${missing.length ? notice(`The ${noun}s of ${missing.slice(0, 5).join(', ')}${more} are missing, as no member has reported them.`) : nothing}
    ${omitted ? notice(`The list is cut short by ${pluralize(omitted, noun)}.`) : nothing}`;
}

/** A warning above a list. */
export function notice(text) {
  return html`<p class="list-notice" role="status">${iconLabel('warning', text)}</p>`;
}
