/**
 * Folds alerts into problems, and filters and groups those: pure functions. A problem is an alert with its consequences and its group.
 * @module
 */
import { alertMatcher, byUrgency, hasCause, isChange, isSilenced, labelValues, restatesCause, SEVERITIES } from './alert-filter.js';
import { leaderOf } from './group-text.js';

/** The beginning of a grouping by a label: "label.team". */
export const LABEL_GROUPING = 'label.';

const GROUPINGS = { __proto__: null, cluster: 'cluster', node: 'node', type: 'alert_type' };
const NODE_OUTAGES = ['node_silent', 'node_failure'];
const WIDE_OUTAGES = ['nodes_silent', 'nodes_unreachable', 'nodes_down', 'quorum_lost'];
const ONE_OUTAGE_MS = 300_000;

const rank = ({ severity }) => SEVERITIES.indexOf(severity);
const outage = ({ node, alert_type: type }) => (node ? NODE_OUTAGES : WIDE_OUTAGES).indexOf(type);
const later = (a, b) => Date.parse(a.fired_at) - Date.parse(b.fired_at);
const leaderFirst = (a, b) => rank(a) - rank(b) || outage(b) - outage(a) || later(a, b) || (a.id < b.id ? -1 : 1);

/**
 * Finds what stands for each silenced alert, as those have no recorded cause. ProblemFolding.java has the same rules.
 * @param {object[]} alerts open ones
 * @returns {Map<object, object>} the leader of each silenced alert that is not its own
 */
function silencedLeaders(alerts) {
  const place = ({ cluster, suppression }, node) => JSON.stringify([cluster, suppression.id, node]);
  const places = new Map();
  const silenced = alerts.filter((alert) => isSilenced(alert) && (alert.node || outage(alert) >= 0)).sort(leaderFirst);
  for (const alert of silenced) {
    const key = place(alert, alert.node);
    if (!places.has(key)) places.set(key, []);
    places.get(key).push(alert);
  }
  const leaders = new Map();
  for (const [first, ...others] of places.values()) {
    others.forEach((alert) => leaders.set(alert, first));
    const wide = NODE_OUTAGES.includes(first.alert_type) ? places.get(place(first, null)) ?? [] : [];
    if (wide.some((one) => rank(one) <= rank(first) && Math.abs(later(one, first)) <= ONE_OUTAGE_MS)) leaders.set(first, wide[0]);
  }
  return leaders;
}

/**
 * Puts consequences with their cause, also those of a consequence. One whose cause is pending or not among the alerts is a
 * problem of its own, as nothing else in the list would stand for it. The alerts of a group are with the one that pages for
 * them, and stay one problem when that has resolved. Changes are left out.
 * @param {object[]} all
 * @param {?string} root the id of an alert that counts as a cause even if it is a consequence
 * @returns {{cause: object, consequences: object[]}[]} both in the order of urgency, except that the alerts of a
 *   group come before their own consequences
 */
export function foldProblems(all, root = null) {
  const alerts = all.filter((alert) => !isChange(alert) || alert.id === root);
  const causes = new Map(alerts.filter(({ state }) => state !== 'pending').map((alert) => [alert.id, alert]));
  const leaders = silencedLeaders(alerts);
  const standIns = new Map();
  for (const alert of alerts.filter((each) => leaderOf(each) && !causes.has(leaderOf(each))).sort(leaderFirst)) {
    if (standIns.has(leaderOf(alert))) leaders.set(alert, standIns.get(leaderOf(alert)));
    else standIns.set(leaderOf(alert), alert);
  }
  const causeOf = (alert) => alert.id !== root && (causes.get(hasCause(alert) ? alert.suppression.id : leaderOf(alert)) ?? leaders.get(alert));
  const firstCause = (alert) => {
    const chain = new Set();
    let at = alert;
    for (; causeOf(at); at = causeOf(at)) {
      // between two events of the stream, two alerts may each be the cause of the other
      if (chain.has(at)) return alert;
      chain.add(at);
    }
    return at;
  };
  const sorted = [...alerts].sort(byUrgency);
  const firsts = sorted.map(firstCause);
  const problems = new Map(sorted.filter((alert, i) => firsts[i] === alert).map((cause) => [cause, { cause, consequences: [] }]));
  sorted.forEach((alert, i) => firsts[i] !== alert && problems.get(firsts[i]).consequences.push(alert));
  const depth = (alert) => (problems.has(alert) ? 0 : 1 + depth(causeOf(alert)));
  problems.forEach(({ consequences }) => consequences.some(leaderOf) && consequences.sort((a, b) => depth(a) - depth(b)));
  return [...problems.values()];
}

/** The consequences of a problem without those that only restate their cause. One that is more severe than its cause stays. */
export function listedConsequences({ cause, consequences }) {
  if (!consequences.some(restatesCause)) return consequences;
  const ranks = new Map([cause, ...consequences].map((alert) => [alert.id, rank(alert)]));
  return consequences.filter((alert) => !restatesCause(alert) || rank(alert) < ranks.get(alert.suppression.id));
}

/**
 * The problems whose cause or any consequence matches a filter, each with its {@link listedConsequences} and with those that a search
 * finds. If only consequences match, `matching` is their number, and they come first.
 * @param {(alert: object) => boolean} also a further condition
 */
export function filterProblems(problems, filter, also = () => true) {
  const matcher = alertMatcher(filter);
  const matches = (alert) => matcher(alert) && also(alert);
  return problems.flatMap((problem) => {
    const { cause, consequences } = problem;
    const listed = listedConsequences(problem);
    if (matches(cause)) return [{ cause, consequences: filter.search ? [...new Set([...listed, ...consequences.filter(matches)])] : listed }];
    const found = consequences.filter(matches);
    return found.length ? [{ cause, consequences: [...new Set([...found, ...listed])], matching: found.length }] : [];
  });
}

/**
 * Groups sorted problems by a field or label of their cause; the group of the most urgent one comes first. If the cause
 * lacks the label, the values of its consequences count.
 * @returns {{name: string|null, title: string, problems: object[]}[]} a single group without a name if there is no grouping
 */
export function groupProblems(problems, grouping) {
  const label = grouping.startsWith(LABEL_GROUPING) ? grouping.slice(LABEL_GROUPING.length) : null;
  const field = GROUPINGS[grouping];
  if (!label && !field) return [{ name: null, title: '', problems }];
  const values = (alerts) => [...new Set(alerts.flatMap((alert) => labelValues(alert, label)))].sort().join(', ');
  const groups = new Map();
  for (const problem of problems) {
    const name = label ? values([problem.cause]) || values(problem.consequences) : problem.cause[field] ?? '';
    const title = label ? (name ? `${label}: ${name}` : `No ${label}`) : name || 'Cluster-wide';
    if (!groups.has(name)) groups.set(name, { name, title, problems: [] });
    groups.get(name).problems.push(problem);
  }
  return [...groups.values()];
}
