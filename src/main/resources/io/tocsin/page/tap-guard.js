/**
 * Makes a second tap harmless. A button ignores the pointer for a moment after it was pressed, and after it has appeared, moved or
 * changed where a finger has just been, or where a button with `data-expires` is or was. It has `aria-disabled` meanwhile, and keys still
 * work. The page behind the link of a notification has this script inline, so it must import and export nothing.
 * @module
 */

/** Longer than a double click, and than a finger needs to stop. */
const HOLD_MS = 800;
/** A slow reply can move a list this long after the tap. */
const WATCH_MS = 10_000;
/** How far a second tap may miss the first, in pixels. */
const SPREAD = [-20, 0, 20];

/** @type {Map<Element|'finger', {x: number, y: number, until: number}>} the places in the window that are watched */
const places = new Map();
/** @type {Map<Element, string>} the buttons in those places, with what each stands for */
let known = new Map();
/** @type {WeakMap<Element, number>} the timer that releases each button */
const releases = new WeakMap();

/** @param {Element} button */
function hold(button) {
  button.setAttribute('aria-disabled', 'true');
  clearTimeout(releases.get(button));
  releases.set(button, setTimeout(() => button.removeAttribute('aria-disabled'), HOLD_MS));
}

/**
 * A table reuses a button when its rows move up, so the text of the row counts too.
 * @param {HTMLButtonElement} button
 */
function meaning(button) {
  return [button.disabled, button.getAttribute('aria-label'), (button.closest('tr') ?? button).textContent].join();
}

function watchedButtons() {
  places.forEach(({ until }, key) => until < performance.now() && places.delete(key));
  const points = [...places.values()].flatMap(({ x, y }) => SPREAD.flatMap((dx) => SPREAD.map((dy) => [x + dx, y + dy])));
  const buttons = points.flatMap(([x, y]) => document.elementFromPoint(x, y)?.closest('button') ?? []);
  return new Map(buttons.map((button) => [button, meaning(button)]));
}

/** Takes the buttons as the user sees them, and watches the place of each one that will go by itself. */
function remember() {
  for (const button of document.querySelectorAll('[data-expires]')) {
    const { x, y, width, height } = button.getBoundingClientRect();
    places.set(button, { x: x + width / 2, y: y + height / 2, until: performance.now() + WATCH_MS });
  }
  known = watchedButtons();
}

function holdNewcomers() {
  const before = known;
  remember();
  known.forEach((text, button) => before.get(button) !== text && hold(button));
}

document.addEventListener('pointerdown', ({ clientX: x, clientY: y }) => {
  places.set('finger', { x, y, until: performance.now() + WATCH_MS });
  remember();
}, true);
document.addEventListener('click', (event) => {
  const button = event.target instanceof Element ? event.target.closest('button') : null;
  // a key makes a click with a count of zero
  if (!button || !event.detail) return;
  if (button.hasAttribute('aria-disabled')) {
    event.preventDefault();
    event.stopPropagation();
  } else if (button.form || button.dataset.act) {
    // the others only change what is shown, and may be pressed as fast as one likes
    hold(button);
  }
}, true);
document.addEventListener('scroll', remember, true);
// the page scrolls to what it focuses, after this event
document.addEventListener('focusin', () => queueMicrotask(holdNewcomers));
new MutationObserver(holdNewcomers)
  .observe(document.body, { subtree: true, childList: true, characterData: true, attributeFilter: ['aria-label', 'class', 'disabled', 'open'] });
// a page that has just been loaded cannot know where the last tap was
document.querySelectorAll('button').forEach(hold);
