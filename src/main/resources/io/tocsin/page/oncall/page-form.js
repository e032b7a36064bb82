/**
 * The form that pages a rota or a person, and what has become of the user's pages.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { canRespond, post, session } from '../api.js';
import { capitalize, formatTime } from '../format.js';
import { live } from '../live-state.js';
import { cachedGet } from '../query-cache.js';
import { requestRender } from '../render.js';
import { linkTo } from '../router.js';
import { serverNow } from '../server-clock.js';
import { loadingText } from '../ui.js';
import { savedName, userName } from '../user-name.js';

/**
 * @typedef {{name: string, now?: {person: ?string}}} Target a rota, or without `now` a person
 * @typedef {{to: string, message: string, error: string}} Draft
 * @typedef {{alert_id: string, to: string, repeated?: boolean, person?: ?string, away?: boolean, unreachable?: ?string, degraded?: boolean}} Sent
 *   all but the first two are known only from the reply to the form
 * @typedef {{id: string, alert_type: string, since: string, labels?: Record<string, string>}} Alert
 * @typedef {{receiver: string, state: 'sent'|'waiting'|'failing', error: ?string, next_attempt_at?: ?string}} Delivery
 * @typedef {{message: string, acknowledged_by: ?string, silenced_by: ?string, resolved_by: ?string, deliveries: Delivery[]}} Progress
 */

const PATH = '/api/v1/pages';
const DEFAULT_ROTA = 'oncall';
const REFRESH_MS = 1_500;

/** @type {?Draft} null while the form is closed */
let draft = null;
/** @type {?Sent} the page that was last sent with the form */
let sent = null;
let sending = false;

/** @param {string} selector of what gets the focus once it is rendered */
function focus(selector) {
  requestRender();
  requestAnimationFrame(() => /** @type {?HTMLElement} */ (document.querySelector(selector))?.focus());
}

/**
 * Closes the form.
 * @returns {boolean} whether it was open
 */
export function closePageForm() {
  if (!draft) return false;
  draft = null;
  focus('[data-act=open-page]');
  return true;
}

/**
 * The button or its form, and below it the user's pages.
 * @param {Target[]} targets the rotas, and then the people
 * @returns {unknown} a template
 */
export function pagePanel(targets) {
  const usual = targets.find(({ name }) => name === DEFAULT_ROTA) ?? targets[0];
  if (!canRespond() || !usual) return nothing;
  const open = () => {
    draft = { to: usual.name, message: '', error: '' };
    focus('.page-form textarea');
  };
  return html`${draft ? form(draft, targets) : html`<div><button class="button primary" data-act="open-page" @click=${open}>Page somebody…</button></div>`}
    ${ownPages().map(result)}`;
}

/**
 * The page that was last sent here, and the user's other open ones, the newest first. These come from the server, so a reload keeps them.
 * @returns {Sent[]}
 */
function ownPages() {
  const me = /** @type {?{user: ?string}} */ (session)?.user ?? savedName();
  const others = /** @type {Alert[]} */ ([...live.alerts.values()])
    .filter(({ id, alert_type: type, labels }) => type === 'manual_page' && labels?.paged_by === me && id !== sent?.alert_id)
    .sort((a, b) => Date.parse(b.since) - Date.parse(a.since));
  return [...sent ? [sent] : [], ...others.map(({ id, labels }) => ({ alert_id: id, to: labels?.paged ?? '' }))];
}

/**
 * @param {Draft} values
 * @param {Target[]} targets
 */
function form(values, targets) {
  /** @param {'to'|'message'} field */
  const keep = (field) => (/** @type {{target: {value: string}}} */ { target }) => {
    values[field] = target.value;
    values.error = '';
  };
  /** @param {Event} event */
  const submit = (event) => {
    event.preventDefault();
    return send(values);
  };
  return html`<section class="panel pad page-form" aria-labelledby="page-title"><h2 id="page-title">Page somebody</h2>
    <form class="plan" @submit=${submit}><div class="plan-fields">
        <label class="field">Rota or person<select name="to" @change=${keep('to')}>${targets.map(({ name, now }) => html`
          <option value=${name} .selected=${name === values.to}>${name}${now ? ` (${now.person ?? 'no one is on call'})` : ''}</option>`)}</select></label>
        <label class="field">What is wrong?<textarea name="message" rows="3" required .value=${values.message} @input=${keep('message')}></textarea></label></div>
      <div class="plan-summary"><p>This wakes them at any hour, and escalates until somebody responds.</p>
        ${values.error ? html`<p class="tone-crit" role="alert">${values.error}</p>` : nothing}
        <div class="choices"><button class="button primary" data-act="page" ?disabled=${sending}>Page now</button>
          <button class="button text" type="button" @click=${closePageForm}>Cancel</button></div></div></form></section>`;
}

/** @param {Draft} values */
async function send(values) {
  const name = await userName();
  if (!name || sending) return;
  sending = true;
  requestRender();
  try {
    sent = await post(PATH, { to: values.to, message: values.message, requested_by: name });
    draft = null;
    focus('.page-result');
  } catch (error) {
    const { status, message } = /** @type {{status: number, message: string}} */ (error);
    const inDoubt = status === 0 || status >= 500;
    draft = { ...values, error: capitalize(message) + (inDoubt ? '. Try again: an unanswered page is not sent twice.' : '') };
  }
  sending = false;
  requestRender();
}

/** @param {Sent} page */
function result(page) {
  const asked = cachedGet(`${PATH}/${encodeURIComponent(page.alert_id)}`, REFRESH_MS);
  /** @type {?Progress} */
  const progress = asked.data;
  const response = progress && responseText(progress);
  return html`<section class="panel pad page-result" tabindex="-1" aria-labelledby="paged-${page.alert_id}">
    <h2 id="paged-${page.alert_id}">Your page to ${page.to}${page.person && page.person !== page.to ? ` (${page.person})` : ''}</h2>
    <p><bdi>${progress?.message}</bdi></p>
    <div role="status"><p><strong>${response ?? (progress ? 'Nobody has responded yet.' : loadingText(asked))}</strong></p>
      ${response ? nothing : warnings(page, progress).map((text) => html`<p class="tone-crit">${text}</p>`)}
      ${page.repeated ? html`<p>You had sent this page already, so it was not sent again.</p>` : nothing}
      ${progress?.deliveries.map((one) => html`<p class="muted">${deliveryText(one, Boolean(response))}</p>`)}</div>
    <p><a href=${linkTo('alerts', page.alert_id)}>Open the alert</a></p></section>`;
}

/** @param {Delivery} delivery */
function dueIn({ next_attempt_at: at }) {
  return Date.parse(at ?? '') - serverNow();
}

/**
 * @param {Delivery} delivery
 * @param {boolean} answered whether somebody has responded, so that no further try is needed
 */
function deliveryText(delivery, answered) {
  const { receiver, state, error, next_attempt_at: at } = delivery;
  const text = { sent: `Sent to ${receiver}`, waiting: `Not yet sent to ${receiver}`, failing: `Not sent to ${receiver}: ${error}` }[state];
  return !answered && dueIn(delivery) > 0 ? `${text} (due at ${formatTime(at, serverNow())})` : text;
}

/**
 * Says that no receiver has the page, and when the next one is tried; null while the first attempts are under way.
 * @param {Delivery[]} deliveries
 */
function unreachedText(deliveries) {
  const states = deliveries.map(({ state }) => state);
  if (states.includes('sent') || !(states.includes('failing') || deliveries.every((one) => dueIn(one) > 0))) return null;
  const [first] = deliveries.filter((one) => one.next_attempt_at).sort((a, b) => dueIn(a) - dueIn(b));
  const next = first ? ` The next try is ${dueIn(first) > 0 ? `at ${formatTime(first.next_attempt_at, serverNow())}` : 'under way'}.` : '';
  return `It has reached nobody so far.${next} Try another way too.`;
}

/** @param {Progress} progress */
function responseText({ resolved_by: resolver, acknowledged_by: responder, silenced_by: silencer }) {
  if (resolver) return `Resolved by ${resolver}.`;
  if (responder) return `Acknowledged by ${responder}.`;
  return silencer ? `Silenced by ${silencer}.` : null;
}

/**
 * @param {Sent} page
 * @param {?Progress} progress
 */
function warnings(page, progress) {
  return [
    page.unreachable && `It could not reach ${page.to}: ${page.unreachable}.`,
    progress && unreachedText(progress.deliveries),
    page.away && `${page.person} is away, and may not respond.`,
    page.degraded && 'The database was unavailable, so a restart of Tocsin could lose this page.',
  ].filter(Boolean);
}
