/**
 * Finds the series of readings that an alert is about, and its limits, for charts.
 * @module
 */
import { cachedGet } from './query-cache.js';

const REFRESH_MS = 15_000;

/** The response with all series of the alert's node or cluster in the last hour. */
export function seriesAround(alert) {
  const query = new URLSearchParams({ cluster: alert.cluster, since: '1h' });
  if (alert.node) query.set('node', alert.node);
  return cachedGet(`/api/v1/series?${query}`, REFRESH_MS);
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
 * The series that matches the alert best: by the rules that set its limits, by its name, or by the alert's value. Null if
 * no match is certain.
 */
export function matchingSeries(alert, allSeries) {
  let best = null;
  let bestScore = 1;
  for (const series of allSeries) {
    const score = matchScore(alert, series);
    if (score > bestScore) {
      best = series;
      bestScore = score;
    }
  }
  return best;
}

function matchScore(alert, series) {
  const rules = ruleNames(alert);
  const words = [...Object.values(series.key), ...Object.values(series.labels)].filter(Boolean);
  const sameRule = series.limits.some((limit) => rules.has(limit.rule));
  const sameWords = words.filter((word) => alert.subject.includes(word) || alert.alert_type.includes(word)).length;
  // a value alone proves nothing: many series are at 0 or 100 once
  if (!sameRule && !sameWords) return 0;
  const sameValue = typeof alert.value === 'number' && series.points.some(([, value]) => value === alert.value);
  return (sameRule ? 4 : 0) + (sameValue ? 2 : 0) + sameWords * 0.5;
}

/** The limits to draw: the alert's own, or else those that its rules set for the series. */
export function limitsFor(alert, series) {
  if (typeof alert.limit === 'number') {
    return [{ limit: alert.limit, limit_type: alert.limit_type, severity: alert.severity }];
  }
  const rules = ruleNames(alert);
  return (series?.limits ?? []).filter((limit) => rules.has(limit.rule) && typeof limit.limit === 'number');
}

function ruleNames(alert) {
  return new Set(alert.rules.map((rule) => rule.name));
}
