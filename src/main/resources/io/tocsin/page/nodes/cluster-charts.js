/**
 * The charts of a cluster's last hour: throughput, latency, resource usage and metrics, with a line for each node.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { seriesSubject, seriesTitle } from '../alert/alert-series.js';
import { formatNumber, pluralize } from '../format.js';
import { live } from '../live-state.js';
import { cachedGet } from '../query-cache.js';
import { serverNow } from '../server-clock.js';
import { lineStyle } from '../charts/time-chart.js';
import { loadingText } from '../ui.js';

const HOUR_MS = 3_600_000;
const MIN_RANGE_MS = 120_000;
const REFRESH_MS = 15_000;
const MAX_CHARTS = 24;
const MAX_LINES = 24;
/** The series types with charts, in the order of charts that are equally important. */
const TYPES = ['throughput', 'latency', 'resource_usage', 'metric'];
/** The metrics that say most about their cluster, in the order of their charts. */
const LEADING = ['exesdb_quorum', 'exesdb_leader', 'exesdb_events_per_second', 'exesdb_commits_per_second', 'exesdb_commit_ms',
  'exesdb_gateway_read_ms', 'exesdb_subscriptions', 'exesdb_subscription_waiting'];

/** The charts of each response, as the page renders every second. */
const computed = new WeakMap();

/** The percentiles of latency to choose from. */
export const PERCENTILES = ['p50', 'p95', 'p99', 'max'];

/** Where the time axis begins: an hour ago, or at the first point if that is later. */
export function chartStart(firstPoint) {
  return Math.max(serverNow() - HOUR_MS, Math.min(firstPoint, serverNow() - MIN_RANGE_MS));
}

/**
 * The charts of a cluster, or of one of its nodes.
 * @param {string} cluster
 * @param {string} node empty for all nodes
 * @param {string} percentile of latency; the charts of a single node have all percentiles
 * @param {string[]} types of series, each fetched by itself so that many metrics do not crowd out the others; '' for all
 * @param {boolean} optional whether nothing is said if there are no charts
 */
export function clusterCharts(cluster, node, percentile = 'p99', types = [''], optional = false) {
  const responses = types.map((type) => {
    const query = new URLSearchParams({ cluster, since: '1h', limit: 1000, ...(node && { node }), ...(type && { type }) });
    return cachedGet(`/api/v1/series?${query}`, REFRESH_MS);
  });
  const missing = responses.find((response) => !response.data);
  if (missing) return html`<p class="muted panel pad">${loadingText(missing, 'No readings are stored.')}</p>`;
  const charts = responses.flatMap(({ data }) => {
    if (computed.get(data)?.percentile !== percentile) {
      const fired = new Set([...live.alerts.values()].filter((alert) => alert.state !== 'pending').map((alert) => alert.key));
      computed.set(data, { percentile, charts: chartsOf(data.series, node, percentile, fired) });
    }
    return computed.get(data).charts;
  });
  if (!charts.length) return optional ? nothing : html`<p class="muted panel pad">No readings in the last hour. A new one takes a few seconds to appear.</p>`;
  const from = chartStart(Math.min(...charts.flatMap(({ lines }) => lines.map((line) => line.points[0][0]))));
  return html`<div class="charts">${charts.slice(0, MAX_CHARTS).map((each) => chart(each, from))}</div>
    ${charts.length > MAX_CHARTS ? html`<p class="small">${pluralize(charts.length - MAX_CHARTS, 'more chart')} ${node ? 'not shown' : 'not shown. Open a node to see its own'}.</p>` : nothing}`;
}

/** Lower comes first: a series with an open alert, the leading metrics, a series that rules read, and then the rest. */
function importance(series, fired) {
  if (series.alert_keys?.some((key) => fired.has(key))) return -1;
  const place = LEADING.indexOf(seriesSubject(series));
  return place >= 0 ? place : LEADING.length + (series.read_by_rules === false ? 1 : 0);
}

/**
 * Combines the series of all nodes into charts, the most important first, and otherwise by type and name.
 * @param {any[]} allSeries
 * @param {string} node
 * @param {string} percentile
 * @param {Set<string>} fired the keys of the open alerts that are not pending
 */
export function chartsOf(allSeries, node, percentile, fired) {
  const charts = new Map();
  for (const series of allSeries) {
    if (!TYPES.includes(series.type) || !series.points.length) continue;
    if (series.type === 'latency' && !node && series.key.percentile !== percentile) continue;
    const key = `${TYPES.indexOf(series.type)} ${seriesSubject(series)}`;
    if (!charts.has(key)) charts.set(key, { key, title: seriesTitle(series), type: series.type, unit: series.unit, lines: [], limits: new Map() });
    const { lines, limits } = charts.get(key);
    lines.push(series);
    for (const limit of series.limits ?? []) {
      if (typeof limit.limit === 'number') limits.set(limit.limit, limit);
    }
  }
  for (const each of charts.values()) {
    each.importance = Math.min(...each.lines.map((series) => importance(series, fired)));
    each.lines = each.lines.map((series, _, all) => ({ name: lineName(series, all, node), points: series.points }));
  }
  return [...charts.values()].sort((a, b) => a.importance - b.importance || (a.key < b.key ? -1 : 1));
}

/** Names a line by what tells it from the others of its chart: its node, and the values of the labels that differ. */
function lineName(series, all, node) {
  const ofNode = all.filter((other) => other.node === series.node);
  const { mount, interface: device, ...others } = series.labels ?? {};
  const differing = Object.entries(others).filter(([name, value]) => ofNode.some((other) => other.labels?.[name] !== value));
  // the device and type of a disk follow from its mount
  const part = mount ?? device;
  const unique = part && ofNode.filter((other) => (other.labels?.mount ?? other.labels?.interface) === part).length === 1;
  const words = [node ? series.key.percentile : series.node, part, ...(unique ? [] : differing.map(([, value]) => value))];
  return words.filter(Boolean).join(' ') || 'latest';
}

function chart({ type, title, unit, lines, limits }, from) {
  const shown = lines.sort((a, b) => (a.name < b.name ? -1 : 1)).slice(0, MAX_LINES);
  const data = {
    lines: shown, limits: [...limits.values()], unit, from, to: serverNow(), height: 170, min: 0,
    ...(type === 'resource_usage' ? { max: 100 } : {}),
  };
  return html`<section class="panel pad chart"><h3>${title} <span class="small">${unit ?? ''}</span></h3>
    <time-chart .data=${data}></time-chart>
    <ul class="legend">${shown.map((line, i) => html`<li><svg class="line-sample line-${lineStyle(i).colour}" viewBox="0 0 26 4" aria-hidden="true"><path
      d="M0 2h26" stroke-dasharray=${lineStyle(i).dash.join(' ') || 'none'}/></svg> ${line.name} <b>${formatNumber(line.points.at(-1)[1])}</b></li>`)}
      ${lines.length > MAX_LINES ? html`<li class="small">${lines.length - MAX_LINES} more</li>` : nothing}</ul></section>`;
}
