package io.tocsin.cli.run.importer.alerting;

import io.tocsin.cli.output.YamlText;
import io.tocsin.cli.run.importer.promql.Expression.Selector;
import io.tocsin.cli.run.importer.promql.Untranslatable;
import io.tocsin.evaluate.tables.LimitDrl;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Statistics;
import io.tocsin.model.Text;
import io.tocsin.sources.CounterRate;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The forms in which translated rules read their metrics, and the mapping that has them arrive so. Tocsin makes rates of a counter, and
 * nothing but the exporter's page tells which metrics are counters. So one whose samples a rule compares is listed as a gauge.
 */
final class MetricNeeds {
    /** Arrives as the health check of a scrape. */
    static final String UP = "up";

    private static final Set<String> BUILT_IN = LimitDrl.typedMetrics();

    private final DefaultRules defaults;

    /** Those of the rules that are translated already; null if these are they. */
    private final MetricNeeds accepted;

    private final Set<String> gauges = new TreeSet<>();
    private final Set<String> counters = new TreeSet<>();
    private final Set<String> kept = new TreeSet<>();

    MetricNeeds(DefaultRules defaults) {
        this(defaults, null);
    }

    private MetricNeeds(DefaultRules defaults, MetricNeeds accepted) {
        this.defaults = defaults;
        this.accepted = accepted;
    }

    /** The needs of one more rule, which count only after {@link #accept}. */
    MetricNeeds draft() {
        return new MetricNeeds(defaults, this);
    }

    void accept() {
        accepted.gauges.addAll(gauges);
        accepted.counters.addAll(counters);
        accepted.kept.addAll(kept);
    }

    boolean isCounterByDefault(String metric) {
        return defaults.useAsCounter(metric);
    }

    /** The name of the readings that have the samples of a selector. */
    String gauge(Selector selector) {
        String metric = arriving(selector);
        if (defaults.useAsCounter(metric) || counters.contains(metric) || accepted.counters.contains(metric)) {
            throw new Untranslatable("it needs the samples of " + metric + ", of which other rules need the rates");
        }
        gauges.add(metric);
        return metric;
    }

    /** The name of the readings that have its rates. */
    String counter(Selector selector) {
        String metric = arriving(selector);
        boolean gauge = defaults.declareGauge(metric) || defaults.use(metric) && !defaults.useAsCounter(metric);
        if (gauge || metric.endsWith("_sum") || gauges.contains(metric) || accepted.gauges.contains(metric)) {
            throw new Untranslatable("it needs the newest rate of " + metric + ", which Tocsin reads as a gauge");
        }
        counters.add(metric);
        return CounterRate.nameOf(metric);
    }

    /** The name under which a window has its increase, be it a gauge or a counter. */
    String any(Selector selector) {
        if (selector.metric().endsWith("_per_second")) {
            throw new Untranslatable("Tocsin takes " + selector.metric() + " for a rate, and not for a counter");
        }
        // the sum of a histogram is a reading only as a gauge
        return selector.metric().endsWith("_sum") ? gauge(selector) : arriving(selector);
    }

    private String arriving(Selector selector) {
        String metric = selector.metric();
        if (metric.equals(UP)) {
            throw new Untranslatable("it reads the past of up");
        }
        if (metric.startsWith("scrape_") || metric.equals("ALERTS") || metric.equals("ALERTS_FOR_STATE")) {
            throw new Untranslatable("only Prometheus has the metric " + Text.cut(metric, 80));
        }
        if (metric.endsWith("_bucket")
                || selector.matchers().stream()
                        .anyMatch(matcher -> matcher.name().equals("quantile"))) {
            throw new Untranslatable("it reads the buckets of a histogram, or a quantile of a summary");
        }
        if (BUILT_IN.contains(metric) || metric.equals(Statistics.HEALTH_CHECK) || metric.length() > 150) {
            throw new Untranslatable("the name " + Text.cut(metric, 80) + " is too long, or has a meaning in Tocsin");
        }
        if ((metric.endsWith("_count") || metric.endsWith("_sum"))
                && defaults.drop(metric.substring(0, metric.lastIndexOf('_')))) {
            throw new Untranslatable("a default mapping drops the histogram of " + Text.cut(metric, 80));
        }
        if (defaults.drop(metric)) {
            String matchers = selector.matchers().stream()
                    .filter(matcher -> !matcher.isRegex() && !SeriesMatch.MOVED.contains(matcher.name()))
                    .map(LabelMatcher::toString)
                    .collect(Collectors.joining(", "));
            kept.add(metric + (matchers.isEmpty() ? "" : "{" + matchers + "}"));
        }
        return metric;
    }

    /** The text of the mapping; empty if none is needed. */
    String mapping() {
        String lists = list("Rules compare their samples, so none of these becomes a rate.", "gauges", gauges)
                + list("Rules read their newest rates.", "counters", counters)
                + list("The default mappings drop these.", "keep", kept);
        return lists.isEmpty() ? "" : "# What the rules in rules/prometheus need.\n" + lists;
    }

    /** A metric that the defaults use is left as it is. */
    private String list(String comment, String key, Set<String> entries) {
        String items = entries.stream()
                .filter(entry -> entries == kept || !defaults.use(entry))
                .map(entry -> "  - " + YamlText.of(entry) + "\n")
                .collect(Collectors.joining());
        return items.isEmpty() ? "" : "\n# " + comment + "\n" + key + ":\n" + items;
    }
}
