/**
 * Receivers of notifications: whether each accepts messages, what waits, and a button that sends a test message.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { canAdminister, post } from '../api.js';
import { capitalize, formatDuration, formatTime, inLocalTime, pluralize } from '../format.js';
import { iconLabel } from '../icons.js';
import { cachedGet } from '../query-cache.js';
import { requestRender } from '../render.js';
import { linkTo } from '../router.js';
import { serverNow } from '../server-clock.js';
import { loadingText } from '../ui.js';

const REFRESH_MS = 5_000;
const REFRESH_MEMBERS_MS = 60_000;
const SHOW_RESULT_MS = 20_000;
const STATES = { ok: ['healthy', 'works'], failing: ['unhealthy', 'fails'], unknown: ['unknown', 'not used yet'] };

/** @type {Map<string, {text: string, failed: boolean}|null>} the result of the last test of each receiver; null while it runs */
const tests = new Map();

/** The view. */
export function view() {
  const response = cachedGet('/api/v1/receivers', REFRESH_MS);
  const receivers = response.data?.receivers;
  return html`<div class="title-line"><h1 id="receivers-title">Receivers</h1><span class="small">Where notifications go, and whether they arrive</span></div>
    <section class="panel pad" aria-labelledby="receivers-title">
      ${receivers ? table(receivers) : html`<p class="muted">${loadingText(response)}</p>`}</section>`;
}

function table(receivers) {
  return html`<div class="scroll" tabindex="0" role="region" aria-labelledby="receivers-title"><table class="responsive">
    <thead><tr><th>Receiver</th><th>State</th><th class="right">Waiting</th><th>Last response</th><th>Given up since the start</th><th></th></tr></thead>
    <tbody>${receivers.map(row)}</tbody></table></div>`;
}

function hasSeveralMembers() {
  return cachedGet('/api/v1/members', REFRESH_MEMBERS_MS).data?.members.filter(({ state }) => state !== 'foreign').length > 1;
}

function row(one) {
  const [icon, state] = one.state === 'unknown' && one.last_answer ? ['warning', 'last try failed'] : STATES[one.state] ?? STATES.unknown;
  const age = one.oldest_at ? formatDuration(Math.max(0, serverNow() - Date.parse(one.oldest_at))) : null;
  return html`<tr><td class="title">${one.receiver}${one.type === one.receiver ? nothing : html` <span class="muted">${one.type}</span>`}
      ${one.member && hasSeveralMembers() ? html`<div class="small">sent by ${one.member}</div>` : nothing}</td>
    <td>${iconLabel(icon, state)}${one.problem && one.problem !== one.last_answer?.text ? html`<div class="small">${inLocalTime(one.problem)}</div>` : nothing}</td>
    <td class="right" data-label="waiting">${one.waiting}${one.waiting && age ? html`<div class="small">for ${age}</div>` : nothing}</td>
    <td data-label="last response">${answer(one.last_answer)}</td>
    <td data-label="given up">${one.given_up ? html`${pluralize(one.given_up, 'notification')}<div class="small">${answer(one.last_given_up)}</div>
      <p class="small"><a href=${linkTo('alert', one.last_given_up.alert_id)}>Show the alert</a></p>` : '–'}</td>
    <td class="right">${canAdminister() ? test(one.receiver) : nothing}</td></tr>`;
}

function answer(last) {
  return last ? html`<span class="muted">${formatTime(last.at, serverNow())}</span> ${inLocalTime(last.text)}` : '–';
}

function test(name) {
  const result = tests.get(name);
  return html`<button class="button" data-act="test" aria-label="Send a test message to ${name}" ?disabled=${result === null}
      @click=${() => send(name)}>${result === null ? 'Sending…' : 'Send test'}</button>
    ${result ? html`<div class="small ${result.failed ? 'tone-crit' : ''}" role=${result.failed ? 'alert' : 'status'}>${result.text}</div>` : nothing}`;
}

async function send(name) {
  tests.set(name, null);
  requestRender();
  try {
    const report = await post(`/api/v1/receivers/${encodeURIComponent(name)}/test`, {});
    tests.set(name, report.accepted
      ? { failed: false, text: `Accepted in ${report.took_ms} ms: ${report.answer}` }
      : { failed: true, text: `${capitalize(report.answer)}. ${capitalize(report.advice ?? '')}` });
  } catch (error) {
    tests.set(name, { failed: true, text: `${capitalize(error.message)}.` });
  }
  const shown = tests.get(name);
  setTimeout(() => {
    if (tests.get(name) === shown) tests.delete(name);
    requestRender();
  }, SHOW_RESULT_MS);
  requestRender();
}

/** Keyboard shortcuts of this view. */
export const shortcuts = {};

/** The window title. */
export function title() {
  return 'Receivers';
}
