/**
 * The routes that critical alerts of what is watched would take now. It asks the test of routes, so it knows what the rules, rotas and
 * silences in force would really do.
 * @module
 */
import { onCall } from '../alert-list/my-alerts.js';
import { byLabelName } from '../alert/alert-labels.js';
import { cachedGet, invalidate } from '../query-cache.js';
import { allItems } from './watched.js';

/**
 * @typedef {import('./watched.js').Watched} Watched
 * @typedef {{name: string, after: string}} Way
 * @typedef {{name: string, person: ?string, receivers: Way[], unreached: ?string}} Addressee
 * @typedef {{at: string, rule_hash: string, steps: {at: string, after: string, suppressed: ?string, to: Addressee[]}[], routed_by?: string[]}}
 *   RouteTest
 * @typedef {{receiver: string, type: string, state: string, problem: ?string, last_answer: ?{at: string, outcome: string}}} Receiver
 * @typedef {{name: string, isPerson: boolean, ways: Way[], after: string, afterMs: number, unreached: ?string}} Recipient
 * @typedef {{first: Recipient[], next: Recipient[], suppressed: ?string}} Route Who gets the alert first, and who if nobody acknowledges it.
 * @typedef {{words: string[], inUse: boolean, route: Route}} Tested The route of some labels, and whether anything watched has just those.
 * @typedef {{tested: Tested[], receivers: Map<string, Receiver>, loading: boolean, error: ?Error, skipped: number, unasked: string[]}} Routes
 *   `skipped` counts the sets of labels that are too many, and `unasked` has what rows read and no test has varied, such as the type.
 */

const PATH = '/api/v1/routes/test';
const REFRESH_MS = 10_000;
/** The routes of labels are tested less often, and also when anything else here has changed. */
const LABELLED_MS = 120_000;
/** Each set of labels costs Tocsin a simulation. */
const MOST_QUESTIONS = 16;
/** Rows may read these, but they differ from alert to alert, so they make no question. */
const OF_THE_ALERT = ['node', 'type', 'subject'];
/** A first message that comes later is worth a warning. A row's delay is usually shorter. */
const LATE_MS = 15 * 60_000;

/** @type {WeakMap<Watched, {names: string, sets: string[][]}>} The page renders every second. */
const knownSets = new WeakMap();
/** What was in force when the routes were tested. */
let testedFor = '';

/**
 * Tests the route of each set of labels that is in use, and that of an alert without labels.
 * @param {Watched} watched
 * @returns {Routes} without the answers that could not be updated
 */
export function loadRoutes(watched) {
  const status = cachedGet('/api/v1/receivers', REFRESH_MS);
  /** @type {Map<string, Receiver>} */
  const receivers = new Map(status.data?.receivers.map((/** @type {Receiver} */ one) => [one.receiver, one]));
  const plain = test([]).data;
  if (plain && status.data) retestIfChanged(plain, [...receivers.keys()]);
  const routedBy = plain?.routed_by ?? [];
  const inUse = labelSets(watched, routedBy.filter((name) => !OF_THE_ALERT.includes(name)));
  const labelled = inUse.filter((words) => words.length);
  const answers = [...labelled.slice(0, MOST_QUESTIONS), []].map((words) => ({ words, ...test(words) }));
  const isInUse = (/** @type {string[]} */ words) => words.length > 0 || labelled.length < inUse.length || !inUse.length;
  const hasStatus = status.data && !status.error;
  return {
    tested: answers.flatMap(({ words, data, error }) => (hasStatus && data && !error ? [{ words, inUse: isInUse(words), route: routeOf(data, receivers) }] : [])),
    receivers,
    loading: [status, ...answers].some(({ data, error }) => !data && !error),
    error: [status, ...answers].find(({ error }) => error)?.error ?? null,
    skipped: Math.max(0, labelled.length - MOST_QUESTIONS),
    unasked: routedBy.filter((name) => !labelled.some((words) => words.some((word) => word.startsWith(`${name}=`)))),
  };
}

/**
 * Whether a page would arrive, with a sentence if not. One route that reaches nobody beside others may be meant to, as that of a test
 * system is.
 * @param {Routes} routes
 * @returns {{word: string, text: string}} the word names an icon
 */
export function reachOf({ tested, receivers, loading, error, skipped, unasked }) {
  if (loading || error) return { word: 'unknown', text: error ? 'It is unknown who would be woken.' : '' };
  const routes = tested.filter(({ inUse }) => inUse).map(({ route }) => route);
  const faults = routes.map(faultOf);
  if (faults.every(Boolean)) return { word: 'warning', text: `${skipped || unasked.length ? 'Some critical alerts' : 'A critical alert'} ${faults[0]}.` };
  const missed = routes.flatMap(({ first }) => first).find(({ ways }) => ways.every(({ name }) => receivers.get(name)?.state === 'failing'));
  return missed ? { word: 'warning', text: `A page may not reach ${missed.name}.` } : { word: 'healthy', text: '' };
}

/**
 * Why a route wakes nobody now, as in "would reach only the log"; empty if it does.
 * @param {Route} route
 */
export function faultOf({ first, next, suppressed }) {
  if (suppressed) return 'would be silenced';
  const reached = [...first, ...next].find(({ ways }) => ways.length);
  if (!reached) return 'would reach only the log';
  return reached.afterMs > LATE_MS ? `would reach nobody for ${reached.after}` : '';
}

/**
 * Has all routes tested again after a hand-over, a reload, or the start or end of a broad silence.
 * @param {RouteTest} plain the route of an alert without labels
 * @param {string[]} receivers
 */
function retestIfChanged(plain, receivers) {
  const duty = onCall().data?.rotas.map((/** @type {{now: {person: ?string}}} */ { now }) => now.person) ?? [];
  const inForce = JSON.stringify([duty, receivers, plain.rule_hash, plain.steps[0]?.suppressed]);
  if (testedFor && inForce !== testedFor) invalidate(PATH);
  testedFor = inForce;
}

/**
 * @param {string[]} words labels such as team=db
 * @returns {{data: ?RouteTest, error: ?Error}}
 */
function test(words) {
  return cachedGet(`${PATH}?${new URLSearchParams([...words, 'severity=critical'].map((word) => ['label', word]))}`,
    words.length ? LABELLED_MS : REFRESH_MS);
}

/**
 * The different sets of labels of what is watched, as far as rows read them. The most common one comes first.
 * @param {Watched} watched
 * @param {string[]} names
 * @returns {string[][]}
 */
function labelSets(watched, names) {
  const known = knownSets.get(watched);
  if (known?.names === names.join()) return known.sets;
  const sorted = [...names].sort(byLabelName);
  /** @type {Map<string, {words: string[], count: number}>} */
  const counted = new Map();
  for (const { cluster, labels } of allItems(watched)) {
    const values = new Map([...Object.entries(labels), ['cluster', cluster]]);
    const words = sorted.filter((name) => values.get(name)).map((name) => `${name}=${quoted(values.get(name) ?? '')}`);
    counted.set(words.join('\n'), { words, count: 1 + (counted.get(words.join('\n'))?.count ?? 0) });
  }
  const sets = [...counted].sort(([a, one], [b, other]) => other.count - one.count || (a < b ? -1 : 1)).map(([, { words }]) => words);
  knownSets.set(watched, { names: names.join(), sets });
  return sets;
}

/** @param {string} value */
function quoted(value) {
  return /^[\w./:@-]+$/.test(value) ? value : JSON.stringify(value);
}

/**
 * @param {RouteTest} answer
 * @param {Map<string, Receiver>} receivers
 * @returns {Route}
 */
function routeOf({ at: fires, steps }, receivers) {
  const all = steps.flatMap(({ at, after, to }) => to.flatMap(({ name, person, receivers: behind, unreached }) => {
    const ways = behind.filter((way) => receivers.get(way.name)?.type !== 'log');
    const when = { after, afterMs: Date.parse(at) - Date.parse(fires), unreached };
    // a receiver may be routed like another one, so a name can stand for several
    return person || unreached ? [{ name: person ?? name, isPerson: true, ways, ...when }] : ways.map((way) => ({ name: way.name, isPerson: false, ways: [way], ...when }));
  }));
  // the default rules name Slack and PagerDuty, which most sites do not have
  const real = all.filter(({ ways, unreached }) => ways.length || unreached && unreached !== 'not configured');
  const recipients = real.filter(({ name }, i) => real.findIndex((other) => other.name === name) === i);
  const first = recipients.filter(({ after }) => after === recipients[0].after);
  const later = recipients.slice(first.length);
  return { first, next: later.filter(({ after }) => after === later[0].after), suppressed: steps[0]?.suppressed ?? null };
}
