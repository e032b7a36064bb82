/**
 * What Tocsin watches, as sites, servers and jobs with their present states. The nodes and checks of the API say what there is, and
 * the open alerts, which arrive at once, say what is wrong with it.
 * @module
 */
import { isUnhandled, SEVERITIES } from '../alert-list/alert-filter.js';
import { rowText } from '../alert/alert-text.js';
import { formatTime, inLocalTime } from '../format.js';
import { connectionStatus } from '../layout.js';
import { loadChecks, stateText } from '../nodes/check-table.js';
import { byName, incompleteNotice, matchesSearch, notice } from '../nodes/inventory.js';
import { isTocsin, stateOf } from '../nodes/node-table.js';
import { cachedGet } from '../query-cache.js';
import { serverNow } from '../server-clock.js';

/**
 * @typedef {Record<string, string>} Labels
 * @typedef {{id: string, cluster: string, node: ?string, state: string, severity: string, labels?: Labels,
 *   context?: ?{check?: string, component?: string}}} Alert
 * @typedef {{cause: Alert, consequences: Alert[], matching?: number}} Problem
 * @typedef {{kind: string, name: string, cluster: string, node: string, health: string, state: string, labels?: Labels, target?: ?string,
 *   problem?: ?string, programs?: ?string[], expires?: ?string, ms?: ?number, at?: ?string, due?: ?string, component?: ?string,
 *   silencedUntil?: ?string, landsAt?: ?string}} Check
 * @typedef {{disk_percent?: ?number, disk?: ?string, cpu_percent?: ?number, memory_percent?: ?number,
 *   filling?: {disk: ?string, full_at: string}}} Usage
 * @typedef {{cluster: string, node: string, labels?: Labels, usage?: Usage, stale_usage?: boolean, only_alerts?: boolean, silenced_until?: string,
 *   components?: {component: string, detail: ?string}[]}} Node
 * @typedef {{word: string, text: string, rank: number, handled: boolean}} State The word names its icon, and the worst has the lowest
 *   rank. It is handled if its alerts are acknowledged or silenced.
 * @typedef {{key: string, name: string, cluster: string, node: string, labels: Labels, state: State, alerts: Alert[], checks: Check[],
 *   usage: Usage, programs: string[], silenced?: boolean}} Item A site, server or job. A site or a job has one check, and a server those of its node.
 * @typedef {{sites: Item[], servers: Item[], jobs: Item[], queries: Item[]}} Watched Each list has the worst first.
 */

const REFRESH_MS = 10_000;
/** The lists of a large site are fetched less often, as each server costs Tocsin the same work: every minute with 1,000 servers. */
const REFRESH_MS_PER_NODE = 60;
/** A response that is overdue by this much no longer says that anything is well. */
const OVERDUE_MS = 30_000;
/** The components with which Tocsin reports on itself, as if they ran on its host. */
const OWN_COMPONENT = /^(collector|receiver):/;
/** The program of nearly every server, which therefore says nothing about one. */
const SYSTEMS = new Set(['Linux']);
/** Words for states from the worst to the best. Those before "unknown" are problems. */
const RANKS = ['unhealthy', 'critical', 'warning', 'degraded', 'unknown', 'silenced', 'pending', 'healthy'];
const UNKNOWN = { word: 'unknown', text: 'Unknown' };

let nodeCount = 0;
/** @type {{inputs: unknown[], watched: Watched}} As last computed, as the page renders every second. */
let computed = { inputs: [], watched: { sites: [], servers: [], jobs: [], queries: [] } };

/**
 * Fetches what is watched.
 * @param {Problem[]} problems all open ones
 * @returns {{watched: Watched, loading: boolean, current: boolean, failed: boolean, complete: boolean, notices: unknown[]}} unless it is
 *   current, nothing in it is healthy, and `failed` says that an update was tried; unless it is complete, the notices say what is missing
 */
export function loadWatched(problems) {
  const maxAge = Math.max(REFRESH_MS, nodeCount * REFRESH_MS_PER_NODE);
  const nodes = cachedGet('/api/v1/nodes', maxAge);
  const { checks, responses, notices } = loadChecks(undefined, maxAge);
  const all = [nodes, ...responses];
  nodeCount = nodes.data?.nodes.length ?? nodeCount;
  const failed = !connectionStatus().ok || all.some(({ data, error }) => data && error);
  const current = !failed && all.every(({ data, fetchedAt }) => !data || Date.now() - fetchedAt < maxAge + OVERDUE_MS);
  const inputs = [nodes.data, checks, problems, current];
  if (inputs.some((input, i) => input !== computed.inputs[i])) {
    computed = { inputs, watched: watchedOf(nodes.data?.nodes ?? [], /** @type {Check[]} */ (checks), problems, current) };
  }
  return {
    watched: computed.watched,
    loading: all.some(({ data, error }) => !data && !error),
    current,
    failed,
    complete: all.every(({ data }) => data && !data.unavailable_clusters?.length && !data.problems?.length),
    notices: [nodes.data ? incompleteNotice(nodes.data, 'node') : nodes.error && notice(`Servers are missing: ${nodes.error.message}.`), notices],
  };
}

/**
 * Whether something is known to be wrong with it.
 * @param {{state: {rank: number}}} item
 */
export function hasProblem({ state }) {
  return state.rank < RANKS.indexOf('unknown');
}

/**
 * All sites, servers, jobs and queries in one list.
 * @param {Watched} watched
 */
export function allItems({ sites, servers, jobs, queries }) {
  return [...sites, ...servers, ...jobs, ...queries];
}

/**
 * Keeps what belongs to the problems that a filter has found. A search alone also keeps what matches it by name, label or program.
 * @param {Watched} watched
 * @param {Problem[]} problems all open ones, which also have the consequences that the list leaves out
 * @param {Problem[]} found
 * @param {?string} search null if the filter also asks for something that only an alert has, such as a severity
 * @returns {Watched}
 */
export function narrow(watched, problems, found, search) {
  const whole = new Map(problems.map(({ cause, consequences }) => [cause, [cause, ...consequences]]));
  const alerts = new Set(found.flatMap(({ cause, consequences, matching }) => (matching ? consequences.slice(0, matching) : whole.get(cause) ?? [])));
  const texts = (/** @type {object} */ any) => {
    const item = /** @type {Item} */ (any);
    return [item.name, item.node, ...item.programs, ...item.checks.flatMap(({ name, kind, target }) => (kind === 'scrape' ? [] : [name, target]))];
  };
  const matches = search === null ? () => false : matchesSearch(search, texts);
  const keep = (/** @type {Item[]} */ items) => items.filter((item) => item.alerts.some((alert) => alerts.has(alert)) || matches(item));
  return { sites: keep(watched.sites), servers: keep(watched.servers), jobs: keep(watched.jobs), queries: keep(watched.queries) };
}

/** @param {{cluster: string, node: ?string}} about */
function placeOf({ cluster, node }) {
  return `${cluster}\n${node}`;
}

/**
 * @template {{cluster: string, node: ?string}} T
 * @param {T[]} things
 */
function byPlace(things) {
  /** @type {Map<string, T[]>} */
  const places = new Map();
  for (const thing of things) {
    if (!places.get(placeOf(thing))?.push(thing)) places.set(placeOf(thing), [thing]);
  }
  return places;
}

/**
 * A node that only probes and jobs know, such as shop.example.org, is shown by those and is no server. On a server, a probe of a port
 * counts as one of its programs, and only that of a web page is a site.
 * @param {Node[]} nodes
 * @param {Check[]} checks
 * @param {Problem[]} problems
 * @param {boolean} current
 * @returns {Watched}
 */
function watchedOf(nodes, checks, problems, current) {
  const unhandled = new Set(problems.flatMap(({ cause, consequences }) => (isUnhandled(cause) ? [cause, ...consequences] : consequences.filter(isUnhandled))));
  const open = problems.flatMap(({ cause, consequences }) => [cause, ...consequences]);
  const alertsAt = byPlace(open);
  const checksAt = byPlace(checks);
  const listed = new Set(nodes.map(placeOf));
  const known = new Map(nodes.map((node) => [placeOf(node), node]));
  for (const { cluster, node } of checks.filter((check) => check.kind === 'scrape' && !known.has(placeOf(check)))) {
    known.set(placeOf({ cluster, node }), { cluster, node });
  }
  const servers = new Map([...known].filter(([place, node]) => !isTocsin(node) && isServer(node, checksAt.get(place) ?? [])));
  const shortName = shortNames([...servers.values()]);
  const standsAlone = (/** @type {Check} */ check) => check.kind === 'job' || isWebPage(check) || isProbe(check) && !servers.has(placeOf(check));

  /** @type {(alerts: Alert[], otherwise: {word: string, text: string}, silencedUntil?: ?string) => State} */
  const stateBy = (all, otherwise, silencedUntil) => {
    const alerts = all.filter(({ state, severity }) => state !== 'pending' && severity !== 'info');
    const worst = alerts.find(({ severity }) => severity === SEVERITIES[0]) ?? alerts[0];
    const byAlert = worst && otherwise.word !== 'unhealthy';
    const { word, text } = byAlert ? { word: worst.severity, text: whatIsWrong(worst) } : unlessSilenced(otherwise, silencedUntil);
    const shown = current || RANKS.indexOf(word) < RANKS.indexOf('unknown') ? { word, text } : UNKNOWN;
    return { ...shown, rank: RANKS.indexOf(shown.word), handled: alerts.length > 0 && !alerts.some((alert) => unhandled.has(alert)) };
  };
  /** @type {(check: Check) => Item} */
  const ofCheck = (check) => {
    const { kind, name, cluster, node } = check;
    const place = placeOf(check);
    // the other alerts of a site's node, such as its silence, have no tile to go to
    const takesTheRest = kind === 'probe' && !servers.has(place);
    const isItsOwn = (/** @type {Alert} */ alert) => isAbout(alert, check) || kind === 'probe' && probesOf(alert, checksAt.get(place) ?? [], takesTheRest).includes(check);
    const alerts = (kind === 'query' ? open : alertsAt.get(place) ?? []).filter(isItsOwn);
    const labels = { ...known.get(place)?.labels, ...check.labels };
    return {
      key: `${kind}\n${place}\n${name}`, name, cluster, node, labels, alerts, checks: [check], usage: {}, programs: [],
      silenced: Boolean(check.silencedUntil), state: stateBy(alerts, stateOfCheck(check), check.silencedUntil),
    };
  };
  /** @type {(node: Node) => Item} */
  const ofNode = (node) => {
    const place = placeOf(node);
    const own = (checksAt.get(place) ?? []).filter((check) => !standsAlone(check));
    const alerts = alertsAt.get(place) ?? [];
    const failing = own.find(({ health }) => health === 'unhealthy');
    // a target that has not been scraped yet, or whose cluster is changing its owner
    const state = listed.has(place) ? stateOf(node) : UNKNOWN;
    return {
      key: place, name: shortName(node), cluster: node.cluster, node: node.node, labels: node.labels ?? {}, alerts, checks: own,
      usage: node.usage ?? {}, programs: programsOf(node, own), silenced: Boolean(node.silenced_until),
      state: stateBy(alerts, failing && !hasProblem({ state: { rank: RANKS.indexOf(state.word) } }) ? { word: 'warning', text: `${failing.name} fails` } : state,
        node.silenced_until),
    };
  };
  const sorted = (/** @type {Item[]} */ items) => items.sort(worstFirst);
  const ofKind = (/** @type {string} */ kind) => sorted(checks.filter((check) => check.kind === kind && (kind === 'query' || standsAlone(check))).map(ofCheck));
  return { sites: ofKind('probe'), servers: sorted([...servers.values()].map(ofNode)), jobs: ofKind('job'), queries: ofKind('query') };
}

/**
 * What is well keeps its place by name, whatever its figures do.
 * @param {Item} a
 * @param {Item} b
 */
function worstFirst(a, b) {
  const rank = (/** @type {Item} */ item) => (hasProblem(item) ? item.state.rank + (item.state.handled ? RANKS.length : 0) : Infinity);
  return (rank(a) === rank(b) ? 0 : rank(a) - rank(b)) || byName(a.name, b.name);
}

/**
 * A program may report a check too, as with pg_up. It has no target, and belongs to its server.
 * @param {Check} check
 */
function isProbe({ kind, target, state }) {
  return kind === 'probe' && (Boolean(target) || state === 'not_running');
}

/** @param {Check} check */
function isWebPage({ kind, target }) {
  return kind === 'probe' && /^https?:/i.test(target ?? '');
}

/**
 * A member of an earlier release names the check only in the detail.
 * @param {{ check?: string | null, detail?: string | null }} component
 * @param {string} name
 */
function isFoundBy({ check, detail }, name) {
  return check === undefined ? detail?.startsWith(`check ${name}`) : check === name;
}

/**
 * A node is a server unless all that is known of it comes from probes, jobs or Tocsin's reports on itself, or from
 * posted alerts.
 * @param {Node} node
 * @param {Check[]} checks those of the node
 */
export function isServer({ usage = {}, stale_usage: stale, only_alerts: posted, components = [] }, checks) {
  const isFromOutside = (/** @type {Check} */ check) => check.kind === 'job' || isProbe(check);
  const reports = Object.values(usage).some((figure) => figure !== null) || stale || !checks.every(isFromOutside)
    || components.some((one) => !OWN_COMPONENT.test(one.component) && !checks.some(({ name }) => isFoundBy(one, name)));
  return reports || !checks.length && !components.length && !posted;
}

/**
 * @param {Alert} alert
 * @param {Check} check
 */
function isAbout({ context, labels }, { kind, name }) {
  return (kind === 'job' ? labels?.checkin : kind === 'query' ? labels?.query : context?.check ?? labels?.check) === name;
}

/**
 * The probes that show an alert which names none of them. A page that passes is not blamed for its neighbour.
 * @param {Alert} alert
 * @param {Check[]} checks those of its node
 * @param {boolean} takeTheRest whether they also show an alert that is about none of their components
 */
function probesOf(alert, checks, takeTheRest) {
  if (checks.some((check) => isAbout(alert, check))) return [];
  const probes = checks.filter(({ kind }) => kind === 'probe');
  const ofComponent = probes.filter(({ component }) => component && component === alert.context?.component);
  const failing = (/** @type {Check[]} */ some) => some.filter(({ health }) => health !== 'healthy');
  if (ofComponent.length) return ofComponent.length > 1 ? failing(ofComponent) : ofComponent;
  if (!takeTheRest) return [];
  return failing(probes).length ? failing(probes) : probes;
}

/**
 * What is well has no check mark while its failure would be told to nobody.
 * @param {{word: string, text: string}} state
 * @param {?string} [until] the end of its silence
 */
function unlessSilenced(state, until) {
  return until && RANKS.indexOf(state.word) > RANKS.indexOf('silenced') ? { word: 'silenced', text: `Silenced until ${formatTime(until, serverNow())}` } : state;
}

/** @param {Check} check */
function stateOfCheck({ health, state, problem, target }) {
  const word = stateText(state);
  const why = target && problem?.startsWith(`${target} `) ? problem.slice(target.length + 1) : problem;
  return { word: health, text: why ? `${word}: ${inLocalTime(why)}` : word };
}

/**
 * The title of an alert without the name of its node in front, which stands above it.
 * @param {Alert} alert
 */
function whatIsWrong(alert) {
  const { text } = rowText(alert);
  const name = [`${alert.node}: `, `${alert.node} `].find((start) => text.startsWith(start));
  return text.slice(name?.length ?? 0);
}

/**
 * @param {Node} node
 * @param {Check[]} checks
 */
function programsOf({ components = [] }, checks) {
  const scraped = checks.flatMap(({ programs }) => programs ?? []);
  const reported = components.filter(({ component }) => !OWN_COMPONENT.test(component)).map(({ component }) => component.replace(/\/.*/s, ''));
  const all = [...new Set([...scraped, ...reported.length ? reported : checks.filter(isProbe).map(({ name }) => name)])];
  return all.some((name) => !SYSTEMS.has(name)) ? all.filter((name) => !SYSTEMS.has(name)) : all;
}

/**
 * Names servers without their domains and ports, as "web-1" for web-1.vie.example.org, unless another server has the same short name.
 * The same name in several clusters gets its cluster.
 * @param {Node[]} servers
 * @returns {(server: Node) => string}
 */
function shortNames(servers) {
  const host = (/** @type {string} */ name) => /^([\w-]+)(?:\.[\w-]+)*\.[a-z]+(?::\d+)?$/i.exec(name)?.[1] ?? name;
  /** @type {Map<string, string[]>} */
  const hosts = new Map();
  for (const { node } of servers) hosts.set(host(node), [...hosts.get(host(node)) ?? [], node]);
  return ({ node, cluster }) => {
    const same = hosts.get(host(node)) ?? [];
    if (same.length < 2) return host(node);
    return same.indexOf(node) === same.lastIndexOf(node) ? node : `${node} in ${cluster}`;
  };
}
