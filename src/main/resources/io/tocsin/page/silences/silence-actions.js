/**
 * Creating, extending and ending silences, and the form that silences an alert or its node in place.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { hasCause } from '../alert-list/alert-filter.js';
import { canRespond, del, mayChange, post } from '../api.js';
import { capitalize, formatTime, pluralize } from '../format.js';
import { timeText } from '../planned-time.js';
import { invalidate } from '../query-cache.js';
import { requestRender } from '../render.js';
import { serverNow } from '../server-clock.js';
import { confirmed, dialogButtons, showDialog } from '../ui.js';
import { userName } from '../user-name.js';

const SHOW_RESULT_MS = 20_000;
/** How the server's refusal says to confirm a wide silence; the form has a check box for that. */
const CONFIRM_BY_OPTION = '--all, in JSON "all": true';

/** Durations to choose from, with their texts. */
export const DURATIONS = [['30m', '30 min'], ['1h', '1 h'], ['2h', '2 h'], ['4h', '4 h'], ['8h', '8 h'], ['24h', '1 day'], ['168h', '1 week']];

/** @type {Map<string, {text: string, failed: boolean, silence?: object}>} the result of the last action of each form */
const results = new Map();
const sending = new Set();
/** @type {Map<string, {scope: string, lasts: string}>} what is chosen in each form */
const choices = new Map();
const DEFAULT_CHOICE = { scope: '0', lasts: '2h' };

/**
 * One of the {@link DURATIONS} as a number.
 * @param {string} duration
 */
export function milliseconds(duration) {
  return parseInt(duration, 10) * (duration.endsWith('m') ? 60_000 : 3_600_000);
}

/** A matcher for an exact value. */
export function equal(name, value) {
  return `${name}=${JSON.stringify(String(value))}`;
}

/** The matchers of one alert, up to its present severity as in ShownSeverity.java. Its own labels hide the general ones of the same name. */
export function matchersOf({ labels = {}, node_labels: ofNodes, alert_type: type, cluster, subject, severity }) {
  const name = [labels, ...(ofNodes ?? [])].some((each) => Object.hasOwn(each, 'severity')) ? '__severity__' : 'severity';
  const upTo = { info: [equal(name, 'info')], warning: [`${name}=~"info|warning"`] }[severity] ?? [];
  return [equal('alertname', labels.alertname ?? type), equal('cluster', labels.cluster ?? cluster), equal('subject', labels.subject ?? subject), ...upTo];
}

/** What suppresses an alert: "silenced by ann until 16:00:00"; null if nothing does. */
export function suppressionText({ suppression }) {
  if (!suppression) return null;
  const { kind, id, by, comment } = suppression;
  if (kind === 'flapping') return `flapping, ${comment}`;
  if (kind === 'possible_consequence') return `waits for ${comment}, which is pending`;
  const cause = kind === 'silence' ? `silenced by ${by}` : kind === 'consequence' ? `consequence of ${comment}` : `${kind} ${id}`;
  return suppression.until ? `${cause} until ${formatTime(suppression.until, serverNow())}` : cause;
}

/** Why receivers are not notified, in a word. */
export function suppressionFlag(alert) {
  if (alert.suppression.kind === 'flapping') return 'flapping';
  return hasCause(alert) ? (alert.suppression.kind === 'consequence' ? 'consequence' : 'waiting') : 'silenced';
}

/** Whether a request of a form is under way. */
export function isSending(key) {
  return sending.has(key);
}

/**
 * Silences the alerts that match. With an `id` it edits that silence, and what is left out stays.
 * @param {string} key of the form, for its result
 * @param {{id?: string, extend?: boolean, matchers?: string[], duration?: string, from?: string, until?: string, comment?: string, all?: boolean, describe?: Function}} silence
 *   with either `duration` or `until`; `describe` gets the created silence, and may return the text of the result
 * @returns {Promise<boolean>} whether it is in force
 */
export async function silence(key, { id, extend, matchers, duration, from, until, comment = id ? undefined : '', all = false, describe }) {
  const name = await userName();
  if (!name || sending.has(key)) return false;
  return run(key, async () => {
    const created = await post(`/api/v1/silences${id ? `/${encodeURIComponent(id)}` : ''}`, { matchers, for: duration, from, until, comment, extend, created_by: name, ...(all ? { all } : {}) });
    const alerts = created.alerts === undefined ? '' : `: ${pluralize(created.alerts, 'open alert')}`;
    // Undo would end all of an edited silence
    return { text: describe?.(created) ?? `Silenced until ${formatTime(created.ends_at, serverNow())}${alerts}`, silence: id ? undefined : created };
  });
}

/**
 * The button that asks how much longer a silence lasts. It sends the new end, so a repetition adds nothing.
 * @param {string} key of the form, for its result
 * @param {string} id
 * @param {string} end the present one
 * @param {string} about follows "the silence", to tell which
 */
export function extendButton(key, id, end, about) {
  const ask = async () => {
    const endAfter = (duration) => new Date(Math.max(Date.parse(end), serverNow()) + milliseconds(duration)).toISOString();
    const fields = await showDialog('Extend the silence', html`<p>The silence <bdi>${about}</bdi> lasts until ${timeText(end)}.</p>
      <div class="choices" role="radiogroup" aria-label="Time to add">${DURATIONS.map(([value, text]) => html`<label class="choice">
        <input type="radio" name="more" value=${value} ?checked=${value === '1h'}><span><b>+${text}</b> until ${timeText(endAfter(value))}</span></label>`)}</div>
      ${dialogButtons('Extend')}`);
    if (fields) await silence(key, { id, extend: true, until: endAfter(fields.get('more')) });
  };
  return html`<button class="button" data-act="extend" aria-label="Extend the silence ${about}" ?disabled=${isSending(key)} @click=${ask}>Extend…</button>`;
}

/** Ends a silence; fails with the server's reason. */
export async function endSilence(id) {
  await del(`/api/v1/silences/${encodeURIComponent(id)}?${new URLSearchParams({ expired_by: await userName() })}`);
  invalidate('/api/v1/silences');
}

/** Ends a silence, with the result for a form. */
async function expire(key, id) {
  if (!await userName() || sending.has(key)) return;
  await run(key, async () => {
    await endSilence(id);
    return { text: 'Silence expired' };
  });
}

/**
 * The same if the user confirms that, as an ended silence cannot be brought back.
 * @param {string} key of the form, for its result
 * @param {string} id
 * @param {string} about follows "the silence", to tell which
 */
export async function askToExpire(key, id, about) {
  if (await confirmed('Expire this silence?', `The silence ${about} ends now, and its open alerts notify again.`, 'Expire')) await expire(key, id);
}

async function run(key, action) {
  sending.add(key);
  results.delete(key);
  requestRender();
  let result;
  try {
    result = { failed: false, ...await action() };
  } catch (error) {
    result = { failed: true, text: capitalize(error.message.replace(CONFIRM_BY_OPTION, 'the check box')) };
  }
  results.set(key, result);
  setTimeout(() => {
    if (results.get(key) === result) results.delete(key);
    requestRender();
  }, SHOW_RESULT_MS);
  sending.delete(key);
  invalidate('/api/v1/silences');
  requestRender();
  return !result.failed;
}

/** What suppresses an alert, with buttons to extend and end it if it is a silence. */
export function silencedNotice(key, alert) {
  const { kind, id, by, comment, until } = alert.suppression;
  return html`<div class="silence-form"><span>${capitalize(suppressionText(alert))}${comment ? `: ${comment}` : ''}</span>
    ${kind === 'silence' && mayChange('silence', { id }) ? html`${extendButton(key, id, until, `by ${by}`)}<button class="button" data-act="expire" ?disabled=${isSending(key)}
      @click=${() => askToExpire(key, id, `by ${by}`)}>Expire silence</button>` : nothing}
    ${silenceResult(key)}</div>`;
}

/** The result of a form's last action, with a button to undo a silence. */
export function silenceResult(key) {
  const result = results.get(key);
  if (!result) return nothing;
  return html`<p class="silence-result ${result.failed ? 'tone-crit' : ''}" role=${result.failed ? 'alert' : 'status'}>${result.text}
    ${result.silence ? html`<button class="button text" data-act="unsilence" data-expires @click=${() => expire(key, result.silence.id)}>Undo</button>` : nothing}</p>`;
}

/**
 * The form that silences something in place.
 * @param {string} key identifies the form
 * @param {[string, string[]][]} scopes what can be silenced: a text and its matchers
 */
export function silenceForm(key, scopes) {
  if (!canRespond()) return nothing;
  const choice = () => choices.get(key) ?? DEFAULT_CHOICE;
  const choose = ({ target }) => {
    choices.set(key, { ...choice(), [target.name]: target.value });
    requestRender();
  };
  const submit = async (event) => {
    event.preventDefault();
    const { scope, lasts } = choice();
    if (await silence(key, { matchers: scopes[Number(scope)][1], duration: lasts })) choices.delete(key);
  };
  return html`<form class="silence-form" @input=${choose} @submit=${submit}>
    <label class="select-field"><span>Silence</span><select name="scope">${scopes.map(([text], i) => html`
      <option value=${i} .selected=${String(i) === choice().scope}>${text}</option>`)}</select></label>
    <label class="select-field"><span>for</span><select name="lasts">${DURATIONS.map(([value, text]) => html`
      <option value=${value} .selected=${value === choice().lasts}>${text}</option>`)}</select></label>
    <button class="button" data-act="silence" ?disabled=${isSending(key)}>Silence</button>
    ${silenceResult(key)}</form>`;
}
