/**
 * How a probe has been: a strip of its results, its response time, and its share of passes. A row of the table of checks has the
 * short form, and the page of a node the long one.
 * @module
 */
import { html, nothing, svg } from '../lib/lit-html.js';
import { formatCount, formatDuration, formatNumber, formatTime, inLocalTime } from '../format.js';
import { cachedGet } from '../query-cache.js';
import { requestRender } from '../render.js';
import { linkTo } from '../router.js';
import { serverNow } from '../server-clock.js';
import '../charts/time-chart.js';
import { property } from '../ui.js';

/**
 * @typedef {{at: string, result: string, duration_ms: number, error: ?string, after_gap: boolean}} Run
 * @typedef {{runs: number, passes: number, mean_ms: ?number, unknown_seconds: number}} Sums
 * @typedef {{name: string, cluster: string, node: string, results: Run[], last_failure: ?Run, day: Sums, month: Sums,
 *   hours?: (Sums & {at: string})[]}} History
 * @typedef {{kind: string, name: string, cluster: string, node: string}} Check
 * @typedef {{at: number, tone: string, text: string, ms: ?number}} Cell One bar of a strip; its tone is its CSS class.
 */

const REFRESH_MS = 10_000;
const HOUR_MS = 3_600_000;
const RECENT = 50;
/** A server takes a request line of 4,096 characters, and 100 names. */
const LONGEST_QUERY = 3000;
const MOST_NAMES = 100;
/** Less than this is the time since the last run, or a restart. */
const NOTABLE_GAP_S = 120;
/** A finger covers several bars, so a tap selects a failure that is so many bars away. */
const REACH = 2;
const RANGES = [['recent', 'Recent'], ['day', '24 hours'], ['month', '30 days']];

/** @type {Map<string, History>} By name. A search asks for other names, and the strips must not vanish meanwhile. */
const known = new Map();
/** @type {Map<string, Cell>} The selected bar of each strip, which stays readable after it has left the strip. */
const selected = new Map();
/** @type {Map<string, string>} */
const ranges = new Map();
/** @type {WeakMap<History, Object<string, {cells: Cell[], points: (number | null)[][]}>>} The page renders every second. */
const computed = new WeakMap();

/**
 * Fetches the history of those checks that are probes.
 * @param {Check[]} checks
 * @param {boolean} hours whether the long form is wanted
 * @returns {{of: (check: Check) => History | undefined, error: ?Error}}
 */
export function loadHistory(checks, hours) {
  /** @type {string[][]} */
  const queries = [];
  for (const name of [...new Set(checks.filter(({ kind }) => kind === 'probe').map((check) => check.name))].sort()) {
    const [last, part] = [queries.at(-1), `name=${encodeURIComponent(name)}`];
    if (last && last.length < MOST_NAMES && last.join('&').length + part.length < LONGEST_QUERY) last.push(part);
    else queries.push([part]);
  }
  const responses = queries.map((parts) => cachedGet(`/api/v1/checks/history?${parts.join('&')}${hours ? '&hours=true' : ''}`, REFRESH_MS));
  for (const history of responses.flatMap(({ data }) => data?.probes ?? [])) known.set(`${hours} ${history.name}`, history);
  return {
    of: ({ kind, name, cluster, node }) => {
      const history = known.get(`${hours} ${name}`);
      // a program may report a check of the same name for another node
      return kind === 'probe' && history?.cluster === cluster && history.node === node && history.results.length ? history : undefined;
    },
    error: responses.find(({ data, error }) => !data && error)?.error ?? null,
  };
}

/**
 * The short form.
 * @param {History} history
 */
export function historyLine(history) {
  const { name, cluster, node, day, month } = history;
  const { cells } = cellsOf(history, 'recent');
  // a new probe names the time that it knows, and not the 29 days that it does not
  const known = Math.max(0, 30 * 24 * HOUR_MS - month.unknown_seconds * 1000);
  const longer = known <= 24 * HOUR_MS ? '' : html`, <b>${passShare(month)}</b> in ${
    month.unknown_seconds * 1000 < HOUR_MS ? '30 days' : formatDuration(known)}`;
  const highest = Math.max(...cells.map(({ ms }) => ms ?? 0));
  const line = cells.map(({ ms }, i) => (ms === null ? '' : `${cells[i - 1]?.ms == null ? 'M' : 'L'}${i + 0.4} ${(10 - (9 * ms) / (highest || 1)).toFixed(1)}`));
  return html`<div class="probe-line">${strip(name, cells)}
    <svg class="probe-times" viewBox="0 0 ${cells.length} 11" preserveAspectRatio="none" role="img"
      aria-label="Response time, at most ${took(highest)}"><path d=${line.join('')}/></svg>
    <p class="small probe-shares"><span><b>${passShare(day)}</b> in 24 h${longer}</span>
      <a href=${linkTo('node', node, { cluster, probe: name })}>${recentPeriod(history)}, up to ${took(highest)}</a></p>${selection(name)}</div>`;
}

/**
 * The strip of the latest results alone, with the text of the selected one.
 * @param {History} history
 */
export function recentStrip(history) {
  return html`${strip(history.name, cellsOf(history, 'recent').cells)}${selection(history.name)}`;
}

/**
 * The time that the strip of the latest results covers, as in "last 8 min".
 * @param {History} history
 */
export function recentPeriod({ results }) {
  return `last ${formatDuration(Math.max(1, Math.round((serverNow() - Date.parse(results[0].at)) / 60_000)) * 60_000)}`;
}

/**
 * The long form.
 * @param {History} history with its hours
 * @param {unknown} state the present one of the probe, as the table has it
 */
export function historyPanel(history, state) {
  const { name, day, month, last_failure: failure } = history;
  const range = ranges.get(name) ?? 'recent';
  const { cells, points } = cellsOf(history, range);
  const from = cells.find(({ tone }) => tone !== 'none')?.at ?? serverNow();
  const data = { lines: [{ name: 'response time', points }], unit: 'ms', from, to: serverNow(), height: 150, min: 0, gaps: true };
  /** @param {Sums} sums */
  const share = (sums) => html`<b>${passShare(sums)}</b> <span class="small">${counts(sums)}</span>`;
  const choose = (/** @type {string} */ key) => {
    ranges.set(name, key);
    selected.delete(name);
    requestRender();
  };
  return html`<section class="panel pad probe-panel"><div class="title-line"><h2><bdi>${name}</bdi></h2>${state}
      <span class="segmented push" role="group" aria-label="Period of ${name}">${RANGES.map(([key, text]) => html`<button class="button"
        aria-pressed=${key === range} @click=${() => choose(key)}>${text}</button>`)}</span></div>
    ${strip(name, cells)}
    <p class="small probe-shares"><span>${range === 'recent' ? `since ${formatTime(from, serverNow())}` : `${range === 'day' ? '24 hours' : '30 days'} ago`}</span><span>now</span></p>
    ${selection(name)}
    <dl class="properties">${property('Passed in 24 hours', share(day))}${property('Passed in 30 days', share(month))}
      ${failure ? property('Last failure', html`<span class="small">${runCell(failure).text}</span>`) : nothing}</dl>
    <h3>Response time <span class="small">ms${range === 'recent' ? '' : ', mean of the passes'}</span></h3>
    <time-chart class="low" .data=${data}></time-chart></section>`;
}

/**
 * The share of passes, rounded down so that one failure never reads as 100 %.
 * @param {{runs: number, passes: number}} sums
 */
export function passShare({ runs, passes }) {
  return runs ? `${formatNumber(Math.floor((passes * 10_000) / runs) / 100)} %` : 'unknown';
}

/**
 * A response time.
 * @param {number} ms
 */
export function took(ms) {
  if (ms < 1000) return ms < 1 ? '< 1 ms' : `${Math.round(ms)} ms`;
  return ms < 10_000 ? `${formatNumber(Math.round(ms / 100) / 10)} s` : formatDuration(ms);
}

/** @param {Sums} sums */
function counts({ runs, passes, unknown_seconds: unknown }) {
  return `${formatCount(runs - passes)} of ${formatCount(runs)} failed${unknown < NOTABLE_GAP_S ? '' : `, ${formatDuration(unknown * 1000)} unknown`}`;
}

/**
 * @param {History} history
 * @param {string} range
 */
function cellsOf(history, range) {
  const all = computed.get(history) ?? {};
  computed.set(history, all);
  if (!all[range]) {
    const cells = range === 'recent' ? recentCells(history.results) : periodCells(history.hours ?? [], range === 'month');
    all[range] = { cells, points: cells.filter(({ tone }) => tone !== 'none').map(({ at, ms }) => [at, ms]) };
  }
  return all[range];
}

/**
 * @param {Run} run
 * @returns {Cell}
 */
function runCell({ at, result, duration_ms: ms, error }) {
  const what = result === 'pass' ? `passed in ${took(ms)}` : `failed after ${took(ms)}: ${inLocalTime(error)}`;
  return { at: Date.parse(at), tone: result === 'pass' ? 'pass' : 'fail', ms, text: `${formatTime(at, serverNow())} ${what}` };
}

/**
 * @param {Run[]} runs
 * @returns {Cell[]}
 */
function recentCells(runs) {
  const cells = runs.flatMap((run, i) => {
    if (!i || !run.after_gap) return [runCell(run)];
    const text = `Unknown from ${formatTime(runs[i - 1].at, serverNow())} to ${formatTime(run.at, serverNow())}, as Tocsin did not look`;
    return [{ at: Date.parse(run.at) - 1, tone: 'unknown', ms: null, text }, runCell(run)];
  });
  return [...Array(Math.max(0, RECENT - cells.length)).fill({ at: 0, tone: 'none', ms: null, text: 'No result yet' }), ...cells];
}

/**
 * A bar for each of 24 hours, or of 30 days by this device's calendar.
 * @param {(Sums & {at: string})[]} hours
 * @param {boolean} days
 * @returns {Cell[]}
 */
function periodCells(hours, days) {
  const now = serverNow();
  const today = new Date(now);
  const start = (/** @type {number} */ back) => (days ? new Date(today.getFullYear(), today.getMonth(), today.getDate() - back).getTime()
    : (Math.floor(now / HOUR_MS) - back) * HOUR_MS);
  const timed = hours.map((hour) => ({ ...hour, from: Date.parse(hour.at) }));
  return Array.from({ length: days ? 30 : 24 }, (_, back) => {
    const [at, end] = [start(back), Math.min(now, start(back - 1))];
    const within = timed.filter(({ from }) => from >= at && from < end);
    const sum = (/** @type {(hour: typeof timed[0]) => number} */ figure) => within.reduce((total, hour) => total + figure(hour), 0);
    const [runs, passes] = [sum((hour) => hour.runs), sum((hour) => hour.passes)];
    const unknown = (end - at - sum((hour) => Math.min(HOUR_MS, now - hour.from))) / 1000 + sum((hour) => hour.unknown_seconds);
    const ms = passes ? Math.round(sum((hour) => (hour.mean_ms ?? 0) * hour.passes) / passes) : null;
    const when = days ? new Date(at).toLocaleDateString('en-GB', { weekday: 'short', day: 'numeric', month: 'short' }) : `The hour from ${formatTime(at, now).slice(0, -3)}`;
    const text = runs ? `${when}: ${passShare({ runs, passes })} passed, ${counts({ runs, passes, mean_ms: ms, unknown_seconds: unknown })}` : `${when}: unknown, as Tocsin did not look`;
    return { at, ms, text, tone: !runs ? 'unknown' : passes === runs ? 'pass' : passes >= 0.95 * runs ? 'some' : 'fail' };
  }).reverse();
}

/**
 * The bars, as one control: a click, a tap or the arrow keys select one. Failures are taller, so that colour is not the only sign.
 * @param {string} name
 * @param {Cell[]} cells
 */
function strip(name, cells) {
  const index = cells.findIndex(({ at }) => at === selected.get(name)?.at);
  const current = index < 0 ? cells.length - 1 : index;
  const select = (/** @type {number} */ i) => {
    if (cells[i] && cells[i].tone !== 'none') selected.set(name, cells[i]);
    requestRender();
  };
  const click = (/** @type {MouseEvent} */ { currentTarget, clientX }) => {
    const { left, width } = /** @type {Element} */ (currentTarget).getBoundingClientRect();
    const hit = Math.floor(((clientX - left) / width) * cells.length);
    const near = matchMedia('(pointer: coarse)').matches ? [0, 1, -1, REACH, -REACH] : [];
    select(hit + (near.find((away) => ['fail', 'some'].includes(cells[hit + away]?.tone)) ?? 0));
  };
  const press = (/** @type {KeyboardEvent} */ event) => {
    if (event.key !== 'ArrowLeft' && event.key !== 'ArrowRight') return;
    event.preventDefault();
    select(index < 0 ? current : current + (event.key === 'ArrowLeft' ? -1 : 1));
  };
  return html`<div class="probe-strip" role="slider" tabindex="0" aria-label="Results of ${name}" aria-valuemin="1" aria-valuemax=${cells.length}
      aria-valuenow=${current + 1} aria-valuetext=${cells[current].text} @click=${click} @keydown=${press}>
    <svg viewBox="0 0 ${cells.length} 10" preserveAspectRatio="none" aria-hidden="true">${cells.map(({ tone, text }, i) => {
    const top = tone === 'fail' ? 0 : tone === 'some' ? 1.5 : 3;
    return svg`<rect class="bar-${tone} ${i === index ? 'chosen' : ''}" x=${i} y=${top} width="0.8" height=${10 - top}><title>${text}</title></rect>`;
  })}</svg></div>`;
}

/** @param {string} name */
function selection(name) {
  const cell = selected.get(name);
  return cell ? html`<p class="probe-selection">${cell.text}</p>` : nothing;
}
