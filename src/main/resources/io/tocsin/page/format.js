/**
 * Formats durations, times, numbers and names for display.
 * @module
 */
import { serverNow } from './server-clock.js';

/** A duration: "12 s", "4 min", "1 h 12 min", "3 d 4 h". */
export function formatDuration(ms) {
  const s = Math.max(0, Math.floor(ms / 1000));
  if (s < 60) return `${s} s`;
  const min = Math.floor(s / 60);
  if (min < 60) return `${min} min`;
  const h = Math.floor(min / 60);
  if (h < 24) return min % 60 ? `${h} h ${min % 60} min` : `${h} h`;
  const d = Math.floor(h / 24);
  return h % 24 ? `${d} d ${h % 24} h` : `${d} d`;
}

/** A countdown, with units so that it is not taken for a time of day: "7 s", "4 min 7 s", "12 min", "1 h 4 min". */
export function formatCountdown(ms) {
  const s = Math.max(0, Math.ceil(ms / 1000));
  return s >= 60 && s < 600 ? `${Math.floor(s / 60)} min ${s % 60} s` : formatDuration(s * 1000);
}

/** A duration in seconds; "–" for none. */
export function formatSeconds(value) {
  if (value === null || value === undefined) return '–';
  return value < 10 ? `${formatNumber(value)} s` : formatDuration(value * 1000);
}

const timeFormat = new Intl.DateTimeFormat('en-GB', { hour: '2-digit', minute: '2-digit', second: '2-digit' });
const dayFormat = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'short' });

/** The time of day in this device's time zone, with the date if it is not today's. */
export function formatTime(iso, now) {
  if (!iso) return '';
  const at = new Date(iso);
  const time = timeFormat.format(at);
  return at.toDateString() === new Date(now).toDateString() ? time : `${dayFormat.format(at)}, ${time}`;
}

const UTC_TIMES = /\b(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(?:\.\d+)?Z)|\b(\d{4}-\d\d-\d\d )?(\d\d:\d\d)(:\d\d)? UTC\b/g;
const DAY_MS = 86_400_000;

/**
 * A text of the server with its times in this device's time zone: "2026-03-01T08:53:10Z", "2026-03-01 08:53:10 UTC" and
 * "08:53 UTC", which is taken as the last such time.
 */
export function inLocalTime(text, now = serverNow()) {
  return String(text ?? '').replace(UTC_TIMES, (found, iso, day, minute, second = '') => {
    const at = Date.parse(iso ?? `${day?.trim() ?? new Date(now).toISOString().slice(0, 10)}T${minute}${second}Z`);
    if (Number.isNaN(at)) return found;
    const local = iso || day ? formatTime(at, now) : timeFormat.format(at > now ? at - DAY_MS : at);
    return iso || second ? local : local.slice(0, -3);
  });
}

/** A number, with fewer decimals the greater it is. Only zero is written as 0. */
export function formatNumber(value) {
  if (value === null || value === undefined) return '–';
  if (typeof value !== 'number') return String(value);
  const size = Math.abs(value);
  if (size > 0 && size < 1e-6) return Number(value.toPrecision(4)).toExponential();
  return value.toLocaleString('en-GB', size < 1 ? { maximumSignificantDigits: 4 } : { maximumFractionDigits: size >= 1000 ? 0 : size >= 100 ? 1 : 2 });
}

/** A share in whole per cent, rounded down: "99 %", "< 1 %". */
export function formatPercent(percent) {
  return percent > 0 && percent < 1 ? '< 1 %' : `${Math.floor(percent)} %`;
}

/** A whole number: "12,345". */
export function formatCount(value) {
  return value.toLocaleString('en-GB');
}

/** A number with its unit. */
export function formatValue(value, unit) {
  if (value === null || value === undefined) return '–';
  return unit ? `${formatNumber(value)} ${unit}` : formatNumber(value);
}

/** "1 node", "2 nodes". */
export function pluralize(n, one, many = `${one}s`) {
  return `${formatCount(n)} ${n === 1 ? one : many}`;
}

/** An identifier as words: "memory_usage" as "memory usage". */
export function humanize(name) {
  return String(name ?? '').replaceAll('_', ' ');
}

/** The text with a capital first letter; "cpu" as "CPU". */
export function capitalize(text) {
  const word = String(text ?? '');
  return word.replace(/^cpu\b/, 'CPU').replace(/^./u, (first) => first.toUpperCase());
}
