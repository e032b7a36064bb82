/**
 * The sparkline in an alert's row: the last hour of its reading, with the limit as a dashed line.
 * @module
 */
import { html, nothing, svg } from '../lib/lit-html.js';
import { limitsFor, matchingSeries, seriesAround } from '../alert/alert-series.js';
import { sourceUrl } from '../alert/alert-text.js';
import { formatNumber, formatValue } from '../format.js';

const WIDTH = 110;
const HEIGHT = 34;
const PADDING = 3;

/** The sparkline of an alert; without a series of its own, a box of the same size with the link to its source, if it has one. */
export function sparkline(alert) {
  const url = sourceUrl(alert);
  if (url) return html`<div class="sparkline"><a class="source" href=${url} title=${url} target="_blank" rel="noopener noreferrer">Source ↗</a></div>`;
  const { data } = seriesAround(alert);
  const series = data ? matchingSeries(alert, data.series) : null;
  const points = series?.points.filter(([, value]) => typeof value === 'number') ?? [];
  return html`<div class="sparkline">${points.length ? drawing(points, limitsFor(alert, series), series.unit) : nothing}</div>`;
}

function drawing(points, limits, unit) {
  const values = [...points.map(([, value]) => value), ...limits.map(({ limit }) => limit)];
  const min = Math.min(...values);
  const max = Math.max(...values);
  const from = points[0][0];
  const to = points.at(-1)[0];
  const x = (at) => ((at - from) / (to - from || 1)) * (WIDTH - 2 * PADDING) + PADDING;
  const y = (value) => HEIGHT - PADDING - ((value - min) / (max - min || 1)) * (HEIGHT - 2 * PADDING);
  const line = points.map(([at, value], i) => `${i ? 'L' : 'M'}${x(at).toFixed(1)} ${y(value).toFixed(1)}`).join('');
  const last = points.at(-1)[1];
  const label = `Last hour: now ${formatValue(last, unit)}${limits.map(({ limit }) => `, limit ${formatNumber(limit)}`).join('')}`;
  return html`
    <svg viewBox="0 0 ${WIDTH} ${HEIGHT}" role="img" aria-label=${label}>
      ${limits.map(({ limit }) => svg`<path class="sparkline-limit" d="M0 ${y(limit).toFixed(1)}H${WIDTH}"/>`)}
      ${svg`<path class="sparkline-line" d=${line}/><circle class="sparkline-dot" cx=${x(to)} cy=${y(last)} r="2.6"/>`}
    </svg>`;
}
