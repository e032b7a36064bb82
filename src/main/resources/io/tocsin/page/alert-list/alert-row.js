/**
 * One row of the alert list, and the parts of it that the alert's own view shows too: buttons, escalation, flags.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { acknowledge, actionState, canAcknowledge, canResolve, dismissError, resolve, undo } from '../alert/alert-actions.js';
import { escalatesWhileFlapping, hasCause, isUnhandled, SEVERITIES, startedAt, isSilenced } from './alert-filter.js';
import { chipsOf, labelChip } from '../alert/alert-labels.js';
import { headline, rowText, subjectPart } from '../alert/alert-text.js';
import { capitalize, formatCountdown, formatDuration, formatNumber, formatTime, humanize, inLocalTime, pluralize } from '../format.js';
import { icon, toneClass } from '../icons.js';
import { live } from '../live-state.js';
import { linkTo } from '../router.js';
import { serverNow } from '../server-clock.js';
import { suppressionFlag, suppressionText } from '../silences/silence-actions.js';
import { sparkline } from '../charts/sparkline.js';
import { coverage } from '../alert/alert-group.js';
import { leaderOf } from './group-text.js';
import { titleLines } from './title-lines.js';

export { headline };

/**
 * The layouts of a row in alert-list.css: up to which window width, the pixels beside the text, the height of a row and of
 * one below its cause, and whether its parts have lines of their own.
 */
const LAYOUTS = [
  { upTo: 760, beside: 80, height: 150, nestedHeight: 92, narrow: true },
  { upTo: 900, beside: 104, height: 150, nestedHeight: 92, narrow: true },
  { upTo: 1120, beside: 656, height: 64, nestedHeight: 56, narrow: false },
  { upTo: Infinity, beside: 780, height: 64, nestedHeight: 56, narrow: false },
];
const MAX_WIDTH = 1280;
const INDENT = 28;
const FLAG_WIDTH = 80;
const LINE_HEIGHT = 21;
/** A longer title is cut short, so that one row cannot fill the screen. */
const MOST_LINES = 8;
/** The mean width of a character of the node, in the widest of the page's fonts. */
const NODE_CHARACTER = 8.4;
/** The line of chips: its height, the mean width of a character, and what a chip and the mark for further ones need beside. */
const CHIPS = { height: 30, character: 7.2, padding: 26, more: 34 };

/**
 * The size of a row in a window of some width.
 * @param {object} alert
 * @param {number} windowWidth
 * @param {{nested: boolean, fold: string, guess: string}} options whether it is below its cause; the text of the button for its
 *   consequences; the text about its likely cause and its group
 * @returns {{height: number, lines: number, guessLines: number, chips: string[][], moreChips: string[][]}} pixels, the lines of the
 *   message and of the guess, and the labels that fit and do not fit
 */
export function rowSize(alert, windowWidth, { nested, fold, guess }) {
  const layout = LAYOUTS.find(({ upTo }) => windowWidth <= upTo);
  const width = Math.min(document.documentElement.clientWidth, MAX_WIDTH) - layout.beside - (nested ? INDENT : 0);
  const flags = [alert.suppression && !nested, alert.stale, alert.degraded].filter(Boolean).length;
  const { narrow } = layout;
  const lines = linesOf(alert, narrow ? width : width - flags * FLAG_WIDTH);
  const place = placeOf(alert);
  const whereLines = place ? Math.ceil((place.length * NODE_CHARACTER) / width) : Number(alert.cluster !== 'default' || Boolean(details(alert)));
  const guessLines = guess ? Math.min(MOST_LINES, titleLines(guess, width)) : 0;
  const more = lines - 1 + guessLines + whereLines - 1 + (narrow && nested && flags ? 1 : 0);
  const all = nested ? [] : chipsOf(alert);
  const chipWidth = (length) => length * CHIPS.character + CHIPS.padding;
  let room = width - CHIPS.more - (fold && !narrow ? chipWidth(fold.length + 2) : 0);
  // a chip that is too long is cut short if it is the first
  const chips = all.filter(([name, value], i) => (room -= chipWidth(name.length + value.length + 1)) >= 0 || i === 0);
  const chipLines = narrow ? Boolean(fold) + Boolean(all.length) : Number(Boolean(fold || all.length));
  const least = nested ? layout.nestedHeight : layout.height;
  // severity and buttons need the least height, except in a narrow row, where they have lines of their own
  const height = Math.max(narrow ? 0 : least, least + more * LINE_HEIGHT + chipLines * CHIPS.height);
  return { height, lines, guessLines, chips, moreChips: all.slice(chips.length) };
}

/** The lines of a title are kept, as each change of one alert lays out all rows again. */
const counted = new WeakMap();

function linesOf(alert, room) {
  if (counted.get(alert)?.room !== room) {
    const { node, text } = titleOf(alert);
    counted.set(alert, { room, lines: Math.min(MOST_LINES, titleLines(node ? `${node}: ${text}` : text, room)) });
  }
  return counted.get(alert).lines;
}

/** The text of the button for the consequences of a problem; empty if it has none. */
export function foldText({ cause, consequences, matching }) {
  if (!consequences.length) return '';
  const worst = SEVERITIES.find((severity) => consequences.some((each) => each.severity === severity));
  const worse = SEVERITIES.indexOf(worst) < SEVERITIES.indexOf(cause.severity) && consequences.filter((each) => each.severity === worst).length;
  return [pluralize(consequences.length, consequences.every(isSilenced) || consequences.some(leaderOf) ? 'more alert' : 'consequence'), matching ? `${matching} matching` : worse && `${worse} ${worst}`].filter(Boolean).join(', ');
}

/**
 * The row.
 * @param {object} alert
 * @param {{check: any, nested: boolean, size: object, guess: string, fold: ?{text: string, open: boolean, toggle: () => void}}} options its
 *   check box; whether it is below its cause; its {@link rowSize}; the text about its group; the button for its consequences
 */
export function alertRow(alert, { check, nested, size, guess, fold }) {
  const age = formatDuration(serverNow() - Date.parse(startedAt(alert)));
  const { node, text } = titleOf(alert);
  const { lines, guessLines, chips, moreChips } = size;
  const place = placeOf(alert);
  return html`<article class="alert-row ${alertClasses(alert)} ${nested ? 'nested' : ''}">
    ${check}
    <div class="severity">${severityLabel(alert)}<span class="state">${alert.state}</span></div>
    <div class="summary">
      <div class="what"><a class="message lines-${lines}" dir="auto" title=${headline(alert)} href=${linkTo('alert', alert.id)}>${
  node ? html`<bdi>${node}</bdi>: ` : nothing}${text}</a>
        <span class="flags">${alertFlags(alert, !nested)}</span></div>
      ${guess ? html`<p class="guess lines-${guessLines}" dir="auto">${guess}</p>` : nothing}
      <div class="where">${place ? html`<bdi class="node">${place}</bdi>` : nothing}
        <span class="small">${cluster(alert)}<span class="details">${details(alert)}</span></span></div>
      ${actionError(alert)}
      ${fold || chips.length ? html`<div class="tags">
        ${fold ? html`<button class="unfold" data-act="unfold" aria-expanded=${fold.open} @click=${fold.toggle}>${fold.text}</button>` : nothing}
        ${chips.length ? html`<span class="chips">${chips.map(labelChip)}${moreChips.length
    ? html`<span class="small" title=${moreChips.map((each) => each.join('=')).join('\n')}>+${moreChips.length}</span>` : nothing}</span>` : nothing}</div>` : nothing}
    </div>
    ${sparkline(alert)}
    <div class="timing"><time datetime=${startedAt(alert)} title=${formatTime(startedAt(alert), serverNow())}>${age} ago</time>
      ${nextStep(nested && hasCause(alert) ? 'consequence' : escalationText(alert))}</div>
    ${actionButtons(alert)}
  </article>`;
}

/** What happens next to an alert. Of "silenced by ann until 07:00", the name is cut short if there is no room, and never the time. */
function nextStep(text) {
  const at = text.lastIndexOf(' until ');
  return at < 0 ? html`<span class="small" title=${text}>${text}</span>`
    : html`<span class="small with-end" title=${text}><span>${text.slice(0, at)}</span> <span class="end">${text.slice(at + 1)}</span></span>`;
}

/** The CSS classes of an alert. Only one that needs work has the colour of its severity. */
export function alertClasses(alert) {
  return `${toneClass(alert.severity)} is-${alert.state} ${isUnhandled(alert) ? 'unhandled' : 'handled'}`;
}

/** The severity, with the icon of the state if the alert is not firing. */
export function severityLabel(alert, size = '') {
  return html`<span class="icon-label ${size} ${toneClass(alert.severity)}">${
    icon(alert.state === 'firing' ? alert.severity : alert.state)}<span>${capitalize(alert.severity)}</span></span>`;
}

/** What the alert said when it fired; null if it says the same now. */
export function messageWhenFired(alert) {
  return alert.fired_message && alert.fired_message !== alert.message ? inLocalTime(alert.fired_message) : null;
}

/** The title, as a phone shows it: `node` stands before the text, unless the text names it. */
function titleOf(alert) {
  const { text, nodeEnd } = rowText(alert);
  return { node: nodeEnd ? null : alert.node, text };
}

/** The cluster of an alert without a node, unless that is the default one. */
function placeOf(alert) {
  return alert.node || alert.cluster === 'default' ? null : alert.cluster;
}

/** What follows the node: its cluster, unless that is the default one. */
function cluster(alert) {
  if (alert.cluster === 'default') return nothing;
  return html`<bdi class="cluster">${alert.node ? alert.cluster : 'cluster-wide'}</bdi>`;
}

/** Type, the part of the node, limit and first value; nothing that the message says already. */
function details(alert) {
  const { text } = rowText(alert);
  const then = typeof alert.fired_value === 'number' && alert.fired_value !== alert.value && `${formatNumber(alert.fired_value)} when it fired`;
  const part = subjectPart(alert);
  return [!text.includes(alert.alert_type) && humanize(alert.alert_type), !text.includes(part) && part, limitText(alert), then].filter(Boolean).join(' · ');
}

/** The limit: "max 95", "min 60"; null if there is none. */
export function limitText(alert) {
  if (typeof alert.limit !== 'number') return null;
  return `${alert.limit_type === 'min' ? 'min' : 'max'} ${formatNumber(alert.limit)}`;
}

/** Flags for an alert that receivers are not notified of, without fresh readings, or not stored yet. */
export function alertFlags(alert, withSuppression = true) {
  return html`${withSuppression && alert.suppression && alert.state !== 'resolved' ? html`<span class="flag" title=${suppressionText(alert)}>${suppressionFlag(alert)}</span>` : nothing}
    ${alert.stale ? html`<span class="flag" title="No fresh readings">stale</span>` : nothing}
    ${alert.degraded ? html`<span class="flag" title="The store was unavailable; the history may be incomplete">degraded</span>` : nothing}`;
}

/** The escalation level and the next escalation, or who acknowledged the alert. */
export function escalationText(alert) {
  if (alert.state === 'pending') return 'not notified yet';
  if (alert.state === 'resolved') return `resolved ${formatTime(alert.resolved_at, serverNow())}`;
  if (alert.state === 'acknowledged') {
    const left = alert.ack_expires_at ? `, ${formatDuration(Date.parse(alert.ack_expires_at) - serverNow())} left` : '';
    return `by ${alert.acknowledged_by ?? 'unknown'}${left}`;
  }
  if (alert.suppression && !escalatesWhileFlapping(alert)) return suppressionText(alert);
  if (leaderOf(alert) && !alert.next_escalation_at) return live.alerts.has(leaderOf(alert)) ? 'escalates with its group' : 'pages if it lasts';
  const people = [...new Set(alert.incident?.team_acks?.map((ack) => ack.acknowledged_by))].join(', ');
  if (!people) return levelText(alert);
  return alert.incident.escalation_paused ? `paused, acknowledged by ${people}` : `${levelText(alert)}; acknowledged in part by ${people}`;
}

function levelText(alert) {
  const level = alert.escalation_level;
  // a step that is overdue has no time: it waits for the next bad reading
  if (!alert.next_escalation_at && alert.suppression) return level ? `level ${level}, flapping` : suppressionText(alert);
  if (!alert.next_escalation_at) return level ? `level ${level} (highest)` : 'no escalation';
  const left = Date.parse(alert.next_escalation_at) - serverNow();
  const when = left <= 0 ? 'now' : `in ${formatCountdown(left)}`;
  return level ? `level ${level}, next ${when}` : `escalates ${when}`;
}

/** The buttons to acknowledge and resolve an alert, with any others between them, or the progress of the last action. */
export function actionButtons(alert, primary = false, others = nothing) {
  const state = actionState(alert);
  if (state.sendAt) {
    return html`<div class="actions" role="status">
      <span class="muted">Acknowledging in
        <span aria-live="off">${Math.max(1, Math.ceil((state.sendAt - Date.now()) / 1000))}</span> s</span>
      <button class="button primary" data-act="undo" data-expires @click=${() => undo(alert.id)}>Undo</button></div>`;
  }
  if (state.sending) return html`<div class="actions" role="status"><span class="muted">Sending…</span></div>`;
  return html`<div class="actions">
    ${canAcknowledge(alert) ? ackButton(alert, primary) : nothing}
    ${others}
    ${canResolve(alert)
    ? html`<button class="button ${primary ? '' : 'text'}" data-act="resolve" aria-label="Resolve: ${headline(alert)}"
        @click=${() => resolve(alert)}>Resolve</button>` : nothing}</div>`;
}

function ackButton(alert, primary) {
  const covers = coverage(alert);
  const label = covers ? `Acknowledge ${covers.count}: ${headline(alert)}. ${covers.text}` : `Acknowledge: ${headline(alert)}`;
  return html`<button class="button ${primary ? 'primary' : ''} ${covers ? 'of-group' : ''}" data-act="ack" aria-label=${label} title=${covers?.text ?? nothing}
    @click=${() => acknowledge(alert)}>Acknowledge${covers ? html` <span>${covers.count}</span>` : nothing}</button>`;
}

/** Why the last action on an alert failed. */
export function actionError(alert) {
  const { error } = actionState(alert);
  if (!error) return nothing;
  return html`<div class="error" role="alert"><span>${capitalize(inLocalTime(error))}</span>
    <button class="button text" aria-label="Dismiss this message" @click=${() => dismissError(alert.id)}>Dismiss</button></div>`;
}
