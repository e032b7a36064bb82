package io.tocsin.cli.run.importer.alerting;

import io.tocsin.cli.run.importer.promql.Expression;
import io.tocsin.model.Severity;
import java.time.Duration;
import java.util.Map;

/**
 * An alerting rule with all that its row or its DRL needs.
 *
 * @param expression with its recording rules in it
 * @param match its patterns; for {@code absent}, those of the series that it misses
 * @param missedIn the cluster in which {@code absent} expects them; null for any other rule
 */
record TranslatedRule(
        SourceRule source, Expression expression, SeriesMatch match, String missedIn, Times times, Texts texts) {
    /** What {@code for} and {@code keep_firing_for} have become. */
    record Times(Duration hold, Duration quiet) {}

    /**
     * What labels and annotations have become.
     *
     * @param severityLabel empty if it has none
     * @param labels all others
     * @param runbook null if it has none
     * @param details the further annotations
     */
    record Texts(
            String severityLabel,
            Map<String, Template> labels,
            Template message,
            String runbook,
            Map<String, Template> details) {
        Severity severity() {
            return Severity.ofWord(severityLabel).orElse(Severity.WARNING);
        }
    }

    String name() {
        return source.name();
    }
}
