/**
 * Silences and maintenance windows with the number of alerts that each holds back, and a form to create or edit one.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { canRespond, mayChange } from '../api.js';
import { pluralize } from '../format.js';
import { iconLabel } from '../icons.js';
import { timeText } from '../planned-time.js';
import { cachedGet, noneText } from '../query-cache.js';
import { askToExpire, extendButton, isSending, silenceResult } from './silence-actions.js';
import { edit, newSilence } from './silence-form.js';
import { matcherText } from './silence-matchers.js';
import { loadingText } from '../ui.js';

const REFRESH_MS = 10_000;
const STATES = { active: ['healthy', 'active'], pending: ['pending', 'pending'], expired: ['resolved', 'expired'] };

/** The view. */
export function view() {
  const response = cachedGet('/api/v1/silences', REFRESH_MS);
  const all = response.data?.silences ?? [];
  const present = all.filter((each) => each.state !== 'expired');
  const ended = all.filter((each) => each.state === 'expired');
  return html`<div class="title-line"><h1>Silences</h1><span class="small">Receivers are not notified of silenced alerts</span></div>
    <div class="stack">
      ${canRespond() ? newSilence() : nothing}
      <section class="panel pad" aria-labelledby="present-title"><h2 id="present-title">Active and pending</h2>
        ${silenceResult('list')}
        ${response.data ? table('present-title', present, noneText('No silences.', response)) : html`<p class="muted">${loadingText(response)}</p>`}</section>
      ${ended.length ? html`<section class="panel pad" aria-labelledby="ended-title"><h2 id="ended-title">Expired in the last 30 days</h2>
        ${table('ended-title', ended, '')}</section>` : nothing}
    </div>`;
}

function table(title, silences, none) {
  if (!silences.length) return html`<p class="muted">${none}</p>`;
  return html`<div class="scroll" tabindex="0" role="region" aria-labelledby=${title}><table class="responsive">
    <thead><tr><th>Matchers</th><th>State</th><th class="right">Suppressed</th><th>From</th><th>Until</th><th>By</th><th><span class="visually-hidden">Actions</span></th></tr></thead>
    <tbody>${silences.map(row)}</tbody></table></div>`;
}

function matchersText({ matchers }) {
  return matchers.map(matcherText).join(' ');
}

/** Who has ended a silence by hand, and when. Its row has the times that were planned. */
function earlyEnd({ planned_starts_at: planned, ends_at: end, expired_by: by }) {
  if (!planned) return nothing;
  return html`<div class="small">${Date.parse(planned) > Date.parse(end) ? 'cancelled' : 'ended'}${by ? html` by <bdi>${by}</bdi>` : nothing} on ${timeText(end)}</div>`;
}

function row(one) {
  const [icon, state] = STATES[one.state];
  const changes = one.kind === 'silence' && one.state !== 'expired' && mayChange('silence', one);
  return html`<tr><td class="title"><code>${matchersText(one)}</code>${one.comment ? html`<div class="small">${one.comment}</div>` : nothing}</td>
    <td>${iconLabel(icon, state)}${earlyEnd(one)}</td>
    <td class="right" data-label="suppressed">${one.alerts === undefined || one.state !== 'active' ? '–' : pluralize(one.alerts, 'alert')}</td>
    <td class="nowrap" data-label="from">${timeText(one.planned_starts_at ?? one.starts_at)}</td>
    <td class="nowrap" data-label="until">${timeText(one.planned_ends_at ?? one.ends_at)}</td>
    <td data-label="by">${one.created_by ?? `maintenance ${one.id}`}</td>
    <td class="right nowrap">${changes ? html`${extendButton('list', one.id, one.ends_at, matchersText(one))}
      <button class="button" data-act="edit" aria-label="Edit the silence ${matchersText(one)}" @click=${() => edit(one)}>Edit</button>
      <button class="button" data-act="expire" aria-label="Expire the silence ${matchersText(one)}"
      ?disabled=${isSending('list')} @click=${() => askToExpire('list', one.id, matchersText(one))}>Expire</button>` : nothing}</td></tr>`;
}

/** Keyboard shortcuts of this view. */
export const shortcuts = {};

/** The window title. */
export function title() {
  return 'Silences';
}
