/**
 * One node: its state and labels, its alerts, changes, charts and checks, and the buttons that silence or forget it.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { isChange } from '../alert-list/alert-filter.js';
import { rowText } from '../alert/alert-text.js';
import { mayChange, post } from '../api.js';
import { checkState, checkTable, loadChecks } from './check-table.js';
import { hasOwnClusters } from '../alert-list/cluster-cards.js';
import { clusterCharts } from './cluster-charts.js';
import { capitalize, formatDuration, formatTime } from '../format.js';
import { iconLabel, toneClass } from '../icons.js';
import { incompleteNotice, labelChips } from './inventory.js';
import { live } from '../live-state.js';
import { isTocsin, nodeState, shownState, silencedFlag, TOCSIN_ITSELF, usageBar } from './node-table.js';
import { historyPanel, loadHistory } from './probe-history.js';
import { cachedGet, invalidate, noneText } from '../query-cache.js';
import { requestRender } from '../render.js';
import { linkTo, navigate, route, updateQuery } from '../router.js';
import { serverNow } from '../server-clock.js';
import { suppressionFlag } from '../silences/silence-actions.js';
import { dialogButtons, loadingText, property, showDialog } from '../ui.js';
import { userName } from '../user-name.js';

const REFRESH_MS = 10_000;
const SHOWN_ALERTS = 20;
const SHOWN_CHANGES = 5;
const SHOWN_NODES = 20;
/** So many probes have a panel. The others have a strip in the table, whose link opens theirs. */
const SHOWN_PROBES = 3;
/** Past changes and past problems come in one response. */
const LOADED_ALERTS = 100;

/** Why the server has refused to forget a node: `{cluster, node, message}`. */
let refusal = null;

/** The view. */
export function view() {
  const cluster = route.query.get('cluster') ?? 'default';
  const name = route.id;
  const which = { cluster, node: name };
  const response = cachedGet(`/api/v1/nodes?${new URLSearchParams(which)}`, REFRESH_MS);
  const node = response.data?.nodes[0];
  const metrics = route.query.has('metrics');
  const { checks, responses, notices } = loadChecks(which);
  const probes = checks.filter(({ kind }) => kind === 'probe').sort((a, b) => a.name.localeCompare(b.name));
  const detailed = [...new Set([...probes.filter((probe) => probe.name === route.query.get('probe')), ...probes])].slice(0, SHOWN_PROBES);
  const history = loadHistory(detailed, true);
  // a site that is only probed has no machine to show
  const probedOnly = checks.some(history.of) && probes.length === checks.length && !hasUsage(node);
  const isOwn = mayChange('node', { ...which, labels: node?.labels });
  return html`<div class="stack">
    <header class="panel pad view-header ${toneClass(node && shownState(node).word)}">
      <p class="breadcrumbs"><a href="#/nodes">Nodes</a>${hasOwnClusters() ? html` › <a href=${linkTo('cluster', cluster)}><bdi>${cluster}</bdi></a>` : nothing}</p>
      <div class="title-line"><h1><bdi>${name}</bdi></h1>${isTocsin(which) ? html`<span class="flag">${TOCSIN_ITSELF}</span>` : nothing}${node ? [nodeState(node), silencedFlag(node)] : nothing}
        <span>${labelChips(node?.labels, (q) => navigate('nodes', '', { q }))}</span></div>
      ${node && !node.only_alerts ? properties(node, probedOnly, cluster) : withoutReadings(response)}
      <div class="node-actions">${isOwn ? html`<button class="button" data-act="plan-silence"
          @click=${() => navigate('silences', '', live.clusters.size === 1 ? { node: name } : which)}>Silence…</button>` : nothing}
        ${node && !node.only_alerts && isOwn ? html`<button class="button" data-act="forget" @click=${() => forget(which)}>Forget…</button>` : nothing}</div>
      ${refusal?.cluster === cluster && refusal.node === name ? html`<p class="error" role="alert">${refusal.message}</p>` : nothing}
    </header>
    ${openAlerts(which)}
    ${changes(which)}
    ${detailed.map((probe) => (history.of(probe) ? historyPanel(history.of(probe), checkState(probe)) : nothing))}
    ${clusterCharts(cluster, name, undefined, ['resource_usage', 'throughput', 'latency'], probedOnly)}
    <section class="panel pad"><h2>Checks</h2>${notices}${checks.length ? checkTable(checks, false, history.error ? [] : detailed) : html`<p class="muted">${noneText('Nothing checks this node.', ...responses)}</p>`}</section>
    ${components(node?.components ?? [])}
    ${pastAlerts(which)}
    <p><button class="button" aria-expanded=${metrics} @click=${() => updateQuery({ metrics: metrics ? '' : 'yes' })}>Other metrics</button></p>
    ${metrics ? clusterCharts(cluster, name, undefined, ['metric']) : nothing}
  </div>`;
}

function withoutReadings(response) {
  if (!response.data) return html`<p class="muted">${loadingText(response)}</p>`;
  if (response.data.nodes.length) return html`<p class="muted">Tocsin knows this node only from the alerts that were posted to it.</p>`;
  return response.data.unavailable_clusters.length ? incompleteNotice(response.data, 'node')
    : html`<p class="muted">${noneText('This node sends no readings, or it was forgotten.', response)}</p>`;
}

function hasUsage(node) {
  return Object.values(node?.usage ?? {}).some((value) => value != null);
}

function properties({ usage = {}, last_seen: lastSeen, failing_check: check, depends_on: upstream = [], needed_by: dependents = [] }, probedOnly, cluster) {
  return html`<dl class="properties">
    ${probedOnly ? nothing : html`${property('CPU', usageBar(usage.cpu_percent))}${property('Memory', usageBar(usage.memory_percent))}
    ${property('Fullest disk', usageBar(usage.disk_percent, usage.disk))}`}
    ${check && probedOnly ? nothing : property('Last heard', lastSeen ? `${formatDuration(serverNow() - Date.parse(lastSeen))} ago` : 'never')}
    ${check ? property('Failing check', check.error ?? check.name) : nothing}
    ${relatedNodes('Depends on', upstream, cluster)}${relatedNodes('Needed by', dependents, cluster)}</dl>`;
}

function relatedNodes(label, names, cluster) {
  const links = names.slice(0, SHOWN_NODES).map((name, i) => html`${i ? ', ' : ''}<a href=${linkTo('node', name, { cluster })}><bdi>${name}</bdi></a>`);
  return names.length ? property(label, html`<span>${links}${names.length > SHOWN_NODES ? ` and ${names.length - SHOWN_NODES} more` : ''}</span>`) : nothing;
}

function liveAlerts({ cluster, node }, all = live.alerts) {
  return [...all.values()].filter((alert) => alert.cluster === cluster && alert.node === node && alert.fired_at);
}

function resolvedAlerts(which) {
  return cachedGet(`/api/v1/alerts?${new URLSearchParams({ ...which, state: 'resolved', limit: LOADED_ALERTS })}`, REFRESH_MS);
}

/** The latest changes, whether their alerts are still open or not. */
function changes(which) {
  const all = [...resolvedAlerts(which).data?.alerts ?? [], ...liveAlerts(which, live.resolved), ...liveAlerts(which)];
  const at = (alert) => alert.context.changed_at ?? alert.fired_at;
  const latest = [...new Map(all.filter((alert) => isChange(alert) && alert.fired_at).map((alert) => [alert.id, alert])).values()]
    .sort((a, b) => Date.parse(at(b)) - Date.parse(at(a))).slice(0, SHOWN_CHANGES);
  const note = (alert) => `${formatTime(at(alert), serverNow())}${alert.context.reported_by ? `, by ${alert.context.reported_by}` : ''}`;
  return latest.length ? html`<section class="panel pad"><h2>Latest changes</h2>${alertList(latest, note)}</section>` : nothing;
}

function openAlerts(which) {
  const alerts = liveAlerts(which).filter((alert) => !isChange(alert))
    .sort((a, b) => !!a.suppression - !!b.suppression || (b.severity === 'critical') - (a.severity === 'critical'));
  const note = (alert) => `${alert.suppression ? suppressionFlag(alert) : alert.state}, since ${formatTime(alert.fired_at, serverNow())}`;
  return alerts.length ? html`<section class="panel pad"><h2>Open alerts</h2>${alertList(alerts, note)}</section>` : nothing;
}

function pastAlerts(which) {
  const response = resolvedAlerts(which);
  const alerts = response.data?.alerts.filter((alert) => alert.fired_at && !isChange(alert));
  const note = ({ fired_at: from, resolved_at: to }) => `${formatTime(from, serverNow())}, for ${formatDuration(Date.parse(to) - Date.parse(from))}`;
  return html`<section class="panel pad"><h2>History</h2>
    ${alerts?.length ? alertList(alerts, note) : html`<p class="muted">${alerts ? noneText('This node has no past alerts.', response) : loadingText(response)}</p>`}</section>`;
}

function alertList(alerts, note) {
  return html`<ul class="node-alerts">${alerts.slice(0, SHOWN_ALERTS).map((alert) => html`<li class=${alert.suppression || alert.state !== 'firing' ? 'handled' : ''}>
    ${isChange(alert) ? iconLabel('info', 'Change') : iconLabel(alert.severity)}<a href=${linkTo('alert', alert.id)}>${rowText(alert).text}</a><span class="small">${note(alert)}</span></li>`)}</ul>
    ${alerts.length > SHOWN_ALERTS ? html`<p class="small">Only the first ${SHOWN_ALERTS} are shown.</p>` : nothing}`;
}

/** Tocsin's own collectors are listed only while they have a problem. What a probe says of a component is among the checks. */
function components(all) {
  const shown = all.filter(({ component, status, detail }) => (status !== 'healthy' || !component.startsWith('collector:')) && !detail?.startsWith('check '));
  return shown.length ? html`<section class="panel pad"><h2>Components</h2><ul class="node-alerts">${shown.map(({ component, status, fresh, detail, last_seen: at }) => html`<li>
    ${iconLabel(status)}<span>${component} ${status === 'healthy' ? nothing : html`<span class="small">${detail}</span>`}</span>
    <span class="small">${fresh ? '' : `last heard ${formatTime(at, serverNow())}`}</span></li>`)}</ul></section>` : nothing;
}

async function forget({ cluster, node }) {
  const by = await userName();
  const form = by && await showDialog('Forget this node?', html`
    <p>Tocsin removes <bdi>${node}</bdi> with its readings, and resolves its alerts. A node that is still scraped or probed comes back, so remove it from the configuration first.</p>
    <label class="field">Reason (optional)<input name="message" .value=${refusal?.node === node ? refusal.reason : ''} maxlength="200" autofocus></label>${dialogButtons('Forget')}`);
  if (!form) return;
  refusal = null;
  try {
    const message = form.get('message').trim();
    await post(`/api/v1/clusters/${encodeURIComponent(cluster)}/nodes/${encodeURIComponent(node)}/forget`, { forgotten_by: by, ...(message ? { message } : {}) });
    invalidate('/api/v1/nodes');
    navigate('nodes');
  } catch (error) {
    refusal = { cluster, node, reason: form.get('message'), message: `${capitalize(error.message)}.` };
  }
  requestRender();
}

/** Keyboard shortcuts of this view. */
export const shortcuts = { k: () => navigate('nodes') };

/** The window title. */
export function title() {
  return route.id;
}
