/**
 * Keyboard shortcuts, and the dialog that lists them.
 * @module
 */
import { html } from './lib/lit-html.js';
import { undoLast } from './alert/alert-actions.js';
import { linkTo, listLink, navigate, route, updateQuery } from './router.js';
import { showDialog } from './ui.js';

const HELP = [
  ['j  k', 'Next or previous alert'],
  ['Enter', 'Open alert'],
  ['c', 'Show or hide the consequences'],
  ['x', 'Select alert; a, s and r then act on the selection'],
  ['a', 'Acknowledge (one alert: sent after 5 s)'],
  ['u', 'Undo acknowledgement'],
  ['s', 'Silence the selection'],
  ['r', 'Resolve'],
  ['/', 'Search'],
  ['1 … 5', 'Alerts, Nodes, Rules, History, Diagnostics'],
  ['Esc', 'Clear selection or search, or go to Alerts'],
  ['?', 'Show this help'],
];

const VIEW_KEYS = { 1: 'now', 2: 'nodes', 3: 'rules', 4: 'history', 5: 'diagnostics' };

/** Opens the dialog with all shortcuts. */
export function showShortcuts() {
  if (document.querySelector('dialog[open]')) return;
  showDialog('Keyboard shortcuts', html`
    <dl class="shortcuts">${HELP.map(([keys, action]) => html`<div><dt>${keys.split('  ').map((key) => html`<kbd>${key}</kbd>`)}</dt><dd>${action}</dd></div>`)}</dl>
    <h2>Search</h2>
    <p>Words match the message, type, node, cluster and labels. To search a single field, use <code>node:n3</code>,
      <code>cluster:main</code>, <code>type:memory</code>, <code>rule:"node is silent"</code> or <code>by:ann</code>.
      After <code>:=</code> comes the whole value: <code>cluster:=main</code> does not find <i>main-2</i>.
      For a label, <code>team=db</code> finds the whole value and <code>team:db</code> a part of it.</p>
    <div class="buttons"><button class="button primary" autofocus>Close</button></div>`);
}

/**
 * Listens for shortcuts.
 * @param {() => Object<string, () => void>} viewShortcuts returns those of the current view, by key; that for Escape
 *   returns whether it had something to do
 */
export function listenForShortcuts(viewShortcuts) {
  document.addEventListener('keydown', (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey || document.querySelector('dialog[open]')) return;
    if (event.key === 'Escape') {
      if (isInput(event.target) || !viewShortcuts().Escape?.()) escape(event.target);
      return;
    }
    if (isInput(event.target)) return;
    const action = globalShortcut(event.key) ?? viewShortcuts()[event.key];
    if (action) {
      event.preventDefault();
      action();
    }
  });
}

function globalShortcut(key) {
  if (key === '?') return showShortcuts;
  if (key === 'u') return undoLast;
  if (key === '/') return focusSearch;
  return VIEW_KEYS[key] ? () => navigate(VIEW_KEYS[key]) : null;
}

function isInput(element) {
  return element.closest('input:not([type=checkbox]), select, textarea, [contenteditable]') !== null;
}

/** Clears or leaves an input; elsewhere goes back to the alerts, then clears their filter. */
function escape(target) {
  if (isInput(target)) {
    if (target.id === 'search' && target.value) updateQuery({ q: '' });
    else target.blur();
  } else if (route.view !== 'now') {
    location.hash = listLink;
  } else if (route.query.size) {
    location.hash = linkTo('now');
  } else {
    document.activeElement?.blur();
  }
}

/** Focuses the search field; a view without one gives way to the alerts. */
function focusSearch() {
  const field = document.querySelector('#search');
  if (field) {
    // at once, as the next key already belongs to the search
    field.focus();
    field.select();
  } else {
    // the alerts are rendered, and have taken the focus, before the callback of the same frame
    window.addEventListener('hashchange', () => requestAnimationFrame(focusSearch), { once: true });
    navigate('now');
  }
}
