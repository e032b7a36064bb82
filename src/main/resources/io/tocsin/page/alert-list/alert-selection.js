/**
 * Acting on several alerts: the selection, the dialog that counts them, and the result. A command names the alerts that the
 * dialog has counted by their ids, so it never reaches one that fired later.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { ackDurations, canAcknowledge, canResolve, teamOf } from '../alert/alert-actions.js';
import { coverage, coveredText } from '../alert/alert-group.js';
import { countAlerts, isSilenced, SEVERITIES } from './alert-filter.js';
import { canRespond, mayChange, post } from '../api.js';
import { capitalize, formatCount, formatTime, inLocalTime, pluralize } from '../format.js';
import { live } from '../live-state.js';
import { invalidate } from '../query-cache.js';
import { requestRender } from '../render.js';
import { serverNow } from '../server-clock.js';
import { DURATIONS, endSilence } from '../silences/silence-actions.js';
import { dialogButtons, showDialog } from '../ui.js';
import { userName } from '../user-name.js';

/** The server takes this many ids in one request. */
const IDS_PER_REQUEST = 1000;
const NAMED_GROUPS = 3;

/** For each action: its words, the alerts that it applies to, what is said of the others, the dialog's fields, the request. */
const ACTIONS = {
  ack: {
    verb: 'Acknowledge', past: 'Acknowledged', applies: canAcknowledge, others: 'not firing',
    effect: 'Their escalation stops.', get durations() { return ackDurations(); }, duration: '',
    body: (name, note, duration) => ({ acknowledged_by: name, ack_message: note, ack_for: duration || null }),
  },
  silence: {
    verb: 'Silence', past: 'Silenced', applies: (alert) => !isSilenced(alert) && mayChange('alert', alert), others: 'silenced already',
    effect: 'Receivers are not notified of them. Later alerts are not silenced, nor is a rise in severity.', durations: DURATIONS, duration: '2h',
    body: (name, note, duration) => ({ created_by: name, comment: note, for: duration }),
  },
  resolve: {
    verb: 'Resolve', past: 'Resolved', applies: canResolve, others: 'pending',
    effect: 'An alert that a fresh reading supports stays open.',
    body: (name) => ({ resolved_by: name }),
  },
};

/** @type {Set<string>} ids of the selected alerts, some of which may have resolved since */
const selected = new Set();
/** The alert that was selected last, where a range begins. */
let anchor = null;
/** @type {{action: object, done: number, failed: {alert_id: string, error: string}[], silences: object[], covers: object[], sending: boolean}|null} */
let outcome = null;
/** @type {?{action: object, form: FormData}} what was entered for an action that has failed, for the next try */
let entered = null;

/** Whether an open alert is selected. */
export function hasSelection() {
  return openAlerts([...selected]).length > 0;
}

/** Selects nothing, and hides the result of the last action unless it is under way. */
export function clearSelection() {
  selected.clear();
  anchor = null;
  if (!outcome?.sending) outcome = null;
  requestRender();
}

function select(ids, on) {
  ids.forEach((id) => (on ? selected.add(id) : selected.delete(id)));
  if (!outcome?.sending) outcome = null;
  requestRender();
}

/**
 * Selects an alert or takes it out of the selection.
 * @param {string} id
 * @param {string[]} order ids of a list, to do the same to all from the alert that was toggled before; empty for this one alone
 */
export function toggle(id, order = []) {
  if (!canRespond()) return;
  const ends = [order.indexOf(anchor), order.indexOf(id)].sort((a, b) => a - b);
  select(ends[0] < 0 ? [id] : order.slice(ends[0], ends[1] + 1), !selected.has(id));
  anchor = id;
}

/** The check box for the alerts that have these ids now. Without `onClick`, it selects all of them, or none if all are. */
export function checkBox(label, ids, onClick = null) {
  if (!canRespond()) return html`<span class="check"></span>`;
  const count = selected.size && ids.filter((id) => selected.has(id)).length;
  const all = count > 0 && count === ids.length;
  const click = (event) => (onClick ? onClick(event) : select(ids, !all));
  return html`<label class="check"><input type="checkbox" aria-label=${label} ?disabled=${!ids.length}
    .checked=${all} .indeterminate=${count > 0 && !all} @click=${click}></label>`;
}

/** The buttons that act on the alerts with these ids. */
export function bulkButtons(ids, style = '') {
  if (!canRespond()) return nothing;
  const open = openAlerts(ids);
  return html`<span class="actions">${Object.entries(ACTIONS).map(([name, action]) => html`<button class="button ${style}"
    data-bulk=${name} ?disabled=${outcome?.sending || !open.some(action.applies)} @click=${() => act(name, ids)}>${action.verb}</button>`)}</span>`;
}

/** Acts on the selected alerts; returns false if there are none. */
export function actOnSelection(name) {
  const any = hasSelection();
  if (any) act(name, [...selected]);
  return any;
}

function openAlerts(ids) {
  return ids.map((id) => live.alerts.get(id)).filter(Boolean);
}

async function act(name, ids) {
  const action = ACTIONS[name];
  const open = openAlerts(ids);
  const alerts = open.filter(action.applies);
  if (!alerts.length || outcome?.sending) return;
  const own = open.filter((alert) => mayChange(name === 'ack' ? 'response' : 'alert', alert)).length;
  const leftOut = [[ids.length - open.length, 'resolved'], [open.length - own, 'of other teams'], [own - alerts.length, action.others]];
  const form = await confirm(action, alerts, leftOut);
  const user = form && await userName();
  const team = user && (name === 'ack' ? await teamOf(alerts, user) : {});
  if (!team) return;
  await send(name, alerts.map(({ id }) => id), { ...action.body(user, form.get('note')?.trim(), form.get('duration')), ...team });
  entered = outcome.failed.some(({ alert_id: id }) => live.alerts.has(id)) ? { action, form } : null;
  // what is left to do stays selected
  selected.clear();
  outcome.failed.forEach(({ alert_id: id }) => selected.add(id));
}

function confirm(action, alerts, leftOut) {
  const title = `${action.verb} ${pluralize(alerts.length, 'alert')}`;
  const counts = countAlerts(alerts);
  const nodes = [...new Set(alerts.map(({ node }) => node).filter(Boolean))];
  const others = counted(leftOut);
  const before = entered?.action === action ? entered.form : null;
  return showDialog(`${title}?`, html`
    <p>${counted([...SEVERITIES, 'pending'].map((word) => [counts[word], word]))}${
    nodes.length ? ` on ${nodes.length > 1 ? pluralize(nodes.length, 'node') : nodes[0]}` : ''}. ${action.effect}</p>
    ${action === ACTIONS.ack ? groupNotes(alerts) : nothing}
    ${others ? html`<p>Left out: ${others}.</p>` : nothing}
    ${action.durations ? html`<div class="silence-form"><label class="field grow">Note
        <input name="note" .value=${before?.get('note') ?? ''} maxlength="4096" autocomplete="off" placeholder="optional"></label>
      <label class="field">Duration<select name="duration">${action.durations.map(([value, text]) => html`
        <option value=${value} ?selected=${value === (before?.get('duration') ?? action.duration)}>${text}</option>`)}</select></label></div>` : nothing}
    ${dialogButtons(title)}`);
}

/** What the acknowledgement does with the groups of some alerts. */
function groupNotes(alerts) {
  const notes = alerts.map(coverage).filter(Boolean);
  return html`${notes.slice(0, NAMED_GROUPS).map(({ text }) => html`<p>${text}</p>`)}
    ${notes.length > NAMED_GROUPS ? html`<p>The same goes for ${pluralize(notes.length - NAMED_GROUPS, 'more group')}.</p>` : nothing}`;
}

/** Numbers with their words, without those that are zero: "3 critical, 12 warning". */
function counted(pairs) {
  return pairs.filter(([n]) => n).map(([n, word]) => `${formatCount(n)} ${word}`).join(', ');
}

async function send(name, ids, body) {
  outcome = { action: ACTIONS[name], done: 0, failed: [], silences: [], covers: [], sending: true };
  requestRender();
  for (let from = 0; from < ids.length; from += IDS_PER_REQUEST) {
    try {
      const { done, results, silences = [] } = await post(`/api/v1/bulk/${name}`, { alert_ids: ids.slice(from, from + IDS_PER_REQUEST), ...body });
      outcome.done += done;
      outcome.failed.push(...results.filter(({ status }) => status !== 200));
      outcome.silences.push(...silences);
      outcome.covers.push(...results.flatMap(({ covers = [] }) => covers));
    } catch (error) {
      outcome.failed = outcome.failed.concat(ids.slice(from).map((id) => ({ alert_id: id, error: error.message })));
      break;
    }
  }
  outcome.sending = false;
  invalidate('/api/v1/silences');
  requestRender();
}

async function undoSilences() {
  const undone = outcome;
  try {
    for (const { id } of undone.silences) await endSilence(id);
    if (outcome === undone) outcome = null;
  } catch (error) {
    undone.error = `Not undone: ${error.message}.`;
  }
  requestRender();
}

/** What the last action did. The live state tells which of the refused alerts had resolved. */
function result({ action, done, failed, silences, covers, sending, error }) {
  if (sending) return html`<p role="status">Sending…</p>`;
  const open = failed.filter(({ alert_id: id }) => live.alerts.has(id));
  const over = failed.length - open.length;
  return html`<p role="status"><b>${action.past} ${pluralize(done, 'alert')}${
    silences.length ? ` until ${formatTime(silences[0].ends_at, serverNow())}` : ''}.</b>
    ${coveredText(covers)} ${over ? `${formatCount(over)} had resolved meanwhile.` : ''}
    <span class="tone-crit">${open.length ? `Not ${action.past.toLowerCase()}: ${formatCount(open.length)}. ${
    open.length > 1 ? `The first: ${inLocalTime(open[0].error)}` : capitalize(inLocalTime(open[0].error))}` : ''} ${error}</span>
    ${silences.length ? html`<button class="button" data-act="unsilence" @click=${undoSilences}>Undo</button>` : nothing}</p>`;
}

/** The bar at the foot of the window, with the selected alerts and the result of the last action; nothing without both. */
export function selectionBar() {
  const ids = [...selected];
  const count = openAlerts(ids).length;
  if (!count && !outcome) return nothing;
  return html`<section class="selection-bar panel" aria-label="Selected alerts">
    ${outcome ? result(outcome) : nothing}
    ${count ? html`<b role="status">${formatCount(count)} selected</b>${bulkButtons(ids)}` : nothing}
    <button class="button text" data-act="clear" @click=${clearSelection}>${count ? 'Clear' : 'Close'}</button></section>`;
}
