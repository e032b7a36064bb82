/**
 * Rows of exceptions: those in force, and those that an alert offers to copy. The web UI edits no files.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { capitalize, formatCount } from '../format.js';
import { iconLabel } from '../icons.js';
import { cachedGet } from '../query-cache.js';
import { alertsOfItsProbe } from './probe-alerts.js';

/**
 * @typedef {{file: string, line: number, alert?: string, severity?: string, node?: string, labels?: string, limit?: number,
 *   hold?: string, becomes?: string}} ExceptionRow
 * @typedef {{alert_type: string, severity: ?string, limit: ?number}} Raised
 * @typedef {import('./probe-alerts.js').Key & {labels?: Object<string, string>}} Key
 * @typedef {{alert_type: string, severity: string, cluster: string, node: ?string, subject: string, labels?: Object<string, string>, value: ?number,
 *   limit: ?number, limit_type: ?string, rules?: {name: string, file: string}[]}} Alert
 */

/** @type {(keyof ExceptionRow)[]} */
const COLUMNS = ['alert', 'severity', 'node', 'labels', 'limit', 'hold', 'becomes'];
const MOST_ROWS = 100;
const REFRESH_MS = 60_000;

/**
 * The rows that select the findings of a rule, for whichever nodes.
 * @param {{raises?: Raised[]}} rule
 * @param {ExceptionRow[]} [rows]
 * @returns {ExceptionRow[]}
 */
export function exceptionsOf({ raises = [] }, rows = []) {
  return rows.filter((row) => {
    const types = wildcards(row.alert ?? '*');
    return raises.some(({ alert_type: type, severity }) => types.test(type) && (!row.severity || !severity || row.severity === severity));
  });
}

/** @param {string} cell with * and ? */
function wildcards(cell) {
  return new RegExp(`^${cell.replace(/[^\w*?]/g, '\\$&').replaceAll('?', '.').replace(/\*+/g, '.*')}$`);
}

/**
 * A warning if a row names a node that no cluster has, as after a slip in its name.
 * @param {ExceptionRow} row
 */
function unknownNode({ node }) {
  if (!node) return nothing;
  /** @type {?{nodes: {node: string}[], unavailable_clusters: string[], omitted: number}} */
  const all = cachedGet('/api/v1/nodes', REFRESH_MS).data;
  const named = wildcards(node);
  const missing = all && !all.unavailable_clusters.length && !all.omitted && !all.nodes.some((one) => named.test(one.node));
  return missing ? html` ${iconLabel('warning', 'no such node')}` : nothing;
}

/**
 * The panel with some rows; nothing if there are none.
 * @param {ExceptionRow[]} rows
 */
export function exceptionTable(rows) {
  if (!rows.length) return nothing;
  return html`<section class="panel pad" aria-labelledby="exceptions-title">
    <h2 id="exceptions-title">Limit exceptions <span class="small">the first matching row that sets a value applies</span></h2>
    <div class="scroll" tabindex="0" role="region" aria-label="Rows of exceptions"><table class="responsive">
    <thead><tr><th>Row</th>${COLUMNS.map((name) => html`<th>${capitalize(name)}</th>`)}</tr></thead>
    <tbody>${rows.slice(0, MOST_ROWS).map((row) => html`<tr><td class="title">${row.file}:${row.line}</td>
      ${COLUMNS.map((name) => html`<td data-label=${name in row ? name : nothing}>${row[name]}${name === 'node' ? unknownNode(row) : nothing}</td>`)}</tr>`)}</tbody></table></div>
    ${rows.length > MOST_ROWS ? html`<p class="small">Search the rules to find one of the other ${formatCount(rows.length - MOST_ROWS)} rows.</p>` : nothing}</section>`;
}

/**
 * The rows that change an alert for its host alone, each after what it does.
 * @param {Alert} alert
 * @param {Raised} [raised] the finding of its rule, if that is known
 * @param {Key[]} [together] all alerts of its probe, which get a line each
 * @returns {string[][]}
 */
export function offeredRows(alert, raised, together = []) {
  /** @type {(cells: Partial<Record<keyof ExceptionRow, string | number | null>>, key?: Key) => string} */
  const row = (cells, key = alert) => COLUMNS.map((name) => csvCell(String({ alert: key.alert_type, ...place(key), ...cells }[name] ?? ''))).join(',');
  /** @param {Partial<ExceptionRow>} cells */
  const all = (cells) => (together.length ? together : [alert]).map((key) => row(cells, key)).join('\n');
  const rows = [['Another hold', all({ hold: '30m' })], ['Switch it off', all({ becomes: 'off' })]];
  return typeof raised?.limit === 'number' ? [['Another limit', row({ severity: raised.severity, limit: nextLimit(alert, raised.limit) })], ...rows] : rows;
}

/**
 * The cells that select the node and the part of it that an alert is about.
 * @param {Key} alert
 * @returns {{node: string, labels: string}}
 */
function place({ node: named, subject, labels = {} }) {
  const node = named ?? '';
  // in the column node, some characters are wildcards or mistakes
  const plain = /^\w[\w.:@-]*$/.test(node);
  const part = plain && subject.startsWith(node) ? subject.slice(node.length) : '';
  const naming = Object.entries(labels).filter(([name, value]) => /^\w+$/.test(name) && value && (part.endsWith(`/${value}`) || part.includes(`${name}=${value}`)));
  const matchers = naming.length || (plain && subject === node) ? naming : [['subject', subject]];
  return { node: plain ? node : '', labels: matchers.map(([name, value]) => `${name}=${/^[\w./:@-]+$/.test(value) ? value : JSON.stringify(value)}`).join(' ') };
}

/**
 * The next number of two digits beyond the alert's value.
 * @param {Alert} alert
 * @param {number} written the limit of its rule
 * @returns {number}
 */
function nextLimit({ value, limit_type: side }, written) {
  if (!value || !side) return written;
  const step = 10 ** (Math.floor(Math.log10(Math.abs(value))) - 1);
  const steps = Number((value / step).toPrecision(12));
  const next = Number(((side === 'min' ? Math.ceil(steps) - 1 : Math.floor(steps) + 1) * step).toPrecision(3));
  return side === 'min' ? Math.min(next, written) : Math.max(next, written);
}

/** @param {string} text */
function csvCell(text) {
  return /[",]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/**
 * The part of an alert's page that offers its rows.
 * @param {Alert} alert
 */
export function exceptionFields(alert) {
  const [rule] = alert.rules ?? [];
  // a sender chooses the type, which must not become a wildcard or a formula
  if (!rule || alert.alert_type === 'recovery_off' || !/^\w[^*?,|="]*$/.test(alert.alert_type)) {
    return html`<p class="muted">There is no row to offer for this alert.</p>`;
  }
  /** @type {{name: string, raises?: Raised[]}[] | undefined} */
  const rules = cachedGet('/api/v1/rules', REFRESH_MS).data?.rules;
  const raises = rules?.find(({ name }) => name === rule.name)?.raises;
  const probe = alertsOfItsProbe(alert);
  if (!probe) return html`<p class="muted">Loading…</p>`;
  /** @param {{target: HTMLInputElement}} event */
  const select = ({ target }) => target.select();
  /** @param {string[]} offered */
  const field = ([title, text]) => html`<label class="field"><span>${title}</span>
    ${text.includes('\n')
    ? html`<textarea readonly wrap="off" rows=${text.split('\n').length} .value=${text} @focus=${select}></textarea>`
    : html`<input readonly .value=${text} @focus=${select}>`}</label>`;
  return html`<div class="stack">
    <p class="small">Copy a row into <code>rules/site/exceptions.csv</code>, right below the header, and adjust its value.</p>
    ${probe.keys.length ? html`<p class="small">A failing probe raises several alerts, so copy all rows of a box.
      They apply only to the ${probe.probes.length > 1 ? 'probes' : 'probe'} <bdi>${probe.probes.join(', ')}</bdi>.</p>` : nothing}
    ${[['Header', COLUMNS.join(',')], ...offeredRows(alert, raises?.find(({ alert_type: type }) => type === alert.alert_type), probe.keys)].map(field)}</div>`;
}
