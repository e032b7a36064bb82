/**
 * Why a rule does not fire, now or at a time in the past: each condition with its value. The question is in the URL, so a link
 * shows the same.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { get } from '../api.js';
import { capitalize, formatCount, formatDuration, inLocalTime, pluralize } from '../format.js';
import { iconLabel } from '../icons.js';
import { ZONE } from '../planned-time.js';
import { requestRender } from '../render.js';
import { linkTo, route, updateQuery } from '../router.js';
import { ruleLink, ruleText } from './rule-text.js';

/** A little longer than a member may replay. */
const TIMEOUT_MS = 70_000;
const MOST_FACTS = 6;
const VERDICTS = { holds: ['pass', 'Holds'], fails: ['fail', 'Fails'] };

/** The last question with its answer or error. A replay costs the member seconds, so it is repeated only on request. */
let asked = { path: null };

/** The view. */
export function view() {
  const [node, cluster, at] = ['node', 'cluster', 'at'].map((name) => route.query.get(name) ?? '');
  const { data, error } = ask(node, cluster, at);
  const field = (name, label, value, placeholder) => html`<label class="field"><span>${label}</span><input name=${name} .value=${value}
    placeholder=${placeholder} autocapitalize="none" autocomplete="off" spellcheck="false"></label>`;
  return html`<div class="stack"><header class="panel pad view-header">
      <p class="breadcrumbs"><a href="#/rules">Rules</a> › <a href=${linkTo('rules', route.id)}>${route.id}</a></p><h1>Why no alert?</h1>
      <form class="route-form" @submit=${submit}>
        ${field('node', 'Node', node, 'any')}${field('at', `At (${ZONE})`, at, 'now, or yesterday 03:10')}${field('cluster', 'Cluster', cluster, 'that of the node')}
        <button class="button primary" data-act="why-not">Explain</button></form></header>
    ${data ? answer(data) : html`<section class="panel pad"><p class=${error ? 'tone-crit' : 'muted'} role=${error ? 'alert' : 'status'}>${
    error ? capitalize(error.message.replace(/; GET .*/, '')) : isPast(at) ? 'Replaying the recording…' : 'Loading…'}</p></section>`}</div>`;
}

function isPast(at) {
  return !['', 'now'].includes(at.trim());
}

function ask(node, cluster, at) {
  const query = Object.entries({ node, cluster, ...isPast(at) ? { at, time_zone: ZONE } : {} }).filter(([, value]) => value.trim());
  const path = `/api/v1/rules/${encodeURIComponent(route.id)}/why-not?${new URLSearchParams(query.map(([name, value]) => [name, value.trim()]))}`;
  const now = Date.now();
  // the view is rendered every second, so a pause means that it was left, and the present has moved on
  if (asked.path !== path || !isPast(at) && now - asked.shownAt > 5_000) {
    const question = { path };
    asked = question;
    get(path, TIMEOUT_MS).then((data) => { question.data = data; }, (error) => { question.error = error; }).finally(requestRender);
  }
  asked.shownAt = now;
  return asked;
}

function submit(event) {
  event.preventDefault();
  asked = { path: null };
  updateQuery(Object.fromEntries(new FormData(event.target)));
}

function answer(data) {
  const { recording, holds } = data;
  const at = Date.parse(data.at);
  const local = (text) => inLocalTime(text, at);
  const verdict = recording ? (holds ? 'held' : 'did not hold') : (holds ? 'holds' : 'does not hold');
  const about = data.about_nodes ? data.node ?? 'any node' : `cluster ${data.cluster}`;
  return html`<section class="panel pad why-not" aria-labelledby="verdict-title"><h2 id="verdict-title">The rule ${verdict} for ${about}</h2>
      <p class="small">${recording ? `At ${recording.time}, from the recording${recording.member ? ` of ${recording.member}` : ''}` : `As of ${local(data.at)}`}</p>
      <p><b>${local(data.says)}</b></p>
      ${[...data.suppressed_by.map(({ text }) => text), ...data.notes ?? []].map((text) => html`<p class="tone-warn">${capitalize(local(text))}</p>`)}
      ${data.complete ? nothing : html`<p class="tone-warn">There are too many facts to examine them all. Choose a node.</p>`}</section>
    ${data.attempts.map((one) => attempt(one, at))}
    ${data.omitted ? html`<p class="small">And ${pluralize(data.omitted, 'more fact')} with the same result.</p>` : nothing}
    ${(data.fact_rules ?? []).map((one) => factRule(one, at))}
    ${data.fact_rules_omitted ? html`<p class="small">And ${pluralize(data.fact_rules_omitted, 'more rule')}.</p>` : nothing}
    <section class="panel pad" aria-labelledby="definition-title"><h2 id="definition-title">${recording ? 'The rule at that time' : 'The rule'}
      <span class="small">${data.rule.file}:${data.rule.line}</span></h2>${ruleText(data.text, data.rule.line)}</section>`;
}

/** A rule that concludes a declared fact which the rule in question needs. */
function factRule({ fact: name, rule, says, attempts }, at) {
  return html`<section class="panel pad why-not"><h2>${name} comes from ${ruleLink(rule)}</h2>
    <p><b>${inLocalTime(says, at)}</b></p>
    <ol class="route-steps">${(attempts[0]?.steps ?? []).map((one) => step(one, at))}</ol></section>`;
}

function attempt({ about, alert, steps }, at) {
  return html`<section class="panel pad why-not"><h2>${about ?? 'The facts'}
      ${alert ? html`<span class="small"><a href=${linkTo('alerts', alert.id)}>alert ${alert.id}</a>, ${alert.state}</span>` : nothing}</h2>
    <ol class="route-steps">${steps.map((one) => step(one, at))}</ol></section>`;
}

function step({ kind, text, verdict, says, seen, constraints }, at) {
  const shown = seen.filter(({ matches }) => matches || kind === 'match' || verdict !== 'holds');
  return html`<li><p>${verdictLabel(verdict)} <code>${text}</code></p>
    ${kind === 'match' && seen[0]?.constraints.length ? nothing : html`<p class="small">${inLocalTime(says, at)}</p>`}
    ${conditions(constraints)}
    ${shown.slice(0, MOST_FACTS).map((one) => html`${kind === 'match' || !one.matches ? conditions(one.constraints) : nothing}
      <p class="small">${fact(one.fact, at)}</p>`)}
    ${shown.length > MOST_FACTS ? html`<p class="small">And ${formatCount(shown.length - MOST_FACTS)} more.</p>` : nothing}</li>`;
}

function conditions(all) {
  return all.length ? html`<ul class="route-names">${all.map(({ text, verdict, says }) => html`<li>
    <span>${verdictLabel(verdict)} <code>${text}</code></span>${verdict === 'holds' ? html`<span class="small">${says}</span>` : html`<b>${says}</b>`}</li>`)}</ul>` : nothing;
}

function verdictLabel(verdict) {
  return iconLabel(...VERDICTS[verdict] ?? ['unknown', 'Open']);
}

/** Such as "resource_usage of n1, received 12 s earlier". */
function fact({ type, node, text, statistics, received_at: received, fresh }, at) {
  if (statistics) return `${text}${statistics.fresh ? '' : ', not fresh'}`;
  if (type === 'value') return text;
  const age = received ? `, received ${formatDuration(at - Date.parse(received))} earlier` : '';
  return `${type}${node ? ` of ${node}` : ''}${age}${fresh === false ? ', not fresh' : ''}`;
}

/** Keyboard shortcuts of this view. */
export const shortcuts = {};

/** The window title. */
export function title() {
  return `Why no alert? ${route.id}`;
}
