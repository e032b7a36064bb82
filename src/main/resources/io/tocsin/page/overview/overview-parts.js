/**
 * Small templates that the panels of the overview share.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { formatCount, formatDuration } from '../format.js';
import { icon, toneClass } from '../icons.js';
import { linkTo, route } from '../router.js';
import { serverNow } from '../server-clock.js';
import { hasProblem } from './watched.js';

/** @typedef {import('./watched.js').Item} Item */

/**
 * A panel with a heading.
 * @param {string} name its CSS class, and the id of its heading
 * @param {string} title
 * @param {unknown} beside what follows the heading in its line
 * @param {unknown} content
 */
export function panel(name, title, beside, content) {
  return html`<section class="panel ${name}" aria-labelledby="${name}-title">
    <div class="overview-head"><h2 id="${name}-title">${title}</h2>${beside}</div>${content}</section>`;
}

/**
 * How many items there are and how many of them are well, as in "all 30 healthy" or "30 in all, 4 with a problem".
 * @param {Item[]} items
 * @param {string} well the word for one that is, such as "up"
 */
export function tally(items, well) {
  const troubled = items.filter(hasProblem).length;
  const unknown = items.filter(({ state }) => state.word === 'unknown');
  const unscheduled = unknown.filter(({ checks }) => checks[0]?.state === 'no_schedule').length;
  const silenced = items.filter(({ state }) => state.word === 'silenced').length;
  const others = Object.entries({ 'with a problem': troubled, silenced, 'without a schedule': unscheduled, unknown: unknown.length - unscheduled })
    .flatMap(([words, number]) => (number ? [`${formatCount(number)} ${words}`] : []));
  const count = formatCount(items.length);
  if (others.length) return `${count} in all, ${others.join(', ')}`;
  return items.length < 3 ? `${count} ${well}` : `all ${count} ${well}`;
}

/**
 * The link to the view that lists all items of a panel, with the present search.
 * @param {string} view
 * @param {string} text
 * @param {Record<string, string>} [query]
 */
export function viewLink(view, text, query = {}) {
  return html`<a class="to-view" href=${linkTo(view, '', { ...query, q: route.query.get('q') })}>${text}</a>`;
}

/**
 * The CSS classes of an item. As in the list of problems, only one that needs work has a signal colour.
 * @param {Item} item
 */
export function itemClasses(item) {
  return `${hasProblem(item) ? `troubled ${toneClass(item.state.word)}` : ''} ${item.state.handled ? 'handled' : ''}`;
}

/**
 * The icon of a state, which has a shape of its own. A screen reader says the state, unless the text beside it does.
 * @param {Item} item
 */
export function stateIcon(item) {
  return html`${icon(item.state.word)}${hasProblem(item) ? nothing : html`<span class="visually-hidden">${item.state.text}: </span>`}`;
}

/**
 * How long ago a time was, in its greatest unit: "3 h ago".
 * @param {string} time
 */
export function ago(time) {
  const ms = serverNow() - Date.parse(time);
  return ms < 60_000 ? 'just now' : `${roughly(ms)} ago`;
}

/**
 * A duration in its greatest unit, and in hours up to two days: "12 min", "30 h", "4 d".
 * @param {number} ms
 */
export function roughly(ms) {
  const hours = Math.floor(ms / 3_600_000);
  if (hours < 1) return formatDuration(ms);
  return hours < 48 ? `${hours} h` : `${Math.floor(hours / 24)} d`;
}
