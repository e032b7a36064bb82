/**
 * The routes that critical alerts of what is watched would take now, and whether their pages would arrive. Tocsin decides both.
 * @module
 */
import { cachedGet } from '../query-cache.js';
import { allItems } from './watched.js';

/**
 * @typedef {{name: string, after: string}} Way
 * @typedef {{receiver: string, type: string, state: string, problem: ?string, disconnected: ?string,
 *   last_answer: ?{at: string, outcome: string}}} Receiver
 * @typedef {{name: string, is_person: boolean, ways: Way[], after: string, unreached: ?string}} Recipient
 * @typedef {{labels: Record<string, string>, words: string[], in_use: boolean, first: Recipient[], next: Recipient[], suppressed: ?string,
 *   fault: ?string, wakes_nobody: boolean}} Route Who gets an alert with some labels first, and who if nobody acknowledges it.
 * @typedef {{routes: Route[], problems: string[], notes: string[], skipped: number, unasked: string[]}} Paging As the API describes it.
 * @typedef {Paging & {receivers: Map<string, Receiver>, loading: boolean, error: ?Error}} Routes
 */

const REFRESH_MS = 10_000;
/** @type {Paging} */
const UNKNOWN = { routes: [], problems: [], notes: [], skipped: 0, unasked: [] };

/**
 * Fetches the routes and the state of their receivers.
 * @returns {Routes} without routes if they could not be updated
 */
export function loadRoutes() {
  const status = cachedGet('/api/v1/receivers', REFRESH_MS);
  const paging = cachedGet('/api/v1/paging', REFRESH_MS);
  const error = status.error ?? paging.error ?? null;
  const loading = !error && !(status.data && paging.data);
  const receivers = new Map(status.data?.receivers.map((/** @type {Receiver} */ one) => [one.receiver, one]));
  return { ...loading || error ? UNKNOWN : paging.data, receivers, loading, error };
}

/**
 * Keeps the routes that a part of what is watched takes.
 * @param {Routes} all
 * @param {import('./watched.js').Watched} shown
 * @returns {Routes}
 */
export function takenBy(all, shown) {
  const names = [...new Set(all.routes.flatMap(({ labels }) => Object.keys(labels)))];
  const keyOf = (/** @type {Record<string, string>} */ labels) => JSON.stringify(names.map((name) => labels[name] ?? ''));
  const taken = new Set(allItems(shown).map(({ cluster, labels }) => keyOf({ ...labels, cluster })));
  const routes = all.routes.filter(({ labels }) => taken.has(keyOf(labels)));
  return routes.length ? { ...all, routes } : all;
}

/**
 * Whether a page would arrive, with the reason if not.
 * @param {Routes} routes
 * @returns {{word: string, text: string}} the word names an icon
 */
export function reachOf({ problems, loading, error }) {
  if (loading || error) return { word: 'unknown', text: error ? 'It is unknown who would be woken.' : '' };
  return { word: problems.length ? 'warning' : 'healthy', text: problems.join(' ') };
}
