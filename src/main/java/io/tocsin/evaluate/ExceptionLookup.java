package io.tocsin.evaluate;

import io.tocsin.evaluate.exceptions.AppliedExceptions;
import io.tocsin.evaluate.exceptions.ExceptionTable;
import io.tocsin.evaluate.exceptions.ExceptionTarget;
import io.tocsin.evaluate.exceptions.MarkedLimits;
import io.tocsin.evaluate.parse.WindowSpec;
import io.tocsin.model.Finding;
import io.tocsin.model.Reading;
import io.tocsin.model.Rules;
import io.tocsin.model.Severity;
import io.tocsin.model.Source;
import io.tocsin.model.Statistics;
import io.tocsin.model.TimedEvent;
import io.tocsin.model.Trend;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Finds the exceptions for the facts and findings of one cluster, by their nodes and labels.
 *
 * @param table the rows in force
 * @param cluster the name of the monitored cluster
 * @param nodeLabels gives the label sets of a node; none for an unknown one
 * @param readings gives the newest reading of a series, as a trend has no labels of its own; null for an unknown one
 */
public record ExceptionLookup(
        ExceptionTable table,
        String cluster,
        Function<String, List<Map<String, String>>> nodeLabels,
        Function<String, Reading> readings)
        implements MarkedLimits.Lookup {
    @Override
    public AppliedExceptions find(String alertType, Severity severity, Object about) {
        return table.selects(alertType, severity)
                ? table.applyingTo(alertType, severity, target(findingAbout(about), about, false))
                : AppliedExceptions.NONE;
    }

    /**
     * The rows that apply to a finding as its rule has drawn it.
     *
     * @param facts what the rule has matched
     * @param builtIn whether Tocsin has drawn it without a rule
     */
    public AppliedExceptions find(Finding finding, List<Object> facts, boolean builtIn) {
        if (!table.selects(finding.alertType(), finding.severity())) {
            return AppliedExceptions.NONE;
        }
        Object about = facts.stream()
                .filter(fact -> findingAbout(fact).subject().equals(finding.subject()))
                .findFirst()
                .orElse(null);
        return table.applyingTo(finding.alertType(), finding.severity(), target(finding, about, builtIn));
    }

    /** Has the node, subject and labels that {@code Finding.of} takes from a fact. */
    private Finding findingAbout(Object fact) {
        if (fact instanceof Reading reading) {
            return Finding.of("", reading);
        }
        if (fact instanceof Statistics statistics) {
            return Finding.of("", statistics);
        }
        if (fact instanceof Trend trend) {
            return Finding.of("", trend);
        }
        if (fact instanceof TimedEvent event) {
            return Finding.of("", event);
        }
        if (fact instanceof Source source) {
            return Finding.of("", source);
        }
        return fact instanceof String node ? Finding.of("", node) : Finding.ofCluster("", cluster);
    }

    private ExceptionTarget target(Finding finding, Object about, boolean builtIn) {
        Object series = about instanceof Trend trend ? readings.apply(trend.key()) : about;
        return new ExceptionTarget(
                finding.node(),
                name -> label(finding, series, name),
                finding.node() == null ? List.of() : nodeLabels.apply(finding.node()),
                builtIn || cluster.equals(ExceptionTarget.OWN_CLUSTER));
    }

    private String label(Finding finding, Object series, String name) {
        String own = finding.labels().get(name);
        if (own != null) {
            return own;
        }
        return switch (name) {
            case "cluster" -> cluster;
            case "node" -> Rules.given(finding.node(), "");
            case "subject" -> finding.subject();
            default -> labelOfSeries(series, name);
        };
    }

    private static String labelOfSeries(Object series, String name) {
        if (series instanceof Reading reading) {
            return WindowSpec.label(reading, name);
        }
        if (series instanceof Source source && name.equals("check")) {
            return Rules.given(source.check(), "");
        }
        return series instanceof Statistics statistics ? Rules.label(statistics, name) : "";
    }
}
