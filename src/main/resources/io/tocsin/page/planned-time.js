/**
 * The times of silences, shifts and overrides: reads them from forms and writes them with their weekday, in this device's time zone.
 * @module
 */
import { serverNow } from './server-clock.js';

/** The name of this device's time zone, such as "Europe/Vienna". */
export const ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone;

const format = (options) => new Intl.DateTimeFormat('en-GB', options);
const clock = format({ hour: '2-digit', minute: '2-digit' });
const zoned = format({ hour: '2-digit', minute: '2-digit', timeZoneName: 'short' });
const weekday = format({ weekday: 'short' });
const date = format({ day: 'numeric', month: 'short' });
const two = (number) => String(number).padStart(2, '0');

/** "Fri 18 Dec", with the year if it is more than half a year away. */
export function dayText(time) {
  const at = new Date(time);
  return `${weekday.format(at)} ${date.format(at)}${Math.abs(at - serverNow()) > 183 * 86_400_000 ? ` ${at.getFullYear()}` : ''}`;
}

/** "22:00". */
export function clockText(time) {
  return clock.format(new Date(time));
}

/** "Fri 18 Dec 22:00". */
export function timeText(time) {
  return `${dayText(time)} ${clockText(time)}`;
}

/** "Fri 18 Dec 22:00 until 23:00 CET". Each end names its zone if the clocks change in between. `from` is null for now. */
export function spanText(from, until) {
  const start = new Date(from ?? serverNow());
  const end = new Date(until);
  const first = from === null ? 'now' : `${dayText(start)} ${(start.getTimezoneOffset() === end.getTimezoneOffset() ? clock : zoned).format(start)}`;
  return `${first} until ${start.toDateString() === end.toDateString() ? '' : `${dayText(end)} `}${zoned.format(end)}`;
}

/** The value of a field of the type datetime-local. */
export function toField(time) {
  const at = new Date(time);
  return `${String(at.getFullYear()).padStart(4, '0')}-${two(at.getMonth() + 1)}-${two(at.getDate())}T${two(at.getHours())}:${two(at.getMinutes())}`;
}

/** The value of such a field for an hour of a day that is some days after today. */
export function hourOfDay(days, hour) {
  const today = new Date(serverNow());
  return toField(new Date(today.getFullYear(), today.getMonth(), today.getDate() + days, hour));
}

/**
 * Reads the start and the end of a form.
 * @param {string|null} start a field's value; null for now
 * @param {string|number} end a field's value, or milliseconds after the start
 * @returns {{from?: number|null, until?: number, problem?: string, note?: string}} `from` is null for now
 */
export function readSpan(start, end) {
  const now = serverNow();
  const from = start === null ? { at: null } : readField(start, 'start');
  if (from.problem) return from;
  if (from.at !== null && from.at < now - 60_000) return { problem: 'The start has passed. Choose a later one, or start now.' };
  const until = typeof end === 'number' ? { at: (from.at ?? now) + end } : readField(end, 'end');
  if (until.problem) return until;
  return until.at > (from.at ?? now) ? { from: from.at, until: until.at, note: from.note ?? until.note } : { problem: 'The end must be after the start.' };
}

/** A browser would move a time that the clocks skip, and take the first of one that they repeat, without a word. */
function readField(text, which) {
  const at = new Date(text).getTime();
  if (Number.isNaN(at)) return { problem: `Enter the date and the time of the ${which}.` };
  if (toField(at) !== text) return { problem: `${text.slice(11)} does not exist on that day, because the clocks go forward.` };
  const twice = [30, 60].some((minutes) => toField(at + minutes * 60_000) === text);
  return { at, note: twice ? `${text.slice(11)} occurs twice on that day, because the clocks go back. This is the first one.` : undefined };
}
