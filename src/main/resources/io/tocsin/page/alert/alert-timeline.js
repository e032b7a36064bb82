/**
 * The timeline of an alert: every change of its state, the notifications that each led to, and what comes next; and
 * its summary, who knows of the alert.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { escalatesWhileFlapping, hasCause } from '../alert-list/alert-filter.js';
import { formatCountdown, formatDuration, formatTime, inLocalTime, pluralize } from '../format.js';
import { icon, toneClass } from '../icons.js';
import { linkTo } from '../router.js';
import { serverNow } from '../server-clock.js';
import { suppressionText } from '../silences/silence-actions.js';

const TITLES = {
  pending: 'Pending',
  fired: 'Fired',
  raised: 'Severity raised',
  fell: 'Severity lowered',
  escalated: 'Escalated',
  acknowledged: 'Acknowledged',
  ack_expired: 'Acknowledgement expired',
  routed: 'Receivers changed',
  stale: 'Readings stopped',
  fresh: 'Readings resumed',
  resolved: 'Resolved',
  lapsed: 'Cleared before it fired',
};

/** The icons of changes that have none of their own; null stands for that of the severity. */
const ICONS = {
  fired: null, raised: null, fell: null, ack_expired: 'pending', routed: 'sent', stale: 'unknown', fresh: 'healthy', lapsed: 'resolved',
};

/** Changes of acknowledgements that have no kind of their own, by how their details begin. */
const ACK_TITLES = [
  [/^acknowledged only for /, 'Acknowledged for a team'],
  [/^acknowledgement changed by /, 'Duration changed'],
  [/^acknowledgement (of .+ )?withdrawn by /, 'Acknowledgement withdrawn'],
  [/^acknowledgement by .+ expired/, 'Acknowledgement expired'],
  [/^escalation paused/, 'Escalation paused'],
  [/^escalation resumed/, 'Escalation resumed'],
];

const CAUSES = {
  reading: 'New reading', expiry: 'Reading expired', deadline: 'Timer elapsed', restore: 'Restored after a restart',
  rules: 'Rules changed', command: 'User action',
};

const DELIVERY_STATES = { sent: 'delivered', failed: 'failed', pending: 'pending', skipped: 'skipped' };

/**
 * The timeline.
 * @param {object} alert
 * @param {{transitions: object[], notifications: object[]}} history
 */
export function timeline(alert, { transitions, notifications }) {
  const steps = transitions.map((change, i) => {
    const sincePrevious = i ? Date.parse(change.at) - Date.parse(transitions[i - 1].at) : 0;
    return step(alert, change, sincePrevious, notifications.filter((each) => each.revision === change.revision));
  });
  // the latest first, so that the places of the earlier ones stay as they are
  for (const change of changesBefore(alert).reverse()) {
    const next = transitions.findIndex(({ at }) => Date.parse(at) >= Date.parse(change.at));
    steps.splice(next < 0 ? transitions.length : next, 0, changeOfNode(change));
  }
  return html`<ol class="timeline">${steps}${nextStep(alert)}</ol>`;
}

/**
 * What was done to the nodes of an alert before it fired, the oldest first. Another system can put anything into a context.
 * @param {{context?: ?{changes_before?: any}}} alert
 * @returns {{alert_id: string, at: string, message: string}[]}
 */
export function changesBefore({ context }) {
  return Array.isArray(context?.changes_before)
    ? context.changes_before.filter((each) => typeof each?.message === 'string' && !Number.isNaN(Date.parse(each.at))) : [];
}

function changeOfNode({ alert_id: id, at, message }) {
  return html`<li class="step ${toneClass('info')}"><span class="step-icon">${icon('info')}</span>
    <div class="step-head"><span><b>Change</b></span><time datetime=${at}>${formatTime(at, serverNow())}</time></div>
    <p><a href=${linkTo('alert', id)}><bdi>${message}</bdi></a></p></li>`;
}

/** Who has acknowledged the alert, each receiver with what it was told first or why it was not, and who is next. */
export function whoKnows(alert, notifications) {
  const receivers = new Map();
  for (const each of notifications) {
    const before = receivers.get(each.receiver);
    // an alert of a group may first have waited for its cause, which is no longer the reason
    const outdated = before?.state === 'skipped' && alert.incident?.led_by;
    if (!before || outdated || (shownState(before) !== 'sent' && each.state !== 'skipped')) receivers.set(each.receiver, each);
  }
  const line = (word, text) => html`<li class=${toneClass(word)}>${icon(word)}<span>${text}</span></li>`;
  const time = (at) => html` <span class="small">${formatTime(at, serverNow())}</span>`;
  const suppressed = alert.state !== 'resolved' && suppressionText(alert);
  const further = escalatesWhileFlapping(alert) ? 'Only its escalation is notified' : 'No further notifications';
  const heldBack = receivers.size ? further : 'Not notified';
  const next = nextText(alert);
  return html`<ul class="deliveries who-knows">
    ${alert.state === 'firing' && reachesNobody([...receivers.values()]) ? line('failed', html`<b>It has reached nobody so far</b>`) : nothing}
    ${[alert, ...alert.incident?.team_acks ?? []].filter((ack) => ack.acknowledged_by).map((ack) => line('acknowledged', html`<b>${
    ack.acknowledged_by}</b> has acknowledged it${forTeam(ack)}${time(ack.acknowledged_at)}
      ${ack.ack_message ? html`<br>${ack.ack_message}` : nothing}`))}
    ${[...receivers.values()].map((each) => (shownState(each) === 'sent'
    ? line('sent', html`<b>${each.receiver}</b> was notified${time(each.attempts.at(-1)?.at ?? each.created_at)}`) : delivery(each)))}
    ${suppressed ? line('skipped', html`${heldBack}: ${hasCause(alert) ? html`<a href=${linkTo('alert', alert.suppression.id)}>${suppressed}</a>` : suppressed}`)
    : receivers.size ? nothing : line('skipped', 'No receiver was notified')}
    ${next ? line('pending', next) : nothing}</ul>`;
}

/** Whether a delivery has failed and none has succeeded. The log is nobody. */
function reachesNobody(notifications) {
  const tried = notifications.filter(({ receiver, state, attempts }) => receiver !== 'log' && state !== 'skipped' && attempts.length);
  return tried.length > 0 && tried.every((each) => shownState(each) !== 'sent');
}

function forTeam({ acknowledged_for: names, ack_expires_at: end }) {
  return names ? ` for ${names.join(', ')}${end ? ` (until ${formatTime(end, serverNow())})` : ''}` : '';
}

function step(alert, change, sincePrevious, notifications) {
  const word = ICONS[change.kind] === null ? alert.severity : ICONS[change.kind] ?? change.kind;
  const { title, who, details } = changeWords(change);
  return html`<li class="step ${toneClass(word)}">
    <span class="step-icon">${icon(word)}</span>
    <div class="step-head"><span><b>${title}</b>${who}</span>
      <time datetime=${change.at} title=${CAUSES[change.cause] ?? ''}>${formatTime(change.at, serverNow())}</time>
      ${sincePrevious >= 1000 ? html`<span class="small">+${formatDuration(sincePrevious)}</span>` : nothing}</div>
    ${details ? html`<p>${inLocalTime(details)}</p>` : nothing}
    ${notifications.length ? html`<ul class="deliveries">${notifications.map(delivery)}</ul>` : nothing}
  </li>`;
}

/** A change in words: its title, by and to whom, and its details if it has any. */
export function changeWords(change) {
  // the names that follow the count are full of labels, and the view lists these alerts anyway
  const grown = change.kind === 'routed' && /^now the cause of [\d,]+ alerts?/.exec(change.detail ?? '')?.[0];
  if (grown) return { title: 'More consequences', who: '', details: grown };
  const reminder = change.kind === 'routed' && change.to?.length > 0;
  return {
    title: isRecovery(change) ? 'Recovery' : reminder ? 'Reminder' : ackTitle(change) ?? suppressionTitle(change) ?? TITLES[change.kind] ?? change.kind,
    who: `${change.by ? ` by ${change.by}` : ''}${change.to?.length ? ` to ${change.to.join(', ')}` : ''}`,
    details: reminder ? null : withoutName(change),
  };
}

function ackTitle({ kind, detail }) {
  return kind === 'routed' || kind === 'ack_expired' ? ACK_TITLES.find(([start]) => start.test(detail ?? ''))?.[1] : null;
}

/** The beginning and the end of a suppression are stored as changes of receivers, and only their details tell them from others. */
function suppressionTitle({ kind, detail }) {
  if (kind !== 'routed') return null;
  if (detail?.endsWith('the alert still stands')) return 'No longer suppressed';
  return /^(silenced by|consequence of) /.test(detail ?? '') ? 'Suppressed' : null;
}

/** Whether a change tells of a recovery action: such a change of receivers is caused by the action or a person. */
export function isRecovery({ kind, by }) {
  return kind === 'routed' && Boolean(by);
}

/** The details without the user's name in front, which the title has. */
function withoutName({ detail, by }) {
  return by && detail?.startsWith(by) ? detail.slice(by.length).replace(/^: /, '') : detail;
}

/** A notification that is stored as sent has a detail only if it was given up after a gateway had reported failures. */
function shownState(notification) {
  return notification.state === 'sent' && notification.state_detail ? 'failed' : notification.state;
}

function delivery(notification) {
  const { attempts } = notification;
  const state = shownState(notification);
  const last = attempts.at(-1);
  const took = last ? Date.parse(last.at) + last.took_ms - Date.parse(notification.created_at) : 0;
  const reason = notification.state_detail ?? (state === 'sent' ? null : last?.detail);
  const retryIn = state === 'pending' && attempts.length && notification.next_attempt_at
    ? Date.parse(notification.next_attempt_at) - serverNow() : null;
  const later = state === 'pending' && !attempts.length && Date.parse(notification.next_attempt_at) > serverNow();
  return html`<li class="${toneClass(state)}">${icon(state)}<span><b>${notification.receiver}</b> ${DELIVERY_STATES[state] ?? state}${
    state === 'sent' ? html` <span class="small">in ${took < 1000 ? `${Math.max(0, took)} ms` : formatDuration(took)}</span>` : nothing}${
    later ? html` <span class="small">until ${formatTime(notification.next_attempt_at, serverNow())}</span>` : nothing}${
    attempts.length > 1 ? html` <span class="small">after ${pluralize(attempts.length, 'attempt')}</span>` : nothing}${
    reason ? html`<br><span class="small">${inLocalTime(reason)}</span>` : nothing}${
    retryIn === null ? nothing : html`<br><span class="small">next attempt ${retryIn > 0 ? `in ${formatCountdown(retryIn)}` : 'now'}</span>`}</span></li>`;
}

/** The change that comes next if no one acts. */
function nextStep(alert) {
  const text = nextText(alert);
  return text ? html`<li class="step next"><span class="step-icon">${icon('pending')}</span><div class="step-head">${text}</div></li>` : nothing;
}

function nextText(alert) {
  if (alert.state === 'pending') return 'Fires if the condition persists';
  if (alert.state === 'acknowledged') {
    return alert.ack_expires_at
      ? `Acknowledgement expires in ${formatDuration(Date.parse(alert.ack_expires_at) - serverNow())}`
      : `Escalation stopped; ${alert.alert_type === 'manual_page' ? 'stays open until somebody resolves it' : 'resolves when readings recover'}`;
  }
  if (alert.state === 'firing' && alert.incident?.escalation_paused) return 'Escalation paused, as all paged teams have acknowledged';
  if (alert.state === 'firing' && alert.next_escalation_at) {
    const left = Date.parse(alert.next_escalation_at) - serverNow();
    const level = `level ${alert.escalation_level + 1}`;
    return left > 0 ? `Escalates to ${level} in ${formatCountdown(left)} unless acknowledged` : `Escalating to ${level}`;
  }
  return null;
}
