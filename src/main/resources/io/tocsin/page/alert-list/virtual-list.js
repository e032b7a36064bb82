/**
 * A list of any length that renders only the rows on the screen. Rows have fixed heights and a key. A row keeps the focus
 * when it moves, and the visible rows stay in place when others are added or removed above them.
 * @module
 */
import { render } from '../lib/lit-html.js';
import { requestRender } from '../render.js';

/** How far beyond the screen rows are rendered. */
const OVERSCAN_PX = 400;
/** How many rows are compared to see which of them have moved. */
const PLACES = 10;

/** `<virtual-list>`: set `.items` to an array of `{key, height, template, heading}`, then call `renderRows()`. */
class VirtualList extends HTMLElement {
  /** @type {{key: string, height: number, template: () => any, heading?: boolean}[]} */
  #items = [];
  #tops = [0];
  #index = new Map();
  /** @type {Map<string, HTMLElement>} */
  #rows = new Map();
  /**
   * The row that had the focus last, until the focus is elsewhere on the page: its key and index. If it has left its place,
   * the key is null, and the index that of the row that is there now.
   */
  #lastFocused = null;
  #onViewportChange = () => requestRender();
  #onFocus = () => {
    const key = this.focusedKey;
    this.#lastFocused = key === null ? null : { key, index: this.#index.get(key) };
  };

  connectedCallback() {
    this.setAttribute('role', 'list');
    window.addEventListener('scroll', this.#onViewportChange, { passive: true });
    window.addEventListener('resize', this.#onViewportChange, { passive: true });
    document.addEventListener('focusin', this.#onFocus);
  }

  disconnectedCallback() {
    window.removeEventListener('scroll', this.#onViewportChange);
    window.removeEventListener('resize', this.#onViewportChange);
    document.removeEventListener('focusin', this.#onFocus);
  }

  set items(items) {
    if (items !== this.#items) {
      const scrolled = this.getBoundingClientRect().top < 0;
      const places = this.places;
      this.#items = items;
      this.#tops = new Array(items.length + 1);
      this.#tops[0] = 0;
      this.#index.clear();
      items.forEach((item, i) => {
        this.#tops[i + 1] = this.#tops[i] + item.height;
        this.#index.set(item.key, i);
      });
      const last = this.#lastFocused;
      if (this.#index.has(last?.key)) last.index = this.#index.get(last.key);
      this.style.height = `${this.#tops[items.length]}px`;
      const stays = this.#leastMoved(places)?.key;
      if (stays && last?.key === places[0].key && last.key !== stays) this.#lastFocused = { key: null, index: this.#index.get(stays) };
      if (scrolled) this.restore(places);
    }
  }

  /**
   * Where rows are on the screen, as `{key, y}`: the focused row, or the first visible one if the focus is elsewhere, and
   * some rows below it.
   */
  get places() {
    const top = this.getBoundingClientRect().top;
    const first = this.shows(this.focusedKey) ? this.#index.get(this.focusedKey) : this.#indexAt(-top);
    return this.#items.slice(first, first + PLACES).map(({ key }, i) => ({ key, y: top + this.#tops[first + i] }));
  }

  /** Scrolls so that rows are in their places again. */
  restore(places) {
    const distance = this.#leastMoved(places)?.distance ?? 0;
    if (Math.abs(distance) >= 1) window.scrollBy({ top: distance, behavior: 'instant' });
  }

  /** The row that has moved least. An alert that moves alone, to the end once it is acknowledged, must not move the others. */
  #leastMoved(places) {
    const top = this.getBoundingClientRect().top;
    return places.filter(({ key }) => this.#index.has(key))
      .map(({ key, y }) => ({ key, distance: top + this.#tops[this.#index.get(key)] - y }))
      .reduce((least, row) => (least && Math.abs(least.distance) <= Math.abs(row.distance) ? least : row), null);
  }

  /** Whether a row is on the screen. */
  shows(key) {
    const i = this.#index.get(key);
    const top = this.getBoundingClientRect().top;
    return i !== undefined && top + this.#tops[i + 1] > 0 && top + this.#tops[i] < window.innerHeight;
  }

  /** The index of the item at an offset from the top. */
  #indexAt(y) {
    let low = 0;
    let high = this.#items.length - 1;
    while (low < high) {
      const middle = (low + high + 1) >> 1;
      if (this.#tops[middle] <= y) low = middle;
      else high = middle - 1;
    }
    return Math.max(0, low);
  }

  /** Renders the visible rows. If the focused button goes, as "Acknowledge" gives way to "Undo", its row keeps the focus. */
  renderRows() {
    const focusedKey = this.focusedKey;
    const visible = new Set();
    if (this.#items.length) {
      const top = -this.getBoundingClientRect().top;
      const first = this.#indexAt(top - OVERSCAN_PX);
      const last = this.#indexAt(top + window.innerHeight + OVERSCAN_PX);
      for (let i = first; i <= last; i += 1) visible.add(i);
      const focused = this.#index.get(focusedKey);
      if (focused !== undefined) visible.add(focused);
    }
    const keys = new Set([...visible].map((i) => this.#items[i].key));
    for (const [key, row] of this.#rows) {
      if (!keys.has(key)) {
        row.remove();
        this.#rows.delete(key);
      }
    }
    this.#sortElements([...visible].sort((a, b) => a - b).map((i) => this.#renderRow(i)));
    if (focusedKey !== null && this.focusedKey === null) this.#focusFirst(this.#rows.get(focusedKey));
  }

  #focusFirst(row) {
    row?.querySelector('a, button')?.focus({ preventScroll: true });
  }

  /** Sorts the elements for screen readers. The focused row stays where it is in the DOM, as moving it would take the focus. */
  #sortElements(rows) {
    let at = this.firstElementChild;
    for (const row of rows) {
      if (row !== at && row.contains(document.activeElement)) {
        while (at !== row) {
          const next = at.nextElementSibling;
          this.append(at);
          at = next;
        }
      }
      if (row === at) at = at.nextElementSibling;
      else this.insertBefore(row, at);
    }
  }

  #renderRow(i) {
    const item = this.#items[i];
    let row = this.#rows.get(item.key);
    if (!row) {
      row = document.createElement('div');
      row.className = 'item';
      row.dataset.key = item.key;
      row.setAttribute('role', 'listitem');
      this.#rows.set(item.key, row);
      this.append(row);
    }
    row.setAttribute('aria-setsize', this.#items.length);
    row.setAttribute('aria-posinset', i + 1);
    const transform = `translateY(${this.#tops[i]}px)`;
    if (row.style.transform !== transform) row.style.transform = transform;
    const height = `${item.height}px`;
    if (row.style.height !== height) row.style.height = height;
    render(item.template(), row);
    return row;
  }

  /** The key of the focused row; null if the focus is elsewhere. */
  get focusedKey() {
    const row = this.contains(document.activeElement) ? document.activeElement.closest('.item') : null;
    return row?.dataset.key ?? null;
  }

  /**
   * Moves the focus to the next row, or to the previous one if the step is negative; skips headings. If the focused row has
   * left its place, its former neighbours are next. Without one, the first visible row is next, or the last of the list.
   */
  moveFocus(step) {
    let i = step > 0 ? this.#indexAt(-this.getBoundingClientRect().top) - 1 : this.#items.length;
    if (this.#lastFocused) {
      const index = Math.min(this.#lastFocused.index, this.#items.length);
      i = step < 0 || this.#index.has(this.#lastFocused.key) ? index : index - 1;
    }
    do {
      i += Math.sign(step);
    } while (this.#items[i]?.heading);
    if (this.#items[i]) this.focusRow(this.#items[i].key);
  }

  /** Focuses a row and scrolls it into view; returns false if there is none. */
  focusRow(key) {
    const i = this.#index.get(key);
    if (i === undefined) return false;
    this.#renderRow(i);
    const row = this.#rows.get(key);
    this.#focusFirst(row);
    const { top, bottom } = row.getBoundingClientRect();
    const min = 120;
    const max = window.innerHeight - 24;
    if (top < min) window.scrollBy({ top: top - min, behavior: 'instant' });
    else if (bottom > max) window.scrollBy({ top: bottom - max, behavior: 'instant' });
    requestRender();
    return true;
  }
}

customElements.define('virtual-list', VirtualList);
