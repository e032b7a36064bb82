/**
 * Icons and colours for severities, states and health. Every icon has its own shape, so colour is never the only signal.
 * @module
 */
import { html, svg } from './lib/lit-html.js';
import { capitalize } from './format.js';

/** The logo. */
export const LOGO = html`<svg viewBox="0 0 16 16" aria-hidden="true"><path d="M8 1.800c-2.700 0-4.200 1.800-4.500 4.700-.2 2.400-.7 3.400-1.600 4.400h12.200c-.9-1-1.400-2-1.600-4.400C12.200 3.600 10.700 1.800 8 1.800zM6.300 12.300a1.800 1.800 0 0 0 3.400 0z" fill="currentColor"/></svg>`;

const SHAPES = {
  critical: svg`<path d="M5.2 1h5.6L15 5.2v5.6L10.8 15H5.2L1 10.8V5.2z" fill="currentColor"/><path class="cut" d="M8 4.2v4.6M8 11v1"/>`,
  warning: svg`<path d="M8 1.6 15.3 14.4H.7z" fill="currentColor" stroke="currentColor" stroke-linejoin="round"/><path class="cut" d="M8 6.2v3.6M8 11.4v1"/>`,
  info: svg`<circle cx="8" cy="8" r="7" fill="currentColor"/><path class="cut" d="M8 7.4v4.2M8 4.4v1"/>`,
  healthy: svg`<circle cx="8" cy="8" r="6.3" class="line"/><path class="line" d="m5 8.2 2.2 2.2L11.2 6"/>`,
  degraded: svg`<circle cx="8" cy="8" r="6.3" class="line"/><path d="M8 1.7a6.3 6.3 0 0 1 0 12.6z" fill="currentColor"/>`,
  unhealthy: svg`<path d="M5.2 1h5.6L15 5.2v5.6L10.8 15H5.2L1 10.8V5.2z" fill="currentColor"/><path class="cut" d="m5.4 5.4 5.2 5.2m0-5.2-5.2 5.2"/>`,
  unknown: svg`<circle cx="8" cy="8" r="6.3" class="line dashed"/>`,
  acknowledged: svg`<circle cx="8" cy="8" r="6.3" class="line"/><circle cx="8" cy="8" r="2.4" fill="currentColor"/>`,
  resolved: svg`<circle cx="8" cy="8" r="6.3" class="line"/><path class="line" d="m5 8.2 2.2 2.2L11.2 6"/>`,
  pending: svg`<circle cx="8" cy="8" r="6.3" class="line dashed"/><path class="line" d="M8 4.6V8l2.2 1.4"/>`,
  escalated: svg`<path class="line" d="M3.6 8.4 8 4l4.4 4.4M3.6 12.6 8 8.2l4.4 4.4"/>`,
  sent: svg`<path class="line" d="M1.8 8 14 2.4 11 13.6 7.4 9.4zM7.4 9.4 14 2.4"/>`,
  failed: svg`<path class="line" d="m4 4 8 8m0-8-8 8"/>`,
  silenced: svg`<path class="line" d="M2.6 11.4h10.8c-1.6-1.6-.4-8.6-5.4-8.6s-3.8 7-5.4 8.6zM6.8 13.8h2.4M2 2l12 12"/>`,
  skipped: svg`<path class="line" d="M3 8h10"/>`,
  dot: svg`<circle cx="8" cy="8" r="3.4" fill="currentColor"/>`,
};

/** Words that share the icon of another. */
const ALIASES = {
  fail: 'unhealthy', lost: 'unhealthy', pass: 'healthy', available: 'healthy', ok: 'healthy', active: 'healthy',
  timeout: 'degraded', quarantined: 'unhealthy', retry: 'pending', disabled: 'skipped',
};

const TONES = {
  critical: 'crit', unhealthy: 'crit', fail: 'crit', failed: 'crit', lost: 'crit', quarantined: 'crit',
  warning: 'warn', degraded: 'warn', timeout: 'warn', retry: 'warn', escalated: 'warn',
  info: 'info',
  healthy: 'ok', pass: 'ok', ok: 'ok', resolved: 'ok', available: 'ok', active: 'ok',
};

/** The CSS class with the colour of a word such as "critical" or "degraded". */
export function toneClass(word) {
  return `tone-${TONES[word] ?? 'neutral'}`;
}

/** The icon of a word, for use beside text that says the same. */
export function icon(word) {
  const shape = SHAPES[word] ?? SHAPES[ALIASES[word]] ?? SHAPES.unknown;
  return html`<svg class="icon ${toneClass(word)}" viewBox="0 0 16 16" aria-hidden="true" focusable="false">${shape}</svg>`;
}

/** The icon of a word and the word itself, or another text. */
export function iconLabel(word, text = capitalize(word)) {
  return html`<span class="icon-label ${toneClass(word)}">${icon(word)}<span>${text}</span></span>`;
}
