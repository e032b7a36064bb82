/**
 * Filters, sorts and counts alerts: pure functions.
 * @module
 */

/** All severities, the worst first. */
export const SEVERITIES = ['critical', 'warning', 'info'];

/**
 * Whether an alert is a change, such as a reboot, and so no problem.
 * @param {{severity: string, context?: ?{is_change?: boolean}}} alert
 */
export function isChange({ severity, context }) {
  return severity === 'info' && context?.is_change === true;
}

/**
 * The fields that a search such as "node:n3" can name. Objects that are read with a name from the URL have no prototype, so
 * that a name such as "valueOf" finds nothing.
 */
const FIELDS = {
  __proto__: null,
  cluster: (alert) => alert.cluster,
  node: (alert) => alert.node,
  type: (alert) => alert.alert_type,
  subject: (alert) => alert.subject,
  rule: (alert) => alert.rules.map((rule) => rule.name),
  by: (alert) => alert.acknowledged_by,
};

/** A word of a search: a name with ":", ":=" or "=" and a value, which may be quoted; or any other word. */
const TERMS = /([^\s:="]+)(:=|:|=)(?:"((?:[^"]|"")*)"|(\S+))|(\S+)/g;

/** The alerts that each state filter selects; "" is the default. */
const STATES = {
  __proto__: null,
  '': ({ state }) => state === 'firing' || state === 'acknowledged',
  unhandled: isUnhandled,
  firing: ({ state }) => state === 'firing',
  acknowledged: ({ state }) => state === 'acknowledged',
  pending: ({ state }) => state === 'pending',
};

/** Whether another alert suppresses it, as its cause. */
export function hasCause({ suppression }) {
  return suppression?.kind === 'consequence' || suppression?.kind === 'possible_consequence';
}

/** Whether it is a consequence that says nothing beyond its cause, such as the failed check of a dead database. The server decides that. */
export function restatesCause({ suppression }) {
  return suppression?.restates_cause === true;
}

/** Whether a silence or a maintenance suppresses it. */
export function isSilenced({ suppression }) {
  return suppression?.kind === 'silence' || suppression?.kind === 'maintenance';
}

/** Whether an alert escalates although it flaps, as a critical one does. */
export function escalatesWhileFlapping({ suppression, severity }) {
  return suppression?.kind === 'flapping' && severity === 'critical';
}

/** Whether it needs someone's work: it fires, is not silenced, and is no consequence of another alert. */
export function isUnhandled(alert) {
  return alert.state === 'firing' && !alert.incident?.escalation_paused && !isSilenced(alert) && alert.suppression?.kind !== 'consequence';
}

/** The text that an alert is searched by, cached because each search reads that of every alert. */
const searchTexts = new WeakMap();

function searchText(alert) {
  let text = searchTexts.get(alert);
  if (text === undefined) {
    const labels = Object.entries(alert.labels ?? {}).map(([name, value]) => `${name}=${value}`);
    text = [alert.message, alert.alert_type, alert.alert_type.replaceAll('_', ' '), alert.subject, alert.node,
      alert.cluster, alert.acknowledged_by, ...labels].filter(Boolean).join('\n').toLowerCase();
    searchTexts.set(alert, text);
  }
  return text;
}

/** The values that an alert has for a label: several if its nodes disagree. */
export function labelValues(alert, name) {
  const values = [alert.labels, ...(alert.node_labels ?? [])].filter((labels) => Object.hasOwn(labels ?? {}, name)).map((labels) => labels[name]);
  return values.length > 1 ? [...new Set(values)] : values;
}

/** The names of the labels of an alert, also of those on which its nodes disagree. */
export function labelNames(alert) {
  return [...new Set([alert.labels, ...(alert.node_labels ?? [])].flatMap((labels) => Object.keys(labels ?? {})))];
}

/** The words of a search as `{text, name, operator, value}`; a plain word has only its text. */
export function terms(search) {
  return [...search.matchAll(TERMS)].map(([text, name, operator, quoted, bare]) => ({ text, name, operator, value: quoted?.replaceAll('""', '"') ?? bare }));
}

/** Whether the value of a label or field fits a word of a search that names it. */
export function fitsTerm({ operator, value }, found) {
  if (operator === ':=') return found === value;
  return operator === ':' ? found.toLowerCase().includes(value.toLowerCase()) : found.toLowerCase() === value.toLowerCase();
}

/**
 * Turns a search into a predicate. Every word has to match: "team:db" a part of that field or label, "team=db" and "team:=db"
 * all of it. Any other word is looked for in all texts, as is one that names a label which the alert does not have.
 */
export function searchMatcher(search) {
  const tests = terms(search).map(({ text, name, operator, value }) => {
    const word = text.toLowerCase();
    if (!name) return (alert) => searchText(alert).includes(word);
    const fits = (found) => fitsTerm({ operator, value }, found);
    return (alert) => {
      const values = [FIELDS[name]?.(alert) ?? [], labelValues(alert, name)].flat();
      if (values.length || FIELDS[name]) return values.some(fits);
      // team="" asks for what has no team
      if (value === '') return true;
      // "team=db" must not find the label "subteam=db"
      return (operator === '=' ? `${alert.message}\n${alert.subject}`.toLowerCase() : searchText(alert)).split(word).slice(0, -1)
        .some((before) => operator !== '=' || !/\w$/.test(before));
    };
  });
  return (alert) => tests.every((test) => test(alert));
}

function quote(value) {
  return /^$|[\s"]/.test(value) ? `"${value.replaceAll('"', '""')}"` : value;
}

/** The search for the alerts whose field has exactly this value. */
export function exactSearch(field, value) {
  return `${field}:=${quote(value)}`;
}

/** Whether a search asks for this value of a label. */
export function hasLabelTerm(search, name, value) {
  return terms(search).some((term) => term.name === name && term.value === value);
}

/** The search with "name=value" added, or without it if it has it. */
export function toggleLabelTerm(search, name, value) {
  const others = terms(search).filter((term) => term.name !== name || term.value !== value).map(({ text }) => text);
  return (hasLabelTerm(search, name, value) ? others : [...others, `${name}=${quote(value)}`]).join(' ');
}

/** The filter in the URL: `{search, severities, state, group, mine}`. */
export function filterFromQuery(query) {
  return {
    search: query.get('q') ?? '',
    severities: (query.get('severity') ?? '').split(',').filter(Boolean),
    state: query.get('state') ?? '',
    group: query.get('group') ?? '',
    mine: query.has('mine'),
  };
}

/** Whether a filter asks for something that only an alert has, such as a severity. */
export function asksForAlerts({ severities, state, mine }) {
  return severities.length > 0 || Boolean(state) || mine;
}

/** Turns the search, the severities and the state of a filter into a predicate for alerts. */
export function alertMatcher(filter) {
  const matches = searchMatcher(filter.search);
  const inState = STATES[filter.state] ?? STATES[''];
  return (alert) => inState(alert) && (!filter.severities.length || filter.severities.includes(alert.severity)) && matches(alert);
}

/** Unhandled first, then by severity, escalation level and age, the newest first. */
export function byUrgency(a, b) {
  return isUnhandled(b) - isUnhandled(a)
    || SEVERITIES.indexOf(a.severity) - SEVERITIES.indexOf(b.severity)
    || b.escalation_level - a.escalation_level
    || (startedAt(b) < startedAt(a) ? -1 : startedAt(b) > startedAt(a) ? 1 : 0)
    || (a.id < b.id ? -1 : 1);
}

/** When an alert fired; for a pending one, when its condition was first met. */
export function startedAt(alert) {
  return alert.fired_at ?? alert.since;
}

/** Counts alerts by state, open ones by severity, and unhandled ones in all and by severity ("critical unhandled"). */
export function countAlerts(alerts) {
  const counts = {
    critical: 0, warning: 0, info: 0, firing: 0, acknowledged: 0, pending: 0, resolved: 0,
    unhandled: 0, 'critical unhandled': 0, 'warning unhandled': 0, 'info unhandled': 0,
  };
  for (const alert of alerts) {
    counts[alert.state] += 1;
    if (STATES[''](alert)) counts[alert.severity] += 1;
    if (isUnhandled(alert)) {
      counts.unhandled += 1;
      counts[`${alert.severity} unhandled`] += 1;
    }
  }
  return counts;
}
