/**
 * How to reach me: a person's ways with their times, quiet hours, the phone number, and a test of all of them. Admins can open
 * the view of any person.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { canAdminister, canRespond, del, post, session } from '../api.js';
import { capitalize, formatTime } from '../format.js';
import { icon, toneClass } from '../icons.js';
import { pushPanel } from './push-devices.js';
import { cachedGet, replaceCached } from '../query-cache.js';
import { requestRender } from '../render.js';
import { navigate, onNavigate, route } from '../router.js';
import { serverNow } from '../server-clock.js';
import { confirmed, loadingText } from '../ui.js';
import { savedName } from '../user-name.js';

const REFRESH_MS = 10_000;
const WHILE_SENDING_MS = 1_000;
const MINUTE_MS = 60_000;
const NAMES = { push: 'Push', sms: 'SMS', call: 'Call' };
const AFTER_MINUTES = [0, 1, 2, 3, 5, 10, 15, 30, 60];
const EVERY_MINUTES = [2, 5, 10, 15, 30, 60];
const SEVERITIES = { info: 'any alert', warning: 'warning or critical', critical: 'critical only' };
const RESULT_ICONS = { sending: 'pending', delivered: 'healthy', failed: 'failed' };

let sending = false;
/** @type {{panel: string, text: string, failed: boolean} | null} the result of the last action, and where it is shown */
let result = null;
/** @type {{person: string, ways: Map<string, {after: number, every: number|null, least: string}>,
 * quiet: string[]|null, zone: string} | null} unsaved changes */
let draft = null;
/** Whether a message to the person who is shown is on its way. */
let awaited = false;

onNavigate(() => {
  result = null;
  draft = null;
});

function pathOf(name) {
  return `/api/v1/oncall/people/${encodeURIComponent(name)}`;
}

function shownName() {
  return route.id || session?.user || savedName();
}

/** The view. */
export function view() {
  const name = shownName();
  const response = cachedGet(name ? pathOf(name) : null, awaited ? WHILE_SENDING_MS : REFRESH_MS);
  const person = response.data;
  awaited = [...person?.test?.results ?? [], person?.pending_phone?.result].some((one) => one?.state === 'sending');
  const mayChange = canAdminister() || (canRespond() && session.user === name);
  return html`<div class="ways"><div class="title-line"><h1>${title()}</h1>${canAdminister() ? personChoice(name) : nothing}</div>
    <div class="stack">${person ? html`
      ${person.reachable ? nothing : html`<p class="panel pad tone-crit" role="status">${icon('unhealthy')}
        No contact method works yet, so ${person.name} is passed over when on call.</p>`}
      ${waysPanel(person, mayChange)}
      ${mayChange && person.offered.some(({ way }) => way === 'push') ? pushPanel(person.name) : nothing}
      ${mayChange && person.offered.some(({ way }) => way === 'sms' || way === 'call') ? phonePanel(person) : nothing}
      ${mayChange ? testPanel(person) : nothing}`
    : html`<section class="panel pad"><p class="muted">${name
      ? loadingText(response, `${name} is not one of the people under oncall.people in the configuration.`) : 'Choose a person.'}</p></section>`}
    </div></div>`;
}

function personChoice(name) {
  const people = cachedGet('/api/v1/oncall', REFRESH_MS).data?.people ?? [];
  return html`<label class="select-field push"><span>Person</span><select name="person" @change=${({ target }) => navigate('ways', target.value)}>
    ${people.some((one) => one.name === name) ? nothing : html`<option value="" selected>…</option>`}
    ${people.map((one) => html`<option value=${one.name} .selected=${one.name === name}>${one.name}</option>`)}</select></label>`;
}

function wayName({ way, receiver }) {
  return NAMES[way] ?? receiver;
}

function draftOf(person) {
  return draft?.person === person.name ? draft : {
    person: person.name,
    ways: new Map(person.ways.map((one) => [one.receiver, { after: one.after_ms, every: one.every_ms, least: one.min_severity }])),
    quiet: person.quiet_hours?.split('-') ?? null,
    zone: person.time_zone,
  };
}

function waysPanel(person, mayChange) {
  const shown = draftOf(person);
  const edit = (change) => ({ target }) => {
    draft = shown;
    change(target);
    result = null;
    requestRender();
  };
  const submit = (event) => {
    event.preventDefault();
    save(person, shown);
  };
  return html`<form class="panel pad" aria-labelledby="ways-title" @submit=${submit}><h2 id="ways-title">When an alert is for ${person.name}</h2>
    <fieldset ?disabled=${!mayChange || sending}>
      ${person.offered.map((offer) => wayRow(offer, shown.ways, edit))}
      ${quietRow(shown, person, edit)}
      <p class="small">The first acknowledgement ends all of them. If the first contact method does not work, the others move up.</p>
      ${mayChange ? html`<div class="way-actions"><button class="button primary" data-act="save-ways" ?disabled=${draft !== shown}>Save</button>
        ${person.chosen ? html`<button class="button" type="button" data-act="reset-ways"
          @click=${async () => await confirmed('Use the configuration?', 'The contact methods and quiet hours that were saved here are deleted.', 'Delete')
            && run('ways', person, () => del(`${pathOf(person.name)}/ways`), 'The configuration applies again')}>Use the configuration</button>`
    : html`<span class="small">${draft === shown ? 'Not saved yet' : 'As in the configuration'}</span>`}</div>` : nothing}
    </fieldset>${resultIn('ways')}</form>`;
}

function wayRow(offer, ways, edit) {
  const times = ways.get(offer.receiver);
  const name = wayName(offer);
  const toggle = ({ checked }) => (checked
    ? ways.set(offer.receiver, { after: 0, every: null, least: offer.min_severity }) : ways.delete(offer.receiver));
  return html`<div class="way" data-way=${offer.way ?? offer.receiver}>
    <label class="check-field"><input type="checkbox" .checked=${Boolean(times)} @change=${edit(toggle)}><b>${name}</b></label>
    ${times ? html`<div class="way-times">
      <select name="after" aria-label="${name}: when" @change=${edit(({ value }) => { times.after = Number(value); })}>
        ${choices(AFTER_MINUTES, times.after, (ms) => (ms ? `after ${length(ms)}` : 'at once'))}</select>
      <select name="every" aria-label="${name}: how often" @change=${edit(({ value }) => { times.every = Number(value) || null; })}>
        ${choices([0, ...EVERY_MINUTES], times.every ?? 0, (ms) => (ms ? `every ${length(ms)}` : 'once'))}</select>
      <select class="wide" name="severity" aria-label="${name}: for which alerts" @change=${edit(({ value }) => { times.least = value; })}>
        ${Object.entries(SEVERITIES).map(([least, text]) => html`<option value=${least} .selected=${least === times.least}>${text}</option>`)}
      </select></div>` : nothing}
    ${times && offer.problem ? html`<p class="small tone-warn">${icon('warning')} ${name} ${offer.problem}</p>` : nothing}</div>`;
}

/** The usual times, and the present one if the configuration or a command has set another. */
function choices(minutes, present, text) {
  return [...new Set([...minutes.map((one) => one * MINUTE_MS), present])].sort((a, b) => a - b)
    .map((ms) => html`<option value=${ms} .selected=${ms === present}>${text(ms)}</option>`);
}

function length(ms) {
  return ms % MINUTE_MS ? `${ms / 1000} s` : `${ms / MINUTE_MS} min`;
}

function quietRow(shown, { time_zone: zone, default_quiet_hours: usual }, edit) {
  const here = Intl.DateTimeFormat().resolvedOptions().timeZone;
  const zones = [...new Set([zone, shown.zone, here])].sort();
  const toggle = ({ checked }) => {
    shown.quiet = checked ? (usual ?? '22:00-07:00').split('-') : null;
    // people mean the hours that their own clock shows
    shown.zone = checked && isMe() ? here : zone;
  };
  const time = (index, label) => html`<input type="time" aria-label=${label} required .value=${shown.quiet[index]}
    @change=${edit(({ value }) => { shown.quiet[index] = value; })}>`;
  return html`<div class="way" data-way="quiet">
    <label class="check-field"><input type="checkbox" .checked=${Boolean(shown.quiet)} @change=${edit(toggle)}><b>Quiet hours</b></label>
    ${shown.quiet ? html`<div class="way-times">${time(0, 'Quiet from')}${time(1, 'Quiet until')}
      <select class="wide" aria-label="Time zone" @change=${edit(({ value }) => { shown.zone = value; })}>
        ${zones.map((one) => html`<option value=${one} .selected=${one === shown.zone}>${one === 'Z' ? 'UTC' : one}</option>`)}</select></div>
      <p class="small">Only critical alerts come through${usual ? ', and warnings about silent monitoring or without a known severity' : ''}.
        Others follow afterwards if they are still open.</p>` : nothing}</div>`;
}

function save(person, { ways, quiet, zone }) {
  const texts = person.offered.filter(({ receiver }) => ways.has(receiver))
    .map(({ receiver, min_severity: usual }) => ({ receiver, usual, ...ways.get(receiver) }))
    .sort((a, b) => a.after - b.after)
    .map(({ receiver, after, every, least, usual }) => [receiver, after && `after ${written(after)}`, every && `every ${written(every)}`,
      least !== usual && `if ${least}`].filter(Boolean).join(' '));
  const hours = quiet?.join('-') ?? (person.default_quiet_hours ? 'none' : undefined);
  return run('ways', person, () => {
    if (!texts.length) throw new Error('choose at least one contact method');
    return post(`${pathOf(person.name)}/ways`, { ways: texts, quiet_hours: hours, time_zone: zone });
  }, 'Saved');
}

/** A duration as the API reads it. */
function written(ms) {
  return ms % MINUTE_MS ? `${ms}ms` : `${ms / MINUTE_MS}m`;
}

function phonePanel(person) {
  const path = `${pathOf(person.name)}/phone`;
  const pending = person.pending_phone;
  const send = (event) => {
    event.preventDefault();
    const form = event.target;
    const request = { phone: new FormData(form).get('phone'), way: event.submitter?.value };
    run('phone', person, () => post(path, request).then((changed) => {
      form.reset();
      return changed;
    }));
  };
  const confirm = (event) => {
    event.preventDefault();
    const code = new FormData(event.target).get('code');
    run('phone', person, () => post(`${path}/confirm`, { code }), 'The number is confirmed');
  };
  const codeWays = person.offered.filter(({ way }) => way === 'sms' || way === 'call');
  return html`<section class="panel pad" aria-labelledby="phone-title"><h2 id="phone-title">Phone number</h2><div class="stack">
    ${person.phone ? html`<div class="way-actions"><span class="grow"><b>${person.phone}</b>
      <span class="small">${person.phone_chosen ? 'confirmed' : 'from the configuration'}</span></span>
      ${person.phone_chosen ? html`<button class="button" data-act="remove-phone" ?disabled=${sending}
        @click=${async () => await confirmed('Remove this number?', `${person.phone} gets no more calls or SMS.`, 'Remove')
          && run('phone', person, () => del(path), 'The number is removed')}>Remove</button>` : nothing}</div>` : nothing}
    <form class="way-actions" @submit=${send}>
      <label class="field wide">${person.phone ? 'Another number' : 'Number'}, with its country code
        <input name="phone" type="tel" autocomplete="tel" placeholder="+43 660 1234567" required></label>
      ${codeWays.map(({ way }) => html`<button class="button" data-act="code-by-${way}" value=${way} ?disabled=${sending}>${way === 'sms' ? 'Send a code' : 'Call with a code'}</button>`)}</form>
    ${pending ? html`<ul class="deliveries">${resultLine(pending.result, `Code to ${pending.phone}`)}</ul>
      <form class="way-actions" @submit=${confirm}>
        <label class="field grow">Code<input name="code" inputmode="numeric" autocomplete="one-time-code" required></label>
        <button class="button primary" data-act="confirm-phone" ?disabled=${sending}>Confirm</button></form>` : nothing}
    </div>${resultIn('phone')}</section>`;
}

function testPanel(person) {
  const { test } = person;
  return html`<section class="panel pad" aria-labelledby="test-title"><h2 id="test-title">Test</h2><div class="stack">
    <div class="way-actions"><button class="button primary" data-act="ring" ?disabled=${sending}
      @click=${() => run('test', person, () => post(`${pathOf(person.name)}/test`, {}))}>${isMe() ? 'Ring me now' : `Ring ${person.name} now`}</button>
      <span class="small grow">${test ? `Last test: ${formatTime(test.at, serverNow())}` : 'Uses all saved contact methods at once, and sounds as a critical alert does.'}</span></div>
    <ul class="deliveries test-results" aria-live="polite">${test?.results.map((one) => resultLine(one, wayName(one)))}</ul>
    </div>${resultIn('test')}</section>`;
}

function resultLine({ state, answer, asks_for_response: asks, responded_at: respondedAt }, name) {
  const word = RESULT_ICONS[state];
  const open = asks && state === 'delivered' ? ', not confirmed yet' : '';
  const response = respondedAt ? `, confirmed ${formatTime(respondedAt, serverNow())}` : open;
  return html`<li class=${toneClass(word)}>${icon(word)}<span><b>${name}</b> ${state === 'sending' ? 'on its way…' : state}${response}${
    answer ? html`<br><span class="small">${answer}</span>` : nothing}</span></li>`;
}

function resultIn(panel) {
  return result?.panel === panel
    ? html`<p class="way-result ${result.failed ? 'tone-crit' : 'tone-ok'}" role=${result.failed ? 'alert' : 'status'}>${result.text}</p>` : nothing;
}

/** Sends a change, whose response is the person, and shows its result in a panel. */
async function run(panel, person, request, done = null) {
  if (sending) return;
  sending = true;
  result = null;
  requestRender();
  try {
    replaceCached(pathOf(person.name), await request());
    if (panel === 'ways') draft = null;
    result = done && { panel, failed: false, text: done };
  } catch (error) {
    result = { panel, failed: true, text: capitalize(error.message) };
  }
  sending = false;
  requestRender();
}

function isMe() {
  return !route.id || route.id === (session?.user ?? savedName());
}

/** Keyboard shortcuts of this view. */
export const shortcuts = {};

/** The window title. */
export function title() {
  return isMe() ? 'How to reach me' : `How to reach ${route.id}`;
}
