/**
 * The calendar of the coming weeks: a row of days for each week, and in it a bar for each shift of each rota.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { clockText, dayText, spanText, timeText, toField } from '../planned-time.js';
import { serverNow } from '../server-clock.js';

const WEEKDAYS = ['Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat', 'Sun'];
const COLOURS = 6;

/**
 * The shifts of a rota, divided at its hand-overs.
 * @returns {{key: string, rota: string, person: string|null, from: string|null, until: string|null, override?: {starts_at: string, ends_at: string}}[]} `from` is
 *   null for the running one, and `until` for one that goes on beyond the answer
 */
export function shiftsOf(rota, takeovers) {
  const overrides = takeovers.filter((one) => one.rota === rota.name);
  return (rota.turns ?? rota.shifts).map(({ person, starts_at: from, ends_at: until }) => ({
    key: `${rota.name} ${person} ${until}`, rota: rota.name, person, from, until,
    override: overrides.find((one) => one.person === person && Date.parse(one.ends_at) > (from ? Date.parse(from) : 0) && (!until || Date.parse(one.starts_at) < Date.parse(until))),
  }));
}

/** "ann, Mon 21 Dec 09:00 until Mon 28 Dec 09:00 CET". */
export function shiftText({ person, from, until }) {
  return `${person ?? 'No one'}, ${until ? spanText(from, until) : `from ${from ? timeText(from) : 'now'} on`}`;
}

/**
 * The calendar.
 * @param {Map<string, object[]>} shifts by rota, as {@link shiftsOf} returns them
 * @param {{weeks: number, holidays: string[], people: string[], me: string, marked: string[], choosable: string[], choose: Function}} options
 *   `marked` has keys of shifts, and `choose` gets a shift that is clicked in one of the rotas `choosable`
 */
export function calendar(shifts, options) {
  const today = new Date(serverNow());
  const day = (offset) => new Date(today.getFullYear(), today.getMonth(), today.getDate() - (today.getDay() + 6) % 7 + offset);
  return html`<ol class="calendar">${Array.from({ length: options.weeks }, (_, week) => {
    const [monday, end] = [day(week * 7), day(week * 7 + 7)];
    return html`<li aria-label="Week of ${dayText(monday)}"><div class="days" aria-hidden="true"><b>${month(monday)}</b>${WEEKDAYS.map((name, i) => {
      const date = day(week * 7 + i);
      const holiday = options.holidays.includes(toField(date).slice(0, 10));
      return html`<span class=${date.toDateString() === today.toDateString() ? 'today' : ''}><i>${holiday ? 'Holiday' : name}</i> ${date.getDate()} ${i > 0 && date.getDate() === 1 ? month(date) : ''}</span>`;
    })}</div>${[...shifts].map(([rota, all]) => html`<div class="lane"><bdi class="small">${rota}</bdi>
      <div class="bars">${all.map((shift) => bar(shift, monday, end, options))}</div>${overrideCaptions(all, monday, end)}</div>`)}</li>`;
  })}</ol>`;
}

/** The bar of a short override has no room for a name, least of all on a phone. A screen reader has the label of the bar. */
function overrideCaptions(shifts, monday, end) {
  // an override within or beside a shift of the same person is only a part of its bar
  return shifts.filter(({ override }) => override).map(({ person, from, until, override }) => ({
    person,
    from: Date.parse(override.starts_at) > (from ? Date.parse(from) : serverNow()) ? override.starts_at : from,
    until: until && Date.parse(until) < Date.parse(override.ends_at) ? until : override.ends_at,
  })).filter(({ from, until }) => new Date(from ?? serverNow()) < end && new Date(until) > monday)
    .map((shift) => html`<p class="small" aria-hidden="true">Override: <bdi>${shiftText(shift)}</bdi></p>`);
}

function month(date) {
  return dayText(date).split(' ')[2];
}

/** The place of a time in its week in percent, by the clock, so that a day of 23 hours is as wide as any other. */
function place(time) {
  return (((time.getDay() + 6) % 7) + (time.getHours() + time.getMinutes() / 60) / 24) / 7 * 100;
}

function bar(shift, monday, end, { people, me, marked, choosable, choose }) {
  const from = new Date(shift.from ?? serverNow());
  const until = shift.until ? new Date(shift.until) : end;
  if (from >= end || until <= monday) return nothing;
  const begins = from >= monday;
  const left = begins ? place(from) : 0;
  const width = Math.max(0, (until < end ? place(until) : 100) - left);
  const kind = shift.person === null ? 'nobody' : `person-${Math.max(0, people.indexOf(shift.person)) % COLOURS + 1}`;
  const classes = ['shift', kind, shift.override && 'override', shift.person === me && 'own', marked.includes(shift.key) && 'marked',
    !begins && 'continued', (until > end || !shift.until) && 'continues'].filter(Boolean).join(' ');
  const label = `${shift.rota}: ${shiftText(shift)}${shift.override ? ', override' : ''}`;
  const text = html`<span aria-hidden="true"><bdi>${shift.person ?? 'No one'}</bdi> <small>${begins && shift.from ? `from ${clockText(from)}` : ''}${shift.override ? ' (override)' : ''}</small></span>`;
  const style = `left: ${left}%; width: ${width}%`;
  // the rest of a shift in a later week is no further stop for the keyboard
  return choosable.includes(shift.rota) ? html`<button type="button" class=${classes} .style=${style} title=${label} tabindex=${begins ? 0 : -1} @click=${() => choose(shift)}>${text}<b class="visually-hidden">${label}</b></button>`
    : html`<span class=${classes} .style=${style} title=${label} role="img" aria-label=${label}>${text}</span>`;
}
