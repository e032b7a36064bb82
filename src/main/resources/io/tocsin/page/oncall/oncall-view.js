/**
 * Who is on call now, the calendar of the coming weeks, when a page last reached each person, the overrides and the absences.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { canRespond, relative, session } from '../api.js';
import { formatTime } from '../format.js';
import { iconLabel } from '../icons.js';
import { calendar, shiftText, shiftsOf } from './oncall-calendar.js';
import { PATH, closeForm, end, endAbsence, gapText, isSending, markedShifts, openAbsence, openForm, openOverride, openSwap } from './oncall-forms.js';
import { closePageForm, pagePanel } from './page-form.js';
import { ZONE, timeText } from '../planned-time.js';
import { cachedGet } from '../query-cache.js';
import { linkTo, route, updateQuery } from '../router.js';
import { serverNow } from '../server-clock.js';
import { loadingText } from '../ui.js';
import { savedName } from '../user-name.js';

const REFRESH_MS = 10_000;
const FEW_WEEKS = 5;
const MANY_WEEKS = 13;
const MOST_GAPS = 3;

/** The shifts of each response by rota, as the page renders every second. */
const shiftsOfResponse = new WeakMap();

/** The view. */
export function view() {
  const response = cachedGet(`${PATH}?days=${MANY_WEEKS * 7 + 1}`, REFRESH_MS);
  const { rotas = [], people = [], takeovers = [], absences = [], gaps = [], row_gaps: rowGaps = [] } = response.data ?? {};
  return html`<div class="title-line"><h1>On call</h1>
      <a class="push" href="#/routes">Who would be notified?</a><a href="#/ways">How to reach me</a></div>
    <div class="stack">
      ${pagePanel([...rotas, ...people])}
      ${response.data ? nothing : html`<section class="panel pad"><p class="muted">${loadingText(response)}</p></section>`}
      ${response.data && !rotas.length ? html`<section class="panel pad"><p class="muted">No rotas. Add one under <code>oncall</code> in the configuration.</p></section>` : nothing}
      ${people.filter(({ receivers }) => !receivers.length).map(({ name }) => html`<p class="tone-warn">
        <a href=${linkTo('ways', name)}>${name}</a> has no contact method that works, and is passed over.</p>`)}
      ${[...gaps, ...rowGaps].slice(0, MOST_GAPS).map((gap) => html`<p class="tone-warn">${gapText(gap)}</p>`)}
      ${rotas.length ? plan(response.data) : nothing}
      ${people.length ? html`<section class="panel pad" aria-labelledby="reached-title"><h2 id="reached-title">When a page last reached them</h2>
        ${reachedTable(people)}</section>` : nothing}
      ${takeovers.length ? html`<section class="panel pad" aria-labelledby="overrides-title"><h2 id="overrides-title">Overrides</h2>
        ${overrideTable(takeovers, rotas)}</section>` : nothing}
      ${absences.length ? html`<section class="panel pad" aria-labelledby="absences-title"><h2 id="absences-title">Absences</h2>
        ${absenceTable(absences, rotas)}</section>` : nothing}
    </div>`;
}

/** Whether the user may change the shifts of a rota. An account with matchers has to be on it. */
function mayPlan(rota) {
  return canRespond() && (!session.matchers || Boolean(rota?.people.includes(session.user)));
}

/** Whether the user may enter and end the absences of a person, which change all rotas of that person. */
function mayExcuse(person, rotas) {
  if (!session?.matchers || person === session.user) return canRespond();
  const changed = rotas.filter(({ people }) => people.includes(person));
  return changed.length > 0 && changed.every(mayPlan);
}

function plan(data) {
  const { rotas, people, takeovers, holidays = [] } = data;
  if (!shiftsOfResponse.has(data)) shiftsOfResponse.set(data, new Map(rotas.map((rota) => [rota.name, shiftsOf(rota, takeovers)])));
  const shifts = shiftsOfResponse.get(data);
  const choosable = rotas.filter(mayPlan).map(({ name }) => name);
  const own = new Map(choosable.map((name) => [name, shifts.get(name)]));
  const all = [...own.values()].flat();
  const names = people.map(({ name }) => name);
  const me = names.find((name) => name.toLowerCase() === (session?.user ?? savedName()).toLowerCase());
  const everybody = names.filter((name) => mayExcuse(name, rotas));
  const ownRota = rotas.find(({ name }) => own.get(name)?.some(({ person }) => person === me)) ?? rotas.find(mayPlan);
  const weeks = route.query.has('more') ? MANY_WEEKS : FEW_WEEKS;
  return html`<section class="panel pad oncall-now" aria-label="On call now"><dl class="properties flat">${rotas.map(({ name, now, next }) => html`<div><dt><bdi>${name}</bdi></dt>
      <dd>${now.person ? iconLabel('healthy', now.person) : iconLabel('unhealthy', 'No one is on call')}
        ${now.ends_at ? `until ${timeText(now.ends_at)}` : ''}${next ? `, then ${next.person ?? 'no one'}` : ''}</dd></div>`)}</dl>
      ${own.size || everybody.length ? html`<div class="choices">${own.size ? html`<button class="button" data-act="open-swap" @click=${() => openSwap(all, me)}>Swap shifts…</button>
        <button class="button" data-act="open-override" @click=${() => openOverride(ownRota.name, me ?? ownRota.next?.person)}>Add override…</button>` : nothing}
        <button class="button" data-act="open-absence" @click=${() => openAbsence(me)}>Add absence…</button></div>` : nothing}</section>
    ${openForm({ shifts: own, me, everybody, people: people.filter(({ receivers }) => receivers.length).map(({ name }) => name) })}
    <section class="panel pad" aria-labelledby="calendar-title"><div class="title-line"><h2 id="calendar-title">The next ${weeks} weeks</h2>
        <span class="small">${own.size ? 'Choose a shift to swap or override it. ' : ''}Times are in ${ZONE}.</span></div>
      ${calendar(shifts, { weeks, holidays, people: names, me, marked: markedShifts(), choosable, choose: (shift) => openSwap(all, me, shift) })}
      <div class="choices"><button class="button" @click=${() => updateQuery({ more: weeks === FEW_WEEKS ? 'yes' : '' })}>Show ${weeks === FEW_WEEKS ? MANY_WEEKS : FEW_WEEKS} weeks</button>
        <button class="button" aria-expanded=${route.query.has('list')} @click=${() => updateQuery({ list: route.query.has('list') ? '' : 'yes' })}>Shifts as a list</button>
        <p class="small">Subscribe in a calendar program: ${rotas.map(({ name }) => html`<a href=${relative(`${PATH}/calendars/${encodeURIComponent(name)}.ics`)}>${name}.ics</a> `)}</p></div>
      ${route.query.has('list') ? [...shifts].map(([rota, ofRota]) => html`<div class="shift-list"><h3><bdi>${rota}</bdi></h3>
        <ul>${ofRota.map((shift) => html`<li>${shiftText(shift)}${shift.override ? ' (override)' : ''}</li>`)}</ul></div>`) : nothing}</section>`;
}

/** A test page counts, and so does the response to an alert through one of the person's own contact methods. */
function reachedTable(people) {
  return html`<div class="scroll" tabindex="0" role="region" aria-labelledby="reached-title"><table class="responsive">
    <thead><tr><th>Person</th><th>Last reached</th><th>By</th><th>Unconfirmed test page</th></tr></thead>
    <tbody>${people.map((one) => html`<tr><td class="title">${one.name}</td>
      <td data-label="reached">${one.reached_at ? formatTime(one.reached_at, serverNow()) : 'not yet'}</td>
      ${one.reached_by ? html`<td data-label="by">${one.reached_by}</td>` : html`<td class="muted">—</td>`}
      ${one.unanswered_test_at ? html`<td data-label="unconfirmed test">${iconLabel('warning', formatTime(one.unanswered_test_at, serverNow()))}</td>`
    : html`<td class="muted">—</td>`}</tr>`)}</tbody></table></div>`;
}

function overrideTable(takeovers, rotas) {
  return html`<div class="scroll" tabindex="0" role="region" aria-labelledby="overrides-title"><table class="responsive">
    <thead><tr><th>Person</th><th>Rota</th><th>From</th><th>Until</th><th>By</th><th><span class="visually-hidden">Actions</span></th></tr></thead>
    <tbody>${takeovers.map((one) => html`<tr><td class="title">${one.person}${one.swap_id ? html`<span class="flag">swap</span>` : nothing}</td><td data-label="rota">${one.rota}</td>
      <td data-label="from">${timeText(one.starts_at)}</td><td data-label="until">${timeText(one.ends_at)}</td><td data-label="by">${one.created_by}</td>
      <td class="right">${mayPlan(rotas.find(({ name }) => name === one.rota)) ? endButton(one) : nothing}</td></tr>`)}</tbody></table></div>`;
}

function endButton(one) {
  const [action, text, label] = one.swap_id ? ['undo-swap', 'Undo swap', `Undo swap of ${one.person}`] : ['end-takeover', 'End', `End the override of ${one.person}`];
  return html`<button class="button" data-act=${action} aria-label="${label} from ${timeText(one.starts_at)}" ?disabled=${isSending()} @click=${() => end(one, !!one.swap_id)}>${text}</button>`;
}

function absenceTable(absences, rotas) {
  return html`<div class="scroll" tabindex="0" role="region" aria-labelledby="absences-title"><table class="responsive">
    <thead><tr><th>Person</th><th>From</th><th>Until</th><th>By</th><th><span class="visually-hidden">Actions</span></th></tr></thead>
    <tbody>${absences.map((one) => html`<tr><td class="title">${one.person}</td>
      <td data-label="from">${timeText(one.starts_at)}</td><td data-label="until">${timeText(one.ends_at)}</td><td data-label="by">${one.created_by}</td>
      <td class="right">${mayExcuse(one.person, rotas) ? html`<button class="button" data-act="end-absence" aria-label="End the absence of ${one.person} from ${timeText(one.starts_at)}"
        ?disabled=${isSending()} @click=${() => endAbsence(one)}>End</button>` : nothing}</td></tr>`)}</tbody></table></div>`;
}

/** Keyboard shortcuts of this view. */
export const shortcuts = { Escape: () => closeForm() || closePageForm() };

/** The window title. */
export function title() {
  return 'On call';
}
