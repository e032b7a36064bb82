/**
 * The active rules by family, with their state, whether their input was seen and how often they fired; and one rule with its text and scenarios.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { exactSearch } from '../alert-list/alert-filter.js';
import { exceptionsOf, exceptionTable } from './exceptions.js';
import { capitalize, formatCount, formatDuration, formatTime, humanize, pluralize } from '../format.js';
import { icon, iconLabel, toneClass } from '../icons.js';
import { cachedGet } from '../query-cache.js';
import { linkTo, navigate, route, updateQuery } from '../router.js';
import { ruleText } from './rule-text.js';
import { serverNow } from '../server-clock.js';
import { loadingText, property } from '../ui.js';

const REFRESH_MS = 15_000;

/** The period of the history view that opens first, so that both show the same numbers. */
const STATISTICS = '/api/v1/stats?since=24h';

const FAMILIES = {
  threshold: 'a reading crosses a limit',
  trend: 'a reading departs from its baseline',
  quorum: 'too few nodes of a cluster are healthy',
  absence: 'expected telemetry is missing',
  cause: 'which alert is a consequence of another one',
  recovery: 'which action is tried when an alert fires',
  escalation: 'who is notified if an alert is not acknowledged',
  routing: 'which receivers get which alerts',
};

const RELOAD_RESULTS = { taken: 'Applied', unchanged: 'Unchanged', refused: 'Rejected', failed: 'Failed' };

/** The icon and the words for each input_state of a rule. */
const INPUT_STATES = {
  seen: ['ok', 'Seen'], partly: ['degraded', 'Partly seen'], apart: ['degraded', 'Seen apart'], unseen: ['warning', 'Not seen'], unknown: ['unknown', 'Unknown'],
};

/** A table may have thousands of rows with the same mistake. */
const MOST_IN_NOTICE = 20;

/** Families whose rules conclude something else than alerts. */
const WITHOUT_ALERTS = new Set(['cause', 'recovery', 'escalation', 'routing']);

/** How many alerts a rule fired in the last 24 hours; null for a rule that concludes no alerts, or if it is unknown. */
function alertsFired(rule) {
  const { data } = cachedGet(STATISTICS, REFRESH_MS);
  if (!data || WITHOUT_ALERTS.has(rule.family)) return null;
  return data.by_rule[rule.name] ?? 0;
}

/** The API keeps the state `active` for a rule that says `enabled false`. */
function shownState(rule) {
  return rule.enabled === false ? 'disabled' : rule.state;
}

/** The view. */
export function view() {
  const response = cachedGet('/api/v1/rules?inputs=true', REFRESH_MS);
  if (!response.data) return html`<h1>Rules</h1><p class="muted">${loadingText(response)}</p>`;
  return route.id ? ruleDetails(response.data) : ruleList(response.data);
}

function ruleList(ruleSet) {
  const search = route.query.get('q') ?? '';
  const rules = ruleSet.rules.filter((rule) => `${rule.name} ${rule.file} ${shownState(rule)} ${INPUT_STATES[rule.input_state]?.[1] ?? ''}`.toLowerCase().includes(search.toLowerCase()));
  const families = [...new Set([...Object.keys(FAMILIES), ...rules.map((rule) => rule.family)])];
  return html`<div class="title-line"><h1>Rules</h1><span class="small">${pluralize(ruleSet.rules.length, 'rule')}</span>
      <a href="#/routes">Who would be notified?</a>
      <label class="search push"><span class="visually-hidden">Search rules</span><input id="search" type="search" .value=${search}
        placeholder="Search rules" @input=${(event) => updateQuery({ q: event.target.value })}><kbd aria-hidden="true">/</kbd></label></div>
    <div class="stack">${ruleSetStatus(ruleSet)}
    ${refusalNotice(ruleSet.last_reload)}
    ${configurationNotices(ruleSet.last_configuration_reload)}
    ${quarantineNotice(ruleSet.rules.filter((rule) => rule.state !== 'active'))}
    ${inputNotices(rules.filter(lacksInput))}
    ${warningNotice(ruleSet.warnings)}
    ${exceptionTable((ruleSet.exceptions ?? []).filter((row) => Object.values(row).join(' ').toLowerCase().includes(search.toLowerCase())))}
    ${families.map((family) => familyTable(family, rules.filter((rule) => rule.family === family)))}
    ${rules.length ? nothing : html`<p class="muted">No matching rules.</p>`}</div>`;
}

/** The rule set's hash, whether every member has the same one, and the last reload. */
function ruleSetStatus({ rule_hash: hash, members = [], last_reload: reload, last_configuration_reload: configuration, input_search: search }) {
  return html`<section class="panel pad" aria-labelledby="rule-set-title"><h2 id="rule-set-title" class="visually-hidden">Rule set</h2><dl class="properties flat">
    ${property('Rule set', html`<code>${hash}</code>`)}
    ${members.map((member) => property(member.name, member.rule_hash === hash
    ? iconLabel('ok', 'In sync') : iconLabel('degraded', html`Out of sync <code>${member.rule_hash ?? 'none'}</code>`)))}
    ${lastReload('Last reload', reload)}${lastReload('Configuration', configuration)}
    ${search ? property('Inputs known since', formatTime(search.since, serverNow())) : nothing}
  </dl>${unknownInputs(search)}</section>`;
}

function lastReload(title, reload) {
  return reload?.at ? property(title, `${RELOAD_RESULTS[reload.result] ?? reload.result ?? ''} ${formatTime(reload.at, serverNow())}`) : nothing;
}

/** Why the rules in force are not those of the files. */
function refusalNotice(reload) {
  if (!reload?.error) return nothing;
  const reasons = reload.problems?.length ? reload.problems.map((problem) => `${problem.file}:${problem.line}: ${problem.what}`) : [reload.error];
  return notInForce('Changed files are not active', reasons);
}

/** Why the configuration in force is not that of the file, or not all of it. */
function configurationNotices(reload) {
  if (reload?.error) return notInForce('The changed configuration is not active', reload.problems.length ? reload.problems : [reload.error]);
  return reload?.needs_restart.length ? notInForce('These settings need a restart', reload.needs_restart) : nothing;
}

function notInForce(title, reasons) {
  return html`<section class="panel pad quarantine-notice">${icon('quarantined')}<p><b>${title}</b>
    ${reasons.map((reason) => html`<br>${reason}`)}</p></section>`;
}

function quarantineNotice(rules) {
  if (!rules.length) return nothing;
  return html`<section class="panel pad quarantine-notice">${icon('quarantined')}<p><b>${pluralize(rules.length, 'rule')} quarantined</b>
    ${rules.map((rule) => html`<br><a href=${linkTo('rules', rule.name)}>${rule.name}</a>: ${rule.last_error ?? 'no error recorded'}`)}</p></section>`;
}

function unknownInputs(search) {
  if (search === null) return html`<p class="small">It is unknown at the moment which inputs were seen.</p>`;
  const places = [...(search?.unanswered_members ?? []).map((name) => `member ${name}`), ...(search?.unsearched_clusters ?? []).map((name) => `cluster ${name}`)];
  return places.length ? html`<p class="small">Unknown inputs may arrive at ${places.join(', ')}, which could not be searched.</p>` : nothing;
}

function lacksInput(rule) {
  return rule.enabled !== false && ['partly', 'apart', 'unseen'].includes(rule.input_state);
}

/** Many shipped rules wait for things that nobody monitors here, so they are named only if a similar name was seen. */
function inputNotices(rules) {
  const own = rules.filter((rule) => !rule.shipped);
  const close = rules.filter((rule) => rule.shipped && rule.inputs.some((input) => input.similar));
  const entry = (rule) => html`<a href=${linkTo('rules', rule.name)}>${rule.name}</a>
    ${rule.inputs.filter((input) => !input.seen || rule.input_state === 'apart').map((input) => html`<div>${inputText(input)}</div>`)}${apartText(rule)}`;
  return html`${notice(`${formatCount(own.length)} of your own rules ${own.length === 1 ? 'lacks' : 'lack'} input`, own, entry)}
    ${notice('Shipped rules ask for a name that is close to one you send', close, entry)}`;
}

function inputText(input) {
  if (!input.seen) {
    return html`<code>${input.input}</code> is not seen${input.negated ? ', so its “not” always holds' : ''}${input.hint ? `; ${input.hint}` : ''}`;
  }
  const when = input.fresh || !input.last_seen ? '' : `, last ${formatDuration(serverNow() - Date.parse(input.last_seen))} ago`;
  return html`<code>${input.input}</code> is seen${input.series ? `: ${formatCount(input.series)} series in ${input.clusters.join(', ')}${when}` : ''}`;
}

function apartText(rule) {
  return rule.input_state === 'apart' ? html`<div>No cluster has all of them, and a rule sees one cluster at a time.</div>` : nothing;
}

function warningNotice(warnings = []) {
  return notice(`${pluralize(warnings.length, 'warning')} about the active rules`, warnings,
    (warning) => html`<code>${warning.file}:${warning.line}</code> ${warning.what}${warning.hint ? `; ${warning.hint}` : ''}`);
}

function notice(title, items, entry) {
  if (!items.length) return nothing;
  return html`<section class="panel pad rule-notice">${icon('warning')}<div><b>${title}</b>
    <ul>${items.slice(0, MOST_IN_NOTICE).map((item) => html`<li>${entry(item)}</li>`)}</ul>
    ${items.length > MOST_IN_NOTICE ? html`<p class="small"><code>./tocsin rules</code> lists ${formatCount(items.length - MOST_IN_NOTICE)} more.</p>` : nothing}</div></section>`;
}

/** The warnings from the first line of a rule up to the next rule of its file. */
function warningsAbout(rule, { rules, warnings = [] }) {
  const next = rules.find((other) => other.file === rule.file && other.line > rule.line)?.line ?? Infinity;
  return warnings.filter((warning) => warning.file === rule.file && warning.line >= rule.line && warning.line < next);
}

function inputLabel(rule) {
  if (!INPUT_STATES[rule.input_state]) return '–';
  const [word, text] = INPUT_STATES[rule.input_state];
  const stale = rule.input_state === 'seen' && rule.inputs.find((input) => input.last_seen && !input.fresh);
  if (stale) return iconLabel('pending', `Seen ${formatDuration(serverNow() - Date.parse(stale.last_seen))} ago`);
  return iconLabel(rule.input_state !== 'seen' && (rule.shipped || rule.enabled === false) ? 'unknown' : word, text);
}

function inputList(rule) {
  if (!rule.inputs?.length) return nothing;
  return html`<section class="panel pad rule-inputs" aria-labelledby="inputs-title"><h2 id="inputs-title">Inputs</h2>
    <ul>${rule.inputs.map((input) => html`<li>${inputText(input)}</li>`)}</ul>${apartText(rule)}</section>`;
}

function familyTable(family, rules) {
  if (!rules.length) return nothing;
  return html`<section class="panel pad" aria-labelledby="family-${family}"><h2 id="family-${family}">${capitalize(family)} <span class="small">${FAMILIES[family] ?? ''}</span></h2>
    <div class="scroll" tabindex="0" role="region" aria-labelledby="family-${family}"><table class="rule-table responsive">
    <thead><tr><th>Rule</th><th>State</th><th>Input</th><th class="right">Alerts in 24 h</th><th class="right">Last matched</th></tr></thead>
    <tbody>${rules.map((rule) => html`<tr><td class="title"><a href=${linkTo('rules', rule.name)}>${rule.name}</a><div class="small">${rule.file}:${rule.line}</div></td>
      <td>${iconLabel(shownState(rule))}</td><td class=${INPUT_STATES[rule.input_state] ? '' : 'muted'}>${inputLabel(rule)}</td>
      <td class="right" data-label="alerts in 24 h">${alertsFired(rule) === null ? '–' : formatCount(alertsFired(rule))}</td>
      <td class="right nowrap" data-label="last matched">${rule.last_fired ? html`<time datetime=${rule.last_fired} title=${formatTime(rule.last_fired, serverNow())}>${formatDuration(serverNow() - Date.parse(rule.last_fired))} ago</time>` : '–'}</td></tr>`)}</tbody></table></div></section>`;
}

function ruleDetails(ruleSet) {
  const listed = ruleSet.rules.find((each) => each.name === route.id);
  const response = cachedGet(`/api/v1/rules/${encodeURIComponent(route.id)}`, REFRESH_MS);
  if (!listed && !response.data) {
    return html`<h1>${route.id}</h1><p class="muted">Rule not found. <a href="#/rules">All rules</a></p>`;
  }
  const rule = { ...listed, ...response.data };
  return html`<div class="stack"><header class="panel pad view-header ${listed && listed.state !== 'active' ? toneClass(listed.state) : ''}">
      <p class="breadcrumbs"><a href="#/rules">Rules</a> › ${rule.family}</p><h1>${rule.name}</h1>
      <dl class="properties">
        ${property('State', iconLabel(listed ? shownState(listed) : 'unknown'))}
        ${INPUT_STATES[rule.input_state] ? property('Input', inputLabel(rule)) : nothing}
        ${property('File', html`<code>${rule.file}:${rule.line}</code>`)}
        ${typeof rule.raises?.[0]?.limit === 'number' ? property('Limit without exceptions', rule.raises[0].limit) : nothing}
        ${alertsFired(rule) === null ? nothing : property('Fired', `${pluralize(alertsFired(rule), 'alert')} in 24 h`)}
        ${listed?.last_fired ? property('Last matched', formatTime(listed.last_fired, serverNow())) : nothing}
        ${property('Alerts', html`<a href=${linkTo('now', '', { q: exactSearch('rule', rule.name) })}>Show open alerts</a>`)}
        ${rule.family === 'routing' && rule.file?.endsWith('.csv') ? nothing
    : property('Why no alert?', html`<a href=${linkTo('why-not', rule.name)}>Explain, now or in the past</a>`)}
        ${listed?.last_error ? property('Error', html`<span class="tone-crit">${listed.last_error}</span>`) : nothing}</dl></header>
    ${warningNotice(warningsAbout(rule, ruleSet))}${exceptionTable(exceptionsOf(rule, ruleSet.exceptions))}${inputList(rule)}
    <div class="columns wide-first">
      <section class="panel pad" aria-labelledby="definition-title"><h2 id="definition-title">Definition</h2>${rule.doc ? html`<p class="doc">${rule.doc}</p>` : nothing}
        ${rule.drl ? ruleText(rule.drl, rule.line) : html`<p class="muted">${loadingText(response, 'The rule text is not available here. See the file.')}</p>`}</section>
      ${response.data ? scenarios(response.data.scenarios) : nothing}</div></div>`;
}

function scenarios(list) {
  return html`<section class="panel pad" aria-labelledby="scenarios-title"><h2 id="scenarios-title">Scenarios</h2>
    ${list?.length ? html`<ul class="scenarios">${list.map(({ name, passed }) => html`<li>${passed ? iconLabel('pass', 'Passed') : iconLabel('fail', 'Failed')}
      <span>${humanize(name)}</span></li>`)}</ul>`
    : html`<p class="muted">Not run since startup.</p>`}</section>`;
}

/** Keyboard shortcuts of this view. */
export const shortcuts = { k: () => navigate('rules') };

/** The window title. */
export function title() {
  return route.id || 'Rules';
}
