/**
 * The parts around every view: the header with navigation and connection status, the connection banner, the footer.
 * @module
 */
import { html, nothing } from './lib/lit-html.js';
import { canRespond, logOut, session } from './api.js';
import { capitalize, formatDuration, formatTime } from './format.js';
import { icon, LOGO } from './icons.js';
import { live, reconnectNow } from './live-state.js';
import { outdatedResponse } from './query-cache.js';
import { requestRender } from './render.js';
import { route } from './router.js';
import { serverNow } from './server-clock.js';
import { showShortcuts } from './shortcuts.js';
import { promptForName, savedName } from './user-name.js';

const NAVIGATION = [['now', 'Alerts'], ['nodes', 'Nodes'], ['checks', 'Checks'], ['silences', 'Silences'], ['oncall', 'On call'], ['history', 'History'], ['receivers', 'Receivers'], ['rules', 'Rules'], ['diagnostics', 'Diagnostics']];
/** The page of the manual that explains each view. The first screen opens the table of contents, which begins with the handbook. */
const MANUAL_PAGES = {
  __proto__: null,
  now: 'README',
  alert: 'reference/web-ui?section=views',
  nodes: 'reference/web-ui?section=nodes-and-checks',
  node: 'reference/web-ui?section=nodes-and-checks',
  cluster: 'reference/web-ui?section=nodes-and-checks',
  checks: 'reference/web-ui?section=nodes-and-checks',
  silences: 'guides/silence',
  oncall: 'guides/on-call',
  ways: 'guides/contact-methods',
  receivers: 'notifications',
  routes: 'reference/routing?section=test-who-would-be-notified',
  rules: 'rules',
  'why-not': 'guides/rule-does-not-fire',
  history: 'guides/history',
  diagnostics: 'reference/web-ui?section=views',
  manual: 'README',
};
/** On a phone so many views stay in the header, and the others are in its menu; base.css has the same number. */
const PHONE_TABS = 3;
/** A stream that is silent for longer counts as disconnected. */
const SILENCE_MS = 20_000;
/** The banner waits this long, as most connections are back by then. */
const BANNER_DELAY_MS = 2_500;

let menuOpen = false;
let disconnectedAt = 0;
/** The last log-out that failed: why, and the token of its session, as the next one may be another user's. */
let failedLogOut = null;

const version = document.querySelector('meta[name="tocsin-version"]')?.content ?? '';

/** The whole page around a view. */
export function layout(view) {
  return html`${header()}${banner()}${stillLoggedIn()}<main id="main" tabindex="-1">${readOnlyNote()}${view}</main>
    <footer class="footer"><span>Tocsin ${version} · Time zone: ${Intl.DateTimeFormat().resolvedOptions().timeZone}</span>
      <time datetime=${new Date(serverNow()).toISOString()}>${new Date(serverNow()).toLocaleTimeString('en-GB')}</time></footer>`;
}

function header() {
  const status = connectionStatus();
  const current = { alert: 'now', node: 'nodes', cluster: 'nodes', ways: 'oncall', routes: 'rules', 'why-not': 'rules' }[route.view] ?? route.view;
  const inMenu = NAVIGATION.slice(PHONE_TABS).some(([view]) => view === current);
  return html`<header class="header ${menuOpen ? 'open' : ''}" @keydown=${closeOnEscape}>
    <a class="skip-link" href="#main" @click=${skipToContent}>Skip to content</a>
    <a class="brand" href="#/now" aria-label="Tocsin">${LOGO}<span>Tocsin</span></a>
    <button class="button text menu-button ${inMenu ? 'current' : ''}" aria-expanded=${menuOpen} aria-controls="views" @click=${() => showMenu(!menuOpen)}>Menu</button>
    <nav id="views" aria-label="Views" @click=${() => showMenu(false)}>${NAVIGATION.map(([view, text]) => html`
      <a href="#/${view}" aria-current=${view === current ? 'page' : nothing}>${text}</a>`)}</nav>
    <div class="header-end">
      <span class="connection ${status.ok ? 'tone-ok' : 'tone-crit'}" role="status">${icon(status.icon)}<span>${status.text}</span></span>
      ${user()}
      <a class="button text" href="#/manual/${MANUAL_PAGES[route.view] ?? MANUAL_PAGES.now}" title="Read and search the manual" @click=${() => showMenu(false)}>Help</a>
      <button class="button text help" aria-label="Keyboard shortcuts" title="Keyboard shortcuts (?)" @click=${showShortcuts}>?</button>
    </div>
  </header>`;
}

function showMenu(open) {
  menuOpen = open;
  requestRender();
}

function closeOnEscape(event) {
  if (event.key !== 'Escape' || !menuOpen) return;
  event.stopPropagation();
  showMenu(false);
  event.currentTarget.querySelector('.menu-button').focus();
}

/** How the page is connected, as `{text, icon, ok}`. Unless it is ok, nothing that the page shows is known to be current. */
export function connectionStatus() {
  const { connection, error } = live;
  if (connection === 'live' && error) return { text: 'Incomplete', icon: 'failed', ok: false };
  if (connection === 'live' && Date.now() - live.updatedAt < SILENCE_MS) return { text: 'Live', icon: 'dot', ok: true };
  if (connection === 'polling' && !error) return { text: 'Polling every 5 s', icon: 'dot', ok: true };
  if (connection === 'connecting') return { text: 'Connecting…', icon: 'pending', ok: true };
  return { text: 'Disconnected', icon: 'failed', ok: false };
}

function user() {
  if (session?.user) {
    return html`<span class="user">${session.user}</span>
      <button class="button text" @click=${endSession}>Log out</button>`;
  }
  const name = savedName();
  return name ? html`<button class="button text user" title="Change name" @click=${promptForName}>${name}</button>` : nothing;
}

async function endSession() {
  failedLogOut = null;
  menuOpen = false;
  try {
    await logOut();
  } catch (error) {
    failedLogOut = { message: error.message, csrf: session.csrf };
  }
  requestRender();
}

/** Says that something in the view could not be updated, although the server can be reached. */
function outdatedNote() {
  const outdated = outdatedResponse();
  return outdated ? html`<div class="banner" role="status">${icon('unhealthy')}
    <p><b>Part of this page is from ${formatTime(outdated.updatedAt, serverNow())}.</b> It could not be updated: ${outdated.error.message}.</p></div>` : nothing;
}

/** Warns that a log-out has failed: the computer may be a shared one. */
function stillLoggedIn() {
  return failedLogOut && failedLogOut.csrf === session?.csrf ? html`<div class="banner" role="alert">${icon('unhealthy')}
    <p><b>You are still logged in.</b> ${capitalize(failedLogOut.message)}.</p>
    <button class="button" @click=${endSession}>Log out</button></div>` : nothing;
}

/** Says why a viewer finds no buttons. */
function readOnlyNote() {
  return session && !canRespond() ? html`<p class="small read-only"><b>Read-only.</b> To respond or to silence, you need the role responder.</p>` : nothing;
}

function skipToContent(event) {
  event.preventDefault();
  document.querySelector('#main').focus();
}

/** Warns that the data may be outdated or incomplete. */
function banner() {
  if (connectionStatus().ok) {
    disconnectedAt = 0;
    return outdatedNote();
  }
  disconnectedAt ||= Date.now();
  if (Date.now() - disconnectedAt < BANNER_DELAY_MS) return nothing;
  const connected = live.connection === 'live' && live.error;
  const title = connected ? 'Some alerts could not be loaded.' : 'No connection to the server.';
  const age = live.updatedAt && live.connection !== 'live' ? `Last update ${formatDuration(Date.now() - live.updatedAt)} ago. ` : '';
  const retry = live.retryAt > Date.now() ? `Retrying in ${formatDuration(live.retryAt - Date.now() + 999)}.` : 'Retrying…';
  return html`<div class="banner" role="alert">${icon('unhealthy')}
    <p><b>${title}</b> ${live.error ? `${capitalize(live.error)}. ` : ''}<span aria-live="off">${age}${retry}</span></p>
    <button class="button" @click=${reconnectNow}>Retry now</button></div>`;
}
