/**
 * The `<time-chart>` element: line charts over time, drawn by uPlot.
 * @module
 */
import { html, render } from '../lib/lit-html.js';
import { formatNumber, formatValue } from '../format.js';

const DARK_MODE = matchMedia('(prefers-color-scheme: dark)');
/** Dash patterns and colours, which tell 36 lines apart. */
const DASHES = [[], [8, 3], [3, 3], [9, 3, 2, 3], [1, 3], [14, 4]];
const COLOUR_COUNT = 6;
/** Distances between the ticks of an axis: whole numbers, and seconds. */
const WHOLE_STEPS = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000];
const TIME_STEPS = [1, 2, 5, 10, 15, 30, 60, 120, 360, 720, 1440, 2880, 7200, 14_400].map((one) => one * 60);
/** A chart whose data is the same is redrawn this often, to move with the time. */
const REDRAW_MS = 5_000;

/** The style of the nth line of a chart: the number of its colour, and its dash pattern. */
export function lineStyle(n) {
  return { colour: (n % COLOUR_COUNT) + 1, dash: DASHES[(n + Math.floor(n / COLOUR_COUNT)) % DASHES.length] };
}

/**
 * `.data` is `{lines: [{name, points: [[ms, value]], strong}], limits: [{limit, severity}], events: [{at, text}], unit,
 * from, to, height, stepped, whole, gaps, min, max}`. With `gaps`, a null value breaks the line. The last values are in the element's label, for screen readers.
 */
class TimeChart extends HTMLElement {
  #data = null;
  #plot = null;
  /** Names the limits below the plot, where no label can cover a line. */
  #limitKey = Object.assign(document.createElement('div'), { className: 'limit-key' });
  #drawnAt = 0;
  #resizeObserver = new ResizeObserver(() => this.#resize());
  #onThemeChange = () => this.#createPlot();

  connectedCallback() {
    this.#resizeObserver.observe(this);
    DARK_MODE.addEventListener('change', this.#onThemeChange);
    this.#createPlot();
  }

  disconnectedCallback() {
    this.#resizeObserver.disconnect();
    DARK_MODE.removeEventListener('change', this.#onThemeChange);
    this.#plot?.destroy();
    this.#plot = null;
  }

  set data(data) {
    const before = this.#data;
    if (before && Date.now() - this.#drawnAt < REDRAW_MS && sameData(before, data)) return;
    this.#data = data;
    this.#drawnAt = Date.now();
    this.setAttribute('role', 'img');
    this.setAttribute('aria-label', description(data));
    render((data.limits ?? []).map(limitLabel), this.#limitKey);
    if (!this.isConnected) return;
    const same = before && this.#plot && before.lines.length === data.lines.length
      && before.lines.every((line, i) => line.name === data.lines[i].name);
    if (same) this.#plot.setData(columns(data));
    else this.#createPlot();
  }

  #resize() {
    if (this.#plot && this.clientWidth) this.#plot.setSize({ width: this.clientWidth, height: this.#height() });
    else this.#createPlot();
  }

  #height() {
    return this.#data?.height ?? 180;
  }

  #createPlot() {
    const Plot = globalThis.uPlot;
    this.#plot?.destroy();
    this.#plot = null;
    if (!Plot || !this.#data || !this.isConnected || !this.clientWidth) return;
    this.#plot = new Plot(this.#options(Plot), columns(this.#data), this);
    this.append(this.#limitKey);
  }

  #options(Plot) {
    const css = getComputedStyle(this);
    const colour = (name) => css.getPropertyValue(name).trim();
    const font = `11px ${css.fontFamily}`;
    const axis = {
      stroke: colour('--ink-3'), font, grid: { stroke: colour('--rule'), width: 1 }, ticks: { show: false },
    };
    const paths = this.#data.stepped ? Plot.paths.stepped({ align: 1 }) : undefined;
    return {
      width: this.clientWidth,
      height: this.#height(),
      padding: [10, 16, 0, 0],
      legend: { show: false },
      cursor: { y: false, drag: { x: false, y: false }, points: { size: 6 } },
      scales: {
        x: { range: (_, low, high) => [this.#data.from / 1000 || low, this.#data.to / 1000 || high] },
        y: { range: (_, low, high) => this.#range(low, high) },
      },
      axes: [
        { ...axis, size: 26, space: 70, incrs: TIME_STEPS, values: (_, ticks) => ticks.map(ticks[1] - ticks[0] > 80_000 ? shortDate : shortTime) },
        { ...axis, size: 56, space: 34, ...(this.#data.whole ? { incrs: WHOLE_STEPS } : {}), values: (_, ticks) => ticks.map(shortNumber) },
      ],
      series: [{}, ...this.#data.lines.map((line, i) => ({
        label: line.name,
        stroke: colour(`--line-${lineStyle(i).colour}`),
        dash: lineStyle(i).dash,
        width: line.strong ? 2.5 : 1.75,
        // a single reading draws no line, so the newest one has a dot
        points: this.#data.gaps ? { show: true, size: 4 } : { show: false, size: 6, width: 3, filter: newestPoint },
        spanGaps: !this.#data.gaps,
        paths,
      }))],
      hooks: {
        draw: [(plot) => this.#annotate(plot, colour, font)],
      },
    };
  }

  #range(low, high) {
    const limits = (this.#data.limits ?? []).map((one) => one.limit);
    const min = Math.min(low ?? 0, ...limits, this.#data.min ?? Infinity);
    const max = Math.max(high ?? 1, ...limits, this.#data.max ?? -Infinity);
    const margin = (max - min || Math.abs(max) || 1) * 0.08;
    return [this.#data.min === min ? min : min - margin, this.#data.max === max ? max : max + margin];
  }

  /** Draws limits as horizontal lines, and events as vertical ones with their labels on top of everything. */
  #annotate(plot, colour, font) {
    const { ctx, bbox } = plot;
    const scale = devicePixelRatio;
    const right = bbox.left + bbox.width;
    const bottom = bbox.top + bbox.height;
    ctx.save();
    ctx.font = font.replace('11px', `${11 * scale}px`);
    const labels = [];
    for (const { limit, severity } of this.#data.limits ?? []) {
      const y = plot.valToPos(limit, 'y', true);
      drawLine(ctx, colour(severity === 'critical' ? '--crit' : '--warn'), [5 * scale, 4 * scale], [bbox.left, y, right, y]);
    }
    for (const { at, text } of this.#data.events ?? []) {
      const x = plot.valToPos(at / 1000, 'x', true);
      if (x < bbox.left || x > right) continue;
      const ink = colour('--ink-3');
      drawLine(ctx, ink, [2 * scale, 3 * scale], [x, bbox.top, x, bottom]);
      const width = x > bbox.left + bbox.width * 0.8 ? ctx.measureText(text).width + 8 * scale : 0;
      labels.push({ text, ink, x: x + 4 * scale - width, y: bottom - 5 * scale });
    }
    labels.forEach((label) => drawLabel(ctx, label, colour('--panel')));
    ctx.restore();
  }
}

function newestPoint(plot, line) {
  const index = plot.data[line].findLastIndex((value) => value !== null);
  return index < 0 ? null : [index];
}

function limitLabel({ limit, severity, set_by: row }) {
  return html`<span><svg class="line-sample ${severity === 'critical' ? 'tone-crit' : 'tone-warn'}" viewBox="0 0 26 4" aria-hidden="true"><path
    d="M0 2h26" stroke-dasharray="5 4"/></svg> ${severity} limit ${formatNumber(limit)}${row ? ` (${row})` : ''}</span>`;
}

function drawLine(ctx, ink, dash, [fromX, fromY, toX, toY]) {
  ctx.strokeStyle = ink;
  ctx.lineWidth = 1.25 * devicePixelRatio;
  ctx.setLineDash(dash);
  ctx.beginPath();
  ctx.moveTo(fromX, fromY);
  ctx.lineTo(toX, toY);
  ctx.stroke();
}

/** Draws a text on a background, as lines may run below it. */
function drawLabel(ctx, { text, ink, x, y }, background) {
  const scale = devicePixelRatio;
  ctx.textAlign = 'left';
  ctx.textBaseline = 'alphabetic';
  ctx.fillStyle = background;
  ctx.fillRect(x - 2 * scale, y - 10 * scale, ctx.measureText(text).width + 4 * scale, 13 * scale);
  ctx.fillStyle = ink;
  ctx.fillText(text, x, y);
}

/** Whether two charts differ in their time range only. */
function sameData(a, b) {
  return a.lines.length === b.lines.length && a.lines.every((line, i) => line.name === b.lines[i].name
    && line.points === b.lines[i].points) && JSON.stringify([a.limits, a.events]) === JSON.stringify([b.limits, b.events]);
}

/** A number that fits beside an axis: "300G" for 300,000,000,000. */
function shortNumber(value) {
  const [size, prefix] = [[1e12, 'T'], [1e9, 'G'], [1e6, 'M']].find(([least]) => Math.abs(value) >= least) ?? [1, ''];
  return formatNumber(value / size) + prefix;
}

function shortTime(s) {
  return new Date(s * 1000).toLocaleTimeString('en-GB', { hour: '2-digit', minute: '2-digit' });
}

function shortDate(s) {
  return new Date(s * 1000).toLocaleDateString('en-GB', { day: 'numeric', month: 'short' });
}

/** The data as uPlot needs it: the times of all lines in seconds, and a row of values for each line. */
function columns(data) {
  const times = [...new Set(data.lines.flatMap((line) => line.points.map(([at]) => at)))].sort((a, b) => a - b);
  const rows = data.lines.map((line) => {
    const values = new Map(line.points);
    return times.map((at) => values.get(at) ?? null);
  });
  return [times.map((at) => at / 1000), ...rows];
}

function description(data) {
  const lines = data.lines.slice(0, 8).map((line) => `${line.name} ${formatValue(line.points.at(-1)?.[1], data.unit)}`);
  const limits = (data.limits ?? []).map((one) => `limit ${formatNumber(one.limit)}`);
  return `Chart with last values: ${[...lines, ...limits].join(', ')}`;
}

customElements.define('time-chart', TimeChart);
