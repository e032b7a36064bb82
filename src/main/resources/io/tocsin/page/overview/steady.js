/**
 * Keeps the overview still for its user: nothing in it changes its place under a finger, the pointer or the focus.
 * @module
 */

/** @type {Map<string, any>} What each part has shown last, by its name. */
const shown = new Map();
let holding = false;
let shownFor = '';

/**
 * Begins a rendering.
 * @param {boolean} held whether the user is pointing at something
 * @param {string} question what the user has asked for, such as a search; another one is answered at once
 */
export function hold(held, question) {
  holding = held && question === shownFor;
  shownFor = question;
}

/**
 * A value, or the former one while the user is pointing.
 * @template T
 * @param {string} part
 * @param {T} value
 * @returns {T}
 */
export function steady(part, value) {
  if (!holding || !shown.has(part)) shown.set(part, value);
  return shown.get(part);
}

/**
 * The items of a list that are shown. While the user is pointing, those are the former ones in their former order, but in their present states.
 * @template {{key: string}} T
 * @param {string} part
 * @param {T[]} wanted those that are to be shown
 * @param {T[]} all
 * @returns {T[]}
 */
export function inPlace(part, wanted, all) {
  const placed = steady(part, wanted);
  if (placed === wanted) return wanted;
  const present = new Map(all.map((item) => [item.key, item]));
  return placed.map((item) => present.get(item.key) ?? item);
}

/** Called before a rendering. After it, the link of an item that had the focus has it again, wherever that item has moved. */
export function keepFocus() {
  const focused = document.activeElement?.getAttribute('data-item');
  if (!focused) return;
  queueMicrotask(() => {
    const links = /** @type {HTMLElement[]} */ ([...document.querySelectorAll('.overview [data-item]')]);
    const link = links.find(({ dataset }) => dataset.item === focused);
    if (link !== document.activeElement) link?.focus({ preventScroll: true });
  });
}
