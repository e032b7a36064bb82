/**
 * The active rules by family, with their state and how often they fired; and one rule with its text and scenarios.
 * @module
 */
import { html, nothing } from './lib/lit-html.js';
import { exactSearch } from './alert-filter.js';
import { capitalize, formatCount, formatDuration, formatTime, humanize, pluralize } from './format.js';
import { icon, iconLabel, toneClass } from './icons.js';
import { cachedGet } from './query-cache.js';
import { linkTo, navigate, route, updateQuery } from './router.js';
import { ruleText } from './rule-text.js';
import { serverNow } from './server-clock.js';
import { loadingText, property } from './ui.js';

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
  const response = cachedGet('/api/v1/rules', REFRESH_MS);
  if (!response.data) return html`<h1>Rules</h1><p class="muted">${loadingText(response)}</p>`;
  return route.id ? ruleDetails(response.data) : ruleList(response.data);
}

function ruleList(ruleSet) {
  const search = route.query.get('q') ?? '';
  const rules = ruleSet.rules.filter((rule) => `${rule.name} ${rule.file} ${shownState(rule)}`.toLowerCase().includes(search.toLowerCase()));
  const families = [...new Set([...Object.keys(FAMILIES), ...rules.map((rule) => rule.family)])];
  return html`<div class="title-line"><h1>Rules</h1><span class="small">${pluralize(ruleSet.rules.length, 'rule')}</span>
      <a href="#/routes">Who would hear of an alert?</a>
      <label class="search push"><span class="visually-hidden">Search rules</span><input id="search" type="search" .value=${search}
        placeholder="Search rules" @input=${(event) => updateQuery({ q: event.target.value })}><kbd aria-hidden="true">/</kbd></label></div>
    <div class="stack">${ruleSetStatus(ruleSet)}
    ${refusalNotice(ruleSet.last_reload)}
    ${configurationNotices(ruleSet.last_configuration_reload)}
    ${quarantineNotice(ruleSet.rules.filter((rule) => rule.state !== 'active'))}
    ${families.map((family) => familyTable(family, rules.filter((rule) => rule.family === family)))}
    ${rules.length ? nothing : html`<p class="muted">No matching rules.</p>`}</div>`;
}

/** The rule set's hash, whether every member has the same one, and the last reload. */
function ruleSetStatus({ rule_hash: hash, members = [], last_reload: reload, last_configuration_reload: configuration }) {
  return html`<section class="panel pad" aria-labelledby="rule-set-title"><h2 id="rule-set-title" class="visually-hidden">Rule set</h2><dl class="properties flat">
    ${property('Rule set', html`<code>${hash}</code>`)}
    ${members.map((member) => property(member.name, member.rule_hash === hash
    ? iconLabel('ok', 'In sync') : iconLabel('degraded', html`Out of sync <code>${member.rule_hash ?? 'none'}</code>`)))}
    ${lastReload('Last reload', reload)}${lastReload('Configuration', configuration)}
  </dl></section>`;
}

function lastReload(title, reload) {
  return reload?.at ? property(title, `${RELOAD_RESULTS[reload.result] ?? reload.result ?? ''} ${formatTime(reload.at, serverNow())}`) : nothing;
}

/** Why the rules in force are not those of the files. */
function refusalNotice(reload) {
  if (!reload?.error) return nothing;
  const reasons = reload.problems?.length ? reload.problems.map((problem) => `${problem.file}:${problem.line}: ${problem.what}`) : [reload.error];
  return notInForce('Changed files are not in force', reasons);
}

/** Why the configuration in force is not that of the file, or not all of it. */
function configurationNotices(reload) {
  if (reload?.error) return notInForce('The changed configuration is not in force', reload.problems.length ? reload.problems : [reload.error]);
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

function familyTable(family, rules) {
  if (!rules.length) return nothing;
  return html`<section class="panel pad" aria-labelledby="family-${family}"><h2 id="family-${family}">${capitalize(family)} <span class="small">${FAMILIES[family] ?? ''}</span></h2>
    <div class="scroll" tabindex="0" role="region" aria-labelledby="family-${family}"><table class="rule-table responsive">
    <thead><tr><th>Rule</th><th>State</th><th class="right">Alerts in 24 h</th><th class="right">Last matched</th></tr></thead>
    <tbody>${rules.map((rule) => html`<tr><td class="title"><a href=${linkTo('rules', rule.name)}>${rule.name}</a><div class="small">${rule.file}:${rule.line}</div></td>
      <td>${iconLabel(shownState(rule))}</td><td class="right" data-label="alerts in 24 h">${alertsFired(rule) === null ? '–' : formatCount(alertsFired(rule))}</td>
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
        ${property('File', html`<code>${rule.file}:${rule.line}</code>`)}
        ${alertsFired(rule) === null ? nothing : property('Fired', `${pluralize(alertsFired(rule), 'alert')} in 24 h`)}
        ${listed?.last_fired ? property('Last matched', formatTime(listed.last_fired, serverNow())) : nothing}
        ${property('Alerts', html`<a href=${linkTo('now', '', { q: exactSearch('rule', rule.name) })}>Show open alerts</a>`)}
        ${listed?.last_error ? property('Error', html`<span class="tone-crit">${listed.last_error}</span>`) : nothing}</dl></header>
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
