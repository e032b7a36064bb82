/**
 * The group of an alert: what its acknowledgement would cover, what it has covered, and the links between its alerts.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { few } from '../alert-list/group-text.js';
import { formatCount, inLocalTime } from '../format.js';
import { live } from '../live-state.js';
import { cachedGet, invalidate } from '../query-cache.js';
import { requestRender } from '../render.js';
import { linkTo } from '../router.js';
import { property } from '../ui.js';

/** @typedef {{id: string, text: string, state?: string, covered?: boolean}} Member */
/** @typedef {{leader: ?Member, followers: Member[]}} Group as GET /api/v1/alerts/{id}/group returns it */
/** @typedef {{id: string, state: string, revision: number, incident?: ?(import('../alert-list/group-text.js').Incident & {still_failing?: string})}} Alert */

const REFRESH_MS = 10_000;
const SHOW_CONFIRMATION_MS = 20_000;
const SHOWN = 20;

/** The revisions of the open followers by the id of their leader, as of one version of the alerts. */
let followed = { version: -1, revisions: /** @type {Map<string, string>} */ (new Map()) };
/** @type {?{text: string}} what the last acknowledgement has covered */
let confirmation = null;

/** @param {string} id */
function pathOf(id) {
  return `/api/v1/alerts/${encodeURIComponent(id)}/group`;
}

/**
 * Whether an alert pages for others. Its group is fetched again whenever one of those changes.
 * @param {Alert} alert
 */
function leads({ id }) {
  if (followed.version !== live.version) {
    const revisions = new Map();
    for (const each of /** @type {Iterable<Alert>} */ (live.alerts.values())) {
      const leader = each.incident?.led_by;
      if (leader) revisions.set(leader, `${revisions.get(leader) ?? ''} ${each.id}.${each.revision}`);
    }
    revisions.forEach((now, leader) => now !== followed.revisions.get(leader) && invalidate(pathOf(leader)));
    followed = { version: live.version, revisions };
  }
  return followed.revisions.has(id);
}

/**
 * The group of an alert; null if it has none, or until it is loaded.
 * @param {Alert} alert
 * @returns {?Group}
 */
function groupOf(alert) {
  return cachedGet(leads(alert) || alert.incident?.led_by ? pathOf(alert.id) : null, REFRESH_MS).data;
}

/**
 * What the acknowledgement of an alert would do with the firing alerts for which it pages; null if there are none.
 * @param {Alert} alert
 * @returns {?{count: string, text: string}} such as "all 3 alerts", and sentences that name them
 */
export function coverage(alert) {
  const firing = (leads(alert) ? groupOf(alert)?.followers ?? [] : []).filter(({ state }) => state === 'firing');
  if (!firing.length) return null;
  const [covered, left] = [true, false].map((wanted) => firing.filter((each) => each.covered === wanted).map(({ text }) => text));
  const all = formatCount(firing.length + 1);
  return {
    count: left.length ? `${formatCount(covered.length + 1)} of ${all} alerts` : firing.length > 1 ? `all ${all} alerts` : 'both alerts',
    text: inLocalTime([covered.length && `Also covers: ${few(covered)}.`, left.length && `Not included, and then notified by itself: ${few(left)}.`]
      .filter(Boolean).join(' ')),
  };
}

/**
 * A sentence about the other alerts that acknowledgements have covered; empty if there are none.
 * @param {Member[]} covers
 */
export function coveredText(covers) {
  return covers.length ? inLocalTime(`This also covers: ${few(covers.map(({ text }) => text))}.`) : '';
}

/**
 * Shows for a while what an acknowledgement has covered, if that is more than its own alert.
 * @param {{covers?: Member[]}} reply
 */
export function confirmCovered({ covers = [] }) {
  if (!covers.length) return;
  const shown = { text: coveredText(covers) };
  confirmation = shown;
  setTimeout(() => confirmation === shown && dismiss(), SHOW_CONFIRMATION_MS);
}

function dismiss() {
  confirmation = null;
  requestRender();
}

/** The confirmation, at the foot of the window. */
export function coveredNotice() {
  return confirmation ? html`<section class="selection-bar panel covered" aria-label="Confirmation">
    <p role="status"><b>Acknowledged.</b> ${confirmation.text}</p>
    <button class="button text" @click=${dismiss}>Close</button></section>` : nothing;
}

/** @param {Member} member */
function link({ id, text, state }) {
  return html`<a href=${linkTo('alert', id)}>${inLocalTime(text)}</a>${state && state !== 'firing' ? html` <span class="small">${state}</span>` : nothing}`;
}

/**
 * The properties of an alert that name its likely cause and its leader.
 * @param {Alert} alert
 */
export function groupProperties(alert) {
  const { likely_cause: likely, led_by: leaderId, released_by_guard: released, still_failing: failing } = alert.incident ?? {};
  return html`${likely ? property('Probably because', link(likely)) : nothing}
    ${leaderId ? property('Grouped with', link(groupOf(alert)?.leader ?? { id: leaderId, text: 'the alert that has paged first' })) : nothing}
    ${released ? property('Released', 'By the page guard, as it was held back without a reason') : nothing}
    ${failing ? property('At its end', inLocalTime(failing)) : nothing}`;
}

/**
 * The panel with the open alerts for which one pages; nothing if there are none.
 * @param {Alert} alert
 */
export function followersPanel(alert) {
  const followers = leads(alert) ? groupOf(alert)?.followers ?? [] : [];
  return followers.length ? html`<section class="panel pad" aria-labelledby="group-title">
    <h2 id="group-title">Probably the same fault <span class="small">${formatCount(followers.length)}</span></h2>
    <ul class="consequences">${followers.slice(0, SHOWN).map((each) => html`<li>${link(each)}</li>`)}
      ${followers.length > SHOWN ? html`<li class="small">and ${formatCount(followers.length - SHOWN)} more</li>` : nothing}</ul></section>` : nothing;
}
