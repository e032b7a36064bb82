/**
 * Who would hear of an alert or a dead node if no one acknowledges: receivers, people and times, with the row or rule for
 * each. The question is in the URL, so a link shows the same.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { capitalize, inLocalTime } from '../format.js';
import { iconLabel } from '../icons.js';
import { ZONE } from '../planned-time.js';
import { cachedGet, invalidate } from '../query-cache.js';
import { route, updateQuery } from '../router.js';
import { routeReason, ruleLink } from '../rules/rule-text.js';
import { loadingText } from '../ui.js';

const PATH = '/api/v1/routes/test';
const REFRESH_MS = 60_000;
const SEVERITIES = ['critical', 'warning', 'info'];
const CHANGES = { fired: 'fires', escalated: 'escalates', routed: 'is routed again', suppressed: 'is suppressed' };

/** The view. */
export function view() {
  const [labels, at] = [route.query.get('labels') ?? '', route.query.get('at') ?? ''];
  const severity = route.query.get('severity') ?? SEVERITIES[0];
  const response = cachedGet(path(labels, severity, at), REFRESH_MS);
  return html`<div class="title-line"><h1>Who would be notified?</h1><span class="small">A test of the routes; nothing is sent</span></div>
    <div class="stack"><form class="panel pad route-form" @submit=${submit}>
      <label class="field wide"><span>Labels of an alert, or a node that dies</span><input name="labels" .value=${labels} placeholder="team=db env=prod, or db-1"
        autocapitalize="none" autocomplete="off" spellcheck="false"></label>
      <label class="field"><span>Severity</span><select name="severity">${SEVERITIES.map((one) => html`
        <option value=${one} .selected=${one === severity}>${one}</option>`)}</select></label>
      <label class="field"><span>Happens at (${ZONE})</span><input name="at" .value=${at} placeholder="now, or sat 03:00" autocapitalize="none" autocomplete="off"></label>
      <button class="button primary" data-act="test-routes">Test</button></form>
    ${response.data ? answer(response.data)
    : html`<section class="panel pad"><p class=${response.error ? 'tone-crit' : 'muted'} role=${response.error ? 'alert' : 'status'}>${loadingText(response)}</p></section>`}</div>`;
}

/** A severity among the labels wins over the selected one. */
function path(labels, severity, at) {
  const words = labels.match(/(?:"(?:[^"\\]|\\.)*"?|[^\s,"])+/g) ?? [];
  if (!words.some((word) => word.startsWith('severity='))) words.push(`severity=${severity}`);
  const time = at.trim() === '' || at.trim() === 'now' ? [] : [['at', at], ['time_zone', ZONE]];
  return `${PATH}?${new URLSearchParams([...words.map((word) => ['label', word]), ...time])}`;
}

function submit(event) {
  event.preventDefault();
  invalidate(PATH);
  updateQuery(Object.fromEntries(new FormData(event.target)));
}

function answer({ alert, dead_nodes: dead, until, steps, rows, notes }) {
  const varies = (field) => new Set(steps.map((one) => one[field])).size > 1;
  const name = (one) => `${dead.length || varies('alert') ? `${one.alert} ` : ''}${CHANGES[one.change]}${varies('severity') ? ` as ${one.severity}` : ''}`;
  const title = dead.length ? `If ${dead.join(', ')} ${dead.length === 1 ? 'dies' : 'die'} and no one acknowledges` : `If no one acknowledges this ${alert.severity} alert`;
  return html`<section class="panel pad" aria-labelledby="steps-title"><h2 id="steps-title">${title}
        <span class="small">until ${time(until)}; times in ${ZONE}</span></h2>
      ${[alert.labels, ...alert.other_labels ?? []].map((labels) => html`<p class="small">${words(alert, labels)}</p>`)}
      ${notes.map((note) => html`<p class="tone-warn">${note}</p>`)}
      <ol class="route-steps">${steps.map((one) => step(one, name(one)))}</ol>
      ${steps.some(({ again }) => again.length) ? html`<p class="small">Each level of the default escalation also goes to the receivers of the alert.</p>` : nothing}</section>
    ${rows.length ? html`<section class="panel pad" aria-labelledby="rows-title"><h2 id="rows-title">Rows that fit</h2>
      <ul class="route-names">${rows.map(({ rule, why_not: whyNot }) => html`<li>
        <span>${whyNot ? `Does not apply: ${whyNot}` : iconLabel('pass', 'Applies')}</span>${ruleLink(rule)}</li>`)}</ul></section>` : nothing}`;
}

/** The alert with one of the sets of labels by which it is routed. */
function words({ alert_type: type, node }, labels) {
  return Object.entries({ type, ...node ? { node } : {}, ...labels }).map(([name, value]) => `${name}=${value}`).join(' ');
}

function step({ at, after, every, last_at: lastAt, suppressed, to }, what) {
  return html`<li><h3>${time(at)} <span class="small">${what}${after === '0s' ? '' : ` after ${after}`}${every ? `, then every ${every} until ${time(lastAt)}` : ''}</span></h3>
    ${suppressed ? html`<p class="tone-warn">Nothing is sent: ${inLocalTime(suppressed)}</p>` : nothing}
    <ul class="route-names">${to.map((one) => html`<li><span>${recipient(one)}</span>${routeReason(one)}</li>`)}</ul></li>`;
}

function recipient({ name, person, receivers, unreached, for: consequence }) {
  const ways = receivers.map((one) => (one.after === '0s' ? one.name : `${one.name} after ${one.after}`)).join(', ');
  return html`<b>${name}</b>${person && person !== name ? ` (${person})` : ''}${ways && ways !== name ? ` → ${ways}` : ''}
    ${consequence ? html`<span class="small">for ${consequence}</span>` : nothing}
    ${unreached ? html`<span class="tone-warn">${capitalize(unreached)}</span>` : nothing}`;
}

/** Weekday, date and time in this device's time zone. */
function time(iso) {
  return new Date(iso).toLocaleString('en-GB', { weekday: 'short', day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit' });
}

/** Keyboard shortcuts of this view. */
export const shortcuts = {};

/** The window title. */
export function title() {
  return 'Who would be notified?';
}
