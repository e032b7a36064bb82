/**
 * The list of clusters; and one cluster with its nodes, its health and, if it is small, the charts of the last hour.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { exactSearch } from '../alert-list/alert-filter.js';
import { clustersByHealth, hasNodeCounts, nodeBar, ownerResponds } from '../alert-list/cluster-cards.js';
import { chartStart, clusterCharts, PERCENTILES } from './cluster-charts.js';
import { formatCount, formatTime, pluralize } from '../format.js';
import { iconLabel, toneClass } from '../icons.js';
import { searchField } from './inventory.js';
import { live } from '../live-state.js';
import { nodeTable, stateCounts } from './node-table.js';
import { foldProblems } from '../alert-list/problems.js';
import { cachedGet } from '../query-cache.js';
import { linkTo, navigate, route } from '../router.js';
import { serverNow } from '../server-clock.js';
import '../charts/time-chart.js';
import { loadingText, property, selectField } from '../ui.js';

const REFRESH_MS = 10_000;
const REFRESH_HISTORY_MS = 30_000;
/** More lines in a chart cannot be told apart; each node has charts of its own. */
const MAX_CHARTED_NODES = 9;
const REDRAW_MS = 10_000;
const DEFAULT_PERCENTILE = 'p99';

/** The view. */
export function view() {
  return route.id ? clusterDetails() : clusterTable();
}

function clusterTable() {
  const clusters = clustersByHealth();
  return html`<div class="title-line"><h1>Clusters</h1></div>
    <section class="panel pad"><div class="scroll" tabindex="0" role="region" aria-label="Clusters"><table class="responsive">
      <thead><tr><th>Cluster</th><th>Status</th><th>Healthy nodes</th><th></th><th>Quorum</th><th class="right">Open problems</th><th>Owner</th></tr></thead>
      <tbody>${clusters.map((cluster) => html`<tr>
        <td class="title"><a href=${linkTo('cluster', cluster.cluster)}><b>${cluster.cluster}</b></a></td><td>${iconLabel(cluster.status ?? 'unknown')}</td>
        <td class="nowrap" data-label="healthy nodes">${hasNodeCounts(cluster) ? `${cluster.healthy_nodes} of ${cluster.total_nodes}` : 'unknown'}</td>
        <td class="bar-cell">${nodeBar(cluster)}</td>
        <td data-label="quorum">${quorum(cluster)}</td><td class="right" data-label="open problems">${cluster.open_alerts == null ? 'unknown' : countOpenProblems(cluster.cluster)}</td>
        <td class="small" data-label="owner">${owner(cluster)}</td></tr>`)}
      </tbody></table></div>
      ${clusters.length ? nothing : html`<p class="muted">${live.complete ? 'No clusters yet. A cluster appears with its first telemetry.' : 'Loading…'}</p>`}</section>`;
}

function clusterDetails() {
  const cluster = live.clusters.get(route.id) ?? { cluster: route.id };
  const apiPath = `/api/v1/clusters/${encodeURIComponent(route.id)}`;
  const nodes = cachedGet(`${apiPath}/nodes`, REFRESH_MS);
  const history = cachedGet(`${apiPath}/history?since=1h`, REFRESH_HISTORY_MS);
  const percentile = route.query.get('p') ?? DEFAULT_PERCENTILE;
  const small = nodes.data?.nodes.length <= MAX_CHARTED_NODES;
  const readings = (type) => cachedGet(`${apiPath}/readings?type=${type}`, REFRESH_MS).data?.filter((each) => each.fresh) ?? [];
  const reportsQuorum = readings('cluster_health').some((each) => each.quorum_status);
  return html`<div class="stack">
    <header class="panel pad view-header ${toneClass(cluster.status)}">
      <p class="breadcrumbs"><a href="#/cluster">Clusters</a></p>
      <div class="title-line"><h1>${cluster.cluster}</h1>${iconLabel(cluster.status ?? 'unknown')}</div>
      <dl class="properties">
        ${property('Nodes', nodes.data?.nodes.length ? stateCounts(nodes.data.nodes, route.id) : `${cluster.healthy_nodes ?? '–'} of ${cluster.total_nodes ?? '–'} healthy`)}
        ${property('Quorum', quorum(cluster, reportsQuorum))}
        ${small ? leaders(readings('component_health')) : nothing}
        ${property('Open alerts', html`<a href=${linkTo('now', '', { q: exactSearch('cluster', cluster.cluster) })}>${countOpenProblems(cluster.cluster)}</a>`)}
        ${property('Owner', owner(cluster))}
        ${ownerResponds(cluster) ? property('Series', formatCount(cluster.series)) : nothing}
      </dl>
    </header>
    <section class="panel pad" aria-labelledby="nodes-title"><div class="title-line"><h2 id="nodes-title">Nodes</h2>${searchField('Search nodes')}</div>
      ${nodes.data ? nodeTable(nodes, route.id) : loading(nodes)}</section>
    <section class="panel pad" aria-labelledby="health-title"><h2 id="health-title">Healthy nodes, last hour</h2>
      ${history.data ? healthHistory(history.data.points) : loading(history)}</section>
    ${small ? html`<div class="title-line charts-title"><h2>Last hour</h2>
      <span class="selects">${selectField('p', 'Latency', PERCENTILES.map((each) => [each, each]), percentile)}</span></div>
      ${clusterCharts(route.id, '', percentile)}` : nothing}
  </div>`;
}

function loading(response) {
  return html`<p class="muted">${loadingText(response, 'No data.')}</p>`;
}

function owner(cluster) {
  return cluster.owner ?? (ownerResponds(cluster) ? 'this member' : 'unknown');
}

/** The leaders that the components of a cluster name in their details, if any do. */
function leaders(components) {
  const names = new Set(components.map(({ details }) => details?.leader).filter((name) => typeof name === 'string'));
  return names.size ? property(names.size === 1 ? 'Leader' : 'Leaders', [...names].sort().join(', ')) : nothing;
}

/** Tocsin knows the quorum if the configuration lists the nodes, or if the cluster reports it. */
function quorum(cluster, reported = false) {
  if (cluster.quorum == null && cluster.quorum_status !== 'lost' && !reported) {
    return html`<span class="muted">${ownerResponds(cluster) ? 'not configured' : 'unknown'}</span>`;
  }
  return html`${iconLabel(cluster.quorum_status ?? 'unknown')}${cluster.quorum ? html` <span class="small">${cluster.quorum} required</span>` : nothing}`;
}

/** The open problems of each cluster, counted once for each change of an alert. */
let openProblems = { version: -1, counts: new Map() };

function countOpenProblems(cluster) {
  if (!live.complete) return '–';
  if (openProblems.version !== live.version) {
    openProblems = { version: live.version, counts: new Map() };
    for (const { cause: alert } of foldProblems([...live.alerts.values()])) {
      if (alert.state !== 'pending') openProblems.counts.set(alert.cluster, (openProblems.counts.get(alert.cluster) ?? 0) + 1);
    }
  }
  return openProblems.counts.get(cluster) ?? 0;
}

/** The number of healthy nodes as a step chart, if it is known, and the latest changes as text. */
function healthHistory(points) {
  if (!points.length) return html`<p class="muted">No changes in the last hour.</p>`;
  return html`${points.some(hasNodeCounts) ? healthChart(points) : nothing}
    <ol class="changes">${points.slice(-4).reverse().map((point) => html`<li>
      <time class="small" datetime=${point.at}>${formatTime(point.at, serverNow())}</time>${iconLabel(point.status)}
      <span class="small">${[hasNodeCounts(point) && `${point.healthy_nodes} of ${pluralize(point.total_nodes, 'node')}`,
    point.quorum_status === 'lost' && 'quorum lost'].filter(Boolean).join(', ')}</span></li>`)}</ol>`;
}

function healthChart(points) {
  const line = points.map((point) => [Date.parse(point.at), point.healthy_nodes]);
  const end = Math.floor(serverNow() / REDRAW_MS) * REDRAW_MS;
  const data = {
    lines: [{ name: 'healthy nodes', points: [...line, [end, points.at(-1).healthy_nodes]], strong: true }],
    from: chartStart(line[0][0]), to: serverNow(), height: 150, stepped: true, whole: true,
    min: 0, max: Math.max(...points.map((point) => point.total_nodes)) + 0.3,
  };
  return html`<time-chart class="low" .data=${data}></time-chart>`;
}

/** Keyboard shortcuts of this view. */
export const shortcuts = { k: () => navigate('cluster') };

/** The window title. */
export function title() {
  return route.id || 'Clusters';
}
