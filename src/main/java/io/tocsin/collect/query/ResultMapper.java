package io.tocsin.collect.query;

import io.tocsin.bus.InvalidMessage;
import io.tocsin.bus.SeriesChecks;
import io.tocsin.collect.MappingSettings;
import io.tocsin.collect.query.QueryAnswer.Result;
import io.tocsin.model.Head;
import io.tocsin.model.Metric;
import io.tocsin.model.Text;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Converts the results of a query to readings.
 *
 * @param mapping which labels name the cluster and the node
 * @param infoLabels the labels that distinguish no series
 */
record ResultMapper(MappingSettings mapping, Set<String> infoLabels) {
    /**
     * What became of an answer.
     *
     * @param present the series that it has, also those without a reading
     * @param notFinite how many results were NaN or infinite
     * @param duplicates how many shared their series with another one
     * @param invalid how many were histograms, or had labels beyond the limits
     * @param mistake why the first duplicate, invalid or infinite result was left out; null if there is none
     */
    record Mapped(
            List<Metric> readings,
            Set<ResultSeries> present,
            int notFinite,
            int duplicates,
            int invalid,
            String mistake) {}

    /**
     * Makes a reading of each finite result. The readings are of the present, also if the expression was evaluated in the past. Of
     * results that become the same series none is taken, as the order of an answer is arbitrary.
     */
    Mapped map(QuerySettings query, QueryAnswer answer, Instant now) {
        Map<ResultSeries, List<Metric>> bySeries = new LinkedHashMap<>();
        int invalid = 0;
        String mistake = null;
        for (Result result : answer.results()) {
            try {
                Metric reading = reading(query, result, now);
                ResultSeries series = new ResultSeries(
                        reading.cluster(), reading.node(), reading.head().seriesLabels());
                bySeries.computeIfAbsent(series, any -> new ArrayList<>(1)).add(reading);
            } catch (InvalidMessage unusable) {
                mistake = invalid++ == 0 ? unusable.getMessage() : mistake;
            }
        }
        List<Metric> readings = new ArrayList<>();
        int notFinite = 0;
        int duplicates = 0;
        for (List<Metric> same : bySeries.values()) {
            if (same.size() > 1) {
                duplicates += same.size();
                mistake = mistake == null ? duplicate(same) : mistake;
            } else if (Double.isFinite(same.get(0).value())) {
                readings.add(same.get(0));
            } else {
                notFinite++;
                mistake = mistake == null ? infinite(same.get(0)) : mistake;
            }
        }
        return new Mapped(readings, bySeries.keySet(), notFinite, duplicates, invalid, mistake);
    }

    /** NaN is beyond no limit, so its loss hides no alert and it gives null. Infinity is beyond all. */
    private static String infinite(Metric result) {
        return Double.isNaN(result.value())
                ? null
                : Text.cut(result.subject(), 200) + " is infinite, so no limit applies to it;"
                        + " bound the expression with clamp, or avoid the division by zero";
    }

    private static String duplicate(List<Metric> same) {
        return same.size() + " results become the same series "
                + Text.cut(same.get(0).subject(), 200)
                + "; aggregate them, as with max by (instance), or tell them apart with label_replace";
    }

    private Metric reading(QuerySettings query, Result result, Instant now) {
        if (result.value() == null) {
            throw new InvalidMessage("a result is a histogram, expected a number; apply histogram_quantile or"
                    + " histogram_count to it");
        }
        Map<String, String> all = new HashMap<>(result.labels());
        all.putAll(query.labels());
        all.remove("__name__");
        all.values().removeIf(String::isEmpty);
        Map<String, String> labels = new HashMap<>(SeriesChecks.labels("result", all));
        String node = mapping.nodeOf(labels);
        String cluster = mapping.clusterOf(labels);
        // an instance with a port says more than the node does
        mapping.node().forEach(label -> labels.remove(label, node));
        mapping.cluster().forEach(label -> labels.remove(label, cluster));
        Set<String> info = new HashSet<>(labels.keySet());
        info.retainAll(infoLabels);
        info.add(Head.QUERIED);
        Head head = new Head(
                checked("cluster", cluster), checked("node", node), now, now, labels, query.ttl(), true, null, info);
        return new Metric(head, query.name(), result.value());
    }

    private static String checked(String field, String name) {
        return name == null ? null : SeriesChecks.name("result", field, name);
    }
}
