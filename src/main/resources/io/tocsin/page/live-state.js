/**
 * The open alerts and the clusters: loaded once, then kept up to date by the event stream, or by polling if the server
 * offers no stream. The highest revision of an alert wins, so responses may arrive in any order.
 * @module
 */
import { SEVERITIES } from './alert-list/alert-filter.js';
import { get, loadSession, relative } from './api.js';
import { EventStream } from './event-stream.js';
import { invalidate } from './query-cache.js';
import { requestRender } from './render.js';

const STREAM_URL = relative('/api/v1/stream?topics=alerts,clusters');
const POLL_MS = 5_000;
/** A hidden tab closes its stream after this time: browsers open only six connections to a host, for all tabs together. */
const HIDDEN_MS = 10_000;
const POLL_HIDDEN_MS = 30_000;
const FIRST_PAGE_SIZE = 200;
const PAGE_SIZE = 1000;
const OPEN_STATES = 'pending,firing,acknowledged';
const MAX_RESOLVED = 500;

export const live = {
  /** @type {Map<string, object>} open alerts by id */
  alerts: new Map(),
  /** @type {Map<string, object>} alerts that were resolved while the page is open, by id */
  resolved: new Map(),
  /** @type {Map<string, object>} clusters by name */
  clusters: new Map(),
  /** alert counts sent by the server; null until then */
  counts: null,
  /** increases with every change of an alert */
  version: 0,
  /** whether the first alerts are loaded, or there are none */
  ready: false,
  /** whether all open alerts are loaded */
  complete: false,
  /** @type {'connecting'|'live'|'polling'|'lost'} */
  connection: 'connecting',
  /** when data last arrived, and when the next attempt to connect is */
  updatedAt: 0,
  retryAt: 0,
  /** why loading failed; null if it did not */
  error: null,
};

let stream = null;
let retryTimer = 0;
let hiddenTimer = 0;
/** Whether the tab polls because it is hidden. */
let pollsHidden = false;
/** The number of the latest attempt to connect. Asynchronous work of an earlier attempt compares it, and stops. */
let attempt = 0;
let currentLoad = null;

/** Applies an alert unless a newer revision is known; returns whether it is a new revision. */
export function applyAlert(alert) {
  const known = live.alerts.get(alert.id) ?? live.resolved.get(alert.id);
  if (known && known.revision > alert.revision) return false;
  live.alerts.delete(alert.id);
  live.resolved.delete(alert.id);
  if (alert.state === 'resolved') {
    live.resolved.set(alert.id, alert);
    if (live.resolved.size > MAX_RESOLVED) live.resolved.delete(live.resolved.keys().next().value);
  } else {
    live.alerts.set(alert.id, alert);
  }
  const changed = !known || known.revision < alert.revision;
  if (changed) invalidate(`/api/v1/alerts/${alert.id}/`);
  live.version += 1;
  requestRender();
  return changed;
}

/** Applies what an open alert says at present. Its severity changes only with a new revision. */
function applyFigures(figures) {
  const known = live.alerts.get(figures.id);
  if (known?.severity !== figures.severity) return;
  live.alerts.set(figures.id, { ...known, ...figures });
  live.version += 1;
}

/** Connects to the server and loads everything. */
export function startLiveUpdates() {
  stopLiveUpdates();
  live.connection = 'connecting';
  connect();
}

/** Disconnects and clears all data. */
export function stopLiveUpdates() {
  stream?.close();
  stream = null;
  attempt += 1;
  pollsHidden = false;
  clearTimeout(retryTimer);
  clearTimeout(hiddenTimer);
  currentLoad = null;
  Object.assign(live, { ready: false, complete: false, counts: null, error: null });
  live.alerts.clear();
  live.resolved.clear();
  live.clusters.clear();
  live.version += 1;
}

/** Reconnects at once. */
export function reconnectNow() {
  clearTimeout(retryTimer);
  stream?.close();
  connect();
}

function connect() {
  attempt += 1;
  pollsHidden = isHidden();
  if (pollsHidden) poll();
  else stream = new EventStream(STREAM_URL, { onOpen, onData, onEvent, onLost, onRejected }, stream?.lastId);
}

function isHidden() {
  return document.visibilityState === 'hidden';
}

function onVisibilityChange() {
  clearTimeout(hiddenTimer);
  if (isHidden() && stream) {
    hiddenTimer = setTimeout(closeHidden, HIDDEN_MS);
  } else if (!isHidden() && pollsHidden) {
    live.connection = 'connecting';
    reconnectNow();
  }
}

/** Closes the stream of a hidden tab, which polls from now on so that its title stays current. */
function closeHidden() {
  stream.close();
  attempt += 1;
  pollsHidden = true;
  if (live.connection === 'live') live.connection = 'polling';
  retryLater(connect, POLL_HIDDEN_MS);
}

function onOpen(resumed) {
  live.connection = 'live';
  live.error = null;
  onData();
  if (!resumed || !live.complete) loadAll();
  // the stream has alerts and clusters only; other responses may have changed meanwhile
  invalidate();
  requestRender();
}

function onData() {
  live.updatedAt = Date.now();
}

function onEvent(name, data) {
  const value = data ? JSON.parse(data) : null;
  if (name === 'alert') {
    if (applyAlert(value)) currentLoad?.streamed.set(value.id, value.revision);
  } else if (name === 'figures') {
    value.forEach(applyFigures);
  } else if (name === 'cluster') {
    live.clusters.set(value.cluster, value);
    currentLoad?.clusters.set(value.cluster, value);
  } else if (name === 'tally') {
    live.counts = value;
  } else if (name === 'reset') {
    loadAll();
    invalidate();
  }
  requestRender();
}

function onLost(retryAt) {
  live.connection = 'lost';
  live.retryAt = retryAt;
  if (!live.ready) loadAll();
  requestRender();
}

function onRejected(status) {
  if (status === 404 || status === 503) {
    live.connection = 'polling';
    poll();
  } else {
    live.connection = 'lost';
    live.error = 'you are logged out, or your role may not view alerts';
    if (status === 401) checkSession();
    // a proxy may have refused it, for example while its own log-in had ended
    else retryLater(connect);
  }
  requestRender();
}

/** Shows the login form if the session has ended; otherwise reconnects. */
async function checkSession() {
  const before = attempt;
  await loadSession().catch(() => {});
  if (attempt === before) retryLater(connect);
}

async function poll() {
  const before = attempt;
  await loadAll();
  if (attempt !== before) return;
  live.connection = live.error ? 'lost' : 'polling';
  if (!live.error) onData();
  // the server may offer a stream by then
  retryLater(connect, pollsHidden ? POLL_HIDDEN_MS : POLL_MS);
  requestRender();
}

function retryLater(action, delay = POLL_MS) {
  clearTimeout(retryTimer);
  live.retryAt = Date.now() + delay;
  retryTimer = setTimeout(action, delay);
}

/** Loads clusters and open alerts, critical ones first so that they show while the rest loads. */
async function loadAll() {
  const load = { loaded: new Set(), streamed: new Map(), clusters: new Map() };
  currentLoad = load;
  try {
    const clusters = get('/api/v1/clusters');
    // awaited below; a failure of the alerts is reported first
    clusters.catch(() => {});
    for (const severity of SEVERITIES) {
      await loadAlerts(severity, load);
      if (currentLoad !== load) return;
    }
    const listed = await clusters;
    if (currentLoad !== load) return;
    // what the stream has sent since the request is newer
    live.clusters = new Map([...listed.map((cluster) => [cluster.cluster, cluster]), ...load.clusters]);
    for (const id of live.alerts.keys()) {
      if (!load.loaded.has(id) && !load.streamed.has(id)) live.alerts.delete(id);
    }
    live.ready = true;
    live.complete = true;
    live.error = null;
  } catch (e) {
    if (currentLoad === load) {
      live.error = e.message;
      live.complete = false;
      // without a stream, the next attempt to connect loads again
      if (live.connection === 'live') retryLater(loadAll);
    }
  } finally {
    if (currentLoad === load) currentLoad = null;
    live.version += 1;
    requestRender();
  }
}

async function loadAlerts(severity, load) {
  let cursor = null;
  let limit = FIRST_PAGE_SIZE;
  do {
    const tail = cursor ? `&cursor=${encodeURIComponent(cursor)}` : '';
    const page = await get(`/api/v1/alerts?state=${OPEN_STATES}&severity=${severity}&limit=${limit}${tail}`);
    if (currentLoad !== load) return;
    for (const alert of page.alerts) {
      load.loaded.add(alert.id);
      // the alert may be resolved and forgotten by now
      if (!(load.streamed.get(alert.id) > alert.revision)) applyAlert(alert);
    }
    live.ready ||= page.alerts.length > 0;
    cursor = page.next_cursor;
    limit = PAGE_SIZE;
  } while (cursor);
}

document.addEventListener('visibilitychange', onVisibilityChange);
