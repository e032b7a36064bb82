/**
 * HTTP client of the API, and the login session. Every failure is an {@link ApiError}.
 * @module
 */
import { requestRender } from './render.js';
import { syncServerClock } from './server-clock.js';

const TIMEOUT_MS = 20_000;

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

/** Loads the session. A server without accounts gives everyone the admin role. */
export async function loadSession() {
  try {
    session = await get('/api/v1/session');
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
  await send('DELETE', '/api/v1/session');
  session = { user: null, role: null, accounts: true, csrf: null };
  requestRender();
}

/** Sends a GET request and returns the JSON body. */
export function get(path, timeoutMs = TIMEOUT_MS) {
  return send('GET', path, undefined, false, timeoutMs);
}

/** Sends a POST request, which completes even if the page is closed meanwhile. */
export function post(path, body) {
  return send('POST', path, body);
}

/** Sends a DELETE request and returns the JSON body. */
export function del(path) {
  return send('DELETE', path);
}

/** The URL of an API path relative to the page, which a proxy may serve below any path. */
export function relative(path) {
  return path.slice(1);
}

async function send(method, path, body, repeated = false, timeoutMs = TIMEOUT_MS) {
  const sentIn = session;
  const headers = { Accept: 'application/json' };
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
    if (session.user === sentIn.user && session.csrf !== sentIn.csrf) return send(method, path, body, true);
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
