/**
 * Tells which buttons an account with matchers has no use for. Only the server decides what it may change, so in doubt a button is
 * shown. This module is loaded for such accounts only.
 * @module
 */
import { live } from './live-state.js';
import { cachedGet } from './query-cache.js';

/**
 * @typedef {{user: string, matchers: string[][]}} Account one of its lists of matchers has to fit
 * @typedef {Record<string, string>} Labels
 * @typedef {{name: string, exact: ?string, accepts: (value: string) => boolean}} Matcher `exact` is null unless it names one value
 * @typedef {{id: string, alert_type: string, cluster: string, node: ?string, subject: string, severity: string, labels?: Labels,
 *   node_labels?: Labels[], suppression?: ?{kind: string, id: string},
 *   incident?: ?{consequences: string[], team_acks?: {acknowledged_by: string}[]}}} Alert
 */

const SILENCES_MS = 10_000;
/** More links than the shipped causes can make; it ends a circle. */
const LONGEST_CHAIN = 16;

/** @type {Map<string, ?Matcher>} by their texts, as the page renders every second */
const parsed = new Map();
/** @type {{version: number, account: ?Account, byId: Map<string, boolean>}} for each cause, whether a consequence is the account's */
let causes = { version: -1, account: null, byId: new Map() };

/**
 * @param {string} text such as `team=~"web|shop"`
 * @returns {?Matcher} null if only the server can apply it
 */
function parse(text) {
  const [, name = '', operator = '', quoted = ''] = /^([a-zA-Z]\w*)(=~|!~|!=|=)(".*")$/s.exec(text) ?? [];
  try {
    const value = String(JSON.parse(quoted));
    const pattern = operator.endsWith('~') ? new RegExp(`^(?:${value})$`, 'u') : null;
    return {
      name,
      exact: operator === '=' ? value : null,
      accepts: (found) => (pattern ? pattern.test(found) : found === value) !== operator.startsWith('!'),
    };
  } catch {
    return null;
  }
}

/** @param {string} text */
function matcher(text) {
  if (!parsed.has(text)) parsed.set(text, parse(text));
  return parsed.get(text);
}

/**
 * @param {Account} account
 * @param {(name: string) => string|null|undefined} valueOf gives no text for a label whose value is unknown
 */
function allows({ matchers }, valueOf) {
  return matchers.some((all) => all.map(matcher).every((one) => {
    const value = one && valueOf(one.name);
    return typeof value !== 'string' || one?.accepts(value);
  }));
}

/**
 * Whether the account may silence an alert.
 * @param {Account} account
 * @param {Alert} one
 * @returns {boolean}
 */
export function alert(account, one) {
  const own = { alertname: one.alert_type, cluster: one.cluster, node: one.node ?? '', subject: one.subject, severity: one.severity };
  // this one has no labels, and goes by its node
  return one.alert_type === 'recovery_off' || (one.node_labels?.length ? one.node_labels : [{}]).some((set) => {
    const labels = new Map(Object.entries({ ...own, ...one.labels, ...set }));
    return allows(account, (name) => labels.get(name) ?? '');
  });
}

/**
 * Whether the account may resolve an alert. Only the server knows whom the page of a colleague has notified.
 * @param {Account} account
 * @param {Alert} one
 * @returns {boolean}
 */
export function resolution(account, one) {
  return one.alert_type === 'manual_page' || alert(account, one);
}

/**
 * Whether the account may acknowledge and escalate an alert, which may also be the cause of its own alerts.
 * @param {Account} account
 * @param {Alert} one
 * @returns {boolean}
 */
export function response(account, one) {
  if (resolution(account, one) || one.incident?.team_acks?.some((ack) => ack.acknowledged_by === account.user)) return true;
  return Boolean(one.incident?.consequences.length) && causesOf(account).get(one.id) !== false;
}

/** @param {Account} account */
function causesOf(account) {
  if (causes.version !== live.version || causes.account !== account) {
    causes = { version: live.version, account, byId: new Map() };
    const open = /** @type {Map<string, Alert>} */ (live.alerts);
    for (const consequence of [...open.values()].filter(({ suppression }) => suppression)) {
      const isOwn = alert(account, consequence);
      let link = consequence.suppression;
      for (let links = 0; link?.kind === 'consequence' && links < LONGEST_CHAIN; links += 1) {
        causes.byId.set(link.id, isOwn || causes.byId.get(link.id) === true);
        link = open.get(link.id)?.suppression;
      }
    }
  }
  return causes.byId;
}

/**
 * Whether the account may silence and forget a node. A label that the node lacks may be one of its alerts.
 * @param {Account} account
 * @param {{cluster: string, node: string, labels?: Labels}} one
 * @returns {boolean}
 */
export function node(account, one) {
  const labels = new Map(Object.entries({ cluster: one.cluster, node: one.node, ...one.labels }));
  return allows(account, (name) => labels.get(name));
}

/**
 * Whether the account may end a silence, which is looked up if only its id is given.
 * @param {Account} account
 * @param {{id: string, created_by?: string, matchers?: string[]}} given
 * @returns {boolean}
 */
export function silence(account, given) {
  /** @type {(typeof given)[]} */
  const known = given.matchers ? [given] : cachedGet('/api/v1/silences', SILENCES_MS).data?.silences ?? [];
  const one = known.find(({ id }) => id === given.id);
  if (!one?.matchers || one.created_by === account.user) return true;
  const named = one.matchers.map(matcher);
  // a silence that does not name a label covers all of its values
  return named.includes(null) || account.matchers.some((all) => all.map(matcher).every((own) => !own
    || named.some((other) => other?.name === own.name && (other.exact === null || own.accepts(other.exact)))));
}
