package io.tocsin.monitor.query;

import io.tocsin.evaluate.RuleSet;
import io.tocsin.evaluate.WindowEvidence;
import io.tocsin.evaluate.parse.WindowNeeds;
import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.evaluate.tables.WindowFigure;
import io.tocsin.model.Alert;
import io.tocsin.model.Finding;
import io.tocsin.model.Limit;
import io.tocsin.model.Metric;
import io.tocsin.model.Statistics;
import io.tocsin.model.Total;
import io.tocsin.monitor.ClusterMonitor;
import io.tocsin.monitor.query.ChartLimit.Rank;
import io.tocsin.tracking.ActiveFinding;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The charts of the windows and totals that the alerts of one cluster rest on. A chart begins with the first finding on its fact
 * and ends an hour after the last. Totals with few groups are charted all the time, so that their alerts show what led up to them.
 */
final class WindowCharts {
    @Limit("groups of a total that is charted before it has an alert")
    private static final int FEW_GROUPS = 100;

    @Limit("charts of the windows and totals of one alert")
    private static final int MAX_OF_AN_ALERT = 8;

    private final Map<Key, Chart> charts = new HashMap<>();

    private final Map<String, OfAlert> ofAlerts = new HashMap<>();

    private final ChartLimit.Share limit;

    /**
     * Identifies a chart.
     *
     * @param spec null for the value that a rule computes, such as the ratio of two totals
     * @param id the key of the fact, or the id of the alert and the name of the rule
     * @param figure null if the spec is
     */
    private record Key(WindowSpec spec, String id, WindowFigure figure) {}

    private static final class Chart {
        private final double[] values = new double[SeriesCharts.SLOTS];

        /** As it was when the chart began; null for the value of a rule. */
        private final Statistics fact;

        private final String name;
        private long lastWanted;

        private Chart(Statistics fact, String name) {
            this.fact = fact;
            this.name = name;
            Arrays.fill(values, Double.NaN);
        }
    }

    private static final class OfAlert {
        /** Its charts, each with the limit that its rule sets there. */
        private final Map<Key, JsonArray> limits = new LinkedHashMap<>();

        private long lastFound;
    }

    WindowCharts(ChartLimit.Share limit) {
        this.limit = limit;
    }

    /** Adds the present figures as the sample with this number. */
    void sample(ClusterMonitor monitor, long sample) {
        RuleSet rules = monitor.session().rules();
        WindowEvidence windows = monitor.session().lookup().windows();
        int slot = (int) (sample % SeriesCharts.SLOTS);
        charts.values().forEach(chart -> chart.values[slot] = Double.NaN);
        List<WindowNeeds> named = rules.windowNeeds();
        for (Alert alert : monitor.openAlerts()) {
            monitor.session().findings(alert.key()).forEach(standing -> add(alert, standing, rules, sample));
        }
        for (WindowNeeds needs : named) {
            List<Statistics> groups = needs.spec().total()
                    ? windows.facts(needs.spec()).limit(FEW_GROUPS + 1).toList()
                    : List.of();
            if (groups.size() <= FEW_GROUPS) {
                groups.forEach(total -> want(key(needs, total), total, total.metric(), sample));
            }
        }
        int before = charts.size();
        charts.values().removeIf(chart -> sample - chart.lastWanted >= SeriesCharts.SLOTS);
        limit.release(Rank.ALERT, before - charts.size());
        ofAlerts.values().removeIf(shown -> sample - shown.lastFound >= SeriesCharts.SLOTS);
        ofAlerts.values().forEach(shown -> shown.limits.keySet().retainAll(charts.keySet()));
        charts.forEach((key, chart) -> {
            Statistics present = chart.fact == null ? null : windows.present(chart.fact);
            if (present != null) {
                chart.values[slot] = key.figure().of(present);
            }
        });
    }

    private static Key key(WindowNeeds needs, Statistics fact) {
        return new Key(needs.spec(), fact.key(), WindowFigure.judgedBy(needs));
    }

    /** The limit goes to the chart whose figure is the value of the finding; if there is none, that value gets a chart. */
    private void add(Alert alert, ActiveFinding standing, RuleSet rules, long sample) {
        Finding finding = standing.finding();
        Map<Key, Statistics> facts = new LinkedHashMap<>();
        for (WindowNeeds needs : rules.windowNeeds(standing.rule().name())) {
            for (Object fact : standing.facts()) {
                if (fact instanceof Statistics one && WindowSpec.of(one).equals(needs.spec())) {
                    facts.put(key(needs, one), one);
                }
            }
        }
        Key computed = new Key(null, alert.id() + ' ' + standing.rule().name(), null);
        Key shown = finding.value() == null || facts.isEmpty() && !isOfTimestamp(standing)
                ? null
                : facts.keySet().stream()
                        .filter(key ->
                                !charts.containsKey(computed) && key.figure().of(facts.get(key)) == finding.value())
                        .findFirst()
                        .orElse(computed);
        if (shown == computed && show(alert, computed, null, standing, sample)) {
            charts.get(computed).values[(int) (sample % SeriesCharts.SLOTS)] = finding.value();
        }
        facts.forEach((key, fact) -> show(alert, key, fact, key.equals(shown) ? standing : null, sample));
    }

    /** Whether the value of a finding is the age of a timestamp or the time until it, which the chart of the reading does not show. */
    private static boolean isOfTimestamp(ActiveFinding standing) {
        double value = standing.finding().value();
        return standing.facts().stream()
                .anyMatch(fact -> fact instanceof Metric metric
                        && (metric.ageSeconds() == value || metric.secondsLeft() == value));
    }

    /**
     * Counts a chart among those of an alert; false if there is no room for it.
     *
     * @param limiting the finding whose value it shows; null if there is none
     */
    private boolean show(Alert alert, Key key, Statistics fact, ActiveFinding limiting, long sample) {
        OfAlert shown = ofAlerts.getOrDefault(alert.id(), new OfAlert());
        Map<Key, JsonArray> keys = shown.limits;
        String name = fact == null ? limiting.rule().name() : fact.metric();
        if (keys.size() >= MAX_OF_AN_ALERT && !keys.containsKey(key) || !want(key, fact, name, sample)) {
            return false;
        }
        ofAlerts.put(alert.id(), shown);
        shown.lastFound = sample;
        keys.putIfAbsent(key, new JsonArray());
        if (limiting != null && limiting.finding().limit() != null) {
            keys.put(key, JsonArray.of(SeriesChart.limit(limiting)));
        }
        return true;
    }

    /** Keeps or begins a chart; false if there is no room for it. */
    private boolean want(Key key, Statistics fact, String name, long sample) {
        Chart chart = charts.computeIfAbsent(key, any -> limit.reserve(Rank.ALERT) ? new Chart(fact, name) : null);
        if (chart != null) {
            chart.lastWanted = sample;
        }
        return chart != null;
    }

    /** The charts of an alert in the form of those of series, with the arguments of {@link SeriesChart#points}. */
    JsonArray json(String alertId, long[] times, long oldest, long sample) {
        JsonArray all = new JsonArray();
        ofAlerts.getOrDefault(alertId, new OfAlert()).limits.forEach((key, limits) -> {
            Chart chart = charts.get(key);
            Statistics fact = chart.fact;
            JsonObject named = new JsonObject().put("name", chart.name);
            if (fact != null) {
                named.put("figure", key.figure().wire())
                        .put("where", fact.where())
                        .put("over", fact.over());
            }
            all.add(new JsonObject()
                    .put("type", fact == null ? "finding" : fact instanceof Total ? "total" : "window")
                    .put("node", fact == null ? "" : Objects.requireNonNullElse(fact.node(), ""))
                    .put("key", named)
                    .put("labels", new TreeMap<String, Object>(fact == null ? Map.of() : fact.labels()))
                    .putNull("unit")
                    .put("points", SeriesChart.points(chart.values, times, oldest, sample))
                    .put("limits", limits));
        });
        return all;
    }

    void close() {
        limit.release(Rank.ALERT, charts.size());
        charts.clear();
        ofAlerts.clear();
    }
}
