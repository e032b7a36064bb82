/**
 * The panel that says who would be woken by a critical alert now, through which receivers, and when a page last reached them.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { onCall } from '../alert-list/my-alerts.js';
import { capitalize, inLocalTime, pluralize } from '../format.js';
import { icon } from '../icons.js';
import { connectionStatus } from '../layout.js';
import { linkTo } from '../router.js';
import { ago, panel } from './overview-parts.js';

/**
 * @typedef {import('./routes-in-use.js').Receiver} Receiver
 * @typedef {import('./routes-in-use.js').Recipient} Recipient
 * @typedef {import('./routes-in-use.js').Route} Route
 * @typedef {{name: string, reached_at?: ?string, unanswered_test_at?: ?string}} Person
 * @typedef {{word: string, text: string}} Status When a page last reached somebody, or why none would. The word names an icon.
 */

/**
 * The panel.
 * @param {import('./routes-in-use.js').Routes} routes
 * @param {boolean} current whether the page is up to date
 */
export function wokenPanel({ routes, receivers, loading, error, skipped, unasked, notes }, current) {
  const frame = (/** @type {unknown} */ content) => panel('woken', 'Who would be woken', html`<a class="to-view" href="#/routes">Routes</a>`, content);
  if (!connectionStatus().ok) return frame(html`<p>This is unknown without a connection. If Tocsin is down, it wakes nobody.</p>`);
  const entries = merged(routes);
  /** @type {Map<string, Person>} */
  const people = new Map(onCall().data?.people.map((/** @type {Person} */ one) => [one.name, one]));
  const statusOf = (/** @type {Recipient} */ { name, is_person: isPerson, ways, unreached }) => {
    if (unreached) return { word: 'unhealthy', text: capitalize(unreached) };
    const { word, text } = lastReached(ways.flatMap((way) => receivers.get(way.name) ?? []), isPerson ? people.get(name) : undefined);
    return { word: word === 'healthy' && !current ? 'unknown' : word, text };
  };
  const remarks = [
    loading && 'Loading…',
    error && `This is unknown: ${error.message}.`,
    skipped && `${pluralize(skipped, 'other combination of labels was', 'other combinations of labels were')} not tested.`,
    unasked.length && `Some rows route by ${new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(unasked)}, and may send an alert elsewhere.`,
    ...notes,
  ];
  return frame(html`
    ${entries.map(({ sets, route }) => html`<div class="woken-route">${routeTitle(sets, entries.length > 1)}
      ${routeLines(route, statusOf)}</div>`)}
    ${remarks.filter(Boolean).map((remark) => html`<p class="small">${remark}</p>`)}`);
}

/**
 * Joins the sets of labels that have the same route. If no other route has the labels that they share, only those are named, as env=test
 * for "team=db env=test" and "team=web env=test".
 * @param {Route[]} tested
 */
function merged(tested) {
  const texts = tested.map(({ first, next, suppressed }) => JSON.stringify([first, next, suppressed]));
  return [...new Set(texts)].map((text) => {
    const sets = tested.filter((_, i) => texts[i] === text).map(({ words }) => words);
    const shared = sets[0].filter((word) => sets.every((words) => words.includes(word)));
    const isTelling = sets.some((words) => words.length === shared.length)
      || !tested.some(({ words }, i) => texts[i] !== text && shared.every((word) => words.includes(word))) && shared.length > 0;
    return { route: tested[texts.indexOf(text)], sets: isTelling ? [shared] : sets };
  }).sort((a, b) => Number(!a.sets[0].length) - Number(!b.sets[0].length));
}

/**
 * @param {string[][]} sets
 * @param {boolean} several whether there are other routes
 */
function routeTitle(sets, several) {
  const link = linkTo('routes', '', { labels: sets[0].join(' ') });
  const labels = sets.map((words) => words.join(' ')).join(', or ');
  return html`<h3><a href=${link}>${labels ? html`<bdi>${labels}</bdi>` : several ? 'Other critical alerts' : 'For a critical alert now'}</a></h3>`;
}

/**
 * Beside people, a chat or another receiver that works is only named.
 * @param {Route} route
 * @param {(recipient: Recipient) => Status} statusOf
 */
function routeLines(route, statusOf) {
  const { suppressed } = route;
  // who is notified when a silence has ended is not woken now
  const [first, next] = suppressed ? [[], []] : [route.first, route.next];
  const warning = suppressed ? `Nobody. It is ${inLocalTime(suppressed)}.` : route.wakes_nobody && `Nobody. It ${route.fault}.`;
  const people = first.filter((one) => one.is_person);
  const aside = first.filter((one) => people.length && !one.is_person && statusOf(one).word !== 'unhealthy');
  const names = (/** @type {Recipient[]} */ some) => some.map(({ name }) => name).join(', ');
  const rest = [aside.length && `Also ${names(aside)}.`, next.length && `After ${next[0].after}: ${names(next)}.`].filter(Boolean).join(' ');
  return html`<ul>${warning ? html`<li class="woken-line tone-warn">${icon('warning')}<span>${warning}</span></li>` : nothing}
      ${[...new Set([...people, ...first])].filter((one) => !aside.includes(one)).map((one) => recipientLine(one, statusOf(one)))}</ul>
    ${rest ? html`<p class="small then">${rest}</p>` : nothing}`;
}

/**
 * @param {Recipient} recipient
 * @param {Status} status
 */
function recipientLine({ name, ways, after }, { word, text }) {
  const own = ways.filter((way) => way.name !== name).map((way) => ({ ...way, name: way.name.startsWith(`${name}/`) ? way.name.slice(name.length + 1) : way.name }));
  const delays = own.map((way) => `${way.name} ${way.after === '0s' ? 'at once' : `after ${way.after}`}`).join(', ');
  return html`<li class="woken-line">${icon(word)}<span><b><bdi>${name}</bdi></b>${after === '0s' ? '' : ` after ${after}`}
    ${own.length ? html`<span class="small" title=${delays}>by ${own.map((way) => way.name).join(', ')}</span>` : nothing}
    <span class="small reached ${word === 'unhealthy' ? 'tone-crit' : ''}">${text}</span></span></li>`;
}

/**
 * A service that has accepted a message may still not have rung a phone, so a person counts as reached only by a response.
 * @param {Receiver[]} receivers
 * @param {Person | undefined} person
 */
function lastReached(receivers, person) {
  const failing = receivers.find(({ state }) => state === 'failing');
  if (failing) return { word: 'unhealthy', text: `${failing.receiver} fails: ${failing.problem}` };
  const cutOff = receivers.find(({ disconnected }) => disconnected);
  if (cutOff) return { word: 'unhealthy', text: `${cutOff.receiver} is disconnected: ${cutOff.disconnected}` };
  if (person?.unanswered_test_at) return { word: 'warning', text: `Has not confirmed the test page sent ${ago(person.unanswered_test_at)}` };
  if (person?.reached_at) return { word: 'healthy', text: `Last reached ${ago(person.reached_at)}` };
  const sent = receivers.flatMap(({ last_answer: last }) => (last?.outcome === 'sent' ? [last.at] : [])).sort((a, b) => Date.parse(a) - Date.parse(b)).at(-1);
  if (person) return { word: 'unknown', text: sent ? `Last sent ${ago(sent)}, never confirmed` : 'Has confirmed no page yet' };
  return sent ? { word: 'healthy', text: `Last delivered ${ago(sent)}` } : { word: 'unknown', text: 'No delivery is known' };
}
