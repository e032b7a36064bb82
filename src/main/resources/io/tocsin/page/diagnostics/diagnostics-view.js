/**
 * Captured traces, analyses and snapshots: a list, and the selected one as a JSON tree.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { capitalize, formatDuration, formatTime, humanize } from '../format.js';
import { jsonTree } from './json-tree.js';
import { live } from '../live-state.js';
import { cachedGet } from '../query-cache.js';
import { linkTo, navigate, route } from '../router.js';
import { serverNow } from '../server-clock.js';
import { loadingText, property, selectField } from '../ui.js';

const REFRESH_MS = 15_000;
const TYPES = [['', 'All'], ['debug_trace', 'Traces'], ['performance_analysis', 'Analyses'], ['system_state', 'Snapshots']];

/** The view. */
export function view() {
  const response = filteredList();
  const list = listed(response);
  const selected = list.find((each) => each.id === route.id) ?? (route.id ? linkedCapture() : list[0]);
  const clusters = [['', 'All'], ...[...live.clusters.keys()].sort().map((name) => [name, name])];
  return html`<div class="title-line"><h1>Diagnostics</h1><span class="selects push">
      ${selectField('type', 'Type', TYPES, route.query.get('type') ?? '')}${selectField('cluster', 'Cluster', clusters, route.query.get('cluster') ?? '')}</span></div>
    ${list.length || selected ? html`<div class="columns narrow-first">
      <nav class="panel capture-list" aria-label="Captured diagnostics">${list.map((each) => listEntry(each, selected))}</nav>
      ${selected ? details(selected) : nothing}</div>` : html`<div class="panel empty">${emptyState(response)}</div>`}`;
}

/** The captures that match the filters in the URL. */
function filteredList() {
  const query = new URLSearchParams({ limit: 100 });
  for (const name of ['cluster', 'type', 'node']) {
    if (route.query.get(name)) query.set(name, route.query.get(name));
  }
  return cachedGet(`/api/v1/diagnostics?${query}`, REFRESH_MS);
}

/** Tocsin's snapshot of itself says nothing about another server, so those are listed only for the type "Snapshots". */
function listed(response) {
  return (response.data?.diagnostics ?? []).filter(({ document }) => route.query.get('type') || document?.labels?.alert_about !== 'other');
}

/** The capture that the URL names, which need not be in the list. */
function linkedCapture() {
  return cachedGet(`/api/v1/diagnostics/${encodeURIComponent(route.id)}`, REFRESH_MS).data;
}

function emptyState(response) {
  if (!response.data || response.overdue) return html`<h3>${loadingText(response, 'Diagnostics are not available on this server.')}</h3>`;
  return html`<h3>No diagnostics</h3>
    <p>Traces, analyses and snapshots that your systems send appear here, and Tocsin's snapshots for critical alerts about its own host.</p>`;
}

function listEntry(capture, selected) {
  const query = Object.fromEntries(route.query);
  return html`<a class="capture-entry" href=${linkTo('diagnostics', capture.id, query)} aria-current=${capture.id === selected?.id ? 'true' : nothing}>
    <b>${capitalize(humanize(capture.type))}</b><time class="small" datetime=${capture.at} title=${formatTime(capture.at, serverNow())}>${formatDuration(serverNow() - Date.parse(capture.at))} ago</time>
    <span class="small">${subject(capture)}</span><span class="small right">${capture.node ?? capture.cluster}</span></a>`;
}

/** The component and the kind of a capture: "gateway · slow request". */
function subject({ document }) {
  const { component, trace_type: trace, analysis_type: analysis, snapshot_type: snapshot } = document ?? {};
  if (snapshot === 'alert_capture') return 'Tocsin itself, when an alert became critical';
  return [component, trace ?? analysis ?? snapshot].filter(Boolean).map(humanize).join(' · ');
}

function details(capture) {
  const alertId = capture.document?.labels?.alert_id;
  return html`<section class="panel pad" aria-labelledby="capture-title"><h2 id="capture-title">${capitalize(humanize(capture.type))}</h2>
    <dl class="properties flat">
      ${property('Captured', formatTime(capture.at, serverNow()))}
      ${property('Source', `${capture.node ? `${capture.node}, ` : ''}${capture.cluster}`)}
      ${subject(capture) ? property('Subject', subject(capture)) : nothing}
      ${alertId ? property('Alert', html`<a href=${linkTo('alert', alertId)}>Show alert</a>`) : nothing}</dl>
    ${jsonTree(capture.document, `diagnostics ${capture.id}`, 3)}</section>`;
}

function select(step) {
  const list = listed(filteredList());
  const current = Math.max(0, list.findIndex((each) => each.id === route.id));
  const next = list[Math.max(0, Math.min(list.length - 1, current + step))];
  if (next) navigate('diagnostics', next.id, Object.fromEntries(route.query));
}

/** Keyboard shortcuts of this view. */
export const shortcuts = { j: () => select(1), k: () => select(-1) };

/** The window title. */
export function title() {
  return 'Diagnostics';
}
