/**
 * The forms that swap two shifts, add an override and enter an absence, and the requests that change who is on call. One form is open at a time.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { del, post } from '../api.js';
import { capitalize, pluralize } from '../format.js';
import { shiftText } from './oncall-calendar.js';
import { ZONE, hourOfDay, readSpan, spanText, toField } from '../planned-time.js';
import { cachedGet, invalidate } from '../query-cache.js';
import { requestRender } from '../render.js';
import { serverNow } from '../server-clock.js';
import { confirmed, loadingText } from '../ui.js';
import { userName } from '../user-name.js';

/** The resource of rotas, overrides and swaps. */
export const PATH = '/api/v1/oncall';
const SHOW_RESULT_MS = 20_000;
const EVENING = 18;
const MOST_GAPS = 3;

/** The open form: `{give, take}` with the keys of two shifts, `{rota, person, now, start, end, endEntered, shiftEnd}`, or the latter without a rota for an absence; null if there is none. */
let form = null;
/** Counts the forms that were opened, as a date field keeps what was typed into it. */
let opened = 0;
let opener = null;
let sending = false;
/** @type {{text: string, failed: boolean} | null} the result of the last action */
let result = null;

/** Whether a request is under way. */
export function isSending() {
  return sending;
}

/** The keys of the shifts that are chosen for a swap. */
export function markedShifts() {
  return [form?.give, form?.take];
}

function change(values) {
  form = { ...form, ...values };
  requestRender();
}

/** Moves the focus once the page is rendered. */
function focus(find) {
  requestRender();
  requestAnimationFrame(() => find()?.focus());
}

function open(values, field) {
  if (!form) opener = document.activeElement;
  form = values;
  result = null;
  const count = ++opened;
  focus(() => {
    if (count !== opened) return null;
    document.querySelectorAll('.oncall-form [type=datetime-local]').forEach((input) => { input.value = form[input.name]; });
    document.querySelector('.oncall-form')?.scrollIntoView({ block: 'nearest' });
    return document.querySelector(`.oncall-form [name=${field}]`);
  });
}

/** Closes the open form; returns whether there was one. */
export function closeForm() {
  if (!form) return false;
  form = null;
  focus(() => (opener?.isConnected ? opener : document.querySelector('#main')));
  return true;
}

const canSwap = (shift) => shift.person !== null && shift.until !== null;

/** The shifts of other people in the same rota. */
function partners(all, shift) {
  return all.filter((one) => canSwap(one) && one.rota === shift?.rota && one.person !== shift.person);
}

/** The first partner after the shift, or the user's own next shift if it is somebody else's. */
function usualPartner(all, shift, me) {
  const coming = partners(all, shift).filter(({ from }) => from !== null);
  return coming.find(({ person }) => person === me) ?? coming.find(({ from }) => from >= shift.until) ?? coming[0];
}

/** Opens the form to swap a shift, by default the user's next one; for a shift that cannot be swapped, the form for an override. */
export function openSwap(all, me, shift = null) {
  const possible = (one) => canSwap(one) && partners(all, one).length > 0;
  if (shift && !possible(shift)) return openOverride(shift.rota, me, shift);
  const coming = all.filter((one) => one.from !== null && possible(one));
  const give = shift ?? coming.find(({ person }) => person === me) ?? coming[0];
  return open({ give: give?.key ?? '', take: usualPartner(all, give, me)?.key ?? '' }, shift ? 'take' : 'give');
}

/** Opens the form for an override, with the dates of a shift if there is one. */
export function openOverride(rota, person, shift = null) {
  open(withEnd({ rota, person, now: !shift?.from, start: shift?.from ? toField(shift.from) : hourOfDay(1, 9), shiftEnd: shift?.until }), 'person');
}

/** Opens the form for an absence, by default of a week from tomorrow. */
export function openAbsence(person) {
  open(withEnd({ person, now: false, start: hourOfDay(1, 0) }), 'person');
}

/** The values with an end that follows their start, unless the user has entered one: a week later, the end of the shift, or the next evening. */
function withEnd(values) {
  const from = new Date(values.now ? serverNow() : values.start);
  if (values.endEntered || Number.isNaN(from.getTime())) return values;
  const at = (days, hour) => new Date(from.getFullYear(), from.getMonth(), from.getDate() + days, hour);
  const ends = 'rota' in values ? [new Date(values.shiftEnd ?? 0), at(0, EVENING), at(1, EVENING)] : [at(7, 0)];
  return { ...values, end: toField(ends.find((one) => one > from)) };
}

function changeStart(values) {
  change(withEnd({ ...form, ...values }));
  if (!form.endEntered) document.querySelector('.oncall-form [name=end]').value = form.end;
}

/**
 * The open form, and the result of the last action.
 * @param {{shifts: Map<string, object[]>, people: string[], everybody: string[], me: string}} known `people` are those who can be reached
 */
export function openForm(known) {
  return html`${result ? html`<p class="panel pad oncall-result ${result.failed ? 'tone-crit' : ''}" tabindex="-1" role=${result.failed ? 'alert' : 'status'}>${result.text}</p>` : nothing}
    ${form ? html`<section class="panel pad oncall-form" aria-labelledby="form-title">${'give' in form ? swapForm(known) : 'rota' in form ? overrideForm(known) : absenceForm(known)}</section>` : nothing}`;
}

function select(name, label, options, choose = (value) => change({ [name]: value })) {
  const all = options.some(([value]) => value === form[name]) ? options : [['', 'Choose…'], ...options];
  // the options move when time passes, so the choice is set after they are rendered
  queueMicrotask(() => {
    const element = document.querySelector(`.oncall-form select[name=${name}]`);
    const value = all === options ? form?.[name] : '';
    if (element && element.value !== value) element.value = value;
  });
  return html`<label class="field">${label}<select name=${name} required @change=${({ target }) => choose(target.value)}>
    ${all.map(([value, text]) => html`<option value=${value}>${text}</option>`)}</select></label>`;
}

function buttons(action, text, ready, more = nothing) {
  return html`<div class="choices"><button class="button primary" data-act=${action} ?disabled=${sending || !ready}>${text}</button>
    ${more}<button class="button text" type="button" @click=${closeForm}>Cancel</button></div>`;
}

function swapForm({ shifts, me }) {
  const all = [...shifts.values()].flat();
  const give = all.find(({ key }) => key === form.give);
  const others = partners(all, give);
  const take = others.find(({ key }) => key === form.take);
  const swappable = [...shifts.values()].filter((ofRota) => new Set(ofRota.filter(canSwap).map(({ person }) => person)).size > 1);
  const submit = (event) => {
    event.preventDefault();
    if (take) swap(give, take);
  };
  return html`<h2 id="form-title">Swap shifts</h2><form class="plan" @submit=${submit}><div class="plan-fields">
      ${select('give', 'Shift', swappable.flat().filter(canSwap).map((one) => [one.key, `${swappable.length > 1 ? `${one.rota}: ` : ''}${shiftText(one)}`]),
    (key) => change({ give: key, take: usualPartner(all, all.find((one) => one.key === key), me)?.key ?? '' }))}
      ${select('take', 'Swap it with', others.map((one) => [one.key, shiftText(one)]))}</div>
    <div class="plan-summary"><div aria-live="polite">${take ? html`<h3>After the swap, in <bdi>${give.rota}</bdi></h3>
        <p>${onCallText(take.person, give.from, give.until)}</p><p>${onCallText(give.person, take.from, take.until)}</p>`
    : html`<p class="muted">${swappable.length ? 'Choose two shifts.' : 'No rota has shifts of two people.'}</p>`}</div>
      ${buttons('swap', 'Swap', take, give ? html`<button class="button" type="button" data-act="override-shift"
        @click=${() => openOverride(give.rota, give.person === me ? take?.person : me, give)}>Override instead</button>` : nothing)}</div></form>`;
}

function onCallText(person, from, until) {
  return `${person} is on call from ${spanText(from, until)}.`;
}

function spanFields() {
  const time = (name, label) => html`<label class="field time">${label} (${ZONE})<input type="datetime-local" name=${name} required
    value=${form[name]} @input=${({ target }) => (name === 'start' ? changeStart({ start: target.value }) : change({ end: target.value, endEntered: true }))}></label>`;
  return html`<label class="check-field"><input type="checkbox" name="now" .checked=${form.now} @change=${({ target }) => changeStart({ now: target.checked })}> Start now</label>
    <div class="choices">${form.now ? nothing : time('start', 'From')}${time('end', 'Until')}</div>`;
}

function overrideForm({ shifts, people }) {
  const span = readSpan(form.now ? null : form.start, form.end);
  const ready = !span.problem && people.includes(form.person) && shifts.has(form.rota);
  const submit = (event) => {
    event.preventDefault();
    const { from, until, problem } = readSpan(form.now ? null : form.start, form.end);
    if (!problem) override(form.rota, form.person, from, until);
  };
  return html`<h2 id="form-title">Add an override</h2><form class="plan" @submit=${submit}><div class="plan-fields">
      <div class="choices">${select('person', 'Person', people.map((name) => [name, name]))}${select('rota', 'Rota', [...shifts.keys()].map((name) => [name, name]))}</div>
      ${spanFields()}</div>
    <div class="plan-summary"><p class="plan-span ${span.problem ? 'tone-crit' : ''}" aria-live="polite">${span.problem ?? (ready ? `${onCallText(form.person, span.from, span.until)} ${span.note ?? ''}` : 'Choose a person.')}</p>
      ${buttons('take-over', 'Add override', ready)}</div></form>`;
}

function absenceForm({ everybody }) {
  const span = readSpan(form.now ? null : form.start, form.end);
  const ready = !span.problem && everybody.includes(form.person);
  const submit = (event) => {
    event.preventDefault();
    const { from, until, problem } = readSpan(form.now ? null : form.start, form.end);
    if (!problem) away(form.person, from, until);
  };
  return html`<h2 id="form-title">Add an absence</h2><form class="plan" @submit=${submit}><div class="plan-fields">
      <div class="choices">${select('person', 'Person', everybody.map((name) => [name, name]))}</div>
      ${spanFields()}</div>
    <div class="plan-summary"><p class="plan-span ${span.problem ? 'tone-crit' : ''}" aria-live="polite">${span.problem ?? (ready ? `${awayText(form.person, span.from, span.until)} ${span.note ?? ''}` : 'Choose a person.')}</p>
      ${ready ? absencePreview(form.person, span) : nothing}${buttons('add-absence', 'Add absence', ready)}</div></form>`;
}

/** Who would get the shifts, and where nobody would be left. */
function absencePreview(person, { from, until }) {
  const response = cachedGet(`${PATH}/absence-preview?${new URLSearchParams({ person, ...from === null ? {} : { from: iso(from) }, until: iso(until) })}`);
  if (!response.data) return html`<p class="absence-preview muted" role="status">${response.error ? loadingText(response) : 'Checking who gets the shifts…'}</p>`;
  const gaps = [...response.data.gaps, ...response.data.row_gaps];
  return html`<div class="absence-preview" role="status"><p>${coverText(response.data) || (gaps.length ? '' : 'No shift changes.')}</p>
    ${gaps.slice(0, MOST_GAPS).map((gap) => html`<p class="tone-warn">${gapText(gap)}</p>`)}
    ${gaps.length > MOST_GAPS ? html`<p class="tone-warn">And ${pluralize(gaps.length - MOST_GAPS, 'more gap')}.</p>` : nothing}</div>`;
}

function coverText({ covers }) {
  const others = [...new Set(covers.map((one) => one.person ?? 'no one'))];
  return others.length ? `The shifts go to ${others.join(', ')}.` : '';
}

function awayText(person, from, until) {
  return `${person} is away from ${spanText(from, until)}.`;
}

/** The warning about a time in which everybody of a rota, or of a row of a routing table, is away. */
export function gapText({ rota, row, person, starts_at: from, ends_at: until }) {
  return `Nobody else is there in ${rota ?? row} from ${spanText(from, until)}, so ${person} is paged although away.`;
}

const iso = (time) => (time === null ? undefined : new Date(time).toISOString());

function away(person, from, until) {
  return run(async (name) => {
    const { covers, gaps, row_gaps: ofRows } = await post(`${PATH}/absences`, { person, from: iso(from), until: iso(until), created_by: name });
    return [awayText(person, from, until), coverText({ covers }), ...[...gaps, ...ofRows].slice(0, 1).map(gapText)].join(' ');
  });
}

/** Ends an absence, or cancels one that has not begun, if the user confirms that. */
export async function endAbsence({ id, person, starts_at: from, ends_at: until }) {
  if (!await confirmed('End this absence?', awayText(person, from, until), 'End absence')) return;
  await run(async (name) => {
    await del(`${PATH}/absences/${encodeURIComponent(id)}?${new URLSearchParams({ ended_by: name })}`);
    return `The absence of ${person} has ended.`;
  });
}

/** The times of both shifts are sent, so the server refuses the swap if the rota is no longer as this page shows it. */
function swap(give, take) {
  const range = ({ from, until }) => ({ from: from ?? undefined, until });
  return run(async (name) => {
    const { takeovers } = await post(`${PATH}/swaps`, { rota: give.rota, person: give.person, with: take.person, give: range(give), take: range(take), created_by: name });
    return `Swapped. ${takeovers.map((one) => onCallText(one.person, one.starts_at, one.ends_at)).join(' ')}`;
  });
}

function override(rota, person, from, until) {
  return run(async (name) => {
    const taken = await post(`${PATH}/takeovers`, { rota, person, from: iso(from), until: iso(until), created_by: name });
    return onCallText(taken.person, from === null ? null : taken.starts_at, taken.ends_at);
  });
}

/** Ends an override, or both overrides of its swap, if the user confirms that. */
export async function end({ id, person, starts_at: from, ends_at: until }, wholeSwap) {
  const [question, verb] = wholeSwap ? ['Undo this swap?', 'Undo swap'] : ['End this override?', 'End override'];
  if (!await confirmed(question, onCallText(person, from, until), verb)) return;
  await run(async (name) => {
    await del(`${PATH}/${wholeSwap ? 'swaps' : 'takeovers'}/${encodeURIComponent(id)}?${new URLSearchParams({ ended_by: name })}`);
    return wholeSwap ? 'The swap is undone.' : `The override of ${person} has ended.`;
  });
}

async function run(action) {
  const name = await userName();
  if (!name || sending) return;
  sending = true;
  requestRender();
  try {
    result = { failed: false, text: await action(name) };
    form = null;
  } catch (error) {
    result = { failed: true, text: capitalize(error.message) };
  }
  const shown = result;
  setTimeout(() => {
    if (result === shown) result = null;
    requestRender();
  }, SHOW_RESULT_MS);
  sending = false;
  invalidate(PATH);
  focus(() => document.querySelector('.oncall-result'));
}
