/**
 * The current view, its item and its filters, as the URL fragment has them: "#/now?severity=critical&q=n3",
 * "#/alert/0123456789ab-1". A reload or a shared link shows the same.
 * @module
 */
import { requestRender } from './render.js';

/** The parsed URL fragment: `{view, id, query}`. */
export let route;

/** The URL fragment of the alert list as it was last shown, with its filters. */
export let listLink = '#/now';

readFragment();

function readFragment() {
  route = parseFragment();
  if (route.view === 'now') listLink = linkTo('now', '', Object.fromEntries(route.query));
}

function parseFragment() {
  const text = location.hash.replace(/^#\/?/, '');
  const cut = text.indexOf('?');
  const path = cut < 0 ? text : text.slice(0, cut);
  const [view, ...rest] = path.split('/');
  const id = decode(rest.join('/'));
  const query = new URLSearchParams(cut < 0 ? '' : text.slice(cut + 1));
  // links of earlier releases
  if (view === 'jobs') return { view: 'checks', id, query };
  if (view === 'cluster' && id && query.get('node')) return { view: 'node', id: query.get('node'), query: new URLSearchParams({ cluster: id }) };
  // notifications link to "#/alerts/ID"
  return { view: view === 'alerts' ? (rest.length ? 'alert' : 'now') : view || 'now', id, query };
}

function decode(text) {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}

/** The URL fragment of a view; empty query values are left out. */
export function linkTo(view, id = '', query = {}) {
  const filled = Object.entries(query).filter(([, value]) => value !== '' && value !== null && value !== undefined);
  const tail = new URLSearchParams(filled).toString();
  return `#/${view}${id ? `/${encodeURIComponent(id)}` : ''}${tail ? `?${tail}` : ''}`;
}

/** Opens a view. */
export function navigate(view, id, query) {
  location.hash = linkTo(view, id, query);
}

/** Changes query values of the current view, without an entry in the browser's history. */
export function updateQuery(changes) {
  const query = Object.fromEntries(route.query);
  window.history.replaceState(null, '', linkTo(route.view, route.id, { ...query, ...changes }));
  readFragment();
  requestRender();
}

/** Calls back with the previous route whenever another view or item opens. */
export function onNavigate(callback) {
  window.addEventListener('hashchange', () => {
    const before = route;
    readFragment();
    if (before.view !== route.view || before.id !== route.id) {
      callback(before);
    }
    requestRender();
  });
}
