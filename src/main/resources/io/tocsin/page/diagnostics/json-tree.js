/**
 * A collapsible tree of any JSON value. Collapsed branches are not rendered, so a large value costs nothing.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { formatNumber, pluralize } from '../format.js';
import { requestRender } from '../render.js';

const MAX_ENTRIES = 200;
/** A branch with more entries is collapsed at first. */
const MAX_EXPANDED = 12;
/** The branches that the user expanded or collapsed, by path. */
const toggled = new Map();

const BYTE_FIELDS = /bytes|memory|heap|rss|size|used|total|max|direct|free/i;
const MEBIBYTE = 1_048_576;

/**
 * The tree of a value.
 * @param {any} value
 * @param {string} path identifies the tree on this page
 * @param {number} depth how many levels are expanded at first
 */
export function jsonTree(value, path, depth = 2) {
  if (!isBranch(value)) return html`<p class="tree">${leaf(value, path)}</p>`;
  return html`<ul class="tree">${entries(value, path, depth)}</ul>`;
}

function isBranch(value) {
  return value !== null && typeof value === 'object' && Object.keys(value).length > 0;
}

function entries(value, path, depth) {
  const all = Object.entries(value);
  return html`${all.slice(0, MAX_ENTRIES).map(([name, child]) => entry(name, child, `${path}/${name}`, depth))}
    ${all.length > MAX_ENTRIES ? html`<li class="tree-note">${pluralize(all.length - MAX_ENTRIES, 'more entry', 'more entries')}</li>` : nothing}`;
}

function entry(name, value, path, depth) {
  if (!isBranch(value)) return html`<li><span class="tree-name">${name}</span>${leaf(value, name)}</li>`;
  const expanded = toggled.get(path) ?? (depth > 0 && Object.keys(value).length <= MAX_EXPANDED);
  const toggle = () => {
    toggled.set(path, !expanded);
    requestRender();
  };
  return html`<li><button class="tree-toggle" aria-expanded=${expanded} @click=${toggle}><span class="tree-name">${name}</span><span class="tree-note">${size(value)}</span></button>
    ${expanded ? html`<ul>${entries(value, path, depth - 1)}</ul>` : nothing}</li>`;
}

function size(value) {
  return Array.isArray(value) ? pluralize(value.length, 'item') : pluralize(Object.keys(value).length, 'field');
}

function leaf(value, name) {
  if (value === null) return html`<span class="tree-note">null</span>`;
  if (typeof value === 'object') return html`<span class="tree-note">empty</span>`;
  if (typeof value !== 'number') return html`<span class="tree-${typeof value}">${String(value)}</span>`;
  const isBytes = value >= MEBIBYTE && BYTE_FIELDS.test(name);
  return html`<span class="tree-number">${value.toLocaleString('en-GB', { maximumSignificantDigits: 16 })}</span>${
    isBytes ? html` <span class="tree-note">${formatBytes(value)}</span>` : nothing}`;
}

/** Bytes in binary units. */
function formatBytes(value) {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];
  let n = value;
  let i = 0;
  while (Math.abs(n) >= 1024 && i < units.length - 1) {
    n /= 1024;
    i += 1;
  }
  return `${formatNumber(n)} ${units[i]}`;
}
