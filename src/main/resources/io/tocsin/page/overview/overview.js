/**
 * The overview below the open problems: what is watched, who would be woken, what comes next and what was last. It shows why all is
 * well, so that a quiet screen differs from a blind one.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { asksForAlerts } from '../alert-list/alert-filter.js';
import { formatCount, pluralize } from '../format.js';
import { icon } from '../icons.js';
import { live } from '../live-state.js';
import { notice } from '../nodes/inventory.js';
import { inBackground } from '../query-cache.js';
import { route } from '../router.js';
import { checkList, siteCards } from './check-cards.js';
import { firstSteps } from './first-steps.js';
import { comingUp, latest } from './outlook.js';
import { loadRoutes, reachOf, takenBy } from './routes-in-use.js';
import { serverTiles } from './server-tiles.js';
import { hold, keepFocus, steady } from './steady.js';
import { allItems, hasProblem, loadWatched, narrow } from './watched.js';
import { wokenPanel } from './woken.js';

/**
 * @typedef {import('./watched.js').Problem} Problem
 * @typedef {import('./watched.js').Watched} Watched
 * @typedef {{search: string, severities: string[], state: string, mine: boolean}} Filter
 * @typedef {{problems: Problem[], found: Problem[], filter: Filter, held: boolean}} Above What the list above has: all problems, those
 *   that its filter finds, and whether the user is pointing at something.
 * @typedef {{word: string, text: string}} Verdict Whether all is well and why. The word names its icon.
 */

/** @type {Verdict} */
const NO_VERDICT = { word: 'unknown', text: '' };

/** @type {{inputs: unknown[], shown: ?Watched}} As last computed, as the page renders every second. */
let narrowed = { inputs: [], shown: null };

/**
 * The overview. It waits for the problems, and a fault in it never hides them.
 * @param {Above} above
 * @returns {{panels: unknown, verdict: Verdict}}
 */
export function overview(above) {
  if (!live.ready) return { panels: nothing, verdict: NO_VERDICT };
  try {
    return inBackground(() => parts(above));
  } catch (error) {
    console.error(error);
    return { panels: notice(`What Tocsin watches cannot be shown: ${error instanceof Error ? error.message : error}.`), verdict: NO_VERDICT };
  }
}

/**
 * The title of the list while it is empty.
 * @param {Verdict} verdict
 * @param {number} waiting the problems that have come while the list is frozen, and have no rows yet
 * @param {string} [severity] the highest of those
 */
export function allClear({ word, text }, waiting, severity) {
  return html`<div class="all-clear">${icon(severity ?? word)}<div>
    <h2 id="list-title">${waiting ? pluralize(waiting, 'new alert') : 'No open alerts'}</h2><p>${text}</p></div></div>`;
}

/** @param {Above} above */
function parts({ problems, found, filter, held }) {
  const { watched, loading, current, failed, complete, notices } = loadWatched(problems);
  hold(held, `${route.query} ${current} ${loading}`);
  if (loading) return { panels: html`<p class="muted">Loading what is watched…</p>`, verdict: NO_VERDICT };
  keepFocus();
  const shown = narrowedBy(watched, problems, found, filter);
  const filtered = shown !== watched;
  const routes = loadRoutes();
  const verdict = current && complete ? verdictOf(watched, reachOf(routes)) : { word: 'unknown', text: 'The state of some servers or checks is unknown.' };
  const onTop = [failed ? notice('The state of what Tocsin watches is unknown, as it could not be updated.') : nothing, notices,
    complete && !filtered ? firstSteps(allItems(watched).length, [...routes.receivers.values()]) : nothing];
  const beside = [wokenPanel(filtered ? takenBy(routes, shown) : routes, current), comingUp(shown), latest(filter.search)];
  const panels = html`<div class="stack watched ${current ? '' : 'outdated'}">${steady('on top', onTop)}
      ${siteCards(shown.sites)}${serverTiles(shown.servers)}${checkList('Jobs', 'job', shown.jobs)}${checkList('Queries', 'query', shown.queries)}
      ${filtered && !allItems(shown).length ? html`<p class="panel pad muted">No site, server or job matches.</p>` : nothing}</div>
    <div class="stack">${steady('beside', beside)}</div>`;
  return { panels, verdict };
}

/**
 * @param {Watched} watched
 * @param {Problem[]} problems
 * @param {Problem[]} found
 * @param {Filter} filter
 */
function narrowedBy(watched, problems, found, filter) {
  const { search } = filter;
  const ofAlerts = asksForAlerts(filter);
  if (!ofAlerts && !search.trim()) return watched;
  const inputs = [watched, found];
  if (!narrowed.shown || inputs.some((input, i) => input !== narrowed.inputs[i])) {
    narrowed = { inputs, shown: narrow(watched, problems, found, ofAlerts ? null : search) };
  }
  return /** @type {Watched} */ (narrowed.shown);
}

/**
 * There is a check mark only if something is watched, all of it is well, and a page would arrive.
 * @param {Watched} watched
 * @param {Verdict} reach whether a page would arrive
 * @returns {Verdict}
 */
function verdictOf(watched, reach) {
  const { sites, servers, jobs, queries } = watched;
  const counts = [sites.length && pluralize(sites.length, 'site'), servers.length && pluralize(servers.length, 'server'),
    jobs.length && pluralize(jobs.length, 'job'), queries.length && pluralize(queries.length, 'query', 'queries')].filter((count) => count !== 0);
  const troubled = allItems(watched).filter(hasProblem).length;
  const unknown = [...sites, ...servers].filter(({ state }) => state.word === 'unknown').length;
  const silenced = Object.entries({ site: sites, server: servers, job: jobs })
    .map(([kind, items]) => ({ kind, all: items.length, count: items.filter((item) => item.silenced).length })).filter(({ count }) => count);
  const sentences = [
    counts.length ? `Tocsin watches ${new Intl.ListFormat('en-GB').format(counts)}.` : 'Tocsin watches no site, server or job.',
    troubled && `${formatCount(troubled)} of them ${troubled === 1 ? 'has' : 'have'} a problem, but no alert yet.`,
    unknown && `The state of ${formatCount(unknown)} is not known yet.`,
    ...silenced.map(({ kind, count }) => `${pluralize(count, `${kind} is`, `${kind}s are`)} silenced.`),
    reach.text,
  ];
  const warns = troubled || silenced.some(({ all, count }) => count === all) || reach.word === 'warning';
  return { word: warns ? 'warning' : counts.length && !unknown ? reach.word : 'unknown', text: sentences.filter(Boolean).join(' ') };
}
