/**
 * The part "Statistics" of the history: alerts by rule, severity and node, times to acknowledge and resolve, and notifications.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { SEVERITIES } from '../alert-list/alert-filter.js';
import { formatCount, formatSeconds } from '../format.js';
import { REFRESH_MS, csvLink, panel, periodPath, total } from './history-parts.js';
import { iconLabel } from '../icons.js';
import { cachedGet } from '../query-cache.js';
import { linkTo } from '../router.js';
import { loadingText } from '../ui.js';

const MAX_ROWS = 10;

/** The totals and the panels. */
export function statistics(report) {
  const response = cachedGet(periodPath('stats'), REFRESH_MS);
  if (!response.data) return html`<p class="muted panel pad">${loadingText(response)}</p>`;
  return html`<p class="small">Every alert that fired in the period counts, also consequences and silenced ones. The CSV has all rules, severities and nodes.</p>
    ${totals(response.data)}${tables(response.data, report)}`;
}

function totals(stats) {
  const failed = Object.values(stats.by_receiver).reduce((sum, states) => sum + (states.failed ?? 0), 0);
  return html`<div class="period-totals">
    ${total(formatCount(stats.fired), 'alerts fired')}
    ${total(formatSeconds(stats.mtta_seconds), 'mean time to acknowledge (MTTA)')}
    ${total(formatSeconds(stats.mttr_seconds), 'mean time to resolve (MTTR)')}
    ${total(formatCount(failed), 'failed notifications')}</div>`;
}

function tables(stats, report) {
  const noisiest = (stats.noisiest ?? Object.entries(stats.by_rule).map(([rule, fired]) => ({ rule, fired })).sort((a, b) => b.fired - a.fired))
    .map((row) => ({
      name: html`<a href=${linkTo('rules', row.rule)}>${row.rule}</a>`,
      fired: row.fired,
      mtta: row.mtta_seconds ?? stats.mtta_by_rule?.[row.rule],
      mttr: row.mttr_seconds ?? stats.mttr_by_rule?.[row.rule],
    }));
  const bySeverity = SEVERITIES.map((severity) => ({
    name: iconLabel(severity),
    fired: stats.by_severity[severity] ?? 0,
    mtta: stats.mtta_by_severity?.[severity],
    mttr: stats.mttr_by_severity?.[severity],
  }));
  const byNode = Object.entries(stats.by_node ?? {}).sort(([, a], [, b]) => b - a).map(([node, fired]) => ({
    name: node || 'cluster-wide', fired, mtta: stats.mtta_by_node?.[node], mttr: stats.mttr_by_node?.[node],
  }));
  return html`<div class="columns even">
    ${panel('rules', 'By rule', statsTable('rules', 'Rule', noisiest), csvLink(periodPath('report', { csv: 'statistics' }), 'the statistics'))}
    ${panel('receivers', 'Notifications', html`<p class="small note">Messages are all that went out in the period, also calls that nobody took. The other columns count each change of an alert.</p>${receiverTable(stats.by_receiver, report.receivers)}`,
    csvLink(periodPath('report', { csv: 'notifications' }), 'the notifications'))}
    ${panel('severities', 'By severity', statsTable('severities', 'Severity', bySeverity))}
    ${stats.by_node ? panel('nodes', 'By node', statsTable('nodes', 'Node', byNode)) : nothing}
  </div>`;
}

/** Alerts fired, with a bar relative to the highest row, and mean times. */
function statsTable(id, heading, allRows) {
  if (!allRows.length) return html`<p class="muted">No alerts fired.</p>`;
  const rows = allRows.slice(0, MAX_ROWS);
  const highest = Math.max(1, ...rows.map((row) => row.fired));
  return html`<div class="scroll" tabindex="0" role="region" aria-labelledby="${id}-title"><table class="responsive">
    <thead><tr><th>${heading}</th><th class="right">Fired</th><th class="right">MTTA</th><th class="right">MTTR</th></tr></thead>
    <tbody>${rows.map(({ name, fired, mtta, mttr }) => html`<tr><td class="title">${name}</td>
      <td class="right bar-count" data-label="fired"><svg viewBox="0 0 100 8" preserveAspectRatio="none" aria-hidden="true"><rect width=${(fired / highest) * 100} height="8"/></svg>
        <span>${formatCount(fired)}</span></td>
      <td class="right nowrap" data-label="MTTA">${formatSeconds(mtta)}</td>
      <td class="right nowrap" data-label="MTTR">${formatSeconds(mttr)}</td></tr>`)}</tbody></table></div>`;
}

function receiverTable(byReceiver, sent) {
  const messages = new Map(sent.map((one) => [one.receiver, one.messages]));
  const rows = Object.entries(byReceiver);
  if (!rows.length) return html`<p class="muted">No notifications.</p>`;
  return html`<div class="scroll" tabindex="0" role="region" aria-labelledby="receivers-title"><table class="responsive">
    <thead><tr><th>Receiver</th><th class="right">Messages</th><th class="right">Delivered</th><th class="right">Pending</th><th class="right">Skipped</th><th class="right">Failed</th></tr></thead>
    <tbody>${rows.map(([name, states]) => html`<tr><td class="title">${name}</td><td class="right" data-label="messages">${messages.get(name) ?? 0}</td>
      <td class="right" data-label="delivered">${states.sent ?? 0}</td>
      <td class="right" data-label="pending">${states.pending ?? 0}</td><td class="right" data-label="skipped">${states.skipped ?? 0}</td>
      <td class="right ${states.failed ? 'tone-crit' : ''}" data-label="failed"><b>${states.failed ?? 0}</b></td></tr>`)}</tbody></table></div>`;
}
