/**
 * Probes, scrape targets, queries and jobs as one table, failing ones first.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { capitalize, formatDuration, formatTime, humanize, inLocalTime, pluralize } from '../format.js';
import { iconLabel } from '../icons.js';
import { byName, incompleteNotice, moreButton, notice, shownRows } from './inventory.js';
import { live } from '../live-state.js';
import { historyLine, loadHistory, took } from './probe-history.js';
import { cachedGet } from '../query-cache.js';
import { linkTo } from '../router.js';
import { serverNow } from '../server-clock.js';

const REFRESH_MS = 10_000;
const DAY_MS = 86_400_000;
/** A certificate is marked, and listed before the healthy checks, from so many days before its end. */
const SOON_DAYS = 14;
/** The icons of states, the worst first. */
const HEALTH = ['unhealthy', 'degraded', 'unknown', 'pending', 'healthy'];
const JOB_HEALTH = { missed: 'unhealthy', failed: 'unhealthy', slow: 'degraded', due: 'pending', running: 'pending', ok: 'healthy' };
const QUERY_HEALTH = { failed: 'unhealthy', server_failed: 'unhealthy', not_running: 'degraded', never_matched: 'degraded', empty: 'healthy', ok: 'healthy' };
const PROBE_STATES = { pass: 'up', fail: 'down' };
const PASSING_STATES = { __proto__: null, component_unhealthy: 'often_fails', page_slow: 'slow', page_moved: 'moved' };
/** The errors after which the duration of a check is no response time. */
const NO_RESPONSE = /connection (was )?refused|no connection|no response|no route to|unreachable|not resolve/i;

/** The kinds of checks, with their texts. */
export const KINDS = [['probe', 'Probes'], ['scrape', 'Scrape targets'], ['query', 'Queries'], ['job', 'Jobs']];

/** The checks as last computed, and the answers and the version of the live state that they were computed from. */
let computed = { answers: [], version: null, checks: [] };

/**
 * The checks of all kinds in one form, the worst first.
 * @param {{cluster: string, node: string}} [only] the node whose checks are wanted
 * @param {number} [maxAge] milliseconds after which they are fetched again
 * @returns {{checks: object[], loading: boolean, notices: any[], responses: {data: any, error: Error|null, fetchedAt: number}[]}} the
 *   notices say what is missing
 */
export function loadChecks(only, maxAge = REFRESH_MS) {
  const sources = [
    ['Probes', cachedGet(`/api/v1/checks${only ? `?${new URLSearchParams(only)}` : ''}`, maxAge)],
    ['Scrape targets and queries', cachedGet('/api/v1/targets', maxAge)],
    ['Jobs', cachedGet('/api/v1/checkins', maxAge)],
  ];
  const answers = sources.map(([, response]) => response.data);
  const [probes, targets, jobs] = answers;
  if (computed.version !== live.version || answers.some((answer, i) => answer !== computed.answers[i])) {
    const alerts = alertsOfProbes();
    const stopped = [...live.alerts.values()].filter((alert) => alert.fired_at && alert.alert_type.endsWith('_down'));
    const checks = [probes?.checks.map((probe) => withAlert(ofProbe(probe), alerts)), targets?.targets.map((target) => withProgram(ofTarget(target), stopped)), targets?.queries?.map(ofQuery), jobs?.checkins.map(ofJob)]
      .flatMap((some) => some ?? []).sort(worstFirst);
    computed = { answers, version: live.version, checks };
  }
  return {
    checks: only ? computed.checks.filter(({ cluster, node }) => cluster === only.cluster && node === only.node) : computed.checks,
    responses: sources.map(([, response]) => response),
    loading: sources.some(([, { data, error }]) => !data && !error),
    notices: [
      ...sources.filter(([, { data, error }]) => !data && error).map(([name, { error }]) => notice(`${name} are missing: ${error.message}.`)),
      ...(targets?.problems ?? []).map(({ job, problem }) => notice(job ? `${job}: ${problem}` : problem)),
      probes ? incompleteNotice(probes, 'probe') : nothing,
    ],
  };
}

function ofProbe({ name, cluster, node, labels, component, target, result, fresh, error, duration_ms: ms, checked_at: at, certificate_expires_at: expires,
  silenced_until: silencedUntil, redirected_to: landsAt }) {
  const health = result !== 'pass' ? 'unhealthy' : fresh ? 'healthy' : 'degraded';
  return {
    kind: 'probe', name, cluster, node, labels, component, target, landsAt, health, ms, at, expires, silencedUntil, problem: error,
    state: fresh || result !== 'pass' ? PROBE_STATES[result] ?? result : 'silent',
  };
}

/** The open alerts that a probe may have although its last run has passed, by its cluster, node and name. */
function alertsOfProbes() {
  const alerts = [...live.alerts.values()].filter((alert) => alert.fired_at && alert.alert_type in PASSING_STATES && alert.context?.check);
  return new Map(alerts.sort((a, b) => (a.severity === 'critical') - (b.severity === 'critical'))
    .map((alert) => [`${alert.cluster}\n${alert.node}\n${alert.context.check}`, alert]));
}

/** A page that fails two requests in three is not called up because its last run has passed. */
function withAlert(check, alerts) {
  const alert = alerts.get(`${check.cluster}\n${check.node}\n${check.name}`);
  if (!alert || check.state !== 'up') return check;
  return { ...check, state: PASSING_STATES[alert.alert_type], health: alert.severity === 'critical' ? 'unhealthy' : 'degraded', problem: alert.message };
}

/** An exporter that answers is not called up while its program is down. */
function withProgram(check, stopped) {
  const types = (check.programs ?? []).map((program) => `${program.toLowerCase().replace(/[^a-z0-9]/g, '')}_down`);
  const alert = check.state === 'up' && stopped.find(({ cluster, node, alert_type: type, labels }) => cluster === check.cluster
    && node === check.node && types.includes(type) && (labels?.job ?? check.name) === check.name);
  return alert ? { ...check, state: 'program_down', health: 'unhealthy', problem: alert.message } : check;
}

function ofTarget({ job, cluster, node, target, up, error, problem, duration_ms: ms, last_scrape: at, watched, switched_off: off, programs, unwatched }) {
  const [health, state] = { true: [problem ? 'degraded' : 'healthy', 'up'], false: ['unhealthy', 'down'] }[up] ?? ['unknown', 'new'];
  return { kind: 'scrape', name: job, cluster, node, target, health, state, ms, at, problem: error ?? problem, watched, off, programs, unwatched };
}

function ofQuery({ name, labels, expr, state, problem, duration_ms: ms, last_run: at }) {
  return { kind: 'query', name, labels, target: expr, health: QUERY_HEALTH[state] ?? 'unknown', state, ms, at, problem };
}

function ofJob({ name, cluster, node, labels, times, state, message, output, run_ms: ms, ended_at: at, due_at: due, silenced_until: silencedUntil }) {
  // it can never be late, so its last success says nothing about the present
  const shown = state === 'ok' && !due ? 'no_schedule' : state;
  return { kind: 'job', name, cluster, node, labels, target: times, health: JOB_HEALTH[shown] ?? 'unknown', state: shown, ms, at, due, output, silencedUntil, problem: message };
}

function daysLeft({ expires }) {
  return expires ? (Date.parse(expires) - serverNow()) / DAY_MS : Infinity;
}

function worstFirst(a, b) {
  const rank = (check) => Math.min(HEALTH.indexOf(check.health), daysLeft(check) < SOON_DAYS ? 1 : Infinity);
  // the many scrape targets that are up come last
  return rank(a) - rank(b) || (a.kind === 'scrape') - (b.kind === 'scrape') || byName(b.kind, a.kind)
    || byName(a.name, b.name) || byName(a.node ?? '', b.node ?? '');
}

/** The state of a check, with an icon. */
export function checkState({ health, state, silencedUntil }) {
  return iconLabel(silencedUntil && health === 'healthy' ? 'silenced' : health, `${stateText(state)}${silencedUntil ? ', silenced' : ''}`);
}

/** The state of a check in words, such as "Often fails". */
export function stateText(state) {
  return state === 'ok' ? 'OK' : capitalize(humanize(state));
}

/** The table; `withNodes` adds the column of nodes, and the history of the checks in `shownAbove` is left out. */
export function checkTable(checks, withNodes, shownAbove = []) {
  const history = loadHistory(shownRows(checks).filter((check) => !shownAbove.includes(check)), false);
  return html`${history.error ? notice(`The history of probes is missing: ${history.error.message}.`) : nothing}<table class="inventory check-table responsive" aria-label="Checks">
    <thead><tr><th>Check</th><th>State</th>${withNodes ? html`<th>Node</th>` : nothing}<th>Kind</th><th class="right">Response time</th><th class="right">Certificate</th><th class="right">Last run</th></tr></thead>
    <tbody>${shownRows(checks).map((check) => row(check, withNodes, !shownAbove.includes(check) && history.of(check)))}</tbody></table>${moreButton(checks, 'check')}`;
}

/** Whether an exporter or a program reports the check, as with `pg_up`, and no probe of Tocsin runs it. */
function isReported({ kind, target, ms, state }) {
  return kind === 'probe' && !target && ms == null && state !== 'not_running';
}

function row(check, withNodes, history) {
  const { name, cluster, node, target, due, problem, output, ms, at } = check;
  const cell = (label, value) => html`<td class="right nowrap ${value ? '' : 'muted'}" data-label=${label}>${value || '–'}</td>`;
  return html`<tr><td class="title"><b>${withNodes && node && (check.kind === 'scrape' || isReported(check)) ? `${node}: ` : ''}${name}</b> <span class="small">${target}${check.landsAt ? `, lands at ${check.landsAt}` : ''}${due ? `, due ${formatTime(due, serverNow())}` : ''}</span>
      ${history ? historyLine(history) : nothing}
      ${problem ? html`<div class="small">${inLocalTime(problem)}</div>` : nothing}
      ${coverage(check, !withNodes)}${unwatchedPrograms(check)}
      ${output ? html`<details><summary class="small">Output</summary><pre>${output}</pre></details>` : nothing}</td>
    <td>${checkState(check)}</td>
    ${withNodes ? html`<td class=${node ? 'node-cell' : 'muted'}>${node ? html`<a href=${linkTo('node', node, { cluster })}><bdi>${node}</bdi></a>` : '–'}</td>` : nothing}
    <td>${isReported(check) ? 'Reported' : capitalize(check.kind)}</td>
    ${cell('took', ms != null && !NO_RESPONSE.test(problem ?? '') && took(ms))}${cell('certificate', check.expires && certificate(check))}
    ${cell('last run', at && `${formatDuration(serverNow() - Date.parse(at))} ago`)}</tr>`;
}

/**
 * What is watched on a scrape target. That no rule reads it is always said.
 * @param {{watched?: string[] | null, off?: string[] | null}} check the types of its alerts, and those that are switched off
 * @param {boolean} listed whether there is room to list them
 */
function coverage({ watched, off }, listed) {
  if (!watched) return nothing;
  if (!watched.length && !off.length) return html`<div class="small">No rule reads its metrics. Only a failed scrape raises an alert.</div>`;
  const line = (title, types) => (listed && types.length ? html`<div class="small">${title}: ${types.join(', ')}</div>` : nothing);
  return html`${line('Watched', watched)}${line('Switched off by limit exceptions', off)}`;
}

/** The programs that run on the node of a scrape target, and that no target is about. */
function unwatchedPrograms({ unwatched = [], target }) {
  return unwatched.map(({ program, setup }) => html`<div class="small unwatched"><b>${program} runs here, and nothing watches it:</b>
    ${setup ? html`<code>${setup}</code>, then ` : nothing}<code>./tocsin add ${target.replace(/:\d+$/, '')}</code></div>`);
}

function certificate(check) {
  const days = daysLeft(check);
  if (days < 0) return iconLabel('critical', 'expired');
  const text = `${days < 1 ? formatDuration(days * DAY_MS) : pluralize(Math.floor(days), 'day')} left`;
  return days < SOON_DAYS ? iconLabel('warning', text) : text;
}
