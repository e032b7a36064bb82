/**
 * Changing one's mind about an acknowledgement: the buttons that withdraw it or give it another duration, with their dialogs.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { actionState, canAnswer, changeDuration, withdraw } from './alert-actions.js';
import { ACK_DURATIONS, dialogButtons, showDialog } from '../ui.js';

/** @typedef {{id: string, state: string, incident?: ?{team_acks?: object[]}}} Alert */

/** @type {?{id: string, reason: string}} the last withdrawal if it has failed, for the next try */
let failed = null;

/**
 * The buttons; nothing unless the alert is acknowledged, as a whole or for a team.
 * @param {Alert} alert
 * @returns {unknown} a template
 */
export function handBackButtons(alert) {
  if (!canAnswer(alert) || !(alert.state === 'acknowledged' || alert.incident?.team_acks?.length)) return nothing;
  return html`<button class="button" type="button" data-act="unack" @click=${() => askToWithdraw(alert)}>Withdraw acknowledgement</button>
    <button class="button" type="button" data-act="ack-for" @click=${() => askForDuration(alert)}>Change duration</button>`;
}

/** @param {Alert} alert */
async function askToWithdraw(alert) {
  const form = await showDialog('Withdraw acknowledgement', html`
    <p>${alert.state === 'acknowledged' ? 'The receivers of the alert are notified again, and its escalation resumes.'
    : 'Your team is notified again, and its escalation resumes. If you are in none of the affected teams, this applies to all of them.'}</p>
    <label class="field"><span class="visually-hidden">Reason</span>
      <input name="reason" .value=${failed?.id === alert.id ? failed.reason : ''} maxlength="4096" autocomplete="off" placeholder="Reason (optional)" autofocus></label>${dialogButtons('Withdraw')}`);
  if (!form) return;
  const reason = String(form.get('reason')).trim();
  await withdraw(alert, reason);
  failed = 'error' in actionState(alert) ? { id: alert.id, reason } : null;
}

/** @param {Alert} alert */
async function askForDuration(alert) {
  const form = await showDialog('Change duration', html`
    <p>The time counts from now. If the alert is still open after it, the escalation resumes.</p>
    <label class="select-field"><span>Keep it acknowledged</span><select name="for">
      ${ACK_DURATIONS.map(([value, text]) => html`<option value=${value}>${text}</option>`)}
    </select></label>${dialogButtons('Change')}`);
  if (form) await changeDuration(alert, String(form.get('for')));
}
