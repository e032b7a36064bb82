/**
 * The form for a new or an edited silence: what it is for, when, and what it would match. "#/silences?node=NAME" opens it with that node.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { rowText } from '../alert/alert-text.js';
import { post } from '../api.js';
import { capitalize, formatCount, pluralize } from '../format.js';
import { live } from '../live-state.js';
import { ZONE, hourOfDay, readSpan, spanText, toField } from '../planned-time.js';
import { cachedGet, noneText } from '../query-cache.js';
import { requestRender } from '../render.js';
import { linkTo, route, updateQuery } from '../router.js';
import { serverNow } from '../server-clock.js';
import { DURATIONS, isSending, milliseconds, silence, silenceResult } from './silence-actions.js';
import { conditionText, conditionsOf, isSame, matchersFrom, suggest, typedConditions } from './silence-matchers.js';

const FORM = 'new silence';
const EVENING = 22;
const NODES_REFRESH_MS = 60_000;
const PREVIEW_REFRESH_MS = 10_000;
const TYPING_PAUSE_MS = 200;
const SHOWN_NODES = 10;
const SHOWN_ALERTS = 5;
const NO_NODES = [];

/**
 * `starts` and `lasts` are the chosen buttons; `start` and `end` are values of datetime-local fields. The draft of an edit also has
 * the silence as `edited`, and as `before` the draft of a new one that it has put aside.
 */
const EMPTY = { conditions: [], text: '', starts: 'now', start: '', lasts: '2h', end: '', comment: '', all: false };
let draft = EMPTY;
/** The route whose node is in the draft. */
let filledFor = null;
/** What the server says of the matchers `key`: `{key, askedAt, data, error}`. */
let preview = {};
let previewTimer;

function change(values) {
  draft = { ...draft, ...values };
  requestRender();
}

function fillFromLink() {
  if (filledFor !== route && route.query.get('node')) {
    draft = { ...EMPTY, conditions: ['node', 'cluster'].filter((name) => route.query.get(name)).map((name) => ({ name, value: route.query.get(name) })) };
  }
  filledFor = route;
}

/**
 * Fills the form with a silence, to edit it.
 * @param {{id: string, matchers: string[], starts_at: string, ends_at: string, comment: string}} edited
 */
export function edit(edited) {
  change({
    ...EMPTY, conditions: conditionsOf(edited.matchers), starts: 'other', start: toField(edited.starts_at), lasts: 'until', end: toField(edited.ends_at),
    comment: edited.comment, edited, before: draft.before ?? draft,
  });
  document.querySelector('#new-title').focus();
}

function reset() {
  draft = draft.before ?? EMPTY;
  requestRender();
}

/** The start of such a silence stays as it is. */
function hasBegun() {
  return draft.edited && Date.parse(draft.edited.starts_at) <= serverNow();
}

/** A matcher that is typed counts before Enter is pressed, as the silence would otherwise be wider than it looks. */
function draftMatchers() {
  return matchersFrom([...draft.conditions, ...typedConditions(draft.text)]);
}

function draftSpan() {
  return readSpan(draft.starts === 'now' || hasBegun() ? null : draft.start, draft.lasts === 'until' ? draft.end : milliseconds(draft.lasts));
}

/** The panel with the form. */
export function newSilence() {
  fillFromLink();
  const matchers = draftMatchers();
  const span = draftSpan();
  return html`<section class="panel pad" aria-labelledby="new-title"><h2 id="new-title" tabindex="-1">${draft.edited ? 'Edit silence' : 'New silence'}</h2>
    <form class="plan" @submit=${submit}>
      <div class="plan-fields">${what()}${when()}
        <label class="field">Reason (optional)<input name="comment" maxlength="4096" autocomplete="off" .value=${draft.comment}
          @input=${({ target }) => change({ comment: target.value })}></label></div>
      <div class="plan-summary">${silenceResult(FORM)}
        <div class="plan-preview" aria-live="polite">${matchers.length ? matching(matchers) : html`<p class="muted">Choose a node or a label to see what it matches.</p>`}</div>
        ${matchers.length || span.problem ? html`<p class="plan-span ${span.problem ? 'tone-crit' : ''}">
          ${span.problem ?? html`<strong>From ${spanText(span.from, span.until)}</strong> ${span.note ?? ''}`}</p>` : nothing}
        ${matchers.length && (draft.all || preview.data?.needs_all) ? html`<label class="check-field"><input type="checkbox" name="all" .checked=${draft.all}
          @change=${({ target }) => change({ all: target.checked })}> Allow matchers that match every alert, or all that lack a label</label>` : nothing}
        <p><button class="button primary" data-act="silence" ?disabled=${isSending(FORM) || !matchers.length || !!span.problem}>
          ${draft.edited ? 'Save changes' : draft.starts === 'now' ? 'Silence now' : 'Plan silence'}</button>
          ${draft.edited ? html`<button type="button" class="button" @click=${reset}>Discard changes</button>` : nothing}</p></div>
    </form></section>`;
}

function what() {
  const response = cachedGet('/api/v1/nodes', NODES_REFRESH_MS);
  const nodes = response.data?.nodes ?? NO_NODES;
  const found = suggest(nodes, live.alerts.values(), draft.text);
  const enter = (event) => {
    if (event.key !== 'Enter') return;
    // Enter here never saves the silence
    event.preventDefault();
    const typed = typedConditions(draft.text);
    const now = suggest(nodes, live.alerts.values(), draft.text);
    const added = typed.length || !draft.text.trim() ? typed : [...now.nodes, ...now.labels].slice(0, 1);
    if (!added.length) return;
    event.target.value = '';
    change({ text: '', conditions: [...draft.conditions, ...added.filter((one) => !isChosen(one))] });
  };
  return html`<fieldset><legend>What</legend>
    <label class="field"><span class="visually-hidden">Search nodes and labels, or type a matcher</span>
      <input name="matchers" autocomplete="off" autocapitalize="off" spellcheck="false" placeholder="A node, a label, or team=db"
        .value=${draft.text} @input=${({ target }) => change({ text: target.value })} @keydown=${enter}></label>
    ${suggestions('Nodes', found.nodes, found.moreNodes)}${suggestions('Labels', found.labels, found.moreLabels)}
    ${draft.text.trim() && !found.nodes.length && !found.labels.length && !typedConditions(draft.text).length ? html`<p class="small">${noneText('No node or label contains this text.', response)}</p>` : nothing}
    ${draft.conditions.length ? html`<div class="choices chosen" role="group" aria-label="Chosen"><span class="small">Chosen</span>${draft.conditions.map((one) => html`
      <button type="button" class="chip" aria-label="Remove ${conditionText(one)}" @click=${({ currentTarget }) => { currentTarget.form.elements.matchers.focus(); toggle(one); }}><bdi>${conditionText(one)}</bdi> ×</button>`)}</div>` : nothing}
  </fieldset>`;
}

function suggestions(title, conditions, more) {
  return conditions.length ? html`<div class="choices" role="group" aria-label=${title}><span class="small">${title}</span>${conditions.map((one) => html`
    <button type="button" class="chip" aria-pressed=${isChosen(one)} @click=${() => toggle(one)}><bdi>${conditionText(one)}</bdi></button>`)}
    ${more ? html`<span class="small">and ${formatCount(more)} more</span>` : nothing}</div>` : nothing;
}

function isChosen(condition) {
  return draft.conditions.some((one) => isSame(one, condition));
}

/** A search stays for the next choice; half a matcher goes, as it would count. */
function toggle(condition) {
  change(isChosen(condition) ? { conditions: draft.conditions.filter((one) => !isSame(one, condition)) }
    : { conditions: [...draft.conditions, condition], text: typedConditions(draft.text).length ? '' : draft.text });
}

function when() {
  const presets = { tonight: hourOfDay(0, EVENING), tomorrow: hourOfDay(1, EVENING) };
  const starts = [['now', 'Now'], ['tonight', `Tonight at ${EVENING}:00`], ['tomorrow', `Tomorrow at ${EVENING}:00`], ['other', 'Other time']]
    .filter(([name]) => name !== 'tonight' || new Date(presets.tonight) > serverNow());
  // a chosen day stays the same when the form is open past midnight
  const chosen = presets[draft.starts] && (presets[draft.starts] !== draft.start || !starts.some(([name]) => name === draft.starts)) ? 'other' : draft.starts;
  const nextHour = () => toField(serverNow() + 3_600_000).replace(/\d\d$/, '00');
  return html`${hasBegun() ? nothing : html`<fieldset><legend>Starts</legend>
      ${radios('starts', starts, chosen, (name) => change({ starts: name, start: presets[name] ?? (draft.start || nextHour()) }))}
      ${chosen === 'other' ? timeField('start', 'Start') : nothing}</fieldset>`}
    <fieldset><legend>${hasBegun() ? 'Lasts from now' : 'Lasts'}</legend>
      ${radios('lasts', [...DURATIONS, ['until', 'Until a time']], draft.lasts, (lasts) => change({ lasts, end: draft.lasts === 'until' ? draft.end : toField(draftSpan().until ?? serverNow()) }))}
      ${draft.lasts === 'until' ? timeField('end', 'End') : nothing}</fieldset>`;
}

function radios(name, options, chosen, choose) {
  return html`<div class="choices">${options.map(([value, text]) => html`<label class="choice">
    <input type="radio" name=${name} value=${value} .checked=${value === chosen} @change=${() => choose(value)}><span>${text}</span></label>`)}</div>`;
}

/** The value is bound as an attribute: setting the property would clear a date that is half typed. */
function timeField(name, label) {
  return html`<label class="field time">${label} (${ZONE})<input type="datetime-local" name=${name} required value=${draft[name]}
    @input=${({ target }) => change({ [name]: target.value, ...(name === 'start' ? { starts: 'other' } : {}) })}></label>`;
}

function loadPreview(matchers) {
  const key = JSON.stringify(matchers);
  if (preview.key === key && Date.now() - preview.askedAt < PREVIEW_REFRESH_MS) return;
  const asked = { ...(preview.key === key ? preview : {}), key, askedAt: Date.now() };
  preview = asked;
  clearTimeout(previewTimer);
  previewTimer = setTimeout(async () => {
    Object.assign(asked, await post('/api/v1/silence-preview', { matchers }).then((data) => ({ data, error: null }), (error) => ({ data: null, error })));
    requestRender();
  }, TYPING_PAUSE_MS);
}

function matching(matchers) {
  loadPreview(matchers);
  const { data, error } = preview;
  if (!data) return html`<p class=${error ? 'tone-crit' : 'muted'}>${error ? `${capitalize(error.message)}.` : 'Checking what it matches…'}</p>`;
  if (data.nodes === 0 && data.alerts === 0) return html`<p class="tone-warn"><strong>It matches no known node and no open alert.</strong> ${data.account_matchers ? `Your account adds ${data.account_matchers.join(' ')}, so other alerts are not covered. ` : ''}Check the spelling. A node must be named in full.</p>`;
  const nodes = (data.node_list ?? []).slice(0, SHOWN_NODES);
  const alerts = (data.alert_ids ?? []).map((id) => live.alerts.get(id)).filter(Boolean).slice(0, SHOWN_ALERTS);
  const more = (count) => (count > 0 ? html`<li class="small">and ${formatCount(count)} more</li>` : nothing);
  return html`${data.nodes ? html`<h3>It covers ${pluralize(data.nodes, 'node')}</h3><ul>${nodes.map(({ cluster, node, all_alerts: all }) => html`
      <li><bdi>${node}</bdi> <span class="small">${live.clusters.size > 1 ? `in ${cluster} ` : ''}${all ? '' : '(some of its alerts)'}</span></li>`)}${more(data.nodes - nodes.length)}</ul>` : nothing}
    <h3>It matches ${data.alerts ? `${formatCount(data.alerts)} of ${pluralize(data.open, 'open alert')}` : 'no alert that is open now'}</h3>
    ${alerts.length ? html`<ul>${alerts.map((alert) => html`<li><a href=${linkTo('alert', alert.id)}>${alertText(alert)}</a></li>`)}${more(data.alerts - alerts.length)}</ul>` : nothing}`;
}

function alertText(alert) {
  const { text, nodeEnd } = rowText(alert);
  return alert.node && !nodeEnd ? `${alert.node}: ${text}` : text;
}

async function submit(event) {
  event.preventDefault();
  const { from, until, problem } = draftSpan();
  const matchers = draftMatchers();
  if (problem || !matchers.length) return;
  const iso = (time) => new Date(time).toISOString();
  const request = {
    matchers, comment: draft.comment.trim(), all: draft.all, from: from === null ? undefined : iso(from),
    ...(draft.lasts === 'until' ? { until: iso(until) } : { duration: draft.lasts }),
    describe: (created) => (created.state === 'pending' ? `Planned from ${spanText(created.starts_at, created.ends_at)}` : undefined),
  };
  if (!await silence(FORM, draft.edited ? changesOf(draft.edited, request) : request)) return;
  reset();
  if (route.view === 'silences') updateQuery({ node: '', cluster: '' });
}

/** Leaves out what the user has not changed, so that a colleague's edit of it stays, and a time keeps its seconds. */
function changesOf(edited, request) {
  const unless = (isUnchanged, value) => (isUnchanged ? undefined : value);
  const isShown = (time, stored) => time && toField(time) === toField(stored);
  return {
    ...request,
    id: edited.id,
    matchers: unless(String(request.matchers) === String(matchersFrom(conditionsOf(edited.matchers))), request.matchers),
    comment: unless(request.comment === edited.comment, request.comment),
    // the server takes any past start for now
    from: unless(hasBegun() || isShown(request.from, edited.starts_at), request.from ?? new Date(0).toISOString()),
    until: unless(isShown(request.until, edited.ends_at), request.until),
  };
}
