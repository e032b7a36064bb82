/**
 * The manual: one of its pages or the results of a search, beside the table of contents.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { runbookElement } from '../alert/alert-runbook.js';
import { cachedGet } from '../query-cache.js';
import { route, updateQuery } from '../router.js';
import { loadingText } from '../ui.js';

/** @typedef {{page: string, title: string}} Entry */
/** @typedef {Entry & {section: ?string, heading: ?string, excerpt: string}} Hit */

const INDEX = 'README';
/** The manual changes only with an upgrade. */
const REFRESH_MS = 3_600_000;
const RETRY_MS = 5_000;
/** What a runbook may have, and the upper headings and pictures. */
const ELEMENTS = /^(h[1-6]|p|[uo]l|li|a|em|strong|code|pre|blockquote|table|thead|tbody|t[rhd]|br|hr|img)$/;
const PICTURE = /^api\/v1\/manual\/images\/[\w.-]+$/;

/**
 * The page that was shown last: the text from the server, and its elements.
 * @type {?{markup: string, element: HTMLElement}}
 */
let shown = null;
/**
 * The results that were shown last, which stay while those for the next letter are on their way.
 * @type {?Hit[]}
 */
let hits = null;
/** The URL fragment for which the window has been scrolled. */
let scrolledFor = '';

window.addEventListener('hashchange', () => { scrolledFor = ''; });

export const shortcuts = {};

export function title() {
  return words() ? 'Search the manual' : pageResponse().data?.title ?? 'Manual';
}

export function view() {
  if (!words()) hits = null;
  return html`<div class="manual">
    <form role="search" @submit=${openFirst}><label><span class="visually-hidden">Search the manual</span>
      <input id="search" type="search" autocomplete="off" maxlength="200" placeholder="Search the manual" .value=${route.query.get('q') ?? ''}
        @input=${(/** @type {{target: HTMLInputElement}} */ { target }) => updateQuery({ q: target.value })}></label></form>
    <article class="panel pad" @click=${scrollAgain}>${words() ? results() : page()}</article>
    ${contents()}</div>`;
}

function words() {
  return (route.query.get('q') ?? '').trim();
}

/**
 * A response that is kept for long, unless it has failed.
 * @param {string} path
 */
function request(path) {
  const response = cachedGet(path, REFRESH_MS);
  return response.error ? cachedGet(path, RETRY_MS) : response;
}

function pageResponse() {
  return request(`/api/v1/manual?${new URLSearchParams({ page: route.id || INDEX })}`);
}

function searchResponse() {
  return request(`/api/v1/manual/search?${new URLSearchParams({ q: words() })}`);
}

/** @param {{page: string, section?: ?string}} place */
function address({ page: name, section }) {
  return `#/manual/${name}${section ? `?section=${section}` : ''}`;
}

function contents() {
  /** @type {(Entry & {handbook: boolean})[]} */
  const entries = request('/api/v1/manual/contents').data?.pages ?? [];
  return html`<nav aria-label="Contents of the manual">${contentsLink({ page: INDEX, title: 'Contents' })}
    <h2>Handbook</h2><ol>${entries.filter((entry) => entry.handbook).map((entry) => html`<li>${contentsLink(entry)}</li>`)}</ol>
    <h2>Reference</h2>${entries.filter((entry) => !entry.handbook).map(contentsLink)}</nav>`;
}

/** @param {Entry} entry */
function contentsLink(entry) {
  const current = !words() && entry.page === (route.id || INDEX);
  return html`<a href=${address(entry)} aria-current=${current ? 'page' : nothing}>${entry.title}</a>`;
}

function results() {
  const response = searchResponse();
  hits = response.data?.results ?? (response.error ? null : hits);
  const status = !hits ? loadingText(response) : hits.length ? '' : 'No page has these words.';
  return html`<h1>Pages about “${words()}”</h1>
    <p class="muted" role="status">${status} ${hits?.length === 0 ? html`Try others, or read the <a href="#/manual/questions">common questions</a>.` : nothing}</p>
    <ol class="manual-hits">${hits?.map((hit) => html`
      <li><a href=${address(hit)}><b>${hit.title}</b>${hit.heading ? ` › ${hit.heading}` : ''}</a> <span class="small">${hit.page}</span><p>${hit.excerpt}</p></li>`)}</ol>`;
}

/** @param {Event} event */
function openFirst(event) {
  event.preventDefault();
  const first = words() && searchResponse().data?.results[0];
  if (first) location.hash = address(first);
}

function page() {
  const response = pageResponse();
  const markup = response.data?.html;
  if (!markup) return html`<h1>Manual</h1><p class="muted">${loadingText(response)}</p>`;
  if (!shown || markup !== shown.markup) shown = { markup, element: runbookElement(markup, ELEMENTS, complete) };
  if (scrolledFor !== location.hash) {
    scrolledFor = location.hash;
    // the page is in the document once this rendering has ended
    queueMicrotask(scrollToSection);
  }
  return shown.element;
}

/**
 * Gives an element the attributes that only the manual has. An anchor becomes no id, as it could be one of the web UI.
 * @param {HTMLElement} element
 * @param {(name: string) => string} attribute
 */
function complete(element, attribute) {
  if (attribute('id')) Object.assign(element, { tabIndex: -1 }).dataset.section = attribute('id');
  // these may be wider than the window, and the keyboard must be able to scroll them
  if (element.matches('pre, table')) element.tabIndex = 0;
  if (element instanceof HTMLImageElement && PICTURE.test(attribute('src'))) {
    element.alt = attribute('alt');
    element.src = attribute('src');
  }
}

function scrollToSection() {
  const heading = shown?.element.querySelector(`[data-section="${CSS.escape(route.query.get('section') ?? '')}"]`)
    // a former anchor is an element within its heading
    ?.closest('h1, h2, h3, h4, h5, h6');
  if (!(heading instanceof HTMLElement)) {
    window.scrollTo({ top: 0 });
    return;
  }
  heading.scrollIntoView();
  if (document.activeElement?.id !== 'search') heading.focus({ preventScroll: true });
  // a picture above it moves the heading when it arrives
  for (const picture of shown?.element.querySelectorAll('img') ?? []) {
    if (!picture.complete) picture.addEventListener('load', () => heading.scrollIntoView(), { once: true });
  }
}

/**
 * Follows a link to the section that the URL names already, for which the browser does nothing.
 * @param {Event} event
 */
function scrollAgain({ target }) {
  if (target instanceof Element && target.closest('a')?.hash === location.hash) scrollToSection();
}
