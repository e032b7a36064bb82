/**
 * The login form, shown instead of any view until the user is logged in.
 * @module
 */
import { html, nothing } from './lib/lit-html.js';
import { logIn, wasLoggedIn } from './api.js';
import { capitalize } from './format.js';
import { LOGO } from './icons.js';
import { cachedGet } from './query-cache.js';
import { requestRender } from './render.js';
import { loadingText } from './ui.js';

const VIEW_KEY = 'tocsin.view';
const REFRESH_MS = 5_000;

let error = '';

/** The form. */
export function loginForm() {
  return html`<main id="main" class="login"><form class="panel" @submit=${submit}>
    <h1>${LOGO}Tocsin</h1>
    ${wasLoggedIn() ? html`<p role="status">Your session has ended. Log in again, and ask an admin if that no longer works.</p>` : nothing}
    ${waysToLogIn()}
  </form></main>`;
}

/** What the server offers. */
function waysToLogIn() {
  const response = cachedGet('/api/v1/login', REFRESH_MS);
  // a proxy may refuse the request although the server answers it to everyone
  const refused = [401, 403, 404].includes(response.error?.status);
  const ways = response.data ?? (refused ? { password: true, oidc: null } : null);
  if (!ways) return html`<p class="muted">${loadingText(response)}</p>`;
  const { password, oidc } = ways;
  if (!password && !oidc) {
    return html`<p>This server accepts tokens only. To log in here, set <code>accounts.users_file</code> or <code>accounts.oidc</code> in the configuration.</p>`;
  }
  return html`${password ? passwordFields() : null}
    ${oidc ? html`<a class="button ${password ? '' : 'primary'}" href="login/oidc" @click=${keepView}>Log in with ${oidc.label}</a>` : null}`;
}

/** Remembers the view while the browser is at the provider. */
function keepView() {
  try {
    sessionStorage.setItem(VIEW_KEY, location.hash);
  } catch {
    // without storage the log-in leads to the list of alerts
  }
}

/** Opens the view from which the user went to log in; call it before the first view is shown. */
export function restoreView() {
  try {
    const view = sessionStorage.getItem(VIEW_KEY);
    sessionStorage.removeItem(VIEW_KEY);
    if (view && !location.hash) location.hash = view;
  } catch {
    // nothing was kept
  }
}

function passwordFields() {
  return html`<label class="field">User name<input name="user" autocomplete="username" autocapitalize="none" autocorrect="off" spellcheck="false" required autofocus></label>
    <label class="field">Password<input name="password" type="password" autocomplete="current-password" required></label>
    <p class="error" role="alert">${capitalize(error)}</p>
    <button class="button primary" type="submit">Log in</button>`;
}

async function submit(event) {
  event.preventDefault();
  const form = new FormData(event.target);
  error = '';
  try {
    await logIn(form.get('user'), form.get('password'));
  } catch (e) {
    error = e.message;
    event.target.querySelector('[name=password]').select();
  }
  requestRender();
}
