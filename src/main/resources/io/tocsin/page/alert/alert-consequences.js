/**
 * The consequences of an alert, open and ended ones, and their panel in its view.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { hasCause, restatesCause, startedAt } from '../alert-list/alert-filter.js';
import { rowText } from './alert-text.js';
import { formatCount, inLocalTime, pluralize } from '../format.js';
import { live } from '../live-state.js';
import { foldProblems } from '../alert-list/problems.js';
import { cachedGet } from '../query-cache.js';
import { linkTo } from '../router.js';

const REFRESH_MS = 60_000;
const SHOWN = 20;
/** A consequence may fire before its cause does. */
const LEAD_MS = 3_600_000;

/**
 * The alerts of which this one is or was the cause, also through another; the open ones first.
 * @returns {{listed: {id: string, text: string, node: ?string, from: string, until: ?string}[], more: number, complete: boolean}}
 *   `node` is null if the text names it; `more` counts those that are not listed; not complete while the ended ones are unknown
 */
export function consequencesOf(alert) {
  const open = foldProblems([...live.alerts.values()].filter((each) => hasCause(each) || each.id === alert.id), alert.id)
    .find(({ cause }) => cause.id === alert.id)?.consequences ?? [];
  const path = alert.fired_at && alert.incident?.consequences.length ? problemsPath(alert) : null;
  const { data } = cachedGet(path, REFRESH_MS);
  const problem = data?.problems.find(({ id }) => id === alert.id);
  // the open alerts of its group have a panel of their own
  const grouped = (problem?.consequences ?? []).filter(({ id }) => live.alerts.get(id)?.incident?.led_by === alert.id);
  const openIds = new Set([...open, ...grouped].map(({ id }) => id));
  const listed = [
    ...open.map((each) => ({ id: each.id, text: rowText(each).text, node: rowText(each).nodeEnd ? null : each.node, from: startedAt(each), until: null })),
    ...(problem?.consequences ?? []).filter(({ id }) => !openIds.has(id)).map(({ id, title, fired_at: from, resolved_at: until }) => (
      { id, text: inLocalTime(title, Date.parse(from) + 60_000), node: null, from, until: until ?? live.resolved.get(id)?.resolved_at ?? null })),
  ];
  return { listed, more: Math.max(0, (problem?.consequence_count ?? 0) - listed.length - grouped.length), complete: !path || Boolean(data) };
}

function problemsPath({ cluster, node, alert_type: type, fired_at: from, resolved_at: until }) {
  const iso = (time, later) => time && new Date(Date.parse(time) + later).toISOString();
  const query = { since: iso(from, -LEAD_MS), until: iso(until, 60_000), cluster, node, alert_type: type };
  return `/api/v1/problems?${new URLSearchParams(Object.entries(query).filter(([, value]) => value))}`;
}

/** The panel for {@link consequencesOf}; nothing if there are none. Open ones that only restate another alert are folded away. */
export function consequencesPanel({ listed, more }) {
  if (!listed.length) return nothing;
  const restates = ({ id }) => restatesCause(live.alerts.get(id) ?? {});
  const [news, repeats] = [listed.filter((each) => !restates(each)), listed.filter(restates)];
  const count = news.length + more;
  return html`<section class="panel pad" aria-labelledby="consequences-title"><h2 id="consequences-title">Consequences${
    count ? html` <span class="small">${formatCount(count)}</span>` : nothing}</h2>
    ${count ? links(news, count) : nothing}
    ${repeats.length ? html`<details class="restating"><summary class="small">${pluralize(repeats.length, 'alert')} ${
    repeats.length === 1 ? 'only restates' : 'only restate'} another</summary>${links(repeats, repeats.length)}</details>` : nothing}</section>`;
}

function links(listed, count) {
  const shown = listed.slice(0, SHOWN);
  return html`<ul class="consequences">${shown.map(({ id, text, node, until }) => html`
      <li><a href=${linkTo('alert', id)}>${text}</a> <bdi class="small">${until ? 'ended' : node}</bdi></li>`)}
      ${count > shown.length ? html`<li class="small">and ${formatCount(count - shown.length)} more</li>` : nothing}</ul>`;
}
