/**
 * The table of nodes, worst first, which the views of all nodes and of one cluster share. Its search and order are in the URL.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { isSilenced, SEVERITIES } from '../alert-list/alert-filter.js';
import { formatCount, formatDuration, formatPercent, pluralize } from '../format.js';
import { iconLabel } from '../icons.js';
import { byName, labelChips, matchesSearch, moreButton, shownRows } from './inventory.js';
import { live } from '../live-state.js';
import { timeText } from '../planned-time.js';
import { foldProblems } from '../alert-list/problems.js';
import { noneText } from '../query-cache.js';
import { linkTo, route, updateQuery } from '../router.js';
import { serverNow } from '../server-clock.js';

const COLUMNS = [['node', 'Node'], ['', 'State'], ['cpu', 'CPU'], ['memory', 'Memory'], ['disk', 'Fullest disk']];
const RANKS = { unhealthy: 0, degraded: 1, healthy: 3 };
/** Bars are marked from these shares on. Alerts have their own limits, in the rules. */
const HIGH_PERCENT = 75;
const FULL_PERCENT = 90;
/** The cluster of Tocsin's own members. */
const OWN_CLUSTER = 'tocsin';
/** What they are called, as their names are only addresses. */
export const TOCSIN_ITSELF = 'Tocsin itself';
const NO_ALERTS = { count: 0, severity: SEVERITIES.length };

const byUsage = (resource) => (a, b) => (b.usage?.[`${resource}_percent`] ?? -1) - (a.usage?.[`${resource}_percent`] ?? -1);
const ORDERS = {
  __proto__: null,
  '': (a, b) => a.rank - b.rank || a.severity - b.severity || (RANKS[a.status] ?? 2) - (RANKS[b.status] ?? 2) || b.peak - a.peak,
  node: () => 0,
  cpu: byUsage('cpu'),
  memory: byUsage('memory'),
  disk: byUsage('disk'),
};

/** The rows as last computed, as the page renders every second. */
let computed = { nodes: null, key: '', rows: [] };

/** The open alerts by node, and the version of the live state that they were counted in. */
let counted = { version: null, alerts: null };

/** Whether a node is one of Tocsin's own members, such as 127.0.0.1:5701, and so none of the user's servers or sites. */
export function isTocsin({ cluster }) {
  return cluster === OWN_CLUSTER;
}

/**
 * The state of a node as `{word, text}`; the word names its icon. The text is the first that is true of "Down", "Not reporting",
 * "Check fails", "Problem" for anything else that is wrong, "No readings", "Unknown" until all alerts are loaded, and "Healthy".
 */
export function stateOf(node) {
  const { down, unheard, severity } = alertsOf(node);
  if (down && node.status !== 'healthy') return { word: 'unhealthy', text: 'Down' };
  const word = SEVERITIES[severity] === 'critical' ? 'critical' : 'warning';
  const silent = node.silent || (!node.status && !node.last_seen && !node.only_alerts);
  // a site whose proxy returns 502 is silent too, but its check says what is wrong
  if (unheard || (silent && !node.failing_check)) return { word, text: 'Not reporting' };
  const wrong = word === 'critical' || SEVERITIES[severity] === 'warning' || node.failing_check || (node.status && node.status !== 'healthy');
  if (wrong) return { word, text: node.failing_check ? 'Check fails' : 'Problem' };
  if (node.no_readings || node.stale_usage || node.only_alerts) return { word: 'unknown', text: 'No readings' };
  return live.complete ? { word: 'healthy', text: 'Healthy' } : { word: 'unknown', text: 'Unknown' };
}

/** The same, but not green while an alert of the node waits for its hold, or nobody would hear of its outage. */
export function shownState(node) {
  const state = stateOf(node);
  if (state.word !== 'healthy') return state;
  if (alertsOf(node).pending) return { word: 'pending', text: 'Alert pending' };
  return node.silenced_until ? { ...state, word: 'silenced' } : state;
}

/** Whether nothing is heard from a node, and no failing check tells more than that. */
function lacksData(node) {
  return (node.silent || !node.last_seen) && !node.only_alerts && stateOf(node).text !== 'Check fails';
}

/**
 * How many nodes are in each state: "29 of 34 nodes healthy, 1 with a problem, 4 down". Tocsin's members count only in their own cluster.
 * @param {object[]} nodes as the API has them
 * @param {string} [cluster] that of all nodes, if they name none
 */
export function stateCounts(nodes, cluster) {
  if (!live.complete) return pluralize(nodes.filter((node) => cluster || !isTocsin(node)).length, 'node');
  const states = nodes.filter((node) => cluster || !isTocsin(node)).map((node) => stateOf({ cluster, ...node }).text);
  const count = (...texts) => states.filter((state) => texts.includes(state)).length;
  const more = (words, ...texts) => (count(...texts) ? `, ${formatCount(count(...texts))} ${words}` : '');
  return `${formatCount(count('Healthy'))} of ${pluralize(states.length, 'node')} healthy${more('with a problem', 'Problem', 'Check fails')}${
    more('not reporting', 'Not reporting', 'No readings')}${more('down', 'Down')}`;
}

/** The state of a node, with an icon. */
export function nodeState(node) {
  const { word, text } = shownState(node);
  return iconLabel(word, text);
}

/** Whether a silence or a maintenance window covers the outage of a node, or all of its open alerts. */
function isMuted(node) {
  const { count, audible } = alertsOf(node);
  return Boolean(node.silenced_until) || (count > 0 && !audible);
}

/** The mark of such a node. */
export function silencedFlag(node) {
  const title = node.silenced_until ? `Until ${timeText(node.silenced_until)}` : 'All its open alerts are silenced';
  return isMuted(node) ? html`<span class="flag" title=${title}>silenced</span>` : nothing;
}

/** The CSS class that marks a share: "full", "high" or none. */
export function usageLevel(percent) {
  return percent >= FULL_PERCENT ? 'full' : percent >= HIGH_PERCENT ? 'high' : '';
}

/** A share as a number and a bar; a dash if there is no current reading. */
export function usageBar(percent, name = null) {
  if (percent == null) return html`<span class="muted">–</span>`;
  return html`<span class="usage ${usageLevel(percent)}"><b>${formatPercent(percent)}</b><svg viewBox="0 0 100 6" preserveAspectRatio="none" aria-hidden="true">
    <rect width=${Math.max(0, Math.min(100, percent))} height="6"/></svg>${name ? html`<span class="small" title=${name}>${name}</span>` : nothing}</span>`;
}

/**
 * The table.
 * @param {{data: {nodes: object[]}}} response
 * @param {string} [cluster] that of all nodes, if they name none
 */
export function nodeTable(response, cluster) {
  const { nodes } = response.data;
  const sort = route.query.get('sort') in ORDERS ? route.query.get('sort') : '';
  const rows = rowsOf(nodes, cluster, route.query.get('q') ?? '', sort);
  if (!rows.length) return html`<p class="muted">${noneText(nodes.length ? 'No node matches.' : 'No nodes yet. A node appears with its first reading.', response)}</p>`;
  const sortButton = ([key, text]) => html`<button class="sort" data-sort=${key} aria-pressed=${key === sort} @click=${() => updateQuery({ sort: key })}>${text}</button>`;
  return html`<div class="phone-sort" role="group" aria-label="Sort by">${COLUMNS.map(sortButton)}</div>
    <table class="inventory node-table responsive" aria-label="Nodes">
    <thead><tr>${COLUMNS.map((column) => html`<th aria-sort=${column[0] !== sort ? nothing : sort === 'node' ? 'ascending' : 'descending'}>${sortButton(column)}</th>`)}
      <th>Labels</th><th>Problems</th></tr></thead>
    <tbody>${shownRows(rows).map(row)}</tbody></table>${moreButton(rows, 'node')}`;
}

function rowsOf(nodes, cluster, search, sort) {
  const key = JSON.stringify([live.version, search, sort]);
  if (computed.nodes !== nodes || computed.key !== key) {
    const several = new Set(nodes.filter((node) => !isTocsin(node)).map((node) => node.cluster)).size > 1;
    const rows = nodes.map((node) => rowOf({ cluster, ...node }, several))
      .filter(matchesSearch(search, (node) => [node.node, isTocsin(node) ? TOCSIN_ITSELF : node.cluster, shownState(node).text, isMuted(node) ? 'silenced' : '']))
      .sort((a, b) => ORDERS[sort](a, b) || byName(a.node, b.node));
    computed = { nodes, key, rows };
  }
  return computed.rows;
}

/**
 * In how many open problems a node has alerts, and the index of their highest severity. Also whether one of them says that it is down or
 * unheard, whether one is not silenced, and whether another one is pending.
 */
function alertsOf({ cluster, node }) {
  if (counted.version !== live.version) counted = { version: live.version, alerts: alertsByNode() };
  return counted.alerts.get(`${cluster}\n${node}`) ?? NO_ALERTS;
}

function alertsByNode() {
  const alerts = new Map();
  for (const { cause, consequences } of foldProblems([...live.alerts.values()])) {
    for (const alert of [cause, ...consequences].filter(({ node }) => node)) {
      const key = `${alert.cluster}\n${alert.node}`;
      const before = alerts.get(key) ?? NO_ALERTS;
      const { count, severity, down, unheard, audible, lastCause } = before;
      alerts.set(key, alert.state === 'pending' ? { ...before, pending: true } : {
        ...before,
        audible: audible || !isSilenced(alert),
        count: lastCause === cause ? count : count + 1,
        severity: Math.min(severity, SEVERITIES.indexOf(alert.severity)),
        down: down || alert.alert_type === 'node_failure',
        unheard: unheard || alert.alert_type === 'node_silent',
        lastCause: cause,
      });
    }
  }
  return alerts;
}

function rowOf(node, several) {
  const { count, severity } = alertsOf(node);
  const { cpu_percent: cpu, memory_percent: memory, disk_percent: disk } = node.usage ?? {};
  const rank = Math.min(RANKS[node.status] ?? 2, severity === 0 ? RANKS.unhealthy : count ? RANKS.degraded : RANKS.healthy);
  return { ...node, count, severity, rank, peak: Math.max(cpu ?? -1, memory ?? -1, disk ?? -1), namesCluster: several };
}

function missingData({ last_seen: lastSeen }) {
  return lastSeen ? `no data for ${formatDuration(serverNow() - Date.parse(lastSeen))}` : 'no data yet';
}

/** What is wrong with a node: the error of its failing check, and its unhealthy components except those that only repeat a check. */
function troubles({ failing_check: check, components }) {
  const troubled = components.filter(({ status, detail }) => status !== 'healthy' && !(check && detail?.startsWith(`check ${check.name},`)));
  return [...check ? [check.error ?? `${check.name} fails`] : [], ...troubled.map(({ component, status }) => `${component} is ${status}`)];
}

function row(node) {
  const { usage = {} } = node;
  const link = linkTo('node', node.node, { cluster: node.cluster });
  const troubled = troubles(node);
  const [name, place] = isTocsin(node) ? [TOCSIN_ITSELF, node.node] : [node.node, node.namesCluster && `in ${node.cluster}`];
  const figure = (label, percent, part) => html`<td class="figure ${percent == null ? 'muted' : ''}" data-label=${label}>${usageBar(percent, part)}</td>`;
  return html`<tr>
    <td class="title"><a href=${link}><bdi>${name}</bdi></a>${place ? html` <span class="small">${place}</span>` : nothing}${silencedFlag(node)}
      ${troubled.length ? html`<div class="small">${troubled.slice(0, 3).join(', ')}${troubled.length > 3 ? ', …' : ''}</div>` : nothing}</td>
    <td class="nowrap">${nodeState(node)}${lacksData(node) ? html` <span class="small">${missingData(node)}</span>` : nothing}</td>
    ${figure('CPU', usage.cpu_percent)}${figure('Memory', usage.memory_percent)}${figure('Disk', usage.disk_percent, usage.disk)}
    <td class="label-cell">${labelChips(node.labels, (q) => updateQuery({ q }))}</td>
    <td class=${node.count ? 'alert-cell' : 'muted'}>${node.count ? iconLabel(SEVERITIES[node.severity], pluralize(node.count, 'problem')) : nothing}</td></tr>`;
}
