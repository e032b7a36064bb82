/**
 * The sites of the overview, each with the strip of its latest results, and its jobs and queries.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { pluralize } from '../format.js';
import { notice } from '../nodes/inventory.js';
import { loadHistory, passShare, recentPeriod, recentStrip, took } from '../nodes/probe-history.js';
import { linkTo } from '../router.js';
import { serverNow } from '../server-clock.js';
import { ago, itemClasses, panel, roughly, stateIcon, tally, viewLink } from './overview-parts.js';
import { inPlace, steady } from './steady.js';
import { hasProblem } from './watched.js';

/**
 * @typedef {import('./watched.js').Item} Item
 * @typedef {import('../nodes/probe-history.js').History} History
 */

const HOUR_MS = 3_600_000;
const MOST_SITES = 24;
const MOST_LINES = 15;

/**
 * The panel of sites; nothing without any.
 * @param {Item[]} sites the worst first
 */
export function siteCards(sites) {
  const shown = inPlace('sites', sites.slice(0, MOST_SITES), sites);
  if (!shown.length) return nothing;
  const history = loadHistory(shown.map(({ checks }) => checks[0]), false);
  return panel('sites', 'Sites', heading(sites, 'up', 'probe'), html`
    ${history.error ? notice(`The history of probes is missing: ${history.error.message}.`) : nothing}
    <ul class="site-cards">${shown.map((site) => siteCard(site, history.of(site.checks[0])))}</ul>${leftOut(sites, shown, 'probe')}`);
}

/**
 * The panel of jobs or of queries; nothing without any.
 * @param {string} title
 * @param {'job' | 'query'} kind
 * @param {Item[]} items the worst first
 */
export function checkList(title, kind, items) {
  const shown = inPlace(kind, items.slice(0, MOST_LINES), items);
  if (!shown.length) return nothing;
  return panel(title.toLowerCase(), title, heading(items, kind === 'job' ? 'on time' : 'working', kind),
    html`<ul class="tiles">${shown.map((item) => checkTile(item, kind))}</ul>${leftOut(items, shown, kind)}`);
}

/**
 * @param {Item[]} items
 * @param {string} well
 * @param {string} kind
 */
function heading(items, well, kind) {
  return html`<span class="small">${tally(items, well)}</span>${viewLink('checks', 'Checks', { kind })}`;
}

/**
 * @param {Item[]} items
 * @param {Item[]} shown
 * @param {string} kind
 */
function leftOut(items, shown, kind) {
  const more = steady(`more of ${kind}`, items.length - shown.length);
  return more > 0 ? html`<p class="small left-out">${viewLink('checks', pluralize(more, 'more check'), { kind })}</p>` : nothing;
}

/**
 * @param {Item} site
 * @param {History | undefined} history
 */
function siteCard(site, history) {
  const [{ target, ms, landsAt }] = site.checks;
  const { cluster, node, name } = site;
  const text = stateLine(site);
  return html`<li class="tile ${itemClasses(site)}">
    <a class="tile-name" data-item=${site.key} title=${[name, target].filter(Boolean).join('\n')} href=${linkTo('node', node, { cluster, probe: name })}>
      ${stateIcon(site)}<b><bdi>${name}</bdi></b>${history ? html`<span class="share">${passShare(history.day)}<span class="small"> in ${knownTime(history)}</span></span>` : nothing}</a>
    <div class="site-strip">${history ? recentStrip(history) : nothing}</div>
    <span class="tile-facts">${address(target ?? '')}${history ? html`<span>${recentPeriod(history)}</span>` : nothing}</span>
    ${landsAt ? html`<span class="tile-facts"><bdi class="tile-text" title=${landsAt}>lands at ${landsAt.replace(/^https:\/\/|\/$/g, '')}</bdi></span>` : nothing}
    <span class="tile-facts"><bdi class="tile-text" title=${text}>${text}</bdi>${ms == null || hasProblem(site) ? nothing : html`<span>${took(ms)}</span>`}</span></li>`;
}

/**
 * What a probe checks. The host is cut short before the path, which tells the pages of one host apart.
 * @param {string} target
 */
function address(target) {
  const [, host, path] = /^(https?:\/\/[^/]*)(\/.+)$/i.exec(target) ?? ['', target, ''];
  return html`<span class="site-address" title=${target}><bdi class="tile-text">${host.replace(/^https:\/\/|\/$/g, '')}</bdi><bdi class="tile-text">${path}</bdi></span>`;
}

/**
 * The state in words, which also say why a problem has no colour.
 * @param {Item} item
 */
function stateLine(item) {
  return `${item.silenced && item.state.word !== 'silenced' ? 'Silenced. ' : ''}${item.state.text}`;
}

/**
 * How much of the last day the share of passes is about. A restart is not worth naming.
 * @param {History} history
 */
function knownTime({ day }) {
  // the sums are of the present hour and the 23 before it
  const known = 23 * HOUR_MS + serverNow() % HOUR_MS - day.unknown_seconds * 1000;
  return known > 22 * HOUR_MS ? '24 h' : roughly(known);
}

/**
 * @param {Item} item
 * @param {string} kind
 */
function checkTile(item, kind) {
  const [{ at, due, state, target }] = item.checks;
  const left = due ? Date.parse(due) - serverNow() : 0;
  const last = state === 'running' ? 'running' : at ? `ran ${ago(at)}` : 'has not run yet';
  const text = hasProblem(item) ? stateLine(item)
    : [item.silenced && 'silenced', kind === 'job' && !due && 'no schedule', last, left > 0 && `due in ${roughly(left)}`].filter(Boolean).join(', ');
  return html`<li><a class="tile ${itemClasses(item)}" data-item=${item.key} title=${[item.name, target, text].filter(Boolean).join('\n')}
      href=${linkTo('checks', '', { kind, q: item.name })}>
    <span class="tile-name">${stateIcon(item)}<b><bdi>${item.name}</bdi></b></span>
    <span class="tile-facts"><bdi class="tile-text">${text}</bdi></span></a></li>`;
}
