/**
 * Words how the alerts of one fault belong together: pure functions. EffectsText.java has the same words for messages.
 * @module
 */

/**
 * @typedef {object} Incident
 * @property {{id: string, text: string}} [likely_cause]
 * @property {string} [led_by] the id of the alert that pages in its place
 * @property {boolean} [released_by_guard]
 */
/**
 * @typedef {object} Alert
 * @property {string} id
 * @property {string} alert_type
 * @property {?string} node
 * @property {string} message
 * @property {?{component?: string}} [context]
 * @property {?{kind?: string, restates_cause?: boolean}} [suppression]
 * @property {?Incident} [incident]
 */

/** A visitor sees no difference between these. */
const FAILED_SITES = ['component_unhealthy', 'component_degraded', 'blackbox_probe_failed'];
const FAILED_PROBES = [...FAILED_SITES, 'node_failure', 'node_silent'];
const FEW = 3;
const LONGEST = 100;

/**
 * The id of the alert that pages in place of one, which may have resolved; undefined if there is none, or the alert is suppressed.
 * @param {Alert} alert
 */
export function leaderOf({ incident, suppression }) {
  return suppression ? undefined : incident?.led_by;
}

/**
 * One phrase that names the first few of some texts: "shop fails, blog fails, wiki fails, and 2 more".
 * @param {string[]} texts
 */
export function few(texts) {
  const named = [...new Set(texts.slice(0, FEW))];
  const all = texts.length > named.length ? [...named, `${texts.length - named.length} more`] : named;
  return all.length > 1 ? `${all.slice(0, -1).join(', ')}, and ${all.at(-1)}` : all.join('');
}

/** @param {Alert} alert */
function isAboutAProbe({ alert_type: type }) {
  return FAILED_PROBES.includes(type);
}

/**
 * What an alert says to a reader of another one: "shop fails", "Redis is down on db-1".
 * @param {Alert} alert
 * @param {Alert} other
 */
function brief(alert, other) {
  const { node, message, context } = alert;
  const here = !node || node === other.node;
  const failing = here ? context?.component : node;
  if (node && failing && isAboutAProbe(alert)) return `${failing} fails`;
  // one word is no clause, so "Error: disk failed" stays whole
  const clause = /^[^ ]* .*?(?=[,:] )/s.exec(message)?.[0] ?? message;
  const said = clause.length > LONGEST ? `${clause.slice(0, LONGEST)}…` : clause;
  return here || said.includes(node) ? said : `${said} on ${node}`;
}

/**
 * The line of a problem about its likely cause, its group and the sites among its consequences, where what users feel comes first; empty
 * if it has none of these.
 * @param {{cause: Alert, consequences: Alert[]}} problem
 */
export function guessText({ cause: first, consequences }) {
  const { likely_cause: likely, released_by_guard: released, led_by: gone } = first.incident ?? {};
  const grouped = consequences.filter((each) => leaderOf(each) && each.id !== likely?.id)
    .sort((a, b) => Number(isAboutAProbe(b)) - Number(isAboutAProbe(a)));
  const felt = consequences.filter(({ alert_type: type, suppression }) => suppression?.kind === 'consequence' && !suppression.restates_cause
    && FAILED_SITES.includes(type));
  const label = likely || released || gone ? 'With it' : 'Probably because of it';
  return [likely && `Probably because ${likely.text}`, grouped.length && `${label}: ${few(grouped.map((each) => brief(each, first)))}`,
    felt.length && `Because of it: ${few([...new Set(felt.map((each) => brief(each, first)))])}`].filter(Boolean).join('. ');
}
