/**
 * What the parts of the history share: the period of the URL, and small templates.
 * @module
 */
import { html } from '../lib/lit-html.js';
import { relative } from '../api.js';
import { linkTo, route } from '../router.js';

/** A long period costs the server most of a second, and the past does not change. */
export const REFRESH_MS = 60_000;
export const DEFAULT_PERIOD = '7d';

const dayAndTime = new Intl.DateTimeFormat('en-GB', { weekday: 'short', day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit' });
const day = new Intl.DateTimeFormat('en-GB', { weekday: 'long', day: 'numeric', month: 'long' });
const time = new Intl.DateTimeFormat('en-GB', { hour: '2-digit', minute: '2-digit' });

/** "Sat 26 Dec, 03:12" in this device's time zone. */
export const formatDayAndTime = (iso) => (Number.isNaN(Date.parse(iso)) ? '' : dayAndTime.format(new Date(iso)));

/** "03:12" in this device's time zone. */
export const formatMinute = (iso) => time.format(new Date(iso));

/** The path of a request about the period of the URL, whose dates are those of this device. */
export function periodPath(name, more = {}) {
  const values = { since: route.query.get('since') ?? DEFAULT_PERIOD, until: route.query.get('until'), time_zone: time.resolvedOptions().timeZone, ...more };
  return `/api/v1/${name}?${new URLSearchParams(Object.entries(values).filter(([, value]) => value))}`;
}

/** The link to a part of the history with the same period. */
export function partLink(part, more = {}) {
  return linkTo('history', '', { part, since: route.query.get('since'), until: route.query.get('until'), ...more });
}

/** A link that downloads a table. */
export function csvLink(path, what) {
  return html`<a class="button" href=${relative(path)} download aria-label="CSV of ${what}">CSV</a>`;
}

/** A figure with its meaning. */
export function total(value, label) {
  return html`<div class="panel pad total"><b>${value}</b><span>${label}</span></div>`;
}

/** A panel with a heading, which has the id `${id}-title`, and with controls beside it. */
export function panel(id, heading, content, controls = '') {
  return html`<section class="panel pad" aria-labelledby="${id}-title">
    <div class="panel-head"><h2 id="${id}-title">${heading}</h2>${controls}</div>${content}</section>`;
}

/** A cell with a count, which a phone leaves out if it is zero. */
export function countCell(count, label, text = count.toLocaleString('en-GB')) {
  return html`<td class="right ${count ? '' : 'muted'}" data-label=${label}>${text}</td>`;
}

/** Entries under the headings of their days; they are sorted by the instant that `at` returns. */
export function byDay(entries, at, row) {
  const days = new Map();
  for (const entry of entries) {
    const name = day.format(new Date(at(entry)));
    if (!days.has(name)) days.set(name, []);
    days.get(name).push(entry);
  }
  return [...days].map(([name, some]) => html`<h3 class="day">${name}</h3><ul class="past">${some.map(row)}</ul>`);
}
