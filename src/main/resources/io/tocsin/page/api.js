/**
 * HTTP client of the API, and the login session. Every failure is an {@link ApiError}.
 * @module
 */
import { renderWith, requestRender } from './render.js';
import { syncServerClock } from './server-clock.js';

const TIMEOUT_MS = 20_000;
const LOGGED_IN_KEY = 'tocsin.loggedIn';

/** A request that failed or was rejected. */
class ApiError extends Error {
  /**
   * @param {number} status HTTP status; 0 without a response
   * @param {string} message the server's reason
   */
  constructor(status, message) {
    super(message);
    this.status = status;
  }
}

/** The current session: `{user, role, accounts, csrf, matchers}`; null until it is loaded. */
export let session = null;

/** The user for whom the page was loaded, also if that session has ended. */
let lastUser = null;

const ROLES = ['viewer', 'responder', 'admin'];

/** Whether the user may acknowledge and resolve alerts. */
export function canRespond() {
  return session !== null && ROLES.indexOf(session.role) >= ROLES.indexOf('responder');
}

/** The module that applies the matchers of an account, once one has logged in. */
let scope = null;

/** Whether the user may respond, and the account's matchers allow a thing of a kind: `alert`, `resolution`, `response`, `node` or `silence`. */
export function mayChange(kind, thing) {
  return canRespond() && (!session.matchers || !scope || scope[kind](session, thing));
}

/** Whether the user may change how the appliance works, such as sending test messages. */
export function canAdminister() {
  return session?.role === 'admin';
}

/** Whether the user has to log in before anything is shown. */
export function loginRequired() {
  return session !== null && session.accounts && !session.user;
}

/** Whether somebody has logged in in this tab and has not logged out, so that the log-in form returns only because the session has ended. */
export function wasLoggedIn() {
  try {
    return sessionStorage.getItem(LOGGED_IN_KEY) === 'true';
  } catch {
    return false;
  }
}

function rememberLogIn(loggedIn) {
  try {
    sessionStorage.setItem(LOGGED_IN_KEY, loggedIn);
  } catch {
    // without storage the form gives no reason
  }
}

/** Loads the session. A server without accounts gives everyone the admin role. */
export async function loadSession() {
  try {
    const loaded = await get('/api/v1/session');
    if (lastUser && loaded.user && loaded.user !== lastUser) await startAfresh();
    lastUser ??= loaded.user;
    session = loaded;
    if (session.user) rememberLogIn(true);
    if (session.matchers) scope = await import('./account-scope.js').catch(() => null);
  } catch (e) {
    if (e.status === 404) {
      session = { user: null, role: 'admin', accounts: false, csrf: null };
    } else if (e.status === 401) {
      session = { user: null, role: null, accounts: true, csrf: null };
    } else {
      throw e;
    }
  }
  requestRender();
}

/** Loads the page again, so that no draft, selection or response of one user stays for the next. It never returns. */
function startAfresh() {
  renderWith(() => {});
  document.body.replaceChildren();
  location.reload();
  return new Promise(() => {});
}

/** Logs in; throws an {@link ApiError} if the credentials are wrong. */
export async function logIn(user, password) {
  await send('POST', '/api/v1/session', { user, password });
  await loadSession();
}

let finishBeforeLogOut = () => {};

/** Sets the function that runs before each log-out, while the session is still valid. */
export function beforeLogOut(finish) {
  finishBeforeLogOut = finish;
}

/** Logs out. */
export async function logOut() {
  await finishBeforeLogOut();
  await send('DELETE', '/api/v1/session').catch((error) => {
    // a session that had already ended is no failure
    if (error.status !== 401) throw error;
  });
  rememberLogIn(false);
  await startAfresh();
}

/** Sends a GET request and returns the JSON body. */
export function get(path, timeoutMs = TIMEOUT_MS) {
  return send('GET', path, undefined, { timeoutMs });
}

/** @type {Map<string, string>} the idempotency key of each POST request that may have taken effect without a reply, by path and body */
const inDoubt = new Map();

/** Sends a POST request, which completes even if the page is closed meanwhile. To send it again after a lost reply has no second effect. */
export async function post(path, body) {
  const request = JSON.stringify([path, body]);
  const key = inDoubt.get(request) ?? crypto.getRandomValues(new Uint32Array(4)).join('-');
  inDoubt.set(request, key);
  try {
    const reply = await send('POST', path, body, { headers: { 'Idempotency-Key': key } });
    inDoubt.delete(request);
    return reply;
  } catch (error) {
    if (error.status >= 400 && error.status < 500) inDoubt.delete(request);
    throw error;
  }
}

/** Sends a DELETE request and returns the JSON body. */
export function del(path) {
  // it may end what such a request has created, which can then be created anew
  inDoubt.clear();
  return send('DELETE', path);
}

/** The URL of an API path relative to the page, which a proxy may serve below any path. */
export function relative(path) {
  return path.slice(1);
}

async function send(method, path, body, { repeated = false, timeoutMs = TIMEOUT_MS, headers: own = {} } = {}) {
  const sentIn = session;
  const headers = { Accept: 'application/json', ...own };
  if (body !== undefined) headers['Content-Type'] = 'application/json';
  if (method !== 'GET' && sentIn?.csrf) headers['X-CSRF-Token'] = sentIn.csrf;
  let response;
  let text;
  try {
    response = await fetch(relative(path), {
      method,
      headers,
      body: body === undefined ? undefined : JSON.stringify(body),
      keepalive: method === 'POST',
      signal: AbortSignal.timeout(timeoutMs),
    });
    // the body may take long to arrive
    syncServerClock(response.headers.get('Date'));
    text = await response.text();
  } catch {
    throw new ApiError(0, 'the server is not responding');
  }
  if (response.ok) {
    return text ? JSON.parse(text) : null;
  }
  if (response.status === 401 && session?.user) {
    session = { ...session, user: null, role: null, accounts: true };
    loadSession().catch(requestRender);
    requestRender();
  }
  if (response.status === 403 && method !== 'GET' && sentIn?.csrf && !repeated) {
    // a log-in in another tab has replaced the session, and with it the token
    await loadSession().catch(() => {});
    if (session.user === sentIn.user && session.csrf !== sentIn.csrf) return send(method, path, body, { repeated: true, headers: own });
  }
  throw new ApiError(response.status, errorMessage(text) ?? `the server returned HTTP ${response.status}`);
}

function errorMessage(text) {
  try {
    return JSON.parse(text).error;
  } catch {
    return null;
  }
}
