/**
 * The servers of the overview: a tile for each one, or for each value of a label if there are many. A server with a problem always has a
 * tile of its own, before the others.
 * @module
 */
import { html, nothing, svg } from '../lib/lit-html.js';
import { toggleLabelTerm } from '../alert-list/alert-filter.js';
import { byLabelName } from '../alert/alert-labels.js';
import { formatCount, formatPercent, pluralize } from '../format.js';
import { byName } from '../nodes/inventory.js';
import { usageLevel } from '../nodes/node-table.js';
import { linkTo, route } from '../router.js';
import { selectField } from '../ui.js';
import { itemClasses, panel, stateIcon, tally, viewLink } from './overview-parts.js';
import { inPlace, steady } from './steady.js';
import { hasProblem } from './watched.js';

/**
 * @typedef {import('./watched.js').Item} Item
 * @typedef {{key: string, label: string, value: string, servers: Item[], fullest: ?Item, marks: [string, string][], rows: number}} Group
 *   Its marks are a CSS class and an SVG path for each kind of state.
 * @typedef {{labels: string[], label: ?string, groups: Group[], tiles: Item[]}} Arrangement
 */

/** So few servers have room for their CPU and memory too. */
const MOST_ROOMY = 9;
/** More servers are grouped. */
const MOST_TILES = 60;
/** Above the groups, so many servers with a problem have a tile. */
const MOST_TROUBLED = 30;
/** A label with more values makes no overview. */
const MOST_GROUPS = 24;
/** The marks of a group: how many stand in a row, and how many are drawn at most. */
const MARKS = { row: 25, most: 500 };
/** A name that is cut short keeps so many of its last characters, which tell db-replica-01 from db-replica-02. */
const KEPT_END = 3;

/** @type {{servers: ?Item[], chosen: ?string, arrangement: ?Arrangement}} As last computed, as the page renders every second. */
let computed = { servers: null, chosen: null, arrangement: null };

/**
 * The panel; nothing without servers.
 * @param {Item[]} servers the worst first
 */
export function serverTiles(servers) {
  const chosen = route.query.get('servers');
  if (computed.servers !== servers || computed.chosen !== chosen) computed = { servers, chosen, arrangement: arrange(servers, chosen) };
  const arranged = /** @type {Arrangement} */ (computed.arrangement);
  const { labels, label } = steady('server labels', arranged);
  const tiles = inPlace('servers', arranged.tiles, servers);
  const groups = inPlace('server groups', arranged.groups, arranged.groups);
  if (!tiles.length && !groups.length) return nothing;
  const more = steady('more servers', (groups.length ? servers.filter(hasProblem) : servers).length - tiles.length);
  const roomy = !groups.length && tiles.length <= MOST_ROOMY;
  const choice = label && labels.length > 1 ? selectField('servers', 'By', labels.map((name) => [name, name]), label) : nothing;
  return panel('servers', 'Servers', html`<span class="small">${tally(servers, 'healthy')}</span>${choice}${viewLink('nodes', 'Nodes')}`, html`
    ${tiles.length ? html`<ul class="tiles ${roomy ? 'roomy' : ''}">${tiles.map((server) => tile(server, roomy))}</ul>` : nothing}
    ${more > 0 ? html`<p class="small left-out">${viewLink('nodes', `${pluralize(more, 'more server')}${groups.length ? ' with a problem' : ''}`)}</p>` : nothing}
    ${groups.length ? html`<ul class="server-groups">${groups.map(groupCard)}</ul>` : nothing}`);
}

/**
 * @param {Item[]} servers
 * @param {?string} chosen the label that the user wants them grouped by
 * @returns {Arrangement}
 */
function arrange(servers, chosen) {
  const labels = servers.length > MOST_TILES ? groupingLabels(servers) : [];
  const label = labels.find((name) => name === chosen) ?? labels[0] ?? null;
  const tiles = label ? servers.filter(hasProblem).slice(0, MOST_TROUBLED) : servers.slice(0, MOST_TILES);
  return { labels, label, tiles, groups: label ? groupsBy(servers, label) : [] };
}

/**
 * @param {Item} server
 * @param {string} label
 */
function valueOf({ cluster, labels }, label) {
  return label === 'cluster' ? cluster : Object.hasOwn(labels, label) ? labels[label] : '';
}

/**
 * The labels that divide the servers into a few groups. Those that most servers have come first.
 * @param {Item[]} servers
 */
function groupingLabels(servers) {
  const all = new Set(['cluster', ...servers.flatMap(({ labels }) => Object.keys(labels))].filter((name) => !name.startsWith('__')));
  return [...all].map((name) => {
    const values = servers.map((server) => valueOf(server, name));
    return { name, groups: new Set(values).size, common: values.filter(Boolean).length * 2 > servers.length };
  }).filter(({ groups }) => groups > 1 && groups <= MOST_GROUPS)
    .sort((a, b) => Number(b.common) - Number(a.common) || byLabelName(a.name, b.name)).map(({ name }) => name);
}

/**
 * @param {Item[]} all
 * @param {string} label
 * @returns {Group[]} those with a problem first
 */
function groupsBy(all, label) {
  return [...new Set(all.map((server) => valueOf(server, label)))].map((value) => {
    const servers = all.filter((server) => valueOf(server, label) === value);
    const drawn = servers.slice(0, MARKS.most);
    return { key: `${label}=${value}`, label, value, servers, fullest: fullestOf(servers), marks: marksOf(drawn), rows: Math.ceil(drawn.length / MARKS.row) };
  }).sort((a, b) => Number(hasProblem(b.servers[0])) - Number(hasProblem(a.servers[0])) || Number(!a.value) - Number(!b.value) || byName(a.value, b.value));
}

/**
 * The server with the fullest disk; null if none has a current reading of one.
 * @param {Item[]} servers
 */
export function fullestOf(servers) {
  // in whole per cent, so that two equal disks do not take turns
  const percent = (/** @type {?Item} */ server) => Math.floor(server?.usage.disk_percent ?? -1);
  return servers.reduce((/** @type {?Item} */ most, server) => (percent(server) > percent(most) ? server : most), null);
}

/**
 * A mark for each server, as one path for each kind, so that a thousand servers are a few elements. One with a problem is a cross.
 * @param {Item[]} servers
 * @returns {[string, string][]}
 */
function marksOf(servers) {
  /** @type {Map<string, string>} */
  const paths = new Map();
  servers.forEach((server, i) => {
    const kind = hasProblem(server) ? itemClasses(server) : server.state.word;
    const shape = hasProblem(server) ? 'm1 1l6 6m0-6l-6 6' : 'h8v8h-8z';
    paths.set(kind, `${paths.get(kind) ?? ''}M${(i % MARKS.row) * 10} ${Math.floor(i / MARKS.row) * 10}${shape}`);
  });
  return [...paths];
}

/**
 * @param {Item} server
 * @param {boolean} roomy
 */
function tile(server, roomy) {
  const { cpu_percent: cpu, memory_percent: memory, disk_percent: percent, disk } = server.usage;
  const programs = [...server.silenced ? ['silenced'] : [], ...server.programs].join(', ');
  const troubled = hasProblem(server);
  const letters = [...server.name];
  const title = [server.node, server.state.text, programs, percent != null && `Fullest disk: ${diskText(server)}`].filter(Boolean).join('\n');
  const figure = html`<span class="tile-disk ${usageLevel(percent)}"><bdi>${disk}</bdi> <span>${formatPercent(percent ?? 0)}</span></span>`;
  return html`<li><a class="tile ${itemClasses(server)}" data-item=${server.key} title=${title} href=${linkTo('node', server.node, { cluster: server.cluster })}>
    <span class="tile-name">${stateIcon(server)}<b><span>${letters.slice(0, -KEPT_END).join('')}</span><span>${letters.slice(-KEPT_END).join('')}</span></b></span>
    <span class="tile-facts"><bdi class="tile-text">${troubled || server.state.word === 'unknown' ? server.state.text : programs}</bdi>${percent == null || troubled || roomy ? nothing : figure}</span>
    ${roomy ? [meter('CPU', cpu), meter('Memory', memory), meter(`Disk ${disk ?? ''}`, percent)] : bar(percent)}</a></li>`;
}

/**
 * @param {string} name
 * @param {?number | undefined} percent
 */
function meter(name, percent) {
  return html`<span class="tile-facts meter"><bdi class="tile-text">${name}</bdi>${bar(percent ?? 0)}
    <span class="tile-disk ${usageLevel(percent)}"><span>${percent == null ? '–' : formatPercent(percent)}</span></span></span>`;
}

/** @param {?number | undefined} percent */
function bar(percent) {
  return percent == null ? nothing : html`<svg class="tile-bar ${usageLevel(percent)}" viewBox="0 0 100 1" preserveAspectRatio="none" aria-hidden="true">
    <rect width=${Math.max(0, Math.min(100, percent))} height="1"/></svg>`;
}

/**
 * The fullest disk of a server, as in "/var 78 %".
 * @param {Item} server
 */
export function diskText({ usage: { disk, disk_percent: percent } }) {
  return `${disk ?? ''} ${formatPercent(percent ?? 0)}`.trim();
}

/**
 * A click narrows the search to the group, whose servers are then shown or grouped by the next label.
 * @param {Group} group
 */
function groupCard({ key, label, value, servers, fullest, marks, rows }) {
  const q = toggleLabelTerm(route.query.get('q') ?? '', label, value);
  const left = servers.length - MARKS.most;
  return html`<li><a class="tile" data-item=${key} href=${linkTo('now', '', { ...Object.fromEntries(route.query), q, servers: '' })}>
    <span class="tile-name">${stateIcon(servers[0])}<b><bdi>${value ? key : `No ${label}`}</bdi></b></span>
    <span class="tile-facts">${tally(servers, 'healthy')}</span>
    <svg class="marks" viewBox="0 0 ${MARKS.row * 10 - 2} ${rows * 10 - 2}" aria-hidden="true">${marks.map(([kind, path]) => svg`<path class=${kind} d=${path}/>`)}</svg>
    ${left > 0 ? html`<span class="tile-facts">and ${formatCount(left)} more</span>` : nothing}
    ${fullest ? html`<span class="tile-facts"><bdi class="tile-text">Fullest: ${fullest.name}</bdi>
      <span class="tile-disk ${usageLevel(fullest.usage.disk_percent)}"><span>${diskText(fullest)}</span></span></span>` : nothing}</a></li>`;
}
