/**
 * The part "What happened" of the history: the problems of the period by day, each with its consequences folded.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { formatDuration, inLocalTime, pluralize } from '../format.js';
import { REFRESH_MS, byDay, csvLink, formatMinute, panel, periodPath } from './history-parts.js';
import { icon } from '../icons.js';
import { cachedGet } from '../query-cache.js';
import { requestRender } from '../render.js';
import { linkTo, route, updateQuery } from '../router.js';
import { loadingText } from '../ui.js';

const PAGE = 50;
const TYPING_MS = 300;

/** The page that is shown of the list with this path. */
let paging = { path: '', offset: 0 };
let typing = 0;
/** The ids of the problems whose consequences are shown. */
const unfolded = new Set();

/** The panel. */
export function problems() {
  const q = route.query.get('q') ?? '';
  const path = periodPath('problems', { q });
  if (paging.path !== path) paging = { path, offset: 0 };
  const response = cachedGet(`${path}&limit=${PAGE}&offset=${paging.offset}`, REFRESH_MS);
  const search = ({ target }) => {
    clearTimeout(typing);
    typing = setTimeout(() => route.view === 'history' && updateQuery({ q: target.value }), TYPING_MS);
  };
  return panel('problems', response.data ? pluralize(response.data.total, 'problem') : 'Problems',
    response.data ? list(response.data, q) : html`<p class="muted" role="status">${loadingText(response)}</p>`,
    html`<input id="search" type="search" name="q" maxlength="256" aria-label="Search the history" placeholder="Search: disk, team=db" .value=${q} @input=${search}>
      ${csvLink(`${path}&csv=true`, 'these alerts')}`);
}

function list(page, q) {
  if (!page.total) return html`<p class="muted">${q ? 'No problem in this period matches the search.' : 'No alert fired in this period.'}</p>`;
  const turn = (offset) => {
    paging = { ...paging, offset };
    requestRender();
    document.querySelector('#search').focus();
  };
  return html`${byDay(page.problems, (problem) => problem.fired_at, row)}
    ${page.total > PAGE || paging.offset ? html`<p class="buttons">
      <span class="small">${paging.offset + 1} to ${paging.offset + page.problems.length}</span>
      <button class="button" ?disabled=${!paging.offset} @click=${() => turn(paging.offset - PAGE)}>Newer</button>
      <button class="button" ?disabled=${page.next_offset === null} @click=${() => turn(page.next_offset)}>Older</button></p>` : nothing}`;
}

function row(problem) {
  const acted = [problem, ...problem.consequences].find((alert) => alert.acted_by)?.acted_by;
  const facts = [
    problem.alert_type,
    problem.paged.length ? `paged ${problem.paged.join(', ')}` : null,
    acted ? `${[...new Set([acted, ...problem.acknowledged_for_teams_by ?? []])].join(', ')} responded` : problem.silenced ? null : 'nobody acted',
  ];
  return html`<li class=${problem.silenced ? 'handled' : ''}>${line(problem, html`
    ${problem.silenced ? html`<span class="mark">Silenced</span>` : nothing}
    ${problem.verdict ? html`<span class="mark">Marked as ${problem.verdict}</span>` : nothing}
    <p class="small">${facts.filter(Boolean).join(' · ')}</p>${consequences(problem)}`)}</li>`;
}

function line(alert, details = nothing) {
  const fired = Date.parse(alert.fired_at);
  return html`<time datetime=${alert.fired_at}>${formatMinute(alert.fired_at)}</time>
    <div class="what">${icon(alert.severity)}<div><span class="visually-hidden">${alert.severity}: </span>
      <a href=${linkTo('alert', alert.id)}>${inLocalTime(alert.title, fired + 60_000)}</a>${details}</div></div>
    <span class="small nowrap">${alert.resolved_at ? formatDuration(Date.parse(alert.resolved_at) - fired) : html`<b>still open</b>`}</span>`;
}

function consequences({ id, silenced, consequence_count: count, consequences: listed }) {
  if (!count) return nothing;
  const toggle = () => {
    if (!unfolded.delete(id)) unfolded.add(id);
    requestRender();
  };
  return html`<button class="tree-toggle small" aria-expanded=${unfolded.has(id)} @click=${toggle}>${pluralize(count, silenced ? 'more silenced alert' : 'consequence')}</button>
    ${unfolded.has(id) ? html`<ul class="past handled">${listed.map((alert) => html`<li>${line(alert)}</li>`)}</ul>
      ${count > listed.length ? html`<p class="small">The CSV has the other ${count - listed.length}.</p>` : nothing}` : nothing}`;
}
