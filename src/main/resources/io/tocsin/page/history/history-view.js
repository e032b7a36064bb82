/**
 * The history of a period in four parts: what happened, who was woken, what is noise, and statistics.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { formatCount, pluralize } from '../format.js';
import { noise } from './history-noise.js';
import { DEFAULT_PERIOD, REFRESH_MS, formatDayAndTime, partLink, periodPath, total } from './history-parts.js';
import { people } from './history-people.js';
import { problems } from './history-problems.js';
import { statistics } from './history-statistics.js';
import { cachedGet } from '../query-cache.js';
import { route, updateQuery } from '../router.js';
import { loadingText } from '../ui.js';

const PERIODS = [['24h', '24 hours'], ['weekend', 'Weekend'], ['7d', '7 days'], ['last-week', 'Last week'], ['30d', '30 days'], ['last-month', 'Last month'], ['90d', '90 days']];
const PARTS = [['', 'What happened', problems], ['people', 'Who was woken', people], ['noise', 'What is noise', noise], ['statistics', 'Statistics', statistics]];

/** The view. */
export function view() {
  const [name, , part] = PARTS.find(([one]) => one === route.query.get('part')) ?? PARTS[0];
  const response = cachedGet(periodPath('report'), REFRESH_MS);
  const report = response.data;
  return html`<div class="title-line history-title"><h1>History</h1>${periodControls(report)}</div>
    <div class="stack">
      ${report ? html`<p class="small period">${formatDayAndTime(report.since)} to ${formatDayAndTime(report.until)} (${report.time_zone})</p>
        ${report.cut_short ? html`<p class="cut-short" role="status">${report.cut_short}</p>` : nothing}
        ${name === 'statistics' ? nothing : totals(report.totals)}` : nothing}
      <div class="parts" role="navigation" aria-label="Parts of the history">${PARTS.map(([one, text]) => html`
        <a href=${partLink(one)} aria-current=${one === name ? 'page' : nothing}>${text}</a>`)}</div>
      ${report ? part(report) : html`<p class="muted panel pad" role="status">${loadingText(response)}</p>`}
    </div>`;
}

/** Until the first change of a date, the fields show the days of the chosen period. */
function periodControls(report) {
  const since = route.query.get('since') ?? DEFAULT_PERIOD;
  const until = route.query.get('until');
  const shown = (value, instant) => (/^\d{4}-\d\d-\d\d$/.test(value) ? value : report ? dateOf(instant()) : '');
  const first = shown(since, () => Date.parse(report.since));
  const last = shown(until, () => Date.parse(report.until) - 1);
  const change = ({ currentTarget }) => {
    const [from, to] = [...currentTarget.querySelectorAll('input')].map((input) => input.value);
    // a year that is being typed begins with zeros
    if (from >= '1000' && to >= '1000') updateQuery({ since: from, until: to });
  };
  return html`<div class="segmented push" role="group" aria-label="Period">${PERIODS.map(([value, text]) => html`
      <button class="button" aria-pressed=${value === since && !until} @click=${() => updateQuery({ since: value, until: '' })}>${text}</button>`)}</div>
    <div class="dates" @change=${change}>
      <label class="select-field"><span>From</span><input type="date" name="since" .value=${first}></label>
      <label class="select-field"><span>to</span><input type="date" name="until" .value=${last}></label></div>`;
}

function dateOf(ms) {
  if (Number.isNaN(ms)) return '';
  const at = new Date(ms);
  return `${at.getFullYear()}-${String(at.getMonth() + 1).padStart(2, '0')}-${String(at.getDate()).padStart(2, '0')}`;
}

function totals(all) {
  const word = (count, one) => (count === 1 ? one : `${one}s`);
  return html`<div class="period-totals headline-totals">
    ${total(formatCount(all.problems), `${word(all.problems, 'problem')} (${pluralize(all.alerts, 'alert')})`)}
    ${total(formatCount(all.interruptions), `${word(all.interruptions, 'time')} paged`)}
    ${total(formatCount(all.at_night), 'at night')}
    ${total(formatCount(all.at_weekend), 'at the weekend')}</div>`;
}

/** Keyboard shortcuts of this view. */
export const shortcuts = {};

/** The window title. */
export function title() {
  return 'History';
}
