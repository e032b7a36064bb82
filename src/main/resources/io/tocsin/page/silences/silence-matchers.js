/**
 * The conditions of a new silence: suggests nodes and labels, and turns what was chosen into matchers.
 * A condition is `{name, value}` for an exact value, or `{text}` for any other matcher.
 * @module
 */
import { equal } from './silence-actions.js';

const MAX_NODES = 8;
const MAX_LABELS = 8;
const MATCHER = /^[^\s=!~]+(=|!=|!~)/;
const PLAIN_LIST = /^([\w.]+)=~"((?:[\w:/@ |-]|\\\\\.)+)"$/;
const EXACT = /^([^\s=!~"]+)=(?!~)(?:"([^"\\]*)"|([^"]*))$/;

/** The suggestions of each list of nodes, as there may be thousands and the page renders every second. */
const ofNodes = new WeakMap();

/** "team=db"; a node by its name alone. */
export function conditionText({ name, value, text }) {
  return text ? matcherText(text) : (name === 'node' ? value : `${name}=${value}`);
}

/** Whether two conditions are the same. */
export function isSame(one, other) {
  return one.name === other.name && one.value === other.value && one.text === other.text;
}

/** The conditions in a text such as `node=n3 severity=~warning|info`; none if it is a search for suggestions. */
export function typedConditions(text) {
  if (!MATCHER.test(text.trim())) return [];
  // a word with an unclosed quote stays whole, so that the server refuses it
  return text.match(/(?:"(?:[^"\\]|\\.)*"|\S)+/g).map((word) => {
    const [, name, quoted, plain] = EXACT.exec(word) ?? [];
    return name ? { name, value: quoted ?? plain } : { text: word };
  });
}

/** The matchers of conditions. Several values of one label are alternatives, as no alert could have them all. */
export function matchersFrom(conditions) {
  const values = new Map();
  for (const { name, value } of conditions.filter((one) => one.name)) values.set(name, new Set(values.get(name)).add(value));
  const literal = (value) => value.replace(/[.+*?()[\]{}^$|\\]/g, '\\$&');
  return [...values].map(([name, [...all]]) => (all.length === 1 ? equal(name, all[0]) : `${name}=~${JSON.stringify(all.map(literal).join('|'))}`))
    .concat(conditions.filter((one) => one.text).map((one) => one.text));
}

/**
 * The conditions of a stored silence. A list of nodes becomes one for each, so that a further node joins it.
 * @param {string[]} matchers
 */
export function conditionsOf(matchers) {
  const label = (matcher) => /^[^=!~]*/.exec(matcher)[0];
  return matchers.flatMap((text) => {
    // two matchers of one label must both hold, and are no alternatives
    if (text.startsWith('__') || matchers.some((other) => other !== text && label(other) === label(text))) return [{ text }];
    const [, name, list] = PLAIN_LIST.exec(text) ?? [];
    return name ? list.replaceAll('\\', '').split('|').map((value) => ({ name, value })) : EXACT.test(text) ? typedConditions(text) : [{ text }];
  });
}

/** A stored matcher as people read it: a list of plain values without its escapes, and a list of alerts as their number. */
export function matcherText(matcher) {
  if (/^__severity__=(?:"info"|~"info\|warning")$/.test(matcher)) return `up to ${matcher.includes('warning') ? 'warning' : 'info'}`;
  const [, name, list] = PLAIN_LIST.exec(matcher) ?? [];
  const values = list?.replaceAll('\\', '').split('|');
  if (name === '__alert_id__') return `${values.length.toLocaleString('en-GB')} selected alert${values.length === 1 ? '' : 's'}`;
  return values?.length > 1 ? `${name}=${values.map((value) => `"${value}"`).join(' or ')}` : matcher;
}

/**
 * The nodes and labels that contain a text, and how many more there are.
 * @param {object[]} nodes as GET /api/v1/nodes lists them
 * @param {Iterable<object>} alerts the open ones, for their types and labels
 */
export function suggest(nodes, alerts, text) {
  if (!ofNodes.has(nodes)) {
    ofNodes.set(nodes, {
      names: [...new Set(nodes.map(({ node }) => node))].sort(new Intl.Collator('en', { numeric: true }).compare).map((value) => ({ name: 'node', value })),
      labels: labelsOf(nodes.map(({ labels }) => labels)),
    });
  }
  const known = ofNodes.get(nodes);
  const words = text.trim().toLowerCase().replaceAll('"', '');
  const ofAlerts = words || !known.labels.length ? labelsOf([...alerts].map((alert) => ({ alertname: alert.alert_type, severity: alert.severity, ...alert.labels }))) : [];
  const fits = ({ name, value }) => (name === 'node' && !words.includes('=') ? value : `${name}=${value}`).toLowerCase().includes(words);
  const names = known.names.filter(fits);
  // what begins with the text comes first
  if (words) names.sort((a, b) => b.value.toLowerCase().startsWith(words) - a.value.toLowerCase().startsWith(words));
  const labels = [...new Map([...known.labels, ...ofAlerts].filter(fits).map((one) => [conditionText(one), one])).values()]
    // instance would repeat each node
    .filter(({ name }) => name !== 'instance' || words.startsWith('inst'));
  // a few examples are enough until there is something to search for
  const most = words || names.length <= MAX_NODES ? MAX_NODES : MAX_NODES / 2;
  return {
    nodes: names.slice(0, most), moreNodes: Math.max(0, names.length - most),
    labels: labels.slice(0, MAX_LABELS), moreLabels: Math.max(0, labels.length - MAX_LABELS),
  };
}

/** The labels with the fewest values come first, as they name groups such as teams. */
function labelsOf(sets) {
  const values = new Map();
  for (const [name, value] of sets.flatMap((set) => Object.entries(set ?? {}))) values.set(name, (values.get(name) ?? new Set()).add(value));
  values.delete('node');
  const rank = (all) => (all.size === 1 ? 5.5 : all.size);
  return [...values].sort(([a, ofA], [b, ofB]) => rank(ofA) - rank(ofB) || a.localeCompare(b))
    .flatMap(([name, all]) => [...all].sort().map((value) => ({ name, value })));
}
