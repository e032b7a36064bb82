/**
 * One alert. First what a responder needs: what is wrong and since when, its chart, who knows, what to do. Then its timeline,
 * its rule, other occurrences and raw data.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { ackDurations, acknowledge, actionState, addAsNote, canAcknowledge, canResolve, handsOff, notes, resolve } from './alert-actions.js';
import { consequencesOf, consequencesPanel, nodesPanel } from './alert-consequences.js';
import { escalateButton } from './alert-escalation.js';
import { hasCause, isSilenced, startedAt } from '../alert-list/alert-filter.js';
import { canRespond, mayChange } from '../api.js';
import { coverage, coveredNotice, followersPanel, groupProperties } from './alert-group.js';
import { handBackButtons } from './alert-hand-back.js';
import { chipsOf, labelLink } from './alert-labels.js';
import { notesOf, notesPanel, previousNote } from './alert-notes.js';
import { reasons, routing, suppressions } from './alert-reasons.js';
import { actionButtons, actionError, alertClasses, alertFlags, escalationText, headline, limitText, messageWhenFired, severityLabel } from '../alert-list/alert-row.js';
import { whatToDo } from './alert-runbook.js';
import { limitsFor, matchingSeries, seriesAround, seriesOfWindow, seriesTitle, windowsOf } from './alert-series.js';
import { latestSnapshots } from './alert-snapshots.js';
import { isExternal, sourceUrl } from './alert-text.js';
import { changesBefore, isRecovery, timeline, whoKnows } from './alert-timeline.js';
import { capitalize, formatDuration, formatNumber, formatTime, humanize, inLocalTime } from '../format.js';
import { iconLabel } from '../icons.js';
import { jsonTree } from '../diagnostics/json-tree.js';
import { live } from '../live-state.js';
import { cachedGet } from '../query-cache.js';
import { requestRender } from '../render.js';
import { linkTo, listLink, navigate, route } from '../router.js';
import { serverNow } from '../server-clock.js';
import { equal, matchersOf, silencedNotice, silenceForm, suppressionText } from '../silences/silence-actions.js';
import '../charts/time-chart.js';
import { loadingText, property } from '../ui.js';

const HOUR_MS = 3_600_000;
const CHART_LEAD_MS = 300_000;
const REFRESH_MS = 10_000;
const REFRESH_RELATED_MS = 30_000;
/** The cluster of the alerts about Tocsin itself. */
const OWN_CLUSTER = 'tocsin';

/** @type {?{exceptionFields: Function}} The module that offers rows of exceptions, once somebody has asked for them. */
let exceptions = null;

/** @type {?{copyButton?: Function}} The module that copies the timeline; empty while it loads. No response needs it, so it comes last. */
let markdown = null;

async function loadMarkdown() {
  markdown = {};
  markdown = await import('./alert-markdown.js');
  requestRender();
}

/** The view. */
export function view() {
  if (!markdown) loadMarkdown();
  const { alert, error } = currentAlert();
  if (!alert) {
    return html`<div class="empty"><h1>${error?.status === 404 ? 'Alert not found' : error ? 'Alert could not be loaded' : 'Loading…'}</h1>
      <p>${error ? loadingText({ error }, 'The link may be incomplete, or the alert is so old that it is no longer kept.') : ''}</p>
      <p><a href="#/history">Look in the history</a> or at the <a href="#/now">open alerts</a>.</p></div>`;
  }
  const why = cachedGet(apiPath(alert.id, '/why'), REFRESH_MS);
  const consequences = consequencesOf(alert);
  const loading = why.data ? nothing : html`<p class="muted">${loadingText(why)}</p>`;
  return html`<article class="alert-view ${alertClasses(alert)}">
    ${header(alert)}
    ${previousNote(alert)}
    ${output(alert)}
    ${isExternal(alert) ? source(alert) : charts(alert)}
    <div class="columns">
      <div class="stack"><section class="panel pad" aria-labelledby="knows-title"><h2 id="knows-title">Who knows</h2>
        ${why.data ? whoKnows(alert, why.data.notifications) : loading}</section>${nodesPanel(alert)}${followersPanel(alert)}${consequencesPanel(consequences)}${notesPanel(alert)}</div>
      ${whatToDo(alert)}
    </div>
    <div class="columns">
      <section class="panel pad" aria-labelledby="timeline-title"><div class="title-line"><h2 id="timeline-title">Timeline</h2>
        ${why.data ? markdown.copyButton?.(alert, why.data, notesOf(alert), consequences) : nothing}</div>
        ${why.data ? html`${timeline(alert, why.data)}${recoveryStop(alert, why.data.transitions)}` : loading}</section>
      <section class="panel pad" aria-labelledby="reasons-title"><h2 id="reasons-title">${alert.fired_at ? 'Why it fired' : 'Reasons'}</h2>
        ${why.data ? html`${suppressions(why.data.suppressed_by)}${reasons(alert, why.data)}${routing(alert, why.data.routed_by)}${exceptionOffer(alert)}` : loading}</section>
    </div>
    <div class="columns">${otherOccurrences(alert)}${details(alert)}</div>
  </article><div class="list-foot">${coveredNotice()}</div>`;
}

/** The alert in the URL: the live one, or that of the history. */
function currentAlert() {
  const open = live.alerts.get(route.id) ?? live.resolved.get(route.id);
  const { data, error } = cachedGet(open ? null : apiPath(route.id), REFRESH_MS);
  return { alert: open ?? data, error };
}

function apiPath(id, tail = '') {
  return `/api/v1/alerts/${encodeURIComponent(id)}${tail}`;
}

function header(alert) {
  return html`<header class="panel pad view-header">
    <p class="breadcrumbs"><a href=${listLink}>Alerts</a> › <a href=${linkTo('cluster', alert.cluster)}><bdi>${alert.cluster}</bdi></a></p>
    <div class="severity-line">${severityLabel(alert, 'large')}<span class="state">${alert.state}</span>${alertFlags(alert)}</div>
    <h1 dir="auto">${headline(alert)}</h1>
    <dl class="properties">
      ${alert.node ? property('Node', html`<a href=${linkTo('node', alert.node, { cluster: alert.cluster })}><bdi>${alert.node}</bdi></a>`) : nothing}
      ${property('Since', html`<time datetime=${startedAt(alert)}>${formatTime(startedAt(alert), serverNow())}</time> (${alert.state === 'resolved'
    ? `lasted ${duration(alert)}` : `${formatDuration(serverNow() - Date.parse(startedAt(alert)))} ago`})`)}
      ${alert.value === null || countsItsNodes(alert) ? nothing : property('Value', html`<b>${formatNumber(alert.value)}</b>${limitText(alert) ? ` (${limitText(alert)})` : ''}`)}
      ${alert.context?.changed_by_exception ? property('Exception', capitalize(String(alert.context.changed_by_exception))) : nothing}
      ${changesBefore(alert).length ? property('Before this', changesBefore(alert).map(({ message, at }, i) => html`${
    i ? ', ' : ''}<bdi>${message}</bdi> at ${formatTime(at, serverNow())}`)) : nothing}
      ${messageWhenFired(alert) ? property('When it fired', messageWhenFired(alert)) : nothing}
      ${groupProperties(alert)}
      ${status(alert)}
    </dl>
    ${labels(alert)}
    ${actions(alert)}${actionError(alert)}
    ${silencing(alert)}${readOnlyNote(alert)}
  </header>`;
}

/** @param {{node: ?string, subject: string, alert_type: string}} alert */
function exceptionOffer(alert) {
  // no exception applies to the page of a colleague
  if (alert.alert_type === 'manual_page') return nothing;
  const load = async () => {
    exceptions = await import('../rules/exceptions.js');
    requestRender();
  };
  return html`<details class="exception-offer" @toggle=${load}><summary>Change this alert for <bdi>${alert.node ?? alert.subject}</bdi></summary>
    ${exceptions?.exceptionFields(alert) ?? 'Loading…'}</details>`;
}

/** Such a value says nothing that the message does not. */
function countsItsNodes({ value, limit, context }) {
  return typeof limit !== 'number' && Array.isArray(context?.nodes) && context.nodes.length === value;
}

/** Says why an account with matchers finds no buttons. A viewer is told so above every view. */
function readOnlyNote(alert) {
  return alert.state !== 'resolved' && canRespond() && !mayChange('response', alert)
    ? html`<p class="small"><b>Read-only.</b> This alert is not among those that your account may respond to.</p>` : nothing;
}

function labels(alert) {
  const chips = chipsOf(alert);
  return chips.length ? html`<div class="chips">${chips.map(labelLink)}</div>` : nothing;
}

/** In place of a chart: the data behind an alert of another system is in that system. */
function source(alert) {
  const url = sourceUrl(alert);
  return url ? html`<p class="panel pad source-note">Another system raised this alert and has its data.
    <a href=${url} target="_blank" rel="noopener noreferrer">Open the graph at ${new URL(url).host} ↗</a></p>` : nothing;
}

function duration(alert) {
  return formatDuration(Date.parse(alert.resolved_at) - Date.parse(startedAt(alert)));
}

function status(alert) {
  if (alert.state === 'resolved') return property('Resolved', `${capitalize(inLocalTime(alert.resolved_because))}${
    typeof alert.resolved_value === 'number' ? `, now ${formatNumber(alert.resolved_value)}` : ''}`);
  if (hasCause(alert)) {
    return property('Not notified', html`<a href=${linkTo('alert', alert.suppression.id)}>${capitalize(suppressionText(alert))}</a>`);
  }
  return property(alert.state === 'acknowledged' ? 'Acknowledged' : 'Escalation', escalationText(alert));
}

/** The end of what a failed job or check wrote. */
function output({ context }) {
  return context?.output ? html`<section class="panel pad" aria-labelledby="output-title"><h2 id="output-title">Output</h2>
    <pre class="output">${context.output}</pre></section>` : nothing;
}

/**
 * The form to acknowledge the alert with a note, or the buttons if it cannot be acknowledged now. If a colleague was faster, the form
 * stays to add what was typed as a note.
 */
function actions(alert) {
  const { message, duration } = noteFor(alert);
  const { sendAt, sending } = actionState(alert);
  const late = !canAcknowledge(alert);
  // while the user types, the field stays: without it, the next keys would be shortcuts
  if (late && (sendAt || sending || !message.trim()) && document.activeElement.name !== 'message') {
    return html`<div class="ack-form">${actionButtons(alert, true, html`${handBackButtons(alert)}${escalateButton(alert)}`)}</div>`;
  }
  const covers = late ? null : coverage(alert);
  const write = ({ target }) => {
    notes.set(alert.id, { ...noteFor(alert), [target.name]: target.value });
    // the form is reused for the next alert, whose note differs only from what was rendered
    requestRender();
  };
  const submit = (event) => {
    event.preventDefault();
    document.activeElement.blur();
    if (late) addAsNote(alert, noteFor(alert).message.trim());
    else acknowledgeWithNote(alert);
  };
  return html`<form class="ack-form" @input=${write} @submit=${submit}>
    <label class="field grow"><span class="visually-hidden">Note</span>
      <input name="message" .value=${message} maxlength="4096" autocomplete="off" placeholder="Note (optional)"></label>
    ${late ? nothing : html`<label class="select-field"><span class="visually-hidden">Duration of the acknowledgement</span>
      <select name="duration">${ackDurations().map(([value, text]) => html`
        <option value=${value} .selected=${value === duration}>${text}</option>`)}</select></label>`}
    <div class="actions">${late ? html`<button class="button primary" data-act="late-note">Add note</button>`
    : html`<button class="button primary" data-act="ack">Acknowledge${covers ? ` ${covers.count}` : ''}</button>`}
      ${handBackButtons(alert)}${escalateButton(alert)}
      ${canResolve(alert) ? html`<button class="button" type="button" data-act="resolve" @click=${() => resolve(alert)}>Resolve</button>` : nothing}</div>
  </form>${covers ? html`<p class="covers">${covers.text}</p>` : nothing}`;
}

function noteFor({ id }) {
  return notes.get(id) ?? { message: '', duration: '' };
}

function acknowledgeWithNote(alert) {
  const { message, duration } = noteFor(alert);
  acknowledge(alert, { message: message.trim(), duration });
}

/** The button that stops recovery actions; nothing if none is planned, or they are stopped already. */
function recoveryStop(alert, transitions) {
  const recoveries = transitions.filter(isRecovery);
  const stopped = recoveries.some(({ detail }) => detail.includes('hands off: '));
  if (!canAcknowledge(alert) || !canResolve(alert) || !recoveries.length || stopped) return nothing;
  return html`<button class="button" data-act="hands-off" title="No further recovery actions for this alert"
    @click=${() => handsOff(alert)}>Stop recovery actions</button>`;
}

/** The form to silence the alert or its node, or to end its silence. */
function silencing(alert) {
  const key = `alert ${alert.id}`;
  if (alert.state === 'resolved') return nothing;
  if (isSilenced(alert)) return silencedNotice(key, alert);
  const node = alert.node ? [[`all of ${alert.node}`, [equal('cluster', alert.cluster), equal('node', alert.node)]]] : [];
  return mayChange('alert', alert) ? silenceForm(key, [[alert.severity === 'critical' ? 'this alert' : 'this alert, unless it gets worse', matchersOf(alert)], ...node]) : nothing;
}

/** The last hour of the alert's windows and totals, and of its reading. The limit of a window is none of its readings. */
function charts(alert) {
  const windows = windowsOf(alert);
  const { data } = seriesAround(alert);
  const series = data && (windows.length ? seriesOfWindow(windows, data.series) : matchingSeries(alert, data.series));
  const all = windows.map((each) => [each, ...windowTitle(each), each.limits]);
  if (series?.points.length) {
    const name = [seriesTitle(series), series.key.percentile].filter(Boolean).join(' ');
    all.push([series, name, [series.node ?? alert.cluster, series.unit], windows.length ? [] : limitsFor(alert, series)]);
  }
  const from = Math.max(serverNow() - HOUR_MS, Math.min(Date.parse(alert.since) - CHART_LEAD_MS, ...all.map(([each]) => each.points[0][0])));
  const events = [[alert.fired_at, 'fired'], [alert.acknowledged_at, 'acknowledged'], [alert.resolved_at, 'resolved']]
    .filter(([at]) => at).map(([at, text]) => ({ at: Date.parse(at), text }));
  const [first, ...others] = all.map(([{ points, unit }, name, about, limits], i) => html`<section class="panel pad" aria-labelledby="chart-title${i || ''}">
    <h2 id="chart-title${i || ''}">${name} <span class="small">${about.filter(Boolean).join(', ')}</span></h2>
    <time-chart class="medium" .data=${{ lines: [{ name, points, strong: true }], limits, events, unit, from, to: serverNow(), height: 190 }}></time-chart></section>`);
  return html`${first}${others.length > 1 ? html`<div class="charts">${others}</div>` : others}`;
}

/** "Increase over 1h" and what it is of; for a value that a rule computes, the name of the rule. */
function windowTitle({ key, node, labels }) {
  if (!key.figure) return [capitalize(key.name), []];
  return [capitalize(humanize(key.figure)) + (key.over && ` over ${key.over}`), [key.name, key.where, node, ...Object.values(labels)]];
}

/** Type and labels, and the raw documents: those captured for the alert, the latest snapshots of its nodes, and the alert itself. */
function details(alert) {
  const { data } = cachedGet(`/api/v1/diagnostics?alert_id=${encodeURIComponent(alert.id)}&limit=10`, REFRESH_RELATED_MS);
  const ofNodes = new URLSearchParams({ cluster: alert.cluster, type: 'system_state', limit: 50, ...(alert.node && { node: alert.node }) });
  const snapshots = cachedGet(`/api/v1/diagnostics?${ofNodes}`, REFRESH_RELATED_MS).data?.diagnostics ?? [];
  const captures = [...(data?.diagnostics ?? []).filter((each) => concerns(each, alert)), ...latestSnapshots(alert, snapshots)];
  return html`<section class="panel pad" aria-labelledby="details-title"><h2 id="details-title">Details</h2>
    <dl class="properties flat">${property('Type', humanize(alert.alert_type))}${property('Id', alert.id)}
      ${Object.entries(alert.labels ?? {}).map(([name, value]) => property(name, value))}</dl>
    ${captures.map((each) => html`<details class="capture"><summary>${capitalize(humanize(each.type))} <span class="small">${each.node ?? each.cluster}, ${formatTime(each.at, serverNow())}</span></summary>
      ${jsonTree(each.document, `alert ${each.id}`, each.alert_id ? 2 : 4)}</details>`)}
    <details class="raw"><summary>The alert as JSON</summary>${jsonTree(alert, `alert ${alert.id}`, 1)}</details></section>`;
}

/** Tocsin captures the state of its own host for every critical alert; it says nothing about another node. */
function concerns({ node, document }, alert) {
  return document.snapshot_type !== 'alert_capture' || node === alert.node || alert.cluster === OWN_CLUSTER;
}

function otherOccurrences(alert) {
  const { data } = cachedGet(`/api/v1/alerts?${new URLSearchParams({ key: alert.key, limit: 20 })}`, REFRESH_RELATED_MS);
  if (!data) return nothing;
  const others = data.alerts.filter((each) => each.id !== alert.id && each.key === alert.key);
  return html`<section class="panel pad" aria-labelledby="others-title"><h2 id="others-title">Other occurrences</h2>
    ${others.length ? html`<div class="scroll" tabindex="0" role="region" aria-labelledby="others-title"><table class="responsive">
      <thead><tr><th>Fired</th><th>Severity</th><th class="right">Duration</th><th>Acknowledged by</th></tr></thead>
      <tbody>${others.map((each) => html`<tr><td class="title"><a href=${linkTo('alert', each.id)}>${formatTime(startedAt(each), serverNow())}</a></td><td>${iconLabel(each.severity)}</td>
        <td class="right" data-label="duration">${each.resolved_at ? duration(each) : each.state}</td>
        <td data-label="acknowledged by">${each.acknowledged_by ?? '–'}</td></tr>`)}</tbody></table></div>`
    : html`<p class="muted">No other occurrences.</p>`}</section>`;
}

/** Keyboard shortcuts of this view. */
export const shortcuts = {
  a: () => withAlert(acknowledgeWithNote),
  r: () => withAlert(resolve),
  k: () => navigate('now'),
};

function withAlert(action) {
  const { alert } = currentAlert();
  if (alert) action(alert);
}

/** The window title. */
export function title() {
  const { alert } = currentAlert();
  return alert ? headline(alert) : 'Alert';
}
