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
const MOST = 500;
/** A consequence may fire before its cause does. */
const LEAD_MS = 3_600_000;
/** The order of names, in which web-2 comes before web-10. */
const byName = new Intl.Collator('en', { numeric: true }).compare;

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
    ...alikeByNode(open).map((each) => ({ id: each.id, text: rowText(each).text, node: rowText(each).nodeEnd ? null : each.node, from: startedAt(each), until: null })),
    ...(problem?.consequences ?? []).filter(({ id }) => !openIds.has(id)).map(({ id, title, fired_at: from, resolved_at: until }) => (
      { id, text: inLocalTime(title, Date.parse(from) + 60_000), node: null, from, until: until ?? live.resolved.get(id)?.resolved_at ?? null })),
  ];
  return { listed, more: Math.max(0, (problem?.consequence_count ?? 0) - listed.length - grouped.length), complete: !path || Boolean(data) };
}

/** Keeps the order of the types and severities, and sorts the alerts of each by their nodes. */
function alikeByNode(alerts) {
  const kind = ({ alert_type: type, severity }) => `${type} ${severity}`;
  const kinds = [...new Set(alerts.map(kind))];
  return [...alerts].sort((a, b) => kinds.indexOf(kind(a)) - kinds.indexOf(kind(b)) || byName(a.node ?? '', b.node ?? ''));
}

/** The panel with all nodes that an alert about several names, such as the servers of an outage; nothing for any other alert. */
export function nodesPanel({ cluster, node, context }) {
  const [affected, back] = [context?.nodes, context?.returned].map((names) => new Set(!node && Array.isArray(names) ? names.map(String) : []));
  const all = [...new Set([...affected, ...back])].sort(byName);
  return all.length > 1 ? html`<section class="panel pad" aria-labelledby="nodes-title"><h2 id="nodes-title">Nodes <span class="small">${formatCount(all.length)}</span></h2>
    ${folded(all.map((name) => html`<li><a href=${linkTo('node', name, { cluster })}><bdi>${name}</bdi></a> <span class="small">${back.has(name) ? 'is back' : ''}</span></li>`))}</section>` : nothing;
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
  return folded(listed.map(({ id, text, node, until }) => html`
    <li><a href=${linkTo('alert', id)}>${text}</a> <bdi class="small">${until ? 'ended' : node}</bdi></li>`), count);
}

/** A list whose first items are shown, and whose others are one tap away. `count` includes those that are not known. */
function folded(items, count = items.length) {
  const list = (some, more) => html`<ul class="consequences">${some}${more > 0 ? html`<li class="small">and ${formatCount(more)} more</li>` : nothing}</ul>`;
  if (items.length <= SHOWN) return list(items, count - items.length);
  const rest = items.slice(SHOWN, MOST);
  return html`${list(items.slice(0, SHOWN), 0)}<details><summary class="small">and ${formatCount(count - SHOWN)} more</summary>${list(rest, count - SHOWN - rest.length)}</details>`;
}
