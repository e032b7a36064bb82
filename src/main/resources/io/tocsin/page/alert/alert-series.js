/**
 * Finds the series of readings that an alert is about, and its limits, for charts.
 * @module
 */
import { isExternal } from './alert-text.js';
import { capitalize, humanize } from '../format.js';
import { cachedGet } from '../query-cache.js';

const REFRESH_MS = 15_000;
const TITLE_ENDINGS = { throughput: ' throughput', latency: ' latency', resource_usage: ' usage', health_check: ' check' };

/** The response with all series of the alert's node or cluster in the last hour; none for an alert of another system. */
export function seriesAround(alert) {
  const query = new URLSearchParams({ cluster: alert.cluster, since: '1h' });
  if (alert.node) query.set('node', alert.node);
  return cachedGet(isExternal(alert) ? null : `/api/v1/series?${query}`, REFRESH_MS);
}

/** The charts of the windows and totals that an alert rests on, the one with its limit first. */
export function windowsOf(alert) {
  const { data } = cachedGet(`/api/v1/series?${new URLSearchParams({ cluster: alert.cluster, alert_id: alert.id })}`, REFRESH_MS);
  return (data?.series ?? []).filter(({ type, points }) => /^(window|total|finding)$/.test(type) && points.length)
    .sort((a, b) => b.limits.length - a.limits.length);
}

/** The readings that one of these windows sums up, if they are a metric. */
export function seriesOfWindow(windows, allSeries) {
  const name = ({ node, key, labels }) => JSON.stringify([node, key.name, labels]);
  return allSeries.find((series) => windows.some((each) => each.type === 'window' && name(each) === name(series)));
}

/**
 * The series that the alert is about; null if there is none. The server names the alerts of each series. One of an earlier
 * version does not: then it is the only series on which a rule of the alert has set a limit.
 */
export function matchingSeries(alert, allSeries) {
  const rules = ruleNames(alert);
  const limited = ({ limits }) => limits.some(({ rule }) => rules.has(rule));
  const own = allSeries.filter((series) => (series.alert_keys ? series.alert_keys.includes(alert.key) : limited(series)));
  const narrowed = own.length > 1 ? own.filter(limited) : own;
  return narrowed.length === 1 ? narrowed[0] : null;
}

/** The limits to draw: the alert's own, or else those that its rules set for the series. */
export function limitsFor(alert, series) {
  if (typeof alert.limit === 'number') {
    return [{ limit: alert.limit, limit_type: alert.limit_type, severity: alert.severity, set_by: alert.context?.limit_set_by }];
  }
  const rules = ruleNames(alert);
  return (series?.limits ?? []).filter((limit) => rules.has(limit.rule) && typeof limit.limit === 'number');
}

function ruleNames(alert) {
  return new Set(alert.rules.map((rule) => rule.name));
}

/** The title of a series: "Append latency", "Memory usage". */
export function seriesTitle(series) {
  return capitalize(humanize(seriesSubject(series)).replace(/^exesdb\b/, 'ExESDB') + (TITLE_ENDINGS[series.type] ?? ''));
}

/** What a series measures: "append", "memory". */
export function seriesSubject({ type, key }) {
  return key.operation ?? key.resource_type ?? key.check_name ?? key.metric_name ?? key.name ?? type;
}
