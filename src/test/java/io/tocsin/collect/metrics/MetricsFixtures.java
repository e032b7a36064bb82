package io.tocsin.collect.metrics;

import io.tocsin.model.LabelMatcher;
import java.util.List;

/** Creates values of this package with defaults for what most tests leave open. */
public final class MetricsFixtures {
    private MetricsFixtures() {}

    /** A sum. */
    public static ExporterSettings.Term term(
            String metric, List<LabelMatcher> matchers, boolean subtracted, boolean optional) {
        return new ExporterSettings.Term(
                metric, matchers, subtracted, optional, ExporterSettings.Term.Figure.SUM, false);
    }
}
