/**
 * A cache of GET responses for templates. A template reads what is cached; a missing or outdated response is fetched in
 * the background, and the page renders again when it arrives. Until then the outdated response stays in use. Requests beyond
 * the maximum are not queued: a later rendering sends those that it still needs.
 * @module
 */
import { get } from './api.js';
import { requestRender } from './render.js';
import { serverNow } from './server-clock.js';

const MAX_CONCURRENT = 6;
/** A browser opens six connections to a host, and one has to be free for an acknowledgement, however slow these responses are. */
const MAX_IN_BACKGROUND = 2;
const EVICT_UNUSED_MS = 120_000;
const RETRY_MS = 10_000;
const RETRY_NOT_FOUND_MS = 60_000;
/** A response is in use if it was read within this time: the page reads all that it shows every second. */
const IN_USE_MS = 1_500;

/**
 * @typedef {{data: any, error: Error|null, fetchedAt: number, updatedAt: number, usedAt: number, loading: boolean, invalid: boolean,
 *   background?: boolean, overdue?: boolean}} Entry
 * @type {Map<string, Entry>}
 */
const entries = new Map();
let running = 0;
let maxRunning = MAX_CONCURRENT;

/**
 * The cached response to a GET request; data is null until the first one arrives.
 * @param {string|null} path null fetches nothing
 * @param {number} maxAge milliseconds after which it is fetched again
 * @returns {{data: any, error: Error|null, fetchedAt: number}}
 */
export function cachedGet(path, maxAge = 15_000) {
  if (path === null) return { data: null, error: null, fetchedAt: 0 };
  let entry = entries.get(path);
  if (!entry) {
    entry = { data: null, error: null, fetchedAt: 0, updatedAt: 0, usedAt: 0, loading: false, invalid: true };
    entries.set(path, entry);
  }
  const now = Date.now();
  entry.usedAt = now;
  entry.background = maxRunning < MAX_CONCURRENT;
  // a server without this endpoint is not asked every few seconds
  const age = entry.error?.status === 404 ? Math.max(maxAge, RETRY_NOT_FOUND_MS) : entry.error ? Math.min(maxAge, RETRY_MS) : maxAge;
  entry.overdue = now - entry.fetchedAt > age + IN_USE_MS;
  if (running < maxRunning && !entry.loading && (entry.invalid || now - entry.fetchedAt > age)) fetchEntry(path, entry);
  return entry;
}

/**
 * The text for a list that is empty. That is only known from current responses, and not from those of an earlier visit to the view.
 * @template T
 * @param {T} text such as "No nodes yet."
 * @param {...{data: any, overdue?: boolean}} responses those that the list is made of
 */
export function noneText(text, ...responses) {
  if (responses.some(({ overdue }) => overdue)) return 'Loading…';
  return responses.every(({ data }) => data && !data.unavailable_clusters?.length) ? text : 'This is not known at present.';
}

/**
 * Runs a template whose responses can wait: few of them are fetched at a time, and none while the tab is hidden. The template
 * itself has to say if one is outdated, as no banner does.
 * @template T
 * @param {() => T} template
 */
export function inBackground(template) {
  maxRunning = document.visibilityState === 'hidden' ? 0 : MAX_IN_BACKGROUND;
  try {
    return template();
  } finally {
    maxRunning = MAX_CONCURRENT;
  }
}

/** Has responses fetched again whose path begins with the prefix. */
export function invalidate(prefix = '') {
  for (const [path, entry] of entries) {
    if (!path.startsWith(prefix)) continue;
    entry.invalid = true;
    // the former error says nothing about the next request
    if (entry.data !== null) entry.error = null;
  }
}

/** Replaces a cached response by a newer one that a change has returned; a request under way does not bring the former back. */
export function replaceCached(path, data) {
  const now = Date.now();
  entries.set(path, { data, error: null, fetchedAt: now, updatedAt: serverNow(), usedAt: now, loading: false, invalid: false });
}

/** The oldest response in use that could not be updated: when it arrived, by the server's clock, and why; null if none. */
export function outdatedResponse() {
  const inUse = Date.now() - IN_USE_MS;
  const outdated = [...entries.values()].filter(({ data, error, usedAt, background }) => data !== null && error && !background && usedAt > inUse);
  return outdated.sort((a, b) => a.updatedAt - b.updatedAt)[0] ?? null;
}

/** Removes responses that no template has read for two minutes. */
export function evictUnused() {
  const before = Date.now() - EVICT_UNUSED_MS;
  for (const [path, entry] of entries) {
    if (entry.usedAt < before && !entry.loading) entries.delete(path);
  }
}

async function fetchEntry(path, entry) {
  running += 1;
  entry.loading = true;
  entry.invalid = false;
  try {
    entry.data = await get(path);
    entry.error = null;
    entry.updatedAt = serverNow();
  } catch (e) {
    entry.error = e;
    if (e.status === 404) entry.data = null;
  }
  entry.fetchedAt = Date.now();
  entry.loading = false;
  running -= 1;
  requestRender();
}
