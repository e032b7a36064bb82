/**
 * Acknowledging, escalating and resolving alerts. An acknowledgement is sent after a few seconds, in which it can be undone; it is
 * sent at once if the page is closed or hidden meanwhile, or the user logs out. A command that fails because the session has
 * ended is sent again after the next log-in of the same user.
 * @module
 */
import { beforeLogOut, loginRequired, mayChange, post, session } from '../api.js';
import { confirmCovered } from './alert-group.js';
import { headline } from './alert-text.js';
import { formatDuration } from '../format.js';
import { applyAlert } from '../live-state.js';
import { cachedGet, invalidate } from '../query-cache.js';
import { requestRender } from '../render.js';
import { ACK_DURATIONS, confirmed } from '../ui.js';
import { userName } from '../user-name.js';

const UNDO_MS = 5_000;
const SETTINGS_MS = 60_000;
const SHOW_ERROR_MS = 20_000;
const INTERRUPTED_KEY = 'tocsin.interrupted';

/** @typedef {{id: string, action: string, user: string, body: object}} Command what to send for an alert */
/** @type {Map<string, {sendAt: number, timer: number, command: Command}>} acknowledgements that can be undone, by alert id */
const unsent = new Map();
/** @type {Set<string>} ids of alerts with a request under way */
const sending = new Set();
/** @type {Map<string, {message: string}>} why the last action failed, by alert id */
const errors = new Map();
/** @type {Map<string, {message: string, duration: string}>} notes for acknowledgements that are not made yet, by alert id */
export const notes = new Map();
/** @type {Command[]} commands to send after the next log-in; stored, as a log-in at a provider reloads the page */
let interrupted = readInterrupted();

/** The state of the last action on an alert: `{sendAt}`, `{sending: true}`, `{error}`, or `{}` if there is none. */
export function actionState({ id }) {
  if (unsent.has(id)) return { sendAt: unsent.get(id).sendAt };
  if (sending.has(id)) return { sending: true };
  return errors.has(id) ? { error: errors.get(id).message } : {};
}

/** Whether the user can acknowledge an alert. */
export function canAcknowledge(alert) {
  return alert.state === 'firing' && !unsent.has(alert.id) && canAnswer(alert);
}

/** Whether the user can escalate an alert, or change its acknowledgement. */
export function canAnswer(alert) {
  return (alert.state === 'firing' || alert.state === 'acknowledged') && !sending.has(alert.id) && mayChange('response', alert);
}

/** Whether the user can resolve an alert. */
export function canResolve(alert) {
  return canAnswer(alert) && mayChange('resolution', alert);
}

/**
 * Acknowledges an alert when the time to undo has passed.
 * @param {object} alert
 * @param {{message?: string, duration?: string}} options a note, and how long the acknowledgement lasts, such as "2h"
 */
export async function acknowledge(alert, { message = '', duration = '' } = {}) {
  if (!canAcknowledge(alert)) return;
  const name = await userName();
  const team = name && await teamOf([alert], name);
  if (!team || !canAcknowledge(alert)) return;
  const body = { acknowledged_by: name, ack_message: message, ...team, ...(duration ? { ack_for: duration } : {}) };
  errors.delete(alert.id);
  unsent.set(alert.id, {
    sendAt: Date.now() + UNDO_MS,
    timer: setTimeout(() => sendAcknowledgement(alert.id), UNDO_MS),
    command: { id: alert.id, action: 'ack', user: name, body },
  });
  requestRender();
}

/** The keys that name the user's team in an acknowledgement; null if the user cancels. A failure to ask does not prevent it. */
export async function teamOf(alerts, name) {
  const ids = alerts.filter(({ incident }) => incident?.consequences.length).map(({ id }) => id);
  return ids.length ? import('./team-choice.js').then(({ chooseTeam }) => chooseTeam(ids, name)).catch(() => ({})) : {};
}

/**
 * The durations to offer for a new acknowledgement. The first has no value, and stands for the configured default.
 * @returns {string[][]} each as value and text
 */
export function ackDurations() {
  const usual = cachedGet('/api/v1/oncall', SETTINGS_MS).data?.ack_for_ms;
  const text = usual ? `for ${formatDuration(usual)}` : 'until resolved';
  return [['', text], ...ACK_DURATIONS.filter(([, other]) => other !== text)];
}

/**
 * Gives the acknowledgement of an alert another duration, from now on.
 * @param {{id: string}} alert
 * @param {string} duration such as "2h" or "forever"
 */
export async function changeDuration({ id }, duration) {
  const name = await userName();
  if (name) await send({ id, action: 'ack', user: name, body: { acknowledged_by: name, for: duration } });
}

/**
 * Withdraws the acknowledgement of an alert.
 * @param {{id: string}} alert
 * @param {string} message the reason; may be empty
 */
export async function withdraw({ id }, message) {
  const name = await userName();
  if (name) await send({ id, action: 'unack', user: name, body: { requested_by: name, message } });
}

/** Cancels an acknowledgement that is not sent yet. */
export function undo(id) {
  clearTimeout(unsent.get(id)?.timer);
  unsent.delete(id);
  requestRender();
}

/** Cancels the last acknowledgement that is not sent yet. */
export function undoLast() {
  const last = [...unsent.keys()].pop();
  if (last) undo(last);
}

/**
 * Adds what was typed for an acknowledgement as a note, as the alert can no longer be acknowledged.
 * @param {{id: string}} alert
 * @param {string} message
 */
export async function addAsNote({ id }, message) {
  const name = message && await userName();
  if (name && !sending.has(id)) await send({ id, action: 'notes', user: name, body: { message, created_by: name } });
}

/** Resolves an alert if the user confirms that. The server rejects it while a fresh reading supports the alert. */
export async function resolve(alert) {
  const question = alert.node ? `Resolve this alert of ${alert.node}?` : 'Resolve this alert?';
  if (!canResolve(alert) || !await confirmed(question, headline(alert), 'Resolve')) return;
  const name = await userName();
  if (!name) return;
  undo(alert.id);
  await send({ id: alert.id, action: 'resolve', user: name, body: { resolved_by: name } });
}

/**
 * Escalates an alert at once.
 * @param {object} alert
 * @param {string} to the rota or person to notify; empty for whoever is next
 */
export async function escalate({ id }, to) {
  if (sending.has(id)) return;
  const name = await userName();
  if (name) await send({ id, action: 'escalate', user: name, body: { requested_by: name, ...(to ? { to } : {}) } });
}

/** Stops recovery actions for an alert. */
export async function handsOff({ id }) {
  if (sending.has(id)) return;
  const name = await userName();
  if (name) await send({ id, action: 'hands-off', user: name, body: { requested_by: name } });
}

/** Hides the error of an alert's last action. */
export function dismissError(id) {
  errors.delete(id);
  requestRender();
}

function sendAcknowledgement(id) {
  const { timer, command } = unsent.get(id);
  clearTimeout(timer);
  unsent.delete(id);
  return send(command);
}

function showError(id, error) {
  errors.set(id, error);
  setTimeout(() => errors.get(id) === error && dismissError(id), SHOW_ERROR_MS);
}

async function send(command, repeated = false) {
  const { id, action, body } = command;
  if (loginRequired()) {
    keepInterrupted([...interrupted, command]);
    return;
  }
  sending.add(id);
  errors.delete(id);
  requestRender();
  try {
    const path = `/api/v1/alerts/${encodeURIComponent(id)}`;
    const reply = await post(`${path}/${action}`, body);
    // such a reply has a team's acknowledgement as if it were the alert's; the live stream brings the alert itself
    if (action !== 'notes' && !reply.acknowledged_for) applyAlert(reply);
    if (notes.get(id)?.message.trim() === (body.ack_message ?? body.message)) notes.delete(id);
    // the message of an acknowledgement that comes after a colleague's becomes a note
    invalidate(`${path}/notes`);
    confirmCovered(reply);
  } catch (error) {
    // without accounts, a proxy has answered, and no log-in here follows
    if (error.status === 401 && session.accounts && !repeated) {
      keepInterrupted([...interrupted, command]);
    } else {
      showError(id, error);
    }
  } finally {
    sending.delete(id);
    requestRender();
  }
}

/** Once a user is logged in, sends the interrupted commands of this user and drops those of others. */
export function sendInterrupted() {
  if (!session?.user || !interrupted.length) return;
  const own = interrupted.filter(({ user }) => user === session.user);
  keepInterrupted([]);
  own.forEach((command) => send(command, true));
}

function keepInterrupted(commands) {
  interrupted = commands;
  try {
    sessionStorage.setItem(INTERRUPTED_KEY, JSON.stringify(commands));
  } catch {
    // without storage they are kept until the page is loaded again
  }
}

function readInterrupted() {
  try {
    return JSON.parse(sessionStorage.getItem(INTERRUPTED_KEY)) ?? [];
  } catch {
    return [];
  }
}

function sendUnsent() {
  return Promise.all([...unsent.keys()].map(sendAcknowledgement));
}

// a locked phone stops timers, and a closed page has none
window.addEventListener('pagehide', sendUnsent);
beforeLogOut(sendUnsent);
document.addEventListener('visibilitychange', () => document.visibilityState === 'hidden' && sendUnsent());
