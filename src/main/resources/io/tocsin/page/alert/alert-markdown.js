/**
 * The timeline of an alert as Markdown for a post-mortem, and the button that copies it.
 * @module
 */
import { html } from '../lib/lit-html.js';
import { startedAt } from '../alert-list/alert-filter.js';
import { chipsOf } from './alert-labels.js';
import { headline } from './alert-text.js';
import { changesBefore, changeWords } from './alert-timeline.js';
import { formatDuration, inLocalTime } from '../format.js';
import { requestRender } from '../render.js';
import { showDialog } from '../ui.js';

const SHOW_COPIED_MS = 3_000;
/** Swedish writes dates and times as ISO 8601 does. */
const timeFormat = new Intl.DateTimeFormat('sv-SE', { dateStyle: 'short', timeStyle: 'medium' });

let copied = { id: null, until: 0 };

/** A text that stays text in Markdown. An underscore within a word has no meaning there. */
function plain(text) {
  return String(text).replace(/[\\`*[\]<>|~&$]|(?<![\p{L}\d])_|_(?![\p{L}\d])/gu, '\\$&')
    .replace(/^([ \t]*)([#+=-])/gm, '$1\\$2').replace(/^([ \t]*\d+)([.)])/gm, '$1\\$2');
}

function line(text) {
  return plain(String(text).replace(/\s+/g, ' '));
}

/**
 * The alert, and its changes, notifications and notes in the order of time.
 * @param {object} alert
 * @param {{transitions: object[], notifications: object[]}} history
 * @param {{notes: object[], verdict: ?string}} written
 * @param {{listed: object[], more: number, complete: boolean}} consequences
 */
export function timelineMarkdown(alert, { transitions, notifications }, { notes, verdict }, consequences) {
  const time = (at) => timeFormat.format(new Date(at));
  const facts = [
    ['Alert', `${alert.alert_type}, ${alert.severity}, ${alert.id}`],
    ['Node', alert.node],
    ['Labels', chipsOf(alert).map((each) => each.join('=')).join(', ')],
    ['Began', time(startedAt(alert))],
    ['Ended', alert.resolved_at ? `${time(alert.resolved_at)}, after ${formatDuration(Date.parse(alert.resolved_at) - Date.parse(startedAt(alert)))}` : 'not yet'],
    ['Verdict', verdict],
    ['Consequences', consequences.complete ? consequences.more && `${consequences.more} more are not listed` : 'those that have ended are missing'],
    ['Time zone', timeFormat.resolvedOptions().timeZone],
  ].filter(([, value]) => value);
  const events = [
    ...changesBefore(alert).map(({ at, message }) => [at, `**Change**: ${line(message)}`]),
    ...transitions.map((change) => {
      const { title, who, details } = changeWords(change);
      return [change.at, `**${line(title)}**${line(who)}${details ? `: ${line(inLocalTime(details, Date.parse(change.at)))}` : ''}`];
    }),
    ...notifications.filter(({ state }) => state === 'sent' || state === 'failed').map(({ receiver, state, change, attempts, created_at: created }) => [
      attempts.at(-1)?.at ?? created, `${state === 'sent' ? 'Notified' : '**Failed** to notify'} ${line(receiver)} (${line(change)})`]),
    ...consequences.listed.map(({ text, node, from, until }) => [from,
      `Consequence${node ? ` on ${line(node)}` : ''}: ${line(text)}${until ? ` (ended ${time(until)})` : ''}`]),
    ...notes.map((note) => [note.created_at, `**${note.message ? 'Note' : 'Verdict'}** by ${line(note.created_by)}${note.verdict ? `, marked as ${line(note.verdict)}` : ''}${
      note.message ? `\n${plain(note.message).replace(/^/gm, '  > ').replace(/\n/g, '  \n')}` : ''}`]),
  ].sort(([a], [b]) => Date.parse(a) - Date.parse(b));
  return [`## ${line(headline({ ...alert, message: alert.fired_message ?? alert.message }))}`, '',
    ...facts.map(([name, value]) => `- **${name}:** ${line(value)}`), '', '### Timeline', '',
    ...events.map(([at, what]) => `- ${time(at)} ${what}`), ''].join('\n');
}

/** The button, with the arguments of {@link timelineMarkdown}; it waits for the response with the notes, so that none is left out. */
export function copyButton(alert, history, notes, consequences) {
  const copy = async () => {
    const markdown = timelineMarkdown(alert, history, notes.data, consequences);
    try {
      await navigator.clipboard.writeText(markdown);
      copied = { id: alert.id, until: Date.now() + SHOW_COPIED_MS };
      requestRender();
    } catch {
      // browsers offer the clipboard only over HTTPS and on localhost
      showDialog('Timeline as Markdown', html`<p>The browser does not let this page copy. The text is selected, so copy it from here.</p>
        <textarea readonly autofocus rows="12" aria-label="Markdown" .value=${markdown} @focus=${({ target }) => target.select()}></textarea>
        <div class="buttons"><button class="button primary">Close</button></div>`);
    }
  };
  return html`<span class="small push" role="status">${copied.id === alert.id && copied.until > Date.now() ? 'Copied' : ''}</span>
    <button class="button" data-act="copy" ?disabled=${!notes.data} @click=${copy}>Copy as Markdown</button>`;
}
