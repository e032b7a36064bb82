/**
 * Words an alert: in full for its own view, and shortened for a row.
 * @module
 */
import { humanize, inLocalTime } from '../format.js';

/** The message of an alert of Prometheus is its summary, a colon and its description. A summary has two words at least. */
const SUMMARY = /^\S+ +\S.*?(?=[.!]?: |[.!] +\p{Lu})/u;
/** What many published rules append to their texts. */
const APPENDIX = / \(instance [^()]*\)| ?\bVALUE = \S+ LABELS = .*$/g;
const LABEL_DUMP = / ?(?:\{[\w.]+=[^{}]*\}|\bmap\[[\w.]+:[^\]]*\])/g;
const EXCEPTION = /\b(?:[a-z]+\.)*[A-Z]\w*Exception: (?=\S)/g;
/** A node that the message names later than this might be cut off, so the row names it in a place of its own. */
const LATEST_NODE = 48;
/** Where a summary ends is a guess, as it may have a colon itself. So a message that fits a row stays whole. */
const FITS_A_ROW = 80;

/** The texts of rows, cached because the list reads that of every alert for its height. */
const rowTexts = new WeakMap();

/** Whether another monitoring system has raised the alert. */
export function isExternal(alert) {
  return Boolean(alert.sent || alert.context?.generator_url);
}

/** Where the system that raised the alert shows its data; null unless that is an http or https address. */
export function sourceUrl(alert) {
  try {
    const url = new URL(alert.context.generator_url);
    return /^https?:$/.test(url.protocol) ? url.href : null;
  } catch {
    return null;
  }
}

/** What is wrong. A type that people have named, as in Prometheus, comes first; those of Tocsin have small letters. */
export function headline({ alert_type: type, message, node, context }) {
  const text = inLocalTime(context?.monitoring_system === true ? ofMonitoringSystem(message, node) : message);
  return type === type.toLowerCase() || text.includes(type) ? text || humanize(type) : [type, text].filter(Boolean).join(': ');
}

/** What the silence of a system that sends alerts means, in the words that notifications have for it. */
function ofMonitoringSystem(message, node) {
  const silent = `${node} has not reported since `;
  return message.startsWith(silent)
    ? `monitoring system ${node} is silent: its alerts are missing since ${message.slice(silent.length)}, and Prometheus may be down` : message;
}

/** A pattern for the name of a node that is not part of a longer name or of a path. */
function nodePattern(node) {
  return `(?<![\\w./-])${escaped(node)}(?![\\w-]|\\.\\w)`;
}

function escaped(text) {
  return text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
}

/**
 * The headline for a row: it names the node once at most, and has no long description, label dump or Java exception.
 * @returns {{text: string, nodeEnd: number}} `nodeEnd` is where the name of the node ends in the text; 0 if it is not there
 */
export function rowText(alert) {
  if (!rowTexts.has(alert)) {
    const full = String(alert.message ?? '');
    const short = isExternal(alert) ? withoutDescription(full, alert.node) : full.replace(EXCEPTION, '');
    const text = headline({ ...alert, message: short.replace(LABEL_DUMP, '') });
    rowTexts.set(alert, alert.node && text.includes(alert.node) ? namingOnce(text, alert.node) : { text, nodeEnd: 0 });
  }
  return rowTexts.get(alert);
}

function withoutDescription(message, node) {
  const whole = message.replace(APPENDIX, '').replace(/:$/, '');
  const fits = whole.replace(LABEL_DUMP, '').length <= FITS_A_ROW && !(node && whole.split(node).length > 2);
  return fits ? whole : SUMMARY.exec(whole)?.[0] ?? whole;
}

function namingOnce(full, node) {
  const name = escaped(node);
  const withoutAddresses = full
    .replace(new RegExp(`https?://${name}(?::\\d+)?(?![\\w-]|\\.\\w)(?:(/[^\\s:]+)|/?(?:: )?)`, 'g'), '$1')
    // how Java names the address of a connection that failed
    .replace(new RegExp(`: ${name}/[\\d.:a-f[\\]]+`, 'g'), '');
  let nodeEnd = 0;
  const text = withoutAddresses.replace(new RegExp(`${nodePattern(node)}(?::(\\d+))?`, 'g'), (found, port, at) => {
    if (!nodeEnd && at <= LATEST_NODE) {
      nodeEnd = at + found.length;
      return found;
    }
    // a plain word, such as "store", may mean something else here
    return port ? `port ${port}` : /[\d.-]/.test(node) ? 'this node' : found;
  });
  return { text: text.trim() || full, nodeEnd };
}

/** The part of the node or cluster that the alert is about, such as "/var", without labels; empty if there is none. */
export function subjectPart({ node, cluster, subject }) {
  const place = node ?? cluster;
  const plain = subject.replace(/\{[^=]*=.*$/s, '');
  return plain === place ? '' : plain.startsWith(`${place}/`) ? plain.slice(place.length + 1) : plain;
}
