package io.tocsin.cli.run.importer.alerting;

import io.tocsin.cli.run.importer.promql.Grouping;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A translated expression: each match of its patterns is one series of its result.
 *
 * @param series the pattern whose labels the result has
 * @param own which labels of its series the fact or group of that pattern has
 * @param kept which of them the result has
 * @param copied the labels that it takes from other patterns; they replace its own
 */
record SeriesMatch(
        List<FactPattern> patterns,
        FactPattern series,
        Grouping own,
        Grouping kept,
        Map<String, Term> copied,
        Term value) {
    /** The labels that Tocsin keeps in another place than Prometheus. */
    static final Set<String> MOVED = Set.of("instance", "node", "cluster");

    static SeriesMatch of(FactPattern series, Grouping labels, Term value) {
        return new SeriesMatch(List.of(series), series, labels, labels, Map.of(), value);
    }

    SeriesMatch with(Term other) {
        return new SeriesMatch(patterns, series, own, kept, copied, other);
    }

    /** Keeps only the series that meet a condition. The last pattern knows the variables of all others. */
    void require(Term condition) {
        patterns.reversed().stream()
                .filter(pattern -> !pattern.isNegated())
                .findFirst()
                .orElseThrow()
                .require(condition);
    }

    /** Whether a series of the result can have a label. */
    boolean mayHave(String name) {
        return copied.containsKey(name) || kept.keeps(name);
    }

    Term label(String name) {
        if (!mayHave(name)) {
            return Term.quoted("");
        }
        boolean plain = !MOVED.contains(name) && !series.isGrouped();
        return copied.getOrDefault(
                name, Term.call(plain ? "label(%s, %s)" : "promLabel(%s, %s)", series.self(), Term.quoted(name)));
    }

    /** The {@code LabelGroup} of some of the labels of its series. */
    Term group(Grouping labels) {
        StringBuilder names = new StringBuilder();
        labels.names().forEach(name -> names.append(", \"").append(name).append('"'));
        return Term.call((labels.only() ? "by" : "without") + "(%s" + names + ")", series.self());
    }

    /** What a finding is about. */
    Term about() {
        return kept.equals(own) ? series.self() : group(kept);
    }
}
