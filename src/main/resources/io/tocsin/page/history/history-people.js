/**
 * The part "Who was woken" of the history: the load of each person, each time that somebody was paged, and all messages.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { formatCount, formatNumber, inLocalTime } from '../format.js';
import { byDay, countCell, csvLink, formatDayAndTime, formatMinute, panel, periodPath } from './history-parts.js';
import { linkTo, route } from '../router.js';
import { selectField } from '../ui.js';

const WHEN = [['', 'At any time'], ['night', 'At night'], ['weekend', 'At the weekend']];

const methodName = (method) => (method === 'sms' ? 'SMS' : method);

/** The panels. */
export function people(report) {
  const partly = report.recorded_since && Date.parse(report.recorded_since) > Date.parse(report.since);
  return html`${panel('people', 'People', html`
      ${partly ? html`<p class="small note">Messages and hours on call are recorded since ${formatDayAndTime(report.recorded_since)}.</p>` : nothing}
      ${load(report.people)}`, csvLink(periodPath('report', { csv: 'people' }), 'the people'))}
    <div class="columns wide-first">${interruptions(report)}${panel('sent', 'Messages sent', receivers(report.receivers))}</div>`;
}

function load(all) {
  if (!all.length) return html`<p class="muted">No page and no shift is recorded for this period.</p>`;
  return html`<div class="scroll" tabindex="0" role="group" aria-labelledby="people-title"><table class="responsive load">
    <thead><tr><th>Person</th><th class="right">On call</th><th class="right">Times paged</th><th class="right">At night</th><th class="right">At the weekend</th><th>Messages</th></tr></thead>
    <tbody>${all.map((person) => html`<tr><td class="title"><b>${person.name}</b>${person.is_person ? nothing : html` <span class="small">service</span>`}</td>
      ${countCell(person.hours_on_call, 'on call', person.is_person ? `${formatNumber(person.hours_on_call)} h` : '–')}
      ${countCell(person.interruptions, 'times paged')}${countCell(person.at_night, 'at night')}${countCell(person.at_weekend, 'at the weekend')}
      <td class=${person.messages ? '' : 'muted'} data-label="messages">${Object.entries(person.by_method).map(([method, count]) => `${formatCount(count)} × ${methodName(method)}`).join(', ') || 'none'}</td></tr>`)}</tbody></table></div>
    <p class="small legend">Pages within 30 minutes count as one time. Night is 22:00 to 07:00, and the weekend Saturday and Sunday, by each person's own clock.</p>`;
}

function interruptions(report) {
  const who = route.query.get('person') ?? '';
  const when = route.query.get('when') ?? '';
  const names = report.people.filter((person) => person.interruptions || person.name === who).map(({ name }) => [name, name]);
  const shown = report.interruptions.filter((one) => (!who || one.name === who) && (!when || one[when]));
  const cut = report.totals.interruptions > report.interruptions.length;
  return panel('pages', 'Pages', html`
    ${cut ? html`<p class="small note">This list has only the latest ${report.interruptions.length} of ${formatCount(report.totals.interruptions)}. The CSV has all messages.</p>` : nothing}
    ${shown.length ? byDay(shown, (one) => one.at, row) : html`<p class="muted">No such page is recorded for this period. Messages to a channel or webhook that belongs to no person do not count.</p>`}`,
  html`${selectField('person', 'Who', [['', 'Everybody'], ...names], who)}${selectField('when', 'When', WHEN, when)}
    ${csvLink(periodPath('report', { csv: 'messages' }), 'the messages to people')}`);
}

function row(one) {
  const own = one.local_time.slice(11, 16);
  const pages = one.pages.map((page) => `${methodName(page.method)} ${formatMinute(page.at)}${page.outcome === 'missed' ? ' (not taken)' : ''}`);
  const [first] = one.alerts;
  return html`<li><time datetime=${one.at}>${formatMinute(one.at)}</time>
    <div><b>${one.name}</b>${one.night ? html`<span class="mark night">Night</span>` : nothing}${one.weekend ? html`<span class="mark weekend">Weekend</span>` : nothing}
      ${own === formatMinute(one.at) ? nothing : html` <span class="small">${own} their time</span>`}
      <div>${first ? html`<a href=${linkTo('alert', first.id)}>${inLocalTime(first.title, Date.parse(one.at))}</a>` : nothing}
        ${one.alert_count > 1 ? html`<span class="small">and ${formatCount(one.alert_count - 1)} more</span>` : nothing}</div>
      <p class="small">${pages.join(' · ')}${one.page_count > pages.length ? ` and ${one.page_count - pages.length} more` : ''}</p></div></li>`;
}

function receivers(all) {
  if (!all.length) return html`<p class="muted">No message is recorded for this period.</p>`;
  return html`<table class="sent"><thead><tr><th>Receiver</th><th class="right">Messages</th></tr></thead>
    <tbody>${all.map((one) => html`<tr><td>${one.receiver}</td><td class="right">${formatCount(one.messages)}
      ${one.failed ? html`<span class="tone-crit">(${formatCount(one.failed)} did not arrive)</span>` : nothing}</td></tr>`)}</tbody></table>`;
}
