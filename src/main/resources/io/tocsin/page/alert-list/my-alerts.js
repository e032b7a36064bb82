/**
 * Who is on call now, and which of the open alerts are the user's.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { session } from '../api.js';
import { formatTime } from '../format.js';
import { live } from '../live-state.js';
import { cachedGet } from '../query-cache.js';
import { updateQuery } from '../router.js';
import { serverNow } from '../server-clock.js';
import { savedName, userName } from '../user-name.js';

const ON_CALL_MS = 30_000;
const RECIPIENTS_MS = 15_000;
/** After a change of the alerts, the recipients are fetched again at most this often. */
const CHANGED_MS = 2_000;
const MAX_ROTAS = 6;

/** The version of the alerts for which the recipients were last asked for. */
let asked = { version: -1, at: 0 };

/** The response with the rotas and people. */
export function onCall() {
  return cachedGet('/api/v1/oncall', ON_CALL_MS);
}

function myName() {
  return session?.user ?? savedName();
}

function isMe(name) {
  return Boolean(name) && name.toLowerCase() === myName().toLowerCase();
}

/** The line with the person of each rota, the user's own rotas first; nothing without rotas. */
export function onCallNow() {
  const rotas = [...onCall().data?.rotas ?? []].sort((a, b) => isMe(b.now.person) - isMe(a.now.person));
  if (!rotas.length) return nothing;
  return html`<div class="on-call-now"><a href="#/oncall">On call</a>
    ${rotas.slice(0, MAX_ROTAS).map(({ name, now }) => html`<span title=${now.ends_at ? `until ${formatTime(now.ends_at, serverNow())}` : nothing}>${name === 'oncall' ? '' : `${name}:`}
      <b class=${now.person ? '' : 'tone-crit'}>${now.person ?? 'no one'}${isMe(now.person) ? ' (you)' : ''}</b></span>`)}
    ${rotas.length > MAX_ROTAS ? html`<a href="#/oncall">${rotas.length - MAX_ROTAS} more</a>` : nothing}</div>`;
}

/** The switch for the user's own problems; nothing if no people are configured. */
export function mineButton({ mine }) {
  if (!mine && !onCall().data?.people.length) return nothing;
  const click = async () => updateQuery({ mine: !mine && await userName() ? '1' : '' });
  return html`<button class="button mine" aria-pressed=${mine} @click=${click}
    title="Problems that have reached you, reach you next, or that you have acknowledged">Mine</button>`;
}

/**
 * The alerts that the user has acknowledged, or that have reached or next reach the user: by name, by a contact method, or by
 * a rota in which the user is on call now. An alert whose recipients are unknown counts too, so that none is hidden by mistake.
 * @returns {{includes: (alert: object) => boolean, version: string}} the version changes whenever the answers may
 */
export function myAlerts() {
  if (asked.version !== live.version && Date.now() - asked.at > CHANGED_MS) asked = { version: live.version, at: Date.now() };
  const recipients = cachedGet('/api/v1/recipients', Math.min(RECIPIENTS_MS, Date.now() - asked.at));
  const duty = onCall();
  const version = `${myName()} ${recipients.fetchedAt} ${duty.fetchedAt}`;
  if (!recipients.data || recipients.error || !duty.data || !myName()) return { version, includes: () => true };
  const { rotas, people } = duty.data;
  const mine = new Set([
    ...people.filter(({ name }) => isMe(name)).flatMap(({ receivers }) => receivers.map(({ receiver }) => receiver)),
    ...rotas.filter(({ now }) => isMe(now.person)).map(({ name }) => name),
    ...rotas.filter(({ next }) => isMe(next?.person)).map(({ name }) => `${name}/next`),
  ]);
  let byId = null;
  const includes = (alert) => {
    byId ??= new Map(recipients.data.alerts.map(({ id, to }) => [id, to]));
    return [alert, ...alert.incident?.team_acks ?? []].some((ack) => isMe(ack.acknowledged_by))
      || (byId.get(alert.id)?.some((name) => mine.has(name) || isMe(name)) ?? true);
  };
  return { version, includes };
}
