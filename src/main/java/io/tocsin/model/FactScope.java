package io.tocsin.model;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Says what a fact is about, and compares that with what an alert is about, for a {@code staysWhile} on another metric.
 * They agree if they have the same subject, or else the same node where both have one, and the same value in each label
 * that both have.
 */
public final class FactScope {
    /** Two exporters on one machine differ in these labels, so they count only within one job. */
    private static final Set<String> OF_TARGET = Set.of("job", "instance");

    private FactScope() {}

    /** Runs for each pair of an open alert and a matching fact, so most pairs have to fail before any text is built. */
    static boolean agree(Alert alert, Object fact) {
        String node = nodeOf(fact);
        if ((node == null || alert.node() == null || node.equals(alert.node()))
                && labelsAgree(labelsOf(alert), labelsOf(fact))
                // a total has no node, so the labels of the alert's node say whether it is a part of that
                && (node != null
                        || alert.perLabelSet().stream().anyMatch(one -> labelsAgree(one.labels(), labelsOf(fact))))) {
            return true;
        }
        return (node == null || alert.subject().startsWith(node))
                && alert.subject().equals(subjectOf(fact));
    }

    /** Whether each label that both have has the same value. */
    public static boolean labelsAgree(Map<String, String> these, Map<String, String> those) {
        boolean otherJob = differ(these, those, "job");
        for (String name : these.keySet()) {
            if (differ(these, those, name) && !(otherJob && OF_TARGET.contains(name))) {
                return false;
            }
        }
        return true;
    }

    private static boolean differ(Map<String, String> these, Map<String, String> those, String name) {
        String value = these.get(name);
        return value != null && !value.equals(those.getOrDefault(name, value));
    }

    /** The names of the labels that tell a fact from its siblings, and that an alert lacks; sorted, without those of the target. */
    public static List<String> labelsBeyond(Alert alert, Object fact) {
        String series = seriesOf(fact);
        Map<String, String> labels =
                series == null || fact instanceof Total ? labelsOf(fact) : SeriesNames.labelsIn(series);
        Map<String, String> compared = labelsOf(alert);
        return labels.keySet().stream()
                .filter(name -> !OF_TARGET.contains(name) && !compared.containsKey(name))
                // a label that the whole node has tells none of its series apart
                .filter(name -> alert.nodeLabels().stream()
                                        .map(set -> set.get(name))
                                        .distinct()
                                        .count()
                                != 1
                        || !alert.labels().containsKey(name))
                .sorted()
                .toList();
    }

    /** The subject of a reading, window, total, trend, event or source; null for another fact. */
    public static String subjectOf(Object fact) {
        if (fact instanceof Reading reading) {
            return reading.subject();
        } else if (fact instanceof Statistics statistics) {
            return statistics.subject();
        } else if (fact instanceof Trend trend) {
            return trend.subject();
        } else if (fact instanceof TimedEvent event) {
            return event.subject();
        }
        return fact instanceof Source source ? source.name() : null;
    }

    private static String nodeOf(Object fact) {
        if (fact instanceof Reading reading) {
            return reading.node();
        } else if (fact instanceof Statistics statistics) {
            return statistics.node();
        } else if (fact instanceof Trend trend) {
            return trend.node();
        } else if (fact instanceof TimedEvent event) {
            return event.node();
        } else if (fact instanceof Source source) {
            return source.node();
        }
        return fact instanceof DeclaredFact declared ? DeclaredFact.nodeOf(declared) : null;
    }

    /** An alert about a trend has the labels of its series only in its subject. */
    private static Map<String, String> labelsOf(Alert alert) {
        Map<String, String> own = alert.ownLabels();
        return own.isEmpty() ? SeriesNames.labelsIn(alert.subject()) : own;
    }

    private static Map<String, String> labelsOf(Object fact) {
        if (fact instanceof Reading reading) {
            return reading.labels();
        } else if (fact instanceof Statistics statistics) {
            return statistics.labels();
        } else if (fact instanceof Trend trend) {
            return SeriesNames.labelsIn(trend.key());
        } else if (fact instanceof TimedEvent event) {
            return event.labels();
        } else if (fact instanceof Source source) {
            return source.labels();
        }
        return fact instanceof DeclaredFact declared ? DeclaredFact.textsOf(declared) : Map.of();
    }

    /** The key of the series of a fact, or of the group of a total; null if it has none. */
    public static String seriesOf(Object fact) {
        if (fact instanceof Reading reading) {
            return isDerived(reading) ? null : reading.key();
        }
        if (fact instanceof Statistics statistics) {
            return statistics.key();
        }
        return fact instanceof Trend trend ? trend.key() : null;
    }

    /** Whether a fact is a {@link ClusterHealth} that rules have concluded. */
    public static boolean isDerived(Object fact) {
        return fact instanceof ClusterHealth health && health.origin() == Origin.DERIVED;
    }
}
