/**
 * The notes on an alert: the last one on an earlier alert, its own, and the form that adds a note or a verdict.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { canAdminister, canRespond, del, get, post, session } from '../api.js';
import { capitalize, formatCount, formatTime } from '../format.js';
import { cachedGet, invalidate, replaceCached } from '../query-cache.js';
import { requestRender } from '../render.js';
import { linkTo } from '../router.js';
import { serverNow } from '../server-clock.js';
import { dialogButtons, loadingText, showDialog } from '../ui.js';
import { userName } from '../user-name.js';

const REFRESH_MS = 10_000;
const MAX_LENGTH = 4096;
/** A longer note is folded, so that it does not push the alert's own data off the screen. */
const PREVIEW = /^(?:[^\n]{0,300}(?:\n[^\n]{0,150}){0,3})/u;
const VERDICTS = [['real', 'Real', 'Somebody had to know'], ['noise', 'Noise', 'Nobody needed to know']];

/** @type {Map<string, {text: string, sending?: boolean, error?: string}>} what is typed and not stored yet, by alert id */
const drafts = new Map();

function path({ id }) {
  return `/api/v1/alerts/${encodeURIComponent(id)}/notes`;
}

/** The response with the notes and the verdict of an alert. */
export function notesOf(alert) {
  return cachedGet(path(alert), REFRESH_MS);
}

/** The last note on an earlier alert of the same type and subject; nothing if there is none. */
export function previousNote(alert) {
  const { previous, previous_verdict: verdict } = notesOf(alert).data ?? {};
  if (!previous) return nothing;
  return html`<section class="panel pad previous-note" aria-labelledby="previous-title">
    <div class="note-head"><h2 id="previous-title">Last time</h2>${byline(previous, verdict)}
      <a href=${linkTo('alert', previous.alert_id)}>Open that alert</a></div>
    ${text(previous.message)}</section>`;
}

function byline(note, verdict) {
  return html`<b><bdi>${note.created_by}</bdi></b><time class="small" datetime=${note.created_at}>${formatTime(note.created_at, serverNow())}</time>
    ${verdict ? html`<span class="verdict">marked as ${verdict}</span>` : nothing}`;
}

function text(message) {
  if (!message) return nothing;
  const [preview] = PREVIEW.exec(message);
  const whole = html`<p class="note-text" dir="auto">${message}</p>`;
  return preview === message ? whole : html`<details class="long-note"><summary><span class="note-text" dir="auto">${preview}…</span>
    <span class="more">Show all</span><span class="less">Show less</span></summary>${whole}</details>`;
}

/** The panel with the alert's own notes; nothing until it has fired. */
export function notesPanel(alert) {
  if (!alert.fired_at) return nothing;
  const response = notesOf(alert);
  const { notes = [], verdict = null } = response.data ?? {};
  const draft = drafts.get(alert.id) ?? { text: '' };
  return html`<section class="panel pad alert-notes" aria-labelledby="notes-title"><h2 id="notes-title">Notes</h2>
    ${notes.length ? html`<ol>${notes.map((note) => html`<li><div class="note-head">${byline(note, note.verdict)}
      ${mayDelete(note) ? html`<button class="button text" data-act="delete-note" aria-label="Delete the note of ${note.created_by}"
        @click=${() => remove(alert, note)}>Delete</button>` : nothing}</div>${text(note.message)}</li>`)}</ol>`
    : response.data && canRespond() ? nothing : html`<p class="muted">${response.data ? 'No notes.' : loadingText(response)}</p>`}
    ${canRespond() ? form(alert, draft, verdict) : nothing}
    ${draft.error ? html`<p class="error" role="alert">${capitalize(draft.error)}.</p>` : nothing}</section>`;
}

function mayDelete(note) {
  return canAdminister() || (canRespond() && note.created_by === session.user);
}

/** A verdict is stored at once, with the text if one is typed. The field has no `maxlength`, which would cut a pasted text quietly. */
function form(alert, draft, verdict) {
  const write = ({ target }) => {
    drafts.set(alert.id, { ...drafts.get(alert.id), text: target.value, error: null });
    requestRender();
  };
  const submit = (event) => {
    event.preventDefault();
    add(alert, null);
  };
  const submitByKey = (event) => event.key === 'Enter' && (event.ctrlKey || event.metaKey) && submit(event);
  const over = draft.text.length - MAX_LENGTH;
  return html`<form class="note-form" aria-busy=${Boolean(draft.sending)} @submit=${submit}>
    <textarea name="note" rows="3" dir="auto" aria-label="New note" .value=${draft.text} @input=${write} @keydown=${submitByKey}
      placeholder="What did you find? The next alert of this type and subject shows it."></textarea>
    ${over > 0 ? html`<p class="error">Too long by ${formatCount(over)}; a note has up to ${formatCount(MAX_LENGTH)} characters.</p>` : nothing}
    <button class="button" data-act="note">Add note</button>
    <span class="verdicts" role="group" aria-labelledby="verdict-label"><span id="verdict-label" class="small">Mark as</span>
      ${VERDICTS.map(([value, word, meaning]) => html`<button class="button" type="button" data-act=${value} title=${meaning}
        aria-pressed=${value === verdict} @click=${() => add(alert, value)}>${word}</button>`)}</span></form>`;
}

async function add(alert, verdict) {
  const typed = drafts.get(alert.id)?.text ?? '';
  if (!typed.trim() && (!verdict || verdict === notesOf(alert).data?.verdict)) {
    document.querySelector('.note-form textarea')?.focus();
    return;
  }
  await change(alert, async (name) => {
    await post(path(alert), { message: typed, verdict, created_by: name });
    // what was typed meanwhile stays
    const { text: now } = drafts.get(alert.id);
    drafts.set(alert.id, { sending: true, text: now.startsWith(typed) ? now.slice(typed.length) : now });
  });
}

async function remove(alert, note) {
  if (!await showDialog('Delete this note?', html`<p>${note.verdict ? 'Its verdict is deleted too. ' : ''}This cannot be undone.</p>${dialogButtons('Delete')}`)) return;
  await change(alert, (name) => del(`/api/v1/notes/${encodeURIComponent(note.id)}?${new URLSearchParams({ deleted_by: name })}`));
  document.querySelector('.note-form [data-act=note]')?.focus();
}

/** Sends one change at a time. If it fails, the draft stays, with the reason. */
async function change(alert, send) {
  const update = (fields) => {
    drafts.set(alert.id, { text: '', ...drafts.get(alert.id), ...fields });
    requestRender();
  };
  if (drafts.get(alert.id)?.sending) return;
  update({ sending: true, error: null });
  try {
    const name = await userName();
    if (!name) return;
    await send(name);
    await get(path(alert)).then((data) => replaceCached(path(alert), data), () => invalidate(path(alert)));
  } catch (error) {
    update({ error: error.message });
  } finally {
    update({ sending: false });
  }
}
