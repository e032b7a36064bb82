/**
 * The alerts that the failure of one probe can raise. An exception for only one of them leaves the others to page.
 * @module
 */
import { loadChecks } from '../nodes/check-table.js';
import { isServer } from '../overview/watched.js';
import { cachedGet } from '../query-cache.js';

/**
 * @typedef {import('../overview/watched.js').Check & {component?: ?string}} Check
 * @typedef {{alert_type: string, node: ?string, subject: string}} Key
 */

const REFRESH_MS = 60_000;
const OF_COMPONENT = ['component_unhealthy', 'component_degraded'];
const OF_CHECK = ['health_check_failed', 'health_check_timeout', 'probes_disagree'];
const OF_NODE = ['node_failure', 'node_silent'];

/**
 * All alerts of the probes behind an alert, which are several only if they share a component.
 * @param {Key & {cluster: string}} alert
 * @returns {?{probes: string[], keys: Key[]}} both are empty if it is about no probe; null while that is unknown
 */
export function alertsOfItsProbe({ alert_type: type, cluster, node, subject }) {
  const none = { probes: [], keys: [] };
  if (!node || ![...OF_COMPONENT, ...OF_CHECK, ...OF_NODE].includes(type)) return none;
  const loaded = loadChecks({ cluster, node }, REFRESH_MS);
  const nodes = cachedGet('/api/v1/nodes', REFRESH_MS);
  if (loaded.loading || !nodes.data && !nodes.error) return null;

  const checks = /** @type {Check[]} */ (loaded.checks);
  /** @type {import('../overview/watched.js').Node[]} */
  const listed = nodes.data?.nodes ?? [];
  // the loss of a node that has another source is not this probe's alone
  const isAlone = checks.length === 1
    && listed.some((one) => one.cluster === cluster && one.node === node && !isServer(one, checks));
  /** @type {(types: string[], about: string) => Key[]} */
  const keys = (types, about) => types.map((one) => ({ alert_type: one, node, subject: about }));
  /** @type {(probes: Check[]) => Key[]} */
  const keysOf = (probes) => [
    ...keys(OF_COMPONENT, `${node}/${probes[0].component}`),
    ...probes.flatMap(({ name }) => keys(OF_CHECK, `${node}/${name}`)),
    ...keys(isAlone ? OF_NODE : [], node),
  ];
  const own = checks.find((check) => check.component
    && keysOf([check]).some((key) => key.alert_type === type && key.subject === subject));
  if (!own) return none;
  const sharing = checks.filter(({ component }) => component === own.component);
  return { probes: sharing.map(({ name }) => name), keys: keysOf(sharing) };
}
