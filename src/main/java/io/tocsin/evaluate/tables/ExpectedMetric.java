package io.tocsin.evaluate.tables;

import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.labels.LabelMatcher;
import io.tocsin.model.Alert;
import io.tocsin.model.Finding;
import io.tocsin.model.MetricAlert;
import io.tocsin.model.Reading;
import io.tocsin.model.Source;
import io.tocsin.model.Statistics;
import io.tocsin.sources.CounterRate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The fact that a row with the direction {@code absent} expects its metric from a node. The rules of {@link AbsenceDrl} conclude it. */
public final class ExpectedMetric {
    private final LimitRow row;
    private final String cluster;
    private final String node;
    private final List<String> names;

    /**
     * The fact that tells these rules in which cluster they run.
     *
     * @param name that of the monitored cluster
     */
    public record Cluster(String name) {}

    ExpectedMetric(LimitRow row, String cluster, String node) {
        this.row = row;
        this.cluster = cluster;
        this.node = node;
        this.names = readingNames(row.metric());
    }

    /** The names under which a metric may arrive: a counter arrives as its rate, and a health check as its duration. */
    public static List<String> readingNames(String metric) {
        if (metric.equals(Statistics.HEALTH_CHECK)) {
            return List.of("check_duration");
        }
        return metric.endsWith("_per_second") || LimitDrl.typedMetrics().contains(metric)
                ? List.of(metric)
                : List.of(metric, CounterRate.nameOf(metric));
    }

    /** What follows the node in the subject of the alerts of a row: {@code backup_ok{job=nightly}}. */
    static String series(LimitRow row) {
        return row.metric()
                + (row.labels().text().isEmpty() ? "" : "{" + row.labels().text() + "}");
    }

    /** The labels for which a row asks for one value. Its alerts have them, so that they are routed as those of the series are. */
    static Map<String, String> labels(LimitRow row) {
        Map<String, String> labels = new TreeMap<>();
        for (LabelMatcher matcher : row.labels().matchers()) {
            if (matcher.isEqual() && !matcher.isRegex() && !matcher.value().isEmpty()) {
                labels.put(matcher.name(), matcher.value());
            }
        }
        labels.remove("cluster");
        return labels;
    }

    LimitRow row() {
        return row;
    }

    /** The node that should send the metric. */
    public String node() {
        return node;
    }

    /** A label for the message; empty if the row does not give its value. */
    String label(String name) {
        return switch (name) {
            case "node" -> node;
            case "cluster" -> cluster;
            default -> labels(row).getOrDefault(name, "");
        };
    }

    /** Whether a reading of the node is one of the expected metric. */
    public boolean isMetBy(Reading reading) {
        return !(reading instanceof MetricAlert)
                && names.contains(reading.metric())
                && row.labels().fit().test(name -> WindowSpec.label(reading, name));
    }

    /** Whether an alert says that this metric is missing, with at least the severity of its row. */
    public boolean isReportedBy(Alert alert) {
        return alert.alertType().equals(row.alertType())
                && alert.subject().equals(finding().subject())
                && alert.severity().compareTo(row.severity()) >= 0;
    }

    /** The finding that the metric is missing. No reading is behind it, so it neither turns stale nor ends with a series. */
    public Finding finding() {
        Finding finding = Finding.of(row.alertType(), node)
                .subject(Source.name(node, series(row)))
                .severity(row.severity(), row.message(false).text(row, this))
                .holdFor(row.hold())
                .runbook(row.runbook());
        return row.withOptions(new AddedLabels(labels(row)).on(finding));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof ExpectedMetric that && row.rule().equals(that.row.rule()) && node.equals(that.node);
    }

    @Override
    public int hashCode() {
        return Objects.hash(row.rule(), node);
    }
}
