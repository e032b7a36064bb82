/**
 * What comes next, which is the nearest certificate to expire, a disk that will fill and the next hand-over; and what was last, which
 * is the latest problem that has ended and the latest change.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { isChange, searchMatcher, startedAt } from '../alert-list/alert-filter.js';
import { onCall } from '../alert-list/my-alerts.js';
import { rowText } from '../alert/alert-text.js';
import { formatDuration, inLocalTime, pluralize } from '../format.js';
import { live } from '../live-state.js';
import { timeText } from '../planned-time.js';
import { cachedGet } from '../query-cache.js';
import { linkTo } from '../router.js';
import { serverNow } from '../server-clock.js';
import { ago, panel, roughly } from './overview-parts.js';
import { diskText, fullestOf } from './server-tiles.js';

/**
 * @typedef {import('./watched.js').Item} Item
 * @typedef {import('./watched.js').Watched} Watched
 * @typedef {{name: string, now: {person: ?string, ends_at: ?string}, next: ?{person: ?string}}} Rota
 * @typedef {{id: string, title: string, fired_at: string, resolved_at: ?string}} PastProblem
 * @typedef {import('./watched.js').Alert & {context?: ?{is_change?: boolean}}} Change
 */

const DAY_MS = 86_400_000;
/** The stream tells of what ends or changes meanwhile, so the store is seldom asked. */
const REFRESH_MS = 600_000;
/** After an alert has resolved, the latest problem is fetched again, but at most this often, as Tocsin reads a week of alerts for it. */
const RESOLVED_MS = 120_000;
/** A search of the past reads a week of alerts, so it waits until the user has stopped typing. */
const TYPING_MS = 700;
const LONGEST_SEARCH = 256;

let typed = { text: '', at: 0, settled: '' };
/** How many alerts had resolved when the latest problem was last asked for. */
let asked = { resolved: 0, at: 0 };

/**
 * The panel of what comes next; nothing if nothing is known to come.
 * @param {Watched} watched
 */
export function comingUp({ sites, servers }) {
  const lines = [certificate([...sites, ...servers]), disk(servers), handOver()].filter((line) => line !== null);
  return lines.length ? panel('coming', 'Coming up', nothing, html`<dl>${lines}</dl>`) : nothing;
}

/**
 * The panel of what was last.
 * @param {string} search
 */
export function latest(search) {
  return panel('latest', 'Latest', html`<a class="to-view" href=${linkTo('history', '', { q: search })}>History</a>`,
    html`<dl>${lastProblem(search)}${lastChange(search)}</dl>`);
}

/**
 * @param {string} name
 * @param {?string} link
 * @param {string} text
 * @param {string} [remark]
 */
function line(name, link, text, remark = '') {
  return html`<div><dt>${name}</dt><dd>${link ? html`<a href=${link} title=${text} dir="auto">${text}</a>` : html`<span class="muted">${text}</span>`}
    ${remark ? html`<span class="small">${remark}</span>` : nothing}</dd></div>`;
}

/**
 * @template {{at: number}} T
 * @param {T[]} things
 */
function earliest(things) {
  return things.reduce((/** @type {?T} */ first, thing) => (first && first.at <= thing.at ? first : thing), null);
}

/** @param {Item[]} items */
function certificate(items) {
  const first = earliest(items.flatMap(({ checks }) => checks).flatMap((check) => (check.expires ? [{ check, at: Date.parse(check.expires) }] : [])));
  if (!first) return null;
  const { cluster, node, name } = first.check;
  const left = first.at - serverNow();
  const when = left < 0 ? 'has expired' : `expires in ${left < DAY_MS ? formatDuration(left) : pluralize(Math.floor(left / DAY_MS), 'day')}`;
  return line('Certificate', linkTo('node', node, { cluster }), name, when);
}

/**
 * If no disk is seen to fill, the fullest one is the likeliest to.
 * @param {Item[]} servers
 */
function disk(servers) {
  const link = (/** @type {Item} */ { cluster, node }) => linkTo('node', node, { cluster });
  const first = earliest(servers.flatMap((server) => (server.usage.filling ? [{ server, at: Date.parse(server.usage.filling.full_at) }] : [])));
  if (first) {
    const left = first.at - serverNow();
    return line('Disk', link(first.server), first.server.name,
      `${first.server.usage.filling?.disk ?? 'a disk'} is full ${left < 60_000 ? 'about now' : `in about ${roughly(left)} at its present pace`}`);
  }
  const fullest = fullestOf(servers);
  return fullest && line('Disk', link(fullest), fullest.name, `fullest disk: ${diskText(fullest)}`);
}

function handOver() {
  /** @type {Rota[]} */
  const rotas = onCall().data?.rotas ?? [];
  const first = earliest(rotas.flatMap((rota) => (rota.now.ends_at ? [{ rota, at: Date.parse(rota.now.ends_at) }] : [])));
  if (!first) return null;
  const { name, now, next } = first.rota;
  return line('Hand-over', '#/oncall', `${rotas.length > 1 ? `${name}: ` : ''}${now.person ?? 'no one'} to ${next?.person ?? 'no one'}`, timeText(first.at));
}

/** @param {string} search */
function lastProblem(search) {
  const now = Date.now();
  if (search !== typed.text) typed = { ...typed, text: search, at: now };
  if (now - typed.at >= TYPING_MS || !search) typed.settled = search.trim().slice(0, LONGEST_SEARCH);
  const resolved = /** @type {?{resolved_today: number}} */ (live.counts)?.resolved_today ?? 0;
  if (resolved !== asked.resolved && now - asked.at > RESOLVED_MS) asked = { resolved, at: now };
  const query = new URLSearchParams({ since: '7d', state: 'resolved', limit: '20', ...typed.settled ? { q: typed.settled } : {} });
  const { data, error } = cachedGet(`/api/v1/problems?${query}`, Math.min(REFRESH_MS, now - asked.at));
  if (!data || error) return line('Problem', null, error ? `unknown: ${error.message}` : 'Loading…');
  // the answer is in the order of their beginnings, and also has open problems of which a consequence has ended
  const ended = /** @type {PastProblem[]} */ (data.problems).flatMap((one) => (one.resolved_at ? [{ ...one, at: Date.parse(one.resolved_at) }] : []));
  const problem = ended.sort((a, b) => b.at - a.at)[0];
  if (!problem) return line('Problem', null, `none ${typed.settled ? 'that matches ' : ''}has ended in 7 days`);
  const fired = Date.parse(problem.fired_at);
  const end = `ended ${ago(problem.resolved_at ?? '')}, after ${formatDuration(problem.at - fired)}`;
  return line('Problem', linkTo('alert', problem.id), inLocalTime(problem.title, fired + 60_000), end);
}

/** @param {string} search */
function lastChange(search) {
  const { data, error } = cachedGet('/api/v1/alerts?severity=info&limit=50', REFRESH_MS);
  const matches = searchMatcher(search);
  const changes = /** @type {Change[]} */ ([...live.alerts.values(), ...live.resolved.values(), ...data?.alerts ?? []])
    .filter((alert) => isChange(alert) && alert.state !== 'pending' && matches(alert));
  const last = earliest(changes.map((alert) => ({ alert, at: -Date.parse(startedAt(alert)) })))?.alert;
  if (!last) return line('Change', null, error ? `unknown: ${error.message}` : data ? (search ? 'no recent one matches' : 'none is known') : 'Loading…');
  const { text, nodeEnd } = rowText(last);
  return line('Change', linkTo('alert', last.id), last.node && !nodeEnd ? `${last.node}: ${text}` : text, ago(startedAt(last)));
}
