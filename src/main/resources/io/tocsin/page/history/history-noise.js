/**
 * The part "What is noise" of the history: the types of alerts, with the one to fix first on top.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { formatCount, pluralize } from '../format.js';
import { countCell, csvLink, panel, partLink, periodPath } from './history-parts.js';
import { linkTo } from '../router.js';

/** The panels. */
export function noise(report) {
  return html`${report.fix_first ? advice(report.fix_first, report.noise[0]) : nothing}
    ${panel('noise', 'By alert type', report.noise.length ? table(report) : html`<p class="muted">No alert fired in this period.</p>`,
    csvLink(periodPath('report', { csv: 'noise' }), 'the types of alerts'))}`;
}

function advice(first, type) {
  return html`<section class="panel pad fix-first" aria-labelledby="fix-title"><h2 id="fix-title">Fix first: ${first.alert_type}</h2>
    <p>${first.because} <a href=${linkTo('alert', type.example_id)}>Open the latest one</a>.</p>
    <p class="muted">${type.tune ? html`To find a better threshold, run <code>${type.tune}</code>`
    : 'No threshold of Tocsin decides on it, so change it where it is raised, such as in its Prometheus rule.'}</p></section>`;
}

function table({ noise: types, totals }) {
  return html`<div class="scroll" tabindex="0" role="group" aria-labelledby="noise-title"><table class="responsive noise">
    <thead><tr><th>Alert type</th>${['Problems', 'Paged', 'At night', 'Ended by itself', 'Nobody acted', 'Marked noise', 'Marked real'].map((name) => html`<th class="right">${name}</th>`)}</tr></thead>
    <tbody>${types.map((type) => html`<tr><td class="title"><a href=${partLink('', { q: `type=${type.alert_type}` })}>${type.alert_type}</a>${remarks(type)}</td>
      ${countCell(type.problems, 'problems')}${countCell(type.paged, 'paged')}${countCell(type.paged_at_night, 'at night')}
      ${countCell(type.ended_by_itself, 'ended by itself')}${countCell(type.nobody_acted, 'nobody acted')}
      ${countCell(type.marked_noise, 'marked noise')}${countCell(type.marked_real, 'marked real')}</tr>`)}</tbody></table></div>
    <p class="small legend">The type that paged most often for nothing comes first: it was marked as noise, or it ended and nobody had acted.
      "Ended by itself" means within 10 minutes.
      ${totals.alert_types > types.length ? `These are ${types.length} of ${formatCount(totals.alert_types)} types; the CSV has all.` : ''}</p>`;
}

function remarks(type) {
  const also = [type.consequences ? pluralize(type.consequences, 'consequence') : null, type.silenced ? `${formatCount(type.silenced)} silenced` : null].filter(Boolean);
  return html`${also.length ? html`<div class="small">${type.problems ? 'also' : 'only'} ${also.join(' and ')}</div>` : nothing}
    ${type.tune && type.needless_paged ? html`<div class="small"><code>${type.tune}</code></div>` : nothing}`;
}
