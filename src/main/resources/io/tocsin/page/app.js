/**
 * The entry point: loads the session, starts live updates, and renders the view that the URL names.
 * @module
 */
import { html, render } from './lib/lit-html.js';
import * as alertList from './alert-list/alert-list-view.js';
import * as alert from './alert/alert-view.js';
import { sendInterrupted } from './alert/alert-actions.js';
import { loadSession, loginRequired, session } from './api.js';
import { layout } from './layout.js';
import { startLiveUpdates, stopLiveUpdates } from './live-state.js';
import { loginForm, restoreView } from './login-form.js';
import { evictUnused } from './query-cache.js';
import { renderWith, requestRender } from './render.js';
import { listLink, onNavigate, route } from './router.js';
import { listenForShortcuts } from './shortcuts.js';
import './tap-guard.js';

const checks = onDemand(() => import('./nodes/checks-view.js'));
const cluster = onDemand(() => import('./nodes/cluster-view.js'));
const diagnostics = onDemand(() => import('./diagnostics/diagnostics-view.js'));
const history = onDemand(() => import('./history/history-view.js'));
const manual = onDemand(() => import('./manual/manual-view.js'));
const node = onDemand(() => import('./nodes/node-view.js'));
const nodes = onDemand(() => import('./nodes/nodes-view.js'));
const onCall = onDemand(() => import('./oncall/oncall-view.js'));
const receivers = onDemand(() => import('./receivers/receivers-view.js'));
const silences = onDemand(() => import('./silences/silences-view.js'));
const routes = onDemand(() => import('./receivers/route-test-view.js'));
const whyNot = onDemand(() => import('./rules/why-not-view.js'));
const rules = onDemand(() => import('./rules/rules-view.js'));
const ways = onDemand(() => import('./oncall/ways-view.js'));

/** The views by their name in the URL. Each module has `view()`, `title()` and `shortcuts`. */
const VIEWS = { __proto__: null, now: alertList, alert, nodes, node, cluster, checks, silences, oncall: onCall, ways, receivers, routes, rules, 'why-not': whyNot, history, diagnostics, manual };
const RENDER_INTERVAL_MS = 1_000;
const SESSION_RETRY_MS = 2_000;

const page = document.querySelector('#page');
let updating = false;
/** The route before the current one, until the view is rendered. */
let previous = null;
/** Where the user has left the alert list. */
let listPosition = { link: '', top: 0, places: [] };

/** A view whose module is loaded when it is first shown. */
function onDemand(load) {
  let text = null;
  const lazy = {
    shortcuts: {},
    title: () => 'Loading',
    view() {
      if (!text) {
        text = 'Loading…';
        load().then((module) => Object.assign(lazy, module), () => { text = 'This view could not be loaded. Reload the page.'; })
          .then(requestRender);
      }
      return html`<p class="muted">${text}</p>`;
    },
  };
  return lazy;
}

function currentView() {
  return VIEWS[route.view] ?? alertList;
}

/** Starts live updates once the user may see alerts, and stops them after the logout. */
function updateWhileLoggedIn() {
  const allowed = session !== null && !loginRequired();
  if (allowed !== updating) {
    updating = allowed;
    if (allowed) startLiveUpdates();
    else stopLiveUpdates();
  }
}

function renderPage() {
  updateWhileLoggedIn();
  sendInterrupted();
  const view = currentView();
  render(loginRequired() ? loginForm() : layout(session === null ? html`` : view.view()), page);
  if (previous) focusView();
  page.querySelectorAll('virtual-list').forEach((list) => list.renderRows());
  const title = `${loginRequired() ? 'Log in' : view.title()} · Tocsin`;
  if (document.title !== title) document.title = title;
}

/** Focuses a new view. The alert list continues where the user has left it, at the alert that was open if it is still there. */
function focusView() {
  const opened = previous.view === 'alert' && route.view === 'now' ? previous.id : null;
  previous = null;
  const list = page.querySelector('virtual-list');
  const returns = opened !== null && listLink === listPosition.link;
  window.scrollTo({ top: returns ? listPosition.top : 0, behavior: 'instant' });
  if (returns) list?.restore(listPosition.places);
  const focused = (!returns || list?.shows(opened)) && list?.focusRow(opened);
  if (!focused) page.querySelector('#main').focus({ preventScroll: true });
}

async function start() {
  try {
    await loadSession();
  } catch {
    setTimeout(start, SESSION_RETRY_MS);
  }
}

renderWith(renderPage);
onNavigate((before) => {
  if (before.view === 'now') {
    listPosition = { link: listLink, top: window.scrollY, places: page.querySelector('virtual-list')?.places ?? [] };
  }
  previous = before;
});
restoreView();
listenForShortcuts(() => currentView().shortcuts);
setInterval(() => {
  evictUnused();
  requestRender();
}, RENDER_INTERVAL_MS);
document.addEventListener('visibilitychange', requestRender);
// on a device with push notifications, this module watches who logs in
navigator.serviceWorker?.getRegistration().then((worker) => worker && import('./oncall/push-devices.js')).catch(() => {});
requestRender();
start();
