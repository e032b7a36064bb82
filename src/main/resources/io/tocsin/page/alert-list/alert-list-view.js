/**
 * The start page: counts by severity, who is on call, the clusters, the list of open problems with search, filters and groups, and
 * the overview below it.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { acknowledge, resolve } from '../alert/alert-actions.js';
import { asksForAlerts, countAlerts, filterFromQuery, isChange, labelNames, SEVERITIES } from './alert-filter.js';
import { coveredNotice } from '../alert/alert-group.js';
import { byLabelName } from '../alert/alert-labels.js';
import { alertRow, foldText, headline, rowSize } from './alert-row.js';
import { actOnSelection, bulkButtons, checkBox, clearSelection, hasSelection, selectionBar, toggle } from './alert-selection.js';
import { clusterCards } from './cluster-cards.js';
import { capitalize, formatCount, formatTime, inLocalTime, pluralize } from '../format.js';
import { guessText, leaderOf } from './group-text.js';
import { icon, iconLabel, toneClass } from '../icons.js';
import { connectionStatus } from '../layout.js';
import { live } from '../live-state.js';
import { mineButton, myAlerts, onCallNow } from './my-alerts.js';
import { filterProblems, foldProblems, groupProblems, LABEL_GROUPING, listedConsequences } from './problems.js';
import { allClear, overview } from '../overview/overview.js';
import { requestRender } from '../render.js';
import { linkTo, route, updateQuery } from '../router.js';
import { serverNow } from '../server-clock.js';
import { selectField } from '../ui.js';
import './virtual-list.js';

const HEADER_HEIGHT = 52;
const HEADING_HEIGHT = 52;
const FOLD_HEIGHT = 40;
/** How many problems of a large group are shown at first. */
const SHOWN_FOLDED = 3;
const FREEZE_MS = 4_000;
const GROUPINGS = [['', 'None'], ['cluster', 'Cluster'], ['node', 'Node'], ['type', 'Type']];

/** The list as last computed, and the key of the data that it was computed from. */
let list = { key: '', filterKey: '', layoutKey: '', complete: false, ids: [], items: [], found: [], hidden: 0 };
let frozenUntil = 0;
/** Whether the page has its form for no open problem, in which one line replaces the counts. It keeps its form while it is frozen. */
let quiet = false;
let sentence = '';
/** Keys of the groups and causes that the user has unfolded. */
const unfolded = new Set();
/** The open alerts folded into problems, with their counts and the names of their labels, as of one version of the alerts. */
let summary = { version: -1 };

function currentSummary() {
  if (summary.version !== live.version) {
    const alerts = [...live.alerts.values()].filter((alert) => !isChange(alert));
    const problems = foldProblems(alerts);
    const counts = countAlerts(problems.map(({ cause }) => cause));
    const labels = [...new Set(alerts.flatMap(labelNames))].sort(byLabelName);
    const grouped = problems.flatMap(({ consequences }) => consequences.filter(leaderOf)).length;
    summary = { version: live.version, problems, counts, grouped, consequences: problems.flatMap(listedConsequences).length - grouped, labels };
  }
  return summary;
}

/** The view. */
export function view() {
  const filter = filterFromQuery(route.query);
  const { counts } = currentSummary();
  const { ids, items, found, hidden, frozen } = currentList(filter);
  const { panels, verdict } = overview({ problems: currentSummary().problems, found, filter, held: frozen && frozenUntil > Date.now() });
  const open = counts.firing + counts.acknowledged;
  // another sentence could take another line
  if (!frozen) sentence = verdict.text;
  quiet = (frozen ? quiet : !open) && live.complete && connectionStatus().ok && !asksForAlerts(filter);
  return html`<div class="start-page ${quiet ? 'quiet' : ''}">
    <h1 class="visually-hidden">Alerts</h1>
    ${quiet ? nothing : [severityTiles(counts, filter), onCallNow()]}
    ${clusterCards()}
    <section class="panel list" aria-labelledby="list-title">
      <div class="list-head">${quiet ? allClear({ ...verdict, text: sentence }, open, SEVERITIES.find((severity) => counts[severity])) : listTitle(filter, ids, found.length)}${toolbar(filter, counts)}</div>
      <virtual-list aria-label="Alerts" .items=${items}
        @pointermove=${freeze} @pointerleave=${onPointerLeave} @focusin=${freeze}></virtual-list>
      ${items.length || quiet ? nothing : emptyState(filter, counts)}
    </section>
    <div class="overview" @pointermove=${freezeUnlessAlertsWait} @pointerdown=${freeze} @pointerleave=${onPointerLeave} @focusin=${freeze}>${panels}</div>
    <div class="list-foot">
      ${hidden > 0 ? html`<button class="new-alerts" @click=${showNewAlerts} @pointerleave=${onPointerLeave}>Show ${pluralize(hidden, 'new alert')}</button>` : nothing}
      ${coveredNotice()}${selectionBar()}</div></div>`;
}

function listTitle(filter, ids, total) {
  return html`${checkBox('Select all listed problems', ids)}<h2 id="list-title">${capitalize(filter.state || 'open')} problems
    <span class="count" role="status">${live.ready ? formatCount(total) : ''}</span></h2>${mineButton(filter)}`;
}

/**
 * Freezes the order of the list and the overview for a few seconds, so that nothing moves away under the pointer or the focus. New
 * alerts wait behind a button meanwhile, and resolved ones stay in place.
 */
function freeze() {
  frozenUntil = Date.now() + FREEZE_MS;
}

/** The overview is most of the screen, so a pointer that only moves over it does not keep a new alert waiting for long. */
function freezeUnlessAlertsWait() {
  if (!list.hidden) freeze();
}

/** Whether the user has scrolled beyond the list. It is frozen then too: the overview stays in place, and the button tells of new alerts. */
function isScrolledAway() {
  return document.querySelector('.start-page .list')?.getBoundingClientRect().bottom < HEADER_HEIGHT;
}

function showNewAlerts() {
  if (isScrolledAway()) window.scrollTo({ top: 0, behavior: 'instant' });
  unfreeze();
}

function unfreeze() {
  frozenUntil = 0;
  list.key = '';
  requestRender();
}

/** Unfreezes the list unless the pointer moves on to the button with the new alerts, which would disappear. */
function onPointerLeave(event) {
  if (frozenUntil && !event.relatedTarget?.closest?.('.new-alerts, virtual-list, .overview')) unfreeze();
}

/** The list for a filter, computed anew only if the filter, the window or an alert changed. */
function currentList(filter) {
  const filterKey = JSON.stringify({ ...filter, group: '' });
  // no command may reach a selected alert that a new filter hides
  if (filterKey !== list.filterKey) clearSelection();
  const layoutKey = `${filterKey} ${filter.group} ${window.innerWidth} ${unfolded.size}`;
  // a list from before the end of a load lacks alerts that are not new, and may be empty
  const frozen = (frozenUntil > Date.now() || isScrolledAway()) && list.layoutKey === layoutKey && list.complete && live.complete;
  const mine = filter.mine ? myAlerts() : null;
  const key = `${layoutKey} ${live.version} ${frozen} ${mine?.version}`;
  if (key !== list.key) {
    const found = filterProblems(currentSummary().problems, filter, mine?.includes);
    const causes = found.map(({ cause }) => cause.id);
    const ids = frozen ? list.ids : causes;
    const items = frozen ? list.items.filter((item) => item.heading || findAlert(item.key)) : groupProblems(found, filter.group).flatMap(groupItems);
    const shown = new Set(ids);
    list = { key, filterKey, layoutKey, complete: live.complete, frozen, ids, items, found, hidden: causes.filter((id) => !shown.has(id)).length };
  }
  return list;
}

function findAlert(id) {
  return live.alerts.get(id) ?? live.resolved.get(id);
}

function groupItems({ name, title, problems }) {
  if (name === null) return problems.flatMap(problemItems);
  const ids = problems.map(({ cause }) => cause.id);
  const heading = { key: `group ${name}`, height: HEADING_HEIGHT, heading: true, template: () => groupHeading(title, ids) };
  if (problems.length <= SHOWN_FOLDED + 1) return [heading, ...problems.flatMap(problemItems)];
  // of many, only the first are shown until a button is pressed, so that they hide no other group
  const open = unfolded.has(heading.key);
  const text = open ? 'Show fewer problems' : `Show ${pluralize(problems.length - SHOWN_FOLDED, 'more problem')}`;
  const template = () => html`<div class="fold"><button class="button text" @click=${() => toggleFold(heading.key)}>${text}</button></div>`;
  return [heading, ...(open ? problems : problems.slice(0, SHOWN_FOLDED)).flatMap(problemItems),
    { key: `fold ${heading.key}`, height: FOLD_HEIGHT, heading: true, template }];
}

function toggleFold(key) {
  if (!unfolded.delete(key)) unfolded.add(key);
  requestRender();
}

/** The row of the cause and, once it is unfolded, those of its consequences. */
function problemItems(problem) {
  const { cause, consequences } = problem;
  const open = unfolded.has(cause.id);
  const fold = consequences.length ? { text: foldText(problem), open, toggle: () => toggleFold(cause.id) } : null;
  return [rowItem(cause, false, fold, inLocalTime(guessText(problem))), ...(open ? consequences : []).map((each) => rowItem(each, true, null, ''))];
}

function rowItem(first, nested, fold, guess) {
  const { id } = first;
  const size = rowSize(first, window.innerWidth, { nested, fold: fold?.text, guess });
  const onClick = ({ shiftKey }) => toggle(id, shiftKey ? list.items.filter(({ heading }) => !heading).map(({ key }) => key) : []);
  const template = () => {
    const alert = findAlert(id) ?? first;
    return alertRow(alert, { check: checkBox(`Select: ${headline(alert)}`, [id], onClick), nested, size, guess, fold });
  };
  return { key: id, height: size.height, template, fold };
}

function groupHeading(name, ids) {
  const counts = countAlerts(ids.map(findAlert).filter(Boolean));
  return html`<div class="group-heading">${checkBox(`Select all of ${name}`, ids)}
    <div class="group-name"><h3 dir="auto" title=${name}>${name}</h3>
      <span class="small">${SEVERITIES.filter((severity) => counts[severity]).map((severity) => html`<span
        class=${counts[`${severity} unhandled`] ? '' : 'handled'}>${iconLabel(severity, `${counts[severity]} ${severity}`)}</span>`)}</span></div>
    ${bulkButtons(ids, 'text')}</div>`;
}

/** The number of open problems by the severity of their cause; a click filters the list. A tile has its colour while one is unhandled. */
function severityTiles(counts, { severities }) {
  const { consequences, grouped } = currentSummary();
  const toggleSeverity = (severity) => {
    const others = severities.filter((each) => each !== severity);
    updateQuery({ severity: (others.length === severities.length ? [...others, severity] : others).join(',') });
  };
  // the severities are loaded one after the other
  const isKnown = (severity) => live.complete || counts[severity] > 0;
  return html`<div class="severity-tiles" role="group" aria-label="Open problems by severity">
    ${SEVERITIES.map((severity) => html`
      <button class="severity-tile ${counts[`${severity} unhandled`] ? toneClass(severity) : 'none'}" aria-pressed=${severities.includes(severity)}
        @click=${() => toggleSeverity(severity)}>
        <b>${isKnown(severity) ? formatCount(counts[severity]) : '–'}</b>
        <span><span class="icon-label">${icon(severity)}<span>${capitalize(severity)}</span></span>
          <span class="small">${isKnown(severity) ? `${formatCount(counts[`${severity} unhandled`])} unhandled` : '\u00a0'}</span></span>
      </button>`)}
    <p class="totals">${live.ready ? html`<span>${formatCount(counts.firing)} firing, ${formatCount(counts.acknowledged)} acknowledged</span>
      ${consequences ? html`<span>${pluralize(consequences, 'consequence')}</span>` : nothing}
      ${grouped ? html`<span>${pluralize(grouped, 'grouped alert')}</span>` : nothing}
      ${live.counts ? html`<span>${pluralize(live.counts.resolved_today, 'alert')} resolved since ${midnight()}</span>` : nothing}` : nothing}</p>
  </div>`;
}

/** When the server's day began, which is a UTC day, in this device's time zone: "02:00". */
function midnight() {
  return formatTime(new Date(serverNow()).setUTCHours(0, 0, 0, 0), serverNow()).slice(0, -3);
}

function toolbar(filter, counts) {
  const states = [['', 'Open'], ['unhandled', 'Unhandled'], ['firing', 'Firing'], ['acknowledged', 'Acknowledged'],
    ['pending', counts.pending ? `Pending (${formatCount(counts.pending)})` : 'Pending']];
  // the chosen label stays on offer while no alert has it
  const chosen = filter.group.startsWith(LABEL_GROUPING) ? [filter.group.slice(LABEL_GROUPING.length)] : [];
  const labels = [...new Set([...currentSummary().labels, ...chosen])].map((name) => [LABEL_GROUPING + name, `${name} (label)`]);
  return html`<form class="toolbar" role="search" @submit=${(event) => event.preventDefault()}>
    <label class="search"><span class="visually-hidden">Search alerts</span>
      <input id="search" type="search" .value=${filter.search} autocomplete="off" spellcheck="false"
        placeholder="Search, or team=db node:web" @input=${(event) => updateQuery({ q: event.target.value })}>
      <kbd aria-hidden="true">/</kbd></label>
    ${selectField('state', 'State', states, filter.state)}
    ${quiet ? nothing : selectField('group', 'Group by', [...GROUPINGS, ...labels], filter.group)}
  </form>`;
}

function emptyState(filter, counts) {
  if (!live.complete && (!live.ready || !live.error)) {
    return live.error
      ? html`<div class="empty"><h3>Alerts could not be loaded</h3><p>${capitalize(live.error)}. Retrying automatically.</p></div>`
      : html`<div class="empty" aria-busy="true"><p>Loading…</p></div>`;
  }
  if (filter.search || asksForAlerts(filter)) {
    return html`<div class="empty"><h3>No matching alerts</h3>
      <p>${pluralize(counts.firing + counts.acknowledged, 'open problem')} in total. <a href=${linkTo('now')}>Clear filters</a></p></div>`;
  }
  if (!connectionStatus().ok) {
    return html`<div class="empty"><h3>Open alerts are unknown</h3><p>There were none at the last update.</p></div>`;
  }
  return nothing;
}

/** Keyboard shortcuts of this view. */
export const shortcuts = {
  j: () => moveFocus(1),
  k: () => moveFocus(-1),
  c: () => withFocusedAlert(({ id }) => list.items.find(({ key }) => key === id)?.fold?.toggle()),
  x: () => withFocusedAlert(({ id }) => toggle(id)),
  a: () => actOnSelection('ack') || withFocusedAlert(acknowledge),
  s: () => actOnSelection('silence'),
  r: () => actOnSelection('resolve') || withFocusedAlert(resolve),
  Escape: () => {
    const any = hasSelection();
    clearSelection();
    return any;
  },
};

function moveFocus(step) {
  freeze();
  document.querySelector('virtual-list').moveFocus(step);
}

function withFocusedAlert(action) {
  const alert = live.alerts.get(document.querySelector('virtual-list').focusedKey);
  if (alert) {
    freeze();
    action(alert);
  }
}

/** The window title, which may be all that is seen of a tab. */
export function title() {
  if (live.connection === 'lost') return 'Disconnected';
  const { counts } = currentSummary();
  const worst = SEVERITIES.find((severity) => counts[`${severity} unhandled`]);
  if (worst) return `${counts[`${worst} unhandled`]} ${worst}`;
  if (live.error) return 'Alerts not loaded';
  const open = counts.firing + counts.acknowledged;
  if (open) return `${open} open, none unhandled`;
  return live.complete ? 'No open alerts' : 'Loading';
}
