/**
 * Why an alert exists: the rules that matched with their lines, the facts with their values, and what delays
 * notifications or the end of the alert.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { capitalize, formatNumber, formatTime, humanize, inLocalTime } from '../format.js';
import { linkTo } from '../router.js';
import { routeReason, ruleLink, ruleText } from '../rules/rule-text.js';
import { serverNow } from '../server-clock.js';

/** Fields of a fact that are not shown among its values. */
const HIDDEN_FIELDS = new Set(['type', 'node', 'cluster', 'key', 'id', 'timestamp', 'received_at', 'ttl', 'fresh', 'fresh_until',
  'contributors']);

const SUPPRESSIONS = {
  hold: 'Pending', quiet: 'Clearing', receiver: 'Nobody notified', address: 'Nobody notified', quarantine: 'Quarantined',
};

/** What delays notifications or the end of the alert. */
export function suppressions(list) {
  if (!list.length) return nothing;
  return html`<ul class="notes">${list.map(({ kind, text, until }) => html`<li><b>${SUPPRESSIONS[kind] ?? capitalize(humanize(kind))}:</b> ${inLocalTime(text)}${
    until ? html` <span class="small">until ${formatTime(until, serverNow())}</span>` : nothing}</li>`)}</ul>`;
}

/** The rows and rules that route an open alert at present, and those behind its next escalation. */
export function routing(alert, list = []) {
  return html`<section class="routing">${list.length ? html`<h3>Routed at present</h3><ul class="route-names">${list.map(({ kind, to, delayed_until: until, ...origin }) => html`<li>
      <span>${kind === 'route' ? '' : 'Next level: '}<b>${to.join(', ') || 'nobody'}</b>${until ? `, delayed until ${inLocalTime(until)}` : ''}</span>${routeReason(origin)}</li>`)}</ul>` : nothing}
    <p class="small"><a href=${testLink(alert)}>Who would be notified?</a></p></section>`;
}

/** The link to the test of the routes for an alert like this one. */
function testLink(alert) {
  const own = ['severity', 'alertname', 'node', 'cluster'];
  const labels = Object.entries(alert.labels ?? {}).map(([name, value]) => [own.includes(name) ? `label.${name}` : name, value]);
  const words = [['alertname', alert.alert_type], ['node', alert.node], ['cluster', alert.cluster], ...labels]
    .filter(([, value]) => value)
    .map(([name, value]) => `${name}=${/[\s,="]/.test(value) ? JSON.stringify(value) : value}`);
  return linkTo('routes', '', { labels: words.join(' '), severity: alert.severity });
}

/** The rules that matched, each with its facts. */
export function reasons(alert, why) {
  if (alert.alert_type === 'manual_page' && alert.labels?.paged_by) return html`<p>${alert.labels.paged_by} has paged ${alert.labels.paged} by hand.</p>`;
  if (!why.because.length) return html`<p class="muted">No rule matches any longer.</p>`;
  return why.because.map(({ rule, text, facts, present_facts: present, concluded_facts: concluded, omitted, hold_for: holdFor, quiet_for: quietFor }) => html`<section class="reason">
    <h3><a href=${linkTo('rules', rule.name)}>${rule.name}</a></h3>
    <p class="small">${rule.file}:${rule.line} · fires ${holdFor === '0s' ? 'immediately' : `after ${holdFor}`}, resolves ${quietFor === '0s' ? 'as soon as it clears' : `${quietFor} after it clears`}</p>
    ${text ? ruleText(text, rule.line, matchedLines(text, facts)) : html`<p class="muted">The rule text is no longer available.</p>`}
    ${concluded ? html`<h4>Concluded facts</h4><ul class="facts">${concluded.map((each) => html`<li><code>${each.fact}</code> ${each.rules.map(ruleLink)}</li>`)}</ul>` : nothing}
    <h4>Matched facts</h4>
    <ul class="facts">${facts.map((each) => fact(each, alert))}</ul>
    ${omitted ? html`<p class="small">${omitted} more</p>` : nothing}
    ${present ? html`<h4>Now</h4><ul class="facts">${present.map((each) => fact(each, alert))}</ul>` : nothing}
  </section>`);
}

/** The indexes of the lines whose patterns match the types of the facts; all conditions if there is none. */
function matchedLines(text, facts) {
  const types = facts.map((each) => String((each?.statistics ?? each)?.type ?? '').replaceAll('_', '').toLowerCase()).filter(Boolean);
  const lines = text.split('\n');
  const from = lines.findIndex((line) => line.trim() === 'when') + 1;
  const until = lines.findIndex((line) => line.trim().startsWith('then'));
  const conditions = lines.map((_, i) => i).filter((i) => from > 0 && i >= from && (until < 0 || i < until));
  const matched = conditions.filter((i) => types.some((type) => hasPattern(lines[i].toLowerCase(), type)));
  return new Set(matched.length ? matched : conditions);
}

function hasPattern(line, type) {
  const at = line.indexOf(`${type}(`);
  return at >= 0 && !/[\p{L}\p{N}]/u.test(line.charAt(at - 1));
}

function fact(one, alert) {
  if (one === null || typeof one !== 'object') return html`<li class="fact"><b>${String(one)}</b></li>`;
  if (one.statistics) return fact(one.statistics, alert);
  if (one.type === 'value') return html`<li class="fact"><b>computed value</b> ${one.text}</li>`;
  const fields = Object.entries(one).filter(([name, value]) => !HIDDEN_FIELDS.has(name) && value !== null
    && (typeof value !== 'object' || Object.keys(value).length));
  const at = one.received_at ?? one.last_seen;
  return html`<li class="fact"><div><b>${humanize(one.type)}</b>${one.node ? html` of <b>${one.node}</b>` : nothing}
      ${at ? html`<span class="small">${one.received_at ? 'received' : 'last seen'} ${formatTime(at, serverNow())}</span>` : nothing}
      ${one.fresh === false ? html`<span class="flag">stale</span>` : nothing}</div>
    <dl>${fields.map(([name, value]) => html`<div><dt>${humanize(name)}</dt><dd>${fieldValue(value)}
      ${value === alert.value && typeof alert.limit === 'number'
    ? html`<span class="tone-crit">${comparedToLimit(alert)}</span>` : nothing}</dd></div>`)}</dl>${contributors(one)}</li>`;
}

/** The series that add most to a total. */
function contributors(total) {
  const largest = Object.entries(total.contributors ?? {});
  if (!largest.length) return nothing;
  return html`<p class="small">Largest contributors</p>
    <dl>${largest.map(([subject, amount]) => html`<div><dt>${subject}</dt><dd>${formatNumber(amount ?? NaN)}</dd></div>`)}</dl>`;
}

/** An alert that predicts a value has not passed its limit yet. */
function comparedToLimit({ value, limit, limit_type: type }) {
  const passed = type === 'min' ? value < limit : value > limit;
  const relation = type === 'min' ? 'below' : 'above';
  return `${passed ? relation : 'limit'} ${formatNumber(limit)}`;
}

function fieldValue(value) {
  if (typeof value === 'object') return JSON.stringify(value);
  return typeof value === 'number' ? formatNumber(value) : inLocalTime(value);
}
